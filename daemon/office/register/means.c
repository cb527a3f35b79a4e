/* means.c - what a household lives on, for its own page and for those who decide on its case. */
#include "core/engine/state/frame/entries.h"
#include "core/engine/state/frame/payers.h"
#include "core/engine/state/records.h"
#include "core/model/register/members.h"
#include "core/result/income.h"
#include "office/register/register_internal.h"
#include <math.h>

const struct sw_result_type sw_savings_type = {
    "Savings",
    SW_CHOICES(SW_CHOICE("0", "几千元"), SW_CHOICE("1", "约一万"), SW_CHOICE("2", "约两万"),
               SW_CHOICE("3", "约五万"), SW_CHOICE("4", "十万以上"))};

static int age_on(sw_day day, sw_day birth)
{
    struct sw_civil now = sw_civil_of(day);
    struct sw_civil born = sw_civil_of(birth);

    return now.year - born.year - (now.month * 32 + now.day < born.month * 32 + born.day);
}

static void put_member_facts(const struct sw_result *out, uint32_t person)
{
    static const char *const shown[] = {"relation", "sex", "health", "student", "job", "phone"};
    struct sw_facts all;

    sw_facts_of_person(out->engine, person, &all);
    for (size_t i = 0; i < SW_COUNTOF(shown); i++) {
        struct sw_named_fact fact = sw_fact_named(&all, shown[i]);

        sw_fact_member_put(out, fact.field, fact.value);
    }
}

#define MEMBER(FIELD, FIELD_IF)                                                                    \
    FIELD("id", TEXT, sw_member_key(r, i, key), "编号", "ID", "For `household set-member`.")       \
    FIELD("name", TEXT, sw_registry_text(r, p->shown), "姓名", "NAME")                             \
    FIELD_IF(with_idno && p->idno != SW_NONE, "idno", IDNO, sw_intern_text(&r->idno, p->idno),     \
             NULL)                                                                                 \
    FIELD_IF(p->birth != SW_DAY_NEVER, "age_years", INTEGER, age_on(out->engine->today, p->birth), \
             "年龄", "AGE")                                                                        \
    FIELD("facts", MAP(OBJECT(sw_fact_value_type)), put_member_facts(out, i), "情况", "FACTS",     \
          "The person's relation, sex, health, student, job and phone, as far as known.")

static const struct sw_result_type member_type = {"FamilyMember", SW_FIELDS(MEMBER)};

static void put_members(const struct sw_result *out, uint32_t household, bool with_idno)
{
    const struct sw_registry *r = &out->engine->registry;
    char key[SW_MATCH_SIZE];

    for (uint32_t i = r->household[household].first_person; i != SW_NONE;
         i = r->person[i].next_in_household) {
        const struct sw_person *p = &r->person[i];

        if (sw_person_is_member(p))
            SW_PUT_OBJECT(out, MEMBER);
    }
}

const struct sw_asset sw_assets[SW_ASSETS] = {{"car", "车辆"},
                                              {"town_house", "城镇住房"},
                                              {"business", "经商办企业"},
                                              {"public_salary", "财政供养人员"}};

static void put_assets(const struct sw_result *out, const struct sw_facts *all)
{
    for (size_t i = 0; i < SW_ASSETS; i++) {
        struct sw_named_fact fact = sw_fact_named(all, sw_assets[i].name);

        if (fact.field != NULL)
            sw_fact_put(out, fact.field, fact.value);
    }
}

/* The categories of social assistance. The payer's list of each is the stream NAME.listed. */
static const struct sw_result_type category_type = {
    "AssistanceCategory",
    SW_CHOICES(SW_CHOICE("tekun", "特困人员"), SW_CHOICE("dibao", "低保对象"),
               SW_CHOICE("margin", "低保边缘家庭"), SW_CHOICE("expense", "刚性支出困难家庭"))};

/* Returns the earliest date of recognition in the household's rows of a list, or SW_DAY_NEVER. */
static sw_day recognised_on(struct sw_engine *e, const struct sw_stream *list, uint32_t household)
{
    const struct sw_entries rows = sw_entries_of(e, &e->arena, household, list, SW_SELECT_CURRENT);
    sw_day first = SW_DAY_NEVER;

    for (size_t i = 0; i < rows.n && rows.at[i].day <= e->today; i++) {
        const struct sw_value since = sw_record_value(list, rows.at[i].field, "since", SW_KDATE);

        if (since.kind == SW_KDATE && since.i < first)
            first = (sw_day)since.i;
    }
    return first;
}

#define ASSISTANCE(FIELD, FIELD_IF)                                                                \
    FIELD("assistance_category", ENUM(category_type), sw_str(c->name), "类别", "CATEGORY")         \
    FIELD_IF(since != SW_DAY_NEVER, "since_on", DATE, since, "认定日期", "SINCE")                  \
    FIELD("listed_on", DATE, listed, "名单日期", "LISTED")

static const struct sw_result_type assistance_type = {"Assistance", SW_FIELDS(ASSISTANCE)};

static void put_assistance(const struct sw_result *out, uint32_t household)
{
    struct sw_engine *e = out->engine;

    for (const struct sw_choice *c = category_type.choices; c->name != NULL; c++) {
        const struct sw_stream *list =
            sw_schema_stream(e->rules->schema, sw_arena_printf(&e->arena, "%s.listed", c->name));
        sw_day listed = list == NULL
                            ? SW_DAY_NEVER
                            : sw_payer_listed_on(e, &e->arena, list->id, household, SW_NONE);
        sw_day since;

        if (listed == SW_DAY_NEVER)
            continue;
        since = recognised_on(e, list, household);
        SW_PUT_OBJECT(out, ASSISTANCE);
    }
}

/* Rounds a figure to whole yuan, and returns it in fen. */
static int64_t rounded(double yuan)
{
    return llround(yuan) * 100;
}

/* Returns the rigid costs per head in fen, rounded so that a form adds up. The incomes before and
 * after them are rounded down, because one just below the line must not seem to reach it. */
static int64_t rigid_per_head(double income, double rigid, double heads)
{
    return rounded(sw_figure_is_known(income)
                       ? floor(income / heads) - floor((income - rigid) / heads)
                       : rigid / heads);
}

#define MEANS(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(kind.value.kind == SW_KENUM, "kind", OBJECT(sw_labelled_type),                        \
             sw_enum_item_put(out, kind.field->of, kind.value.i), NULL)                            \
    FIELD_IF(size >= 0, "member_count", INTEGER, size,                                             \
             .description = "Absent if the size is unknown.")                                      \
    FIELD_IF(sw_figure_is_known(income), "yearly_income", AMOUNT, rounded(income), "年收入",       \
             "YEARLY INCOME")                                                                      \
    FIELD_IF(sw_figure_is_known(income) && heads > 0, "income_per_head", AMOUNT,                   \
             rounded(floor(income / heads)), NULL)                                                 \
    FIELD_IF(sw_figure_is_known(costs), "yearly_costs", AMOUNT, rounded(costs), "一年花销、损失",  \
             "YEARLY COSTS")                                                                       \
    FIELD_IF(sw_figure_is_known(costs) && heads > 0, "costs_per_head", AMOUNT,                     \
             rounded(costs / heads), NULL)                                                         \
    FIELD_IF(sw_figure_is_known(rigid), "yearly_rigid_costs", AMOUNT, rounded(rigid),              \
             "有记录的刚性支出", "RIGID COSTS",                                                    \
             "Only recorded spending, whereas `yearly_costs` includes estimates.")                 \
    FIELD_IF(sw_figure_is_known(rigid) && heads > 0, "rigid_costs_per_head", AMOUNT,               \
             rigid_per_head(income, rigid, heads), NULL)                                           \
    FIELD_IF(sw_figure_is_known(net), "net_income", AMOUNT, rounded(floor(net)),                   \
             "人均收入减刚性支出", "NET PER HEAD")                                                 \
    FIELD("assistance", LIST(OBJECT(assistance_type)), put_assistance(out, household), "社会救助", \
          "ASSISTANCE")                                                                            \
    FIELD_IF(savings != NULL, "savings", ENUM(sw_savings_type), sw_str(savings->name), "积蓄",     \
             "SAVINGS")                                                                            \
    FIELD_IF(sw_has_income(e, household), "income", OBJECT(sw_income_type),                        \
             sw_result_income(out, household), "收入", "INCOME")                                   \
    FIELD("family_members", LIST(OBJECT(member_type)), put_members(out, household, with_idno),     \
          "家庭成员", "MEMBERS")                                                                   \
    FIELD("assets", LIST(OBJECT(sw_fact_type)), put_assets(out, &all), NULL)

const struct sw_result_type sw_means_type = {"HouseholdMeans", SW_FIELDS(MEANS)};

void sw_means_put(const struct sw_result *out, uint32_t household, bool with_idno)
{
    struct sw_engine *e = out->engine;
    const struct sw_choice *savings;
    struct sw_named_fact kind;
    double heads, income, costs, rigid, net;
    struct sw_frame frame;
    struct sw_facts all;
    int64_t size;

    sw_facts_of_household(e, household, &all);
    kind = sw_fact_named(&all, "kind");
    savings = sw_savings_of(sw_fact_named(&all, "cushion"));
    size = sw_member_count(e, household, &all);
    sw_frame_for(e, household, &frame);
    heads = sw_figure(e, FIGURE_HEADS, &frame);
    costs = sw_figure(e, FIGURE_COSTS, &frame);
    income = sw_figure(e, FIGURE_INCOME, &frame);
    rigid = sw_figure(e, FIGURE_RIGID, &frame);
    net = (income - rigid) / heads;
    SW_PUT_FIELDS(out, MEANS);
}

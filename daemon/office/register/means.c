/* means.c - what a household lives on, for its own page and for those who decide on its case. */
#include "core/model/register/members.h"
#include "core/result/income.h"
#include "office/register/register_internal.h"

const struct sw_result_type sw_savings_type = {
    "Savings",
    SW_CHOICES(SW_CHOICE("0", "几千元"), SW_CHOICE("1", "约一万"), SW_CHOICE("2", "约两万"),
               SW_CHOICE("3", "约五万"), SW_CHOICE("4", "十万以上"))};

const struct sw_choice *sw_savings_of(struct sw_named_fact fact)
{
    if (fact.value.kind != SW_KINT || !sw_str_is(fact.field->name, "cushion"))
        return NULL;
    for (int64_t i = 0; sw_savings_type.choices[i].name != NULL; i++) {
        if (i == fact.value.i)
            return &sw_savings_type.choices[i];
    }
    return NULL;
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
    FIELD_IF(p->birth != SW_DAY_NEVER, "age_years", INTEGER,                                       \
             sw_age_on(out->engine->today, p->birth), "年龄", "AGE")                               \
    FIELD("facts", MAP(OBJECT(sw_fact_value_type)), put_member_facts(out, i), "情况", "FACTS",     \
          "The person's relation, sex, health, student, job and phone, as far as known.")

static const struct sw_result_type member_type = {"FamilyMember", SW_FIELDS(MEMBER)};

static void put_members(const struct sw_result *out, uint32_t household)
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

static void put_assets(const struct sw_result *out, const struct sw_facts *all)
{
    for (size_t i = 0; i < SW_ASSETS; i++) {
        struct sw_named_fact fact = sw_fact_named(all, sw_assets[i].name);

        if (fact.field != NULL)
            sw_fact_put(out, fact.field, fact.value);
    }
}

#define CATEGORY_CHOICE(name, label) {name, label, NULL},
static const struct sw_result_type category_type = {
    "AssistanceCategory", SW_RESULT_ENUM,
    .choices = (const struct sw_choice[]){SW_ASSISTANCE_CATEGORIES(CATEGORY_CHOICE){0}}};

#define ASSISTANCE(FIELD, FIELD_IF)                                                                \
    FIELD("assistance_category", ENUM(category_type), sw_str(c->name), "类别", "CATEGORY")         \
    FIELD_IF(a.since != SW_DAY_NEVER, "since_on", DATE, a.since, "认定日期", "SINCE")              \
    FIELD("listed_on", DATE, a.listed, "名单日期", "LISTED")

static const struct sw_result_type assistance_type = {"Assistance", SW_FIELDS(ASSISTANCE)};

static void put_assistance(const struct sw_result *out, uint32_t household)
{
    for (const struct sw_choice *c = category_type.choices; c->name != NULL; c++) {
        const struct sw_assistance a = sw_assistance_of(out->engine, household, c->name);

        if (a.listed != SW_DAY_NEVER)
            SW_PUT_OBJECT(out, ASSISTANCE);
    }
}

#define MEANS(FIELD, FIELD_IF)                                                                     \
    FIELD_IF(kind.value.kind == SW_KENUM, "kind", OBJECT(sw_labelled_type),                        \
             sw_enum_item_put(out, kind.field->of, kind.value.i), NULL)                            \
    FIELD_IF(size >= 0, "member_count", INTEGER, size,                                             \
             .description = "Absent if the size is unknown.")                                      \
    FIELD_IF(m.income != SW_NO_AMOUNT, "yearly_income", AMOUNT, m.income * 100, "年收入",          \
             "YEARLY INCOME")                                                                      \
    FIELD_IF(m.income_per_head != SW_NO_AMOUNT, "income_per_head", AMOUNT,                         \
             m.income_per_head * 100, NULL)                                                        \
    FIELD_IF(m.costs != SW_NO_AMOUNT, "yearly_costs", AMOUNT, m.costs * 100, "一年花销、损失",     \
             "YEARLY COSTS")                                                                       \
    FIELD_IF(m.costs_per_head != SW_NO_AMOUNT, "costs_per_head", AMOUNT, m.costs_per_head * 100,   \
             NULL)                                                                                 \
    FIELD_IF(m.rigid != SW_NO_AMOUNT, "yearly_rigid_costs", AMOUNT, m.rigid * 100,                 \
             "有记录的刚性支出", "RIGID COSTS",                                                    \
             "Only recorded spending, whereas `yearly_costs` includes estimates.")                 \
    FIELD_IF(m.rigid_per_head != SW_NO_AMOUNT, "rigid_costs_per_head", AMOUNT,                     \
             m.rigid_per_head * 100, NULL)                                                         \
    FIELD_IF(m.net != SW_NO_AMOUNT, "net_income", AMOUNT, m.net * 100, "人均收入减刚性支出",       \
             "NET PER HEAD")                                                                       \
    FIELD("assistance", LIST(OBJECT(assistance_type)), put_assistance(out, household), "社会救助", \
          "ASSISTANCE")                                                                            \
    FIELD_IF(savings != NULL, "savings", ENUM(sw_savings_type), sw_str(savings->name), "积蓄",     \
             "SAVINGS")                                                                            \
    FIELD_IF(sw_has_income(e, household), "income", OBJECT(sw_income_type),                        \
             sw_result_income(out, household), "收入", "INCOME")                                   \
    FIELD("family_members", LIST(OBJECT(member_type)), put_members(out, household), "家庭成员",    \
          "MEMBERS")                                                                               \
    FIELD("assets", LIST(OBJECT(sw_fact_type)), put_assets(out, &all), NULL)

const struct sw_result_type sw_means_type = {"HouseholdMeans", SW_FIELDS(MEANS)};

void sw_means_put(const struct sw_result *out, uint32_t household)
{
    struct sw_engine *e = out->engine;
    const struct sw_means m = sw_means_of(e, household);
    const struct sw_choice *savings;
    struct sw_named_fact kind;
    struct sw_facts all;
    int64_t size;

    sw_facts_of_household(e, household, &all);
    kind = sw_fact_named(&all, "kind");
    savings = sw_savings_of(sw_fact_named(&all, "cushion"));
    size = sw_member_count(e, household, &all);
    SW_PUT_FIELDS(out, MEANS);
}

/* resident.c - the roll in the fixed columns of the national system's export, with one row for each
 * person. The layout rules/feeds/国家系统.yaml reads it back. */
#include "base/text/scan.h"
#include "core/engine/notify/notify.h"
#include "core/model/events/imported.h"
#include "core/model/register/members.h"
#include "office/register/register_internal.h"

struct resident {
    uint32_t household;
    uint32_t person;   /* SW_NONE for the head of a household without registered members */
    uint32_t position; /* within the household */
};

/* ---- values --------------------------------------------------------------------------------- */

/* Returns the name of the area `steps` levels above a village, or an empty text. */
static struct sw_str area_above(const struct sw_registry *r, uint32_t area, int steps)
{
    while (steps-- > 0 && area != SW_NONE)
        area = r->area[area].parent;
    return area == SW_NONE ? SW_STR("") : sw_area_name(r, area);
}

static struct sw_str idno_text(const struct sw_registry *r, uint32_t idno)
{
    return idno == SW_NONE ? SW_STR("") : sw_intern_text(&r->idno, idno);
}

/* Stores a fact in *v, and checks whether it is known and of this kind. */
static bool has(const struct sw_facts *all, const char *name, int kind, struct sw_value *v)
{
    *v = sw_fact_named(all, name).value;
    return (int)v->kind == kind;
}

static struct sw_str text_of(struct sw_engine *e, const struct sw_facts *all, const char *name)
{
    struct sw_named_fact fact = sw_fact_named(all, name);

    return sw_fact_text(e, fact.field, fact.value);
}

/* Checks whether a fact has the enum value of this name. A county may reword the labels. */
static bool has_value(const struct sw_facts *all, const char *name, const char *value)
{
    const struct sw_named_fact fact = sw_fact_named(all, name);

    return fact.value.kind == SW_KENUM && fact.field->type == SW_FENUM &&
           sw_str_is(fact.field->of->items[fact.value.i].name, value);
}

/* Returns whether the household was lifted out of poverty. The national system divides the fact
 * `kind` between this column and the category. Any household can be in sudden hardship, so that
 * kind does not tell. */
static struct sw_str origin(struct sw_engine *e, const struct sw_facts *family)
{
    struct sw_str kind = text_of(e, family, "kind");
    struct sw_value v;
    const bool is_stated = has(family, "lifted", SW_KBOOL, &v);
    const bool is_lifted =
        is_stated ? v.b : has_value(family, "kind", "out") || has_value(family, "kind", "unstable");

    if (kind.n == 0 || (!is_stated && has_value(family, "kind", "sudden")))
        return SW_STR("");
    return sw_str(is_lifted ? "脱贫户" : "一般农户");
}

/* Returns the category under which the household is or was monitored, or an empty text. */
static struct sw_str category(const struct sw_facts *family)
{
    if (has_value(family, "kind", "unstable"))
        return SW_STR("脱贫不稳定户");
    if (has_value(family, "kind", "edge"))
        return SW_STR("边缘易致贫户");
    return sw_str(has_value(family, "kind", "sudden") ? "突发严重困难户" : "");
}

static struct sw_str clearance(const struct sw_facts *family)
{
    struct sw_value v;

    if (has(family, "monitored", SW_KBOOL, &v) && v.b)
        return SW_STR("否");
    return sw_str(category(family).n > 0 ? "是" : "");
}

static struct sw_str insurance(struct sw_engine *e, const struct sw_facts *own)
{
    if (has_value(own, "insured", "paid"))
        return SW_STR("是");
    return has_value(own, "insured", "unpaid") ? SW_STR("否") : text_of(e, own, "insured");
}

/* Stores the row's income per head in *v, and checks whether it is known. */
static bool has_per_head(const struct sw_engine *e, const struct sw_national_row *row,
                         struct sw_value *v)
{
    const int64_t heads =
        row->heads != 0 ? row->heads : sw_income_heads(e, row->household, &row->family);

    if (heads < 1 || !has(&row->family, "income_12m", SW_KMONEY, v))
        return has(&row->family, SW_INCOME_PER_HEAD, SW_KMONEY, v);
    v->i = (v->i + (v->i < 0 ? -heads : heads) / 2) / heads;
    return true;
}

/* ---- measures ------------------------------------------------------------------------------- */

/* The national system's groups of measures, in the order of their columns. */
enum { INDUSTRY, JOB, HOUSING, HEALTH, SCHOOL, WELFARE, OTHER, GROUPS };

struct measures {
    const struct sw_result *out;
    sw_day since; /* measures that ended before this day are left out */
    struct sw_str labels[GROUPS];
};

static int group_of(struct sw_str kind)
{
    static const struct {
        const char *kind;
        int group;
    } groups[] = {{"industry", INDUSTRY}, {"job", JOB},          {"housing", HOUSING},
                  {"medical", HEALTH},    {"school", SCHOOL},    {"dibao", WELFARE},
                  {"relief", WELFARE},    {"insurance", WELFARE}};

    for (size_t i = 0; i < SW_COUNTOF(groups); i++) {
        if (sw_str_is(kind, groups[i].kind))
            return groups[i].group;
    }
    return OTHER;
}

static void add_measure(void *ctx, const struct sw_delivered_measure *m)
{
    struct measures *all = ctx;
    struct sw_arena *arena = &all->out->engine->arena;
    struct sw_str *labels = &all->labels[group_of(m->kind)];
    struct sw_str label = m->label.n > 0 ? sw_arena_str(arena, m->label) : SW_STR("其他");

    if (m->ended < all->since)
        return;
    if (labels->n == 0)
        *labels = label;
    else if (!sw_str_has(*labels, label.p))
        *labels = sw_arena_printf(arena, "%s,%s", labels->p, label.p);
}

/* ---- columns -------------------------------------------------------------------------------- */

/* An id is an object, so that it is never masked and the file can be imported again. */
#define ID(FIELD, FIELD_IF) FIELD("id", TEXT, id, "编号", "ID")

static const struct sw_result_type id_type = {SW_FIELDS(ID)};

static void put_id(const struct sw_result *out, struct sw_str id)
{
    SW_PUT_FIELDS(out, ID);
}

static struct sw_str registered_relation(struct sw_engine *e, uint32_t person)
{
    struct sw_facts own;

    sw_facts_of_person(e, person, &own);
    return text_of(e, &own, "relation");
}

struct sw_str sw_relation_to_successor(struct sw_engine *e, uint32_t member, uint32_t successor)
{
    const struct sw_str relation = registered_relation(e, member);

    if (member == successor)
        return SW_STR("户主");
    if (successor == SW_NONE || !sw_str_is(registered_relation(e, successor), "配偶"))
        return SW_STR(SW_OTHER_RELATION);
    if (sw_str_is(relation, "户主"))
        return SW_STR("配偶");
    return sw_str_lists(SW_STR("之子 之女 之儿媳 之女婿 之孙子 之孙女"), ' ', relation)
               ? relation
               : SW_STR(SW_OTHER_RELATION);
}

/* Returns a row's relation to the head, or to the member who stands in for a head who has gone. */
static struct sw_str relation_of(struct sw_engine *e, const struct sw_national_row *row)
{
    const uint32_t successor = e->registry.household[row->household].successor;

    if (row->person == SW_NONE)
        return SW_STR("户主");
    if (successor != SW_NONE && sw_person_is_member(&e->registry.person[row->person]) &&
        !sw_str_is(registered_relation(e, successor), "户主"))
        return sw_relation_to_successor(e, row->person, successor);
    return text_of(e, &row->own, "relation");
}

/* The national title is a column's key, and its title in every language. Most columns are omitted
 * if no row has a value. */
#define ALWAYS(FIELD, title, value) FIELD(title, TEXT, value, title, title)
#define IF_ANY(FIELD_IF, title, condition, type, value)                                            \
    FIELD_IF(condition, title, type, value, title, title, .is_rare = true)
#define TEXT_IF_ANY(FIELD_IF, title, value)                                                        \
    IF_ANY(FIELD_IF, title, (text = (value)).n > 0, TEXT, text)

/* The national system lacks the column of income_12m. It is added because the income per head is
 * rounded, and importing the roll must not change the total. */
#define RESIDENT(FIELD, FIELD_IF)                                                                  \
    ALWAYS(FIELD, "县(市、区、旗)", area_above(r, row->area, 2))                                   \
    ALWAYS(FIELD, "乡(镇)", area_above(r, row->area, 1))                                           \
    ALWAYS(FIELD, "行政村", area_above(r, row->area, 0))                                           \
    TEXT_IF_ANY(FIELD_IF, "自然村", text_of(e, &family, "group"))                                  \
    FIELD("户编号", OBJECT(id_type), put_id(out, sw_household_number(r, h)), "户编号", "户编号")   \
    IF_ANY(FIELD_IF, "人编号", !sw_str_eq(id, idno), OBJECT(id_type), put_id(out, id))             \
    ALWAYS(FIELD, "姓名", row->name)                                                               \
    ALWAYS(FIELD, "证件号码", row->has_listed_idno ? listed : idno)                                \
    IF_ANY(FIELD_IF, "人数", has(&family, "members_n", SW_KINT, &v), INTEGER, v.i)                 \
    ALWAYS(FIELD, "与户主关系", relation_of(e, row))                                               \
    TEXT_IF_ANY(FIELD_IF, "性别", text_of(e, &own, "sex"))                                         \
    IF_ANY(FIELD_IF, "出生日期", has(&own, "birth", SW_KDATE, &v), DATE, (sw_day)v.i)              \
    TEXT_IF_ANY(FIELD_IF, "文化程度", text_of(e, &own, "schooling"))                               \
    TEXT_IF_ANY(FIELD_IF, "在校生状况", text_of(e, &own, "student"))                               \
    TEXT_IF_ANY(FIELD_IF, "健康状况", text_of(e, &own, "health"))                                  \
    IF_ANY(FIELD_IF, "残疾等级", has(&own, "disabled", SW_KINT, &v), INTEGER, v.i)                 \
    TEXT_IF_ANY(FIELD_IF, "劳动技能", text_of(e, &own, "skill"))                                   \
    IF_ANY(FIELD_IF, "务工时间(月)", has(&own, "work_months", SW_KINT, &v), INTEGER, v.i)          \
    TEXT_IF_ANY(FIELD_IF, "是否参加城乡居民基本医疗保险", insurance(e, &own))                      \
    IF_ANY(FIELD_IF, "享受低保政策情况", has(&family, "dibao", SW_KBOOL, &v), TEXT,                \
           sw_str(v.b ? "农村低保" : "未享受"))                                                    \
    TEXT_IF_ANY(FIELD_IF, "户类型", origin(e, &family))                                            \
    TEXT_IF_ANY(FIELD_IF, "监测对象类别", category(&family))                                       \
    TEXT_IF_ANY(FIELD_IF, "致贫/返贫风险1", text_of(e, &family, "risk"))                           \
    IF_ANY(FIELD_IF, "识别监测时间", has(&family, "monitored_since", SW_KDATE, &v), DATE,          \
           (sw_day)v.i)                                                                            \
    TEXT_IF_ANY(FIELD_IF, "产业帮扶", measures.labels[INDUSTRY])                                   \
    TEXT_IF_ANY(FIELD_IF, "就业帮扶", measures.labels[JOB])                                        \
    TEXT_IF_ANY(FIELD_IF, "住房安全保障", measures.labels[HOUSING])                                \
    TEXT_IF_ANY(FIELD_IF, "健康帮扶", measures.labels[HEALTH])                                     \
    TEXT_IF_ANY(FIELD_IF, "教育帮扶", measures.labels[SCHOOL])                                     \
    TEXT_IF_ANY(FIELD_IF, "综合保障", measures.labels[WELFARE])                                    \
    TEXT_IF_ANY(FIELD_IF, "其他帮扶", measures.labels[OTHER])                                      \
    TEXT_IF_ANY(FIELD_IF, "风险是否已消除", clearance(&family))                                    \
    IF_ANY(FIELD_IF, "消除监测时间", has(&family, "risk_cleared", SW_KDATE, &v), DATE,             \
           (sw_day)v.i)                                                                            \
    TEXT_IF_ANY(FIELD_IF, "是否危房户", text_of(e, &family, "unsafe_house"))                       \
    TEXT_IF_ANY(FIELD_IF, "是否解决安全饮用水", text_of(e, &family, "safe_water"))                 \
    IF_ANY(FIELD_IF, "耕地面积(亩)", has(&family, "land_mu", SW_KDOUBLE, &v), NUMBER, v.d)         \
    IF_ANY(FIELD_IF, "人均纯收入", has_per_head(e, row, &v), AMOUNT, v.i)                          \
    IF_ANY(FIELD_IF, "近12个月家庭总收入", has(&family, "income_12m", SW_KMONEY, &v), AMOUNT, v.i) \
    IF_ANY(FIELD_IF, "工资性收入", has(&family, "wages_12m", SW_KMONEY, &v), AMOUNT, v.i)          \
    IF_ANY(FIELD_IF, "生产经营性收入", has(&family, "business_12m", SW_KMONEY, &v), AMOUNT, v.i)   \
    IF_ANY(FIELD_IF, "财产性收入", has(&family, "property_12m", SW_KMONEY, &v), AMOUNT, v.i)       \
    IF_ANY(FIELD_IF, "转移性收入", has(&family, "transfers_12m", SW_KMONEY, &v), AMOUNT, v.i)      \
    TEXT_IF_ANY(FIELD_IF, "家庭住址", text_of(e, &family, "address"))                              \
    TEXT_IF_ANY(FIELD_IF, "户联系电话", text_of(e, &family, "phone"))                              \
    TEXT_IF_ANY(FIELD_IF, "人联系电话", text_of(e, &own, "phone"))                                 \
    ALWAYS(FIELD, SW_EXPORTED_TITLE,                                                               \
           sw_str(sw_rfc3339_format(now, sw_zone_offset(e->rules->schema->zone, now), time)))

void sw_national_row_put(const struct sw_result *out, const struct sw_national_row *row)
{
    struct sw_engine *e = out->engine;
    const struct sw_registry *r = &e->registry;
    const uint32_t h = row->household;
    const struct sw_person *p = row->person == SW_NONE ? NULL : &r->person[row->person];
    struct sw_str id = p == NULL ? SW_STR("") : sw_intern_text(&r->person_id, row->person);
    struct sw_str idno = p == NULL ? SW_STR("") : idno_text(r, p->idno);
    struct sw_str listed = p == NULL ? SW_STR("") : idno_text(r, p->listed_idno);
    const struct sw_facts family = row->family, own = row->own;
    struct measures measures = {.out = out};
    const sw_time now = e->now / SW_SECOND * SW_SECOND;
    char time[SW_RFC3339_SIZE];
    struct sw_str text;
    struct sw_value v;

    if (has(&family, "monitored_since", SW_KDATE, &v))
        measures.since = (sw_day)v.i;
    if (row->has_measures)
        sw_delivered_measures(e, h, add_measure, &measures);
    SW_PUT_FIELDS(out, RESIDENT);
}

static void put_resident(struct sw_listing *l, const void *item)
{
    const struct sw_engine *e = l->out.engine;
    const struct resident *it = item;
    struct sw_national_row row = {it->household, sw_place_of(e, it->household), it->person,
                                  .has_measures = true};

    sw_facts_of_household(e, it->household, &row.family);
    if (it->person == SW_NONE) {
        row.name = sw_head_pseudonym(e, it->household);
    } else {
        row.name = sw_registry_text(&e->registry, e->registry.person[it->person].shown);
        sw_facts_of_person(e, it->person, &row.own);
    }
    sw_national_row_put(&l->out, &row);
}

/* ---- the list ------------------------------------------------------------------------------- */

static void each_resident(struct sw_listing *l)
{
    const struct sw_registry *r = &l->out.engine->registry;

    if (l->paging != NULL && l->paging->has_cursor)
        sw_household_cursor_update(l, &l->paging->after.first);
    l->expected = r->person_id.count;
    for (uint32_t h = 0; h < r->household_id.count; h++) {
        uint32_t n = 0;

        if (!sw_household_is_current(&r->household[h]))
            continue;
        for (uint32_t p = r->household[h].first_person; p != SW_NONE;
             p = r->person[p].next_in_household) {
            if (sw_person_is_member(&r->person[p]))
                sw_listing_offer(l, &(struct resident){h, p, n++});
        }
        if (n == 0)
            sw_listing_offer(l, &(struct resident){h, SW_NONE, 0});
    }
}

static uint32_t household_of(const struct sw_listing *l, const void *item)
{
    (void)l;
    return ((const struct resident *)item)->household;
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, household_of(l, item));
}

static bool is_monitored(const struct sw_listing *l, const void *item,
                         struct sw_filter_value wanted)
{
    (void)wanted;
    return sw_is_monitored(l->out.engine, ((const struct resident *)item)->household);
}

static struct sw_sort_key by_household(const struct sw_listing *l, const void *item)
{
    const struct resident *resident = item;

    return SW_SORT_KEY(resident->household, resident->position,
                       sw_household_id(l->out.engine, resident->household));
}

const struct sw_resource sw_resident_resource = {
    .type = &(const struct sw_result_type){"NationalRollRow", SW_FIELDS(RESIDENT)},
    .put = put_resident,
    .each = each_resident,
    .area_of = area_of,
    SW_FILTERS({{"monitored", NULL, N_("only monitored households"), .type = SW_ARG_FLAG},
                .matches = is_monitored}),
    SW_ORDERS({"registered", by_household, .is_natural = true}),
};

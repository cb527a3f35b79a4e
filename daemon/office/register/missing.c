/* missing.c - describes something unknown and, if a visitor can find it out, the input that asks
 * for it. */
#include "core/model/register/members.h"
#include "core/result/fact.h"
#include "office/register/register.h"

#define MEMBER_REFERENCE(FIELD, FIELD_IF)                                                          \
    FIELD("id", TEXT, sw_member_key(r, person, key), NULL)                                         \
    FIELD("name", TEXT, sw_registry_text(r, r->person[person].shown), "成员", "MEMBER")

const struct sw_result_type sw_member_reference_type = {"MemberReference",
                                                        SW_FIELDS(MEMBER_REFERENCE)};

void sw_member_reference_put(const struct sw_result *out, uint32_t person)
{
    const struct sw_registry *r = &out->engine->registry;
    char key[SW_MATCH_SIZE];

    SW_PUT_FIELDS(out, MEMBER_REFERENCE);
}

/* ---- the input of the visit form ---------------------------------------------------------- */

static struct sw_str input_name(struct sw_engine *e, const struct sw_missing *m)
{
    char key[SW_MATCH_SIZE];

    if (m->person == SW_NONE)
        return m->name;
    return sw_arena_printf(&e->arena, "%.*s@%.*s", SW_STR_ARG(m->name),
                           SW_STR_ARG(sw_member_key(&e->registry, m->person, key)));
}

static bool has_choices(const struct sw_field *f)
{
    return f != NULL && (f->type == SW_FBOOL || f->type == SW_FENUM);
}

static void put_choices(const struct sw_result *out, const struct sw_field *f)
{
    const struct sw_enum_item yes_no[] = {{.name = SW_STR("true"), .label = SW_STR("是")},
                                          {.name = SW_STR("false"), .label = SW_STR("否")}};
    const struct sw_enum_item *item = f->type == SW_FBOOL ? yes_no : f->of->items;
    const size_t n = f->type == SW_FBOOL ? SW_COUNTOF(yes_no) : f->of->n;

    for (size_t i = 0; i < n; i++)
        SW_PUT(out, OBJECT(sw_labelled_type), sw_labelled_put(out, item[i].name, item[i].label));
}

static const struct sw_result_type input_type = {
    "InputKind", SW_CHOICES(SW_CHOICE("choice", "选项"), SW_CHOICE("number", "数字"),
                            SW_CHOICE("date", "日期"))};

static struct sw_str input_of(const struct sw_field *f)
{
    if (has_choices(f))
        return SW_STR("choice");
    return f->type == SW_FDATE ? SW_STR("date") : SW_STR("number");
}

/* ---- the entry ---------------------------------------------------------------------------- */

/* The values are in the order of enum sw_missing_kind. */
static const struct sw_result_type kind_type = {
    "MissingKind",
    SW_CHOICES(SW_CHOICE("household_fact", "户的情况"), SW_CHOICE("member_fact", "成员的情况"),
               SW_CHOICE("parameter", "本地标准"), SW_CHOICE("list", "部门名单"),
               SW_CHOICE("records", "记录"))};

#define MISSING(FIELD, FIELD_IF)                                                                   \
    FIELD("kind", CHOICE(kind_type), m->kind, NULL)                                                \
    FIELD("name", TEXT, m->name, NULL)                                                             \
    FIELD_IF(m->person != SW_NONE, "member", OBJECT(sw_member_reference_type),                     \
             sw_member_reference_put(out, m->person), "成员", "MEMBER", .is_rare = true)           \
    FIELD("label", TEXT, m->label, "还缺", "MISSING")                                              \
    FIELD_IF(f != NULL, "field", TEXT, input_name(out->engine, m),                                 \
             .description =                                                                        \
                 "Its name in the facts of `household visit`, if a visitor may enter it.")         \
    FIELD_IF(f != NULL, "input_kind", ENUM(input_type), input_of(f), NULL)                         \
    FIELD_IF(has_choices(f), "choices", LIST(OBJECT(sw_labelled_type)), put_choices(out, f), NULL)

const struct sw_result_type sw_missing_type = {"Missing", SW_FIELDS(MISSING)};

void sw_missing_item_put(const struct sw_result *out, const struct sw_missing *m)
{
    const struct sw_field *f = sw_missing_field(out->engine, m);

    SW_PUT_OBJECT(out, MISSING);
}

void sw_missing_put(const struct sw_result *out, const struct sw_missing_list *list)
{
    for (uint32_t i = 0; i < list->n; i++)
        sw_missing_item_put(out, &list->at[i]);
}

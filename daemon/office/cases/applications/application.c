/* application.c - families' own applications, and the villages that the public form offers. */
#include "core/engine/submissions/applications.h"
#include "core/engine/viewer/viewer_cases.h"
#include "core/result/fact.h"
#include "office/cases/applications/applications_internal.h"
#include "office/cases/cases_internal.h"

/* ---- fields --------------------------------------------------------------------------------- */

/* The choices are in the order of enum sw_application_state. */
static const struct sw_result_type state_type = {
    "ApplicationState",
    SW_CHOICES(SW_CHOICE("unconfirmed", "未验证手机"), SW_CHOICE("waiting", "待受理"),
               SW_CHOICE("accepted", "已受理"), SW_CHOICE("closed", "直接办结"),
               SW_CHOICE("dismissed", "已搁置"), SW_CHOICE("expired", "即将删除"))};

static const struct sw_result_type phone_owner_type = {
    "PhoneOwner",
    SW_CHOICES(SW_CHOICE("family", "是这户的手机"), SW_CHOICE("other", "不是这户的手机"))};

struct sw_str sw_application_state_of(struct sw_call *call)
{
    const struct sw_application *a =
        sw_application_find(sw_call_engine(call), sw_arg_number(call, "application", 0));

    return a == NULL ? SW_STR("")
                     : sw_call_label(call, &state_type, sw_str(sw_application_states[a->state]));
}

struct sw_str sw_application_phone_state_of(struct sw_call *call)
{
    const struct sw_application *a =
        sw_application_find(sw_call_engine(call), sw_arg_number(call, "application", 0));

    if (a == NULL || a->phone_owner == PHONE_UNCHECKED)
        return SW_STR("手机还没有核对");
    return sw_call_label(call, &phone_owner_type, sw_str(sw_phone_owners[a->phone_owner]));
}

struct sw_str sw_applications_dismissed(struct sw_call *call)
{
    uint32_t n, dismissed = 0;
    const struct sw_application *all = sw_applications(sw_call_engine(call), &n);

    for (uint32_t i = 0; i < n; i++)
        dismissed += all[i].state == APPLICATION_DISMISSED;
    return sw_arena_printf(&call->arena, "全县已搁置%u份", dismissed);
}

static void put_kind(const struct sw_result *out, struct sw_str name)
{
    const struct sw_enum *kinds = sw_hardship_kinds(out->engine);
    int64_t i = kinds == NULL ? -1 : sw_enum_find(kinds, name);

    sw_labelled_put(out, name, i < 0 ? name : kinds->items[i].label);
}

static void put_outcome(const struct sw_result *out, uint8_t result)
{
    sw_labelled_put(out, sw_str(sw_application_results[result]),
                    sw_str(sw_application_result_labels[result]));
}

#define APPLICATION(FIELD, FIELD_IF)                                                               \
    FIELD("application", INTEGER, a->number, "申报号", "APPLICATION")                              \
    FIELD("day", DATE, sw_local_day(e, a->at), "日期", "DAY")                                      \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD("name", TEXT, sw_str(a->name), "姓名", "APPLICANT")                                      \
    FIELD_IF(a->phone[0] != '\0', "phone", PHONE, sw_str(a->phone), "手机号", "PHONE")             \
    FIELD_IF(a->phone_owner != PHONE_UNCHECKED, "phone_owner", ENUM(phone_owner_type),             \
             sw_str(sw_phone_owners[a->phone_owner]), NULL)                                        \
    FIELD("state", ENUM(state_type), sw_str(sw_application_states[a->state]), "状态", "STATE",     \
          .is_wide = true)                                                                         \
    FIELD("is_name_known", BOOLEAN, a->is_name_known, NULL)                                        \
    FIELD("is_by_sms", BOOLEAN, a->key == 0,                                                       \
          .description = "Otherwise it came from the public page.")                                \
    FIELD("is_proxy", BOOLEAN, a->is_proxy, NULL)                                                  \
    FIELD_IF(household != SW_NONE, "household", HOUSEHOLD, household, "户编号", "HOUSEHOLD")       \
    FIELD_IF(a->index != SW_NONE, "case", INTEGER, sw_case_number(e, a->index), "个案", "CASE",    \
             .is_rare = true)                                                                      \
    FIELD_IF(a->result != RESULT_NONE, "outcome", OBJECT(sw_labelled_type),                        \
             put_outcome(out, a->result), "结果", "OUTCOME", .is_rare = true)                      \
    FIELD_IF(a->result != RESULT_NONE, "reason", TEXT, sw_str(a->reason), "原因", "REASON",        \
             .is_rare = true)                                                                      \
    FIELD("kind", OBJECT(sw_labelled_type), put_kind(out, sw_str(a->kind)), "困难类型", "KIND")    \
    FIELD("text", TEXT, sw_str(a->text), "写了什么", "TEXT")

const struct sw_result_type sw_application_type = {"Application", SW_FIELDS(APPLICATION)};

static void put_application(const struct sw_result *out, const struct sw_application *a)
{
    const struct sw_engine *e = out->engine;
    const uint32_t household = sw_application_household(e, a);
    const uint32_t area = sw_application_area(e, a);

    SW_PUT_FIELDS(out, APPLICATION);
}

void sw_applications_of_case_put(const struct sw_result *out, uint32_t index)
{
    uint32_t n;
    const struct sw_application *all = sw_applications(out->engine, &n);

    for (uint32_t i = 0; i < n; i++) {
        if (all[i].index == index && all[i].state != APPLICATION_CONTACT)
            SW_PUT(out, OBJECT(sw_application_type), put_application(out, &all[i]));
    }
}

/* ---- the list ------------------------------------------------------------------------------- */

/* The groups of the order "priority". Further applications for the same household come last, so
 * that repeating one name cannot push another family off the first page. */
enum group { FIRST_OF_HOUSEHOLD, NAMESAKES, UNKNOWN_NAME, REPEATED };

struct item {
    const struct sw_application *application;
    enum group group;
};

/* Returns the group to which an application belongs, and marks its household in `is_seen`. */
static enum group group_of(const struct sw_application *a, bool *is_seen)
{
    if (a->household == SW_NONE)
        return a->is_name_known ? NAMESAKES : UNKNOWN_NAME;
    if (is_seen[a->household])
        return REPEATED;
    is_seen[a->household] = true;
    return FIRST_OF_HOUSEHOLD;
}

static const struct sw_application *application_of(const void *item)
{
    return ((const struct item *)item)->application;
}

static void put_item(struct sw_listing *l, const void *item)
{
    put_application(&l->out, application_of(item));
}

static void each_application(struct sw_listing *l)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_filter_value wanted = sw_listing_filter(l, "state");
    const int64_t state = wanted.text.n > 0 ? wanted.number : APPLICATION_WAITING;
    const int64_t number = sw_listing_filter(l, "number").number;
    bool *is_seen = SW_ARENA_ARRAY(&e->arena, bool, sw_household_count(e) + 1);
    uint32_t n;
    const struct sw_application *all = sw_applications(e, &n);

    for (uint32_t i = 0; i < n; i++) {
        const struct sw_application *a = &all[state == APPLICATION_WAITING ? i : n - 1 - i];

        if (a->state != APPLICATION_CONTACT &&
            (number != 0 ? a->number == number : a->state == state))
            sw_listing_offer(l, &(struct item){a, group_of(a, is_seen)});
    }
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_application_area(l->out.engine, application_of(item));
}

/* Sorts waiting applications oldest first, and the others newest first. A list has one state. */
static struct sw_sort_key by_arrival(const struct sw_listing *l, const void *item)
{
    const struct sw_application *a = application_of(item);

    (void)l;
    return SW_SORT_KEY(a->state == APPLICATION_WAITING ? a->number : -(int64_t)a->number);
}

static struct sw_sort_key by_priority(const struct sw_listing *l, const void *item)
{
    return SW_SORT_KEY(((const struct item *)item)->group, by_arrival(l, item).first);
}

const struct sw_resource sw_application_resource = {
    .type = &sw_application_type,
    .put = put_item,
    .each = each_application,
    .item_size = sizeof(struct item),
    .area_of = area_of,
    SW_FILTERS(
        {{"state", "STATE", .help = N_("which applications; by default waiting")},
         .values = &state_type},
        {.arg = {"number", "NUMBER", N_("only the application with this number, in any state"),
                 .type = SW_ARG_NUMBER}}),
    SW_ORDERS({"arrival", by_arrival, .is_natural = true}, {"priority", .key = by_priority}),
};

/* ---- lookups -------------------------------------------------------------------------------- */

static bool may_decide(const struct sw_engine *e, const struct sw_viewer *v,
                       const struct sw_application *a)
{
    return (sw_viewer_permissions_in(e, v, sw_application_area(e, a)) & SW_PERMISSION_MANAGE) != 0;
}

bool sw_application_is_visible(const struct sw_engine *e, const struct sw_viewer *v, int64_t number)
{
    const struct sw_application *a = sw_application_find(e, number);

    return a != NULL && may_decide(e, v, a);
}

int64_t sw_application_case(const struct sw_engine *e, int64_t number)
{
    const struct sw_application *a = sw_application_find(e, number);

    return a == NULL || a->index == SW_NONE ? 0 : sw_case_number(e, a->index);
}

bool sw_is_village(const struct sw_engine *e, struct sw_str code)
{
    const uint32_t area = sw_registry_area(&e->registry, code);

    return area != SW_NONE && e->registry.area[area].first_household != SW_NONE;
}

uint32_t sw_next_village(const struct sw_engine *e, struct sw_str code, uint32_t after)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t around = sw_registry_area(r, code);

    for (uint32_t a = after == SW_NONE ? 0 : after + 1; a < sw_area_count(e); a++) {
        if (r->area[a].first_household != SW_NONE &&
            (around == SW_NONE || sw_area_within(r, a, around)))
            return a;
    }
    return SW_NONE;
}

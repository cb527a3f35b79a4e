/* staff.c - the cadres with their duties, and whether messages reach them. An item is the index of
 * a cadre. Without the permission `resolve`, a viewer gets neither duties nor leave. */
#include "core/model/register/staff.h"
#include "core/engine/notify/notify.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/viewer/viewer.h"
#include "office/staff/staff.h"

struct index_list {
    uint32_t index;
    struct index_list *next;
};

/* What one cadre is responsible for. */
struct duties {
    struct index_list *posts; /* assignments to areas */
    struct index_list *cases; /* the open cases, if the cadre is unreachable */
    uint32_t households;
    uint64_t sum; /* of the indexes of the cadre's assignments, counted from 1 */
    bool is_unreachable;
};

static void prepend(struct sw_engine *e, struct index_list **list, uint32_t index)
{
    struct index_list *first = SW_ARENA_NEW(&e->arena, struct index_list);

    *first = (struct index_list){index, *list};
    *list = first;
}

/* Returns the present and future posts and households of all cadres, by index. */
static struct duties *read_duties(struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;
    struct duties *all = SW_ARENA_ARRAY(&e->arena, struct duties, r->cadre_id.count + 1);

    for (uint32_t i = r->assignments; i-- > 0;) {
        const struct sw_assignment *a = &r->assignment[i];
        uint32_t cadre = sw_assignment_holder(r, a);

        if (a->ended || a->until < e->today || cadre == SW_NONE)
            continue;
        all[cadre].sum += i + 1;
        if (a->of_area)
            prepend(e, &all[cadre].posts, i);
        else
            all[cadre].households++;
    }
    return all;
}

/* Marks the cadres whom messages do not reach, and collects their open cases. */
static void find_unreachable(struct sw_engine *e, struct duties *all)
{
    uint32_t n;
    const struct sw_phone *phones = sw_phone_list(e, &n);

    for (uint32_t i = 0; i < n; i++) {
        if (!sw_number_is_bad(e, &phones[i]))
            continue;
        for (uint32_t cadre = sw_number_cadre(e, phones[i].phone); cadre != SW_NONE;
             cadre = e->registry.cadre[cadre].next_same_phone)
            all[cadre].is_unreachable = true;
    }
    for (uint32_t i = sw_open_count(e); i-- > 0;) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (c->owner != SW_NONE && all[c->owner].is_unreachable)
            prepend(e, &all[c->owner].cases, sw_open_index(e, i));
        if (c->acting != SW_NONE && c->acting != c->owner && all[c->acting].is_unreachable)
            prepend(e, &all[c->acting].cases, sw_open_index(e, i));
    }
}

static const struct duties *duties_of(const struct sw_listing *l, const void *item)
{
    return (const struct duties *)l->shared + sw_item_index(item);
}

static struct sw_str version_of(struct sw_engine *e, uint32_t cadre, const struct duties *d)
{
    const struct sw_registry *r = &e->registry;
    const uint64_t entry[] = {sw_staff_version(r, SW_ECADRE, cadre), d->sum,
                              r->cadre[cadre].absence};
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(sw_siphash(r->key, entry, sizeof(entry)), letters);
    return sw_arena_str(&e->arena, sw_str(letters));
}

struct sw_str sw_staff_entry_version(struct sw_engine *view, uint32_t cadre)
{
    return version_of(view, cadre, &read_duties(view)[cadre]);
}

/* ---- fields ------------------------------------------------------------------------------- */

static struct sw_str title_of(const struct sw_engine *e, const struct sw_assignment *a)
{
    const struct sw_registry *r = &e->registry;

    return sw_post_label(e, a->subject, sw_registry_text(r, r->team[a->who].role));
}

#define POST(FIELD, FIELD_IF)                                                                      \
    FIELD_IF(r->area[a->subject].parent != SW_NONE, "area", AREA, a->subject, "地点", "PLACE",     \
             "Absent for a post of the county.")                                                   \
    FIELD("title", TEXT, title_of(out->engine, a), "岗位", "ROLE")

static const struct sw_result_type post_type = {"Post", SW_FIELDS(POST)};

static void put_posts(const struct sw_result *out, const struct index_list *post)
{
    const struct sw_registry *r = &out->engine->registry;

    for (; post != NULL; post = post->next) {
        const struct sw_assignment *a = &r->assignment[post->index];

        SW_PUT_OBJECT(out, POST);
    }
}

#define ABSENCE(FIELD, FIELD_IF)                                                                   \
    FIELD("since", DATE, a->from, "从", "FROM")                                                    \
    FIELD_IF(a->until != SW_DAY_NEVER, "until", DATE, a->until, "到", "UNTIL")                     \
    FIELD_IF(a->stand_in != SW_NONE, "stand_in", CADRE, a->stand_in, "代办人", "STAND-IN")

static const struct sw_result_type absence_type = {"Absence", SW_FIELDS(ABSENCE)};

static void put_absences(const struct sw_result *out, uint32_t newest)
{
    const struct sw_registry *r = &out->engine->registry;

    for (uint32_t i = newest; i != SW_NONE; i = r->absence[i].older) {
        const struct sw_absence *a = &r->absence[i];

        if (a->ended == 0 && a->until >= out->engine->today)
            SW_PUT_OBJECT(out, ABSENCE);
    }
}

static void put_cases(const struct sw_result *out, const struct index_list *c)
{
    for (; c != NULL; c = c->next)
        SW_PUT(out, INTEGER, sw_case_number(out->engine, c->index));
}

#define STAFF(FIELD, FIELD_IF)                                                                     \
    FIELD("id", TEXT, sw_intern_text(&r->cadre_id, i), "编号", "CADRE")                            \
    FIELD("name", TEXT, sw_registry_text(r, r->cadre[i].name), "姓名", "NAME")                     \
    FIELD("phone", PHONE, sw_registry_text(r, r->cadre[i].phone), "手机号", "PHONE")               \
    FIELD_IF(is_full, "household_count", INTEGER, d->households, "帮扶户数", "HOUSEHOLDS")         \
    FIELD_IF(is_full, "posts", LIST(OBJECT(post_type)), put_posts(out, d->posts), "岗位", "POSTS") \
    FIELD_IF(is_full, "absences", LIST(OBJECT(absence_type)),                                      \
             put_absences(out, r->cadre[i].absence), "请假", "LEAVE", .is_rare = true)             \
    FIELD_IF(is_full &&p != NULL && p->delivered > 0, "delivered_at", INSTANT, p->delivered,       \
             "最近送达", "LAST DELIVERED", .is_rare = true)                                        \
    FIELD_IF(is_full &&p != NULL && p->answered > 0, "answered_at", INSTANT, p->answered,          \
             "最近回复", "LAST REPLY", .is_rare = true)                                            \
    FIELD("failure_count", INTEGER, sw_phone_failures(e, i), "失败次数", "FAILURES")               \
    FIELD_IF(is_lost, "unreachable_at", INSTANT, p->since, "失效始于", "UNREACHABLE SINCE",        \
             .is_rare = true)                                                                      \
    FIELD_IF(is_lost, "detail", TEXT, sw_str(p->detail), "最后的回执", "LAST REPORT",              \
             .is_rare = true)                                                                      \
    FIELD_IF(is_lost, "case_numbers", LIST(INTEGER), put_cases(out, d->cases), "个案", "CASES",    \
             .is_rare = true)                                                                      \
    FIELD_IF(is_full, "version", TEXT, version_of(e, i, d),                                        \
             .description = "Changes with the entry. The commands on staff take it.")

static void put_staff(struct sw_listing *l, const void *item)
{
    const struct sw_result *out = &l->out;
    struct sw_engine *e = out->engine;
    const struct sw_registry *r = &e->registry;
    const struct duties *d = duties_of(l, item);
    uint32_t i = sw_item_index(item);
    const struct sw_phone *p = sw_phone_find(e, r->cadre[i].phone);
    bool is_full = out->viewer == NULL || (out->viewer->permissions & SW_PERMISSION_RESOLVE) != 0;
    bool is_lost = d->is_unreachable && p != NULL;

    SW_PUT_FIELDS(out, STAFF);
}

/* ---- selecting ---------------------------------------------------------------------------- */

static bool has_visible_case(const struct sw_listing *l, const struct duties *d)
{
    const struct sw_engine *e = l->out.engine;

    for (const struct index_list *c = d->cases; c != NULL; c = c->next) {
        if (sw_listing_covers(l, sw_place_of(e, sw_case_at(e, c->index)->subject)))
            return true;
    }
    return false;
}

/* Offers all cadres to the county, and to others the unreachable ones with a case in their area. */
static void each_cadre(struct sw_listing *l)
{
    struct sw_engine *e = l->out.engine;
    bool sees_all = l->permission == SW_PERMISSION_ALL || sw_listing_covers(l, SW_NONE);

    l->shared = read_duties(e);
    find_unreachable(e, l->shared);
    for (uint32_t i = 0; i < e->registry.cadre_id.count; i++) {
        if (!e->registry.cadre[i].is_retracted &&
            (sees_all || has_visible_case(l, duties_of(l, &i))))
            sw_listing_offer(l, &i);
    }
}

static bool has_text(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_registry *r = &e->registry;
    const struct sw_directory *values = sw_engine_directory(e);
    const char *text = wanted.text.p;
    uint32_t i = sw_item_index(item);

    for (const struct index_list *p = duties_of(l, item)->posts; p != NULL; p = p->next) {
        const struct sw_assignment *a = &r->assignment[p->index];
        struct sw_str area = sw_area_name(r, a->subject);
        struct sw_str title = title_of(e, a);

        if (sw_str_has(sw_arena_printf(&e->arena, "%.*s%.*s", SW_STR_ARG(area), SW_STR_ARG(title)),
                       text))
            return true;
    }
    return sw_str_has(sw_directory_value(values, sw_registry_text(r, r->cadre[i].name)), text) ||
           sw_str_has(sw_directory_value(values, sw_registry_text(r, r->cadre[i].phone)), text);
}

static bool is_unreachable(const struct sw_listing *l, const void *item,
                           struct sw_filter_value wanted)
{
    (void)wanted;
    return duties_of(l, item)->is_unreachable;
}

const struct sw_resource sw_staff_resource = {
    .type = &(const struct sw_result_type){"StaffMember", SW_FIELDS(STAFF)},
    .put = put_staff,
    .each = each_cadre,
    SW_FILTERS(
        {{"text", "TEXT", N_("only those with this in their name, phone or posts"),
          .is_positional = true},
         .matches = has_text},
        {{"unreachable", NULL, N_("only those whom messages do not reach"), .type = SW_ARG_FLAG},
         .matches = is_unreachable}),
    SW_ORDERS({"registered", sw_lowest_index_first, .is_natural = true}),
};

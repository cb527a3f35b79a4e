/* applications.c - the rows of families' applications, and the villages that the form offers. */
#include "engine/replies/applications.h"
#include "view/cells.h"
#include "view/viewer.h"

static struct sw_str kind_label(const struct sw_engine *e, const char *kind)
{
    const struct sw_enum *kinds = sw_hardship_kinds(e);
    int64_t i = kinds == NULL ? -1 : sw_enum_find(kinds, sw_str(kind));

    return i < 0 ? sw_str(kind) : kinds->items[i].label;
}

#define TEXT(chars) sw_cell_text(sw_str(chars))
#define ROW(COLUMN)                                                                                \
    COLUMN("application", sw_cell_int(a->number), "申报号", "APPLICATION", SW_FORMAT_NUMBER)       \
    COLUMN("day", sw_cell_day(e, sw_zone_day(e->rules->schema->zone, a->at)), "日期", "DAY")       \
    COLUMN("place", sw_cell_text(sw_place_name(e, AREA_BIT | area, true)), "地点", "PLACE")        \
    COLUMN("name", TEXT(a->name), "姓名", "NAME")                                                  \
    COLUMN("phone", TEXT(a->phone), "手机号", "PHONE")                                             \
    COLUMN("phone_owner", TEXT(sw_phone_owners[a->phone_owner]), NULL)                             \
    COLUMN("phone_note", TEXT(phone_notes[a->phone_owner]), NULL)                                  \
    COLUMN("state", TEXT(sw_application_states[a->state]), NULL)                                   \
    COLUMN("name_known", sw_cell_bool(a->is_name_known), NULL)                                     \
    COLUMN("proxy", sw_cell_bool(a->is_proxy), NULL)                                               \
    COLUMN("household", sw_cell_name(&e->registry.household_id, household), "户", "HOUSEHOLD")     \
    COLUMN("family", SW_CELL_IF(household != SW_NONE, sw_cell_text(sw_family_name(e, household))), \
           NULL)                                                                                   \
    COLUMN("case", SW_CELL_IF(a->index != SW_NONE, sw_cell_int(sw_case_number(e, a->index))),      \
           "个案", "CASE", SW_FORMAT_NUMBER, .is_rare = true)                                      \
    COLUMN("result", SW_CELL_IF(has_result, TEXT(sw_application_result_labels[a->result])),        \
           "结果", "RESULT", .is_rare = true)                                                      \
    COLUMN("reason", SW_CELL_IF(has_result, TEXT(a->reason)), "原因", "REASON", .is_rare = true)   \
    COLUMN("kind", sw_cell_text(kind_label(e, a->kind)), "困难类型", "KIND")                       \
    COLUMN("text", TEXT(a->text), "写了什么", "TEXT")

static const struct sw_column columns[] = {ROW(SW_COLUMN)};
const struct sw_county_list sw_list_applications = {.column = columns, .n = SW_COUNTOF(columns)};

static void put_row(struct sw_engine *e, const struct sw_application *a, struct sw_jw *w)
{
    static const char *const phone_notes[] = {[PHONE_UNCHECKED] = "",
                                              [PHONE_OF_FAMILY] = "是这户的手机，结果用短信告知",
                                              [PHONE_OF_OTHER] = "不是这户的手机，结果请当面告知"};
    const uint32_t household = sw_application_household(e, a);
    const uint32_t area = sw_application_area(e, a);
    const bool has_result = a->result != RESULT_NONE;

    SW_PUT_ROW(w, columns, ROW);
}

/* The parts of a list, in order. Further applications for the same household come last, so that
 * repeating one name cannot push another family off the first page. */
enum part { FIRST_OF_HOUSEHOLD, NAMESAKES, UNKNOWN_NAME, REPEATED, NOT_LISTED };

/* Returns the part to which an application belongs, and marks its household in `is_seen`. */
static enum part part_of(const struct sw_application *a, bool *is_seen)
{
    if (a->household == SW_NONE)
        return a->is_name_known ? NAMESAKES : UNKNOWN_NAME;
    if (is_seen[a->household])
        return REPEATED;
    is_seen[a->household] = true;
    return FIRST_OF_HOUSEHOLD;
}

static bool is_selected(const struct sw_application *a, const struct sw_application_filter *filter)
{
    return filter->number != 0 ? a->number == filter->number
                               : sw_str_is(filter->state, sw_application_states[a->state]);
}

uint32_t sw_viewer_applications(const struct sw_engine *e, const struct sw_viewer *v,
                                const struct sw_application_filter *filter, struct sw_jw *w)
{
    struct sw_engine *view = sw_viewer_view(e, v);
    const bool is_oldest_first =
        sw_str_is(filter->state, sw_application_states[APPLICATION_WAITING]);
    uint32_t n, total = 0;
    const struct sw_application *all = sw_applications(e, &n);
    bool *is_seen = SW_ARENA_ARRAY(&view->arena, bool, sw_household_count(e) + 1);
    uint8_t *parts = SW_ARENA_ARRAY(&view->arena, uint8_t, n + 1);

    for (uint32_t i = 0; i < n; i++) {
        const struct sw_application *a = &all[is_oldest_first ? i : n - 1 - i];
        const bool is_listed =
            is_selected(a, filter) &&
            (sw_viewer_permissions_in(e, v, sw_application_area(e, a)) & SW_PERMISSION_MANAGE) != 0;

        parts[i] = (uint8_t)(is_listed ? part_of(a, is_seen) : NOT_LISTED);
    }
    for (enum part part = 0; part < NOT_LISTED; part++) {
        for (uint32_t i = 0; i < n; i++) {
            if (parts[i] != part)
                continue;
            if (total >= filter->skip && total - filter->skip < filter->most)
                put_row(view, &all[is_oldest_first ? i : n - 1 - i], w);
            total++;
        }
    }
    sw_view_close(view);
    return total;
}

void sw_case_applications_put(const struct sw_engine *e, int64_t number, struct sw_jw *w)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    const uint32_t index = sw_case_find(e, number);
    uint32_t n;
    const struct sw_application *all = sw_applications(e, &n);

    sw_jw_list(w, "applications");
    for (uint32_t i = 0; i < n && index != SW_NONE; i++) {
        if (all[i].index == index)
            put_row(view, &all[i], w);
    }
    sw_jw_end(w);
    sw_view_close(view);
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

void sw_villages_put(const struct sw_engine *e, struct sw_str area, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t around = sw_registry_area(r, area);
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);

    sw_jw_list(w, "villages");
    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        if (r->area[a].first_household == SW_NONE ||
            (around != SW_NONE && !sw_area_within(r, a, around)))
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "code", sw_area_code(r, a));
        sw_jw_member(w, "name", sw_place_name(view, AREA_BIT | a, true));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_view_close(view);
}

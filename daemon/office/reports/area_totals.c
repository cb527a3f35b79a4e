/* area_totals.c - the totals per area, for the workbench's map and the wall screen. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/viewer/viewer_cases.h"
#include "office/cases/cases.h"
#include "office/reports/reports.h"
#include <stdlib.h>

enum { HOUSEHOLDS, MONITORED, OWNERLESS, OPEN, HELPED, HIGHEST, LATE, SUMS };

#define AREA_TOTALS(FIELD, FIELD_IF)                                                               \
    FIELD("code", TEXT, sw_area_code(r, a), "代码", "CODE")                                        \
    FIELD("name", TEXT, sw_area_name(r, a), "地区", "AREA")                                        \
    FIELD_IF(r->area[a].parent != SW_NONE, "parent", TEXT, sw_area_code(r, r->area[a].parent),     \
             .description = "The code of the area around this one.")                               \
    FIELD("household_count", INTEGER, sum[a][HOUSEHOLDS], "农户", "HOUSEHOLDS")                    \
    FIELD("monitored_count", INTEGER, sum[a][MONITORED], "已纳入监测", "MONITORED")                \
    FIELD("ownerless_count", INTEGER, sum[a][OWNERLESS], "无责任人", "OWNERLESS")                  \
    FIELD("open_count", INTEGER, sum[a][OPEN], "在办预警", "OPEN CASES")                           \
    FIELD("helped_count", INTEGER, sum[a][HELPED], "帮扶中", "BEING HELPED")                       \
    FIELD("highest_count", INTEGER, sum[a][HIGHEST], "最高等级", "HIGHEST LEVEL")                  \
    FIELD("late_count", INTEGER, sum[a][LATE], "逾期", "LATE")
const struct sw_result_type sw_area_totals_type = {
    "AreaTotals", SW_FIELDS(AREA_TOTALS),
    .description = "The counts include the areas inside this one."};

static void add(const struct sw_engine *e, int64_t (*sum)[SUMS], uint32_t subject, int which,
                bool counts)
{
    for (uint32_t a = sw_place_of(e, subject); counts && a != SW_NONE;
         a = e->registry.area[a].parent)
        sum[a][which]++;
}

static void count(struct sw_engine *e, int64_t (*sum)[SUMS])
{
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        add(e, sum, h, HOUSEHOLDS, sw_household_is_current(&e->registry.household[h]));
        add(e, sum, h, MONITORED,
            sw_household_is_current(&e->registry.household[h]) && sw_subject_of(e, h)->monitored);
        add(e, sum, h, OWNERLESS, sw_owner_is_missing(e, h));
        sw_arena_reset(&e->arena);
    }
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        add(e, sum, c->subject, OPEN, true);
        add(e, sum, c->subject, HELPED,
            sw_case_stage_of(e, e->rules->workflow->state[c->state].name) == SW_STAGE_HELP);
        add(e, sum, c->subject, HIGHEST, sw_case_level(c) == e->rules->n_levels);
        add(e, sum, c->subject, LATE, sw_clock_is_late(c));
    }
}

void sw_area_totals_put(const struct sw_result *out)
{
    struct sw_engine *e = out->engine;
    const struct sw_registry *r = &e->registry;
    int64_t(*sum)[SUMS] = sw_calloc((size_t)sw_area_count(e) + 1, sizeof(*sum));

    count(e, sum);
    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        if (r->area[a].is == a && !r->area[a].is_part &&
            sw_reader_may(out, SW_PERMISSION_WORKBENCH, a))
            SW_PUT_OBJECT(out, AREA_TOTALS);
    }
    free(sum);
}

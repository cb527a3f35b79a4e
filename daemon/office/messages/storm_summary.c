/* storm_summary.c - the cases that all storms hold, by level and township. */
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/notify/notify.h"
#include "core/engine/notify/storms/storms.h"
#include "office/messages/messages_internal.h"
#include <stdlib.h>

struct township {
    uint32_t area, held;
    int32_t longest;
};

static int fullest_first(const void *a, const void *b)
{
    const struct township *x = a;
    const struct township *y = b;

    if (x->held != y->held)
        return x->held > y->held ? -1 : 1;
    return x->area < y->area ? -1 : x->area > y->area;
}

#define TOWNSHIP(FIELD, FIELD_IF)                                                                  \
    FIELD("area", AREA, t->area, "乡镇", "TOWNSHIP")                                               \
    FIELD("held_count", INTEGER, t->held, "待发", "WAITING")                                       \
    FIELD("waited_days", INTEGER, t->longest, "最久（工作日）", "LONGEST (WORKING DAYS)")

static const struct sw_result_type township_type = {"WaitingTownship", SW_FIELDS(TOWNSHIP)};

static void put_townships(const struct sw_result *out, struct township *all)
{
    qsort(all, sw_area_count(out->engine), sizeof(*all), fullest_first);
    for (const struct township *t = all; t < all + sw_area_count(out->engine) && t->held > 0; t++)
        SW_PUT_OBJECT(out, TOWNSHIP);
}

#define WAITING_LEVEL(FIELD, FIELD_IF)                                                             \
    FIELD("level", LEVEL, out->rules->level[level].name, NULL)                                     \
    FIELD("held_count", INTEGER, held[level], NULL)

static const struct sw_result_type level_type = {"WaitingLevel", SW_FIELDS(WAITING_LEVEL)};

static void put_levels(const struct sw_result *out, const uint32_t *held)
{
    for (size_t level = out->rules->n_levels; level > 0; level--)
        SW_PUT_OBJECT(out, WAITING_LEVEL);
}

static const struct sw_result_type period_type = {
    "BudgetPeriod", SW_CHOICES(SW_CHOICE("day", "每天"), SW_CHOICE("week", "每周"))};

#define SUMMARY(FIELD, FIELD_IF)                                                                   \
    FIELD("held_count", INTEGER, held, "排队待发", "WAITING")                                      \
    FIELD("per_township", INTEGER, e->rules->sending.visits_per_township, "每个乡镇的名额",        \
          "VISITS PER TOWNSHIP")                                                                   \
    FIELD("budget_period", ENUM(period_type),                                                      \
          sw_str(e->rules->sending.visit_period == VISITS_PER_WEEK ? "week" : "day"),              \
          "多久算一期", "PERIOD")                                                                  \
    FIELD("waiting_levels", LIST(OBJECT(level_type)), put_levels(out, by_level), NULL)             \
    FIELD("waiting_townships", LIST(OBJECT(township_type)), put_townships(out, all), "各乡镇",     \
          "TOWNSHIPS", "The fullest comes first.")

const struct sw_result_type sw_storm_summary_type = {"StormSummary", SW_FIELDS(SUMMARY)};

void sw_storm_summary_put(const struct sw_result *out)
{
    struct sw_engine *e = out->engine;
    struct township *all = SW_ARENA_ARRAY(&e->arena, struct township, sw_area_count(e) + 1);
    const struct sw_ranking r = sw_waiting_ranked(e);
    uint32_t by_level[LEVELS_MAX + 1] = {0};
    uint32_t held = 0;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));
        uint32_t area = sw_township_of(e, c->subject);

        if (area == SW_NONE ||
            (!e->ctx.backfill && sw_storm_holding(e, sw_open_index(e, i)) == SW_NONE))
            continue;
        all[area].area = area;
        all[area].held++;
        by_level[sw_case_level(c)]++;
        held++;
    }
    for (const struct sw_waiting *c = r.at; c < SW_ARRAY_END(r.at, r.n); c++) {
        if (c->township != SW_NONE && c->days > all[c->township].longest)
            all[c->township].longest = c->days;
    }
    SW_PUT_FIELDS(out, SUMMARY);
}

/* backlog.c - the cases that wait for their township's visit budget. */
#include "engine/notify/notify.h"
#include <shouwang/engine/setup.h>
#include <shouwang/view/backlog.h>
#include <stdlib.h>

struct township {
    uint32_t area, held, red;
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
    FIELD("red_count", INTEGER, t->red, "红色", "RED")                                             \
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

#define WAITING_CASE(FIELD, FIELD_IF)                                                              \
    FIELD_IF(c->township != SW_NONE, "area", AREA, c->township, "乡镇", "TOWNSHIP")                \
    FIELD("rank", INTEGER, c->rank, "排第几", "RANK")                                              \
    FIELD("case", INTEGER, sw_case_number(out->engine, c->index), "编号", "CASE")                  \
    FIELD("level", LEVEL, out->rules->level[c->level].name, "等级", "LEVEL")                       \
    FIELD("waited_days", INTEGER, c->days, "已等（工作日）", "WAITED (WORKING DAYS)")

static const struct sw_result_type case_type = {"WaitingCase", SW_FIELDS(WAITING_CASE)};

static void put_cases(const struct sw_result *out, const struct sw_ranking *r)
{
    for (const struct sw_waiting *c = r->at; c < SW_ARRAY_END(r->at, r->n); c++)
        SW_PUT_OBJECT(out, WAITING_CASE);
}

int32_t sw_backlog_longest_red(const struct sw_engine *e)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    const struct sw_ranking r = sw_waiting_ranked(view);
    int32_t longest = 0;

    for (const struct sw_waiting *c = r.at; c < SW_ARRAY_END(r.at, r.n); c++) {
        if (sw_level_is_urgent(e, c->level) && c->days > longest)
            longest = c->days;
    }
    sw_view_close(view);
    return longest;
}

static const struct sw_result_type period_type = {
    "BudgetPeriod",
    SW_CHOICES(SW_CHOICE("day", "每个工作日", "working day"), SW_CHOICE("week", "每周"))};
static const struct sw_result_type scope_type = {
    "BudgetScope", SW_CHOICES(SW_CHOICE("all", "所有的入户", "all visits"),
                              SW_CHOICE("held", "只管存量和扣住的", "held cases"))};

#define BACKLOG(FIELD, FIELD_IF)                                                                   \
    FIELD("held_count", INTEGER, held, "排队待发", "WAITING")                                      \
    FIELD("per_township", INTEGER, e->rules->sending.visits_per_township, "每个乡镇的名额",        \
          "VISITS PER TOWNSHIP")                                                                   \
    FIELD("budget_period", ENUM(period_type),                                                      \
          sw_str(e->rules->sending.visit_period == VISITS_PER_WEEK ? "week" : "day"),              \
          "多久算一期", "PERIOD")                                                                  \
    FIELD("budget_scope", ENUM(scope_type), sw_str(sw_budget_limits_all(e) ? "all" : "held"),      \
          "名额管哪些", "APPLIES TO")                                                              \
    FIELD_IF(next != SW_TIME_NEVER, "release_at", INSTANT, next, "下一批", "NEXT RELEASE")         \
    FIELD("waiting_levels", LIST(OBJECT(level_type)), put_levels(out, by_level), NULL)             \
    FIELD("waiting_townships", LIST(OBJECT(township_type)), put_townships(out, all), "各乡镇",     \
          "TOWNSHIPS", "The fullest comes first.")                                                 \
    FIELD_IF(lists_cases, "waiting_cases", LIST(OBJECT(case_type)), put_cases(out, &r), "个案",    \
             "CASES")

const struct sw_result_type sw_backlog_type = {"Backlog", SW_FIELDS(BACKLOG)};

void sw_backlog_put(const struct sw_result *out, bool lists_cases)
{
    struct sw_engine *e = out->engine;
    struct township *all = SW_ARENA_ARRAY(&e->arena, struct township, sw_area_count(e) + 1);
    const struct sw_ranking r = sw_waiting_ranked(e);
    uint32_t storm = sw_backlog_find(e);
    sw_time next =
        storm == SW_NONE ? SW_TIME_NEVER : sw_storm_next_review(e, sw_storm_get(e, storm));
    uint32_t by_level[LEVELS_MAX + 1] = {0};
    uint32_t held = 0;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));
        uint32_t area = sw_township_of(e, c->subject);

        if (area == SW_NONE || (!e->ctx.backfill && !sw_is_in_backlog(e, sw_open_index(e, i))))
            continue;
        all[area].area = area;
        all[area].held++;
        all[area].red += sw_level_is_urgent(e, c->level);
        by_level[sw_case_level(c)]++;
        held++;
    }
    for (const struct sw_waiting *c = r.at; c < SW_ARRAY_END(r.at, r.n); c++) {
        if (c->township != SW_NONE && c->days > all[c->township].longest)
            all[c->township].longest = c->days;
    }
    SW_PUT_FIELDS(out, BACKLOG);
}

/* backlog.c - the cases that wait for their township's visit budget. */
#include "engine/notify/notify.h"
#include <shouwang/engine/setup.h>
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

static void put_townships(const struct sw_engine *e, struct township *all, struct sw_jw *w)
{
    qsort(all, sw_area_count(e), sizeof(*all), fullest_first);
    sw_jw_list(w, "townships");
    for (const struct township *t = all; t < all + sw_area_count(e) && t->held > 0; t++) {
        sw_jw_object(w);
        sw_jw_member(w, "name", sw_area_name(&e->registry, t->area));
        sw_jw_member_int(w, "held", t->held);
        sw_jw_member_int(w, "red", t->red);
        sw_jw_member_int(w, "longest", t->longest);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

static void put_levels(const struct sw_engine *e, const uint32_t *held, struct sw_jw *w)
{
    sw_jw_list(w, "levels");
    for (size_t level = e->rules->n_levels; level > 0; level--) {
        sw_jw_object(w);
        sw_jw_member(w, "label", e->rules->level[level].label);
        sw_jw_member_int(w, "held", held[level]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

static void put_cases(const struct sw_engine *e, const struct sw_ranking *r, struct sw_jw *w)
{
    sw_jw_list(w, "cases");
    for (const struct sw_waiting *c = r->at; c < r->at + r->n; c++) {
        sw_jw_object(w);
        if (c->township != SW_NONE)
            sw_jw_member(w, "township", sw_area_name(&e->registry, c->township));
        sw_jw_member_int(w, "rank", c->rank);
        sw_jw_member_int(w, "case", sw_case_number(e, c->index));
        sw_jw_member(w, "level", e->rules->level[c->level].name);
        sw_jw_member_int(w, "waited", c->days);
        sw_jw_end(w);
    }
    sw_jw_end(w);
}

int32_t sw_backlog_longest_red(const struct sw_engine *e)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    const struct sw_ranking r = sw_waiting_ranked(view);
    int32_t longest = 0;

    for (const struct sw_waiting *c = r.at; c < r.at + r.n; c++) {
        if (sw_level_is_urgent(e, c->level) && c->days > longest)
            longest = c->days;
    }
    sw_view_close(view);
    return longest;
}

sw_time sw_backlog_put(const struct sw_engine *e, bool lists_cases, struct sw_jw *w)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    struct township *all = SW_ARENA_ARRAY(&view->arena, struct township, sw_area_count(e) + 1);
    const struct sw_ranking r = sw_waiting_ranked(view);
    uint32_t number = sw_backlog_find(e);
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
    for (const struct sw_waiting *c = r.at; c < r.at + r.n; c++) {
        if (c->township != SW_NONE && c->days > all[c->township].longest)
            all[c->township].longest = c->days;
    }
    sw_jw_member_int(w, "held", held);
    put_levels(e, by_level, w);
    put_townships(e, all, w);
    sw_jw_member_int(w, "per_township", e->rules->sending.visits_per_township);
    sw_jw_member(w, "period",
                 sw_str(e->rules->sending.visit_period == VISITS_PER_WEEK ? "week" : "day"));
    sw_jw_member(w, "scope", sw_str(sw_budget_limits_all(e) ? "all" : "held"));
    if (lists_cases)
        put_cases(e, &r, w);
    sw_view_close(view);
    return number == SW_NONE ? SW_TIME_NEVER : sw_storm_next_review(e, sw_storm_get(e, number));
}

/* viewer_cases.c - the list of cases and the totals per area that the web pages show to a user.
 * Both are computed from the engine's memory, so no filter needs a database index. */
#include "view/viewer.h"
#include <shouwang/base/utf8.h>
#include <shouwang/engine/worklist.h>
#include <stdlib.h>

/* ---- stages ------------------------------------------------------------------------------- */

/* Returns the stage of a state by its properties, because a county may rename states. */
static enum sw_case_stage stage_of(const struct sw_workflow_state *st)
{
    if (st->end)
        return SW_STAGE_CLOSED;
    if (st->votes)
        return SW_STAGE_ALERT;
    if (st->waits)
        return SW_STAGE_VISIT;
    if (st->cleared || st->role == ROLE_OTHER || st->procedure == PROCEDURE_EXIT)
        return SW_STAGE_CLEARANCE;
    return st->asks || st->procedure == PROCEDURE_ENTRY ? SW_STAGE_REVIEW : SW_STAGE_HELP;
}

enum sw_case_stage sw_case_stage_of(const struct sw_engine *e, struct sw_str state)
{
    uint8_t i = sw_workflow_state(e->rules->workflow, state);

    return i == WORKFLOW_REFUSED ? SW_STAGES : stage_of(&e->rules->workflow->state[i]);
}

/* ---- one row ------------------------------------------------------------------------------ */

struct sw_str sw_viewer_tail(struct sw_str id)
{
    return sw_utf8_suffix(id, 4);
}

/* Returns whether a notice of the case is held by the storm or silence with this number. Number 0
 * matches any. */
static bool waits_for(const struct sw_engine *e, const struct sw_case *c, enum sw_wait what,
                      uint32_t number)
{
    uint32_t i = c->notices;

    while (i != SW_NONE && (sw_notice_get(e, i)->waits != what ||
                            (number != 0 && sw_notice_get(e, i)->holder + 1 != number)))
        i = sw_notice_get(e, i)->next;
    return i != SW_NONE;
}

static void put_due(struct sw_engine *e, uint32_t index, struct sw_jw *w)
{
    const struct sw_case *c = sw_case_at(e, index);
    sw_day day = sw_zone_day(e->rules->schema->zone, c->due);
    struct sw_civil date = sw_civil_of(day);

    if (sw_clock_due(c) == 0)
        return;
    sw_jw_member(w, "due", sw_arena_printf(&e->arena, "%d月%d日", date.month, date.day));
    sw_jw_member(w, "weekday",
                 sw_str_sub(SW_STR("日一二三四五六"), 3 * (size_t)sw_weekday(day), 3));
    sw_jw_member(w, "left", sw_clock_left(e, index));
    sw_jw_flag(w, "late", sw_clock_is_late(c));
    sw_jw_flag(w, "provisional",
               c->clock.pace != PACE_WALL && sw_calendar_is_provisional(e->rules->calendar, day));
}

/* Checks whether the viewer knows of a household's case only as an informant. */
static bool is_only_asked(const struct sw_engine *e, const struct sw_viewer *v,
                          const struct sw_case *c)
{
    struct sw_str as;

    return !sw_is_area(c->subject) && sw_viewer_asked(e, v, c) != SW_NONE &&
           sw_viewer_visibility(e, v, c->number, &as) != SW_SEES_ALL;
}

void sw_viewer_row(struct sw_engine *view, const struct sw_viewer *v, uint32_t index,
                   struct sw_jw *w)
{
    const struct sw_registry *r = &view->registry;
    const struct sw_ruleset *rs = view->rules;
    const struct sw_case *c = sw_case_at(view, index);
    uint32_t rule = sw_leading_cause(view, index);
    uint8_t level = sw_case_level(c);

    sw_jw_member_int(w, "number", c->number);
    sw_jw_member_int(w, "seen", c->steps);
    sw_jw_member(w, "level", rs->level[level].label);
    /* The JSON member "tone" is the case's alert level counted from the top: 0 is the highest
     * level. */
    sw_jw_member_int(w, "tone", (int64_t)rs->n_levels - level);
    sw_jw_member(w, "state", rs->workflow->state[c->state].name);
    sw_jw_member(w, "state_label", rs->workflow->state[c->state].label);
    if (c->closed != SW_DAY_NEVER)
        sw_jw_member(w, "outcome", rs->workflow->outcome[c->outcome].label);
    sw_jw_flag(w, "is_held", sw_case_waits(view, c) && waits_for(view, c, WAIT_STORM, 0));
    sw_jw_flag(w, "in_backlog", sw_case_waits(view, c) && sw_is_in_backlog(view, index));
    sw_jw_flag(w, "is_new", c->state == rs->workflow->start);
    if (sw_place_of(view, c->subject) != SW_NONE)
        sw_jw_member(w, "place", sw_place_name(view, c->subject, true));
    if (!sw_is_area(c->subject)) {
        sw_jw_member(w, "name", sw_family_name(view, c->subject));
        if (r->household[c->subject].merged_into != c->subject) /* not erased */
            sw_jw_member(w, "household", sw_intern_text(&r->household_id, c->subject));
        sw_jw_member(w, "tail", sw_viewer_tail(sw_intern_text(&r->household_id, c->subject)));
    }
    sw_jw_member(w, "cause",
                 is_only_asked(view, v, c) ? SW_CAUSE_FOR_INFORMANTS
                 : rule == SW_NONE         ? SW_STR("原因已消除")
                                           : sw_rule_cause(view, rule));
    if (c->acting != SW_NONE)
        sw_jw_member(w, "owner", sw_registry_text(r, r->cadre[c->acting].name));
    put_due(view, index, w);
}

static void put_rank(struct sw_engine *view, const struct sw_waiting *c, struct sw_jw *w)
{
    if (c == NULL)
        return;
    sw_jw_member_int(w, "rank", c->rank);
    sw_jw_member(w, "waited",
                 c->days == 0 ? SW_STR("等了不到1个工作日")
                              : sw_arena_printf(&view->arena, "已等%d个工作日", c->days));
}

void sw_viewer_rank(struct sw_engine *view, uint32_t index, struct sw_jw *w)
{
    const struct sw_ranking r = sw_waiting_ranked(view);

    for (const struct sw_waiting *c = r.at; c < r.at + r.n; c++) {
        if (c->index == index)
            put_rank(view, c, w);
    }
}

/* ---- filters ------------------------------------------------------------------------------ */

bool sw_viewer_approves(struct sw_engine *view, const struct sw_viewer *v, uint32_t index)
{
    const struct sw_case *c = sw_case_at(view, index);
    const struct sw_workflow_state *st = &view->rules->workflow->state[c->state];
    struct sw_str as;
    uint32_t cadre;
    bool is_at_level;

    if (!st->asks || st->cleared || sw_viewer_visibility(view, v, c->number, &as) != SW_SEES_ALL)
        return false;
    cadre = sw_intern_find(&view->registry.cadre_id, as);
    if (cadre == SW_NONE)
        return false;
    is_at_level = c->acting == SW_NONE || sw_viewer_is(view, v, c->acting) ||
                  (sw_case_roles(view, index, cadre) &
                   SW_IS(ROLE_CADRE + sw_role_at(view, c->role)->of - OF_HOUSEHOLD)) != 0;
    return is_at_level &&
           (sw_case_offers(view, index, cadre, st->waits ? ON_NOT_TRUE : ON_AGREED) ||
            (st->required != 0 && sw_case_offers(view, index, cadre, ON_DISAGREED)));
}

static bool is_only(const struct sw_engine *e, const struct sw_case *c, struct sw_str only)
{
    return only.n == 0 || (sw_str_is(only, "late") && sw_clock_is_late(c)) ||
           (sw_str_is(only, "unverified") && sw_case_waits(e, c)) ||
           (sw_str_is(only, "ownerless") && c->owner == SW_NONE) ||
           (sw_str_is(only, "held") && waits_for(e, c, WAIT_STORM, 0)) ||
           (sw_str_is(only, "silenced") && waits_for(e, c, WAIT_SILENCE, 0));
}

/* Returns whether the case belongs on the to-do list of the web user `v`. A case whose alert is
 * held by a storm or silence is left out, so that the page causes no visit that the SMS would not.
 * It appears again once the need has been confirmed. */
static bool is_mine(const struct sw_engine *e, const struct sw_viewer *v, const struct sw_case *c)
{
    const struct sw_asked *vote = sw_vote_of(c, sw_viewer_asked(e, v, c));
    const struct sw_notice *notice = sw_viewer_notice(e, v, c);

    if (notice != NULL && notice->sent == 0 && sw_case_waits(e, c) &&
        (notice->waits == WAIT_STORM || notice->waits == WAIT_SILENCE))
        return false;
    if (sw_case_is_asking(e, c))
        return vote != NULL && vote->answer <= VOTE_LATE && sw_has_charge(e, c, vote->cadre);
    return sw_viewer_is(e, v, c->acting) ||
           (notice != NULL && notice->answers && notice->kind != NOTICE_QUESTION &&
            (sw_case_waits(e, c) || c->has_new_alert) && sw_has_charge(e, c, notice->to));
}

static bool fits(const struct sw_engine *e, const struct sw_viewer_filter *a, uint32_t rule,
                 const struct sw_case *c)
{
    const struct sw_hit *hit = rule == SW_NONE ? NULL : sw_hit_find(e, c->subject, rule);

    return (a->level.n == 0 || sw_str_eq(a->level, e->rules->level[sw_case_level(c)].name)) &&
           (a->state.n == 0 || sw_str_eq(a->state, e->rules->workflow->state[c->state].name)) &&
           (a->role.n == 0 ||
            (c->owner != SW_NONE && sw_str_eq(a->role, sw_role_at(e, c->role)->name))) &&
           (a->rule.n == 0 || (hit != NULL && (sw_hit_counts(hit) ||
                                               (c->closed != SW_DAY_NEVER && hit->noted != 0)))) &&
           (a->storm == 0 || waits_for(e, c, WAIT_STORM, a->storm));
}

struct found {
    int64_t key; /* the deadline, or the rank of a waiting case */
    uint32_t index;
};

static int sooner(const void *a, const void *b)
{
    const struct found *x = a;
    const struct found *y = b;

    if (x->key != y->key)
        return x->key < y->key ? -1 : 1;
    return x->index < y->index ? -1 : 1;
}

/* Checks whether the case is of the kind `only`, which may depend on the user `v`. */
static bool is_kind(struct sw_engine *view, const struct sw_viewer *v, uint32_t index,
                    struct sw_str only)
{
    if (sw_str_is(only, "approval"))
        return sw_viewer_approves(view, v, index);
    if (sw_str_is(only, "waiting"))
        return sw_is_in_backlog(view, index);
    return sw_str_is(only, "mine") ? is_mine(view, v, sw_case_at(view, index))
                                   : is_only(view, sw_case_at(view, index), only);
}

/* Stores in `found` the cases that the web user `v` may see and that match the filter `a`, newest
 * first. Returns their number. */
static uint32_t find(struct sw_engine *e, const struct sw_viewer *v,
                     const struct sw_viewer_filter *a, struct found *found)
{
    uint8_t state = sw_workflow_state(e->rules->workflow, a->state);
    bool closed = state != WORKFLOW_REFUSED && e->rules->workflow->state[state].end;
    uint32_t area = sw_registry_area(&e->registry, a->area);
    uint32_t rule = sw_rule_find(e->rules, a->rule);
    bool is_line = sw_str_is(a->only, "waiting");
    uint32_t n = 0;

    for (uint32_t i = closed ? sw_case_count(e) : sw_open_count(e); i-- > 0;) {
        uint32_t index = closed ? i : sw_open_index(e, i);
        const struct sw_case *c = sw_case_at(e, index);
        uint32_t place = sw_place_of(e, c->subject);

        if (a->area.n > 0 && (area == SW_NONE || !sw_area_within(&e->registry, place, area)))
            continue;
        if (fits(e, a, rule, c) &&
            (a->mine ? (is_line ? sw_viewer_is(e, v, c->acting) && !sw_case_is_asking(e, c)
                                : is_mine(e, v, c))
                     : (sw_viewer_permissions_in(e, v, place) & SW_PERMISSION_WORKBENCH) != 0) &&
            is_kind(e, v, index, a->only))
            found[n++] = (struct found){sw_clock_due(c) == 0 ? SW_TIME_NEVER : c->due, index};
    }
    return n;
}

/* Returns an array in the view's arena that maps the index of each of the `n` cases in `found` to
 * its place in line for the visit budget, or to NULL. Ranks the cases only if one of those is held.
 */
static const struct sw_waiting **index_waiting(struct sw_engine *view, const struct found *found,
                                               uint32_t n)
{
    const struct sw_waiting **waiting =
        SW_ARENA_ARRAY(&view->arena, const struct sw_waiting *, sw_case_count(view) + 1);
    struct sw_ranking r;

    while (n > 0 && !sw_is_held(view, found[n - 1].index))
        n--;
    if (n == 0)
        return waiting;
    r = sw_waiting_ranked(view);
    for (const struct sw_waiting *c = r.at; c < r.at + r.n; c++)
        waiting[c->index] = c;
    return waiting;
}

uint32_t sw_viewer_cases(const struct sw_engine *e, const struct sw_viewer *v,
                         const struct sw_viewer_filter *filter, struct sw_jw *w)
{
    struct sw_engine *view = sw_viewer_view(e, v);
    struct found *found = sw_calloc((size_t)sw_case_count(e) + 1, sizeof(*found));
    uint32_t n = find(view, v, filter, found);
    const struct sw_waiting **waiting = index_waiting(view, found, n);
    bool by_rank = sw_str_is(filter->only, "waiting");

    for (uint32_t i = 0; i < n && by_rank; i++)
        found[i].key = waiting[found[i].index] == NULL ? INT64_MAX : waiting[found[i].index]->rank;
    if (filter->by_urgency || by_rank)
        qsort(found, n, sizeof(*found), sooner);
    for (uint32_t i = filter->skip; i < n && i - filter->skip < filter->most; i++) {
        sw_jw_object(w);
        sw_viewer_row(view, v, found[i].index, w);
        put_rank(view, waiting[found[i].index], w);
        sw_jw_end(w);
    }
    free(found);
    sw_view_close(view);
    return n;
}

/* ---- totals per area ---------------------------------------------------------------------- */

enum { HOUSEHOLDS, MONITORED, OWNERLESS, OPEN, HELPED, HIGHEST, HIGHEST_HELD, LATE, SUMS };
static const char *const sum_keys[SUMS] = {"households", "monitored", "ownerless",    "open",
                                           "helped",     "highest",   "highest_held", "late"};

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
            stage_of(&e->rules->workflow->state[c->state]) == SW_STAGE_HELP);
        add(e, sum, c->subject, HIGHEST, sw_case_level(c) == e->rules->n_levels);
        add(e, sum, c->subject, HIGHEST_HELD,
            sw_level_is_urgent(e, c->level) && waits_for(e, c, WAIT_STORM, 0));
        add(e, sum, c->subject, LATE, sw_clock_is_late(c));
    }
}

void sw_viewer_map(const struct sw_engine *e, const struct sw_viewer *v, struct sw_jw *w)
{
    const struct sw_registry *r = &e->registry;
    struct sw_engine *view = sw_viewer_view(e, v);
    int64_t(*sum)[SUMS] = sw_calloc((size_t)sw_area_count(e) + 1, sizeof(*sum));

    count(view, sum);
    sw_jw_member(w, "highest", e->rules->level[e->rules->n_levels].label);
    sw_jw_list(w, "areas");
    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        if (r->area[a].is != a || r->area[a].is_part ||
            (sw_viewer_permissions_in(e, v, a) & SW_PERMISSION_WORKBENCH) == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "code", sw_area_code(r, a));
        sw_jw_member(w, "name", sw_area_name(r, a));
        if (r->area[a].parent != SW_NONE)
            sw_jw_member(w, "parent", sw_area_code(r, r->area[a].parent));
        for (int i = 0; i < SUMS; i++)
            sw_jw_member_int(w, sum_keys[i], sum[a][i]);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    free(sum);
    sw_view_close(view);
}

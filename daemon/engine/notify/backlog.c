/* backlog.c - the backlog: the cases that wait for their township's visit budget. They are the
 * alerts that did not fit (visit_order.c), and the cases that a new county starts with.
 *
 * The backlog uses an entry of the table of storms, and storm_review.c releases it on working
 * mornings. Users do not see it as a storm: it is expected, needs no decision, and cannot be
 * discarded. */
#include "engine/notify/notify_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/engine/setup.h>

/* The rule name in the backlog's storm entry. It is not a valid name for a real rule. */
#define NAME "*backlog"

bool sw_is_backlog(const struct sw_engine *e, const struct sw_storm *s)
{
    return s->rule != SW_NONE && sw_str_is(sw_registry_text(&e->registry, s->rule), NAME);
}

uint32_t sw_backlog_find(const struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->notify->storms.n; i++) {
        if (e->notify->storms.at[i].state == STORM_HELD && sw_is_backlog(e, sw_storm_get(e, i)))
            return i;
    }
    return SW_NONE;
}

bool sw_budget_limits_all(const struct sw_engine *e)
{
    return e->rules->sending.visit_scope == VISITS_ALL;
}

uint32_t sw_backlog_size(const struct sw_engine *e)
{
    uint32_t number = sw_backlog_find(e);

    return number == SW_NONE ? 0 : sw_storm_get(e, number)->left;
}

bool sw_is_in_backlog(const struct sw_engine *e, uint32_t index)
{
    const struct sw_notice *at = e->notify->notices.at;

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits == WAIT_STORM && sw_storm_get(e, at[i].holder)->state == STORM_HELD &&
            sw_is_backlog(e, sw_storm_get(e, at[i].holder)))
            return true;
    }
    return false;
}

/* Returns the index of the backlog's entry. An empty entry is used again, so that the numbers of
 * storms have few gaps. */
static uint32_t entry(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t i = sw_backlog_find(e);

    if (i != SW_NONE)
        return i;
    for (i = 0; i < m->storms.n; i++) {
        if (m->storms.at[i].left == 0 && sw_is_backlog(e, sw_storm_get(e, i)))
            break;
    }
    if (i == m->storms.n)
        SW_ADD(m->storms);
    m->storms.at[i] = (struct sw_storm){.at = e->now,
                                        .rule = sw_intern_add(&e->registry.texts, SW_STR(NAME)),
                                        .by = SW_NONE,
                                        .reason = SW_NONE};
    return i;
}

uint32_t sw_backlog_open(struct sw_engine *e)
{
    uint32_t number = sw_backlog_find(e);

    if (number != SW_NONE)
        return number;
    number = entry(e);
    /* To sw_storm_next_review(), a backlog that was never reviewed is that of go-live. */
    if (e->notify->reviewed == 0)
        e->notify->reviewed = e->today - 1;
    sw_storm_review_plan(e);
    return number;
}

void sw_backlog_begin(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t n_others = 0;

    sw_notify_take_uncounted(e);
    sw_notices_sort_new(e);
    for (uint32_t i = 0; i < m->fresh.n; i++) {
        struct sw_notice *n = &m->notices.at[m->fresh.at[i]];

        if (n->waits == WAIT_NOTHING && (sw_is_first(n->kind) || n->kind == NOTICE_COPY) &&
            !sw_is_emergency(e, n->index))
            sw_storm_hold(e, n, entry(e),
                          SW_STR("启用前就有的存量预警，按本乡镇的入户名额排队发出"));
        else
            m->fresh.at[n_others++] = m->fresh.at[i];
    }
    m->fresh.n = n_others;
    if (sw_backlog_find(e) == SW_NONE || sw_engine_is_ending_backfill(e))
        return;
    m->reviewed = 0;
    sw_storm_review_plan(e);
}

void sw_backlog_report(struct sw_engine *e)
{
    uint32_t held = sw_backlog_size(e);
    struct sw_webhook hook;
    struct sw_jw *w;
    uint32_t red;

    if (held == 0)
        return;
    red = sw_storm_count(e, sw_backlog_find(e)).held[e->rules->n_levels];
    const struct sw_pair pairs[] = {
        {"count", sw_arena_printf(&e->arena, "%u", held)},
        {"level", e->rules->level[e->rules->n_levels].label},
        {"red", sw_arena_printf(&e->arena, "%u", red)},
    };
    w = sw_webhook_begin(e, &hook, "backlog.held");
    sw_jw_member_int(w, "households", held);
    sw_jw_member_int(w, "red", red);
    sw_notify_county(e, NOTICE_BACKLOG,
                     sw_fill(e, e->rules->wording.text[TEXT_BACKLOG], pairs, SW_COUNTOF(pairs)),
                     sw_webhook_end(e, &hook));
}

/* The red cases of a township or county that have waited LONG_WAIT_DAYS or more. */
struct long_waits {
    uint32_t n;
    int32_t days; /* the longest wait, in working days */
    bool has_new; /* one of them has reached LONG_WAIT_DAYS today */
};

static void report_to(struct sw_engine *e, uint32_t area, const struct long_waits *waits)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_pair pairs[] = {
        {"place", sw_area_name(r, area)},
        {"count", sw_arena_printf(&e->arena, "%u", waits->n)},
        {"level", e->rules->level[e->rules->n_levels].label},
        {"left", sw_arena_printf(&e->arena, "已等%d个工作日", waits->days)},
    };
    struct sw_str text =
        sw_fill(e, e->rules->wording.text[TEXT_LONG_WAIT], pairs, SW_COUNTOF(pairs));
    struct sw_webhook hook;
    struct sw_jw *w = sw_webhook_begin(e, &hook, "backlog.long_wait");

    sw_jw_member(w, "place", sw_area_name(r, area));
    sw_jw_member_int(w, "red", waits->n);
    sw_jw_member_int(w, "working_days", waits->days);
    sw_notify_area(e, area, NOTICE_LONG_WAIT, text, sw_webhook_end(e, &hook));
    sw_visit_count_of(e, area)->reported = e->today;
    sw_mark_dirty(e, TABLE_VISITS, area);
}

struct sw_ranking sw_waiting_red(struct sw_engine *e)
{
    return sw_waiting_ranked_in(e, 0, 1, (uint8_t)e->rules->n_levels);
}

void sw_long_waits_report(struct sw_engine *e)
{
    struct long_waits *all = SW_ARENA_ARRAY(&e->arena, struct long_waits, sw_area_count(e) + 1);
    const struct sw_ranking r = sw_waiting_red(e);

    for (const struct sw_waiting *w = r.at; w < SW_ARRAY_END(r.at, r.n); w++) {
        if (w->days < LONG_WAIT_DAYS)
            continue;
        for (uint32_t a = w->township; a != SW_NONE; a = e->registry.area[a].parent) {
            all[a].n++;
            all[a].days = w->days > all[a].days ? w->days : all[a].days;
            all[a].has_new |= w->days == LONG_WAIT_DAYS;
        }
    }
    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        if (all[a].has_new && sw_visit_count_of(e, a)->reported != e->today)
            report_to(e, a, &all[a]);
    }
}

enum sw_verdict sw_backlog_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t number = sw_backlog_find(e);
    struct sw_str by;
    struct sw_str reason;

    if (number == SW_NONE)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("there is no backlog"));
    sw_command_read_author(env, &by, &reason, e->ctx.err);
    e->notify->storms.at[number].by = sw_intern_add(&e->registry.texts, by);
    e->notify->storms.at[number].reason = sw_intern_add(&e->registry.texts, reason);
    sw_storm_end(e, number, true);
    return SW_VERDICT_ACCEPTED;
}

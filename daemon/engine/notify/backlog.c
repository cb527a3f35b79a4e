/* backlog.c - holds the cases that a new county starts with, so that they do not all reach the
 * cadres on its first day.
 *
 * The backlog uses an entry of the table of storms, and storm_review.c releases it within the
 * townships' visit budgets. Users do not see it as a storm: it is expected, needs no decision, and
 * cannot be discarded. A new development in one of its cases is sent at once, as for any other
 * case. */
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

uint32_t sw_backlog_size(const struct sw_engine *e)
{
    uint32_t number = sw_backlog_find(e);

    return number == SW_NONE ? 0 : sw_storm_get(e, number)->left;
}

bool sw_is_in_backlog(const struct sw_engine *e, uint32_t index)
{
    const struct sw_notice *at = e->notify->notices.at;

    for (uint32_t i = sw_case_at(e, index)->notices; i != SW_NONE; i = at[i].next) {
        if (at[i].waits == WAIT_STORM && sw_is_backlog(e, sw_storm_get(e, at[i].holder)))
            return true;
    }
    return false;
}

/* Returns the index of the backlog's entry, adding one if there is none. */
static uint32_t entry(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;

    if (sw_backlog_find(e) == SW_NONE)
        *SW_ADD(m->storms) =
            (struct sw_storm){.at = e->now,
                              .rule = sw_intern_add(&e->registry.texts, SW_STR(NAME)),
                              .by = SW_NONE,
                              .reason = SW_NONE};
    return sw_backlog_find(e);
}

void sw_backlog_begin(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t n_others = 0;

    sw_notify_take_uncounted(e);
    sw_notices_sort_new(e);
    for (uint32_t i = 0; i < m->fresh.n; i++) {
        struct sw_notice *n = &m->notices.at[m->fresh.at[i]];

        if (n->waits == WAIT_NOTHING && (sw_is_first(n->kind) || n->kind == NOTICE_COPY))
            sw_storm_hold(e, n, entry(e),
                          SW_STR("启用前就有的存量预警，按本乡镇的入户名额排队发出"));
        else
            m->fresh.at[n_others++] = m->fresh.at[i];
    }
    m->fresh.n = n_others;
    if (sw_backlog_find(e) == SW_NONE)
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

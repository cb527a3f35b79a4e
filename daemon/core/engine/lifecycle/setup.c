/* setup.c - begins and finishes the guided go-live.
 *
 * To the engine's modules, go-live is a backfill: cases open, but no message is sent, no informant
 * is asked and no deadline runs. Unlike a backfill it happens at the present time, so the service
 * takes logins, audit records and changes of rules as usual. */
#include "core/engine/lifecycle/setup.h"
#include "base/text/i18n.h"
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/viewer/viewer_cases.h"

bool sw_engine_in_setup(const struct sw_engine *e)
{
    return e->ctx.setup;
}

sw_day sw_engine_live_since(const struct sw_engine *e)
{
    sw_day first = SW_DAY_NEVER;

    /* Feeds are watched from go-live on, except those that were declared later. */
    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++) {
        const sw_day watched = sw_feed_get(e, i)->known;

        if (watched != 0 && watched < first)
            first = watched;
    }
    return first;
}

bool sw_engine_may_set_up(const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;

    return e->ctx.setup || (!e->ctx.backfill && r->area_code.count == 0 &&
                            r->household_id.count == 0 && r->cadre_id.count == 0);
}

bool sw_is_first_administrator(const struct sw_engine *e, struct sw_str account)
{
    return e->ctx.setup && sw_str_is(account, SW_FIRST_ADMINISTRATOR);
}

bool sw_viewer_first_administrator(const struct sw_engine *e, sw_time now, struct sw_viewer *out)
{
    sw_viewer_administrator(e, now, out);
    out->id = SW_STR(SW_FIRST_ADMINISTRATOR);
    out->name = SW_STR("首位管理员");
    out->permissions &= ~(unsigned int)(SW_PERMISSION_EXPORT | SW_PERMISSION_AUDIT);
    for (size_t i = 0; i < out->n_places; i++)
        out->place[i].permissions = out->permissions;
    return e->ctx.setup;
}

/* Checks whether a team's leader can log in and decide for the whole county. If so, stores the id
 * under which that person logs in in *id. */
static bool supervises(const struct sw_engine *e, uint32_t leader, struct sw_str *id)
{
    const struct sw_intern *ids = &e->registry.cadre_id;
    struct sw_arena arena = {0};
    struct sw_viewer v;
    bool is = leader != SW_NONE &&
              sw_viewer_find(e, sw_intern_text(ids, leader), e->now, &arena, &v) &&
              (sw_viewer_permissions_in(e, &v, SW_NONE) & SW_PERMISSION_RESOLVE) != 0;

    if (is)
        *id = sw_intern_text(ids, sw_intern_find(ids, v.id));
    sw_arena_free(&arena);
    return is;
}

size_t sw_setup_supervisors(const struct sw_engine *e, struct sw_str ids[SW_SUPERVISORS_MAX])
{
    const struct sw_registry *r = &e->registry;
    size_t n = 0;

    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        uint32_t at = r->area[a].parent == SW_NONE ? r->area[a].assignment : SW_NONE;
        uint32_t team;

        while (n < SW_SUPERVISORS_MAX && (team = sw_assigned_next(r, e->today, &at)) != SW_NONE) {
            size_t first = 0;

            if (!supervises(e, r->team[team].leader, &ids[n]))
                continue;
            while (!sw_str_eq(ids[first], ids[n]))
                first++;
            n += first == n;
        }
    }
    return n;
}

void sw_backfill_set(struct sw_engine *e, bool begins)
{
    e->ctx.backfill = begins;
    if (!begins) {
        sw_clocks_end_backfill(e);
        sw_storm_hold_go_live(e);
        e->ctx.setup = false;
    }
    /* After a backfill, e->today is still the day of its last event. */
    sw_feeds_watch_from(e, begins ? 0 : sw_local_day(e, e->ctx.received));
    sw_feeds_pass_day(e);
    sw_feeds_notify(e);
}

/* Checks a command that is not being replayed. Returns SW_VERDICT_ACCEPTED if it may be applied. */
static enum sw_verdict check(struct sw_engine *e, const struct sw_envelope *env, bool begins)
{
    struct sw_str ids[SW_SUPERVISORS_MAX];
    struct sw_str by;
    struct sw_str reason;

    e->ctx.why = sw_command_read_author(env, &by, &reason, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (begins && e->ctx.setup)
        return SW_VERDICT_DUPLICATE;
    if (begins ? !sw_engine_may_set_up(e) : !e->ctx.setup)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("this county is not being set up"));
    if (!begins && sw_setup_supervisors(e, ids) == 0)
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("no county supervisor is registered, so nobody could log in"));
    return SW_VERDICT_ACCEPTED;
}

enum sw_verdict sw_setup_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    bool begins = sw_str_is(env->type, SW_SETUP_BEGIN);
    enum sw_verdict verdict = e->ctx.replaying ? SW_VERDICT_ACCEPTED : check(e, env, begins);

    if (verdict == SW_VERDICT_ACCEPTED) {
        e->ctx.setup = true;
        sw_backfill_set(e, begins);
    }
    return verdict;
}

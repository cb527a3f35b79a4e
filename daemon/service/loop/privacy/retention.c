/* retention.c - the monthly purge of data whose retention period has ended (`retention:` in
 * schema.yaml for events, and in cases.yaml for cases), and of applications that were dismissed as
 * abuse.
 *
 * A purge begins at the first midnight of each month and after each start. It deletes up to a
 * thousand log rows per commit, interleaved with other work. If any rows were deleted, the engine
 * is then rebuilt (prepare.c) so that memory matches the log. This changes no result, because rules
 * may not look further back than the retention period, and older events are rejected.
 *
 * Only a rebuild finds out which personal values nothing uses any more. So one also follows when
 * rejected inputs have left their list: at the next midnight or start, or at once if they are many.
 */
#include "base/os/clock.h"
#include "core/engine/erase/erase.h"
#include "core/engine/submissions/application_queries.h"
#include "core/model/events/row_change.h"
#include "service/loop/service_internal.h"

static struct sw_str month_text(sw_day today, struct sw_arena *arena)
{
    struct sw_civil c = sw_civil_of(today);

    return sw_arena_printf(arena, "%04d-%02d", c.year, c.month);
}

static void redact_json(struct sw_str json, struct sw_buf *out)
{
    sw_erased_remainder(0, json, out);
}

/* Adds the next part of the retention purge to the batch, with the expiry time of each type of
 * input. Inputs about cases and messages, such as replies, actions and delivery reports, have the
 * same retention period as cases. */
static void add_purge(struct sw_service *p, struct batch *b)
{
    static const char *const of_cases[] = {"reply",
                                           "delivery_report",
                                           "tick",
                                           "outage",
                                           "batch",
                                           SW_CASE_ACT,
                                           SW_APPLICATION_ADD,
                                           SW_APPLICATION_CLOSE,
                                           SW_APPLICATION_CONFIRM,
                                           SW_HEARTBEAT,
                                           SW_ROW_CHANGED,
                                           SW_TABLE_TRUNCATED,
                                           "page.viewed",
                                           "page.listed",
                                           "page.printed",
                                           "page.command",
                                           "page.refused",
                                           "page.login",
                                           "page.login_failed",
                                           "page.login_limit",
                                           "page.device",
                                           "page.active",
                                           "page.session_ended",
                                           "page.totp_used",
                                           "page.totp_failed"};
    const struct sw_ruleset *rules = sw_engine_rules(p->engine);
    const struct sw_schema *s = sw_ruleset_schema(rules);
    sw_day today = sw_engine_day(p->engine);
    int32_t keep = sw_ruleset_case_retention(rules);
    struct sw_retention_limit *types =
        SW_ARENA_ARRAY(&b->arena, struct sw_retention_limit, s->n_streams + SW_COUNTOF(of_cases));
    size_t n = 0;

    b->purge = (struct sw_purge){.month = month_text(today, &b->arena),
                                 .after = p->purged_to,
                                 .redact = redact_json,
                                 .applications = sw_expired_applications_before(p->engine),
                                 .key = p->lease.key};
    if (keep > 0)
        b->purge.cases = sw_zone_midnight(s->zone, sw_retention_start(today, keep));
    for (size_t i = 0; i < SW_COUNTOF(of_cases) && keep > 0; i++)
        types[n++] = (struct sw_retention_limit){sw_str(of_cases[i]), b->purge.cases};
    for (size_t i = 1; i < s->n_streams; i++) {
        if (s->streams[i].retention > 0)
            types[n++] = (struct sw_retention_limit){
                sw_arena_str(&b->arena, s->streams[i].name),
                sw_zone_midnight(s->zone, sw_retention_start(today, s->streams[i].retention))};
    }
    b->purge.types.at = types;
    b->purge.types.n = n;
    b->purges = n > 0 || b->purge.applications != 0;
}

void sw_service_hold_purge(struct sw_service *p, bool is_held)
{
    p->is_purge_held = is_held;
    if (!is_held)
        sw_service_more_to_do(p);
}

void sw_service_note_sweep(struct sw_service *p)
{
    /* A flood of rejected inputs must not keep the machine busy with rebuilds. */
    constexpr int PAUSE_FACTOR = 4;
    const sw_time now = sw_monotonic();

    p->unlisted.bytes = 0;
    p->unlisted.clean_on = sw_engine_day(p->engine);
    p->unlisted.paused_until = now + PAUSE_FACTOR * (now - p->preparation.began);
}

/* Asks for a rebuild if it is time to delete the values of former rejected inputs. Returns whether
 * it has. */
static bool sweep_if_due(struct sw_service *p, sw_day today)
{
    constexpr int64_t MANY_BYTES = 4 << 20; /* a sixteenth of what the list can hold */

    if (p->unlisted.bytes == 0)
        p->unlisted.clean_on = today;
    p->must_rebuild = p->unlisted.clean_on != today || (p->unlisted.bytes >= MANY_BYTES &&
                                                        sw_monotonic() >= p->unlisted.paused_until);
    return p->must_rebuild;
}

bool sw_service_purge(struct sw_service *p)
{
    sw_day today = sw_engine_day(p->engine);

    if (today == SW_DAY_NEVER || sw_engine_in_backfill(p->engine) || p->must_rebuild ||
        p->preparation.stage != PREPARATION_IDLE || p->is_purge_held)
        return false;
    if (sw_retention_start(today, 0) == p->purged_month)
        return sweep_if_due(p, today);
    if (p->with_writer > 0) /* this function is called again after that commit */
        return false;
    add_purge(p, p->open);
    if (!p->open->purges) {
        p->purged_month = sw_retention_start(today, 0);
        return false;
    }
    sw_service_flush(p);
    return p->conf.loop == NULL;
}

void sw_service_purge_committed(struct sw_service *p, const struct sw_purge *w)
{
    p->purged_to = w->after;
    p->purged_rows += w->deleted;
    if (!w->done)
        return;
    p->purged_month = sw_retention_start(sw_engine_day(p->engine), 0);
    p->purged_to = 0;
    p->must_rebuild = p->purged_rows > 0;
}

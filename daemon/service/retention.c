/* retention.c - the monthly purge of data whose retention period has ended (`keep:` in schema.yaml
 * for events, and in cases.yaml for cases).
 *
 * A purge begins at the first midnight of each month and after each start. It deletes up to a
 * thousand log rows per commit, interleaved with other work. If any rows were deleted, the engine
 * is then rebuilt so that memory matches the log. This changes no result, because rules may not
 * look further back than the retention period, and older events are rejected. */
#include "service_internal.h"
#include <pthread.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/erase.h>
#include <shouwang/store/replay.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/resource.h>

/* ---- rebuilding the engine ---------------------------------------------------------------- */

/* A rebuild of the engine in the background. A thread replays the log, which takes seconds. The
 * inputs that arrived meanwhile and the stored decisions are loaded on the loop's thread, at the
 * moment when the engines are swapped. */
struct sw_rebuild {
    struct sw_replay replay;
    struct sw_err err;
    pthread_t thread;
    enum sw_code rc;
    /* Flags shared with the thread that rebuilds the engine from the log after a purge. `cancelled`
     * asks it to stop, and it sets `finished` when it is done. */
    atomic_bool cancelled, finished;
};

static bool should_continue(void *ctx, bool accepted, const struct sw_effects *fx)
{
    struct sw_rebuild *r = ctx;

    (void)accepted;
    (void)fx;
    return !atomic_load_explicit(&r->cancelled, memory_order_relaxed);
}

static void *read_facts(void *ctx)
{
    struct sw_rebuild *r = ctx;

    /* Lower the priority of this thread, which rebuilds the engine from the log in the background.
     * On Linux the call affects only the calling thread. */
    setpriority(PRIO_PROCESS, 0, 10);
    r->rc = sw_replay_facts(&r->replay);
    atomic_store(&r->finished, true);
    return NULL;
}

static void free_rebuild(struct sw_rebuild *r)
{
    sw_engine_free(r->replay.engine);
    sw_query_close(r->replay.q);
    free(r);
}

static void begin_rebuild(struct sw_service *p)
{
    struct sw_rebuild *r = sw_calloc(1, sizeof(*r));
    sigset_t all;
    sigset_t before;
    int rc;

    r->replay =
        (struct sw_replay){.err = &r->err, .each = should_continue, .ctx = r, .unused = &p->unused};
    r->rc = sw_query_open(&r->replay.q, p->conf.where, &r->err);
    if (r->rc != SW_OK) {
        sw_log(SW_LOG_WARN, "store", "purged data stays in memory", "error=\"%s\"", r->err.text);
        free_rebuild(r);
        return;
    }
    sw_query_key_file(r->replay.q, p->conf.key_file);
    sigfillset(&all);
    /* Block all signals in the new thread, because only the event loop's thread handles them. */
    pthread_sigmask(SIG_SETMASK, &all, &before);
    rc = pthread_create(&r->thread, NULL, read_facts, r);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    SW_ASSERT(rc == 0);
    p->rebuild = r;
}

void sw_service_cancel_rebuild(struct sw_service *p)
{
    if (p->rebuild == NULL)
        return;
    atomic_store(&p->rebuild->cancelled, true);
    pthread_join(p->rebuild->thread, NULL);
    free_rebuild(p->rebuild);
    p->rebuild = NULL;
}

enum sw_code sw_service_finish_rebuild(struct sw_service *p, struct sw_err *err)
{
    struct sw_rebuild *r = p->rebuild;
    enum sw_code rc;

    pthread_join(r->thread, NULL);
    p->rebuild = NULL;
    rc = r->rc == SW_OK ? sw_replay_decisions(&r->replay) : r->rc;
    if (rc == SW_OK) {
        struct sw_engine *before = p->engine;

        p->engine = r->replay.engine;
        r->replay.engine = before;
        p->snapshot_pos = 0;
        SW_ASSERT(r->replay.pos == p->pos);
    } else {
        *err = r->err;
    }
    free_rebuild(r);
    return rc;
}

/* ---- purging old rows --------------------------------------------------------------------- */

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
                                           "fate",
                                           "tick",
                                           "outage",
                                           "batch",
                                           SW_CASE_ACT,
                                           SW_HEARTBEAT,
                                           "page.viewed",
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

    b->purge = (struct sw_purge){
        .month = month_text(today, &b->arena), .after = p->purged_to, .redact = redact_json};
    if (keep > 0)
        b->purge.cases = sw_zone_midnight(s->zone, sw_retention_start(today, keep));
    for (size_t i = 0; i < SW_COUNTOF(of_cases) && keep > 0; i++)
        types[n++] = (struct sw_retention_limit){sw_str(of_cases[i]), b->purge.cases};
    for (size_t i = 1; i < s->n_streams; i++) {
        if (s->streams[i].keep > 0)
            types[n++] = (struct sw_retention_limit){
                sw_arena_str(&b->arena, s->streams[i].name),
                sw_zone_midnight(s->zone, sw_retention_start(today, s->streams[i].keep))};
    }
    b->purge.types.at = types;
    b->purge.types.n = n;
    b->purges = n > 0;
}

bool sw_service_purge(struct sw_service *p)
{
    sw_day today = sw_engine_day(p->engine);

    if (p->rebuild != NULL && atomic_load(&p->rebuild->finished))
        /* The background thread has finished rebuilding the engine from the purged log. Ask for the
         * new engine to replace the current one once all inputs are committed. */
        p->must_reload = true;
    if (today == SW_DAY_NEVER || sw_engine_in_backfill(p->engine) || p->must_reload ||
        p->rebuild != NULL || sw_retention_start(today, 0) == p->purged_month || p->with_writer > 0)
        /* Expired data cannot or need not be purged now. If the only obstacle is that a database
         * commit is in progress, this function is called again after that commit. */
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
    if (p->purged_rows > 0 && p->conf.loop != NULL)
        begin_rebuild(p);
    else
        p->must_reload = p->purged_rows > 0;
}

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

/* ---- rebuilding the engine ------------------------------------------------------------------ */

/* A rebuild of the engine in the background. A thread replays the log, which takes seconds. The
 * inputs that arrived meanwhile and the stored decisions are loaded on the loop's thread, at the
 * moment when the engines are swapped. */
struct sw_reading {
    struct sw_replay replay;
    struct sw_err err;
    pthread_t thread;
    enum sw_code rc;
    atomic_bool ends, ended; /* the thread is asked to stop; the thread has finished */
};

static bool goes_on(void *ctx, bool accepted, const struct sw_effects *fx)
{
    struct sw_reading *r = ctx;

    (void)accepted;
    (void)fx;
    return !atomic_load_explicit(&r->ends, memory_order_relaxed);
}

static void *read_facts(void *ctx)
{
    struct sw_reading *r = ctx;

    setpriority(PRIO_PROCESS, 0, 10); /* on Linux this affects only the calling thread */
    r->rc = sw_replay_facts(&r->replay);
    atomic_store(&r->ended, true);
    return NULL;
}

static void free_reading(struct sw_reading *r)
{
    sw_engine_free(r->replay.engine);
    sw_query_close(r->replay.q);
    free(r);
}

static void begin_reading(struct sw_service *p)
{
    struct sw_reading *r = sw_calloc(1, sizeof(*r));
    sigset_t all;
    sigset_t before;
    int rc;

    r->replay = (struct sw_replay){.err = &r->err, .each = goes_on, .ctx = r};
    r->rc = sw_query_open(&r->replay.q, p->conf.where, &r->err);
    if (r->rc != SW_OK) {
        sw_log(SW_LOG_WARN, "store", "memory keeps what the log forgot", "error=\"%s\"",
               r->err.text);
        free_reading(r);
        return;
    }
    sw_query_key_file(r->replay.q, p->conf.key_file);
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before); /* only the loop's thread handles signals */
    rc = pthread_create(&r->thread, NULL, read_facts, r);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    SW_ASSERT(rc == 0);
    p->reading = r;
}

void sw_service_end_reading(struct sw_service *p)
{
    if (p->reading == NULL)
        return;
    atomic_store(&p->reading->ends, true);
    pthread_join(p->reading->thread, NULL);
    free_reading(p->reading);
    p->reading = NULL;
}

enum sw_code sw_service_take_reading(struct sw_service *p, struct sw_err *err)
{
    struct sw_reading *r = p->reading;
    enum sw_code rc;

    pthread_join(r->thread, NULL);
    p->reading = NULL;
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
    free_reading(r);
    return rc;
}

/* ---- purging old rows ----------------------------------------------------------------------- */

static struct sw_str month_text(sw_day today, struct sw_arena *arena)
{
    struct sw_civil c = sw_civil_of(today);

    return sw_arena_printf(arena, "%04d-%02d", c.year, c.month);
}

static void rest_of(struct sw_str json, struct sw_buf *out)
{
    sw_erased_rest(0, json, out);
}

/* Adds the next purge slice to the batch. Inputs about cases and messages, such as replies, actions
 * and delivery reports, have the same retention period as cases. */
static void put_sweep(struct sw_service *p, struct batch *b)
{
    static const char *const of_cases[] = {"reply", "fate",      "tick",        "outage",
                                           "batch", SW_CASE_ACT, "page.viewed", SW_HEARTBEAT};
    const struct sw_ruleset *rules = sw_engine_rules(p->engine);
    const struct sw_schema *s = sw_ruleset_schema(rules);
    sw_day today = sw_engine_day(p->engine);
    int32_t keep = sw_ruleset_keeps_cases(rules);
    struct sw_kept_type *types =
        SW_ARENA_ARRAY(&b->arena, struct sw_kept_type, s->n_streams + SW_COUNTOF(of_cases));
    size_t n = 0;

    b->sweep = (struct sw_sweep){
        .month = month_text(today, &b->arena), .after = p->swept_to, .rest = rest_of};
    if (keep > 0)
        b->sweep.cases = sw_zone_midnight(s->zone, sw_kept_since(today, keep));
    for (size_t i = 0; i < SW_COUNTOF(of_cases) && keep > 0; i++)
        types[n++] = (struct sw_kept_type){sw_str(of_cases[i]), b->sweep.cases};
    for (size_t i = 1; i < s->n_streams; i++) {
        if (s->streams[i].keep > 0)
            types[n++] = (struct sw_kept_type){
                sw_arena_str(&b->arena, s->streams[i].name),
                sw_zone_midnight(s->zone, sw_kept_since(today, s->streams[i].keep))};
    }
    b->sweep.types.at = types;
    b->sweep.types.n = n;
    b->sweeps = n > 0;
}

bool sw_service_forget_old(struct sw_service *p)
{
    sw_day today = sw_engine_day(p->engine);

    if (p->reading != NULL && atomic_load(&p->reading->ended))
        p->reads_anew = true; /* swap the engines once no batch is outstanding */
    if (today == SW_DAY_NEVER || sw_engine_in_history(p->engine) || p->reads_anew ||
        p->reading != NULL || sw_kept_since(today, 0) == p->swept || p->with_writer > 0)
        return false; /* the end of a commit triggers another call */
    put_sweep(p, p->open);
    if (!p->open->sweeps) {
        p->swept = sw_kept_since(today, 0);
        return false;
    }
    sw_service_flush(p);
    return p->conf.loop == NULL;
}

void sw_service_swept(struct sw_service *p, const struct sw_sweep *w)
{
    p->swept_to = w->after;
    p->gone += w->gone;
    if (!w->done)
        return;
    p->swept = sw_kept_since(sw_engine_day(p->engine), 0);
    p->swept_to = 0;
    if (p->gone > 0 && p->conf.loop != NULL)
        begin_reading(p);
    else
        p->reads_anew = p->gone > 0;
}

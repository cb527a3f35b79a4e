/* retention.c - what is older than it is kept (keep: in schema.yaml, and of cases in cases.yaml) is
 * forgotten, once a month.
 *
 * From the first midnight of a month on, and after each start, old rows leave the log in bites of a
 * thousand, each a commit of its own between those of other work. When some are gone the county is
 * read anew, so that memory has what the log has. Nobody can see the difference: rules that look
 * further back than events are kept are refused, and so are events that are older. */
#include "service_internal.h"
#include "store/query_internal.h"
#include <pthread.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/erase.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/resource.h>

/* ---- read anew ------------------------------------------------------------------------------ */

/* The log is read beside everything else, for it takes seconds; what came meanwhile and what was
 * decided follows when it is done, in the moment in which the engines change places. */
struct sw_reading {
    struct sw_replay replay;
    struct sw_err err;
    pthread_t thread;
    enum sw_code rc;
    atomic_bool ends, ended; /* it is to; it has */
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

    setpriority(PRIO_PROCESS, 0, 10); /* of this thread */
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
    r->replay.q->key_file = p->conf.key_file;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before); /* signals belong to the loop's thread */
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

/* ---- old rows ------------------------------------------------------------------------------- */

static struct sw_str month_text(sw_day today, struct sw_arena *arena)
{
    struct sw_civil c = sw_civil_of(today);

    return sw_arena_printf(arena, "%04d-%02d", c.year, c.month);
}

static void rest_of(struct sw_str json, struct sw_buf *out)
{
    sw_erased_rest(0, json, out);
}

/* What people did about cases, and what became of messages, goes with the cases. */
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
        p->reads_anew = true; /* as soon as nothing is under way */
    if (today == SW_DAY_NEVER || sw_engine_in_history(p->engine) || p->reads_anew ||
        p->reading != NULL || sw_kept_since(today, 0) == p->swept || p->with_writer > 0)
        return false; /* a commit that ends says that there is more to do */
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

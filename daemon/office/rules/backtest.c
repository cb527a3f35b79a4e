/* backtest.c - feeds a database's steps and log to backtests.
 *
 * The calling thread reads, decrypts and parses the log once, in batches. Each backtest takes the
 * previous batch meanwhile, on a thread of its own and with its own ruleset and engine. */
#include "office/rules/backtest.h"
#include "core/rules/settings.h"
#include "office/reports/reports.h"
#include "service/store/log_reader.h"
#include <pthread.h>

enum { INPUTS_PER_BATCH = 1000 };
/* The log is read in parts, because an open read keeps the service from reusing its write-ahead
 * log, and from removing erased rows from the disk. */
enum { BATCHES_PER_READ = 250 };

/* ---- the recorded findings ---------------------------------------------------------------- */

struct reading {
    struct sw_outcomes *outcomes;
    int64_t end;
};

struct read_case {
    struct sw_recorded_case recorded;
    bool is_routine; /* until its exit is proposed, it says nothing about alerts */
};

static bool take_case(void *ctx, void *state, const struct sw_case_row *c)
{
    ((struct read_case *)state)->recorded = sw_outcomes_case(((struct reading *)ctx)->outcomes, c);
    return true;
}

static void take_step(void *ctx, void *state, const struct sw_scanned_step *s)
{
    const struct reading *r = ctx;
    struct read_case *c = state;

    c->is_routine = s->kind == STEP_ROUTINE || (c->is_routine && s->kind != STEP_PROPOSED);
    if (s->row->seq <= r->end && !c->is_routine)
        sw_outcomes_add(r->outcomes, c->recorded, s->row, s->data);
}

/* ---- the backtests ------------------------------------------------------------------------ */

struct job {
    struct sw_ruleset *rules;
    struct sw_backtest *backtest;
    const struct sw_log_batch *batch;
    pthread_t thread;
    bool has_thread;
};

static void *take_batch(void *job)
{
    const struct job *j = job;
    struct sw_log_walk w = {.batch = j->batch};

    while (sw_log_walk_next(&w, sw_backtest_engine(j->backtest)))
        sw_backtest_input(j->backtest, w.input, w.parsed);
    return NULL;
}

/* Lets the jobs take the batch `taken` while `next` is read, and returns false if that is empty. A
 * job that gets no thread runs here. */
static bool advance(struct job *jobs, size_t n, const struct sw_log_batch *taken,
                    struct sw_log_reader *r, struct sw_log_batch *next)
{
    bool has_next;

    for (struct job *j = jobs; j < jobs + n; j++) {
        j->batch = taken;
        j->has_thread = pthread_create(&j->thread, NULL, take_batch, j) == 0;
    }
    has_next = sw_log_reader_next(r, next, INPUTS_PER_BATCH);
    for (struct job *j = jobs; j < jobs + n; j++) {
        if (j->has_thread)
            pthread_join(j->thread, NULL);
        else
            take_batch(j);
    }
    return has_next;
}

static enum sw_code run_jobs(struct sw_query *q, const struct sw_backtest_request *request,
                             struct job *jobs, size_t n, struct sw_err *err)
{
    struct sw_log_reader r = {.end = request->end, .with_own_events = true};
    struct sw_log_batch batch[2] = {0};
    enum sw_code rc = SW_OK;
    bool has_next = true;

    for (size_t turn = 0; rc == SW_OK && has_next;) {
        sw_log_reader_begin(&r, q);
        do {
            has_next = advance(jobs, n, &batch[turn % 2], &r, &batch[(turn + 1) % 2]);
            if (request->progress != NULL)
                request->progress(request->ctx, (uint64_t)r.pos, (uint64_t)r.end);
        } while (has_next && ++turn % BATCHES_PER_READ != 0);
        rc = sw_log_reader_end(&r, err);
    }
    sw_log_batch_free(&batch[0]);
    sw_log_batch_free(&batch[1]);
    return rc;
}

static struct job new_job(const struct sw_backtest_request *r, size_t index, size_t n_jobs,
                          const struct sw_outcomes *outcomes)
{
    struct sw_backtest_plan plan = r->plans[index % r->n_plans];
    const struct sw_bundle *files = sw_ruleset_bundle(plan.rules);
    struct sw_diag ignored = {0};

    /* Compile the rules again, because threads cannot share a ruleset. */
    plan.rules = sw_ruleset_tune(files, sw_bundle_tuned(files), "", &ignored);
    sw_diag_free(&ignored);
    SW_ASSERT(plan.rules != NULL);
    sw_backdate_changes(plan.rules, r->plans[(index + 1) % r->n_plans].rules, plan.until);
    plan.shard = (uint32_t)(index / r->n_plans);
    plan.shards = (uint32_t)(n_jobs / r->n_plans);
    return (struct job){.rules = plan.rules, .backtest = sw_backtest_new(&plan, r->key, outcomes)};
}

enum sw_code sw_query_backtest(struct sw_query *q, const struct sw_backtest_request *request,
                               struct sw_backtest_result *results, struct sw_err *err)
{
    struct reading reading = {sw_outcomes_new(request->active), request->end};
    const struct sw_scan scan = {&reading, sizeof(struct read_case), .on_case = take_case,
                                 .on_step = take_step};
    /* A curve is mostly evaluation, so two jobs share its households. */
    const size_t n = request->plans->curve != NULL ? SW_BACKTEST_PLANS : request->n_plans;
    struct job jobs[SW_BACKTEST_PLANS];
    enum sw_code rc = sw_scan_cases(q, &scan, err);

    for (size_t i = 0; i < n; i++)
        jobs[i] = new_job(request, i, n, reading.outcomes);
    if (rc == SW_OK)
        rc = run_jobs(q, request, jobs, n, err);
    for (size_t i = 0; i < n; i++) {
        sw_backtest_finish(jobs[i].backtest, &results[i % request->n_plans]);
        sw_ruleset_free(jobs[i].rules);
    }
    sw_outcomes_free(reading.outcomes);
    return rc;
}

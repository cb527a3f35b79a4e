/* backtest.c - feeds a database's steps and log to backtests.
 *
 * Two backtests run at a time, each with its own connection, ruleset and engine. Two rulesets get a
 * thread each, and a single one is split by household. */
#include "office/rules/backtest.h"
#include "core/rules/settings.h"
#include "office/reports/reports.h"
#include "service/store/replay.h"
#include <pthread.h>

enum { THREADS = 2 };
/* The log is read in parts, because an open read keeps the service from reusing its write-ahead
 * log, and from removing erased rows from the disk. */
enum { INPUTS_PER_READ = 250000 };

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

/* ---- the log ------------------------------------------------------------------------------ */

struct job {
    const struct sw_backtest_request *request;
    size_t index, n_jobs;
    struct sw_ruleset *rules;
    struct sw_backtest *backtest;
    struct sw_replay replay;
    int64_t read_from; /* the position at which the current read began */
    enum sw_code rc;
    struct sw_err err;
};

static bool replay_input(void *job, const struct sw_input *in)
{
    return sw_backtest_input(((struct job *)job)->backtest, in);
}

/* Reports the progress of the calling thread's job, and stops at the end of a read. */
static bool after_input(void *job, bool accepted, const struct sw_effects *fx)
{
    const struct job *j = job;
    const struct sw_backtest_request *r = j->request;
    uint64_t end = (uint64_t)r->end;

    (void)accepted;
    (void)fx;
    if (r->progress != NULL && j->index % THREADS == 0)
        r->progress(r->ctx, j->index / THREADS * end + (uint64_t)j->replay.pos,
                    (j->n_jobs + THREADS - 1) / THREADS * end);
    return j->replay.pos < r->end && j->replay.pos - j->read_from < INPUTS_PER_READ;
}

static void *run_job(void *job)
{
    struct job *j = job;

    j->read_from = -1;
    while (j->rc == SW_OK && j->replay.pos < j->request->end && j->replay.pos > j->read_from) {
        j->read_from = j->replay.pos;
        j->rc = sw_replay_run(&j->replay);
    }
    return NULL;
}

static void prepare_job(struct job *j, const struct sw_outcomes *outcomes)
{
    const struct sw_backtest_request *r = j->request;
    struct sw_backtest_plan plan = r->plans[j->index % r->n_plans];
    const struct sw_bundle *files = sw_ruleset_bundle(plan.rules);
    struct sw_diag ignored = {0};

    /* Compile the rules again, because threads cannot share a ruleset. */
    plan.rules = j->rules = sw_ruleset_tune(files, sw_bundle_tuned(files), "", &ignored);
    sw_diag_free(&ignored);
    SW_ASSERT(j->rules != NULL);
    sw_backdate_changes(j->rules, r->plans[(j->index + 1) % r->n_plans].rules, plan.until);
    plan.shard = (uint32_t)(j->index / r->n_plans);
    plan.shards = (uint32_t)(j->n_jobs / r->n_plans);
    j->backtest = sw_backtest_new(&plan, r->key, outcomes);
    j->replay = (struct sw_replay){.engine = sw_backtest_engine(j->backtest),
                                   .replay = replay_input,
                                   .each = after_input,
                                   .ctx = j,
                                   .err = &j->err,
                                   .facts_only = true};
    j->rc = sw_query_open(&j->replay.q, r->database, &j->err);
    if (j->rc == SW_OK)
        sw_query_key_file(j->replay.q, r->key_file);
}

/* Runs one job, or two side by side. If no thread can be started, they run in turn. */
static void run_jobs(struct job *jobs, size_t n)
{
    pthread_t thread;
    bool has_thread = n > 1 && pthread_create(&thread, NULL, run_job, &jobs[1]) == 0;

    run_job(&jobs[0]);
    if (has_thread)
        pthread_join(thread, NULL);
    else if (n > 1)
        run_job(&jobs[1]);
}

enum sw_code sw_query_backtest(struct sw_query *q, const struct sw_backtest_request *request,
                               struct sw_backtest_result *results, struct sw_err *err)
{
    struct reading reading = {sw_outcomes_new(request->active), request->end};
    const struct sw_scan scan = {&reading, sizeof(struct read_case), .on_case = take_case,
                                 .on_step = take_step};
    size_t n_jobs = request->n_plans == 1 ? THREADS : request->n_plans;
    enum sw_code rc = sw_scan_cases(q, &scan, err);

    for (size_t first = 0; rc == SW_OK && first < n_jobs; first += THREADS) {
        struct job jobs[THREADS];
        size_t n = n_jobs - first < THREADS ? n_jobs - first : THREADS;

        for (size_t i = 0; i < n; i++) {
            jobs[i] = (struct job){.request = request, .index = first + i, .n_jobs = n_jobs};
            prepare_job(&jobs[i], reading.outcomes);
        }
        run_jobs(jobs, n);
        for (struct job *j = jobs; j < jobs + n; j++) {
            sw_backtest_finish(j->backtest, &results[j->index % request->n_plans]);
            sw_query_close(j->replay.q);
            sw_ruleset_free(j->rules);
            if (rc == SW_OK && j->rc != SW_OK)
                rc = sw_fail(err, j->rc, "%s", j->err.text);
        }
    }
    sw_outcomes_free(reading.outcomes);
    return rc;
}

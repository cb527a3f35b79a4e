/* outline_cache.c - the daemon's outlines, and the worker that reads new steps for them.
 *
 * The daemon adds the worker's records in quiet moments. A report runs in a forked copy of the
 * daemon, which runs the worker once more for what its copy of the cache lacks. A report is
 * therefore up to date however old or empty the cache is, and only takes longer. */
#include "api/call.h"
#include "api/daemon.h"
#include "base/os/clock.h"
#include "base/os/log.h"
#include "base/text/scan.h"
#include "core/engine/cases/cases.h"
#include "office/courses/courses_internal.h"
#include "service/config/config.h"
#include "service/subprocess/subprocess.h"
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

/* The cache is updated once the log has not grown for QUIET, at most once in SHORTEST_PAUSE. A log
 * that keeps growing delays that by LONGEST_PAUSE. */
#define QUIET          (2 * SW_SECOND)
#define SHORTEST_PAUSE (30 * SW_SECOND)
#define LONGEST_PAUSE  (300 * SW_SECOND)

enum { NICENESS = 10, PIECE = 64 << 10 };
enum { FEW_CASES = 1000 }; /* their steps are read in a fraction of a second */

struct sw_outline_cache {
    struct sw_api *api;
    struct sw_outlines outlines;
    struct sw_buf zone; /* the name of the time zone whose months the outlines have */
    struct sw_subprocess worker;
    bool was_empty; /* when the worker started */
    /* The number of cases at the start of the last worker, and of the last one that has ended. */
    uint32_t cases_begun, cases_read;
    /* The log's position when the worker last started, or -1 if it has not since the clearing;
     * and the time of that start or of the clearing. Times are monotonic. */
    int64_t read_pos;
    sw_time read_at;
    int64_t seen_pos; /* the log's position, since `seen_at` */
    sw_time seen_at;
};

/* ---- the worker --------------------------------------------------------------------------- */

static void write_record(void *ctx, struct sw_str record)
{
    (void)ctx;
    fwrite(record.p, 1, record.n, stdout);
}

/* Removes the first of some numbers with commas between them, and returns it. */
static int64_t next_number(struct sw_str *numbers)
{
    struct sw_str text;
    int64_t n;

    return sw_str_split(numbers, ',', &text) && sw_str_int(text, &n) ? n : 0;
}

int sw_outline_worker_main(char **arguments)
{
    struct sw_str numbers = sw_str(arguments[3]);
    const enum sw_outline_parts parts = (enum sw_outline_parts)next_number(&numbers);
    const int64_t step = next_number(&numbers);
    const int64_t task = next_number(&numbers);
    const int64_t message = next_number(&numbers);
    const struct sw_outline_position from = {step, task, message, next_number(&numbers)};
    struct sw_zone *zone = NULL;
    struct sw_query *q = NULL;
    struct sw_err err;
    enum sw_code rc = sw_zone_load(&zone, sw_str(arguments[2]), &err);

    signal(SIGPIPE, SIG_DFL); /* end together with the reader */
    setpriority(PRIO_PROCESS, 0, NICENESS);
    if (rc == SW_OK)
        rc = sw_query_open(&q, arguments[0], &err);
    if (rc == SW_OK) {
        sw_query_key_file(q, arguments[1]);
        rc = sw_query_outline_records(q, zone, parts, from, write_record, NULL, &err);
    }
    if (rc != SW_OK)
        fprintf(stderr, "%s\n", err.text);
    sw_query_close(q);
    sw_zone_free(zone);
    return rc != SW_OK || fflush(stdout) != 0 || ferror(stdout) != 0;
}

/* Drops the outlines of messages that have changed, and returns the worker for all that the cache
 * then lacks, with its arguments in `arena`. */
static struct sw_process next_worker(struct sw_outline_cache *cache, enum sw_outline_parts parts,
                                     struct sw_arena *arena)
{
    sw_outlines_rewind(&cache->outlines, sw_service_take_changed_message(cache->api->service));

    const struct sw_outline_position from = cache->outlines.read;
    const char *const argv[] = {"shouwangd",
                                "--outlines",
                                cache->api->config->database,
                                cache->api->config->key_file,
                                cache->zone.p,
                                sw_arena_printf(arena, "%d,%lld,%lld,%lld,%lld", (int)parts,
                                                (long long)from.step, (long long)from.task,
                                                (long long)from.message, (long long)from.code)
                                    .p,
                                NULL};

    return (struct sw_process){
        .argv = memcpy(SW_ARENA_ARRAY(arena, const char *, SW_COUNTOF(argv)), argv, sizeof(argv))};
}

/* Moves the whole records from the worker's output to the outlines. */
static void take_output(struct sw_outlines *all, struct sw_buf *output)
{
    const size_t used = sw_outlines_add(all, sw_buf_view(output));

    output->n -= used;
    memmove(output->p, output->p + used, output->n);
}

/* Empties the outlines if the rules have another time zone by now. Returns whether they have. */
static bool follow_zone(struct sw_outline_cache *cache)
{
    const struct sw_ruleset *rules = sw_engine_rules(sw_service_engine(cache->api->service));
    const struct sw_str name = sw_zone_name(sw_ruleset_schema(rules)->zone);

    if (sw_str_eq(name, sw_buf_view(&cache->zone)))
        return false;
    sw_outlines_free(&cache->outlines);
    sw_buf_clear(&cache->zone);
    sw_buf_str(&cache->zone, name);
    return true;
}

/* ---- in the daemon ------------------------------------------------------------------------ */

static void on_output(void *ctx)
{
    struct sw_outline_cache *cache = ctx;

    take_output(&cache->outlines, &cache->worker.output);
}

/* Logs the end of the first read. After a failure, the next worker goes on from the same place. */
static void on_done(void *ctx)
{
    struct sw_outline_cache *cache = ctx;

    if (sw_subprocess_exit_code(&cache->worker) != 0)
        sw_log(SW_LOG_WARN, "reports", "the stored steps could not be read", "exit=%d",
               sw_subprocess_exit_code(&cache->worker));
    else if (cache->was_empty && cache->outlines.read.step > 0)
        sw_log(SW_LOG_INFO, "reports", "the reports have read the stored steps", "steps=%lld",
               (long long)cache->outlines.read.step);
    cache->cases_read = cache->cases_begun;
    sw_subprocess_stop(&cache->worker);
}

struct sw_outline_cache *sw_outline_cache_new(struct sw_api *api)
{
    struct sw_outline_cache *cache = sw_calloc(1, sizeof(*cache));

    cache->api = api;
    sw_outline_cache_clear(cache);
    return cache;
}

static bool is_update_due(const struct sw_outline_cache *cache, sw_time now)
{
    if (cache->seen_pos == cache->read_pos ||
        sw_case_count(sw_service_engine(cache->api->service)) == 0)
        return false;
    if (now - cache->seen_at < QUIET)
        return now - cache->read_at >= LONGEST_PAUSE;
    return cache->read_pos < 0 || now - cache->read_at >= SHORTEST_PAUSE;
}

void sw_outline_cache_update(struct sw_outline_cache *cache)
{
    const sw_time now = sw_monotonic();
    struct sw_service_counts counts;
    struct sw_arena arena = {0};

    if (sw_service_is_rebuilding(cache->api->service) || sw_subprocess_is_running(&cache->worker))
        return;
    if (follow_zone(cache))
        cache->read_pos = -1;
    sw_service_count(cache->api->service, &counts);
    if (counts.pos != cache->seen_pos) {
        cache->seen_pos = counts.pos;
        cache->seen_at = now;
    }
    if (!is_update_due(cache, now))
        return;
    cache->was_empty = cache->outlines.read.step == 0;
    cache->cases_begun = sw_case_count(sw_service_engine(cache->api->service));
    cache->read_pos = counts.pos;
    cache->read_at = now;
    cache->worker = (struct sw_subprocess){
        .loop = cache->api->loop, .received = on_output, .done = on_done, .ctx = cache};
    if (!sw_subprocess_start(&cache->worker, next_worker(cache, SW_ALL_OUTLINES, &arena)))
        cache->read_pos = 0; /* try again after the shortest pause */
    sw_arena_free(&arena);
}

void sw_outline_cache_clear(struct sw_outline_cache *cache)
{
    sw_subprocess_stop_and_wait(&cache->worker);
    sw_outlines_free(&cache->outlines);
    cache->cases_read = 0;
    cache->read_pos = -1;
    cache->read_at = sw_monotonic();
}

bool sw_outline_cache_is_cold(const struct sw_outline_cache *cache)
{
    const uint32_t all = sw_case_count(sw_service_engine(cache->api->service));

    return all > cache->cases_read + FEW_CASES && all / 2 > cache->cases_read;
}

void sw_outline_cache_free(struct sw_outline_cache *cache)
{
    sw_outline_cache_clear(cache);
    sw_buf_free(&cache->zone);
    free(cache);
}

/* ---- for a call --------------------------------------------------------------------------- */

/* Brings a forked copy of the cache up to date, and returns whether the worker has succeeded. */
static bool catch_up(struct sw_outline_cache *cache, enum sw_outline_parts parts,
                     struct sw_arena *arena)
{
    struct sw_buf output = {0};
    char piece[PIECE];
    int from_worker;
    ssize_t n;
    pid_t pid;

    follow_zone(cache);
    pid = sw_process_start_piped(next_worker(cache, parts, arena), &from_worker);
    if (pid < 0)
        return false;
    while ((n = read(from_worker, piece, sizeof(piece))) > 0 || (n < 0 && errno == EINTR)) {
        sw_buf_put(&output, piece, n > 0 ? (size_t)n : 0);
        take_output(&cache->outlines, &output);
    }
    close(from_worker);
    sw_buf_free(&output);
    return sw_process_wait(pid) == 0 && n == 0;
}

static struct sw_outlines *read_without_daemon(struct sw_call *call, enum sw_outline_parts parts)
{
    struct sw_outlines *all = SW_ARENA_NEW(&call->arena, struct sw_outlines);
    const struct sw_ruleset *rules =
        call->engine != NULL ? sw_engine_rules(call->engine) : sw_call_valid_rules(call);
    struct sw_err err;

    if (rules == NULL || sw_call_database(call) == NULL)
        return NULL;
    if (sw_query_outlines(call->query, sw_ruleset_schema(rules)->zone, parts, all, &err) == SW_OK)
        return all;
    sw_outlines_free(all);
    sw_call_error(call, &err);
    return NULL;
}

struct sw_outlines *sw_call_outlines(struct sw_call *call, enum sw_outline_parts parts)
{
    if (call->api == NULL)
        return read_without_daemon(call, parts);
    SW_ASSERT(call->is_in_child);
    if (catch_up(call->api->outlines, parts, &call->arena))
        return &call->api->outlines->outlines;
    sw_call_fail(call, SW_STATUS_FAILED, _("the query failed; the reason is in the service's log"));
    return NULL;
}

void sw_call_release_outlines(const struct sw_call *call, struct sw_outlines *all)
{
    if (call->api == NULL)
        sw_outlines_free(all);
}

/* ingest.c - rows 1 to 7: a generated county's year under the shipped rules.
 *
 * The year has three parts. The first 325 days are loaded as backfill. The events of the next 30
 * days are sent live and all at once, to a copy of that county in each round. The last ten days
 * pass in steps of half an hour, with all their timers and messages. */
#include "bare.h"
#include "base/file.h"
#include "feed.h"
#include "receiver.h"
#include "service.h"
#include <fcntl.h>
#include <shouwang/base/date.h>
#include <shouwang/base/mem.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define YEAR_BEGINS  "2025-11-20"
#define MONTH_BEGINS "2026-10-11T12:00:00+08:00"
#define DAYS_BEGIN   "2026-11-10T12:00:00+08:00"
#define DAYS_END     "2026-11-20T12:00:00+08:00"

enum {
    ROWS_A_COMMIT = 1000,
    HALF_HOUR = 1800,
    PATIENCE = 600, /* seconds */
};

struct ingest {
    struct bench b;
    struct receiver *receiver;
    struct service s;
    long households;
    struct sw_buf live;        /* the lines after the backfill */
    struct sw_str month, days; /* the two parts of `live` */
    double backfill_bytes;
    double register_bytes; /* size of the database with only the register */
};

/* The measurements of the rounds. */
enum { BARE, RATE, LOOP, WRITER, WRITTEN, RECEIVED, START, READ, MEMORY, MEASURES };
typedef double measures[MEASURES][BENCH_ROUNDS_MAX];

/* ---- the events --------------------------------------------------------------------------- */

/* Returns an RFC 3339 time in seconds since 1970, or 0 if it is malformed. */
static int64_t seconds_of(struct sw_str text)
{
    sw_time t;

    return sw_rfc3339_parse(text, &t) ? t / SW_SECOND : 0;
}

/* Returns the line's `recordedtime` in seconds, or 0 for a faulty line that has none. */
static int64_t recorded(struct sw_str line)
{
    static const char key[] = "\"recordedtime\":\"";
    const char *at = memmem(line.p, line.n, key, strlen(key));
    struct sw_str time;

    if (at == NULL)
        return 0;
    line = sw_str_sub(line, (size_t)(at - line.p) + strlen(key), line.n);
    return sw_str_split(&line, '"', &time) ? seconds_of(time) : 0;
}

/* Removes and returns the leading lines that were recorded before `end`. */
static struct sw_str take_before(struct sw_str *lines, int64_t end)
{
    struct sw_str all = *lines;
    struct sw_str rest = all;
    struct sw_str line;

    while (rest.n > 0 && sw_str_split(&rest, '\n', &line) && recorded(line) < end)
        *lines = rest;
    return (struct sw_str){all.p, all.n - lines->n};
}

/* Generates the county, and moves the live part of its history from the file into memory. */
static void generate(struct ingest *in)
{
    struct sw_buf year = {0};
    struct sw_err err = {0};
    struct sw_str rest;
    char path[400];

    bench_shell(
        "'%s/tests/data/county/county' --seed 7 --outpatient 2 --households %ld '%s/county'",
        in->b.build, in->households, in->s.folder);
    snprintf(path, sizeof(path), "%s/county/history.jsonl", in->s.folder);
    bench_must(sw_file_read(path, INT32_MAX, &year, &err) == SW_OK, "%s", err.text);
    rest = sw_buf_view(&year);
    in->backfill_bytes = (double)take_before(&rest, seconds_of(SW_STR(MONTH_BEGINS))).n;
    bench_must(truncate(path, (off_t)in->backfill_bytes) == 0, "%s", path);
    sw_buf_str(&in->live, rest);
    sw_buf_free(&year);
    in->days = sw_buf_view(&in->live);
    in->month = take_before(&in->days, seconds_of(SW_STR(DAYS_BEGIN)));
}

/* Sends the lines and waits until all are acknowledged. */
static void send_lines(struct feed *f, struct sw_str lines)
{
    struct sw_str line;

    while (lines.n > 0 && sw_str_split(&lines, '\n', &line))
        memcpy(feed_event(f, line.n), line.p, line.n);
    feed_flush(f);
}

/* Returns the seconds needed to read the snapshot into fresh memory. */
static double read_snapshot(const struct service *s)
{
    struct sw_buf bytes = {0};
    struct sw_err err = {0};
    double began = bench_now();
    char path[400];

    service_path(s, "shouwang.snapshot", path);
    bench_must(sw_file_read(path, INT32_MAX, &bytes, &err) == SW_OK, "%s", err.text);
    sw_buf_free(&bytes);
    return bench_now() - began;
}

/* ---- the daemon --------------------------------------------------------------------------- */

static void configure(struct ingest *in, const char *name)
{
    service_configure(&in->s, &in->b, name, receiver_port(in->receiver), RULES_SHIPPED);
    service_set_clock(&in->s, seconds_of(SW_STR(DAYS_BEGIN)));
}

/* Waits until the daemon has caught up with its clock and sent all messages. It acknowledges an
 * event only after catching up, so the same event is sent each time; a repeat is not stored. */
static void wait_until_done(const struct service *s)
{
    struct feed *f = feed_open(s->port);
    double end = bench_now() + PATIENCE;

    send_lines(f, SW_STR("{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"bench\","
                         "\"type\":\"visit.done\",\"subject\":\"household/610999100201-0001\","
                         "\"time\":\"" MONTH_BEGINS "\"}"));
    bench_must(feed_counts(f)->stored + feed_counts(f)->repeated == 1, "a live event");
    feed_close(f);
    while (service_query(s, "SELECT EXISTS (SELECT 1 FROM message WHERE state <> 2)") > 0) {
        bench_must(bench_now() < end, "sending all messages");
        bench_pause(0.01);
    }
}

static void load_backfill(struct ingest *in)
{
    double began = bench_now();
    double registered;

    service_start(&in->s);
    service_command(&in->s, "event import --backfill --as-of " YEAR_BEGINS " county");
    in->register_bytes = service_stored(&in->s);
    registered = bench_now();
    service_command(&in->s, "event publish --backfill county/history.jsonl");
    bench_must(service_stored(&in->s) - in->register_bytes > in->backfill_bytes, "the backfill");
    service_command(&in->s, "event end-backfill --yes");
    wait_until_done(&in->s);
    service_stop(&in->s);
    bench_note(3, "the register takes %.0f MB and loads in %.0f s, the backfill in %.0f s",
               in->register_bytes / 1e6, registered - began, bench_now() - registered);
}

/* Stops the daemon and returns the bytes written since its counter was `before`. Stopping makes it
 * write all that it had put off. Only the snapshot that it takes then is left out. */
static double stop_and_count(struct service *s, double before)
{
    char snapshot[400];

    service_stop(s);
    service_path(s, "shouwang.snapshot", snapshot);
    return service_written(s) - before - bench_file_size(snapshot);
}

/* Sends the month's events to the running daemon, and stops it. */
static void send_month(struct ingest *in, measures m, size_t round)
{
    struct feed *f = feed_open(in->s.port);
    const struct feed_counts *n = feed_counts(f);
    struct service_work before = service_work(&in->s);
    double written = service_written(&in->s);
    double began = bench_now();

    send_lines(f, in->month);
    m[RATE][round] = (double)n->sent / (bench_now() - began);
    bench_must(n->stored > n->sent / 10 * 9, "storing the month's events");
    wait_until_done(&in->s);
    m[LOOP][round] = (service_work(&in->s).loop - before.loop) / (double)n->sent;
    m[WRITER][round] = (service_work(&in->s).writer - before.writer) / (double)n->sent;
    m[RECEIVED][round] = (double)n->bytes;
    feed_close(f);
    m[WRITTEN][round] = stop_and_count(&in->s, written);
}

/* Measures one round. All but the last work on a copy of the loaded county. */
static void run_round(struct ingest *in, measures m, size_t round)
{
    bool is_last = round + 1 == in->b.rounds;

    configure(in, is_last ? "year" : "copy");
    if (!is_last)
        bench_shell("cp -r '%s/year/data' '%s'", in->b.folder, in->s.folder);
    m[BARE][round] = bare_rate(&in->b, in->month, ROWS_A_COMMIT);
    m[READ][round] = read_snapshot(&in->s);
    m[START][round] = service_start(&in->s);
    wait_until_done(&in->s);
    service_wait_idle(&in->s);
    m[MEMORY][round] = service_memory(&in->s) / (double)in->households;
    bench_wait_quiet(&in->b);
    send_month(in, m, round);
    if (!is_last)
        bench_remove(in->s.folder);
}

/* ---- the rows ----------------------------------------------------------------------------- */

static void print_bytes(int row, const double *bytes, const double *received, size_t n)
{
    char text[2][64];

    snprintf(text[0], sizeof(text[0]), "%.1f MB", bench_median(bytes, n) / 1e6);
    snprintf(text[1], sizeof(text[1]), "%.1f MB received", bench_median(received, n) / 1e6);
    bench_row(row, text[0], text[1], bytes, received, n);
}

static void print_rounds(const struct ingest *in, measures m)
{
    double stored = service_stored(&in->s) - in->register_bytes;
    double received = in->backfill_bytes + m[RECEIVED][0];
    size_t n = in->b.rounds;
    char text[2][64];

    snprintf(text[0], sizeof(text[0]), "%.1f k/s", bench_median(m[RATE], n) / 1e3);
    snprintf(text[1], sizeof(text[1]), "%.0f k/s bare SQLite", bench_median(m[BARE], n) / 1e3);
    bench_row(1, text[0], text[1], m[RATE], m[BARE], n);
    bench_note(1, "processor us per event: loop %.1f, writer %.1f", bench_median(m[LOOP], n) * 1e6,
               bench_median(m[WRITER], n) * 1e6);
    print_bytes(2, m[WRITTEN], m[RECEIVED], n);
    print_bytes(3, &stored, &received, 1);
    snprintf(text[0], sizeof(text[0]), "%.0f MB in all",
             bench_median(m[MEMORY], n) * (double)in->households / 1e6);
    bench_row(6, text[0], "-", m[MEMORY], NULL, n);
    snprintf(text[0], sizeof(text[0]), "%.2f s", bench_median(m[START], n));
    snprintf(text[1], sizeof(text[1]), "%.3f s bare read", bench_median(m[READ], n));
    bench_row(7, text[0], text[1], m[START], m[READ], n);
}

/* Lives through the last ten days, which include one of the insurer's deliveries. */
static void run_days(struct ingest *in)
{
    uint64_t messages = receiver_count(in->receiver);
    double stored = service_stored(&in->s);
    double received;
    double written;
    struct feed *f;

    service_start(&in->s);
    written = service_written(&in->s);
    f = feed_open(in->s.port);
    for (int64_t now = seconds_of(SW_STR(DAYS_BEGIN)); now < seconds_of(SW_STR(DAYS_END));) {
        now += HALF_HOUR;
        service_set_clock(&in->s, now);
        wait_until_done(&in->s);
        send_lines(f, take_before(&in->days, now));
    }
    received = (double)feed_counts(f)->bytes;
    bench_note(4, "%llu events came in and %llu messages went out",
               (unsigned long long)feed_counts(f)->sent,
               (unsigned long long)(receiver_count(in->receiver) - messages));
    feed_close(f);
    written = stop_and_count(&in->s, written);
    stored = service_stored(&in->s) - stored;
    print_bytes(4, &written, &received, 1);
    print_bytes(5, &stored, &received, 1);
}

static void run_county(struct ingest in)
{
    measures m = {{0}};

    fprintf(stderr, "%ld households\n", in.households);
    bench_households(in.households);
    configure(&in, "year");
    generate(&in);
    load_backfill(&in);
    for (size_t i = 0; i < in.b.rounds; i++)
        run_round(&in, m, i);
    print_rounds(&in, m);
    if (in.households <= bench_number("BENCH_DAYS_UP_TO", 5000, 5000))
        run_days(&in);
    sw_buf_free(&in.live);
    bench_remove(in.s.folder);
}

int main(int argc, char **argv)
{
    struct ingest in = {.b = bench_begin(argc, argv), .receiver = receiver_start()};
    const char *sizes = getenv("BENCH_HOUSEHOLDS");
    char *end;

    if (sizes == NULL)
        sizes = getenv("BENCH_SMOKE") != NULL ? "1000" : "5000 50000 200000";
    for (; (in.households = strtol(sizes, &end, 10)) > 0; sizes = end)
        run_county(in);
    bench_must(*end == '\0', "BENCH_HOUSEHOLDS at \"%s\"", end);
    receiver_stop(in.receiver);
    bench_noise();
    return 0;
}

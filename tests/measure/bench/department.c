/* department.c - `make bench-feed`: a department's feed under the shipped rules, beside bare
 * SQLite.
 *
 * The insurer sends a year of bills at once, over CURVE and by identity number and name. Before
 * and during that flood, another department reports collapsed houses, and each is timed until its
 * first SMS reaches the gateway. The other offices' year follows, and then two restarts. A second
 * county gets the same bills as the insurer's own messages. README.md says what the figures
 * include. */
#include "bare.h"
#include "base/os/file.h"
#include "receiver.h"
#include "service.h"
#include "service/intake/endpoints.h"
#include "service/intake/publisher.h"
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    LIVE_DAY = 1795222800, /* 2026-11-21 09:00 in the county */
    SAMPLES_MAX = 1000,
    SIZES_MAX = 8,
    PATIENCE = 600, /* seconds */
};
#define PAUSE 0.1 /* seconds between an alert and the next house */

enum figure {
    HOUSEHOLDS,
    EVENTS,
    CASES,
    RATE,
    BARE_RATE,
    RATE_RATIO,
    PROCESSOR,
    MESSAGE_PROCESSOR,
    MESSAGE_RATIO,
    BARE_COMMIT,
    IDLE,
    IDLE_WORST,
    IDLE_COUNT, /* time_alerts() relies on this order */
    FLOOD,
    FLOOD_WORST,
    FLOOD_COUNT,
    INPUTS,
    MEMORY,
    DISK,
    RECOVERY,
    RESTART,
    FIGURES
};

static const struct {
    const char *title;
    int decimals;
} figures[FIGURES] = {
    [HOUSEHOLDS] = {"households", 0},
    [EVENTS] = {"the insurer's events", 0},
    [CASES] = {"cases that were opened meanwhile", 0},
    [RATE] = {"events a second, acknowledged", 0},
    [BARE_RATE] = {"  bare SQLite, 1 000 rows a commit", 0},
    [RATE_RATIO] = {"  ratio", 3},
    [PROCESSOR] = {"processor us an event, loop and writer", 1},
    [MESSAGE_PROCESSOR] = {"  as the insurer's own messages", 1},
    [MESSAGE_RATIO] = {"  ratio", 2},
    [BARE_COMMIT] = {"bare SQLite commits one event, mean ms", 2},
    [IDLE] = {"event to SMS when idle, median ms", 1},
    [IDLE_WORST] = {"  worst", 1},
    [IDLE_COUNT] = {"  alerts timed", 0},
    [FLOOD] = {"event to SMS in the flood, median ms", 1},
    [FLOOD_WORST] = {"  worst", 1},
    [FLOOD_COUNT] = {"  alerts timed", 0},
    [INPUTS] = {"inputs, with the register and all offices", 0},
    [MEMORY] = {"  the daemon's peak memory, MB", 0},
    [DISK] = {"  its data folder, MB", 0},
    [RECOVERY] = {"  ready after kill -9, seconds", 1},
    [RESTART] = {"  an orderly stop and start, seconds", 1},
};

struct county {
    struct bench b;
    struct service s;
    struct receiver *receiver;
    char endpoint[64];
    struct sw_curve server, insurer, emergency;
    struct sw_buf bills, houses;
    struct sw_str unreported; /* the rest of `houses` */
    bool has_own_format;      /* the insurer sends its own messages instead of CloudEvents */
    atomic_bool is_flood_over;
    double *figure;
};

/* ---- the county --------------------------------------------------------------------------- */

static void read_file(const struct county *c, const char *name, struct sw_buf *out)
{
    struct sw_err err = {0};
    char path[400];

    snprintf(path, sizeof(path), "%s/%s", c->s.folder, name);
    bench_must(sw_file_read(path, INT32_MAX, out, &err) == SW_OK, "%s", err.text);
}

static void make_key(const struct county *c, const char *name, struct sw_curve *out)
{
    struct sw_err err = {0};
    char text[400];

    snprintf(text, sizeof(text), "feed keygen %s.key", name);
    service_command(&c->s, text);
    snprintf(text, sizeof(text), "%s/%s.key", c->s.folder, name);
    bench_must(sw_curve_load(out, text, &err) == SW_OK, "%s", err.text);
}

/* Adds a secured endpoint and the two departments' keys to the configuration. */
static void admit_departments(struct county *c)
{
    char path[400];
    FILE *f;

    make_key(c, "server", &c->server);
    make_key(c, "insurer", &c->insurer);
    make_key(c, "emergency", &c->emergency);
    snprintf(c->endpoint, sizeof(c->endpoint), "tcp://127.0.0.1:%u",
             (unsigned int)bench_free_port());
    snprintf(path, sizeof(path), "%s/shouwang.yaml", c->s.folder);
    f = fopen(path, "a");
    bench_must(f != NULL, "%s", path);
    fprintf(f,
            "  secure: [{listen: \"%s\", key_file: server.key}]\n"
            "  feeds: {医保局: [{key: \"%s\"}], 应急局: [{key: \"%s\"}]}\n",
            c->endpoint, c->insurer.public, c->emergency.public);
    fclose(f);
}

/* Generates the county, and starts its daemon with the register. */
static void open_county(struct county *c)
{
    service_configure(&c->s, &c->b, "department", receiver_port(c->receiver));
    service_set_clock(&c->s, LIVE_DAY);
    admit_departments(c);
    bench_shell(
        "'%s/tests/data/county/county' --seed 7 --outpatient 2 --gateway '' --households %.0f"
        " '%s/county' && env -C '%s' \"$PWD/tests/measure/bench/name-people\"",
        c->b.build, c->figure[HOUSEHOLDS], c->s.folder, c->s.folder);
    if (c->has_own_format)
        bench_shell("cp tests/measure/bench/layouts/* '%s/rules/feeds'", c->s.folder);
    read_file(c, c->has_own_format ? "messages.jsonl" : "bills.jsonl", &c->bills);
    read_file(c, "houses.tsv", &c->houses);
    c->unreported = sw_buf_view(&c->houses);
    service_start(&c->s);
    service_command(&c->s, "event import --backfill --as-of 2025-11-21 county");
    service_command(&c->s, "event end-backfill --yes");
    service_wait_idle(&c->s);
}

/* ---- the departments ---------------------------------------------------------------------- */

/* Connects a department, which sends `batch` events in a message; 0 selects the default. */
static struct sw_publisher *connect_as(const struct county *c, const struct sw_curve *key,
                                       uint32_t batch)
{
    const struct sw_publisher_conf conf = {.endpoint = c->endpoint,
                                           .key = key,
                                           .server_key = c->server.public,
                                           .batch = batch,
                                           .patience = PATIENCE * SW_SECOND};
    struct sw_publisher *p;
    struct sw_err err = {0};

    bench_must(sw_publisher_open(&p, &conf, &err) == SW_OK, "%s", err.text);
    return p;
}

/* Sends the insurer's events, and waits until all are acknowledged. It runs on its own thread. */
static void *flood(void *county)
{
    struct county *c = county;
    struct sw_publisher *p = connect_as(c, &c->insurer, 0);
    struct sw_str rest = sw_buf_view(&c->bills);
    struct sw_publisher_counts n;
    struct sw_err err = {0};
    struct sw_str line;
    double began = bench_now();

    while (rest.n > 0 && sw_str_split(&rest, '\n', &line))
        bench_must(sw_publish(p, line, 0, &err) == SW_OK, "%s", err.text);
    bench_must(sw_publisher_flush(p, &err) == SW_OK, "%s", err.text);
    sw_publisher_count(p, &n);
    c->figure[EVENTS] = (double)n.sent;
    c->figure[RATE] = (double)n.sent / (bench_now() - began);
    c->is_flood_over = true;
    /* The generator adds a few repeats and faulty lines. */
    bench_must(n.stored - n.waiting > n.sent / 100 * 97, "finding the people of the events");
    sw_publisher_close(p);
    return NULL;
}

/* Reports the next collapsed house, and returns the milliseconds until an SMS names its family. */
static double time_alert(struct county *c, struct sw_publisher *p)
{
    struct sw_err err = {0};
    struct sw_str event;
    struct sw_str name;
    double began;
    double arrived;

    bench_must(sw_str_split(&c->unreported, '\n', &event) && sw_str_split(&event, '\t', &name),
               "a house");
    receiver_expect(c->receiver, name, 1);
    began = bench_now();
    bench_must(sw_publish(p, event, 0, &err) == SW_OK && sw_publisher_flush(p, &err) == SW_OK, "%s",
               err.text);
    arrived = receiver_wait(c->receiver, PATIENCE);
    bench_must(arrived > 0, "an SMS about %.*s", SW_STR_ARG(name));
    return (arrived - began) * 1e3;
}

/* Times up to `most` alerts, until the flood or the houses end. Stores their median, their worst
 * and their number in `out`. */
static void time_alerts(struct county *c, struct sw_publisher *p, size_t most, double out[3])
{
    double ms[SAMPLES_MAX];
    size_t n = 0;

    do {
        bench_pause(PAUSE);
        ms[n++] = time_alert(c, p);
    } while (n < most && c->unreported.n > 0 && !c->is_flood_over);
    out[0] = bench_percentile(ms, n, 0.5);
    out[1] = bench_percentile(ms, n, 1);
    out[2] = (double)n;
}

static void measure_flood(struct county *c)
{
    static const char count_cases[] = "SELECT count(*) FROM cases";
    struct sw_publisher *p = connect_as(c, &c->emergency, 1);
    double *figure = c->figure;
    struct service_work before;
    struct service_work after;
    pthread_t thread;

    figure[BARE_RATE] = bare_rate(&c->b, sw_buf_view(&c->bills), 1000);
    figure[BARE_COMMIT] = 1e3 / bare_rate(&c->b, sw_buf_view(&c->bills), 1);
    (void)time_alert(c, p); /* the first one includes the handshake */
    time_alerts(c, p, getenv("BENCH_SMOKE") != NULL ? 3 : 30, &figure[IDLE]);
    bench_wait_quiet(&c->b);
    figure[CASES] = -service_query(&c->s, count_cases);
    before = service_work(&c->s);
    bench_must(pthread_create(&thread, NULL, flood, c) == 0, "a thread");
    time_alerts(c, p, SAMPLES_MAX, &figure[FLOOD]);
    pthread_join(thread, NULL);
    after = service_work(&c->s);
    figure[CASES] += service_query(&c->s, count_cases);
    figure[RATE_RATIO] = figure[RATE] / figure[BARE_RATE];
    figure[PROCESSOR] =
        (after.loop + after.writer - before.loop - before.writer) / figure[EVENTS] * 1e6;
    sw_publisher_close(p);
}

/* Adds the other offices' events of the year, and measures what the whole year costs to keep. */
static void measure_whole_year(struct county *c)
{
    double *figure = c->figure;
    double began;

    service_command(&c->s, "event publish others.jsonl");
    service_wait_idle(&c->s);
    figure[INPUTS] = service_query(&c->s, "SELECT count(*) FROM event");
    figure[MEMORY] = service_peak_memory(&c->s) / 1e6;
    figure[DISK] = service_disk_size(&c->s) / 1e6;

    service_kill(&c->s);
    began = bench_now();
    service_start(&c->s);
    figure[RECOVERY] = bench_now() - began;

    service_wait_idle(&c->s);
    began = bench_now();
    service_stop(&c->s);
    service_start(&c->s);
    figure[RESTART] = bench_now() - began;
}

static void run_county(struct county c)
{
    c.receiver = receiver_start(0);
    open_county(&c);
    measure_flood(&c);
    if (!c.has_own_format)
        measure_whole_year(&c);
    service_stop(&c.s);
    receiver_stop(c.receiver);
    sw_buf_free(&c.bills);
    sw_buf_free(&c.houses);
    bench_remove(c.s.folder);
}

/* Fills in the figures for figure[HOUSEHOLDS]. */
static void run_size(struct bench b, double figure[FIGURES])
{
    double of_messages[FIGURES] = {[HOUSEHOLDS] = figure[HOUSEHOLDS]};

    fprintf(stderr, "%.0f households\n", figure[HOUSEHOLDS]);
    run_county((struct county){.b = b, .figure = figure});
    run_county((struct county){.b = b, .has_own_format = true, .figure = of_messages});
    figure[MESSAGE_PROCESSOR] = of_messages[PROCESSOR];
    figure[MESSAGE_RATIO] = of_messages[PROCESSOR] / figure[PROCESSOR];
}

int main(int argc, char **argv)
{
    const char *sizes = getenv("BENCH_HOUSEHOLDS");
    double table[SIZES_MAX][FIGURES];
    size_t n = 0;
    char *end;

    bench_must(argc == 3, "usage: %s FOLDER BUILD", argv[0]);
    if (sizes == NULL)
        sizes = getenv("BENCH_SMOKE") != NULL ? "1000" : "5000 50000";
    for (; n < SIZES_MAX && (table[n][HOUSEHOLDS] = strtod(sizes, &end)) >= 1000; sizes = end)
        run_size((struct bench){argv[1], argv[2]}, table[n++]);
    bench_must(*sizes == '\0', "BENCH_HOUSEHOLDS takes up to %d sizes from 1000", SIZES_MAX);
    for (size_t f = 0; f < FIGURES; f++) {
        printf("%-42s", figures[f].title);
        for (size_t i = 0; i < n; i++)
            printf(" %10.*f", figures[f].decimals, table[i][f]);
        printf("\n");
    }
    bench_noise();
    return 0;
}

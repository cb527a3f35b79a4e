/* burst.c - posts alerts to a program, and times their arrival at its webhook. beside-alertmanager
 * runs it for each program.
 *
 * usage: burst URL CONTENT-TYPE AUTHORIZATION WEBHOOK-PORT TEXT SINGLES <ALERTS
 *
 * Each line of the input is an alert in JSON, for which the webhook gets one request that contains
 * TEXT. The first SINGLES are posted one after the other, and the rest as a burst. It prints the
 * median milliseconds of a single alert, and the milliseconds until the whole burst has arrived. */
#include "base/os/file.h"
#include "receiver.h"
#include "service/delivery/http.h"
#include <ev.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    PER_REQUEST = 100, /* alerts of the burst */
    SINGLES_MAX = 1000,
    INPUT_MAX = 64 << 20,
    PATIENCE = 120, /* seconds */
};
#define PAUSE 0.02 /* seconds in which a program finishes its work on the last alert */

struct trial {
    struct ev_loop *loop;
    struct sw_http *http;
    struct receiver *receiver;
    struct sw_http_header headers[2];
    struct sw_str url, text;
    struct sw_str alerts; /* those that have not been posted */
};

static void on_answer(void *ctx, const struct sw_http_result *r)
{
    const struct trial *t = ctx;

    bench_must(r->status / 100 == 2, "posting (status %d: %.*s)", r->status, SW_STR_ARG(r->body));
    ev_break(t->loop, EVBREAK_ONE);
}

/* Posts the next `n` alerts as one array, and waits for the answer. */
static void post(struct trial *t, size_t n)
{
    struct sw_http_request request = {.method = SW_STR("POST"),
                                      .url = t->url,
                                      .headers = t->headers,
                                      .n_headers = SW_COUNTOF(t->headers)};
    struct sw_buf body = {0};
    struct sw_str line;

    for (size_t i = 0; i < n && sw_str_split(&t->alerts, '\n', &line); i++)
        sw_buf_printf(&body, "%c%.*s", i == 0 ? '[' : ',', SW_STR_ARG(line));
    sw_buf_cstr(&body, "]");
    request.body = sw_buf_view(&body);
    sw_http_send(t->http, &request, on_answer, t);
    ev_run(t->loop, 0);
    sw_buf_free(&body);
}

/* Returns the milliseconds from posting `n` alerts until the last one has arrived. */
static double time_alerts(struct trial *t, size_t n)
{
    double began;
    double arrived;

    bench_pause(PAUSE);
    receiver_expect(t->receiver, t->text, n);
    began = bench_now();
    for (size_t sent = 0; sent < n; sent += PER_REQUEST)
        post(t, n - sent < PER_REQUEST ? n - sent : PER_REQUEST);
    arrived = receiver_wait(t->receiver, PATIENCE);
    bench_must(arrived > 0, "waiting for %zu alerts", n);
    return (arrived - began) * 1000;
}

static size_t count_lines(struct sw_str text)
{
    size_t n = 0;

    for (size_t i = 0; i < text.n; i++)
        n += text.p[i] == '\n';
    return n;
}

int main(int argc, char **argv)
{
    struct trial t = {.loop = ev_default_loop(0)};
    const size_t singles = argc == 7 ? strtoul(argv[6], NULL, 10) : 0;
    double delays[SINGLES_MAX];
    struct sw_buf input = {0};

    bench_must(singles > 0 && singles <= SINGLES_MAX, "reading the arguments");
    bench_must(sw_file_read("/dev/stdin", INPUT_MAX, &input, NULL) == SW_OK, "reading the alerts");
    t.url = sw_str(argv[1]);
    t.headers[0] = (struct sw_http_header){SW_STR("Content-Type"), sw_str(argv[2])};
    t.headers[1] = (struct sw_http_header){SW_STR("Authorization"), sw_str(argv[3])};
    t.receiver = receiver_start((uint16_t)strtoul(argv[4], NULL, 10));
    t.text = sw_str(argv[5]);
    t.alerts = sw_buf_view(&input);
    t.http = sw_http_new(t.loop, NULL);

    for (size_t i = 0; i < singles; i++)
        delays[i] = time_alerts(&t, 1);
    printf("%.2f ", bench_percentile(delays, singles, 0.5));
    printf("%.0f\n", time_alerts(&t, count_lines(t.alerts)));

    sw_http_free(t.http);
    receiver_stop(t.receiver);
    sw_buf_free(&input);
    return 0;
}

/* server.c - the router's HTTP endpoint. To a department it looks like that of one county
 * (daemon/service/intake/http.md). */
#include "base/clock.h"
#include "base/file.h"
#include "base/log.h"
#include "base/notify.h"
#include "interface/web/events.h"
#include "route.h"
#include "service/intake/posted.h"
#include <stdlib.h>

#define DAY            (86400 * SW_SECOND)
#define BEIJING_OFFSET (DAY / 3)
/* A restore is reported together with a later one of another county for this long, so that a
 * department that sends once a month misses neither. */
#define RESTORES_SPAN (35 * DAY)

enum {
    CONNECTIONS = 256,
    REQUESTS_PER_FEED = 8,
    WAIT_SECONDS = 2,
    WAIT_SECONDS_MAX = 10 /* the HTTP server gives a handler 30 seconds for all its steps */
};

struct server {
    struct router *router;
    sw_time timeout;          /* how long a county may take before its events are queued */
    struct request *requests; /* those that are not answered yet */
};

struct request {
    struct request *next;
    struct server *server;
    struct sw_exchange *x;
    struct sw_posted posted;
    struct route_batch batch;
    const struct sw_json **position; /* the counties' responses to GET /events/last */
    uint32_t n_positions, n_asking;
};

/* ---- the life of a request ---------------------------------------------------------------- */

/* Checks a request's method and token. Returns NULL after sending an error response. */
static struct request *admit(struct server *s, struct sw_exchange *x, struct sw_str asked,
                             const char *method)
{
    char from[SW_ADDRESS_SIZE];
    struct request *r;
    struct sw_str feed;
    struct sw_err err;
    size_t n_own = 0;

    if (!sw_events_check_method(x, asked, method))
        return NULL;
    feed = sw_credentials_check(&s->router->credentials,
                                (sw_day)((sw_realtime() + BEIJING_OFFSET) / DAY), SW_TOKEN,
                                sw_exchange_bearer(x), sw_exchange_from(x, from), &err);
    for (r = s->requests; r != NULL; r = r->next)
        n_own += sw_str_eq(r->batch.feed, feed);
    if (feed.n == 0) {
        sw_events_send_problem(x, 401, err.text);
    } else if (n_own == REQUESTS_PER_FEED) {
        sw_events_send_problem(x, 429,
                               _("more has come than can be stored now; send all of this again"));
    } else {
        r = sw_calloc(1, sizeof(*r));
        r->next = s->requests;
        r->server = s;
        r->x = x;
        route_batch_init(&r->batch, s->router, feed);
        s->requests = r;
    }
    return r;
}

static void release(struct request *r)
{
    struct request **link = &r->server->requests;

    while (*link != r)
        link = &(*link)->next;
    *link = r->next;
    route_batch_free(&r->batch);
    sw_arena_free(&r->posted.arena);
    free(r);
}

/* ---- POST /events ------------------------------------------------------------------------- */

/* Writes the counts of the answer to POST /events, which begin like those of a county. */
static void put_totals(struct route_totals all, struct sw_jw *w)
{
    sw_jw_member_int(w, "stored", all.stored);
    sw_jw_member_int(w, "repeated", all.repeated);
    sw_jw_member_int(w, "refused", all.by_outcome[ROUTE_REFUSED]);
    sw_jw_member_int(w, "waiting", all.waiting);
    sw_jw_member_int(w, "shared", all.by_outcome[ROUTE_SHARED]);
}

static void respond_to_events(struct request *r)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    int status = 202;

    route_batch_refuse_rest(&r->batch);
    sw_jw_object(&w);
    put_totals(route_batch_totals(&r->batch), &w);
    sw_jw_member_int(&w, "queued", r->batch.n_queued);
    for (uint32_t i = 0; i < r->batch.events.n; i++) {
        const struct route_event *e = &r->batch.events.at[i];

        if (e->outcome != ROUTE_REFUSED)
            continue;
        if (status == 202) {
            status = 422;
            sw_events_put_problem(&w, r->x, status,
                                  sw_str(_("what `errors` names is refused; all else is stored")));
            sw_jw_list(&w, "errors");
        }
        sw_jw_object(&w);
        sw_jw_member_int(&w, "index", i);
        sw_jw_member(&w, "reason", sw_str(e->reason));
        sw_jw_member(&w, "detail", sw_str(e->detail));
        sw_jw_end(&w);
    }
    if (status != 202)
        sw_jw_end(&w);
    sw_events_send_object(r->x, status, &w);
}

/* Responds, and frees the request. */
static void finish(struct route_batch *b, bool is_safe)
{
    struct request *r = SW_CONTAINER(b, struct request, batch);

    if (is_safe)
        respond_to_events(r);
    else
        sw_events_send_problem(r->x, 503,
                               _("a county or the queue is unavailable; send all of this again"));
    release(r);
}

static struct sw_str header_of(const void *x, const char *name)
{
    return sw_exchange_get(x, name);
}

static void on_events(void *server, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct request *r = admit(server, x, in->method, "POST");
    struct sw_post post = {.header = header_of, .ctx = x};
    enum sw_refusal why;
    struct sw_err err;

    if (r == NULL)
        return;
    post.body = sw_arena_str(&r->posted.arena, in->body);
    why = sw_post_read(&post, &r->posted, &err);
    /* Alerts are public and go to all counties. Other XML may hold personal data. */
    if (r->posted.is_alert && !sw_looks_like_alert(post.body)) {
        why = SW_REFUSED_UNKNOWN_TYPE;
        sw_fail(&err, SW_EINVALID, _("XML is accepted only as a CAP alert"));
    }
    if (why != SW_ACCEPTED) {
        sw_events_send_problem(x, sw_events_status_of(why), err.text);
        release(r);
        return;
    }
    if (r->posted.is_alert)
        route_batch_add_alert(&r->batch, post.body);
    for (size_t i = 0; i < r->posted.n; i++)
        route_batch_add(&r->batch, r->posted.event[i], 0);
    r->batch.timeout = r->server->timeout;
    route_queues_submit(&r->batch, finish);
}

/* ---- GET /events/last --------------------------------------------------------------------- */

static sw_time time_of(const struct sw_json *position, const char *key)
{
    sw_time at;

    return sw_rfc3339_parse(sw_json_text(position, key), &at) ? at : 0;
}

/* Reports the newest restore of any county, and the earliest time that a recent restore lost. */
static void respond_to_last(struct request *r)
{
    sw_time restored = 0;
    sw_time from = SW_TIME_NEVER;
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    for (uint32_t i = 0; i < r->n_positions; i++) {
        if (time_of(r->position[i], "restored") > restored)
            restored = time_of(r->position[i], "restored");
    }
    for (uint32_t i = 0; i < r->n_positions; i++) {
        if (time_of(r->position[i], "restored") > restored - RESTORES_SPAN &&
            time_of(r->position[i], "send_again_from") < from)
            from = time_of(r->position[i], "send_again_from");
    }
    sw_jw_object(&w);
    sw_jw_member(&w, "feed", r->batch.feed);
    sw_jw_member(&w, "source", sw_json_text(r->position[0], "source"));
    sw_events_put_restore(&w, restored, from);
    sw_events_send_object(r->x, 200, &w);
}

/* Responds after the last county's turn. One that is down reports its restore when it is back. */
static void end_asking(struct request *r)
{
    if (--r->n_asking > 0)
        return;
    if (r->n_positions > 0)
        respond_to_last(r);
    else
        sw_events_send_problem(r->x, 503, _("no county is available; ask again later"));
    release(r);
}

static void on_position(void *request, const struct sw_http_result *result)
{
    struct request *r = request;
    struct sw_http_result copy = *result;
    const struct sw_json *body;

    copy.body = sw_arena_str(&r->posted.arena, result->body);
    body = route_response(&copy, &r->posted.arena);
    if (result->status == 200 && body != NULL)
        r->position[r->n_positions++] = body;
    end_asking(r);
}

static void on_last(void *server, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct request *r = admit(server, x, in->method, "GET");
    struct sw_err err;

    if (r == NULL)
        return;
    r->position =
        SW_ARENA_ARRAY(&r->posted.arena, const struct sw_json *, r->batch.router->n_counties);
    r->n_asking = 1;
    for (uint32_t i = 0; i < r->batch.router->n_counties; i++) {
        struct route_request request = {r->batch.feed, "/events/last",
                                        .timeout = r->server->timeout};

        r->n_asking += route_send(r->batch.share[i].county, request, on_position, r, &err);
    }
    end_asking(r);
}

/* ---- running ------------------------------------------------------------------------------ */

static void on_healthy(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    (void)ctx;
    (void)in;
    sw_exchange_answer(x, 200, "text/plain", SW_STR("healthy\n"));
}

static void on_ready(void *queues, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    (void)in;
    if (route_queues_are_ready(queues))
        sw_exchange_answer(x, 200, "text/plain", SW_STR("ready\n"));
    else
        sw_exchange_answer(x, 503, "text/plain", SW_STR("not ready; see /metrics and the log\n"));
}

static void on_metrics(void *queues, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_buf out = {0};

    (void)in;
    route_queues_put_metrics(queues, &out);
    sw_exchange_answer(x, 200, "text/plain; version=0.0.4", sw_buf_view(&out));
    sw_buf_free(&out);
}

static void on_stop(struct ev_loop *loop, ev_signal *w, int events)
{
    (void)w;
    (void)events;
    ev_break(loop, EVBREAK_ALL);
}

enum sw_status route_serve(struct sw_call *call, struct router *r)
{
    static const int signals[] = {SIGTERM, SIGINT};
    ev_signal stop[SW_COUNTOF(signals)];
    int64_t wait = sw_arg_number(call, "wait", WAIT_SECONDS);
    struct server s = {.router = r};
    struct sw_httpd *httpd;
    struct sw_err err;

    if (r->credentials.n == 0)
        return sw_call_fail(call, SW_STATUS_FAILED,
                            _("name a table, or list the departments' tokens under feeds:"));
    if (wait < 1 || wait > WAIT_SECONDS_MAX)
        return sw_call_fail(call, SW_STATUS_FAILED, _("without a table, --wait is 1 to %d seconds"),
                            WAIT_SECONDS_MAX);
    s.timeout = wait * SW_SECOND;
    if (route_queues_open(r, &err) != SW_OK ||
        sw_httpd_start(&httpd, r->loop, r->listen, CONNECTIONS, &err) != SW_OK) {
        route_queues_close(r->queues);
        return sw_call_error(call, &err);
    }
    sw_httpd_route(httpd, "/events", on_events, &s);
    sw_httpd_route(httpd, "/events/last", on_last, &s);
    sw_httpd_route(httpd, "/-/ready", on_ready, r->queues);
    sw_httpd_route(httpd, "/-/healthy", on_healthy, NULL);
    sw_httpd_route(httpd, "/metrics", on_metrics, r->queues);
    for (size_t i = 0; i < SW_COUNTOF(signals); i++) {
        ev_signal_init(&stop[i], on_stop, signals[i]);
        ev_signal_start(r->loop, &stop[i]);
    }
    sw_log(SW_LOG_INFO, "route", "ready", "port=%u counties=%u", sw_httpd_port(httpd),
           r->n_counties);
    sw_notify_manager("READY=1");
    ev_run(r->loop, 0);
    for (size_t i = 0; i < SW_COUNTOF(signals); i++)
        ev_signal_stop(r->loop, &stop[i]);
    sw_httpd_stop(httpd);
    while (s.requests != NULL)
        ev_run(r->loop, EVRUN_ONCE);
    route_queues_close(r->queues);
    return SW_STATUS_OK;
}

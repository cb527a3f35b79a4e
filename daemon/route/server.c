/* server.c - the router's HTTP endpoint. To a department it looks like that of one county
 * (daemon/intake/http.md). */
#include "route.h"
#include <shouwang/base/clock.h>
#include <shouwang/base/log.h>
#include <shouwang/base/notify.h>
#include <shouwang/intake/posted.h>
#include <shouwang/web/events.h>
#include <stdlib.h>

#define DAY            (86400 * SW_SECOND)
#define BEIJING_OFFSET (DAY / 3)
/* A restore is reported together with a later one of another county for this long, so that a
 * department that sends once a month misses neither. */
#define RESTORES_SPAN (35 * DAY)

enum { CONNECTIONS = 256, REQUESTS_PER_FEED = 8 };

struct server {
    struct router *router;
    struct request *requests; /* those that are not answered yet */
};

/* One county's response to a request that is forwarded unchanged to all counties. */
struct forwarded {
    struct request *request;
    struct route_share *share;
    int status;
    const struct sw_json *body;
};

struct request {
    struct request *next;
    struct server *server;
    struct sw_exchange *x;
    struct sw_posted posted;
    struct route_batch batch;
    struct forwarded *forwarded; /* one for each county */
    uint32_t n_forwarding;
    void (*respond)(struct request *r); /* called after all counties have answered */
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

/* Responds to a request and frees it. The reason for a county's failure goes only to the log. */
static void finish(struct route_batch *b)
{
    struct request *r = SW_CONTAINER(b, struct request, batch);
    const struct route_share *failed = route_batch_failure(b);
    struct sw_err err;

    if (failed == NULL) {
        r->respond(r);
    } else {
        sw_log(SW_LOG_WARN, "route", "a county is unavailable", "county=%s feed=%.*s error=\"%s\"",
               failed->county->code.p, SW_STR_ARG(b->feed), failed->error.text);
        sw_fail(&err, SW_EBUSY, _("county %s is unavailable; send all of this again"),
                failed->county->code.p);
        sw_events_send_problem(r->x, 503, err.text);
    }
    release(r);
}

/* ---- forwarding to all counties ----------------------------------------------------------- */

static void on_forwarded(void *ctx, const struct sw_http_result *result)
{
    struct forwarded *f = ctx;
    struct request *r = f->request;
    struct sw_http_result copy = *result;
    bool is_refusal = result->status == 400 || result->status == 403 || result->status == 413 ||
                      result->status == 422;

    copy.body = sw_arena_str(&r->posted.arena, result->body);
    f->status = result->status;
    f->body = route_response(&copy, &r->posted.arena);
    if (f->body == NULL || f->body->kind != SW_JOBJECT ||
        (f->status >= 300 && !(is_refusal && r->posted.is_alert)))
        route_failure(result, &f->share->error);
    if (--r->n_forwarding == 0)
        finish(&r->batch);
}

static void forward(struct request *r, struct route_request request)
{
    uint32_t n = r->batch.router->n_counties;

    r->forwarded = SW_ARENA_ARRAY(&r->posted.arena, struct forwarded, n);
    for (uint32_t i = 0; i < n; i++) {
        struct route_share *s = &r->batch.share[i];

        r->forwarded[i] = (struct forwarded){.request = r, .share = s};
        r->n_forwarding +=
            route_send(s->county, request, on_forwarded, &r->forwarded[i], &s->error);
    }
    if (r->n_forwarding == 0)
        finish(&r->batch);
}

/* Writes the counts of the answer to POST /events, which begin like those of a county. */
static void put_totals(struct route_totals all, struct sw_jw *w)
{
    sw_jw_member_int(w, "stored", all.stored);
    sw_jw_member_int(w, "repeated", all.repeated);
    sw_jw_member_int(w, "refused", all.by_outcome[ROUTE_REFUSED]);
    sw_jw_member_int(w, "waiting", all.waiting);
    sw_jw_member_int(w, "unclaimed", all.by_outcome[ROUTE_UNCLAIMED]);
    sw_jw_member_int(w, "shared", all.by_outcome[ROUTE_SHARED]);
}

/* ---- POST /events ------------------------------------------------------------------------- */

static void respond_to_events(struct request *r)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    int status = 202;

    sw_jw_object(&w);
    put_totals(route_batch_totals(&r->batch), &w);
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

/* Responds to a CAP alert with the first county's refusal, or else with the totals. */
static void respond_to_alert(struct request *r)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    for (uint32_t i = 0; i < r->batch.router->n_counties; i++) {
        const struct forwarded *f = &r->forwarded[i];

        if (f->status >= 300) {
            sw_jw_object(&w);
            sw_jw_member(&w, "county", f->share->county->code);
            sw_jw_members(&w, f->body);
            sw_events_send_object(r->x, f->status, &w);
            return;
        }
        f->share->stored = (uint32_t)sw_json_int(f->body, "stored");
        f->share->repeated = (uint32_t)sw_json_int(f->body, "repeated");
    }
    respond_to_events(r);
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
    } else if (r->posted.is_alert) {
        r->respond = respond_to_alert;
        forward(r, (struct route_request){r->batch.feed, "/events", header_of(x, "Content-Type"),
                                          post.body});
    } else {
        for (size_t i = 0; i < r->posted.n; i++)
            route_batch_add(&r->batch, r->posted.event[i], 0);
        r->respond = respond_to_events;
        route_batch_send(&r->batch, finish);
    }
}

/* ---- GET /events/last --------------------------------------------------------------------- */

static sw_time time_of(const struct forwarded *f, const char *key)
{
    sw_time at;

    return sw_rfc3339_parse(sw_json_text(f->body, key), &at) ? at : 0;
}

/* Reports the newest restore of any county, and the earliest time that a recent restore lost. */
static void respond_to_last(struct request *r)
{
    const struct forwarded *end = r->forwarded + r->batch.router->n_counties;
    sw_time restored = 0;
    sw_time from = SW_TIME_NEVER;
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    for (const struct forwarded *f = r->forwarded; f < end; f++) {
        if (time_of(f, "restored") > restored)
            restored = time_of(f, "restored");
    }
    for (const struct forwarded *f = r->forwarded; f < end; f++) {
        if (time_of(f, "restored") > restored - RESTORES_SPAN &&
            time_of(f, "send_again_from") < from)
            from = time_of(f, "send_again_from");
    }
    sw_jw_object(&w);
    sw_jw_member(&w, "feed", r->batch.feed);
    sw_jw_member(&w, "source", sw_json_text(r->forwarded->body, "source"));
    sw_events_put_restore(&w, restored, from);
    sw_events_send_object(r->x, 200, &w);
}

static void on_last(void *server, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct request *r = admit(server, x, in->method, "GET");

    if (r == NULL)
        return;
    r->respond = respond_to_last;
    forward(r, (struct route_request){r->batch.feed, .path = "/events/last"});
}

/* ---- running ------------------------------------------------------------------------------ */

static void on_ready(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    (void)ctx;
    (void)in;
    sw_exchange_answer(x, 200, "text/plain", SW_STR("ready\n"));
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
    struct server s = {.router = r};
    struct sw_httpd *httpd;
    struct sw_err err;

    if (r->credentials.n == 0)
        return sw_call_fail(call, SW_STATUS_FAILED,
                            _("name a table, or list the departments' tokens under feeds:"));
    if (sw_httpd_start(&httpd, r->loop, r->listen, CONNECTIONS, &err) != SW_OK)
        return sw_call_error(call, &err);
    sw_httpd_route(httpd, "/events", on_events, &s);
    sw_httpd_route(httpd, "/events/last", on_last, &s);
    sw_httpd_route(httpd, "/-/ready", on_ready, NULL);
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
    return SW_STATUS_OK;
}

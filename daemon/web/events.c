/* events.c - the HTTP door: whose request it is, its events to the part, one answer after the
 * commit.
 *
 * Requests wait in one line. In each turn of the loop the oldest small one of every feed offers its
 * events, then the oldest large one some of its own: what happened just now waits behind nobody's
 * month end. Sending again is always safe, so whenever we cannot go on the answer is "later",
 * whatever was stored by then. */
#include <ev.h>
#include <shouwang/base/crypt.h>
#include <shouwang/base/date.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/url.h>
#include <shouwang/intake/posted.h>
#include <shouwang/model/rights.h>
#include <shouwang/web/events.h>
#include <stdlib.h>
#include <strings.h>

#define PATIENCE 20. /* seconds until "later"; the server's own would say 504 */

enum {
    EVENTS_PER_TURN = 250, /* of one request */
    SMALL = 8192           /* bytes */
};

/* Owner: the door's line, until it is answered and every verdict on it has come. */
struct request {
    struct request *next;
    struct sw_exchange *x; /* NULL: answered */
    uint64_t number;
    struct sw_post post; /* in the arena of `posted` */
    bool is_small;       /* or an alert: those stay in order */
    ev_timer patience;
    enum sw_refusal why; /* of the whole, which is then offered as one refusal … */
    struct sw_err err;   /* … with this text */
    size_t offered, stored, repeated, refused, waiting;
    size_t verdicts;
    int status;
    struct sw_buf errors; /* JSON objects with commas between them */
    struct sw_posted posted;
};

struct sw_events {
    struct sw_events_conf conf;
    struct sw_source source;
    struct request *line; /* the oldest first */
    uint64_t requests;
    ev_timer turn;
};

/* ---- answers: problem details, RFC 9457 --------------------------------------------------- */

/* With no `type`, the title is that of the status. */
static const struct {
    int status;
    const char *title, *header, *value;
} problems[] = {
    {400, "Bad Request", NULL, NULL},
    {401, "Unauthorized", "WWW-Authenticate", "Bearer realm=\"shouwang\""},
    {403, "Forbidden", NULL, NULL},
    {405, "Method Not Allowed", NULL, NULL},
    {413, "Content Too Large", NULL, NULL},
    {415, "Unsupported Media Type", NULL, NULL},
    {422, "Unprocessable Content", NULL, NULL},
    {429, "Too Many Requests", "Retry-After", "1"},
    {503, "Service Unavailable", "Retry-After", "10"},
};

static void put_problem(struct sw_jw *w, struct sw_exchange *x, int status, struct sw_str detail)
{
    size_t i = 0;

    while (i + 1 < SW_COUNTOF(problems) && problems[i].status != status)
        i++;
    if (problems[i].header != NULL)
        sw_exchange_set(x, problems[i].header, problems[i].value);
    sw_jw_member(w, "title", sw_str(problems[i].title));
    sw_jw_member_int(w, "status", status);
    sw_jw_member(w, "detail", detail);
}

static void send_object(struct sw_exchange *x, int status, struct sw_jw *w)
{
    sw_jw_end(w);
    sw_buf_char(w->out, '\n');
    sw_exchange_answer(x, status, status < 300 ? "application/json" : "application/problem+json",
                       sw_buf_view(w->out));
    sw_buf_free(w->out);
}

static void send_problem(struct sw_exchange *x, int status, const char *detail)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_jw_object(&w);
    put_problem(&w, x, status, sw_str(detail));
    send_object(x, status, &w);
}

static void give_up(struct request *r, int status, const char *detail)
{
    if (r->x != NULL)
        send_problem(r->x, status, detail);
    r->x = NULL;
}

static void send_verdicts(struct request *r)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    sw_jw_object(&w);
    if (r->refused > 0) {
        put_problem(&w, r->x, r->status,
                    sw_str(_("what `errors` names is refused; all else is stored")));
        sw_jw_key(&w, "errors");
        sw_jw_raw(&w, sw_arena_printf(&r->posted.arena, "[%s]", r->errors.p));
    }
    sw_jw_member_int(&w, "stored", (int64_t)r->stored);
    sw_jw_member_int(&w, "repeated", (int64_t)r->repeated);
    sw_jw_member_int(&w, "refused", (int64_t)r->refused);
    sw_jw_member_int(&w, "waiting", (int64_t)r->waiting);
    send_object(r->x, r->status, &w);
    r->x = NULL;
}

static void add_error(struct request *r, size_t index, const struct sw_ack *a)
{
    struct sw_jw w = {.out = &r->errors};
    bool is_foreign = sw_str_starts(sw_str(a->reason), SW_STR("foreign_"));

    r->status = r->posted.n == 1 && is_foreign ? 403 : 422;
    if (r->refused++ > 0)
        sw_buf_char(&r->errors, ',');
    sw_jw_object(&w);
    sw_jw_member_int(&w, "index", (int64_t)index);
    sw_jw_member(&w, "reason", sw_str(a->reason));
    sw_jw_member(&w, "detail", a->text);
    sw_jw_end(&w);
}

/* ---- the line ----------------------------------------------------------------------------- */

static void turn_soon(void *ctx)
{
    struct sw_events *d = ctx;

    if (ev_is_active(&d->turn) || ev_is_pending(&d->turn))
        return;
    ev_timer_set(&d->turn, 0., 0.);
    ev_timer_start(d->conf.loop, &d->turn);
}

static int status_of_whole(enum sw_refusal why)
{
    if (why == SW_REFUSED_UNKNOWN_TYPE)
        return 415;
    return why == SW_REFUSED_TOO_MANY ? 413 : 400;
}

/* May be called from inside a push, so requests are freed by turns alone. */
static void on_ack(void *ctx, uint64_t token, const struct sw_ack *a)
{
    struct sw_events *d = ctx;
    struct request *r = d->line;

    while (r->number != token / SW_POSTED_MAX)
        r = r->next;
    r->stored += a->kind == SW_ACK_STORED;
    r->waiting += a->kind == SW_ACK_STORED && a->reason[0] != '\0';
    r->repeated += a->kind == SW_ACK_REPEATED;
    if (a->kind == SW_ACK_LATER || r->why != SW_ACCEPTED)
        give_up(r, a->kind == SW_ACK_LATER ? 503 : status_of_whole(r->why),
                sw_arena_str(&r->posted.arena, a->text).p);
    else if (a->kind == SW_ACK_REFUSED)
        add_error(r, token % SW_POSTED_MAX, a);
    if (++r->verdicts == r->posted.n && r->x != NULL)
        send_verdicts(r);
    if (r->x == NULL)
        turn_soon(d);
}

static bool has_more(const struct request *r)
{
    return r->x != NULL && (r->offered < r->posted.n || r->posted.is_alert);
}

static bool has_turn(const struct sw_events *d, const struct request *r)
{
    for (const struct request *before = d->line; before != r; before = before->next) {
        if (has_more(before) && before->is_small == r->is_small &&
            sw_str_eq(before->post.feed, r->post.feed))
            return false;
    }
    return has_more(r);
}

static const struct sw_schema *schema_of(const struct sw_events *d)
{
    return sw_ruleset_schema(sw_engine_rules(sw_service_engine(d->conf.service)));
}

static void end_reading(struct request *r, enum sw_refusal why)
{
    r->why = why;
    if (why != SW_ACCEPTED) {
        /* An alert is public. In anything else that cannot be read nobody knows where names stand.
         */
        bool is_alert = strstr(r->post.body.p, ":emergency:cap:") != NULL ||
                        strstr(r->post.body.p, "<msgType>") != NULL;

        r->posted.event[0] = is_alert ? r->post.body : SW_STR("");
        r->posted.n = 1;
    }
    if (!has_more(r))
        send_verdicts(r);
}

/* What it takes back may have stood before it in the line. */
static void read_alert(const struct sw_events *d, struct request *r)
{
    r->posted.is_alert = false;
    r->post.schema = schema_of(d);
    r->post.registry = sw_engine_registry(sw_service_engine(d->conf.service));
    r->post.engine = sw_service_engine(d->conf.service);
    r->post.now = (sw_time)(ev_now(d->conf.loop) * SW_SECOND);
    end_reading(r, sw_cap_read(&r->post, &r->posted, &r->err));
}

static void offer_some(struct sw_events *d, struct request *r)
{
    if (r->posted.is_alert)
        read_alert(d, r);
    for (size_t n = 0; n < EVENTS_PER_TURN && has_more(r); n++) {
        struct sw_offer o = {.source = &d->source,
                             .token = r->number * SW_POSTED_MAX + r->offered,
                             .kind = SW_IN_EVENT,
                             .body = r->posted.event[r->offered],
                             .feed = r->post.feed};

        if (r->why == SW_ACCEPTED ? !sw_service_push(d->conf.service, &o)
                                  : !sw_service_refuse(d->conf.service, &o, r->why, r->err.text))
            return; /* until we are resumed */
        r->offered++;
    }
    if (has_more(r))
        turn_soon(d);
}

static void leave_line(struct sw_events *d, struct request **at)
{
    struct request *r = *at;

    *at = r->next;
    ev_timer_stop(d->conf.loop, &r->patience);
    sw_arena_free(&r->posted.arena);
    sw_buf_free(&r->errors);
    free(r);
}

static bool is_over(const struct request *r)
{
    return r->x == NULL && r->verdicts == r->offered;
}

static void on_turn(struct ev_loop *loop, ev_timer *w, int events)
{
    struct sw_events *d = SW_CONTAINER(w, struct sw_events, turn);

    (void)loop;
    (void)events;
    for (struct request *r = d->line; r != NULL; r = r->next) {
        if (r->is_small && has_turn(d, r))
            offer_some(d, r);
    }
    for (struct request **at = &d->line; *at != NULL;) {
        if (!(*at)->is_small && has_turn(d, *at))
            offer_some(d, *at);
        if (is_over(*at))
            leave_line(d, at);
        else
            at = &(*at)->next;
    }
}

static const char *const no_room =
    N_("more has come than can be stored now; send all of this again");

static void on_patience(struct ev_loop *loop, ev_timer *w, int events)
{
    (void)loop;
    (void)events;
    give_up(SW_CONTAINER(w, struct request, patience), 429, _(no_room));
    turn_soon(w->data);
}

static bool has_room(const struct sw_events *d, struct sw_str feed, size_t body)
{
    size_t bytes = 2 * body;
    size_t all = 0;
    size_t own = 0;

    for (const struct request *r = d->line; r != NULL; r = r->next) {
        if (is_over(r))
            continue;
        all++;
        own += sw_str_eq(r->post.feed, feed) && (body > SMALL || r->post.body.n <= SMALL);
        bytes += sizeof(*r) + 2 * r->posted.arena.used +
                 r->errors.cap; /* the server has the body, too */
    }
    return own == 0 || (own < d->conf.connections / 4 && all < d->conf.connections / 2 &&
                        bytes <= d->conf.memory);
}

/* ---- who it is ---------------------------------------------------------------------------- */

/* Anybody can write a header. A browser shows its certificate for whatever page asks. */
static struct sw_str certified(const struct sw_events *d, const struct sw_exchange *x)
{
    struct sw_str token = sw_exchange_get(x, "X-Proxy-Token");
    char digest[65];

    if (token.n == 0 || !sw_str_eq(sw_sha256_hex(token, digest), d->conf.proxy_token) ||
        sw_exchange_get(x, "Origin").p != NULL)
        return SW_STR("");
    return sw_exchange_get(x, "X-Client-Subject");
}

static struct sw_str bearer(const struct sw_exchange *x)
{
    struct sw_str said = sw_exchange_get(x, "Authorization");
    const size_t n = strlen("Bearer ");

    return said.n > n && strncasecmp(said.p, "Bearer ", n) == 0
               ? sw_str_trim(sw_str_sub(said, n, said.n))
               : SW_STR("");
}

/* The feed that asks by this method; NULL: it was answered. */
static const struct sw_feed *admit(struct sw_events *d, struct sw_exchange *x, struct sw_str asked,
                                   const char *method)
{
    struct sw_str token = bearer(x);
    struct sw_str shown = token.n > 0 ? token : certified(d, x);
    char from[SW_ADDRESS_SIZE];
    const struct sw_feed *feed;
    struct sw_str name;
    struct sw_err err;

    if (!sw_str_is(asked, method)) {
        sw_exchange_set(x, "Allow", method);
        send_problem(x, 405, "POST /events, GET /events/last");
        return NULL;
    }
    name = sw_credentials_feed(d->conf.credentials, d->conf.service,
                               token.n > 0 ? SW_TOKEN : SW_CERTIFICATE, shown,
                               sw_exchange_from(x, from), &err);
    if (name.n == 0) {
        send_problem(x, 401,
                     shown.n > 0 ? err.text : _("say who you are: Authorization: Bearer TOKEN"));
        return NULL;
    }
    feed = sw_schema_feed(schema_of(d), name);
    if (feed != NULL && feed->source.n > 0)
        return feed;
    sw_fail(&err, SW_ENOTFOUND,
            _("the county has to give %.*s a source: under feeds: in schema.yaml"),
            SW_STR_ARG(name));
    sw_log(SW_LOG_ERROR, "intake", "a feed is not declared", "error=\"%s\"", err.text);
    send_problem(x, 503, err.text);
    return NULL;
}

/* ---- requests ----------------------------------------------------------------------------- */

static struct sw_str header_of(const void *x, const char *name)
{
    return sw_exchange_get(x, name);
}

static void read_events(struct request *r, const struct sw_feed *feed, struct sw_str body)
{
    struct sw_arena *arena = &r->posted.arena;

    r->post = (struct sw_post){.body = sw_arena_str(arena, body),
                               .header = header_of,
                               .ctx = r->x,
                               .feed = sw_arena_str(arena, feed->name),
                               .source = sw_arena_str(arena, feed->source)};
    end_reading(r, sw_post_read(&r->post, &r->posted, &r->err));
    r->is_small = body.n <= SMALL || r->posted.is_alert;
}

static void on_events(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_events *d = ctx;
    const struct sw_feed *feed = admit(d, x, in->method, "POST");
    struct request **last = &d->line;
    struct request *r;

    if (feed == NULL)
        return;
    if (!has_room(d, feed->name, in->body.n)) {
        sw_service_put_off(d->conf.service, feed->name);
        send_problem(x, 429, _(no_room));
        return;
    }
    while (*last != NULL)
        last = &(*last)->next;
    *last = r = sw_calloc(1, sizeof(*r));
    r->x = x;
    r->number = d->requests++;
    r->status = 202;
    ev_timer_init(&r->patience, on_patience, PATIENCE, 0.);
    r->patience.data = d;
    ev_timer_start(d->conf.loop, &r->patience);
    read_events(r, feed, in->body);
    turn_soon(d);
}

static void put_time(struct sw_jw *w, const char *key, sw_time at, bool is_known)
{
    char text[SW_RFC3339_SIZE];

    sw_jw_key(w, key);
    if (is_known)
        sw_jw_cstr(w, sw_rfc3339_format(at, 0, text));
    else
        sw_jw_raw(w, SW_STR("null"));
}

/* What CREDIT tells at the other door. */
static void on_last(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    struct sw_events *d = ctx;
    const struct sw_feed *feed = admit(d, x, in->method, "GET");
    const struct sw_engine *e = sw_service_engine(d->conf.service);
    sw_time restored = sw_engine_restored(e).at;
    struct sw_buf source = {0};
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    if (feed == NULL)
        return;
    if (!sw_query_get(in->query, "source", &source))
        sw_buf_str(&source, feed->source);
    if (sw_feed_has_source(feed, sw_buf_view(&source))) {
        sw_jw_object(&w);
        sw_jw_member(&w, "feed", feed->name);
        sw_jw_member(&w, "source", feed->source);
        put_time(&w, "restored", restored, restored != 0);
        put_time(&w, "send_again_from", sw_engine_send_again(e), restored != 0);
        sw_jw_member(&w, "missing",
                     sw_service_missing(d->conf.service, feed->name, sw_buf_view(&source)));
        send_object(x, 200, &w);
    } else {
        send_problem(x, 403, _("this source is not yours; ask without one to learn which is"));
    }
    sw_buf_free(&source);
}

struct sw_events *sw_events_open(struct sw_httpd *server, const struct sw_events_conf *conf)
{
    struct sw_events *d = sw_calloc(1, sizeof(*d));

    d->conf = *conf;
    d->source = (struct sw_source){"http", d, on_ack, turn_soon};
    ev_timer_init(&d->turn, on_turn, 0., 0.);
    sw_httpd_route(server, "/events", on_events, d);
    sw_httpd_route(server, "/events/last", on_last, d);
    return d;
}

void sw_events_close(struct sw_events *d)
{
    if (d == NULL)
        return;
    while (d->line != NULL) {
        give_up(d->line, 503, "shutting down");
        leave_line(d, &d->line);
    }
    ev_timer_stop(d->conf.loop, &d->turn);
    free(d);
}

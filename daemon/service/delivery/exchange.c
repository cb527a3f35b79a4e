/* exchange.c - sends one request to a gateway, fetching an access token first if necessary.
 *
 * 1. If a token is needed and none is valid, the exchange waits. The first one to wait fetches the
 * token for all, because gateways limit how often tokens may be fetched.
 * 2. If the fetch fails, all waiting exchanges end with that failure. Otherwise each is sent.
 * 3. If the gateway rejects the token or the timestamp, the exchange starts again, once for each.
 */
#include "base/crypto/crypt.h"
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "exchange_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* Maximum bytes of the response to a batch or a poll. Parsed JSON can take 40 times its size. */
enum { ANSWER_MAX = 1 << 20 };
/* Longest token lifetime, and how early a token is renewed, in seconds. */
enum { TTL_MAX = 86400, TTL_MARGIN = 300 };

struct token {
    LIST_ENTRY(token) all;
    const struct sw_gateway *gw;
    struct sw_gateways *held;
    struct sw_buf value;
    sw_time until; /* monotonic time until which the cached access token may be used */
    /* the requests that wait for this access token; not empty while the token is being fetched */
    STAILQ_HEAD(waiters, exchange) waiting;
};

struct sw_outcome sw_unfit(struct sw_str why)
{
    return (struct sw_outcome){SW_ANSWER_UNFIT, "unfit", SW_HTTP_NOT_SENT, .detail = why};
}

static bool needs_token(const struct exchange *t)
{
    return t->gw->profile->input[INPUT_TOKEN] != NULL && t->request != &t->gw->profile->token;
}

static struct token *token_of(const struct exchange *t)
{
    struct token *token = LIST_FIRST(&t->sender->tokens);

    while (token != NULL && token->gw != t->gw)
        token = LIST_NEXT(token, all);
    if (token != NULL)
        return token;
    token = sw_calloc(1, sizeof(*token));
    token->gw = t->gw;
    token->held = sw_gateways_hold(t->held);
    STAILQ_INIT(&token->waiting);
    LIST_INSERT_HEAD(&t->sender->tokens, token, all);
    return token;
}

/* ---- the request -------------------------------------------------------------------------- */

static void free_exchange(struct exchange *t)
{
    sw_gateways_free(t->held);
    sw_arena_free(&t->arena);
    free(t);
}

static void end(struct exchange *t, const struct sw_http_result *result,
                const struct sw_outcome *failure)
{
    LIST_REMOVE(t, all);
    t->end(t, result, failure);
    free_exchange(t);
}

/* Checks whether the response rejects the token as stale. If so, invalidates the cached token
 * unless it has been replaced meanwhile. */
static bool has_lost_token(struct exchange *t, const struct sw_http_result *result)
{
    struct sw_outcome o = sw_classify_failure(t->gw, result, &t->arena);
    struct token *token = token_of(t);

    if (sw_is_stale_token(&o) && sw_str_eq(sw_buf_view(&token->value), t->attempt.token))
        token->until = 0;
    return sw_is_stale_token(&o);
}

/* Switches to the sender's second clock if that differs and the response rejects the timestamp.
 * Returns true if it did. */
static bool correct_time(struct exchange *t, const struct sw_http_result *result)
{
    struct sw_outcome o;
    sw_time now;

    if (t->correction != 0 || t->sender->clock == NULL || !t->sender->clock(t->sender->ctx, &now) ||
        llabs(now - sw_realtime()) < 60 * SW_SECOND)
        return false;
    o = sw_classify_failure(t->gw, result, &t->arena);
    if (sw_is_wrong_time(&o))
        t->correction = now - sw_realtime();
    return t->correction != 0;
}

static void on_result(void *ctx, const struct sw_http_result *result)
{
    struct exchange *t = ctx;

    t->is_with_curl = false;
    if (t->sender == NULL) {
        free_exchange(t);
    } else if (needs_token(t) && !t->had_stale_token && has_lost_token(t, result)) {
        t->had_stale_token = true;
        exchange_begin(t);
    } else if (correct_time(t, result)) {
        exchange_begin(t);
    } else {
        end(t, result, NULL);
    }
}

static void on_soon(struct ev_loop *loop, ev_timer *timer, int events)
{
    struct exchange *t = SW_CONTAINER(timer, struct exchange, soon);

    (void)loop;
    (void)events;
    if (t->failure.answer == SW_ANSWER_ACCEPTED)
        end(t, &(struct sw_http_result){SW_HTTP_ANSWERED, .status = 200}, NULL);
    else
        end(t, NULL, &t->failure);
}

/* Writes a request's body to a file instead of sending it over HTTP, for gateways that are a local
 * SMS modem whose software reads such files. Syncing to disk blocks the event loop, which is
 * acceptable because a modem sends only about ten messages a minute. */
static void write_file(struct exchange *t, const struct sw_http_request *r)
{
    struct sw_err err;

    if (sw_file_replace(r->url.p, r->body, &err) != SW_OK)
        t->failure = (struct sw_outcome){
            SW_ANSWER_DISABLED, "disabled", SW_HTTP_NOT_SENT,
            .detail = sw_safe_text(t->gw, &t->arena, sw_str(err.text), sizeof(err.text))};
}

static void send_request(struct exchange *t, struct sw_str token)
{
    struct eval e = {t->gw, &t->attempt, t->request, .arena = &t->arena};
    struct sw_http_request r;

    t->attempt.token = sw_arena_str(&t->arena, token);
    t->attempt.now = sw_realtime() + t->correction;
    sw_random(t->attempt.random, sizeof(t->attempt.random));
    if (!sw_eval_request(&e, &r)) {
        t->failure = sw_unfit(sw_arena_str(&t->arena, sw_str(e.err.text)));
    } else if (t->request->is_file) {
        write_file(t, &r);
    } else {
        r.answer_max = t->attempt.n == 1 || t->request == &t->gw->profile->token ? 0 : ANSWER_MAX;
        t->is_with_curl = true;
        sw_http_send(t->sender->http, &r, on_result, t);
        return;
    }
    ev_timer_start(t->sender->loop, &t->soon);
}

/* ---- the token ---------------------------------------------------------------------------- */

/* Reads the access token from a response and caches it. Returns ABSENT if the response has none. */
static struct sw_str read_token(struct exchange *t, const struct sw_http_result *result,
                                struct token *token)
{
    const struct profile *p = t->gw->profile;
    int64_t seconds = TTL_MARGIN;
    struct sw_json *tree;
    struct sw_str value;

    if (result == NULL || result->status / 100 != 2 ||
        sw_json_parse(&t->arena, sw_response_text(t->gw, result, &t->arena), &tree, NULL) != SW_OK)
        return ABSENT;
    value = sw_scalar_text(sw_path_json(&p->token_value, tree));
    if (value.n == 0)
        return ABSENT;
    sw_str_int(sw_scalar_text(sw_path_json(&p->token_ttl, tree)), &seconds);
    seconds = seconds < 0 ? 0 : seconds > TTL_MAX ? TTL_MAX : seconds;
    seconds -= seconds / 2 < TTL_MARGIN ? seconds / 2 : TTL_MARGIN;
    token->until = sw_monotonic() + seconds * SW_SECOND;
    sw_buf_clear(&token->value);
    sw_buf_str(&token->value, value);
    return value;
}

/* Converts the failure of a token request into the outcome for the waiting messages. None of them
 * was sent and none is at fault, so the outcome is never permanent. */
static struct sw_outcome without_token(struct sw_outcome o, struct sw_arena *arena)
{
    if (o.answer != SW_ANSWER_RETRY && o.answer != SW_ANSWER_RATE_LIMITED) {
        o.answer = SW_ANSWER_DISABLED;
        o.class = "disabled";
    }
    o.end = SW_HTTP_NOT_SENT;
    o.detail = sw_arena_printf(arena, _("no access token: %.*s"), SW_STR_ARG(o.detail));
    /* Never show the response to a token request, because it may contain a token. */
    o.response_body = ABSENT;
    return o;
}

static void on_token(struct exchange *t, const struct sw_http_result *result,
                     const struct sw_outcome *failure)
{
    struct token *token = t->ctx;
    struct waiters waiting = STAILQ_HEAD_INITIALIZER(waiting);
    struct sw_str value = read_token(t, result, token);
    struct sw_outcome why = {0};

    if (value.p == NULL)
        why = without_token(
            result == NULL ? *failure : sw_classify_failure(t->gw, result, &t->arena), &t->arena);
    /* Move the requests that were waiting for this access token to a local list before handling
     * them, because their callbacks may add new waiting requests. */
    STAILQ_CONCAT(&waiting, &token->waiting);
    while (!STAILQ_EMPTY(&waiting)) {
        struct exchange *next = STAILQ_FIRST(&waiting);

        STAILQ_REMOVE_HEAD(&waiting, waiting);
        if (value.p != NULL)
            send_request(next, value);
        else
            end(next, NULL, &why);
    }
}

void exchange_begin(struct exchange *t)
{
    struct token *token = needs_token(t) ? token_of(t) : NULL;

    if (token == NULL || token->until > sw_monotonic()) {
        send_request(t, token == NULL ? ABSENT : sw_buf_view(&token->value));
        return;
    }
    if (STAILQ_EMPTY(&token->waiting)) {
        struct exchange *fetch = exchange_new(t->sender, t->gw, &t->gw->profile->token);

        fetch->end = on_token;
        fetch->ctx = token;
        send_request(fetch, ABSENT);
    }
    STAILQ_INSERT_TAIL(&token->waiting, t, waiting);
}

/* ---- creating and freeing ----------------------------------------------------------------- */

struct exchange *exchange_new(struct sw_sender *c, const struct sw_gateway *gw,
                              const struct request *request)
{
    struct exchange *t = sw_malloc(sizeof(*t));

    *t = (struct exchange){gw, request, .sender = c, .held = sw_gateways_hold(gw->all)};
    ev_timer_init(&t->soon, on_soon, 0., 0.);
    LIST_INSERT_HEAD(&c->exchanges, t, all);
    return t;
}

void sw_tokens_forget(struct sw_sender *c)
{
    for (struct token *token = LIST_FIRST(&c->tokens), *next; token != NULL; token = next) {
        next = LIST_NEXT(token, all);
        if (!STAILQ_EMPTY(&token->waiting) && !LIST_EMPTY(&c->exchanges))
            continue;
        LIST_REMOVE(token, all);
        sw_gateways_free(token->held);
        sw_buf_free(&token->value);
        free(token);
    }
}

void exchanges_free(struct sw_sender *c)
{
    for (struct exchange *t = LIST_FIRST(&c->exchanges), *next; t != NULL; t = next) {
        next = LIST_NEXT(t, all);
        ev_timer_stop(c->loop, &t->soon);
        t->sender = NULL;
        if (!t->is_with_curl)
            free_exchange(t);
    }
    LIST_INIT(&c->exchanges);
    sw_tokens_forget(c);
}

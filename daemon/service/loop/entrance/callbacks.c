/* callbacks.c - the stages that only the replies and delivery reports of gateways pass.
 *
 * Each of them gets one line in the daemon's log. A line has ids, case numbers and the names of
 * steps, and never a phone number or a person's words. */
#include "base/os/log.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/engine/review.h"
#include "entrance_internal.h"
#include <strings.h>

enum stage_result sw_entrance_parse_callback(struct incoming *in)
{
    if (sw_json_parse(in->arena, in->offer.body, &in->offer.callback, NULL) != SW_OK)
        in->offer.callback = NULL;
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_replace_names(struct incoming *in)
{
    in->offer.body = sw_service_replace_names(in->service, in->offer.body, in->arena);
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_skip_ineffective(struct incoming *in)
{
    struct sw_service *p = in->service;
    const struct sw_offer *o = &in->offer;
    struct sw_refused refused = {.why = SW_ACCEPTED};

    switch (sw_engine_precheck(p->engine, o->kind, o->body, &refused.why, &refused.err)) {
    case SW_VERDICT_ERASES:
    case SW_VERDICT_ACCEPTED: break;
    case SW_VERDICT_DUPLICATE: p->counts.duplicates++; return sw_incoming_ignore(in, "");
    case SW_VERDICT_REJECTED: sw_service_reject(p, o, &refused); return STAGE_ANSWERED;
    }
    return STAGE_GO_ON;
}

enum stage_result sw_entrance_pseudonymise_result(struct incoming *in)
{
    struct sw_service *p = in->service;
    struct sw_offer *o = &in->offer;

    o->body = sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, o->body, in->arena);
    o->body = sw_with_keyed_ids(sw_engine_registry(p->engine), o->kind, o->body, in->arena);
    o->has_pseudonyms = true;
    return STAGE_GO_ON;
}

/* ---- the log ------------------------------------------------------------------------------ */

/* Adds a word to a comma-separated list, unless it is there already. */
static void add_once(struct sw_str *list, struct sw_str word, struct sw_arena *arena)
{
    if (!sw_str_lists(*list, ',', word))
        *list =
            sw_arena_printf(arena, "%s%s%.*s", list->p, list->n > 0 ? "," : "", SW_STR_ARG(word));
}

/* Logs a text that has changed no case. Anybody can send those, so their lines are limited. */
static void log_other_text(struct sw_str gateway, const char *result)
{
    sw_log(SW_LOG_INFO, "gateway", "reply", "case=- gateway=%.*s result=%s", SW_STR_ARG(gateway),
           result);
}

/* Logs the reply that has just been applied, with the kinds of step that it added to its cases. */
static void log_reply(const struct sw_service *p, struct sw_str gateway, struct sw_arena *arena)
{
    const struct sw_effects *fx = &p->open->fx;
    struct sw_str cases = SW_STR(""), result = SW_STR("");
    size_t first = fx->steps.n;

    while (first > 0 && fx->steps.at[first - 1].seq == p->applied_pos)
        first--;
    for (size_t i = first; i < fx->steps.n; i++) {
        const struct sw_step_row *step = &fx->steps.at[i];

        add_once(&cases, sw_arena_printf(arena, "%lld", (long long)step->number), arena);
        if (!sw_str_is(step->actor, "engine"))
            add_once(&result, step->kind, arena);
    }
    if (sw_review_of_last_input(p->engine) != NULL)
        add_once(&result, SW_STR("listed"), arena);
    if (result.n == 0)
        result = SW_STR("taken");
    if (cases.n == 0)
        log_other_text(gateway, result.p);
    else
        sw_log_unlimited(SW_LOG_INFO, "gateway", "reply", "case=%s gateway=%.*s result=%s", cases.p,
                         SW_STR_ARG(gateway), result.p);
}

/* Logs a delivery report. For a failure it logs the gateway's detail only up to the first non-ASCII
 * character, because the rest may quote the message and so name a person. */
static void log_report(const struct sw_service *p, const struct sw_json *report,
                       struct sw_arena *arena)
{
    const struct sw_str id = sw_delivery_report_message(p->engine, report, arena);
    const struct sw_str status = sw_json_text(report, "state");
    const struct sw_str detail = sw_json_text(report, "detail");
    const bool has_failed = sw_str_is(status, "failed");
    int ascii = 0;

    while ((size_t)ascii < detail.n && (unsigned char)detail.p[ascii] < 0x80)
        ascii++;
    sw_log_unlimited(has_failed ? SW_LOG_WARN : SW_LOG_INFO, "gateway", "delivery report",
                     "message=%.*s case=%s gateway=%.*s status=%.*s detail=\"%.*s\"",
                     SW_STR_ARG(id), sw_message_cases(p->engine, id, arena).p,
                     SW_STR_ARG(sw_json_text(report, "gateway")), SW_STR_ARG(status),
                     has_failed ? ascii : 0, detail.p);
}

void sw_service_log_callback(struct sw_service *p, const struct sw_offer *o, enum sw_ack_kind kind,
                             const char *reason)
{
    struct sw_arena *arena = &p->open->arena;
    const struct sw_json *body = o->callback;
    struct sw_str gateway, why;

    if (body == NULL)
        return;
    gateway = sw_json_text(body, "gateway");
    why = sw_json_get(body, "why") != NULL ? sw_json_text(body, "why") : sw_str(reason);
    if (kind == SW_ACK_REFUSED)
        sw_log(SW_LOG_WARN, "gateway", "a callback is refused; see `shouwang event rejected`",
               "gateway=%.*s kind=%s why=\"%.*s\"", SW_STR_ARG(gateway),
               o->kind == SW_IN_REPLY ? "reply" : "report", SW_STR_ARG(why));
    else if (o->kind == SW_IN_DELIVERY_REPORT)
        log_report(p, body, arena);
    else if (kind == SW_ACK_STORED)
        log_reply(p, gateway, arena);
    else
        log_other_text(gateway, why.n > 0 ? why.p : "repeated");
}

/* ---- test messages ------------------------------------------------------------------------ */

#define COPY(to, text) sw_utf8_copy(to, sizeof(to), text)

/* Returns the index of what was heard under `id`, or HEARD_MAX. */
static size_t find_heard(const struct sw_service *p, struct sw_str id)
{
    size_t i = 0;

    while (i < HEARD_MAX && !sw_str_is(id, p->heard[i].id))
        i++;
    return i;
}

struct sw_heard sw_service_heard(const struct sw_service *p, struct sw_str id)
{
    const size_t i = find_heard(p, id);
    struct sw_heard heard = {.id = ""};
    struct sw_buf ref = {0};
    struct sw_str detail;

    if (i < HEARD_MAX)
        return p->heard[i];
    /* The engine keeps the reports that have only a reference, in case their message follows. */
    sw_put_keyed_ref(sw_engine_registry(p->engine)->key, id, &ref);
    COPY(heard.status, sw_unmatched_status(p->engine, sw_buf_view(&ref), &detail));
    COPY(heard.detail, detail);
    sw_buf_free(&ref);
    return heard;
}

/* Returns the entry for `id`. A new one replaces the oldest. */
static struct sw_heard *heard_of(struct sw_service *p, struct sw_str id)
{
    size_t i = find_heard(p, id);

    if (i == HEARD_MAX) {
        i = p->n_heard++ % HEARD_MAX;
        p->heard[i] = (struct sw_heard){.id = ""};
        COPY(p->heard[i].id, id);
    }
    return &p->heard[i];
}

/* Returns the id of the test message that a text such as "TEST 123456" answers, or an empty one. */
static struct sw_str answered_test(struct sw_str text, struct sw_arena *arena)
{
    text = sw_str_trim(text);
    if (text.n > strlen("test") && strncasecmp(text.p, "test", strlen("test")) == 0)
        text = sw_str_sub(text, strlen("test"), text.n);
    else if (!sw_str_drop_front(&text, "测试"))
        return SW_STR("");
    text = sw_str_trim(text);
    if (text.n != strlen("123456") || sw_digits_at(text, 0) != text.n)
        return SW_STR("");
    return sw_arena_printf(arena, SW_TEST_PREFIX "%.*s", SW_STR_ARG(text));
}

static uint8_t rank_of(struct sw_str status)
{
    return status.n == 0 ? 0 : sw_delivery_statuses[sw_delivery_status_parse(status)].rank;
}

/* Returns the callback's tree without pseudonyms if `id` is that of a test message, and otherwise
 * NULL. */
static const struct sw_json *read_if_test(const struct incoming *in, struct sw_str id)
{
    struct sw_json *body;

    if (!sw_str_starts(id, SW_STR(SW_TEST_PREFIX)) ||
        sw_json_parse(in->arena, in->original, &body, NULL) != SW_OK)
        return NULL;
    return body;
}

enum stage_result sw_entrance_take_test_reply(struct incoming *in)
{
    const struct sw_str id =
        in->crashes > 0 ? SW_STR("")
                        : answered_test(sw_json_text(in->offer.callback, "text"), in->arena);
    const struct sw_json *body = read_if_test(in, id);
    struct sw_heard *heard;

    if (body == NULL)
        return STAGE_GO_ON;
    heard = heard_of(in->service, id);
    COPY(heard->from, sw_json_text(body, "from"));
    return sw_incoming_ignore(in, "test");
}

enum stage_result sw_entrance_note_test_report(struct incoming *in)
{
    const struct sw_str id = sw_json_text(in->offer.callback, "message");
    const struct sw_json *body = in->crashes > 0 ? NULL : read_if_test(in, id);
    struct sw_heard *heard;

    if (body == NULL)
        return STAGE_GO_ON;
    heard = heard_of(in->service, id);
    if (rank_of(sw_json_text(body, "state")) > rank_of(sw_str(heard->status))) {
        COPY(heard->status, sw_json_text(body, "state"));
        COPY(heard->detail, sw_json_text(body, "detail"));
    }
    return STAGE_GO_ON;
}

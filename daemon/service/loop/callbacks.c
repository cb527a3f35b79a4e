/* callbacks.c - logs one line for each reply and delivery report that comes from a gateway.
 *
 * A line has ids, case numbers and the names of steps, and never a phone number or a person's
 * words. */
#include "base/log.h"
#include "base/scan.h"
#include "core/engine/notify/delivery_status.h"
#include "core/engine/review.h"
#include "service_internal.h"

/* Adds a word to a comma-separated list, unless it is there already. */
static void add_once(struct sw_str *list, struct sw_str word, struct sw_arena *arena)
{
    if (!sw_str_lists(*list, ',', word))
        *list =
            sw_arena_printf(arena, "%s%s%.*s", list->p, list->n > 0 ? "," : "", SW_STR_ARG(word));
}

/* Logs the reply that has just been applied, with the steps that its sender has thereby taken. */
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
    sw_log_unlimited(SW_LOG_INFO, "gateway", "reply", "case=%s gateway=%.*s result=%s",
                     cases.n > 0 ? cases.p : "-", SW_STR_ARG(gateway),
                     result.n > 0 ? result.p : "taken");
}

/* Logs a delivery report. A failure comes with the gateway's code, which ends before any Chinese,
 * since that may be quoted from the message. */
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
    struct sw_str gateway, why;
    struct sw_json *body;

    if (o->kind == SW_IN_EVENT || sw_json_parse(arena, o->body, &body, NULL) != SW_OK)
        return;
    gateway = sw_json_text(body, "gateway");
    why = sw_json_get(body, "why") != NULL ? sw_json_text(body, "why") : sw_str(reason);
    if (kind == SW_ACK_REFUSED)
        sw_log_unlimited(SW_LOG_WARN, "gateway",
                         "a callback is refused; see `shouwang event rejected`",
                         "gateway=%.*s kind=%s why=\"%.*s\"", SW_STR_ARG(gateway),
                         o->kind == SW_IN_REPLY ? "reply" : "report", SW_STR_ARG(why));
    else if (o->kind == SW_IN_DELIVERY_REPORT)
        log_report(p, body, arena);
    else if (kind == SW_ACK_STORED)
        log_reply(p, gateway, arena);
    else
        sw_log_unlimited(SW_LOG_INFO, "gateway", "reply", "case=- gateway=%.*s result=repeated",
                         SW_STR_ARG(gateway));
}

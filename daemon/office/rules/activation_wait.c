/* activation_wait.c - lets a command that changes the rules wait until loop/reload/activate.c has
 * activated or refused them. */
#include "api/call.h"
#include "api/daemon.h"
#include "core/engine/state/review_items.h"
#include "office/rules/rules_internal.h"
#include "service/loop/reload/activate.h"
#include <ev.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* How long a command waits for a change of rules to be decided. It must be less than PATIENCE in
 * web/httpd.c, after which the HTTP request would fail. */
enum { WAIT_SECONDS = 25 };

struct waiting {
    /* the command that waits for the rules; NULL once it has timed out and was answered as
     * unfinished */
    struct sw_call *call;
    ev_timer timeout;
    bool is_trial;        /* nothing will be activated, so a timeout is a failure */
    uint32_t last_review; /* the number of the newest review item before the activation */
};

static void on_timeout(struct ev_loop *loop, ev_timer *timer, int events)
{
    struct waiting *w = SW_CONTAINER(timer, struct waiting, timeout);
    enum sw_status status = SW_STATUS_OK;
    enum sw_language previous;

    (void)events;
    if (sw_service_is_rebuilding(w->call->api->service)) {
        ev_timer_set(timer, 1., 0.);
        ev_timer_start(loop, timer);
        return;
    }
    previous = sw_language_use(w->call->language);
    if (w->is_trial)
        status = sw_call_fail(w->call, SW_STATUS_UNAVAILABLE, _("the preview takes too long"));
    else
        fputs(
            _("The daemon is still trying the rules. `shouwang rules history` will list them once "
              "they are active, or `shouwang status` will say why they are held.\n"),
            w->call->text);
    sw_language_use(previous);
    w->call->is_unfinished = true;
    sw_call_finish(w->call, status);
    w->call = NULL;
}

/* Names the proposals to withdraw cases that new rules have left, which are the items after `last`.
 * If --by names an officer, they become that person's, and another has to approve them. */
static void report_withdrawals(struct sw_call *call, uint32_t last)
{
    const struct sw_engine *e = sw_call_engine(call);
    const uint32_t by = sw_intern_find(&e->registry.cadre_id, sw_arg(call, "by"));
    const enum sw_language previous = sw_language_use(call->language);
    const struct sw_review_item *item;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if (item->number <= last || item->state != SW_REVIEW_WAITING ||
            strcmp(item->kind, SW_WITHDRAWAL_REVIEW) != 0)
            continue;
        fprintf(call->text,
                _("Orange or red cases that have lost their only cause: %u. They stay open until "
                  "a second county officer approves their withdrawal:\n"
                  "  shouwang review show %u\n  shouwang review approve %u --by NAME\n"),
                item->count, item->number, item->number);
        if (item->author.cadre == SW_NONE && by != SW_NONE && sw_review_waits_for(e, item, by))
            sw_call_submit(
                call, SW_CASES_WITHDRAW, SW_STR("withdrawal/county"),
                SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")},
                          {"review", sw_arena_printf(&call->arena, "%u", item->number)}));
    }
    sw_language_use(previous);
}

static void on_decided(void *ctx, enum sw_activation_result result, struct sw_str text)
{
    struct waiting *w = ctx;
    enum sw_status status = result == SW_ACTIVATION_DONE      ? SW_STATUS_OK
                            : result == SW_ACTIVATION_REFUSED ? SW_STATUS_INVALID
                                                              : SW_STATUS_UNAVAILABLE;

    if (w->call != NULL) {
        ev_timer_stop(w->call->api->loop, &w->timeout);
        if (status == SW_STATUS_OK)
            fprintf(w->call->text, "%.*s", SW_STR_ARG(text));
        else
            sw_call_fail(w->call, status, "%.*s", SW_STR_ARG(text));
        if (status == SW_STATUS_OK)
            report_withdrawals(w->call, w->last_review);
        sw_call_finish(w->call, status);
    }
    free(w);
}

enum sw_status sw_call_activate(struct sw_call *call, struct sw_activation_request request)
{
    struct waiting *w = sw_calloc(1, sizeof(*w));

    sw_result_close(&call->result);
    w->call = call;
    w->is_trial = request.tried_folder != NULL;
    w->last_review = sw_call_engine(call)->reviews->last_number;
    ev_timer_init(&w->timeout, on_timeout, WAIT_SECONDS, 0.);
    ev_timer_start(call->api->loop, &w->timeout);
    request.language = call->language;
    request.done = on_decided;
    request.ctx = w;
    call->api->reload(call->api->ctx, &request);
    return SW_STATUS_PENDING;
}

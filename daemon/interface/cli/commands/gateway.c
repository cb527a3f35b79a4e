/* gateway.c - the command `gateway test`, which sends a message without the daemon. */
#include "interface/api/nouns/gateway.h"
#include "core/model/cloudevent.h"
#include "gateway_internal.h"
#include "interface/api/ids.h"
#include "office/report/local_time.h"
#include "service/config/config.h"
#include "service/delivery/sender.h"
#include <ev.h>
#include <time.h>

enum { PHONE_DIGITS = 11, RESPONSE_SHOWN = 200 };

struct trial {
    struct sw_call *call;
    const struct sw_gateway *gateway;
    bool is_done;
};

struct sw_gateways *sw_call_load_gateways(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    struct sw_diag diag = {0};
    struct sw_gateways *all;

    if (config == NULL)
        return NULL;
    all = sw_gateways_load(config->gateways, config->profiles, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    if (all != NULL)
        sw_gateways_set_base_url(all, config->pages.address);
    return all;
}

/* Returns the body of the test message: the text for SMS, and a CloudEvent for a webhook. */
static struct sw_str test_body(struct sw_call *call, const struct sw_gateway *gateway,
                               struct sw_str id, sw_time now)
{
    char when[SW_RFC3339_SIZE];
    struct sw_str text = sw_arena_printf(&call->arena, "这是守望的测试短信，收到请忽略。%s",
                                         sw_local_time(now, when));
    struct sw_buf body = {0};
    struct sw_jw w = {.out = &body};

    text = sw_gateway_sample(gateway, text, &call->arena);
    if (sw_gateway_is_sms(gateway))
        return text;
    sw_cloudevent_begin(&w, id, SW_STR("shouwang"), SW_STR("test"), sw_gateway_name(gateway));
    sw_cloudevent_time(&w, "time", now, sw_local_utc_offset(now));
    sw_cloudevent_data(&w);
    sw_jw_member(&w, "text", text);
    sw_cloudevent_end(&w);
    return sw_buf_move(&body, &call->arena);
}

#define TESTED(FIELD, FIELD_IF)                                                                    \
    FIELD("is_accepted", BOOLEAN, outcome->answer == SW_ANSWER_ACCEPTED, NULL)

static void on_test_done(void *ctx, const struct sw_outcome *outcome)
{
    static const char *const meanings[] = {
        [SW_ANSWER_ACCEPTED] = N_("accepted: it is on its way"),
        [SW_ANSWER_RETRY] = N_("not now: an alert would be sent again later"),
        [SW_ANSWER_RECIPIENT_LIMITED] =
            N_("too much for this phone: its alerts would wait a while"),
        [SW_ANSWER_RATE_LIMITED] = N_("too fast: alerts would wait a while"),
        [SW_ANSWER_UNFIT] = N_("not by this gateway: it cannot carry this message"),
        [SW_ANSWER_PERMANENT] = N_("refused: an alert would not be sent again"),
        [SW_ANSWER_DISABLED] =
            N_("out of order: look at user, password and address; all alerts would wait"),
    };
    struct trial *trial = ctx;
    struct sw_call *call = trial->call;
    struct sw_str response = sw_str_trim(
        sw_safe_text(trial->gateway, &call->arena, outcome->response_body, RESPONSE_SHOWN));

    fprintf(call->text, "%.*s%s%.*s\n%s\n", SW_STR_ARG(outcome->detail), response.n > 0 ? ": " : "",
            SW_STR_ARG(response), _(meanings[outcome->answer]));
    SW_PUT_FIELDS(sw_call_result(call), TESTED);
    call->exit_code = outcome->answer != SW_ANSWER_ACCEPTED;
    trial->is_done = true;
}

static void send_test(struct trial *trial, const struct sw_gateways *all, struct sw_str phone)
{
    struct sw_call *call = trial->call;
    sw_time now = (sw_time)time(NULL) * SW_SECOND;
    const struct sw_str id =
        sw_arena_printf(&call->arena, "test-%lld", (long long)(now / SW_SECOND));
    const struct sw_message_row *message =
        &(struct sw_message_row){.id = id,
                                 .kind = SW_STR("test"),
                                 .gateway = sw_gateway_name(trial->gateway),
                                 .to = sw_gateway_is_sms(trial->gateway) ? phone : SW_STR(""),
                                 .body = test_body(call, trial->gateway, id, now),
                                 .created = now,
                                 .expires = now + SW_SECOND};
    struct ev_loop *loop = ev_loop_new(EVFLAG_AUTO);
    struct sw_http *http = sw_http_new(loop, call->config->ca_file);
    struct sw_sender *sender = sw_sender_new(loop, http, NULL, NULL);

    sw_sender_use(sender, all);
    sw_sender_send(sender, trial->gateway, &message, 1, on_test_done, trial);
    while (!trial->is_done)
        ev_run(loop, EVRUN_ONCE);
    sw_sender_free(sender);
    sw_http_free(http);
    ev_loop_destroy(loop);
}

static enum sw_status gateway_test(struct sw_call *call)
{
    struct sw_str phone = sw_str(sw_call_phone(call, sw_arg(call, "phone").p));
    struct sw_gateways *all = sw_call_load_gateways(call);
    struct trial trial = {.call = call, .gateway = all == NULL ? NULL : sw_call_gateway(call, all)};
    enum sw_status status = SW_STATUS_OK;

    if (trial.gateway == NULL)
        status = SW_STATUS_NOT_FOUND;
    else if (sw_gateway_is_sms(trial.gateway) &&
             (phone.n != PHONE_DIGITS || strspn(phone.p, "0123456789") != PHONE_DIGITS))
        status = sw_call_fail(call, SW_STATUS_INVALID,
                              _("to which phone? give an 11-digit number after the gateway"));
    else
        send_test(&trial, all, phone);
    sw_gateways_free(all);
    return status;
}

const struct sw_operation cli_gateway_commands[] = {
    {
        .name = "gateway test",
        .summary = N_("Send a test message now and show the gateway's response"),
        .details = N_("The request is built like that of an alert, but bypasses the daemon and its "
                      "outbox. Exits with 1 unless the gateway accepts the message."),
        .args = SW_ARGS(SW_ARG_GATEWAY, {"phone", "PHONE", N_("the recipient, for an SMS gateway"),
                                         .is_positional = true}),
        .example = "sms 13800138000",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = gateway_test,
        .result = SW_RESULT(TESTED),
    },
    {0},
};

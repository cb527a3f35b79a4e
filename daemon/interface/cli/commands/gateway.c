/* gateway.c - the commands `gateway test`, which sends a message without the daemon, and `gateway
 * templates`. */
#include "interface/api/nouns/gateway.h"
#include "base/form.h"
#include "core/model/cloudevent.h"
#include "core/rules/term.h"
#include "core/rules/texts.h"
#include "interface/api/ids.h"
#include "office/report/local_time.h"
#include "rules_internal.h"
#include "service/config/config.h"
#include "service/delivery/gateway.h"
#include "service/delivery/sender.h"
#include <ev.h>
#include <time.h>

enum { PHONE_DIGITS = 11, RESPONSE_SHOWN = 200 };

struct trial {
    struct sw_call *call;
    const struct sw_gateway *gateway;
    bool is_done;
};

/* Loads the gateways from the configuration file and prints their diagnostics to stderr. Returns
 * NULL if they cannot be used. The caller frees them with sw_gateways_free(). */
static struct sw_gateways *load_gateways(struct sw_call *call)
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

    if (sw_gateway_is_sms(gateway))
        return text;
    sw_cloudevent_begin(
        &w, id, SW_STR("shouwang/test"), SW_STR("test"),
        sw_arena_printf(&call->arena, "gateway/%.*s", SW_STR_ARG(sw_gateway_name(gateway))));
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
    const struct sw_message_row *message = &(struct sw_message_row){
        .id = id,
        .kind = SW_STR("test"),
        .gateway = sw_gateway_name(trial->gateway),
        .to = sw_gateway_is_sms(trial->gateway) ? phone : SW_STR(""),
        .body = test_body(call, trial->gateway, id, now),
        /* A provider of templates can send no other text than an approved one. */
        .form = sw_arena_printf(&call->arena, "login%ccode=000000", SW_FIELD_MARK),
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
    struct sw_gateways *all = load_gateways(call);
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

/* ---- gateway templates -------------------------------------------------------------------- */

/* Returns how the provider's console writes a variable, such as "${NAME}" or "{NUMBER}", or NULL
 * after failing the call. */
static const char *load_spelling(struct sw_call *call, const char *folder)
{
    const struct sw_str name = sw_arg(call, "profile");
    const char *path = sw_arena_printf(&call->arena, "%s/%s.yaml", folder, name.p).p;
    struct sw_diag unreported = {0};
    const struct sw_yaml *root = sw_yaml_load(&call->arena, path, &unreported);
    const struct sw_yaml *spelling =
        sw_yaml_get(sw_yaml_get(sw_yaml_get(root, "limits"), "template_var"), "spelling");

    sw_diag_free(&unreported);
    if (spelling == NULL)
        sw_call_fail(call, SW_STATUS_NOT_FOUND,
                     _("%s is no profile of a provider that takes templates; try aliyun, tencent, "
                       "huawei, baidu or cloudmas"),
                     name.p);
    return spelling == NULL ? NULL : spelling->text.p;
}

/* Returns a wording with its fields in the provider's spelling. */
static struct sw_str for_console(struct sw_call *call, const struct sw_ruleset *rs,
                                 struct sw_str wording, const char *spelling)
{
    struct sw_buf out = {0};
    struct sw_str fixed, field;

    for (unsigned number = 1; sw_wording_next(&wording, &fixed, &field); number++) {
        sw_buf_str(&out, fixed);
        for (struct sw_str rest = sw_str(spelling); rest.n > 0;) {
            if (sw_str_drop_front(&rest, "NAME")) {
                sw_buf_str(&out, field);
            } else if (sw_str_drop_front(&rest, "NUMBER")) {
                sw_buf_printf(&out, "%u", number);
            } else {
                sw_buf_char(&out, rest.p[0]);
                rest = sw_str_sub(rest, 1, rest.n);
            }
        }
    }
    sw_buf_str(&out, fixed);
    sw_reword(rs, &out, 0);
    return sw_buf_move(&out, &call->arena);
}

static enum sw_status gateway_templates(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    const char *spelling = config == NULL ? NULL : load_spelling(call, config->profiles);
    const struct sw_ruleset *rs = spelling == NULL ? NULL : sw_call_compile(call, NULL);
    struct sw_message_text t;

    if (rs == NULL)
        return call->status == SW_STATUS_OK ? SW_STATUS_INVALID : call->status;
    for (size_t i = 0; sw_message_text_at(rs, i, &t); i++) {
        struct sw_buf sample = {0};

        sw_message_text_sample(rs, t.name, t.text, false, &sample);
        if (t.needs_approval)
            fprintf(call->text, "%s  %.*s\n    %s\n    %s %s\n", t.name, SW_STR_ARG(t.title),
                    for_console(call, rs, t.text, spelling).p, _("for example:"), sample.p);
        sw_buf_free(&sample);
    }
    sw_call_note(call, _("Once they are approved, give the gateway their ids, as in `templates: "
                         "{introduction: ID, visit1: ID, …}`, and run `shouwang config check`."));
    return SW_STATUS_OK;
}

const struct sw_operation cli_gateway_commands[] = {
    {
        .name = "gateway templates",
        .summary = N_("Print the SMS templates, ready for a provider's console"),
        .details = N_("Aliyun, Tencent, Huawei and others send only templates that they have "
                      "approved. Register each one as printed; no provider has reviewed them."),
        .args = SW_ARGS({"profile", "PROFILE", N_("the provider's profile, such as aliyun"),
                         .is_required = true, .is_positional = true}),
        .example = "aliyun",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = gateway_templates,
    },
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

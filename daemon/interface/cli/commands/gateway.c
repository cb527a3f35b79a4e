/* gateway.c - the commands `gateway test`, which sends a message itself and asks the daemon what
 * came back, and `gateway templates`. */
#include "service/delivery/gateway.h"
#include "api/ids.h"
#include "api/output/local_time.h"
#include "base/os/clock.h"
#include "base/text/message_form.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "core/model/events/cloudevent.h"
#include "core/rules/messages/texts.h"
#include "core/rules/term.h"
#include "office/messages/messages.h"
#include "rules_internal.h"
#include "service/config/config.h"
#include "service/delivery/sender.h"
#include <ev.h>

enum { PHONE_DIGITS = 11, RESPONSE_SHOWN = 200, WAIT_SECONDS = 180 };

struct trial {
    struct sw_call *call;
    const struct sw_gateway *gateway;
    struct sw_str phone, code, id;
    struct sw_str ref; /* what the gateway's delivery reports call the message */
    bool is_done, is_accepted, is_delivered, is_answered;
};

static bool is_call(const struct trial *trial)
{
    return sw_gateway_kind(trial->gateway) == SW_GATEWAY_VOICE;
}

static bool needs_phone(const struct trial *trial)
{
    return sw_gateway_kind(trial->gateway) != SW_GATEWAY_WEBHOOK;
}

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

/* Returns the body of the test message: a CloudEvent for a webhook, and for SMS a text that needs
 * two parts, as an alert does. */
static struct sw_str test_body(const struct trial *trial, sw_time now)
{
    struct sw_call *call = trial->call;
    char when[SW_RFC3339_SIZE];
    struct sw_str text =
        sw_arena_printf(&call->arena, "这是守望的测试短信，发于%s。", sw_local_time(now, when));
    struct sw_buf body = {0};
    struct sw_jw w = {.out = &body};

    if (is_call(trial))
        return SW_STR("这是守望的测试电话。听到了请按1。");
    if (sw_gateway_is_sms(trial->gateway))
        return sw_arena_printf(
            &call->arena,
            "%s它和预警一样长，要分两段发送，手机上应当显示为完整的一条。请回复：测试%s", text.p,
            trial->code.p);
    sw_cloudevent_begin(
        &w, trial->id, SW_STR("shouwang/test"), SW_STR("test"),
        sw_arena_printf(&call->arena, "gateway/%.*s", SW_STR_ARG(sw_gateway_name(trial->gateway))));
    sw_cloudevent_time(&w, "time", now, sw_local_utc_offset(now));
    sw_cloudevent_data(&w);
    sw_jw_member(&w, "text", text);
    sw_cloudevent_end(&w);
    return sw_buf_move(&body, &call->arena);
}

/* Returns the form of the test message. A provider of templates can send or speak no other text
 * than an approved one. */
static struct sw_str test_form(const struct trial *trial)
{
    struct sw_arena *arena = &trial->call->arena;

    if (is_call(trial))
        return sw_arena_printf(arena, SW_CALL "%cplace=测试村%cname=测试户%ccount=1", SW_FIELD_MARK,
                               SW_FIELD_MARK, SW_FIELD_MARK);
    return sw_arena_printf(arena, "login%ccode=%s", SW_FIELD_MARK, trial->code.p);
}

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
        [SW_ANSWER_DISABLED] = N_("out of order: look at user, password, address, balance and "
                                  "daily cap; all alerts would wait"),
    };
    struct trial *trial = ctx;
    struct sw_call *call = trial->call;
    struct sw_str response = sw_str_trim(
        sw_safe_text(trial->gateway, &call->arena, outcome->response_body, RESPONSE_SHOWN));

    fprintf(call->text, _("sending          %s (%.*s%s%.*s)\n"),
            is_call(trial) && outcome->answer != SW_ANSWER_ACCEPTED
                ? _("not accepted: a text would go in place of the call")
                : _(meanings[outcome->answer]),
            SW_STR_ARG(outcome->detail), response.n > 0 ? ": " : "", SW_STR_ARG(response));
    trial->ref = outcome->ref.n > 0 ? sw_arena_str(&call->arena, outcome->ref) : trial->id;
    trial->is_accepted = outcome->answer == SW_ANSWER_ACCEPTED;
    trial->is_done = true;
}

static void send_test(struct trial *trial, const struct sw_gateways *all, struct sw_str form)
{
    struct sw_call *call = trial->call;
    const sw_time now = sw_realtime() / SW_SECOND * SW_SECOND;
    const struct sw_message_row *message =
        &(struct sw_message_row){.id = trial->id,
                                 .kind = sw_str(is_call(trial) ? SW_CALL : "test"),
                                 .gateway = sw_gateway_name(trial->gateway),
                                 .to = needs_phone(trial) ? trial->phone : SW_STR(""),
                                 .body = test_body(trial, now),
                                 .form = form,
                                 .created = now,
                                 .expires = now + SW_SECOND};
    struct ev_loop *loop = ev_loop_new(EVFLAG_AUTO);
    struct sw_http *http = sw_http_new(loop, call->config->ca_file);
    struct sw_sender *sender = sw_sender_new(loop, http, NULL, NULL);

    sw_sender_use(sender, all);
    trial->is_done = false;
    sw_sender_send(sender, trial->gateway, &message, 1, on_test_done, trial);
    while (!trial->is_done)
        ev_run(loop, EVRUN_ONCE);
    sw_sender_free(sender);
    sw_http_free(http);
    ev_loop_destroy(loop);
}

/* Sends a template with a variable of the greatest length, which a login code does not show to be
 * allowed. It has an id of its own, so that its report is not taken for the test's. */
static bool try_long_variable(struct trial trial, const struct sw_gateways *all)
{
    struct sw_call *call = trial.call;

    if (!sw_gateway_is_sms(trial.gateway) || !sw_gateway_needs_templates(trial.gateway) ||
        sw_gateway_template_id(trial.gateway, SW_STR("alive")).n == 0)
        return true;
    trial.id = sw_arena_printf(&call->arena, "%s-20", trial.id.p);
    send_test(&trial, all,
              sw_arena_printf(&call->arena,
                              "alive%ctrouble=这是一条测试短信看变量能不能放下二十个字%ccount=0",
                              SW_FIELD_MARK, SW_FIELD_MARK));
    if (!trial.is_accepted)
        fprintf(call->text, _("                 the second text, with a variable of 20 characters, "
                              "FAILED: have the provider raise its limits\n"));
    return trial.is_accepted;
}

/* Gives the gateway the daemon's secret for callbacks, which a request may have to carry. Returns
 * false if the daemon does not answer, or has no such gateway. */
static bool adopt_path_token(const struct trial *trial, struct sw_gateways *all)
{
    struct sw_json *result;
    struct sw_err err;

    if (sw_call_daemon(trial->call, "gateway setup", NULL, &result, &err) != SW_STATUS_OK)
        return false;
    for (const struct sw_json *g = sw_json_first(result, "items"); g != NULL; g = g->next) {
        if (sw_str_eq(sw_json_text(g, "name"), sw_gateway_name(trial->gateway))) {
            sw_gateways_set_path_token(all, trial->gateway, sw_json_text(g, "path_token"));
            return true;
        }
    }
    return false;
}

/* Returns the result of `gateway heard`, or NULL while the daemon does not answer. */
static const struct sw_json *heard(struct sw_call *call, struct sw_str id)
{
    const struct sw_json *args =
        sw_call_parse(call, sw_arena_printf(&call->arena, "{\"id\":\"%s\"}", id.p));
    struct sw_json *result;
    struct sw_err err;

    return sw_call_daemon(call, "gateway heard", args, &result, &err) == SW_STATUS_OK ? result
                                                                                      : NULL;
}

/* Prints the final delivery report and returns true, if it has come. */
static bool print_report(struct trial *trial)
{
    const struct sw_json *ours = heard(trial->call, trial->id);
    const struct sw_json *report = sw_json_text(sw_json_get(ours, "status"), "name").n > 0
                                       ? ours
                                       : heard(trial->call, trial->ref);
    const struct sw_str status = sw_json_text(sw_json_get(report, "status"), "name");
    const bool has_failed = sw_str_is(status, "failed") || sw_str_is(status, "limited");

    trial->is_delivered = sw_str_is(status, "delivered") || sw_str_is(status, "read");
    if (trial->is_delivered)
        fprintf(trial->call->text, _("delivery report  delivered\n"));
    else if (has_failed)
        fprintf(trial->call->text, _("delivery report  NOT DELIVERED: %.*s\n"),
                SW_STR_ARG(sw_json_text(report, "detail")));
    return trial->is_delivered || has_failed;
}

/* Prints the sender of the reply and returns true, if it has come. */
static bool print_reply(struct trial *trial)
{
    const struct sw_str from = sw_arena_str(
        &trial->call->arena, sw_json_text(heard(trial->call, trial->id), "reply_from"));

    trial->is_answered = sw_str_eq(from, trial->phone);
    if (trial->is_answered)
        fprintf(trial->call->text, _("reply            received from %s\n"), from.p);
    else if (from.n > 0)
        fprintf(trial->call->text,
                _("reply            FROM ANOTHER NUMBER, %s; a cadre would not be recognised\n"),
                from.p);
    return from.n > 0;
}

/* Waits for those of the delivery report and the reply that the gateway can pass on, and prints
 * each step. Returns true if they all succeed. */
static bool await_return(struct trial *trial, int64_t seconds)
{
    FILE *out = trial->call->text;
    const bool has_reports = sw_gateway_reports_unasked(trial->gateway);
    const bool has_replies = sw_gateway_has_replies(trial->gateway);
    const sw_time start = sw_monotonic();
    bool awaits_report = has_reports, awaits_reply = has_replies;

    if (!has_reports)
        fprintf(out, _("delivery report  cannot be tested with this gateway\n"));
    if (has_replies)
        fprintf(out, _("                 now reply TEST %s from that phone\n"), trial->code.p);
    else
        fprintf(out, _("reply            this gateway passes on none\n"));
    while ((awaits_report || awaits_reply) && (sw_monotonic() - start) / SW_SECOND < seconds) {
        fflush(out);
        ev_sleep(0.2);
        awaits_report = awaits_report && !print_report(trial);
        if (has_reports && !awaits_report && !trial->is_delivered)
            return false;
        awaits_reply = awaits_reply && !print_reply(trial);
    }
    if (awaits_report)
        fprintf(out,
                _("delivery report  NONE that is final: check the gateway's line, `our_base` and "
                  "the daemon's log; later, run shouwang gateway heard %s\n"),
                trial->ref.p);
    if (awaits_reply)
        fprintf(out,
                _("reply            NONE: check that the gateway has the address from `shouwang "
                  "gateway setup`; later, run shouwang gateway heard %s\n"),
                trial->id.p);
    return has_reports == trial->is_delivered && has_replies == trial->is_answered;
}

/* Reads what is known of the call. Prints its result and returns true, if it was not picked up. */
static bool is_call_missed(struct trial *trial)
{
    const struct sw_json *report = heard(trial->call, trial->ref);
    const struct sw_str name = sw_json_text(sw_json_get(report, "status"), "name");
    const enum sw_delivery_status status = sw_delivery_status_parse(name);

    trial->is_answered = status == SW_DELIVERY_ACKNOWLEDGED;
    trial->is_delivered |= trial->is_answered || status == SW_DELIVERY_DELIVERED;
    if (status != SW_DELIVERY_BUSY && status != SW_DELIVERY_UNANSWERED &&
        status != SW_DELIVERY_FAILED)
        return false;
    fprintf(trial->call->text, _("call             NOT PICKED UP: %.*s %.*s\n"), SW_STR_ARG(name),
            SW_STR_ARG(sw_json_text(report, "detail")));
    return true;
}

/* Waits for the result of the call and for its key, and prints each step. Returns true if all
 * succeed that the gateway can report. */
static bool await_key(struct trial *trial, int64_t seconds)
{
    FILE *out = trial->call->text;
    const bool has_keys = sw_gateway_has_keys(trial->gateway);
    const bool *is_over = has_keys ? &trial->is_answered : &trial->is_delivered;
    const sw_time start = sw_monotonic();

    if (!sw_gateway_reports_unasked(trial->gateway)) {
        fprintf(out, _("delivery report  cannot be tested with this gateway\n"));
        return true;
    }
    fprintf(out, "%s", _("                 now pick up that phone, and press 1\n"));
    while (!*is_over && (sw_monotonic() - start) / SW_SECOND < seconds) {
        fflush(out);
        ev_sleep(0.2);
        if (is_call_missed(trial))
            return false;
    }
    if (!trial->is_delivered) {
        fprintf(
            out,
            _("call             NO RESULT: check that the gateway has the address from `shouwang "
              "gateway setup`; later, run shouwang gateway heard %s\n"),
            trial->ref.p);
        return false;
    }
    fprintf(out, _("call             picked up\nkey              %s\n"),
            trial->is_answered ? _("received")
            : has_keys         ? _("NONE: a cadre could not acknowledge in the call")
                               : _("this gateway reports none"));
    return *is_over;
}

#define TESTED(FIELD, FIELD_IF)                                                                    \
    FIELD("is_accepted", BOOLEAN, trial->is_accepted, NULL)                                        \
    FIELD("is_delivered", BOOLEAN, trial->is_delivered, NULL)                                      \
    FIELD("is_answered", BOOLEAN, trial->is_answered, NULL)

static void run_test(struct trial *trial, struct sw_gateways *all)
{
    struct sw_call *call = trial->call;
    const int64_t seconds = needs_phone(trial) ? sw_arg_number(call, "wait", WAIT_SECONDS) : 0;
    const bool is_loaded = adopt_path_token(trial, all);

    /* The code differs each time, so that no earlier test's reply counts. */
    trial->code = sw_arena_printf(&call->arena, "%06d", (int)(sw_monotonic() % 1000000));
    trial->id = sw_arena_printf(&call->arena, SW_TEST_PREFIX "%s", trial->code.p);
    send_test(trial, all, test_form(trial));
    trial->is_accepted = trial->is_accepted && try_long_variable(*trial, all);
    if (trial->is_accepted && seconds > 0 && !is_loaded)
        fprintf(call->text, _("delivery report  CANNOT COME: start the daemon, or run `shouwang "
                              "rules reload` if it lacks this gateway\n"));
    call->exit_code = !trial->is_accepted ||
                      (seconds > 0 &&
                       !(is_loaded && (is_call(trial) ? await_key : await_return)(trial, seconds)));
    SW_PUT_FIELDS(sw_call_result(call), TESTED);
}

static enum sw_status gateway_test(struct sw_call *call)
{
    struct sw_str phone = sw_str(sw_call_phone(call, sw_arg(call, "phone").p));
    struct sw_gateways *all = load_gateways(call);
    struct trial trial = {call, all == NULL ? NULL : sw_call_gateway(call, all), .phone = phone};
    enum sw_status status = SW_STATUS_OK;

    if (trial.gateway == NULL)
        status = SW_STATUS_NOT_FOUND;
    else if (needs_phone(&trial) &&
             (phone.n != PHONE_DIGITS || strspn(phone.p, "0123456789") != PHONE_DIGITS))
        status = sw_call_fail(call, SW_STATUS_INVALID,
                              _("to which phone? give an 11-digit number after the gateway"));
    else
        run_test(&trial, all);
    sw_gateways_free(all);
    return status;
}

/* ---- gateway templates -------------------------------------------------------------------- */

/* Returns how the provider's console writes a variable, such as "${NAME}" or "{NUMBER}", or NULL
 * after failing the call. Sets *is_voice if the profile places calls, and *takes_sentences if its
 * provider gets whole texts and matches them to the templates. */
static const char *load_spelling(struct sw_call *call, const char *folder, bool *is_voice,
                                 bool *takes_sentences)
{
    const struct sw_str name = sw_arg(call, "profile");
    const char *path = sw_arena_printf(&call->arena, "%s/%s.yaml", folder, name.p).p;
    struct sw_diag unreported = {0};
    const struct sw_yaml *root = sw_yaml_load(&call->arena, path, &unreported);
    const struct sw_yaml *spelling =
        sw_yaml_get(sw_yaml_get(sw_yaml_get(root, "limits"), "template_var"), "spelling");
    const struct sw_yaml *kind = sw_yaml_get(root, "kind");

    sw_diag_free(&unreported);
    *takes_sentences = sw_yaml_get(sw_yaml_get(root, "input"), "template_id") == NULL;
    *is_voice = kind != NULL && sw_str_is(kind->text, "voice");
    if (spelling == NULL)
        sw_call_fail(call, SW_STATUS_NOT_FOUND,
                     _("%s is no profile of a provider that takes templates; try aliyun, tencent, "
                       "huawei, baidu, yunpian or cloudmas"),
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

/* Prints what each variable of a template holds, since a provider's console asks for its type. */
static void print_variables(struct sw_call *call, const char *template)
{
    const char *field, *label;

    for (size_t i = 0; (field = sw_message_placeholder_at(template, i, &label)) != NULL; i++)
        fprintf(call->text, "    %zu %s（%s）: %s\n", i + 1, field, label,
                strcmp(field, "code") == 0 ? _("digits") : _("text of up to 20 characters"));
}

static enum sw_status gateway_templates(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    bool is_voice = false, takes_sentences = false;
    const char *spelling =
        config == NULL ? NULL : load_spelling(call, config->profiles, &is_voice, &takes_sentences);
    const struct sw_ruleset *rs = spelling == NULL ? NULL : sw_call_compile(call, NULL);
    struct sw_message_text t;

    if (rs == NULL)
        return call->status == SW_STATUS_OK ? SW_STATUS_INVALID : call->status;
    for (size_t i = 0; sw_message_text_at(rs, i, &t); i++) {
        struct sw_buf sample = {0}, separated = {0};

        if (!takes_sentences && t.needs_approval) {
            sw_wording_separate(t.text, &separated);
            t.text = sw_buf_move(&separated, &call->arena);
        }
        sw_message_text_sample(rs, t.name, t.text, false, &sample);
        if (is_voice ? t.is_spoken : t.needs_approval)
            fprintf(call->text, "%s  %.*s\n    %s\n    %s %s\n", t.name, SW_STR_ARG(t.title),
                    for_console(call, rs, t.text, spelling).p, _("for example:"), sample.p);
        if (!is_voice && !takes_sentences && t.needs_approval && t.carrier != NULL)
            fprintf(call->text, "    %s %s\n", _("sent until this one is approved:"), t.carrier);
        if (!is_voice && t.needs_approval)
            print_variables(call, t.name);
        sw_buf_free(&sample);
    }
    if (is_voice)
        sw_call_note(call,
                     _("Once it is approved, give the gateway its id: `templates: {call: ID}`."));
    else if (!takes_sentences)
        sw_call_note(call,
                     _("Once they are approved, give the gateway their ids, as in `templates: "
                       "{introduction: ID, visit1: ID, …}`, and run `shouwang config check`."));
    return SW_STATUS_OK;
}

const struct sw_operation cli_gateway_commands[] = {
    {
        .name = "gateway templates",
        .is_common = true,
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
        .is_common = true,
        .summary = N_("Send a test message, and wait for its report and a reply"),
        .details = N_("The request is built like that of an alert, but bypasses the outbox. For an "
                      "SMS, the daemon must run to receive the delivery report and your reply. "
                      "Exits with 1 if a step fails."),
        .args = SW_ARGS(SW_ARG_GATEWAY,
                        {"phone", "PHONE", N_("the recipient, for an SMS or voice gateway"),
                         .is_positional = true},
                        {"wait", "SECONDS", N_("how long to wait (default 180); 0 only sends"),
                         .type = SW_ARG_NUMBER}),
        .example = "sms 13800138000 --wait 0",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = gateway_test,
        .result = SW_RESULT(TESTED),
    },
    {0},
};

/* message.c - shows messages as their recipients see them, and what they cost. Each request
 * is built as for sending, with the gateways as they are configured now, but is not sent. */
#include "gateway_internal.h"
#include "interface/api/ids.h"
#include "service/store/query.h"
#include <math.h>
#include <stdlib.h>

struct rendering {
    struct sw_call *call;
    struct sw_gateways *gateways;
    /* If not NULL, this gateway is used instead of a message's own, provided that both are of the
     * same kind (SMS or webhook). */
    const struct sw_gateway *substitute;
    SW_ROWS(struct sw_str) ids;
    size_t segments;
    double yuan;
    uint32_t count;
};

#define RENDERED(FIELD, FIELD_IF)                                                                  \
    FIELD("id", TEXT, m->id, "消息", "MESSAGE")                                                    \
    FIELD("gateway", TEXT, gw == NULL ? m->gateway : sw_gateway_name(gw), "网关", "GATEWAY")       \
    FIELD_IF(m->number > 0 && m->to.n > 0, "phone", PHONE, m->to, "收件人", "TO", .is_rare = true) \
    FIELD_IF(shown.template_id.n > 0, "template_id", TEXT, shown.template_id, "模板", "TEMPLATE",  \
             .is_rare = true)                                                                      \
    FIELD("segment_count", INTEGER, shown.segments, "条数", "SEGMENTS")                            \
    FIELD_IF(shown.yuan > 0, "price", NUMBER, round(shown.yuan * 1000) / 1000, "元", "YUAN",       \
             "In yuan, to a tenth of a fen.", .is_rare = true)                                     \
    FIELD_IF(err.code != SW_OK, "refusal", TEXT, sw_str(err.text), "发不了", "CANNOT BE SENT",     \
             .is_rare = true)                                                                      \
    FIELD_IF(shown.link.n > 0, "link", TEXT, shown.link, "链接", "LINK", .is_rare = true)          \
    FIELD("text", TEXT, shown.text, "内容", "TEXT")

static void render(struct rendering *r, const struct sw_message_row *m)
{
    const struct sw_gateway *gw = sw_gateway_find(r->gateways, m->gateway);
    struct sw_arena *arena = &r->call->arena;
    struct sw_rendered shown = {.text = m->body};
    struct sw_http_request request;
    struct sw_err err = {0};

    if (r->substitute != NULL && sw_gateway_is_sms(r->substitute) == (m->to.n > 0))
        gw = r->substitute;
    if (gw == NULL)
        sw_fail(&err, SW_ENOTFOUND, _("no gateway %.*s is configured"), SW_STR_ARG(m->gateway));
    else
        sw_gateway_request(gw, &(struct sw_attempt){&m, .n = 1}, arena, &request, &shown, &err);
    r->call->exit_code |= err.code != SW_OK;
    r->segments += shown.segments;
    r->yuan += shown.yuan;
    r->count++;
    SW_CALL_ITEM(r->call, SW_SORT_KEY(r->count), RENDERED);
}

/* Collects the id of the message that a step records. A case's messages are found through its
 * steps, because a message about several cases is stored under only one of them. */
static void on_step(void *ctx, const struct sw_step_row *step)
{
    struct rendering *r = ctx;
    const struct sw_json *data =
        sw_str_is(step->kind, "message") ? sw_call_parse(r->call, step->data) : NULL;

    if (data != NULL)
        *SW_ADD(r->ids) = sw_json_text(data, "message");
}

static void on_message(void *ctx, const struct sw_queue_row *row)
{
    struct rendering *r = ctx;
    const struct sw_directory *d = sw_call_directory(r->call);
    struct sw_message_row m = row->out.message;

    if (d != NULL)
        m = sw_message_reveal(d, &m, &r->call->arena);
    render(r, &m);
}

static enum sw_status render_case(struct rendering *r, int64_t number)
{
    struct sw_query *query = sw_call_database(r->call);
    struct sw_err err;
    enum sw_code rc;

    if (query == NULL)
        return SW_STATUS_FAILED;
    rc = sw_query_steps(query, number, on_step, r, &err);
    for (uint32_t i = 0; i < r->ids.n && (rc == SW_OK || rc == SW_ENOTFOUND); i++)
        rc = sw_query_message(query, r->ids.at[i], on_message, r, &err);
    free(r->ids.at);
    /* A message that is not found is skipped, because old messages are purged. */
    if (rc != SW_OK && rc != SW_ENOTFOUND)
        return sw_call_error(r->call, &err);
    if (r->count == 0)
        return sw_call_fail(r->call, SW_STATUS_NOT_FOUND,
                            _("there is no message of case %lld; `shouwang why` shows the reason"),
                            (long long)number);
    return SW_STATUS_OK;
}

static enum sw_status message_render(struct sw_call *call)
{
    struct sw_str gateway = sw_arg(call, "gateway");
    const char *typed = sw_arg(call, "case").p;
    struct rendering r = {.call = call};
    enum sw_status status;
    int64_t number = 0;

    if (!sw_str_int(sw_str(sw_call_id(call, "case", typed)), &number) || number < 1)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("%s: expected %s, not \"%s\""), "CASE",
                            _("a whole number"), typed);
    r.gateways = sw_call_load_gateways(call);
    if (r.gateways == NULL)
        return SW_STATUS_FAILED;
    r.substitute = sw_gateway_find(r.gateways, gateway);
    if (gateway.n > 0 && r.substitute == NULL)
        status = sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no gateway %.*s is configured"),
                              SW_STR_ARG(gateway));
    else
        status = render_case(&r, number);
    if (r.yuan > 0)
        sw_call_note(call, _("in all %zu short messages, %.3f yuan"), r.segments, r.yuan);
    else
        sw_call_note(call, _("in all %zu short messages; for their cost give the gateway a price"),
                     r.segments);
    sw_gateways_free(r.gateways);
    return status;
}

const struct sw_operation cli_message_commands[] = {
    {
        .name = "message render",
        .summary = N_("Show messages as recipients see them, with template and cost"),
        .details = N_("Uses the gateways as they are configured now, and sends nothing. Exits with "
                      "1 if a message cannot be sent."),
        .args = SW_ARGS(
            {"case", "CASE", N_("the case's number"), .is_required = true, .is_positional = true},
            {"gateway", "GATEWAY", N_("use this gateway instead of each message's own"),
             .kind = "gateway"}),
        .example = "100",
        .place = SW_RUNS_LOCALLY,
        .handler = message_render,
        .item = SW_RESULT(RENDERED),
    },
    {0},
};

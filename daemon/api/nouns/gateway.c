/* gateway.c - operations on gateways, the SMS services and webhooks that carry messages. */
#include "alerting.h"
#include <shouwang/report/local_time.h>
#include <stdlib.h>

/* ---- the list ----------------------------------------------------------------------------- */

void sw_gateway_format_state(const struct sw_json *row, struct sw_buf *out)
{
    char since[32];
    sw_time at;

    if (!sw_json_is_true(row, "configured"))
        sw_buf_cstr(out, _("(not configured)"));
    else if (sw_rfc3339_parse(sw_json_text(row, "paused_since"), &at))
        sw_buf_printf(out, _("PAUSED since %s: shouwang gateway resume"), sw_local_time(at, since));
    else if (sw_rfc3339_parse(sw_json_text(row, "down_since"), &at))
        sw_buf_printf(out, _("TAKES NO MESSAGES since %s: %.*s"), sw_local_time(at, since),
                      SW_STR_ARG(sw_json_text(row, "why")));
    else
        sw_buf_cstr(out, _("works"));
}

/* The columns of `gateway list`. P50 and P99 are percentiles of the time from an event's arrival
 * until the gateway accepts the message. */
const struct sw_column sw_gateway_columns[SW_GATEWAY_COLUMNS] = {
    {.key = "name", "网关", "GATEWAY"},
    {.key = "waiting", "待发送", "WAITING", SW_FORMAT_NUMBER, .none = "-"},
    {.key = "accepted", "已接受", "ACCEPTED", SW_FORMAT_NUMBER, .none = "-"},
    {.key = "retried", "重试", "RETRIED", SW_FORMAT_NUMBER, .none = "-"},
    {.key = "rejected", "被拒绝", "REJECTED", SW_FORMAT_NUMBER, .none = "-"},
    {.key = "expired", "已过期", "EXPIRED", SW_FORMAT_NUMBER, .none = "-"},
    {.key = "taken_p50_us", "P50 毫秒", "P50 MS", SW_FORMAT_MS, .none = "-"},
    {.key = "taken_p99_us", "P99 毫秒", "P99 MS", SW_FORMAT_MS, .none = "-"},
    {.key = "down_since", "状态", "STATE", .formatter = sw_gateway_format_state},
};

static void put_queue(struct sw_jw *w, const struct sw_api *api,
                      const struct sw_gateway_counts *queue)
{
    sw_time paused = sw_engine_paused(sw_service_engine(api->service), queue->gateway);
    char text[SW_RFC3339_SIZE];

    sw_jw_object(w);
    sw_jw_member(w, "name", queue->gateway);
    sw_jw_member_int(w, "waiting", (int64_t)queue->waiting);
    for (size_t i = 0; i < SW_AGES - 1; i++) {
        snprintf(text, sizeof(text), "under_%dm", sw_age_minutes[i]);
        sw_jw_member_int(w, text, (int64_t)queue->by_age[i]);
    }
    sw_jw_member_int(w, "older", (int64_t)queue->by_age[SW_AGES - 1]);
    sw_jw_member_bool(w, "configured", queue->is_configured);
    if (paused > 0)
        sw_jw_member(w, "paused_since", sw_str(sw_rfc3339_format(paused, 0, text)));
    sw_jw_member_int(w, "in_flight", (int64_t)queue->in_flight);
    sw_jw_member_int(w, "accepted", (int64_t)queue->ended[SW_DELIVERY_ACCEPTED]);
    sw_jw_member_int(w, "retried", (int64_t)queue->retried);
    sw_jw_member_int(w, "repeated", (int64_t)queue->repeated);
    sw_jw_member_int(w, "rejected", (int64_t)queue->ended[SW_DELIVERY_REJECTED]);
    sw_jw_member_int(w, "expired", (int64_t)queue->ended[SW_DELIVERY_EXPIRED]);
    sw_jw_member_int(w, "taken_p50_us", sw_hist_quantile(queue->taken, 0.5));
    sw_jw_member_int(w, "taken_p99_us", sw_hist_quantile(queue->taken, 0.99));
    if (queue->down_since > 0) {
        sw_jw_member(w, "down_since", sw_str(sw_rfc3339_format(queue->down_since, 0, text)));
        sw_jw_member(w, "why", queue->why);
    }
    sw_jw_end(w);
}

void sw_gateway_rows_put(const struct sw_api *api, struct sw_call *page, struct sw_jw *w)
{
    size_t n;
    struct sw_gateway_counts *queues = sw_outbox_count(api->outbox, &n);

    for (size_t i = 0; i < n; i++) {
        if (page == NULL || sw_call_next_row(page))
            put_queue(w, api, &queues[i]);
    }
    free(queues);
}

enum sw_status sw_call_gateway_rows(struct sw_call *call)
{
    sw_gateway_rows_put(call->api, call, &call->rows);
    return SW_STATUS_OK;
}

/* ---- setup and pauses --------------------------------------------------------------------- */

#define SETUP(COLUMN)                                                                              \
    COLUMN("name", sw_cell_text(sw_gateway_name(gateway)), "网关", "GATEWAY")                      \
    COLUMN("setup", sw_cell_text(sw_gateway_setup(gateway, &call->arena)), "配置", "SETUP")

static const struct sw_column setup_columns[] = {SETUP(SW_COLUMN)};

static enum sw_status gateway_setup(struct sw_call *call)
{
    for (size_t i = 0; i < sw_gateways_count(call->api->gateways); i++) {
        const struct sw_gateway *gateway = sw_gateway_at(call->api->gateways, i);

        SW_CALL_ROW(call, setup_columns, SETUP);
    }
    return SW_STATUS_OK;
}

static void print_setup(const struct sw_json *result, FILE *out)
{
    for (const struct sw_json *g = sw_json_first(result, "items"); g != NULL; g = g->next) {
        if (sw_json_text(g, "setup").n > 0)
            fprintf(out, "# %.*s\n%.*s\n", SW_STR_ARG(sw_json_text(g, "name")),
                    SW_STR_ARG(sw_json_text(g, "setup")));
    }
}

const struct sw_gateway *sw_call_gateway(struct sw_call *call, const struct sw_gateways *all)
{
    const struct sw_gateway *gateway = sw_gateway_find(all, sw_arg(call, "gateway"));
    struct sw_buf names = {0};

    for (size_t i = 0; gateway == NULL && i < sw_gateways_count(all); i++)
        sw_buf_printf(&names, "%s%.*s", i == 0 ? "" : _(", "),
                      SW_STR_ARG(sw_gateway_name(sw_gateway_at(all, i))));
    if (gateway == NULL)
        sw_call_fail(call, SW_STATUS_NOT_FOUND, _("no gateway %s is configured; there is: %s"),
                     sw_arg(call, "gateway").p, names.n > 0 ? names.p : _("none"));
    sw_buf_free(&names);
    return gateway;
}

/* Handles a command such as `gateway pause` by submitting its event to the engine, after checking
 * that the named gateway is configured. The engine does not know the configuration, and would
 * accept a misspelt name. */
static enum sw_status gateway_pause(struct sw_call *call)
{
    return sw_call_gateway(call, call->api->gateways) == NULL ? SW_STATUS_NOT_FOUND
                                                              : sw_call_event_command(call);
}

#define GATEWAY SW_ARG_ID("gateway", "GATEWAY", N_("the gateway's name in the configuration"))

const struct sw_operation sw_gateway_operations[] = {
    {
        .name = "gateway list",
        .summary = N_("List the gateways with their counts, latency and state"),
        .example = "",
        .handler = sw_call_gateway_rows,
        SW_COLUMNS(sw_gateway_columns),
    },
    {
        .name = "gateway setup",
        .summary = N_("Print the settings that let each gateway send replies back"),
        .details = N_("Copy them into the gateway's own configuration. They contain secrets."),
        .example = "",
        .handler = gateway_setup,
        SW_COLUMNS(setup_columns),
        .render = print_setup,
    },
    {
        .name = "gateway pause",
        .summary = N_("Stop sending through a gateway, and let its messages wait"),
        .details = N_("The pause survives a restart. A message that has a fallback channel moves "
                      "to it when its time is up."),
        .args = SW_ARGS(GATEWAY, SW_ARGS_SIGNED),
        .example = "sms --by 王芳 --reason 网关检修",
        .kind = SW_OP_COMMAND,
        .handler = gateway_pause,
        .event = "gateway.pause",
    },
    {
        .name = "gateway resume",
        .summary = N_("Send through a paused gateway again"),
        .args = SW_ARGS(GATEWAY, SW_ARGS_SIGNED),
        .example = "sms --by 王芳 --reason 检修完毕",
        .kind = SW_OP_COMMAND,
        .handler = sw_call_event_command,
        .event = "gateway.resume",
    },
    {0},
};

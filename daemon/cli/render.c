/* render.c - `render`: messages as their readers see them, and what they cost. Requests are built
 * as for sending, by the gateways as they are configured now, and nothing is sent. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>
#include <shouwang/delivery/gateway.h>
#include <shouwang/store/query.h>
#include <stdlib.h>

struct rendering {
    struct sw_call *c;
    struct sw_gateways *gateways;
    const struct sw_gateway *instead; /* for all messages of its kind; NULL: each by its own */
    SW_ROWS(struct sw_str) ids;
    struct cli_rows rows;
    size_t segments, unfit;
    double yuan;
};

static void tell_text(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str link = sw_json_text(row, "link");

    sw_buf_str(out, sw_json_text(row, "text"));
    if (link.n > 0)
        sw_buf_printf(out, "\n%.*s", SW_STR_ARG(link));
    if (sw_json_is_true(row, "shortened"))
        sw_buf_printf(out, "\n%s", _("(shortened for the template)"));
    if (sw_json_is_true(row, "link_dropped"))
        sw_buf_printf(
            out, "\n%s",
            _("the link is left out: this gateway takes no web address in a template variable; "
              "have a template approved with the address among its fixed words"));
    if (sw_json_get(row, "unfit") != NULL)
        sw_buf_printf(out, _("\ncannot be sent: %.*s"), SW_STR_ARG(sw_json_text(row, "unfit")));
}

#define SOME(s) SW_CELL_IF((s).n > 0, sw_cell_text(s))
#define ROW(COLUMN)                                                                                \
    COLUMN("id", sw_cell_text(m->id), "消息", "MESSAGE")                                           \
    COLUMN("gateway", sw_cell_text(gw == NULL ? m->gateway : sw_gateway_name(gw)), "网关",         \
           "GATEWAY")                                                                              \
    COLUMN("to", SOME(sw_str(phone)), "收件人", "TO", .is_rare = true)                             \
    COLUMN("template", SOME(shown.template_id), "模板", "TEMPLATE", .is_rare = true)               \
    COLUMN("segments", sw_cell_int((int64_t)shown.segments), "条数", "SEGMENTS", SW_FORMAT_COUNT)  \
    COLUMN("yuan",                                                                                 \
           SW_CELL_IF(shown.yuan > 0, sw_cell_json(sw_arena_printf(arena, "%.3f", shown.yuan))),   \
           "元", "YUAN", SW_FORMAT_NUMBER, .is_rare = true)                                        \
    COLUMN("link", SOME(shown.link), NULL)                                                         \
    COLUMN("shortened", sw_cell_bool(shown.is_shortened), NULL)                                    \
    COLUMN("link_dropped", sw_cell_bool(shown.is_link_dropped), NULL)                              \
    COLUMN("unfit", SOME(sw_str(err.text)), NULL)                                                  \
    COLUMN("text", sw_cell_text(shown.text), "内容", "TEXT", .formatter = tell_text)

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

static void render(struct rendering *r, const struct sw_message_row *m)
{
    const struct sw_gateway *gw = sw_gateway_find(r->gateways, m->gateway);
    struct sw_arena *arena = &r->c->arena;
    struct sw_rendered shown = {.text = m->body};
    struct sw_http_request request;
    struct sw_err err = {0};
    char phone[16] = "";

    if (r->instead != NULL && sw_gateway_is_sms(r->instead) == (m->to.n > 0))
        gw = r->instead;
    if (gw == NULL)
        sw_fail(&err, SW_ENOTFOUND, _("no gateway %.*s is configured"), SW_STR_ARG(m->gateway));
    else
        sw_gateway_request(gw, &(struct sw_attempt){&m, .n = 1}, arena, &request, &shown, &err);
    if (m->number > 0)
        cli_mask_phone(m->to, phone);
    r->unfit += err.code != SW_OK || shown.is_link_dropped;
    r->segments += shown.segments;
    r->yuan += shown.yuan;
    CLI_PUT_ROW(&r->rows, columns, ROW);
}

/* By its steps: a text about several cases has the number of only one. */
static void on_step(void *ctx, const struct sw_step_row *step)
{
    struct rendering *r = ctx;
    struct sw_json *data;

    if (sw_str_is(step->kind, "message") &&
        sw_json_parse(&r->c->arena, sw_arena_str(&r->c->arena, step->data), &data, NULL) == SW_OK)
        *SW_ADD(r->ids) = sw_json_text(data, "message");
}

static void on_message(void *ctx, const struct sw_queue_row *row)
{
    render(ctx, &row->out.message);
}

static int render_case(struct rendering *r, int64_t number)
{
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;

    if (cli_open_store(r->c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_steps(q, number, on_step, r, &err);
    for (uint32_t i = 0; i < r->ids.n && (rc == SW_OK || rc == SW_ENOTFOUND); i++)
        rc = sw_query_message(q, r->ids.at[i], on_message, r, &err);
    sw_query_close(q);
    free(r->ids.at);
    if (rc != SW_OK && rc != SW_ENOTFOUND) /* old ones are forgotten */
        return cli_fail("%s", err.text);
    if (r->rows.n == 0)
        return cli_fail(_("there is no message of case %lld; `shouwang why` tells why not"),
                        (long long)number);
    return CLI_GOOD;
}

/* Lines that begin with a signature, as `shouwang texts` prints them. */
static int render_lines(struct rendering *r)
{
    struct sw_message_row m = {.gateway = SW_STR("sms"), .to = SW_STR("13800138000")};
    char *line = NULL;
    size_t room = 0;

    while (getline(&line, &room, stdin) > 0) {
        m.id = sw_arena_printf(&r->c->arena, "%zu", r->rows.n + 1);
        m.body = sw_str_trim(sw_str(line));
        if (sw_str_starts(m.body, SW_STR("【")) && sw_utf8_check(m.body) == m.body.n)
            render(r, &m);
    }
    free(line);
    return r->rows.n > 0 ? CLI_GOOD
                         : cli_fail(_("expected a text a line, each with its signature in front"));
}

int cli_render(struct sw_call *c, int argc, char **argv)
{
    struct sw_str instead = sw_str(sw_call_id(c, "gateway", cli_option(&argc, argv, "--gateway")));
    struct rendering r = {.c = c, .rows.lines = (c->output == SW_OUTPUT_JSON_LINES)};
    int64_t number = 0;
    int status;

    if (cli_unknown_options(argc, argv) || argc != 2 ||
        (strcmp(argv[1], "-") != 0 && !sw_call_number(c, "case", argv[1], &number)))
        return CLI_USAGE;
    r.gateways = cli_gateways(c);
    if (r.gateways == NULL)
        return CLI_FAILED;
    r.instead = sw_gateway_find(r.gateways, instead);
    if (instead.n > 0 && r.instead == NULL)
        status = cli_fail(_("no gateway %.*s is configured"), SW_STR_ARG(instead));
    else
        status = number == 0 ? render_lines(&r) : render_case(&r, number);
    if (status == CLI_GOOD && !(c->output == SW_OUTPUT_JSON_LINES)) {
        sw_rows_print(columns, SW_COUNTOF(columns), &r.rows.rows, stdout);
        if (r.yuan > 0)
            printf(_("in all %zu short messages, %.3f yuan\n"), r.segments, r.yuan);
        else
            printf(_("in all %zu short messages; for their cost give the gateway a price\n"),
                   r.segments);
    }
    sw_arena_free(&r.rows.arena);
    sw_gateways_free(r.gateways);
    return r.unfit > 0 ? CLI_FAILED : status;
}

/* lists.c - cases and messages, read from the database beside the daemon. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/number.h>
#include <shouwang/base/utf8.h>
#include <shouwang/engine/engine.h>
#include <shouwang/store/query.h>
#include <stdlib.h>
#include <time.h>

int cli_open_store(struct sw_call *c, struct sw_query **q)
{
    const struct sw_config *config = sw_call_config(c);
    struct sw_err err;

    if (config == NULL)
        return CLI_FAILED;
    if (sw_query_open(q, config->database, &err) != SW_OK)
        return cli_fail("%s", err.text);
    sw_query_key_file(*q, config->key_file);
    return CLI_GOOD;
}

int cli_open_engine(struct sw_call *c, struct sw_engine **e)
{
    int64_t pos;
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;

    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_engine(q, c->config->snapshot, e, &pos, &err);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

/* ---- a list ------------------------------------------------------------------------------- */

int cli_show_asked(struct sw_call *c, int argc, char **argv, const struct cli_asked *what,
                   void *filter)
{
    struct cli_rows l = {.lines = (c->output == SW_OUTPUT_JSON_LINES)};
    struct sw_query *q;
    struct sw_err err;
    const char *limit = cli_option(&argc, argv, "--limit");
    bool csv = cli_flag(&argc, argv, "--csv");
    int64_t n = csv ? INT32_MAX : 50;
    enum sw_code rc;

    if (cli_unknown_options(argc, argv) || argc > 1 ||
        (csv && (c->output == SW_OUTPUT_JSON_LINES)) ||
        (limit != NULL && (!sw_str_int(sw_str(limit), &n) || n < 1)))
        return CLI_USAGE;
    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = what->ask(q, filter, (uint32_t)n, &l, &err);
    if (csv)
        sw_text_table_print_csv(sw_text_table_of(what->columns, what->n, &l.rows), stdout);
    else if (!(c->output == SW_OUTPUT_JSON_LINES))
        sw_rows_print(what->columns, what->n, &l.rows, stdout);
    if (limit == NULL && (int64_t)l.n == n && fflush(stdout) == 0)
        fprintf(stderr, _("these are the first %lld; --limit N shows more\n"), (long long)n);
    sw_arena_free(&l.arena);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

/* ---- messages ----------------------------------------------------------------------------- */

#define MESSAGE(COLUMN)                                                                            \
    COLUMN("id", sw_cell_text(r->id), "消息", "MESSAGE")                                           \
    COLUMN("case", sw_cell_int(r->number), "个案", "CASE", SW_FORMAT_NUMBER)                       \
    COLUMN("kind", sw_cell_text(r->kind), "类型", "KIND", SW_FORMAT_WORD)                          \
    COLUMN("gateway", sw_cell_text(r->gateway), "网关", "GATEWAY")                                 \
    COLUMN("to", sw_cell_text(r->to), "收件人", "TO", .formatter = tell_phone)                     \
    COLUMN("body", sw_cell_text(r->body), NULL)                                                    \
    COLUMN("state", sw_cell_text(sw_str(states[m->out.state])), "状态", "STATE",                   \
           .formatter = tell_fate)                                                                 \
    COLUMN("attempts", sw_cell_int(m->out.attempts), "次数", "TRIES", SW_FORMAT_NUMBER)            \
    COLUMN("created_us", sw_cell_int(r->created), "生成时间", "MADE", SW_FORMAT_CLOCK)             \
    COLUMN("expires_us", sw_cell_int(r->expires), NULL)                                            \
    COLUMN("fate", sw_cell_text(m->status), NULL)                                                  \
    COLUMN("detail", sw_cell_text(m->detail), "说明", "DETAIL")                                    \
    COLUMN("fate_at_us", sw_cell_int(m->status_at), NULL)

void cli_mask_phone(struct sw_str to, char out[16])
{
    if (to.n == 11)
        snprintf(out, 16, "%.3s****%.4s", to.p, to.p + 7);
    else
        out[0] = '\0';
}

static void tell_phone(const struct sw_json *row, struct sw_buf *out)
{
    char phone[16];

    cli_mask_phone(sw_json_text(row, "to"), phone);
    sw_buf_cstr(out, phone);
}

/* The last word on it; before there is one, whether it is under way. */
static void tell_fate(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str fate = sw_json_text(row, "fate");
    bool is_sending = sw_str_is(sw_json_text(row, "state"), "sending");

    sw_buf_cstr(out, sw_label(fate.n > 0   ? fate
                              : is_sending ? SW_STR("sending")
                                           : SW_STR("pending")));
}

static const struct sw_column message_columns[] = {MESSAGE(SW_COLUMN)};

static void on_message(void *ctx, const struct sw_queue_row *m)
{
    static const char *const states[] = {"pending", "sending", "final"};
    const struct sw_message_row *r = &m->out.message;

    CLI_PUT_ROW(ctx, message_columns, MESSAGE);
}

static enum sw_code ask_queue(struct sw_query *q, void *filter, uint32_t limit, struct cli_rows *l,
                              struct sw_err *err)
{
    struct sw_queue_filter *f = filter;
    enum sw_code rc;

    f->limit = limit;
    rc = sw_query_queue(q, f, on_message, l, err);
    if (rc == SW_OK && l->n == 0 && f->to.n > 0) /* nothing was sent, or nobody is called so */
        fprintf(stderr, _("no such message to %.*s\n"), SW_STR_ARG(f->to));
    return rc;
}

int cli_queue_show(struct sw_call *c, int argc, char **argv)
{
    static const struct cli_asked queue = {message_columns, SW_COUNTOF(message_columns), ask_queue};
    struct sw_queue_filter f = {.number = 0};
    const char *number = cli_option(&argc, argv, "--case");

    f.gateway = sw_str(sw_call_id(c, "gateway", cli_option(&argc, argv, "--gateway")));
    f.to = sw_str(sw_call_phone(c, cli_option(&argc, argv, "--to")));
    f.status = sw_str(cli_option(&argc, argv, "--fate"));
    f.waiting_only = cli_flag(&argc, argv, "--waiting");
    if (!sw_filter_delivery_status(c, &f.status))
        return CLI_FAILED;
    if (number != NULL && !sw_call_number(c, "case", number, &f.number))
        return CLI_USAGE;
    return cli_show_asked(c, argc, argv, &queue, &f);
}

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

/* ---- cases -------------------------------------------------------------------------------- */

#define CASE(COLUMN)                                                                               \
    COLUMN("case", sw_cell_int(r->number), "个案", "CASE", SW_FORMAT_NUMBER)                       \
    COLUMN("household", sw_cell_text(r->household), NULL)                                          \
    COLUMN("area", sw_cell_text(r->area), NULL)                                                    \
    COLUMN("place", sw_cell_text(r->place), "地点", "PLACE", .behind = 2)                          \
    COLUMN("name", sw_cell_text(r->name), "户主", "NAME", .behind = 2)                             \
    COLUMN("state", sw_cell_text(r->state), "状态", "STATE", SW_FORMAT_WORD, .behind = 1)          \
    COLUMN("level", sw_cell_text(r->level), "等级", "LEVEL", SW_FORMAT_WORD)                       \
    COLUMN("storm", SW_CELL_IF(r->is_held, sw_cell_text(SW_STR("held"))), "激增", "STORM",         \
           SW_FORMAT_WORD, .behind = 1, .is_rare = true)                                           \
    COLUMN("outcome", sw_cell_text(r->outcome), "结果", "OUTCOME", SW_FORMAT_WORD, .behind = 1)    \
    COLUMN("owner", sw_cell_text(r->owner), "责任人", "OWNER", .behind = 2, .tell = tell_owner)    \
    COLUMN("owner_name", SW_CELL_IF(r->owner_name.n > 0, sw_cell_text(r->owner_name)), NULL)       \
    COLUMN("score", sw_cell_real(r->score), "分数", "SCORE", SW_FORMAT_NUMBER, .tell = tell_score) \
    COLUMN("rules", sw_cell_text(r->rules), NULL)                                                  \
    COLUMN("opened_us", sw_cell_int(r->opened), "建立时间", "OPENED", SW_FORMAT_CLOCK,             \
           .behind = 2)                                                                            \
    COLUMN("updated_us", sw_cell_int(r->updated), NULL)                                            \
    COLUMN("due_us", sw_cell_int(r->due), "应于", "DUE", SW_FORMAT_CLOCK, .behind = 2)             \
    COLUMN("causes", sw_cell_json(r->causes), NULL)

static void tell_owner(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str name = sw_json_text(row, "owner_name");

    sw_buf_str(out, name.n > 0 ? name : sw_json_text(row, "owner"));
}

static void tell_score(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_printf(out, "%.4g", strtod(sw_json_word(row, "score").p, NULL));
}

static const struct sw_column case_columns[] = {CASE(SW_COLUMN)};

void cli_put_case(struct sw_jw *w, const struct sw_case_row *r)
{
    const struct sw_cell cells[] = {CASE(SW_VALUE)};

    sw_members_put(w, case_columns + 1, cells + 1, SW_COUNTOF(cells) - 2);
}

static void on_case(void *ctx, const struct sw_case_row *r)
{
    CLI_PUT_ROW(ctx, case_columns, CASE);
}

static enum sw_code ask_cases(struct sw_query *q, void *filter, uint32_t limit, struct cli_rows *l,
                              struct sw_err *err)
{
    struct sw_case_filter *f = filter;
    enum sw_code rc;

    f->limit = limit;
    rc = sw_query_cases(q, f, on_case, l, err);
    if (rc == SW_OK && l->n == 0 && f->area.n > 0) /* a right code, or no place at all */
        fprintf(stderr, _("no such case in an area whose code begins with %.*s\n"),
                SW_STR_ARG(f->area));
    if (rc == SW_OK && l->n == 0 && f->owner.n > 0) /* with no such case, or nobody */
        fprintf(stderr, _("no such case of an owner %.*s\n"), SW_STR_ARG(f->owner));
    return rc;
}

/* --month, --name, --cause; false: told. */
static bool choose_cases(struct sw_call *c, int *argc, char **argv, struct sw_case_filter *f,
                         struct sw_buf *rules)
{
    const char *month = cli_option(argc, argv, "--month");
    const char *cause = cli_option(argc, argv, "--cause");
    struct sw_str name = sw_str(cli_option(argc, argv, "--name"));

    f->name = sw_utf8_prefix(name, 1);
    if (f->name.n < name.n)
        fprintf(stderr, _("lists mask names: these are all who are called %.*s*\n"),
                SW_STR_ARG(f->name));
    if ((month != NULL && (!sw_filter_month(c, month, false, &f->from) ||
                           !sw_filter_month(c, month, true, &f->until))) ||
        (cause != NULL && !sw_filter_causes(c, cause, rules)))
        return false;
    f->rules = sw_buf_view(rules);
    f->open_only = month == NULL;
    return true;
}

int cli_cases_list(struct sw_call *c, int argc, char **argv)
{
    static const struct cli_asked cases = {case_columns, SW_COUNTOF(case_columns), ask_cases};
    struct sw_case_filter f = {.limit = 0};
    struct sw_buf codes = {0};
    struct sw_buf rules = {0};
    int status = CLI_FAILED;

    f.state = sw_str(cli_option(&argc, argv, "--state"));
    f.outcome = sw_str(cli_option(&argc, argv, "--outcome"));
    f.level = sw_str(cli_option(&argc, argv, "--level"));
    f.area = sw_str(sw_call_id(c, "area", cli_option(&argc, argv, "--area")));
    f.owner = sw_str(sw_call_id(c, "cadre", cli_option(&argc, argv, "--owner")));
    if (cli_flag(&argc, argv, "--overdue"))
        f.due_before = (sw_time)time(NULL) * SW_SECOND;
    if (choose_cases(c, &argc, argv, &f, &rules) && sw_filter_area(c, f.area) &&
        sw_filter_state(c, &f.state) && sw_filter_outcome(c, &f.outcome) &&
        sw_filter_level(c, &f.level)) {
        f.open_only =
            !cli_flag(&argc, argv, "--all") && f.open_only && f.state.n + f.outcome.n == 0;
        sw_filter_area_codes(c, f.area, &codes);
        f.codes = sw_buf_view(&codes);
        status = cli_show_asked(c, argc, argv, &cases, &f);
    }
    sw_buf_free(&codes);
    sw_buf_free(&rules);
    return status;
}

/* ---- messages ----------------------------------------------------------------------------- */

#define MESSAGE(COLUMN)                                                                            \
    COLUMN("id", sw_cell_text(r->id), "消息", "MESSAGE")                                           \
    COLUMN("case", sw_cell_int(r->number), "个案", "CASE", SW_FORMAT_NUMBER)                       \
    COLUMN("kind", sw_cell_text(r->kind), "类型", "KIND", SW_FORMAT_WORD)                          \
    COLUMN("gateway", sw_cell_text(r->gateway), "网关", "GATEWAY")                                 \
    COLUMN("to", sw_cell_text(r->to), "收件人", "TO", .tell = tell_phone)                          \
    COLUMN("body", sw_cell_text(r->body), NULL)                                                    \
    COLUMN("state", sw_cell_text(sw_str(states[m->out.state])), "状态", "STATE",                   \
           .tell = tell_fate)                                                                      \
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

/* ---- one case ----------------------------------------------------------------------------- */

/* `data` has names beside the ids, for people. */
#define STEP(COLUMN)                                                                               \
    COLUMN("at_us", sw_cell_int(s->at), "时间", "TIME", SW_FORMAT_CLOCK)                           \
    COLUMN("kind", sw_cell_text(s->kind), "步骤", "STEP", .tell = tell_step)                       \
    COLUMN("actor", sw_cell_text(s->actor), "操作人", "BY", .tell = tell_actor)                    \
    COLUMN("text", sw_cell_text(s->text), "内容", "TEXT")                                          \
    COLUMN("data", SW_CELL_IF(l->into == NULL && s->data.n > 0, sw_cell_json(s->data)), NULL)

static void tell_step(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_cstr(out, sw_step_label(sw_json_text(row, "kind")));
}

static void tell_actor(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str name = sw_json_text(sw_json_get(row, "data"), "actor_name");

    sw_buf_printf(out, "%s%s%.*s", sw_label(sw_json_text(row, "actor")), name.n > 0 ? " " : "",
                  SW_STR_ARG(name));
}

static const struct sw_column step_columns[] = {STEP(SW_COLUMN)};

static void on_step(void *ctx, const struct sw_step_row *s)
{
    struct cli_rows *l = ctx;

    CLI_PUT_ROW(l, step_columns, STEP);
}

static void print_causes(struct sw_str causes)
{
    struct sw_arena arena = {0};
    struct sw_json *list;

    if (sw_json_parse(&arena, causes, &list, NULL) == SW_OK) {
        for (const struct sw_json *v = list->first; v != NULL; v = v->next) {
            const struct sw_json *points = sw_json_get(v, "points");

            printf("  %.*s +%.4g  %.*s\n", SW_STR_ARG(sw_json_text(v, "label")),
                   points == NULL ? 0 : strtod(points->text.p, NULL),
                   SW_STR_ARG(sw_json_text(v, "text")));
        }
    }
    sw_arena_free(&arena);
}

/* Whose the newest step that tells it says the case is: id and name. */
static void put_owner(const struct cli_rows *steps, const struct sw_case_row *r, struct sw_buf *out)
{
    sw_buf_str(out, r->owner);
    for (const struct sw_json *s = steps->rows.first; s != NULL && r->owner.n > 0; s = s->next) {
        const struct sw_json *data = sw_json_get(s, "data");

        if (sw_json_get(data, "owner") == NULL)
            continue;
        sw_buf_clear(out);
        sw_buf_printf(out, "%.*s %.*s", SW_STR_ARG(sw_json_text(data, "owner")),
                      SW_STR_ARG(sw_json_text(data, "owner_name")));
    }
    if (out->n == 0)
        sw_buf_cstr(out, _("nobody"));
}

static void show_case(void *ctx, const struct sw_case_row *r)
{
    struct sw_buf owner = {0};
    char when[32];

    put_owner(ctx, r, &owner);
    printf(_("case %lld   %.*s %.*s (%.*s)\n"), (long long)r->number, SW_STR_ARG(r->place),
           SW_STR_ARG(r->name), SW_STR_ARG(r->household));
    printf(_("level %s, %.4g points; %s"), sw_label(r->level), r->score, sw_label(r->state));
    if (r->outcome.n > 0)
        printf(_(", outcome %s"), sw_label(r->outcome));
    printf(_("\nowner %.*s; opened %s; rules %.12s\n"), SW_STR_ARG(sw_buf_view(&owner)),
           sw_local_time(r->opened, when), r->rules.p);
    if (r->due > 0)
        printf(_("due %s\n"), sw_local_time(r->due, when));
    print_causes(r->causes);
    sw_buf_free(&owner);
}

static void put_case(void *ctx, const struct sw_case_row *r)
{
    const struct sw_cell cells[] = {CASE(SW_VALUE)};

    sw_members_put(ctx, case_columns, cells, SW_COUNTOF(cells));
}

static enum sw_code show_json(struct sw_query *q, int64_t number, struct sw_err *err)
{
    struct sw_queue_filter f = {.number = number, .limit = 1000};
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    struct cli_rows rows = {.into = &w};
    enum sw_code rc;

    sw_jw_object(&w);
    rc = sw_query_case(q, number, put_case, &w, err);
    sw_jw_key(&w, "steps");
    sw_jw_array(&w);
    if (rc == SW_OK)
        rc = sw_query_steps(q, number, on_step, &rows, err);
    sw_jw_end(&w);
    sw_jw_key(&w, "messages");
    sw_jw_array(&w);
    if (rc == SW_OK)
        rc = sw_query_queue(q, &f, on_message, &rows, err);
    sw_jw_end(&w);
    sw_jw_end(&w);
    if (rc == SW_OK)
        cli_put_line(&out);
    else
        sw_buf_free(&out);
    return rc;
}

static enum sw_code show_text(struct sw_query *q, int64_t number, struct sw_err *err)
{
    struct sw_queue_filter f = {.number = number, .limit = 1000};
    struct cli_rows steps = {.n = 0};
    struct cli_rows messages = {.n = 0};
    enum sw_code rc = sw_query_steps(q, number, on_step, &steps, err);

    if (rc == SW_OK)
        rc = sw_query_case(q, number, show_case, &steps, err);
    if (rc == SW_OK)
        rc = sw_query_queue(q, &f, on_message, &messages, err);
    if (rc == SW_OK) {
        putchar('\n');
        sw_rows_print(step_columns, SW_COUNTOF(step_columns), &steps.rows, stdout);
        putchar('\n');
        sw_rows_print(message_columns, SW_COUNTOF(message_columns), &messages.rows, stdout);
    }
    sw_arena_free(&steps.arena);
    sw_arena_free(&messages.arena);
    return rc;
}

int cli_cases_show(struct sw_call *c, int argc, char **argv)
{
    struct sw_query *q;
    struct sw_err err;
    int64_t number;
    enum sw_code rc;

    if (cli_unknown_options(argc, argv) || argc != 2 ||
        !sw_call_number(c, "case", argv[1], &number))
        return CLI_USAGE;
    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = (c->output == SW_OUTPUT_JSON_LINES) ? show_json(q, number, &err)
                                             : show_text(q, number, &err);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

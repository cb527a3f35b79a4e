/* rejected.c - refused inputs as work: listed and shown from the database, sent back as a table,
 * offered again or dropped by the daemon (web/rejected.c). */
#include "act.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/url.h>
#include <shouwang/base/utf8.h>
#include <shouwang/store/query.h>
#include <stdlib.h>
#include <unistd.h>

enum { AT_ONCE = 200, PAUSE_US = 100000, PAUSES = 300 /* while the daemon has no room */ };

/* By the event's own id the department finds the row in its system. */
#define REJECTED(COLUMN)                                                                           \
    COLUMN("number", sw_cell_int(r->id), "序号", "NUMBER", SW_FORMAT_NUMBER)                       \
    COLUMN("at_us", sw_cell_int(r->at), "时间", "TIME", SW_FORMAT_CLOCK)                           \
    COLUMN("feed", sw_cell_text(r->feed), "部门", "FEED")                                          \
    COLUMN("door", sw_cell_text(r->endpoint), "入口", "DOOR")                                      \
    COLUMN("type", sw_cell_text(sw_json_text(event, "type")), "事件", "EVENT")                     \
    COLUMN("id", sw_cell_text(sw_json_text(event, "id")), "部门的编号", "ITS ID")                  \
    COLUMN("reason", sw_cell_text(r->reason), "原因", "REASON")                                    \
    COLUMN("ended_us", SW_CELL_IF(r->ended != 0, sw_cell_int(r->ended)), "了结", "ENDED",          \
           .is_rare = true, .formatter = tell_end)                                                 \
    COLUMN("dropped", SW_CELL_IF(r->note.n > 0, sw_cell_text(r->note)), NULL)                      \
    COLUMN("text", sw_cell_text(r->text), "内容", "TEXT")                                          \
    COLUMN("body", SW_CELL_IF(sw_utf8_check(r->body) == r->body.n, sw_cell_text(r->body)), NULL)

static void tell_end(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str dropped = sw_json_text(row, "dropped");
    char when[32];

    if (sw_json_get(row, "ended_us") == NULL)
        return;
    sw_buf_printf(out, "%s ", sw_local_time(sw_json_int(row, "ended_us"), when));
    sw_buf_str(out, dropped.n > 0 ? dropped : sw_str(_("taken after all")));
}

static const struct sw_column columns[] = {REJECTED(SW_COLUMN)};

static void on_row(void *ctx, const struct sw_rejected_row *r)
{
    struct sw_arena arena = {0};
    struct sw_json *event;

    if (sw_json_parse(&arena, r->body, &event, NULL) != SW_OK)
        event = NULL;
    CLI_PUT_ROW(ctx, columns, REJECTED);
    sw_arena_free(&arena);
}

/* --feed and --for; false: told. */
static bool choose(struct sw_call *c, int *argc, char **argv, struct sw_rejected_filter *f)
{
    f->feed = sw_str(cli_option(argc, argv, "--feed"));
    f->reason = sw_str(cli_option(argc, argv, "--for"));
    return sw_filter_refusal(c, &f->reason) &&
           (f->feed.n == 0 || sw_call_rules(c) == NULL ||
            sw_filter_feed(c, sw_call_rules(c), f->feed.p) != SW_NONE);
}

static enum sw_code ask(struct sw_query *q, void *filter, uint32_t limit, struct cli_rows *l,
                        struct sw_err *err)
{
    struct sw_rejected_filter *f = filter;

    f->limit = limit;
    return sw_query_rejected(q, f, on_row, l, err);
}

int cli_rejected_list(struct sw_call *c, int argc, char **argv)
{
    static const struct cli_asked rejected = {columns, SW_COUNTOF(columns), ask};
    struct sw_rejected_filter f = {.open_only = !cli_flag(&argc, argv, "--all")};

    return choose(c, &argc, argv, &f) ? cli_show_asked(c, argc, argv, &rejected, &f) : CLI_FAILED;
}

/* ---- one of them -------------------------------------------------------------------------- */

/* A stranger's bytes are not for a terminal to obey. */
static void show_row(void *ctx, const struct sw_rejected_row *r)
{
    struct cli_rows *l = ctx;

    on_row(l, r);
    if (l->lines)
        return;
    sw_rows_print(columns, SW_COUNTOF(columns), &l->rows, stdout);
    putchar('\n');
    for (size_t at = 0, from = 0; at < r->body.n; from = at) {
        int32_t c = sw_utf8_next(r->body, &at);

        if ((c < ' ' && c != '\n') || (c >= 0x7f && c < 0xa0))
            printf("\\x%02x", (unsigned char)r->body.p[at - 1]);
        else
            fwrite(r->body.p + from, 1, at - from, stdout);
    }
    putchar('\n');
}

static int read_rows(struct sw_call *c, const struct sw_rejected_filter *f,
                     void (*row)(void *ctx, const struct sw_rejected_row *r), void *ctx)
{
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;

    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_rejected(q, f, row, ctx, &err);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

static int no_such(const char *typed)
{
    return cli_fail(_("`shouwang rejected list` has no number %s"), typed);
}

int cli_rejected_show(struct sw_call *c, int argc, char **argv)
{
    struct sw_rejected_filter f = {.limit = 1};
    struct cli_rows l = {.lines = (c->output == SW_OUTPUT_JSON_LINES)};
    int status;

    if (cli_unknown_options(argc, argv) || argc != 2 || !sw_str_int(sw_str(argv[1]), &f.id) ||
        f.id < 1)
        return CLI_USAGE;
    status = read_rows(c, &f, show_row, &l);
    sw_arena_free(&l.arena);
    return status == CLI_GOOD && l.n == 0 ? no_such(argv[1]) : status;
}

/* ---- retry and drop ----------------------------------------------------------------------- */

struct chosen {
    int64_t number;
    sw_time at;
    uint32_t matter; /* in work.matters; SW_NONE: it is no event */
};

struct work {
    struct sw_intern matters;
    sw_time *taken;     /* by matter: when the log last took an event about it */
    struct chosen *row; /* still to be done, from the last one down: as they came */
    size_t n, cap;
    int64_t ended, refused, unfit;
};

/* What a later event has to share with this one to stand in its place: of a change of the registry
 * whom it is about, else the id. */
static uint32_t matter_of(struct work *w, struct sw_str event, bool adds)
{
    struct sw_arena arena = {0};
    uint32_t matter = SW_NONE;
    struct sw_envelope env;
    struct sw_err err;

    if (sw_envelope_read(&arena, event, &env, &err) == SW_ACCEPTED) {
        struct sw_str key =
            sw_str_starts(env.type, SW_STR("registry."))
                ? env.subject
                : sw_arena_printf(&arena, "%.*s %.*s", SW_STR_ARG(env.source), SW_STR_ARG(env.id));

        matter = adds ? sw_intern_add(&w->matters, key) : sw_intern_find(&w->matters, key);
    }
    sw_arena_free(&arena);
    return matter;
}

static void add_number(void *ctx, const struct sw_rejected_row *r)
{
    struct work *w = ctx;

    w->row = sw_grow(w->row, &w->cap, w->n + 1, sizeof(*w->row));
    w->row[w->n++] = (struct chosen){r->id, r->at, matter_of(w, r->body, true)};
}

static void on_input(void *ctx, const struct sw_input *in)
{
    struct work *w = ctx;
    uint32_t matter = in->kind == SW_IN_EVENT && in->now >= w->row[w->n - 1].at
                          ? matter_of(w, in->body, false)
                          : SW_NONE;

    if (matter != SW_NONE)
        w->taken[matter] = in->now;
}

/* What its sender has corrected since would count twice, or undo the correction. */
static int leave_out_corrected(struct sw_call *c, struct work *w)
{
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;
    size_t kept = 0;

    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    w->taken = SW_ARENA_ARRAY(&c->arena, sw_time, w->matters.count + 1);
    rc = sw_query_log(q, 0, on_input, w, &err);
    sw_query_close(q);
    for (size_t i = 0; i < w->n; i++) {
        if (w->row[i].matter == SW_NONE || w->taken[w->row[i].matter] < w->row[i].at)
            w->row[kept++] = w->row[i];
        else
            printf(_("%lld is left out: something newer has come in its place; drop it, or retry "
                     "it by its number\n"),
                   (long long)w->row[i].number);
    }
    w->n = kept;
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

/* Never all of them by leaving something out. */
static int gather(struct sw_call *c, int argc, char **argv, bool retries, struct work *w)
{
    struct sw_rejected_filter f = {.open_only = true, .limit = INT32_MAX};
    bool all = cli_flag(&argc, argv, "--all");

    if (!choose(c, &argc, argv, &f))
        return CLI_FAILED;
    if (cli_unknown_options(argc, argv) || (argc > 1) == (all || f.feed.n + f.reason.n > 0))
        return CLI_USAGE;
    for (int i = argc - 1; i > 0; i--) {
        if (!sw_str_int(sw_str(argv[i]), &f.id) || f.id < 1)
            return CLI_USAGE;
        if (read_rows(c, &f, add_number, w) != CLI_GOOD)
            return CLI_FAILED;
        if (w->n < (size_t)(argc - i))
            return no_such(argv[i]);
    }
    if (argc == 1 && read_rows(c, &f, add_number, w) != CLI_GOOD)
        return CLI_FAILED;
    return argc == 1 && retries && w->n > 0 ? leave_out_corrected(c, w) : CLI_GOOD;
}

static int hand_in_some(struct sw_call *c, const char *note, struct work *w)
{
    struct sw_err err = {.code = SW_OK};
    struct sw_buf path = {0};
    struct sw_buf body = {0};
    struct sw_json *answer;
    struct sw_str said;
    int status;

    sw_buf_cstr(&path, "/-/rejected?drop=");
    sw_url_encode(&path, sw_str(note));
    for (size_t i = 0; i < w->n && i < AT_ONCE; i++)
        sw_buf_printf(&path, "%s%lld", i == 0 ? "&numbers=" : ",",
                      (long long)w->row[w->n - 1 - i].number);
    status = cli_request(c, "POST", path.p, &body, &err);
    said = sw_buf_move(&body, &c->arena);
    sw_buf_free(&path);
    if (status != 200 || sw_json_parse(&c->arena, said, &answer, &err) != SW_OK)
        return cli_fail(_("the daemon does not answer: %s"), status == 0 ? err.text : said.p);
    w->n -= (size_t)sw_json_int(answer, "done");
    w->ended += sw_json_int(answer, "ended");
    w->refused += sw_json_int(answer, "refused");
    w->unfit += sw_json_int(answer, "unfit");
    return CLI_GOOD;
}

/* `note`: who drops them and why; empty: they are offered again. */
static int work_through(struct sw_call *c, int argc, char **argv, const char *note, struct work *w)
{
    struct sw_hash_key key;
    int status;

    sw_random(&key, sizeof(key));
    sw_intern_init(&w->matters, key);
    status = gather(c, argc, argv, note[0] == '\0', w);
    for (int pauses = 0; status == CLI_GOOD && w->n > 0;) {
        size_t before = w->n;

        if (pauses > 0)
            usleep(PAUSE_US);
        status = pauses < PAUSES
                     ? hand_in_some(c, note, w)
                     : cli_fail(_("the daemon takes nothing now; `shouwang status` tells why"));
        pauses = w->n == before ? pauses + 1 : 0;
    }
    free(w->row);
    sw_intern_free(&w->matters);
    return status;
}

int cli_rejected_retry(struct sw_call *c, int argc, char **argv)
{
    struct work w = {.n = 0};
    int status = work_through(c, argc, argv, "", &w);

    if (status != CLI_GOOD)
        return status;
    printf(_("%lld taken, %lld refused again, %lld that only their sender can send again\n"),
           (long long)w.ended, (long long)w.refused, (long long)w.unfit);
    return w.refused + w.unfit == 0 ? CLI_GOOD : CLI_FAILED;
}

int cli_rejected_drop(struct sw_call *c, int argc, char **argv)
{
    struct work w = {.n = 0};
    struct act a;
    int status;

    act_options(&a, &argc, argv);
    if (sw_str_trim(sw_str(a.reason)).n == 0)
        return CLI_USAGE;
    status =
        work_through(c, argc, argv, sw_arena_printf(&c->arena, "%s: %s", a.by, a.reason).p, &w);
    if (status == CLI_GOOD)
        printf(_("%lld dropped\n"), (long long)w.ended);
    return status;
}

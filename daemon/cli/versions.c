/* versions.c - rules that are or were active: who had them become so, what changed from one to the
 * next, and the way back. */
#include "versions.h"
#include "service/activate.h"
#include "service/rulecheck.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/base/url.h>
#include <shouwang/rules/describe.h>
#include <shouwang/rules/tuned.h>
#include <shouwang/store/query.h>
#include <stdlib.h>
#include <sys/stat.h>

/* ---- becoming active ---------------------------------------------------------------------- */

struct cli_word cli_word(int *argc, char **argv)
{
    return (struct cli_word){.by = cli_option(argc, argv, "--by"),
                             .reason = cli_option(argc, argv, "--reason"),
                             .ending = cli_option(argc, argv, "--end-cases"),
                             .releases = cli_flag(argc, argv, "--release")};
}

bool cli_word_is_whole(const struct cli_word *w, bool wanted)
{
    bool has_both = w->by != NULL && w->reason != NULL && w->by[0] != '\0' && w->reason[0] != '\0';

    if (has_both ||
        (w->by == NULL && w->reason == NULL && !w->releases && w->ending == NULL && !wanted))
        return true;
    cli_fail(_("--by and --reason are wanted: who does this, and why, is kept"));
    return false;
}

static void put_member(struct sw_buf *path, const char *name, const char *value)
{
    if (value == NULL)
        return;
    sw_buf_printf(path, "&%s=", name);
    sw_url_encode(path, sw_str(value));
}

int cli_activate(struct sw_call *c, const char *origin, const struct cli_word *w)
{
    struct sw_buf path = {0};
    int status;

    sw_buf_printf(&path, "/-/reload?origin=%s", origin);
    put_member(&path, "by", w->by);
    put_member(&path, "reason", w->reason);
    put_member(&path, "tuned", w->tuned);
    put_member(&path, "ending", w->ending);
    sw_buf_cstr(&path, w->releases ? "&release=1" : "");
    status = cli_tell(c, path.p);
    sw_buf_free(&path);
    return status;
}

int cli_reload(struct sw_call *c, int argc, char **argv)
{
    struct cli_word w = cli_word(&argc, argv);

    if (cli_unknown_options(argc, argv) || argc > 1)
        return CLI_USAGE;
    return cli_word_is_whole(&w, false) ? cli_activate(c, "reload", &w) : CLI_FAILED;
}

/* ---- rules of then ------------------------------------------------------------------------ */

bool cli_is_activation(const char *typed, int64_t *number)
{
    struct stat st;

    return stat(typed, &st) != 0 && sw_str_int(sw_str(typed), number) && *number > 0;
}

/* An activation, its texts in an arena. */
struct found {
    struct sw_arena arena;
    struct sw_activation a;
};

static void on_found(void *ctx, const struct sw_activation *a)
{
    struct found *f = ctx;

    f->a = *a;
    f->a.digest = sw_arena_str(&f->arena, a->digest);
    f->a.by = sw_arena_str(&f->arena, a->by);
    f->a.reason = sw_arena_str(&f->arena, a->reason);
}

/* By its number, 0: the newest. */
static enum sw_code find(struct sw_query *q, int64_t number, struct found *f, struct sw_err *err)
{
    enum sw_code rc = sw_query_activations(q, number == 0 ? 0 : number + 1, 1, on_found, f, err);

    if (rc == SW_OK && (f->a.number == 0 || (number != 0 && f->a.number != number)))
        rc = sw_fail(
            err, SW_ENOTFOUND,
            _("there is no activation %lld; `shouwang rules history` tells which there are"),
            (long long)number);
    return rc;
}

/* The one before the newest. */
static enum sw_code find_before(struct sw_query *q, struct found *f, struct sw_err *err)
{
    enum sw_code rc = find(q, 0, f, err);

    if (rc == SW_OK && f->a.number == 1)
        rc = sw_fail(err, SW_ENOTFOUND, _("no other rules were active before"));
    return rc == SW_OK ? find(q, f->a.number - 1, f, err) : rc;
}

static struct sw_bundle *read_bundle(struct sw_query *q, struct sw_str digest, struct sw_err *err)
{
    struct sw_buf packed = {0};
    struct sw_bundle *b = NULL;

    if (sw_query_bundle(q, digest, &packed, err) == SW_OK)
        b = sw_bundle_unpack(sw_buf_view(&packed), err);
    sw_buf_free(&packed);
    return b;
}

/* "第3次启用（2026-12-22 10:00:00，李主任：按第3次会议）" */
static void put_called(const struct sw_activation *a, struct sw_buf *out)
{
    char when[32];

    sw_buf_printf(out, "第%lld次启用（%s", (long long)a->number, sw_local_time(a->at, when));
    if (a->by.n > 0)
        sw_buf_printf(out, "，%.*s：%.*s", SW_STR_ARG(a->by), SW_STR_ARG(a->reason));
    sw_buf_cstr(out, "）");
}

void cli_show_activation(struct sw_call *c)
{
    struct found f = {.a = {.number = 0}};
    struct sw_query *q;
    struct sw_err err;
    char when[32];

    if (sw_query_open(&q, c->config->database, &err) != SW_OK)
        return; /* whoever may ask the daemon may not read everything */
    if (find(q, 0, &f, &err) == SW_OK)
        printf(_("            since %s, activation %lld%s%.*s%s%.*s\n"),
               sw_local_time(f.a.at, when), (long long)f.a.number, f.a.by.n > 0 ? _(", by ") : "",
               SW_STR_ARG(f.a.by), f.a.reason.n > 0 ? _(": ") : "", SW_STR_ARG(f.a.reason));
    sw_query_close(q);
    sw_arena_free(&f.arena);
}

struct sw_bundle *cli_stored_bundle(struct sw_query *q, int64_t number, struct sw_buf *called,
                                    struct sw_err *err)
{
    struct found f = {.a = {.number = 0}};
    struct sw_bundle *b = NULL;

    if ((number < 0 ? find_before(q, &f, err) : find(q, number, &f, err)) == SW_OK)
        b = read_bundle(q, f.a.digest, err);
    if (b != NULL)
        put_called(&f.a, called);
    sw_arena_free(&f.arena);
    return b;
}

struct sw_str cli_tuned(struct sw_call *c)
{
    struct sw_str tuned = SW_STR("");
    struct sw_buf called = {0};
    struct sw_bundle *b;
    struct sw_query *q;
    struct sw_err err;

    if (c->config == NULL || sw_query_open(&q, c->config->database, &err) != SW_OK)
        return tuned;
    b = cli_stored_bundle(q, 0, &called, &err);
    if (b != NULL)
        tuned = sw_arena_str(&c->arena, sw_bundle_tuned(b));
    sw_bundle_free(b);
    sw_buf_free(&called);
    sw_query_close(q);
    return tuned;
}

static struct sw_ruleset *stored_rules(struct sw_call *c, int64_t number, struct sw_buf *called)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs = NULL;
    struct sw_bundle *b;
    struct sw_query *q;
    struct sw_err err;

    if (cli_open_store(c, &q) != CLI_GOOD)
        return NULL;
    b = cli_stored_bundle(q, number, called, &err);
    if (b == NULL)
        cli_fail("%s", err.text);
    else
        rs = sw_ruleset_build(b, "", &diag);
    if (rs == NULL)
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    sw_query_close(q);
    return rs;
}

struct sw_ruleset *cli_rules_of(struct sw_call *c, const char *typed, bool newest,
                                struct sw_buf *called)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;
    int64_t number = 0;

    if ((typed == NULL && newest) || (typed != NULL && cli_is_activation(typed, &number)))
        return stored_rules(c, number, called);
    typed = typed == NULL ? c->config->rules : typed;
    rs = sw_rules_tuned(typed, cli_tuned(c), &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    sw_buf_cstr(called, typed);
    return rs;
}

/* ---- history ------------------------------------------------------------------------------ */

#define ROW(COLUMN)                                                                                \
    COLUMN("number", sw_cell_int(a->number), "次", "NO.", SW_FORMAT_NUMBER)                        \
    COLUMN("at", sw_cell_text(sw_str(sw_local_time(a->at, when))), "时间", "WHEN")                 \
    COLUMN("by", sw_cell_text(a->by), "谁", "WHO", .none = "-")                                    \
    COLUMN("origin", sw_cell_text(a->origin), "方式", "HOW", .tell = tell_origin)                  \
    COLUMN("reason", sw_cell_text(a->reason), "原因", "WHY", .none = "-")                          \
    COLUMN("version", sw_cell_text(a->version), "版本", "VERSION", .none = "-")                    \
    COLUMN("preview", sw_cell_json(a->preview), "试算", "PREVIEW", .tell = tell_preview)           \
    COLUMN("digest", sw_cell_text(a->digest), NULL)                                                \
    COLUMN("input", sw_cell_int(a->seq), NULL)

static void tell_origin(const struct sw_json *row, struct sw_buf *out)
{
    static const char *const words[][2] = {{"start", N_("at a start")},
                                           {"reload", N_("reload")},
                                           {"rollback", N_("rollback")},
                                           {"pages", N_("workbench")}};
    struct sw_str origin = sw_json_text(row, "origin");

    for (size_t i = 0; i < SW_COUNTOF(words); i++)
        sw_buf_cstr(out, sw_str_is(origin, words[i][0]) ? _(words[i][1]) : "");
    sw_buf_cstr(out, origin.n == 0 ? "-" : "");
}

static void tell_preview(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    const struct sw_json *preview = sw_json_get(row, "preview");

    if (preview != NULL && preview->kind == SW_JOBJECT) {
        sw_jw_value(&w, preview);
        sw_activation_tell(sw_buf_view(&text), out);
    }
    sw_buf_cstr(out, text.n == 0 ? "-" : "");
    sw_buf_free(&text);
}

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

struct listing {
    struct cli_rows rows;
    struct sw_query *q;
};

/* A database from before has the rules, and not what they called themselves. */
static void tell_version(struct sw_query *q, const struct sw_activation *a, struct sw_buf *out)
{
    struct sw_diag diag = {0};
    struct sw_err err;
    struct sw_bundle *b = read_bundle(q, a->digest, &err);
    struct sw_ruleset *rs = b == NULL ? NULL : sw_ruleset_build(b, "", &diag);

    if (rs != NULL) {
        sw_ruleset_number(rs, a->number);
        sw_ruleset_version_put(rs, out);
    }
    sw_ruleset_free(rs);
    sw_diag_free(&diag);
}

static void put_row(void *ctx, const struct sw_activation *activation)
{
    struct listing *l = ctx;
    struct sw_activation copy = *activation;
    const struct sw_activation *a = &copy;
    struct sw_buf version = {0};
    char when[32];

    if (copy.preview.n == 0)
        copy.preview = SW_STR("null");
    if (copy.version.n == 0) {
        tell_version(l->q, a, &version);
        copy.version = sw_buf_view(&version);
    }
    CLI_PUT_ROW(&l->rows, columns, ROW);
    sw_buf_free(&version);
}

int cli_rules_history(struct sw_call *c, int argc, char **argv)
{
    struct listing l = {.rows = {.lines = (c->output == SW_OUTPUT_JSON_LINES)}};
    const char *limit = cli_option(&argc, argv, "--limit");
    struct sw_err err;
    int64_t n = 0;
    int status = CLI_GOOD;

    if (cli_unknown_options(argc, argv) || argc > 1 ||
        (limit != NULL && (!sw_str_int(sw_str(limit), &n) || n < 1 || n > UINT32_MAX)))
        return CLI_USAGE;
    if (cli_open_store(c, &l.q) != CLI_GOOD)
        return CLI_FAILED;
    if (sw_query_activations(l.q, 0, (uint32_t)n, put_row, &l, &err) != SW_OK)
        status = cli_fail("%s", err.text);
    else if (!(c->output == SW_OUTPUT_JSON_LINES))
        sw_rows_print(columns, SW_COUNTOF(columns), &l.rows.rows, stdout);
    sw_query_close(l.q);
    sw_arena_free(&l.rows.arena);
    return status;
}

/* ---- what changed ------------------------------------------------------------------------- */

static void put_version(const char *title, struct sw_str called, const struct sw_ruleset *rs,
                        struct sw_buf *out)
{
    sw_buf_printf(out, "%s：%.*s\n      ", title, SW_STR_ARG(called));
    sw_ruleset_version_put(rs, out);
    sw_buf_char(out, '\n');
}

/* Chinese whatever LANG says: it is the text that is signed. */
static void put_page(const struct sw_ruleset *rs[2], const struct sw_buf called[2],
                     struct sw_buf *out)
{
    struct sw_buf changes = {0};
    struct sw_buf stale = {0};
    unsigned int found = sw_ruleset_compare(rs[0], rs[1], &changes);

    sw_buf_cstr(out, "规则变更单\n\n");
    put_version("原来", sw_buf_view(&called[0]), rs[0], out);
    put_version("改为", sw_buf_view(&called[1]), rs[1], out);
    sw_ruleset_stale(rs[0], rs[1], found, &stale);
    if (stale.n > 0)
        sw_buf_printf(out, "注意：%s 的内容变了，版本号没有改\n", stale.p);
    sw_buf_printf(out, "\n%.*s\n",
                  SW_STR_ARG(found == 0 ? SW_STR("两者一样，没有变更。") : sw_buf_view(&changes)));
    if (found != 0)
        sw_buf_cstr(out, "经办：____________    审核：____________    批准：____________\n\n"
                         "日期：______年____月____日\n");
    sw_buf_free(&changes);
    sw_buf_free(&stale);
}

int cli_rules_diff(struct sw_call *c, int argc, char **argv)
{
    struct sw_ruleset *rs[2] = {NULL, NULL};
    struct sw_buf called[2] = {{0}};
    struct sw_buf page = {0};
    int status = CLI_FAILED;

    if (cli_unknown_options(argc, argv) || argc > 3)
        return CLI_USAGE;
    if (sw_call_config(c) == NULL)
        return CLI_FAILED;
    for (int i = 0; i < 2 && (i == 0 || rs[0] != NULL); i++)
        rs[i] = cli_rules_of(c, i + 1 < argc ? argv[i + 1] : NULL, i == 0, &called[i]);
    if (rs[1] != NULL) {
        put_page((const struct sw_ruleset *[]){rs[0], rs[1]}, called, &page);
        printf("%.*s", SW_STR_ARG(sw_buf_view(&page)));
        status = CLI_GOOD;
    }
    for (int i = 0; i < 2; i++) {
        sw_ruleset_free(rs[i]);
        sw_buf_free(&called[i]);
    }
    sw_buf_free(&page);
    return status;
}

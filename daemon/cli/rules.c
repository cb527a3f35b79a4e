/* rules.c - rules as people ask for them: which there are, what each says in words, and everything
 * a technician may want to know of one. The read-back itself is Chinese whatever LANG says: it is
 * the text that is signed. */
#include "api/nouns/rules.h"
#include "cli.h"
#include "service/rulecheck.h"
#include <shouwang/base/date.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/rules/describe.h>
#include <sys/stat.h>
#include <time.h>

/* What stands on the command line behind the verb. */
struct asked {
    const char *rule;   /* NULL: all */
    const char *folder; /* NULL: the configuration's */
};

static bool is_folder(const char *path)
{
    struct stat st;

    return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

/* [RULE] [FOLDER]: a folder is known by being one. False: usage. */
static bool read_arguments(int argc, char **argv, struct asked *out)
{
    *out = (struct asked){.rule = NULL};
    if (cli_unknown_options(argc, argv) || argc > 3)
        return false;
    if (argc == 3) {
        out->rule = argv[1];
        out->folder = argv[2];
    } else if (argc == 2 && is_folder(argv[1])) {
        out->folder = argv[1];
    } else if (argc == 2) {
        out->rule = argv[1];
    }
    return true;
}

static struct sw_ruleset *load(struct sw_call *c, const char *folder)
{
    struct sw_diag diag = {0};
    struct sw_ruleset *rs;

    if (folder == NULL && sw_call_config(c) == NULL)
        return NULL;
    rs = folder != NULL ? sw_rules_compile(folder, &diag)
                        : sw_rules_tuned(c->config->rules,
                                         c->config == NULL ? SW_STR("") : sw_call_tuned(c), &diag);
    if (rs == NULL)
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return rs;
}

/* ---- list --------------------------------------------------------------------------------- */

#define LINE(COLUMN)                                                                               \
    COLUMN("rule", sw_cell_text(line.name), "规则", "RULE")                                        \
    COLUMN("label", sw_cell_text(line.label), "名称", "LABEL")                                     \
    COLUMN("kind", sw_cell_text(line.task ? SW_STR("task") : SW_STR("risk")), NULL)                \
    COLUMN("category", sw_cell_text(line.category), "类别", "CATEGORY",                            \
           .formatter = tell_category)                                                             \
    COLUMN("subject", sw_cell_text(line.subject), "对象", "ABOUT", SW_FORMAT_WORD)                 \
    COLUMN("enabled", sw_cell_bool(line.enabled), "状态", "STATE", .formatter = tell_state)        \
    COLUMN("from", date_or(line.from, INT32_MIN, from), "自", "FROM")                              \
    COLUMN("until", date_or(line.until, SW_DAY_NEVER, until), "至", "UNTIL")                       \
    COLUMN("tests", sw_cell_int((int64_t)line.tests), "测试", "TESTS", SW_FORMAT_NUMBER)           \
    COLUMN("streams", sw_cell_json(sw_buf_view(&streams)), "读取的事件", "EVENTS READ")            \
    COLUMN("file", sw_cell_text(line.at.file), NULL)                                               \
    COLUMN("line", sw_cell_int(line.at.line), NULL)

static void tell_category(const struct sw_json *row, struct sw_buf *out)
{
    if (sw_str_is(sw_json_text(row, "kind"), "task"))
        sw_buf_cstr(out, _("task"));
    else
        sw_buf_str(out, sw_json_text(row, "category"));
}

static void tell_state(const struct sw_json *row, struct sw_buf *out)
{
    sw_buf_cstr(out, sw_json_is_true(row, "enabled") ? _("active") : _("switched off"));
}

static const struct sw_column columns[] = {LINE(SW_COLUMN)};

static struct sw_cell date_or(sw_day day, sw_day none, char out[SW_DATE_SIZE])
{
    return sw_cell_text(sw_str(day == none ? "" : sw_date_format(day, out)));
}

static void put_line(struct cli_rows *rows, const struct sw_ruleset *rs, size_t i)
{
    struct sw_buf streams = {0};
    struct sw_jw w = {.out = &streams};
    struct sw_rule_line line;
    char from[SW_DATE_SIZE];
    char until[SW_DATE_SIZE];

    sw_rule_line(rs, i, &line);
    sw_jw_array(&w);
    for (size_t k = 0; k < line.n_streams; k++)
        sw_jw_str(&w, line.stream[k]);
    sw_jw_end(&w);
    CLI_PUT_ROW(rows, columns, LINE);
    sw_buf_free(&streams);
}

int cli_rules_list(struct sw_call *c, int argc, char **argv)
{
    struct cli_rows rows = {.lines = (c->output == SW_OUTPUT_JSON_LINES)};
    struct sw_ruleset *rs;

    if (cli_unknown_options(argc, argv) || argc > 2)
        return CLI_USAGE;
    rs = load(c, argc == 2 ? argv[1] : NULL);
    if (rs == NULL)
        return CLI_FAILED;
    for (size_t i = 0; i < sw_ruleset_rules(rs); i++)
        put_line(&rows, rs, i);
    if (!(c->output == SW_OUTPUT_JSON_LINES))
        sw_rows_print(columns, SW_COUNTOF(columns), &rows.rows, stdout);
    sw_arena_free(&rows.arena);
    sw_ruleset_free(rs);
    return CLI_GOOD;
}

/* ---- one rule, or all --------------------------------------------------------------------- */

/* The rule asked for; SW_NONE after saying that there is none. */
static uint32_t find(struct sw_call *c, const struct sw_ruleset *rs, const char *typed)
{
    const char *name = sw_call_rule(c, rs, typed);
    uint32_t rule = sw_rule_find(rs, sw_str(name));
    struct sw_str near;

    if (rule != SW_NONE)
        return rule;
    near = sw_rule_nearest(rs, sw_str(name));
    if (near.n > 0)
        cli_fail(_("no rule %s; did you mean %.*s?"), name, SW_STR_ARG(near));
    else
        cli_fail(_("no rule %s; `shouwang rules list` tells which there are"), name);
    return SW_NONE;
}

static void print(struct sw_buf *text)
{
    fwrite(text->p, 1, text->n, stdout);
    sw_buf_free(text);
}

int cli_rules_read(struct sw_call *c, int argc, char **argv)
{
    struct sw_buf text = {0};
    bool complete = true;
    struct asked asked;
    struct sw_ruleset *rs;
    uint32_t only;

    if (!read_arguments(argc, argv, &asked))
        return CLI_USAGE;
    rs = load(c, asked.folder);
    if (rs == NULL)
        return CLI_FAILED;
    only = asked.rule == NULL ? 0 : find(c, rs, asked.rule);
    for (size_t i = 0; only != SW_NONE && i < sw_ruleset_rules(rs); i++) {
        if (asked.rule == NULL || i == only)
            complete &= sw_rule_read(rs, i, &text);
    }
    print(&text);
    if (!complete)
        fprintf(stderr, _("What stands in backquotes has no words, or no label in schema.yaml or "
                          "params.yaml.\n"));
    sw_ruleset_free(rs);
    return only == SW_NONE ? CLI_FAILED : CLI_GOOD;
}

int cli_rules_explain(struct sw_call *c, int argc, char **argv)
{
    struct sw_buf text = {0};
    struct asked asked;
    struct sw_ruleset *rs;
    uint32_t rule;

    if (!read_arguments(argc, argv, &asked) || asked.rule == NULL)
        return CLI_USAGE;
    rs = load(c, asked.folder);
    if (rs == NULL)
        return CLI_FAILED;
    rule = find(c, rs, asked.rule);
    if (rule != SW_NONE) {
        const struct sw_zone *zone = sw_ruleset_schema(rs)->zone;

        sw_rule_explain(rs, rule, sw_zone_day(zone, (sw_time)time(NULL) * SW_SECOND), &text);
        print(&text);
    }
    sw_ruleset_free(rs);
    return rule == SW_NONE ? CLI_FAILED : CLI_GOOD;
}

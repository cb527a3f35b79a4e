/* figures.c - what became of alerts, by month, level, rule or place: a table, CSV or JSON; and what
 * their visits were worth. */
#include "cli.h"
#include "service/rulecheck.h"
#include <shouwang/base/csv.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/share.h>
#include <shouwang/base/utf8.h>
#include <shouwang/engine/engine.h>
#include <shouwang/engine/lists.h>
#include <shouwang/report/figures.h>
#include <stdarg.h>
#include <stdlib.h>
#include <time.h>

/* Shares of one figure in another, in percent. */
static const struct {
    const char *name;
    enum sw_figure of, in;
    uint64_t least; /* of fewer nothing is said */
} shares[] = {
    {"in_time_percent", SW_FIGURE_IN_TIME, SW_FIGURE_TIMED, 1},
    {"precision_percent", SW_FIGURE_TRUE, SW_FIGURE_VERIFIED, SW_SHARE_LEAST},
    {"agreed_percent", SW_FIGURE_AGREED, SW_FIGURE_JUDGED, SW_SHARE_LEAST},
};

enum { SHARES = SW_COUNTOF(shares), TOWN_DIGITS = 9 };

/* Few households are in need in one month; the interval says how little is known. */
enum { JUDGED_LEAST = 5 };

/* What stands in a table beside figures: the shares, and put_each(). */
enum { IN_TIME = SW_FIGURES, PRECISION, AGREED, EACH };

/* A town's name by the nine digits of its code: cases keep only that of the village. */
struct towns {
    struct sw_intern code;
    struct sw_arena arena;
    struct sw_str *name;
    size_t cap;
};

struct printing {
    struct towns towns;
    struct sw_text_table *table; /* NULL: CSV or JSON lines */
    bool csv, in_all, worth, places;
    uint64_t few[SW_FIGURES]; /* places where too few were visited, together … */
    unsigned int n_few;       /* … and how many they are */
    struct sw_buf line;
};

/* Empty when there is too little to share. */
static void put_share(struct sw_buf *out, const uint64_t n[SW_FIGURES], int share)
{
    if (n[shares[share].in] >= shares[share].least)
        sw_buf_printf(out, "%.1f", 100 * (double)n[shares[share].of] / (double)n[shares[share].in]);
}

/* How many visits it takes to find a household of which it is true, and in brackets between which
 * two numbers that lies nine times of ten; for programs the three alone. */
static void put_each(struct sw_buf *out, const uint64_t n[SW_FIGURES], bool csv)
{
    struct sw_share_span s = sw_share_span(n[SW_FIGURE_TRUE], n[SW_FIGURE_VERIFIED]);
    double each = (double)n[SW_FIGURE_VERIFIED];

    if (n[SW_FIGURE_VERIFIED] < SW_SHARE_LEAST)
        sw_buf_cstr(out, csv ? ",," : _("too few to tell"));
    else if (n[SW_FIGURE_TRUE] == 0)
        sw_buf_printf(out, csv ? ",%.1f," : _("more than %.0f"), 1 / s.high);
    else
        sw_buf_printf(out, csv ? "%.1f,%.1f,%.1f" : "%.1f (%.1f–%.1f)",
                      each / (double)n[SW_FIGURE_TRUE], 1 / s.high, 1 / s.low);
}

/* ---- a table ------------------------------------------------------------------------------- */

static const struct sw_heading columns[] = {
    {N_("OF"), SW_ALIGN_LEFT},
    {N_("LABEL"), SW_ALIGN_LEFT},
    {N_("CASES"), SW_ALIGN_RIGHT},
    {N_("OPEN"), SW_ALIGN_RIGHT},
    {N_("ANSWERED"), SW_ALIGN_RIGHT},
    {N_("IN TIME %"), SW_ALIGN_RIGHT},
    {N_("OVERDUE"), SW_ALIGN_RIGHT},
    {N_("VISITS"), SW_ALIGN_RIGHT},
    {N_("TRUE"), SW_ALIGN_RIGHT},
    {N_("NOT TRUE"), SW_ALIGN_RIGHT},
    {N_("VISITS EACH (90 %)"), SW_ALIGN_RIGHT},
    {N_("PASSED UP"), SW_ALIGN_RIGHT},
    {N_("UNOWNED"), SW_ALIGN_RIGHT},
    {N_("TEXTS"), SW_ALIGN_RIGHT},
    {N_("UNDELIVERED"), SW_ALIGN_RIGHT},
    {N_("MISSED"), SW_ALIGN_RIGHT},
};

/* What stands in the columns behind the name. */
static const int cells[] = {
    SW_FIGURE_OPENED,
    SW_FIGURE_OPEN,
    SW_FIGURE_ANSWERED,
    IN_TIME,
    SW_FIGURE_OVERDUE,
    SW_FIGURE_VISITS,
    SW_FIGURE_TRUE,
    SW_FIGURE_NOT_TRUE,
    EACH,
    SW_FIGURE_PASSED_UP,
    SW_FIGURE_UNOWNED,
    SW_FIGURE_TEXTS,
    SW_FIGURE_UNDELIVERED,
    SW_FIGURE_MISSED,
};

static void put_cells(struct printing *p, const int *cell, size_t n_cells,
                      const uint64_t n[SW_FIGURES])
{
    for (size_t i = 0; i < n_cells; i++) {
        sw_buf_clear(&p->line);
        if (cell[i] < SW_FIGURES)
            sw_buf_printf(&p->line, "%llu", (unsigned long long)n[cell[i]]);
        else if (cell[i] == EACH)
            put_each(&p->line, n, false);
        else
            put_share(&p->line, n, cell[i] - SW_FIGURES);
        sw_text_table_add(p->table, sw_buf_view(&p->line));
    }
}

static void put_row(struct printing *p, const struct sw_figures_row *r)
{
    sw_text_table_add(p->table, r->key.n > 0 ? r->key : sw_str(p->in_all ? _("all") : "-"));
    sw_text_table_add(p->table, r->label);
    put_cells(p, cells, SW_COUNTOF(cells), r->n);
}

/* ---- what visits were worth ---------------------------------------------------------------- */

static const struct sw_heading worth_columns[] = {
    {N_("LABEL"), SW_ALIGN_LEFT},      {N_("VISITED"), SW_ALIGN_RIGHT},
    {N_("TRUE"), SW_ALIGN_RIGHT},      {N_("VISITS EACH (90 %)"), SW_ALIGN_RIGHT},
    {N_("QUESTIONS"), SW_ALIGN_RIGHT}, {N_("ANSWERED"), SW_ALIGN_RIGHT},
    {N_("AGREED %"), SW_ALIGN_RIGHT},
};

static const int worth_cells[] = {SW_FIGURE_VERIFIED, SW_FIGURE_TRUE, EACH,
                                  SW_FIGURE_ASKED,    SW_FIGURE_SAID, AGREED};

static void put_worth(struct printing *p, struct sw_str name, const uint64_t n[SW_FIGURES])
{
    sw_text_table_add(p->table, name);
    put_cells(p, worth_cells, SW_COUNTOF(worth_cells), n);
}

/* Places of which nothing can be said are one together. */
static bool is_few(struct printing *p, const struct sw_figures_row *r)
{
    if (!p->places || r->n[SW_FIGURE_VERIFIED] >= SW_SHARE_LEAST)
        return false;
    for (int i = 0; i < SW_FIGURES; i++)
        p->few[i] += r->n[i];
    p->n_few++;
    return true;
}

static void put_judgement(const char *who, uint64_t seen, uint64_t n)
{
    struct sw_share_span s = sw_share_span(seen, n);

    if (n < JUDGED_LEAST)
        printf(_("  %s: too few to tell (%llu answers)\n"), _(who), (unsigned long long)n);
    else
        printf(_("  %s: %.0f %% (%.0f–%.0f %%, %llu answers)\n"), _(who),
               100 * (double)seen / (double)n, 100 * s.low, 100 * s.high, (unsigned long long)n);
}

static void end_worth(struct printing *p, const uint64_t all[SW_FIGURES])
{
    if (p->n_few > 0 && p->few[SW_FIGURE_OPENED] < all[SW_FIGURE_OPENED]) {
        struct sw_buf name = {0};

        sw_buf_printf(&name, _("%u others"), p->n_few);
        put_worth(p, sw_buf_view(&name), p->few);
        sw_buf_free(&name);
    }
    put_worth(p, sw_str(_("all")), all);
    sw_text_table_print(p->table, stdout);
    if (all[SW_FIGURE_ASKED] == 0)
        return;
    printf(_("\nHow well people judge, where somebody went whatever they had said:\n"));
    put_judgement(N_("of a household in need they say so"), all[SW_FIGURE_NEEDY_SEEN],
                  all[SW_FIGURE_NEEDY]);
    put_judgement(N_("of one that copes they say so"), all[SW_FIGURE_COPING_SEEN],
                  all[SW_FIGURE_COPING]);
    printf(_("Visited later though people had said that they cope: %llu; in need: %llu\n"),
           (unsigned long long)all[SW_FIGURE_SAMPLED],
           (unsigned long long)all[SW_FIGURE_OVERLOOKED]);
}

/* ---- for programs -------------------------------------------------------------------------- */

static void put_names(struct sw_buf *out, const char *by)
{
    sw_buf_printf(out, "\xef\xbb\xbf%s,label", by); /* for Excel */
    for (int i = 0; i < SW_FIGURES; i++)
        sw_buf_printf(out, ",%s", sw_figure_name((enum sw_figure)i));
    for (int i = 0; i < SHARES; i++)
        sw_buf_printf(out, ",%s", shares[i].name);
    sw_buf_cstr(out, ",visits_per_true,visits_per_true_low,visits_per_true_high\r\n");
}

static void put_csv(struct sw_buf *out, const struct sw_figures_row *r)
{
    sw_csv_put(out, r->key, true);
    sw_csv_put(out, r->label, false);
    for (int i = 0; i < SW_FIGURES; i++)
        sw_buf_printf(out, ",%llu", (unsigned long long)r->n[i]);
    for (int i = 0; i < SHARES; i++) {
        sw_buf_char(out, ',');
        put_share(out, r->n, i);
    }
    sw_buf_char(out, ',');
    put_each(out, r->n, true);
    sw_buf_cstr(out, "\r\n");
}

static void put_json(struct sw_buf *out, const struct sw_figures_row *r)
{
    struct sw_jw w = {.out = out};

    sw_jw_object(&w);
    sw_jw_member(&w, "key", r->key);
    sw_jw_member(&w, "label", r->label);
    for (int i = 0; i < SW_FIGURES; i++)
        sw_jw_member_int(&w, sw_figure_name((enum sw_figure)i), (int64_t)r->n[i]);
    sw_jw_end(&w);
    sw_buf_char(out, '\n');
}

static void take_town(void *ctx, const struct sw_named_text *text, size_t n)
{
    struct towns *t = ctx;
    struct sw_str code = sw_utf8_prefix(sw_text_named(text, n, SW_STR("area"))->value, TOWN_DIGITS);
    uint32_t known = t->code.count;

    if (sw_intern_add(&t->code, code) < known)
        return;
    t->name = sw_grow(t->name, &t->cap, known + 1, sizeof(*t->name));
    t->name[known] = sw_arena_str(&t->arena, sw_text_named(text, n, SW_STR("town"))->value);
}

static void on_row(void *ctx, const struct sw_figures_row *row)
{
    struct printing *p = ctx;
    struct sw_figures_row named = *row;
    uint32_t town = sw_intern_find(&p->towns.code, row->key);
    const struct sw_figures_row *r = &named;

    if (row->label.n == 0 && town != SW_NONE)
        named.label = p->towns.name[town];
    if (p->worth && !p->in_all && !is_few(p, r))
        put_worth(p, r->label.n > 0 ? r->label : r->key, r->n);
    else if (p->table != NULL && !p->worth)
        put_row(p, r);
    if (p->table != NULL)
        return;
    sw_buf_clear(&p->line);
    if (p->csv)
        put_csv(&p->line, r);
    else
        put_json(&p->line, r);
    fwrite(p->line.p, 1, p->line.n, stdout);
}

/* ---- the verb ------------------------------------------------------------------------------ */

static bool read_by(const char *text, enum sw_figures_by *by)
{
    for (*by = SW_FIGURES_IN_ALL; *by < SW_FIGURES_BYS; (*by)++) {
        if (strcmp(text, sw_figures_by_name(*by)) == 0)
            return true;
    }
    cli_fail(_("figures are counted by all, month, level, rule, role, town or village, not by %s"),
             text);
    return false;
}

static struct sw_text_table *table_of(const struct printing *p)
{
    return p->worth ? sw_text_table_new(worth_columns, SW_COUNTOF(worth_columns))
                    : sw_text_table_new(columns, SW_COUNTOF(columns));
}

static int print_figures(struct sw_call *c, const struct sw_figures_filter *f, bool csv)
{
    struct printing p = {
        .csv = csv,
        .in_all = f->by == SW_FIGURES_IN_ALL,
        .worth = f->all != NULL,
        .places = f->by == SW_FIGURES_BY_TOWN || f->by == SW_FIGURES_BY_VILLAGE,
    };
    struct sw_engine *e = NULL;
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;

    sw_intern_init(&p.towns.code, (struct sw_hash_key){0, 0});
    if (f->by == SW_FIGURES_BY_TOWN && cli_open_engine(c, &e) != CLI_GOOD)
        return CLI_FAILED;
    if (f->by == SW_FIGURES_BY_TOWN)
        sw_engine_households(e, take_town, &p.towns);
    sw_engine_free(e);
    if (sw_query_open(&q, c->config->database, &err) != SW_OK)
        return cli_fail("%s", err.text);
    if (csv) {
        put_names(&p.line, sw_figures_by_name(f->by));
        fwrite(p.line.p, 1, p.line.n, stdout);
    } else if (!(c->output == SW_OUTPUT_JSON_LINES)) {
        p.table = table_of(&p);
    }
    rc = sw_query_figures(q, f, on_row, &p, &err);
    if (p.worth && rc == SW_OK)
        end_worth(&p, f->all);
    else if (p.table != NULL)
        sw_text_table_print(p.table, rc == SW_OK ? stdout : NULL);
    sw_buf_free(&p.line);
    free(p.towns.name);
    sw_arena_free(&p.towns.arena);
    sw_intern_free(&p.towns.code);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

int cli_figures(struct sw_call *c, int argc, char **argv)
{
    const char *by = cli_option(&argc, argv, "--by");
    const char *from = cli_option(&argc, argv, "--from");
    const char *until = cli_option(&argc, argv, "--until");
    const char *area = sw_call_id(c, "area", cli_option(&argc, argv, "--area"));
    bool csv = cli_flag(&argc, argv, "--csv");
    bool worth = cli_flag(&argc, argv, "--worth");
    uint64_t all[SW_FIGURES];
    struct sw_figures_filter f = {.from = 0, .until = INT64_MAX, .area = sw_str(area)};
    const struct sw_config *config;
    struct sw_diag diag = {0};
    struct sw_buf codes = {0};
    struct sw_ruleset *rs;
    int rc = CLI_USAGE;

    if (cli_unknown_options(argc, argv) || argc > 1 || (csv && (c->output == SW_OUTPUT_JSON_LINES)))
        return CLI_USAGE;
    config = sw_call_config(c);
    if (config == NULL)
        return CLI_FAILED;
    rs = sw_rules_compile(config->rules, &diag); /* the county's time zone is in its schema */
    if (rs == NULL)
        sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    if (rs == NULL)
        return CLI_FAILED;
    f.zone = sw_ruleset_schema(rs)->zone;
    f.now = (sw_time)time(NULL) * SW_SECOND;
    if (!sw_filter_area(c, f.area)) {
        sw_ruleset_free(rs);
        return CLI_FAILED;
    }
    sw_filter_area_codes(c, f.area, &codes);
    f.codes = sw_buf_view(&codes);
    if (worth && !csv &&
        !(c->output == SW_OUTPUT_JSON_LINES)) /* programs get every figure anyway */
        f.all = all;
    if (read_by(by != NULL ? by
                : worth    ? "rule"
                           : "month",
                &f.by) &&
        (from == NULL || sw_filter_month(c, from, false, &f.from)) &&
        (until == NULL || sw_filter_month(c, until, true, &f.until)) &&
        (f.from < f.until || !cli_fail(_("--from %s lies behind --until %s"), from, until)))
        rc = print_figures(c, &f, csv);
    sw_ruleset_free(rs);
    sw_buf_free(&codes);
    return rc;
}

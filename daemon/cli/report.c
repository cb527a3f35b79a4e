/* report.c - the county's month on one page, or as CSV: families and persons by cause, town, kind
 * of household and month, and the shares that offices ask for, as far as there are data. It is a
 * paper for offices, so its words are Chinese whatever LANG says. */
#include "cli.h"
#include <shouwang/base/csv.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/number.h>
#include <shouwang/engine/engine.h>
#include <shouwang/engine/lists.h>
#include <shouwang/report/happened.h>
#include <stdlib.h>
#include <time.h>

enum { YEAR = 12, ANY = -1, MERGED = 0 };

static const char *const titles[SW_HAPPENINGS] = {
    [SW_HAPPENED_ALERT] = "新增预警",   [SW_HAPPENED_TRUE] = "核实属实",
    [SW_HAPPENED_NOT_TRUE] = "不属实",  [SW_HAPPENED_HELPED] = "落实帮扶",
    [SW_HAPPENED_CLEARED] = "风险消除", [SW_HAPPENED_RELAPSED] = "又反弹",
    [SW_HAPPENED_MISSED] = "漏报",
};

/* A household; the first is whoever is registered no more. */
struct home {
    int32_t town, kind, persons; /* names by number */
    bool monitored, owned;
    uint32_t mark; /* the count that has met it last */
};

struct fact {
    int32_t month, cause; /* name by number */
    uint32_t home;
    uint8_t what; /* enum sw_happening */
};

struct report {
    struct sw_call *c;
    const struct sw_ruleset *rules;
    struct sw_str area;
    struct sw_intern homes, names;
    struct home *home;
    struct fact *fact;
    size_t n_homes, home_cap, n_facts, fact_cap;
    uint32_t mark;
    uint32_t bad_phones;
    int32_t month;
    bool csv;
    struct sw_buf line;
    struct sw_text_table *table;
};

/* ---- what there is -------------------------------------------------------------------------- */

static int32_t name_of(struct report *r, struct sw_str name)
{
    return (int32_t)sw_intern_add(&r->names, name.n > 0 ? name : SW_STR("其他"));
}

/* Empty also where the county's schema has no such fact. */
static struct sw_str called(const struct sw_named_text *text, size_t n, const char *name)
{
    const struct sw_named_text *t = sw_text_named(text, n, sw_str(name));

    return t == NULL ? SW_STR("") : t->value;
}

static void add_home(struct report *r, struct sw_str id, const struct home *home)
{
    sw_intern_add(&r->homes, id);
    r->home = sw_grow(r->home, &r->home_cap, r->n_homes + 1, sizeof(*r->home));
    r->home[r->n_homes++] = *home;
}

static void take_home(void *ctx, const struct sw_named_text *text, size_t n)
{
    struct report *r = ctx;
    int64_t persons = 0;

    if (!sw_str_starts(called(text, n, "area"), r->area))
        return;
    if (!sw_str_int(called(text, n, "members_n"), &persons))
        sw_str_int(called(text, n, "persons"), &persons);
    add_home(r, called(text, n, "household"),
             &(struct home){.town = name_of(r, called(text, n, "town")),
                            .kind = name_of(r, called(text, n, "kind")),
                            .persons = (int32_t)persons,
                            .monitored = sw_str_is(called(text, n, "monitored"), SW_YES),
                            .owned = called(text, n, "owner").n > 0});
}

static void take_fact(void *ctx, const struct sw_happened *h)
{
    struct report *r = ctx;
    uint32_t home = sw_intern_find(&r->homes, h->household);

    if (!sw_str_starts(h->area, r->area))
        return;
    r->fact = sw_grow(r->fact, &r->fact_cap, r->n_facts + 1, sizeof(*r->fact));
    r->fact[r->n_facts++] =
        (struct fact){.month = h->month,
                      .cause = name_of(r, sw_ruleset_category(r->rules, h->rule)),
                      .home = home == SW_NONE ? MERGED : home,
                      .what = (uint8_t)h->what};
}

/* ---- counting ------------------------------------------------------------------------------ */

/* Which facts a line of the report counts; ANY: all. */
struct choice {
    int32_t from, until; /* months, both within */
    int32_t cause, town, kind;
};

struct sum {
    uint32_t homes, persons;
};

static bool is_in(const struct report *r, const struct choice *c, const struct fact *f)
{
    const struct home *h = &r->home[f->home];

    return f->month >= c->from && f->month <= c->until &&
           (c->cause == ANY || c->cause == f->cause) && (c->town == ANY || c->town == h->town) &&
           (c->kind == ANY || c->kind == h->kind);
}

/* Each family once, whatever happened to it twice; `with`: only who had this, too. */
static struct sum count(struct report *r, const struct choice *c, enum sw_happening what,
                        enum sw_happening with)
{
    struct sum sum = {0, 0};
    uint32_t had = ++r->mark;
    uint32_t met = ++r->mark;

    for (size_t i = 0; i < r->n_facts; i++) {
        if (r->fact[i].what == with && is_in(r, c, &r->fact[i]))
            r->home[r->fact[i].home].mark = had;
    }
    for (size_t i = 0; i < r->n_facts; i++) {
        struct home *h = &r->home[r->fact[i].home];

        if (r->fact[i].what != what || !is_in(r, c, &r->fact[i]) || h->mark != had)
            continue;
        if (h != &r->home[MERGED])
            h->mark = met;
        sum.homes++;
        sum.persons += (uint32_t)h->persons;
    }
    return sum;
}

/* ---- lines --------------------------------------------------------------------------------- */

static void put_cell(struct report *r, struct sw_str text, bool first)
{
    if (r->csv)
        sw_csv_put(&r->line, text, first);
    else if (!first)
        sw_text_table_add(r->table, text);
}

static void put_sum(struct report *r, struct sum s)
{
    char text[32] = "";

    if (r->csv) {
        sw_buf_printf(&r->line, ",%u,%u", s.homes, s.persons);
        return;
    }
    if (s.homes > 0)
        snprintf(text, sizeof(text), "%u户%u人", s.homes, s.persons);
    sw_text_table_add(r->table, sw_str(text));
}

static void put_line(struct report *r, const char *section, struct sw_str name,
                     const struct choice *c)
{
    put_cell(r, sw_str(section), true);
    put_cell(r, name, false);
    for (int i = 0; i < SW_HAPPENINGS; i++)
        put_sum(r, count(r, c, (enum sw_happening)i, (enum sw_happening)i));
    if (r->csv)
        sw_buf_cstr(&r->line, "\r\n");
}

static bool has_any(struct report *r, const struct choice *c)
{
    size_t i = 0;

    while (i < r->n_facts && !is_in(r, c, &r->fact[i]))
        i++;
    return i < r->n_facts;
}

static void begin(struct report *r, const char *section)
{
    struct sw_heading column[SW_HAPPENINGS + 1] = {{section, SW_ALIGN_LEFT}};

    for (int i = 0; i < SW_HAPPENINGS; i++)
        column[i + 1] = (struct sw_heading){titles[i], SW_ALIGN_RIGHT};
    if (!r->csv)
        r->table = sw_text_table_new(column, SW_COUNTOF(column));
}

static void end(struct report *r)
{
    if (r->csv)
        return;
    sw_text_table_print(r->table, stdout);
    putchar('\n');
}

static struct sw_str month_text(int32_t month, char text[16])
{
    snprintf(text, 16, "%04d-%02d", month / YEAR, month % YEAR + 1);
    return sw_str(text);
}

static void put_totals(struct report *r)
{
    int32_t m = r->month;
    const struct choice month = {m, m, ANY, ANY, ANY};
    const struct choice before = {m - 1, m - 1, ANY, ANY, ANY};
    const struct choice year = {m - m % YEAR, m, ANY, ANY, ANY};

    begin(r, "总数");
    put_line(r, "总数", SW_STR("本月"), &month);
    put_line(r, "总数", SW_STR("上月"), &before);
    put_line(r, "总数", SW_STR("今年以来"), &year);
    end(r);
}

/* A line for each name that something happened to in the month. */
static void put_names(struct report *r, const char *section, size_t member)
{
    begin(r, section);
    for (uint32_t k = 1; k <= r->names.count; k++) {
        uint32_t i = k % r->names.count; /* "其他" comes last */
        struct choice c = {r->month, r->month, ANY, ANY, ANY};

        *(int32_t *)((char *)&c + member) = (int32_t)i;
        if (has_any(r, &c))
            put_line(r, section, sw_intern_text(&r->names, i), &c);
    }
    end(r);
}

static void put_months(struct report *r)
{
    begin(r, "按月份");
    for (int32_t m = r->month - YEAR + 1; m <= r->month; m++) {
        const struct choice c = {m, m, ANY, ANY, ANY};
        char text[16];

        if (has_any(r, &c))
            put_line(r, "按月份", month_text(m, text), &c);
    }
    end(r);
}

/* ---- shares -------------------------------------------------------------------------------- */

static void put_figure(struct report *r, const char *name, const char *value, const char *how)
{
    put_cell(r, SW_STR("指标"), true);
    put_cell(r, sw_str(name), false);
    put_cell(r, sw_str(value), false);
    put_cell(r, sw_str(how), false);
    if (r->csv)
        sw_buf_cstr(&r->line, "\r\n");
}

static void put_share(struct report *r, const char *name, uint32_t part, uint32_t whole,
                      const char *how)
{
    char text[64] = "还没有";

    if (whole > 0)
        snprintf(text, sizeof(text), "%.1f%%（%u/%u）", 100.0 * part / whole, part, whole);
    put_figure(r, name, text, how);
}

/* Nobody told what these are made of. */
static void put_missing(struct report *r)
{
    static const char *const missing[][2] = {
        {"识别精准率、退出精准率", "要有上级入户抽查的结果"},
        {"贫困发生率", "2021年起不再认定贫困人口"},
        {"人均可支配收入增幅、增量", "登记表里只有最近一次核实的收入"},
        {"群众满意度", "没有登记"},
    };

    for (size_t i = 0; i < SW_COUNTOF(missing); i++)
        put_figure(r, missing[i][0], "缺数据", missing[i][1]);
}

static void put_shares(struct report *r)
{
    static const struct sw_heading columns[] = {
        {"指标（今年以来）", SW_ALIGN_LEFT}, {"数值", SW_ALIGN_LEFT}, {"怎么算的", SW_ALIGN_LEFT}};
    const struct choice year = {r->month - r->month % YEAR, r->month, ANY, ANY, ANY};
    uint32_t is_true = count(r, &year, SW_HAPPENED_TRUE, SW_HAPPENED_TRUE).homes;
    uint32_t not_true = count(r, &year, SW_HAPPENED_NOT_TRUE, SW_HAPPENED_NOT_TRUE).homes;
    uint32_t helped = count(r, &year, SW_HAPPENED_TRUE, SW_HAPPENED_HELPED).homes;
    uint32_t cleared = count(r, &year, SW_HAPPENED_CLEARED, SW_HAPPENED_CLEARED).homes;
    uint32_t relapsed = count(r, &year, SW_HAPPENED_CLEARED, SW_HAPPENED_RELAPSED).homes;
    uint32_t missed = count(r, &year, SW_HAPPENED_MISSED, SW_HAPPENED_MISSED).homes;
    uint32_t monitored = 0;
    uint32_t owned = 0;
    char phones[32];

    for (size_t i = MERGED + 1; i < r->n_homes; i++) {
        monitored += r->home[i].monitored;
        owned += r->home[i].monitored && r->home[i].owned;
    }
    if (!r->csv)
        r->table = sw_text_table_new(columns, SW_COUNTOF(columns));
    put_share(r, "监测精准度", is_true, is_true + not_true, "核实过的户里属实的");
    put_share(r, "预警覆盖", is_true, is_true + missed, "有困难的户里先有预警的，其余是漏报");
    put_share(r, "政策到位率", helped, is_true, "属实的户里落实了帮扶的");
    put_share(r, "解除后稳定", cleared - relapsed, cleared, "解除风险的户里没有反弹的");
    put_share(r, "风险发生率", is_true, (uint32_t)r->n_homes - 1, "登记的农户里核实属实的");
    put_share(r, "纳入监测", monitored, (uint32_t)r->n_homes - 1, "登记的农户里的监测户");
    put_share(r, "责任落实", owned, monitored, "监测户里有责任人的");
    snprintf(phones, sizeof(phones), "%u个", r->bad_phones);
    put_figure(r, "送不到的手机号", phones, "名单见 shouwang phones bad");
    put_missing(r);
    end(r);
}

/* ---- the whole ----------------------------------------------------------------------------- */

static int gather(struct report *r, const struct sw_schema *schema)
{
    struct sw_arena arena = {0};
    struct sw_engine *e;
    struct sw_query *q;
    struct sw_err err;
    enum sw_code rc;

    if (cli_open_engine(r->c, &e) != CLI_GOOD)
        return CLI_FAILED;
    add_home(r, SW_STR(""), &(struct home){.town = name_of(r, SW_STR("")), .kind = 0});
    sw_engine_households(e, take_home, r);
    r->bad_phones = (uint32_t)sw_list_read(e, &sw_list_phones, &arena)->count;
    sw_arena_free(&arena);
    sw_engine_free(e);
    if (cli_open_store(r->c, &q) != CLI_GOOD)
        return CLI_FAILED;
    rc = sw_query_happened(q, schema->zone, take_fact, r, &err);
    sw_query_close(q);
    return rc == SW_OK ? CLI_GOOD : cli_fail("%s", err.text);
}

static void put_head(struct report *r, const struct sw_schema *schema)
{
    sw_time now = (sw_time)time(NULL) * SW_SECOND;
    sw_day today = sw_zone_day(schema->zone, now);
    struct sw_civil day = sw_civil_of(today);
    char text[SW_DATE_SIZE];

    if (r->csv) {
        sw_buf_cstr(&r->line, "\xef\xbb\xbf分类,名称"); /* for Excel */
        for (int i = 0; i < SW_HAPPENINGS; i++)
            sw_buf_printf(&r->line, ",%s户,%s人", titles[i], titles[i]);
        sw_buf_cstr(&r->line, "\r\n");
        return;
    }
    printf("防止返贫监测帮扶月报　%d年%d月%s\n制表 "
           "%s。每户一个月里同一件事只算一次；当月又撤销的预警不算。\n\n",
           r->month / YEAR, r->month % YEAR + 1,
           day.year * YEAR + day.month - 1 == r->month ? "（还没有过完）" : "",
           sw_date_format(today, text));
}

static void put_all(struct report *r, const struct sw_schema *schema)
{
    put_head(r, schema);
    put_totals(r);
    put_names(r, "按原因", offsetof(struct choice, cause));
    put_names(r, "按乡镇", offsetof(struct choice, town));
    put_names(r, "按户类型", offsetof(struct choice, kind));
    put_months(r);
    put_shares(r);
    if (r->csv)
        fwrite(r->line.p, 1, r->line.n, stdout);
}

/* "2026-11"; nothing: the month before this one. */
static bool read_month(struct sw_call *call, const char *typed, int32_t *month)
{
    sw_time at = (sw_time)time(NULL) * SW_SECOND;
    bool good = typed == NULL || sw_filter_month(call, typed, false, &at);
    struct sw_civil c = sw_civil_of(
        (sw_day)sw_floor_div(at + sw_local_utc_offset(at) * SW_SECOND, 86400 * SW_SECOND));

    *month = c.year * YEAR + c.month - 1 - (typed == NULL);
    return good;
}

int cli_report(struct sw_call *c, int argc, char **argv)
{
    struct report r = {.c = c};
    const struct sw_schema *schema;
    int status = CLI_USAGE;

    r.area = sw_str(sw_call_id(c, "area", cli_option(&argc, argv, "--area")));
    r.csv = cli_flag(&argc, argv, "--csv");
    if (cli_unknown_options(argc, argv) || argc > 2 || (c->output == SW_OUTPUT_JSON_LINES))
        return CLI_USAGE;
    if (sw_call_config(c) == NULL || !sw_filter_area(c, r.area))
        return CLI_FAILED;
    r.rules = sw_call_rules(c);
    if (r.rules == NULL)
        return cli_fail(_("%s: these rules cannot be used; `shouwang check rules` says why"),
                        c->config->rules);
    schema = sw_ruleset_schema(r.rules);
    sw_intern_init(&r.homes, (struct sw_hash_key){0, 0});
    sw_intern_init(&r.names, (struct sw_hash_key){0, 0});
    if (read_month(c, argc > 1 ? argv[1] : NULL, &r.month))
        status = gather(&r, schema);
    if (status == CLI_GOOD)
        put_all(&r, schema);
    sw_intern_free(&r.homes);
    sw_intern_free(&r.names);
    free(r.home);
    free(r.fact);
    sw_buf_free(&r.line);
    return status;
}

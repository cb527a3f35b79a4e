/* report_month.c - the monthly report: households and persons by cause, township, household kind
 * and month, and the indicators that higher offices ask for. It is an official paper, so it is in
 * Chinese in every locale. */
#include "api/ids.h"
#include "config/config.h"
#include "report.h"
#include <shouwang/base/clock.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/census.h>
#include <shouwang/report/milestones.h>
#include <shouwang/report/statistics.h>
#include <shouwang/report/text_table.h>
#include <stdlib.h>

enum { YEAR = 12, ANY = -1, UNREGISTERED = 0 };

/* The JSON key and the column title for each count of the monthly report (enum
 * sw_milestone_kind). */
static const struct {
    const char *key, *title;
} columns[SW_MILESTONE_KINDS] = {
    [SW_MILESTONE_ALERT] = {"alerts", "新增预警"},
    [SW_MILESTONE_TRUE] = {"true", "核实属实"},
    [SW_MILESTONE_NOT_TRUE] = {"not_true", "不属实"},
    [SW_MILESTONE_HELPED] = {"helped", "落实帮扶"},
    [SW_MILESTONE_CLEARED] = {"cleared", "风险消除"},
    [SW_MILESTONE_RELAPSED] = {"relapsed", "又反弹"},
    [SW_MILESTONE_MISSED] = {"missed", "漏报"},
};

/* A household in the monthly report. The entry at index UNREGISTERED stands for all households that
 * are no longer in the register. */
struct home {
    /* The household's township and kind, both as indexes into month_report.names, and its number of
     * members. */
    int32_t town, kind, persons;
    bool monitored, owned;
    /* Scratch value with which count() flags this household as seen, so that one figure of the
     * monthly report includes it only once. */
    uint32_t mark;
};

struct fact {
    /* The month of this counted occurrence, such as a household's confirmed alert, and the name of
     * its cause as an index into month_report.names. */
    int32_t month, cause;
    uint32_t home;
    /* Which of the occurrences counted in the monthly report this is, such as a confirmed alert or
     * help given: an enum sw_milestone_kind. */
    uint8_t what;
};

/* The state of one monthly report while it is built. The page, the CSV and the JSON are all built,
 * and only the requested one is output. */
struct month_report {
    const struct sw_engine *engine;
    const struct sw_ruleset *rules;
    struct sw_str area, codes; /* from sw_filter_area_arg() */
    struct sw_intern ids;      /* maps a household id to its index in `homes` */
    /* the names of townships, household kinds and causes, each stored once */
    struct sw_intern names;
    SW_ROWS(struct home) homes;
    SW_ROWS(struct fact) facts; /* in order of month */
    /* counter from which count() takes new values for home.mark, to flag the households that it has
     * already seen */
    uint32_t mark;
    uint32_t bad_phones;
    int32_t month; /* the month reported on, as year * 12 + month, with January as 0 */
    FILE *page;    /* receives the report as text for people; NULL for CSV or JSON output */
    struct sw_text_table *table;
    struct sw_buf csv;
    struct sw_jw *w;
};

/* ---- collecting households and milestones ------------------------------------------------- */

static int32_t name_of(struct month_report *r, struct sw_str name)
{
    return (int32_t)sw_intern_add(&r->names, name.n > 0 ? name : SW_STR("其他"));
}

static void add_home(struct month_report *r, struct sw_str id, const struct home *home)
{
    sw_intern_add(&r->ids, id);
    *SW_ADD(r->homes) = *home;
}

static void take_home(void *ctx, const struct sw_census_row *row)
{
    struct month_report *r = ctx;

    if (sw_area_matches(row->area, r->area, r->codes))
        add_home(r, row->id,
                 &(struct home){.town = name_of(r, row->town),
                                .kind = name_of(r, row->kind),
                                .persons = (int32_t)row->persons,
                                .monitored = row->is_monitored,
                                .owned = row->has_owner});
}

static void take_fact(void *ctx, const struct sw_milestone *h)
{
    struct month_report *r = ctx;
    struct sw_case_row c = {.household = h->name};
    uint32_t home;

    if (h->kind != SW_MILESTONE_MISSED)
        sw_engine_case(r->engine, h->number, &c);
    home = sw_intern_find(&r->ids, c.household);
    if (c.household.n == 0 || (home == SW_NONE && !sw_area_matches(c.area, r->area, r->codes)))
        return;
    *SW_ADD(r->facts) = (struct fact){.month = h->month,
                                      .cause = name_of(r, sw_ruleset_category(r->rules, h->name)),
                                      .home = home == SW_NONE ? UNREGISTERED : home,
                                      .what = (uint8_t)h->kind};
}

static int by_month(const void *a, const void *b)
{
    return ((const struct fact *)a)->month - ((const struct fact *)b)->month;
}

/* Collects the households from the engine, and their milestones from the database. In the daemon
 * two processes do that at the same time. */
static enum sw_code collect(struct month_report *r, struct sw_call *call, struct sw_err *err)
{
    const struct sw_zone *zone = sw_ruleset_schema(r->rules)->zone;
    const struct sw_config *config = sw_call_config(call);
    struct sw_milestone_worker worker = {0};
    enum sw_code rc;

    if (call->api != NULL)
        worker = sw_milestone_worker_start(config->database, config->key_file, zone, r->month);
    add_home(r, SW_STR(""), &(struct home){.town = name_of(r, SW_STR(""))});
    sw_engine_census(sw_call_engine(call), take_home, r);
    rc = call->api != NULL ? sw_milestone_worker_finish(worker, take_fact, r, err)
                           : sw_query_milestones(call->query, zone, r->month, take_fact, r, err);
    if (r->facts.n > 0)
        qsort(r->facts.at, r->facts.n, sizeof(*r->facts.at), by_month);
    return rc;
}

/* ---- counting ----------------------------------------------------------------------------- */

/* Selects the households that one line of the monthly report counts: by month, cause, township and
 * household kind. ANY matches every value. */
struct selection {
    int32_t from, until; /* the first and the last month to count, both inclusive */
    int32_t cause, town, kind;
};

struct sum {
    uint32_t homes, persons;
};

/* Returns the index of the first fact in or after `month`. */
static size_t first_of(const struct month_report *r, int32_t month)
{
    return sw_first(r->facts.at, r->facts.n, sizeof(struct fact), offsetof(struct fact, month),
                    sizeof(month), (uint64_t)month);
}

static bool is_in(const struct month_report *r, const struct selection *c, const struct fact *f)
{
    const struct home *h = &r->homes.at[f->home];

    return f->month >= c->from && f->month <= c->until &&
           (c->cause == ANY || c->cause == f->cause) && (c->town == ANY || c->town == h->town) &&
           (c->kind == ANY || c->kind == h->kind);
}

/* Counts the selected households, and their persons, to which both `what` and `with` happened, such
 * as a confirmed alert and help. A registered household counts once, even if it has several
 * cases. */
static struct sum count(struct month_report *r, const struct selection *c,
                        enum sw_milestone_kind what, enum sw_milestone_kind with)
{
    struct sum sum = {0, 0};
    uint32_t had = ++r->mark;
    uint32_t met = ++r->mark;
    size_t from = first_of(r, c->from);
    size_t to = first_of(r, c->until + 1);

    for (size_t i = from; i < to; i++) {
        if (r->facts.at[i].what == with && is_in(r, c, &r->facts.at[i]))
            r->homes.at[r->facts.at[i].home].mark = had;
    }
    for (size_t i = from; i < to; i++) {
        struct home *h = &r->homes.at[r->facts.at[i].home];

        if (r->facts.at[i].what != what || !is_in(r, c, &r->facts.at[i]) || h->mark != had)
            continue;
        if (h != &r->homes.at[UNREGISTERED])
            h->mark = met;
        sum.homes++;
        sum.persons += (uint32_t)h->persons;
    }
    return sum;
}

/* ---- lines -------------------------------------------------------------------------------- */

static void put_line(struct month_report *r, const char *section, struct sw_str name,
                     const struct selection *c)
{
    sw_csv_put_text(&r->csv, sw_str(section), true);
    sw_csv_put_text(&r->csv, name, false);
    sw_text_table_add(r->table, name);
    sw_jw_object(r->w);
    sw_jw_member(r->w, "section", sw_str(section));
    sw_jw_member(r->w, "name", name);
    for (enum sw_milestone_kind i = 0; i < SW_MILESTONE_KINDS; i++) {
        struct sum s = count(r, c, i, i);
        char text[32];

        snprintf(text, sizeof(text), "%u户%u人", s.homes, s.persons);
        sw_text_table_add(r->table, sw_str(s.homes > 0 ? text : ""));
        sw_buf_printf(&r->csv, ",%u,%u", s.homes, s.persons);
        sw_jw_map(r->w, columns[i].key);
        sw_jw_member_int(r->w, "households", s.homes);
        sw_jw_member_int(r->w, "persons", s.persons);
        sw_jw_end(r->w);
    }
    sw_jw_end(r->w);
    sw_buf_cstr(&r->csv, "\r\n");
}

static bool has_any(struct month_report *r, const struct selection *c)
{
    size_t i = first_of(r, c->from);

    while (i < r->facts.n && !is_in(r, c, &r->facts.at[i]))
        i++;
    return i < r->facts.n;
}

static void begin(struct month_report *r, const char *section)
{
    struct sw_heading column[SW_MILESTONE_KINDS + 1] = {{section, SW_ALIGN_LEFT}};

    for (int i = 0; i < SW_MILESTONE_KINDS; i++)
        column[i + 1] = (struct sw_heading){columns[i].title, SW_ALIGN_RIGHT};
    r->table = sw_text_table_new(column, SW_COUNTOF(column));
}

static void end(struct month_report *r)
{
    sw_text_table_print(r->table, r->page);
    if (r->page != NULL)
        fputc('\n', r->page);
}

static struct sw_str month_text(int32_t month, char text[16])
{
    snprintf(text, 16, "%04d-%02d", month / YEAR, month % YEAR + 1);
    return sw_str(text);
}

static void put_totals(struct month_report *r)
{
    int32_t m = r->month;
    const struct selection month = {m, m, ANY, ANY, ANY};
    const struct selection before = {m - 1, m - 1, ANY, ANY, ANY};
    const struct selection year = {m - m % YEAR, m, ANY, ANY, ANY};

    begin(r, "总数");
    put_line(r, "总数", SW_STR("本月"), &month);
    put_line(r, "总数", SW_STR("上月"), &before);
    put_line(r, "总数", SW_STR("今年以来"), &year);
    end(r);
}

/* Writes a section of the monthly report, with one line for each cause, township or household kind
 * that has anything to count in the month. `member` chooses among the three: it is the offset of
 * that field in struct selection. */
static void put_names(struct month_report *r, const char *section, size_t member)
{
    begin(r, section);
    for (uint32_t k = 1; k <= r->names.count; k++) {
        /* Visit the names of townships, household kinds and causes in order, except that index 0,
         * the catch-all "其他" (other), comes last. */
        uint32_t i = k % r->names.count;
        struct selection c = {r->month, r->month, ANY, ANY, ANY};

        *(int32_t *)((char *)&c + member) = (int32_t)i;
        if (has_any(r, &c))
            put_line(r, section, sw_intern_text(&r->names, i), &c);
    }
    end(r);
}

static void put_months(struct month_report *r)
{
    begin(r, "按月份");
    for (int32_t m = r->month - YEAR + 1; m <= r->month; m++) {
        const struct selection c = {m, m, ANY, ANY, ANY};
        char text[16];

        if (has_any(r, &c))
            put_line(r, "按月份", month_text(m, text), &c);
    }
    end(r);
}

/* ---- indicators --------------------------------------------------------------------------- */

static void put_indicator(struct month_report *r, const char *name, const char *value,
                          const char *how)
{
    const char *const cells[][2] = {{"name", name}, {"value", value}, {"method", how}};

    sw_csv_put_text(&r->csv, SW_STR("指标"), true);
    sw_jw_object(r->w);
    for (size_t i = 0; i < SW_COUNTOF(cells); i++) {
        sw_text_table_add(r->table, sw_str(cells[i][1]));
        sw_csv_put_text(&r->csv, sw_str(cells[i][1]), false);
        sw_jw_member(r->w, cells[i][0], sw_str(cells[i][1]));
    }
    sw_jw_end(r->w);
    sw_buf_cstr(&r->csv, "\r\n");
}

static void put_share(struct month_report *r, const char *name, uint32_t some, uint32_t whole,
                      const char *how)
{
    char text[64] = "还没有";

    if (whole > 0)
        snprintf(text, sizeof(text), "%.1f%%（%u/%u）", 100.0 * some / whole, some, whole);
    put_indicator(r, name, text, how);
}

/* Writes the official indicators for which Shouwang has no data, each with the reason. */
static void put_missing(struct month_report *r)
{
    static const char *const missing[][2] = {
        {"识别精准率、退出精准率", "要有上级入户抽查的结果"},
        {"贫困发生率", "2021年起不再认定贫困人口"},
        {"人均可支配收入增幅、增量", "登记表里只有最近一次核实的收入"},
        {"群众满意度", "没有登记"},
    };

    for (size_t i = 0; i < SW_COUNTOF(missing); i++)
        put_indicator(r, missing[i][0], "缺数据", missing[i][1]);
}

static void put_shares(struct month_report *r)
{
    static const struct sw_heading headings[] = {
        {"指标（今年以来）", SW_ALIGN_LEFT}, {"数值", SW_ALIGN_LEFT}, {"怎么算的", SW_ALIGN_LEFT}};
    const struct selection year = {r->month - r->month % YEAR, r->month, ANY, ANY, ANY};
    uint32_t is_true = count(r, &year, SW_MILESTONE_TRUE, SW_MILESTONE_TRUE).homes;
    uint32_t not_true = count(r, &year, SW_MILESTONE_NOT_TRUE, SW_MILESTONE_NOT_TRUE).homes;
    uint32_t helped = count(r, &year, SW_MILESTONE_TRUE, SW_MILESTONE_HELPED).homes;
    uint32_t cleared = count(r, &year, SW_MILESTONE_CLEARED, SW_MILESTONE_CLEARED).homes;
    uint32_t relapsed = count(r, &year, SW_MILESTONE_CLEARED, SW_MILESTONE_RELAPSED).homes;
    uint32_t missed = count(r, &year, SW_MILESTONE_MISSED, SW_MILESTONE_MISSED).homes;
    uint32_t monitored = 0;
    uint32_t owned = 0;
    char phones[32];

    for (size_t i = UNREGISTERED + 1; i < r->homes.n; i++) {
        monitored += r->homes.at[i].monitored;
        owned += r->homes.at[i].monitored && r->homes.at[i].owned;
    }
    r->table = sw_text_table_new(headings, SW_COUNTOF(headings));
    put_share(r, "监测精准度", is_true, is_true + not_true, "核实过的户里属实的");
    put_share(r, "预警覆盖", is_true, is_true + missed, "有困难的户里先有预警的，其余是漏报");
    put_share(r, "政策到位率", helped, is_true, "属实的户里落实了帮扶的");
    put_share(r, "解除后稳定", cleared - relapsed, cleared, "解除风险的户里没有反弹的");
    put_share(r, "风险发生率", is_true, r->homes.n - 1, "登记的农户里核实属实的");
    put_share(r, "纳入监测", monitored, r->homes.n - 1, "登记的农户里的监测户");
    put_share(r, "责任落实", owned, monitored, "监测户里有责任人的");
    snprintf(phones, sizeof(phones), "%u个", r->bad_phones);
    put_indicator(r, "送不到的手机号", phones, "名单见 shouwang cadre unreachable");
    put_missing(r);
    end(r);
}

/* ---- the report --------------------------------------------------------------------------- */

static void put_report(struct month_report *r, sw_day today)
{
    struct sw_civil day = sw_civil_of(today);
    char text[16];

    sw_jw_member(r->w, "month", month_text(r->month, text));
    sw_buf_cstr(&r->csv, "\xef\xbb\xbf分类,名称"); /* Excel needs the byte order mark */
    for (int i = 0; i < SW_MILESTONE_KINDS; i++)
        sw_buf_printf(&r->csv, ",%s户,%s人", columns[i].title, columns[i].title);
    sw_buf_cstr(&r->csv, "\r\n");
    if (r->page != NULL)
        fprintf(r->page,
                "防止返贫监测帮扶月报　%d年%d月%s\n制表 "
                "%s。每户一个月里同一件事只算一次；当月又撤销的预警不算。\n\n",
                r->month / YEAR, r->month % YEAR + 1,
                day.year * YEAR + day.month - 1 == r->month ? "（还没有过完）" : "",
                sw_date_format(today, text));
    sw_jw_map(r->w, "titles");
    for (int i = 0; i < SW_MILESTONE_KINDS; i++)
        sw_jw_member(r->w, columns[i].key, sw_str(columns[i].title));
    sw_jw_end(r->w);
    sw_jw_list(r->w, "rows");
    put_totals(r);
    put_names(r, "按原因", offsetof(struct selection, cause));
    put_names(r, "按乡镇", offsetof(struct selection, town));
    put_names(r, "按户类型", offsetof(struct selection, kind));
    put_months(r);
    sw_jw_end(r->w);
    sw_jw_list(r->w, "indicators");
    put_shares(r);
    sw_jw_end(r->w);
}

/* Returns the requested month or, if there is none, the month before `today`. */
static int32_t read_month(struct sw_call *call, sw_day today)
{
    struct sw_str typed = sw_arg(call, "month");
    sw_day first;
    bool is_given =
        sw_date_parse(sw_arena_printf(&call->arena, "%.*s-01", SW_STR_ARG(typed)), &first);
    struct sw_civil day = sw_civil_of(is_given ? first : today);

    return day.year * YEAR + day.month - (is_given ? 1 : 2);
}

enum sw_status sw_report_month(struct sw_call *call)
{
    struct sw_buf unused = {0};
    struct sw_jw discarded = {.out = &unused};
    struct month_report r = {.page = call->output == SW_OUTPUT_TABLE ? call->text : NULL};
    const struct sw_zone *zone;
    struct sw_err err;
    enum sw_code rc;

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    if (!sw_filter_area_arg(call, &r.area, &r.codes))
        return SW_STATUS_INVALID;
    r.engine = sw_call_engine(call);
    r.rules = sw_engine_rules(r.engine);
    r.w = r.page != NULL || call->output == SW_OUTPUT_CSV ? &discarded : &call->w;
    zone = sw_ruleset_schema(r.rules)->zone;
    r.month = read_month(call, sw_zone_day(zone, sw_realtime()));
    r.bad_phones = sw_list_read(sw_call_engine(call), &sw_list_phones, &call->arena)->count;
    sw_jw_object(&discarded);
    sw_intern_init(&r.ids, (struct sw_hash_key){0, 0});
    sw_intern_init(&r.names, (struct sw_hash_key){0, 0});
    rc = collect(&r, call, &err);
    if (rc == SW_OK)
        put_report(&r, sw_zone_day(zone, sw_realtime()));
    if (rc == SW_OK && call->output == SW_OUTPUT_CSV)
        fwrite(r.csv.p, 1, r.csv.n, call->text);
    sw_intern_free(&r.ids);
    sw_intern_free(&r.names);
    free(r.homes.at);
    free(r.facts.at);
    sw_buf_free(&r.csv);
    sw_buf_free(&unused);
    return rc == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}

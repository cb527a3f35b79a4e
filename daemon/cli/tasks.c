/* tasks.c - what is to be found out or done: household by household, or how many by village. The
 * database has tasks by the ids of households; what people call them, the engine knows. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>
#include <shouwang/rules/describe.h>
#include <shouwang/store/query.h>
#include <stdlib.h>

struct family {
    struct sw_str area, town, village, name, owner;
};

/* An open task, to be counted. */
struct open_task {
    const struct family *of;
    struct sw_str rule;
};

struct choice {
    struct sw_str area, rule; /* how its code begins; empty: any */
    bool all;
    const struct sw_ruleset *rules;
    struct sw_arena arena;
    struct sw_intern ids; /* of households */
    struct family *family;
    size_t cap;
    struct cli_rows *rows;
    uint32_t left; /* rows to be shown */
    SW_ROWS(struct open_task) open;
};

/* ---- whose they are ------------------------------------------------------------------------- */

static void take_family(void *ctx, const struct sw_named_text *text, size_t n)
{
    static const char *const names[] = {"area", "town", "village", "name", "owner"};
    struct choice *c = ctx;
    uint32_t id = sw_intern_add(&c->ids, sw_text_named(text, n, SW_STR("household"))->value);
    struct sw_str value[SW_COUNTOF(names)];

    for (size_t i = 0; i < SW_COUNTOF(names); i++)
        value[i] = sw_arena_str(&c->arena, sw_text_named(text, n, sw_str(names[i]))->value);
    c->family = sw_grow(c->family, &c->cap, id + 1, sizeof(*c->family));
    c->family[id] = (struct family){value[0], value[1], value[2], value[3], value[4]};
}

/* NULL: it was not asked for. */
static const struct family *family_of(const struct choice *c, const struct sw_task_row *t)
{
    static const struct family nobody; /* who waits to be registered */
    uint32_t id = sw_intern_find(&c->ids, t->household);
    const struct family *f = id == SW_NONE ? &nobody : &c->family[id];

    return sw_str_starts(f->area, c->area) && (c->rule.n == 0 || sw_str_eq(t->rule, c->rule))
               ? f
               : NULL;
}

/* ---- one by one ----------------------------------------------------------------------------- */

#define TASK(COLUMN)                                                                               \
    COLUMN("at_us", sw_cell_int(t->opened), "时间", "TIME", SW_FORMAT_CLOCK)                       \
    COLUMN("closed_us", SW_CELL_IF(t->closed != 0, sw_cell_int(t->closed)), "办结", "SETTLED",     \
           SW_FORMAT_CLOCK, .is_rare = true)                                                       \
    COLUMN("town", sw_cell_text(f->town), "乡镇", "TOWN")                                          \
    COLUMN("village", sw_cell_text(f->village), "村", "VILLAGE")                                   \
    COLUMN("name", sw_cell_text(f->name), "户主", "NAME")                                          \
    COLUMN("household", sw_cell_text(t->household), "户", "HOUSEHOLD")                             \
    COLUMN("owner", sw_cell_text(f->owner), "责任人", "OWNER")                                     \
    COLUMN("area", sw_cell_text(t->area), NULL)                                                    \
    COLUMN("rule", sw_cell_text(t->rule), "规则", "RULE")                                          \
    COLUMN("text", sw_cell_text(t->text), "内容", "TEXT")

static const struct sw_column task_columns[] = {TASK(SW_COLUMN)};

static void on_task(void *ctx, const struct sw_task_row *t)
{
    struct choice *c = ctx;
    const struct family *f = c->left == 0 ? NULL : family_of(c, t);

    if (f == NULL)
        return;
    c->left--;
    CLI_PUT_ROW(c->rows, task_columns, TASK);
}

static enum sw_code ask_tasks(struct sw_query *q, void *filter, uint32_t limit, struct cli_rows *l,
                              struct sw_err *err)
{
    struct choice *c = filter;

    c->rows = l;
    c->left = limit;
    return sw_query_tasks(q, c->all, UINT32_MAX, on_task, c, err);
}

/* ---- by village ----------------------------------------------------------------------------- */

#define AREA(COLUMN)                                                                               \
    COLUMN("area", sw_cell_text(t->of->area), NULL)                                                \
    COLUMN("town", sw_cell_text(t->of->town), "乡镇", "TOWN")                                      \
    COLUMN("village", sw_cell_text(t->of->village), "村", "VILLAGE")                               \
    COLUMN("rule", sw_cell_text(t->rule), NULL)                                                    \
    COLUMN("label", sw_cell_text(label), "待办", "TASK", SW_FORMAT_WORD)                           \
    COLUMN("households", sw_cell_int((int64_t)n), "户数", "HOUSEHOLDS", SW_FORMAT_NUMBER)

static const struct sw_column area_columns[] = {AREA(SW_COLUMN)};

static void on_open_task(void *ctx, const struct sw_task_row *t)
{
    struct choice *c = ctx;
    const struct family *f = family_of(c, t);

    if (f != NULL)
        *SW_ADD(c->open) = (struct open_task){f, sw_arena_str(&c->arena, t->rule)};
}

static int by_village(const void *a, const void *b)
{
    const struct open_task *x = a;
    const struct open_task *y = b;
    int order = sw_str_cmp(x->of->area, y->of->area);

    return order != 0 ? order : sw_str_cmp(x->rule, y->rule);
}

static void put_areas(const struct choice *c, struct cli_rows *l)
{
    size_t n;

    for (size_t i = 0; i < c->open.n; i += n) {
        const struct open_task *t = &c->open.at[i];
        uint32_t rule = c->rules == NULL ? SW_NONE : sw_rule_find(c->rules, t->rule);
        struct sw_rule_line line = {.label = t->rule};
        struct sw_str label;

        if (rule != SW_NONE)
            sw_rule_line(c->rules, rule, &line);
        label = line.label;
        n = 1;
        while (i + n < c->open.n && by_village(t, t + n) == 0)
            n++;
        CLI_PUT_ROW(l, area_columns, AREA);
    }
}

static enum sw_code ask_areas(struct sw_query *q, void *filter, uint32_t limit, struct cli_rows *l,
                              struct sw_err *err)
{
    struct choice *c = filter;
    enum sw_code rc = sw_query_tasks(q, false, UINT32_MAX, on_open_task, c, err);

    (void)limit; /* a county has some hundred villages */
    if (c->open.n > 0)
        qsort(c->open.at, c->open.n, sizeof(*c->open.at), by_village);
    put_areas(c, l);
    return rc;
}

/* ---- the verbs ------------------------------------------------------------------------------ */

static int show(struct sw_call *c, int argc, char **argv, const struct cli_asked *what, bool all)
{
    struct choice x = {.all = all};
    struct sw_engine *e;
    int status;

    x.area = sw_str(sw_call_id(c, "area", cli_option(&argc, argv, "--area")));
    x.rules = sw_call_rules(c);
    x.rule = sw_str(sw_call_rule(c, x.rules, cli_option(&argc, argv, "--rule")));
    if (!sw_filter_area(c, x.area) || cli_open_engine(c, &e) != CLI_GOOD)
        return CLI_FAILED;
    sw_intern_init(&x.ids, (struct sw_hash_key){0, 0});
    sw_engine_households(e, take_family, &x);
    sw_engine_free(e);
    status = cli_show_asked(c, argc, argv, what, &x);
    sw_intern_free(&x.ids);
    sw_arena_free(&x.arena);
    free(x.family);
    free(x.open.at);
    return status;
}

int cli_tasks_list(struct sw_call *c, int argc, char **argv)
{
    static const struct cli_asked tasks = {task_columns, SW_COUNTOF(task_columns), ask_tasks};
    bool all = cli_flag(&argc, argv, "--all");

    return show(c, argc, argv, &tasks, all);
}

int cli_tasks_areas(struct sw_call *c, int argc, char **argv)
{
    static const struct cli_asked areas = {area_columns, SW_COUNTOF(area_columns), ask_areas};

    return show(c, argc, argv, &areas, false);
}

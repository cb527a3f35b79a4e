/* task.c - operations on tasks: things to find out or do for a household, which raise no alert.
 * The database stores tasks by household id, and the engine supplies the names. */
#include "api/ids.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>
#include <shouwang/engine/worklist.h>
#include <shouwang/report/statistics.h>
#include <shouwang/rules/describe.h>
#include <shouwang/store/query.h>
#include <stdlib.h>

struct task_household {
    struct sw_str area, town, village, name, owner;
};

struct counted_task {
    const struct task_household *of;
    struct sw_str rule;
};

struct task_search {
    struct sw_call *call;
    struct sw_str area, codes; /* from sw_filter_area_arg() */
    struct sw_str rule;        /* list only the tasks that this rule raised; empty matches all */
    struct sw_intern ids;      /* maps a household id to its index in `households` */
    SW_ROWS(struct task_household) households;
    SW_ROWS(struct counted_task) counted;
};

static void add_household(void *ctx, const struct sw_named_text *text, size_t n)
{
    static const char *const names[] = {"area", "town", "village", "name", "owner"};
    struct task_search *s = ctx;
    struct sw_str v[SW_COUNTOF(names)];

    for (size_t i = 0; i < SW_COUNTOF(names); i++)
        v[i] = sw_arena_str(&s->call->arena, sw_text_named(text, n, sw_str(names[i]))->value);
    sw_intern_add(&s->ids, sw_text_named(text, n, SW_STR("household"))->value);
    *SW_ADD(s->households) = (struct task_household){v[0], v[1], v[2], v[3], v[4]};
}

/* Returns the task's household, or NULL if the task does not match the filter. */
static const struct task_household *match(const struct task_search *s, const struct sw_task_row *t)
{
    static const struct task_household unregistered;
    uint32_t id = sw_intern_find(&s->ids, t->household);
    const struct task_household *h = id == SW_NONE ? &unregistered : &s->households.at[id];
    bool is_of_rule = s->rule.n == 0 || sw_str_eq(t->rule, s->rule);

    return is_of_rule && sw_area_matches(h->area, s->area, s->codes) ? h : NULL;
}

/* ---- one row per task --------------------------------------------------------------------- */

#define TASK(COLUMN)                                                                               \
    COLUMN("at_us", sw_cell_int(t->opened), "时间", "TIME", SW_FORMAT_CLOCK)                       \
    COLUMN("closed_us", SW_CELL_IF(t->closed != 0, sw_cell_int(t->closed)), "办结", "CLOSED",      \
           SW_FORMAT_CLOCK, .is_rare = true)                                                       \
    COLUMN("town", sw_cell_text(h->town), "乡镇", "TOWN")                                          \
    COLUMN("village", sw_cell_text(h->village), "村", "VILLAGE")                                   \
    COLUMN("name", sw_cell_text(h->name), "户主", "NAME")                                          \
    COLUMN("household", sw_cell_text(t->household), "户", "HOUSEHOLD")                             \
    COLUMN("owner", sw_cell_text(h->owner), "责任人", "OWNER")                                     \
    COLUMN("area", sw_cell_text(t->area), NULL)                                                    \
    COLUMN("rule", sw_cell_text(t->rule), "规则", "RULE")                                          \
    COLUMN("text", sw_cell_text(t->text), "内容", "TEXT")

static const struct sw_column task_columns[] = {TASK(SW_COLUMN)};

static void list_task(void *ctx, const struct sw_task_row *t)
{
    struct task_search *s = ctx;
    const struct task_household *h = match(s, t);

    if (h != NULL)
        SW_CALL_ROW(s->call, task_columns, TASK);
}

/* ---- one row per village and rule --------------------------------------------------------- */

#define VILLAGE(COLUMN)                                                                            \
    COLUMN("area", sw_cell_text(t->of->area), NULL)                                                \
    COLUMN("town", sw_cell_text(t->of->town), "乡镇", "TOWN")                                      \
    COLUMN("village", sw_cell_text(t->of->village), "村", "VILLAGE")                               \
    COLUMN("rule", sw_cell_text(t->rule), NULL)                                                    \
    COLUMN("label", sw_cell_text(line.label), "待办", "TASK", SW_FORMAT_WORD)                      \
    COLUMN("households", sw_cell_int((int64_t)n), "户数", "HOUSEHOLDS", SW_FORMAT_NUMBER)

static const struct sw_column village_columns[] = {VILLAGE(SW_COLUMN)};

static void count_task(void *ctx, const struct sw_task_row *t)
{
    struct task_search *s = ctx;
    const struct task_household *h = match(s, t);

    if (h != NULL)
        *SW_ADD(s->counted) = (struct counted_task){h, sw_arena_str(&s->call->arena, t->rule)};
}

static int by_village(const void *a, const void *b)
{
    const struct counted_task *x = a;
    const struct counted_task *y = b;
    int order = sw_str_cmp(x->of->area, y->of->area);

    return order != 0 ? order : sw_str_cmp(x->rule, y->rule);
}

static void list_villages(const struct task_search *s, const struct sw_ruleset *rules)
{
    size_t n;

    qsort(s->counted.at, s->counted.n, sizeof(*s->counted.at), by_village);
    for (size_t i = 0; i < s->counted.n; i += n) {
        const struct counted_task *t = &s->counted.at[i];
        uint32_t rule = sw_rule_find(rules, t->rule);
        struct sw_rule_summary line = {.label = t->rule};

        if (rule != SW_NONE)
            sw_rule_summary(rules, rule, &line);
        for (n = 1; i + n < s->counted.n && by_village(t, t + n) == 0; n++) {}
        SW_CALL_ROW(s->call, village_columns, VILLAGE);
    }
}

/* ---- the operations ----------------------------------------------------------------------- */

static enum sw_status search(struct sw_call *call, bool all,
                             void (*each)(void *ctx, const struct sw_task_row *t))
{
    struct task_search s = {.call = call};
    const struct sw_engine *engine = sw_call_engine(call);
    struct sw_err err;
    enum sw_code rc;

    if (engine == NULL)
        return SW_STATUS_FAILED;
    if (!sw_filter_area_arg(call, &s.area, &s.codes))
        return SW_STATUS_INVALID;
    s.rule = sw_str(sw_call_rule(call, sw_engine_rules(engine), sw_arg(call, "rule").p));
    sw_intern_init(&s.ids, (struct sw_hash_key){0, 0});
    sw_engine_households(engine, add_household, &s);
    sw_engine_ended_households(engine, add_household, &s);
    rc = sw_query_tasks(call->query, all, UINT32_MAX, each, &s, &err);
    if (s.counted.n > 0)
        list_villages(&s, sw_engine_rules(engine));
    sw_intern_free(&s.ids);
    free(s.households.at);
    free(s.counted.at);
    return rc == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}

static enum sw_status task_list(struct sw_call *call)
{
    return search(call, sw_arg_flag(call, "all"), list_task);
}

static enum sw_status task_summary(struct sw_call *call)
{
    return search(call, false, count_task);
}

#define FILTERS                                                                                    \
    SW_ARG_AREA,                                                                                   \
    {                                                                                              \
        "rule", "RULE", .help = N_("only this rule, by its name or label")                         \
    }

const struct sw_operation sw_task_operations[] = {
    {
        .name = "task list",
        .summary = N_("List the open tasks, such as visits that are due"),
        .args = SW_ARGS(FILTERS, {"all", NULL, N_("include closed tasks"), .type = SW_ARG_FLAG}),
        .example = "--area 610999101",
        .place = SW_RUNS_ON_DATABASE,
        .handler = task_list,
        SW_COLUMNS(task_columns),
        .default_limit = 50,
    },
    {
        .name = "task summary",
        .summary = N_("Count the open tasks by village and rule"),
        .args = SW_ARGS(FILTERS),
        .example = "",
        .place = SW_RUNS_ON_DATABASE,
        .handler = task_summary,
        SW_COLUMNS(village_columns),
    },
    {
        .name = "task close",
        .summary = N_("Record that a task was done"),
        .details = N_("If the rule still holds after its cooldown, by default 30 days, the task is "
                      "listed again."),
        .args = SW_ARGS(SW_ARG_ID("household", "HOUSEHOLD", N_("the household's id")),
                        {"rule", "RULE", N_("the rule's name in `task list`"), .is_required = true,
                         .is_positional = true},
                        SW_ARGS_SIGNED),
        .example = "H100430 loan --by 王芳 --reason 已提醒还款",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "household",
        .handler = sw_call_event_command,
        .event = SW_TASK_DONE,
    },
    {0},
};

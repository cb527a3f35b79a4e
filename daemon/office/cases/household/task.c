/* task.c - the open tasks of households, as lists and totals, and the operations on them. A task is
 * something to find out or do for a household, which raises no alert. */
#include "api/ids.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/household.h"
#include "core/engine/evaluate/tasks.h"
#include "core/engine/income_list/visit_list.h"
#include "core/engine/state/frame/income.h"
#include "core/engine/viewer/viewer_cases.h"
#include "office/cases/cases_internal.h"
#include "office/register/register.h"
#include <stdlib.h>

/* ---- kinds ---------------------------------------------------------------------------------- */

/* The tasks that no rule raises. They end when the case moves on or a visit is recorded. A task's
 * kind is its index here, or OWN_KINDS plus the index of its rule. */
enum { KIND_CASE, KIND_INCOME, OWN_KINDS };
static const struct {
    const char *name, *label, *text;
} own_kinds[OWN_KINDS] = {
    {"ended_household", "核实去向", "这户已不在名册里，预警还没有办结。请核实去向后在预警里办理"},
    {"income_visit", "本周走访", ""},
};

static struct sw_str kind_name(const struct sw_engine *e, uint32_t kind)
{
    return kind < OWN_KINDS ? sw_str(own_kinds[kind].name) : e->rules->rule[kind - OWN_KINDS].name;
}

/* Returns the i-th kind of task. The rules that give claims raise none, and are skipped. */
static size_t kind_of_choice(const struct sw_ruleset *rules, size_t i)
{
    for (size_t k = 0; k < rules->n_rules && OWN_KINDS + k <= i; k++)
        i += sw_rule_is_claim(&rules->rule[k]);
    return i;
}

static bool kind_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    if (i >= OWN_KINDS)
        return sw_result_choice_at(&sw_rule_type, rules, kind_of_choice(rules, i) - OWN_KINDS, name,
                                   label);
    *name = sw_str(own_kinds[i].name);
    *label = sw_str(own_kinds[i].label);
    return true;
}

static const struct sw_result_type kind_type = {
    .name = "TaskKind",
    .kind = SW_RESULT_ENUM,
    .description = "The rule that raised a task, or \"ended_household\" or \"income_visit\".",
    .choice_at = kind_at,
};

/* ---- open tasks ----------------------------------------------------------------------------- */

struct task {
    sw_day since; /* 0 if the day is not known */
    uint32_t household, kind;
    enum sw_purpose purpose; /* only of KIND_INCOME */
};

struct tasks {
    SW_ROWS(struct task) all;
};

static void add_tasks_of(const struct sw_engine *e, uint32_t household, struct tasks *list)
{
    uint32_t open = sw_open_case(e, household);
    size_t n;
    const struct sw_hit *hits = sw_hits(e, household, &n);

    if (open != SW_NONE && sw_case_at(e, open)->has_task)
        *SW_ADD(list->all) = (struct task){.household = household, .kind = KIND_CASE};
    for (const struct sw_hit *h = hits; n > 0; n--, h++) {
        if (h->task == TASK_OPEN)
            *SW_ADD(list->all) = (struct task){.since = sw_hit_counts(h) ? h->since : h->asked,
                                               .household = household,
                                               .kind = OWN_KINDS + (uint32_t)h->rule};
    }
}

static struct sw_str text_of(struct sw_engine *e, const struct task *t)
{
    if (t->kind == KIND_INCOME)
        return sw_purpose_text(e, t->household, t->purpose);
    return t->kind < OWN_KINDS ? sw_str(own_kinds[t->kind].text)
                               : sw_task_text(e, t->household, t->kind - OWN_KINDS);
}

/* Returns the cadre who would handle a new case of the household today, or SW_NONE. */
static uint32_t cadre_of(const struct sw_engine *e, uint32_t household)
{
    struct sw_case c = {.subject = household, .level = sw_subject_of(e, household)->level};

    c.route = sw_route_for(e, &c);
    return sw_charge_of(e, &c).acting;
}

#define TASK(FIELD, FIELD_IF)                                                                      \
    FIELD_IF(t->since != 0, "since", DATE, t->since, "从哪天起", "SINCE")                          \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD("household", HOUSEHOLD, t->household, "户编号", "HOUSEHOLD")                             \
    FIELD_IF(owner != SW_NONE, "owner", CADRE, owner, "责任人", "OWNER")                           \
    FIELD("rule", ENUM(kind_type), kind_name(e, t->kind), "任务", "RULE")                          \
    FIELD("text", TEXT, text_of(e, t), "内容", "TEXT")                                             \
    FIELD_IF(t->kind == KIND_CASE, "case", INTEGER,                                                \
             sw_case_number(e, sw_open_case(e, t->household)), NULL)                               \
    FIELD("can_close", BOOLEAN, t->kind >= OWN_KINDS, NULL)

const struct sw_result_type sw_task_type = {"Task", SW_FIELDS(TASK)};

static void put_task(const struct sw_result *out, const struct task *t)
{
    struct sw_engine *e = out->engine;
    const uint32_t area = sw_place_of(e, t->household);
    const uint32_t owner = cadre_of(e, t->household);

    SW_PUT_FIELDS(out, TASK);
}

static int older(const void *a, const void *b)
{
    const struct task *x = a;
    const struct task *y = b;

    if (x->since != y->since)
        return x->since < y->since ? -1 : 1;
    if (x->household != y->household)
        return x->household < y->household ? -1 : 1;
    return x->kind < y->kind ? -1 : 1;
}

/* Writes the oldest `most` tasks that are not of the kind `except`, and frees the list. Returns
 * whether there are more. */
static bool put_oldest(const struct sw_result *out, struct tasks *list, uint32_t most,
                       const char *except)
{
    uint32_t n = 0;

    if (list->all.n > 0)
        qsort(list->all.at, list->all.n, sizeof(*list->all.at), older);
    for (uint32_t i = 0; i < list->all.n; i++) {
        if (!sw_str_is(kind_name(out->engine, list->all.at[i].kind), except) && n++ < most)
            SW_PUT(out, OBJECT(sw_task_type), put_task(out, &list->all.at[i]));
    }
    free(list->all.at);
    return n > most;
}

void sw_tasks_of_household_put(const struct sw_result *out, uint32_t household)
{
    struct tasks list = {{0}};

    add_tasks_of(out->engine, household, &list);
    put_oldest(out, &list, UINT32_MAX, "");
}

bool sw_own_tasks_put(const struct sw_result *out, uint32_t most)
{
    const uint32_t n = sw_household_count(out->engine);
    uint8_t *own = sw_own_households(out->engine, out->viewer);
    struct tasks list = {{0}};

    for (uint32_t h = 0; h < n; h++) {
        if (own[h] != 0)
            add_tasks_of(out->engine, h, &list);
    }
    free(own);
    return put_oldest(out, &list, most, SW_INCOME_UNKNOWN_RULE);
}

/* ---- their list ----------------------------------------------------------------------------- */

struct item {
    struct task task;
    uint32_t in_village; /* the number of tasks of this kind in the village */
    bool is_oldest;      /* among those */
};

/* The tasks of one kind. */
struct tally {
    uint32_t total, in_village;
    const struct task *oldest; /* in the village */
};

static const struct task *task_of(const void *item)
{
    return &((const struct item *)item)->task;
}

#define LISTED(FIELD, FIELD_IF)                                                                    \
    FIELD("village_task_count", INTEGER, ((const struct item *)item)->in_village, "全村户数",      \
          "IN VILLAGE", "The households of the village that have this task.")

static void put_item(struct sw_listing *l, const void *item)
{
    put_task(&l->out, task_of(item));
    SW_PUT_FIELDS(&l->out, LISTED);
}

/* Returns for each listed household why the income list suggests it this week. Resets the engine's
 * arena. The caller frees the array. */
static uint8_t *purposes_of(const struct sw_listing *l)
{
    struct sw_engine *e = l->out.engine;
    uint8_t *purpose = sw_calloc((size_t)sw_household_count(e) + 1, 1);
    struct sw_village_ranking r = {0};

    memset(purpose, PURPOSE_NONE, sw_household_count(e));
    for (uint32_t area = 0; area < sw_area_count(e) && sw_engine_has_income_line(e); area++) {
        if (!sw_listing_covers(l, area))
            continue;
        sw_village_rank(e, area, &r);
        for (uint32_t i = 0; i < r.all.n; i++)
            purpose[r.all.at[i].household] = (uint8_t)r.all.at[i].purpose;
    }
    free(r.all.at);
    return purpose;
}

/* Offers a village's tasks, and also its planned visits unless `purpose` is NULL. */
static void offer_village(struct sw_listing *l, uint32_t area, const uint8_t *purpose,
                          struct tally *of_kind)
{
    const struct sw_engine *e = l->out.engine;
    const struct sw_registry *r = &e->registry;
    struct tasks list = {{0}};

    for (uint32_t h = r->area[area].first_household; h != SW_NONE;
         h = r->household[h].next_in_area) {
        if (r->household[h].merged_into != SW_NONE)
            continue;
        add_tasks_of(e, h, &list);
        if (purpose != NULL && purpose[h] != PURPOSE_NONE)
            *SW_ADD(list.all) = (struct task){
                .household = h, .kind = KIND_INCOME, .purpose = (enum sw_purpose)purpose[h]};
    }
    for (uint32_t i = 0; i < list.all.n; i++)
        of_kind[list.all.at[i].kind].in_village = 0;
    for (uint32_t i = 0; i < list.all.n; i++) {
        const struct task *t = &list.all.at[i];
        struct tally *same = &of_kind[t->kind];

        same->total++;
        if (same->in_village++ == 0 || older(t, same->oldest) < 0)
            same->oldest = t;
    }
    for (uint32_t i = 0; i < list.all.n; i++) {
        const struct task *t = &list.all.at[i];
        const struct tally *same = &of_kind[t->kind];

        sw_listing_offer(l, &(struct item){*t, same->in_village, t == same->oldest});
    }
    free(list.all.at);
}

#define TOTAL(FIELD, FIELD_IF)                                                                     \
    FIELD("rule", ENUM(kind_type), kind_name(out->engine, kind), NULL)                             \
    FIELD("count", INTEGER, of_kind[kind].total, NULL)

static const struct sw_result_type total_type = {"TaskTotal", SW_FIELDS(TOTAL)};

static void put_totals(const struct sw_result *out, const struct tally *of_kind)
{
    for (uint32_t kind = 0; kind < OWN_KINDS + out->rules->n_rules; kind++) {
        if (of_kind[kind].total > 0)
            SW_PUT_OBJECT(out, TOTAL);
    }
}

#define TOTALS(FIELD, FIELD_IF)                                                                    \
    FIELD("task_totals", LIST(OBJECT(total_type)), put_totals(l->context, of_kind),                \
          .description =                                                                           \
              "The open tasks of each kind in the area, whatever the other filters are.")

static const struct sw_result_type task_totals_type = {SW_FIELDS(TOTALS)};

static void each_task(struct sw_listing *l)
{
    struct sw_engine *e = l->out.engine;
    uint8_t *purpose = sw_listing_filter(l, "visits").text.n > 0 ? purposes_of(l) : NULL;
    struct tally *of_kind = SW_ARENA_ARRAY(&e->arena, struct tally, OWN_KINDS + e->rules->n_rules);

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        if (sw_listing_covers(l, area))
            offer_village(l, area, purpose, of_kind);
    }
    free(purpose);
    SW_PUT_FIELDS(l->context, TOTALS);
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, task_of(item)->household);
}

static bool is_of_kind(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    return task_of(item)->kind == kind_of_choice(l->out.rules, (size_t)wanted.number);
}

static bool is_oldest(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    (void)wanted;
    return ((const struct item *)item)->is_oldest;
}

/* Sorts by day, household and kind. The key has names, because indexes change with an erasure or
 * with new rules. */
static struct sw_sort_key oldest_first(const struct sw_listing *l, const void *item)
{
    struct sw_engine *e = l->out.engine;
    const struct task *t = task_of(item);
    struct sw_str id = sw_household_id(e, t->household);
    struct sw_str kind = kind_name(e, t->kind);
    char *text = SW_ARENA_ARRAY(&e->arena, char, id.n + 1 + kind.n);

    memcpy(text, id.p, id.n);
    memcpy(text + id.n + 1, kind.p, kind.n);
    return SW_SORT_KEY(t->since, 0, {text, id.n + 1 + kind.n});
}

/* The open tasks. A listing needs a viewer, and its `context` is a struct sw_result that receives
 * the members of task_totals_type. */
static const struct sw_resource task_resource = {
    .type = &(const struct sw_result_type){"ListedTask", .base = &sw_task_type, SW_FIELDS(LISTED)},
    .put = put_item,
    .each = each_task,
    .item_size = sizeof(struct item),
    .area_of = area_of,
    SW_FILTERS({{"rule", "RULE", .help = N_("only this rule, by its name or label")},
                .matches = is_of_kind,
                .values = &kind_type},
               {{"per_village", NULL, N_("only the oldest task of each village and rule"),
                 .type = SW_ARG_FLAG},
                .matches = is_oldest},
               {.arg = {"visits", NULL, N_("include the visits of this week's income list"),
                        .type = SW_ARG_FLAG}}),
    SW_ORDERS({"old", .key = oldest_first}),
};

/* ---- operations ----------------------------------------------------------------------------- */

static struct sw_str state_of(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const uint32_t household = sw_registry_household(&e->registry, sw_arg(call, "household"));
    const char *rule = sw_call_rule(call, e->rules, sw_arg(call, "rule").p);
    struct tasks list = {0};
    bool is_open = false;

    if (household == SW_NONE)
        return SW_STR("");
    add_tasks_of(e, household, &list);
    for (uint32_t i = 0; i < list.all.n; i++)
        is_open |= sw_str_is(kind_name(e, list.all.at[i].kind), rule);
    free(list.all.at);
    return sw_str(is_open ? "待办" : "已办结");
}

static enum sw_status task_close(struct sw_call *call)
{
    sw_arg_set(call, "rule",
               sw_str(sw_call_rule(call, sw_call_rules(call), sw_arg(call, "rule").p)));
    return sw_call_event_command(call);
}

const struct sw_operation sw_task_operations[] = {
    {
        .name = "task list",
        .summary = N_("List the open tasks, such as visits that are due"),
        .example = "--area 610999101",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/tasks",
        .uses_county_term = true,
        .handler = sw_call_list_with_totals,
        .resource = &task_resource,
        .result = &task_totals_type,
        .default_limit = 50,
    },
    {
        .name = "task close",
        .summary = N_("Record that a task was done"),
        .details = N_("If the rule still holds after its cooldown, by default 30 days, the task is "
                      "listed again."),
        .args = SW_ARGS(SW_ARG_HOUSEHOLD,
                        {"rule", "RULE", N_("the rule's name in `task list`"), .is_required = true,
                         .is_positional = true},
                        SW_ARGS_SIGNED),
        .example = "H100430 loan --by 王芳 --reason 已提醒还款",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "household",
        .uses_county_term = true,
        .handler = task_close,
        .state_of = state_of,
        .event = SW_TASK_DONE,
    },
    {0},
};

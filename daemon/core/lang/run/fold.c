/* fold.c - aggregates the events that a stream read selected, either all together or per group.
 *
 * Ints and money are summed exactly in 64 bits; doubles are added in order of day. If there are no
 * events, count() and sum() are 0 and exists() is false. On a stream with partial coverage they are
 * unknown instead, because events may have gone unrecorded. max(), min(), avg(), latest() and
 * days_since() of no events are always unknown.
 *
 * An event is doubtful if missing data leaves open whether it counts, or what it adds. Such events
 * are left out, so that one incomplete record cannot silence a rule that the others make true. The
 * result is unknown only if all events are doubtful or, for latest() and days_since(), the last. */
#include "core/lang/run/reads_internal.h"

struct group {
    /* One accumulator for each aggregate, such as sum(f), that is computed for this group; NULL if
     * the group has no events. */
    struct gather *of;
};

/* ---- accumulating ------------------------------------------------------------------------- */

static struct sw_value zero(enum sw_kind kind)
{
    return kind == SW_KDOUBLE ? sw_value_double(0) : (struct sw_value){.kind = (uint8_t)kind};
}

static void add_to_sum(struct gather *a, struct sw_value v)
{
    struct sw_value arg[2] = {a->n == 0 ? zero((enum sw_kind)v.kind) : a->value, v};

    a->value = sw_fn_add(NULL, arg, 2);
    if (sw_value_undefined(a->value))
        a->doubt = sw_value_worse(a->doubt, a->value);
}

static void keep_best(struct gather *a, struct sw_value v, enum order wanted)
{
    if (a->n == 0 || sw_value_order(v, a->value) == wanted)
        a->value = v;
}

static void note_distinct(struct reading *g, struct gather *a, struct sw_value v)
{

    sw_spend(g->frame, a->n_seen / 16);
    for (size_t i = 0; i < a->n_seen; i++) {
        if (sw_value_equal(a->seen[i], v))
            return;
    }
    a->seen = sw_arena_extend(&g->reads->arena, a->seen, a->n_seen, &a->cap_seen, sizeof(v));
    a->seen[a->n_seen++] = v;
}

static struct sw_value whole_event(struct reading *g, const struct sw_cursor *c)
{
    uint32_t n = g->read->n_fields;
    struct sw_value *copy = SW_ARENA_ARRAY(&g->reads->arena, struct sw_value, n);

    for (uint32_t i = 0; i < n; i++)
        copy[i] = c->field[i];
    return (struct sw_value){.kind = SW_KRECORD, .record = copy};
}

static bool only_the_last_counts(enum step fold)
{
    return fold == FOLD_LATEST || fold == FOLD_DAYS_SINCE;
}

static void gather(struct reading *g, const struct folding *f, struct gather *a,
                   const struct sw_cursor *c, struct sw_value doubt)
{
    struct sw_value v = sw_reading_value(g, f, c);

    if (sw_value_undefined(v))
        doubt = sw_value_worse(doubt, v);
    if (only_the_last_counts(f->fold))
        a->doubt = doubt;
    else
        a->doubt = sw_value_worse(a->doubt, doubt);
    if (sw_value_undefined(doubt))
        return;
    if (g->read->is_capped && v.kind == SW_KMONEY)
        v.i = sw_reading_repay(g, c, v.i);
    switch ((int)f->fold) {
    case FOLD_SUM:
    case FOLD_AVG: add_to_sum(a, v); break;
    case FOLD_MAX: keep_best(a, v, ORDER_GREATER); break;
    case FOLD_MIN: keep_best(a, v, ORDER_LESS); break;
    case FOLD_DISTINCT: note_distinct(g, a, v); break;
    case FOLD_LATEST: a->value = f->field < 0 && f->value == NULL ? whole_event(g, c) : v; break;
    default: break;
    }
    a->last = c->day;
    a->n++;
}

/* ---- results ------------------------------------------------------------------------------ */

static struct sw_value average(const struct gather *a)
{
    struct sw_value arg[2] = {a->value, sw_value_int(a->n)};

    if (a->value.kind == SW_KINT)
        return sw_value_double((double)a->value.i / a->n);
    if (a->value.kind == SW_KDOUBLE)
        return sw_value_double(a->value.d / a->n);
    return sw_fn_div(NULL, arg, 2);
}

static struct sw_value days_since(const struct reading *g, const struct gather *a)
{
    struct sw_value v = sw_value_int(g->frame->today - a->last);

    v.slope = 1;
    return v;
}

/* Returns the result of an aggregate, such as count() or max(), when there are no events to
 * aggregate. */
static struct sw_value empty_result(const struct reading *g, const struct folding *f)
{
    struct sw_value unknown = sw_value_unknown(g->read->source);

    switch ((int)f->fold) {
    case FOLD_COUNT:
    case FOLD_DISTINCT: return g->read->partial ? unknown : sw_value_int(0);
    case FOLD_SUM: return g->read->partial ? unknown : zero(f->kind);
    case FOLD_EXISTS: return g->read->partial ? unknown : sw_value_bool(false);
    default: return unknown;
    }
}

static struct sw_value result(const struct reading *g, const struct folding *f,
                              const struct gather *a)
{
    const bool skips_doubtful =
        a->n > 0 && a->doubt.kind == SW_KUNKNOWN && !only_the_last_counts(f->fold);

    if (f->fold == FOLD_EXISTS && a->n > 0)
        return sw_value_bool(true);
    if (sw_value_undefined(a->doubt) && !skips_doubtful)
        return a->doubt;
    if (a->n == 0)
        return empty_result(g, f);
    switch ((int)f->fold) {
    case FOLD_COUNT: return sw_value_int(a->n);
    case FOLD_DISTINCT: return sw_value_int((int64_t)a->n_seen);
    case FOLD_AVG: return average(a);
    case FOLD_DAYS_SINCE: return days_since(g, a);
    default: return a->value;
    }
}

/* ---- groups ------------------------------------------------------------------------------- */

static void begin_group(struct reading *g, struct group *group)
{
    uint32_t n = g->read->n_group;

    group->of = SW_ARENA_ARRAY(&g->reads->arena, struct gather, n);
    for (uint32_t i = 0; i < n; i++)
        group->of[i].doubt = sw_value_bool(true);
}

/* Initialises the aggregation of a stream read (a query over events). For by_month(), creates a
 * group for each of the `months` months, so that months without events have one too. */
void sw_fold_begin(struct reading *g, uint32_t months)
{
    g->all = (struct gather){.doubt = sw_value_bool(true)};
    g->n_groups = months;
    if (months > 0)
        g->group = SW_ARENA_ARRAY(&g->reads->arena, struct group, months);
    for (uint32_t i = 0; i < months; i++)
        g->group[i].of = NULL;
}

void sw_fold_add(struct reading *g, const struct sw_cursor *c, struct sw_value doubt)
{
    const struct read *r = g->read;
    struct group *group;

    if (r->by == STEP_NONE) {
        gather(g, &r->folding, &g->all, c, doubt);
        return;
    }
    group = &g->group[g->month - g->month_then - 1];
    if (group->of == NULL)
        begin_group(g, group);
    for (uint32_t i = 0; i < r->n_group; i++)
        gather(g, &r->group[i], &group->of[i], c, doubt);
}

/* Evaluates the condition of exists() for one group of events and returns the result. */
static struct sw_value evaluate_group(struct reading *g, const struct group *group)
{
    struct sw_value value[GROUP_VALUES_MAX];

    for (uint32_t i = 0; i < g->read->n_group; i++)
        value[i] = group->of == NULL ? empty_result(g, &g->read->group[i])
                                     : result(g, &g->read->group[i], &group->of[i]);
    SW_SPACE(g->frame, IN_GROUP) = value;
    return sw_vm_run(g->frame, g->read->condition);
}

static struct sw_value evaluate_groups(struct reading *g)
{
    struct sw_value doubt = sw_value_bool(true);
    bool has_empty = false;
    bool holds = false;

    for (size_t i = 0; i < g->n_groups; i++) {
        struct sw_value v;

        /* The condition gives the same result for every month without events, because it cannot
         * refer to the month itself. Evaluate it only for the first such month. */
        if (g->group[i].of == NULL && has_empty)
            continue;
        has_empty |= g->group[i].of == NULL;
        v = evaluate_group(g, &g->group[i]);
        if (v.kind != SW_KBOOL)
            doubt =
                sw_value_worse(doubt, sw_value_undefined(v) ? v : sw_value_error(sw_no_overload));
        else
            holds |= v.b;
    }
    if (holds)
        return sw_value_bool(true);
    if (sw_value_undefined(doubt))
        return doubt;
    if (g->n_groups == 0 && g->read->partial)
        return sw_value_unknown(g->read->source);
    return sw_value_bool(false);
}

struct sw_value sw_fold_end(struct reading *g)
{
    const struct read *r = g->read;

    if (r->folding.fold == FOLD_GROUPS_EXIST)
        return evaluate_groups(g);
    return result(g, &r->folding, &g->all);
}

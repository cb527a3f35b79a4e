/* read.c - evaluates a stream read: selects the events of one subject and passes them to fold.c.
 *
 * An event that satisfies the conditions counts during one span of days, which may be open-ended.
 * Windows, unless() and by_month() each narrow that span. One pass over the events therefore gives
 * both today's value and the first day on which the value can change, which is the nearest future
 * start or end of any span. */
#include "base/text/i18n.h"
#include "core/lang/run/reads_internal.h"
#include <math.h>
#include <shouwang/base/date.h>
#include <shouwang/base/mem.h>
#include <stdckdint.h>
#include <stdlib.h>

/* A test hook, applied to the day on which an event stops counting in a query over events. Tests
 * include this file with a definition that gives a wrong day, and check that the fault is
 * detected. */
#ifndef SW_DROPS_OUT_ON
#define SW_DROPS_OUT_ON(day) (day)
#endif

/* ---- spans of days ------------------------------------------------------------------------ */

struct limits {
    /* For each time window of a query, such as within() or between(), its bounds in days. For a
     * yearly period, such as this_year(), the first days of that period and of the next. */
    int64_t from[WINDOWS_MAX], to[WINDOWS_MAX];
    int64_t months;
};

/* Stores the value of a window length in *out. If it is a variable that is unknown, or not a whole
 * number from 0 to `most`, stores an unknown or error value in *fault and returns false. */
static bool resolve(const struct reading *g, const struct amount *a, int64_t most, int64_t *out,
                    struct sw_value *fault)
{
    const struct sw_frame *f = g->frame;
    unsigned bank = SW_OPERAND_SPACE(a->operand);
    uint32_t slot = SW_OPERAND_INDEX(a->operand);
    struct sw_value v;

    *out = a->value;
    if (!a->is_variable)
        return true;
    v = f->bank[bank][slot];
    if (v.kind == SW_KUNKNOWN) {
        *fault = sw_value_unknown(g->frame->lang->slot_source[bank][slot]);
        return false;
    }
    if (v.kind == SW_KINT)
        *out = v.i;
    else if (v.kind == SW_KDOUBLE && v.d == floor(v.d) && fabs(v.d) < 1e9)
        *out = (int64_t)v.d;
    else
        *out = -1;
    if (*out >= 0 && *out <= most)
        return true;
    *fault = sw_value_error(N_("a window must be a whole number of days or months in range"));
    return false;
}

static int32_t month_number(sw_day day)
{
    struct sw_civil c = sw_civil_of(day);

    return c.year * 12 + c.month - 1;
}

static sw_day month_start(int32_t number)
{
    int32_t year = (int32_t)sw_floor_div(number, 12);

    return sw_day_of(year, number - year * 12 + 1, 1);
}

/* Returns the span of the calendar year that contains `day`. */
static struct span year_of(const struct reading *g, sw_day day)
{
    struct span *s = &g->reads->years[(uint32_t)day / DAYS_PER_YEAR_SLOT % YEAR_SLOTS];

    if (day < s->in || day >= s->out) {
        const int32_t year = sw_civil_of(day).year;

        *s = (struct span){sw_day_of(year, 1, 1), sw_day_of(year + 1, 1, 1)};
    }
    return *s;
}

static bool is_year(const struct window *w)
{
    return w->step == STEP_YEAR || w->step == STEP_LAST_YEAR;
}

static bool resolve_all(const struct reading *g, const struct read *r, struct limits *l,
                        struct sw_value *fault)
{
    for (uint32_t i = 0; i < r->n_windows; i++) {
        if (is_year(&r->window[i])) {
            struct span s = year_of(g, g->frame->today);

            if (r->window[i].step == STEP_LAST_YEAR)
                s = year_of(g, (sw_day)s.in - 1);
            l->from[i] = s.in;
            l->to[i] = s.out;
        } else if (!resolve(g, &r->window[i].from, SW_WINDOW_DAYS_MAX, &l->from[i], fault) ||
                   !resolve(g, &r->window[i].to, SW_WINDOW_DAYS_MAX, &l->to[i], fault))
            return false;
    }
    return r->by != STEP_BY_MONTH ||
           resolve(g, &r->months, SW_WINDOW_MONTHS_MAX, &l->months, fault);
}

static void cut(struct span *s, int64_t in, int64_t out)
{
    if (in > s->in)
        s->in = in;
    if (out < s->out)
        s->out = out;
}

/* Returns the day after the event's end date, or SW_DAY_NEVER if it has no end date. */
static int64_t end_of(const struct read *r, const struct sw_cursor *c)
{
    struct sw_value v = r->end < 0 ? sw_value_unknown(0) : c->field[r->end];

    return v.kind == SW_KDATE ? v.i + 1 : SW_DAY_NEVER;
}

/* Makes the month of `day` that of the event being added. */
static void enter_month(struct reading *g, const struct limits *l, sw_day day)
{
    if (day >= g->month_first && day < g->month_next)
        return;
    g->month_then = month_number(day);
    g->month_first = month_start(g->month_then);
    g->month_next = month_start(g->month_then + 1);
    g->month_out = month_start(g->month_then + 1 + (int32_t)l->months);
}

static struct span span_of(struct reading *g, const struct limits *l, const struct sw_cursor *c)
{
    const struct read *r = g->read;
    sw_day day = c->day;
    int64_t end = end_of(r, c);
    struct span s = {day, SW_DAY_NEVER};

    for (uint32_t i = 0; i < r->n_windows; i++) {
        switch ((int)r->window[i].step) {
        case STEP_WITHIN: cut(&s, day, day + l->to[i]); break;
        case STEP_OLDER: cut(&s, day + l->from[i], SW_DAY_NEVER); break;
        case STEP_BETWEEN: cut(&s, day + l->from[i], day + l->to[i]); break;
        case STEP_OPEN: cut(&s, day, end); break;
        case STEP_ENDS: cut(&s, end == SW_DAY_NEVER ? end : end - 1 - l->to[i], end); break;
        case STEP_LAST_YEAR: {
            const sw_day new_year = (sw_day)year_of(g, day).out;

            cut(&s, new_year, year_of(g, new_year).out);
            break;
        }
        default:
            /* With this_year(), an event counts until the end of the year that contains its `day`.
             * If that is not the current year, its end has to be computed. */
            if (day < l->from[i] || day >= l->to[i])
                cut(&s, day, year_of(g, day).out);
            else
                cut(&s, day, l->to[i]);
            break;
        }
    }
    if (r->by == STEP_BY_MONTH) {
        enter_month(g, l, day);
        cut(&s, g->month_next, g->month_out);
    }
    return s;
}

/* ---- conditions --------------------------------------------------------------------------- */

static struct sw_value run_on_event(struct reading *g, const struct code *code,
                                    const struct sw_cursor *c, uint32_t source)
{
    SW_SPACE(g->frame, IN_EVENT) = c->field;
    g->frame->event_source = source;
    return sw_vm_run(g->frame, code);
}

/* Evaluates `n` where() conditions on the current event and returns their conjunction: true, false,
 * unknown or an error. */
static struct sw_value holds(struct reading *g, struct code *const *where, uint32_t n,
                             const struct sw_cursor *c, uint32_t source)
{
    struct sw_value all = sw_value_bool(true);

    for (uint32_t i = 0; i < n; i++) {
        struct sw_value v = run_on_event(g, where[i], c, source);

        if (v.kind == SW_KBOOL && !v.b)
            return v;
        if (v.kind != SW_KBOOL)
            all = sw_value_worse(all, sw_value_undefined(v) ? v : sw_value_error(sw_no_overload));
    }
    return all;
}

/* ---- unless() ----------------------------------------------------------------------------- */

/* An event of the stream T in S.unless(T, key). It cancels the earlier events of S that have the
 * same value in the field `key`. */
struct end {
    sw_day day;
    uint32_t latest; /* from sw_latest_stamp() */
    struct sw_value key;
    /* The value true if this cancelling event satisfies the where() conditions inside unless(), or
     * an unknown or error value if that cannot be decided. */
    struct sw_value doubt;
    /* For up_to(): the fen of this cost that no refund has repaid, and whether it counts today. */
    int64_t open;
    bool counts;
};

struct ends {
    /* The cancelling events, that is, those of the stream T in S.unless(T), oldest first. */
    struct end *at;
    size_t n, cap;
};

static struct sw_cursor open_stream(struct reading *g, uint16_t stream, uint64_t need,
                                    struct sw_value *buffer, bool is_ending)
{
    struct sw_cursor c = {
        .stream = stream, .need = need, .buffer = buffer, .needs_moment = g->read->n_endings > 0};

    /* With including_former(), unless() also reads the events of former members. With ended(), it
     * reads ordinary events. */
    if (!is_ending || g->read->selection == SW_SELECT_WITH_FORMER)
        c.selection = g->read->selection;
    g->frame->host->open(g->frame->ctx, &c);
    return c;
}

static inline bool next_event(struct reading *g, struct sw_cursor *c)
{
    if (!sw_spend(g->frame, 1))
        return false;
    c->field = c->buffer;
    return g->frame->host->next(g->frame->ctx, c);
}

static struct end *add_end(struct reading *g, struct ends *ends)
{
    ends->at = sw_arena_extend(&g->reads->arena, ends->at, ends->n, &ends->cap, sizeof(*ends->at));
    return &ends->at[ends->n++];
}

static struct ends collect_ends(struct reading *g, const struct ending *e)
{
    struct sw_value fields[SW_STREAM_FIELDS_MAX];
    struct sw_cursor c = open_stream(g, e->stream, e->need, fields, true);
    struct ends out = {};

    while (next_event(g, &c)) {
        struct sw_value v = holds(g, e->where, e->n_wheres, &c, e->source);

        if (v.kind == SW_KBOOL && !v.b)
            continue;
        *add_end(g, &out) = (struct end){
            .day = c.day,
            .latest = sw_latest_stamp(c.day, c.moment),
            .key = e->other_key < 0 ? sw_value_bool(true) : c.field[e->other_key],
            .doubt = v,
            .open = e->amount >= 0 && v.kind == SW_KBOOL && c.field[e->amount].kind == SW_KMONEY
                        ? c.field[e->amount].i
                        : 0,
        };
    }
    return out;
}

/* Applies S.unless(T), by which a later event of stream T cancels an event of stream S, to the
 * event of S at the cursor `c`. `ends` holds the events of T. Shortens `s`, the days on which the
 * event counts, to end at the first one that definitely cancels it. If missing data or an error
 * leaves open whether an earlier one does, stores that unknown or error value in *doubt. */
static void apply_ends(struct reading *g, const struct ending *e, const struct ends *ends,
                       const struct sw_cursor *c, struct span *s, struct sw_value *doubt)
{
    struct sw_value key = e->key < 0 ? sw_value_bool(true) : c->field[e->key];
    const uint32_t since = sw_latest_stamp(c->day, e->is_timed ? c->moment : 0);

    sw_spend(g->frame, ends->n / 16);
    for (size_t i = 0; i < ends->n && ends->at[i].day < s->out; i++) {
        const struct end *end = &ends->at[i];
        const bool unknown = end->key.kind == SW_KUNKNOWN;

        /* Good news of one person does not cancel an event that names nobody. */
        if (end->latest < since ||
            (!unknown && (key.kind == SW_KUNKNOWN || !sw_value_equal(key, end->key))))
            continue;
        if (!unknown && end->doubt.kind == SW_KBOOL) {
            cut(s, s->in, end->day);
            return;
        }
        if (end->day > g->frame->today) {
            /* In S.unless(T), an event of T cancels earlier events of S. This event of T lies in
             * the future and may or may not cancel the current one, so record that the query's
             * result can change on its day. */
            sw_reading_changes_on(g, end->day);
            continue;
        }
        *doubt = sw_value_worse(*doubt, end->doubt.kind == SW_KBOOL
                                            ? sw_value_unknown(g->frame->event_source)
                                            : end->doubt);
    }
}

/* ---- up_to() ------------------------------------------------------------------------------ */

/* In S.up_to(T, field, key), a refund S is set against earlier costs T, newest first. Only the part
 * that goes to costs within the query's windows is summed. Costs with the refund's own key come
 * first, even outside the windows, if they are at most this many days older than the refund. */
enum { REPAID_DAYS = 366 };

/* Notes which costs are in the query's windows today, and when that changes. */
static void place_costs(struct reading *g, const struct limits *l, struct ends *costs)
{
    for (size_t i = 0; i < costs->n; i++) {
        const struct span s = span_of(g, l, &(struct sw_cursor){.day = costs->at[i].day});

        if (s.out <= s.in)
            continue;
        costs->at[i].counts = s.in <= g->frame->today && g->frame->today < s.out;
        sw_reading_changes_on(g, s.in);
        sw_reading_changes_on(g, s.out);
    }
}

/* Checks whether a cost has the same known value in up_to()'s key field as the refund at `c`. */
static bool has_same_key(const struct ending *e, const struct sw_cursor *c, const struct end *cost)
{
    return e->key >= 0 && c->field[e->key].kind != SW_KUNKNOWN && cost->key.kind != SW_KUNKNOWN &&
           sw_value_equal(c->field[e->key], cost->key);
}

/* Sets the *fen that are left of a refund against the costs of the query's step `k`, and reduces
 * both. With `is_own` it takes the costs that have the refund's key, and otherwise all within the
 * windows. Returns the fen that went to costs within the windows. */
static int64_t repay(struct reading *g, uint32_t k, const struct sw_cursor *c, bool is_own,
                     int64_t *fen)
{
    const struct ending *e = &g->read->ending[k];
    const int32_t month = month_number(c->day);
    /* A refund that is dated only by its month is stored under that month's first day. */
    const sw_day last = c->day == month_start(month) ? month_start(month + 1) - 1 : c->day;
    int64_t counted = 0;

    if (e->amount < 0 || (is_own && (e->key < 0 || c->field[e->key].kind == SW_KUNKNOWN)))
        return 0;
    sw_spend(g->frame, g->ends[k].n / 16);
    for (size_t i = g->ends[k].n; i > 0 && *fen > 0; i--) {
        struct end *cost = &g->ends[k].at[i - 1];
        const int64_t paid = cost->open < *fen ? cost->open : *fen;
        const bool is_eligible =
            is_own ? has_same_key(e, c, cost) && (cost->counts || c->day - cost->day <= REPAID_DAYS)
                   : cost->counts;

        if (!is_eligible || paid <= 0 || cost->day > last || cost->day > g->frame->today)
            continue;
        cost->open -= paid;
        *fen -= paid;
        counted += cost->counts ? paid : 0;
    }
    return counted;
}

int64_t sw_reading_repay(struct reading *g, const struct sw_cursor *c, int64_t fen)
{
    int64_t counted = 0;

    for (uint32_t k = 0; k < g->read->n_endings; k++)
        counted += repay(g, k, c, true, &fen);
    for (uint32_t k = 0; k < g->read->n_endings; k++)
        counted += repay(g, k, c, false, &fen);
    return counted;
}

/* ---- the pass over the events ------------------------------------------------------------- */

void sw_reading_changes_on(struct reading *g, int64_t day)
{
    if (day > g->frame->today && day < g->horizon)
        g->horizon = (sw_day)day;
}

struct sw_value sw_reading_value(struct reading *g, const struct folding *f,
                                 const struct sw_cursor *c)
{
    struct sw_value v;

    if (f->value != NULL)
        return run_on_event(g, f->value, c, g->read->source);
    if (f->field < 0)
        return sw_value_bool(true);
    v = c->field[f->field];
    if (v.kind == SW_KUNKNOWN)
        v.i = g->read->source;
    return v;
}

/* Processes one event of a query: adds it to the aggregate if it passes the time windows and
 * conditions today, and records the next day on which it starts or stops passing them. */
static void take(struct reading *g, const struct limits *l, const struct sw_cursor *c)
{
    const struct read *r = g->read;
    struct span s = span_of(g, l, c);
    struct sw_value doubt = sw_value_bool(true);
    struct sw_value v;

    if (s.out <= s.in || s.out <= g->frame->today)
        return;
    v = holds(g, r->where, r->n_wheres, c, r->source);
    if (v.kind == SW_KBOOL && !v.b)
        return;
    g->frame->event_source = r->source;
    for (uint32_t i = 0; i < r->n_endings; i++) {
        if (r->ending[i].amount < 0)
            apply_ends(g, &r->ending[i], &g->ends[i], c, &s, &doubt);
    }
    if (s.out <= s.in || s.out <= g->frame->today)
        return;
    if (s.in > g->frame->today) {
        sw_reading_changes_on(g, s.in);
        return;
    }
    sw_reading_changes_on(g, s.out == SW_DAY_NEVER ? 0 : SW_DROPS_OUT_ON(s.out));
    sw_fold_add(g, c, sw_value_worse(v.kind == SW_KBOOL ? doubt : v, doubt));
}

/* Checks whether the query has the form S.within(…).sum(field). */
static bool is_plain_sum(const struct read *r)
{
    return r->by == STEP_NONE && r->n_wheres == 0 && r->n_endings == 0 && r->n_windows == 1 &&
           r->window[0].step == STEP_WITHIN && r->folding.fold == FOLD_SUM &&
           r->folding.value == NULL && r->folding.field >= 0;
}

/* Does the work of take() for a plain sum over `days` days, in the usual case that the event adds
 * money to a sum that has begun. Returns false, having done nothing, in any other case. This
 * shortcut matters for households with hundreds of bills. */
static bool add_money(struct reading *g, int64_t days, const struct sw_cursor *c)
{
    const struct sw_value *v = &c->field[g->read->folding.field];
    int64_t sum;

    if (c->day > g->frame->today || c->day + days <= g->frame->today || v->kind != SW_KMONEY ||
        g->all.value.kind != SW_KMONEY || ckd_add(&sum, g->all.value.i, v->i))
        return false;
    sw_reading_changes_on(g, SW_DROPS_OUT_ON(c->day + days));
    g->all.value.i = sum;
    g->all.n++;
    return true;
}

/* Returns the earliest day whose events can still affect the query's result. Older events have left
 * one of its time windows for good, so the code that supplies the events may skip them. */
static sw_day first_day(const struct reading *g, const struct limits *l)
{
    const struct read *r = g->read;
    int64_t today = g->frame->today;
    int64_t first = 0;

    for (uint32_t i = 0; i < r->n_windows; i++) {
        bool ends = r->window[i].step == STEP_WITHIN || r->window[i].step == STEP_BETWEEN;
        int64_t since = is_year(&r->window[i]) ? l->from[i] : ends ? today - l->to[i] + 1 : 0;

        first = since > first ? since : first;
    }
    if (r->by == STEP_BY_MONTH && month_start(g->month - (int32_t)l->months) > first)
        first = month_start(g->month - (int32_t)l->months);
    return (sw_day)first;
}

static struct sw_value read_stream(struct reading *g)
{
    const struct read *r = g->read;
    struct limits l = {.months = 0};
    struct sw_value fault = sw_value_bool(true);
    struct sw_value fields[SW_STREAM_FIELDS_MAX];
    struct ends ends[ENDINGS_MAX];
    struct sw_cursor c;

    if (!resolve_all(g, r, &l, &fault))
        return fault;
    if (r->by == STEP_BY_MONTH)
        g->month = month_number(g->frame->today);
    sw_fold_begin(g, (uint32_t)l.months);
    c = open_stream(g, r->stream, r->need, fields, false);
    c.since = first_day(g, &l);
    /* Load the cancelling events of each unless() only if the queried stream has any events;
     * usually it has none. */
    if (next_event(g, &c)) {
        bool is_plain = is_plain_sum(r);

        for (uint32_t i = 0; i < r->n_endings; i++) {
            ends[i] = collect_ends(g, &r->ending[i]);
            if (r->ending[i].amount >= 0)
                place_costs(g, &l, &ends[i]);
        }
        g->ends = ends;
        do {
            if (!is_plain || !add_money(g, l.to[0], &c))
                take(g, &l, &c);
        } while (next_event(g, &c));
        g->ends = NULL;
    }
    if (g->frame->budget == 0)
        return sw_value_error(sw_too_long);
    return sw_fold_end(g);
}

/* Checks whether a query has one result for every subject and day without events. */
static bool is_constant_if_empty(const struct read *r)
{
    for (uint32_t i = 0; i < r->n_windows; i++) {
        if (r->window[i].from.is_variable || r->window[i].to.is_variable)
            return false;
    }
    return r->by == STEP_NONE;
}

/* Evaluates the query over events with index `number` and caches the result in `reads`. The query's
 * conditions run in the caller's context `f`, with two changes. They allocate in the cache's arena,
 * so that values live as long as the cached result. They also do not report missing data, which is
 * left to the code that uses the result. Through a macro, they can run another query. */
static void read_in_frame(struct sw_frame *f, struct sw_reads *reads, uint32_t number)
{
    struct reading g = {
        .frame = f, .reads = reads, .read = f->lang->read[number], .horizon = SW_DAY_NEVER};
    struct sw_arena *arena = f->arena;
    const bool was_inner = f->is_inner;
    const sw_day horizon = f->horizon;

    f->horizon = SW_DAY_NEVER;
    f->arena = &reads->arena;
    f->is_inner = true;
    reads->at[number].value = read_stream(&g);
    if (f->budget == 0)
        sw_reading_changes_on(&g, (int64_t)f->today + 1);
    else if (f->has_events != NULL && !f->has_events[g.read->stream] &&
             is_constant_if_empty(g.read))
        reads->empty[number] = (struct empty_read){true, g.read->stream, reads->at[number].value};
    reads->at[number].horizon = g.horizon < f->horizon ? g.horizon : f->horizon;
    reads->at[number].epoch = reads->epoch;
    f->horizon = horizon;
    f->is_inner = was_inner;
    f->arena = arena;
}

struct sw_value sw_vm_read(struct sw_frame *f, uint32_t number)
{
    struct sw_reads *reads = f->reads;

    SW_ASSERT(reads != NULL && number < reads->n);
    if (reads->at[number].epoch != reads->epoch)
        read_in_frame(f, reads, number);
    if (reads->at[number].horizon < f->horizon)
        f->horizon = reads->at[number].horizon;
    return reads->at[number].value;
}

/* ---- storage ------------------------------------------------------------------------------ */

struct sw_reads *sw_reads_new(const struct sw_lang *l)
{
    struct sw_reads *r = sw_calloc(1, sizeof(*r));

    r->n = l->n_reads;
    r->at = sw_calloc(r->n, sizeof(*r->at));
    r->empty = sw_calloc(r->n, sizeof(*r->empty));
    r->n_macros = l->n_macros;
    r->macro = sw_calloc(r->n_macros, sizeof(*r->macro));
    r->epoch = 1;
    return r;
}

void sw_reads_free(struct sw_reads *r)
{
    if (r == NULL)
        return;
    free(r->at);
    free(r->empty);
    free(r->macro);
    sw_arena_free(&r->arena);
    free(r);
}

void sw_reads_reset(struct sw_reads *r)
{
    sw_arena_reset(&r->arena);
    r->n_lacked = 0;
    if (++r->epoch != 0)
        return;
    /* The counter `epoch`, which marks the valid cache entries, has wrapped around. Clear it in
     * every entry so that no stale entry appears valid. */
    for (size_t i = 0; i < r->n; i++)
        r->at[i].epoch = 0;
    for (size_t i = 0; i < r->n_macros; i++)
        r->macro[i].is.epoch = 0;
    r->epoch = 1;
}

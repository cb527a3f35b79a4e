/* plan.c - compiles a checked chain of stream methods into a struct read.
 *
 * The chain S.a().b().fold() is walked from the aggregate back to the stream, collecting windows,
 * conditions, unless() steps and grouping. Their order does not matter, because each applies to one
 * event at a time. Reads are compared by their compiled code, so equivalent chains share one read
 * even if their steps were named with different macros or lets. */
#include "base/text/i18n.h"
#include "core/lang/emit_internal.h"
#include <shouwang/base/mem.h>

enum { READS_MAX = 4096 };

static void too_many(struct emitter *e, const char *what, unsigned limit)
{
    if (!e->failed)
        sw_diag_add(e->diag, SW_ERROR, sw_text_place(e->diag, &e->tree->text, e->tree->root->start),
                    _("one read of a stream may have at most %u %s"), limit, what);
    e->failed = true;
}

/* Converts the literal or variable that gives a window's length in days or months to a struct
 * amount. */
static struct amount amount_of(struct emitter *e, const struct node *n)
{
    const struct node *literal = sw_literal_of(n);

    n = sw_skip_alias(n);
    if (literal != NULL)
        return (struct amount){.value = literal->value.kind == SW_KINT ? (int32_t)literal->value.i
                                                                       : (int32_t)literal->value.d};
    sw_set_add(&e->uses->slots[n->symbol->bank], n->symbol->slot);
    sw_set_add(&e->uses->cached, SW_OPERAND(n->symbol->bank, n->symbol->slot));
    return (struct amount){.is_variable = true,
                           .operand = SW_OPERAND(n->symbol->bank, n->symbol->slot),
                           .value =
                               n->symbol->max_value > 0 && n->symbol->max_value < SW_WINDOW_DAYS_MAX
                                   ? (int32_t)n->symbol->max_value
                                   : SW_WINDOW_DAYS_MAX};
}

static struct amount days_of(struct emitter *e, const struct node *n)
{
    return amount_of(e, sw_skip_alias(n)->arg[0]);
}

/* ---- conditions and per-event values ------------------------------------------------------ */

/* Returns a bit mask of the event fields that the compiled expression `code` reads, with bit i for
 * field i. Returns 0 if `code` is NULL. */
static uint64_t fields_of(const struct code *code)
{
    uint64_t need = 0;

    for (uint32_t i = 0; code != NULL && i < code->n_ins; i++) {
        const struct ins *in = &code->ins[i];
        const char *operands = sw_op_operands((enum op_code)in->op);

        if (operands[1] == 'v' && SW_OPERAND_SPACE(in->b) == IN_EVENT)
            need |= UINT64_C(1) << SW_OPERAND_INDEX(in->b);
        if (operands[2] == 'v' && SW_OPERAND_SPACE(in->c) == IN_EVENT)
            need |= UINT64_C(1) << SW_OPERAND_INDEX(in->c);
    }
    return need;
}

static void add_where(struct emitter *e, const struct node *condition, struct code **where,
                      uint8_t *n, uint64_t *need)
{
    struct code *code;

    if (*n == WHERES_MAX) {
        too_many(e, _("conditions"), WHERES_MAX);
        return;
    }
    code = sw_emit_inner(e, condition, NULL);
    *need |= fields_of(code);
    where[(*n)++] = code;
}

static struct folding folding_of(struct emitter *e, enum step fold, const struct node *value,
                                 uint64_t *need)
{
    struct folding f = {.fold = fold, .kind = SW_KNULL, .field = -1};

    if (value == NULL)
        return f;
    value = sw_skip_written_out(value);
    f.kind = sw_kind_of(value);
    if (value->kind == N_IDENT && value->bind == BIND_FIELD) {
        f.field = (int16_t)value->index;
        *need |= UINT64_C(1) << value->index;
        return f;
    }
    f.value = sw_emit_inner(e, value, NULL);
    *need |= fields_of(f.value);
    return f;
}

/* ---- steps -------------------------------------------------------------------------------- */

/* Lowers r->retention, the number of days for which all events that the query `r` needs are stored,
 * to the retention period of `stream` if that is shorter. */
static void note_retention(struct read *r, const struct sw_stream_decl *stream)
{
    if (stream->retention > 0 && (r->retention == 0 || stream->retention < r->retention))
        r->retention = stream->retention;
}

/* Returns an upper bound on the age in days of the events that the query `r` can select, or
 * INT32_MAX if there is no bound. */
static int32_t days_back(const struct read *r)
{
    const int32_t year = 366;
    const int32_t month = 31;
    int32_t days = r->by == STEP_BY_MONTH
                       ? (r->months.value < 120 ? (r->months.value + 1) * month : INT32_MAX)
                       : INT32_MAX;

    for (uint32_t i = 0; i < r->n_windows; i++) {
        const struct window *w = &r->window[i];
        int32_t back = w->step == STEP_WITHIN || w->step == STEP_BETWEEN ? w->to.value
                       : w->step == STEP_YEAR                            ? year
                       : w->step == STEP_LAST_YEAR                       ? 2 * year
                                                                         : INT32_MAX;

        days = back < days ? back : days;
    }
    return days;
}

static void check_retention(struct emitter *e, const struct symbol *s, const struct read *r)
{
    int32_t back = days_back(r);

    if (r->retention == 0 || back <= r->retention)
        return;
    if (back == INT32_MAX)
        sw_diag_add(e->diag, SW_ERROR, sw_text_place(e->diag, &e->tree->text, e->tree->root->start),
                    _("this reads the whole history of %.*s, but events are kept for %d days "
                      "(retention: in schema.yaml); add within(days(...)), or keep them longer"),
                    SW_STR_ARG(s->name), r->retention);
    else
        sw_diag_add(
            e->diag, SW_ERROR, sw_text_place(e->diag, &e->tree->text, e->tree->root->start),
            _("this looks %d days back at %.*s, but events are kept for %d days (retention: in "
              "schema.yaml)"),
            back, SW_STR_ARG(s->name), r->retention);
    e->failed = true;
}

static void add_ending(struct emitter *e, const struct node *n, struct read *r)
{
    const struct node *from = sw_skip_alias(n->arg[1]);
    const uint32_t key = n->index == STEP_UP_TO ? 3 : 2; /* the argument that pairs events */
    struct ending *ending;

    if (r->n_endings == ENDINGS_MAX) {
        too_many(e, "unless(), up_to()", ENDINGS_MAX);
        return;
    }
    ending = &r->ending[r->n_endings++];
    ending->key = ending->other_key = ending->amount = -1;
    while (from->kind == N_CALL || from->kind == N_LOOP) {
        add_where(e, from->arg[1], ending->where, &ending->n_wheres, &ending->need);
        from = sw_skip_alias(from->arg[0]);
    }
    ending->stream = from->symbol->stream->id;
    ending->source = from->symbol->source;
    ending->is_timed = n->type->stream->is_trouble && from->symbol->stream->is_relief;
    note_retention(r, from->symbol->stream);
    sw_set_add(&e->uses->streams, ending->stream);
    if (n->index == STEP_UP_TO) {
        r->is_capped = true;
        ending->amount = (int16_t)sw_stream_field_index(from->symbol->stream, n->arg[2]->name);
        SW_ASSERT(ending->amount >= 0);
        ending->need |= UINT64_C(1) << ending->amount;
    }
    if (n->n_args > key) {
        ending->key = (int16_t)sw_stream_field_index(n->type->stream, n->arg[key]->name);
        ending->other_key = (int16_t)sw_stream_field_index(from->symbol->stream, n->arg[key]->name);
        /* The type checker has verified that both streams have the field that unless() uses to
         * match their events. */
        SW_ASSERT(ending->key >= 0 && ending->other_key >= 0);
        r->need |= UINT64_C(1) << ending->key;
        ending->need |= UINT64_C(1) << ending->other_key;
    }
}

static void add_window(struct emitter *e, const struct node *n, struct read *r)
{
    struct window *w;

    if (r->n_windows == WINDOWS_MAX) {
        too_many(e, _("windows"), WINDOWS_MAX);
        return;
    }
    w = &r->window[r->n_windows++];
    w->step = (enum step)n->index;
    switch ((int)w->step) {
    case STEP_WITHIN: w->to = days_of(e, n->arg[1]); break;
    case STEP_OLDER: w->from = days_of(e, n->arg[1]); break;
    case STEP_BETWEEN:
        w->from = days_of(e, n->arg[1]);
        w->to = days_of(e, n->arg[2]);
        break;
    case STEP_ENDS: w->to = days_of(e, n->arg[1]); break;
    default: break;
    }
    if (w->step == STEP_ENDS || w->step == STEP_OPEN) {
        r->end = (int16_t)(n->type->stream->end - 1);
        r->need |= UINT64_C(1) << r->end;
    }
}

static void add_stream(struct emitter *e, const struct symbol *s, struct read *r)
{
    r->stream = s->stream->id;
    r->partial = s->stream->partial;
    r->n_fields = (uint32_t)s->stream->n_fields;
    r->source = s->source;
    note_retention(r, s->stream);
    check_retention(e, s, r);
    sw_set_add(&e->uses->streams, r->stream);
}

/* Adds to the query `r` all the stream methods that precede its aggregate, such as within() and
 * where(). If they include a .map(), stores its expression in *projected. */
static void add_steps(struct emitter *e, const struct node *n, struct read *r,
                      const struct node **projected)
{
    for (n = sw_skip_alias(n); n->kind != N_IDENT && !e->failed; n = sw_skip_alias(n->arg[0])) {
        switch ((enum step)n->index) {
        case STEP_WHERE: add_where(e, n->arg[1], r->where, &r->n_wheres, &r->need); break;
        case STEP_UNLESS:
        case STEP_UP_TO: add_ending(e, n, r); break;
        case STEP_WITH_FORMER: r->selection = SW_SELECT_WITH_FORMER; break;
        case STEP_ENDED: r->selection = SW_SELECT_ENDED; break;
        case STEP_MAP: *projected = n->arg[1]; break;
        case STEP_BY_MONTH:
            r->by = STEP_BY_MONTH;
            r->months = amount_of(e, n->arg[1]);
            break;
        case STEP_WITHIN:
        case STEP_OLDER:
        case STEP_BETWEEN:
        case STEP_YEAR:
        case STEP_LAST_YEAR:
        case STEP_OPEN:
        case STEP_ENDS: add_window(e, n, r); break;
        case STEP_NONE:
        case FOLD_COUNT:
        case FOLD_SUM:
        case FOLD_MAX:
        case FOLD_MIN:
        case FOLD_AVG:
        case FOLD_DISTINCT:
        case FOLD_LATEST:
        case FOLD_DAYS_SINCE:
        case FOLD_EXISTS:
        case FOLD_GROUPS_EXIST: sw_bug(__FILE__, __LINE__, "a fold is the last step of a chain");
        }
    }
    if (!e->failed)
        add_stream(e, n->symbol, r);
}

/* Records the streams in which a lack of events affects the query `r`: the stream inside each
 * unless(), and the query's own stream if it uses days_since(), or older_than() without
 * unless(). */
static void note_absences(struct emitter *e, const struct read *r)
{
    bool counts = r->folding.fold == FOLD_DAYS_SINCE;

    for (uint32_t i = 0; i < r->n_windows; i++)
        counts |= r->window[i].step == STEP_OLDER && r->n_endings == 0;
    if (counts)
        sw_emit_absence(e, r->stream, 0);
    for (uint32_t i = 0; i < r->n_endings; i++) {
        if (r->ending[i].amount < 0)
            sw_emit_absence(e, r->ending[i].stream, r->stream);
    }
}

/* Reports an error if the query has an up_to() that it cannot apply. */
static void check_cap(struct emitter *e, const struct node *fold, const struct read *r)
{
    if (!r->is_capped || e->failed ||
        (r->folding.fold == FOLD_SUM && r->folding.kind == SW_KMONEY && r->end < 0))
        return;
    sw_diag_add(e->diag, SW_ERROR, sw_text_place(e->diag, &e->tree->text, fold->start),
                _("up_to() is for a sum of money, without open() or ends_within()"));
    e->failed = true;
}

/* ---- groups ------------------------------------------------------------------------------- */

static bool foldings_equal(const struct folding *a, const struct folding *b)
{
    return a->fold == b->fold && a->field == b->field && sw_code_equal(a->value, b->value);
}

uint32_t sw_plan_group_value(struct emitter *e, const struct node *n)
{
    struct read *r = e->groups;
    struct folding f;

    f = folding_of(e, (enum step)n->index, n->n_args > 0 ? n->arg[0] : NULL, &r->need);
    for (uint32_t i = 0; i < r->n_group; i++) {
        if (foldings_equal(&r->group[i], &f))
            return i;
    }
    if (r->n_group == GROUP_VALUES_MAX) {
        too_many(e, _("values per group"), GROUP_VALUES_MAX);
        return 0;
    }
    r->group[r->n_group] = f;
    return r->n_group++;
}

/* ---- sharing ------------------------------------------------------------------------------ */

static bool amounts_equal(const struct amount *a, const struct amount *b)
{
    return a->is_variable == b->is_variable && a->operand == b->operand && a->value == b->value;
}

static bool windows_equal(const struct window *a, const struct window *b)
{
    return a->step == b->step && amounts_equal(&a->from, &b->from) && amounts_equal(&a->to, &b->to);
}

static bool codes_equal(struct code *const *a, struct code *const *b, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (!sw_code_equal(a[i], b[i]))
            return false;
    }
    return true;
}

static bool endings_equal(const struct ending *a, const struct ending *b)
{
    return a->stream == b->stream && a->key == b->key && a->other_key == b->other_key &&
           a->amount == b->amount && a->n_wheres == b->n_wheres &&
           codes_equal(a->where, b->where, a->n_wheres);
}

static bool reads_equal(const struct read *a, const struct read *b)
{
    if (a->stream != b->stream || a->selection != b->selection || a->n_windows != b->n_windows ||
        a->n_wheres != b->n_wheres || a->n_endings != b->n_endings || a->by != b->by ||
        a->n_group != b->n_group || !amounts_equal(&a->months, &b->months) ||
        !foldings_equal(&a->folding, &b->folding))
        return false;
    for (uint32_t i = 0; i < a->n_windows; i++) {
        if (!windows_equal(&a->window[i], &b->window[i]))
            return false;
    }
    for (uint32_t i = 0; i < a->n_endings; i++) {
        if (!endings_equal(&a->ending[i], &b->ending[i]))
            return false;
    }
    for (uint32_t i = 0; i < a->n_group; i++) {
        if (!foldings_equal(&a->group[i], &b->group[i]))
            return false;
    }
    return codes_equal(a->where, b->where, a->n_wheres) &&
           sw_code_equal(a->condition, b->condition);
}

static uint32_t share(struct sw_lang *l, struct read *r)
{
    for (size_t i = 0; i < l->n_reads; i++) {
        if (reads_equal(l->read[i], r))
            return (uint32_t)i;
    }
    l->read = sw_grow(l->read, &l->cap_reads, l->n_reads + 1, sizeof(struct read *));
    r->number = (uint32_t)l->n_reads;
    l->read[l->n_reads++] = r;
    return r->number;
}

uint32_t sw_plan_read(struct emitter *e, const struct node *fold)
{
    struct read *r = SW_ARENA_NEW(&e->l->arena, struct read);
    const struct node *projected = NULL;
    const struct node *argument = fold->n_args > 1 ? fold->arg[1] : NULL;
    enum step step = (enum step)fold->index;
    uint32_t number;

    r->end = -1;
    add_steps(e, fold->arg[0], r, &projected);
    if (e->failed)
        return UINT32_MAX;
    r->folding = (struct folding){.fold = step, .kind = SW_KNULL, .field = -1};
    if (step == FOLD_GROUPS_EXIST)
        r->condition = sw_emit_inner(e, argument, r);
    else if (step == FOLD_EXISTS && argument != NULL)
        add_where(e, argument, r->where, &r->n_wheres, &r->need);
    else if (step != FOLD_COUNT && step != FOLD_EXISTS)
        r->folding = folding_of(e, step, argument != NULL ? argument : projected, &r->need);
    if (step == FOLD_LATEST && r->folding.field < 0 && r->folding.value == NULL)
        r->need = r->n_fields == 64 ? UINT64_MAX : (UINT64_C(1) << r->n_fields) - 1;
    note_absences(e, r);
    check_cap(e, fold, r);
    if (e->failed)
        return UINT32_MAX;
    if (e->l->n_reads >= READS_MAX) {
        too_many(e, _("other reads in one set of rules"), READS_MAX);
        return UINT32_MAX;
    }
    number = share(e->l, r);
    sw_set_add(&e->uses->reads, number);
    return number;
}

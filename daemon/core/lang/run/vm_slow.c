/* vm_slow.c - the interpreter's slow paths: operands that are unknown, errors or of unexpected
 * kinds, and rare operations on lists and maps. */
#include "base/text/i18n.h"
#include "core/lang/run/reads_internal.h"
#include "core/lang/run/vm_internal.h"

/* ---- tracking missing values -------------------------------------------------------------- */

void sw_vm_missing(struct sw_frame *f, int64_t source)
{
    if (f->is_inner || source == NO_SOURCE)
        return;
    for (uint32_t i = 0; i < f->n_missing; i++) {
        if (f->missing[i] == (uint32_t)source)
            return;
    }
    if (f->n_missing < SW_MISSING_MAX)
        f->missing[f->n_missing++] = (uint32_t)source;
}

bool sw_frame_lacked(const struct sw_frame *f, const struct sw_value *field)
{
    const struct sw_reads *r = f->reads;

    if (r == NULL || r->n_lacked == SW_COUNTOF(r->lacked))
        return true;
    for (size_t i = 0; i < r->n_lacked; i++) {
        if (r->lacked[i] == field)
            return true;
    }
    return false;
}

/* Notes that an unknown field was needed of a record in the source `list`. Returns the field's own
 * source, or `list` if it has none. */
static uint32_t note_field(const struct sw_frame *f, uint32_t list, const struct sw_value *record,
                           uint32_t field)
{
    if (list >= f->lang->n_sources || field >= f->lang->source[list].n_fields)
        return list;
    if (!sw_frame_lacked(f, &record[field]))
        f->reads->lacked[f->reads->n_lacked++] = &record[field];
    return list + 1 + field;
}

struct sw_value sw_vm_with_source(const struct sw_frame *f, struct sw_value v, uint16_t o)
{
    unsigned space = SW_OPERAND_SPACE(o);

    if (v.kind != SW_KUNKNOWN)
        return v;
    if (space < SW_BANKS)
        return sw_value_unknown(f->lang->slot_source[space][SW_OPERAND_INDEX(o)]);
    /* Record where the unknown value came from, so that the missing data can be named. For a field
     * of an event or of a loop's element, that is the stream or list in f->event_source. Inside a
     * query over events (f->is_inner), an IN_GROUP operand is no loop element but an aggregate,
     * which already records its source. */
    if (space == IN_EVENT || (space == IN_GROUP && !f->is_inner))
        return sw_value_unknown(
            note_field(f, f->event_source, SW_SPACE(f, space), SW_OPERAND_INDEX(o)));
    return v;
}

static struct native native_of(struct sw_frame *f)
{
    return (struct native){.arena = f->arena, .lang = f->lang, .frame = f};
}

/* Returns the unknown or error value to propagate from two operands, at least one of which is
 * undefined. Adds each unknown operand to f->missing. */
static struct sw_value propagate(struct sw_frame *f, const struct sw_value *x, uint16_t ox,
                                 const struct sw_value *y, uint16_t oy)
{
    struct sw_value v = sw_value_worse(sw_vm_with_source(f, *x, ox), sw_vm_with_source(f, *y, oy));

    if (x->kind == SW_KUNKNOWN)
        sw_vm_missing(f, sw_vm_with_source(f, *x, ox).i);
    if (y->kind == SW_KUNKNOWN)
        sw_vm_missing(f, sw_vm_with_source(f, *y, oy).i);
    return v;
}

/* ---- slow paths --------------------------------------------------------------------------- */

struct sw_value sw_vm_binary(struct sw_frame *f, const struct sw_value *x, const struct sw_value *y,
                             const struct ins *i, sw_native *native)
{
    struct native n = native_of(f);
    struct sw_value arg[2] = {*x, *y};

    if (IS_UNDEFINED(x) || IS_UNDEFINED(y))
        return propagate(f, x, i->b, y, i->c);
    return native(&n, arg, 2);
}

bool sw_vm_term(struct sw_value *acc, struct sw_value term, bool is_or)
{
    if (term.kind == SW_KBOOL && term.b == is_or) {
        *acc = term;
        return true;
    }
    if (term.kind == SW_KBOOL)
        return false;
    if (!sw_value_undefined(term))
        term = sw_value_error(sw_no_overload);
    *acc = sw_value_worse(*acc, term);
    return false;
}

struct sw_value sw_vm_unary(struct sw_frame *f, const struct sw_value *x, const struct ins *i,
                            sw_native *native)
{
    struct native n = native_of(f);

    if (IS_UNDEFINED(x))
        return propagate(f, x, i->b, x, i->b);
    return native(&n, x, 1);
}

struct sw_value sw_vm_call(struct sw_frame *f, const struct sw_value *arg, const struct ins *i,
                           sw_native *native)
{
    struct native context = native_of(f);

    for (uint32_t n = 0; n < i->c; n++) {
        if (IS_UNDEFINED(&arg[n])) {
            struct sw_value v = arg[n];

            for (uint32_t m = 0; m < i->c; m++) {
                if (arg[m].kind == SW_KUNKNOWN)
                    sw_vm_missing(f, arg[m].i);
                v = IS_UNDEFINED(&arg[m]) ? sw_value_worse(v, arg[m]) : v;
            }
            return v;
        }
    }
    return native(&context, arg, i->c);
}

struct sw_value sw_vm_field(struct sw_frame *f, const struct sw_value *x, const struct ins *i)
{
    struct sw_value v;

    if (x->kind != SW_KRECORD)
        return IS_UNDEFINED(x) ? propagate(f, x, i->b, x, i->b) : sw_value_error(sw_no_overload);
    v = x->record[i->c];
    if (v.kind == SW_KUNKNOWN)
        v.i = i->d == 0 ? NO_SOURCE : note_field(f, i->d - 1U, x->record, i->c);
    return v;
}

struct sw_value sw_vm_money(struct sw_frame *f, const struct sw_value *x, const struct ins *i)
{
    int64_t fen = 0;
    double yuan = x->kind == SW_KINT ? (double)x->i : x->d;

    if (IS_UNDEFINED(x))
        return propagate(f, x, i->b, x, i->b);
    if (x->kind == SW_KMONEY)
        return *x;
    if (x->kind != SW_KINT && x->kind != SW_KDOUBLE)
        return sw_value_error(sw_no_overload);
    return sw_money_times(100, yuan, &fen) ? sw_value_money(fen) : sw_value_error(sw_overflow);
}

#define EIGHT_UNKNOWN                                                                              \
    {.kind = SW_KUNKNOWN}, {.kind = SW_KUNKNOWN}, {.kind = SW_KUNKNOWN}, {.kind = SW_KUNKNOWN},    \
        {.kind = SW_KUNKNOWN}, {.kind = SW_KUNKNOWN}, {.kind = SW_KUNKNOWN},                       \
    {                                                                                              \
        .kind = SW_KUNKNOWN                                                                        \
    }

const struct sw_value sw_all_unknown[FIELDS_BOUND_MAX] = {
    EIGHT_UNKNOWN, EIGHT_UNKNOWN, EIGHT_UNKNOWN, EIGHT_UNKNOWN,
    EIGHT_UNKNOWN, EIGHT_UNKNOWN, EIGHT_UNKNOWN, EIGHT_UNKNOWN,
};

/* ---- lists, maps, loops ------------------------------------------------------------------- */

static struct sw_list *own_list(const struct sw_value *v)
{
    return (struct sw_list *)(uintptr_t)v->list;
}

bool sw_vm_push(struct sw_frame *f, struct sw_value *a, const struct sw_value *x,
                const struct ins *i)
{
    struct sw_value v = *x;

    v.slope = 0;
    if (IS_UNDEFINED(x)) {
        *a = propagate(f, x, i->b, x, i->b);
        return false;
    }
    if (i->op == I_PUSH_SOME) {
        if (x->kind != SW_KOPTIONAL) {
            *a = sw_value_error(sw_no_overload);
            return false;
        }
        if (x->optional == NULL)
            return true;
        v = *x->optional;
    }
    sw_list_push(own_list(a), v);
    return true;
}

bool sw_vm_put(struct sw_frame *f, struct sw_value *a, const struct sw_value *key,
               const struct sw_value *value, const struct ins *i)
{
    struct sw_value v = *value;

    if (IS_UNDEFINED(key) || IS_UNDEFINED(value)) {
        *a = propagate(f, key, i->b, value, i->c);
        return false;
    }
    if (i->op == I_PUT_SOME && value->kind == SW_KOPTIONAL && value->optional == NULL)
        return true;
    if (i->op == I_PUT_SOME)
        v = value->kind == SW_KOPTIONAL ? *value->optional : sw_value_error(sw_no_overload);
    if (sw_value_undefined(v))
        *a = v;
    else if (!sw_is_key(*key))
        *a = sw_value_error(N_("unsupported key type"));
    else if (!sw_map_put((struct sw_map *)(uintptr_t)a->map, *key, v))
        *a = sw_value_error(N_("duplicate key in a map"));
    else
        return true;
    return false;
}

static struct sw_value keys_of(struct sw_frame *f, const struct sw_map *m)
{
    struct sw_list *l = sw_list_new(f->arena, m->n);

    for (uint32_t i = 0; i < m->n; i++)
        sw_list_push(l, m->at[2 * i]);
    return (struct sw_value){.kind = SW_KLIST, .list = l};
}

bool sw_vm_each(struct sw_frame *f, struct sw_value *loop, const struct sw_value *range,
                const struct ins *i, struct sw_value *fault)
{
    loop[1] = sw_value_int(0);
    if (range->kind == SW_KLIST) {
        loop[0] = *range;
        return true;
    }
    if (range->kind == SW_KMAP) {
        loop[0] = keys_of(f, range->map);
        return true;
    }
    *fault = IS_UNDEFINED(range) ? propagate(f, range, i->b, range, i->b)
                                 : sw_value_error(sw_no_overload);
    return false;
}

void sw_vm_count(struct sw_frame *f, struct sw_value *a, const struct sw_value *x,
                 const struct ins *i)
{
    if (x->kind == SW_KBOOL) {
        if (a->kind == SW_KINT)
            a->i += x->b;
        return;
    }
    *a = sw_value_worse(*a, IS_UNDEFINED(x) ? propagate(f, x, i->b, x, i->b)
                                            : sw_value_error(sw_no_overload));
}

struct sw_value sw_vm_fired(const struct sw_frame *f, uint32_t rule)
{
    enum sw_truth t = f->fired == NULL ? SW_FALSE : (enum sw_truth)f->fired[rule];

    return t == SW_TRUTH_UNKNOWN ? sw_value_unknown(NO_SOURCE) : sw_value_bool(t == SW_TRUE);
}

/* vm.c - the bytecode interpreter.
 *
 * This is a register machine in one switch statement. Operands are read in place, through the base
 * pointers at the start of the frame (enum space). A type-specific instruction takes its fast path
 * if the operands have the expected kinds. Unknown values, errors and other kinds go to vm_slow.c.
 * The sources of unknown values are added to frame->missing as they are met; eval.c removes them
 * again if the final result is not unknown.
 *
 * Terms of && and || are the most common operation, so one instruction compares, updates the
 * accumulator and jumps if the result is decided, or returns if no work remains. */
#include "base/text/i18n.h"
#include "core/lang/run/reads_internal.h"
#include "core/lang/run/vm_internal.h"

#include <stdckdint.h>

static_assert(offsetof(struct sw_frame, own) == SW_BANKS * sizeof(const struct sw_value *),
              "a frame begins with the pointers to its spaces");

const char *const sw_too_long = N_("the evaluation takes too long");

#define LIKELY(x) __builtin_expect((x), 1)

/* Bit mask of the kinds of value (enum sw_kind) that are stored as an integer in sw_value.i and can
 * be compared as such. */
#define WHOLE_KINDS                                                                                \
    (1U << SW_KINT | 1U << SW_KMONEY | 1U << SW_KDATE | 1U << SW_KENUM | 1U << SW_KPERSON)
#define ARE_WHOLE(x, y)  ((x)->kind == (y)->kind && (WHOLE_KINDS >> (x)->kind & 1) != 0)
#define ARE_DOUBLE(x, y) ((x)->kind == SW_KDOUBLE && (y)->kind == SW_KDOUBLE)
#define ARE_INT(x, y)    ((x)->kind == SW_KINT && (y)->kind == SW_KINT)
#define HAVE_RATIO(x, y) ((x)->kind == SW_KMONEY && (y)->kind == SW_KMONEY && (y)->i != 0)
#define ARE_SUMMABLE(x, y)                                                                         \
    ((x)->kind == (y)->kind && ((x)->kind == SW_KINT || (x)->kind == SW_KMONEY))

#define A (&reg[i->a])
/* Returns a pointer to the value that the 16-bit instruction operand `o` refers to. Its low 3 bits
 * select an array, such as the registers or the constants, and its other bits are the index. The
 * index is thus already shifted left by 3, so one more shift gives the byte offset of a 16-byte
 * value. */
#define VALUE(o)                                                                                   \
    ((const struct sw_value *)(const void *)((const char *)space[(o)&7U] +                         \
                                             ((size_t)((o)&0xfff8U) << 1)))
#define GO_TO(to) (i = code->ins + (to)-1)

/* Executes the instruction at `i` without going through the interpreter's switch if it is I_BOOL,
 * which loads a constant bool. Most programs and loop bodies start with one, to initialise the
 * result of a chain of && or ||. */
#define EMPTY_ACCUMULATOR(i)                                                                       \
    do {                                                                                           \
        if ((i)->op == I_BOOL) {                                                                   \
            *A = sw_value_bool((i)->b != 0);                                                       \
            (i)++;                                                                                 \
        }                                                                                          \
    } while (0)

/* Short-circuits a chain of && or || with the result `outcome`. Returns that from the interpreter
 * if nothing follows the chain; otherwise stores it in the result register and jumps past the
 * chain. */
#define DECIDE(outcome)                                                                            \
    do {                                                                                           \
        if (i->d >= SW_AT_LAST)                                                                    \
            return sw_value_bool(outcome);                                                         \
        *A = sw_value_bool(outcome);                                                               \
        GO_TO(i->d);                                                                               \
    } while (0)

/* Handles one boolean operand of a chain of && or ||. A false operand ends an && chain, and a true
 * operand ends an || chain. */
#define TERM(outcome, is_or)                                                                       \
    do {                                                                                           \
        if ((outcome) == (is_or))                                                                  \
            DECIDE(is_or);                                                                         \
        else if (i->d == SW_AT_LAST && LIKELY(A->kind == SW_KBOOL))                                \
            return *A;                                                                             \
    } while (0)

/* Combines the operand `v`, which may be unknown or an error, with the result so far of a chain of
 * && (or of ||, if `is_or`). Skips the rest of the chain if this decides it. */
#define SLOW_TERM(v, is_or)                                                                        \
    do {                                                                                           \
        if (sw_vm_term(A, (v), (is_or)))                                                           \
            DECIDE(is_or);                                                                         \
    } while (0)

#define RELATION_TERM(fits, expression, f, is_or)                                                  \
    x = VALUE(i->b);                                                                               \
    y = VALUE(i->c);                                                                               \
    if (LIKELY(fits(x, y)))                                                                        \
        TERM(expression, is_or);                                                                   \
    else                                                                                           \
        SLOW_TERM(sw_vm_binary(frame, x, y, i, f), is_or);                                         \
    break

#define RELATION(name, fits, expression, f)                                                        \
    case I_AND_##name: RELATION_TERM(fits, expression, f, false);                                  \
    case I_OR_##name:                                                                              \
        RELATION_TERM(fits, expression, f, true);

#define UNARY_TERM(kind_wanted, expression, is_or)                                                 \
    x = VALUE(i->b);                                                                               \
    if (LIKELY(x->kind == (kind_wanted)))                                                          \
        TERM(expression, is_or);                                                                   \
    else                                                                                           \
        SLOW_TERM(sw_vm_unary(frame, x, i, sw_fn_not), is_or);                                     \
    break

#define BOOL_TERM(expression, is_or) UNARY_TERM(SW_KBOOL, expression, is_or)
#define SET_TERM(is_or)              UNARY_TERM(SW_KENUM, is_in_set(code->constant[i->c], x->i), is_or)

#define ARITHMETIC(name, fits, fast, f)                                                            \
    case I_##name:                                                                                 \
        x = VALUE(i->b);                                                                           \
        y = VALUE(i->c);                                                                           \
        if (LIKELY(fits(x, y)))                                                                    \
            *A = (fast);                                                                           \
        else                                                                                       \
            *A = sw_vm_binary(frame, x, y, i, f);                                                  \
        break;

/* Defines the interpreter's switch case for an integer operation such as addition. If the operands
 * are of other kinds or the result overflows, the general function `f` computes the result or the
 * error. */
#define WHOLE_ARITHMETIC(name, fits, checked, f)                                                   \
    case I_##name:                                                                                 \
        x = VALUE(i->b);                                                                           \
        y = VALUE(i->c);                                                                           \
        if (fits(x, y) && !checked(&whole, x->i, y->i))                                            \
            *A = (struct sw_value){.kind = x->kind, .i = whole};                                   \
        else                                                                                       \
            *A = sw_vm_binary(frame, x, y, i, f);                                                  \
        break;

static struct sw_list *own_list(const struct sw_value *v)
{
    return (struct sw_list *)(uintptr_t)v->list;
}

static inline bool is_in_set(struct sw_value set, int64_t item)
{
    return (uint64_t)item < 64 && (set.u >> item & 1) != 0;
}

/* Evaluates the query over events with this number and returns its result. The query's conditions
 * run in the same `frame` and overwrite its pointers to the registers and other operand arrays, so
 * these are saved and restored. */
static struct sw_value run_read(struct sw_frame *frame, uint32_t number)
{
    const struct sw_value *own[SW_COUNTOF(frame->own)];
    uint32_t source = frame->event_source;
    struct sw_value v;

    memcpy(own, frame->own, sizeof(own));
    v = sw_vm_read(frame, number);
    memcpy(frame->own, own, sizeof(own));
    frame->event_source = source;
    return v;
}

/* Runs a query whose conditions name a loop's element, so that no cached result applies. */
static struct sw_value run_read_for(struct sw_frame *frame, uint32_t number,
                                    const struct sw_value *element)
{
    const struct sw_value *bound = SW_SPACE(frame, IN_GROUP);
    struct sw_value v;

    if (element->kind != SW_KRECORD)
        return *element;
    SW_SPACE(frame, IN_GROUP) = element->record;
    frame->reads->at[number].epoch = 0;
    v = run_read(frame, number);
    SW_SPACE(frame, IN_GROUP) = bound;
    return v;
}

/* Returns the known result of a query over a stream in which the subject has no events, or NULL.
 * Most queries are of this kind. */
static inline const struct sw_value *empty_result(const struct sw_frame *frame, uint32_t number)
{
    const struct empty_read *r = frame->has_events == NULL ? NULL : &frame->reads->empty[number];

    return r != NULL && r->is_known && !frame->has_events[r->stream] ? &r->value : NULL;
}

/* Runs the code of a macro, and stores in *m its value, its own horizon and the missing data that
 * it met. Leaves the frame as it was, except for the budget. */
static __attribute__((noinline)) void compute_macro(struct sw_frame *frame, uint32_t number,
                                                    struct cached_macro *m)
{
    const struct sw_value *own[SW_COUNTOF(frame->own)];
    uint32_t missing[SW_MISSING_MAX];
    const uint32_t n_missing = frame->n_missing;
    const uint32_t source = frame->event_source;
    const sw_day horizon = frame->horizon;
    const bool was_inner = frame->is_inner;

    memcpy(own, frame->own, sizeof(own));
    memcpy(missing, frame->missing, sizeof(missing));
    frame->horizon = SW_DAY_NEVER;
    frame->n_missing = 0;
    frame->is_inner = false;

    m->is.value = sw_vm_run(frame, &frame->lang->macro[number]->prog.code);
    m->is.horizon = frame->horizon;
    m->n_missing = frame->n_missing;
    memcpy(m->missing, frame->missing, sizeof(m->missing));

    memcpy(frame->missing, missing, sizeof(missing));
    memcpy(frame->own, own, sizeof(own));
    frame->horizon = horizon;
    frame->n_missing = n_missing;
    frame->is_inner = was_inner;
    frame->event_source = source;
}

/* Returns the value of a macro, which is computed once in a frame. Every use has the same effect
 * on the horizon and on the list of missing data. */
static inline struct sw_value run_macro(struct sw_frame *frame, uint32_t number)
{
    struct sw_reads *r = frame->reads;
    struct cached_macro uncached;
    struct cached_macro *m = &uncached;

    uncached.is.epoch = 0;
    if (r != NULL && r->frame == frame && number < r->n_macros)
        m = &r->macro[number];
    if (m == &uncached || m->is.epoch != r->epoch) {
        compute_macro(frame, number, m);
        m->is.epoch = r != NULL && frame->budget > 0 ? r->epoch : 0;
    }
    if (m->is.horizon < frame->horizon)
        frame->horizon = m->is.horizon;
    for (uint32_t i = 0; i < m->n_missing; i++)
        sw_vm_missing(frame, m->missing[i]);
    return m->is.value;
}

/* Computes the calls that rules about money make most often, and stores the result in *out, which
 * may be one of the operands. Returns false for any other call. */
static inline bool call_inline(sw_native *f, const struct sw_value *x, const struct sw_value *y,
                               struct sw_value *out)
{
    int64_t product;

    if (f == sw_fn_greatest && x->kind == SW_KMONEY && y->kind == SW_KMONEY)
        *out = sw_value_money(x->i > y->i ? x->i : y->i);
    else if (f == sw_fn_mul && x->kind == SW_KMONEY && y->kind == SW_KINT &&
             !ckd_mul(&product, x->i, y->i))
        *out = sw_value_money(product);
    else if (f == sw_fn_least && x->kind == SW_KMONEY && y->kind == SW_KMONEY)
        *out = sw_value_money(x->i < y->i ? x->i : y->i);
    else if (f == sw_fn_greatest && ARE_DOUBLE(x, y))
        *out = sw_value_double(y->d > x->d ? y->d : x->d);
    else if (f == sw_fn_ge && x->kind == SW_KDOUBLE && y->kind == SW_KINT && y->i == (int32_t)y->i)
        *out = sw_value_bool(x->d >= (double)y->i);
    else
        return false;
    return true;
}

/* Advances a bytecode loop over a list: copies the next element into the loop's variable, loop[2].
 * If the instruction's operand b is set, also points the frame at the element's fields, so that
 * later instructions can read them in place. */
static inline void take_element(struct sw_frame *frame, struct sw_value *loop, const struct ins *i)
{
    const struct sw_value *element = &loop->list->at[loop[1].i];

    loop[1].i++;
    loop[2] = *element;
    if (i->b == 0)
        return;
    SW_SPACE(frame, IN_GROUP) = element->kind == SW_KRECORD ? element->record : sw_all_unknown;
    frame->event_source = i->c == 0 ? NO_SOURCE : (uint32_t)i->c - 1;
}

struct sw_value sw_vm_run(struct sw_frame *frame, const struct code *code)
{
    struct sw_value reg[REGISTERS_MAX];
    const struct sw_value *const *space = (const void *)frame;
    const struct ins *i = code->ins;
    const struct sw_value *x;
    const struct sw_value *y;
    struct sw_value v;
    int64_t whole;

    if (!LIKELY(sw_spend(frame, code->n_ins)))
        return sw_value_error(sw_too_long);
    SW_SPACE(frame, IN_REGISTER) = reg;
    SW_SPACE(frame, IN_CONSTANT) = code->constant;
    EMPTY_ACCUMULATOR(i);
    for (;; i++) {
        switch ((enum op_code)i->op) {
            RELATION(LT_I, ARE_WHOLE, x->i < y->i, sw_fn_lt)
            RELATION(LE_I, ARE_WHOLE, x->i <= y->i, sw_fn_le)
            RELATION(EQ_I, ARE_WHOLE, x->i == y->i, sw_fn_eq)
            RELATION(NE_I, ARE_WHOLE, x->i != y->i, sw_fn_ne)
            RELATION(LT_F, ARE_DOUBLE, x->d < y->d, sw_fn_lt)
            RELATION(LE_F, ARE_DOUBLE, x->d <= y->d, sw_fn_le)
            RELATION(EQ_F, ARE_DOUBLE, x->d == y->d, sw_fn_eq)
            RELATION(NE_F, ARE_DOUBLE, !(x->d == y->d), sw_fn_ne)
        case I_AND: BOOL_TERM(x->b, false);
        case I_OR: BOOL_TERM(x->b, true);
        case I_AND_NOT: BOOL_TERM(!x->b, false);
        case I_OR_NOT: BOOL_TERM(!x->b, true);
        case I_AND_SET: SET_TERM(false);
        case I_OR_SET: SET_TERM(true);
        case I_RETURN:
            v = *VALUE(i->b);
            if (v.kind == SW_KUNKNOWN) {
                v = sw_vm_with_source(frame, v, i->b);
                sw_vm_missing(frame, code->is_macro ? NO_SOURCE : v.i);
            }
            return v;
        case I_MOVE:
            x = VALUE(i->b);
            *A = x->kind != SW_KUNKNOWN ? *x : sw_vm_with_source(frame, *x, i->b);
            break;
        case I_BOOL: *A = sw_value_bool(i->b != 0); break;
        case I_JUMP: GO_TO(i->d); break;
        case I_IF:
            x = VALUE(i->b);
            if (x->kind != SW_KBOOL) {
                *A = sw_vm_unary(frame, x, i, sw_fn_not);
                GO_TO(i->c);
            } else if (!x->b) {
                GO_TO(i->d);
            }
            break;
        case I_NOT:
            x = VALUE(i->b);
            *A = x->kind == SW_KBOOL ? sw_value_bool(!x->b) : sw_vm_unary(frame, x, i, sw_fn_not);
            break;
            WHOLE_ARITHMETIC(ADD_I, ARE_SUMMABLE, ckd_add, sw_fn_add)
            WHOLE_ARITHMETIC(SUB_I, ARE_SUMMABLE, ckd_sub, sw_fn_sub)
            WHOLE_ARITHMETIC(MUL_I, ARE_INT, ckd_mul, sw_fn_mul)
            ARITHMETIC(ADD_F, ARE_DOUBLE, sw_value_double(x->d + y->d), sw_fn_add)
            ARITHMETIC(SUB_F, ARE_DOUBLE, sw_value_double(x->d - y->d), sw_fn_sub)
            ARITHMETIC(MUL_F, ARE_DOUBLE, sw_value_double(x->d * y->d), sw_fn_mul)
            ARITHMETIC(DIV_F, ARE_DOUBLE, sw_value_double(x->d / y->d), sw_fn_div)
            ARITHMETIC(DIV_MM, HAVE_RATIO, sw_value_double((double)x->i / (double)y->i), sw_fn_div)
        case I_MUL_MF:
            x = VALUE(i->b);
            y = VALUE(i->c);
            if (x->kind == SW_KMONEY && y->kind == SW_KDOUBLE && sw_money_times(x->i, y->d, &whole))
                *A = sw_value_money(whole);
            else
                *A = sw_vm_binary(frame, x, y, i, sw_fn_mul);
            break;
        case I_TO_NUMBER:
            x = VALUE(i->b);
            *A = x->kind == SW_KINT ? sw_value_double((double)x->i)
                                    : sw_vm_unary(frame, x, i, sw_fn_double);
            break;
        case I_TO_MONEY: *A = sw_vm_money(frame, VALUE(i->b), i); break;
        case I_FIELD:
            x = VALUE(i->b);
            if (x->kind == SW_KRECORD && x->record[i->c].kind != SW_KUNKNOWN)
                *A = x->record[i->c];
            else
                *A = sw_vm_field(frame, x, i);
            break;
        case I_TAG:
            *A = sw_vm_with_source(frame, *VALUE(i->b), i->b);
            if (A->kind == SW_KENUM)
                A->enum_id = i->c;
            break;
        case I_CALL1: *A = sw_vm_unary(frame, VALUE(i->b), i, code->native[i->d]); break;
        case I_CALL2:
            x = VALUE(i->b);
            y = VALUE(i->c);
            if (!call_inline(code->native[i->d], x, y, A))
                *A = sw_vm_binary(frame, x, y, i, code->native[i->d]);
            break;
        case I_CALL: *A = sw_vm_call(frame, &reg[i->b], i, code->native[i->d]); break;
        case I_LIST:
            *A = (struct sw_value){.kind = SW_KLIST, .list = sw_list_new(frame->arena, i->b)};
            break;
        case I_LIST_LIKE:
            *A = (struct sw_value){.kind = SW_KLIST,
                                   .list = sw_list_new(frame->arena, VALUE(i->b)->list->n)};
            break;
        case I_PUSH:
        case I_PUSH_SOME:
            if (!sw_vm_push(frame, A, VALUE(i->b), i))
                GO_TO(i->d);
            break;
        case I_PUSH_ANY:
            sw_list_push(own_list(A), sw_vm_with_source(frame, *VALUE(i->b), i->b));
            break;
        case I_MAP:
            *A = (struct sw_value){.kind = SW_KMAP, .map = sw_map_new(frame->arena, i->b)};
            break;
        case I_PUT:
        case I_PUT_SOME:
            if (!sw_vm_put(frame, A, VALUE(i->b), VALUE(i->c), i))
                GO_TO(i->d);
            break;
        case I_EACH:
            x = VALUE(i->b);
            if (LIKELY(x->kind == SW_KLIST)) {
                A[0] = *x;
                A[1] = sw_value_int(0);
            } else if (!sw_vm_each(frame, A, x, i, &reg[i->c])) {
                GO_TO(i->d);
            }
            break;
        case I_NEXT:
            if (A[1].i >= A->list->n) {
                GO_TO(i->d);
                break;
            }
            take_element(frame, A, i);
            i++;
            EMPTY_ACCUMULATOR(i);
            i--;
            break;
        case I_LOOP:
            if (A[1].i >= A->list->n)
                break;
            whole = i - code->ins - i->d + 1;
            if (!sw_spend(frame, (uint64_t)whole))
                return sw_value_error(sw_too_long);
            take_element(frame, A, i);
            i = code->ins + i->d;
            EMPTY_ACCUMULATOR(i);
            i--;
            break;
        case I_COUNT: sw_vm_count(frame, A, VALUE(i->b), i); break;
        case I_ONE:
            if (A->kind == SW_KINT)
                *A = sw_value_bool(A->i == 1);
            break;
        case I_READ:
            x = empty_result(frame, i->b);
            *A = x != NULL ? *x : run_read(frame, i->b);
            break;
        case I_READ_FOR:
            x = empty_result(frame, i->b);
            *A = x != NULL ? *x : run_read_for(frame, i->b, VALUE(i->c));
            break;
        case I_MACRO: *A = run_macro(frame, i->b); break;
        case I_FETCH:
            if (frame->fetch_lists != NULL)
                frame->fetch_lists(frame);
            break;
        case I_FIRED: *A = sw_vm_fired(frame, i->b); break;
        case I_TODAY:
            *A = sw_value_date(frame->today);
            A->slope = 1;
            break;
        case I_DAY_ADD:
        case I_DAY_SUB: *A = sw_vm_day_sum(frame, VALUE(i->b), VALUE(i->c), i); break;
        case I_DAY_CMP: *A = sw_vm_day_compare(frame, VALUE(i->b), VALUE(i->c), i); break;
        case I_DAILY: *A = sw_vm_daily(frame, VALUE(i->b), i->b); break;
        case I_KNOWN:
            x = VALUE(i->b);
            *A = x->kind == SW_KERROR ? *x : sw_value_bool(x->kind != SW_KUNKNOWN);
            break;
        case I_OR_VALUE:
            x = VALUE(i->b);
            if (x->kind != SW_KUNKNOWN) {
                *A = *x;
                GO_TO(i->d);
            }
            break;
        default: __builtin_unreachable(); /* verify.c rejects invalid opcodes. */
        }
    }
}

/* vm_day.c - evaluates values that change linearly with the date: `today`, days_since(), and sums
 * that contain them.
 *
 * Such a value has a slope of +1 or -1 per day. When it is compared, the day on which the
 * comparison flips can be computed and becomes the frame's horizon. When it is used in any other
 * way, the horizon becomes tomorrow. */
#include "core/lang/run/vm_internal.h"
#include <math.h>

static void may_change_on(struct sw_frame *f, int64_t day)
{
    if (day > f->today && day < f->horizon)
        f->horizon = (sw_day)day;
}

struct sw_value sw_vm_daily(struct sw_frame *f, const struct sw_value *x, uint16_t o)
{
    struct sw_value v = sw_vm_with_source(f, *x, o);

    if (v.slope != 0)
        may_change_on(f, (int64_t)f->today + 1);
    v.slope = 0;
    return v;
}

/* Returns x + y or x - y with its slope, the change per day, as for today + days(3) or days_since()
 * + 1. */
struct sw_value sw_vm_day_sum(struct sw_frame *f, const struct sw_value *x,
                              const struct sw_value *y, const struct ins *i)
{
    bool minus = i->op == I_DAY_SUB;
    int slope = minus ? x->slope - y->slope : x->slope + y->slope;
    struct sw_value v = sw_vm_binary(f, x, y, i, minus ? sw_fn_sub : sw_fn_add);

    /* A value's `slope` is its change per day, from which the day on which a rule's result changes
     * is predicted. Only slopes of -1, 0 and 1 are supported. For any other, or an unknown or error
     * result, request a new evaluation tomorrow. */
    if (sw_value_undefined(v) || slope < -1 || slope > 1) {
        may_change_on(f, (int64_t)f->today + 1);
        slope = 0;
    }
    v.slope = (int8_t)slope;
    return v;
}

/* Stores x - y in *days, converting durations to days. Returns false if the kinds do not support
 * this. */
static bool distance(const struct sw_value *x, const struct sw_value *y, double *days)
{
    switch (SW_PAIR(x->kind, y->kind)) {
    case SW_PAIR(SW_KINT, SW_KINT):
    case SW_PAIR(SW_KDATE, SW_KDATE): *days = (double)x->i - (double)y->i; return true;
    case SW_PAIR(SW_KINT, SW_KDOUBLE): *days = (double)x->i - y->d; return true;
    case SW_PAIR(SW_KDOUBLE, SW_KINT): *days = x->d - (double)y->i; return true;
    case SW_PAIR(SW_KDOUBLE, SW_KDOUBLE): *days = x->d - y->d; return true;
    case SW_PAIR(SW_KDURATION, SW_KDURATION):
        *days = ((double)(x->i - y->i) + ((double)x->n - (double)y->n) / 1e9) / 86400;
        return true;
    default: return false;
    }
}

/* Lowers f->horizon to the first day on which a comparison of two values may change. `gap` is their
 * difference today, and it changes by `slope` per day. That day is when the gap reaches zero, or
 * tomorrow if it is zero now. */
static void note_crossing(struct sw_frame *f, double gap, int slope)
{
    double ahead; /* Days until the two compared values become equal. */
    double day;

    if (slope == 0)
        return;
    ahead = -gap / slope;
    if (!(ahead >= 0))
        return;
    day = ceil(ahead);
    if (day < 1)
        day = 1; /* The two compared values are equal today, so they will differ tomorrow. */
    if (day < 4000000)
        may_change_on(f, (int64_t)f->today + (int64_t)day);
}

struct sw_value sw_vm_day_compare(struct sw_frame *f, const struct sw_value *x,
                                  const struct sw_value *y, const struct ins *i)
{
    static sw_native *const relation[] = {
        [OP_LT] = sw_fn_lt, [OP_LE] = sw_fn_le, [OP_GT] = sw_fn_gt,
        [OP_GE] = sw_fn_ge, [OP_EQ] = sw_fn_eq, [OP_NE] = sw_fn_ne,
    };
    struct sw_value v = sw_vm_binary(f, x, y, i, relation[i->d]);
    int slope = x->slope - y->slope;
    double gap;

    if (slope != 0 && !sw_value_undefined(v) && distance(x, y, &gap))
        note_crossing(f, gap, slope);
    else if (slope != 0 && !IS_UNDEFINED(x) && !IS_UNDEFINED(y))
        may_change_on(f, (int64_t)f->today + 1);
    return v;
}

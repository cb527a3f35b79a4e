/* native_internal.h - the C implementations ("native functions") of operators and standard
 * functions. Private to lang.
 *
 * The arguments of a native function are never unknown or an error, but they may be of any other
 * kind, because unchecked and dyn expressions also call it. Each function therefore checks the
 * kinds itself and returns a "no such overload" error value if they do not fit. */
#ifndef LANG_NATIVE_INTERNAL_H
#define LANG_NATIVE_INTERNAL_H

#include "core/lang/values_internal.h"

struct native {
    /* The arena for the strings, lists and optionals that a built-in function of the rule language
     * creates. */
    struct sw_arena *arena;
    const struct sw_lang *lang;
    /* The context of the running evaluation; NULL if the function is called at compile time to
     * compute a constant. */
    struct sw_frame *frame;
};

/* Subtracts `cost` from the frame's instruction budget. If the budget is too small, sets it to 0 so
 * that further evaluations fail, lowers f->horizon (the first day on which the result may change)
 * to tomorrow so that the evaluation is retried, and returns false. */
static inline bool sw_spend(struct sw_frame *f, uint64_t cost)
{
    if (f->budget >= cost) {
        f->budget -= (uint32_t)cost;
        return true;
    }
    f->budget = 0;
    if (f->horizon > f->today)
        f->horizon = f->today + 1;
    return false;
}

/* The error message for an evaluation that has exceeded its limit on executed instructions
 * (sw_frame.budget). */
extern const char *const sw_too_long;

/* The C implementation of an operator or function of the rule language. Takes `n` arguments and
 * returns the result or an error value. */
typedef struct sw_value sw_native(struct native *c, const struct sw_value *arg, uint32_t n);

/* The operators + - * / % and unary - and !; the conversions int(), uint(), double(), bool(), dyn()
 * and type(); math.least() and math.greatest(). Defined in fn_number.c. */
sw_native sw_fn_add, sw_fn_sub, sw_fn_mul, sw_fn_div, sw_fn_mod, sw_fn_neg, sw_fn_not;
sw_native sw_fn_int, sw_fn_uint, sw_fn_double, sw_fn_bool, sw_fn_dyn, sw_fn_type;
sw_native sw_fn_least, sw_fn_greatest;
/* The functions string(), bytes(), size(), contains(), startsWith() and endsWith(). Defined in
 * fn_text.c. */
sw_native sw_fn_string, sw_fn_bytes, sw_fn_size;
sw_native sw_fn_contains, sw_fn_starts_with, sw_fn_ends_with;
/* Concatenates two strings, bytes values or lists of the same kind, allocating in c->arena. Returns
 * an error value if the result is too long or the evaluation's limit on work (sw_frame.budget) is
 * exceeded. */
struct sw_value sw_concat(struct native *c, struct sw_value a, struct sw_value b);
/* The comparison operators, `in` and indexing. Defined in fn_list.c. */
sw_native sw_fn_eq, sw_fn_ne, sw_fn_lt, sw_fn_le, sw_fn_gt, sw_fn_ge, sw_fn_in, sw_fn_index;
/* The conversions timestamp() and duration(), and the accessors getFullYear() to getMilliseconds().
 * As in CEL, sw_fn_month, sw_fn_day_of_month and sw_fn_day_of_year count from 0, and
 * sw_fn_date_of_month counts from 1. Defined in fn_time.c. */
sw_native sw_fn_timestamp, sw_fn_duration;
sw_native sw_fn_year, sw_fn_month, sw_fn_day_of_month, sw_fn_date_of_month, sw_fn_day_of_week;
sw_native sw_fn_day_of_year, sw_fn_hours, sw_fn_minutes, sw_fn_seconds, sw_fn_milliseconds;
/* Adds a duration to a date, timestamp or duration, in either order. Returns an error value for
 * other kinds or if the result is out of range. */
struct sw_value sw_time_add(struct sw_value a, struct sw_value b);
/* Subtracts a duration from a date or timestamp, or subtracts two time values of the same kind.
 * Returns an error value for other kinds or if the result is out of range. */
struct sw_value sw_time_sub(struct sw_value a, struct sw_value b);
/* Appends a timestamp ("2009-02-13T23:31:30.5Z") or a duration ("1.5s") to `out`. */
void sw_time_put(struct sw_value v, struct sw_buf *out);
/* The functions that rule files have in addition to standard CEL: days(), date(), years_since()
 * and score(). sw_fn_text_of renders a text template. Defined and documented in
 * fn_rules.c. */
sw_native sw_fn_days, sw_fn_date, sw_fn_years_since, sw_fn_score, sw_fn_text_of;
/* about(), which words an estimate. Defined in fn_text.c. */
sw_native sw_fn_about;
/* The functions optional.of(), optional.none(), optional.ofNonZeroValue(), hasValue(), value(),
 * or() and orValue(), and the [?] operator. Defined in fn_optional.c. */
sw_native sw_fn_opt_of, sw_fn_opt_none, sw_fn_opt_non_zero, sw_fn_opt_has_value, sw_fn_opt_value;
sw_native sw_fn_opt_or, sw_fn_opt_or_value, sw_fn_opt_index;
/* Helpers for optMap() and optFlatMap(). They convert, respectively, an optional to a list of zero
 * or one elements, such a list to an optional, and such a list of optionals to an optional. */
sw_native sw_fn_opt_list, sw_fn_opt_first, sw_fn_opt_flat;
/* Implements target.name for a map, where a missing key is an error. If the target is an optional,
 * behaves like sw_select_optional(). */
struct sw_value sw_select(struct native *c, struct sw_value target, struct sw_value name);
/* Implements has(target.name) for a map or an optional map. Returns an error value for other
 * kinds. */
struct sw_value sw_select_has(struct sw_value target, struct sw_value name);
/* Implements target.?name for a map or an optional map. Returns an optional, which is empty if the
 * key is missing, or an error value for other kinds. */
struct sw_value sw_select_optional(struct native *c, struct sw_value target, struct sw_value name);

/* Buffer size for sw_double_shortest(). */
#define SW_SHORTEST_SIZE 32
/* Writes the shortest text that parses back to exactly `d`, and returns `out`. Uses exponent
 * notation in the same cases as printf's %g. */
char *sw_double_shortest(double d, char out[SW_SHORTEST_SIZE]);

/* Combines two value kinds into one integer, for use in a switch. */
#define SW_PAIR(a, b) ((int)(a) << 8 | (int)(b))

#endif

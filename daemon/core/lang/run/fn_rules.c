/* fn_rules.c - implements the functions that rule files have in addition to standard CEL, such as
 * days() and score(), and the rendering of {{…}} text templates. */
#include "base/text/i18n.h"
#include "core/lang/code_internal.h"
#include <math.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/date.h>

/* Implements days(n): converts a whole number of days to a duration. */
struct sw_value sw_fn_days(struct native *c, const struct sw_value *arg, uint32_t n)
{
    (void)c;
    (void)n;
    if (arg[0].kind == SW_KINT)
        return sw_value_days(arg[0].i);
    if (arg[0].kind != SW_KDOUBLE)
        return sw_value_error(sw_no_overload);
    if (arg[0].d != floor(arg[0].d) || fabs(arg[0].d) > 1e6)
        return sw_value_error(N_("days() takes a whole number of days"));
    return sw_value_days((int64_t)arg[0].d);
}

/* Implements date(x): parses a string such as "2024-03-14", or returns the local date of a
 * timestamp. */
struct sw_value sw_fn_date(struct native *c, const struct sw_value *arg, uint32_t n)
{
    sw_day day;

    (void)n;
    if (arg[0].kind == SW_KTIMESTAMP)
        return sw_value_date(
            sw_zone_day(c->frame == NULL ? NULL : c->frame->zone, arg[0].i * SW_SECOND));
    if (arg[0].kind != SW_KSTRING)
        return sw_value_error(sw_no_overload);
    if (!sw_date_parse(sw_value_text(arg[0]), &day))
        return sw_value_error(N_("this text is no date"));
    return sw_value_date(day);
}

/* Returns the day that is `years` years after `born`. The anniversary of 29 February is 1 March in
 * non-leap years. */
static int64_t anniversary(struct sw_civil born, int64_t years)
{
    return sw_day_of((int32_t)(born.year + years), born.month, born.day);
}

/* Implements years_since(date): returns the whole years from the date to today, and lowers the
 * frame's horizon (the first day on which the result may change) to the next anniversary. */
struct sw_value sw_fn_years_since(struct native *c, const struct sw_value *arg, uint32_t n)
{
    struct sw_frame *f = c->frame;
    struct sw_civil born, today;
    int64_t years, next;

    (void)n;
    if (arg[0].kind != SW_KDATE || f == NULL)
        return sw_value_error(sw_no_overload);
    born = sw_civil_of((sw_day)arg[0].i);
    today = sw_civil_of(f->today);
    years = (int64_t)today.year - born.year -
            (today.month * 32 + today.day < born.month * 32 + born.day);
    next = anniversary(born, years + 1);
    if (next < f->horizon)
        f->horizon = (sw_day)next;
    return sw_value_int(years);
}

/* Evaluates a rule's points in the middle of another program. Points that are unknown or not
 * finite, as after a division by zero, count as none. */
static double points_of(const struct sw_prog *p, struct sw_frame *f)
{
    const struct sw_value *own[SW_COUNTOF(f->own)];
    const uint32_t source = f->event_source;
    const uint32_t n_missing = f->n_missing;
    struct sw_value v;

    memcpy(own, f->own, sizeof(own));
    v = sw_eval(p, f);
    memcpy(f->own, own, sizeof(own));
    f->event_source = source;
    f->n_missing = n_missing;
    return v.kind == SW_KDOUBLE && isfinite(v.d) ? v.d : v.kind == SW_KINT ? (double)v.i : 0;
}

/* Implements score(): returns the points of the true rules.
 * The argument lists the indexes in sw_lang.scorer of the rules to add up. */
struct sw_value sw_fn_score(struct native *c, const struct sw_value *arg, uint32_t n)
{
    const uint8_t *fired = c->frame == NULL ? NULL : c->frame->fired;
    double total = 0;

    (void)n;
    for (uint32_t i = 0; fired != NULL && i < arg[0].list->n; i++) {
        const struct scorer *s = &c->lang->scorer[arg[0].list->at[i].i];

        if (fired[s->rule] == SW_TRUE && *s->points != NULL)
            total += points_of(*s->points, c->frame);
    }
    /* Round to nine decimals, so that a floating-point error cannot leave a sum that equals a
     * threshold just below it. */
    return sw_value_double(fabs(total) < 1e6 ? round(total * 1e9) / 1e9 : total);
}

/* Appends one value of a template. Unknown and booleans are always written in Chinese, regardless
 * of the locale, because the rendered text is stored in the log. */
static void put_part(const struct sw_lang *l, struct sw_value v, struct sw_buf *out)
{
    if (v.kind == SW_KUNKNOWN)
        sw_buf_cstr(out, "不详");
    else if (v.kind == SW_KBOOL)
        sw_buf_cstr(out, v.b ? "是" : "否");
    else
        sw_value_put(l, v, out);
}

/* Renders a template by concatenating the values in the list arg[0]. An unknown value appears as
 * 不详 ("unknown"). */
struct sw_value sw_fn_text_of(struct native *c, const struct sw_value *arg, uint32_t n)
{
    struct sw_buf text = {0};
    struct sw_value out;

    (void)n;
    for (uint32_t i = 0; i < arg[0].list->n; i++)
        put_part(c->lang, arg[0].list->at[i], &text);
    out = sw_value_str(sw_arena_str(c->arena, sw_buf_view(&text)));
    sw_buf_free(&text);
    return out;
}

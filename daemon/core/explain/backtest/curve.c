/* curve.c - chooses the values at which a parameter is tried. */
#include "base/text/i18n.h"
#include "core/explain/backtest/backtest.h"
#include "core/rules/describe_parts.h"
#include <math.h>
#include <stdlib.h>

enum { STEPS = 19 }; /* with today's value, a curve has up to 20 points */

static double number_of(struct sw_value v)
{
    return v.kind == SW_KDOUBLE ? v.d : (double)v.i;
}

/* Adds a value in ascending order, unless the curve has it. */
static void add_value(struct sw_param_curve *c, struct sw_value v)
{
    size_t i = 0;

    while (i < c->n && number_of(c->value[i]) < number_of(v))
        i++;
    if (i < c->n && number_of(c->value[i]) == number_of(v))
        return;
    memmove(c->value + i + 1, c->value + i, (c->n++ - i) * sizeof(v));
    c->value[i] = v;
}

/* Adds round values across the parameter's range. They lie closer together at the low end, where
 * the same step makes a larger difference. */
static void add_range(struct sw_param_curve *c, const struct sw_param *p)
{
    double min = number_of(p->min);
    double max = number_of(p->max);

    add_value(c, p->min);
    add_value(c, p->max);
    for (int i = 1; i < STEPS - 1; i++) {
        double share = (double)i / (STEPS - 1);
        double x = min > 0 ? min * pow(max / min, share) : min + (max - min) * share * share;
        char digits[SW_DOUBLE_SIZE];

        snprintf(digits, sizeof(digits), "%.2g", x);
        x = fmin(max, fmax(min, strtod(digits, NULL)));
        add_value(c, p->kind == SW_KDOUBLE
                         ? sw_value_double(x)
                         : (struct sw_value){.kind = (uint8_t)p->kind, .i = llround(x)});
    }
}

static enum sw_code add_listed(struct sw_param_curve *c, const struct sw_param *p,
                               struct sw_str list, struct sw_arena *arena, struct sw_err *err)
{
    struct sw_diag diag = {0};
    enum sw_code rc = SW_OK;
    struct sw_str text;

    if (sw_str_has(list, "，"))
        return sw_fail(err, SW_EINVALID, _("separate the values with ASCII commas, as in 20,25"));
    while (rc == SW_OK && sw_str_split(&list, ',', &text)) {
        const struct sw_yaml y = {.text = sw_arena_str(arena, sw_str_trim(text))};
        struct sw_value v;

        if (c->n == SW_BACKTEST_VALUES)
            rc = sw_fail(err, SW_EINVALID, _("a curve has at most %d values, including today's"),
                         SW_BACKTEST_VALUES);
        else if (sw_param_read(p, &y, &v, &diag) && sw_param_in_range(p, v, &y, &diag))
            add_value(c, v);
        else
            rc = sw_fail(err, SW_EINVALID, "%.*s", SW_STR_ARG(diag.first->message));
    }
    sw_diag_free(&diag);
    return rc;
}

enum sw_code sw_param_curve_choose(struct sw_param_curve *c, const struct sw_ruleset *rs,
                                   struct sw_str name, struct sw_str list, sw_day today,
                                   struct sw_arena *arena, struct sw_err *err)
{
    int64_t param = sw_param_find(rs, name);
    const struct sw_param *p;
    struct sw_value current;

    for (size_t i = 0; param < 0 && i < rs->n_params; i++)
        param = sw_str_eq(rs->param[i].label, name) ? (int64_t)i : -1;
    if (param < 0)
        return sw_fail(
            err, SW_EINVALID,
            _("there is no parameter \"%.*s\"; `shouwang rules export params` lists them"),
            SW_STR_ARG(name));
    p = &rs->param[param];
    current = sw_param_on(p, today)->value;
    if (current.kind == SW_KUNKNOWN)
        return sw_fail(err, SW_EINVALID, _("%.*s is unset; give it a value first"),
                       SW_STR_ARG(name));
    *c = (struct sw_param_curve){.param = (uint32_t)param, .name = p->name};
    add_value(c, current);
    if (list.n == 0)
        add_range(c, p);
    else if (add_listed(c, p, list, arena, err) != SW_OK)
        return err->code;
    for (size_t i = 0; i < c->n; i++) {
        char text[SW_DOUBLE_SIZE];

        c->text[i] = sw_arena_str(arena, sw_param_format(c->value[i], text));
        c->current = number_of(c->value[i]) == number_of(current) ? i : c->current;
    }
    return SW_OK;
}

void sw_backdate_changes(struct sw_ruleset *rules, const struct sw_ruleset *other, sw_day today)
{
    for (struct sw_param *p = rules->param; p < SW_ARRAY_END(rules->param, rules->n_params); p++) {
        const struct sw_dated *current = sw_param_on(p, today);
        int64_t same = sw_param_find(other, p->name);

        if (same < 0 ||
            sw_param_equal(current->value, sw_param_on(&other->param[same], today)->value))
            continue;
        for (struct sw_dated *d = p->value; d < current; d++)
            d->value = current->value;
    }
}

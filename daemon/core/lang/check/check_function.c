/* check_function.c - type checking of the functions that are special in rule mode: known(),
 * fired(), score(), years_since(), days(), math.least(), math.greatest() and .orValue().
 *
 * They cannot be described by the overload table in std.c, because they need literal arguments,
 * check units, or accept unknown values. */
#include "base/text/i18n.h"
#include "core/lang/check_internal.h"

static bool count_is(struct checker *ck, const struct node *n, uint32_t wanted)
{
    if (n->n_args == wanted)
        return true;
    sw_check_error(ck, n, _("%.*s() takes %u arguments, here are %u"), SW_STR_ARG(n->name), wanted,
                   n->n_args);
    return false;
}

/* Checks all arguments of a call. Returns false if any of them has an error. */
static bool arguments(struct checker *ck, struct node *n)
{
    bool good = true;

    for (uint32_t i = 0; i < n->n_args; i++)
        good = sw_check_node(ck, &n->arg[i])->form != TYPE_ERROR && good;
    return good;
}

static const struct sw_type *known(struct checker *ck, struct node *n)
{
    if (!arguments(ck, n) || !count_is(ck, n, 1))
        return &sw_error_type;
    return sw_type_simple(SW_KBOOL);
}

/* Rejects a call of fired() or score() inside a per-event condition such as where(). */
static bool may_read_rules(struct checker *ck, const struct node *n)
{
    if (sw_event_scope(ck) != NULL)
        sw_check_error(ck, n, _("conditions on events cannot ask whether a rule has fired"));
    return sw_event_scope(ck) == NULL;
}

static const struct sw_type *fired(struct checker *ck, struct node *n)
{
    const struct named *rule;

    if (!arguments(ck, n) || !count_is(ck, n, 1))
        return &sw_error_type;
    if (n->arg[0]->kind != N_LITERAL || n->arg[0]->value.kind != SW_KSTRING) {
        sw_check_error_at(ck, n->arg[0]->start, _("fired() takes the name of a rule in quotes"));
        return &sw_error_type;
    }
    if (!may_read_rules(ck, n))
        return &sw_error_type;
    rule = sw_session_rule(ck->l, sw_value_text(n->arg[0]->value));
    if (rule == NULL) {
        sw_unknown_rule(ck, n->arg[0], sw_value_text(n->arg[0]->value));
        return &sw_error_type;
    }
    n->index = rule->index;
    return sw_type_simple(SW_KBOOL);
}

/* Checks years_since(date), which gives the whole years from a date to today, such as an age. */
static const struct sw_type *years_since(struct checker *ck, struct node *n)
{
    if (!arguments(ck, n) || !count_is(ck, n, 1))
        return &sw_error_type;
    sw_rules_convert(ck, &n->arg[0], sw_type_simple(SW_KDATE));
    if (!sw_type_is(sw_check_type(ck, n->arg[0]), SW_KDATE)) {
        sw_check_error_at(ck, n->arg[0]->start, _("years_since() takes a date, it is given %.*s"),
                          SW_STR_ARG(sw_rules_type_name(ck, n->arg[0])));
        return &sw_error_type;
    }
    if (sw_event_scope(ck) != NULL) {
        sw_check_error(ck, n,
                       _("conditions on events cannot look at today; "
                         "use within(…), older_than(…) or between(…)"));
        return &sw_error_type;
    }
    n->fn = sw_std_find(n->name);
    n->unit = SW_STR("岁");
    return sw_type_simple(SW_KINT);
}

static const struct sw_type *days(struct checker *ck, struct node *n)
{
    const struct node *arg;

    if (!arguments(ck, n) || !count_is(ck, n, 1))
        return &sw_error_type;
    arg = n->arg[0];
    if (!sw_type_is_number(sw_check_type(ck, arg)) ||
        (arg->unit.n > 0 && !sw_str_is(arg->unit, "天") && !sw_str_is(arg->unit, "日") &&
         !sw_str_is(arg->unit, "days"))) {
        sw_check_error_at(ck, arg->start, _("days() takes a number of days, it is given %.*s"),
                          SW_STR_ARG(sw_rules_type_name(ck, arg)));
        return &sw_error_type;
    }
    n->fn = sw_std_find(n->name);
    return sw_type_simple(SW_KDURATION);
}

static const struct sw_type *score(struct checker *ck, struct node *n)
{
    if (!count_is(ck, n, 0) || !may_read_rules(ck, n))
        return &sw_error_type;
    return sw_type_simple(SW_KDOUBLE);
}

static const struct {
    const char *name;
    const struct sw_type *(*check)(struct checker *ck, struct node *n);
} own[] = {{"known", known},
           {"fired", fired},
           {"days", days},
           {"years_since", years_since},
           {"score", score}};

const struct sw_type *sw_rules_function(struct checker *ck, struct node *n)
{
    const struct sw_type *t;

    for (struct scope *s = ck->scope; s != NULL; s = s->up) {
        if (s->kind == SCOPE_GROUP && (t = sw_group_value(ck, n, s)) != NULL)
            return sw_check_set(n, t);
    }
    for (size_t i = 0; i < SW_COUNTOF(own); i++) {
        if (sw_str_is(n->name, own[i].name))
            return sw_check_set(n, own[i].check(ck, n));
    }
    return NULL;
}

const struct sw_type *sw_rules_least(struct checker *ck, struct node *n)
{
    const struct sw_type *t;

    for (uint32_t i = 0; i < n->n_args; i++) {
        if (n->arg[i]->type->form == TYPE_ERROR)
            return sw_check_set(n, &sw_error_type);
    }
    t = n->n_args == 0 ? NULL : sw_rules_common(ck, n->arg, n->n_args);
    if (t != NULL && n->n_args == 1 && t->form == TYPE_LIST)
        t = t->param[0];
    if (t == NULL || !(sw_type_is_number(t) || sw_type_is(t, SW_KMONEY))) {
        sw_check_error(ck, n, _("%.*s() takes numbers or amounts, not both"), SW_STR_ARG(n->name));
        return sw_check_set(n, &sw_error_type);
    }
    n->unit = n->arg[0]->unit;
    return sw_check_set(n, t);
}

const struct sw_type *sw_rules_or_value(struct checker *ck, struct node *n)
{
    const struct sw_type *t;
    bool good = true;

    for (uint32_t i = 1; i < n->n_args; i++)
        good = sw_check_node(ck, &n->arg[i])->form != TYPE_ERROR && good;
    if (n->n_args != 2) {
        sw_check_error(ck, n,
                       _("orValue() takes one argument: what to use when the value is "
                         "unknown"));
        return sw_check_set(n, &sw_error_type);
    }
    if (!good)
        return sw_check_set(n, &sw_error_type);
    t = sw_rules_common(ck, n->arg, 2);
    if (t == NULL) {
        sw_check_error_at(ck, n->arg[1]->start,
                          _("orValue() must give the same kind of value: %.*s, not %.*s"),
                          SW_STR_ARG(sw_rules_type_name(ck, n->arg[0])),
                          SW_STR_ARG(sw_rules_type_name(ck, n->arg[1])));
        return sw_check_set(n, &sw_error_type);
    }
    n->unit = n->arg[0]->unit.n > 0 ? n->arg[0]->unit : n->arg[1]->unit;
    n->is_linear = n->arg[0]->is_linear || n->arg[1]->is_linear;
    return sw_check_set(n, t);
}

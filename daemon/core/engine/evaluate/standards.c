/* standards.c - distinguishes a change in a household's situation from a change of the standards.
 *
 * A new parameter value or a new ruleset can make a rule true for half a county overnight. A rise
 * of level is notified as usual. If a household stays on its level and only gains a cause that way,
 * the cause is recorded in its case and no message is sent. */
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/state/records.h"

static bool param_changes(const struct sw_engine *e, uint32_t param, sw_day day)
{
    const struct sw_param *p = &e->rules->param[param];

    for (size_t i = 0; i < p->n; i++) {
        if (p->value[i].from == day)
            return true;
    }
    return false;
}

/* Checks whether the rule comes into force on `day`, or a parameter that its condition reads takes
 * a new value on that day. */
static bool is_dated(const struct sw_engine *e, const struct sw_rule *r, sw_day day)
{
    const uint32_t *param = NULL;
    size_t n = sw_prog_vars(r->when, BANK_PARAMS, &param);

    if (r->from == day)
        return true;
    for (size_t i = 0; i < n; i++) {
        if (param_changes(e, param[i], day))
            return true;
    }
    return false;
}

static bool rule_changes(const struct sw_engine *e, const struct sw_rule *r, sw_day day)
{
    return sw_rules_since(e) == day || is_dated(e, r, day);
}

bool sw_rule_in_force(const struct sw_rule *r, sw_day day)
{
    return r->enabled && day >= r->from && day <= r->until;
}

/* Checks whether somebody has reported the family today, and the rule reads such reports. They are
 * evaluated in a tick, as a change of rules is. */
static bool is_reported_today(const struct sw_engine *e, uint32_t subject, uint32_t rule)
{
    const uint16_t stream = e->rules->decision[FAMILY_NAMED];

    return stream != 0 && sw_rules_has(&e->rules->by_stream[stream], rule) &&
           sw_first_record_day(e, subject, stream, e->today) <= e->today;
}

bool sw_by_standard(const struct sw_engine *e, uint32_t subject, uint32_t rule)
{
    const struct sw_ruleset *rs = e->rules;

    if (e->ctx.event_day != SW_DAY_NEVER || is_reported_today(e, subject, rule))
        /* An area's event or a report caused this evaluation, and not a change of rules. */
        return false;
    for (uint32_t k = 0; k < rs->n_rules; k++) {
        if (sw_rules_has(&rs->needs[rule], k) &&
            (rule_changes(e, &rs->rule[k], e->today) ||
             rule_changes(e, &rs->rule[k], e->today - rs->rule[rule].wait)))
            return true;
    }
    return false;
}

/* safeguards.c - prevents one person from ending an orange or red case alone.
 *
 * These checks apply on top of cases.yaml, so they also protect a county that has edited its
 * workflow:
 *
 *     "not true" on a red case       needs a second person, and is never accepted for a range
 *     releasing an orange or red     needs the township or the county; so does a "not true" after
 *     household                      help has begun, which is a release by another name
 *     such a "not true" about a      needs them too, at any level
 *     monitored household
 */
#include "engine/cases/cases_internal.h"

static bool is_red(const struct sw_engine *e, const struct sw_case *c)
{
    return sw_subject_of(e, c->subject)->level == e->rules->n_levels;
}

static bool is_serious_household(const struct sw_engine *e, const struct sw_case *c)
{
    return !sw_is_area(c->subject) && sw_level_is_serious(e, sw_subject_of(e, c->subject)->level);
}

static bool is_monitored(const struct sw_engine *e, const struct sw_case *c)
{
    return sw_subject_of(e, c->subject)->monitored;
}

/* Checks whether the event would take a case that is still being worked on to a state in which it
 * is closed, or in which its household is declared out of risk. */
static bool would_end(const struct sw_workflow *l, uint8_t state, enum sw_case_event event)
{
    uint8_t next = l->move[state][event].next;

    return next != WORKFLOW_REFUSED && !l->state[state].cleared && !l->state[state].end &&
           (l->state[next].cleared || l->state[next].end);
}

/* Checks whether `state` is the workflow state that a case enters when two people disagree on
 * whether its alert is true. */
static bool is_disputed(const struct sw_workflow *l, uint8_t state)
{
    for (size_t from = 0; from < l->n_states; from++) {
        if (from != state && l->move[from][ON_CONTRADICTED].next == state)
            return state != l->start;
    }
    return false;
}

bool sw_is_bulk_denial(const struct sw_engine *e, uint32_t index, const struct sw_act *a)
{
    const struct sw_case *c = &e->cases->at[index];

    return a->is_bulk && !a->is_vote && a->event == ON_NOT_TRUE && c->closed == SW_DAY_NEVER &&
           is_red(e, c);
}

/* Checks whether the household was found in need and help for it has begun. The workflow state
 * alone does not show this, because some answers lead back to earlier states. A first answer of
 * "helped already" does not count, since it may be a typing error that its author can correct. */
static bool has_help_begun(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow *l = e->rules->workflow;

    return c->verdict == VERDICT_TRUE &&
           (c->proposer != SW_NONE ||
            sw_has_measure(e, c->subject, sw_zone_day(e->rules->schema->zone, c->opened)) ||
            (l->move[c->state][ON_PROPOSED].next != WORKFLOW_REFUSED &&
             c->state != l->move[l->start][ON_HELPED].next));
}

bool sw_needs_confirmation(const struct sw_engine *e, const struct sw_case *c, uint32_t by,
                           uint8_t roles)
{
    const struct sw_workflow *l = e->rules->workflow;

    if (l->confirming == WORKFLOW_REFUSED || c->state == l->confirming ||
        !would_end(l, c->state, ON_NOT_TRUE))
        return false;
    /* The case is disputed: one person has called its alert true and another has called it false. A
     * further answer of "not true" therefore needs no confirmation by a second person, unless the
     * case is red and the answer comes from the same person who called the alert false before. */
    if (is_disputed(l, c->state))
        return is_red(e, c) && c->verdict == VERDICT_FALSE &&
               sw_is_same_person(e, by, c->verdict_by);
    return is_red(e, c) || ((is_serious_household(e, c) || is_monitored(e, c)) &&
                            !sw_is_above_village(roles) && has_help_begun(e, c));
}

bool sw_needs_township(const struct sw_engine *e, const struct sw_case *c, enum sw_case_event event)
{
    const struct sw_workflow *l = e->rules->workflow;
    bool denies_found_need = c->state == l->confirming && c->verdict == VERDICT_TRUE;

    if (!(is_serious_household(e, c) || (denies_found_need && is_monitored(e, c))) ||
        !would_end(l, c->state, event))
        return false;
    if (event == ON_NOT_TRUE)
        return denies_found_need;
    return event == ON_AGREED || event == ON_PROPOSED ||
           l->state[l->move[c->state][event].next].cleared;
}

bool sw_waits_for_township(const struct sw_engine *e, const struct sw_case *c)
{
    /* A case waits for a township officer if only the township may reject its alert as untrue or
     * approve ending it. The approval is disregarded if the workflow allows it only for households
     * without an alert level (`calm`), because this household has a level and so not even the
     * township could approve. */
    return sw_needs_township(e, c, ON_NOT_TRUE) ||
           (sw_needs_township(e, c, ON_AGREED) &&
            !e->rules->workflow->move[c->state][ON_AGREED].calm);
}

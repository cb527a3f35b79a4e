/* workflow_check.c - checks that no case can get stuck in the workflow: every state must have a
 * path to a final state. */
#include "base/text/i18n.h"
#include "core/rules/rules_internal.h"

/* Returns true if a case can get from `state` to a state marked in `good` in one transition.
 * Transitions by which the engine ends a case that needs no more work, such as after a merge of
 * households or a retraction, do not count. */
static bool leads_on(const struct sw_workflow *l, size_t state, const bool *good)
{
    for (size_t v = 0; v < CASE_EVENTS; v++) {
        const struct sw_workflow_move *m = &l->move[state][v];

        if (v == ON_MERGED || v == ON_WITHDRAWN || v == ON_PAST || v == ON_OVER ||
            v == ON_MOVED_AWAY || m->next == WORKFLOW_REFUSED)
            continue;
        if (good[m->next] || (m->has_branch && good[m->then]) ||
            (m->last != WORKFLOW_REFUSED && good[m->last]))
            return true;
    }
    return false;
}

/* Sets good[s] for each state from which a final state can be reached. */
static void mark_can_finish(const struct sw_workflow *l, bool good[WORKFLOW_STATES])
{
    bool more = true;

    while (more) {
        more = false;
        for (size_t s = 0; s < l->n_states; s++) {
            if (good[s] || !(l->state[s].end || leads_on(l, s, good)))
                continue;
            good[s] = more = true;
        }
    }
}

/* Reports an error if the workflow state `s` lacks a transition that it needs. If cases wait in it
 * for a scheduled recheck or the end of a public notice, the event `due` (deadline passed) must
 * lead to another state. If it means that the household's risk is cleared, it must accept the event
 * `relapsed`. */
static void check_time(const struct sw_workflow *l, size_t s, struct sw_place at,
                       struct sw_diag *diag)
{
    const struct sw_workflow_state *st = &l->state[s];
    bool moves_on = l->move[s][ON_DUE].next != s && l->move[s][ON_DUE].next != WORKFLOW_REFUSED;

    if (st->clock == CLOCK_CHECKS && (l->n_checks == 0 || !moves_on))
        sw_diag_add(diag, SW_ERROR, at,
                    _("%.*s waits for re-checks: list rechecks, and say where due leads"),
                    SW_STR_ARG(st->name));
    if (st->lasts > 0 && (st->clock != CLOCK_KEEP || st->waits || !moves_on))
        sw_diag_add(diag, SW_ERROR, at,
                    _("%.*s has lasts: say where due leads, and leave out deadline and waits"),
                    SW_STR_ARG(st->name));
    if (st->cleared && l->move[s][ON_RELAPSED].next == WORKFLOW_REFUSED)
        sw_diag_add(diag, SW_ERROR, at,
                    _("the event relapsed must lead on from the cleared state %.*s"),
                    SW_STR_ARG(st->name));
}

static void check_always(const struct sw_workflow *l, size_t s, enum sw_case_event event,
                         struct sw_place at, struct sw_diag *diag)
{
    uint8_t next = l->move[s][event].next;

    if (!l->state[s].end && (next == WORKFLOW_REFUSED || !l->state[next].end))
        sw_diag_add(diag, SW_ERROR, at, _("the event %s must lead from the state %.*s to an end"),
                    sw_workflow_events[event], SW_STR_ARG(l->state[s].name));
}

static bool leads_to(const struct sw_workflow_move *m, size_t state)
{
    return m->next != WORKFLOW_REFUSED &&
           (m->next == state || m->last == state || (m->has_branch && m->then == state));
}

/* Checks whether a person may make this move in the routine state. */
static bool suits_routine(const struct sw_workflow *l, enum sw_case_event event)
{
    const struct sw_workflow_move *m = &l->move[l->routine][event];

    if (event == ON_MEASURE)
        return m->next == l->routine && m->action == DO_MEASURE && !m->has_branch;
    return event == ON_PROPOSED && !leads_to(m, l->routine) &&
           sw_workflow_effect(l, l->routine, event) == MOVE_ORDINARY;
}

/* Reports whatever would give a routine case a clock or a message, or let an alert end up in its
 * state, where no deadline runs. */
static void check_routine(const struct sw_workflow *l, struct sw_place at, struct sw_diag *diag)
{
    const struct sw_workflow_state *st = &l->state[l->routine];

    if (l->routine == l->start || st->clock != CLOCK_KEEP || st->waits || st->asks || st->cleared ||
        st->end || st->lasts > 0 || st->procedure != PROCEDURE_NONE || st->role > ROLE_CADRE)
        sw_diag_add(
            diag, SW_ERROR, at,
            _("routine needs a state of its own, with only label, hint, reply and role: cadre"));
    for (enum sw_case_event v = 0; v < CASE_EVENTS; v++) {
        const struct sw_workflow_move *m = &l->move[l->routine][v];

        if (v < ON_BY_ENGINE && m->next != WORKFLOW_REFUSED && !suits_routine(l, v))
            sw_diag_add(diag, SW_ERROR, m->at,
                        _("in the routine state people can only record a measure (next: same), or "
                          "propose an exit that others decide"));
        for (size_t s = 0; s < l->n_states; s++) {
            if (s != l->routine && leads_to(&l->move[s][v], l->routine))
                sw_diag_add(diag, SW_ERROR, l->move[s][v].at,
                            _("no move may lead to the routine state: choose one with a deadline"));
        }
    }
}

void sw_workflow_check(const struct sw_workflow *l, const struct sw_yaml *states,
                       struct sw_diag *diag)
{
    bool good[WORKFLOW_STATES] = {false};
    size_t s = 0;

    mark_can_finish(l, good);
    for (const struct sw_yaml *y = states->first; y != NULL; y = y->next, s++) {
        /* Lists and statistics query the database without the workflow, and recognise finished
         * cases by the state name "closed". */
        if (l->state[s].end != sw_str_is(y->key, "closed"))
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("the final state, and no other, must be called closed: lists and "
                          "statistics recognise finished cases by that name"));
        if (!good[s])
            sw_diag_add(diag, SW_ERROR, y->key_at, _("no way leads from the state %.*s to an end"),
                        SW_STR_ARG(y->key));
        check_time(l, s, y->key_at, diag);
        check_always(l, s, ON_MERGED, y->key_at, diag);
        check_always(l, s, ON_PAST, y->key_at, diag);
        check_always(l, s, ON_MOVED_AWAY, y->key_at, diag);
        if (s == l->routine)
            check_routine(l, y->key_at, diag);
        if (s == l->start || s == l->routine)
            check_always(l, s, ON_WITHDRAWN, y->key_at, diag);
    }
}

/* workflow_approvals.c - finds the moves of a workflow that end a case or change who is monitored,
 * and the steps that are approvals. */
#include "base/text/i18n.h"
#include "core/rules/rules_internal.h"

enum sw_move_effect sw_workflow_effect(const struct sw_workflow *l, uint8_t state,
                                       enum sw_case_event event)
{
    const struct sw_workflow_move *m = &l->move[state][event];
    const uint8_t last =
        m->action == DO_NEXT_CHECK && m->last != WORKFLOW_REFUSED ? m->last : m->next;

    if (m->next == WORKFLOW_REFUSED)
        return MOVE_ORDINARY;
    if (m->action == DO_MONITOR)
        return MOVE_MONITORS;
    if (l->state[state].cleared)
        return MOVE_ORDINARY;
    if (l->state[m->next].cleared || l->state[last].cleared)
        return MOVE_CLEARS;
    return !l->state[state].end && (l->state[m->next].end || l->state[last].end) ? MOVE_CLOSES
                                                                                 : MOVE_ORDINARY;
}

/* Checks whether the state has a move that changes who is monitored. Reports those of the engine's
 * moves for which no second person could be asked. */
static bool check_decisions(const struct sw_workflow *l, uint8_t state, struct sw_diag *diag)
{
    bool decides = false;

    for (enum sw_case_event event = 0; event < CASE_EVENTS; event++) {
        const enum sw_move_effect effect = sw_workflow_effect(l, state, event);
        const bool is_automatic = event == ON_DUE
                                      ? l->state[state].lasts > 0 && effect != MOVE_ORDINARY
                                      : event >= ON_BY_ENGINE && effect == MOVE_MONITORS;

        if (is_automatic || (l->state[state].votes && effect == MOVE_MONITORS))
            sw_diag_add(diag, SW_ERROR, l->move[state][event].at,
                        _("the last step of an entry or exit must be a person's approval"));
        decides |= effect >= MOVE_CLEARS;
    }
    return decides;
}

void sw_workflow_number_approvals(struct sw_workflow *l, const struct sw_yaml *states,
                                  struct sw_diag *diag)
{
    uint8_t count[PROCEDURE_EXIT + 1] = {0};
    uint8_t s = 0;

    for (const struct sw_yaml *y = states->first; y != NULL; y = y->next, s++) {
        struct sw_workflow_state *st = &l->state[s];
        const bool decides = check_decisions(l, s, diag);

        if (st->procedure == PROCEDURE_NONE || (!decides && (st->records || st->lasts > 0)))
            continue;
        st->decides = decides;
        if (count[st->procedure] < WORKFLOW_APPROVALS)
            st->approval = ++count[st->procedure];
        else
            sw_diag_add(diag, SW_ERROR, y->key_at,
                        _("more than %d approvals in one procedure: give the steps that only "
                          "record a fact `records: true`"),
                        WORKFLOW_APPROVALS);
    }
}

/* case_stage.c - the stages and labels by which people follow the course of a case. */
#include "core/engine/cases/cases.h"
#include "office/cases/cases_internal.h"

const struct sw_result_type sw_case_stage_type = {
    "CaseStage", SW_CHOICES([SW_STAGE_ALERT] = SW_CHOICE("alert", "发现预警"),
                            [SW_STAGE_VISIT] = SW_CHOICE("visit", "入户核查"),
                            [SW_STAGE_REVIEW] = SW_CHOICE("review", "评议审批"),
                            [SW_STAGE_HELP] = SW_CHOICE("help", "落实帮扶"),
                            [SW_STAGE_CLEARANCE] = SW_CHOICE("clearance", "风险解除"),
                            [SW_STAGE_CLOSED] = SW_CHOICE("closed", "办结"))};

/* Returns the stage of a state by its properties, because a county may rename states. */
static enum sw_case_stage stage_of(const struct sw_workflow_state *st)
{
    if (st->end)
        return SW_STAGE_CLOSED;
    if (st->votes)
        return SW_STAGE_ALERT;
    if (st->waits)
        return SW_STAGE_VISIT;
    if (st->cleared || st->role == ROLE_OTHER || st->procedure == PROCEDURE_EXIT)
        return SW_STAGE_CLEARANCE;
    return st->asks || st->procedure == PROCEDURE_ENTRY ? SW_STAGE_REVIEW : SW_STAGE_HELP;
}

enum sw_case_stage sw_case_stage_of(const struct sw_engine *e, struct sw_str state)
{
    uint8_t i = sw_workflow_state(e->rules->workflow, state);

    return i == WORKFLOW_REFUSED ? SW_STAGES : stage_of(&e->rules->workflow->state[i]);
}

struct sw_str sw_measure_label(const struct sw_engine *e, struct sw_str name)
{
    const struct sw_workflow *l = e->rules->workflow;

    for (size_t i = 0; i < l->n_measures; i++) {
        if (sw_str_eq(l->measure[i].name, name))
            return l->measure[i].label;
    }
    return name;
}

struct sw_str sw_move_label(const struct sw_engine *e, struct sw_str state, struct sw_str event)
{
    const struct sw_workflow *l = e->rules->workflow;
    uint8_t from = sw_workflow_state(l, state);
    uint8_t on = sw_workflow_event(event);

    return from == WORKFLOW_REFUSED || on == CASE_EVENTS ? SW_STR("") : l->move[from][on].button;
}

/* viewer_cases.c - the list of cases and the totals per area that the web pages show to a user.
 * Both are computed from the engine's memory, so no filter needs a database index. */
#include "view/viewer.h"
#include <shouwang/base/utf8.h>
#include <shouwang/engine/worklist.h>
#include <stdlib.h>

/* ---- stages ------------------------------------------------------------------------------- */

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

/* ---- one row ------------------------------------------------------------------------------ */

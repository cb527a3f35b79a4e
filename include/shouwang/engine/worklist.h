/* worklist.h - the progress of cases and the open tasks, as the workbench shows them.
 * Layer: engine. */
#ifndef SHOUWANG_ENGINE_WORKLIST_H
#define SHOUWANG_ENGINE_WORKLIST_H

#include <shouwang/engine/viewer.h>

/* The stages into which the workflow's states are grouped for people, in their usual order. A case
 * may skip stages, or return to an earlier one. */
enum sw_case_stage {
    SW_STAGE_ALERT, /* the alert was raised; informants may be asked before anybody visits */
    SW_STAGE_VISIT,
    SW_STAGE_REVIEW, /* the village, township and county decide whether to monitor the household */
    SW_STAGE_HELP,
    SW_STAGE_CLEARANCE, /* ending the help was proposed or approved, and is checked again later */
    SW_STAGE_CLOSED,
    SW_STAGES
};
/* Returns the stage of the workflow state with this name, or SW_STAGES if there is no such state.
 */
enum sw_case_stage sw_case_stage_of(const struct sw_engine *e, struct sw_str state);
/* Returns the borrowed `button` label that cases.yaml gives to an event in a state, both given by
 * name, or an empty string. */
struct sw_str sw_move_label(const struct sw_engine *e, struct sw_str state, struct sw_str event);
/* Returns the borrowed label of the measure of help with this name, or `name` if there is none. */
struct sw_str sw_measure_label(const struct sw_engine *e, struct sw_str name);

/* Event type: a person has done a task of household/ID. The data has `rule`, the name of the rule
 * that raised the task, `by` and `reason`. */
#define SW_TASK_DONE "task.done"

#endif

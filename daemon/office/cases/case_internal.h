/* case_internal.h - questions about a case that several files of view/ ask. */
#ifndef VIEW_CASE_INTERNAL_H
#define VIEW_CASE_INTERNAL_H

#include "core/engine/viewer/viewer_cases.h"
#include "office/cases/case.h"

/* Checks whether the case waits for an approval or ruling that the user `v` may give. Any officer
 * at the level of the case's owner may give it, so that either of two county officers can
 * decide. */
bool sw_viewer_approves(struct sw_engine *view, const struct sw_viewer *v, uint32_t index);

extern const struct sw_result_type sw_act_type, sw_measure_choice_type;

/* Writes the results of a visit that the viewer may give to a case. `index` may be SW_NONE. */
void sw_verdicts_put(const struct sw_result *out, uint32_t index);
/* Writes all measures of help if `move` records one, those that fit the subject's causes first. */
void sw_measure_choices_put(const struct sw_result *out, uint32_t subject,
                            const struct sw_workflow_move *move);
/* Returns the states in which an answer to the case as it is now is still accepted. A visit's
 * result may wait in an offline phone for hours, and must not be refused because a colleague has
 * acknowledged the case meanwhile. */
struct sw_str sw_accepting_states(struct sw_engine *e, const struct sw_case *c);

#endif

/* procedure.h - what policy requires for entry into monitoring, for help and for exit. cases.yaml
 * says where each requirement applies. Private to engine/.
 *
 * A refusal is a Chinese sentence, static or in the engine's arena. It is empty if nothing is
 * refused. It may be sent by SMS, so it names no amounts. */
#ifndef ENGINE_CASES_PROCEDURE_H
#define ENGINE_CASES_PROCEDURE_H

#include "core/engine/cases/actions.h"
#include "core/engine/cases/cases.h"

/* ---- procedure.c -------------------------------------------------------------------------- */

/* Returns the state to which the transition `m` leads for this case: its `then` or its `next`. May
 * invalidate the frame from the last sw_frame_for() call, as may the next function. */
uint8_t sw_case_target(struct sw_engine *e, const struct sw_case *c,
                       const struct sw_workflow_move *m);
/* Returns the set of conditions that must hold for a person to trigger `event` on the case. It is
 * empty if the case's state does not allow the event at all. */
uint32_t sw_case_required(struct sw_engine *e, const struct sw_case *c, enum sw_case_event event);
/* Checks whether the transition `m` lets the county choose the category `kind` for this case. */
bool sw_category_is_offered(const struct sw_engine *e, const struct sw_case *c,
                            const struct sw_workflow_move *m, const struct sw_monitored_kind *kind);
/* Returns the labels of the categories that `event` offers, joined by "或" (or), in the engine's
 * arena. */
struct sw_str sw_category_list(struct sw_engine *e, const struct sw_case *c,
                               enum sw_case_event event);
/* Returns a refusal that lists the offered categories, if there are any and none was chosen. */
struct sw_str sw_category_refusal(struct sw_engine *e, const struct sw_case *c,
                                  const struct sw_act *a);
/* Checks whether the case is in a public notice, whose time can be neither shortened nor paused. */
bool sw_case_is_on_notice(const struct sw_engine *e, const struct sw_case *c);

/* The kind of review item that holds a public notice. Its key is the case's number. */
#define PUBLIC_NOTICE_REVIEW "public_notice"
/* Keeps the case's present or coming public notice from ending until a person confirms it. */
void sw_public_notice_hold(struct sw_engine *e, const struct sw_case *c);
/* Checks whether the case is in a public notice that waits for that confirmation. */
bool sw_public_notice_is_held(const struct sw_engine *e, const struct sw_case *c);

/* ---- measures.c --------------------------------------------------------------------------- */

/* Checks whether a measure of help is meant for one of the subject's causes. Returns true if no
 * cause says what kind of help is needed. */
bool sw_measure_fits(struct sw_engine *e, uint32_t subject, const struct sw_workflow_measure *m);
/* Checks whether a measure was recorded for the household on or after the day `since`. */
bool sw_has_measure(const struct sw_engine *e, uint32_t household, sw_day since);
/* Checks whether the case is in a state to which a first measure leads. */
bool sw_case_is_helping(const struct sw_engine *e, const struct sw_case *c);
/* Takes the household's case from such a state back to the one that awaits a measure, and asks its
 * owner for one, unless that is the cadre `by`. Does nothing in any other state. */
void sw_case_owe_help(struct sw_engine *e, uint32_t household, uint32_t by);
/* Checks whether the words beside a measure say that it replaces the one reported before. */
bool sw_words_correct_measure(const struct sw_engine *e, struct sw_str words);
/* Returns a refusal if the reported measure has an impossible date, or if it does not fit the
 * case's causes and lacks the reason that the workflow then requires. */
struct sw_str sw_measure_refusal(struct sw_engine *e, const struct sw_case *c,
                                 const struct sw_act *a);

#endif

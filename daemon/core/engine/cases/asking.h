/* asking.h - asks informants about a household before anybody visits it, and counts their votes. */
#ifndef ENGINE_CASES_ASKING_H
#define ENGINE_CASES_ASKING_H

#include "core/engine/cases/case.h"

/* Checks whether the case is in the state in which informants are asked before any visit. */
bool sw_case_is_asking(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the case is a household's newest, and was closed by the informants' votes or their
 * silence, without a visit. */
bool sw_case_ended_asking(const struct sw_engine *e, const struct sw_case *c);
/* Puts a case into `state`, reopening it if it was closed, and discards the answer that the
 * household can cope. */
void sw_case_resume(struct sw_engine *e, uint32_t index, uint8_t state);
/* Checks whether the hit needs no new attention because the subject's previous case covered it.
 * That is so if the hit began before that case closed, and its rule has no `again` setting, which
 * would let it raise repeated alerts. */
bool sw_is_dealt_with(const struct sw_engine *e, const struct sw_case *c, const struct sw_hit *h);
/* Returns how many informants must vote "needs help" before the household is visited, by the case's
 * rules and the voting policy. Returns 0 if it is visited without asking. */
int32_t sw_votes_needed(const struct sw_engine *e, const struct sw_case *c);
/* Stops waiting for one informant, to whom the question cannot be delivered, which may
 * decide the case. Does nothing unless that informant's answer is awaited. */
void sw_case_pass_over(struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Records that an informant who was asked about an area has named `n` households that need help.
 * The caller records an event for each of them. */
void sw_case_named(struct sw_engine *e, uint32_t index, uint32_t by, uint32_t n);
/* Returns the cadre's vote on the case, or NULL if the cadre was not asked. */
const struct sw_asked *sw_vote_of(const struct sw_case *c, uint32_t cadre);
/* Returns the rule with a `question` for residents that most recently began to hold for the
 * subject, or SW_NONE if no such rule holds. */
uint32_t sw_open_question(const struct sw_engine *e, uint32_t subject);
/* Checks whether every cause of the subject is a rule with a `question`. */
bool sw_has_only_questions(const struct sw_engine *e, uint32_t subject);
/* Returns the largest `again.visit_after` of the questions that an area's case asks. */
int32_t sw_days_without_revisit(const struct sw_engine *e, uint32_t index);
/* Checks whether a household that was named in the area's case `index` needs no visit, because a
 * recent one found it coping. If so, records the naming in the case of that visit. */
bool sw_case_spare_visit(struct sw_engine *e, uint32_t index, uint32_t household);
/* Checks whether people have been asked to name households for this open case of an area. */
bool sw_case_wants_names(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the cadre was asked to name an area's households, or is responsible for an area
 * about which others were asked. */
bool sw_may_name_households(const struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Returns the number of informants with this vote. */
int32_t sw_vote_count(const struct sw_case *c, enum sw_vote said);

#endif

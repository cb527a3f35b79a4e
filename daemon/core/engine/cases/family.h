/* family.h - the facts about a case's family that paper forms show. A step in which a person
 * decides about the family stores them as its member "family", so that a reprint is the same paper.
 */
#ifndef ENGINE_CASES_FAMILY_H
#define ENGINE_CASES_FAMILY_H

#include "core/rules/workflow/steps.h"
#include <shouwang/base/json.h>
#include <shouwang/engine/engine.h>

/* Checks whether a person's step of this kind is a finding, a proposal or a decision on one. */
static inline bool sw_step_keeps_family(enum sw_step kind)
{
    return kind == STEP_NEEDS_HELP || kind == STEP_HELPED || kind == STEP_NOT_TRUE ||
           kind == STEP_APPLIED || kind == STEP_PAPERS || kind == STEP_PROPOSED ||
           kind == STEP_AGREED || kind == STEP_DISAGREED;
}

/* Returns the words for the case's main cause or, if it has had no alert, the registered risk. */
struct sw_str sw_case_cause_words(struct sw_engine *e, uint32_t index);
/* Writes the case's place into the open object and, if it is about a household, that household's
 * members, means and cadre, and the causes of an open case. People appear as pseudonyms. Steps are
 * never rewritten, so a key must keep its meaning. Invalidates the last sw_frame_for(). */
void sw_family_facts_put(struct sw_engine *e, uint32_t index, struct sw_jw *w);

#endif

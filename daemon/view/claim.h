/* claim.h - what one household could get, and what to ask it. Private to view/. */
#ifndef VIEW_CLAIM_H
#define VIEW_CLAIM_H

#include "engine/state/claims.h"
#include <shouwang/base/mem.h>
#include <shouwang/result/result.h>

extern const struct sw_result_type sw_claim_type, sw_referral_choice_type;

/* Writes the household's claims into the open array: the gaps, the unknown ones, and then what it
 * receives. */
void sw_claims_put(const struct sw_result *out, uint32_t household);
/* Writes the benefits for which a visitor can refer the household, likely ones first. */
void sw_referral_choices_put(const struct sw_result *out, uint32_t household);

struct sw_questions {
    SW_ROWS(struct sw_missing) all;
};

/* Returns the facts that a visitor should ask for, each once: those that the exit from monitoring
 * waits for, then those of likely claims, then the rest. If a missing fact `is_purpose` of the
 * visit, it comes first. The caller frees `all.at`. */
struct sw_questions sw_questions_of(struct sw_engine *e, uint32_t household, bool is_purpose);
/* Writes at most `most` questions from the index `from` on into the open array. */
void sw_questions_put(const struct sw_result *out, const struct sw_questions *q, uint32_t from,
                      uint32_t most);

#endif

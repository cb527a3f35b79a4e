/* claim_internal.h - what one household could get, and what to ask it. Private to view/. */
#ifndef VIEW_CLAIM_INTERNAL_H
#define VIEW_CLAIM_INTERNAL_H

#include "core/engine/benefits/claims.h"
#include "core/result/result.h"
#include <shouwang/base/mem.h>

extern const struct sw_result_type sw_claim_type, sw_referral_choice_type;

/* One household's claims, and the facts that a visitor can ask for, each once. */
struct sw_claims {
    const struct sw_claim *at; /* in the view's arena */
    size_t n;
    SW_ROWS(struct sw_missing) questions;
    /* How many of the first questions serve the visit's purpose, the exit from monitoring, a
     * standing test or a known gap. The rest only decide whether a benefit is suggested. */
    uint32_t n_required;
};

/* Evaluates a household's claims. If a missing fact `is_purpose` of the visit, it is the first
 * question. The caller frees `questions.at`. */
struct sw_claims sw_claims_find(struct sw_engine *e, uint32_t household, bool is_purpose);
/* Writes the claims into the open array: the gaps, the unknown ones, and then what is received. */
void sw_claims_put(const struct sw_result *out, const struct sw_claims *all);
/* Writes the benefits for which a visitor can refer the household, likely ones first. */
void sw_referral_choices_put(const struct sw_result *out, const struct sw_claims *all);
/* Writes at most `most` questions from the index `from` on into the open array. */
void sw_questions_put(const struct sw_result *out, const struct sw_claims *all, uint32_t from,
                      uint32_t most);

#endif

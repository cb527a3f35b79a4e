/* benefits.h - claims: the benefits that households probably qualify for and the standing tests
 * that they fail, and the referrals to the offices that grant them. */
#ifndef OFFICE_BENEFITS_H
#define OFFICE_BENEFITS_H

#include "api/call.h"
#include "core/engine/benefits/claims.h"
#include <shouwang/base/mem.h>

/* ---- the claims of all households ------------------------------------------------------------ */

extern const struct sw_result_type sw_claim_totals_type, sw_missing_list_type;

/* Writes the payers' lists that are not whole for the entire county into the open array. */
void sw_missing_lists_put(const struct sw_result *out);
/* Computes into a query's memo what the list of claims needs of one household. */
void sw_claims_prepare(struct sw_engine *e, uint32_t household);

/* ---- the claims of one household, and what to ask it ----------------------------------------- */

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
/* Writes only the claims that have a referral, or that are likely and not yet received. */
void sw_pursued_claims_put(const struct sw_result *out, const struct sw_claims *all);
/* Checks whether an office still has time to answer one of the referrals. */
bool sw_claims_await_office(struct sw_engine *e, const struct sw_claims *all);
/* Writes the benefits for which a visitor can refer the household, likely ones first. */
void sw_referral_choices_put(const struct sw_result *out, const struct sw_claims *all);
/* Writes at most `most` questions from the index `from` on into the open array. */
void sw_questions_put(const struct sw_result *out, const struct sw_claims *all, uint32_t from,
                      uint32_t most);

/* ---- referrals ------------------------------------------------------------------------------- */

/* Queues a logged-in person's referral of a household for the rule `benefit` or, if `refusal` is
 * not empty, the report that the office has refused for that reason. `member` is a member's id if
 * the benefit is per person, and otherwise empty. A repeated referral adds nothing. Returns
 * SW_STATUS_CONFLICT if there is no open claim, or no referral that could have been refused. */
enum sw_status sw_benefit_refer(struct sw_call *call, struct sw_str household,
                                struct sw_str benefit, struct sw_str member, struct sw_str refusal);

#endif

/* referrals.h - what became of a family's referral to the office that grants a benefit.
 *
 * Referrals and refusals are `benefit.referral` events. Their state is derived from those and the
 * payers' lists whenever it is read, and is never stored. */
#ifndef ENGINE_BENEFITS_REFERRALS_H
#define ENGINE_BENEFITS_REFERRALS_H

#include "core/engine/benefits/claims.h"

enum { REFERRAL_ANSWER_DAYS = 60 }; /* after that, an unconfirmed referral is overdue */

enum sw_referral_state {
    REFERRAL_NONE,
    REFERRAL_OPEN,
    REFERRAL_OVERDUE,          /* the time for an answer is over, or a later whole list omits it */
    REFERRAL_CONFIRMED,        /* the benefit is received */
    REFERRAL_REFUSAL_REPORTED, /* one person says that the office has refused */
    REFERRAL_REFUSED           /* two people say so */
};

struct sw_referral {
    enum sw_referral_state state;
    sw_day referred;
    sw_day answered;    /* the day of the list or refusal, or SW_DAY_NEVER if none is known */
    struct sw_str note; /* the pseudonym of the reason for a refusal; borrowed from the history */
};

/* Returns the state of the claim's newest referral of the last 365 days. A refusal whose basis has
 * changed gives REFERRAL_NONE. Builds a frame only to check that basis. */
struct sw_referral sw_referral_of(struct sw_engine *e, const struct sw_claim *c);
/* Returns a fingerprint of the facts that the claim's reason names. Builds a frame. */
int64_t sw_referral_basis(struct sw_engine *e, const struct sw_claim *c);
/* Returns the rule of the benefit with this name, or SW_NONE. */
uint32_t sw_benefit_find(const struct sw_ruleset *rs, struct sw_str name);

/* Counts the overdue referrals of the household whose frame is `f`. Sets *until to tomorrow if the
 * number can change without a new event of the household. */
uint32_t sw_referrals_overdue(const struct sw_engine *e, const struct sw_frame *f,
                              uint32_t household, sw_day *until);

/* Checks cheaply whether new data could change that count. False positives are possible. */
bool sw_referrals_are_followed(const struct sw_engine *e, uint32_t household);

/* A referral after which the payer's list had the family. */
struct sw_granted {
    uint32_t position; /* among the household's `benefit.referral` events, from 1 */
    uint32_t rule;
    sw_day day; /* of the first such list */
};
/* Advances *g, which starts as zeros, to the household's next granted referral. Returns false after
 * the last. */
bool sw_granted_next(const struct sw_engine *e, uint32_t household, struct sw_granted *g);

/* A referral of the last 365 days whose benefit has arrived. */
struct sw_confirmed {
    uint64_t key; /* of the referral's event */
    uint32_t rule;
    uint32_t recorder; /* a cadre, or SW_NONE */
    sw_day day;        /* of the first list with the family; today if there is none */
    const struct sw_confirmed *next;
};
/* Returns a list of the household's confirmed referrals in the engine's arena. Builds a frame. */
const struct sw_confirmed *sw_referrals_confirmed(struct sw_engine *e, uint32_t household);

/* Checks whether an event is a referral that names somebody other than its author as recorder. */
bool sw_referral_is_forged(const struct sw_engine *e, const struct sw_envelope *env,
                           const struct sw_stream *type);

#endif

/* claims.h - what a household should get: the results of the rules of `kind: benefit` and `kind:
 * standing`. A claim is computed when it is read, and is never stored. */
#ifndef ENGINE_BENEFITS_CLAIMS_H
#define ENGINE_BENEFITS_CLAIMS_H

#include "core/engine/state/frame/frame.h"

/* ---- missing.c ---------------------------------------------------------------------------- */

enum sw_missing_kind {
    MISSING_HOUSEHOLD_FACT,
    MISSING_MEMBER_FACT,
    MISSING_PARAMETER,
    MISSING_LIST,   /* a payer's whole list */
    MISSING_RECORDS /* events, or the household's members */
};

/* Something that has to be known before an expression can be decided. */
struct sw_missing {
    enum sw_missing_kind kind;
    struct sw_str name, label; /* the name has no prefix: "car", not "hh.car" */
    uint32_t person;           /* the member who lacks the fact, or SW_NONE */
};

struct sw_missing_list {
    struct sw_missing at[16];
    uint32_t n;
};

/* Checks whether a visitor may enter this fact of a household or person. Texts and the facts that
 * an office decides are excluded. */
bool sw_fact_is_correctable(const struct sw_field *f);
/* Returns the fact that is missing if a visitor may enter it, and otherwise NULL. */
const struct sw_field *sw_missing_field(const struct sw_engine *e, const struct sw_missing *m);
/* Adds f->missing to *out without repeats. A field of `members` gives one entry per member for
 * whom it was needed. */
void sw_missing_collect(const struct sw_engine *e, const struct sw_frame *f,
                        struct sw_missing_list *out);
/* Adds one entry to *out, unless it is there already or the list is full. */
void sw_missing_add(struct sw_missing_list *out, struct sw_missing m);
/* Adds the known facts on which a failed standing test or condition may rest: those of the
 * household that it reads, and those of members that decide it. Invalidates the frame. */
void sw_failure_causes(struct sw_engine *e, const struct sw_prog *when, struct sw_frame *f,
                       struct sw_missing_list *out);
/* Adds the household's yes-or-no facts on which the result of `when` depends: known ones without
 * which it would differ, and unknown ones for which a yes would change it. Invalidates the frame.
 */
void sw_deciding_household_facts(struct sw_engine *e, const struct sw_prog *when,
                                 struct sw_frame *f, struct sw_missing_list *out);

/* ---- claims.c ----------------------------------------------------------------------------- */

enum sw_claim_status {
    CLAIM_NONE, /* nothing points to a claim; this is never shown to a family */
    CLAIM_RECEIVES,
    CLAIM_GAP, /* probably qualifies and does not receive it, or a guarantee fails */
    CLAIM_UNKNOWN
};

struct sw_claim {
    uint32_t household, rule;
    uint32_t person; /* SW_NONE if the claim is the whole household's */
    enum sw_claim_status status;
    bool qualifies; /* the rule's `when` is true */
};

/* Returns the household's claims other than CLAIM_NONE, by rule and person, in e->arena. Builds one
 * frame. `only` limits the rules and may be NULL. */
const struct sw_claim *sw_claims_of(struct sw_engine *e, uint32_t household,
                                    const struct sw_rule_set *only, size_t *n);
/* Returns the reason (the rule's message) and fills *missing, which may be NULL. Builds a frame, so
 * call it only for claims that are shown. */
struct sw_str sw_claim_reason(struct sw_engine *e, const struct sw_claim *c,
                              struct sw_missing_list *missing);
/* Returns the facts that a visitor may have to correct or add: those that fail a standing
 * test, or those of the household that rule out a benefit. Ignores rules that read `member.…`. */
struct sw_missing_list sw_claim_obstacles(struct sw_engine *e, uint32_t household, uint32_t rule);
/* Returns, in ascending order and in the frame's arena, the persons for whom a rule is evaluated.
 * That is only SW_NONE if the rule is about the household, or no member is registered. */
const uint32_t *sw_claimants(const struct sw_rule *r, struct sw_frame *f, uint32_t *n);
/* Sets c->status and c->qualifies, and adds what an unknown claim lacks to *missing, which may be
 * NULL. Afterwards the rule's expressions can be evaluated for c->person in the household's frame
 * `f`. */
void sw_claim_evaluate(const struct sw_engine *e, struct sw_frame *f, struct sw_claim *c,
                       struct sw_missing_list *missing);

#endif

/* preview_claims.c - counts the claims before and after a change of rules. Claims are not stored,
 * so every household is evaluated twice, but only for the rules that the change can affect. */
#include "core/engine/benefits/referrals.h"
#include "core/rules/describe/describe.h"
#include "preview_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct tally {
    uint32_t of_status[CLAIM_UNKNOWN + 1];
    uint32_t referred; /* the referrals that wait for an answer */
};

/* One of the two engines. The arrays are indexed by its rules. */
struct side {
    struct sw_engine *e;
    uint64_t fingerprint[RULES_MAX];
    struct sw_rule_set affected;
    struct tally tally[RULES_MAX];
};

/* Returns the index of the claim rule with the same name as `r`, or SW_NONE. */
static uint32_t counterpart(const struct side *s, const struct sw_rule *r)
{
    const uint32_t rule = sw_rule_find(s->e->rules, r->name);

    return rule != SW_NONE && sw_rules_has(&s->e->rules->claims, rule) ? rule : SW_NONE;
}

/* Checks whether the rule reads the engine's own decisions, and so depends on all other rules. */
static bool reads_decisions(const struct sw_ruleset *rs, uint32_t rule)
{
    uint64_t fields;

    for (size_t d = 0; d < DECISIONS; d++) {
        if (rs->decision[d] != 0 && sw_rule_fields(rs, rule, rs->decision[d], &fields))
            return true;
    }
    return false;
}

static void find_affected(struct side *s, const struct side *other)
{
    const struct sw_ruleset *rs = s->e->rules;

    for (uint32_t i = 0; i < rs->n_rules; i++) {
        const uint32_t same = counterpart(other, &rs->rule[i]);

        if (sw_rules_has(&rs->claims, i) &&
            (same == SW_NONE || s->fingerprint[i] != other->fingerprint[same] ||
             rs->schema->digest != other->e->rules->schema->digest || reads_decisions(rs, i)))
            sw_rules_add(&s->affected, i);
    }
}

static void count(struct side *s)
{
    for (uint32_t h = 0; !sw_rules_is_empty(&s->affected) && h < sw_household_count(s->e); h++) {
        size_t n;
        const struct sw_claim *claims = sw_claims_of(s->e, h, &s->affected, &n);

        for (const struct sw_claim *c = claims; c < SW_ARRAY_END(claims, n); c++) {
            const enum sw_referral_state state = sw_referral_of(s->e, c).state;

            if (state == REFERRAL_REFUSED)
                continue; /* as in `benefit list` */
            s->tally[c->rule].of_status[c->status]++;
            s->tally[c->rule].referred += state != REFERRAL_NONE && state != REFERRAL_CONFIRMED;
        }
        sw_arena_reset(&s->e->arena);
    }
}

#define CLAIM_EFFECT(FIELD, FIELD_IF)                                                              \
    FIELD("rule", RULE, r->name, "事项", "RULE")                                                   \
    FIELD("gap_before_count", INTEGER, before.of_status[CLAIM_GAP], "现在待落实", "GAPS NOW")      \
    FIELD("gap_after_count", INTEGER, after.of_status[CLAIM_GAP], "改后待落实", "GAPS THEN")       \
    FIELD("unknown_before_count", INTEGER, before.of_status[CLAIM_UNKNOWN], "现在要问清",          \
          "UNKNOWN NOW")                                                                           \
    FIELD("unknown_after_count", INTEGER, after.of_status[CLAIM_UNKNOWN], "改后要问清",            \
          "UNKNOWN THEN")                                                                          \
    FIELD_IF(before.referred > after.referred, "dropped_referral_count", INTEGER,                  \
             before.referred - after.referred, "不再列出的转介", "OPEN REFERRALS DROPPED",         \
             "Unanswered referrals that leave the list of claims.", .is_rare = true)

const struct sw_result_type sw_claim_effect_type = {"ClaimEffect", SW_FIELDS(CLAIM_EFFECT)};

static void put_effect(const struct sw_result *out, const struct sw_rule *r, struct tally before,
                       struct tally after)
{
    SW_PUT_OBJECT(out, CLAIM_EFFECT);
}

void sw_preview_put_claims(const struct sw_result *old, const struct sw_result *now)
{
    static const struct tally none;
    struct side *from = sw_calloc(RUNS, sizeof(*from));
    struct side *to = &from[RUN_NEW];

    from->e = old->engine;
    to->e = now->engine;
    sw_rules_fingerprint(old->rules, from->fingerprint);
    sw_rules_fingerprint(now->rules, to->fingerprint);
    find_affected(from, to);
    find_affected(to, from);
    count(from);
    count(to);
    for (uint32_t i = 0; i < now->rules->n_rules; i++) {
        const uint32_t was = counterpart(from, &now->rules->rule[i]);
        const struct tally before = was == SW_NONE ? none : from->tally[was];

        if (sw_rules_has(&to->affected, i) &&
            (was == SW_NONE || memcmp(&before, &to->tally[i], sizeof(before)) != 0))
            put_effect(now, &now->rules->rule[i], before, to->tally[i]);
    }
    for (uint32_t i = 0; i < old->rules->n_rules; i++) {
        if (sw_rules_has(&from->affected, i) && counterpart(to, &old->rules->rule[i]) == SW_NONE)
            put_effect(old, &old->rules->rule[i], from->tally[i], none);
    }
    free(from);
}

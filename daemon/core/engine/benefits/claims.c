/* claims.c - computes a household's claims from a rule's `when` and the receipt of its benefit:
 *
 *                       received   not received   receipt unknown
 *     `when` true       receives   gap            unknown
 *     `when` unknown    receives   unknown        unknown
 *     `when` false      receives   none           none
 *
 * While the payer's list is missing, `without_list` can narrow `when`.
 */
#include "core/engine/benefits/claims.h"
#include "core/engine/state/frame/payers.h"

/* ---- members ------------------------------------------------------------------------------ */

static struct sw_list members_of(struct sw_frame *f)
{
    const struct sw_value *members = &f->bank[BANK_HOUSEHOLD][SLOT_MEMBERS];

    if (f->fetch_lists != NULL)
        f->fetch_lists(f);
    return members->kind == SW_KLIST ? *members->list : (struct sw_list){.n = 0};
}

const uint32_t *sw_claimants(const struct sw_rule *r, struct sw_frame *f, uint32_t *n)
{
    const struct sw_list members = members_of(f);
    uint32_t *sorted = SW_ARENA_ARRAY(f->arena, uint32_t, members.n + 1);

    sorted[0] = SW_NONE;
    *n = r->each_member && members.n > 0 ? members.n : 1;
    for (uint32_t i = 0; r->each_member && i < members.n; i++) {
        const uint32_t person = (uint32_t)members.at[i].record[SW_FACT_PERSON].i;
        uint32_t k = i;

        for (; k > 0 && sorted[k - 1] > person; k--)
            sorted[k] = sorted[k - 1];
        sorted[k] = person;
    }
    return sorted;
}

/* Returns the facts of a member, which are all unknown for SW_NONE. */
static const struct sw_value *facts_of(struct sw_frame *f, uint32_t person)
{
    const struct sw_list members = members_of(f);
    struct sw_value *unknown;

    for (uint32_t i = 0; i < members.n; i++) {
        if (members.at[i].record[SW_FACT_PERSON].i == person)
            return members.at[i].record;
    }
    unknown = SW_ARENA_ARRAY(f->arena, struct sw_value, SW_FIELDS_MAX);
    for (size_t i = 0; i < SW_FIELDS_MAX; i++)
        unknown[i] = sw_value_unknown(0);
    return unknown;
}

/* Lets `member.…` stand for the person, and drops the results that were cached for another. */
static void select_member(const struct sw_rule *r, struct sw_frame *f, uint32_t person)
{
    if (!r->each_member)
        return;
    f->bank[BANK_MEMBER] = facts_of(f, person);
    sw_frame_begin(f);
}

/* ---- one claim ---------------------------------------------------------------------------- */

static enum sw_truth receipt_of(const struct sw_engine *e, struct sw_frame *f,
                                const struct sw_claim *c)
{
    const struct sw_rule *r = &e->rules->rule[c->rule];
    const uint32_t n_missing = f->n_missing;

    if (r->kind == RULE_STANDING)
        return SW_FALSE;
    if (r->paid_in == 0)
        return sw_eval_truth(r->receives, f, NULL);
    if (sw_payer_listed_on(e, f->arena, r->paid_in, c->household, c->person) != SW_DAY_NEVER)
        return SW_TRUE;
    if (sw_payer_whole_on(e, r->paid_in, c->household) != SW_DAY_NEVER)
        return SW_FALSE;
    if (r->receives != NULL && sw_eval_truth(r->receives, f, NULL) == SW_TRUE)
        return SW_TRUE;
    f->n_missing = n_missing; /* only the list can settle it */
    return SW_TRUTH_UNKNOWN;
}

/* Checks whether the rule makes no suggestion to this household until the payer's list is whole. */
static bool waits_for_list(const struct sw_rule *r, struct sw_frame *f)
{
    const uint32_t n_missing = f->n_missing;
    const bool waits = r->paid_in != 0 && r->without_list != NULL &&
                       sw_eval_truth(r->without_list, f, NULL) != SW_TRUE;

    f->n_missing = n_missing;
    return waits;
}

static bool applies(const struct sw_engine *e, const struct sw_claim *c)
{
    const struct sw_rule *r = &e->rules->rule[c->rule];

    return r->enabled && e->today >= r->from && e->today <= r->until &&
           sw_household_is_current(&e->registry.household[c->household]);
}

static enum sw_claim_status status_of(enum sw_truth when, enum sw_truth receipt)
{
    if (receipt == SW_TRUE)
        return CLAIM_RECEIVES;
    if (when == SW_FALSE)
        return CLAIM_NONE;
    return when == SW_TRUE && receipt == SW_FALSE ? CLAIM_GAP : CLAIM_UNKNOWN;
}

void sw_claim_evaluate(const struct sw_engine *e, struct sw_frame *f, struct sw_claim *c,
                       struct sw_missing_list *missing)
{
    const struct sw_rule *r = &e->rules->rule[c->rule];
    const struct sw_stream *list = &e->rules->schema->streams[r->paid_in];
    const uint32_t budget = f->budget;
    enum sw_truth when = SW_FALSE;
    enum sw_truth receipt = SW_FALSE;

    select_member(r, f, c->person);
    f->n_missing = 0;
    if (applies(e, c)) {
        when = sw_eval_truth(r->when, f, NULL);
        receipt = receipt_of(e, f, c);
        if (when != SW_FALSE && receipt == SW_TRUTH_UNKNOWN && waits_for_list(r, f))
            when = SW_FALSE;
    }
    f->budget = budget;
    c->qualifies = when == SW_TRUE;
    c->status = status_of(when, receipt);
    if (missing == NULL || c->status != CLAIM_UNKNOWN)
        return;
    if (receipt == SW_TRUTH_UNKNOWN && r->paid_in != 0)
        sw_missing_add(missing, (struct sw_missing){MISSING_LIST, list->name,
                                                    SW_LABEL_OR_NAME(list), SW_NONE});
    sw_missing_collect(e, f, missing);
}

struct sw_str sw_claim_reason(struct sw_engine *e, const struct sw_claim *c,
                              struct sw_missing_list *missing)
{
    const struct sw_prog *message = e->rules->rule[c->rule].message;
    struct sw_claim again = *c;
    struct sw_frame f;
    struct sw_value text;

    if (missing != NULL)
        missing->n = 0;
    sw_frame_for(e, c->household, &f);
    sw_claim_evaluate(e, &f, &again, missing);
    text = sw_eval(message, &f);
    return text.kind == SW_KSTRING ? sw_arena_str(&e->arena, sw_value_text(text)) : SW_STR("");
}

struct sw_missing_list sw_claim_obstacles(struct sw_engine *e, uint32_t household, uint32_t rule)
{
    const struct sw_rule *r = &e->rules->rule[rule];
    struct sw_claim c = {.household = household, .rule = rule, .person = SW_NONE};
    struct sw_missing_list found = {.n = 0};
    struct sw_frame f;

    if (!sw_rules_has(&e->rules->claims, rule) || !applies(e, &c) ||
        sw_prog_vars(r->when, BANK_MEMBER, &(const uint32_t *){NULL}) > 0)
        return found;
    sw_frame_for(e, household, &f);
    sw_claim_evaluate(e, &f, &c, NULL);
    if (r->kind == RULE_STANDING && c.status == CLAIM_GAP)
        sw_failure_causes(e, r->when, &f, &found);
    else if (r->kind == RULE_BENEFIT && c.status == CLAIM_NONE)
        sw_deciding_household_facts(e, r->when, &f, &found);
    return found;
}

/* ---- all claims of a household ------------------------------------------------------------ */

const struct sw_claim *sw_claims_of(struct sw_engine *e, uint32_t household,
                                    const struct sw_rule_set *only, size_t *n)
{
    const struct sw_ruleset *rs = e->rules;
    struct sw_claim *claims;
    struct sw_frame f;

    *n = 0;
    sw_frame_for(e, household, &f);
    claims =
        sw_arena_alloc(&e->arena, (rs->n_rules * (members_of(&f).n + 1) + 1) * sizeof(*claims));
    for (uint32_t rule = 0; rule < rs->n_rules; rule++) {
        const uint32_t *person;
        uint32_t n_persons;

        if (!sw_rules_has(&rs->claims, rule) || (only != NULL && !sw_rules_has(only, rule)))
            continue;
        person = sw_claimants(&rs->rule[rule], &f, &n_persons);
        for (uint32_t i = 0; i < n_persons; i++) {
            claims[*n] =
                (struct sw_claim){.household = household, .rule = rule, .person = person[i]};
            sw_claim_evaluate(e, &f, &claims[*n], NULL);
            *n += claims[*n].status != CLAIM_NONE;
        }
    }
    return claims;
}

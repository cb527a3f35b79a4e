/* prune.c - finds the candidate rules, those that need to be evaluated for a household at all.
 *
 * Most rules look for events that most households never had, and are false without those events
 * regardless of any fact. Such rules are found once for each day's parameters, by evaluating every
 * rule with no events and with an error value for every fact. The operators && and || absorb an
 * error only if the other operand decides the result alone, so a result of false holds for every
 * household without such events. Unknown values would not work in place of errors, because known()
 * and orValue() turn them into ordinary values. A fact multiplied by a count of events is such an
 * error too, so conditions of that form are recognised when the rules are loaded (`needs_events`).
 *
 * Such a rule is pruned for a household if the household has no event in any stream that the rule,
 * or a rule it refers to, reads, and if none of those rules has a hit. Pruning never loses a hit, a
 * task or a point. It does lose due days on which the rule would have been evaluated in vain, so
 * the engine's state depends on which rules were pruned. Pruning must therefore follow from the
 * state and the day alone. The search costs as much as evaluating one household, and is done every
 * day whether or not it pays off. */
#include "base/text/i18n.h"
#include "core/engine/state/frame/frame_internal.h"

static const struct sw_value error_value = {.kind = SW_KERROR, .s = N_("not looked at")};

static bool is_false(const struct sw_engine *e, const struct sw_rule *r, struct sw_frame *f)
{
    if (r->needs_events || !r->enabled)
        return true;
    if (e->ctx.only != NULL && !sw_rules_has(e->ctx.only, (uint32_t)(r - e->rules->rule)))
        return true;
    f->budget = 100000;
    sw_frame_begin(f);
    return sw_eval_truth(r->when, f, NULL) == SW_FALSE && f->horizon == SW_DAY_NEVER;
}

static bool is_within(const struct sw_rule_set *some, const struct sw_rule_set *all)
{
    uint64_t others = 0;

    for (size_t w = 0; w < RULE_WORDS; w++)
        others |= some->word[w] & ~all->word[w];
    return others == 0;
}

void sw_prune_rules(struct sw_engine *e, struct sw_param_cache *c)
{
    const struct sw_ruleset *rs = e->rules;
    struct sw_frame f = {
        .bank = {[BANK_HOUSEHOLD] = e->frames->facts, [BANK_PARAMS] = c->value},
        .until = {[BANK_PARAMS] = c->changes ? c->until : NULL},
        .fired = e->frames->fired,
        .host = &sw_no_events,
        .zone = rs->schema->zone,
        .today = e->today,
        .reads = e->frames->reads,
        .arena = &e->arena,
    };

    c->pruned = (struct sw_rule_set){{0}};
    if (e->ctx.no_pruning)
        return;
    for (size_t i = 0; i < SW_COUNTOF(e->frames->facts); i++)
        e->frames->facts[i] = error_value;
    if (e->ctx.varied != NULL) {
        /* A backtest tries several values of this parameter, so pruning must hold for any. */
        struct sw_value *params = SW_ARENA_ARRAY(&e->arena, struct sw_value, rs->n_params);

        memcpy(params, c->value, rs->n_params * sizeof(*params));
        params[e->ctx.varied - rs->param] = error_value;
        f.bank[BANK_PARAMS] = params;
    }
    memset(e->frames->fired, SW_FALSE, rs->n_rules);
    for (size_t k = 0; k < rs->n_rules; k++) {
        uint32_t rule = rs->order[k];
        struct sw_rule_set would = c->pruned;

        sw_rules_add(&would, rule);
        if (sw_rules_has(&rs->of[OF_HOUSEHOLD], rule) && is_within(&rs->needs[rule], &would) &&
            is_false(e, &rs->rule[rule], &f))
            c->pruned = would;
    }
}

void sw_candidates_begin(struct sw_engine *e, uint32_t subject, const struct sw_param_cache *c)
{
    for (size_t w = 0; w < RULE_WORDS; w++)
        e->frames->candidates.word[w] = sw_is_area(subject) ? UINT64_MAX : ~c->pruned.word[w];
}

void sw_add_hit_candidates(struct sw_engine *e, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t w = 0; w * 64 < e->rules->n_rules; w++) {
        uint64_t word = e->frames->candidates.word[w];

        for (size_t i = 0; i < n; i++)
            word |= e->rules->askers[hits[i].rule].word[w];
        e->frames->candidates.word[w] = e->ctx.only == NULL ? word : word & e->ctx.only->word[w];
    }
}

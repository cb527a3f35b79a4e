/* rollbacks.c - recognises a change of rules that undoes an earlier one.
 *
 * A rollback brings an alerting rule back to a version that it had lately. It makes no difference
 * whether a command, the workbench or an editor did that. A deleted rule and a disabled one have
 * the same version. The past versions are facts, which a replay finds again. */
#include "core/engine/evaluate/evaluate_internal.h"
#include "core/rules/describe/describe.h"

/* A version counts as recent for this long after it was replaced. */
#define REMEMBERED (90 * 86400 * SW_SECOND)

/* Returns the version of a rule with this fingerprint, or 0 if the rule raises no alerts. */
static uint64_t version_of(const struct sw_rule *r, uint64_t fingerprint)
{
    return r->enabled && !r->task && !sw_rule_is_claim(r) ? fingerprint : 0;
}

/* Records that the rule `r` goes from the version `was` to `is`. If it has had `is` before, the
 * versions since then are undone and forgotten, so that a return to one of them is no rollback. */
static void replace(struct sw_engine *e, const struct sw_rule *r, uint64_t was, uint64_t is)
{
    const uint64_t rule = sw_siphash((struct sw_hash_key){0, 0}, r->name.p, r->name.n);
    struct sw_evaluator *ev = e->evaluator;
    bool is_undone = false;
    uint32_t n_left = 0;

    /* The rules before the log's first input have never been active, and no replay has them. */
    if (was == is || e->ctx.seq == 1)
        return;
    for (uint32_t i = 0; i < ev->past.n; i++) {
        const struct sw_past_version v = ev->past.at[i];

        is_undone |= v.rule == rule && v.version == is;
        if (v.rule != rule || !is_undone)
            ev->past.at[n_left++] = v;
        else if (v.until < ev->undone_since)
            ev->undone_since = v.until;
    }
    ev->past.n = n_left;
    if (!is_undone)
        *SW_ADD(ev->past) = (struct sw_past_version){rule, was, e->now};
    if (was != 0 && r->hard > 0 && (!is_undone || r->emergency))
        ev->may_pause = false;
}

static void forget_old_versions(struct sw_engine *e)
{
    struct sw_evaluator *ev = e->evaluator;
    uint32_t n_left = 0;

    for (uint32_t i = 0; i < ev->past.n; i++) {
        if (e->now - ev->past.at[i].until <= REMEMBERED)
            ev->past.at[n_left++] = ev->past.at[i];
    }
    ev->past.n = n_left;
}

struct sw_rule_set sw_rule_changes_record(struct sw_engine *e, const struct sw_ruleset *old)
{
    struct sw_rule_set changed = {{0}};
    uint64_t before[RULES_MAX], now[RULES_MAX];

    e->evaluator->undone_since = SW_TIME_NEVER;
    e->evaluator->may_pause = true;
    forget_old_versions(e);
    sw_rules_fingerprint(old, before);
    sw_rules_fingerprint(e->rules, now);
    for (uint32_t i = 0; i < e->rules->n_rules; i++) {
        const struct sw_rule *r = &e->rules->rule[i];
        const uint32_t was = sw_rule_find(old, r->name);

        if (was != SW_NONE && before[was] != now[i])
            sw_rules_add(&changed, i);
        if (was == SW_NONE)
            replace(e, r, 0, version_of(r, now[i]));
        else
            replace(e, &old->rule[was], version_of(&old->rule[was], before[was]),
                    version_of(r, now[i]));
    }
    for (uint32_t i = 0; i < old->n_rules; i++) {
        if (sw_rule_find(e->rules, old->rule[i].name) == SW_NONE)
            replace(e, &old->rule[i], version_of(&old->rule[i], before[i]), 0);
    }
    return changed;
}

sw_time sw_undone_since(const struct sw_engine *e)
{
    return e->evaluator->undone_since;
}

bool sw_rollback_may_pause(const struct sw_engine *e)
{
    return e->evaluator->may_pause;
}

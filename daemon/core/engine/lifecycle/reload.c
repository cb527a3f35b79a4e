/* reload.c - activates a new ruleset. All state that refers to a rule, level, workflow state or
 * role is converted by name, and every subject then becomes due. */
#include "base/text/i18n.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/cases/deadlines/clocks.h"
#include "core/engine/evaluate/received.h"
#include "core/engine/pipeline_internal.h"

/* Renumbers a subject's hits, and drops those of deleted rules. `now` maps each old rule's index to
 * the new one, or to SW_NONE. */
static void carry_hits(struct sw_engine *e, const struct sw_ruleset *old, const uint32_t *now,
                       uint32_t subject)
{
    struct sw_subject *st = sw_subject_of(e, subject);
    size_t n;
    struct sw_hit *hits = sw_hits(e, subject, &n);
    uint16_t n_left = 0;

    for (size_t i = 0; i < n; i++) {
        uint32_t rule = now[hits[i].rule];

        if (rule == SW_NONE) {
            if (sw_hit_counts(&hits[i]) && !old->rule[hits[i].rule].task && !e->ctx.replaying)
                st->removal = REMOVAL_RULES;
            if (hits[i].task != TASK_NONE)
                sw_task_end(e, subject, old->rule[hits[i].rule].name);
            sw_persist_rule_deleted(e, subject, old->rule[hits[i].rule].name);
            continue;
        }
        hits[n_left] = hits[i];
        hits[n_left++].rule = (uint16_t)rule;
    }
    st->n_hits = n_left;
}

static void carry_subject(struct sw_engine *e, const struct sw_ruleset *old, const uint32_t *now,
                          uint32_t subject, struct sw_history *history)
{
    struct sw_subject *st = sw_subject_of(e, subject);
    bool has_lost_level;

    if (old->schema->digest != e->rules->schema->digest)
        sw_history_convert(history, old->schema, e->rules->schema);
    carry_hits(e, old, now, subject);
    has_lost_level = sw_level_carry(e, old, &st->found_level);
    if (sw_level_carry(e, old, &st->level) || has_lost_level)
        sw_persist_level(e, subject);
    sw_set_due(e, subject, e->today);
}

static void carry_over(struct sw_engine *e, const struct sw_ruleset *old)
{
    struct sw_registry *r = &e->registry;
    uint32_t now[RULES_MAX];

    for (size_t i = 0; i < old->n_rules; i++) {
        now[i] = sw_rule_find(e->rules, old->rule[i].name);
        if (now[i] != SW_NONE && sw_rules_has(&e->rules->claims, now[i]))
            now[i] = SW_NONE; /* a rule that now gives claims loses its hits */
    }
    for (uint32_t h = 0; h < sw_household_count(e); h++)
        carry_subject(e, old, now, h, &r->household[h].history);
    for (uint32_t a = 0; a < sw_area_count(e); a++)
        carry_subject(e, old, now, AREA_BIT | a, &r->area[a].history);
    sw_levels_recount(e);
    sw_case_carry(e, old);
    sw_full_lists_convert(r, old->schema, e->rules->schema);
    sw_feeds_carry(e, old->schema, e->rules->schema);
    sw_notices_carry(e, old, now);
    sw_seen_begin(e);
    if (old->schema->digest != e->rules->schema->digest)
        sw_received_recount(e);
}

/* Checks whether the hit is a survey's round that goes on although the survey has new dates. Only
 * switching the rule off ends a round, or undoing the change that began it. */
static bool is_running_round(const struct sw_engine *e, const struct sw_hit *hit)
{
    const struct sw_rule *r = &e->rules->rule[hit->rule];

    return r->is_survey && r->enabled && sw_local_midnight(e, hit->since) < sw_undone_since(e);
}

/* Marks the hits in effect whose rule has changed. If the next evaluation ends such a hit, that is
 * put down to the rules and not to the family. */
static void mark_carried_hits(struct sw_engine *e, const struct sw_rule_set *changed)
{
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        size_t n;
        struct sw_hit *hits = sw_hits(e, s, &n);

        for (size_t i = 0; i < n; i++) {
            if (!sw_hit_counts(&hits[i]) || !sw_rules_has(changed, hits[i].rule) ||
                is_running_round(e, &hits[i]))
                continue;
            sw_subject_mark_dirty(e, s);
            hits[i].state = HIT_CARRIED;
        }
    }
}

enum sw_verdict sw_rules_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_ruleset *old = e->rules;
    struct sw_rule_set changed;

    if (e->pipeline->next_rules == NULL ||
        !sw_str_is(in->body, sw_ruleset_digest(e->pipeline->next_rules)))
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("this ruleset was not prepared for activation"));
    sw_frames_free(e->frames);
    e->rules = e->pipeline->next_rules;
    e->frames = sw_frames_new(e->rules);
    e->pipeline->next_rules = NULL;
    sw_rules_begin_today(e);
    carry_over(e, old);
    changed = sw_rule_changes_record(e, old);
    if (!e->ctx.replaying)
        mark_carried_hits(e, &changed);
    sw_upgrade_hold(e);
    sw_clocks_follow_rules(e);
    sw_people_carry(e, old);
    for (uint32_t h = 0;
         old->schema->digest != e->rules->schema->digest && h < sw_household_count(e); h++)
        sw_follow_members(e, h); /* the new schema may mark other events with `leaves` */
    sw_owners_mark_changed(e);
    sw_expiries_plan(e);
    /* Check the feeds again, since the new rules may change how often each must send data. */
    sw_feeds_pass_day(e);
    sw_feeds_notify(e);
    if (!e->ctx.replaying)
        sw_withdrawal_follow_rules(e, sw_tuning_follow_activation(e, old));
    sw_ruleset_free(old);
    return SW_VERDICT_ACCEPTED;
}

void sw_engine_set_rules(struct sw_engine *e, struct sw_ruleset *rules)
{
    sw_ruleset_free(e->pipeline->next_rules);
    e->pipeline->next_rules = rules;
}

/* rules.c - activates a new ruleset before the next input, and records the person and the
 * reason. */
#include "service_internal.h"
#include <shouwang/base/mem.h>

bool sw_service_activate(struct sw_service *p, struct sw_ruleset *rules,
                         const struct sw_activation *why, const struct sw_source *source)
{
    static const struct sw_activation unattributed = {0};
    const char *active = sw_ruleset_digest(sw_engine_rules(p->engine));
    struct sw_arena *a = &p->next_texts;

    /* Discard any earlier ruleset that is still waiting to be activated; this one replaces it. */
    sw_ruleset_free(p->next_rules);
    p->next_rules = NULL;
    if (p->applied_pos > 0 && strcmp(sw_ruleset_digest(rules), active) == 0) {
        sw_ruleset_free(rules);
        return false;
    }
    p->next_rules = rules;
    p->next_source = source;
    sw_arena_reset(a);
    p->next = why == NULL ? unattributed : *why;
    p->next.origin = sw_arena_str(a, p->next.origin);
    p->next.by = sw_arena_str(a, sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, p->next.by, a));
    p->next.reason =
        sw_arena_str(a, sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, p->next.reason, a));
    p->next.preview = sw_arena_str(a, p->next.preview);
    /* Schedule the activation of the new ruleset. If the log is still empty, it takes place only
     * when the first input arrives. */
    sw_service_more_to_do(p);
    return true;
}

/* Adds the activation record of the waiting ruleset to the open batch, and queues its
 * acknowledgement. */
static void add_activation(struct sw_service *p, struct sw_str digest, sw_time now)
{
    struct batch *b = p->open;
    struct sw_activation *a = SW_ADD(b->activations);
    struct sw_buf version = {0};

    *a = p->next;
    a->number = sw_ruleset_activation(sw_engine_rules(p->engine)) + 1;
    a->seq = p->applied_pos + 1;
    a->at = now;
    a->digest = digest;
    sw_ruleset_set_activation(p->next_rules, a->number);
    sw_ruleset_version_put(p->next_rules, &version);
    a->version = sw_buf_move(&version, &b->arena);
    a->origin = sw_arena_str(&b->arena, a->origin);
    a->by = sw_arena_str(&b->arena, a->by);
    a->reason = sw_arena_str(&b->arena, a->reason);
    a->preview = sw_arena_str(&b->arena, a->preview);
    if (p->next_source != NULL)
        *SW_ADD(b->waiters) = (struct waiter){p->next_source, 0, {SW_ACK_STORED, "", SW_STR("")}};
}

/* Activates the ruleset that sw_service_activate() queued, if there is one, and adds its files and
 * activation record to the open batch. Callers first catch up with any missed days, so that the new
 * ruleset is not applied to the past. */
void sw_service_activate_waiting(struct sw_service *p, sw_time now)
{
    struct sw_buf packed = {0};
    struct batch *b = p->open;
    struct sw_bundle_row row;

    if (p->next_rules == NULL)
        return;
    /* Before activating the new ruleset, evaluate the households whose evaluation was put off until
     * the next commit. That may add an input to the log, and the activation must record the log
     * position after it. */
    sw_service_evaluate_deferred(p);
    sw_bundle_pack(sw_ruleset_bundle(p->next_rules), &packed);
    row = (struct sw_bundle_row){
        .digest = sw_arena_str(&b->arena, sw_str(sw_ruleset_digest(p->next_rules))),
        .packed = sw_arena_str(&b->arena, sw_buf_view(&packed)),
    };
    *SW_ADD(b->bundles) = row;
    sw_buf_free(&packed);
    add_activation(p, row.digest, now);
    sw_engine_set_rules(p->engine, p->next_rules);
    p->next_rules = NULL;
    sw_service_apply_own(p, SW_IN_RULES, now, row.digest);
}

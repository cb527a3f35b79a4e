/* rules.c - activates a new ruleset before the next input, and records the person and the
 * reason. */
#include "core/rules/describe/describe.h"
#include "service/loop/reload/activate.h"
#include "service/loop/service_internal.h"
#include <shouwang/base/mem.h>

/* A change of rules visits every household in one input, which takes about 10 ms for this many. A
 * larger county applies it beside the event loop (rebuild.c). */
enum { HOUSEHOLDS_ON_LOOP = 4000 };

/* Returns the data of the audit record of an activation. */
static struct sw_str record_of(struct sw_service *p, const struct sw_ruleset *rules,
                               struct sw_str remark)
{
    struct sw_arena *a = &p->next_texts;
    const struct sw_str changes = sw_ruleset_changes(sw_engine_rules(p->engine), rules, a);
    struct sw_buf data = {0};
    struct sw_jw w = {.out = &data};

    sw_jw_object(&w);
    if (remark.n > 0)
        sw_jw_member(&w, "remark", sw_service_pseudonymise_as(p, SW_TEXT_PLAIN, remark, a));
    sw_jw_map(&w, "values");
    sw_jw_key(&w, "changes");
    sw_jw_raw(&w, changes.n > 0 ? changes : SW_STR("[]"));
    sw_jw_end(&w);
    sw_jw_end(&w);
    return sw_buf_move(&data, a);
}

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
    p->next.record = p->applied_pos == 0 || sw_str_is(p->next.origin, SW_ORIGIN_SETTINGS)
                         ? SW_STR("")
                         : record_of(p, rules, p->next.remark);
    /* Schedule the activation of the new ruleset. If the log is still empty, it takes place only
     * when the first input arrives. */
    sw_service_more_to_do(p);
    return true;
}

/* Adds the files and the activation record of the ruleset that the last input has activated to the
 * open batch, and queues its acknowledgement. */
static void add_activation(struct sw_service *p)
{
    const struct sw_ruleset *rules = sw_engine_rules(p->engine);
    struct batch *b = p->open;
    struct sw_activation *a = SW_ADD(b->activations);
    struct sw_buf version = {0};
    struct sw_buf packed = {0};

    *a = p->next;
    a->number = sw_ruleset_activation(rules);
    a->seq = p->applied_pos;
    a->at = p->now;
    a->digest = sw_arena_str(&b->arena, sw_str(sw_ruleset_digest(rules)));
    sw_ruleset_version_put(rules, &version);
    a->version = sw_buf_move(&version, &b->arena);
    a->origin = sw_arena_str(&b->arena, a->origin);
    a->by = sw_arena_str(&b->arena, a->by);
    a->reason = sw_arena_str(&b->arena, a->reason);
    a->preview = sw_arena_str(&b->arena, a->preview);
    if (a->record.n > 0)
        *SW_ADD(b->fx.audit) = (struct sw_audit_row){
            .at = a->at,
            .kind = SW_STR(SW_AUDIT_RULES),
            .subject = sw_arena_printf(&b->arena, "rules/%lld", (long long)a->number),
            .by = a->by.n > 0 ? a->by : SW_STR("engine"),
            .data = sw_arena_str(&b->arena, a->record)};
    sw_bundle_pack(sw_ruleset_bundle(rules), &packed);
    *SW_ADD(b->bundles) = (struct sw_bundle_row){a->digest, sw_buf_move(&packed, &b->arena)};
    if (p->next_source != NULL)
        *SW_ADD(b->waiters) =
            (struct waiter){p->next_source, 0, {SW_ACK_STORED, "", SW_STR(""), 0}};
}

/* Gives the waiting ruleset to the engine, and returns the body of the input that activates it. */
static struct sw_str hand_to_engine(struct sw_service *p)
{
    struct sw_ruleset *rules = p->next_rules;

    p->next_rules = NULL;
    sw_ruleset_set_activation(rules, sw_ruleset_activation(sw_engine_rules(p->engine)) + 1);
    sw_engine_set_rules(p->engine, rules);
    return sw_str(sw_ruleset_digest(rules));
}

void sw_service_activate_waiting(struct sw_service *p, sw_time now)
{
    if (p->next_rules == NULL)
        return;
    if (p->conf.loop != NULL &&
        sw_engine_registry(p->engine)->household_id.count > HOUSEHOLDS_ON_LOOP) {
        p->must_activate = true;
        return;
    }
    sw_service_apply_own(p, SW_IN_RULES, now, hand_to_engine(p));
    add_activation(p);
}

/* ---- beside the event loop ---------------------------------------------------------------- */

bool sw_service_prepare_activation(struct sw_service *p, struct sw_input *in)
{
    sw_time now = sw_engine_in_backfill(p->engine) ? p->now : sw_service_now(p);

    /* Work that became due while the writer was finishing must be done under the old rules. */
    p->must_activate = p->next_rules != NULL && sw_engine_next(p->engine) > now;
    if (p->must_activate)
        *in = (struct sw_input){p->applied_pos + 1, now, SW_IN_RULES, hand_to_engine(p)};
    return p->must_activate;
}

void sw_rebuild_activate(void *rebuild)
{
    struct sw_rebuild *r = rebuild;
    enum sw_refusal why;

    SW_ASSERT(sw_engine_apply(r->engine, &r->activation, &r->fx, &why, &r->err) ==
              SW_VERDICT_ACCEPTED);
}

void sw_service_note_activation(struct sw_service *p, const struct sw_rebuild *r)
{
    SW_ASSERT(p->open->inputs.n == 0);
    sw_effects_free(&p->open->fx);
    p->open->fx = r->fx;
    p->now = r->activation.now;
    p->must_activate = false;
    sw_service_add_input(p, r->activation);
    add_activation(p);
}

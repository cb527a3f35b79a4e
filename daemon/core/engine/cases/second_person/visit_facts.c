/* visit_facts.c - applies a visitor's corrections, and lets one approval cover a whole visit. */
#include "core/engine/cases/second_person/visit_facts.h"
#include "core/engine/cases/cases_internal.h"
#include "core/engine/evaluate/edits.h"
#include "core/engine/state/audit_trail.h"
#include "core/rules/permission.h"

/* A visit's form arrives as several inputs, at most this far apart. */
#define ONE_FORM (60 * SW_SECOND)

const struct sw_review_item *sw_correction_next(const struct sw_engine *e, uint32_t household,
                                                uint32_t *at)
{
    const struct sw_review_item *item;

    while ((item = sw_review_at(e, (*at)++)) != NULL) {
        if (item->household == household && item->state == SW_REVIEW_WAITING &&
            strcmp(item->kind, CORRECTION_REVIEW) == 0)
            break;
    }
    return item;
}

void sw_correction_apply(struct sw_engine *e, uint32_t household, struct sw_str facts)
{
    sw_record_facts(e, household, facts);
    sw_edit_note_record(e, household, SW_FACTS, sw_own_facts_key(e, e->ctx.seq));
    sw_assess(e, household, &(struct sw_occasion){.removal = REMOVAL_NONE});
    sw_evaluate_lists(e, household);
}

void sw_correction_approve(struct sw_engine *e, const struct sw_review_item *item)
{
    sw_correction_apply(e, item->household, sw_str(item->details));
    /* The household's page names the author in the newest record, who must be the visitor. */
    sw_audit_change(e, (struct sw_audited_change){
                           item->household, sw_registry_text(&e->registry, item->author.name),
                           "更正经复核生效", .record = sw_own_facts_key(e, e->ctx.seq)});
}

struct sw_unconfirmed_visit sw_unconfirmed_visit_of(struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_held_move held = sw_held_move_of(e, c);
    struct sw_unconfirmed_visit visit = {.household = c->subject, .visitor = SW_NONE};

    if (held.event == ON_NOT_TRUE) {
        visit.visitor = held.by;
        visit.at = sw_review_find(e, sw_answer_held(e, c, HELD_MOVE)->item)->at;
    } else if (c->state == e->rules->workflow->confirming) {
        visit.visitor = c->proposer;
        visit.at = c->duty[DUTY_STEP].raised;
    }
    return visit;
}

bool sw_correction_is_of(const struct sw_engine *e, const struct sw_review_item *item,
                         struct sw_unconfirmed_visit visit)
{
    return sw_account_is(e, item->author, visit.visitor) && item->at >= visit.at - ONE_FORM &&
           item->at <= visit.at + ONE_FORM;
}

static bool may_approve(const struct sw_engine *e, const struct sw_review_item *item,
                        uint32_t cadre)
{
    for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
        if ((sw_role_at(e, role)->permissions & SW_PERMISSION_WORKBENCH) != 0 &&
            sw_works_as(e, item->household, role, cadre))
            return cadre != SW_NONE && !sw_account_is(e, item->author, cadre);
    }
    return false;
}

void sw_visit_approve_facts(struct sw_engine *e, struct sw_unconfirmed_visit visit, uint32_t second)
{
    const struct sw_author sender = e->ctx.author;
    const struct sw_review_item *item;
    struct sw_review_item ended;
    struct sw_str account;
    uint32_t at = 0;

    do {
        item = sw_correction_next(e, visit.household, &at);
    } while (item != NULL && !sw_correction_is_of(e, item, visit));
    if (item == NULL || !may_approve(e, item, second))
        return;
    account = sw_arena_printf(&e->arena, "account/%.*s", SW_STR_ARG(sw_cadre_id(e, second)));
    e->ctx.author.account = sw_intern_add(&e->registry.texts, account);
    e->ctx.author.cadre = second;
    e->ctx.author.is_guarded = false;
    sw_review_end(e, item, SW_REVIEW_APPROVED, SW_STR("与“无风险”一并复核"));
    ended = *item; /* applying it may add items, which moves the table */
    sw_correction_approve(e, &ended);
    e->ctx.author = sender;
}

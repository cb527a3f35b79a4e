/* approvals.c - separates the approvals of an entry or exit by person.
 *
 * A case remembers who made its present proposal, and who gave each approval. No person gives two,
 * and the proposer gives none above the village, whose review is a meeting. owner.c passes over the
 * people who are refused here, so the step goes to a colleague or up a level. Turning a proposal
 * down, and a step that only records a fact, are open to everybody whom the workflow admits. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/cases/monitoring/objections.h"
#include "core/engine/state/accounts.h"
#include "core/engine/state/change_reports.h"

/* Checks whether the proposer may give the approval of this state. */
static bool is_in_village(const struct sw_workflow_state *st)
{
    return (st->role == ROLE_CADRE || st->role == ROLE_TEAM) && !st->decides;
}

/* The people who may not approve in a state: the proposer first, and then the approver of each
 * step. One who is no obstacle is SW_NONE. */
struct earlier {
    uint32_t at[1 + WORKFLOW_APPROVALS];
};

static struct earlier earlier_people(const struct sw_case *c, const struct sw_workflow_state *st)
{
    struct earlier people = {{is_in_village(st) ? SW_NONE : c->proposer}};

    for (int step = 1; step <= WORKFLOW_APPROVALS; step++)
        people.at[step] =
            st->approval == 0 || step == st->approval ? SW_NONE : c->approver[step - 1];
    return people;
}

/* Returns a refusal if the cadre's earlier part in the case rules out an approval in state `st`. */
static struct sw_str earlier_part(const struct sw_engine *e, const struct sw_case *c,
                                  const struct sw_workflow_state *st, uint32_t cadre)
{
    const struct earlier earlier = earlier_people(c, st);

    for (size_t i = 0; i < SW_COUNTOF(earlier.at); i++) {
        if (sw_counts_as_one(e, cadre, earlier.at[i]))
            return sw_str(i == 0 ? "不能由提出的人自己同意"
                                 : "您已同意过前面一步，这一步要换一个人");
    }
    return SW_STR("");
}

/* Checks whether the cadre is the only county officer who could still approve in state `last`. */
static bool is_only_decider(const struct sw_engine *e, const struct sw_case *c,
                            const struct sw_workflow_state *last, uint32_t cadre)
{
    const struct sw_role_list *roles = &sw_route_of(e, c)->owner;
    bool is_decider = false;

    for (uint8_t i = 0; i < roles->n; i++) {
        struct sw_search s = sw_search_for(e, c->subject, roles->role[i]);

        while (s.role->of == OF_COUNTY && sw_search_next(e, &s)) {
            if (s.cadre == SW_NONE || earlier_part(e, c, last, s.cadre).n > 0)
                continue;
            if (!sw_is_same_person(e, s.cadre, cadre))
                return false;
            is_decider = true;
        }
    }
    return is_decider;
}

struct sw_str sw_approver_refusal(const struct sw_engine *e, const struct sw_case *c,
                                  uint32_t cadre)
{
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_workflow_state *st = &l->state[c->state];

    if (st->approval == 0)
        return st->role == ROLE_OTHER ? earlier_part(e, c, st, cadre) : SW_STR("");
    /* No level is above the county, so its last officer must not be used up on an earlier step. */
    for (const struct sw_workflow_state *last = l->state; last < l->state + l->n_states; last++) {
        if (!st->decides && last->decides && last->procedure == st->procedure &&
            last->role == ROLE_COUNTY && is_only_decider(e, c, last, cadre))
            return SW_STR("最后一步只有您能办，这一步要换一个人");
    }
    return earlier_part(e, c, st, cadre);
}

struct sw_str sw_approver_hindrance(struct sw_engine *e, const struct sw_case *c, uint32_t cadre)
{
    const struct earlier earlier = earlier_people(c, &e->rules->workflow->state[c->state]);
    struct sw_str text = SW_STR("");

    if (sw_approver_refusal(e, c, cadre).n == 0)
        return text;
    for (size_t i = 0; i < SW_COUNTOF(earlier.at); i++) {
        const struct sw_review_item *report = sw_report_joining(e, cadre, earlier.at[i]);

        if (report == NULL && sw_counts_as_one(e, cadre, earlier.at[i]))
            return SW_STR("");
        if (report != NULL)
            text = sw_arena_printf(
                &e->arena,
                "重要改动通报（待办%u）还没有核对，%.*s和前面经办的%.*s暂时算同一个人，不能同意。"
                "请另一位专干在那条通报上点“核对过了”",
                report->number, SW_STR_ARG(sw_account_label(e, sw_cadre_id(e, cadre), &e->arena)),
                SW_STR_ARG(sw_account_label(e, sw_cadre_id(e, earlier.at[i]), &e->arena)));
    }
    return text;
}

bool sw_is_approval(struct sw_engine *e, const struct sw_case *c, enum sw_case_event event)
{
    const struct sw_workflow *l = e->rules->workflow;
    const struct sw_workflow_state *st = &l->state[c->state];
    const struct sw_workflow_state *next =
        &l->state[sw_case_target(e, c, &l->move[c->state][event])];

    return st->approval > 0 &&
           (event == ON_AGREED || sw_workflow_effect(l, c->state, event) >= MOVE_CLEARS ||
            (event != ON_DISAGREED && next != st && next->procedure == st->procedure));
}

void sw_approvals_reset(struct sw_case *c, enum sw_case_proposal proposal)
{
    c->proposal = (uint8_t)proposal;
    for (size_t i = 0; i < WORKFLOW_APPROVALS; i++)
        c->approver[i] = SW_NONE;
}

/* Checks whether a move from the state `before` has left the case's proposal standing. */
static bool keeps_proposal(const struct sw_workflow *l, const struct sw_case *c, uint8_t before,
                           enum sw_case_event event)
{
    const uint8_t procedure = l->state[c->state].procedure;

    if (sw_workflow_effect(l, before, event) != MOVE_ORDINARY && procedure == PROCEDURE_NONE)
        return false;
    if (procedure != PROCEDURE_NONE && procedure == l->state[before].procedure)
        return true;
    return c->proposal != PROPOSAL_NONE && (event == ON_AGREED || event == ON_DUE);
}

void sw_approvals_follow(const struct sw_engine *e, struct sw_case *c, uint8_t before,
                         enum sw_case_event event, uint32_t who)
{
    const struct sw_workflow *l = e->rules->workflow;
    const uint8_t approval = l->state[before].approval;
    const uint8_t procedure = l->state[c->state].procedure;

    if (c->state == l->confirming || event == ON_CONTRADICTED) {
        sw_approvals_reset(c, PROPOSAL_DENIAL); /* the caller has set the proposer */
    } else if (keeps_proposal(l, c, before, event)) {
        if (approval > 0 && event != ON_DISAGREED)
            c->approver[approval - 1] = who;
        else if (event == ON_AGREED && l->state[c->state].approval == 1)
            c->checked_by = who; /* the asset check is the last step before the approvals */
    } else if (procedure == PROCEDURE_ENTRY || event == ON_APPLIED) {
        sw_approvals_reset(c, PROPOSAL_ENTRY);
        c->proposer = who;
    } else if (procedure == PROCEDURE_EXIT || l->move[before][event].action == DO_PROPOSE) {
        sw_approvals_reset(c, PROPOSAL_RELEASE);
        c->proposer = who;
    } else {
        sw_approvals_reset(c, PROPOSAL_NONE);
    }
}

bool sw_case_lacks_approver(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_workflow_state *st = &e->rules->workflow->state[c->state];

    return (st->approval > 0 || st->role == ROLE_OTHER) &&
           (c->acting == SW_NONE || sw_approver_refusal(e, c, c->acting).n > 0 ||
            (sw_role_at(e, c->role)->of < OF_TOWNSHIP && sw_waits_for_township(e, c)));
}

bool sw_has_separate_approvers(const struct sw_engine *e, uint32_t village)
{
    const struct sw_workflow *l = e->rules->workflow;
    struct sw_case trial = {.subject = AREA_BIT | village, .proposer = SW_NONE};

    trial.route = (uint8_t)(e->rules->routing.n_routes - 1);
    sw_approvals_reset(&trial, PROPOSAL_ENTRY);
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): a state's number fits in a byte */
    for (; trial.state < l->n_states; trial.state++) {
        const struct sw_workflow_state *st = &l->state[trial.state];

        if (st->procedure != PROCEDURE_ENTRY || st->approval == 0 || st->role < ROLE_TEAM ||
            st->role > ROLE_COUNTY)
            continue;
        trial.nearest = (uint8_t)(OF_HOUSEHOLD + st->role - ROLE_CADRE);
        trial = sw_charge_of(e, &trial);
        if (sw_case_lacks_approver(e, &trial) || sw_role_at(e, trial.role)->of != trial.nearest)
            return false;
        trial.approver[st->approval - 1] = trial.owner;
    }
    return true;
}

/* Checks whether the cadre checked the assets for the case's entry, unless an exit is under way. */
static bool has_checked_assets(const struct sw_engine *e, const struct sw_case *c, uint32_t cadre)
{
    return c->proposal != PROPOSAL_RELEASE && sw_counts_as_one(e, cadre, c->checked_by);
}

/* Checks whether the cadre has proposed, checked or approved the case's entry or exit that is under
 * way, or has proposed, checked or decided an entry on the day `since` or later. */
static bool has_part_in(const struct sw_engine *e, const struct sw_case *c, uint32_t cadre,
                        sw_day since)
{
    bool has_part = sw_counts_as_one(e, cadre, c->proposer) || has_checked_assets(e, c, cadre);
    struct sw_value entered;

    for (size_t i = 0; i < WORKFLOW_APPROVALS; i++)
        has_part |= sw_counts_as_one(e, cadre, c->approver[i]);
    if (e->rules->workflow->state[c->state].procedure != PROCEDURE_NONE)
        return has_part;
    if (sw_is_area(c->subject) || !(has_part || sw_counts_as_one(e, cadre, c->verdict_by)))
        return false;
    entered = sw_known_fact(e, c->subject, FACT_SINCE);
    return entered.kind == SW_KDATE && entered.i >= since;
}

/* Returns the first day on which a completed entry may be the subject of an objection. */
static sw_day disputed_since(const struct sw_engine *e, const struct sw_review_item *item)
{
    enum { RECENT_DAYS = 30 };

    return sw_local_day(e, item->at) - RECENT_DAYS;
}

/* Checks whether the item names the case's household, or one into which that has been merged. */
static bool names_household(const struct sw_engine *e, const struct sw_review_item *item,
                            const struct sw_case *c)
{
    if (item->household == SW_NONE || sw_is_area(c->subject))
        return false;
    return item->household == c->subject ||
           (c->closed != SW_DAY_NEVER &&
            item->household == sw_registry_household(&e->registry, sw_household_id(e, c->subject)));
}

/* Checks whether the cadre has visited, proposed, checked or approved in a case objected to, even
 * if that has been closed since. */
static bool is_objected_to(const struct sw_engine *e, const struct sw_review_item *item,
                           uint32_t cadre)
{
    const sw_day arrived = sw_local_day(e, item->at);

    for (uint32_t i = 0; i < e->cases->n; i++) {
        const struct sw_case *c = sw_case_at(e, i);

        if (c->closed >= arrived &&
            (names_household(e, item, c) || sw_objection_concerns(e, item, c)) &&
            (sw_counts_as_one(e, cadre, c->verdict_by) || has_checked_assets(e, c, cadre) ||
             has_part_in(e, c, cadre, disputed_since(e, item))))
            return true;
    }
    return false;
}

/* Returns the next objection from *position on that has the same text as `item`, or NULL. One text
 * may be listed for several families, and as a call for help. */
static const struct sw_review_item *next_copy(const struct sw_engine *e,
                                              const struct sw_review_item *item, uint32_t *position)
{
    const struct sw_review_item *copy;

    while (item->details != NULL && (copy = sw_review_at(e, (*position)++)) != NULL) {
        if (copy->at == item->at && strcmp(copy->kind, OBJECTION_REVIEW) == 0 &&
            copy->details != NULL && strcmp(copy->details, item->details) == 0)
            return copy;
    }
    return NULL;
}

bool sw_is_objector(const struct sw_engine *e, const struct sw_review_item *item)
{
    return next_copy(e, item, &(uint32_t){0}) != NULL;
}

bool sw_objector_is_hidden(const struct sw_engine *e, const struct sw_review_item *item,
                           uint32_t cadre)
{
    const struct sw_review_item *copy;

    for (uint32_t i = 0; (copy = next_copy(e, item, &i)) != NULL;) {
        if (sw_is_notice_objection(copy) && is_objected_to(e, copy, cadre))
            return true;
    }
    return false;
}

bool sw_objection_lacks_second(const struct sw_engine *e, const struct sw_review_item *item,
                               uint32_t cadre)
{
    const sw_day since = disputed_since(e, item);
    const uint32_t area = sw_review_area(e, item);

    if (item->approver.cadre != SW_NONE)
        return sw_account_counts_as(e, item->approver, cadre);
    for (uint32_t i = 0; i < e->cases->open.n; i++) {
        const struct sw_case *c = sw_case_at(e, e->cases->open.at[i]);
        const uint32_t place = sw_place_of(e, c->subject);

        if ((item->household == SW_NONE || item->household == c->subject) &&
            has_part_in(e, c, cadre, since) &&
            (area == SW_NONE || (place != SW_NONE && sw_area_within(&e->registry, place, area))))
            return true;
    }
    return false;
}

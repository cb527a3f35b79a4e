/* reassign.c - keeps the owners of open cases current through rotations, vacancies, absences and
 * returns.
 *
 * Every change of the register at once reassigns the open cases that it may affect, and each
 * reassignment is recorded as a step. The messages wait for HANDOVER_DELAY, so that an import of
 * three hundred staff changes ends in one message to each newcomer about all their cases. People
 * who have left get no message. Assignments and absences begin and end on whole days, so each new
 * day is checked for them. */
#include "core/engine/cases/cases_internal.h"
#include "core/engine/state/forecast.h"

#define HANDOVER_DELAY (10 * 60 * SW_SECOND)

/* ---- one case ----------------------------------------------------------------------------- */

static struct sw_str name_of(const struct sw_engine *e, uint32_t cadre)
{
    return sw_registry_text(&e->registry, e->registry.cadre[cadre].name);
}

static struct sw_str role_label(const struct sw_engine *e, uint8_t role)
{
    return e->rules->routing.role[role].label;
}

/* Returns a Chinese sentence that explains why the case goes to `role` and not to the first role
 * that people.yaml lists for it, such as "there is no cadre, so the work team is responsible". The
 * first role may be vacant, or a second person or a higher office may have to approve a proposal.
 * Returns an empty string if there is nothing to explain. */
static struct sw_str vacancy(struct sw_engine *e, const struct sw_case *c, uint8_t role)
{
    const struct sw_role_list *roles = &e->rules->routing.route[c->route].owner;

    if (sw_waits_for_township(e, c) && sw_role_at(e, role)->of >= OF_TOWNSHIP)
        return SW_STR("这户还有较高的风险，要由乡镇或县里同意");
    if (e->rules->workflow->state[c->state].role == ROLE_OTHER)
        return SW_STR("要由提出的人以外的人同意");
    if (sw_approver_refusal(e, c, sw_nearest_other(e, c, c->nearest, SW_NONE)).n > 0)
        return SW_STR("提出和各步审批要由不同的人办");
    for (uint8_t i = 0; i < roles->n; i++) {
        enum sw_subject_kind of = e->rules->routing.role[roles->role[i]].of;

        if (of < c->nearest || (of == OF_HOUSEHOLD && sw_is_area(c->subject)))
            continue;
        return roles->role[i] == role ? SW_STR("")
                                      : sw_arena_printf(&e->arena, "没有%.*s，由%.*s负责",
                                                        SW_STR_ARG(role_label(e, roles->role[i])),
                                                        SW_STR_ARG(role_label(e, role)));
    }
    return SW_STR("");
}

static void note_owner(struct sw_engine *e, uint32_t index, const struct sw_case *now)
{
    const struct sw_case *c = &e->cases->at[index];
    struct sw_str why = now->owner == SW_NONE ? SW_STR("") : vacancy(e, c, now->role);

    if (now->owner == SW_NONE)
        sw_step(e, index, STEP_NO_OWNER, "没有责任人，也没有工作队，待县里指定");
    else if (c->owner != SW_NONE)
        sw_step(e, index, STEP_HANDED_OVER, "由%.*s转给%.*s（%.*s）%s%.*s",
                SW_STR_ARG(name_of(e, c->owner)), SW_STR_ARG(name_of(e, now->owner)),
                SW_STR_ARG(role_label(e, now->role)), why.n > 0 ? "：" : "", SW_STR_ARG(why));
    else if (why.n > 0)
        sw_step_by(e, index, STEP_FALLBACK, SW_STR("engine"), why);
}

static void note_stand_in(struct sw_engine *e, uint32_t index, const struct sw_case *now)
{
    const struct sw_absence *away = sw_cadre_absence(&e->registry, now->owner, e->today);
    char day[SW_DATE_SIZE];

    if (away == NULL || now->acting == now->owner)
        return;
    sw_step(e, index, STEP_STAND_IN, "%.*s不在岗%s%s，由%.*s代办",
            SW_STR_ARG(name_of(e, now->owner)), away->until == SW_DAY_NEVER ? "" : "至",
            away->until == SW_DAY_NEVER ? "" : sw_date_format(away->until, day),
            SW_STR_ARG(name_of(e, now->acting)));
}

static void note_return(struct sw_engine *e, uint32_t index, uint32_t cadre)
{
    sw_step(e, index, STEP_RETURNED, "%.*s回岗，由本人办理", SW_STR_ARG(name_of(e, cadre)));
}

void sw_handover_at(struct sw_engine *e, sw_time at)
{
    if (e->cases->handover_at <= at)
        return;
    e->cases->handover_at = at;
    sw_timer_set(e, at, SW_TIMER_PEOPLE, PEOPLE_HANDOVER);
}

sw_time sw_handover_due(const struct sw_engine *e)
{
    return e->cases->handover_at;
}

void sw_handover_clear(struct sw_engine *e)
{
    e->cases->handover_at = SW_TIME_NEVER;
}

/* Adds steps to the case `index` that record a change of its owner, or of the stand-in who handles
 * it while the owner is absent. `now` is a copy of the case with the new people. */
static void note_change(struct sw_engine *e, uint32_t index, const struct sw_case *now)
{
    const struct sw_case *c = &e->cases->at[index];
    bool same_owner = c->is_assigned && now->owner == c->owner;

    if (!same_owner)
        note_owner(e, index, now);
    if (now->owner == SW_NONE)
        return;
    if (same_owner && now->acting == now->owner)
        note_return(e, index, now->owner);
    else
        note_stand_in(e, index, now);
}

/* Schedules the messages to the staff who have taken over a case. The delay lets further changes of
 * staff share them. An unanswered red alert waits only for the bundling of red texts. */
static void hand_over_soon(struct sw_engine *e, const struct sw_case *c)
{
    const bool is_red = sw_case_is_unanswered_red(e, c);

    sw_handover_at(
        e, e->now + (is_red ? e->rules->sending.group_red_seconds * SW_SECOND : HANDOVER_DELAY));
}

bool sw_assign_owner(struct sw_engine *e, uint32_t index)
{
    /* Do not mark the case for saving yet, because most calls leave its owner unchanged. */
    struct sw_case *c = &e->cases->at[index];
    struct sw_case now;

    if (sw_open_case(e, c->subject) != index && sw_routine_case(e, c->subject) != index)
        return false;
    if (!c->is_assigned)
        c->route = sw_route_for(e, c);
    now = sw_charge_of(e, c);
    if (c->role != now.role)
        sw_case_edit(e, index)->role = now.role;
    if (c->is_assigned && now.owner == c->owner && now.acting == c->acting) {
        if (c->acting != SW_NONE && c->acting != c->notified)
            hand_over_soon(e, c);
        return false;
    }
    note_change(e, index, &now);
    sw_case_edit(e, index);
    if (!c->is_assigned || c->kind == CASE_ROUTINE)
        c->notified = now.acting;
    c->is_assigned = true;
    c->owner = now.owner;
    c->acting = now.acting;
    if (c->acting != SW_NONE && c->acting != c->notified)
        hand_over_soon(e, c);
    return true;
}

/* ---- changes that affect many cases ------------------------------------------------------- */

void sw_notify_former_owner(struct sw_engine *e, uint32_t index, uint32_t former, uint32_t by)
{
    struct sw_notice_request request;

    if (former == SW_NONE || sw_is_same_person(e, former, sw_case_at(e, index)->owner) ||
        sw_is_same_person(e, former, by))
        return;
    request = sw_notice_request_for(e, index, NOTICE_WITNESS);
    request.whom = NOTIFY_WITNESS;
    request.to = former;
    request.by = by;
    request.event = CASE_EVENTS;
    *SW_ADD(e->cases->requests) = request;
}

static void reassign_one(struct sw_engine *e, uint32_t index)
{
    const uint32_t former = index == SW_NONE ? SW_NONE : e->cases->at[index].owner;

    if (index == SW_NONE || sw_stands_still(e, sw_case_at(e, index)->subject))
        return;
    /* The owner may be the same, and yet the team have a new leader. */
    if (sw_case_is_unanswered(e, sw_case_at(e, index)))
        hand_over_soon(e, sw_case_at(e, index));
    if (!sw_assign_owner(e, index))
        return;
    if (sw_is_act_of_account(e) && sw_level_is_serious(e, sw_case_at(e, index)->level))
        sw_notify_former_owner(e, index, former, e->ctx.author.cadre);
    sw_case_changed(e, index);
}

static void reassign_all(struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->cases->open.n; i++)
        reassign_one(e, e->cases->open.at[i]);
    /* One officer may own thousands of routine cases. They are not urgent, so ticks do the rest. */
    for (uint32_t i = 0; i < sw_routine_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_routine_index(e, i));

        if (e->cases->changes.n < STEPS_PER_TICK)
            reassign_one(e, sw_routine_index(e, i));
        else if (c->closed == SW_DAY_NEVER)
            sw_set_due(e, c->subject, e->today);
    }
}

static void reassign_household(struct sw_engine *e, uint32_t household)
{
    reassign_one(e, sw_open_case(e, household));
    reassign_one(e, sw_routine_case(e, household));
}

bool sw_people_follow(struct sw_engine *e, const struct sw_changed *c)
{
    if (c->people || c->recoded != SW_NONE)
        reassign_all(e);
    else if (c->assigned != SW_NONE)
        reassign_household(e, c->assigned);
    else if (c->household != SW_NONE)
        reassign_household(e, c->household);
    return c->people || c->assigned != SW_NONE || c->household != SW_NONE || c->recoded != SW_NONE;
}

/* Checks whether any cadre's or team's assignment, or any cadre's absence, begins today or ended
 * yesterday. */
static bool is_turning_day(const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t i = 0; i < r->assignments; i++) {
        const struct sw_assignment *a = &r->assignment[i];

        if (!a->ended && (a->from == e->today || a->until == e->today - 1))
            return true;
    }
    for (uint32_t i = 0; i < r->absences; i++) {
        const struct sw_absence *a = &r->absence[i];

        if (a->ended == 0 && (a->from == e->today || a->until == e->today - 1))
            return true;
    }
    return false;
}

bool sw_people_pass_day(struct sw_engine *e)
{
    if (!is_turning_day(e))
        return false;
    reassign_all(e);
    return true;
}

/* Converts every case's indexes into people.yaml (its route and its owner's role) from the ruleset
 * `old` to the active one, and reassigns the open cases. A case whose route no longer exists takes
 * the first that matches. Closed cases are converted too, because they can be reopened. */
void sw_people_carry(struct sw_engine *e, const struct sw_ruleset *old)
{
    const struct sw_routing *now = &e->rules->routing;

    for (uint32_t i = 0; i < e->cases->n; i++) {
        struct sw_case *c = &e->cases->at[i];
        uint8_t route = sw_route_named(e->rules, old->routing.route[c->route].name);
        uint8_t role = sw_role_named(e->rules, old->routing.role[c->role].name);

        c->route = route == now->n_routes ? sw_route_for(e, c) : route;
        c->role = role == now->n_roles ? sw_charge_of(e, c).role : role;
        if (route == now->n_routes || role == now->n_roles)
            sw_case_edit(e, i);
    }
    reassign_all(e);
}

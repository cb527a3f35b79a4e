/* staff.c - applies a change of staff or the move of an area, and reports it to another officer.
 *
 * These events decide who may see and do what. Apart from the operator and the county's own
 * endpoint, only a person with the permission `manage` may send them. The report names the cadre
 * who has gained a phone or a post, because it may be the author under another name; see
 * sw_counts_as_one(). */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/engine/feeds/holds.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/saving/audit_trail.h"
#include "core/engine/viewer/viewer.h"
#include "core/model/schema/rights.h"
#include <stdlib.h>

enum { PHONE_TAIL = 4 };

/* ---- before the change -------------------------------------------------------------------- */

/* Checks whether the author may send this change. A form or list that has begun may be finished,
 * even if it has just ended its author's own post. */
static bool is_permitted(const struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t household =
        sw_is_direct_assignment(env)
            ? sw_registry_household(&e->registry, sw_json_word(env->data, "household"))
            : SW_NONE;

    return sw_has_permission(e, e->ctx.author.cadre, SW_PERMISSION_MANAGE,
                             household == SW_NONE ? SW_NONE : sw_place_of(e, household)) ||
           sw_act_has_changed_staff(e);
}

/* Copies the entry that an event is about to change. */
static struct sw_staff_entry read_entry(const struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_registry *r = &e->registry;
    struct sw_staff_entry was = {.entity = SW_EAREA, .id = env->subject, .index = SW_NONE};

    if (sw_str_drop_front(&was.id, "cadre/")) {
        was.entity = SW_ECADRE;
        was.index = sw_intern_find(&r->cadre_id, was.id);
        if (was.index != SW_NONE)
            was.cadre = r->cadre[was.index];
    } else if (sw_str_drop_front(&was.id, "team/")) {
        was.entity = SW_ETEAM;
        was.index = sw_intern_find(&r->team_id, was.id);
        if (was.index != SW_NONE)
            was.team = r->team[was.index];
    } else if (sw_str_drop_front(&was.id, "assignment/")) {
        was.entity = SW_EASSIGNMENT;
        was.index = sw_intern_find(&r->assignment_id, was.id);
        if (was.index != SW_NONE)
            was.assignment = r->assignment[r->current_assignment[was.index]];
    } else if (sw_str_drop_front(&was.id, "absence/")) {
        was.entity = SW_EABSENCE;
    } else if (sw_str_drop_front(&was.id, "shift/")) {
        was.entity = SW_ESHIFT;
    }
    return was;
}

/* The phones of those who hold a post of the county. */
struct officers {
    SW_ROWS(uint32_t) phones;
};

static struct officers find_officers(const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;
    struct officers all = {{0}};

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        uint32_t at = r->area[area].parent == SW_NONE ? r->area[area].assignment : SW_NONE;

        for (uint32_t team; (team = sw_assigned_next(r, e->today, &at)) != SW_NONE;) {
            if (r->team[team].leader != SW_NONE)
                *SW_ADD(all.phones) = r->cadre[r->team[team].leader].phone;
        }
    }
    return all;
}

static bool is_among(const struct sw_engine *e, const struct officers *all, uint32_t cadre)
{
    for (uint32_t i = 0; i < all->phones.n && cadre != SW_NONE; i++) {
        if (all->phones.at[i] == e->registry.cadre[cadre].phone)
            return true;
    }
    return false;
}

/* ---- applying ----------------------------------------------------------------------------- */

/* Returns the text that notifies a cadre of what the author has changed about them. */
static struct sw_str account_text(struct sw_engine *e, struct sw_str what)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t author = e->ctx.author.cadre;
    const struct sw_pair words[] = {
        {"who", author == SW_NONE ? SW_STR("管理员") : sw_registry_text(r, r->cadre[author].name)},
        {"what", what}};

    return sw_fill(e, TEXT_ACCOUNT, words, SW_COUNTOF(words));
}

/* Sends a cadre's former number the notice that it has been replaced. */
static void notify_old_phone(struct sw_engine *e, uint32_t cadre, const struct sw_cadre *was)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_str tail =
        sw_utf8_suffix(sw_registry_text(r, r->cadre[cadre].phone), PHONE_TAIL);

    if (!e->ctx.replaying && !was->is_retracted && was->phone != r->cadre[cadre].phone)
        sw_send_to_phone(e, sw_registry_text(r, was->phone), SW_NONE, "phone_replaced",
                         account_text(e, sw_arena_printf(&e->arena, "手机号已改为尾号%.*s的号码",
                                                         SW_STR_ARG(tail))));
}

static enum sw_verdict change(struct sw_engine *e, const struct sw_envelope *env,
                              const struct sw_staff_entry *was, struct sw_changed *changed)
{
    struct sw_old_values old;

    if (!sw_is_staff_type(env->type))
        return sw_register_apply(e, env);
    old = sw_apply_to_registry(e, env, changed);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (changed->repeat)
        sw_hold_entry(e, env, changed->undo);
    if (changed->repeat)
        /* An erasure can leave a logged row with nothing to change. */
        return e->ctx.replaying && sw_is_register_row(env) ? SW_VERDICT_ACCEPTED
                                                           : SW_VERDICT_DUPLICATE;
    if (sw_is_register_row(env))
        sw_register_import_record(e, env, changed->undo);
    sw_audit_register(e, env, changed, &old);
    if (was->entity == SW_ECADRE && was->index != SW_NONE) {
        sw_phones_prune(e);
        notify_old_phone(e, was->index, &was->cadre);
        sw_notify_new_phone(e, was->index, was->cadre.phone);
    }
    sw_notify_leave(e, env);
    return SW_VERDICT_ACCEPTED;
}

/* ---- reporting ---------------------------------------------------------------------------- */

/* Returns the cadre to whom the change has given a phone, a post, a household or the work of a
 * colleague, or SW_NONE. */
static uint32_t gainer_of(const struct sw_engine *e, const struct sw_staff_entry *was)
{
    const struct sw_registry *r = &e->registry;
    const bool is_new = was->index == SW_NONE;

    if (was->entity == SW_ECADRE) {
        const uint32_t cadre = sw_intern_find(&r->cadre_id, was->id);

        if (r->cadre[cadre].is_removed)
            return SW_NONE;
        return is_new || was->cadre.is_retracted || was->cadre.phone != r->cadre[cadre].phone
                   ? cadre
                   : SW_NONE;
    }
    if (was->entity == SW_ETEAM) {
        const struct sw_team *team = &r->team[sw_intern_find(&r->team_id, was->id)];

        return is_new || was->team.leader != team->leader || was->team.role != team->role
                   ? team->leader
                   : SW_NONE;
    }
    if (was->entity == SW_EASSIGNMENT)
        return sw_assignment_holder(r, &r->assignment[r->assignments - 1]);
    return was->entity == SW_EABSENCE ? r->absence[r->absences - 1].stand_in : SW_NONE;
}

/* Returns the cadre who held the post that the change is about or has been removed, or SW_NONE. */
static uint32_t former_holder(const struct sw_engine *e, const struct sw_staff_entry *was)
{
    if (was->index != SW_NONE && was->entity == SW_ECADRE)
        return e->registry.cadre[was->index].is_removed ? was->index : SW_NONE;
    if (was->index != SW_NONE && was->entity == SW_ETEAM)
        return was->team.leader;
    return was->index != SW_NONE && was->entity == SW_EASSIGNMENT && was->assignment.of_area
               ? sw_assignment_holder(&e->registry, &was->assignment)
               : SW_NONE;
}

/* Reports a change. `officers` are those from before it. They are known to be other people than the
 * author, and must remain able to close the report, so their phones never fall under it. */
static void report(struct sw_engine *e, const struct sw_staff_entry *was,
                   const struct officers *officers, uint32_t household, uint32_t gainer,
                   struct sw_str what)
{
    const uint32_t former = former_holder(e, was);
    bool covers_phone = true;

    if (is_among(e, officers, gainer) && was->entity == SW_ECADRE)
        covers_phone = false;
    else if (is_among(e, officers, gainer) || gainer == SW_NONE)
        gainer = e->ctx.author.cadre; /* who may have gained by another's loss, or by a merger */
    sw_staff_change_report(e, household, what, gainer, covers_phone);
    /* Without the post, an officer would not be reminded of this very report. */
    if (is_among(e, officers, former) && !sw_is_same_person(e, former, e->ctx.author.cadre))
        sw_notice_queue_text(e, former, NOTICE_WITNESS, account_text(e, SW_STR("岗位有改动")));
}

/* Checks whether an older shift already had the cadre on duty at the start of the shift `s`. */
static bool was_on_duty(const struct sw_registry *r, const struct sw_shift *s, uint32_t cadre)
{
    uint32_t at = s->older;

    while (at != SW_NONE && (r->shift[at].from > s->from || r->shift[at].until <= s->from))
        at = r->shift[at].older;
    for (uint32_t i = 0; at != SW_NONE && i < r->shift[at].crew.n; i++) {
        if (r->shift[at].crew.cadre[i] == cadre)
            return true;
    }
    return false;
}

/* Reports the newest shift with a row for each of its people, since each has gained. Those who join
 * come first, because the first row heads the report. */
static void report_shift(struct sw_engine *e, const struct sw_staff_entry *was,
                         const struct officers *officers)
{
    const struct sw_shift *s = &e->registry.shift[e->registry.shifts - 1];

    if (s->crew.n == 0)
        report(e, was, officers, SW_NONE, SW_NONE, sw_shift_text(e, s, SW_NONE));
    for (int stays = 0; stays < 2; stays++) {
        for (uint32_t i = 0; i < s->crew.n; i++) {
            if (was_on_duty(&e->registry, s, s->crew.cadre[i]) == stays)
                report(e, was, officers, SW_NONE, s->crew.cadre[i], sw_shift_text(e, s, i));
        }
    }
}

/* Checks whether the event is `household assign` in favour of somebody who has work already. */
static bool is_routine(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_viewer v;

    return sw_is_direct_assignment(env) &&
           sw_viewer_find(e, sw_json_word(env->data, "cadre"), e->now, &e->arena, &v);
}

/* Applies and reports a change that an account other than the operator has sent. */
static enum sw_verdict change_as_account(struct sw_engine *e, const struct sw_envelope *env,
                                         const struct sw_staff_entry *was,
                                         struct sw_changed *changed)
{
    const bool is_routine_assignment = is_routine(e, env);
    struct sw_str what = SW_STR("");
    struct officers officers;
    struct sw_row_change row;
    enum sw_verdict verdict;

    if (!is_permitted(e, env))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("only a person with the permission manage, or the operator, can change "
                           "staff or move an area; upload this in the workbench"));
    e->ctx.why =
        sw_row_compare(&e->registry, &e->arena, e->rules->schema, env, e->now, &row, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (!row.is_news)
        return SW_VERDICT_DUPLICATE;
    if (row.entity == SW_EAREA)
        what = sw_area_move_text(e, &row); /* afterwards the area has another name */
    officers = find_officers(e);
    verdict = change(e, env, was, changed);
    if (verdict == SW_VERDICT_ACCEPTED && !e->ctx.backfill && was->entity == SW_ESHIFT) {
        report_shift(e, was, &officers);
    } else if (verdict == SW_VERDICT_ACCEPTED && !e->ctx.backfill) {
        what = what.n > 0 ? what : sw_staff_change_text(e, was);
        if (!is_routine_assignment)
            report(e, was, &officers, changed->assigned, gainer_of(e, was), what);
        else if (sw_has_serious_case(e, changed->assigned))
            sw_change_report(e, changed->assigned, what);
    }
    free(officers.phones.at);
    return verdict;
}

enum sw_verdict sw_staff_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str author = sw_json_text(env->whole, SW_AUTHOR);
    const struct sw_staff_entry was = read_entry(e, env);
    struct sw_changed changed = {.assigned = SW_NONE};
    const enum sw_verdict verdict =
        e->ctx.replaying || author.n == 0 || sw_is_administrator(e, author)
            ? change(e, env, &was, &changed)
            : change_as_account(e, env, &was, &changed);

    /* Cases are reassigned after the report, which decides who counts as a second person. */
    if (verdict == SW_VERDICT_ACCEPTED && sw_is_staff_type(env->type) &&
        sw_people_follow(e, &changed))
        sw_owners_mark_changed(e);
    return verdict;
}

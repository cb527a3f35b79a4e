/* register.c - applies a change of the register, and evaluates the households that it affects. */
#include "core/engine/apply/register.h"
#include "base/text/i18n.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/erase/erase.h"
#include "core/engine/evaluate/received.h"
#include "core/engine/feeds/holds.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/saving/audit_trail.h"
#include "core/model/events/imported.h"
#include "core/model/register/references.h"

#define NEEDS_MANAGE N_("only a person with the permission manage can enter an identity number")

void sw_grow_registered(struct sw_engine *e)
{
    sw_subjects_grow(e, e->registry.household_id.count, e->registry.area_code.count);
}

/* Returns the identity number that the person of a "registry.person" event has before the change,
 * or SW_NONE. */
static uint32_t idno_of(const struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str id = env->subject;
    struct sw_str kind;
    uint32_t person;

    if (!sw_str_is(env->type, "registry.person") || !sw_str_split(&id, '/', &kind))
        return SW_NONE;
    person = sw_registry_person(&e->registry, id);
    return person == SW_NONE ? SW_NONE : e->registry.person[person].idno;
}

/* Checks whether a user of the pages or a token gives a person an identity number. */
static bool is_typed_number(const struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str author = sw_json_text(env->whole, SW_AUTHOR);

    return !e->ctx.replaying && sw_str_starts(author, SW_STR("account/")) &&
           sw_str_is(env->type, "registry.person") && sw_json_text(env->data, "idno").n > 0 &&
           !sw_is_administrator(e, author);
}

/* Checks whether the author may not type this number. It may be a stranger's, whose bills and
 * diagnoses would then show in the household. A token may only send a register as a file. */
static bool lacks_permission(const struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t h = sw_registry_household(&e->registry, sw_json_word(env->data, "household"));

    if (e->ctx.author.cadre == SW_NONE)
        return !sw_is_register_row(env);
    return !sw_has_permission(e, e->ctx.author.cadre, SW_PERMISSION_MANAGE,
                              h == SW_NONE ? SW_NONE : sw_place_of(e, h));
}

/* Returns the household that is an event's subject. Returns SW_NONE if there is none, or if it was
 * registered only by an import that has been retracted. */
static uint32_t registered_household(const struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t h = sw_named_household(e, env->subject);

    return h != SW_NONE && e->registry.household[h].standing.ended != SW_END_RETRACTED ? h
                                                                                       : SW_NONE;
}

/* Evaluates the areas that contain a household after a change of the register has retracted one of
 * the household's events. Does nothing unless a rule about areas reads that type of event. */
static void evaluate_areas_after_retraction(struct sw_engine *e, const struct sw_changed *c)
{
    const struct sw_household *h = &e->registry.household[c->household];
    const struct sw_stream *st = sw_stream_retracted(e, &h->history, c->reverses, SW_FACTS);

    if (st != NULL && !sw_rules_is_empty(&e->rules->area_by_stream[st->id]))
        sw_assess_around(e, c->household, st->id, REMOVAL_RETRACTED);
}

/* Evaluates the households that a change of the register has affected. */
static void assess_changed(struct sw_engine *e, const struct sw_changed *c, bool is_new)
{
    const struct sw_occasion occasion = {.removal =
                                             c->reverses != 0 ? REMOVAL_RETRACTED : REMOVAL_NONE};

    if (c->household == SW_NONE)
        return;
    if (c->left != SW_NONE)
        sw_follow_members(e, c->left);
    sw_follow_members(e, c->household);
    sw_check_missed(e, c->household, is_new);
    sw_assess(e, c->household, &occasion);
    if (!c->merged && c->left != SW_NONE)
        sw_assess(e, c->left, &occasion);
    evaluate_areas_after_retraction(e, c);
}

enum sw_verdict sw_register_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t known = registered_household(e, env);
    bool is_new = known == SW_NONE && sw_str_starts(env->subject, SW_STR("household/"));
    uint32_t idno = idno_of(e, env);
    const struct sw_entry_before before = sw_entry_before(e, env);
    struct sw_old_values old;
    struct sw_changed changed;

    if (is_typed_number(e, env) && lacks_permission(e, env))
        return sw_refuse(e, SW_REFUSED_CONFLICT, _(NEEDS_MANAGE));
    old = sw_apply_to_registry(e, env, &changed);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (changed.repeat)
        sw_hold_entry(e, env, changed.undo);
    if (changed.repeat)
        /* An erasure can leave a logged row with nothing to change. */
        return e->ctx.replaying && sw_is_register_row(env) ? SW_VERDICT_ACCEPTED
                                                           : SW_VERDICT_DUPLICATE;
    if (sw_is_register_row(env))
        sw_register_import_record(e, env, changed.undo);
    sw_audit_register(e, env, &changed, &old);
    if (changed.match != 0) {
        sw_pending_retry_match(e, &changed);
        return SW_VERDICT_ACCEPTED;
    }
    sw_grow_registered(e);
    if (changed.household != SW_NONE)
        sw_received_note_register(e, changed.household);
    if (changed.recoded != SW_NONE)
        sw_follow_recode(e, changed.recoded);
    sw_register_report(e, env, &before, &changed);
    sw_follow_moves(e, &changed);
    sw_applications_link(e, changed.household);
    if (changed.reverses != 0)
        sw_pending_withdraw(e, env, changed.reverses);
    if (sw_event_destination(env).n > 0)
        sw_case_end_by_departure(e, changed.household);
    assess_changed(e, &changed, is_new);
    if (sw_people_follow(e, &changed))
        sw_owners_mark_changed(e);
    if (is_typed_number(e, env) && !sw_is_register_row(env) && idno_of(e, env) != idno)
        sw_change_report(e, changed.household,
                         SW_STR("登记了一位成员的身份证号，部门按这个号报来的记录都算作这户的"));
    sw_pending_retry(e, env, idno);
    return SW_VERDICT_ACCEPTED;
}

void sw_engine_use_comparison(struct sw_engine *e, const struct sw_row_change *compared)
{
    e->ctx.compared = compared;
}

/* ---- trying a row ------------------------------------------------------------------------- */

/* Checks whether the row's sender may not enter the identity number of this person's event. */
static bool lacks_row_permission(const struct sw_engine *e, const struct sw_row_trial *trial,
                                 const struct sw_envelope *env)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t h = sw_registry_household(r, sw_json_word(env->data, "household"));
    const uint32_t area = trial->area.n > 0 ? sw_registry_area(r, trial->area)
                          : h == SW_NONE    ? SW_NONE
                                            : sw_place_of(e, h);
    struct sw_str author = sw_json_text(env->whole, SW_AUTHOR);
    uint32_t cadre;

    if (!is_typed_number(e, env) || !sw_str_drop_front(&author, "account/"))
        return false;
    cadre = sw_intern_find(&r->cadre_id, author);
    return cadre != SW_NONE && !sw_has_permission(e, cadre, SW_PERMISSION_MANAGE, area);
}

static bool is_added(const struct sw_row_trial *trial, struct sw_str id)
{
    return id.n > 0 && sw_intern_find(&trial->added, id) != SW_NONE;
}

/* Notes what an event registers, for the later events of its row. */
static void note_added(struct sw_row_trial *trial, const struct sw_envelope *env)
{
    struct sw_str id = env->subject;
    struct sw_str kind;

    sw_str_split(&id, '/', &kind);
    sw_intern_add(&trial->added, id);
    if (!sw_str_is(kind, "household"))
        return;
    sw_intern_add(&trial->added, sw_json_text(env->data, SW_NATIONAL_ID));
    trial->area = sw_json_text(env->data, "area");
}

enum sw_refusal sw_register_try(const struct sw_engine *e, struct sw_row_trial *trial,
                                struct sw_envelope env, struct sw_arena *arena, struct sw_err *err)
{
    const struct sw_schema *schema = e->rules->schema;
    enum sw_refusal rc = sw_registry_resolve(&e->registry, arena, schema, &env, err);
    struct sw_json *household;
    struct sw_str unknown;

    if (rc != SW_ACCEPTED || env.whole == NULL || !sw_is_register_row(&env))
        return rc;
    /* All events of a row have one time, so that cannot tell them apart. */
    rc = sw_row_try(&e->registry, arena, schema, &env, env.time > e->now ? env.time : e->now,
                    &unknown, err);
    if (rc != SW_ACCEPTED && !is_added(trial, unknown))
        return rc;
    if (lacks_row_permission(e, trial, &env)) {
        sw_fail(err, SW_EINVALID, "%s", _(NEEDS_MANAGE));
        return SW_REFUSED_CONFLICT;
    }
    household = sw_json_get(env.data, "household");
    if (household != NULL && is_added(trial, household->text))
        household->text = SW_STR(""); /* the row may register an erased household again */
    if (sw_is_about_erased(e, &env)) {
        sw_fail(err, SW_EINVALID,
                _("this event is about a person who was erased on request; to admit the "
                  "person again, register them with today's date"));
        return SW_REFUSED_ERASED;
    }
    note_added(trial, &env);
    return SW_ACCEPTED;
}

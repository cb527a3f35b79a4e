/* staff.c - applies changes of staff, or holds them for a review item. See
 * core/engine/held/staff.h. */
#include "base/i18n.h"
#include "base/utf8.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/held_events.h"
#include "core/model/rights.h"

enum {
    /* the most proposals of one author that may wait, and the most bytes of their events */
    WAITING_MAX = 50,
    WAITING_BYTES_MAX = 128 << 20,
    PHONE_TAIL = 4
};

/* ---- applying one change ------------------------------------------------------------------ */

/* Sends a cadre's former number the notice that it has been replaced. `was` is the cadre's entry
 * from before a change. */
static void notify_old_phone(struct sw_engine *e, uint32_t cadre, const struct sw_cadre *was)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t author = e->ctx.author.cadre;
    const struct sw_pair words[] = {
        {"who", author == SW_NONE ? SW_STR("管理员") : sw_registry_text(r, r->cadre[author].name)},
        {"what", sw_arena_printf(&e->arena, "手机号已改为尾号%.*s的号码",
                                 SW_STR_ARG(sw_utf8_suffix(
                                     sw_registry_text(r, r->cadre[cadre].phone), PHONE_TAIL)))}};

    if (!e->ctx.replaying && !was->is_retracted && was->phone != r->cadre[cadre].phone)
        sw_send_to_phone(e, sw_registry_text(r, was->phone), SW_NONE, "phone_replaced",
                         sw_fill(e, TEXT_ACCOUNT, words, 2));
}

/* Applies a change of staff or the move of an area. If it can affect the owner of any case, sets
 * all->people, and the caller must pass *all to sw_staff_follow(). */
static enum sw_verdict change(struct sw_engine *e, const struct sw_envelope *env,
                              struct sw_changed *all)
{
    struct sw_str id = env->subject;
    uint32_t cadre =
        sw_str_drop_front(&id, "cadre/") ? sw_intern_find(&e->registry.cadre_id, id) : SW_NONE;
    const struct sw_cadre was = cadre == SW_NONE ? (struct sw_cadre){0} : e->registry.cadre[cadre];
    struct sw_changed changed;

    if (!sw_is_staff_type(env->type))
        return sw_register_apply(e, env);
    e->ctx.why = sw_registry_apply(&e->registry, &e->arena, e->rules->schema, env, e->now, &changed,
                                   e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (changed.repeat)
        return SW_VERDICT_DUPLICATE;
    if (sw_is_register_row(env))
        sw_register_import_record(e, env, changed.undo);
    if (cadre != SW_NONE) {
        sw_phones_prune(e);
        /* A restore only repeats a change, of which the old phone has been notified already. */
        if (!sw_str_is(env->source, SW_RESTORE_SOURCE))
            notify_old_phone(e, cadre, &was);
        sw_notify_new_phone(e, cadre, was.phone);
    }
    sw_notify_leave(e, env);
    if (changed.assigned != SW_NONE && sw_has_serious_case(e, changed.assigned))
        sw_change_report(e, changed.assigned, SW_STR("调整了这户的帮扶责任人，这户有预警正在办理"));
    all->people |= changed.people;
    if (!changed.people && sw_people_follow(e, &changed))
        sw_owners_mark_changed(e);
    return SW_VERDICT_ACCEPTED;
}

void sw_staff_follow(struct sw_engine *e, const struct sw_changed *all)
{
    if (all->people && sw_people_follow(e, all))
        sw_owners_mark_changed(e);
}

/* ---- holding a change --------------------------------------------------------------------- */

uint64_t sw_staff_review_key(const struct sw_engine *e, struct sw_str author, struct sw_str form)
{
    return sw_event_key(&e->registry, author, form);
}

static uint64_t key_of_event(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str key = sw_json_text(env->whole, SW_PROPOSAL_KEY);

    if (key.n == 0)
        key = sw_json_text(env->whole, SW_IMPORT_ID);
    if (key.n == 0)
        key = sw_arena_printf(&e->arena, "%d", e->today);
    return sw_staff_review_key(e, sw_json_text(env->whole, SW_AUTHOR), key);
}

static bool has_capacity(const struct sw_engine *e, struct sw_str author, bool is_new)
{
    uint32_t n = is_new;
    uint64_t bytes = 0;

    for (uint32_t i = 0; i < e->reviews->held->open.n; i++) {
        const struct sw_held_batch *batch = &e->reviews->held->open.at[i];

        if (sw_str_eq(sw_intern_text(&batch->texts, 0), author)) {
            n++;
            bytes += batch->bodies.end[batch->bodies.count - 1];
        }
    }
    return n <= WAITING_MAX && bytes < WAITING_BYTES_MAX;
}

/* Returns the subject of the entry that an event changes. For a move this is the replaced area,
 * because several areas can merge into the event's own subject. */
static struct sw_str changed_subject(struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_is_staff_type(env->type)
               ? env->subject
               : sw_arena_printf(&e->arena, "area/%.*s",
                                 SW_STR_ARG(sw_json_word(env->data, "replaces")));
}

/* Returns the area to which an earlier row of the proposal gives the new code that is the subject
 * of `env`, or SW_NONE. */
static uint32_t area_given_code(struct sw_engine *e, const struct sw_held_batch *batch,
                                const struct sw_envelope *env)
{
    struct sw_envelope row;
    struct sw_err err;

    for (uint32_t i = 0; i < batch->events.n; i++) {
        if (batch->events.at[i].group == SW_CHANGE_AREA &&
            sw_envelope_read(&e->arena, sw_intern_text(&batch->bodies, i), &row, &err) ==
                SW_ACCEPTED &&
            sw_str_eq(row.subject, env->subject))
            return sw_registry_area(&e->registry, sw_json_word(row.data, "replaces"));
    }
    return SW_NONE;
}

/* Creates or updates the review item for a batch of held staff changes, after one was added. */
static void update_item(struct sw_engine *e, const struct sw_held_batch *batch)
{
    const struct sw_review_item *item = sw_review_find_key(e, SW_STAFF_REVIEW, batch->key);
    struct sw_review_item draft = sw_review_draft(e, SW_STAFF_REVIEW);

    if (item != NULL && item->state == SW_REVIEW_WAITING) {
        sw_review_revise(e, item)->count = batch->events.n;
        return;
    }
    draft.key = batch->key;
    draft.author = sw_author_account(e);
    sw_review_add(e, draft, SW_STR(""), SW_STR(""));
}

static void add_event(struct sw_engine *e, uint64_t key, const struct sw_envelope *env,
                      const struct sw_row_change *d)
{
    struct sw_held_batch *batch =
        sw_event_hold(e, env, SW_STAFF_REVIEW, key, changed_subject(e, env));
    struct sw_held_event *event = &batch->events.at[batch->events.n - 1];
    const struct sw_staff_text words = sw_staff_describe(e, batch, d);

    event->before = sw_staff_version(&e->registry, d->entity, d->entry);
    event->text = sw_intern_add(&batch->texts, words.text);
    event->person = sw_intern_add(&batch->texts, words.person);
    event->role = sw_intern_add(&batch->texts, words.role);
    event->group = (uint8_t)words.kind;
    if (!e->ctx.replaying)
        update_item(e, batch);
}

static enum sw_verdict hold(struct sw_engine *e, const struct sw_envelope *env)
{
    static const struct sw_intern no_subjects;
    const uint64_t key = key_of_event(e, env);
    const struct sw_held_batch *batch = sw_held_find(e, SW_STAFF_REVIEW, key);
    const uint32_t row =
        batch == NULL ? SW_NONE : sw_intern_find(&batch->subjects, changed_subject(e, env));
    struct sw_row_change d;

    if (row != SW_NONE && batch->events.at[row].content == sw_event_content(&e->registry, env))
        return SW_VERDICT_DUPLICATE;
    if (row != SW_NONE)
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("another change of this entry waits for approval; send this one again "
                           "when that has been approved or declined"));
    e->ctx.why = sw_staff_check(&e->registry, &e->arena, e->rules->schema, env, e->now,
                                batch == NULL ? &no_subjects : &batch->subjects, &d, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (!d.is_news)
        return SW_VERDICT_DUPLICATE;
    if (!e->ctx.replaying && !has_capacity(e, sw_json_text(env->whole, SW_AUTHOR), batch == NULL))
        return sw_refuse(e, SW_REFUSED_TOO_MANY,
                         _("too many changes of staff from this sender wait for approval"));
    /* A second area with the same new code merges into the first, and is described as such. */
    if (batch != NULL && d.entity == SW_EAREA && d.entry == SW_NONE)
        d.entry = area_given_code(e, batch, env);
    add_event(e, key, env, &d);
    return SW_VERDICT_ACCEPTED;
}

/* Checks whether a change has to wait for approval. `household assign` sends a proposal if it does.
 */
static bool needs_approval(const struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str author = sw_json_text(env->whole, SW_AUTHOR);

    if (sw_json_text(env->whole, SW_PROPOSAL_KEY).n > 0)
        return author.n > 0;
    if (sw_is_direct_assignment(env) && sw_str_starts(author, SW_STR("account/")))
        return false;
    return author.n > 0 && !sw_is_administrator(e, author);
}

/* Checks whether an assignment that is not a proposal should have been one. It is then refused and
 * not held, because a replay under other rules could not decide the same. */
static bool evades_approval(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str author = sw_json_text(env->whole, SW_AUTHOR);

    return !e->ctx.replaying && author.n > 0 && sw_is_direct_assignment(env) &&
           !sw_may_assign_alone(e, author, sw_json_word(env->data, "cadre"),
                                sw_json_word(env->data, "household"), &e->arena);
}

enum sw_verdict sw_staff_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const bool waits = needs_approval(e, env);
    struct sw_changed all = {.people = false};
    enum sw_verdict verdict;

    if (!waits && evades_approval(e, env))
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("this assignment needs approval"));
    verdict = waits ? hold(e, env) : change(e, env, &all);
    sw_staff_follow(e, &all);
    /* An erasure can leave a logged row with nothing to change. */
    if (e->ctx.replaying && (waits || (verdict == SW_VERDICT_DUPLICATE && sw_is_register_row(env))))
        return SW_VERDICT_ACCEPTED;
    return verdict;
}

/* ---- applying a held change --------------------------------------------------------------- */

/* Checks whether an event names a cadre or team whose row was skipped. That cadre or team then
 * differs from the description that the approver saw. */
static bool names_skipped(struct sw_engine *e, const struct sw_held_batch *batch,
                          const struct sw_row_change *d)
{
    for (uint32_t i = 0; i < d->fields->n_fields && batch->skipped > 0; i++) {
        struct sw_str field = d->fields->fields[i].name;
        bool is_cadre =
            sw_str_is(field, "cadre") || sw_str_is(field, "leader") || sw_str_is(field, "stand_in");
        uint32_t row;

        if (d->after[i].kind != SW_KSTRING || (!is_cadre && !sw_str_is(field, "team")))
            continue;
        row = sw_intern_find(&batch->subjects,
                             sw_arena_printf(&e->arena, "%s/%.*s", is_cadre ? "cadre" : "team",
                                             SW_STR_ARG(sw_value_text(d->after[i]))));
        if (row != SW_NONE && batch->events.at[row].is_skipped)
            return true;
    }
    return false;
}

bool sw_staff_apply_held(struct sw_engine *e, const struct sw_held_batch *batch,
                         const struct sw_envelope *env, struct sw_changed *all)
{
    struct sw_row_change d;

    if (sw_row_compare(&e->registry, &e->arena, e->rules->schema, env, e->now, &d, e->ctx.err) !=
            SW_ACCEPTED ||
        names_skipped(e, batch, &d))
        return false;
    return !d.is_news || (sw_staff_version(&e->registry, d.entity, d.entry) ==
                              batch->events.at[batch->done].before &&
                          change(e, env, all) != SW_VERDICT_REJECTED);
}

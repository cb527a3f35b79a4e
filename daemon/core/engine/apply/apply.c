/* apply.c - applies a CloudEvent: a department's event, a change of the register, or a command.
 *
 * An event is added to a history, and the subjects that it affects are then evaluated. An area
 * event can affect many households, so it only makes them due. Ticks then evaluate a bounded number
 * each, and no single input takes long. The table `handlers` at the end lists the event types that
 * the engine handles itself. */
#include "base/i18n.h"
#include "core/engine/benefits/referrals.h"
#include "core/engine/cases/household.h"
#include "core/engine/cases/monitoring/survey.h"
#include "core/engine/erase/erase.h"
#include "core/engine/evaluate/edits.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/evaluate/tasks.h"
#include "core/engine/feeds/help.h"
#include "core/engine/feeds/retraction.h"
#include "core/engine/feeds/row_versions.h"
#include "core/engine/feeds/typed_numbers.h"
#include "core/engine/held/held_events.h"
#include "core/engine/lifecycle/setup.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/replies/findings.h"
#include "core/engine/review/tuning.h"
#include "core/engine/review/uploads.h"
#include "core/engine/state/audit_trail.h"
#include "core/model/imported.h"
#include "core/model/rights.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

/* The size in bytes (about 25 bills) up to which a household's event history is cheap to evaluate.
 * Such a household is evaluated after every event, and never put off to the end of a commit, so its
 * decisions do not depend on how its events were grouped into commits. */
enum { SHORT_HISTORY = 512 };

/* Gives every newly registered household and area its evaluation state. */
static void grow_subjects(struct sw_engine *e)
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

/* Returns the household that is an event's subject. Returns SW_NONE if there is none, or if it was
 * registered only by an import that has been retracted. */
static uint32_t registered_household(const struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t h = sw_named_household(e, env->subject);

    return h != SW_NONE && e->registry.household[h].standing.ended != SW_END_RETRACTED ? h
                                                                                       : SW_NONE;
}

/* Notes a change of the register as an edit. `restated` is the household whose own facts the event
 * gives again, or SW_NONE. */
static void note_register_edit(struct sw_engine *e, const struct sw_envelope *env,
                               const struct sw_changed *c, uint32_t restated)
{
    if (!sw_needs_second_person(e) || c->household == SW_NONE || c->merged)
        return;
    if (restated != SW_NONE)
        sw_edit_note_record(e, restated, SW_FACTS,
                            c->undo != NULL ? c->undo->key
                                            : sw_event_key(&e->registry, env->source, env->id));
    else if (env->has_time && env->time > e->now && sw_is_protected(e, c->household))
        sw_edit_note_other(e, c->household, REMOVAL_NONE, sw_local_day(e, env->time) + 1);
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
    sw_survey_freeze(e, c->household);
    sw_assess(e, c->household, &occasion);
    if (c->left != SW_NONE && !c->merged) {
        sw_assess(e, c->left, &occasion);
        sw_evaluate_lists(e, c->left);
    }
    evaluate_areas_after_retraction(e, c);
    sw_evaluate_lists(e, c->household);
}

enum sw_verdict sw_register_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t areas = e->registry.area_code.count;
    uint32_t known = registered_household(e, env);
    bool is_new = known == SW_NONE ? sw_str_starts(env->subject, SW_STR("household/"))
                                   : sw_guard_completes_registration(e, env, known);
    uint32_t idno = idno_of(e, env);
    struct sw_changed changed;

    if (sw_edits_refuse_more(e, known))
        return SW_VERDICT_REJECTED;
    e->ctx.why = sw_registry_apply(&e->registry, &e->arena, e->rules->schema, env, e->now, &changed,
                                   e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (changed.repeat)
        /* An erasure can leave a logged row with nothing to change. */
        return e->ctx.replaying && sw_is_register_row(env) ? SW_VERDICT_ACCEPTED
                                                           : SW_VERDICT_DUPLICATE;
    if (sw_is_register_row(env))
        sw_register_import_record(e, env, changed.undo);
    sw_audit_register(e, env, &changed);
    if (changed.match != 0) {
        sw_pending_retry_match(e, &changed);
        return SW_VERDICT_ACCEPTED;
    }
    grow_subjects(e);
    if (e->registry.area_code.count > areas || sw_str_is(env->type, "registry.area"))
        sw_forget_params(e);
    if (changed.recoded != SW_NONE)
        sw_follow_recode(e, changed.recoded);
    sw_follow_moves(e, &changed);
    sw_applications_link(e, changed.household);
    if (changed.merged)
        sw_corrections_drop(e, changed.left);
    if (changed.reverses != 0)
        sw_pending_withdraw(e, env, changed.reverses);
    note_register_edit(e, env, &changed, known);
    if (sw_event_destination(env).n > 0)
        sw_case_end_by_departure(e, changed.household);
    assess_changed(e, &changed, is_new);
    if (sw_people_follow(e, &changed))
        sw_owners_mark_changed(e);
    if (sw_guard_keeps_bills(e, env) || !sw_needs_second_person(e))
        sw_typed_number_note(e, env, !sw_needs_second_person(e));
    sw_pending_retry(e, env, idno, sw_guard_keeps_bills(e, env));
    return SW_VERDICT_ACCEPTED;
}

static enum sw_verdict apply_registry(struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_is_staff_type(env->type) || sw_is_area_move(&e->registry, env)
               ? sw_staff_apply(e, env)
               : sw_register_apply(e, env);
}

/* Checks whether an event with an unknown subject may wait for its registration. In a rule test it
 * may not, because no registration will follow. */
static bool may_wait(const struct sw_engine *e, const struct sw_event *ev)
{
    return ev->missing.n > 0 && !e->rules->schema->refuse_unknown && !e->registry.lenient;
}

/* Evaluates a household, and the areas that contain it, after the events that `u` describes. Only
 * the rules that read those types of event are evaluated. Returns false if no rule about households
 * reads them. */
static bool evaluate(struct sw_engine *e, const struct sw_unevaluated *u)
{
    struct sw_rule_set rules = {{0}};
    const struct sw_occasion why = {.rules = u->all_rules ? NULL : &rules,
                                    .read_new = &u->read_new,
                                    .event = u->event,
                                    .removal = u->removal};
    bool is_read;

    for (size_t i = 0; i < u->n_streams; i++)
        sw_rules_add_all(&rules, &e->rules->by_stream[u->stream[i]]);
    if (sw_referrals_are_followed(e, u->household)) /* a benefit may read any type of event */
        sw_rules_add_all(&rules, &e->rules->by_stream[e->rules->referral]);
    is_read = u->all_rules || !sw_rules_is_empty(&rules);
    e->ctx.event_day = u->happened;
    e->ctx.is_statement = u->is_statement;
    if (is_read)
        sw_assess(e, u->household, &why);
    for (size_t i = 0; i < u->n_streams; i++) {
        if (!sw_rules_is_empty(&e->rules->area_by_stream[u->stream[i]]))
            sw_assess_around(e, u->household, u->stream[i], u->removal);
    }
    sw_evaluate_lists(e, u->household);
    return is_read;
}

static void add_stream(struct sw_unevaluated *u, const struct sw_stream *st)
{
    for (size_t i = 0; i < u->n_streams; i++) {
        if (u->stream[i] == st->id)
            return;
    }
    u->stream[u->n_streams++] = (uint16_t)st->id;
}

/* Checks whether an event can be evaluated together with others, which loses its author. */
static bool may_defer(const struct sw_engine *e, const struct sw_event *ev)
{
    if (!sw_needs_second_person(e))
        return true;
    for (uint32_t a = sw_place_of(e, ev->subject); a != SW_NONE; a = e->registry.area[a].parent) {
        if (sw_is_protected(e, AREA_BIT | a))
            return false;
    }
    return !sw_is_protected(e, ev->subject);
}

/* Evaluates the household of an event that was just recorded. If the household's evaluation is put
 * off to the end of the commit, only notes the event for then. If the event retracted an event of
 * another type, `also` is that type; otherwise it is NULL. */
static void follow_event(struct sw_engine *e, const struct sw_event *ev,
                         const struct sw_stream *also, enum sw_removal gone)
{
    struct sw_unevaluated alone = {.household = ev->subject};
    struct sw_unevaluated *u = &alone;

    for (uint32_t i = 0; i < e->pipeline->deferred.n; i++) {
        if (e->pipeline->deferred.at[i].household == ev->subject && may_defer(e, ev))
            u = &e->pipeline->deferred.at[i];
    }
    u->event = u->n_streams == 0 ? ev->key : 0;
    u->happened = e->ctx.event_day;
    u->is_statement = e->ctx.is_statement;
    u->removal = gone != REMOVAL_NONE ? gone : u->removal;
    u->all_rules |= ev->stream->leaves || (also != NULL && (also->facts || also->leaves));
    if (gone == REMOVAL_NONE)
        sw_rules_add_all(&u->read_new, &e->rules->by_stream[ev->stream->id]);
    add_stream(u, ev->stream);
    if (also != NULL)
        add_stream(u, also);
    if (u == &alone && evaluate(e, u) &&
        sw_history_length(&e->registry.household[ev->subject].history) > SHORT_HISTORY)
        e->pipeline->evaluated = ev->subject;
}

enum sw_verdict sw_deferral_apply(struct sw_engine *e, const struct sw_input *in)
{
    if (sw_skips_evaluation(e))
        return SW_VERDICT_ACCEPTED;
    if (sw_str_is(in->body, "defer")) {
        if (e->pipeline->evaluated != SW_NONE)
            *SW_ADD(e->pipeline->deferred) =
                (struct sw_unevaluated){.household = e->pipeline->evaluated};
        return SW_VERDICT_ACCEPTED;
    }
    for (uint32_t i = 0; i < e->pipeline->deferred.n; i++) {
        if (e->pipeline->deferred.at[i].n_streams == 0 ||
            !sw_evaluation_begin_work(e, e->pipeline->deferred.at[i].household))
            continue;
        evaluate(e, &e->pipeline->deferred.at[i]);
        sw_notify_take_requests(e);
        sw_work_end(e);
        sw_arena_reset(&e->arena);
    }
    e->pipeline->deferred.n = 0;
    return SW_VERDICT_ACCEPTED;
}

/* Saves the day of the current event about an area. The affected households are evaluated by the
 * following ticks, before any other input, and those evaluations need to know that day. */
static void spread(struct sw_engine *e)
{
    e->pipeline->spread = sw_engine_due(e) <= e->today ? e->ctx.event_day : SW_DAY_NEVER;
    e->pipeline->spread_is_statement = e->ctx.is_statement;
}

static void follow_area_event(struct sw_engine *e, const struct sw_envelope *env,
                              const struct sw_event *ev, const struct sw_stream *also,
                              enum sw_removal gone, bool is_new)
{
    if (is_new)
        sw_area_due(e, ev->subject, ev->stream->id, gone);
    if (also != NULL)
        sw_area_due(e, ev->subject, also->id, gone);
    if (ev->has_data) {
        sw_expiry_plan(e, ev->stream, ev->value);
        sw_warning_arrived(e, env, ev);
    }
    sw_survey_follow(e, ev);
    spread(e);
}

/* Checks whether the event is older than the retention period of its type. Such an event is
 * refused, because it could be a repeat of one that has been purged. */
static bool is_too_old(const struct sw_engine *e, const struct sw_event *ev)
{
    return ev->stream->retention > 0 && !e->ctx.replaying && !e->registry.lenient &&
           ev->day <= sw_retention_start(e->today, ev->stream->retention);
}

void sw_event_credit_feed(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_event *ev)
{
    uint32_t feed = sw_feed_of_event(e->rules->schema, ev->stream, env->source);

    sw_feed_heard(e, feed);
    if (sw_str_is(env->source, "pages"))
        return;
    sw_feed_note_resent(e, feed, env);
    sw_delay_count(e, feed, env, ev);
    if (feed == ev->stream->feed_number && sw_is_batch_row(env))
        sw_batch_count(e, ev);
}

/* Withdraws the event that a household's reversal refers to, if that event is pending. If the
 * reversal has SW_NEEDS_ORIGINAL and the history lacks the original, sets SW_REFUSED_CONFLICT as
 * the acknowledgement's reason. */
static void follow_reversal(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_event *ev)
{
    sw_pending_withdraw(e, env, ev->reverses);
    if (sw_json_is_true(env->whole, SW_NEEDS_ORIGINAL) &&
        !sw_history_has(&e->registry.household[ev->subject].history, ev->reverses))
        e->ctx.why = SW_REFUSED_CONFLICT;
}

/* Updates what the register derives from a household's history, after an event that reports a death
 * or departure, or that retracts one of the type `also`. */
static void follow_register(struct sw_engine *e, const struct sw_event *ev,
                            const struct sw_stream *also)
{
    sw_follow_retraction(e, ev->subject, also);
    if (ev->stream->leaves)
        sw_follow_members(e, ev->subject);
    if (ev->reverses != 0) /* the household may have come back */
        sw_survey_freeze(e, ev->subject);
}

/* Reads an event into *ev, with the outcome in e->ctx.why, and announces whose data it may change.
 */
static void read_event(struct sw_engine *e, const struct sw_envelope *env, struct sw_event *ev)
{
    e->ctx.why =
        sw_event_read(&e->arena, e->rules->schema, &e->registry, env, e->now, ev, e->ctx.err);
    if (sw_referral_is_forged(e, env, ev->stream))
        (void)sw_refuse(e, SW_REFUSED_BAD_FIELD,
                        _("recorder must be the person who sends this event; leave it out"));
    sw_survey_check(e, ev);
    if (e->ctx.why == SW_ACCEPTED && !ev->is_area && ev->stream->replaces == SW_REPLACES_NONE)
        sw_before_change(e, ev->subject);
    else
        sw_before_change(e, SW_NONE);
}

static enum sw_verdict refuse_as_too_old(struct sw_engine *e, const struct sw_envelope *env,
                                         const struct sw_event *ev)
{
    return sw_refuse(e, SW_REFUSED_TOO_OLD,
                     _("events of type %.*s are kept for %d days (retention: in schema.yaml); this "
                       "one is older"),
                     SW_STR_ARG(env->type), ev->stream->retention);
}

/* Refuses an event that could hide a later alert, if it can no longer be noted as an edit. */
static bool is_one_edit_too_many(struct sw_engine *e, const struct sw_event *ev)
{
    return sw_needs_second_person(e) && !ev->is_area &&
           sw_can_hide_later_alert(e, ev->stream->id) && sw_edits_refuse_more(e, ev->subject);
}

static void note_event_edit(struct sw_engine *e, const struct sw_event *ev, bool is_new)
{
    const uint32_t subject = sw_event_subject(ev);

    if (is_new && ev->has_data && !sw_edit_note_repaid(e, subject, ev))
        sw_edit_note_record(e, subject, ev->stream->id, ev->key);
    else if (!is_new && !e->ctx.replaying && sw_has_edits(e, subject))
        sw_due_today(e, subject, REMOVAL_NONE); /* the newer statement may be one of the edits */
}

/* Accepts a repeat, so that it is logged, only if it bears on one account's refund. A replay has no
 * edits to check that with, so it accepts every repeat that this release or 1.0 may have logged. */
static enum sw_verdict apply_repeat(struct sw_engine *e, const struct sw_history *history,
                                    const struct sw_event *ev)
{
    bool matters = e->ctx.replaying
                       ? ev->reverses != 0 || ev->stream->large != 0 || ev->stream->is_help ||
                             sw_history_is_reversed(history, ev->key)
                       : sw_edits_follow_repeat(e, ev);

    if (matters && ev->has_data && !ev->is_area) {
        e->ctx.event_day = sw_event_case_day(e, ev);
        follow_event(e, ev, NULL, REMOVAL_NONE);
    }
    return matters ? SW_VERDICT_ACCEPTED : SW_VERDICT_DUPLICATE;
}

/* Updates the lists that follow which events have entered a history. */
static void note_recorded(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_event *ev)
{
    sw_import_count(e, env);
    sw_import_record(e, env, ev);
    sw_row_note(e, env, ev);
    sw_typed_number_follow_event(e, env, ev);
    sw_audit_report(e, env, ev);
    sw_emergency_follow_event(e, env, ev);
    sw_event_credit_feed(e, env, ev);
}

static enum sw_verdict apply_event(struct sw_engine *e, struct sw_str body,
                                   const struct sw_envelope *env)
{
    const struct sw_stream *also;
    struct sw_history *history;
    struct sw_help_before help;
    struct sw_event ev;
    enum sw_removal gone;
    bool is_new = true;

    read_event(e, env, &ev);
    if ((e->ctx.why == SW_ACCEPTED || ev.missing.n > 0) && is_too_old(e, &ev))
        return refuse_as_too_old(e, env, &ev);
    if (sw_row_note_sighting(e, env, &ev))
        return SW_VERDICT_ACCEPTED;
    if (e->ctx.why == SW_REFUSED_UNKNOWN_SUBJECT && may_wait(e, &ev))
        return sw_pending_add(e, body, env, &ev);
    if (e->ctx.why != SW_ACCEPTED || is_one_edit_too_many(e, &ev))
        return SW_VERDICT_REJECTED;
    if (!ev.is_area)
        /* Prefetch the household's hits and level, which the evaluation below needs. */
        __builtin_prefetch(sw_subject_of(e, ev.subject));
    history = sw_history_of(e, sw_event_subject(&ev));
    ev.is_row = sw_str_starts(env->source, SW_STR(SW_TABLE_SOURCE));
    help = sw_help_before_event(e, &ev);
    switch (sw_history_add(history, &ev)) {
    case SW_RECORDED_REPEAT: return apply_repeat(e, history, &ev);
    case SW_RECORDED_REUSED:
        e->ctx.why = sw_event_reused(env, e->ctx.err);
        return SW_VERDICT_REJECTED;
    case SW_RECORDED_FULL:
        return sw_refuse(e, SW_REFUSED_TOO_MANY, _("the history of %.*s is full"),
                         SW_STR_ARG(env->subject));
    case SW_RECORDED: break;
    }
    note_recorded(e, env, &ev);
    also = sw_other_stream_retracted(e, &ev, history);
    gone = ev.reverses != 0 ? REMOVAL_RETRACTED : REMOVAL_NONE;
    if (sw_may_replace(e->rules->schema, &ev)) {
        is_new = sw_replace(e, &ev, history, &gone);
        sw_full_list_row(e, &ev);
    }
    e->ctx.event_day = sw_event_case_day(e, &ev);
    e->ctx.is_statement = ev.stream->replaces != SW_REPLACES_NONE;
    note_event_edit(e, &ev, is_new);
    if (ev.is_area) {
        follow_area_event(e, env, &ev, also, gone, is_new);
        return SW_VERDICT_ACCEPTED;
    }
    if (ev.reverses != 0)
        follow_reversal(e, env, &ev);
    sw_seen_add(e, ev.stream->id, ev.subject);
    follow_register(e, &ev, also);
    if (is_new) {
        follow_event(e, &ev, also, gone);
        sw_finding_follow_event(e, env, &ev);
    }
    sw_help_follow_event(e, &ev, help);
    return SW_VERDICT_ACCEPTED;
}

/* Applies a "feed.heartbeat" event, by which a feed reports that it is alive but has no events to
 * send. If the heartbeat is dated in a period that was lost by restoring a backup, it means that
 * the feed has nothing to resend for that period. */
static enum sw_verdict apply_heartbeat(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t feed = sw_feed_find(e->rules->schema, env, e->ctx.err);
    bool was_missed;

    if (feed == SW_NONE) {
        e->ctx.why = SW_REFUSED_UNKNOWN_SUBJECT;
        return SW_VERDICT_REJECTED;
    }
    was_missed = sw_feed_get(e, feed)->again != 0;
    if (sw_feed_note_resent(e, feed, env))
        return was_missed ? SW_VERDICT_ACCEPTED : SW_VERDICT_DUPLICATE;
    if (sw_feed_last_heard(e, feed) >= e->today)
        return SW_VERDICT_DUPLICATE;
    sw_feed_heard(e, feed);
    return SW_VERDICT_ACCEPTED;
}

/* Applies "feed.batch.closed", which declares that all rows of a batch have been sent. */
static enum sw_verdict apply_batch(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_batch_report report;
    struct sw_full_list before;

    e->ctx.why =
        sw_batch_read(&e->arena, e->rules->schema, &e->registry, env, e->now, &report, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    before = sw_full_list_in_force(&e->registry, e->rules->schema, &report);
    if (!sw_batch_close(e, &report))
        return SW_VERDICT_DUPLICATE;
    sw_import_record_batch(e, env, &report, &before);
    sw_feed_heard(e, report.feed);
    sw_feed_note_resent(e, report.feed, env);
    sw_feeds_notify(e);
    return SW_VERDICT_ACCEPTED;
}

/* Applies "import.retract". In a backfill no ticks follow, so all rows are undone at once. */
static enum sw_verdict apply_retraction(struct sw_engine *e, const struct sw_envelope *env)
{
    enum sw_verdict verdict = sw_import_retract(e, env);

    if (sw_engine_in_backfill(e))
        sw_retraction_finish(e);
    return verdict;
}

/* Records the id of a command, so that a repeat is recognised. Returns SW_VERDICT_DUPLICATE if the
 * id was known. */
static enum sw_verdict record_id(struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_remember_event(e, env) == SW_RECORDED ? SW_VERDICT_ACCEPTED : SW_VERDICT_DUPLICATE;
}

/* Turns a "page.*" event into an audit record. The engine's state does not change. */
static enum sw_verdict apply_audit(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str by = sw_json_text(env->data, "by");
    struct sw_buf data = {0};

    if (e->ctx.replaying)
        return SW_VERDICT_ACCEPTED;
    if (by.n == 0)
        return sw_refuse(e, SW_REFUSED_MISSING_FIELD, _("%.*s: the field %s is missing"),
                         SW_STR_ARG(env->type), "by");
    sw_jw_value(&(struct sw_jw){.out = &data}, env->data);
    *SW_ADD(e->ctx.fx->audit) = (struct sw_audit_row){
        .at = e->now,
        .kind =
            sw_arena_str(&e->ctx.fx->arena, sw_str_sub(env->type, strlen(SW_PAGE), env->type.n)),
        .subject = sw_arena_str(&e->ctx.fx->arena, env->subject),
        .by = sw_arena_str(&e->ctx.fx->arena, by),
        .data = sw_buf_move(&data, &e->ctx.fx->arena),
    };
    return SW_VERDICT_ACCEPTED;
}

/* Records that a login limit was reached. Notifies the county if it is the limit of a network or of
 * the county ("limit/…"), and not that of one phone. */
static enum sw_verdict apply_login_limit(struct sw_engine *e, const struct sw_envelope *env)
{
    enum sw_verdict verdict = apply_audit(e, env);
    struct sw_str limit = env->subject;
    struct sw_webhook hook;

    if (verdict != SW_VERDICT_ACCEPTED || e->ctx.replaying || !sw_str_drop_front(&limit, "limit/"))
        return verdict;
    sw_jw_member(sw_webhook_begin(e, &hook, "login.limited"), "limit", limit);
    sw_notify_county(e, NOTICE_FEED, sw_fill(e, e->rules->wording.text[TEXT_LOGIN_ALERT], NULL, 0),
                     sw_webhook_end(e, &hook));
    return verdict;
}

/* Handles erasure requests and events about erased subjects. Returns true, and sets *verdict, if
 * the input needs no further handling. */
static bool handle_erased(struct sw_engine *e, const struct sw_envelope *env,
                          enum sw_verdict *verdict)
{
    bool erases = sw_str_is(env->type, SW_PERSON_ERASE);

    if (e->ctx.replaying) {
        sw_erased_replay(e, env);
        grow_subjects(e);
        *verdict = SW_VERDICT_ACCEPTED;
        return erases;
    }
    if (erases && !sw_is_repeated_event(e, &e->registry.keys, env, verdict))
        /* This is a new request to erase personal data. The engine only reports that in its
         * verdict; the store then carries out the erasure and writes the request to the log. */
        *verdict = SW_VERDICT_ERASES;
    if (erases || !sw_is_about_erased(e, env))
        return erases;
    *verdict = sw_refuse(e, SW_REFUSED_ERASED,
                         _("this event is about a person who was erased on request; to admit the "
                           "person again, register them with today's date"));
    return true;
}

/* ---- dispatch by event type --------------------------------------------------------------- */

/* Refuses a command of an earlier release. Its type stays known, because old logs contain it. */
static enum sw_verdict refuse_removed(struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_refuse(e, SW_REFUSED_UNKNOWN_TYPE, _("there is no %.*s"), SW_STR_ARG(env->type));
}

enum handler_flag {
    /* Flag of an event handler: it handles every event type that begins with its `type` string, and
     * not only that exact type. */
    IS_PREFIX = 1,
    /* Flag of an event handler: its results are saved in the database. When the log is replayed,
     * the handler is therefore not called, and only the event's id is recorded. */
    IS_DECISION = 2,
    /* Flag of an event handler: apply_once() checks that the event is not a repeat before the
     * handler is called. */
    IS_ONCE = 4 | IS_DECISION,
    /* Flag of an event handler: its events are supervisors' commands, which must also have the
     * fields `by` and `reason`. */
    IS_COMMAND = 8 | IS_ONCE,
    /* Flag of an event handler: its events are acts of a person, although they are replayed. */
    IS_ACT = 16
};

/* The event types that the engine handles itself. Every other type must be declared in schema.yaml,
 * and goes to apply_event(). */
static const struct handler {
    struct sw_str type;
    enum sw_verdict (*apply)(struct sw_engine *e, const struct sw_envelope *env);
    unsigned flags; /* a bitwise OR of enum handler_flag values */
} handlers[] = {
#define TYPE(name)                                                                                 \
    {                                                                                              \
        name, sizeof(name) - 1                                                                     \
    }
    {TYPE("registry."), apply_registry, IS_PREFIX},
    {TYPE(SW_PAGE "login_limit"), apply_login_limit, 0},
    {TYPE(SW_PAGE), apply_audit, IS_PREFIX},
    {TYPE(SW_HEARTBEAT), apply_heartbeat, 0},
    {TYPE(SW_BATCH_CLOSED), apply_batch, 0},
    {TYPE(SW_PENDING_DROP), sw_pending_drop, IS_ACT},
    {TYPE(SW_WARNING_UNMATCHED), sw_warning_apply, 0},
    {TYPE(SW_QUEUES_COUNTED), sw_outside_counts_apply, 0},
    {TYPE(SW_IMPORT_BEGIN), sw_import_begin, 0},
    {TYPE(SW_IMPORT_RETRACT), apply_retraction, IS_ACT},
    {TYPE(SW_UPLOAD_OPENED), sw_open_uploads_apply, 0},
    {TYPE(SW_UPLOAD_CLOSED), sw_open_uploads_apply, 0},
    {TYPE(SW_UPLOAD_LOST), sw_open_uploads_apply, 0},
    {TYPE(SW_DIFFERENCE_RESOLVE), sw_difference_resolve, 0},
    {TYPE(SW_HELD_APPLY), sw_held_step, 0},
    {TYPE(SW_HELD_DISCARD), sw_held_step, 0},
    {TYPE("budget.propose"), refuse_removed, IS_ONCE},
    {TYPE(SW_SETTING_PROPOSE), sw_setting_propose, IS_ONCE},
    {TYPE(SW_TUNING_PROPOSE), sw_tuning_propose, IS_COMMAND},
    {TYPE(SW_CASE_ACT), sw_case_act_apply, IS_DECISION},
    {TYPE(SW_REVIEW_APPROVE), sw_review_decide, IS_ONCE},
    {TYPE(SW_REVIEW_DECLINE), sw_review_decide, IS_ONCE},
    {TYPE(SW_REVIEW_CLOSE), sw_review_decide, IS_ONCE},
    {TYPE(SW_STORM_RELEASE), sw_storm_apply, IS_COMMAND},
    {TYPE(SW_STORM_DISCARD), sw_storm_apply, IS_COMMAND},
    {TYPE(SW_STORM_UNDO), sw_storm_apply, IS_COMMAND},
    {TYPE("backlog.release"), refuse_removed, IS_COMMAND},
    {TYPE(SW_SETUP_BEGIN), sw_setup_apply, 0},
    {TYPE(SW_SETUP_FINISH), sw_setup_apply, 0},
    {TYPE(SW_SILENCE_ADD), sw_silence_apply, IS_COMMAND},
    {TYPE(SW_SILENCE_END), sw_silence_apply, IS_COMMAND},
    {TYPE(SW_TASK_DONE), sw_task_done, IS_COMMAND},
    {TYPE("message.retry"), sw_message_apply, IS_COMMAND},
    {TYPE("message.drop"), sw_message_apply, IS_COMMAND},
    {TYPE("gateway.pause"), sw_pause_apply, IS_COMMAND},
    {TYPE("gateway.resume"), sw_pause_apply, IS_COMMAND},
    {TYPE("backup.trouble"), sw_backup_trouble_apply, IS_COMMAND},
    {TYPE(SW_REPLY_PLACE), sw_reply_place, IS_COMMAND},
    {TYPE(SW_APPLICATION_ADD), sw_public_form_apply, IS_ONCE},
    {TYPE(SW_APPLICATION_VERIFY), sw_application_verify, IS_ONCE},
    {TYPE(SW_APPLICATION_ACCEPT), sw_application_accept, IS_COMMAND},
    {TYPE(SW_APPLICATION_CONFIRM), sw_application_confirm, IS_COMMAND},
    {TYPE(SW_APPLICATION_CLOSE), sw_application_close, IS_COMMAND},
    {TYPE(SW_APPLICATION_DISMISS), sw_application_dismiss, IS_COMMAND},
    {TYPE(SW_LEAD_REPORT), sw_lead_report, IS_COMMAND},
    {TYPE(SW_VISIT_FORWARD), sw_visit_forward, IS_ONCE},
    {TYPE(SW_CORRECTION_ADD), sw_correction_add, IS_COMMAND},
#undef TYPE
};

static const struct handler *find_handler(struct sw_str type)
{
    for (const struct handler *h = handlers; h < handlers + SW_COUNTOF(handlers); h++) {
        if ((type.n == h->type.n || (type.n > h->type.n && (h->flags & IS_PREFIX) != 0)) &&
            type.p[0] == h->type.p[0] && memcmp(type.p, h->type.p, h->type.n) == 0)
            return h;
    }
    return NULL;
}

bool sw_is_decision(struct sw_str type)
{
    const struct handler *h = find_handler(type);

    return h != NULL && (h->flags & IS_DECISION) != 0;
}

/* Applies a command once. The id is recorded only if the command is accepted, so a
 * refused command can be corrected and sent again under the same id. */
static enum sw_verdict apply_once(struct sw_engine *e, const struct handler *h,
                                  const struct sw_envelope *env)
{
    enum sw_verdict verdict;
    struct sw_str by;
    struct sw_str reason;

    if (sw_is_repeated_event(e, &e->registry.keys, env, &verdict))
        return verdict;
    if (h->flags == IS_COMMAND)
        e->ctx.why = sw_command_read_author(env, &by, &reason, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    verdict = h->apply(e, env);
    if (verdict == SW_VERDICT_ACCEPTED)
        record_id(e, env);
    return verdict;
}

enum sw_verdict sw_unheld_event_apply(struct sw_engine *e, struct sw_str body,
                                      const struct sw_envelope *env)
{
    const struct handler *h = find_handler(env->type);

    return h == NULL ? apply_event(e, body, env) : h->apply(e, env);
}

enum sw_verdict sw_cloudevent_apply(struct sw_engine *e, const struct sw_input *in)
{
    const struct handler *h;
    struct sw_envelope env;
    enum sw_verdict verdict;
    uint32_t visited;

    /* The service lets ticks finish a retraction first, but other callers need not. */
    sw_retraction_finish(e);
    if (e->ctx.replaying && in->body.n == 0)
        /* An erasure has emptied this logged event, so there is nothing to replay. */
        return SW_VERDICT_ACCEPTED;
    e->ctx.why = sw_envelope_read(&e->arena, in->body, &env, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (handle_erased(e, &env, &verdict))
        return verdict;
    h = find_handler(env.type);
    sw_author_read(e, &env, h != NULL && (h->flags & (IS_DECISION | IS_ACT)) != 0);
    if (sw_needs_second_person(e) && sw_guard_holds(e, env, &verdict))
        return verdict;
    if (h == NULL)
        return apply_event(e, in->body, &env);
    sw_before_change(e, SW_NONE);
    if (e->ctx.replaying && (h->flags & IS_DECISION) != 0)
        return record_id(e, &env);
    visited = sw_finding_before_facts(e, &env);
    verdict = (h->flags & IS_ONCE) == IS_ONCE ? apply_once(e, h, &env) : h->apply(e, &env);
    sw_finding_after_facts(e, visited);
    return verdict;
}

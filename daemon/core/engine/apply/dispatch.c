/* dispatch.c - passes a CloudEvent to the handler for its type.
 *
 * The table `handlers` lists the commands and the other types that the engine handles itself. Every
 * other event is a department's report, and goes to apply.c. */
#include "core/engine/apply/dispatch.h"
#include "base/text/i18n.h"
#include "core/engine/apply/arrival.h"
#include "core/engine/erase/erase.h"
#include "core/engine/evaluate/tasks.h"
#include "core/engine/feeds/holds.h"
#include "core/engine/feeds/retraction.h"
#include "core/engine/feeds/statements.h"
#include "core/engine/lifecycle/setup.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/replies/replies.h"
#include "core/engine/review/fault.h"
#include "core/engine/review/truncation.h"
#include "core/engine/review/tuning.h"
#include "core/engine/review/uploads.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/frame/payers.h"
#include "core/model/events/row_change.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

static enum sw_verdict apply_registry(struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_is_staff_type(env->type) || sw_is_area_move(&e->registry, env)
               ? sw_staff_apply(e, env)
               : sw_register_apply(e, env);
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
    sw_habit_count(e, feed, NULL);
    sw_payers_renew(e, feed);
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
    before = sw_full_list_in_force(&e->registry, &report);
    sw_hold_list(e, env, &report);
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

    if (verdict == SW_VERDICT_ACCEPTED && !e->ctx.replaying &&
        sw_str_starts(env->subject, SW_STR("limit/")))
        sw_fault_notify(
            e, (struct sw_fault){SW_STR("网页登录"), SW_STR("有人反复试验证码，已自动限制")},
            SW_STR(""));
    return verdict;
}

/* Records that a setting has been changed, and reports it to another officer if the event says so.
 */
static enum sw_verdict apply_setting(struct sw_engine *e, const struct sw_envelope *env)
{
    const enum sw_verdict verdict = apply_audit(e, env);

    if (verdict == SW_VERDICT_ACCEPTED && sw_json_is_true(env->data, "is_reported"))
        sw_setting_report(e, sw_json_text(env->data, "what"), sw_json_get(env->data, "values"));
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
        sw_grow_registered(e);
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
 * and goes to sw_apply_event(). */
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
    {TYPE(SW_PAGE "setting"), apply_setting, 0},
    {TYPE(SW_PAGE), apply_audit, IS_PREFIX},
    {TYPE(SW_HEARTBEAT), apply_heartbeat, 0},
    {TYPE(SW_BATCH_CLOSED), apply_batch, 0},
    {TYPE(SW_TABLE_TRUNCATED), sw_truncation_apply, 0},
    {TYPE(SW_ROW_CHANGED), sw_row_changed_apply, 0},
    {TYPE(SW_PENDING_DROP), sw_pending_drop, IS_ACT},
    {TYPE(SW_WARNING_UNMATCHED), sw_warning_apply, 0},
    {TYPE(SW_QUEUES_COUNTED), sw_outside_counts_apply, 0},
    {TYPE(SW_IMPORT_BEGIN), sw_import_begin, 0},
    {TYPE(SW_IMPORT_HOLD), sw_holds_apply, 0},
    {TYPE(SW_IMPORT_RETRACT), apply_retraction, IS_ACT},
    {TYPE(SW_UPLOAD_OPENED), sw_open_uploads_apply, 0},
    {TYPE(SW_UPLOAD_CLOSED), sw_open_uploads_apply, 0},
    {TYPE(SW_UPLOAD_LOST), sw_open_uploads_apply, 0},
    {TYPE(SW_DIFFERENCE_RESOLVE), sw_difference_resolve, 0},
    {TYPE(SW_TUNING_PROPOSE), sw_tuning_propose, IS_COMMAND},
    {TYPE(SW_CASES_WITHDRAW), sw_withdrawal_propose, IS_COMMAND},
    {TYPE(SW_CASE_ACT), sw_case_act_apply, IS_DECISION},
    {TYPE(SW_REVIEW_APPROVE), sw_review_decide, IS_ONCE},
    {TYPE(SW_REVIEW_DECLINE), sw_review_decide, IS_ONCE},
    {TYPE(SW_REVIEW_CLOSE), sw_review_decide, IS_ONCE},
    {TYPE(SW_STORM_RELEASE), sw_storm_apply, IS_COMMAND},
    {TYPE(SW_SETUP_BEGIN), sw_setup_apply, 0},
    {TYPE(SW_SETUP_FINISH), sw_setup_apply, 0},
    {TYPE(SW_TASK_DONE), sw_task_done, IS_COMMAND},
    {TYPE("message.retry"), sw_message_apply, IS_COMMAND},
    {TYPE("message.drop"), sw_message_apply, IS_COMMAND},
    {TYPE("gateway.pause"), sw_pause_apply, IS_COMMAND},
    {TYPE("gateway.resume"), sw_pause_apply, IS_COMMAND},
    {TYPE(SW_FAULTS_FOUND), sw_faults_apply, IS_ONCE},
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

bool sw_engine_knows_type(const struct sw_engine *e, struct sw_str type)
{
    return find_handler(type) != NULL || sw_str_is(type, SW_PERSON_ERASE) ||
           sw_schema_stream(e->rules->schema, type) != NULL;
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
    if (e->pipeline->parsed != NULL)
        env = *e->pipeline->parsed;
    else
        e->ctx.why = sw_envelope_read(&e->arena, in->body, &env, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (handle_erased(e, &env, &verdict))
        return verdict;
    if (e->ctx.backtest != NULL && e->ctx.backtest->withholds(e, &env))
        return SW_VERDICT_ACCEPTED;
    h = find_handler(env.type);
    sw_author_read(e, &env, h != NULL && (h->flags & (IS_DECISION | IS_ACT)) != 0);
    if (h == NULL)
        return (sw_is_statement(&env) ? sw_statement_apply : sw_apply_event)(e, in->body, &env);
    sw_before_change(e, SW_NONE);
    if (e->ctx.replaying && (h->flags & IS_DECISION) != 0)
        return record_id(e, &env);
    visited = sw_finding_before_facts(e, &env);
    verdict = (h->flags & IS_ONCE) == IS_ONCE ? apply_once(e, h, &env) : h->apply(e, &env);
    sw_finding_after_facts(e, visited);
    if (h->apply == sw_case_act_apply && verdict == SW_VERDICT_ACCEPTED)
        sw_exchange_forget_reply(e, e->ctx.author.cadre);
    return verdict;
}

enum sw_verdict sw_engine_apply_parsed(struct sw_engine *e, const struct sw_input *in,
                                       const struct sw_envelope *parsed, struct sw_effects *fx,
                                       enum sw_refusal *why, struct sw_err *err)
{
    enum sw_verdict verdict;

    e->pipeline->parsed = parsed;
    verdict = sw_engine_apply(e, in, fx, why, err);
    e->pipeline->parsed = NULL;
    return verdict;
}

bool sw_engine_replay_parsed(struct sw_engine *e, const struct sw_input *in,
                             const struct sw_envelope *parsed)
{
    bool is_accepted;

    e->pipeline->parsed = parsed;
    e->ctx.why = SW_ACCEPTED;
    is_accepted = sw_engine_replay(e, in);
    e->pipeline->parsed = NULL;
    return is_accepted;
}

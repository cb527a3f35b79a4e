/* apply.c - applies a department's event. Begin with sw_apply_event(), at the end.
 *
 * An event is added to a history, and the subjects that it affects are then evaluated. An area
 * event can affect many households, so it only makes them due. Ticks then evaluate a bounded number
 * each, and no single input takes long. */
#include "base/text/i18n.h"
#include "core/engine/apply/arrival.h"
#include "core/engine/benefits/referrals.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/cases/changes/corrections.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/evaluate/received.h"
#include "core/engine/feeds/holds.h"
#include "core/engine/feeds/statements/store.h"
#include "core/engine/replies/replies.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/saving/audit_trail.h"
#include "core/model/events/imported.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

/* The size in bytes (about 25 bills) up to which a household's event history is cheap to evaluate.
 * Such a household is evaluated after every event, and never put off to the end of a commit, so its
 * decisions do not depend on how its events were grouped into commits. */
enum { SHORT_HISTORY = 512 };

/* ---- parsing --------------------------------------------------------------------------------- */

/* Checks whether an event with an unknown subject may wait for its registration. In a rule test it
 * may not, because no registration will follow. */
static bool may_wait(const struct sw_engine *e, const struct sw_event *ev)
{
    return ev->missing.n > 0 && !e->rules->schema->refuse_unknown && !e->registry.lenient;
}

/* Checks whether the event is older than the retention period of its type. Such an event is
 * refused, because it could be a repeat of one that has been purged. */
static bool is_too_old(const struct sw_engine *e, const struct sw_event *ev)
{
    return ev->stream->retention > 0 && !e->ctx.replaying && !e->registry.lenient &&
           ev->day <= sw_retention_start(e->today, ev->stream->retention);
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

bool sw_arrival_read(struct sw_engine *e, struct arrival *a)
{
    struct sw_event *ev = &a->event;

    read_event(e, a->env, ev);
    if ((e->ctx.why == SW_ACCEPTED || ev->missing.n > 0) && is_too_old(e, ev))
        a->verdict = refuse_as_too_old(e, a->env, ev);
    else if (e->ctx.why == SW_ACCEPTED ||
             (e->ctx.why == SW_REFUSED_UNKNOWN_SUBJECT && may_wait(e, ev)))
        return true;
    else
        a->verdict = SW_VERDICT_REJECTED;
    return false;
}

/* ---- scoring --------------------------------------------------------------------------------- */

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

/* Checks whether an event can be evaluated together with others. That loses its author, who has to
 * be known if a serious level of the household or of its areas falls. */
static bool may_defer(const struct sw_engine *e, const struct sw_event *ev)
{
    if (!sw_is_act_of_account(e))
        return true;
    for (uint32_t a = sw_place_of(e, ev->subject); a != SW_NONE; a = e->registry.area[a].parent) {
        if (sw_level_is_serious(e, sw_subject_of(e, AREA_BIT | a)->level))
            return false;
    }
    return !sw_level_is_serious(e, sw_subject_of(e, ev->subject)->level);
}

/* Adds an arrival to what a household is evaluated for. */
static void note_arrival(struct sw_engine *e, struct sw_unevaluated *u, const struct arrival *a)
{
    const struct sw_event *ev = &a->event;
    const struct sw_stream *also = a->retracted;

    u->event = u->n_streams == 0 ? ev->key : 0;
    u->happened = e->ctx.event_day;
    u->is_statement = e->ctx.is_statement;
    u->removal = a->removal != REMOVAL_NONE ? a->removal : u->removal;
    u->all_rules |= ev->stream->leaves || (also != NULL && (also->facts || also->leaves));
    if (a->removal == REMOVAL_NONE)
        sw_rules_add_all(&u->read_new, &e->rules->by_stream[ev->stream->id]);
    add_stream(u, ev->stream);
    if (also != NULL)
        add_stream(u, also);
}

/* Evaluates the household of some arrivals. If its evaluation is put off to the end of the commit,
 * only notes them for then. */
static void follow_arrivals(struct sw_engine *e, const struct arrival *all, size_t n)
{
    const struct sw_event *ev = &all->event;
    struct sw_unevaluated alone = {.household = ev->subject};
    struct sw_unevaluated *u = &alone;

    for (const struct arrival *a = all; a < all + n; a++)
        sw_case_follow_corrected_cost(e, &a->event);
    if (sw_evaluation_waits_for_reload(e, all->env, ev->subject, all->has_returned))
        return;
    for (uint32_t i = 0; i < e->pipeline->deferred.n; i++) {
        if (e->pipeline->deferred.at[i].household == ev->subject && may_defer(e, ev))
            u = &e->pipeline->deferred.at[i];
    }
    for (const struct arrival *a = all; a < all + n; a++)
        note_arrival(e, u, a);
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

static void follow_area_event(struct sw_engine *e, const struct arrival *a)
{
    const struct sw_event *ev = &a->event;

    if (a->is_new)
        sw_area_due(e, ev->subject, ev->stream->id, a->removal);
    if (a->retracted != NULL)
        sw_area_due(e, ev->subject, a->retracted->id, a->removal);
    if (ev->has_data) {
        sw_expiry_plan(e, ev->stream, ev->value);
        sw_warning_arrived(e, a->env, ev);
    }
    spread(e);
}

/* Enters the visit or the help that an event reports on the household's case. */
static void update_casework(struct sw_engine *e, const struct arrival *a)
{
    if (a->event.is_area)
        return;
    if (a->is_new && !a->has_returned) {
        sw_finding_follow_event(e, a->env, &a->event);
        sw_self_report_follow(e, &a->event);
    }
    sw_help_follow_event(e, &a->event, a->help);
}

void sw_arrivals_evaluate(struct sw_engine *e, const struct arrival *all, size_t n)
{
    for (size_t i = 0; all->event.is_area && i < n; i++)
        follow_area_event(e, &all[i]);
    if (!all->event.is_area && all->is_new)
        follow_arrivals(e, all, n);
    for (size_t i = 0; i < n; i++)
        update_casework(e, &all[i]);
}

/* ---- recording ------------------------------------------------------------------------------- */

/* Updates what the register derives from a household's history, after an event that reports a death
 * or departure, or that retracts one of the type `also`. */
static void follow_register(struct sw_engine *e, const struct sw_event *ev,
                            const struct sw_stream *also)
{
    sw_follow_retraction(e, ev->subject, also);
    if (ev->stream->leaves)
        sw_follow_members(e, ev->subject);
}

void sw_arrival_follow(struct sw_engine *e, struct arrival *a)
{
    struct sw_event *ev = &a->event;
    struct sw_history *history = sw_history_of(e, sw_event_subject(ev));

    a->retracted = sw_other_stream_retracted(e, ev, history);
    a->removal = ev->reverses != 0 ? REMOVAL_RETRACTED : REMOVAL_NONE;
    a->is_new = true;
    if (sw_may_replace(e->rules->schema, ev)) {
        a->is_new = sw_replace(e, ev, history, &a->removal);
        sw_full_list_row(e, ev);
    }
    e->ctx.event_day = sw_event_case_day(e, ev);
    e->ctx.is_statement = ev->stream->replaces != SW_REPLACES_NONE;
    if (ev->reverses != 0 && !ev->is_row && sw_is_act_of_account(e))
        sw_ladder_release(e, sw_event_subject(ev),
                          a->retracted != NULL ? a->retracted : ev->stream);
    if (ev->is_area)
        return;
    if (ev->reverses != 0)
        sw_pending_withdraw(e, a->env, ev->reverses);
    sw_seen_add(e, ev->stream->id, ev->subject);
    sw_received_note_event(e, ev->subject, ev);
    follow_register(e, ev, a->retracted);
}

bool sw_arrival_store(struct sw_engine *e, struct arrival *a)
{
    struct sw_event *ev = &a->event;

    if (!ev->is_area)
        /* Prefetch the household's hits and level, which its evaluation needs. */
        __builtin_prefetch(sw_subject_of(e, ev->subject));
    ev->is_row = sw_is_of_table(a->env);
    switch (sw_import_add_event(e, sw_history_of(e, sw_event_subject(ev)), a->env, ev)) {
    case SW_RECORDED_REPEAT:
        sw_hold_event(e, a->env, ev->key);
        a->verdict = SW_VERDICT_DUPLICATE;
        return false;
    case SW_RECORDED_REUSED:
        e->ctx.why = sw_event_reused(a->env, e->ctx.err);
        a->verdict = SW_VERDICT_REJECTED;
        return false;
    case SW_RECORDED_FULL:
        a->verdict = sw_refuse(e, SW_REFUSED_TOO_MANY, _("the history of %.*s is full"),
                               SW_STR_ARG(a->env->subject));
        return false;
    case SW_RECORDED: break;
    }
    return true;
}

/* Adds the event to its subject's history, and enters it in the lists of imports and feeds. Returns
 * false, with a verdict, if it is a repeat or is refused. */
static bool record(struct sw_engine *e, struct arrival *a)
{
    const struct sw_event *ev = &a->event;
    const struct sw_old_report old = sw_old_report_of(e, ev);

    a->help = sw_help_before_event(e, ev);
    if (!sw_arrival_store(e, a))
        return false;
    a->has_returned = ev->is_row && sw_list_entry_returns(e, a->env, ev);
    sw_import_count(e, a->env);
    sw_import_record(e, a->env, ev);
    sw_row_note(e, a->env, ev, false);
    sw_emergency_follow_event(e, a->env, ev);
    sw_feed_credit(e, a->env, ev);
    sw_arrival_follow(e, a);
    sw_audit_report(e, a->env, ev, &old);
    sw_reversal_report(e, sw_event_subject(ev), ev);
    return true;
}

/* ---- the path of an event -------------------------------------------------------------------- */

enum sw_verdict sw_apply_event(struct sw_engine *e, struct sw_str body,
                               const struct sw_envelope *env)
{
    const uint32_t unregistered = e->registry.unregistered;
    struct arrival a = {.env = env};

    if (!sw_arrival_read(e, &a))
        return a.verdict;
    if (e->ctx.replaying && sw_old_row_note_repeat(e, env, &a.event))
        return SW_VERDICT_ACCEPTED;
    if (a.event.missing.n > 0)
        return sw_pending_add(e, body, env, &a.event);
    if (!record(e, &a))
        return a.verdict;
    if (e->registry.unregistered > unregistered)
        sw_pending_retry_member(e, e->registry.person_id.count - 1);
    sw_arrivals_evaluate(e, &a, 1);
    return SW_VERDICT_ACCEPTED;
}

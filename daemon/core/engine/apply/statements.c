/* statements.c - applies a statement about a row. Begin with sw_statement_apply(), at the end.
 *
 * The statement is stored, what it bears on is derived again, and the difference enters the
 * histories in one step. Each family is then evaluated once. */
#include "core/engine/apply/arrival.h"
#include "core/engine/evaluate/emergencies.h"
#include "core/engine/feeds/statements/store.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/saving/audit_trail.h"
#include "core/model/schema/rights.h"

/* The most deferred versions that one input takes. */
constexpr int SETTLED_PER_INPUT = 200;

/* ---- differences -------------------------------------------------------------------------- */

/* Returns a change as the event that would make it: a record, a correction or a reversal. */
static struct sw_event event_of(struct sw_engine *e, const struct sw_record_change *c)
{
    struct sw_event ev = {.stream = c->stream, .day = e->today};

    if (c->added == SW_NONE || !sw_version_read(e, c->added, &e->arena, &ev)) {
        ev.value = SW_ARENA_ARRAY(&e->arena, struct sw_value, c->stream->n_fields + 1);
        for (uint32_t i = 0; i < c->stream->n_fields; i++)
            ev.value[i] = sw_value_unknown(i);
    } else if (c->net != SW_NONE) {
        sw_amounts_set(&ev, sw_amounts_text(e, c->net));
    }
    ev.is_row = true;
    ev.is_area = sw_is_area(c->holder);
    ev.subject = ev.is_area ? sw_area_of(c->holder) : c->holder;
    ev.reverses = c->removed == SW_NONE ? 0 : sw_version_key(e, c->removed);
    return ev;
}

static void apply_change(struct sw_engine *e, const struct sw_record_change *c, struct arrival *a)
{
    struct sw_old_report old;

    a->event = event_of(e, c);
    old = sw_old_report_of(e, &a->event);
    a->help = sw_help_before_event(e, &a->event);
    sw_record_change_apply(e, c);
    sw_arrival_follow(e, a);
    sw_audit_report(e, a->env, &a->event, &old);
    if (a->event.has_data || a->env->data != nullptr)
        sw_reversal_report(e, c->holder, &a->event);
    if (c->removed == SW_NONE && a->event.has_data && !a->has_returned &&
        sw_version_at(e, c->added)->next == c->added)
        sw_question_ask_if_same_stay(e, c->added, &a->event);
}

/* Lets the statements that bear on a version take effect. `env` is the input that occasions it. */
static void settle(struct sw_engine *e, const struct sw_envelope *env, uint32_t version,
                   bool has_returned)
{
    const struct sw_record_changes all = sw_settle(e, version);
    struct arrival *each = SW_ARENA_ARRAY(&e->arena, struct arrival, all.n + 1);

    if (all.n > 0)
        sw_before_change(e, SW_NONE);
    for (size_t from = 0, to = 0; from < all.n; from = to) {
        for (; to < all.n && all.at[to].holder == all.at[from].holder; to++) {
            each[to] = (struct arrival){.env = env, .has_returned = has_returned};
            apply_change(e, &all.at[to], &each[to]);
        }
        sw_arrivals_evaluate(e, each + from, to - from);
    }
}

void sw_batch_settle(struct sw_engine *e, const struct sw_envelope *env, enum sw_batch_kind which)
{
    const struct sw_envelope none = {};
    uint32_t from = 0, version;

    for (int n = 0; (env == nullptr || n < SETTLED_PER_INPUT) &&
                    (version = sw_deferred_next(e, which, &from)) != SW_NONE;
         n++)
        settle(e, env == nullptr ? &none : env, version, false);
}

/* Lets a stored statement take effect: now, or at the end of its batch. */
static void follow_statement(struct sw_engine *e, const struct sw_envelope *env, uint32_t version,
                             bool has_returned)
{
    /* A backtest may take the rows of a file in another order, and without their end. */
    if (sw_json_is_true(env->whole, SW_ROW_LINKED) && e->ctx.backtest == nullptr)
        sw_version_defer(e, version);
    else
        settle(e, env, version, has_returned);
}

/* ---- storing ------------------------------------------------------------------------------ */

/* Stores new contents in their family's history or the pending list. Returns false, with a verdict,
 * if they are refused or were dropped. */
static bool store_contents(struct sw_engine *e, struct sw_str body, struct arrival *a, bool counts)
{
    const uint32_t unregistered = e->registry.unregistered;
    const struct sw_event *ev = &a->event;
    struct sw_history *history;

    if (ev->missing.n > 0) {
        a->verdict = sw_pending_add(e, body, a->env, ev);
        return a->verdict == SW_VERDICT_ACCEPTED;
    }
    if (!ev->has_data)
        return true;
    history = sw_history_of(e, sw_event_subject(ev));
    /* A retracted record has left its marker in a household that its person had left. */
    if (sw_history_has(history, ev->key) && sw_history_moved_with(history, ev->key) != SW_NONE)
        sw_history_forget(history, ev->key);
    if (!sw_arrival_store(e, a))
        return false;
    /* A reversal that 4.1 has left waiting is no statement, and must not decide. */
    sw_history_set_reversed(history, ev->key, !counts);
    if (e->registry.unregistered > unregistered)
        sw_pending_retry_member(e, e->registry.person_id.count - 1);
    return true;
}

/* Counts a statement among the rows of its file and its feed. */
static void keep_office_records(struct sw_engine *e, const struct arrival *a, bool is_news)
{
    const struct sw_event *ev = &a->event;

    if (!is_news) {
        sw_feed_heard(e, sw_feed_of_event(e->rules->schema, ev->stream, a->env->source));
        (void)sw_import_open(e, sw_import_id_of(a->env), a->env->type);
        return;
    }
    sw_import_count(e, a->env);
    sw_feed_credit(e, a->env, ev);
    /* A refund or a void may hide a bill that has yet to come. */
    if (!ev->has_data)
        sw_reversal_report(e, ev->missing.n > 0 ? SW_NONE : sw_event_subject(ev),
                           &(struct sw_event){.stream = ev->stream, .reverses = ev->key});
    if (ev->missing.n > 0)
        return;
    sw_import_record(e, a->env, ev);
    if (ev->has_data)
        sw_emergency_follow_event(e, a->env, ev);
}

/* Applies a new record that bears on nothing else, as any other event is applied. */
static enum sw_verdict append(struct sw_engine *e, struct sw_str body, struct arrival *a,
                              struct sw_row_draft *d)
{
    const struct sw_old_report old = sw_old_report_of(e, &a->event);
    uint32_t version;

    a->help = sw_help_before_event(e, &a->event);
    if (!store_contents(e, body, a, true))
        return a->verdict;
    d->version.counts = d->version.is_chosen = true;
    version = sw_version_put(e, d, a->event.key);
    sw_statement_add(e, version, d);
    keep_office_records(e, a, true);
    sw_arrival_follow(e, a);
    sw_audit_report(e, a->env, &a->event, &old);
    sw_question_ask_if_same_stay(e, version, &a->event);
    sw_arrivals_evaluate(e, a, 1);
    return SW_VERDICT_ACCEPTED;
}

static void apply_void_of_key(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_row_draft d = sw_draft_read(e, env, nullptr, e->now);
    const uint32_t version =
        d.equal != SW_NONE ? d.equal : sw_version_put(e, &d, sw_draft_record(e, &d, 0));

    (void)sw_import_open(e, sw_import_id_of(env), env->type);
    sw_statement_add(e, version, &d);
    follow_statement(e, env, version, false);
}

enum sw_verdict sw_row_changed_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t feed;

    if (sw_str_is(sw_json_text(env->whole, SW_ROW_STATES), SW_STATES_BATCH_END)) {
        sw_batch_settle(e, env,
                        sw_json_get(env->whole, SW_ROW_BATCH) != nullptr ? SW_MESSAGE_BATCH
                                                                         : SW_TABLE_BATCH);
        return SW_VERDICT_ACCEPTED;
    }
    if (sw_is_statement(env)) {
        apply_void_of_key(e, env);
    } else if (sw_list_change_note(e, env) || e->ctx.replaying) {
        sw_old_note_apply(e, env);
    } else {
        return SW_VERDICT_DUPLICATE;
    }
    feed = sw_feed_find(e->rules->schema, env, e->ctx.err);
    if (feed != SW_NONE)
        sw_feed_heard(e, feed);
    return SW_VERDICT_ACCEPTED;
}

enum sw_verdict sw_statement_apply(struct sw_engine *e, struct sw_str body,
                                   const struct sw_envelope *env)
{
    struct arrival a = {.env = env};
    struct sw_event *ev = &a.event;
    struct sw_row_draft d;
    uint32_t version;
    bool is_plain, was_chosen;

    if (sw_answer_in(env) != SW_NO_ANSWER) {
        if ((version = sw_answer_apply(e, env)) != SW_NONE)
            settle(e, env, version, false);
        return SW_VERDICT_ACCEPTED;
    }
    if (!sw_arrival_read(e, &a))
        return a.verdict;
    d = sw_draft_read(e, env, ev, e->now);
    is_plain = sw_draft_is_plain(e, &d);
    was_chosen = d.equal != SW_NONE && sw_version_at(e, d.equal)->is_chosen;
    ev->key = sw_draft_record(e, &d, ev->has_data ? ev->key : 0);
    ev->reverses = 0;
    if (is_plain && d.equal == SW_NONE && ev->missing.n == 0 &&
        !sw_json_is_true(env->whole, SW_ROW_LINKED))
        return append(e, body, &a, &d);
    if (d.equal == SW_NONE && !store_contents(e, body, &a, false))
        return a.verdict;
    if (d.equal != SW_NONE && !sw_is_stranger(sw_version_at(e, d.equal)->owner))
        e->ctx.why = SW_ACCEPTED;
    version = d.equal != SW_NONE ? d.equal : sw_version_put(e, &d, ev->key);
    sw_statement_add(e, version, &d);
    /* A reload brings back even the rows whose delete has changed nothing, and one at a time. */
    if (d.version.is_void && ev->missing.n == 0 && !ev->is_area)
        (void)sw_evaluation_waits_for_reload(e, env, ev->subject, false);
    if (d.equal == SW_NONE || !is_plain)
        follow_statement(e, env, version, d.equal != SW_NONE);
    keep_office_records(
        e, &a, d.equal == SW_NONE || (!was_chosen && sw_version_at(e, version)->is_chosen));
    return SW_VERDICT_ACCEPTED;
}

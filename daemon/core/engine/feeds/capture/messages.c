/* messages.c - orders a department's own messages about one record, and plans a cancellation that
 * has only the record's key.
 *
 * Such a message has no place in a log, but may have its sender's sequence number. A lower number
 * may be late, or the counter may have begun again. It has if the number is far lower, or if the
 * entrance has seen it start over. Otherwise one that follows within the hour is late, and anything
 * else is a doubt.
 *
 * A message that changes nothing is logged as a note if it makes the stored version newer, so that
 * a late message cannot undo it. returns.c has the notes about those that may change something. */
#include "base/text/i18n.h"
#include "core/engine/feeds/row_plan_internal.h"
#include "core/model/events/cloudevent.h"

#define LATE_WITHIN (3600 * SW_SECOND)

struct sw_row_arrival sw_row_arrival_of(const struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_row_arrival s = {.arrived = e->now};

    s.number = (uint32_t)sw_json_int(env->whole, SW_ROW_SEQUENCE);
    if (s.number != 0)
        s.counter = (uint16_t)sw_json_int(env->whole, SW_ROW_COUNTER);
    (void)sw_rfc3339_parse(sw_json_text(env->whole, SW_ROW_ARRIVED), &s.arrived);
    return s;
}

bool sw_row_is_message(const struct row *r)
{
    return r->table == NULL &&
           sw_str_starts(sw_json_text(r->env.whole, SW_AUTHOR), SW_STR("feed/"));
}

/* Checks whether the row has come before with the same number, and has been superseded. */
static bool is_repeat(const struct row *r)
{
    for (uint32_t i = r->newest; i != SW_NONE; i = sw_version_before(r->e, i)) {
        const struct sw_row_version *v = sw_version_at(r->e, i);

        if (v->sent.number == r->place.sent.number || v->first_number == r->place.sent.number)
            return sw_row_was_superseded(r);
    }
    return false;
}

/* Checks whether the row's counter has begun again since it gave the higher number `stored`. One
 * of the first numbers shows that only if it is not close, since it may also be a late repeat. */
static bool has_restarted(const struct row *r, uint32_t stored)
{
    const int64_t counted = sw_json_int(r->env.whole, SW_ROW_COUNTED);
    const uint32_t own = r->place.sent.number;

    return sw_sequence_is_far_below(own, stored) ||
           (counted > 0 && counted < stored &&
            (own > SW_RESTART_MAX || stored - own > SW_RESTART_MAX));
}

enum sw_row_order sw_message_order(const struct row *r, uint32_t index)
{
    const struct sw_row_arrival *own = &r->place.sent, *stored = &sw_version_at(r->e, index)->sent;
    bool is_restart;

    if (sw_json_get(r->env.whole, SW_ROW_ARRIVED) != NULL && own->arrived < stored->arrived)
        return SW_ORDER_OLDER;
    if (own->number == 0 || stored->number == 0 || own->counter != stored->counter ||
        own->number == stored->number)
        return sw_row_was_superseded(r) ? SW_ORDER_RETURNING : SW_ORDER_NEWER;
    if (is_repeat(r))
        return SW_ORDER_OLDER;
    if (own->number > stored->number)
        return SW_ORDER_NEWER;
    is_restart = has_restarted(r, stored->number);
    if (!is_restart && r->now - stored->arrived < LATE_WITHIN)
        return SW_ORDER_OLDER;
    if (sw_row_was_superseded(r))
        return SW_ORDER_RETURNING;
    return is_restart ? SW_ORDER_NEWER : SW_ORDER_DOUBTFUL;
}

/* ---- messages that change nothing --------------------------------------------------------- */

static bool is_stated_later(const struct sw_row_version *message, const struct sw_row_version *v)
{
    return message->is_dated && message->stated > v->stated;
}

static bool is_later(const struct sw_row_version *message, const struct sw_row_version *v)
{
    return is_stated_later(message, v) || message->sent.number > v->sent.number;
}

/* Plans a note on the row's current version. `earlier` is the key for SW_ROW_RETURNS_TO, or 0. */
static void plan_note(struct row *r, uint64_t earlier)
{
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    sw_capture_begin_note(r, r->key, &w);
    sw_jw_member(&w, SW_ROW_CURRENT, sw_row_id_of(r, r->current.key));
    if (earlier != 0) {
        sw_jw_member(&w, SW_ROW_RETURNS_TO, sw_row_id_of(r, earlier));
        sw_jw_flag(&w, SW_ROW_VOID, !r->ev.has_data);
        sw_jw_flag(&w, SW_ROW_GROSS, r->gross_key != 0);
    }
    sw_cloudevent_end(&w);
    r->plan.note = sw_buf_move(&text, r->arena);
}

void sw_message_plan_repeat(struct row *r)
{
    const struct sw_row_version *v;

    if (r->current.state == SW_RECORD_ABSENT || !sw_row_is_message(r))
        return;
    v = sw_version_at(r->e, r->current.index);
    if (v->sent.is_questioned ||
        (is_later(&r->place, v) && sw_row_order(r, r->current.index) != SW_ORDER_OLDER))
        plan_note(r, 0);
}

bool sw_message_plan_return(struct row *r)
{
    const struct sw_found_version earlier =
        sw_version_find(r->e, sw_row_superseded_version(r), r->place.holder);

    if (r->current.history == NULL || (r->ev.has_data && earlier.history == NULL))
        return false;
    plan_note(r, earlier.key);
    return true;
}

bool sw_message_note(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t i = sw_version_index(e, sw_row_key_in(e, env, SW_ROW_CURRENT));
    struct sw_row_version message = sw_version_of_sender(e, env);
    struct sw_row_version *v = i == SW_NONE ? NULL : sw_version_at(e, i);
    bool was_questioned;

    if (v == NULL)
        return false;
    was_questioned = v->sent.is_questioned;
    v->sent.is_questioned = sw_json_get(env->whole, SW_ROW_RETURNS_TO) != NULL;
    if (v->sent.is_questioned)
        return sw_return_ask(e, env, i) || !was_questioned;
    if (message.stated > e->now / SW_SECOND) /* a future date must not keep out later messages */
        message.stated = (uint32_t)(e->now / SW_SECOND);
    if (!is_later(&message, v))
        return was_questioned;
    v->sent = message.sent;
    if (is_stated_later(&message, v)) {
        v->stated = message.stated;
        v->is_dated = true;
    }
    return true;
}

/* ---- cancellations ------------------------------------------------------------------------ */

bool sw_message_is_cancelled_ahead(const struct row *r)
{
    struct row against;

    if (r->current.state != SW_RECORD_ABSENT || r->newest == SW_NONE ||
        !sw_version_at(r->e, r->newest)->is_voided || !sw_row_is_message(r))
        return false;
    against = *r;
    against.current.index = r->newest;
    return sw_row_is_outdated(&against);
}

void sw_message_plan_cancellation(struct row *r)
{
    const uint64_t number = sw_row_key_in(r->e, &r->env, SW_ROW_KEY);

    r->origin = ROW_OF_FILE;
    r->place = sw_version_of_sender(r->e, &r->env);
    if (sw_row_find_by_number(r, number) > 1)
        r->plan.conflict = _(
            "several people have a record with this key; the cancellation has to say whose it is");
    else if (r->current.state == SW_RECORD_LIVE)
        sw_row_plan_void(r);
    else if (r->current.state == SW_RECORD_ABSENT)
        r->plan.event[r->plan.n++] = r->text; /* it waits for its record */
    else
        sw_message_plan_repeat(r);
}

/* messages.c - orders a department's own messages about one record, and plans a cancellation that
 * has only the record's key.
 *
 * Such a message has no place in a log, but may have its sender's sequence number. A lower number
 * may be late, or the counter may have begun again. A number that is far lower means the second,
 * and one that follows within the hour the first. Anything else is a doubt.
 *
 * Without a number, a message that goes back to earlier contents looks just like one that is sent
 * again. It is refused and listed, and counts when a person retries it. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "core/engine/feeds/row_plan_internal.h"

enum { RESTART_DISTANCE = 100 };
#define LATE_WITHIN (3600 * SW_SECOND)

struct sw_row_arrival sw_row_arrival_of(const struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_row_arrival s = {.arrived = e->now};

    s.number = (uint32_t)sw_json_int(env->whole, SW_ROW_SEQUENCE);
    if (s.number != 0)
        s.counter = (uint32_t)sw_json_int(env->whole, SW_ROW_COUNTER);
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

enum sw_message_order sw_message_order(const struct row *r, uint32_t index)
{
    const struct sw_row_arrival *own = &r->place.sent, *stored = &sw_version_at(r->e, index)->sent;
    const bool is_retried = sw_json_get(r->env.whole, SW_ROW_ARRIVED) != NULL;

    if (is_retried && own->arrived < stored->arrived)
        return SW_MESSAGE_OLDER;
    if (own->number == 0 || stored->number == 0 || own->counter != stored->counter ||
        own->number == stored->number)
        return !is_retried && sw_row_was_superseded(r) ? SW_MESSAGE_RETURNING : SW_MESSAGE_NEWER;
    if (own->number > stored->number)
        return is_repeat(r) ? SW_MESSAGE_OLDER : SW_MESSAGE_NEWER;
    if (sw_row_was_superseded(r))
        return SW_MESSAGE_OLDER;
    if (own->number <= stored->number / 2 && stored->number - own->number > RESTART_DISTANCE)
        return SW_MESSAGE_NEWER;
    return r->now - stored->arrived < LATE_WITHIN ? SW_MESSAGE_OLDER : SW_MESSAGE_DOUBTFUL;
}

void sw_message_refuse_return(struct row *r)
{
    char day[SW_DATE_SIZE], yuan[SW_FEN_SIZE];
    struct sw_str which = SW_STR("");
    int64_t fen;

    if (r->ev.has_data && sw_event_amount(&r->ev, &fen))
        which = sw_arena_printf(r->arena, _(" (%s, %s yuan)"), sw_date_format(r->ev.day, day),
                                sw_fen_format(fen, yuan));
    r->plan.is_superseded = true;
    r->plan.conflict =
        sw_arena_printf(r->arena,
                        _("this message%.*s has come before, and a later one has changed its "
                          "record; it counts only if the county retries it by its number. With "
                          "stated: or sequence: in the layout, the newer message wins"),
                        SW_STR_ARG(which))
            .p;
}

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
}

/* strangers.c - decides about rows whose person is not registered, or not beyond doubt. */
#include "core/engine/feeds/admit/admit.h"

static bool is_name_in_household(const struct sw_registry *reg, uint32_t household,
                                 struct sw_str name)
{
    for (uint32_t p = reg->household[household].first_person; p != SW_NONE;
         p = reg->person[p].next_in_household) {
        if (sw_person_is_called(reg, p, name))
            return true;
    }
    return false;
}

/* Checks whether any member of any household has the row's name. A table collects the names once.
 */
static bool is_registered_name(const struct row *r)
{
    const struct sw_registry *reg = &r->e->registry;
    const uint32_t name = sw_intern_find(&reg->texts, r->env.who.name);
    struct sw_intern own = {};
    struct sw_intern *names = r->table != nullptr ? &r->table->names : &own;
    const bool collects = name != SW_NONE && names->count == 0;
    bool is_found;

    for (uint32_t p = 0; collects && p < reg->person_id.count; p++) {
        if (sw_person_is_member(&reg->person[p]))
            sw_intern_add(names, BYTES_OF(reg->person[p].shown));
    }
    is_found = name != SW_NONE && sw_intern_find(names, BYTES_OF(name)) != SW_NONE;
    sw_intern_free(&own);
    return is_found;
}

bool sw_row_check_name(struct row *r)
{
    const struct sw_registry *reg = &r->e->registry;
    const uint32_t person = r->ev.doubt == SW_DOUBT_DIFFERS ? r->ev.differs_from : r->ev.person;
    const struct sw_history *history;
    bool is_anothers;

    if (r->env.who.name.n == 0 || person == SW_NONE ||
        !sw_str_starts(r->env.subject, SW_STR(SW_IDNO_SUBJECT "/")) ||
        sw_name_fits(reg, person, &r->env.who) != SW_FIT_NOT)
        return false;
    history = sw_history_of(r->e, reg->person[person].household);
    if (sw_history_says(history, r->ev.key, &r->ev)) /* it has been counted already */
        return false;
    /* A list may name the head of the household beside a member's number. */
    is_anothers = !is_name_in_household(reg, reg->person[person].household, r->env.who.name) &&
                  is_registered_name(r);
    sw_row_set(r, SW_BY_NUMBER, is_anothers ? SW_STR("") : SW_STR("true"));
    return is_anothers && r->ev.doubt == SW_DOUBT_DIFFERS;
}

bool sw_row_is_slight_and_unregistered(const struct row *r)
{
    const struct sw_stream *st = r->ev.stream;
    struct sw_position position;
    const bool is_change = sw_position_read(&r->env, &position);
    int64_t fen;

    if (!is_change && !sw_is_read(&r->env))
        return false;
    if (r->is_erased(r->e, &r->env))
        return true;
    if (is_change || r->ev.missing.n == 0 || r->ev.doubt > SW_DOUBT_UNKNOWN ||
        sw_json_is_true(r->env.whole, SW_ROW_LARGE))
        return false;
    if (st->large != 0)
        return !sw_event_amount(&r->ev, &fen) || fen / 100 < st->large;
    return !sw_stream_can_raise_red(r->e, st->id);
}

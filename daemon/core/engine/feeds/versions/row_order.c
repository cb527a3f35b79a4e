/* row_order.c - decides whether a row is older than a stored version of it.
 *
 * A file's row is older if its table has an earlier date, or if it equals a superseded version and
 * its table is not dated later. Where a date is missing, content that was never seen counts as
 * newer. An unchanged row of a table is not logged, so it renews no date. For a department's own
 * message, capture/messages.c decides what its date leaves open. */
#include "core/engine/feeds/row_plan_internal.h"

bool sw_row_equals_version(const struct row *r, uint32_t index)
{
    struct row other = *r;

    other.current = sw_version_find(r->e, index, r->place.holder);
    return sw_row_is_unchanged(&other);
}

uint64_t sw_row_equal_key(const struct row *r)
{
    for (uint32_t i = r->newest; i != SW_NONE; i = sw_version_before(r->e, i)) {
        if (sw_row_equals_version(r, i))
            return sw_version_key(r->e, i);
    }
    return 0;
}

/* Checks whether a version was ended in the way in which this row, which has no data, ends one. */
static bool has_ended_alike(const struct row *r, const struct sw_row_version *v)
{
    return r->ev.reverses != 0 && !sw_json_is_true(r->env.whole, SW_ROW_VOID) ? v->refunded_by != 0
                                                                              : v->is_voided;
}

uint32_t sw_row_superseded_version(const struct row *r)
{
    if (r->gross_key != 0)
        return sw_version_index(r->e, r->gross_key);
    for (uint32_t i = r->newest; i != SW_NONE; i = sw_version_before(r->e, i)) {
        const enum sw_record_state state = sw_version_find(r->e, i, r->place.holder).state;

        if (state != SW_RECORD_ABSENT && state != SW_RECORD_LIVE &&
            (r->ev.has_data ? sw_row_equals_version(r, i)
                            : has_ended_alike(r, sw_version_at(r->e, i))))
            return i;
    }
    return SW_NONE;
}

bool sw_row_was_superseded(const struct row *r)
{
    return sw_row_superseded_version(r) != SW_NONE;
}

enum sw_row_order sw_row_order(const struct row *r, uint32_t index)
{
    const struct sw_row_version *v = sw_version_at(r->e, index);
    const sw_time stated = r->place.stated * SW_SECOND;
    const sw_day day = sw_local_day(r->e, v->stated * SW_SECOND);

    if (r->origin != ROW_OF_FILE || (r->place.is_dated && r->place.stated > v->stated))
        return SW_ORDER_NEWER;
    if (r->place.is_dated && v->is_dated && r->place.stated < v->stated &&
        stated != sw_zone_midnight(r->e->rules->schema->zone, day))
        return SW_ORDER_OLDER;
    if (sw_row_is_message(r))
        return sw_message_order(r, index);
    return sw_row_was_superseded(r) ? SW_ORDER_OLDER : SW_ORDER_NEWER;
}

bool sw_row_is_outdated(const struct row *r)
{
    const enum sw_row_order order = sw_row_order(r, r->current.index);

    return order == SW_ORDER_OLDER || order == SW_ORDER_RETURNING;
}

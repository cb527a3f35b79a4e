/* phones.c - detects phone numbers that messages do not reach.
 *
 * Delivery reports are counted for each cadre's number. After `bad_number_after` (people.yaml)
 * consecutive failures the number is bad. Notices for its owner then also go to the next person or
 * chat group (recipients.c), and the county is reminded (review/unreached.c).
 *
 * Messages are still sent to a bad number, because only a delivery, a reply or a new number in the
 * register can clear it. A gateway that refuses everything for an hour therefore cuts no cadre
 * off. */
#include "base/text/utf8.h"
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/tracking_internal.h"
#include <shouwang/base/mem.h>

/* ---- the record of a number --------------------------------------------------------------- */

static uint32_t position_of(const struct sw_engine *e, uint32_t phone)
{
    return (uint32_t)SW_FIRST(struct sw_phone, phone, e->notify->phones.at, e->notify->phones.n,
                              phone);
}

const struct sw_phone *sw_phone_find(const struct sw_engine *e, uint32_t phone)
{
    uint32_t i = position_of(e, phone);

    return i < e->notify->phones.n && e->notify->phones.at[i].phone == phone
               ? &e->notify->phones.at[i]
               : NULL;
}

struct sw_phone *sw_phone_of(struct sw_engine *e, uint32_t phone)
{
    uint32_t i = position_of(e, phone);
    struct sw_phone *at = e->notify->phones.at;

    if (i < e->notify->phones.n && at[i].phone == phone)
        return &at[i];
    SW_ADD(e->notify->phones);
    at = e->notify->phones.at + i;
    memmove(at + 1, at, (e->notify->phones.n - 1 - i) * sizeof(*at));
    *at = (struct sw_phone){.phone = phone};
    return at;
}

bool sw_number_is_bad(const struct sw_engine *e, const struct sw_phone *p)
{
    return p != NULL && p->failures >= (uint32_t)e->rules->routing.bad_number_after;
}

uint32_t sw_number_cadre(const struct sw_engine *e, uint32_t phone)
{
    return phone < e->registry.phones ? e->registry.cadre_of_phone[phone] : SW_NONE;
}

uint32_t sw_phone_failures(const struct sw_engine *e, uint32_t cadre)
{
    const struct sw_phone *p = sw_phone_find(e, e->registry.cadre[cadre].phone);

    return p == NULL ? 0 : p->failures;
}

bool sw_phone_is_bad(const struct sw_engine *e, uint32_t cadre)
{
    return sw_number_is_bad(e, sw_phone_find(e, e->registry.cadre[cadre].phone));
}

/* ---- deliveries, failures and replies ----------------------------------------------------- */

/* Notes that the phone works. If it was bad, the texts that it has lost are owed again. */
static void clear_failures(struct sw_engine *e, struct sw_phone *p)
{
    if (sw_number_is_bad(e, p))
        sw_owed_follow_recovery(e, p->phone);
    *p = (struct sw_phone){.phone = p->phone, .delivered = p->delivered, .answered = p->answered};
}

void sw_phone_on_status(struct sw_engine *e, uint32_t phone, enum sw_delivery_status status,
                        struct sw_str detail)
{
    struct sw_phone *p;
    bool arrived = status == SW_DELIVERY_DELIVERED || status == SW_DELIVERY_READ;
    bool failed = status == SW_DELIVERY_FAILED || status == SW_DELIVERY_REJECTED ||
                  status == SW_DELIVERY_EXPIRED;

    if (!(arrived || failed) || sw_number_cadre(e, phone) == SW_NONE)
        return;
    p = sw_phone_of(e, phone);
    sw_mark_dirty(e, TABLE_PHONE, phone);
    if (arrived) {
        p->delivered = e->now;
        clear_failures(e, p);
        return;
    }
    /* Expiry in the outbox counts against a phone only if it has never been reached. */
    if (status == SW_DELIVERY_EXPIRED && (p->delivered != 0 || p->answered != 0))
        return;
    if (p->failures++ == 0)
        p->since = e->now;
    detail = sw_utf8_prefix(detail, FAILURE_DETAIL_MAX / 4);
    memset(p->detail, 0, sizeof(p->detail));
    memcpy(p->detail, detail.p, detail.n);
    if (p->failures == (uint32_t)e->rules->routing.bad_number_after)
        sw_handover_at(e, e->now);
}

void sw_phone_answered(struct sw_engine *e, uint32_t phone)
{
    struct sw_phone *p = sw_phone_of(e, phone);

    p->answered = e->now;
    sw_mark_dirty(e, TABLE_PHONE, phone);
    clear_failures(e, p);
}

void sw_phones_prune(struct sw_engine *e)
{
    struct sw_phone *at = e->notify->phones.at;
    uint32_t n = 0;

    for (uint32_t i = 0; i < e->notify->phones.n; i++) {
        if (sw_number_cadre(e, at[i].phone) != SW_NONE)
            at[n++] = at[i];
        else
            sw_mark_dirty(e, TABLE_PHONE, at[i].phone);
    }
    e->notify->phones.n = n;
}

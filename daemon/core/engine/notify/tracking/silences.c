/* silences.c - notices a gateway that still accepts texts, but has stopped reporting on them.
 *
 * A gateway is watched from its first delivery report, because a county's network may never let one
 * in. A few texts without a report mean little, since a phone may be switched off for days. */
#include "core/engine/notify/tracking_internal.h"
#include <shouwang/base/mem.h>

enum { UNREPORTED_MAX = 10 };
/* How long the reports may take after that many texts. */
#define PATIENCE (3 * 3600 * SW_SECOND)

static struct sw_silence *silence_of(const struct sw_engine *e, struct sw_str gateway)
{
    for (uint32_t i = 0; i < e->notify->silences.n; i++) {
        if (sw_str_eq(sw_registry_text(&e->registry, e->notify->silences.at[i].gateway), gateway))
            return &e->notify->silences.at[i];
    }
    return NULL;
}

sw_time sw_engine_silent_since(const struct sw_engine *e, struct sw_str gateway, sw_time now)
{
    const struct sw_silence *s = silence_of(e, gateway);

    return s != NULL && s->unreported == UNREPORTED_MAX && now - s->since >= PATIENCE ? s->since
                                                                                      : 0;
}

static bool comes_from_carrier(enum sw_delivery_status status)
{
    return status == SW_DELIVERY_BUFFERED || status == SW_DELIVERY_FAILED ||
           status == SW_DELIVERY_LIMITED || status == SW_DELIVERY_DELIVERED ||
           status == SW_DELIVERY_READ;
}

void sw_silence_on_status(struct sw_engine *e, int64_t id, enum sw_delivery_status status)
{
    const struct sw_unconfirmed *u = sw_unconfirmed_find(e, id);
    struct sw_silence *s;
    struct sw_str gateway;

    if (u == NULL)
        return;
    gateway = sw_intern_text(&e->notify->names, u->gateway);
    s = silence_of(e, gateway);
    if (comes_from_carrier(status)) {
        s = s != NULL ? s : SW_ADD(e->notify->silences);
        *s = (struct sw_silence){.gateway = sw_intern_add(&e->registry.texts, gateway)};
    } else if (s != NULL && status == SW_DELIVERY_ACCEPTED && s->unreported < UNREPORTED_MAX) {
        s->unreported++;
        s->since = e->now;
    } else {
        return;
    }
    sw_mark_dirty(e, TABLE_SILENCE, (uint64_t)(s - e->notify->silences.at));
}

#define SILENCE(name, m, is_) COLUMN(name, struct sw_silence, m, is_)
static const struct sw_member columns[] = {
    SILENCE("gateway", gateway, IS_TEXT | IN_CLEAR),
    SILENCE("unreported", unreported, IS_INT),
    SILENCE("since", since, IS_TIME),
};

static void persist_row(struct sw_engine *e, uint64_t i)
{
    sw_put_row(e, &sw_silence_table, &e->notify->silences.at[i], 0, false);
}

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    (void)which;
    *SW_ADD(e->notify->silences) = *(const struct sw_silence *)object;
    return true;
}

const struct sw_persisted_table sw_silence_table = {
    TABLE("gateway_silence", TABLE_SILENCE, columns, 1, sizeof(struct sw_silence)), persist_row,
    load_row};

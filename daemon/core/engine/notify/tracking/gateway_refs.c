/* gateway_refs.c - maps gateways' own message ids to ours. Most gateways give only their own id in
 * a delivery report. */
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/tracking_internal.h"
#include <shouwang/base/mem.h>

/* A gateway's id is kept for REF_DAYS, because carriers retry for 72 hours and people read later
 * still. An id that is not linked to a message after EARLY_DAYS belongs to another sender on the
 * same account. */
enum { REF_DAYS = 7, EARLY_DAYS = 1 };

struct sw_ref *sw_ref_find(const struct sw_engine *e, struct sw_str name)
{
    uint32_t i = sw_intern_find(&e->notify->ref_names, name);

    return i == SW_NONE ? NULL : &e->notify->refs.at[i];
}

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_ref ref = *(const struct sw_ref *)object;

    (void)which;
    sw_intern_add(&e->notify->ref_names, sw_str(ref.name));
    *SW_ADD(e->notify->refs) = ref;
    e->notify->early_refs += ref.message == 0;
    return true;
}

struct sw_ref *sw_ref_of(struct sw_engine *e, struct sw_str name)
{
    uint32_t i = sw_intern_find(&e->notify->ref_names, name);

    if (i == SW_NONE) {
        struct sw_ref ref = {.day = e->today};

        SW_ASSERT(name.n < sizeof(ref.name));
        memcpy(ref.name, name.p, name.n);
        i = e->notify->refs.n;
        load_row(e, &ref, 0);
    }
    sw_mark_dirty(e, TABLE_REF, i);
    return &e->notify->refs.at[i];
}

void sw_refs_pass_day(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    uint32_t n = m->refs.n;

    sw_intern_free(&m->ref_names);
    m->ref_names = (struct sw_intern){.count = 0};
    m->refs.n = m->early_refs = 0;
    for (uint32_t i = 0; i < n; i++) {
        struct sw_ref *ref = &m->refs.at[i];

        if (ref->day < e->today - (ref->message == 0 ? EARLY_DAYS : REF_DAYS))
            sw_put_row(e, &sw_ref_table, ref, 0, true);
        else
            load_row(e, ref, 0);
    }
}

#define REF(name, m, is_) COLUMN(name, struct sw_ref, m, is_)
static const struct sw_member columns[] = {
    REF("name", name, IS_CHARS | IN_CLEAR),
    REF("message", message, IS_ORDER),
    REF("day", day, IS_DAY),
    REF("segments", segments, IS_INT),
    WORDS("status", struct sw_ref, status, sw_delivery_status_names),
    REF("detail", detail, IS_CHARS),
};

static void persist_row(struct sw_engine *e, uint64_t i)
{
    sw_put_row(e, &sw_ref_table, &e->notify->refs.at[i], 0, false);
}

const struct sw_persisted_table sw_ref_table = {
    TABLE("message_ref", TABLE_REF, columns, 1, sizeof(struct sw_ref)), persist_row, load_row};

/* pauses.c - records which gateways an operator has paused. Only delivery/ acts on a pause:
 * messages are created as usual, wait in the outbox, and move to the next channel when their time
 * limit has passed. */
#include "base/text/i18n.h"
#include "core/engine/notify/notify_internal.h"
#include <shouwang/base/mem.h>

static struct sw_pause *pause_of(const struct sw_engine *e, struct sw_str gateway)
{
    for (uint32_t i = 0; i < e->notify->pauses.n; i++) {
        if (sw_str_eq(sw_registry_text(&e->registry, e->notify->pauses.at[i].gateway), gateway))
            return &e->notify->pauses.at[i];
    }
    return NULL;
}

sw_time sw_engine_paused(const struct sw_engine *e, struct sw_str gateway)
{
    const struct sw_pause *p = pause_of(e, gateway);

    return p == NULL ? 0 : p->since;
}

enum sw_verdict sw_pause_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str gateway = env->subject;
    struct sw_pause *p;

    if (!sw_str_drop_front(&gateway, "gateway/") || gateway.n == 0)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT, _("there is no %.*s"),
                         SW_STR_ARG(env->subject));
    p = pause_of(e, gateway);
    if (sw_str_is(env->type, "gateway.resume")) {
        if (p == NULL)
            return sw_refuse(e, SW_REFUSED_CONFLICT, _("the gateway is not paused"));
        sw_put_row(e, &sw_pause_table, p, 0, true);
        *p = e->notify->pauses.at[--e->notify->pauses.n];
        return SW_VERDICT_ACCEPTED;
    }
    if (p != NULL)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("the gateway is paused already"));
    p = SW_ADD(e->notify->pauses);
    *p = (struct sw_pause){.since = e->now, .gateway = sw_intern_add(&e->registry.texts, gateway)};
    sw_put_row(e, &sw_pause_table, p, 0, false);
    return SW_VERDICT_ACCEPTED;
}

#define PAUSE(name, m, is_) COLUMN(name, struct sw_pause, m, is_)
static const struct sw_member columns[] = {
    PAUSE("gateway", gateway, IS_TEXT | IN_CLEAR),
    PAUSE("since", since, IS_TIME),
};

static void persist_row(struct sw_engine *e, uint64_t i)
{
    sw_put_row(e, &sw_pause_table, &e->notify->pauses.at[i], 0, false);
}

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    (void)which;
    *SW_ADD(e->notify->pauses) = *(const struct sw_pause *)object;
    return true;
}

const struct sw_persisted_table sw_pause_table = {
    TABLE("gateway_pause", TABLE_PAUSE, columns, 1, sizeof(struct sw_pause)), persist_row,
    load_row};

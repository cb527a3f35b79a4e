/* held_alerts.c - alerts that a storm or a restore holds back. */
#include "core/engine/notify/storms/storms.h"
#include "core/engine/review/review_internal.h"

static void each_storm(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    for (uint32_t i = 0; i < sw_n_storms(e); i++) {
        const struct sw_storm *s = sw_storm_get(e, i);
        struct sw_review_item entry = sw_queue_entry(e, "storm");

        entry.key = i;
        if (s->state == STORM_HELD)
            sw_queue_count(&entry, s->left, s->at);
        sw_queue_visit(&entry, 1, visit, ctx);
    }
}

static struct sw_str describe_storm(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_storm *s = sw_storm_get(e, (uint32_t)item->key);
    const struct sw_str label = sw_storm_label(e, s);

    if (sw_storm_is_go_live(e, s))
        return sw_arena_printf(&e->arena, "%.*s还有%u户在排队，每天早上发一批", SW_STR_ARG(label),
                               item->count);
    return sw_arena_printf(&e->arena, "%u号激增（%.*s）还有%u户扣着未发", (uint32_t)item->key + 1,
                           SW_STR_ARG(label), item->count);
}

const struct sw_review_kind sw_storm_review = {
    .name = "storm",
    .label = "预警排队待发",
    .permission = SW_PERMISSION_RESOLVE,
    .is_urgent = true,
    .describe = describe_storm,
    .each = each_storm,
};

static void count_restore(const struct sw_engine *e, struct sw_review_item *entry)
{
    sw_queue_count(entry, sw_engine_restored(e).holds, sw_engine_restored(e).at);
}

static struct sw_str describe_restore(struct sw_engine *e, const struct sw_review_item *item)
{
    (void)e;
    (void)item;
    return SW_STR("所有短信都扣着，请管机器的人核对以后放行（shouwang message release）");
}

const struct sw_review_kind sw_restore_review = {
    .name = "restore",
    .label = "恢复备份后暂停发送",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 5,
    .describe = describe_restore,
    .count = count_restore,
};

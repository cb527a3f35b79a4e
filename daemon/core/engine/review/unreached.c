/* unreached.c - messages that reached nobody, and households that have nobody to notify. */
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/review/review_internal.h"

static void count_dead_letter(const struct sw_engine *e, struct sw_review_item *entry)
{
    for (uint32_t i = 0; i < sw_n_unconfirmed(e); i++) {
        if (sw_is_dead_letter(e, sw_unconfirmed_get(e, i)))
            sw_queue_count(entry, 1, sw_unconfirmed_get(e, i)->made);
    }
}

const struct sw_review_kind sw_dead_letter_review = {
    .name = "dead_letter",
    .label = "短信未送达",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 1,
    .describe = sw_queue_describe,
    .counted = "条消息哪个渠道都没送到，请重发或另行通知",
    .count = count_dead_letter,
};

static void count_bad_phone(const struct sw_engine *e, struct sw_review_item *entry)
{
    uint32_t n;
    const struct sw_phone *phones = sw_phone_list(e, &n);

    for (uint32_t i = 0; i < n; i++) {
        if (sw_number_is_bad(e, &phones[i]))
            sw_queue_count(entry, 1, phones[i].since);
    }
}

const struct sw_review_kind sw_bad_phone_review = {
    .name = "bad_phone",
    .label = "号码失效",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 1,
    .describe = sw_queue_describe,
    .counted = "个手机号连续送不到，请核对更正",
    .count = count_bad_phone,
};

static void count_unowned_case(const struct sw_engine *e, struct sw_review_item *entry)
{
    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (c->owner == SW_NONE)
            sw_queue_count(entry, 1, c->opened);
    }
}

const struct sw_review_kind sw_unowned_case_review = {
    .name = "unowned_case",
    .label = "预警无人负责",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .describe = sw_queue_describe,
    .counted = "件在办预警无人负责",
    .count = count_unowned_case,
};

/* Uses the last morning's count, because counting has to evaluate every household. */
static void count_unowned_household(const struct sw_engine *e, struct sw_review_item *entry)
{
    sw_queue_count(entry, sw_n_ownerless(e), sw_ownerless_since(e));
}

static struct sw_str describe_unowned_household(struct sw_engine *e,
                                                const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena, "早上清点时，%u户没有帮扶责任人", item->count);
}

const struct sw_review_kind sw_unowned_household_review = {
    .name = "unowned_household",
    .label = "农户没有责任人",
    .permission = SW_PERMISSION_MANAGE,
    .remind_after_days = 4,
    .describe = describe_unowned_household,
    .count = count_unowned_household,
};

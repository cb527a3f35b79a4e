/* unreached.c - messages that reached nobody, and households that have nobody to notify. */
#include "engine/review/review.h"

static void each_dead_letter(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    struct sw_review_item entry = sw_queue_entry(e, "dead_letter");

    for (uint32_t i = 0; i < sw_n_unconfirmed(e); i++) {
        if (sw_is_dead_letter(e, sw_unconfirmed_get(e, i)))
            sw_queue_count(&entry, 1, sw_unconfirmed_get(e, i)->made);
    }
    sw_queue_visit(&entry, 1, visit, ctx);
}

static struct sw_str describe_dead_letter(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena, "%u条消息哪个渠道都没送到，请重发或另行通知", item->count);
}

const struct sw_review_kind sw_dead_letter_review = {
    .name = "dead_letter",
    .label = "短信未送达",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 1,
    .describe = describe_dead_letter,
    .each = each_dead_letter,
};

static void each_bad_phone(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    struct sw_review_item entry = sw_queue_entry(e, "bad_phone");

    for (uint32_t i = 0; i < sw_n_phones(e); i++) {
        if (sw_number_is_bad(e, sw_phone_get(e, i)))
            sw_queue_count(&entry, 1, sw_phone_get(e, i)->since);
    }
    sw_queue_visit(&entry, 1, visit, ctx);
}

static struct sw_str describe_bad_phone(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena, "%u个手机号连续送不到，请核对更正", item->count);
}

const struct sw_review_kind sw_bad_phone_review = {
    .name = "bad_phone",
    .label = "号码失效",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 1,
    .describe = describe_bad_phone,
    .each = each_bad_phone,
};

static void each_unowned_case(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    struct sw_review_item entry = sw_queue_entry(e, "unowned_case");

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const struct sw_case *c = sw_case_at(e, sw_open_index(e, i));

        if (c->owner == SW_NONE)
            sw_queue_count(&entry, 1, c->opened);
    }
    sw_queue_visit(&entry, 1, visit, ctx);
}

static struct sw_str describe_unowned_case(struct sw_engine *e, const struct sw_review_item *item)
{
    return sw_arena_printf(&e->arena, "%u件在办预警无人负责", item->count);
}

const struct sw_review_kind sw_unowned_case_review = {
    .name = "unowned_case",
    .label = "预警无人负责",
    .permission = SW_PERMISSION_MANAGE,
    .is_urgent = true,
    .describe = describe_unowned_case,
    .each = each_unowned_case,
};

/* Visits the last morning's count, because counting has to evaluate every household. */
static void each_unowned_household(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    struct sw_review_item entry = sw_queue_entry(e, "unowned_household");

    sw_queue_count(&entry, sw_n_ownerless(e), sw_ownerless_since(e));
    sw_queue_visit(&entry, 1, visit, ctx);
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
    .each = each_unowned_household,
};

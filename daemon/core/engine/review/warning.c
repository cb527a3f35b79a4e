/* warning.c - hazard warnings that need a person's decision. feeds/warnings.c adds the items. */
#include "core/engine/review/review.h"

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_json *details = sw_review_details(e, item->details);
    const struct sw_str feed = sw_json_text(details, "feed");
    const struct sw_str why = sw_json_text(details, "why");

    if (sw_str_is(why, "unknown_hazard"))
        return sw_arena_printf(&e->arena, "%.*s的预警灾种不明，共%u处：请判断隐患点的户要不要转移",
                               SW_STR_ARG(feed), item->count);
    if (sw_str_starts(why, SW_STR("unknown_")))
        return sw_arena_printf(&e->arena, "%.*s的预警%s：请判断那里隐患点的户要不要转移",
                               SW_STR_ARG(feed),
                               sw_str_is(why, "unknown_area") ? "有的范围对不上村镇" : "等级不明");
    return sw_arena_printf(&e->arena, "%s：请问%.*s，哪一条已经结束",
                           sw_str_is(why, "ambiguous") ? "对得上不止一条预警" : "对不上原来的预警",
                           SW_STR_ARG(feed));
}

const struct sw_review_kind sw_warning_review = {
    .name = "warning",
    .label = "灾害预警信号",
    .permission = SW_PERMISSION_RESOLVE,
    .is_urgent = true,
    .describe = describe,
};

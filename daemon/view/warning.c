/* warning.c - hazard warnings that a person has to review. An item is the index of a warning. */
#include "engine/feeds/feeds.h"
#include <shouwang/view/warning.h>

static const struct sw_result_type warning_kind = {
    "WarningKind",
    SW_CHOICES(SW_CHOICE("review", "灾种不明：请判断隐患点的户要不要转移",
                         "unknown kind: decide whether hazard sites must be evacuated"),
               SW_CHOICE("unmatched", "对不上原来的预警：请问发布单位，哪一条已经结束",
                         "refers to no known warning: ask the sender which ended"),
               SW_CHOICE("ambiguous", "对得上不止一条预警：请问发布单位，哪一条已经结束",
                         "refers to several warnings: ask the sender which ended"))};

#define WARNING(FIELD, FIELD_IF)                                                                   \
    FIELD("warning", INTEGER, w->number, "序号", "WARNING")                                        \
    FIELD("at", INSTANT, w->at, "时间", "AT")                                                      \
    FIELD("feed", TEXT, sw_str(w->feed), "部门", "FEED")                                           \
    FIELD_IF(w->areas > 0, "area", AREA, w->area, "地点", "PLACE", "The first of its areas.")      \
    FIELD("area_count", INTEGER, w->areas, "共几处", "AREAS")                                      \
    FIELD("text", TEXT, sw_str(w->text), "内容", "TEXT")                                           \
    FIELD("kind", ENUM(warning_kind), sw_str(kinds[w->why]), "为什么", "WHY")

static void put_warning(struct sw_listing *l, const void *item)
{
    static const char *const kinds[] = {[WARNING_REVIEW] = "review",
                                        [WARNING_UNKNOWN] = "unmatched",
                                        [WARNING_AMBIGUOUS] = "ambiguous"};
    const struct sw_warning *w = sw_warning_get(l->out.engine, sw_item_index(item));

    SW_PUT_FIELDS(&l->out, WARNING);
}

static void each_warning(struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;

    for (uint32_t i = 0; i < sw_n_warnings(e); i++) {
        if (sw_warning_is_listed(e, sw_warning_get(e, i)))
            sw_listing_offer(l, &i);
    }
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    return SW_SORT_KEY(-(int64_t)sw_warning_get(l->out.engine, sw_item_index(item))->number);
}

const struct sw_resource sw_warning_resource = {
    .type = &(const struct sw_result_type){"Warning", SW_FIELDS(WARNING)},
    .put = put_warning,
    .each = each_warning,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"new", .key = newest_first}),
};

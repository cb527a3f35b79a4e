/* storm.c - rules that raised far more alerts than usual. An item is the index of a storm. */
#include "office/view/storm.h"
#include "core/engine/notify/notify.h"

static const struct sw_result_type storm_state = {
    "StormState", SW_CHOICES(SW_CHOICE("held", "排队待发"), SW_CHOICE("released", "已放行"),
                             SW_CHOICE("discarded", "已作废"), SW_CHOICE("over", "已过去"))};

#define HELD_LEVEL(FIELD, FIELD_IF)                                                                \
    FIELD("level", LEVEL, out->rules->level[i].name, "等级", "LEVEL")                              \
    FIELD("held_count", INTEGER, counts->held[i], "扣住", "HELD")                                  \
    FIELD("discardable_count", INTEGER, counts->held[i] - counts->spared[i], "作废", "DISCARD")    \
    FIELD("spared_count", INTEGER, counts->spared[i], "继续扣住", "STAY HELD")

static const struct sw_result_type held_level = {
    "HeldLevel", SW_FIELDS(HELD_LEVEL),
    .description = "What a discard would do to a storm's cases of one level."};

static void put_levels(const struct sw_result *out, const struct sw_storm_counts *counts)
{
    for (size_t i = out->rules->n_levels + 1; i-- > 0;) {
        if (counts->held[i] > 0)
            SW_PUT_OBJECT(out, HELD_LEVEL);
    }
}

static uint32_t count_spared(const struct sw_storm_counts *counts)
{
    uint32_t n = 0;

    for (size_t i = 0; i < SW_COUNTOF(counts->spared); i++)
        n += counts->spared[i];
    return n;
}

#define STORM(FIELD, FIELD_IF)                                                                     \
    FIELD("storm", INTEGER, sw_item_index(item) + 1, "激增号", "STORM")                            \
    FIELD("state", ENUM(storm_state), sw_str(sw_storm_states[s->state]), "状态", "STATE")          \
    FIELD_IF(s->rule != SW_NONE && !sw_storm_is_go_live(e, s), "rule", RULE,                       \
             sw_registry_text(r, s->rule), NULL)                                                   \
    FIELD("label", TEXT, sw_storm_label(e, s), "规则", "RULE", "The storm's name in messages.")    \
    FIELD("held_count", INTEGER, is_held ? s->left : s->held, "扣住", "HELD")                      \
    FIELD("spared_count", INTEGER, count_spared(&counts), "不能作废", "SPARED",                    \
          "The held cases that a discard would not close.")                                        \
    FIELD("discarded_count", INTEGER, s->discarded, "已作废", "DISCARDED")                         \
    FIELD("held_levels", LIST(OBJECT(held_level)), put_levels(&l->out, &counts), NULL)             \
    FIELD("usual_count", INTEGER, s->usual, "平常", "USUAL")                                       \
    FIELD("threshold_count", INTEGER, s->bound, NULL)                                              \
    FIELD("at", INSTANT, s->at, "始于", "SINCE")                                                   \
    FIELD_IF(review != SW_TIME_NEVER, "review_at", INSTANT, review, "下一批", "NEXT BATCH",        \
             .is_rare = true)                                                                      \
    FIELD_IF(s->ended != 0, "ended_at", INSTANT, s->ended, NULL)                                   \
    FIELD_IF(s->by != SW_NONE, "by", ACCOUNT, sw_registry_text(r, s->by), "操作人", "BY")          \
    FIELD_IF(s->reason != SW_NONE, "reason", TEXT, sw_registry_text(r, s->reason), "原因", "REASON")

static void put_storm(struct sw_listing *l, const void *item)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_registry *r = &e->registry;
    const struct sw_storm *s = sw_storm_get(e, sw_item_index(item));
    bool is_held = s->state == STORM_HELD;
    sw_time review = sw_storm_drain_wanted(e, sw_item_index(item));
    struct sw_storm_counts counts = {.held = {0}};

    if (is_held)
        counts = sw_storm_count(e, sw_item_index(item));
    SW_PUT_FIELDS(&l->out, STORM);
}

static void each_storm(struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;

    for (uint32_t i = 0; i < sw_n_storms(e); i++)
        sw_listing_offer(l, &i);
}

const struct sw_resource sw_storm_resource = {
    .type = &(const struct sw_result_type){"Storm", SW_FIELDS(STORM)},
    .put = put_storm,
    .each = each_storm,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"new", .key = sw_highest_index_first}),
};

#define PREVIEW(FIELD, FIELD_IF)                                                                   \
    FIELD("held_count", INTEGER, s->left, "扣住的个案或待办", "HELD CASES OR TASKS")               \
    FIELD("held_levels", LIST(OBJECT(held_level)), put_levels(out, &counts), "各等级的个案",       \
          "CASES BY LEVEL")

const struct sw_result_type sw_storm_preview_type = {SW_FIELDS(PREVIEW)};

enum sw_code sw_storm_preview(const struct sw_result *out, int64_t number)
{
    struct sw_engine *e = out->engine;
    const struct sw_storm *s =
        number < 1 || number > sw_n_storms(e) ? NULL : sw_storm_get(e, (uint32_t)number - 1);
    struct sw_storm_counts counts;

    if (s == NULL)
        return SW_ENOTFOUND;
    if (s->state != STORM_HELD)
        return SW_EINVALID;
    counts = sw_storm_count(e, (uint32_t)number - 1);
    SW_PUT_FIELDS(out, PREVIEW);
    return SW_OK;
}

/* feeds.c - departments' data that a person has to look into. */
#include "core/engine/feeds/feeds.h"
#include "core/engine/review/review_internal.h"

/* Counts the persons who need a match, or else the others. Each is one row of a clerk's list. */
static void count_persons(struct sw_engine *e, bool is_match, sw_review_visitor *visit, void *ctx)
{
    const struct sw_pending_person *const *person = sw_pending_persons(e);
    struct sw_review_item entry = sw_queue_entry(e, is_match ? "match" : "pending");

    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);

        if (person[i]->first == p && sw_pending_needs_match(e, p) == is_match)
            sw_queue_count(&entry, 1, p->arrived);
    }
    sw_queue_visit(&entry, 1, visit, ctx);
}

static void each_match(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    count_persons(e, true, visit, ctx);
}

const struct sw_review_kind sw_match_review = {
    .name = "match",
    .label = "人员身份待核对",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 1,
    .describe = sw_queue_describe,
    .counted = "个人的部门数据要先核对是谁",
    .each = each_match,
};

static void each_pending(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    count_persons(e, false, visit, ctx);
}

const struct sw_review_kind sw_pending_review = {
    .name = "pending",
    .label = "部门数据查无此户",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 2,
    .describe = sw_queue_describe,
    .counted = "个人或户的部门数据对不上名册",
    .each = each_pending,
};

/* Counts the persons whose pending bills are large. The entry takes its key and time from the
 * newest, so that officers hear of each further person the next morning. */
static void count_large_bills(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    const struct sw_pending_person *const *person = sw_pending_persons(e);
    struct sw_review_item entry = sw_queue_entry(e, "large_bill");

    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        if (person[i]->large_since == 0 || person[i]->first != sw_pending_get(e, i))
            continue;
        if (entry.count++ == 0 || person[i]->large_since > entry.at) {
            entry.key = person[i]->number;
            entry.at = person[i]->large_since;
        }
    }
    sw_queue_visit(&entry, 1, visit, ctx);
}

static struct sw_str describe_large_bills(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_pending_person person = sw_pending_person(e, item->key);
    const struct sw_str newest = sw_pending_person_text(e, &person);

    return item->count == 1 ? newest
                            : sw_arena_printf(&e->arena, "共%u人，最近一位是%.*s", item->count,
                                              SW_STR_ARG(newest));
}

/* Counts a person until they are registered or identified, or the bills are dropped. */
const struct sw_review_kind sw_large_bill_review = {
    .name = "large_bill",
    .label = "大额费用查无此人",
    .permission = SW_PERMISSION_RESOLVE,
    .is_urgent = true,
    .describe = describe_large_bills,
    .each = count_large_bills,
};

static bool owes_lost_events(const struct sw_engine *e, uint32_t feed)
{
    return sw_feed_get(e, feed)->again != 0 && sw_restore_is_recent(e, e->now);
}

static void each_feed(struct sw_engine *e, sw_review_visitor *visit, void *ctx)
{
    for (uint32_t feed = 0; feed < e->rules->schema->n_feeds; feed++) {
        const sw_day *since = sw_feed_get(e, feed)->trouble;
        struct sw_review_item entry = sw_queue_entry(e, "feed");

        entry.key = feed;
        for (enum sw_feed_trouble t = 0; t < SW_FEED_TROUBLES; t++) {
            if (since[t] != 0)
                sw_queue_count(&entry, 1, sw_local_midnight(e, since[t]));
        }
        if (owes_lost_events(e, feed))
            sw_queue_count(&entry, 1, sw_engine_restored(e).at);
        entry.count = entry.count > 0; /* a feed counts once, however many troubles it has */
        sw_queue_visit(&entry, 1, visit, ctx);
    }
}

static struct sw_str describe_feed(struct sw_engine *e, const struct sw_review_item *item)
{
    const uint32_t feed = (uint32_t)item->key;
    const char *separator = "：";
    struct sw_buf out = {0};

    sw_buf_str(&out, e->rules->schema->feeds[feed].name);
    for (enum sw_feed_trouble t = 0; t < SW_FEED_TROUBLES; t++) {
        if (sw_feed_get(e, feed)->trouble[t] == 0)
            continue;
        sw_buf_cstr(&out, separator);
        sw_buf_str(&out, sw_feed_trouble_text(e, feed, t, &e->arena));
        separator = "；";
    }
    if (owes_lost_events(e, feed))
        sw_buf_printf(&out, "%s数据退回以后还没有重报", separator);
    return sw_buf_move(&out, &e->arena);
}

const struct sw_review_kind sw_feed_review = {
    .name = "feed",
    .label = "部门未报送或数据异常",
    .permission = SW_PERMISSION_RESOLVE,
    .remind_after_days = 5,
    .describe = describe_feed,
    .each = each_feed,
};

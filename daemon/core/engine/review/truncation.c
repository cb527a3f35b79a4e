/* truncation.c - reports that a department has emptied a captured table. Its records still count,
 * so somebody has to ask whether they should.
 *
 * A table that is emptied and filled every night or week gets one item. That item remembers the
 * last day, and is kept for as long as the habit lasts. */
#include "core/engine/review/truncation.h"
#include "base/text/utf8.h"
#include "core/engine/review/review_internal.h"
#include "core/model/schema/rights.h"
#include <stdlib.h>

#define KIND "truncation"

enum {
    HABIT_DAYS = 10, /* a truncation that follows another within this time is no news */
    TABLE_BYTES = 100,
    WAITING_MAX = 20 /* for each feed */
};

static sw_day last_day(struct sw_engine *e, const struct sw_review_item *item)
{
    return (sw_day)sw_json_int(sw_review_details(e, item->details), "last");
}

static bool is_recent(struct sw_engine *e, const struct sw_review_item *item)
{
    return e->today - last_day(e, item) <= HABIT_DAYS;
}

static uint32_t count_waiting(struct sw_engine *e, struct sw_str feed)
{
    const struct sw_review_item *item;
    uint32_t n = 0;

    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++)
        n += item->state == SW_REVIEW_WAITING && strcmp(item->kind, KIND) == 0 &&
             sw_str_eq(sw_json_text(sw_review_details(e, item->details), "feed"), feed);
    return n;
}

static struct sw_str details_of(struct sw_engine *e, struct sw_str feed, struct sw_str table)
{
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};

    sw_jw_object(&w);
    sw_jw_member(&w, "feed", feed);
    sw_jw_member(&w, "table", table);
    sw_jw_member_int(&w, "last", e->today);
    sw_jw_end(&w);
    return sw_buf_move(&details, &e->arena);
}

enum sw_verdict sw_truncation_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t index = sw_feed_find(e->rules->schema, env, e->ctx.err);
    const struct sw_str table = sw_utf8_cut(sw_json_text(env->data, "table"), TABLE_BYTES);
    struct sw_review_item draft = sw_review_draft(e, KIND);
    const struct sw_review_item *item;
    struct sw_str feed;

    if (index == SW_NONE) {
        e->ctx.why = SW_REFUSED_UNKNOWN_SUBJECT;
        return SW_VERDICT_REJECTED;
    }
    if (e->ctx.replaying)
        return SW_VERDICT_ACCEPTED;
    feed = e->rules->schema->feeds[index].name;
    draft.key = sw_event_key(&e->registry, feed, table);
    item = sw_review_find_key(e, KIND, draft.key);
    if (item != NULL && last_day(e, item) == e->today)
        return SW_VERDICT_DUPLICATE;
    if (item != NULL && (item->state == SW_REVIEW_WAITING || is_recent(e, item))) {
        struct sw_review_item *known = sw_review_edit(e, item);

        free(known->details);
        known->details = sw_str_dup(details_of(e, feed, table));
    } else if (count_waiting(e, feed) < WAITING_MAX) {
        sw_review_add(e, draft, details_of(e, feed, table), SW_STR(""));
    }
    return SW_VERDICT_ACCEPTED;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_json *details = sw_review_details(e, item->details);
    const struct sw_civil last = sw_civil_of(last_day(e, item));

    return sw_arena_printf(&e->arena,
                           "%.*s的表%.*s在%d月%d日被清空，以前收到的照算。"
                           "请问部门是归档、重新装入，还是这些记录不算了",
                           SW_STR_ARG(sw_json_text(details, "feed")),
                           SW_STR_ARG(sw_json_text(details, "table")), last.month, last.day);
}

const struct sw_review_kind sw_truncation_review = {
    .name = KIND,
    .label = "部门清空了表",
    .permission = SW_PERMISSION_RESOLVE,
    .is_needed = is_recent,
    .describe = describe,
};

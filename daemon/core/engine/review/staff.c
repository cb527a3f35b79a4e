/* staff.c - the review item for changes of staff. engine/held/staff.c holds their events. */
#include "core/engine/held/staff.h"
#include "core/engine/state/held_events.h"

static const char *const labels[SW_STAFF_CHANGES] = {
    [SW_CHANGE_PHONE] = "换手机号", [SW_CHANGE_POST] = "岗位",      [SW_CHANGE_AREA] = "区划",
    [SW_CHANGE_STAND_IN] = "代办",  [SW_CHANGE_HOUSEHOLD] = "结对", [SW_CHANGE_OTHER] = "其他"};

static bool grants_no_access(const struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_held_batch *batch = sw_held_of(e, item);

    for (uint32_t i = 0; batch != NULL && i < batch->events.n; i++) {
        if (batch->events.at[i].group != SW_CHANGE_OTHER)
            return false;
    }
    return true;
}

static struct sw_str describe_change(struct sw_engine *e, const struct sw_held_batch *batch,
                                     const struct sw_held_event *event)
{
    return sw_arena_printf(&e->arena, "【%s】%.*s%s", labels[event->group],
                           SW_STR_ARG(sw_intern_text(&batch->texts, event->text)),
                           event->is_skipped ? "（已被别人改过，未生效）" : "");
}

/* Goes through the events once for each kind of change, so that phones and posts come first. */
static bool next_row(struct sw_engine *e, const struct sw_review_item *item, uint32_t *at,
                     struct sw_review_row *row)
{
    const struct sw_held_batch *batch = sw_held_of(e, item);

    while (batch != NULL && *at < batch->events.n * SW_STAFF_CHANGES) {
        const struct sw_held_event *event = &batch->events.at[*at % batch->events.n];

        if (event->group == (*at)++ / batch->events.n) {
            *row = (struct sw_review_row){
                .household = SW_NONE, .area = SW_NONE, .text = describe_change(e, batch, event)};
            return true;
        }
    }
    return false;
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_held_batch *batch = sw_held_of(e, item);
    uint32_t count[SW_STAFF_CHANGES] = {0};
    struct sw_buf text = {0};

    if (batch == NULL)
        return SW_STR("变更的内容已不再保留");
    if (batch->events.n == 1)
        return describe_change(e, batch, batch->events.at);
    for (uint32_t i = 0; i < batch->events.n; i++)
        count[batch->events.at[i].group]++;
    sw_buf_printf(&text, "共%u项", batch->events.n);
    for (size_t i = 0; i < SW_STAFF_CHANGES; i++) {
        if (count[i] > 0)
            sw_buf_printf(&text, "，%s%u项", labels[i], count[i]);
    }
    if (batch->skipped > 0)
        sw_buf_printf(&text, "；其中%u项已被别人改过，未生效", batch->skipped);
    else if (batch->done == batch->events.n)
        sw_buf_cstr(&text, "；全部生效");
    return sw_buf_move(&text, &e->arena);
}

/* Does nothing. Once the item is approved, engine/held/held_steps.c applies the changes of staff.
 */
static void approve(struct sw_engine *e, const struct sw_review_item *item)
{
    (void)e;
    (void)item;
}

const struct sw_review_kind sw_staff_review = {
    .name = SW_STAFF_REVIEW,
    .label = "人员和岗位变更",
    .permission = SW_PERMISSION_RESOLVE,
    .approve = approve,
    .expire_after_days = 30,
    .trusts_operator = true,
    .is_routine = grants_no_access,
    .describe = describe,
    .next_row = next_row,
};

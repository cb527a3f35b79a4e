/* storm.c - lists and releases storms. A storm is a rule that has raised far more
 * alerts than usual. An item is the index of a storm. */
#include "api/call.h"
#include "core/engine/notify/notify.h"
#include "core/engine/notify/storms/storms.h"
#include "office/messages/messages_internal.h"

static const struct sw_result_type storm_state = {
    "StormState", SW_CHOICES(SW_CHOICE("held", "排队待发"), SW_CHOICE("released", "已放行"),
                             SW_CHOICE("over", "已过去"))};

#define STORM(FIELD, FIELD_IF)                                                                     \
    FIELD("storm", INTEGER, sw_item_index(item) + 1, "激增号", "STORM")                            \
    FIELD("state", ENUM(storm_state), sw_str(sw_storm_states[s->state]), "状态", "STATE")          \
    FIELD_IF(s->rule != SW_NONE && !sw_storm_is_go_live(e, s), "rule", RULE,                       \
             sw_registry_text(r, s->rule), NULL)                                                   \
    FIELD("label", TEXT, sw_storm_label(e, s), "规则", "RULE", "The storm's name in messages.")    \
    FIELD("is_go_live", BOOLEAN, sw_storm_is_go_live(e, s),                                        \
          .description = "It holds the alerts that the county started with.")                      \
    FIELD("held_count", INTEGER, is_held ? s->left : s->held, "扣住", "HELD")                      \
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

/* ---- operations ----------------------------------------------------------------------------- */

static enum sw_status storm_summary(struct sw_call *call)
{
    sw_storm_summary_put(sw_call_result(call));
    return SW_STATUS_OK;
}

#define STORM_ARG SW_ARG_NUMERIC_ID("storm", "STORM", N_("the storm's number in `storm list`"))

static struct sw_str state_of(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const int64_t number = sw_arg_number(call, "storm", 0);

    if (number < 1 || number > sw_n_storms(e))
        return SW_STR("");
    return sw_call_label(call, &storm_state,
                         sw_str(sw_storm_states[sw_storm_get(e, (uint32_t)number - 1)->state]));
}

const struct sw_operation sw_storm_operations[] = {
    {
        .name = "storm list",
        .is_common = true,
        .summary = N_("List the storms, newest first, and how many cases each holds"),
        .details = N_(
            "A storm begins when a rule raises far more alerts than usual, and at go-live. "
            "Unless a supervisor releases it, each township gets one day's visits from it every "
            "morning, the most serious first. It never holds an emergency. If a wrong file caused "
            "it, use `event retract`, and then `case withdraw` for the cases that remain."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/storms",
        .handler = sw_call_list,
        .resource = &sw_storm_resource,
    },
    {
        .name = "storm summary",
        .is_common = true,
        .summary = N_("Count the held cases by level and township"),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = storm_summary,
        .result = &sw_storm_summary_type,
    },
    {
        .name = "storm release",
        .is_common = true,
        .summary = N_("Send the alerts that a storm holds"),
        .args = SW_ARGS(STORM_ARG, SW_ARGS_SIGNED),
        .example = "1 --by 王芳 --reason 雹灾属实",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = sw_call_event_command,
        .state_of = state_of,
        .event = "storm.release",
    },
    {0},
};

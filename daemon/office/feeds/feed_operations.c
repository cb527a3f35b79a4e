/* feed_operations.c - operations on feeds: the departments that send events, and the quality of
 * their data. */
#include "api/access/audit.h"
#include "api/api.h"
#include "api/daemon.h"
#include "api/ids.h"
#include "base/ranges.h"
#include "core/engine/state/state.h"
#include "office/feeds/feeds_internal.h"
#include "office/feeds/uploads/uploads.h"
#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>
#include <stdlib.h>

static enum sw_status feed_list(struct sw_call *call)
{
    if (sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    return sw_call_list_from(call, sw_feed_context_of(call->api, &call->arena));
}

/* ---- differences between a feed's lists and the register ---------------------------------- */

/* Stores the index of the feed that the call names. Fails unless it has sent a complete list. */
static enum sw_status find_compared_feed(struct sw_call *call, uint32_t *feed)
{
    const struct sw_engine *engine = sw_call_engine(call);
    const char *name = sw_arg(call, "feed").p;

    *feed = sw_filter_feed(call, sw_engine_rules(engine), name);
    if (*feed == SW_NONE)
        return SW_STATUS_NOT_FOUND;
    if (!sw_feed_can_be_compared(engine, *feed))
        return sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("no whole list of %s has arrived, of a type that has compare: in schema.yaml"), name);
    return SW_STATUS_OK;
}

static enum sw_status feed_compare(struct sw_call *call)
{
    uint32_t feed = SW_NONE;
    enum sw_status status =
        sw_arg(call, "feed").n == 0 ? SW_STATUS_OK : find_compared_feed(call, &feed);

    return status == SW_STATUS_OK ? sw_call_list_from(call, &feed) : status;
}

static enum sw_status feed_resolve(struct sw_call *call)
{
    const struct sw_json *id = sw_arg_values(call, "ids");
    const struct sw_json *unknown;
    uint32_t feed, household;
    enum sw_status status = find_compared_feed(call, &feed);

    if (status != SW_STATUS_OK)
        return status;
    household = sw_registry_household(sw_call_registry(call), sw_arg(call, "household"));
    /* Comparing the whole county holds the loop, so only the operator may ask for that. */
    if (household == SW_NONE && call->caller != SW_CALLER_LOCAL)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("name the household that differs"));
    unknown = sw_first_unknown_difference(sw_call_result(call)->engine, feed, household, id);
    if (unknown != NULL)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("no difference %s is open; see `shouwang feed compare %s`"),
                            unknown->text.p, sw_arg(call, "feed").p);
    for (; id != NULL; id = id->next) {
        sw_call_submit(
            call, SW_DIFFERENCE_RESOLVE, sw_call_subject(call, "difference", id->text),
            SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")}));
        sw_call_note(call, _("%s is resolved"), id->text.p);
    }
    return status;
}

/* ---- gaps in sequence numbers ------------------------------------------------------------- */

#define GAPS(FIELD, FIELD_IF)                                                                      \
    FIELD_IF(g->feed.n > 0, "feed", TEXT, g->feed, "部门", "FEED")                                 \
    FIELD("publisher", TEXT, g->publisher, "发布方", "PUBLISHER")                                  \
    FIELD("open_count", INTEGER, g->open, "未到", "OPEN")                                          \
    FIELD("lost_count", INTEGER, g->lost, "已丢失", "LOST")                                        \
    FIELD("missing_ranges", TEXT, g->missing, "未到的序号", "MISSING", "Such as 3,7-9,17-.")

static const struct sw_result_type gaps_type = {"PublisherGaps", SW_FIELDS(GAPS)};

static void put_gaps(struct sw_listing *l, const void *item)
{
    const struct sw_gaps_row *g = sw_service_gaps(l->context, sw_item_index(item));

    SW_PUT_FIELDS(&l->out, GAPS);
}

static void each_publisher(struct sw_listing *l)
{
    for (uint32_t i = 0; sw_service_gaps(l->context, i) != NULL; i++)
        sw_listing_offer(l, &i);
}

static struct sw_sort_key by_publisher(const struct sw_listing *l, const void *item)
{
    const struct sw_gaps_row *g = sw_service_gaps(l->context, sw_item_index(item));

    return SW_SORT_KEY(0, 0,
                       sw_arena_printf(&l->out.engine->arena, "%.*s %.*s", SW_STR_ARG(g->feed),
                                       SW_STR_ARG(g->publisher)));
}

static const struct sw_resource gaps_resource = {
    .type = &gaps_type,
    .put = put_gaps,
    .each = each_publisher,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"publisher", .key = by_publisher}),
};

static enum sw_status feed_gaps(struct sw_call *call)
{
    return sw_call_list_from(call, call->api->service);
}

#define GIVEN_UP(FIELD, FIELD_IF) FIELD("lost_count", INTEGER, lost, NULL)

static enum sw_status feed_drop_gaps(struct sw_call *call)
{
    struct sw_service *service = call->api->service;
    struct sw_ranges missing = {0};
    const struct sw_gaps_row *g;
    int64_t lost = 0;

    for (size_t i = 0; (g = sw_service_gaps(service, i)) != NULL; i++) {
        if (!sw_str_eq(g->publisher, sw_arg(call, "publisher")) ||
            !sw_ranges_read(&missing, g->missing) || missing.n == 0)
            continue;
        lost += g->open;
        sw_service_give_up(service, g->feed, g->publisher, missing.at[missing.n - 1].first);
    }
    free(missing.at);
    if (lost == 0)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("no publisher of that name has gaps; see `shouwang feed gaps`"));
    sw_audit_about(call, "publisher", sw_arg(call, "publisher"));
    SW_PUT_FIELDS(sw_call_result(call), GIVEN_UP);
    fprintf(call->text, _("%lld events count as lost; they are still accepted if they arrive\n"),
            (long long)lost);
    return SW_STATUS_OK;
}

/* ---- subscriptions ------------------------------------------------------------------------ */

static enum sw_status feed_forget(struct sw_call *call)
{
    const struct sw_str name = sw_arg(call, "subscription");

    if (!sw_subscription_forget(call->api->uploads, name))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("no subscription of that name has been read; see `shouwang status`"));
    sw_audit_about(call, "subscription", name);
    fputs(_("its records still count; delete it from subscriptions.yaml too, or its next read "
            "brings it back\n"),
          call->text);
    return SW_STATUS_OK;
}

#define FEED SW_ARG_ID("feed", "FEED", N_("the feed's name in schema.yaml"))

const struct sw_operation sw_feed_operations[] = {
    {
        .name = "feed list",
        .is_common = true,
        .summary = N_("List the feeds, and which are silent, late or sending bad data"),
        .example = "",
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/feeds",
        .handler = feed_list,
        .resource = &sw_feed_resource,
    },
    {
        .name = "feed compare",
        .summary = N_("List where a feed's newest full list contradicts the register"),
        .args = SW_ARGS({"feed", "FEED", N_("the feed's name in schema.yaml"), .kind = "feed",
                         .is_positional = true}),
        .example = "残联 --format csv",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = feed_compare,
        .audit = "list/differences",
        .resource = &sw_difference_resource,
    },
    {
        .name = "feed resolve",
        .summary = N_("Mark differences as checked, so that they are no longer listed"),
        .args = SW_ARGS(FEED,
                        {"ids", "ID", N_("an id in `feed compare`"), .is_required = true,
                         .is_positional = true, .is_repeated = true},
                        {"household", "HOUSEHOLD",
                         N_("the household that differs; required over HTTP"), .kind = "household"},
                        SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "残联 kfhcbdnemoap --reason 正在换证",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = feed_resolve,
    },
    {
        .name = "feed gaps",
        .is_common = true,
        .summary = N_("List the missing sequence numbers of each publisher"),
        .example = "",
        .handler = feed_gaps,
        .resource = &gaps_resource,
    },
    {
        .name = "feed drop-gaps",
        .summary = N_("Stop waiting for a publisher's missing events"),
        .args = SW_ARGS({"publisher", "PUBLISHER", N_("a publisher in `feed gaps`"),
                         .is_required = true, .is_positional = true}),
        .example = "/yibao",
        .kind = SW_OP_COMMAND,
        .handler = feed_drop_gaps,
        .result = SW_RESULT(GIVEN_UP),
    },
    {
        .name = "feed forget",
        .summary = N_("Remove an ended or renamed subscription from the status"),
        .args = SW_ARGS({"subscription", "NAME", N_("its name in subscriptions.yaml"),
                         .is_required = true, .is_positional = true}),
        .example = "旧结算",
        .kind = SW_OP_COMMAND,
        .handler = feed_forget,
    },
    {0},
};

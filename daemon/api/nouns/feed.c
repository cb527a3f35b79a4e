/* feed.c - operations on feeds: the departments that send events, and the quality of their data. */
#include "feed.h"
#include "api/ids.h"
#include <shouwang/api/daemon.h>
#include <shouwang/base/ranges.h>
#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>
#include <stdlib.h>

enum { DAYS_DEFAULT = 90, DAYS_MAX = 36500 };

int32_t sw_feed_days_arg(struct sw_call *call)
{
    int64_t days = sw_arg_number(call, "days", DAYS_DEFAULT);

    if (days >= 1 && days <= DAYS_MAX)
        return (int32_t)days;
    sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("days must be from 1 to %d"), DAYS_MAX);
    return 0;
}

/* ---- differences between a feed's lists and the register ---------------------------------- */

/* Compares the register with the complete lists sent by the feed that the argument "feed" names.
 * Sets *first to the first unresolved difference, or to NULL if there is none. Fails if the feed is
 * unknown or has sent no such list. */
static enum sw_status read_differences(struct sw_call *call, const struct sw_json **first)
{
    const struct sw_engine *engine = sw_call_engine(call);
    const char *name = sw_arg(call, "feed").p;
    uint32_t feed = engine == NULL ? SW_NONE : sw_filter_feed(call, sw_engine_rules(engine), name);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_json *rows;
    struct sw_err err;
    size_t lists;

    *first = NULL;
    if (feed == SW_NONE)
        return engine == NULL ? SW_STATUS_FAILED : SW_STATUS_NOT_FOUND;
    sw_jw_array(&w);
    lists = sw_engine_differences(engine, feed, &w);
    sw_jw_end(&w);
    if (sw_json_parse(&call->arena, sw_buf_move(&text, &call->arena), &rows, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (lists == 0)
        return sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("no whole list of %s has arrived, of a type that has compare: in schema.yaml"), name);
    *first = rows->first;
    return SW_STATUS_OK;
}

static enum sw_status feed_compare(struct sw_call *call)
{
    const struct sw_json *row;
    enum sw_status status = read_differences(call, &row);

    for (; row != NULL; row = row->next) {
        if (sw_call_next_row(call))
            sw_jw_value(&call->rows, row);
    }
    return status;
}

static enum sw_status feed_resolve(struct sw_call *call)
{
    const struct sw_json *first;
    enum sw_status status = read_differences(call, &first);

    for (const struct sw_json *id = sw_arg_values(call, "ids");
         id != NULL && status == SW_STATUS_OK; id = id->next) {
        if (sw_json_find(first, "id", id->text) == NULL)
            return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                                _("no difference %s is open; see `shouwang feed compare %s`"),
                                id->text.p, sw_arg(call, "feed").p);
        sw_call_submit(
            call, SW_DIFFERENCE_RESOLVE, sw_arena_printf(&call->arena, "difference/%s", id->text.p),
            SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")}));
        sw_call_note(call, _("%s is resolved"), id->text.p);
    }
    return status;
}

/* ---- gaps in sequence numbers ------------------------------------------------------------- */

#define GAP(COLUMN)                                                                                \
    COLUMN("feed", sw_cell_text(g->feed), "部门", "FEED", .none = "-")                             \
    COLUMN("publisher", sw_cell_text(g->publisher), "发布方", "PUBLISHER")                         \
    COLUMN("open", sw_cell_int(g->open), "未到", "OPEN", SW_FORMAT_NUMBER)                         \
    COLUMN("lost", sw_cell_int(g->lost), "已丢失", "LOST", SW_FORMAT_NUMBER)                       \
    COLUMN("missing", sw_cell_text(g->missing), "未到的序号", "MISSING")
static const struct sw_column gap_columns[] = {GAP(SW_COLUMN)};

static enum sw_status feed_gaps(struct sw_call *call)
{
    const struct sw_gaps_row *g;

    for (size_t i = 0; (g = sw_service_gaps(call->api->service, i)) != NULL; i++)
        SW_CALL_ROW(call, gap_columns, GAP);
    return SW_STATUS_OK;
}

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
    sw_jw_member_int(&call->w, "lost", lost);
    fprintf(call->text, _("%lld events count as lost; they are still accepted if they arrive\n"),
            (long long)lost);
    return SW_STATUS_OK;
}

/* ---- villages without data ---------------------------------------------------------------- */

static void format_last_heard(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str day = sw_json_text(row, "last_heard");

    sw_buf_str(out, day.n > 0 ? day : sw_str(_("never")));
}

#define SILENT_AREA(COLUMN)                                                                        \
    COLUMN("area", sw_cell_text(s->area), NULL)                                                    \
    COLUMN("town", sw_cell_text(s->town), "乡镇", "TOWN")                                          \
    COLUMN("village", sw_cell_text(s->village), "村", "VILLAGE")                                   \
    COLUMN("households", sw_cell_int(s->households), "户数", "HOUSEHOLDS", SW_FORMAT_NUMBER)       \
    COLUMN("feed", sw_cell_text(s->feed), "部门", "DEPARTMENT")                                    \
    COLUMN(                                                                                        \
        "last_heard",                                                                              \
        SW_CELL_IF(s->last != SW_DAY_NEVER, sw_cell_text(sw_str(sw_date_format(s->last, day)))),   \
        "最近一次", "LAST HEARD", .formatter = format_last_heard)
static const struct sw_column silent_area_columns[] = {SILENT_AREA(SW_COLUMN)};

static void put_silent_area(void *ctx, const struct sw_silent_area *s)
{
    struct sw_call *call = ctx;
    char day[SW_DATE_SIZE];

    SW_CALL_ROW(call, silent_area_columns, SILENT_AREA);
}

static enum sw_status feed_silent_areas(struct sw_call *call)
{
    int32_t days = sw_feed_days_arg(call);

    if (days == 0)
        return SW_STATUS_BAD_ARGUMENTS;
    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    sw_engine_silent_areas(sw_call_engine(call), days, put_silent_area, call);
    return SW_STATUS_OK;
}

#define FEED SW_ARG_ID("feed", "FEED", N_("the feed's name in schema.yaml"))
#define DAYS                                                                                       \
    {                                                                                              \
        "days", "DAYS", N_("how many days to look back; by default 90"), .type = SW_ARG_NUMBER     \
    }

const struct sw_operation sw_feed_operations[] = {
    {
        .name = "feed list",
        .summary = N_("List the feeds, and which are silent, late or sending bad data"),
        .example = "",
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/feeds",
        .handler = sw_call_county_list,
        .list = &sw_list_feeds,
    },
    {
        .name = "feed show",
        .summary = N_("Show what a feed sends, how late, and which fields the rules miss"),
        .args = SW_ARGS(FEED, DAYS),
        .example = "医保局",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .handler = sw_feed_show,
        .render = sw_feed_show_print,
    },
    {
        .name = "feed compare",
        .summary = N_("List where a feed's newest full list contradicts the register"),
        .args = SW_ARGS(FEED),
        .example = "残联 --format csv",
        .place = SW_RUNS_ON_DATABASE,
        .handler = feed_compare,
        SW_COLUMNS(sw_difference_columns),
    },
    {
        .name = "feed resolve",
        .summary = N_("Mark differences as checked, so that they are no longer listed"),
        .args = SW_ARGS(FEED,
                        {"ids", "ID", N_("an id in `feed compare`"), .is_required = true,
                         .is_positional = true, .is_repeated = true},
                        SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "残联 kfhcbdnemoap --reason 正在换证",
        .kind = SW_OP_COMMAND,
        .handler = feed_resolve,
    },
    {
        .name = "feed gaps",
        .summary = N_("List the missing sequence numbers of each publisher"),
        .example = "",
        .handler = feed_gaps,
        SW_COLUMNS(gap_columns),
    },
    {
        .name = "feed drop-gaps",
        .summary = N_("Stop waiting for a publisher's missing events"),
        .args = SW_ARGS({"publisher", "PUBLISHER", N_("a publisher in `feed gaps`"),
                         .is_required = true, .is_positional = true}),
        .example = "/yibao",
        .kind = SW_OP_COMMAND,
        .handler = feed_drop_gaps,
    },
    {
        .name = "feed silent-areas",
        .summary = N_("List the villages about which an active feed has sent nothing"),
        .args = SW_ARGS(DAYS),
        .example = "--days 30",
        .place = SW_RUNS_ON_DATABASE,
        .handler = feed_silent_areas,
        SW_COLUMNS(silent_area_columns),
    },
    {0},
};

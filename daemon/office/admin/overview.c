/* overview.c - `report overview`: how the caller's area is doing now, for the workbench's first
 * page. Each count is that of a list, by the same test and with the same rights. */
#include "api/daemon.h"
#include "api/ids.h"
#include "core/engine/cases/cases.h"
#include "core/engine/cases/owners/owner.h"
#include "core/engine/lifecycle/setup.h"
#include "office/admin/admin_internal.h"
#include "office/cases/cases.h"
#include "office/feeds/feeds.h"
#include "office/messages/messages.h"
#include "office/reports/reports.h"
#include <stdlib.h>

enum { WEEKS = 12 };

struct place {
    uint32_t area;
    struct sw_backlog backlog;
};

struct overview {
    const struct sw_result *out;
    uint32_t area; /* from the argument "area", or SW_NONE */
    struct sw_backlog total;
    uint32_t held;
    SW_ROWS(struct place) places;
    bool has_weeks;
    int32_t first_week;
    uint32_t by_week[WEEKS][SW_WEEK_FIGURES];
};

/* Checks whether a list with the same argument "area" would cover this area. */
static bool covers(const struct overview *o, uint32_t area)
{
    return (o->area == SW_NONE || sw_area_within(&o->out->engine->registry, area, o->area)) &&
           sw_reader_may(o->out, SW_PERMISSION_WORKBENCH, area);
}

/* ---- counting ----------------------------------------------------------------------------- */

static bool is_shown(const struct overview *o, uint32_t area)
{
    return area != SW_NONE && sw_area_is_listed(&o->out->engine->registry, area) && covers(o, area);
}

/* Adds the shown areas directly inside `parent` to the places, or for SW_NONE the outermost. */
static void add_places(struct overview *o, uint32_t parent, const struct sw_backlog *by_area)
{
    const struct sw_registry *r = &o->out->engine->registry;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        if (is_shown(o, a) &&
            (parent == SW_NONE ? !is_shown(o, r->area[a].parent) : r->area[a].parent == parent))
            *SW_ADD(o->places) = (struct place){a, by_area[a]};
    }
}

/* Orders places by their need of a call, and otherwise as the register does. */
static int by_need(const void *a, const void *b)
{
    const struct sw_backlog *x = &((const struct place *)a)->backlog;
    const struct sw_backlog *y = &((const struct place *)b)->backlog;
    const uint32_t keys[][2] = {{y->neglected, x->neglected},
                                {y->unacknowledged, x->unacknowledged},
                                {y->late, x->late},
                                {y->highest, x->highest},
                                {y->open, x->open},
                                {((const struct place *)a)->area, ((const struct place *)b)->area}};

    for (size_t i = 0; i < SW_COUNTOF(keys); i++) {
        if (keys[i][0] != keys[i][1])
            return keys[i][0] < keys[i][1] ? -1 : 1;
    }
    return 0;
}

/* Finds the caller's areas or, if that is only one, those inside it. */
static void count_places(struct overview *o)
{
    struct sw_backlog *by_area = sw_backlog_by_area(o->out->engine);

    add_places(o, SW_NONE, by_area);
    if (o->places.n == 1) {
        o->places.n = 0;
        add_places(o, o->places.at[0].area, by_area);
    }
    if (o->places.n > 0)
        qsort(o->places.at, o->places.n, sizeof(*o->places.at), by_need);
    free(by_area);
}

/* Counts case by case, because a case may lie in no township, or in no area at all. */
static void count_total(struct overview *o)
{
    const struct sw_engine *e = o->out->engine;

    for (uint32_t i = 0; i < sw_open_count(e); i++) {
        const uint32_t index = sw_open_index(e, i);

        if (!covers(o, sw_place_of(e, sw_case_at(e, index)->subject)))
            continue;
        sw_backlog_add(&o->total, e, index);
        o->held += sw_alert_delay(e, index).n > 0;
    }
}

static void count_week(void *ctx, const struct sw_case_period *week)
{
    struct overview *o = ctx;
    const struct sw_engine *e = o->out->engine;
    const uint32_t index = sw_case_find(e, week->number);

    if (index == SW_NONE || !covers(o, sw_place_of(e, sw_case_at(e, index)->subject)))
        return;
    for (int i = 0; i < SW_WEEK_FIGURES; i++)
        o->by_week[week->period - o->first_week][i] += (week->figures & sw_week_figures[i]) != 0;
}

/* Counts the weeks, unless the other figures of a page would have to wait for seconds. */
static enum sw_status count_weeks(struct sw_call *call, struct overview *o)
{
    const int32_t week = sw_week_of(sw_local_day(o->out->engine, sw_call_time(call)));
    struct sw_outlines *outlines;

    if (call->caller != SW_CALLER_LOCAL && sw_outline_cache_is_cold(call->api->outlines))
        return SW_STATUS_OK;
    outlines = sw_call_outlines(call, SW_CASE_OUTLINES);
    if (outlines == NULL)
        return SW_STATUS_FAILED;
    o->has_weeks = true;
    o->first_week = week - WEEKS + 1;
    sw_weeks_each(outlines, o->first_week, week, count_week, o);
    sw_call_release_outlines(call, outlines);
    return SW_STATUS_OK;
}

/* ---- the result --------------------------------------------------------------------------- */

#define LEVEL_COUNT(FIELD, FIELD_IF)                                                               \
    FIELD("level", LEVEL, sw_ruleset_level(out->rules, level), "等级", "LEVEL")                    \
    FIELD("count", INTEGER, o->total.by_level[level], "件数", "CASES")
static const struct sw_result_type level_type = {SW_FIELDS(LEVEL_COUNT)};

static void put_levels(const struct sw_result *out, const struct overview *o)
{
    for (size_t level = sw_ruleset_levels(out->rules); level > 0; level--)
        SW_PUT_OBJECT(out, LEVEL_COUNT);
}

#define BACKLOG(FIELD, FIELD_IF)                                                                   \
    FIELD("open_count", INTEGER, b->open, "在办预警", "OPEN CASES")                                \
    FIELD("highest_count", INTEGER, b->highest, "红色", "RED")                                     \
    FIELD("unacknowledged_count", INTEGER, b->unacknowledged, "红色尚未确认",                      \
          "RED, UNACKNOWLEDGED")                                                                   \
    FIELD("late_highest_count", INTEGER, b->late_highest, "红色逾期", "RED, LATE")                 \
    FIELD("late_count", INTEGER, b->late, "逾期合计", "ALL LATE")

#define PLACE(FIELD, FIELD_IF)                                                                     \
    FIELD("code", TEXT, sw_area_code(r, p->area), "代码", "CODE")                                  \
    FIELD("name", TEXT, sw_area_name(r, p->area), "地区", "AREA")                                  \
    BACKLOG(FIELD, FIELD_IF)                                                                       \
    FIELD_IF(contact != SW_NONE, "cadre", CADRE, contact, "联系人", "WHOM TO CALL",                \
             "The leader of the area's team, or the stand-in during a leave.")                     \
    FIELD_IF(phone.n > 0, "phone", PHONE, phone, "手机号", "PHONE")
static const struct sw_result_type place_type = {"PlaceOverview", SW_FIELDS(PLACE)};

static void put_place(const struct sw_result *out, const struct place *p)
{
    const struct sw_registry *r = &out->engine->registry;
    const struct sw_backlog *b = &p->backlog;
    const uint32_t leader = sw_area_leader(out->engine, p->area);
    const uint32_t contact = leader == SW_NONE ? SW_NONE : sw_stands_in(out->engine, leader);
    const struct sw_str phone =
        contact == SW_NONE ? SW_STR("") : sw_registry_text(r, r->cadre[contact].phone);

    SW_PUT_OBJECT(out, PLACE);
}

static void put_places(const struct sw_result *out, const struct overview *o)
{
    for (uint32_t i = 0; i < o->places.n; i++)
        put_place(out, &o->places.at[i]);
}

#define WEEK(FIELD, FIELD_IF)                                                                      \
    FIELD("since", DATE, sw_week_start(week), "周一", "WEEK OF")                                   \
    FIELD_IF(is_known, "alert_count", INTEGER, n[SW_WEEK_ALERTS], "新增预警", "ALERTED")           \
    FIELD_IF(is_known, "true_count", INTEGER, n[SW_WEEK_TRUE], "需帮扶", "IN NEED")                \
    FIELD_IF(is_known, "denied_count", INTEGER, n[SW_WEEK_DENIED], "无风险、信息有误", "DENIED")
static const struct sw_result_type week_type = {
    "WeekOverview", SW_FIELDS(WEEK),
    .description = "The cases of `case list --week`. A week before go-live has no counts."};

static void put_weeks(const struct sw_result *out, const struct overview *o)
{
    const sw_day live = sw_engine_live_since(out->engine);

    for (int i = 0; i < WEEKS; i++) {
        const int32_t week = o->first_week + i;
        const bool is_known = live < sw_week_start(week + 1) || i == WEEKS - 1;
        const uint32_t *n = o->by_week[i];

        SW_PUT_OBJECT(out, WEEK);
    }
}

#define CASES(FIELD, FIELD_IF)                                                                     \
    FIELD("at", INSTANT, sw_call_time(call), "数据截至", "TIME")                                   \
    BACKLOG(FIELD, FIELD_IF)                                                                       \
    FIELD("held_count", INTEGER, o.held, "等待发送", "ALERTS NOT SENT YET")                        \
    FIELD("open_by_level", LIST(OBJECT(level_type)), put_levels(out, &o), "各等级", "BY LEVEL")    \
    FIELD("place_overviews", LIST(OBJECT(place_type)), put_places(out, &o), "各地",                \
          "AREAS, THE MOST URGENT FIRST", .is_sheet = true)                                        \
    FIELD_IF(o.has_weeks, "weeks", LIST(OBJECT(week_type)), put_weeks(out, &o), "近12周",          \
             "TWELVE WEEKS",                                                                       \
             "Absent in a large county until the daemon has read its stored steps after a start.")
static const struct sw_result_type cases_type = {SW_FIELDS(CASES)};

static enum sw_status put_cases(struct sw_call *call)
{
    const struct sw_result *out = sw_call_result(call);
    struct overview o = {.out = out};
    const struct sw_backlog *b = &o.total;

    if (sw_call_area(call, &o.area) != SW_STATUS_OK)
        return SW_STATUS_INVALID;
    if (count_weeks(call, &o) != SW_STATUS_OK)
        return SW_STATUS_FAILED;
    count_total(&o);
    count_places(&o);
    SW_PUT_FIELDS(out, CASES);
    free(o.places.at);
    return SW_STATUS_OK;
}

#define SERVICE(FIELD, FIELD_IF)                                                                   \
    FIELD_IF(call->api != NULL, "sending", CHOICE(sw_sending_type), sw_sending_of(call->api),      \
             "消息", "MESSAGES", "Absent while the daemon is down.")                               \
    FIELD_IF(sw_call_may(call, SW_PERMISSION_RESOLVE, "area", SW_STR("")), "dead_letter_count",    \
             INTEGER, sw_engine_dead_letters(out->engine), "短信未送达", "DEAD LETTERS",           \
             "Of the whole county, for those who may list them.")                                  \
    FIELD("feed_summaries", LIST(OBJECT(sw_feed_summary_type)), sw_feed_summaries_put(out, feeds), \
          "各部门", "FEEDS")
static const struct sw_result_type overview_type = {SW_FIELDS(SERVICE), .base = &cases_type};

/* Writes on the daemon's loop what only that can read, and leaves the counting to a child. */
static enum sw_status report_overview(struct sw_call *call)
{
    const struct sw_feed_context *feeds =
        call->api == NULL ? NULL : sw_feed_context_of(call->api, &call->arena);
    const struct sw_result *out;

    if (sw_call_engine(call) == NULL)
        return SW_STATUS_FAILED;
    out = sw_call_result(call);
    SW_PUT_FIELDS(out, SERVICE);
    return call->api == NULL ? put_cases(call) : sw_call_in_child(call, put_cases);
}

const struct sw_operation sw_overview_operations[] = {
    {
        .name = "report overview",
        .summary = N_("Show how the county is doing now, and which township needs a call"),
        .details = N_("This is the first page of the workbench. `case list` has the cases behind "
                      "each count."),
        .args = SW_ARGS(SW_ARG_AREA),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_ENGINE,
        .is_quick = true,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/overview",
        .handler = report_overview,
        .result = &overview_type,
    },
    {0},
};

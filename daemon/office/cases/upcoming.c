/* upcoming.c - the operation that lists an outlook, with its totals for each day. An item is a
 * struct sw_upcoming. */
#include "api/access/audit.h"
#include "office/cases/cases_internal.h"
#include "office/cases/outlook.h"
#include "office/messages/messages.h"
#include "service/delivery/outbox.h"
#include <stdlib.h>

enum { DAYS_USUAL = 7, DAYS_MAX = 31 };

/* The context of a listing. */
struct view {
    struct sw_outlook outlook;
    sw_day today;
    bool has_message_texts; /* they may name families outside the reader's areas */
    uint32_t count[DAYS_MAX + 1][SW_UPCOMING_KINDS]; /* of the listed items, by day from today */
};

static const struct sw_result_type kind_type = {
    "UpcomingKind", SW_CHOICES([SW_UPCOMING_TEXT] = SW_CHOICE("text", "短信"),
                               [SW_UPCOMING_CALL] = SW_CHOICE("call", "电话"),
                               [SW_UPCOMING_GROUP] = SW_CHOICE("group", "群消息"),
                               [SW_UPCOMING_DEADLINE] = SW_CHOICE("deadline", "到时限"),
                               [SW_UPCOMING_ESCALATION] = SW_CHOICE("escalation", "上报"),
                               [SW_UPCOMING_LEVEL] = SW_CHOICE("level", "等级变化"),
                               [SW_UPCOMING_STEP] = SW_CHOICE("step", "其他变化"))};

/* ---- fields ------------------------------------------------------------------------------- */

static uint32_t place_of_case(const struct sw_listing *l, uint32_t index)
{
    return sw_place_of(l->out.engine, sw_case_at(l->out.engine, index)->subject);
}

/* Writes the numbers of the cases that the reader may see. A case that is still to be opened has
 * none, because any input may take that number first. */
static void put_cases(const struct sw_listing *l, const struct sw_upcoming *u)
{
    const struct view *v = l->context;

    for (uint32_t i = 0; i < u->n_cases; i++) {
        if (u->cases[i] < v->outlook.n_cases &&
            sw_reader_may(&l->out, l->permission, place_of_case(l, u->cases[i])))
            SW_PUT(&l->out, INTEGER, sw_case_number(l->out.engine, u->cases[i]));
    }
}

#define UPCOMING(FIELD, FIELD_IF)                                                                  \
    FIELD("at", INSTANT, u->at, "时间", "TIME")                                                    \
    FIELD_IF(u->count > 1, "count", INTEGER, u->count, "当天次数", "TIMES",                        \
             "How often it happens that day, from `at` on, if more than once.", .is_rare = true)   \
    FIELD("kind", CHOICE(kind_type), u->kind, "事项", "WHAT")                                      \
    FIELD_IF(is_message, "message_kind", ENUM(sw_message_kind_type), u->message_kind, "类型",      \
             "KIND", .is_rare = true)                                                              \
    FIELD("case_numbers", LIST(INTEGER), put_cases(l, u), "个案", "CASES",                         \
          "Only cases that exist today.")                                                          \
    FIELD_IF(u->subject != SW_NONE && !sw_is_area(u->subject), "household", HOUSEHOLD, u->subject, \
             "农户", "HOUSEHOLD")                                                                  \
    FIELD_IF(u->subject != SW_NONE && u->area != SW_NONE, "area", AREA, u->area, "地区", "AREA")   \
    FIELD_IF(u->kind == SW_UPCOMING_LEVEL, "old_level", LEVEL, level[u->old_level].name, "原等级", \
             "OLD LEVEL", .is_rare = true)                                                         \
    FIELD_IF(u->subject != SW_NONE, "level", LEVEL, level[u->level].name, "等级", "LEVEL")         \
    FIELD_IF(u->cadre != SW_NONE, "cadre", CADRE, u->cadre, "干部", "CADRE",                       \
             "Who gets the message, or else handles the case.")                                    \
    FIELD_IF(is_message, "gateway", TEXT, u->gateway, "网关", "GATEWAY", .is_wide = true)          \
    FIELD_IF(u->text.n > 0 && (!is_message || v->has_message_texts), "text", TEXT, u->text,        \
             "内容", "TEXT", "That of a message is only for callers on the server.")

const struct sw_result_type sw_upcoming_type = {"Upcoming", SW_FIELDS(UPCOMING)};

static void put_item(struct sw_listing *l, const void *item)
{
    const struct view *v = l->context;
    const struct sw_upcoming *u = item;
    const struct sw_level *level = l->out.engine->rules->level;
    const bool is_message = u->message_kind.n > 0;

    SW_PUT_FIELDS(&l->out, UPCOMING);
}

#define DAY(FIELD, FIELD_IF)                                                                       \
    FIELD("day", DATE, v->today + i, "日期", "DAY")                                                \
    FIELD("text_count", INTEGER, n[SW_UPCOMING_TEXT], "短信", "TEXTS")                             \
    FIELD("call_count", INTEGER, n[SW_UPCOMING_CALL], "电话", "CALLS")                             \
    FIELD("group_message_count", INTEGER, n[SW_UPCOMING_GROUP], "群消息", "TO GROUPS")             \
    FIELD("deadline_count", INTEGER, n[SW_UPCOMING_DEADLINE], "到时限", "DEADLINES")               \
    FIELD("escalation_count", INTEGER, n[SW_UPCOMING_ESCALATION], "上报", "ESCALATIONS")           \
    FIELD("level_change_count", INTEGER, n[SW_UPCOMING_LEVEL], "等级变化", "LEVELS")

static const struct sw_result_type day_type = {"UpcomingDay", SW_FIELDS(DAY)};

static void put_days(const struct sw_result *out, const struct view *v, int32_t days)
{
    for (int32_t i = 0; i <= days; i++) {
        const uint32_t *n = v->count[i];

        SW_PUT_OBJECT(out, DAY);
    }
}

#define TOTALS(FIELD, FIELD_IF)                                                                    \
    FIELD("daily_totals", LIST(OBJECT(day_type)), put_days(sw_call_result(call), &v, days),        \
          "每天合计", "BY DAY", "They count all pages.")

const struct sw_result_type sw_upcoming_totals_type = {SW_FIELDS(TOTALS)};

/* ---- the list ----------------------------------------------------------------------------- */

static void each_item(struct sw_listing *l)
{
    struct view *v = l->context;

    for (uint32_t i = 0; i < v->outlook.rows.n; i++) {
        const struct sw_upcoming *u = &v->outlook.rows.at[i];
        const sw_day day = sw_local_day(l->out.engine, u->at);
        const uint32_t before = l->total;

        sw_listing_offer(l, u);
        v->count[day > v->today ? day - v->today : 0][u->kind] += l->total > before ? u->count : 0;
    }
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    (void)l;
    return ((const struct sw_upcoming *)item)->area;
}

/* Checks whether a digest names a case of the listed areas, although it begins with another. */
static bool names_covered_case(const struct sw_listing *l, const void *item)
{
    const struct sw_upcoming *u = item;

    for (uint32_t i = 0; i < u->n_cases; i++) {
        if (sw_listing_covers(l, place_of_case(l, u->cases[i])))
            return true;
    }
    return false;
}

static bool is_of_case(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    const struct sw_upcoming *u = item;

    for (uint32_t i = 0; i < u->n_cases; i++) {
        if (sw_case_number(l->out.engine, u->cases[i]) == wanted.number)
            return true;
    }
    return false;
}

static bool is_of_cadre(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    const struct sw_engine *e = l->out.engine;
    const uint32_t cadre = ((const struct sw_upcoming *)item)->cadre;

    return cadre != SW_NONE &&
           sw_is_same_person(e, cadre, sw_intern_find(&e->registry.cadre_id, wanted.text));
}

static bool is_of_kind(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    return ((const struct sw_upcoming *)item)->kind == wanted.number;
}

static struct sw_sort_key soonest_first(const struct sw_listing *l, const void *item)
{
    const struct sw_upcoming *u = item;

    (void)l;
    return SW_SORT_KEY(u->at, u->ordinal);
}

static const struct sw_resource upcoming_resource = {
    .type = &sw_upcoming_type,
    .put = put_item,
    .each = each_item,
    .area_of = area_of,
    .is_also_visible = names_covered_case,
    SW_FILTERS(
        {{"case", "CASE", N_("only about this case"), SW_ARG_NUMBER, .kind = "case"},
         .matches = is_of_case},
        {{"cadre", "CADRE", N_("only this person's messages and cases: an id, name or phone"),
          .kind = "cadre"},
         .matches = is_of_cadre},
        {{"kind", "KIND", .help = N_("only this kind")}, is_of_kind, &kind_type}),
    SW_ORDERS({"time", soonest_first, .is_natural = true}),
};

/* ---- the operation ------------------------------------------------------------------------ */

/* Returns the area that alone lives on, or SW_NONE for the whole county. */
static uint32_t living_area(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const uint32_t index = sw_case_find(e, sw_arg_number(call, "case", 0));

    return index == SW_NONE || !sw_arg_flag(call, "nearby")
               ? SW_NONE
               : sw_place_of(e, sw_case_at(e, index)->subject);
}

static enum sw_status list_in_child(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const uint32_t area = living_area(call);
    const int32_t days = (int32_t)sw_arg_number(call, "days", DAYS_USUAL);
    struct view v = {.today = sw_local_day(e, sw_service_now(call->api->service)),
                     .has_message_texts = call->caller == SW_CALLER_LOCAL};
    const size_t waiting = sw_outbox_count_until(call->api->outbox, SW_TIME_NEVER);
    enum sw_status status;

    v.outlook = sw_outlook_until(call, sw_local_midnight(e, v.today + days + 1), area);
    if (!sw_arg_flag(call, "repeats"))
        sw_outlook_fold(&v.outlook, e);
    status = sw_call_list_from(call, &v);
    SW_PUT_FIELDS(sw_call_result(call), TOTALS);
    sw_call_note(call, _("This supposes that no data comes in, that nobody answers, and that every "
                         "text is delivered."));
    if (area != SW_NONE)
        sw_call_note(call, _("Other villages stand still. Supervisors' digests are not listed, and "
                             "texts to people who work there too may leave at other times."));
    if (waiting > 0)
        sw_call_note(call,
                     _("Messages that wait in the outbox are not listed (%zu now). While a gateway "
                       "fails, texts leave later than shown."),
                     waiting);
    free(v.outlook.rows.at);
    return status;
}

/* Checks the arguments first, because an empty list would be believed. */
static enum sw_status upcoming(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_str number = sw_arg(call, "case"), cadre = sw_arg(call, "cadre");

    if (sw_arg_number(call, "days", 0) > DAYS_MAX)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("days must be from 0 to %d"),
                            DAYS_MAX);
    if (number.n == 0 && sw_arg_flag(call, "nearby"))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("give --nearby only with --case"));
    if (number.n > 0 && (sw_case_find(e, sw_arg_number(call, "case", 0)) == SW_NONE ||
                         !sw_call_may(call, call->op->permission, "case", number)))
        return sw_call_fail(call, SW_STATUS_NOT_FOUND,
                            _("this case does not exist or is not yours"));
    if (cadre.n > 0 && sw_intern_find(&e->registry.cadre_id, cadre) == SW_NONE)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no %.*s"), SW_STR_ARG(cadre));
    if (sw_engine_in_backfill(e))
        return sw_call_fail(call, SW_STATUS_CONFLICT,
                            _("no time passes until the backfill has ended"));
    /* The operation's own record names only the list. A local caller's names the case. */
    if (number.n > 0 && call->caller != SW_CALLER_LOCAL)
        sw_audit_view(call, sw_call_subject(call, "case", number));
    call->is_short = living_area(call) != SW_NONE;
    return sw_call_in_child(call, list_in_child);
}

const struct sw_operation sw_upcoming_operations[] = {
    {
        .name = "upcoming",
        .is_common = true,
        .summary = N_("List the texts, deadlines, escalations and levels of the coming days"),
        .details = N_("A copy of the running county lives through those days without input. "
                      "Nothing is stored or sent."),
        .args = SW_ARGS(
            {"days", "N", N_("look this many days beyond today, up to 31; 7 by default"),
             .type = SW_ARG_NUMBER},
            {"repeats", NULL, N_("give each repeat within a day its own row"), .type = SW_ARG_FLAG},
            {"nearby", NULL, N_("with --case: let only its village live on, which is quick"),
             .type = SW_ARG_FLAG}),
        .example = "--days 7 --case 100",
        .is_long = true,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/upcoming",
        .uses_county_term = true,
        .handler = upcoming,
        .resource = &upcoming_resource,
        .result = &sw_upcoming_totals_type,
        .render = sw_upcoming_print,
        .default_limit = 100,
    },
    {0},
};

/* holiday.c - operations that show and enter one year of calendar.yaml. */
#include "setting.h"
#include <shouwang/base/date.h>
#include <shouwang/base/utf8.h>
#include <shouwang/model/calendar.h>

/* Limits far above any official holiday schedule of the State Council. They keep one person from
 * suspending the deadlines of all cases. */
enum { DAYS_OFF_MAX = 45, WORKDAYS_MAX = 20, NAME_CHARACTERS = 30 };

static struct sw_civil today(struct sw_call *call)
{
    return sw_civil_of(
        sw_zone_day(sw_ruleset_schema(sw_call_rules(call))->zone, sw_call_viewer(call)->now));
}

/* Returns the argument "year". By default that is the first year from this one on that the calendar
 * lacks, but at most next year. Returns 0 after recording an error. */
static int32_t year_of(struct sw_call *call)
{
    int32_t now = today(call).year;
    int64_t year = sw_arg_number(
        call, "year", now + sw_calendar_has(sw_ruleset_calendar(sw_call_rules(call)), now));

    if (year >= now - 1 && year <= now + 1)
        return (int32_t)year;
    sw_call_fail(call, SW_STATUS_INVALID, _("the year must be from %d to %d"), (int)now - 1,
                 (int)now + 1);
    return 0;
}

static struct sw_str key_of(struct sw_call *call, int32_t year)
{
    return sw_arena_printf(&call->arena, "%d", (int)year);
}

static void put_holiday(struct sw_str name, sw_day from, sw_day to, struct sw_jw *w)
{
    char date[SW_DATE_SIZE];

    sw_jw_object(w);
    sw_jw_member(w, "name", name);
    sw_jw_member(w, "from", sw_str(sw_date_format(from, date)));
    if (to != from)
        sw_jw_member(w, "to", sw_str(sw_date_format(to, date)));
    sw_jw_end(w);
}

/* ---- holiday show ------------------------------------------------------------------------- */

/* Returns the name of the statutory holiday whose break lasts from `from` to `to`. The seasons of
 * the holidays do not overlap, except that Mid-Autumn can join National Day. */
static const char *statutory_name(sw_day from, sw_day to)
{
    /* the last date, as month * 100 + day, on which each break can begin */
    static const struct {
        int until;
        const char *name;
    } seasons[] = {{101, "元旦"}, {228, "春节"}, {415, "清明节"}, {501, "劳动节"}, {630, "端午节"}};
    const struct sw_civil first = sw_civil_of(from);
    const sw_day national_day = sw_day_of(first.year, 10, 1);

    for (size_t i = 0; i < SW_COUNTOF(seasons); i++) {
        if (first.month * 100 + first.day <= seasons[i].until)
            return seasons[i].name;
    }
    return from <= national_day && national_day <= to ? "国庆节" : "中秋节";
}

/* Writes the provisional calendar of a year as calendar.yaml would list it: each run of days off
 * that has a statutory holiday. */
static void put_provisional(int32_t year, struct sw_jw *w)
{
    const sw_day last = sw_day_of(year, 12, 31);

    sw_jw_object(w);
    sw_jw_list(w, "holidays");
    for (sw_day day = sw_day_of(year, 1, 1); day <= last; day++) {
        const sw_day from = day;
        bool has_holiday = false;

        for (; day <= last && !sw_calendar_is_working(NULL, day); day++)
            has_holiday |= sw_statutory_is_off(day);
        if (has_holiday)
            put_holiday(sw_str(statutory_name(from, day - 1)), from, day - 1, w);
    }
    sw_jw_end(w);
    sw_jw_end(w);
}

static enum sw_status holiday_show(struct sw_call *call)
{
    const struct sw_ruleset *rs = sw_call_rules(call);
    const struct sw_civil now = today(call);
    const int32_t year = year_of(call);
    struct sw_setting_state state;

    if (year == 0)
        return SW_STATUS_INVALID;
    state = sw_setting_state(rs, SW_CALENDAR_FILE, key_of(call, year), &call->arena);
    sw_jw_member_int(&call->w, "year", year);
    sw_jw_member_int(&call->w, "missing",
                     sw_ruleset_missing_year(rs, sw_day_of(now.year, now.month, now.day)));
    sw_jw_member_bool(&call->w, "is_provisional", state.value.n == 0);
    sw_jw_key(&call->w, "calendar");
    if (state.value.n > 0)
        sw_jw_raw(&call->w, state.value);
    else
        put_provisional(year, &call->w);
    sw_call_put_setting(call, SW_CALENDAR_FILE, key_of(call, year));
    return SW_STATUS_OK;
}

/* ---- holiday set -------------------------------------------------------------------------- */

/* Writes the holiday "NAME,FROM[,TO]" and adds its length to *days. Returns false if it is
 * malformed. A name may contain commas. */
static bool put_typed_holiday(struct sw_str typed, int64_t *days, struct sw_jw *w)
{
    const size_t date = strlen(",2027-01-01");
    sw_day day[2];
    size_t n = 0;

    while (n < 2 && typed.n > date && typed.p[typed.n - date] == ',' &&
           sw_date_parse(sw_str_sub(typed, typed.n - date + 1, date), &day[n])) {
        typed.n -= date;
        n++;
    }
    if (n == 0 || sw_utf8_length(typed) > NAME_CHARACTERS)
        return false;
    put_holiday(sw_str_trim(typed), day[n - 1], day[0], w);
    *days += day[0] - day[n - 1] + 1;
    return true;
}

/* Writes the year that the arguments describe, as calendar.yaml has it. */
static enum sw_status put_typed_year(struct sw_call *call, struct sw_jw *w)
{
    struct sw_str notice = sw_utf8_prefix(sw_str_trim(sw_arg(call, "notice")), NAME_CHARACTERS);
    int64_t days = 0;
    int workdays = 0;

    sw_jw_object(w);
    if (notice.n > 0)
        sw_jw_member(w, "notice", notice);
    sw_jw_list(w, "holidays");
    for (const struct sw_json *v = sw_arg_values(call, "holiday"); v != NULL; v = v->next) {
        if (!put_typed_holiday(v->text, &days, w))
            return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                                _("\"%s\": expected a holiday's name, first day and last day"),
                                v->text.p);
    }
    sw_jw_end(w);
    sw_jw_list(w, "workdays");
    for (const struct sw_json *v = sw_arg_values(call, "workday"); v != NULL; v = v->next) {
        sw_jw_str(w, v->text);
        workdays++;
    }
    sw_jw_end(w);
    sw_jw_end(w);
    if (days > DAYS_OFF_MAX || workdays > WORKDAYS_MAX)
        return sw_call_fail(call, SW_STATUS_INVALID,
                            _("a year has at most %d days of holidays and %d working weekend days; "
                              "compare the dates with the notice"),
                            DAYS_OFF_MAX, WORKDAYS_MAX);
    return SW_STATUS_OK;
}

static enum sw_status holiday_set(struct sw_call *call)
{
    const int32_t year = year_of(call);
    const bool resets = sw_arg_flag(call, "reset");
    struct sw_setting change = {SW_CALENDAR_FILE, key_of(call, year),
                                .version = sw_arg(call, "version")};
    enum sw_status status = SW_STATUS_OK;
    struct sw_buf value = {0};

    if (year == 0)
        return SW_STATUS_INVALID;
    if ((sw_arg_values(call, "holiday") == NULL) != resets)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("give either holidays or --reset"));
    if (!resets)
        status = put_typed_year(call, &(struct sw_jw){.out = &value});
    change.value = sw_buf_move(&value, &call->arena);
    if (status != SW_STATUS_OK)
        return status;
    return sw_call_change_settings(
        call, &change, 1,
        sw_arena_printf(&call->arena, "%s%d年节假日", resets ? "撤回" : "录入", (int)year));
}

#define YEAR(required)                                                                             \
    {                                                                                              \
        "year", "YEAR", N_("last year, this year or next year"),                                   \
            .type = SW_ARG_NUMBER, .is_required = (required), .is_positional = true                \
    }

const struct sw_operation sw_holiday_operations[] = {
    {
        .name = "holiday show",
        .summary = N_("Show a year's holidays and working weekends"),
        .details = N_("A year that has not been entered shows the statutory holidays, which apply "
                      "meanwhile."),
        .args = SW_ARGS(YEAR(false)),
        .example = "2027",
        .kind = SW_OP_DOCUMENT,
        .permission = SW_PERMISSION_TUNE,
        .handler = holiday_show,
    },
    {
        .name = "holiday set",
        .summary = N_("Enter a whole year's holidays; the deadlines of open cases follow"),
        .details = N_("The change takes effect at once, and is kept in the database. If the same "
                      "entry is later changed in the rule folder, the folder takes precedence."),
        .args = SW_ARGS(
            YEAR(true),
            {"holiday", "NAME,FROM,TO", N_("a holiday with its first and last day"),
             .is_repeated = true},
            {"workday", "DATE", N_("a Saturday or Sunday that is worked in exchange"),
             .type = SW_ARG_DATE, .is_repeated = true},
            {"notice", "TEXT", N_("the number of the State Council's notice"), .type = SW_ARG_TEXT},
            SW_ARG_SETTING_RESET, SW_ARG_SETTING_VERSION),
        .example = "2027 --holiday 春节,2027-02-05,2027-02-12 --workday 2027-02-14",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_TUNE,
        .handler = holiday_set,
    },
    {0},
};

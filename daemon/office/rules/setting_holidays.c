/* setting_holidays.c - the holidays of last year, this year and next year as settings. */
#include "base/text/utf8.h"
#include "office/rules/rules_internal.h"
#include <shouwang/base/date.h>
#include <shouwang/model/calendar.h>

/* Limits far above any official holiday schedule of the State Council. They keep one person from
 * suspending the deadlines of all cases. */
enum { DAYS_OFF_MAX = 45, WORKDAYS_MAX = 20, NAME_CHARACTERS = 30 };
enum { YEARS = 3 };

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

static bool describe(struct sw_named_setting *s)
{
    struct sw_call *call = s->call;
    sw_day today = sw_zone_day(sw_call_schema(call)->zone, sw_call_viewer(call)->now);
    int year = sw_civil_of(today).year - 1 + (int)s->index;
    struct sw_buf provisional = {0};

    if (s->index >= YEARS)
        return false;
    put_provisional(year, &(struct sw_jw){.out = &provisional});
    s->key = sw_arena_printf(&call->arena, "%d", year);
    s->title = sw_arena_printf(&call->arena, "%d年节假日", year);
    s->built_in = sw_buf_move(&provisional, &call->arena);
    return true;
}

static struct sw_str text_in(const struct sw_yaml *map, const char *key)
{
    const struct sw_yaml *y = sw_yaml_get(map, key);

    return y == NULL ? SW_STR("") : y->text;
}

static void check(const struct sw_named_setting *s, const struct sw_yaml *value,
                  struct sw_diag *diag)
{
    const struct sw_yaml *holidays = sw_yaml_get(value, "holidays");
    const struct sw_yaml *workdays = sw_yaml_get(value, "workdays");
    bool is_wordy = sw_utf8_length(text_in(value, "notice")) > NAME_CHARACTERS;
    int64_t days = 0;
    sw_day from, to;

    (void)s;
    for (const struct sw_yaml *h = holidays == NULL ? NULL : holidays->first; h != NULL;
         h = h->next) {
        is_wordy |= sw_utf8_length(text_in(h, "name")) > NAME_CHARACTERS;
        days++;
        if (sw_date_parse(text_in(h, "from"), &from) && sw_date_parse(text_in(h, "to"), &to) &&
            to > from)
            days += to - from;
    }
    if (days == 0 || is_wordy)
        sw_diag_add(
            diag, SW_ERROR, value->at,
            _("expected at least one holiday, and at most %d characters in a name or notice"),
            NAME_CHARACTERS);
    if (days > DAYS_OFF_MAX || (workdays != NULL && workdays->count > WORKDAYS_MAX))
        sw_diag_add(diag, SW_ERROR, value->at,
                    _("a year has at most %d days of holidays and %d working weekend days; "
                      "compare the dates with the notice"),
                    DAYS_OFF_MAX, WORKDAYS_MAX);
}

const struct sw_setting_kind sw_holiday_settings = {
    .name = "holidays",
    .label = "节假日",
    .file = SW_CALENDAR_FILE,
    .describe = describe,
    .check = check,
};

/* written_time.c - reads days and times of which people write only some parts. */
#include "base/text/written_time.h"
#include "base/text/cell.h"
#include "base/text/scan.h"
#include <strings.h>

enum { TEXT_SIZE = 200, NOON = 12, HALF_YEAR = 183 };

struct reader {
    struct sw_str rest;
    struct sw_written_time *w;
    bool is_afternoon;
    bool has_month; /* the text has given the month, so the next number is the day */
};

/* Takes the first of the words, which are separated by "|", that the rest begins with. Returns its
 * position from 1, or 0. */
static int32_t take(struct reader *r, const char *words)
{
    struct sw_str list = sw_str(words), word;

    for (int32_t i = 1; sw_str_split(&list, '|', &word); i++) {
        if (r->rest.n >= word.n && strncasecmp(r->rest.p, word.p, word.n) == 0) {
            r->rest = sw_str_sub(r->rest, word.n, r->rest.n);
            return i;
        }
    }
    return 0;
}

/* Takes a number of at most four digits, or returns -1. */
static int32_t take_number(struct reader *r)
{
    const size_t digits = sw_digits_at(r->rest, 0);
    int32_t n = 0;

    if (digits == 0 || digits > 4)
        return -1;
    for (size_t i = 0; i < digits; i++)
        n = 10 * n + (r->rest.p[i] - '0');
    r->rest = sw_str_sub(r->rest, digits, r->rest.n);
    return n;
}

static bool take_clock(struct reader *r, int32_t hour)
{
    int32_t minute = take(r, "半") > 0 ? 30 : take_number(r);

    if (take(r, ":") > 0)
        take_number(r);
    take(r, "分");
    minute = minute < 0 ? 0 : minute;
    r->w->minutes = 60 * (r->is_afternoon && hour < NOON ? hour + NOON : hour) + minute;
    r->w->has_time = true;
    return minute < 60 && r->w->minutes <= 24 * 60;
}

/* Takes the rest of a date such as 2026-03-07 or 3.7, after its first number and `separator`. */
static bool take_date(struct reader *r, int32_t first, const char *separator)
{
    r->w->month = first;
    if (first > NOON) {
        r->w->year = first;
        r->w->month = take_number(r);
        if (first < 1000 || take(r, separator) == 0)
            return false;
    }
    r->w->day = take_number(r);
    return r->w->month > 0 && r->w->day > 0;
}

static bool take_part(struct reader *r)
{
    static const char *const separators[] = {"-", "/", "."};
    const int32_t n = take_number(r);
    int32_t separator;

    if (n >= 0 && take(r, ":|时|点") > 0)
        return take_clock(r, n);
    if (n <= 0)
        return false;
    if (take(r, "年") > 0) {
        r->w->year = n;
        return n >= 1000;
    }
    if (take(r, "月") > 0) {
        r->w->month = n;
        r->has_month = true;
        return true;
    }
    separator = r->has_month ? 0 : take(r, "-|/|.");
    if (separator > 0)
        return take_date(r, n, separators[separator - 1]);
    take(r, "日|号");
    r->w->day = n;
    return true;
}

static bool take_weekday(struct reader *r)
{
    int32_t day = take(r, "monday|tuesday|wednesday|thursday|friday|saturday|sunday|"
                          "mon|tue|wed|thu|fri|sat|sun");

    if (day == 0 && take(r, "星期|周|礼拜") > 0)
        day = take(r, "天") > 0 ? 7 : take(r, "一|二|三|四|五|六|日");
    if (day > 0)
        r->w->weekday = (day - 1) % 7 + 1;
    return day > 0;
}

static bool take_word(struct reader *r)
{
    if (take(r, "(") > 0) {
        struct sw_str remark;

        return sw_str_split(&r->rest, ')', &remark);
    }
    if (take(r, "次日|翌日|第二天|明天|tomorrow") > 0)
        return r->w->is_next_day = true;
    if (take(r, "下午|晚上|晚") > 0)
        return r->is_afternoon = true;
    return take_weekday(r) || take(r, " |\n|\r|,|当日|当天|今天|today|上午|早上|早|凌晨|T") > 0;
}

/* Reads a date that is one long number, such as 20260307 or a spreadsheet's serial number. */
static bool read_number(struct sw_str text, struct sw_written_time *w)
{
    sw_time of_day;
    sw_day day;

    if (!sw_cell_date(text, NULL, &day, &of_day))
        return false;
    w->year = sw_civil_of(day).year;
    w->month = sw_civil_of(day).month;
    w->day = sw_civil_of(day).day;
    if (of_day != 0) {
        w->minutes = (int32_t)((of_day / SW_SECOND + 30) / 60);
        w->has_time = true;
    }
    return true;
}

bool sw_written_time_read(struct sw_str text, struct sw_written_time *from,
                          struct sw_written_time *until)
{
    char buffer[TEXT_SIZE];
    struct reader r = {.w = from};

    if (text.n == 0 || text.n >= sizeof(buffer))
        return text.n == 0;
    r.rest = sw_cell_narrow(text, buffer, sizeof(buffer));
    if (sw_digits_at(r.rest, 0) > 4)
        return read_number(r.rest, from);
    while (r.rest.n > 0) {
        if (take(&r, "至|到|--|-|~|——|—|–") > 0) {
            if (until == NULL || r.w == until)
                return false;
            r = (struct reader){.rest = r.rest, .w = until};
        } else if (!(sw_digits_at(r.rest, 0) > 0 ? take_part(&r) : take_word(&r))) {
            return false;
        }
    }
    return true;
}

bool sw_written_day(const struct sw_written_time *w, sw_day near, sw_day *day)
{
    struct sw_civil c = sw_civil_of(near);

    if (w->day == 0) {
        *day = near + (w->weekday == 0 ? w->is_next_day : (w->weekday - sw_weekday(near) + 7) % 7);
        return w->month == 0 && w->year == 0;
    }
    if (w->month != 0)
        c.month = w->month;
    else if (w->day < c.day)
        c.month = c.month % 12 + 1;
    if (w->year != 0)
        c.year = w->year;
    else if (c.month <= 12 && sw_day_of(c.year, c.month, 1) < near - HALF_YEAR)
        c.year++;
    else if (c.month <= 12 && sw_day_of(c.year, c.month, 1) > near + HALF_YEAR)
        c.year--;
    if (!sw_date_valid(c.year, c.month, w->day))
        return false;
    *day = sw_day_of(c.year, c.month, w->day);
    return true;
}

sw_time sw_local_instant(const struct sw_zone *zone, sw_day day, int32_t minutes)
{
    return sw_zone_midnight(zone, day) + SW_SECOND * 60 * minutes;
}

/* statutory.c - China's statutory holidays, for years without a State Council notice.
 *
 * 全国年节及纪念日放假办法, as amended in November 2024 and in force since 2025, gives thirteen
 * days: 1 January, the eve and the first three days of the lunar year, Qingming, 1 and 2 May, the
 * Dragon Boat Festival, Mid-Autumn, and 1 to 3 October. For each that falls on a weekend, the next
 * weekday that is no holiday is off in lieu. Worked weekends are known only from the notice.
 *
 * The movable dates are a table, because ICU's Chinese calendar is known to be a day off where the
 * new moon is close to midnight, as in 2027 and 2030. The table was computed with lunar-javascript
 * 1.7.7 (MIT), and every entry was checked against the new moons and the solar longitude that
 * astronomy-engine 2.1.19 (MIT) gives for UTC+8. */
#include "base/text/i18n.h"
#include <shouwang/model/calendar.h>

enum { FIRST_YEAR = 2025, HOLIDAYS_MAX = 13 };
/* upper limit on the length of one holiday break in days, including weekends and days off in
 * lieu */
enum { LONGEST_BREAK = 7 };

/* The dates of the four holidays that move from year to year, with one row per year from FIRST_YEAR
 * on. Each date is month * 100 + day. */
static const struct {
    int16_t new_year, qingming, dragon_boat, mid_autumn;
} movable[] = {
    {129, 404, 531, 1006}, /* 2025: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {217, 405, 619, 925},  /* 2026: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {206, 405, 609, 915},  /* 2027: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {126, 404, 528, 1003}, /* 2028: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {213, 404, 616, 922},  /* 2029: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {203, 405, 605, 912},  /* 2030: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {123, 405, 624, 1001}, /* 2031: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {211, 404, 612, 919},  /* 2032: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {131, 404, 601, 908},  /* 2033: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {219, 405, 620, 927},  /* 2034: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {208, 405, 610, 916},  /* 2035: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {128, 404, 530, 1004}, /* 2036: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {215, 404, 618, 924},  /* 2037: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {204, 405, 607, 913},  /* 2038: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {124, 405, 527, 1002}, /* 2039: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {212, 404, 614, 920},  /* 2040: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {201, 404, 603, 910},  /* 2041: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {122, 404, 622, 928},  /* 2042: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {210, 405, 611, 917},  /* 2043: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {130, 404, 531, 1005}, /* 2044: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {217, 404, 619, 925},  /* 2045: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {206, 404, 608, 915},  /* 2046: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {126, 405, 529, 1004}, /* 2047: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {214, 404, 615, 922},  /* 2048: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {202, 404, 604, 911},  /* 2049: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {123, 404, 623, 930},  /* 2050: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {211, 405, 613, 919},  /* 2051: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {201, 404, 601, 907},  /* 2052: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {219, 404, 620, 926},  /* 2053: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {208, 404, 610, 916},  /* 2054: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {128, 405, 530, 1005}, /* 2055: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {215, 404, 617, 924},  /* 2056: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {204, 404, 606, 913},  /* 2057: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {124, 404, 625, 1002}, /* 2058: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {212, 405, 614, 921},  /* 2059: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {202, 404, 603, 909},  /* 2060: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {121, 404, 622, 928},  /* 2061: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {209, 404, 611, 917},  /* 2062: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {129, 405, 601, 1006}, /* 2063: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
    {217, 404, 619, 925},  /* 2064: Lunar New Year, Qingming, Dragon Boat, Mid-Autumn (MMDD) */
};

static bool is_in_table(int32_t year)
{
    return year >= FIRST_YEAR && year < FIRST_YEAR + (int32_t)SW_COUNTOF(movable);
}

static sw_day day_in(int32_t year, int date)
{
    return sw_day_of(year, date / 100, date % 100);
}

/* Fills `out` with the year's statutory holidays and returns their number. Weekdays that are off in
 * lieu of a holiday on a weekend are not included. */
static size_t holidays_of(int32_t year, sw_day out[HOLIDAYS_MAX])
{
    static const int fixed[] = {101, 501, 502, 1001, 1002, 1003};
    size_t n = 0;

    for (size_t i = 0; i < SW_COUNTOF(fixed); i++)
        out[n++] = day_in(year, fixed[i]);
    if (!is_in_table(year))
        return n;
    for (int i = -1; i < 3; i++)
        out[n++] = day_in(year, movable[year - FIRST_YEAR].new_year) + i;
    out[n++] = day_in(year, movable[year - FIRST_YEAR].qingming);
    out[n++] = day_in(year, movable[year - FIRST_YEAR].dragon_boat);
    out[n++] = day_in(year, movable[year - FIRST_YEAR].mid_autumn);
    return n;
}

static bool is_among(sw_day day, const sw_day *days, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (days[i] == day)
            return true;
    }
    return false;
}

bool sw_is_weekend(sw_day day)
{
    int weekday = sw_weekday(day);

    return weekday == 0 || weekday == 6;
}

bool sw_statutory_is_off(sw_day day)
{
    int32_t year = sw_civil_of(day).year;
    sw_day holidays[HOLIDAYS_MAX];
    size_t n = year < FIRST_YEAR ? 0 : holidays_of(year, holidays);
    int owed = 0;

    for (sw_day d = day - LONGEST_BREAK; d < day; d++) {
        if (is_among(d, holidays, n))
            owed += sw_is_weekend(d);
        else if (owed > 0 && !sw_is_weekend(d))
            owed--;
    }
    return is_among(day, holidays, n) || (owed > 0 && !sw_is_weekend(day));
}

void sw_provisional_put(int32_t year, struct sw_buf *out)
{
    if (is_in_table(year))
        sw_buf_printf(out,
                      _("%d is provisional: the statutory holidays apply until the State Council's "
                        "notice, which calendar.yaml lacks, is added to local.yaml"),
                      (int)year);
    else
        sw_buf_printf(out,
                      _("%d is provisional and incomplete: its lunar holidays and Qingming are "
                        "unknown and count as working days; calendar.yaml lacks the year, so "
                        "add it to local.yaml"),
                      (int)year);
}

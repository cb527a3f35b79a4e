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
#include <shouwang/base/i18n.h>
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
    {129, 404, 531, 1006}, /* movable holidays of 2025, as MMDD */
    {217, 405, 619, 925},  /* movable holidays of 2026, as MMDD */
    {206, 405, 609, 915},  /* movable holidays of 2027, as MMDD */
    {126, 404, 528, 1003}, /* movable holidays of 2028, as MMDD */
    {213, 404, 616, 922},  /* movable holidays of 2029, as MMDD */
    {203, 405, 605, 912},  /* movable holidays of 2030, as MMDD */
    {123, 405, 624, 1001}, /* movable holidays of 2031, as MMDD */
    {211, 404, 612, 919},  /* movable holidays of 2032, as MMDD */
    {131, 404, 601, 908},  /* movable holidays of 2033, as MMDD */
    {219, 405, 620, 927},  /* movable holidays of 2034, as MMDD */
    {208, 405, 610, 916},  /* movable holidays of 2035, as MMDD */
    {128, 404, 530, 1004}, /* movable holidays of 2036, as MMDD */
    {215, 404, 618, 924},  /* movable holidays of 2037, as MMDD */
    {204, 405, 607, 913},  /* movable holidays of 2038, as MMDD */
    {124, 405, 527, 1002}, /* movable holidays of 2039, as MMDD */
    {212, 404, 614, 920},  /* movable holidays of 2040, as MMDD */
    {201, 404, 603, 910},  /* movable holidays of 2041, as MMDD */
    {122, 404, 622, 928},  /* movable holidays of 2042, as MMDD */
    {210, 405, 611, 917},  /* movable holidays of 2043, as MMDD */
    {130, 404, 531, 1005}, /* movable holidays of 2044, as MMDD */
    {217, 404, 619, 925},  /* movable holidays of 2045, as MMDD */
    {206, 404, 608, 915},  /* movable holidays of 2046, as MMDD */
    {126, 405, 529, 1004}, /* movable holidays of 2047, as MMDD */
    {214, 404, 615, 922},  /* movable holidays of 2048, as MMDD */
    {202, 404, 604, 911},  /* movable holidays of 2049, as MMDD */
    {123, 404, 623, 930},  /* movable holidays of 2050, as MMDD */
    {211, 405, 613, 919},  /* movable holidays of 2051, as MMDD */
    {201, 404, 601, 907},  /* movable holidays of 2052, as MMDD */
    {219, 404, 620, 926},  /* movable holidays of 2053, as MMDD */
    {208, 404, 610, 916},  /* movable holidays of 2054, as MMDD */
    {128, 405, 530, 1005}, /* movable holidays of 2055, as MMDD */
    {215, 404, 617, 924},  /* movable holidays of 2056, as MMDD */
    {204, 404, 606, 913},  /* movable holidays of 2057, as MMDD */
    {124, 404, 625, 1002}, /* movable holidays of 2058, as MMDD */
    {212, 405, 614, 921},  /* movable holidays of 2059, as MMDD */
    {202, 404, 603, 909},  /* movable holidays of 2060, as MMDD */
    {121, 404, 622, 928},  /* movable holidays of 2061, as MMDD */
    {209, 404, 611, 917},  /* movable holidays of 2062, as MMDD */
    {129, 405, 601, 1006}, /* movable holidays of 2063, as MMDD */
    {217, 404, 619, 925},  /* movable holidays of 2064, as MMDD */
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
                        "notice is added to calendar.yaml"),
                      (int)year);
    else
        sw_buf_printf(out,
                      _("%d is provisional and incomplete: its lunar holidays and Qingming are "
                        "unknown and count as working days; add the year to calendar.yaml"),
                      (int)year);
}

/* date.h - calendar arithmetic, and parsing and formatting of dates and timestamps.
 * Layer: base. Pure. Uses the proleptic Gregorian calendar. The day algorithms are from H. Hinnant,
 * "chrono-compatible low-level date algorithms". */
#ifndef SHOUWANG_BASE_DATE_H
#define SHOUWANG_BASE_DATE_H

#include <shouwang/base/str.h>

struct sw_civil {
    int32_t year;
    int32_t month; /* month of the year, from 1 to 12 */
    int32_t day;   /* day of the month, from 1 to 31 */
};

/* Converts a calendar date to days since 1970-01-01. The arguments must be in range; they are not
 * checked. */
sw_day sw_day_of(int32_t year, int32_t month, int32_t day);
/* Converts days since 1970-01-01 to a calendar date. */
struct sw_civil sw_civil_of(sw_day day);
/* Returns the day of the week, from 0 for Sunday to 6 for Saturday. */
int sw_weekday(sw_day day);
/* Checks whether the date exists and its year is between 1 and 9999. */
bool sw_date_valid(int32_t year, int32_t month, int32_t day);

/* Parses a date of exactly ten characters, such as "2024-02-29". Returns false if the text is
 * malformed or the date does not exist. Years range from 0001 to 9999. */
bool sw_date_parse(struct sw_str s, sw_day *out);
#define SW_DATE_SIZE 16
/* Writes a date such as "2024-02-29" and a NUL, and returns `out`. Years outside 0..9999 take more
 * characters. */
char *sw_date_format(sw_day day, char out[SW_DATE_SIZE]);

/* Parses an RFC 3339 timestamp such as "2024-02-29T08:30:00.5+08:00". Returns false if it is
 * malformed. 'T' and 'Z' may be lower case, and a space may replace 'T'. A leap second (:60) is
 * read as :59. Fractions are truncated to microseconds. */
bool sw_rfc3339_parse(struct sw_str s, sw_time *out);
#define SW_RFC3339_SIZE 48
/* Formats `t` as RFC 3339 in the zone `offset` seconds east of UTC, and returns `out`. An example
 * is "2024-02-29T16:30:00+08:00". Microseconds are written only if they are not zero. Offset 0 is
 * written as "Z". */
char *sw_rfc3339_format(sw_time t, int32_t offset, char out[SW_RFC3339_SIZE]);

/* Divides and rounds towards minus infinity, as is needed for times before 1970. */
static inline int64_t sw_floor_div(int64_t a, int64_t b)
{
    int64_t q = a / b;

    return q - (a % b != 0 && (a < 0) != (b < 0));
}

#endif

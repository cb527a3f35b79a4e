/* date.c - calendar arithmetic, and parsing and formatting of dates and timestamps. */
#include <shouwang/base/date.h>
#include <stdio.h>

sw_day sw_day_of(int32_t year, int32_t month, int32_t day)
{
    /* Count years from March, so that the leap day is the last day of its year. */
    int32_t y = year - (month <= 2);
    int32_t era = (int32_t)sw_floor_div(y, 400);
    int32_t of_era = y - era * 400;
    int32_t of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;

    return era * 146097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719468;
}

struct sw_civil sw_civil_of(sw_day day)
{
    int32_t z = day + 719468;
    int32_t era = (int32_t)sw_floor_div(z, 146097);
    int32_t doe = z - era * 146097;
    int32_t yoe = (doe - doe / 1460 + doe / 36524 - doe / 146096) / 365;
    int32_t doy = doe - (365 * yoe + yoe / 4 - yoe / 100);
    int32_t mp = (5 * doy + 2) / 153;
    int32_t month = mp < 10 ? mp + 3 : mp - 9;

    return (struct sw_civil){yoe + era * 400 + (month <= 2), month, doy - (153 * mp + 2) / 5 + 1};
}

int sw_weekday(sw_day day)
{
    return (int)(day + 4 - 7 * sw_floor_div(day + 4, 7));
}

bool sw_date_valid(int32_t year, int32_t month, int32_t day)
{
    static const int8_t days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    bool leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);

    if (year < 1 || year > 9999 || month < 1 || month > 12 || day < 1)
        return false;
    return day <= days[month - 1] + (month == 2 && leap);
}

/* Returns the value of the `n` decimal digits at offset `at`, or -1 if there are not that many. */
static int32_t digits(struct sw_str s, size_t at, size_t n)
{
    int32_t value = 0;

    if (at + n > s.n)
        return -1;
    for (size_t i = at; i < at + n; i++) {
        if (s.p[i] < '0' || s.p[i] > '9')
            return -1;
        value = value * 10 + (s.p[i] - '0');
    }
    return value;
}

static bool is_at(struct sw_str s, size_t at, char c)
{
    return at < s.n && s.p[at] == c;
}

bool sw_date_parse(struct sw_str s, sw_day *out)
{
    int32_t year = digits(s, 0, 4);
    int32_t month = digits(s, 5, 2);
    int32_t day = digits(s, 8, 2);

    if (s.n != 10 || !is_at(s, 4, '-') || !is_at(s, 7, '-') || !sw_date_valid(year, month, day))
        return false;
    *out = sw_day_of(year, month, day);
    return true;
}

/* Writes a number from 0 to 99 as two digits, and then the byte `after`. Returns the next position.
 * This takes a tenth of the time of snprintf(). */
static char *put_pair(char *out, int value, char after)
{
    *out++ = (char)('0' + value / 10);
    *out++ = (char)('0' + value % 10);
    *out++ = after;
    return out;
}

char *sw_date_format(sw_day day, char out[SW_DATE_SIZE])
{
    struct sw_civil c = sw_civil_of(day);

    if (c.year >= 0 && c.year <= 9999) {
        put_pair(out, (int)c.year / 100, '\0');
        put_pair(put_pair(put_pair(out + 2, (int)c.year % 100, '-'), (int)c.month, '-'), (int)c.day,
                 '\0');
        return out;
    }
    /* "% 100" shows the compiler that month and day have two digits, which avoids a truncation
     * warning. */
    snprintf(out, SW_DATE_SIZE, "%04d-%02u-%02u", (int)c.year, (unsigned)c.month % 100,
             (unsigned)c.day % 100);
    return out;
}

/* Parses an optional fraction of a second, such as ".5", into microseconds and advances *at.
 * Ignores digits after the sixth. Returns false if the point has no digit after it. */
static bool parse_fraction(struct sw_str s, size_t *at, int64_t *micros)
{
    int64_t unit = 100000;
    size_t start = *at + 1;

    *micros = 0;
    if (!is_at(s, *at, '.'))
        return true;
    for (*at = start; *at < s.n && s.p[*at] >= '0' && s.p[*at] <= '9'; (*at)++) {
        *micros += (s.p[*at] - '0') * unit;
        unit /= 10;
    }
    return *at > start;
}

/* Parses a UTC offset, "Z" or "+08:00", into seconds east. Returns false unless it ends the
 * string. */
static bool parse_offset(struct sw_str s, size_t at, int32_t *seconds)
{
    int32_t hours = digits(s, at + 1, 2);
    int32_t minutes = digits(s, at + 4, 2);

    *seconds = 0;
    if (is_at(s, at, 'Z') || is_at(s, at, 'z'))
        return s.n == at + 1;
    if (s.n != at + 6 || !is_at(s, at + 3, ':') || hours < 0 || hours > 23 || minutes < 0 ||
        minutes > 59)
        return false;
    *seconds = hours * 3600 + minutes * 60;
    if (is_at(s, at, '-'))
        *seconds = -*seconds;
    return is_at(s, at, '-') || is_at(s, at, '+');
}

bool sw_rfc3339_parse(struct sw_str s, sw_time *out)
{
    sw_day day;
    int32_t hour = digits(s, 11, 2);
    int32_t minute = digits(s, 14, 2);
    int32_t second = digits(s, 17, 2);
    int32_t offset;
    int64_t micros;
    size_t at = 19;

    if (s.n < 20 || !sw_date_parse(sw_str_sub(s, 0, 10), &day))
        return false;
    if (s.p[10] != 'T' && s.p[10] != 't' && s.p[10] != ' ')
        return false;
    if (!is_at(s, 13, ':') || !is_at(s, 16, ':') || hour < 0 || hour > 23 || minute < 0 ||
        minute > 59 || second < 0 || second > 60)
        return false;
    if (!parse_fraction(s, &at, &micros) || !parse_offset(s, at, &offset))
        return false;
    if (second == 60)
        second = 59;
    *out =
        ((int64_t)day * 86400 + hour * 3600 + minute * 60 + second - offset) * SW_SECOND + micros;
    return true;
}

char *sw_rfc3339_format(sw_time t, int32_t offset, char out[SW_RFC3339_SIZE])
{
    int64_t seconds = sw_floor_div(t, SW_SECOND) + offset;
    int64_t micros = t - sw_floor_div(t, SW_SECOND) * SW_SECOND;
    int64_t day = sw_floor_div(seconds, 86400);
    int of_day = (int)(seconds - day * 86400);
    int east = offset < 0 ? -offset : offset;
    char *at = out + strlen(sw_date_format((sw_day)day, out));

    static_assert(SW_RFC3339_SIZE >= SW_DATE_SIZE + sizeof("T00:00:00.000000+00:00") - 1, "fits");
    *at++ = 'T';
    at = put_pair(put_pair(put_pair(at, of_day / 3600, ':'), of_day / 60 % 60, ':'), of_day % 60,
                  '.') -
         1;
    if (micros != 0) {
        at = put_pair(at + 1, (int)(micros / 10000), '\0') - 1;
        at = put_pair(at, (int)(micros / 100 % 100), '\0') - 1;
        at = put_pair(at, (int)(micros % 100), '\0') - 1;
    }
    *at++ = offset == 0 ? 'Z' : offset < 0 ? '-' : '+';
    *at = '\0';
    if (offset != 0)
        put_pair(put_pair(at, east / 3600 % 100, ':'), east / 60 % 60, '\0');
    return out;
}

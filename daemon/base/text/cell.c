/* cell.c - cleans table cells and parses the many formats of dates and numbers found in them. A
 * date is parsed in three steps: normalise the characters, read the day, and read the time. */
#include "base/text/cell.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include <stdio.h>

enum { SCRATCH_SIZE = 96 };

/* ---- characters --------------------------------------------------------------------------- */

static bool is_graphic(char c)
{
    return c > ' ' && c <= '~';
}

/* Returns the length of the blank character with which a text begins, or 0. */
static size_t blank_length(struct sw_str s)
{
    size_t n = 0;

    if (s.n == 0 || is_graphic(s.p[0]))
        return 0;
    return sw_utf8_is_blank(sw_utf8_next(s, &n)) ? n : 0;
}

/* Checks whether a byte is the first of a common Chinese character, U+4000 to U+9FFF. */
static bool leads_chinese(char c)
{
    return (unsigned char)c >= 0xe4 && (unsigned char)c <= 0xe9;
}

static bool continues(char c)
{
    return ((unsigned char)c & 0xc0) == 0x80;
}

/* Checks quickly whether a cell has no blank at either end. It may err towards false. */
static inline bool is_trimmed(struct sw_str cell)
{
    if (cell.n == 0)
        return true;
    return (is_graphic(cell.p[0]) || leads_chinese(cell.p[0])) &&
           (is_graphic(cell.p[cell.n - 1]) ||
            (cell.n >= 3 && leads_chinese(cell.p[cell.n - 3]) && continues(cell.p[cell.n - 2]) &&
             continues(cell.p[cell.n - 1])));
}

struct sw_str sw_cell_trim(struct sw_str cell)
{
    size_t n;

    if (is_trimmed(cell))
        return cell;
    while ((n = blank_length(cell)) > 0)
        cell = sw_str_sub(cell, n, cell.n);
    while (cell.n > 0 && !is_graphic(cell.p[cell.n - 1])) {
        const struct sw_str last = sw_utf8_suffix(cell, 1);

        if (blank_length(last) != last.n)
            break;
        cell.n -= last.n;
    }
    return cell;
}

struct sw_str sw_cell_clean(struct sw_str cell)
{
    cell = sw_cell_trim(cell);
    if (cell.n == 0 || (cell.p[0] != '=' && cell.p[0] != '\''))
        return cell;
    if (cell.n >= 3 && sw_str_starts(cell, SW_STR("=\"")) && cell.p[cell.n - 1] == '"')
        cell = sw_str_sub(cell, 2, cell.n - 3);
    if (cell.n > 1 && cell.p[0] == '\'')
        cell = sw_str_sub(cell, 1, cell.n);
    return sw_cell_trim(cell);
}

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

bool sw_cell_is_scientific(struct sw_str cell)
{
    size_t n = 0;
    size_t digits = 0;
    bool plus;

    while (n < cell.n && (is_digit(cell.p[n]) || cell.p[n] == '.')) {
        digits += cell.p[n] != '.';
        n++;
    }
    if (digits == 0 || n + 2 >= cell.n || (cell.p[n] != 'E' && cell.p[n] != 'e'))
        return false;
    plus = cell.p[n + 1] == '+';
    /* Without a decimal point or a plus sign, a text such as 3E12 may be a real code and does not
     * count as scientific notation. 3.1E12 and 3E+12 do count. */
    if (!plus && digits == n)
        return false;
    for (n += plus ? 2 : 1; n < cell.n; n++) {
        if (!is_digit(cell.p[n]))
            return false;
    }
    return true;
}

/* Returns the value of a Chinese numeral, such as 3 for 三 and 10 for 十, or -1 for any other
 * character. */
static int32_t numeral(int32_t c)
{
    static const int32_t signs[] = {0x3007, 0x4e00, 0x4e8c, 0x4e09, 0x56db, 0x4e94,
                                    0x516d, 0x4e03, 0x516b, 0x4e5d, 0x5341};

    /* Two more ways to write zero: the Chinese character 零 and a plain circle, ○. */
    if (c == 0x96f6 || c == 0x25cb)
        return 0;
    for (int32_t i = 0; i < (int32_t)SW_COUNTOF(signs); i++) {
        if (c == signs[i])
            return i;
    }
    return -1;
}

/* Writes one character of a Chinese number, whose `value` is 0 to 10, as ASCII digits, and returns
 * the new end of the output. The character for ten yields a 1 only if no digit precedes it, and a 0
 * only if no numeral follows in `rest`. So 三十一 (three, ten, one) becomes 31, and 二〇二四 (two,
 * zero, two, four) becomes 2024. */
static char *put_numeral(char *out, const char *scratch, int32_t value, struct sw_str rest)
{
    size_t at = 0;
    bool after = out > scratch && out[-1] >= '0' && out[-1] <= '9';
    int32_t next = numeral(sw_utf8_next(rest, &at));

    if (value < 10) {
        *out++ = (char)('0' + value);
        return out;
    }
    if (!after)
        *out++ = '1';
    if (next < 0)
        *out++ = '0';
    return out;
}

/* Converts full-width characters, Chinese numerals and Unicode spaces to ASCII, and letters to
 * lower case. The result is trimmed and points into `scratch`. */
static struct sw_str normalise(struct sw_str s, char scratch[SCRATCH_SIZE])
{
    enum { FULL_WIDTH = 0xff01 - '!' };
    char *out = scratch;

    for (size_t at = 0; at < s.n && out + 4 < scratch + SCRATCH_SIZE;) {
        int32_t c = sw_utf8_next(s, &at);

        if (c >= FULL_WIDTH + '!' && c <= FULL_WIDTH + '~')
            c -= FULL_WIDTH;
        if (c >= 'A' && c <= 'Z')
            c += 'a' - 'A';
        if (numeral(c) >= 0)
            out = put_numeral(out, scratch, numeral(c), sw_str_sub(s, at, s.n));
        else
            out += c < 0 ? 0 : sw_utf8_put(out, sw_utf8_is_blank(c) ? ' ' : (uint32_t)c);
    }
    return sw_str_trim((struct sw_str){scratch, (size_t)(out - scratch)});
}

static size_t digits_of(struct sw_str s)
{
    size_t n = 0;

    while (n < s.n && is_digit(s.p[n]))
        n++;
    return n;
}

static void skip(struct sw_str *s, size_t n)
{
    *s = sw_str_sub(*s, n, s->n);
}

/* Consumes the leading digits of *s and returns their value. Returns -1 if there are none or more
 * than `most`. */
static int32_t take_number(struct sw_str *s, size_t most)
{
    size_t n = digits_of(*s);
    int32_t value = 0;

    if (n == 0 || n > most)
        return -1;
    for (size_t i = 0; i < n; i++)
        value = value * 10 + (s->p[i] - '0');
    skip(s, n);
    return value;
}

static bool take(struct sw_str *s, const char *what)
{
    bool there = sw_str_starts(*s, sw_str(what));

    if (there)
        skip(s, strlen(what));
    return there;
}

/* Consumes the first of the NULL-terminated `words` that *s starts with, and the spaces around it.
 * Returns the word's index, or -1 if none matches. */
static int take_word(struct sw_str *s, const char *const *words)
{
    *s = sw_str_trim(*s);
    for (int i = 0; words[i] != NULL; i++) {
        if (take(s, words[i])) {
            *s = sw_str_trim(*s);
            return i;
        }
    }
    return -1;
}

/* ---- the day ------------------------------------------------------------------------------ */

struct timestamp {
    int32_t year, month, day;
    int32_t hour, minute, second;
    /* the timestamp's UTC offset in seconds east; valid only if has_offset is set */
    int32_t east;
    bool has_offset;
};

static bool read_separated(struct sw_str *s, struct timestamp *w)
{
    static const char *const marks[][3] = {
        {"-", "-", ""}, {"/", "/", ""}, {".", ".", ""}, {"年", "月", "日"}, {"年", "月", "号"}};

    for (size_t i = 0; i < SW_COUNTOF(marks); i++) {
        struct sw_str rest = *s;

        w->year = take_number(&rest, 4);
        if (w->year < 1000 || !take(&rest, marks[i][0]))
            continue;
        rest = sw_str_trim(rest);
        w->month = take_number(&rest, 2);
        if (w->month < 0 || !take(&rest, marks[i][1]))
            continue;
        rest = sw_str_trim(rest);
        w->day = take_number(&rest, 2);
        if (w->day < 0 || !take(&rest, marks[i][2]))
            continue;
        *s = rest;
        return true;
    }
    return false;
}

/* Parses a date without separators, optionally followed by a time: 20240301, 202403011015,
 * 20240301101530 or 20240301101530123. Stores the date in *w and leaves the digits of the time in
 * *s. Returns false for any other form. */
static bool read_compact(struct sw_str *s, struct timestamp *w)
{
    size_t n = digits_of(*s);
    struct sw_str day = sw_str_sub(*s, 0, 8);
    int32_t all = n == 8 || n == 12 || n == 14 || n == 17 ? take_number(&day, 8) : -1;

    if (all < 0)
        return false;
    w->year = all / 10000;
    w->month = all / 100 % 100;
    w->day = all % 100;
    skip(s, 8);
    /* a 17-digit timestamp ends in three digits of milliseconds, which are dropped */
    if (n == 17)
        *s = sw_str_sub(*s, 0, s->n == 9 ? 6 : 0);
    return n != 17 || s->n == 6;
}

/* Consumes a four-digit year from the start or the end of *s, since the year may precede or follow
 * the time. Returns -1 if there is none. */
static int32_t take_year(struct sw_str *s)
{
    struct sw_str last = sw_str_sub(*s, s->n < 5 ? 0 : s->n - 4, 4);

    if (digits_of(*s) == 4)
        return take_number(s, 4);
    if (digits_of(last) != 4 || last.p[-1] != ' ')
        return -1;
    s->n -= 5;
    return take_number(&last, 4);
}

/* Parses a date with an English month name and a four-digit year, as databases and programs write
 * it: "01-mar-2024", "mar 1, 2024" or "sun mar 01 10:15:30 cst 2024". */
static bool read_month_name(struct sw_str *s, struct timestamp *w)
{
    static const char *const months[] = {"jan", "feb", "mar", "apr", "may", "jun", "jul",
                                         "aug", "sep", "oct", "nov", "dec", NULL};
    static const char *const days[] = {"sun", "mon", "tue", "wed", "thu", "fri", "sat", NULL};
    struct sw_str rest = *s;
    int month;

    if (take_word(&rest, days) >= 0 && take(&rest, ","))
        rest = sw_str_trim(rest);
    w->day = take_number(&rest, 2);
    if (w->day >= 0 && !take(&rest, "-") && !take(&rest, " "))
        return false;
    month = take_word(&rest, months);
    while (month >= 0 && rest.n > 0 && rest.p[0] >= 'a' && rest.p[0] <= 'z')
        skip(&rest, 1);
    while (take(&rest, "-") || take(&rest, " ") || take(&rest, "."))
        continue;
    if (w->day < 0)
        w->day = take_number(&rest, 2);
    while (take(&rest, ",") || take(&rest, " "))
        continue;
    w->month = month + 1;
    w->year = take_year(&rest);
    *s = rest;
    return month >= 0 && w->day > 0 && w->year > 0;
}

/* ---- the time of day ---------------------------------------------------------------------- */

static void skip_weekday(struct sw_str *s)
{
    static const char *const words[] = {"星期", "礼拜", "周", NULL};
    bool in_brackets;

    *s = sw_str_trim(*s);
    in_brackets = take(s, "(");
    if (take_word(s, words) < 0)
        return;
    /* Skip the number of the weekday, as in 星期六 (Saturday). normalise() has turned that Chinese
     * numeral into a digit. */
    if (digits_of(*s) > 0)
        skip(s, 1);
    else if (!take(s, "日"))
        take(s, "天");
    if (in_brackets)
        take(s, ")");
}

/* Parses a time of day such as 8:30:15, 083015, 8:30:15.5 or 8时30分15秒 (with the Chinese words
 * for hour, minute and second). Fractions of a second are ignored. */
static bool read_clock(struct sw_str *s, struct timestamp *w)
{
    static const char *const marks[][4] = {{":", NULL}, {"时", "点", ":", NULL}, {"分", ":", NULL}};
    int32_t *const part[] = {&w->hour, &w->minute, &w->second};
    size_t n = digits_of(*s);

    if (n == 4 || n == 6) {
        int32_t all = take_number(s, 6);

        all = n == 4 ? all * 100 : all;
        w->hour = all / 10000;
        w->minute = all / 100 % 100;
        w->second = all % 100;
    }
    for (size_t i = 0; i < 3 && n != 4 && n != 6; i++) {
        if (i > 0 && (take_word(s, marks[i]) < 0 || digits_of(*s) == 0))
            break;
        *part[i] = take_number(s, 2);
    }
    take(s, "秒");
    if (take(s, ".") || take(s, ","))
        skip(s, digits_of(*s));
    return w->hour >= 0 && w->hour < 24 && w->minute >= 0 && w->minute < 60 && w->second >= 0 &&
           w->second < 60;
}

static void apply_meridiem(struct sw_str *s, struct timestamp *w, int half)
{
    static const char *const words[] = {"am", "pm", NULL};
    int rest = take_word(s, words);

    half = rest < 0 ? half : rest;
    if (half == 1 && w->hour < 12)
        w->hour += 12;
    if (half == 0 && w->hour == 12)
        w->hour = 0;
}

/* Parses an optional UTC offset (z, +08:00, +0800, +08 or gmt+8) and checks that the text ends
 * there. A zone name in brackets, such as [asia/shanghai], is ignored. So is "cst", which is taken
 * to be China Standard Time and thus local time. */
static bool read_offset(struct sw_str *s, struct timestamp *w)
{
    static const char *const names[] = {"z", "utc", "gmt", NULL};
    bool named = take_word(s, names) >= 0;
    bool west = take(s, "-");
    int32_t hours = 0;
    int32_t minutes = 0;

    w->has_offset = named || west;
    if (west || take(s, "+")) {
        w->has_offset = true;
        if (digits_of(*s) == 4) {
            hours = take_number(s, 4);
            minutes = hours % 100;
            hours /= 100;
        } else {
            hours = take_number(s, 2);
            if (take(s, ":"))
                minutes = take_number(s, 2);
        }
        if (hours < 0 || hours > 14 || minutes < 0 || minutes > 59)
            return false;
    }
    w->east = (hours * 3600 + minutes * 60) * (west ? -1 : 1);
    if (take(s, "["))
        *s = (struct sw_str){NULL, 0};
    else if (!w->has_offset)
        take(s, "cst");
    return s->n == 0;
}

static bool read_time(struct sw_str s, struct timestamp *w)
{
    /* The words that can qualify a time of day: Chinese for morning, afternoon, before dawn, noon,
     * early morning and evening, and then the English ones. Those at even indexes mean a.m., and
     * those at odd indexes p.m. */
    static const char *const halves[] = {"上午", "下午", "凌晨", "中午", "早上",
                                         "晚上", "am",   "pm",   NULL};
    int half;

    skip_weekday(&s);
    take(&s, "t");
    half = take_word(&s, halves);
    /* The cell has no time of day. Nothing may follow the date except a UTC offset. */
    if (s.n == 0 || s.p[0] == 'z' || s.p[0] == '+')
        return half < 0 && read_offset(&s, w);
    if (!read_clock(&s, w))
        return false;
    apply_meridiem(&s, w, half < 0 ? half : half % 2);
    return read_offset(&s, w);
}

/* ---- dates given as a count of days or seconds -------------------------------------------- */

/* Parses a spreadsheet serial date, such as 45352 or 45352.354167: days since 1899-12-30, with the
 * time as a fraction. Rejects values below 3000, which could be years. */
static bool read_serial_date(struct sw_str s, sw_day *day, sw_time *of_day)
{
    /* spreadsheet serial numbers of 1970-01-01 and of the first (1908) and last (2099) accepted
     * dates */
    enum { EPOCH = 25569, FIRST = 3000, LAST = 73050 };
    int32_t whole = take_number(&s, 5);
    sw_time unit = 24 * 3600 * SW_SECOND;

    *of_day = 0;
    if (whole < FIRST || whole > LAST || (s.n > 0 && (s.p[0] != '.' || s.n == 1 || s.n > 18)) ||
        (s.n > 0 && digits_of(sw_str_sub(s, 1, s.n)) != s.n - 1))
        return false;
    for (size_t i = 1; i < s.n; i++) {
        unit /= 10;
        *of_day += (s.p[i] - '0') * unit;
    }
    *day = whole - EPOCH;
    return true;
}

/* Stores the local day and time of an instant. Returns true. */
static bool split_instant(sw_time at, const struct sw_zone *zone, sw_day *day, sw_time *of_day)
{
    *day = sw_zone_day(zone, at);
    *of_day = at - sw_zone_midnight(zone, *day);
    return true;
}

/* Parses a Unix timestamp in seconds or milliseconds. Accepts only the years 2001 to 2030. */
static bool read_unix(struct sw_str s, const struct sw_zone *zone, sw_day *day, sw_time *of_day)
{
    const size_t digits = sw_digits_at(s, 0);
    sw_time at;

    if (digits + 1 < s.n && s.p[digits] == '.' && digits + 1 + sw_digits_at(s, digits + 1) == s.n)
        s.n = digits; /* without the fraction */
    if ((s.n != 10 && s.n != 13) || s.p[0] != '1' || s.p[1] == '9' || !sw_str_int(s, &at))
        return false;
    return split_instant(at * (s.n == 10 ? SW_SECOND : SW_SECOND / 1000), zone, day, of_day);
}

bool sw_cell_date(struct sw_str cell, const struct sw_zone *zone, sw_day *day, sw_time *of_day)
{
    struct timestamp w = {0};
    char scratch[SCRATCH_SIZE];
    struct sw_str s;
    sw_time at;

    /* Two shortcuts for the output of programs. */
    if ((sw_str_starts(cell, SW_STR("19")) || sw_str_starts(cell, SW_STR("20"))) &&
        sw_date_parse(cell, day)) {
        *of_day = 0;
        return true;
    }
    if (sw_str_starts(cell, SW_STR("20")) && sw_rfc3339_parse(cell, &at))
        return split_instant(at / SW_SECOND * SW_SECOND, zone, day, of_day);
    if (cell.n == 0 || cell.n > SCRATCH_SIZE - 8)
        return false;
    s = normalise(cell, scratch);
    if (read_serial_date(s, day, of_day) || read_unix(s, zone, day, of_day))
        return true;
    if (!read_separated(&s, &w) && !read_compact(&s, &w) && !read_month_name(&s, &w))
        return false;
    if (w.year < 1900 || w.year > 2200 || !sw_date_valid(w.year, w.month, w.day) ||
        !read_time(s, &w))
        return false;
    *day = sw_day_of(w.year, w.month, w.day);
    *of_day = (w.hour * 3600 + w.minute * 60 + w.second) * SW_SECOND;
    return !w.has_offset ||
           split_instant(((sw_time)*day * 86400 - w.east) * SW_SECOND + *of_day, zone, day, of_day);
}

bool sw_cell_instant(struct sw_str cell, const struct sw_zone *zone, sw_time *at)
{
    sw_time of_day;
    sw_day day;

    if (sw_rfc3339_parse(cell, at))
        return true;
    if (!sw_cell_date(cell, zone, &day, &of_day))
        return false;
    *at = sw_zone_midnight(zone, day) + of_day;
    return true;
}

/* ---- numbers ------------------------------------------------------------------------------ */

struct sw_str sw_cell_narrow(struct sw_str s, char *buffer, size_t size)
{
    enum { FULL_WIDTH = 0xff01 - '!' };
    size_t n = 0;

    for (size_t at = 0; at < s.n && n + 4 <= size;) {
        int32_t c = sw_utf8_next(s, &at);

        if (c >= FULL_WIDTH + '!' && c <= FULL_WIDTH + '~')
            c -= FULL_WIDTH;
        n += c < 0 ? 0 : sw_utf8_put(buffer + n, (uint32_t)c);
    }
    return (struct sw_str){buffer, n};
}

struct amount {
    char *text;
    size_t n;
    int64_t shift;
};

bool sw_cell_is_share(struct sw_str s)
{
    return sw_str_ends(s, SW_STR("%")) || sw_str_ends(s, SW_STR("\xef\xbc\x85"));
}

static bool take_front(struct sw_str *s, const char *what)
{
    bool there = sw_str_drop_front(s, what);

    if (there)
        *s = sw_cell_trim(*s);
    return there;
}

static bool take_end(struct sw_str *s, const char *what)
{
    bool there = sw_str_drop_end(s, what);

    if (there)
        *s = sw_cell_trim(*s);
    return there;
}

static bool take_mark(struct sw_str *s)
{
    return take_front(s, "¥") || take_front(s, "￥") || take_front(s, "人民币") ||
           take_front(s, "RMB") || take_front(s, "CNY");
}

/* Removes a unit such as 万元 (10 000 yuan) or % from the end of the amount *s, and stores its
 * power of ten in *shift. Returns false, changing nothing, if the amount has no unit. */
static bool take_unit(struct sw_str *s, int64_t *shift)
{
    static const struct {
        const char *word;
        int64_t shift;
    } units[] = {{"亿元", 8}, {"万元", 4}, {"千元", 3}, {"百元", 2}, {"亿", 8},
                 {"万", 4},   {"元整", 0}, {"元", 0},   {"圆", 0},   {"%", -2}};

    for (size_t i = 0; i < SW_COUNTOF(units); i++) {
        if (take_end(s, units[i].word)) {
            *shift = units[i].shift;
            return true;
        }
    }
    return false;
}

/* Strips the sign, currency symbol, brackets and unit from an amount such as ¥-500, -¥500, (¥500),
 * 500- or 500元, and records sign and unit in *a. Returns the digits, or an empty string if a
 * bracket is not closed. */
static struct sw_str bare_digits(struct sw_str s, struct amount *a)
{
    bool is_signed = take_front(&s, "-");
    bool is_open = !is_signed && take_front(&s, "(");
    bool is_plus;
    bool has_unit;

    take_mark(&s);
    is_signed = is_signed || take_front(&s, "-");
    is_open = is_open || (!is_signed && take_front(&s, "("));
    is_plus = !is_signed && !is_open && take_front(&s, "+");
    has_unit = take_unit(&s, &a->shift);
    if (is_open) {
        is_signed = true;
        is_open = !take_end(&s, ")");
        if (!has_unit)
            take_unit(&s, &a->shift);
    }
    is_signed = is_signed || (!is_plus && take_end(&s, "-"));
    if (is_signed)
        a->text[a->n++] = '-';
    return is_open ? (struct sw_str){NULL, 0} : s;
}

/* Appends the digits without thousands separators. Returns false if a separator is misplaced, since
 * 1,23 could mean 1.23 or 123. */
static bool put_digits(struct sw_str s, struct amount *a)
{
    size_t run = 0;
    bool commas = false;
    size_t i = 0;

    for (; i < s.n && s.p[i] != '.'; i++) {
        if (s.p[i] == ',') {
            if (run == 0 || run > 3 || (commas && run != 3))
                return false;
            commas = true;
            run = 0;
        } else if (is_digit(s.p[i])) {
            run++;
            a->text[a->n++] = s.p[i];
        } else {
            return false;
        }
    }
    if (commas && run != 3)
        return false;
    for (; i < s.n; i++) {
        if (s.p[i] == ',')
            return false;
        a->text[a->n++] = s.p[i];
    }
    return true;
}

bool sw_cell_is_accounting_zero(struct sw_str cell)
{
    struct sw_str s = sw_cell_trim(cell);
    bool is_padded = s.p > cell.p && s.p + s.n < cell.p + cell.n;

    return (take_mark(&s) || take_front(&s, "$") || is_padded) && sw_str_is(s, "-");
}

struct sw_str sw_cell_number(struct sw_str cell, int64_t shift, char out[SW_CELL_NUMBER_SIZE])
{
    struct amount a = {.text = out, .shift = shift};
    char buffer[SW_NUMBER_SIZE];
    struct sw_str s;

    if (cell.n > SW_NUMBER_SIZE - 4)
        return SW_STR("");
    s = bare_digits(sw_cell_narrow(cell, buffer, sizeof(buffer)), &a);
    if (s.n > 0 && s.p[0] == '.')
        out[a.n++] = '0';
    if (s.n == 0 || !put_digits(s, &a))
        return SW_STR("");
    if (a.shift != 0)
        a.n += (size_t)snprintf(out + a.n, SW_CELL_NUMBER_SIZE - a.n, "e%d", (int)a.shift);
    return (struct sw_str){out, a.n};
}

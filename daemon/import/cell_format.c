/* cell_format.c - interprets a workbook's number formats (ECMA-376, 18.8.30 and 18.8.31). The
 * format determines whether a number is a date, a percentage or an amount in some unit. The
 * displayed form is imported, because the author of the table saw and meant that form. */
#include "cell_format.h"
#include <math.h>
#include <shouwang/base/date.h>
#include <shouwang/base/number.h>

/* Checks for the id of a built-in date or time format. 27 to 36 and 50 to 58 are Chinese dates. */
static bool is_known_date(int64_t id)
{
    return (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) ||
           (id >= 50 && id <= 58);
}

/* Returns the unit of money that a literal in a format code names, or NULL. */
static const char *unit_in(struct sw_str text)
{
    static const char *const units[] = {"万元", "千元", "百元", "亿元", "元", "万", "亿"};

    for (size_t i = 0; i < SW_COUNTOF(units); i++) {
        if (sw_str_is(sw_str_trim(text), units[i]))
            return units[i];
    }
    return NULL;
}

/* Consumes a literal at *at in a format code and stores its displayed text in *shown. "…", \x and
 * !x are displayed; […], _x and *x are skipped. Returns false, without advancing, if *at is a
 * format symbol. */
static bool take_shown(struct sw_str code, size_t *at, struct sw_str *shown)
{
    char c = code.p[*at];
    const char *end;

    *shown = (struct sw_str){NULL, 0};
    if (c == '\\' || c == '!' || c == '_' || c == '*') {
        if (c == '\\' || c == '!')
            *shown = sw_str_sub(code, *at + 1, 1);
        *at += 2;
        return true;
    }
    if (c != '"' && c != '[')
        return false;
    end = memchr(code.p + *at + 1, c == '"' ? '"' : ']', code.n - *at - 1);
    if (c == '"')
        *shown = sw_str_sub(code, *at + 1, end == NULL ? code.n : (size_t)(end - code.p) - *at - 1);
    *at = end == NULL ? code.n : (size_t)(end - code.p) + 1;
    return true;
}

/* Parses the first section of an Excel number format, which applies to positive numbers, to find
 * out whether it shows a date, a percentage or a scaled amount. Each comma after the last digit
 * divides by 1000, and each digit after a literal point divides by 10. For example, the format
 * "0!.0," displays a value in units of 10 000. */
static struct cell_format read_code(struct sw_str code)
{
    struct cell_format f = {.kind = CELL_NUMBER};
    bool has_point = false;
    int commas = 0;
    int behind = 0;

    for (size_t at = 0; at < code.n && code.p[at] != ';';) {
        struct sw_str shown;
        char c = code.p[at];

        if (take_shown(code, &at, &shown)) {
            has_point |= sw_str_is(shown, ".");
            f.unit = f.unit == NULL ? unit_in(shown) : f.unit;
            continue;
        }
        if (strchr("0#?", c) != NULL) {
            commas = 0;
            behind += has_point;
        } else if (c == ',') {
            commas++;
        } else if (c == '%') {
            f.kind = CELL_SHARE;
        } else if (strchr("yYdDhHmMsS", c) != NULL) {
            f.kind = CELL_DATE;
            /* Non-ASCII text in a format code may be an unquoted unit of money, such as 万元 (10
             * 000 yuan). */
        } else if ((unsigned char)c >= 0x80 && f.unit == NULL) {
            size_t end = at;

            while (end < code.n && (code.p[end] & 0x80) != 0)
                end++;
            f.unit = unit_in(sw_str_sub(code, at, end - at));
            at = end;
            continue;
        }
        at++;
    }
    f.shift = 3 * commas + behind;
    return f;
}

struct cell_format cell_format_of(int64_t id, const struct numbered *own, size_t n)
{
    struct cell_format f = {.kind = CELL_NUMBER};

    for (size_t i = 0; i < n; i++) {
        if (own[i].id == id)
            return sw_str_starts(own[i].code, SW_STR("General")) ? f : read_code(own[i].code);
    }
    if (is_known_date(id))
        f.kind = CELL_DATE;
    else if (id == 9 || id == 10)
        f.kind = CELL_SHARE;
    return f;
}

static void put_date(double days, bool since_1904, struct sw_buf *out)
{
    /* Days from Excel's epoch, 1899-12-30, to 1970-01-01 and to 1904-01-01. */
    enum { EPOCH = 25569, LATER = 1462 };
    int64_t seconds = llround(days * 86400) + (since_1904 ? LATER * 86400LL : 0);
    int64_t day = sw_floor_div(seconds, 86400);
    int of_day = (int)(seconds - day * 86400);
    char text[SW_DATE_SIZE];

    if (day > 0)
        sw_buf_cstr(out, sw_date_format((sw_day)(day - EPOCH), text));
    if (of_day != 0 || day == 0)
        sw_buf_printf(out, "%s%02d:%02d:%02d", day > 0 ? " " : "", of_day / 3600, of_day / 60 % 60,
                      of_day % 60);
}

void cell_format_put(const struct cell_format *f, struct sw_str text, bool since_1904,
                     struct sw_buf *out)
{
    enum { LAST_DAY = 2958465 }; /* Excel's day number of 9999-12-31 */
    double d;

    if (!sw_double_parse(text, &d)) {
        sw_buf_str(out, text);
        return;
    }
    if (f->kind == CELL_DATE && d >= 0 && d <= LAST_DAY) {
        put_date(d, since_1904, out);
        return;
    }
    d = f->kind == CELL_SHARE ? d * 100 : d / pow(10, f->shift);
    /* Print 15 digits, as Excel does: it stores 1.1 as 1.1000000000000001. Longer numbers have lost
     * digits, and are printed with an exponent so that the loss is detected later. */
    sw_buf_printf(out, fabs(d) >= 1e15 ? "%.14E" : "%.15g", d);
    if (f->kind == CELL_SHARE)
        sw_buf_char(out, '%');
    else if (f->unit != NULL)
        sw_buf_cstr(out, f->unit);
}

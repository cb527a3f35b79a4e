/* cell_format.c - how a workbook shows numbers (ECMA-376, 18.8.30 and 18.8.31): whether one is a
 * date or a share, and in which unit it stands there, for that is what whoever typed it read. */
#include "cell_format.h"
#include <math.h>
#include <shouwang/base/date.h>
#include <shouwang/base/number.h>

/* Numbers that every program knows; 27 to 36 and 50 to 58 are dates in Chinese. */
static bool is_known_date(int64_t id)
{
    return (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) ||
           (id >= 50 && id <= 58);
}

/* A text in a format that is a unit of money. */
static const char *unit_in(struct sw_str text)
{
    static const char *const units[] = {"万元", "千元", "百元", "亿元", "元", "万", "亿"};

    for (size_t i = 0; i < SW_COUNTOF(units); i++) {
        if (sw_str_is(sw_str_trim(text), units[i]))
            return units[i];
    }
    return NULL;
}

/* A text that is shown as it stands begins at *at, which is moved behind it: "…", \x, !x; what is
 * in [ ] is not shown. False: a sign of the format stands there. */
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

/* What the part for positive numbers says. Commas behind the last digit leave out thousands, and a
 * point that is only shown stands for one: 0!.0, shows 12500 as 1.2, which is 万. */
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
        } else if ((unsigned char)c >= 0x80 && f.unit == NULL) { /* 万元 without quotes */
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
    enum { EPOCH = 25569, LATER = 1462 }; /* 1970 since 1899-12-30; 1904-01-01 */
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
    enum { LAST_DAY = 2958465 }; /* 9999-12-31 */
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
    /* Fifteen digits are what Excel shows: 1.1 is kept as 1.1000000000000001. Of longer numbers the
     * rest is lost, and they are to look like it. */
    sw_buf_printf(out, fabs(d) >= 1e15 ? "%.14E" : "%.15g", d);
    if (f->kind == CELL_SHARE)
        sw_buf_char(out, '%');
    else if (f->unit != NULL)
        sw_buf_cstr(out, f->unit);
}

/* value.c - turns stored numbers into cells. A number's format (ECMA-376, 18.8.30 and 18.8.31)
 * decides whether it is a date and may name its unit, but never changes its value. */
#include "grid_internal.h"
#include <math.h>
#include <shouwang/base/date.h>

/* ---- number formats ----------------------------------------------------------------------- */

/* The units of money, each with the numeral that it starts with and its power of ten. */
static const struct {
    const char *name, *start;
    int power;
} units[] = {
    {"元", "元", 0}, {"百元", "百元", 2}, {"千元", "千", 3}, {"万元", "万", 4}, {"亿元", "亿", 8}};

/* Consumes a literal at the start of a format code and appends what it displays to `shown`. "…", \x
 * and !x are displayed; […], _x and *x are not. Returns false if the code starts with a symbol. */
static bool take_literal(struct sw_str *code, struct sw_buf *shown)
{
    char first = code->p[0];
    struct sw_str rest = sw_str_sub(*code, 1, code->n);
    struct sw_str literal = sw_str_sub(rest, 0, 1);

    if (first == '"' || first == '[') {
        sw_str_split(&rest, first == '"' ? '"' : ']', &literal);
        *code = rest;
    } else if (first == '\\' || first == '!' || first == '_' || first == '*') {
        *code = sw_str_sub(rest, 1, rest.n);
    } else if ((first & 0x80) != 0) {
        literal = sw_str_sub(*code, 0, 1);
        *code = rest;
    } else {
        return false;
    }
    if (first != '[' && first != '_' && first != '*')
        sw_buf_str(shown, literal);
    return true;
}

/* Returns the unit of a stored number that is displayed divided by 10^scale and followed by the
 * text `shown`, or NULL. */
static const char *stored_unit(struct sw_str shown, int scale)
{
    for (size_t i = 0; i < SW_COUNTOF(units); i++) {
        if (!sw_str_starts(sw_str_trim(shown), sw_str(units[i].start)))
            continue;
        for (size_t k = 0; k < SW_COUNTOF(units); k++) {
            if (units[k].power == units[i].power - scale)
                return units[k].name;
        }
    }
    return NULL;
}

/* Parses only the first section of the format code, which applies to positive numbers. Each comma
 * after the last digit divides the displayed value by 1000, and each digit after a literal point
 * divides it by 10. The code `0!.0,` therefore displays a value in units of 10 000. */
struct grid_format grid_format_of(struct sw_str code)
{
    enum { SCALE_MAX = 30 };
    struct grid_format format = {.unit = NULL};
    struct sw_buf shown = {0}; /* the literals since the last digit */
    bool has_point = false;
    int commas = 0;
    int behind = 0;

    code = sw_str_sub(code, 0, 255);
    while (code.n > 0 && code.p[0] != ';') {
        char symbol = code.p[0];

        if (take_literal(&code, &shown))
            continue;
        if (symbol == '0' || symbol == '#' || symbol == '?') {
            has_point |= sw_str_is(sw_buf_view(&shown), ".");
            behind += has_point;
            commas = 0;
            sw_buf_clear(&shown);
        }
        commas += symbol == ',';
        format.is_percent |= symbol == '%';
        format.is_date |= symbol != '\0' && strchr("yYdDhHmMsS", symbol) != NULL;
        code = sw_str_sub(code, 1, code.n);
    }
    behind += 3 * commas;
    format.unit = stored_unit(sw_buf_view(&shown), behind);
    if (format.unit == NULL)
        format.scale = (uint8_t)(behind < SCALE_MAX ? behind : SCALE_MAX);
    sw_buf_free(&shown);
    return format;
}

void grid_add_format(struct sw_grid *g, int64_t id, struct sw_str code)
{
    if (grid_hold(g, sizeof(struct grid_custom_format)))
        *SW_ADD(g->custom_formats) = (struct grid_custom_format){id, grid_format_of(code)};
}

void grid_add_font(struct sw_grid *g, bool is_struck)
{
    if (grid_hold(g, sizeof(is_struck)))
        *SW_ADD(g->fonts) = is_struck;
}

void grid_add_style(struct sw_grid *g, int64_t id, size_t font)
{
    /* The built-in formats 27 to 36 and 50 to 58 are Chinese dates. */
    struct grid_format format = {.is_percent = id == 9 || id == 10,
                                 .is_date = (id >= 14 && id <= 22) || (id >= 27 && id <= 36) ||
                                            (id >= 45 && id <= 47) || (id >= 50 && id <= 58)};

    if (!grid_hold(g, sizeof(format)) || !grid_spend(g, g->custom_formats.n))
        return;
    for (size_t i = 0; i < g->custom_formats.n; i++) {
        if (g->custom_formats.at[i].id == id)
            format = g->custom_formats.at[i].format;
    }
    format.is_struck = font < g->fonts.n && g->fonts.at[font];
    *SW_ADD(g->styles) = format;
}

bool grid_is_struck(const struct sw_grid *g, size_t style)
{
    return style < g->styles.n && g->styles.at[style].is_struck;
}

/* ---- values ------------------------------------------------------------------------------- */

bool grid_parse_number(struct sw_str text, double *out)
{
    char digits[64];
    char *end;
    int64_t whole;

    if (sw_str_int(text, &whole)) {
        *out = (double)whole;
        return true;
    }
    text = sw_str_trim(text);
    if (text.n == 0 || text.n >= sizeof(digits))
        return false;
    memcpy(digits, text.p, text.n);
    digits[text.n] = '\0';
    *out = strtod(digits, &end);
    return end == digits + text.n && strspn(digits, "0123456789+-.eE") == text.n && isfinite(*out);
}

/* Formats a spreadsheet's serial date: days, with the time of day as a fraction. */
static struct sw_str date_text(struct sw_grid *g, double days)
{
    /* Serial numbers of 1970-01-01, of 1904-01-01, and of the 29 February that Excel wrongly gives
     * the year 1900. */
    enum { EPOCH = 25569, YEAR_1904 = 1462, FALSE_LEAP_DAY = 60 };
    int64_t seconds = llround(days * 86400);
    int64_t day = seconds / 86400;
    int time = (int)(seconds % 86400);
    char date[SW_DATE_SIZE + 1] = "";

    if (day > 0) {
        day += g->since_1904 ? YEAR_1904 : day < FALSE_LEAP_DAY;
        sw_date_format((sw_day)(day - EPOCH), date);
        if (time == 0)
            return sw_arena_str(&g->row_arena, sw_str(date));
    }
    return sw_arena_printf(&g->row_arena, "%s%s%02d:%02d:%02d", date, day > 0 ? " " : "",
                           time / 3600, time / 60 % 60, time % 60);
}

/* Formats a number with the 15 digits that Excel shows: it stores 1.1 as 1.1000000000000001. */
static struct sw_str number_text(struct sw_grid *g, double number)
{
    if (fabs(number) >= 1e15)
        return sw_arena_printf(&g->row_arena, "%.14E", number);
    if (number == floor(number))
        return sw_arena_printf(&g->row_arena, "%lld", (long long)number);
    return sw_arena_printf(&g->row_arena, "%.15g", number);
}

struct sw_grid_cell grid_number(struct sw_grid *g, double number, size_t style)
{
    enum { LAST_DAY = 2957003 }; /* 9999-12-31, counted from 1904 */
    struct grid_format format = {.unit = NULL};

    if (style < g->styles.n)
        format = g->styles.at[style];
    if (!isfinite(number))
        return (struct sw_grid_cell){.kind = SW_GRID_ERROR, .text = SW_STR("#NUM!")};
    if (format.is_date && number >= 0 && number <= LAST_DAY)
        return (struct sw_grid_cell){.kind = SW_GRID_DATE, .text = date_text(g, number)};
    return (struct sw_grid_cell){.kind = SW_GRID_NUMBER,
                                 .text = number_text(g, number),
                                 .number = number,
                                 .unit = format.unit,
                                 .scale = format.scale,
                                 .is_percent = format.is_percent};
}

/* Checks whether a text is a date and a time of day without a UTC offset. */
static bool is_local_time(struct sw_grid *g, struct sw_str text)
{
    sw_time time;

    return sw_rfc3339_parse(sw_arena_printf(&g->row_arena, "%.*sZ", SW_STR_ARG(text)), &time);
}

struct sw_grid_cell grid_iso_date(struct sw_grid *g, struct sw_str text)
{
    struct sw_str trimmed = sw_str_trim(text);
    struct sw_str date = sw_str_sub(trimmed, 0, 10);
    struct sw_str time = sw_str_sub(trimmed, 11, 8);
    sw_day day;

    /* A time with a UTC offset stays a text, so that the caller can convert it to local time. */
    if (!sw_date_parse(trimmed, &day) && !is_local_time(g, trimmed))
        return (struct sw_grid_cell){.kind = SW_GRID_TEXT,
                                     .text = sw_arena_str(&g->row_arena, text)};
    if (time.n == 0 || sw_str_is(time, "00:00:00"))
        text = sw_arena_str(&g->row_arena, date);
    else
        text = sw_arena_printf(&g->row_arena, "%.*s %.*s", SW_STR_ARG(date), SW_STR_ARG(time));
    return (struct sw_grid_cell){.kind = SW_GRID_DATE, .text = text};
}

/* number.c - exact parsing and formatting of numbers and money, and comparison of versions. */
#include "base/text/number.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

/* A number in JSON syntax, split into sign, integer digits, fraction digits and exponent. */
struct decimal {
    bool negative;
    struct sw_str whole, fraction;
    int64_t exponent;
};

static struct sw_str take_digits(struct sw_str *s)
{
    size_t n = 0;
    struct sw_str run;

    while (n < s->n && s->p[n] >= '0' && s->p[n] <= '9')
        n++;
    run = sw_str_sub(*s, 0, n);
    *s = sw_str_sub(*s, n, s->n);
    return run;
}

static bool take_char(struct sw_str *s, char c)
{
    if (s->n == 0 || s->p[0] != c)
        return false;
    *s = sw_str_sub(*s, 1, s->n);
    return true;
}

static bool parse_decimal(struct sw_str s, struct decimal *d)
{
    *d = (struct decimal){.negative = take_char(&s, '-')};
    d->whole = take_digits(&s);
    if (d->whole.n == 0 || (d->whole.n > 1 && d->whole.p[0] == '0'))
        return false;
    if (take_char(&s, '.')) {
        d->fraction = take_digits(&s);
        if (d->fraction.n == 0)
            return false;
    }
    if (take_char(&s, 'e') || take_char(&s, 'E')) {
        bool negative = take_char(&s, '-');
        struct sw_str digits;

        if (!negative)
            take_char(&s, '+');
        digits = take_digits(&s);
        if (digits.n > 9 || !sw_str_int(digits, &d->exponent))
            return false;
        if (negative)
            d->exponent = -d->exponent;
    }
    return s.n == 0;
}

static bool read_fen(struct sw_str s, bool rounds, int64_t *fen)
{
    const int64_t limit = INT64_C(90000000000000000);
    struct decimal d;
    int64_t value = 0;
    /* the decimal place of the current digit: 1 for fen (0.01 yuan), 3 for whole yuan, and 0 or
     * less for fractions of a fen */
    int64_t place;

    if (s.n > 64 || !parse_decimal(s, &d))
        return false;
    place = (int64_t)d.whole.n + d.exponent + 2;
    for (size_t i = 0; i < d.whole.n + d.fraction.n; i++, place--) {
        int digit = (i < d.whole.n ? d.whole.p[i] : d.fraction.p[i - d.whole.n]) - '0';

        if (place <= 0 && digit != 0 && !rounds)
            return false;
        if (place == 0 && digit >= 5)
            value++;
        if (place <= 0)
            continue;
        if (value > limit / 10 - 1)
            return false;
        value = value * 10 + digit;
    }
    for (; place > 0 && value != 0; place--) {
        if (value > limit / 10)
            return false;
        value *= 10;
    }
    *fen = d.negative ? -value : value;
    return true;
}

bool sw_fen_parse(struct sw_str s, int64_t *fen)
{
    return read_fen(s, false, fen);
}

bool sw_fen_round(struct sw_str s, int64_t *fen)
{
    return read_fen(s, true, fen);
}

/* Writes the digits of `value` without a NUL, and returns their end. */
static char *put_digits(char *out, uint64_t value)
{
    if (value >= 10)
        out = put_digits(out, value / 10);
    *out = (char)('0' + value % 10);
    return out + 1;
}

size_t sw_int_format(int64_t i, char out[SW_INT_SIZE])
{
    char *end;

    out[0] = '-';
    end = put_digits(out + (i < 0), i < 0 ? -(uint64_t)i : (uint64_t)i);
    *end = '\0';
    return (size_t)(end - out);
}

char *sw_fen_format(int64_t fen, char out[SW_FEN_SIZE])
{
    const uint64_t size = fen < 0 ? -(uint64_t)fen : (uint64_t)fen;
    char *end;

    out[0] = '-';
    end = put_digits(out + (fen < 0), size / 100);
    if (size % 100 != 0) {
        *end++ = '.';
        end = put_digits(end, size / 10 % 10);
    }
    if (size % 10 != 0)
        end = put_digits(end, size % 10);
    *end = '\0';
    return out;
}

char *sw_fen_about(int64_t fen, int64_t line, char out[SW_ABOUT_SIZE])
{
    const long long yuan = fen / 100;
    const long long step = yuan < 1000 ? 10 : yuan < 10000 ? 100 : 1000;
    const long long rounded = (yuan + step / 2) / step * step;
    const bool reaches_line =
        ((double)fen - (double)line) * (100 * (double)rounded - (double)line) <= 0;

    if (fen < 0)
        snprintf(out, SW_ABOUT_SIZE, "支出超过收入");
    else if (yuan < 100 || reaches_line)
        snprintf(out, SW_ABOUT_SIZE, "%lld元", yuan);
    else if (rounded < 10000)
        snprintf(out, SW_ABOUT_SIZE, "约%lld元", rounded);
    else if (rounded % 10000 == 0)
        snprintf(out, SW_ABOUT_SIZE, "约%lld万元", rounded / 10000);
    else
        snprintf(out, SW_ABOUT_SIZE, "约%lld.%lld万元", rounded / 10000, rounded / 1000 % 10);
    return out;
}

bool sw_double_parse(struct sw_str s, double *out)
{
    struct decimal d;
    char small[64];
    char *text = s.n < sizeof(small) ? small : sw_str_dup(s);
    double value;

    if (text == small && s.n > 0)
        memcpy(small, s.p, s.n);
    text[s.n] = '\0';
    /* sw_i18n_init() leaves LC_NUMERIC as "C", so strtod() takes '.' as the decimal point. */
    value = parse_decimal(s, &d) ? strtod(text, NULL) : NAN;
    if (text != small)
        free(text);
    if (!isfinite(value))
        return false;
    *out = value;
    return true;
}

double sw_hundredths(double d)
{
    return isfinite(d * 100) ? round(d * 100) / 100 : d;
}

char *sw_double_format(double d, char out[SW_DOUBLE_SIZE])
{
    if (isnan(d))
        return strcpy(out, "NaN");
    if (isinf(d))
        return strcpy(out, d < 0 ? "-Infinity" : "Infinity");
    if (d == 0)
        return strcpy(out, signbit(d) ? "-0" : "0");
    if (fabs(d) < 1e12 && sw_hundredths(d) == d) /* as scores and most parameters are */
        return sw_fen_format(llround(d * 100), out);
    for (int precision = 15; precision <= 17; precision++) {
        snprintf(out, SW_DOUBLE_SIZE, "%.*g", precision, d);
        if (strtod(out, NULL) == d)
            break;
    }
    return out;
}

/* ---- numbers typed by people -------------------------------------------------------------- */

/* Checks for a hyphen, a space of any width, or an invisible mark that comes with pasted text. */
static bool is_separator(int32_t c)
{
    return c == ' ' || c == '-' || c == 0xa0 || c == 0x3000 || (c >= 0x2000 && c <= 0x2013) ||
           (c >= 0x202a && c <= 0x202f);
}

static struct sw_str normalise(struct sw_str text, bool is_grouped, char scratch[SW_NUMBER_SIZE])
{
    enum { FULL_WIDTH = 0xff01 - '!' }; /* distance from ASCII to the full-width forms */
    size_t n = 0;

    text = sw_str_trim(text);
    for (size_t at = 0; at < text.n;) {
        int32_t c = sw_utf8_next(text, &at);

        if (c >= FULL_WIDTH + '!' && c <= FULL_WIDTH + '~')
            c -= FULL_WIDTH;
        if (is_grouped && is_separator(c))
            continue;
        if (c <= 0 || c > '~' || n == SW_NUMBER_SIZE)
            return text;
        scratch[n++] = (char)c;
    }
    return (struct sw_str){scratch, n};
}

struct sw_str sw_number_normalise(struct sw_str text, char scratch[SW_NUMBER_SIZE])
{
    return normalise(text, false, scratch);
}

struct sw_str sw_digits_normalise(struct sw_str text, char scratch[SW_NUMBER_SIZE])
{
    return normalise(text, true, scratch);
}

const char *sw_number_hint(struct sw_str text, bool is_money)
{
    char scratch[SW_NUMBER_SIZE];
    double d;

    text = sw_number_normalise(text, scratch);
    if (text.n == 0 || text.p[0] < '0' || text.p[0] > '9')
        return "";
    if (text.p[text.n - 1] == '%')
        return _("; write a share as a fraction, 0.4 for 40%");
    if (memchr(text.p, ',', text.n) != NULL)
        return _("; write it without separators, 20000 for 20,000");
    if (is_money && sw_double_parse(text, &d))
        return _("; fen are the smallest: two places behind the point at most");
    return _("; write digits only, without the unit");
}

/* ---- versions ----------------------------------------------------------------------------- */

/* Consumes and returns the next component of a dotted version. "0.10.2" gives 0, 10 and 2, and
 * every further call gives 0. */
static unsigned long long next_part(const char **s)
{
    unsigned long long part = 0;

    for (; **s >= '0' && **s <= '9'; (*s)++)
        part = part * 10 + (unsigned long long)(**s - '0');
    *s += **s == '.';
    return part;
}

/* Compares the first `n` components of two dotted versions. Returns 1 if `a` is newer, -1 if `b` is
 * newer and 0 if they are equal. */
static int compare_parts(const char *a, const char *b, int n)
{
    while (n-- > 0) {
        unsigned long long x = next_part(&a);
        unsigned long long y = next_part(&b);

        if (x != y)
            return x > y ? 1 : -1;
    }
    return 0;
}

bool sw_version_is_later(const char *version, const char *than)
{
    /* How many dot-separated components of a version's number and of its timestamp are compared.
     * The commit hash after them is ignored. */
    enum { NUMBER = 4, TIME = 2 };
    int number = compare_parts(version, than, NUMBER);
    const char *a = strchr(version, '+');
    const char *b = strchr(than, '+');

    if (number != 0 || a == NULL || b == NULL)
        return number > 0;
    return compare_parts(a + 1, b + 1, TIME) > 0;
}

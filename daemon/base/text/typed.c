/* typed.c - reads amounts, counts and phones with the words that people put around them. */
#include "base/text/typed.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include <stdio.h>

enum { CELL_BYTES = 200 };

/* Removes the first of the NULL-terminated `words` with which *s begins. */
static bool take_front(struct sw_str *s, const char *const *words)
{
    while (*words != NULL && !sw_str_drop_front(s, *words))
        words++;
    *s = sw_cell_trim(*s);
    return *words != NULL;
}

/* Removes the first of the NULL-terminated `words` with which *s ends. */
static bool take_end(struct sw_str *s, const char *const *words)
{
    while (*words != NULL && !sw_str_drop_end(s, *words))
        words++;
    *s = sw_cell_trim(*s);
    return *words != NULL;
}

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

/* ---- numbers in words --------------------------------------------------------------------- */

/* Consumes up to eight digits or one Chinese digit, and returns the value, or -1 if there is none.
 */
static int64_t take_digits(struct sw_str *s)
{
    static const char *const digits[] = {"一", "二", "三", "四", "五", "六", "七", "八", "九"};
    const size_t n = sw_digits_at(*s, 0);
    int64_t value;

    if (n > 0 && n <= 8 && sw_str_int(sw_str_sub(*s, 0, n), &value)) {
        *s = sw_str_sub(*s, n, s->n);
        return value;
    }
    for (size_t i = 0; i < SW_COUNTOF(digits); i++) {
        if (sw_str_drop_front(s, digits[i]))
            return (int64_t)i + 1;
    }
    return sw_str_drop_front(s, "两") ? 2 : -1;
}

/* Consumes the word for a power of ten and returns that power, or 1 if there is none. */
static int64_t take_power(struct sw_str *s)
{
    return sw_str_drop_front(s, "万")   ? 10000
           : sw_str_drop_front(s, "千") ? 1000
           : sw_str_drop_front(s, "百") ? 100
           : sw_str_drop_front(s, "十") ? 10
                                        : 1;
}

/* Returns the value of a number as it is spoken, such as 十二万, 1万2千 or 八千五 (8500). Returns
 * -1 for anything else, such as the range 七八千. */
static int64_t spoken(struct sw_str s)
{
    int64_t sum = 0, last = 0; /* `last` is the previous power of ten */

    while (s.n > 0) {
        const bool has_gap = last > 0 && sw_str_drop_front(&s, "零");
        int64_t digits = take_digits(&s);
        int64_t power = take_power(&s);

        if (power == 10000 && sum < 10000 && sum + digits >= 0) {
            sum = (sum + (digits < 0 ? 0 : digits)) * power;
        } else {
            digits = digits < 0 && power == 10 ? 1 : digits;
            if (digits < 0 || (power == 1 && s.n > 0))
                return -1;
            if (power == 1 && digits < 10 && last > 0 && !has_gap)
                power = last / 10;
            if (last > 0 && digits * power >= last)
                return -1;
            sum += digits * power;
        }
        last = power;
    }
    return last > 0 ? sum : -1;
}

/* ---- amounts ------------------------------------------------------------------------------ */

/* Works like sw_cell_number(), which does not check what follows a decimal point. */
static struct sw_str number_of(struct sw_str s, int64_t shift, char out[SW_CELL_NUMBER_SIZE])
{
    s = sw_cell_number(s, shift, out);
    return sw_double_parse(s, &(double){0}) ? s : SW_STR("");
}

/* Removes a period or a measure, if it is that of `meaning`. */
static void take_measure(struct sw_str *s, struct sw_str meaning)
{
    static const char *const measures[] = {"亩", "间", "户", "天", "级", "岁", "头", "只"};
    const bool is_yearly = sw_str_has(meaning, "年") || sw_str_has(meaning, "12个月");

    if (is_yearly) {
        take_front(s, WORDS("每年", "一年", "全年", "年"));
        take_end(s, WORDS("/年", "每年", "一年"));
    } else if (sw_str_has(meaning, "月")) {
        take_front(s, WORDS("每月", "每个月", "月薪", "月"));
        take_end(s, WORDS("/月", "每月", "每个月"));
        if (sw_str_ends(*s, SW_STR("一个月")) && s->n > strlen("十一个月"))
            sw_str_drop_end(s, "一个月");
    }
    for (size_t i = 0; i < SW_COUNTOF(measures); i++) {
        if (sw_str_has(meaning, measures[i]))
            take_end(s, WORDS(measures[i]));
    }
}

static void take_vagueness(struct sw_str *s)
{
    take_front(s, WORDS("大约", "大概", "约", "~"));
    take_end(s, WORDS("左右", "上下", "多", "余"));
}

/* Returns a cell without the words around its number; the result is in `buffer`. */
static struct sw_str bare(struct sw_str cell, struct sw_str meaning, char buffer[CELL_BYTES])
{
    struct sw_str s = sw_cell_trim(sw_cell_narrow(cell, buffer, CELL_BYTES));

    take_vagueness(&s);
    take_measure(&s, meaning);
    take_vagueness(&s);
    return s;
}

static struct sw_str put_whole(int64_t value, char out[SW_CELL_NUMBER_SIZE])
{
    if (value < 0)
        return SW_STR("");
    snprintf(out, SW_CELL_NUMBER_SIZE, "%lld", (long long)value);
    return sw_str(out);
}

struct sw_str sw_typed_number(struct sw_str cell, struct sw_str meaning, int64_t shift,
                              char out[SW_CELL_NUMBER_SIZE])
{
    struct sw_str s = number_of(cell, shift, out);
    char buffer[CELL_BYTES], digits[SW_CELL_NUMBER_SIZE];
    struct sw_str rest;

    if (s.n > 0 || cell.n > CELL_BYTES - 4)
        return s;
    s = bare(cell, meaning, buffer);
    if (take_end(&s, WORDS("元整", "元", "块钱", "块")))
        shift = 0;
    take_vagueness(&s);
    rest = s;
    if (take_end(&rest, WORDS("千", "k", "K")) && !sw_str_has(rest, "万") &&
        number_of(rest, 3, out).n > 0)
        return number_of(rest, 3, out);
    if (take_end(&s, WORDS("w", "W")))
        return number_of(s, 4, out);
    rest = number_of(s, shift, out);
    if (rest.n > 0)
        return rest;
    if (sw_str_has(s, "万") || sw_str_has(s, "千") || sw_str_has(s, "百"))
        shift = 0;
    return number_of(put_whole(spoken(s), digits), shift, out);
}

/* ---- counts ------------------------------------------------------------------------------- */

/* Returns the size of a family that is given by its parts, such as 3大2小, or -1. */
static int64_t sum_of_parts(struct sw_str s)
{
    int64_t sum = 0;
    size_t parts = 0;

    for (; s.n > 0; parts++) {
        const int64_t n = take_digits(&s);

        take_front(&s, WORDS("个", "名", "位"));
        if (n < 0 ||
            !take_front(&s, WORDS("大人", "小孩", "孩子", "老人", "大", "小", "老", "男", "女")))
            return -1;
        take_front(&s, WORDS(",", "、", "+"));
        sum += n;
    }
    return parts > 1 ? sum : -1;
}

struct sw_str sw_typed_count(struct sw_str cell, struct sw_str meaning,
                             char out[SW_CELL_NUMBER_SIZE])
{
    char buffer[CELL_BYTES];
    struct sw_str s;
    int64_t n;

    if (cell.n == 1 && sw_digits_at(cell, 0) == 1) { /* as nearly every count is */
        out[0] = cell.p[0];
        out[1] = '\0';
        return (struct sw_str){out, 1};
    }
    s = bare(cell, meaning, buffer);
    n = sum_of_parts(s);
    if (n >= 0)
        return put_whole(n, out);
    take_front(&s, WORDS("共", "全家", "一家"));
    if (!sw_str_has(meaning, "月") || !take_end(&s, WORDS("个月", "月")))
        take_end(&s, WORDS("口人", "个人", "人", "口", "个", "名", "位"));
    s = sw_typed_number(s, meaning, 0, out);
    return sw_fen_parse(s, &n) && n >= 0 && n % 100 == 0 ? put_whole(n / 100, out) : s;
}

/* ---- phones ------------------------------------------------------------------------------- */

/* Reads a mobile number, which may be grouped by blanks or hyphens, from the start of a text. */
static bool read_mobile(struct sw_str s, char out[SW_TYPED_PHONE_SIZE])
{
    size_t n = 0, at = 0;

    take_front(&s, WORDS("0086", "86"));
    sw_str_drop_front(&s, "-");
    for (; at < s.n && n < SW_TYPED_PHONE_SIZE - 1; at++) {
        if (sw_digits_at(s, at) > 0)
            out[n++] = s.p[at];
        else if (s.p[at] != ' ' && s.p[at] != '-')
            break;
    }
    out[n] = '\0';
    return n == SW_TYPED_PHONE_SIZE - 1 && out[0] == '1' && sw_digits_at(s, at) == 0;
}

bool sw_typed_phone(struct sw_str cell, char out[SW_TYPED_PHONE_SIZE])
{
    static const char *const out_of_use[] = {"旧", "原", "停", "废", "空号", "注销", "不用", "换"};
    char buffer[CELL_BYTES];
    const struct sw_str s = sw_cell_narrow(cell, buffer, sizeof(buffer));

    for (size_t i = 0; i < SW_COUNTOF(out_of_use); i++) {
        if (sw_str_has(s, out_of_use[i]))
            return false;
    }
    for (size_t at = 0; at < s.n; at += sw_digits_at(s, at) + 1) {
        if (sw_digits_at(s, at) > 0 && read_mobile(sw_str_sub(s, at, s.n), out))
            return true;
    }
    return false;
}

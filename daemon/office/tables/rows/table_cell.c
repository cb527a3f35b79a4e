/* table_cell.c - parses cells as people and spreadsheets write them. Ambiguous values are refused
 * instead of guessed, and amounts of money are never converted to floating point. */
#include "base/text/cell.h"
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/typed.h"
#include "base/text/utf8.h"
#include "base/text/word_list.h"
#include "office/tables/table_internal.h"
#include <shouwang/base/idno.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/event.h>

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static bool fail(struct sw_err *why, const char *wanted, struct sw_str got)
{
    struct sw_str shown = sw_utf8_prefix(got, 30);

    sw_fail(why, SW_EINVALID, _("%s, not \"%.*s\""), wanted, SW_STR_ARG(shown));
    return false;
}

/* ---- all cell types ----------------------------------------------------------------------- */

bool table_is_blank(const struct sw_layout *l, struct sw_arena *arena, struct sw_str cell)
{
    static const char *const words[] = {"-",   "--",     "—",      "——",     "/",   "\\",
                                        "无",  "空",     "null",   "#n/a",   "n/a", "暂无",
                                        "\\n", "(null)", "<null>", "[null]", NULL};
    struct sw_str plain;

    if (cell.n == 0)
        return true;
    if (cell.n > 40 || (is_digit(cell.p[0]) && l->n_blank == 0))
        return false;
    plain = sw_layout_normalise(arena, cell);
    if (sw_word_is_among(plain, words))
        return true;
    for (size_t i = 0; i < l->n_blank; i++) {
        if (sw_str_eq(plain, l->blank[i]))
            return true;
    }
    return plain.n == 0;
}

static bool fail_rounded(struct sw_err *why, struct sw_str cell)
{
    sw_fail(why, SW_EINVALID,
            _("Excel has turned a long number into %.*s and its digits are lost; set the column "
              "to text (文本) in the original and export it again"),
            SW_STR_ARG(sw_utf8_prefix(cell, 30)));
    return false;
}

/* Writes out a number such as 1.25005E+04, which has an exponent but has lost no digit before the
 * decimal point. Returns any other cell unchanged. */
static struct sw_str without_exponent(struct sw_str cell, char out[SW_CELL_NUMBER_SIZE])
{
    enum { KEPT_DIGITS = 15 };
    const size_t decimals = cell.n > 2 && cell.p[1] == '.' ? sw_digits_at(cell, 2) : 0;
    const char *point;
    size_t power = 0;

    if (decimals == 0 || decimals >= KEPT_DIGITS || !sw_cell_is_scientific(cell))
        return cell;
    for (size_t i = 2 + decimals; i < cell.n && power <= decimals; i++)
        power = is_digit(cell.p[i]) ? 10 * power + (size_t)(cell.p[i] - '0') : power;
    if (power > decimals)
        return cell;
    point = cell.p + 2 + power;
    snprintf(out, SW_CELL_NUMBER_SIZE, "%c%.*s%s%.*s", cell.p[0], (int)power, cell.p + 2,
             power < decimals ? "." : "", (int)(decimals - power), point);
    return sw_str(out);
}

/* ---- codes -------------------------------------------------------------------------------- */

/* Checks for an 18-digit identity number that a spreadsheet rounded to 15 digits: it ends in 000
 * and its check digit is wrong. */
static bool is_rounded_id(struct sw_str s)
{
    return s.n == 18 && memcmp(s.p + 15, "000", 3) == 0 && sw_digits_at(s, 0) == s.n &&
           s.p[17] != sw_idno_check(s.p);
}

static bool is_decimal(struct sw_str s)
{
    return s.n > 2 && sw_str_ends(s, SW_STR(".0")) && sw_digits_at(s, 0) == s.n - 2;
}

/* Checks for a spreadsheet error: #REF!, #VALUE!, the ######## of a narrow column, or the "=?" that
 * grid.h returns for a formula without a result. */
static bool is_error(struct sw_str s)
{
    size_t marks = 0;

    while (marks < s.n && s.p[marks] == '#')
        marks++;
    return sw_str_is(s, "=?") || (marks > 2 && marks == s.n) ||
           (marks == 1 && s.n > 2 && (s.p[s.n - 1] == '!' || s.p[s.n - 1] == '?'));
}

static bool fail_formula_error(struct sw_err *why, struct sw_str cell)
{
    sw_fail(why, SW_EINVALID, _("the spreadsheet has an error here: %.*s"),
            SW_STR_ARG(sw_utf8_prefix(cell, 30)));
    return false;
}

/* Copies an identity number into `buffer` without blanks, as in 610999 19500101 0014, and with a
 * final x in upper case. */
static struct sw_str joined(struct sw_str s, char *buffer)
{
    size_t n = 0;

    for (size_t i = 0; i < s.n; i++) {
        if (s.p[i] != ' ')
            buffer[n++] = s.p[i];
    }
    if (n == 18 && buffer[17] == 'x')
        buffer[17] = 'X';
    return (struct sw_str){buffer, n};
}

bool table_code(struct sw_arena *arena, enum sw_field_type type, struct sw_str cell,
                struct sw_str *out, struct sw_err *why)
{
    char *buffer = sw_arena_alloc(arena, cell.n + 4);
    struct sw_str s = sw_cell_narrow(cell, buffer, cell.n + 4);

    if (is_error(s))
        return fail_formula_error(why, s);
    if (sw_cell_is_scientific(s) && type == SW_FSTRING)
        s = without_exponent(s, sw_arena_alloc(arena, SW_CELL_NUMBER_SIZE));
    /* Strip the ".0" from a code that was exported as a float, such as 610999101201.0. */
    if (is_decimal(s))
        s.n -= 2;
    if (sw_cell_is_scientific(s) || (type == SW_FPERSON && is_rounded_id(s)))
        return fail_rounded(why, s);
    if (s.n > 200 || (type == SW_FPERSON ? sw_str_has(s, "\"") : sw_str_starts(s, SW_STR("\""))))
        return fail(why, _("a number or code is expected"), cell);
    if (type == SW_FPERSON)
        s = joined(s, buffer);
    *out = s;
    return true;
}

/* ---- numbers ------------------------------------------------------------------------------ */

/* Reads an amount that is only digits, with at most two decimals in yuan, as programs write it. */
static bool read_plain_fen(struct sw_str cell, int64_t shift, int64_t *fen)
{
    enum { DIGITS_MAX = 10 };
    const size_t whole = sw_digits_at(cell, 0);
    const size_t decimals =
        whole < cell.n && cell.p[whole] == '.' ? sw_digits_at(cell, whole + 1) : 0;
    int64_t zeros = shift + 2 - (int64_t)decimals;

    if (whole == 0 || whole > DIGITS_MAX || cell.n != whole + (decimals > 0) + decimals ||
        zeros < 0 || shift > 0)
        return false;
    *fen = 0;
    for (size_t i = 0; i < cell.n; i++)
        *fen = i == whole ? *fen : *fen * 10 + cell.p[i] - '0';
    for (; zeros > 0; zeros--)
        *fen *= 10;
    return true;
}

bool table_fen(const struct sw_field *f, struct sw_str cell, int64_t shift, int64_t *fen,
               struct sw_err *why)
{
    /* A bound far above any real amount, so that a sum of columns cannot overflow. */
    const int64_t most = INT64_MAX / 1024;
    char text[SW_CELL_NUMBER_SIZE], plain[SW_CELL_NUMBER_SIZE];

    if (read_plain_fen(cell, shift, fen))
        return true;
    cell = without_exponent(cell, plain);
    if (sw_cell_is_scientific(cell))
        return fail_rounded(why, cell);
    if (sw_cell_is_share(cell) ||
        !sw_fen_round(sw_typed_number(cell, f->label, shift, text), fen) || *fen > most ||
        *fen < -most)
        return fail(why, _("an amount is expected"), cell);
    return true;
}

bool table_is_whole_fen(struct sw_str cell, int64_t shift)
{
    char text[SW_CELL_NUMBER_SIZE];

    return !sw_cell_is_scientific(cell) &&
           sw_fen_parse(sw_cell_number(cell, shift, text), &(int64_t){0});
}

static bool read_money(struct sw_arena *arena, const struct sw_layout_column *c, struct sw_str cell,
                       struct sw_json *out, struct sw_err *why)
{
    char text[SW_FEN_SIZE];
    int64_t fen = 0;

    if (!table_fen(c->field, cell, c->shift, &fen, why))
        return false;
    out->kind = SW_JNUMBER;
    out->text = sw_arena_str(arena, sw_str(sw_fen_format(fen, text)));
    return true;
}

static bool read_number(struct sw_arena *arena, const struct sw_layout_column *c,
                        struct sw_str cell, struct sw_json *out, struct sw_err *why)
{
    char text[SW_CELL_NUMBER_SIZE];
    const struct sw_str number = c->field->type == SW_FINT && c->shift == 0
                                     ? sw_typed_count(cell, c->field->label, text)
                                     : sw_typed_number(cell, c->field->label, c->shift, text);
    double d;

    if (!sw_double_parse(number, &d))
        return fail(why, _("a number is expected"), cell);
    out->kind = SW_JNUMBER;
    out->text = sw_arena_str(arena, number);
    return true;
}

/* Reads a phone: the first mobile number without any note, or else another number as it is written.
 */
static bool read_phone(struct sw_arena *arena, struct sw_str cell, struct sw_json *out,
                       struct sw_err *why)
{
    enum { SHORTEST = 7 };
    char mobile[SW_TYPED_PHONE_SIZE];
    size_t digits = 0;

    for (size_t i = 0; i < cell.n; i++)
        digits += is_digit(cell.p[i]);
    if (sw_typed_phone(cell, mobile))
        out->text = sw_arena_str(arena, sw_str(mobile));
    else if (digits < SHORTEST)
        return fail(why, _("a phone number is expected"), cell);
    return true;
}

/* ---- enums and booleans ------------------------------------------------------------------- */

static const struct sw_layout_word truths[] = {
    {{"是", 3}, {"true", 4}},     {{"否", 3}, {"false", 5}}, {{"true", 4}, {"true", 4}},
    {{"false", 5}, {"false", 5}}, {{"1", 1}, {"true", 4}},   {{"0", 1}, {"false", 5}},
    {{"y", 1}, {"true", 4}},      {{"n", 1}, {"false", 5}},  {{"√", 3}, {"true", 4}},
    {{"×", 2}, {"false", 5}},     {{"有", 3}, {"true", 4}},  {{"不是", 6}, {"false", 5}},
    {{"没有", 6}, {"false", 5}}};

static struct sw_str find_word(const struct sw_layout_word *w, size_t n, struct sw_str plain)
{
    for (size_t i = 0; i < n; i++) {
        if (sw_str_eq(w[i].word, plain))
            return w[i].item;
    }
    return (struct sw_str){NULL, 0};
}

bool table_is_yes(struct sw_str cell)
{
    return sw_str_is(find_word(truths, SW_COUNTOF(truths), cell), "true");
}

/* Returns the name of the enum item whose name or label matches `plain`, or an empty string. */
static struct sw_str find_item(struct sw_arena *arena, const struct sw_enum *e, struct sw_str plain)
{
    for (size_t i = 0; i < e->n; i++) {
        if (sw_str_eq(sw_layout_normalise(arena, e->items[i].name), plain) ||
            sw_str_eq(sw_layout_normalise(arena, e->items[i].label), plain))
            return e->items[i].name;
    }
    return (struct sw_str){NULL, 0};
}

/* Returns the value that a word stands for, or an empty string. Patterns, in the layout's
 * order, and then the beginnings of labels are tried last, and not on a word for "no value". */
static struct sw_str word_of(struct sw_arena *arena, const struct sw_layout *l,
                             const struct sw_layout_column *c, struct sw_str cell)
{
    struct sw_str plain = sw_layout_normalise(arena, cell);
    struct sw_str item = find_word(c->word, c->n_words, plain);

    if (item.n == 0 && c->field->type == SW_FENUM)
        item = find_item(arena, c->field->of, plain);
    if (item.n == 0 && c->field->type == SW_FBOOL)
        item = find_word(truths, SW_COUNTOF(truths), plain);
    if (item.n > 0 || table_is_blank(l, arena, cell) || is_error(plain))
        return item;
    for (size_t i = 0; i < c->n_words && item.n == 0; i++) {
        if (sw_layout_matches(c->word[i].word, plain))
            item = c->word[i].item;
    }
    if (item.n == 0 && c->field->type == SW_FENUM && sw_enum_by_label(c->field->of, plain) >= 0)
        item = c->field->of->items[sw_enum_by_label(c->field->of, plain)].name;
    return item;
}

void table_put_word(struct sw_buf *out, struct sw_str word)
{
    for (size_t i = 0; i < word.n; i++)
        sw_buf_str(out, word.p[i] == '*' ? SW_STR("…") : sw_str_sub(word, i, 1));
}

/* Refuses a cell with the words that its column takes. Each value of an enum can be written as its
 * label, so the layout's words for an enum are left out. */
static bool fail_unknown_word(struct sw_arena *arena, const struct sw_layout_column *c,
                              struct sw_str cell, struct sw_err *why)
{
    struct sw_buf text = {0};

    sw_buf_cstr(&text, _("one of these is expected: "));
    for (size_t i = 0; c->field->type == SW_FENUM && i < c->field->of->n && i < 12; i++)
        sw_buf_printf(&text, "%s%.*s", i == 0 ? "" : _(", "),
                      SW_STR_ARG(c->field->of->items[i].label));
    for (size_t i = 0; c->field->type != SW_FENUM && i < c->n_words && i < 12; i++) {
        sw_buf_cstr(&text, i == 0 ? "" : _(", "));
        table_put_word(&text, c->word[i].word);
    }
    if (c->field->type == SW_FBOOL)
        sw_buf_cstr(&text, c->n_words == 0 ? "是、否" : "、是、否");
    fail(why, sw_arena_str(arena, sw_buf_view(&text)).p, cell);
    sw_buf_free(&text);
    return false;
}

bool table_date(const struct sw_layout *l, struct sw_str cell, sw_day *day, sw_time *of_day)
{
    /* Suffixes that turn the months 202306, 2023-06, 2023/6, 2023.06, 2023年6月 and 2023年6 into
     * the date of their first day. */
    static const char *const firsts[] = {"01", "-01", "/01", ".01", "1日", "月1日"};
    char text[40];

    if (sw_cell_date(cell, l->schema->zone, day, of_day))
        return true;
    /* A spreadsheet takes 2023.10 for a number and drops the zero, so 2023.1 may be October. */
    if (cell.n == 6 && sw_str_ends(cell, SW_STR(".1")))
        return false;
    for (size_t i = cell.n == 6 && is_digit(cell.p[4]) ? 0 : 1;
         l->has_months && cell.n < 20 && i < SW_COUNTOF(firsts); i++) {
        snprintf(text, sizeof(text), "%.*s%s", SW_STR_ARG(cell), firsts[i]);
        if (cell.n >= 6 && sw_cell_date(sw_str(text), l->schema->zone, day, of_day))
            return true;
    }
    return false;
}

static bool read_date(struct sw_arena *arena, const struct sw_layout *l, struct sw_str cell,
                      struct sw_json *out, struct sw_err *why)
{
    char text[SW_DATE_SIZE];
    sw_day day;
    sw_time of_day;

    if (!table_date(l, cell, &day, &of_day))
        return fail(why, _("a date such as 2024-03-01 is expected"), cell);
    out->text = sw_arena_str(arena, sw_str(sw_date_format(day, text)));
    return true;
}

/* ---- a field ------------------------------------------------------------------------------ */

static bool convert(struct sw_arena *arena, const struct sw_layout *l,
                    const struct sw_layout_column *c, struct sw_str cell, struct sw_json *out,
                    struct sw_err *why)
{
    if (sw_str_has(cell, SW_REPLACEMENT_CHAR)) {
        sw_fail(why, SW_EINVALID, _("bytes that do not fit the file's encoding"));
        return false;
    }
    switch (c->field->type) {
    case SW_FMONEY: return read_money(arena, c, cell, out, why);
    case SW_FINT:
        out->text = word_of(arena, l, c, cell);
        return read_number(arena, c, out->text.n > 0 ? out->text : cell, out, why);
    case SW_FNUMBER: return read_number(arena, c, cell, out, why);
    case SW_FDATE: return read_date(arena, l, cell, out, why);
    case SW_FPERSON:
    case SW_FAREA: return table_code(arena, c->field->type, cell, &out->text, why);
    case SW_FENUM:
        out->text = word_of(arena, l, c, cell);
        return out->text.n > 0 || fail_unknown_word(arena, c, cell, why);
    case SW_FBOOL:
        out->text = word_of(arena, l, c, cell);
        out->kind = sw_str_is(out->text, "true") ? SW_JTRUE : SW_JFALSE;
        return out->text.n > 0 || fail_unknown_word(arena, c, cell, why);
    case SW_FSTRING: break;
    }
    if (is_error(cell))
        return fail_formula_error(why, cell);
    out->text = cell;
    if (sw_cell_is_scientific(cell))
        out->text = cell = without_exponent(cell, sw_arena_alloc(arena, SW_CELL_NUMBER_SIZE));
    if (sw_cell_is_scientific(cell))
        return fail_rounded(why, cell);
    return c->field->personal != SW_PERSONAL_PHONE || read_phone(arena, cell, out, why);
}

bool table_value(struct sw_arena *arena, const struct sw_layout *l,
                 const struct sw_layout_column *c, struct sw_str cell, struct sw_json *out,
                 struct sw_err *why)
{
    bool is_amount =
        c->field->type == SW_FMONEY || c->field->type == SW_FINT || c->field->type == SW_FNUMBER;
    struct sw_field labelled = *c->field;
    struct sw_value typed;
    bool worded = table_has_words(c->field) && cell.n > 0 &&
                  /* A word that usually means "blank", such as 无 (none), may be a valid value of
                   * this column. */
                  word_of(arena, l, c, cell).n > 0;

    *out = (struct sw_json){.kind = SW_JSTRING};
    cell = is_amount && sw_cell_is_accounting_zero(cell) ? SW_STR("0") : sw_cell_clean(cell);
    if (!worded && table_is_blank(l, arena, cell)) {
        out->kind = SW_JNULL;
        if (!c->field->optional)
            sw_fail(why, SW_EINVALID, _("the cell is empty"));
        return c->field->optional;
    }
    if (!convert(arena, l, c, cell, out, why))
        return false;
    /* Use the column's title as the field's name in error messages. */
    labelled.name = c->label.n > 0 ? c->label : labelled.name;
    return c->field->type == SW_FPERSON || c->field->type == SW_FAREA ||
           sw_field_read(arena, &labelled, NULL, out, &typed, why) == SW_ACCEPTED;
}

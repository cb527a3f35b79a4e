/* csv.c - reads and writes CSV (RFC 4180), tracking line numbers. */
#include "base/text/csv.h"
#include "base/text/i18n.h"
#include <shouwang/base/buf.h>

static bool at_newline(const struct sw_csv *c)
{
    return c->rest.n > 0 && (c->rest.p[0] == '\n' || c->rest.p[0] == '\r');
}

static void skip(struct sw_csv *c, size_t n)
{
    c->rest = sw_str_sub(c->rest, n, c->rest.n);
}

/* Skips one line ending (LF, CRLF or a lone CR) and counts the line. */
static void skip_newline(struct sw_csv *c)
{
    bool crlf = c->rest.n > 1 && c->rest.p[0] == '\r' && c->rest.p[1] == '\n';

    skip(c, crlf ? 2 : 1);
    c->line++;
}

static char separator(const struct sw_csv *c)
{
    return c->separator == 0 ? ',' : c->separator;
}

static struct sw_str plain_field(struct sw_csv *c)
{
    char end = separator(c);
    size_t n = 0;
    struct sw_str field;

    while (n < c->rest.n && c->rest.p[n] != end && c->rest.p[n] != '\n' && c->rest.p[n] != '\r')
        n++;
    field = sw_str_sub(c->rest, 0, n);
    skip(c, n);
    return field;
}

/* Reads a field that starts with a quote and returns its contents, with "" reduced to one quote.
 * Sets *fault if the closing quote is missing. */
static struct sw_str quoted_field(struct sw_csv *c, struct sw_arena *arena, const char **fault)
{
    char *out = NULL;
    size_t length = 0;
    size_t n = 0;
    bool doubled = false;
    struct sw_str raw;

    skip(c, 1);
    for (;; n++) {
        if (n == c->rest.n) {
            *fault = N_("a quote is opened and not closed");
            break;
        }
        if (c->rest.p[n] == '\n')
            c->line++;
        if (c->rest.p[n] != '"')
            continue;
        if (n + 1 == c->rest.n || c->rest.p[n + 1] != '"')
            break;
        doubled = true;
        n++;
    }
    raw = sw_str_sub(c->rest, 0, n);
    skip(c, n + 1);
    if (!doubled)
        return raw;
    out = sw_arena_alloc(arena, raw.n);
    for (size_t i = 0; i < raw.n; i++) {
        out[length++] = raw.p[i];
        i += raw.p[i] == '"';
    }
    return (struct sw_str){out, length};
}

/* Checks whether the field has exactly the form ="…", with no quote inside. Spreadsheets use this
 * form to treat digits as text. */
static bool is_guarded(struct sw_str field)
{
    return field.n >= 3 && sw_str_starts(field, SW_STR("=\"")) &&
           (const char *)memchr(field.p + 2, '"', field.n - 2) == field.p + field.n - 1;
}

static bool at_end_of_field(const struct sw_csv *c)
{
    return c->rest.n == 0 || c->rest.p[0] == separator(c) || at_newline(c);
}

/* Consumes the rest of a line, and returns the number of its fields if quotes mean nothing. */
static size_t skip_fields(struct sw_csv *c)
{
    size_t n = 1;

    for (; c->rest.n > 0 && !at_newline(c); skip(c, 1))
        n += c->rest.p[0] == separator(c);
    if (c->rest.n > 0)
        skip_newline(c);
    return n;
}

/* Checks whether the quoted field from `c` to `end`, which follows `before` fields, swallows rows:
 * the line in which it begins is a whole row, and so is a later one. */
static bool swallows_rows(struct sw_csv c, const char *end, size_t before)
{
    const size_t n = (size_t)(end - c.rest.p);

    if (c.widest < 3 || (memchr(c.rest.p, '\n', n) == NULL && memchr(c.rest.p, '\r', n) == NULL) ||
        before + skip_fields(&c) < c.widest)
        return false;
    while (c.rest.n > 0 && c.rest.p < end) {
        if (skip_fields(&c) >= c.widest)
            return true;
    }
    return false;
}

/* Reads a field that starts with a quote, which may be a part of its text. A quote that is still
 * open in a last line without an ending is a fault, because the file may have been cut off. */
static struct sw_str lenient_field(struct sw_csv *c, struct sw_arena *arena, struct sw_csv_row *row)
{
    const struct sw_csv start = *c;
    const char *fault = NULL;
    struct sw_str field = quoted_field(c, arena, &fault);

    if (fault != NULL && c->line == start.line) {
        row->fault = fault;
        return field;
    }
    if (fault == NULL && at_end_of_field(c)) {
        if (!swallows_rows(start, c->rest.p, row->n))
            return field;
        row->has_stray_quote = true;
    }
    *c = start;
    return plain_field(c);
}

static void read_field(struct sw_csv *c, struct sw_arena *arena, struct sw_csv_row *row)
{
    const bool is_quoted = c->rest.n > 0 && c->rest.p[0] == '"';
    const char *at = c->rest.p;
    struct sw_str field;

    if (c->is_lenient) {
        field = is_quoted ? lenient_field(c, arena, row) : plain_field(c);
    } else if (is_quoted) {
        field = quoted_field(c, arena, &row->fault);
        if (!at_end_of_field(c)) {
            row->fault = N_("text behind a closing quote");
            plain_field(c);
        }
    } else {
        field = plain_field(c);
        if (field.n > 0 && memchr(field.p, '"', field.n) != NULL &&
            !(c->guarded && is_guarded(field)))
            row->fault = N_("a quote inside a field that does not begin with one");
    }
    if (row->n == SW_CSV_FIELDS) {
        row->fault = N_("more than 256 fields");
    } else {
        row->at[row->n] = at;
        row->field[row->n++] = field;
    }
}

static void read_record(struct sw_csv *c, struct sw_arena *arena, struct sw_csv_row *row)
{
    for (;;) {
        read_field(c, arena, row);
        if (c->rest.n == 0)
            break;
        if (at_newline(c)) {
            skip_newline(c);
            break;
        }
        skip(c, 1); /* skip the separator */
    }
    if (row->fault == NULL && c->fields > 0 && row->n != c->fields)
        row->fault = N_("more or fewer fields than the first line has");
}

/* Resumes reading at the line after the first line of a malformed record. A stray quote then loses
 * one row, rather than all rows up to the next quote. */
static void resume_at_next_line(struct sw_csv *c, struct sw_str begin, const struct sw_csv_row *row)
{
    c->rest = begin;
    c->line = row->line - 1;
    skip_fields(c);
}

bool sw_csv_next(struct sw_csv *c, struct sw_arena *arena, struct sw_csv_row *row)
{
    struct sw_str begin;

    if (c->line == 0 && sw_str_starts(c->rest, SW_STR("\xef\xbb\xbf")))
        skip(c, 3);
    while (at_newline(c))
        skip_newline(c);
    if (c->rest.n == 0)
        return false;
    row->line = c->line + 1;
    row->n = 0;
    row->fault = NULL;
    row->has_stray_quote = false;
    begin = c->rest;
    read_record(c, arena, row);
    if (row->fault != NULL)
        resume_at_next_line(c, begin, row);
    else if (row->n > c->widest)
        c->widest = row->n;
    return true;
}

void sw_csv_put(struct sw_buf *out, struct sw_str field, bool first)
{
    bool quote = false;

    for (size_t i = 0; i < field.n; i++)
        quote |= field.p[i] == ',' || field.p[i] == '"' || field.p[i] == '\n' || field.p[i] == '\r';
    if (!first)
        sw_buf_char(out, ',');
    if (!quote) {
        sw_buf_str(out, field);
        return;
    }
    sw_buf_char(out, '"');
    for (size_t i = 0; i < field.n; i++) {
        if (field.p[i] == '"')
            sw_buf_char(out, '"');
        sw_buf_char(out, field.p[i]);
    }
    sw_buf_char(out, '"');
}

/* ---- fields that a spreadsheet will open -------------------------------------------------- */

/* Returns the number of bytes at the start of `s` that are among `set`. */
static size_t span(struct sw_str s, const char *set)
{
    size_t n = 0;

    while (n < s.n && s.p[n] != '\0' && strchr(set, s.p[n]) != NULL)
        n++;
    return n;
}

/* Checks whether a spreadsheet might run a field as a formula. The list of first characters is
 * OWASP's. A plus or minus sign that is followed only by a number is harmless. */
static bool is_formula(struct sw_str field)
{
    static const char *const starts[] = {"=", "@", "+", "-", "＝", "＠", "＋", "－"};
    struct sw_str text = sw_str_trim(field);
    struct sw_str rest = sw_str_sub(text, 1, text.n);

    if (span(field, "\t\r\n") > 0)
        return true;
    if (span(text, "+-") > 0 && span(rest, "0123456789.%") == rest.n)
        return false;
    for (size_t i = 0; i < SW_COUNTOF(starts) && text.n > 0; i++) {
        if (text.p[0] == starts[i][0] && sw_str_starts(text, sw_str(starts[i])))
            return true;
    }
    return false;
}

/* Checks whether a spreadsheet would change a code by reading it as a number or date: 000421,
 * 610999101201, 3-12 or 1E5. Amounts, and dates that start with their year, do not count as
 * codes. */
static bool is_code(struct sw_str field)
{
    size_t digits = span(field, "0123456789");
    struct sw_str rest = sw_str_sub(field, digits, field.n);

    if (digits == 0 || span(rest, "0123456789-/Ee") < rest.n)
        return false;
    if (rest.n == 0)
        return digits > 11 || (digits > 1 && field.p[0] == '0');
    return !(digits == 4 && rest.p[0] == '-' && (rest.n == 3 || rest.n == 6) &&
             (sw_str_starts(field, SW_STR("19")) || sw_str_starts(field, SW_STR("20"))));
}

void sw_csv_put_text(struct sw_buf *out, struct sw_str field, bool first)
{
    struct sw_buf text = {0};

    if (is_code(field)) {
        sw_buf_printf(out, "%s=\"%.*s\"", first ? "" : ",", SW_STR_ARG(field));
        return;
    }
    if (is_formula(field)) {
        sw_buf_char(&text, '\'');
        sw_buf_str(&text, field);
        field = sw_buf_view(&text);
    }
    sw_csv_put(out, field, first);
    sw_buf_free(&text);
}

struct sw_str sw_csv_text(struct sw_str field)
{
    struct sw_str rest = sw_str_sub(field, 1, field.n);

    if (is_guarded(field))
        return sw_str_sub(field, 2, field.n - 3);
    return sw_str_starts(field, SW_STR("'")) && is_formula(rest) ? rest : field;
}

/* scalars.c - the types whose values are a single string, number or boolean. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
#include "core/result/result.h"
#include <float.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/schema.h>
#include <shouwang/rules/ruleset.h>
#include <stdio.h>
#include <stdlib.h>

/* ---- texts and numbers -------------------------------------------------------------------- */

/* Appends a number with at most three decimals. */
static void put_rounded(double number, struct sw_buf *out)
{
    char digits[DBL_MAX_10_EXP + 8];
    struct sw_str text = {digits, (size_t)snprintf(digits, sizeof(digits), "%.3f", number)};

    while (text.p[text.n - 1] == '0')
        text.n--;
    text.n -= text.p[text.n - 1] == '.';
    sw_buf_str(out, text);
}

static void number_cell(const struct sw_json *value, struct sw_buf *out)
{
    put_rounded(strtod(value->text.p, NULL), out);
}

static void share_cell(const struct sw_json *value, struct sw_buf *out)
{
    sw_buf_printf(out, "%.1f%%", 100 * strtod(value->text.p, NULL));
}

static void boolean_cell(const struct sw_json *value, struct sw_buf *out)
{
    sw_buf_cstr(out, value->kind == SW_JTRUE ? _("yes") : _("no"));
}

const struct sw_result_type sw_text_type = {.kind = SW_RESULT_STRING};
const struct sw_result_type sw_integer_type = {.kind = SW_RESULT_INTEGER};
const struct sw_result_type sw_number_type = {.kind = SW_RESULT_NUMBER, .cell = number_cell};
const struct sw_result_type sw_boolean_type = {.kind = SW_RESULT_BOOLEAN, .cell = boolean_cell};

const struct sw_result_type sw_share_type = {
    .name = "Share",
    .kind = SW_RESULT_NUMBER,
    .description = "A share, in which 1 is the whole.",
    .cell = share_cell,
};

const struct sw_result_type sw_amount_type = {
    .name = "Amount",
    .kind = SW_RESULT_NUMBER,
    .description = "Money in yuan, with at most two decimals.",
};

void sw_result_amount(const struct sw_result *out, int64_t fen)
{
    char text[SW_FEN_SIZE];

    sw_jw_raw(out->w, sw_str(sw_fen_format(fen, text)));
}

/* ---- time --------------------------------------------------------------------------------- */

/* Appends the local date and time, in the form that spreadsheets recognise. */
static void instant_cell(const struct sw_json *value, struct sw_buf *out)
{
    sw_buf_printf(out, "%.*s %.*s", SW_STR_ARG(sw_str_sub(value->text, 0, 10)),
                  SW_STR_ARG(sw_str_sub(value->text, 11, 8)));
}

const struct sw_result_type sw_instant_type = {
    .name = "Instant",
    .kind = SW_RESULT_STRING,
    .description = "A time (RFC 3339) with the offset of the county's time zone.",
    .format = "date-time",
    .cell = instant_cell,
};

void sw_result_instant(const struct sw_result *out, sw_time at)
{
    int32_t offset =
        out->rules == NULL ? 0 : sw_zone_offset(sw_ruleset_schema(out->rules)->zone, at);
    char text[SW_RFC3339_SIZE];

    sw_jw_cstr(out->w, sw_rfc3339_format(sw_floor_div(at, SW_SECOND) * SW_SECOND, offset, text));
}

const struct sw_result_type sw_duration_type = {
    .name = "Duration",
    .kind = SW_RESULT_NUMBER,
    .description = "A length of time in seconds.",
    .cell = number_cell,
};

void sw_result_duration(const struct sw_result *out, sw_time microseconds)
{
    sw_jw_double(out->w, (double)microseconds / SW_SECOND);
}

const struct sw_result_type sw_date_type = {
    .name = "LocalDate",
    .kind = SW_RESULT_STRING,
    .description = "A day in the county's time zone.",
    .format = "date",
};

void sw_result_date(const struct sw_result *out, sw_day day)
{
    char text[SW_DATE_SIZE];

    sw_jw_cstr(out->w, sw_date_format(day, text));
}

/* ---- personal numbers --------------------------------------------------------------------- */

const struct sw_result_type sw_phone_type = {
    .name = "Phone",
    .kind = SW_RESULT_STRING,
    .description = "A phone number, masked unless the caller may read it.",
};

const struct sw_result_type sw_idno_type = {
    .name = "IdentityNumber",
    .kind = SW_RESULT_STRING,
    .description = "A national identity number, masked unless the caller may read it.",
};

void sw_result_personal_number(const struct sw_result *out, struct sw_str pseudonym)
{
    char mask[32];

    if (pseudonym.n == 0 || sw_is_pseudonym(pseudonym)) {
        sw_jw_str(out->w, pseudonym);
        return;
    }
    snprintf(mask, sizeof(mask), "****%.*s", SW_STR_ARG(sw_utf8_suffix(pseudonym, 4)));
    sw_jw_cstr(out->w, mask);
}

/* params_put.c - exports the parameters as a rule file's `params:`, which loads back to the same
 * values. A double with a whole value gets ".0", so that it is not loaded as an integer. */
#include "base/text/number.h"
#include "base/text/utf8.h"
#include "core/rules/describe_parts.h"
#include "core/rules/rules.h"

enum { NUMBER_SIZE = SW_DOUBLE_SIZE + 2 };

static struct sw_str number(const struct sw_param *p, struct sw_value v, char out[NUMBER_SIZE])
{
    int64_t whole;

    if (sw_str_int(sw_param_format(v, out), &whole) && p->kind == SW_KDOUBLE)
        strcat(out, ".0");
    return sw_str(out);
}

static struct sw_str day_text(sw_day day, char out[SW_DATE_SIZE])
{
    return day == INT32_MIN ? SW_STR("") : sw_str(sw_date_format(day, out));
}

static bool is_dated(const struct sw_param *p)
{
    return p->n > 1 || p->value[0].from != INT32_MIN;
}

/* Returns true if the text needs no YAML quotes in any context: letters, digits and Chinese
 * characters, and a few safe symbols after the first character. */
static bool is_plain(struct sw_str s)
{
    for (size_t at = 0; at < s.n;) {
        bool first = at == 0;
        int32_t c = sw_utf8_next(s, &at);
        bool word = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                    (c >= 0x3001 && c < 0xd800) || (c > 0xff00 && c < 0xffe0);

        if (!word && (first || c <= ' ' || c > '~' || strchr("-_./%()", c) == NULL))
            return false;
    }
    return s.n > 0;
}

static void put_quoted(struct sw_str s, struct sw_buf *out)
{
    sw_buf_char(out, '"');
    for (size_t at = 0; at < s.n;) {
        size_t begin = at;
        int32_t c = sw_utf8_next(s, &at);

        if (c == '"' || c == '\\')
            sw_buf_char(out, '\\');
        if (c < ' ' || (c >= 0x7f && c < 0xa0) || c == 0x2028 || c == 0x2029 || c == 0xfeff ||
            c == 0xfffe || c == 0xffff)
            sw_buf_printf(out, "\\u%04X", (unsigned int)c);
        else
            sw_buf_put(out, s.p + begin, at - begin);
    }
    sw_buf_char(out, '"');
}

/* Appends `between` and then "key: text", quoted if necessary. Appends nothing if the text is
 * empty. */
static void put_key(struct sw_buf *out, const char *between, const char *key, struct sw_str text)
{
    if (text.n == 0)
        return;
    sw_buf_printf(out, "%s%s: ", between, key);
    if (is_plain(text))
        sw_buf_str(out, text);
    else
        put_quoted(text, out);
}

static void put_limits(const struct sw_param *p, const char *between, struct sw_buf *out)
{
    char text[NUMBER_SIZE];

    sw_buf_printf(out, "%smin: %s", between, number(p, p->min, text).p);
    sw_buf_printf(out, "%smax: %s", between, number(p, p->max, text).p);
}

static void put_display(const struct sw_param *p, const char *between, struct sw_buf *out)
{
    put_key(out, between, "group", p->group);
    put_key(out, between, "help", p->help);
}

/* Writes an undated parameter on one line, as "name: {label: …, unit: …, value: …, min: …, max: …,
 * source: …}". */
static void put_line(const struct sw_param *p, struct sw_buf *out)
{
    char text[NUMBER_SIZE];
    const char *between = "{";

    sw_buf_printf(out, "  %.*s: ", SW_STR_ARG(p->name));
    put_key(out, between, "label", p->label);
    between = p->label.n > 0 ? ", " : between;
    put_key(out, between, "unit", p->unit);
    between = p->unit.n > 0 ? ", " : between;
    sw_buf_printf(out, "%svalue: %s", between, number(p, p->value[0].value, text).p);
    put_limits(p, ", ", out);
    put_display(p, ", ", out);
    put_key(out, ", ", "source", p->value[0].source);
    sw_buf_cstr(out, "}\n");
}

static void put_block(const struct sw_param *p, struct sw_buf *out)
{
    sw_buf_printf(out, "  %.*s:", SW_STR_ARG(p->name));
    put_key(out, "\n    ", "label", p->label);
    put_key(out, "\n    ", "unit", p->unit);
    put_limits(p, "\n    ", out);
    put_display(p, "\n    ", out);
    sw_buf_cstr(out, "\n    values:\n");
    for (size_t i = 0; i < p->n; i++) {
        char text[NUMBER_SIZE];
        char from[SW_DATE_SIZE];
        const char *between = p->value[i].from == INT32_MIN ? "{" : ", ";

        sw_buf_cstr(out, "      - ");
        put_key(out, "{", "from", day_text(p->value[i].from, from));
        sw_buf_printf(out, "%svalue: %s", between, number(p, p->value[i].value, text).p);
        put_key(out, ", ", "source", p->value[i].source);
        sw_buf_cstr(out, "}\n");
    }
}

void sw_ruleset_params_put(const struct sw_ruleset *rs, struct sw_buf *out)
{
    sw_buf_cstr(out, rs->n_params == 0 ? "params: {}\n" : "params:\n");
    for (size_t i = 0; i < rs->n_params; i++) {
        if (is_dated(&rs->param[i]))
            put_block(&rs->param[i], out);
        else
            put_line(&rs->param[i], out);
    }
}

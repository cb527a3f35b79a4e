/* debezium.c - unwraps the messages of Debezium's JSON converter, with or without `schema`.
 *
 *     {"before": {…}, "after": {…}, "op": "u", "source": {"table": "setl_d", "lsn": 2402392, …}}
 *
 * Dates are counts since 1970, and decimals are base64 bytes. Only the schema says which column is
 * which. A date or time without a zone is counted as if it were UTC, so it is written out as a
 * local one. */
#include "base/crypto/crypt.h"
#include "office/tables/messages/envelopes/envelopes_internal.h"
#include <stdlib.h>
#include <strings.h>

#define DAY         (86400 * SW_SECOND)
#define MILLISECOND (SW_SECOND / 1000)
/* What stands for a long value that an update has not changed, and PostgreSQL has not logged. */
#define UNAVAILABLE        "__debezium_unavailable_value"
#define UNAVAILABLE_BASE64 "X19kZWJleml1bV91bmF2YWlsYWJsZV92YWx1ZQ=="

/* ---- dates -------------------------------------------------------------------------------- */

enum unit { DAYS, MILLISECONDS, MICROSECONDS, NANOSECONDS };

/* Returns a count since 1970 as a local date and time, or as it is if it is out of range. */
static struct sw_str local_time(struct sw_str number, enum unit unit, struct sw_arena *arena)
{
    static const int64_t per_day[] = {1, DAY / MILLISECOND, DAY, DAY * 1000};
    char text[SW_RFC3339_SIZE];
    int64_t n, day, rest;
    struct sw_str local;

    if (!sw_str_int(number, &n))
        return number;
    day = sw_floor_div(n, per_day[unit]);
    if (day < sw_day_of(1800, 1, 1) || day > sw_day_of(9999, 12, 31))
        return number;
    if (unit == DAYS)
        return sw_arena_str(arena, sw_str(sw_date_format((sw_day)day, text)));
    rest = (n % per_day[unit] + per_day[unit]) % per_day[unit];
    local =
        sw_str(sw_rfc3339_format(day * DAY + rest / (per_day[unit] / 86400) * SW_SECOND, 0, text));
    sw_str_drop_end(&local, "Z");
    return sw_arena_str(arena, local);
}

struct sw_str cdc_untyped_date(struct sw_str number, struct sw_arena *arena)
{
    /* Numbers of other lengths are dates such as 202612, 20261201 and 20261201083000. */
    switch (number.n - sw_str_starts(number, SW_STR("-"))) {
    case 1:
    case 2:
    case 3:
    case 4:
    case 5: return local_time(number, DAYS, arena);
    case 11:
    case 12:
    case 13: return local_time(number, MILLISECONDS, arena);
    case 15:
    case 16: return local_time(number, MICROSECONDS, arena);
    case 18:
    case 19: return local_time(number, NANOSECONDS, arena);
    default: return number;
    }
}

/* Returns a date or time of the mode `structured` as text, or an empty text for any other object.
 */
static struct sw_str structured_time(const struct sw_json *value, struct sw_arena *arena)
{
    enum { YEAR, MONTH, DAY_OF_MONTH, HOUR, MINUTE, SECOND, OFFSET, PARTS };
    static const char *const names[PARTS] = {"year",   "month",  "day",          "hour",
                                             "minute", "second", "offsetSeconds"};
    struct sw_buf text = {0};
    int part[PARTS];
    size_t n = 0;

    for (int64_t number; n < PARTS && sw_str_int(sw_json_word(value, names[n]), &number) &&
                         number > -86400 && number < 86400;
         n++)
        part[n] = (int)number;
    if (n > DAY_OF_MONTH)
        sw_buf_printf(&text, "%04d-%02d-%02d", part[YEAR], part[MONTH], part[DAY_OF_MONTH]);
    if (n > SECOND)
        sw_buf_printf(&text, "T%02d:%02d:%02d", part[HOUR], part[MINUTE], part[SECOND]);
    if (n > OFFSET)
        sw_buf_printf(&text, "%c%02d:%02d", part[OFFSET] < 0 ? '-' : '+', abs(part[OFFSET]) / 3600,
                      abs(part[OFFSET]) / 60 % 60);
    return sw_buf_move(&text, arena);
}

struct sw_str cdc_untyped_time(struct sw_str text, sw_time latest)
{
    struct sw_str local = text;
    sw_time at;

    if (!sw_str_drop_end(&local, "Z"))
        return text;
    return sw_rfc3339_parse(text, &at) && at <= latest ? text : local;
}

/* ---- decimals ----------------------------------------------------------------------------- */

/* Divides a big-endian number by ten, in place, and returns the remainder. */
static unsigned divide_by_ten(unsigned char *bytes, size_t n)
{
    unsigned rest = 0;

    for (size_t i = 0; i < n; i++) {
        rest = rest << 8 | bytes[i];
        bytes[i] = (unsigned char)(rest / 10);
        rest %= 10;
    }
    return rest;
}

/* Negates a big-endian number in two's complement. */
static void negate(unsigned char *bytes, size_t n)
{
    for (unsigned carry = 1; n-- > 0; carry >>= 8) {
        carry += (unsigned char)~bytes[n];
        bytes[n] = (unsigned char)carry;
    }
}

/* Returns the decimal whose unscaled value is in `base64`, or an empty text if it is malformed. */
static struct sw_str decimal(struct sw_str base64, struct sw_str scale, struct sw_arena *arena)
{
    enum { BYTES_MAX = 32, DIGITS = 80, SCALE_MAX = 60 };
    char digits[DIGITS + SCALE_MAX + 1] = "";
    struct sw_buf bytes = {0};
    int64_t places;
    size_t start = 0, point;
    bool is_negative;

    if (!sw_str_int(scale, &places) || places > SCALE_MAX || places < -SCALE_MAX ||
        !sw_base64_decode(&bytes, base64) || bytes.n == 0 || bytes.n > BYTES_MAX) {
        sw_buf_free(&bytes);
        return SW_STR("");
    }
    is_negative = (unsigned char)bytes.p[0] >= 0x80;
    if (is_negative)
        negate((unsigned char *)bytes.p, bytes.n);
    memset(digits + DIGITS, '0', places < 0 ? (size_t)-places : 0);
    for (size_t i = DIGITS; i-- > 0;)
        digits[i] = (char)('0' + divide_by_ten((unsigned char *)bytes.p, bytes.n));
    sw_buf_free(&bytes);
    point = (size_t)(DIGITS - places);
    while (start + 1 < point && digits[start] == '0')
        start++;
    return sw_arena_printf(arena, "%s%.*s%s%s", is_negative ? "-" : "", (int)(point - start),
                           digits + start, places > 0 ? "." : "", digits + point);
}

bool cdc_is_encoded_decimal(struct sw_str text)
{
    struct sw_buf bytes = {0};
    bool is_digits = true, is_encoded;

    for (size_t i = 0; i < text.n; i++)
        is_digits &= text.p[i] >= '0' && text.p[i] <= '9';
    is_encoded = !is_digits && sw_base64_decode(&bytes, text);
    sw_buf_free(&bytes);
    return is_encoded;
}

/* ---- rows --------------------------------------------------------------------------------- */

/* Returns the text of a value whose schema is `field`, which may be NULL. Returns an empty text if
 * the value needs no decoding, or cannot be decoded. */
static struct sw_str decoded(const struct sw_json *value, const struct sw_json *field,
                             struct sw_arena *arena)
{
    static const struct {
        const char *name;
        enum unit unit;
    } times[] = {{"io.debezium.time.Date", DAYS},
                 {"io.debezium.time.Timestamp", MILLISECONDS},
                 {"io.debezium.time.MicroTimestamp", MICROSECONDS},
                 {"io.debezium.time.NanoTimestamp", NANOSECONDS},
                 {"org.apache.kafka.connect.data.Date", DAYS},
                 {"org.apache.kafka.connect.data.Timestamp", MILLISECONDS}};
    const struct sw_str type = sw_json_text(field, "name");
    struct sw_str text = value->text;

    if (sw_json_get(value, "year") != NULL)
        return structured_time(value, arena);
    if (value->kind == SW_JOBJECT) /* a VariableScaleDecimal describes itself */
        return decimal(sw_json_text(value, "value"), sw_json_word(value, "scale"), arena);
    if (value->kind == SW_JSTRING && sw_str_is(type, "org.apache.kafka.connect.data.Decimal"))
        return decimal(text, sw_json_word(sw_json_get(field, "parameters"), "scale"), arena);
    if (sw_str_starts(type, SW_STR("io.debezium.time.Iso")) && sw_str_drop_end(&text, "Z"))
        return text;
    for (size_t i = 0; value->kind == SW_JNUMBER && i < SW_COUNTOF(times); i++) {
        if (sw_str_is(type, times[i].name))
            return local_time(text, times[i].unit, arena);
    }
    return SW_STR("");
}

bool cdc_may_be_placeholder(const struct sw_json *value)
{
    struct sw_str rest = value == NULL ? SW_STR("") : value->text;

    if (value == NULL || (value->kind != SW_JSTRING && value->kind != SW_JNUMBER))
        return value == NULL || value->kind == SW_JNULL || value->kind == SW_JFALSE;
    if (sw_str_is(rest, "AA==")) /* a decimal without its schema */
        return true;
    for (const char *zeros = sw_str_drop_front(&rest, "1970-01-01") ? "0.:+TZ" : "0.";
         rest.n > 0 && strchr(zeros, rest.p[0]) != NULL;)
        rest = sw_str_sub(rest, 1, rest.n);
    return rest.n == 0;
}

static bool is_unavailable(const struct sw_json *value)
{
    if (value->kind == SW_JARRAY && value->count == 1)
        value = value->first;
    return value->kind == SW_JSTRING &&
           (sw_str_is(value->text, UNAVAILABLE) || sw_str_is(value->text, UNAVAILABLE_BASE64));
}

/* Gives `after` the old values of the columns that are unavailable in the row `sent`. Returns an
 * object with those that `before` lacks too, or NULL. */
static const struct sw_json *fill_unavailable(struct unwrapping *u, struct image *after,
                                              const struct sw_json *sent,
                                              const struct sw_json *before)
{
    struct image left_out = {0};

    for (const struct sw_json *m = sent->first; m != NULL; m = m->next) {
        const struct sw_json *old;

        if (!is_unavailable(m))
            continue;
        old = sw_json_get_str(before, m->key);
        if (!cdc_may_be_placeholder(old)) {
            cdc_image_add(u, after, m->key, old);
            continue;
        }
        if (left_out.row == NULL)
            left_out = cdc_image(u);
        cdc_image_add(u, &left_out, m->key, m);
    }
    return left_out.row;
}

/* Returns the row `name` of a change, decoded. Its `row` is NULL if the change has none. */
static struct image read_row(struct unwrapping *u, const struct sw_json *payload,
                             const struct sw_json *schema, const char *name)
{
    const struct sw_json *row = cdc_member(payload, name, SW_JOBJECT);
    const struct sw_json *fields = sw_json_first(
        sw_json_find(sw_json_first(schema, "fields"), "field", sw_str(name)), "fields");
    const struct sw_json *field = fields;
    struct image image;

    if (row == NULL)
        return (struct image){0};
    image = cdc_image(u);
    for (const struct sw_json *m = row->first; m != NULL; m = m->next) {
        struct sw_json plain = {.kind = SW_JSTRING};

        /* The schema normally has the columns in the same order. */
        if (!sw_str_eq(sw_json_text(field, "field"), m->key))
            field = sw_json_find(fields, "field", m->key);
        plain.text = decoded(m, field, u->arena);
        if (!is_unavailable(m))
            cdc_image_add(u, &image, m->key, plain.text.n > 0 ? &plain : m);
        field = field == NULL ? NULL : field->next;
    }
    return image;
}

/* ---- messages ----------------------------------------------------------------------------- */

/* Reads a position from the members that the connectors for MySQL, PostgreSQL, Oracle and SQL
 * Server put into `source`. */
static struct sw_position position_of(const struct sw_json *source, char op)
{
    struct sw_str change_lsn = sw_json_text(source, "change_lsn");
    struct sw_position at = {
        .time = cdc_time(source, "ts_ms", MILLISECOND),
        .log = cdc_binlog_place(sw_json_text(source, "file"), cdc_count(source, "pos"))};
    uint32_t row = (uint32_t)cdc_count(source, "row");

    if (at.log == 0)
        at.log = cdc_count(source, "lsn");
    if (at.log == 0) { /* many changes share an SCN, and `txSeq` counts those of a transaction */
        at.log = cdc_count(source, "scn");
        row = (uint32_t)cdc_count(source, "txSeq");
    }
    if (at.log == 0) {
        at.log = cdc_hex_place(&change_lsn, ':');
        row = cdc_take_hex(&change_lsn, ':');
    }
    /* A snapshot precedes the change at its place. A new primary key is a delete and then a create,
     * at one place. */
    at.step = op == 'r' ? 0 : 2 * row + (op == 'd' ? 1 : 2);
    return at;
}

static bool add_change(struct unwrapping *u, const struct sw_json *payload,
                       const struct sw_json *schema, char op)
{
    const struct sw_json *source = sw_json_get(payload, "source");
    const struct sw_json *before = read_row(u, payload, schema, "before").row;
    struct image after = op == 'd' ? (struct image){0} : read_row(u, payload, schema, "after");
    const struct sw_json *left_out = NULL;
    struct cdc_change *c;

    if (op != 'd' && after.row == NULL)
        return false;
    if (after.row != NULL)
        left_out = fill_unavailable(u, &after, sw_json_get(payload, "after"), before);
    if (after.row != NULL && left_out == NULL && before != NULL && after.row->count < before->count)
        cdc_image_fill(u, &after, before);
    c = cdc_add_change(u, (struct cdc_change){.database = sw_json_text(source, "db"),
                                              .schema = sw_json_text(source, "schema"),
                                              .table = sw_json_text(source, "table"),
                                              .before = before,
                                              .after = after.row,
                                              .left_out = left_out,
                                              .is_update = op == 'u',
                                              .has_placeholders = true,
                                              .at = position_of(source, op)});
    c->at.label = c->at.log != 0 ? 0 : cdc_label(payload, "ts_ms", "ts_ns", 0);
    if (op == 'r')
        c->at.label = SW_LABEL_SNAPSHOT;
    if (before != NULL || op == 'c')
        c->at.before = cdc_image_hash(before);
    u->out->is_untyped = schema == NULL;
    return true;
}

static bool is_truncate(struct sw_str sql)
{
    static const char word[] = "TRUNCATE";

    return sql.n >= sizeof(word) && strncasecmp(sql.p, word, sizeof(word) - 1) == 0;
}

bool cdc_unwrap_debezium(struct unwrapping *u, const struct sw_json *message)
{
    const struct sw_json *wrapped = sw_json_get(message, "payload");
    const struct sw_json *payload = wrapped != NULL ? wrapped : message;
    const struct sw_str op = sw_json_text(payload, "op");

    if (op.n == 1 && strchr("rcud", op.p[0]) != NULL)
        return add_change(u, payload, cdc_member(message, "schema", SW_JOBJECT), op.p[0]);
    if (sw_str_is(op, "t") || is_truncate(sw_str_trim(sw_json_text(payload, "ddl")))) {
        cdc_add_truncation(u, sw_json_get(payload, "source"));
        return true;
    }
    u->out->is_heartbeat =
        sw_str_is(op, "m") || (payload->count == 1 && sw_json_get(payload, "ts_ms") != NULL);
    u->out->passed_over = payload->kind == SW_JNULL || sw_json_get(payload, "ddl") != NULL ||
                          sw_json_get(payload, "tableChanges") != NULL ||
                          sw_json_get(payload, "data_collections") != NULL;
    return u->out->is_heartbeat || u->out->passed_over > 0;
}

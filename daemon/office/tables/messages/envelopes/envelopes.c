/* envelopes.c - chooses the reader of a format, and has the parts of rows and positions that the
 * readers share. */
#include "office/tables/layout/layout.h"
#include "office/tables/messages/envelopes/envelopes_internal.h"

const char *const cdc_format_names[CDC_FORMATS + 1] = {"", "debezium", "canal", "maxwell",
                                                       "wal2json"};

static const struct sw_hash_key hash_key = {7, 8};

bool cdc_unwrap(enum cdc_format format, const struct sw_json *message, struct sw_arena *arena,
                struct cdc_message *out)
{
    static bool (*const readers[CDC_FORMATS])(struct unwrapping *, const struct sw_json *) = {
        [CDC_DEBEZIUM] = cdc_unwrap_debezium,
        [CDC_CANAL] = cdc_unwrap_canal,
        [CDC_MAXWELL] = cdc_unwrap_maxwell,
        [CDC_WAL2JSON] = cdc_unwrap_wal2json};

    *out = (struct cdc_message){0};
    return readers[format](&(struct unwrapping){arena, out}, message);
}

bool cdc_is_of_table(const struct cdc_change *c, struct sw_str pattern, struct sw_arena *arena)
{
    const struct sw_str owners[] = {c->schema, c->database};

    if (!sw_str_has(pattern, "."))
        return sw_layout_matches(pattern, sw_layout_normalise(arena, c->table));
    for (size_t i = 0; i < SW_COUNTOF(owners); i++) {
        if (owners[i].n > 0 && c->table.n > 0 &&
            sw_layout_matches(pattern,
                              sw_layout_normalise(arena, sw_arena_printf(arena, "%.*s.%.*s",
                                                                         SW_STR_ARG(owners[i]),
                                                                         SW_STR_ARG(c->table)))))
            return true;
    }
    return false;
}

struct cdc_change *cdc_add_change(struct unwrapping *u, struct cdc_change change)
{
    struct cdc_change *c = SW_ARENA_NEW(u->arena, struct cdc_change);

    *c = change;
    c->at.after = cdc_image_hash(c->after);
    *(u->out->last == NULL ? &u->out->first : &u->out->last->next) = c;
    u->out->last = c;
    return c;
}

void cdc_add_truncation(struct unwrapping *u, const struct sw_json *source)
{
    const struct sw_str database = sw_json_text(source, "database");
    struct cdc_change *c = SW_ARENA_NEW(u->arena, struct cdc_change);

    *c = (struct cdc_change){.next = u->out->truncated,
                             .database = database.n > 0 ? database : sw_json_text(source, "db"),
                             .schema = sw_json_text(source, "schema"),
                             .table = sw_json_text(source, "table")};
    u->out->truncated = c;
}

/* ---- rows --------------------------------------------------------------------------------- */

struct image cdc_image(struct unwrapping *u)
{
    struct image image = {.row = SW_ARENA_NEW(u->arena, struct sw_json)};

    image.row->kind = SW_JOBJECT;
    return image;
}

void cdc_image_add(struct unwrapping *u, struct image *to, struct sw_str name,
                   const struct sw_json *value)
{
    struct sw_json *column = sw_arena_alloc(u->arena, sizeof(*column));

    *column = *value;
    column->key = name;
    column->next = NULL;
    *(to->last == NULL ? &to->row->first : &to->last->next) = column;
    to->last = column;
    to->row->count++;
}

void cdc_image_fill(struct unwrapping *u, struct image *to, const struct sw_json *from)
{
    const struct sw_json *own_last = to->last;

    for (const struct sw_json *m = from->first; m != NULL; m = m->next) {
        const struct sw_json *own = own_last == NULL ? NULL : to->row->first;

        while (own != NULL && !sw_str_eq(own->key, m->key))
            own = own == own_last ? NULL : own->next;
        if (own == NULL)
            cdc_image_add(u, to, m->key, m);
    }
}

uint32_t cdc_image_hash(const struct sw_json *row)
{
    return row == NULL ? SW_IMAGE_ABSENT : (uint32_t)sw_json_digest(hash_key, row) | 2;
}

/* ---- positions ---------------------------------------------------------------------------- */

const struct sw_json *cdc_member(const struct sw_json *object, const char *key,
                                 enum sw_json_kind kind)
{
    const struct sw_json *m = sw_json_get(object, key);

    return m != NULL && m->kind == kind ? m : NULL;
}

uint64_t cdc_count(const struct sw_json *object, const char *key)
{
    int64_t n;

    return sw_str_int(sw_json_word(object, key), &n) && n > 0 ? (uint64_t)n : 0;
}

sw_time cdc_time(const struct sw_json *object, const char *key, sw_time unit)
{
    const sw_time n = (sw_time)cdc_count(object, key);

    return n <= UINT32_MAX * SW_SECOND / unit ? n * unit : 0;
}

uint32_t cdc_label(const struct sw_json *message, const char *one, const char *other, uint32_t row)
{
    const uint64_t parts[] = {cdc_count(message, one), cdc_count(message, other), row};

    return parts[0] + parts[1] == 0 ? 0 : (uint32_t)sw_siphash(hash_key, parts, sizeof(parts)) | 1;
}

uint64_t cdc_binlog_place(struct sw_str file, uint64_t offset)
{
    struct sw_str suffix = SW_STR("");
    int64_t number;

    while (file.n > 0)
        sw_str_split(&file, '.', &suffix);
    return sw_str_int(suffix, &number) && number > 0 && offset <= UINT32_MAX
               ? (uint64_t)number << 32 | offset
               : 0;
}

uint32_t cdc_take_hex(struct sw_str *text, char separator)
{
    static const char digits[] = "0123456789abcdef";
    struct sw_str part = SW_STR("");
    uint32_t number = 0;

    sw_str_split(text, separator, &part);
    for (size_t i = 0; i < part.n; i++) {
        const char *digit = strchr(digits, part.p[i] | ('a' - 'A'));

        if (digit == NULL || i >= 2 * sizeof(number))
            return 0;
        number = number << 4 | (uint32_t)(digit - digits);
    }
    return number;
}

uint64_t cdc_hex_place(struct sw_str *text, char separator)
{
    const uint64_t high = cdc_take_hex(text, separator);

    return high << 32 | cdc_take_hex(text, separator);
}

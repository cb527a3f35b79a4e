/* history_convert.c - rewrites a history for a new schema, and keeps what that cannot hold.
 *
 * Each record is unpacked into named values, and packed again for the new schema. Values that do
 * not fit go onto a shelf: a record without a stream, which no rule reads. An event of a removed
 * type is shelved under its own key, so that repeats, reversals and retractions still find it. The
 * removed fields of an event that stays are shelved under sw_fields_key(). A shelf is
 *
 *     struct shelf_head | type | for each value: struct value_head | name | text
 *
 * where each string has a 16-bit length before it. */
#include "core/model/history_internal.h"
#include "replace_internal.h"
#include <shouwang/base/mem.h>

/* Shelves are compared and stored byte for byte, so these two have no padding. */
struct shelf_head {
    struct sw_record_owner owner;
    uint32_t stated;
    uint16_t day, moment;
    uint8_t has_only_fields, is_imported, is_undated, unused;
};

struct value_head {
    int64_t number; /* or the bits of a double */
    uint8_t type, kind, is_cleared, is_confirmed;
    uint8_t unused[4];
};

struct named_value {
    struct value_head head;
    struct sw_str name;
    struct sw_str text; /* a string, or the name of an enum's value */
    bool is_placed;     /* the new record has it */
};

/* An event apart from any schema. Its strings point into the old history and schema. */
struct loose_event {
    struct shelf_head head;
    struct sw_str type; /* empty for the household's facts */
    uint64_t key;
    uint8_t flags;
    uint32_t n;
    struct named_value value[SW_FIELDS_MAX];
    unsigned char copy[RECORD_MAX];
};

struct conversion {
    const struct sw_schema *from, *to;
    struct sw_history old, *now;
    const unsigned char *notes, *end; /* the old records without a stream */
    /* The offset of the last record that was inserted, from which the next search starts. */
    uint32_t place;
    struct sw_history shelves; /* kept apart until the end, since they sort behind all events */
};

/* ---- shelves ------------------------------------------------------------------------------ */

bool sw_is_shelf_of_fields(const unsigned char *record)
{
    return sw_is_shelf(record) &&
           sw_content_of(record)[offsetof(struct shelf_head, has_only_fields)] != 0;
}

static unsigned char *put_bytes(unsigned char *p, const void *bytes, size_t n)
{
    if (n > 0)
        memcpy(p, bytes, n);
    return p + n;
}

static unsigned char *put_text(unsigned char *p, struct sw_str text)
{
    sw_put16(p, (uint16_t)text.n);
    return put_bytes(p + sizeof(uint16_t), text.p, text.n);
}

static const unsigned char *get_text(const unsigned char *p, struct sw_str *text)
{
    *text = (struct sw_str){(const char *)p + sizeof(uint16_t), sw_get16(p)};
    return p + sizeof(uint16_t) + text->n;
}

/* Shelves the values of `e` that have found no place. One that would overflow the record is lost,
 * which takes dozens of long names beside the longest strings. */
static void shelve(struct conversion *c, const struct loose_event *e)
{
    unsigned char record[RECORD_MAX];
    const unsigned char *const limit = record + RECORD_MAX - LONG_BYTES - 2 * sizeof(uint16_t);
    unsigned char *p = put_bytes(record + HEADER, &e->head, sizeof(e->head));

    p = put_text(p, sw_str_sub(e->type, 0, RECORD_MAX / 2));
    for (const struct named_value *v = e->value; v < e->value + e->n; v++) {
        if (!v->is_placed && (ptrdiff_t)(sizeof(v->head) + v->name.n + v->text.n) <= limit - p)
            p = put_text(put_text(put_bytes(p, &v->head, sizeof(v->head)), v->name), v->text);
    }
    sw_record_close(record, NO_STREAM, e->head.has_only_fields ? sw_fields_key(e->key) : e->key,
                    (uint32_t)(p - record));
    if (!e->head.has_only_fields)
        record[AT_LENGTH] |= e->flags & DEAD;
    sw_history_insert_after(&c->shelves, record, false, 0);
}

/* Adds the values of a shelf to `e`, and returns the shelf's type. */
static struct sw_str add_shelved(struct loose_event *e, const unsigned char *shelf)
{
    struct sw_str type;
    const unsigned char *p = get_text(sw_content_of(shelf) + sizeof(e->head), &type);

    while (p < shelf + sw_length_of(shelf) && e->n < SW_FIELDS_MAX) {
        struct named_value *v = &e->value[e->n++];

        memcpy(&v->head, p, sizeof(v->head));
        p = get_text(get_text(p + sizeof(v->head), &v->name), &v->text);
        v->is_placed = false;
    }
    return type;
}

/* ---- from an old record to named values --------------------------------------------------- */

static struct named_value named(const struct sw_field *f, struct sw_value v)
{
    struct named_value n = {.head = {.type = (uint8_t)f->type, .kind = v.kind}, .name = f->name};

    if (v.kind == SW_KUNKNOWN)
        return n;
    if (f->type == SW_FSTRING)
        n.text = (struct sw_str){v.s, v.n};
    else if (f->type == SW_FENUM)
        n.text = f->of->items[v.i].name;
    else if (f->type == SW_FNUMBER)
        memcpy(&n.head.number, &v.d, sizeof(v.d));
    else
        n.head.number = f->type == SW_FBOOL ? v.b : v.i;
    return n;
}

static void unpack_event(const struct conversion *c, const unsigned char *record,
                         struct loose_event *e)
{
    const struct sw_stream *st = &c->from->streams[record[AT_STREAM]];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor cursor = {.need = UINT64_MAX,
                               .buffer = value,
                               .at = e->copy,
                               .to = e->copy + sw_length_of(record),
                               .stream = st->id};
    struct sw_record_marks marks;
    uint64_t confirmed;

    /* The decoder skips reversed and replaced records, so it gets a copy without those flags. */
    memcpy(e->copy, record, sw_length_of(record));
    e->copy[AT_LENGTH] &= (unsigned char)~FLAGS;
    confirmed = sw_history_peek_confirmed(st, &cursor);
    SW_ASSERT(sw_history_next_marked(st, &cursor, &marks));
    e->type = st->id == SW_FACTS ? SW_STR("") : st->name;
    e->flags = record[AT_LENGTH] & (sw_replaces_alike(c->from, c->to, st->id) ? FLAGS : DEAD);
    e->head = (struct shelf_head){.stated = sw_convert_stated(st, record, c->to),
                                  .day = sw_get16(record + AT_DAY),
                                  .moment = sw_get16(record + AT_MOMENT),
                                  .is_imported = marks.is_imported,
                                  .is_undated = marks.is_undated};
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (value[i].kind == SW_KUNKNOWN && ((marks.cleared | confirmed) >> i & 1) == 0)
            continue;
        e->value[e->n] = named(&st->fields[i], value[i]);
        e->value[e->n].head.is_cleared = marks.cleared >> i & 1;
        e->value[e->n++].head.is_confirmed = confirmed >> i & 1;
    }
}

/* Unpacks an event, whether it is shelved or not, with all its values. */
static void unpack(const struct conversion *c, const unsigned char *record, struct loose_event *e)
{
    e->key = sw_key_of(record);
    e->n = 0;
    if (sw_is_shelf(record)) {
        memcpy(&e->head, sw_content_of(record), sizeof(e->head));
        e->flags = record[AT_LENGTH] & DEAD;
        e->type = add_shelved(e, record);
        return;
    }
    unpack_event(c, record, e);
    for (const unsigned char *p = c->notes; p != c->end; p += sw_length_of(p)) {
        if (sw_key_of(p) == sw_fields_key(e->key) && sw_is_shelf_of_fields(p))
            add_shelved(e, p);
    }
}

/* ---- from named values to a new record ---------------------------------------------------- */

/* Returns `v` as a value of the field `f`. It is unknown if the field's type has changed, or if its
 * enum lacks the value. */
static struct sw_value value_for(const struct sw_field *f, const struct named_value *v)
{
    struct sw_value value = {.kind = v->head.kind, .i = v->head.number};

    if (f->type != v->head.type || v->head.kind == SW_KUNKNOWN)
        return sw_value_unknown(0);
    if (f->type == SW_FSTRING)
        return sw_value_str(v->text);
    if (f->type == SW_FBOOL)
        return sw_value_bool(v->head.number != 0);
    if (f->type == SW_FNUMBER)
        memcpy(&value.d, &v->head.number, sizeof(value.d));
    if (f->type == SW_FENUM)
        value.i = sw_enum_find(f->of, v->text);
    return f->type == SW_FENUM && value.i < 0 ? sw_value_unknown(0) : value;
}

/* Writes the record of `e` as an event of `st`. Returns false if a value found no place in it. */
static bool pack(struct loose_event *e, const struct sw_stream *st, unsigned char *record)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_event event = {.stream = st,
                             .key = e->key,
                             .value = value,
                             .day = e->head.day,
                             .moment = e->head.moment,
                             .stated = e->head.stated,
                             .is_imported = e->head.is_imported,
                             .is_undated = e->head.is_undated};
    bool is_whole = true;
    uint32_t i;

    for (i = 0; i < st->n_fields; i++)
        value[i] = sw_value_unknown(0);
    for (struct named_value *v = e->value; v < e->value + e->n; v++) {
        const struct sw_field *f = sw_stream_field(st, v->name, &i);

        if (f != NULL) {
            value[i] = value_for(f, v);
            event.cleared |= (uint64_t)v->head.is_cleared << i;
            event.confirmed |= (uint64_t)v->head.is_confirmed << i;
            v->is_placed = value[i].kind == v->head.kind;
        }
        is_whole &= v->is_placed;
    }
    sw_record_pack(record, &event);
    record[AT_LENGTH] |= e->flags;
    return is_whole;
}

static void convert_event(struct conversion *c, const unsigned char *old)
{
    unsigned char record[RECORD_MAX];
    const struct sw_stream *st;
    struct loose_event e;

    unpack(c, old, &e);
    st = e.type.n == 0 ? &c->to->streams[SW_FACTS] : sw_schema_stream(c->to, e.type);
    /* The mark of an entry that a list has omitted means nothing unless rows replace each other. */
    if (st == NULL || (st->replaces == SW_REPLACES_NONE && e.head.moment == SW_UNLISTED_MOMENT)) {
        e.head.owner = sw_record_owner(old, c->from);
        shelve(c, &e);
        return;
    }
    if (!pack(&e, st, record)) {
        e.head.owner = sw_record_owner(record, c->to);
        e.head.has_only_fields = true;
        shelve(c, &e);
    }
    c->place = sw_history_insert_after(c->now, record, st->facts, c->place);
}

void sw_history_convert(struct sw_history *h, const struct sw_schema *from,
                        const struct sw_schema *to)
{
    struct conversion c = {.from = from, .to = to, .old = *h, .now = h};
    const unsigned char *const first = sw_history_records(&c.old);

    if (first == NULL)
        return;
    *h = SW_HISTORY_NONE;
    c.end = first + sw_history_length(&c.old);
    for (c.notes = first; c.notes != c.end && c.notes[AT_STREAM] != NO_STREAM;)
        c.notes += sw_length_of(c.notes);
    for (const unsigned char *p = first; p != c.end; p += sw_length_of(p)) {
        if (p[AT_STREAM] == NO_STREAM && !sw_is_shelf(p))
            c.place = sw_history_insert_after(h, p, false, c.place);
        else if (!sw_is_shelf_of_fields(p))
            convert_event(&c, p);
    }
    for (uint32_t at = 0; at < sw_history_length(&c.shelves);) {
        const unsigned char *shelf = sw_history_records(&c.shelves) + at;

        c.place = sw_history_insert_after(h, shelf, false, c.place);
        at += sw_length_of(shelf);
    }
    sw_history_free(&c.shelves);
    sw_history_free(&c.old);
    sw_history_resolve_converted(h, from, to);
}

/* history.c - stores and reads the packed records of a history. history.h describes the
 * layout. */
#include "core/model/events/history_lookup.h"
#include "core/model/history_internal.h"
#include "replace_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

static void put_header(unsigned char *record, uint8_t stream, uint64_t key)
{
    memset(record, 0, HEADER);
    record[AT_STREAM] = stream;
    record[AT_LENGTH] = HEADER;
    memcpy(record + AT_KEY, &key, HEADER - AT_KEY);
}

/* ---- fields ------------------------------------------------------------------------------- */

static unsigned char *put_varint(unsigned char *p, uint64_t v)
{
    while (v >= 0x80) {
        *p++ = (unsigned char)(v | 0x80);
        v >>= 7;
    }
    *p++ = (unsigned char)v;
    return p;
}

static inline const unsigned char *get_varint(const unsigned char *p, uint64_t *out)
{
    uint64_t v = *p & 0x7f;

    for (unsigned int shift = 7; (*p++ & 0x80) != 0; shift += 7)
        v |= (uint64_t)(*p & 0x7f) << shift;
    *out = v;
    return p;
}

static uint64_t zigzag(int64_t i)
{
    return (uint64_t)i << 1 ^ (uint64_t)(i >> 63);
}

static inline int64_t unzigzag(uint64_t u)
{
    return (int64_t)(u >> 1) ^ -(int64_t)(u & 1);
}

static unsigned char *put_field(unsigned char *p, const struct sw_field *f, struct sw_value v)
{
    switch (f->type) {
    case SW_FMONEY:
    case SW_FINT:
    case SW_FDATE: return put_varint(p, zigzag(v.i));
    case SW_FENUM:
    case SW_FPERSON:
    case SW_FAREA: return put_varint(p, (uint64_t)v.i);
    case SW_FBOOL: *p = v.b; return p + 1;
    case SW_FNUMBER: memcpy(p, &v.d, sizeof(v.d)); return p + sizeof(v.d);
    case SW_FSTRING: break;
    }
    p = put_varint(p, v.n);
    if (v.n > 0)
        memcpy(p, v.s, v.n);
    return p + v.n;
}

static const uint8_t kind_of[] = {
    [SW_FMONEY] = SW_KMONEY, [SW_FINT] = SW_KINT,       [SW_FNUMBER] = SW_KDOUBLE,
    [SW_FBOOL] = SW_KBOOL,   [SW_FDATE] = SW_KDATE,     [SW_FSTRING] = SW_KSTRING,
    [SW_FENUM] = SW_KENUM,   [SW_FPERSON] = SW_KPERSON, [SW_FAREA] = SW_KPERSON,
};

static inline const unsigned char *get_field(const unsigned char *p, const struct sw_field *f,
                                             struct sw_value *v)
{
    uint64_t u;

    *v = (struct sw_value){.kind = kind_of[f->type]};
    switch (f->type) {
    case SW_FMONEY:
    case SW_FINT:
    case SW_FDATE:
        p = get_varint(p, &u);
        v->i = unzigzag(u);
        return p;
    case SW_FENUM:
    case SW_FPERSON:
    case SW_FAREA:
        p = get_varint(p, &u);
        v->i = (int64_t)u;
        return p;
    case SW_FBOOL: v->b = *p != 0; return p + 1;
    case SW_FNUMBER: memcpy(&v->d, p, sizeof(v->d)); return p + sizeof(v->d);
    case SW_FSTRING: break;
    }
    p = get_varint(p, &u);
    v->n = (uint32_t)u;
    v->s = (const char *)p;
    return p + u;
}

static inline const unsigned char *skip_field(const unsigned char *p, const struct sw_field *f)
{
    uint64_t length;

    if (f->type == SW_FNUMBER)
        return p + sizeof(double);
    if (f->type == SW_FSTRING) {
        p = get_varint(p, &length);
        return p + length;
    }
    /* All other types are varints, and the one byte of a bool reads like one. */
    while ((*p++ & 0x80) != 0) {}
    return p;
}

/* Returns the bits of `marks` for the facts that a record resets to unknown; bit i is field i.
 * Leaves out the two flags in the same word: bit 0 (imported) and bit n_fields (undated). */
static uint64_t cleared_of(const struct sw_stream *facts, uint64_t marks)
{
    return marks & ~(1 | UINT64_C(1) << facts->n_fields);
}

uint32_t sw_record_close(unsigned char record[RECORD_MAX], uint8_t stream, uint64_t key,
                         uint32_t length)
{
    put_header(record, stream, key);
    if (length >= LONG) {
        memmove(record + HEADER + LONG_BYTES, record + HEADER, length - HEADER);
        length += LONG_BYTES;
        sw_put16(record + HEADER, (uint16_t)length);
    }
    record[AT_LENGTH] = (unsigned char)(length < LONG ? length : LONG);
    return length;
}

uint32_t sw_record_pack(unsigned char record[RECORD_MAX], const struct sw_event *e)
{
    const struct sw_stream *st = e->stream;
    unsigned char *bits = record + HEADER;
    unsigned char *p = bits + st->presence;
    uint32_t length;

    memset(bits, 0, st->presence);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (e->value[i].kind == SW_KUNKNOWN)
            continue;
        bits[i / 8] |= (unsigned char)(1U << i % 8);
        p = put_field(p, &st->fields[i], e->value[i]);
    }
    if (st->facts) {
        uint64_t marks =
            cleared_of(st, e->cleared) | e->is_imported | (uint64_t)e->is_undated << st->n_fields;

        memcpy(bits + st->presence / 2, &marks, st->presence / 2);
        if (e->confirmed != 0)
            p = put_varint(p, e->confirmed);
    }
    if (st->replaces != SW_REPLACES_NONE) {
        memcpy(p, &e->stated, STATED);
        p += STATED;
    }
    length = sw_record_close(record, (uint8_t)st->id, e->key, (uint32_t)(p - record));
    sw_put16(record + AT_DAY, (uint16_t)e->day);
    sw_put16(record + AT_MOMENT, e->moment);
    return length;
}

static void pack_note(unsigned char record[HEADER], uint64_t key, uint32_t content, uint8_t flags)
{
    put_header(record, NO_STREAM, key);
    record[AT_LENGTH] |= flags;
    memcpy(record + AT_DAY, &content, sizeof(content));
}

/* ---- records ------------------------------------------------------------------------------ */

/* Returns the allocation size for `length` bytes of records. Sizes are chosen so that malloc's
 * chunks are multiples of 32 bytes, which lets one history reuse the block that another outgrew.
 * Long histories grow in larger steps, because each step copies them to uncached memory. */
static size_t capacity_for(uint32_t length)
{
    size_t step = length < 512 ? 32 : length < 1024 ? 128 : 256;

    return ((AT_RECORDS + (size_t)length + 8 + step - 1) & ~(step - 1)) - 8;
}

uint32_t sw_history_length(const struct sw_history *h)
{
    uint32_t length = 0;

    if (h->bytes != NULL)
        memcpy(&length, h->bytes, sizeof(length));
    return length;
}

const unsigned char *sw_history_records(const struct sw_history *h)
{
    return sw_records_of(h);
}

unsigned char *sw_history_resize(struct sw_history *h, uint32_t length)
{
    if (length == 0) {
        sw_history_free(h);
        return NULL;
    }
    if (h->bytes == NULL || capacity_for(length) != capacity_for(sw_history_length(h)))
        h->bytes = sw_realloc(h->bytes, capacity_for(length));
    memcpy(h->bytes, &length, sizeof(length));
    return h->bytes + AT_RECORDS;
}

struct sw_history sw_history_copy(const struct sw_history *h)
{
    struct sw_history copy = SW_HISTORY_NONE;
    const uint32_t length = sw_history_length(h);

    if (length > 0)
        memcpy(sw_history_resize(&copy, length), sw_history_records(h), length);
    return copy;
}

struct sw_history *sw_history_copy_reversing(const struct sw_history *h, struct sw_arena *arena,
                                             uint64_t key)
{
    struct sw_history *copy = SW_ARENA_NEW(arena, struct sw_history);
    const size_t size = AT_RECORDS + (size_t)sw_history_length(h);

    copy->bytes = memcpy(sw_arena_alloc(arena, size), h->bytes, size);
    sw_history_find(copy, key)[AT_LENGTH] |= DEAD;
    return copy;
}

void sw_history_free(struct sw_history *h)
{
    free(h->bytes);
    *h = SW_HISTORY_NONE;
}

/* The size of a CPU cache line in bytes, and limits on how many lines of a history are prefetched.
 * Reading uncached lines one at a time costs about 0.1 µs each. */
enum { LINE = 64, LINES_AHEAD = 4, LINES_MOST = 40 };

void sw_history_prefetch(const struct sw_history *h)
{
    for (uint32_t i = 0; h->bytes != NULL && i < LINES_AHEAD; i++)
        __builtin_prefetch(h->bytes + (size_t)i * LINE);
}

static void prefetch_rest(const unsigned char *p, uint32_t length)
{
    for (uint32_t at = LINES_AHEAD * LINE; at < length && at < LINES_MOST * LINE; at += LINE)
        __builtin_prefetch(p + at);
}

/* Searches the packed event records in `p`, from byte offset `at` to `length`, for the one with
 * this event key. Returns the record, or NULL. */
static unsigned char *find_from(unsigned char *p, uint32_t at, uint32_t length, uint64_t key)
{
    for (; at < length; at += sw_length_of(p + at)) {
        if (sw_key_of(p + at) == key)
            return p + at;
    }
    return NULL;
}

unsigned char *sw_history_find(const struct sw_history *h, uint64_t key)
{
    unsigned char *p = sw_records_of(h);
    uint32_t length = sw_history_length(h);

    prefetch_rest(p, length);
    return find_from(p, 0, length, key);
}

/* Returns the key by which an event's record is sorted in a history. It combines the event's
 * stream, day and time of day, in that order of significance. */
static uint64_t order_of(const unsigned char *record)
{
    uint64_t v = sw_get64(record);

    return (v & 0xff) << 32 | (v & 0xffff0000) | (v >> 32 & 0xffff);
}

/* Checks whether the stored record `a` sorts before the new record `b`, by stream, day, time of day
 * and key. If the records hold household or person facts (`facts`), a new one sorts after existing
 * ones of the same time, so that importing a table again overrides the earlier import. */
static bool is_before(const unsigned char *a, const unsigned char *b, bool facts)
{
    uint64_t x = order_of(a);
    uint64_t y = order_of(b);

    return x != y ? x < y : facts || sw_key_of(a) < sw_key_of(b);
}

static void insert_at(struct sw_history *h, uint32_t at, const unsigned char *record,
                      uint32_t length)
{
    uint32_t old = sw_history_length(h);
    unsigned char *p = sw_history_resize(h, old + length);

    memmove(p + at + length, p + at, old - at);
    memcpy(p + at, record, length);
}

/* Returns the byte offset at which an event's `record` must be inserted to keep the history `h`
 * sorted, searching from offset `at`. If `facts` is set, the record holds facts and goes after
 * others of the same time. */
static uint32_t place_of(const struct sw_history *h, const unsigned char *record, bool facts,
                         uint32_t at)
{
    const unsigned char *p = sw_history_records(h);
    uint32_t length = sw_history_length(h);

    while (at < length && is_before(p + at, record, facts))
        at += sw_length_of(p + at);
    return at;
}

bool sw_history_insert(struct sw_history *h, const unsigned char *record, uint32_t length,
                       bool facts)
{
    if (sw_history_length(h) + length > HISTORY_MAX)
        return false;
    insert_at(h, place_of(h, record, facts, 0), record, length);
    return true;
}

uint32_t sw_history_insert_after(struct sw_history *h, const unsigned char *record, bool facts,
                                 uint32_t previous)
{
    const bool follows = previous > 0 && is_before(sw_history_records(h) + previous, record, facts);
    const uint32_t place = place_of(h, record, facts, follows ? previous : 0);

    insert_at(h, place, record, sw_length_of(record));
    return place;
}

/* Returns the stored record with the same key as `record`. If there is none, returns NULL and sets
 * *place to the offset at which `record` should be inserted. */
static unsigned char *locate(const struct sw_history *h, const unsigned char *record, bool facts,
                             uint32_t *place)
{
    unsigned char *p = sw_records_of(h);
    uint32_t length = sw_history_length(h);
    uint64_t key = sw_key_of(record);
    uint32_t at = 0;

    prefetch_rest(p, length);
    for (; at < length && is_before(p + at, record, facts); at += sw_length_of(p + at)) {
        if (sw_key_of(p + at) == key)
            return p + at;
    }
    *place = at;
    return find_from(p, at, length, key);
}

void sw_history_remove(struct sw_history *h, unsigned char *record)
{
    uint32_t length = sw_length_of(record);
    uint32_t old = sw_history_length(h);
    size_t behind = old - (size_t)(record - sw_records_of(h)) - length;

    memmove(record, record + length, behind);
    sw_history_resize(h, old - length);
}

/* Removes the shelved values of a record, so that a later event with its key does not get them. */
static void remove_shelved_fields(struct sw_history *h, uint64_t key)
{
    unsigned char *shelf = sw_history_find(h, sw_fields_key(key));

    if (shelf != NULL && sw_is_shelf(shelf))
        sw_history_remove(h, shelf);
}

void sw_history_forget(struct sw_history *h, uint64_t key)
{
    unsigned char *record = sw_history_find(h, key);

    if (record == NULL)
        return;
    sw_history_remove(h, record);
    remove_shelved_fields(h, key);
}

bool sw_history_has(const struct sw_history *h, uint64_t key)
{
    const unsigned char *record = sw_history_find(h, key);

    return record != NULL && !sw_is_waiting(record);
}

bool sw_history_is_note(const struct sw_history *h, uint64_t key)
{
    const unsigned char *record = sw_history_find(h, key);

    return record != NULL && record[AT_STREAM] == NO_STREAM && !sw_is_waiting(record) &&
           !sw_is_forwarding(record);
}

uint32_t sw_history_stream_of(const struct sw_history *h, uint64_t key)
{
    const unsigned char *record = sw_history_find(h, key);

    return record == NULL || record[AT_STREAM] == NO_STREAM ? SW_NONE : record[AT_STREAM];
}

bool sw_history_is_reversed(const struct sw_history *h, uint64_t key)
{
    const unsigned char *record = sw_history_find(h, key);

    return record != NULL && record[AT_STREAM] != NO_STREAM && sw_has_flag(record, DEAD);
}

/* Checks whether a stored record and a new one with the same event id have the same content, which
 * makes the new one a harmless repeat. Returns true if one of them has no content to compare. The
 * last `stated` bytes, a timestamp, are ignored. The day is compared only if `dated` is set (rows
 * of an imported table), because a program that resends an event may give it a new time. */
static bool has_same_content(const unsigned char *old, const unsigned char *now, size_t stated,
                             bool dated)
{
    const unsigned char *a = sw_content_of(old);
    const unsigned char *b = sw_content_of(now);
    size_t n = sw_length_of(old) - (size_t)(a - old);

    if ((old[AT_STREAM] == NO_STREAM && (sw_note_of(old) == 0 || sw_is_forwarding(old))) ||
        (now[AT_STREAM] == NO_STREAM && sw_note_of(now) == 0))
        return true;
    if (old[AT_STREAM] == NO_STREAM && now[AT_STREAM] == NO_STREAM)
        return sw_note_of(old) == sw_note_of(now);
    return old[AT_STREAM] == now[AT_STREAM] && n == sw_length_of(now) - (size_t)(b - now) &&
           memcmp(a, b, n - stated) == 0 &&
           (!dated || sw_get16(old + AT_DAY) == sw_get16(now + AT_DAY));
}

enum sw_record_state sw_history_state(const struct sw_history *h, uint64_t key, sw_day *day)
{
    const unsigned char *record = sw_history_find(h, key);

    if (record == NULL || record[AT_STREAM] == NO_STREAM)
        return record != NULL && sw_is_waiting(record) ? SW_RECORD_REVERSED_AHEAD
                                                       : SW_RECORD_ABSENT;
    if (day != NULL)
        *day = sw_get16(record + AT_DAY);
    return sw_has_flag(record, DEAD) ? SW_RECORD_REVERSED : SW_RECORD_LIVE;
}

bool sw_history_says(const struct sw_history *h, uint64_t key, const struct sw_event *e)
{
    const unsigned char *old = sw_history_find(h, key);
    unsigned char record[RECORD_MAX];
    size_t texts = 0;

    /* The size of an event whose subject is unknown has not been checked. */
    for (uint32_t i = 0; i < e->stream->n_fields; i++)
        texts += e->value[i].kind == SW_KSTRING ? e->value[i].n : 0;
    if (old == NULL || old[AT_STREAM] == NO_STREAM || texts > sw_length_of(old))
        return false;
    sw_record_pack(record, e);
    return has_same_content(old, record, e->stream->replaces != SW_REPLACES_NONE ? STATED : 0,
                            true);
}

bool sw_history_read(const struct sw_history *h, uint64_t key, const struct sw_stream *st,
                     struct sw_arena *arena, struct sw_event *out)
{
    const unsigned char *record = sw_history_find(h, key);
    struct sw_cursor c = {.stream = st->id, .need = UINT64_MAX};
    unsigned char *copy;

    if (record == NULL)
        return false;
    /* A cursor passes over reversed records, so it reads a copy without that flag. */
    copy = memcpy(sw_arena_alloc(arena, sw_length_of(record)), record, sw_length_of(record));
    copy[AT_LENGTH] &= (unsigned char)~DEAD;
    c.at = copy;
    c.to = copy + sw_length_of(copy);
    c.buffer = SW_ARENA_ARRAY(arena, struct sw_value, SW_FIELDS_MAX);
    if (!sw_history_next(st, &c))
        return false;
    *out = (struct sw_event){.stream = st,
                             .has_data = true,
                             .value = c.buffer,
                             .key = key,
                             .day = c.day,
                             .moment = sw_get16(record + AT_MOMENT)};
    return true;
}

enum sw_recorded sw_history_check_key(const struct sw_history *h, uint64_t key, uint32_t content)
{
    const unsigned char *old = sw_history_find(h, key);
    unsigned char record[HEADER + LONG_BYTES];

    if (old == NULL || sw_is_waiting(old))
        return SW_RECORDED;
    pack_note(record, key, content, 0);
    return has_same_content(old, record, 0, false) ? SW_RECORDED_REPEAT : SW_RECORDED_REUSED;
}

enum sw_recorded sw_history_note(struct sw_history *h, uint64_t key, uint32_t content)
{
    enum sw_recorded was = sw_history_check_key(h, key, content);
    unsigned char record[HEADER];

    if (was != SW_RECORDED)
        return was;
    pack_note(record, key, content, 0);
    return sw_history_insert(h, record, HEADER, false) ? SW_RECORDED : SW_RECORDED_FULL;
}

/* Marks the event with this key as reversed (cancelled). If it has not arrived yet, adds a
 * placeholder so that it will be marked on arrival. Returns false if the history is full. */
static bool reverse(struct sw_history *h, uint64_t key)
{
    unsigned char *record = sw_history_find(h, key);
    unsigned char waiting[HEADER];

    if (record != NULL) {
        if (!sw_is_waiting(record))
            record[AT_LENGTH] |= DEAD;
        return true;
    }
    pack_note(waiting, key, 0, WAITING);
    return sw_history_insert(h, waiting, HEADER, false);
}

void sw_history_retract(struct sw_history *h, uint64_t key)
{
    unsigned char *record = sw_history_find(h, key);
    bool was_reversed = record != NULL && (record[AT_LENGTH] & FLAGS) == DEAD;

    if (record == NULL || sw_is_waiting(record))
        return;
    sw_history_remove(h, record);
    remove_shelved_fields(h, key);
    if (was_reversed)
        reverse(h, key);
}

bool sw_history_keep_facts(struct sw_history *h, const struct sw_stream *facts, uint64_t key,
                           uint64_t kept)
{
    unsigned char *old = sw_history_find(h, key);
    unsigned char record[RECORD_MAX];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = facts->id, .need = UINT64_MAX, .buffer = value, .at = old};
    struct sw_event e = {.stream = facts, .key = key, .value = value};
    struct sw_record_marks marks;
    uint32_t at, length;
    bool has_lost;

    if (old == NULL || old[AT_STREAM] != facts->id)
        return false;
    c.field = value;
    c.to = old + sw_length_of(old);
    e.confirmed = sw_history_peek_confirmed(facts, &c) & kept;
    if (!sw_history_next_marked(facts, &c, &marks))
        return false;
    has_lost = (marks.cleared & ~kept) != 0;
    for (uint32_t i = 0; i < facts->n_fields; i++) {
        if ((kept >> i & 1) != 0)
            continue;
        has_lost |= value[i].kind != SW_KUNKNOWN;
        value[i] = sw_value_unknown(i);
    }
    e.day = c.day;
    e.moment = sw_get16(old + AT_MOMENT);
    e.cleared = marks.cleared & kept;
    e.is_imported = marks.is_imported;
    e.is_undated = marks.is_undated;
    length = sw_record_pack(record, &e);
    at = (uint32_t)(old - sw_records_of(h));
    sw_history_remove(h, old);
    insert_at(h, at, record, length);
    remove_shelved_fields(h, key);
    return has_lost;
}

void sw_history_unreverse(struct sw_history *h, uint64_t key)
{
    unsigned char *record = sw_history_find(h, key);

    if (record != NULL && sw_is_waiting(record))
        sw_history_remove(h, record);
    else if (record != NULL && !sw_is_forwarding(record))
        record[AT_LENGTH] &= (unsigned char)~DEAD;
}

void sw_history_set_reversed(struct sw_history *h, uint64_t key, bool is_reversed)
{
    unsigned char *record = sw_history_find(h, key);

    if (record != NULL && (record[AT_STREAM] != NO_STREAM || sw_is_shelf(record)))
        record[AT_LENGTH] = (unsigned char)((record[AT_LENGTH] & ~DEAD) | (is_reversed ? DEAD : 0));
}

enum sw_recorded sw_history_add(struct sw_history *h, const struct sw_event *e)
{
    unsigned char record[RECORD_MAX];
    unsigned char *old;
    uint32_t length = HEADER;
    uint32_t place = 0;
    bool facts = e->has_data && e->stream->facts;

    if (e->has_data)
        length = sw_record_pack(record, e);
    else
        pack_note(record, e->key, (uint32_t)e->reverses, 0);
    old = locate(h, record, facts, &place);
    if (old != NULL && !sw_is_waiting(old))
        return has_same_content(old, record, e->stream->replaces != SW_REPLACES_NONE ? STATED : 0,
                                e->is_row)
                   ? SW_RECORDED_REPEAT
                   : SW_RECORDED_REUSED;
    if (sw_history_length(h) + RECORD_MAX > HISTORY_MAX)
        return SW_RECORDED_FULL;
    /* `old` is the placeholder of a reversal that arrived before this event, so store the event as
     * reversed. */
    if (old != NULL) {
        sw_history_remove(h, old);
        record[AT_LENGTH] |= DEAD;
        insert_at(h, place_of(h, record, facts, 0), record, length);
    } else {
        insert_at(h, place, record, length);
    }
    if (e->reverses != 0 && e->reverses != e->key)
        SW_ASSERT(reverse(h, e->reverses));
    return SW_RECORDED;
}

/* ---- reading ------------------------------------------------------------------------------ */

void sw_history_open(const struct sw_history *h, struct sw_cursor *c)
{
    const unsigned char *p = sw_history_records(h);
    const unsigned char *end = p == NULL ? NULL : p + sw_history_length(h);

    while (p != end && p[AT_STREAM] < c->stream)
        p += sw_length_of(p);
    c->at = p;
    c->to = end;
    c->field = c->buffer;
}

/* Searches a few hundred bytes, for which memmem() would mostly be building its table. */
static bool occurs_between(struct sw_str text, const char *at, const char *end)
{
    for (; text.n > 0 && (at = memchr(at, text.p[0], (size_t)(end - at))) != NULL; at++) {
        if (sw_str_starts((struct sw_str){at, (size_t)(end - at)}, text))
            return true;
    }
    return text.n == 0;
}

bool sw_history_may_state(const struct sw_history *h, struct sw_str text)
{
    struct sw_cursor facts = {.stream = SW_FACTS};
    struct sw_cursor next = {.stream = SW_FACTS + 1};

    sw_history_open(h, &facts);
    sw_history_open(h, &next);
    return facts.at != next.at && occurs_between(text, facts.at, next.at);
}

size_t sw_history_index(const struct sw_history *h, struct sw_stream_span *spans)
{
    const unsigned char *p = sw_history_records(h);
    const unsigned char *end = p == NULL ? NULL : p + sw_history_length(h);
    size_t n = 0;

    prefetch_rest(p, sw_history_length(h));
    while (p != end && p[AT_STREAM] != NO_STREAM) {
        const unsigned char *begin = p;

        do
            p += sw_length_of(p);
        while (p != end && p[AT_STREAM] == begin[AT_STREAM]);
        spans[n++] = (struct sw_stream_span){begin[AT_STREAM], begin, p};
    }
    return n;
}

/* Returns the first record from the cursor on that sw_history_next() does not skip. */
static inline const unsigned char *next_live(const struct sw_stream *st, const struct sw_cursor *c)
{
    const unsigned char *p = c->at;

    while (p != c->to && p[AT_STREAM] == st->id &&
           (sw_has_flag(p, FLAGS) || sw_get16(p + AT_DAY) < c->since))
        p += sw_length_of(p);
    return p;
}

bool sw_history_next(const struct sw_stream *st, struct sw_cursor *c)
{
    const unsigned char *p = next_live(st, c);
    const unsigned char *record;
    const unsigned char *bits;
    /* These are copied because the compiler would otherwise reload them after each stored value. */
    const struct sw_field *field = st->fields;
    struct sw_value *value = c->buffer;
    uint64_t need = c->need;
    unsigned present = 0;

    c->at = p;
    if (p == c->to || p[AT_STREAM] != st->id)
        return false;
    record = p;
    c->at = p + sw_length_of(p);
    c->day = sw_get16(record + AT_DAY);
    bits = sw_content_of(record);
    p = bits + st->presence;
    for (uint32_t i = 0, n = st->n_fields; i < n && need != 0; i++, need >>= 1, present >>= 1) {
        if (i % 8 == 0)
            present = *bits++;
        if ((present & 1) == 0)
            value[i] = sw_value_unknown(i);
        else if ((need & 1) == 0)
            p = skip_field(p, &field[i]);
        else
            p = get_field(p, &field[i], &value[i]);
    }
    return true;
}

uint64_t sw_history_peek_confirmed(const struct sw_stream *st, const struct sw_cursor *c)
{
    const unsigned char *record = next_live(st, c);
    const unsigned char *p;
    uint64_t confirmed = 0;

    if (!st->facts || record == c->to || record[AT_STREAM] != st->id)
        return 0;
    p = sw_content_of(record) + st->presence;
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if ((sw_content_of(record)[i / 8] >> i % 8 & 1) != 0)
            p = skip_field(p, &st->fields[i]);
    }
    if (p < record + sw_length_of(record))
        get_varint(p, &confirmed);
    return confirmed;
}

bool sw_history_next_marked(const struct sw_stream *st, struct sw_cursor *c,
                            struct sw_record_marks *marks)
{
    const unsigned char *record = next_live(st, c);
    uint64_t bits = 0;

    c->at = record;
    if (!sw_history_next(st, c))
        return false;
    if (st->facts)
        memcpy(&bits, sw_content_of(record) + st->presence / 2, st->presence / 2);
    *marks = (struct sw_record_marks){.at = sw_stamp(c->day, sw_get16(record + AT_MOMENT)),
                                      .is_imported = (bits & 1) != 0,
                                      .is_undated = (bits >> st->n_fields & 1) != 0,
                                      .cleared = cleared_of(st, bits),
                                      .key = sw_key_of(record)};
    return true;
}

bool sw_history_next_facts(const struct sw_stream *facts, struct sw_cursor *c, uint64_t *stated)
{
    const unsigned char *p = next_live(facts, c);
    uint64_t present = 0;
    uint64_t marks = 0;

    if (p == c->to || p[AT_STREAM] != facts->id)
        return false;
    c->at = p + sw_length_of(p);
    c->day = sw_get16(p + AT_DAY);
    p = sw_content_of(p);
    for (uint32_t half = facts->presence / 2, i = half; i-- > 0;) {
        present = present << 8 | p[i];
        marks = marks << 8 | p[half + i];
    }
    p += facts->presence;
    *stated = present | cleared_of(facts, marks);
    for (uint64_t left = *stated; left != 0; left &= left - 1) {
        int i = __builtin_ctzll(left);

        if ((present >> i & 1) != 0)
            p = get_field(p, &facts->fields[i], &c->buffer[i]);
        else
            c->buffer[i] = sw_value_unknown(i);
    }
    return true;
}

bool sw_history_facts(const struct sw_history *h, const struct sw_stream *facts, sw_day day,
                      struct sw_value *value, sw_day *until)
{
    struct sw_value later[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = SW_FACTS, .buffer = value};
    const unsigned char *next;
    uint64_t changing = 0;
    uint64_t stated;

    for (uint32_t i = 0, n = facts->n_fields; i < n; i++) {
        value[i] = sw_value_unknown(i);
        until[i] = SW_DAY_NEVER;
    }
    sw_history_open(h, &c);
    while ((next = next_live(facts, &c)) != c.to && next[AT_STREAM] == facts->id) {
        if (sw_get16(next + AT_DAY) > day)
            c.buffer = later; /* for this record and the rest, since they are sorted by day */
        if (!sw_history_next_facts(facts, &c, &stated) || c.day <= day)
            continue;
        for (uint64_t left = stated & ~changing; left != 0; left &= left - 1)
            until[__builtin_ctzll(left)] = c.day;
        changing |= stated;
    }
    return changing != 0;
}

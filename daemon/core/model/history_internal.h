/* history_internal.h - the byte layout of history records, and accessors for it. history.h gives an
 * overview. Private to model. */
#ifndef MODEL_HISTORY_INTERNAL_H
#define MODEL_HISTORY_INTERNAL_H

#include <shouwang/model/history.h>

/* Byte offsets and limits of a record, the stored form of one event. Its header is: u8 stream | u8
 * flags and length | u16 day | u16 time of day | 6 bytes of key (a hash of the event's source and
 * id). If the length bits are 63 (LONG), the real length is in two extra bytes after the key. */
enum {
    AT_STREAM = 0,
    AT_LENGTH = 1,
    AT_DAY = 2,
    AT_MOMENT = 4,
    AT_KEY = 6,
    HEADER = 12,
    LONG = 63,
    LONG_BYTES = 2,
    /* maximum size of a record in bytes; enough for 60 fields of 10 bytes and 2000 bytes of
     * strings */
    RECORD_MAX = 4096,
    HISTORY_MAX = 1 << 20,

    /* the stream number of records that hold only an event's key and no fields; they sort last */
    NO_STREAM = 255,
};

/* Flags in the two upper bits of a record's length byte. DEAD marks an event that was reversed, and
 * REPLACED one that a newer row supersedes (replace.c).
 *
 * In a record without fields (stream NO_STREAM) the bits have other meanings. WAITING marks the
 * placeholder of a reversal that arrived before the event that it reverses. FORWARDING marks the
 * stub left by a record that moved to another household with a person; the stub holds the person's
 * index in place of the day and time. */
enum {
    DEAD = 1 << 6,
    REPLACED = 1 << 7,
    FLAGS = DEAD | REPLACED,
    WAITING = REPLACED,
    FORWARDING = FLAGS
};

/* A history's allocation starts with a uint32_t length, and the records follow at this offset. */
enum { AT_RECORDS = sizeof(uint32_t) };

/* Returns a writable pointer to the first record, or NULL if the history is empty. */
static inline unsigned char *sw_records_of(const struct sw_history *h)
{
    return h->bytes == NULL ? NULL : h->bytes + AT_RECORDS;
}

/* Reads an unaligned 16-bit value. */
static inline uint16_t sw_get16(const unsigned char *p)
{
    uint16_t v;

    memcpy(&v, p, sizeof(v));
    return v;
}

/* Writes an unaligned 16-bit value. */
static inline void sw_put16(unsigned char *p, uint16_t v)
{
    memcpy(p, &v, sizeof(v));
}

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "records are read as little-endian words");

/* Reads an unaligned 64-bit value. Record headers are read very often, and one wide load is the
 * fastest way. */
static inline uint64_t sw_get64(const unsigned char *p)
{
    uint64_t v;

    memcpy(&v, p, sizeof(v));
    return v;
}

/* Returns a record's key: the 48-bit hash of the event's source and id. */
static inline uint64_t sw_key_of(const unsigned char *record)
{
    return sw_get64(record + AT_MOMENT) >> 16;
}

/* Returns a record's length in bytes, including its header. */
static inline uint32_t sw_length_of(const unsigned char *record)
{
    uint32_t length = record[AT_LENGTH] & ~(uint32_t)FLAGS;

    return length < LONG ? length : sw_get16(record + HEADER);
}

/* Returns a pointer to a record's content: a bitmap of the fields that are present, followed by
 * their values. */
static inline const unsigned char *sw_content_of(const unsigned char *record)
{
    return record + HEADER + ((record[AT_LENGTH] & ~FLAGS) < LONG ? 0 : LONG_BYTES);
}

/* Checks whether any of the bits in `flag` is set in the record. */
static inline bool sw_has_flag(const unsigned char *record, uint8_t flag)
{
    return (record[AT_LENGTH] & flag) != 0;
}

/* Checks whether the record is a placeholder for a reversal that arrived before the event that it
 * reverses. */
static inline bool sw_is_waiting(const unsigned char *record)
{
    return record[AT_STREAM] == NO_STREAM && (record[AT_LENGTH] & FLAGS) == WAITING;
}

/* Checks whether the record is a stub, left behind when a person moved to another household and the
 * person's event moved too. */
static inline bool sw_is_forwarding(const unsigned char *record)
{
    return record[AT_STREAM] == NO_STREAM && (record[AT_LENGTH] & FLAGS) == FORWARDING;
}

/* Returns the 32-bit payload of a record without fields (stream NO_STREAM). This is a hash of the
 * event's content (0 if unknown), or a person's index if the record is the stub of one that moved
 * away with that person. */
static inline uint32_t sw_note_of(const unsigned char *record)
{
    uint32_t v;

    memcpy(&v, record + AT_DAY, sizeof(v));
    return v;
}

/* Checks whether the record is a shelf: it has no stream, but holds an event or some of its values
 * for which the schema has no place (history_convert.c). Its content begins with a struct
 * sw_record_owner. */
static inline bool sw_is_shelf(const unsigned char *record)
{
    return record[AT_STREAM] == NO_STREAM && sw_length_of(record) > HEADER;
}

/* Returns the key of the shelf that holds the removed fields of the event with `key`. */
static inline uint64_t sw_fields_key(uint64_t key)
{
    return key ^ UINT64_C(0x9e3779b97f4a);
}

/* What decides whether a record moves to another household. */
struct sw_record_owner {
    uint32_t person;          /* the person whom it is about, or SW_NONE */
    uint32_t is_of_household; /* 1 if it stays behind in a merge */
};

/* Returns the owner of any record. */
struct sw_record_owner sw_record_owner(const unsigned char *record, const struct sw_schema *s);
/* Checks whether the record is a shelf (see sw_is_shelf()) that holds only the removed fields of an
 * event that is still in the history. Returns false for a shelf that holds a whole event. */
bool sw_is_shelf_of_fields(const unsigned char *record);
/* Writes the record of an event, and returns its length. */
uint32_t sw_record_pack(unsigned char record[RECORD_MAX], const struct sw_event *e);
/* Puts a header before content that lies between the offsets HEADER and `length`. Returns the
 * record's length, which may be LONG_BYTES more. */
uint32_t sw_record_close(unsigned char record[RECORD_MAX], uint8_t stream, uint64_t key,
                         uint32_t length);

/* The size in bytes of the timestamp at the end of some records, which says when the source
 * recorded the event. Only streams in which newer rows replace older ones (`replaces:` in
 * schema.yaml) store it. */
enum { STATED = sizeof(uint32_t) };

/* Returns the time at which the source recorded the event, in seconds since 1970. Only records of
 * streams in which newer rows replace older ones (`replaces:` in schema.yaml) have this
 * timestamp. */
static inline uint32_t sw_stated_of(const unsigned char *record)
{
    uint32_t v;

    memcpy(&v, record + sw_length_of(record) - STATED, sizeof(v));
    return v;
}

/* Returns the history's record with this key (the hash of an event's source and id), or NULL. The
 * pointer is valid until the history changes size. */
unsigned char *sw_history_find(const struct sw_history *h, uint64_t key);
/* Inserts a copy of a record at its sorted position. `facts` is true if the record holds household
 * or person facts. Returns false if the history is full. */
bool sw_history_insert(struct sw_history *h, const unsigned char *record, uint32_t length,
                       bool facts);
/* Inserts a record even if the history is full, and returns its offset. That is quick if it sorts
 * shortly after the record at the offset `previous`. */
uint32_t sw_history_insert_after(struct sw_history *h, const unsigned char *record, bool facts,
                                 uint32_t previous);
/* Removes a record, given a pointer into the history. Invalidates all pointers to its records. */
void sw_history_remove(struct sw_history *h, unsigned char *record);

#endif

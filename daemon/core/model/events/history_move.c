/* history_move.c - moves records between histories when a person changes household or two
 * households merge.
 *
 * Records are moved byte for byte. Keys, days and reversal marks are preserved, so later repeats
 * and reversals find their target in the new history. Each record of a person leaves a forwarding
 * record behind, for reversals that still name the old household. The placeholder of an early
 * reversal does not identify a person, so it is copied to the new history and waits in both. */
#include "core/model/history_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* Returns the value of the record's first field of type person, or SW_NONE. */
static uint32_t person_of(const unsigned char *record, const struct sw_schema *s)
{
    const struct sw_stream *st = &s->streams[record[AT_STREAM]];
    struct sw_value buffer[SW_FIELDS_MAX];
    unsigned char live[RECORD_MAX];
    struct sw_cursor c = {.buffer = buffer, .at = live, .to = live + sw_length_of(record)};
    uint32_t field = sw_stream_person(st);

    if (field == SW_NONE)
        return SW_NONE;
    c.stream = st->id;
    c.need = UINT64_C(1) << field;
    memcpy(live, record, sw_length_of(record));
    /* Clear the flags "reversed" and "replaced" in this copy of the record, because the decoder
     * sw_history_next() skips records that have them. */
    live[AT_LENGTH] &= (unsigned char)~FLAGS;
    return sw_history_next(st, &c) && buffer[field].kind == SW_KPERSON ? (uint32_t)buffer[field].i
                                                                       : SW_NONE;
}

static bool is_of_facts(const unsigned char *record, const struct sw_schema *s)
{
    return record[AT_STREAM] != NO_STREAM && s->streams[record[AT_STREAM]].facts;
}

/* Checks whether a stream describes the household as a whole, as its yearly income does. */
static bool describes_household(const struct sw_stream *st, const struct sw_schema *s)
{
    return st->id == SW_FACTS ||
           (st->sets == &s->streams[SW_FACTS] && st->replaces != SW_REPLACES_NONE);
}

struct sw_record_owner sw_record_owner(const unsigned char *record, const struct sw_schema *s)
{
    struct sw_record_owner owner = {.person = SW_NONE};

    if (sw_is_shelf(record))
        memcpy(&owner, sw_content_of(record), sizeof(owner));
    if (record[AT_STREAM] == NO_STREAM)
        return owner;
    owner.is_of_household = describes_household(&s->streams[record[AT_STREAM]], s);
    if (record[AT_STREAM] != SW_FACTS)
        owner.person = person_of(record, s);
    return owner;
}

static bool is_moved(const unsigned char *record, const struct sw_schema *s, uint32_t person)
{
    const struct sw_record_owner owner = sw_record_owner(record, s);

    /* If no person is given, two households are merging. All records then move to the remaining
     * household, except the facts about the old household itself. */
    return person == SW_NONE ? !owner.is_of_household : owner.person == person;
}

uint32_t sw_history_count(const struct sw_history *h, const struct sw_schema *s, uint32_t person)
{
    const unsigned char *p = sw_history_records(h);
    uint32_t n = 0;

    for (uint32_t at = 0; at < sw_history_length(h); at += sw_length_of(p + at)) {
        unsigned int stream = p[at + AT_STREAM];

        n += stream != NO_STREAM && !s->streams[stream].facts && is_moved(p + at, s, person);
    }
    return n;
}

/* Leaves a forwarding record in the household history `from`, in place of an event `record` that
 * moves to another household together with `person`. A later reversal that still names the old
 * household can then find the event. Nothing is left if the history is full. */
static void leave_forwarding(struct sw_history *from, const unsigned char *record, uint32_t person)
{
    unsigned char forwarding[HEADER];

    memcpy(forwarding, record, HEADER);
    forwarding[AT_STREAM] = NO_STREAM;
    forwarding[AT_LENGTH] = HEADER | FORWARDING;
    memcpy(forwarding + AT_DAY, &person, sizeof(person));
    sw_history_insert(from, forwarding, HEADER, false);
}

/* Merges `note`, a history record that holds only an event's key, into another household's record
 * with the same key, `there`. Returns false if `there` is NULL, and the caller must then copy the
 * note. If the note stands for a reversal that arrived before its event, and `there` is that event,
 * marks the event as reversed. */
static bool merge_note(unsigned char *there, const unsigned char *note)
{
    if (there != NULL && sw_is_waiting(note) &&
        (there[AT_STREAM] != NO_STREAM || sw_is_shelf(there)))
        there[AT_LENGTH] |= DEAD;
    return there != NULL;
}

static void insert_moved(struct sw_history *to, const unsigned char *record,
                         const struct sw_schema *s)
{
    unsigned char *there = sw_history_find(to, sw_key_of(record));
    uint32_t n = sw_length_of(record);
    unsigned char copy[RECORD_MAX];

    if (record[AT_STREAM] == NO_STREAM && !sw_is_shelf(record) && merge_note(there, record))
        return;
    memcpy(copy, record, n);
    if (there != NULL && sw_is_waiting(there))
        /* The destination already holds a reversal of this event, so mark the moved copy as
         * reversed. */
        copy[AT_LENGTH] |= DEAD;
    if (there != NULL && (sw_is_waiting(there) || sw_is_forwarding(there)))
        sw_history_remove(to, there);
    SW_ASSERT(sw_history_insert(to, copy, n, is_of_facts(copy, s)));
}

/* Rebuilds the history `from` with those of its old `records` that do not move to another
 * household, in their original order. They total `remaining` bytes. */
static void keep_rest(struct sw_history *from, const unsigned char *records, uint32_t length,
                      uint32_t remaining, const struct sw_schema *s, uint32_t person)
{
    unsigned char *p = sw_history_resize(from, remaining);

    for (uint32_t at = 0; at < length; at += sw_length_of(records + at)) {
        uint32_t n = sw_length_of(records + at);

        if (is_moved(records + at, s, person))
            continue;
        memcpy(p, records + at, n);
        p += n;
    }
}

bool sw_history_move(struct sw_history *from, struct sw_history *to, const struct sw_schema *s,
                     uint32_t person)
{
    const unsigned char *p = sw_history_records(from);
    uint32_t length = sw_history_length(from);
    uint32_t going = 0;
    uint32_t waiting = 0;
    unsigned char *records;

    for (uint32_t at = 0; at < length; at += sw_length_of(p + at)) {
        going += is_moved(p + at, s, person) ? sw_length_of(p + at) : 0;
        waiting += sw_is_waiting(p + at) ? HEADER : 0;
    }
    if (sw_history_length(to) + going + waiting > HISTORY_MAX)
        return false;
    records = sw_malloc(length + 1); /* work on a copy, because resizing may move the records */
    if (length > 0)
        memcpy(records, p, length);
    keep_rest(from, records, length, length - going, s, person);
    for (uint32_t at = 0; at < length; at += sw_length_of(records + at)) {
        bool moves = is_moved(records + at, s, person);

        if (moves || sw_is_waiting(records + at))
            insert_moved(to, records + at, s);
        if (moves && person != SW_NONE && !sw_is_shelf_of_fields(records + at))
            leave_forwarding(from, records + at, person);
    }
    free(records);
    return true;
}

uint32_t sw_history_moved_with(const struct sw_history *h, uint64_t key)
{
    const unsigned char *record = sw_history_find(h, key);
    uint32_t person = SW_NONE;

    if (record != NULL && sw_is_forwarding(record))
        memcpy(&person, record + AT_DAY, sizeof(person));
    return person;
}

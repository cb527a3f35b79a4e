/* list_shelf.c - see list_shelf.h. The lists are the only shelves in sw_registry.keys, and so reach
 * snapshots and digests with it. */
#include "core/model/events/list_shelf.h"
#include "base/crypto/checksum.h"
#include "core/model/history_internal.h"

/* A full list of a removed stream. The struct is stored byte for byte, and so has no padding. */
struct shelved_list {
    uint64_t type, rivalry; /* from hash_of() its stream's name, and rivalry_of() that stream */
    struct sw_full_list list;
};

static uint64_t hash_of(uint64_t seed, struct sw_str name)
{
    return sw_checksum(seed, name.p, name.n);
}

/* Returns a hash of `replaces:` and `key:`, in which the order of the fields does not count. */
static uint64_t rivalry_of(const struct sw_stream *st)
{
    uint64_t sum = st->replaces;

    for (uint32_t i = 0; i < st->n_fields; i++)
        sum += (st->key >> i & 1) * hash_of(st->fields[i].type, st->fields[i].name);
    return sum;
}

static void put(struct sw_registry *r, struct shelved_list shelved)
{
    unsigned char record[RECORD_MAX];

    shelved.list.stream = 0;
    memcpy(record + HEADER, &shelved, sizeof(shelved));
    sw_record_close(record, NO_STREAM, sw_checksum(0, &shelved, sizeof(shelved)) & SW_KEY_MASK,
                    HEADER + sizeof(shelved));
    sw_history_insert_after(&r->keys, record, false, 0);
}

/* Reads the shelf that follows the record `at`, or the first if that is NULL. Returns its record,
 * or NULL at the end. */
static unsigned char *next(const struct sw_registry *r, unsigned char *at, struct shelved_list *out)
{
    unsigned char *const first = sw_records_of(&r->keys);
    const unsigned char *const end = first == nullptr ? first : first + sw_history_length(&r->keys);

    for (at = at == nullptr ? first : at + sw_length_of(at); at != end; at += sw_length_of(at)) {
        if (sw_is_shelf(at)) {
            memcpy(out, sw_content_of(at), sizeof(*out));
            return at;
        }
    }
    return nullptr;
}

void sw_list_shelve(struct sw_registry *r, const struct sw_stream *st, struct sw_full_list list)
{
    put(r, (struct shelved_list){hash_of(0, st->name), rivalry_of(st), list});
}

bool sw_list_unshelve(struct sw_registry *r, const struct sw_schema *s, struct sw_full_list *list)
{
    struct shelved_list shelved;

    for (unsigned char *at = nullptr; (at = next(r, at, &shelved)) != nullptr;) {
        for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
            if (hash_of(0, st->name) != shelved.type || rivalry_of(st) != shelved.rivalry)
                continue;
            *list = shelved.list;
            list->stream = st->id;
            sw_history_remove(&r->keys, at);
            return true;
        }
    }
    return false;
}

void sw_list_retract_shelved(struct sw_registry *r, struct sw_str type, sw_day period,
                             uint32_t stated, const struct sw_full_list *before)
{
    struct shelved_list shelved;

    for (unsigned char *at = nullptr; (at = next(r, at, &shelved)) != nullptr;) {
        if (shelved.type != hash_of(0, type) || shelved.list.period != period ||
            shelved.list.stated != stated || shelved.list.is_part != before->is_part)
            continue;
        sw_history_remove(&r->keys, at);
        if (shelved.list.whole && before->whole && before->is_part)
            put(r, (struct shelved_list){shelved.type, shelved.rivalry, *before});
        return;
    }
}

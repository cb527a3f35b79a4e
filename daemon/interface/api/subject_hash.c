/* subject_hash.c - the county's side of a router's lookup: the register as keyed hashes. */
#include "interface/api/subject_hash.h"
#include "base/crypt.h"
#include "interface/api/call.h"
#include "interface/api/daemon.h"
#include <endian.h>
#include <shouwang/base/directory.h>
#include <shouwang/base/mem.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

struct hashes {
    struct sw_hash_key key;
    const struct sw_registry *registry;
    const struct sw_directory *directory;
    SW_ROWS(uint64_t) all; /* big-endian */
};

struct sw_hash_key sw_subject_hash_key(struct sw_str text)
{
    unsigned char digest[SW_DIGEST_MAX];
    uint64_t half[2];

    sw_digest("sha256", text, digest);
    memcpy(half, digest, sizeof(half));
    return (struct sw_hash_key){le64toh(half[0]), le64toh(half[1])};
}

uint64_t sw_subject_hash(struct sw_hash_key key, enum sw_hashed_subject kind, struct sw_str id)
{
    char idno[SW_IDNO_SIZE];
    uint64_t hash;

    /* Some counties use the head's identity number, in any spelling, as the household's id. */
    if (kind == SW_HASHED_HOUSEHOLD && sw_idno_read(id, SW_DAY_NEVER, idno) == SW_IDNO_GOOD)
        id = sw_str(idno);
    key.k0 ^= (uint64_t)kind;
    hash = sw_siphash(key, id.p, id.n) & ~SW_HASH_FORMER;
    return hash == 0 ? ~SW_HASH_FORMER : hash;
}

/* Adds the hash of an id or, if the id is a pseudonym, of its value. */
static void add(struct hashes *h, enum sw_hashed_subject kind, struct sw_str id, bool is_current)
{
    uint64_t hash = sw_subject_hash(h->key, kind, sw_directory_value(h->directory, id));

    *SW_ADD(h->all) = htobe64(is_current ? hash : hash | SW_HASH_FORMER);
}

static void add_person(struct hashes *h, uint32_t person, struct sw_str idno)
{
    add(h, SW_HASHED_IDNO, idno, !h->registry->person[person].standing.is_left_out);
}

/* Adds the numbers that the county has linked to a person with `match accept`. The register cannot
 * list them, so every number in the directory is tried. */
static void add_linked_numbers(struct hashes *h, struct sw_service *service)
{
    const struct sw_registry *r = h->registry;
    struct sw_arena scratch = {0};
    struct sw_identity entry;

    for (uint32_t next = 0; r->matches > 0 && sw_directory_next(h->directory, &next, &entry);) {
        const struct sw_match *match;
        struct sw_pseudonym found;
        struct sw_str text;
        uint32_t person;

        if (entry.key.p[0] != SW_PERSONAL_NUMBER)
            continue;
        sw_arena_reset(&scratch);
        text = sw_service_pseudonymise(service, entry.value, &scratch);
        match = sw_pseudonym_next(&text, &found) ? sw_match_of_number(r, found.token) : NULL;
        person =
            match == NULL ? SW_NONE : sw_registry_person(r, sw_registry_text(r, match->person));
        if (person != SW_NONE)
            add_person(h, person, entry.value);
    }
    sw_arena_free(&scratch);
}

static int by_bytes(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(uint64_t));
}

struct sw_str sw_subject_hashes(struct sw_call *call, struct sw_hash_key key)
{
    const struct sw_registry *r = sw_call_registry(call);
    struct hashes h = {.key = key, .registry = r, .directory = sw_call_directory(call)};
    struct sw_buf text = {0};

    for (uint32_t i = 0; i < r->household_id.count; i++) {
        const struct sw_str id = sw_intern_text(&r->household_id, i);
        const uint32_t household = sw_registry_household(r, id);

        if (household != SW_NONE)
            add(&h, SW_HASHED_HOUSEHOLD, id, !sw_household_has_ended(&r->household[household]));
    }
    for (uint32_t i = 0; i < r->person_id.count; i++) {
        if (r->person[i].idno != SW_NONE)
            add_person(&h, i, sw_intern_text(&r->idno, r->person[i].idno));
    }
    for (uint32_t i = 0; i < r->idno.count; i++) {
        const struct sw_str number = sw_intern_text(&r->idno, i);

        /* A county in which it is somebody's present number comes first. */
        if (r->former_holder[i] != SW_NONE && sw_idno_alias_of(r, number) != SW_NONE)
            add(&h, SW_HASHED_IDNO, number, false);
    }
    add_linked_numbers(&h, call->api->service);
    /* Sort the hashes, because the register's order would disclose which persons live together. */
    if (h.all.n > 0)
        qsort(h.all.at, h.all.n, sizeof(uint64_t), by_bytes);
    sw_base64_put(&text, (struct sw_str){(const char *)h.all.at, h.all.n * sizeof(uint64_t)});
    free(h.all.at);
    return sw_buf_move(&text, &call->arena);
}

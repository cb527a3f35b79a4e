/* identities.c - stores the values that pseudonyms stand for, fills them into messages, and keeps
 * plain hashes of them out of the log. */
#include "base/crypto/crypt.h"
#include "core/model/events/event_tree.h"
#include "core/model/events/imported.h"
#include "core/model/events/row_change.h"
#include "service/loop/service_internal.h"

/* ---- values ------------------------------------------------------------------------------- */

void sw_service_keep_identities(struct sw_service *p, const struct sw_offer *o)
{
    struct sw_arena *arena = &p->open->arena;

    for (const struct sw_new_identity *i = o->identities; i != NULL; i = i->next) {
        struct sw_str value = sw_directory_add(sw_engine_directory(p->engine), i->row);

        if (value.n > 0)
            *SW_ADD(p->open->identities) =
                (struct sw_identity){sw_arena_str(arena, i->row.key), sw_arena_str(arena, value)};
    }
}

void sw_offer_prune_identities(struct sw_offer *o, struct sw_arena *arena)
{
    const struct sw_new_identity *all = o->identities;
    struct sw_pseudonym found;

    o->identities = NULL;
    for (struct sw_str rest = o->body; all != NULL && sw_pseudonym_next(&rest, &found);) {
        const struct sw_new_identity *i = all;
        struct sw_new_identity *copy;

        while (i != NULL && !sw_str_eq(i->row.key, (struct sw_str){found.key, sizeof(found.key)}))
            i = i->next;
        if (i == NULL)
            continue;
        copy = SW_ARENA_NEW(arena, struct sw_new_identity);
        *copy = (struct sw_new_identity){.row = i->row, .next = o->identities};
        o->identities = copy;
    }
}

void sw_service_drop_identities(struct sw_service *p, uint32_t from)
{
    struct batch *b = p->open;

    while (b->identities.n > from)
        sw_directory_remove(sw_engine_directory(p->engine),
                            b->identities.at[--b->identities.n].key);
}

void sw_service_hand_over(struct sw_service *p, const struct sw_outbox_row *m, bool claimed)
{
    struct sw_outbox_row row = *m;
    struct sw_arena arena = {0};

    row.message = sw_message_reveal(sw_engine_directory(p->engine), &m->message, &arena);
    p->conf.hooks.message(p->conf.hooks.ctx, &row, claimed);
    sw_arena_free(&arena);
}

/* ---- keyed ids ---------------------------------------------------------------------------- */

/* Importers and gateway profiles have no key, so the ids that they derive from a row or a reply are
 * plain hashes. An attacker could confirm a guessed name or number against such a hash, so it is
 * replaced by a keyed one before it is stored. */

enum {
    HASH_DIGITS = 16, /* the fewest characters of an id that is taken for a hash */
    ID_MAX = 256
};

static bool is_hashed_id(enum sw_input_kind kind, struct sw_str id)
{
    if (kind == SW_IN_REPLY)
        return id.n >= 2 * HASH_DIGITS;
    return (sw_str_drop_front(&id, "row-") || sw_str_drop_front(&id, "batch-")) &&
           id.n >= HASH_DIGITS;
}

void sw_put_keyed_ref(struct sw_hash_key key, struct sw_str ref, struct sw_buf *out)
{
    unsigned char mac[SW_DIGEST_MAX];
    struct sw_buf text = {0};
    size_t n;

    sw_buf_printf(&text, "ref/%.*s", SW_STR_ARG(ref));
    n = sw_hmac("sha256", (struct sw_str){(const char *)&key, sizeof(key)}, sw_buf_view(&text),
                mac);
    for (size_t i = 0; i < n && i < ref.n; i++)
        sw_buf_char(out, (char)('a' + mac[i] % 16));
    sw_buf_free(&text);
}

/* Appends the keyed form of an import's id, after `prefix`. Returns false if `text` is not that
 * prefix and such an id. */
static bool put_keyed_import(const struct sw_registry *r, const char *prefix, struct sw_str text,
                             struct sw_buf *out)
{
    char id[SW_MATCH_SIZE] = "";

    if (!sw_str_drop_front(&text, prefix) || text.n != sizeof(id) - 1)
        return false;
    memcpy(id, text.p, text.n);
    sw_import_id_key(r, id);
    sw_buf_cstr(out, prefix);
    sw_buf_cstr(out, id);
    return true;
}

/* Appends the keyed form of the member `m` of an input. Returns false if the member is not an
 * unkeyed hash. */
static bool put_keyed(const struct sw_registry *r, enum sw_input_kind kind, struct sw_str source,
                      const struct sw_json *m, struct sw_buf *out)
{
    if (kind == SW_IN_DELIVERY_REPORT) {
        if (sw_str_is(m->key, "ref") && m->text.n >= HASH_DIGITS)
            sw_put_keyed_ref(r->key, m->text, out);
        return out->n > 0;
    }
    if (sw_str_is(m->key, SW_IMPORT_ID) || sw_str_is(m->key, "subject"))
        return put_keyed_import(r, sw_str_is(m->key, "subject") ? "import/" : "", m->text, out);
    if ((sw_str_is(m->key, "id") || sw_str_is(m->key, "reverses") || sw_str_is(m->key, SW_ROW_ID) ||
         sw_str_is(m->key, SW_ROW_KEY)) &&
        is_hashed_id(kind, m->text))
        sw_event_keyed_id(r, source, sw_event_key(r, source, m->text), out);
    return out->n > 0;
}

struct sw_str sw_key_ids(const struct sw_registry *r, enum sw_input_kind kind,
                         struct sw_json *input, struct sw_str body, struct sw_arena *arena)
{
    const struct sw_str source = sw_json_text(input, kind == SW_IN_EVENT ? "source" : "gateway");
    struct sw_buf out = {0};
    bool is_spliced = true;
    size_t copied = 0;

    for (struct sw_json *m = input->first; m != NULL && source.n <= ID_MAX; m = m->next) {
        /* A string points into the body, unless it has escapes or the body was written again. */
        const size_t at = (uintptr_t)m->text.p - (uintptr_t)body.p;
        struct sw_buf keyed = {0};

        if (m->kind != SW_JSTRING || m->text.n > ID_MAX || !put_keyed(r, kind, source, m, &keyed))
            continue;
        is_spliced &= at < body.n;
        if (is_spliced) {
            sw_buf_reserve(&out, body.n - copied);
            sw_buf_put(&out, body.p + copied, at - copied);
            sw_buf_str(&out, sw_buf_view(&keyed));
            copied = at + m->text.n;
        }
        m->text = sw_buf_move(&keyed, arena);
    }
    if (copied > 0) {
        sw_buf_put(&out, body.p + copied, body.n - copied);
        body = sw_buf_move(&out, arena);
    }
    return is_spliced ? body : sw_event_text(input, arena);
}

struct sw_str sw_with_keyed_ids(const struct sw_registry *r, enum sw_input_kind kind,
                                struct sw_str body, struct sw_arena *arena)
{
    struct sw_json *input;

    if (sw_json_parse(arena, body, &input, NULL) != SW_OK)
        return body;
    return sw_key_ids(r, kind, input, body, arena);
}

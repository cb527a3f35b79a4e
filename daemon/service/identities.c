/* identities.c - stores the values that pseudonyms stand for, fills them into messages, and keeps
 * plain hashes of them out of the log. */
#include "service_internal.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/log.h>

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

/* Appends the keyed form of the hash by which delivery reports refer to a message. */
static void put_keyed_ref(struct sw_hash_key key, struct sw_str ref, struct sw_buf *out)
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
    sw_buf_printf(out, "%s%s", prefix, id);
    return true;
}

/* Appends the keyed form of the member `m` of an input. Returns false if the member is not an
 * unkeyed hash. */
static bool put_keyed(const struct sw_registry *r, enum sw_input_kind kind, struct sw_str source,
                      const struct sw_json *m, struct sw_buf *out)
{
    if (kind == SW_IN_DELIVERY_REPORT) {
        if (sw_str_is(m->key, "ref") && m->text.n >= HASH_DIGITS)
            put_keyed_ref(r->key, m->text, out);
        return out->n > 0;
    }
    if (sw_str_is(m->key, SW_IMPORT_ID) || sw_str_is(m->key, "subject"))
        return put_keyed_import(r, sw_str_is(m->key, "subject") ? "import/" : "", m->text, out);
    if ((sw_str_is(m->key, "id") || sw_str_is(m->key, "reverses")) && is_hashed_id(kind, m->text))
        sw_event_keyed_id(r, source, m->text, out);
    return out->n > 0;
}

struct sw_str sw_with_keyed_ids(const struct sw_registry *r, enum sw_input_kind kind,
                                struct sw_str body, struct sw_arena *arena)
{
    struct sw_buf keyed = {0};
    struct sw_buf out = {0};
    struct sw_str source;
    struct sw_json *root;
    size_t copied = 0;

    if ((kind == SW_IN_EVENT && !sw_str_has(body, "\"import") && !sw_str_has(body, "\"row-") &&
         !sw_str_has(body, "\"batch-")) ||
        sw_json_parse(arena, body, &root, NULL) != SW_OK || root->kind != SW_JOBJECT)
        return body;
    source = sw_json_text(root, kind == SW_IN_EVENT ? "source" : "gateway");
    for (const struct sw_json *m = root->first; m != NULL && source.n <= ID_MAX; m = m->next) {
        /* A string without escapes, as every hash is, points into the body. */
        size_t at = (uintptr_t)m->text.p - (uintptr_t)body.p;

        sw_buf_clear(&keyed);
        if (m->kind != SW_JSTRING || at >= body.n || m->text.n > ID_MAX ||
            !put_keyed(r, kind, source, m, &keyed))
            continue;
        sw_buf_put(&out, body.p + copied, at - copied);
        sw_buf_str(&out, sw_buf_view(&keyed));
        copied = at + m->text.n;
    }
    sw_buf_free(&keyed);
    if (copied == 0)
        return body;
    sw_buf_put(&out, body.p + copied, body.n - copied);
    return sw_buf_move(&out, arena);
}

/* ---- databases from before version 0.4.0 -------------------------------------------------- */

struct upgrade {
    struct sw_registry registry; /* empty except for its key */
    struct sw_directory *directory;
    struct sw_arena arena;    /* holds the result of the last callback */
    enum sw_input_kind kind;  /* of the input that is being rewritten */
    enum sw_personal of_name; /* what the field `name` of that input is */
};

static void add_value(void *ctx, struct sw_str token, struct sw_str value)
{
    const struct upgrade *g = ctx;
    struct sw_pseudonym found;

    if (sw_pseudonym_next(&token, &found))
        sw_directory_add(g->directory, (struct sw_identity){{found.key, sizeof(found.key)}, value});
}

/* Exempts every number outside a phone field from pseudonymisation, because the old version stored
 * such numbers unchanged as ids. */
static bool spare_all(void *ctx, const struct sw_phone_candidate *found)
{
    (void)ctx;
    (void)found;
    return true;
}

/* Returns the kind of a field that earlier versions stored in clear. */
static enum sw_personal kind_of_old_field(void *ctx, struct sw_str key, struct sw_str value)
{
    const struct upgrade *g = ctx;
    char phone[SW_PHONE_SIZE];

    if (sw_str_is(key, "name"))
        return g->of_name;
    return sw_str_is(key, g->kind == SW_IN_REPLY ? "from" : "phone") && sw_phone_read(value, phone)
               ? SW_PERSONAL_PHONE
               : SW_PERSONAL_NONE;
}

static struct sw_str upgrade_input(void *ctx, const struct sw_input *in)
{
    struct upgrade *g = ctx;
    const struct sw_pseudonymiser options = {.key = g->registry.key,
                                             .today = SW_DAY_NEVER,
                                             .spare = spare_all,
                                             .field = kind_of_old_field,
                                             .ctx = g,
                                             .replaced = add_value};
    struct sw_str body = in->body;
    struct sw_buf out = {0};

    sw_arena_reset(&g->arena);
    g->kind = in->kind;
    g->of_name = sw_str_has(body, "\"registry.cadre\"")       ? SW_PERSONAL_STAFF
                 : sw_str_has(body, "\"registry.household\"") ? SW_PERSONAL_NAME
                                                              : SW_PERSONAL_NONE;
    if ((g->of_name != SW_PERSONAL_NONE || in->kind == SW_IN_REPLY) &&
        sw_pseudonymise(&options, body, &out))
        body = sw_buf_move(&out, &g->arena);
    return sw_with_keyed_ids(&g->registry, in->kind, body, &g->arena);
}

static struct sw_str upgrade_phone(void *ctx, struct sw_str phone)
{
    struct upgrade *g = ctx;
    char digits[SW_PHONE_SIZE];
    struct sw_buf token = {0};

    if (!sw_phone_read(phone, digits))
        return phone;
    sw_arena_reset(&g->arena);
    sw_pseudonym_of(g->registry.key, SW_PERSONAL_PHONE, sw_str(digits), &token);
    add_value(g, sw_buf_view(&token), sw_str(digits));
    return sw_buf_move(&token, &g->arena);
}

static struct sw_str upgrade_ref(void *ctx, struct sw_str ref)
{
    struct upgrade *g = ctx;
    struct sw_buf keyed = {0};

    if (ref.n < HASH_DIGITS)
        return ref;
    sw_arena_reset(&g->arena);
    put_keyed_ref(g->registry.key, ref, &keyed);
    return sw_buf_move(&keyed, &g->arena);
}

enum sw_code sw_service_upgrade_identities(struct sw_service *p, struct sw_err *err)
{
    struct upgrade g = {.registry.key = p->lease.key, .directory = sw_directory_new()};
    const struct sw_store_upgrade f = {&g, upgrade_input, upgrade_phone, upgrade_ref, g.directory};
    const struct sw_commit c = {
        .epoch = p->lease.epoch, .old_pos = p->lease.pos, .new_pos = p->lease.pos, .upgrade = &f};
    enum sw_code rc = sw_service_snapshot_delete(p, err);

    if (rc == SW_OK)
        rc = p->conf.backend->commit(p->handle, &c, err);
    if (rc == SW_OK)
        sw_log(SW_LOG_INFO, "store", "names and phones were replaced by pseudonyms", NULL);
    sw_directory_free(g.directory);
    sw_arena_free(&g.arena);
    return rc;
}

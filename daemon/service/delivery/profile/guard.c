/* guard.c - verifies callbacks that are signed, or signed and encrypted, in addition to the secret
 * in their path.
 *
 * `verify` is expressed with the profile's signing steps. `envelope` is the scheme of WeCom
 * (developer.work.weixin.qq.com, path 90968), which steps cannot express: SHA-1 over four sorted
 * strings, and AES-256-CBC over
 *
 *     16 random bytes | length, 4 bytes | the message | the receiver | padding to 32 bytes
 *
 * The signature is checked before anything is decrypted. */
#include "base/crypto/crypt.h"
#include "service/delivery/eval_internal.h"
#include <stdlib.h>

enum { SKEW = 3600, RANDOM = 16, HEAD = RANDOM + 4, KEY = 32 };

/* Checks that a Unix timestamp, in seconds or milliseconds, is within an hour of `now`. */
static bool is_recent(struct sw_str stamp, sw_time now)
{
    int64_t at;

    if (!sw_str_int(stamp, &at))
        return false;
    at = stamp.n > 11 ? at / 1000 : at;
    return llabs(at - now / SW_SECOND) <= SKEW;
}

static bool is_signed(struct eval *e, const struct inbound_endpoint *d)
{
    struct sw_str expected = sw_eval_string(e, &d->expected);

    return sw_is_same_secret(sw_eval_string(e, &d->given), expected) &&
           (d->signed_at.at == NULL || is_recent(sw_eval_string(e, &d->signed_at), e->call->now));
}

/* ---- WeCom's encrypted envelope ----------------------------------------------------------- */

struct sw_str sw_element_text(const struct sw_xml *root, struct sw_str name)
{
    const struct sw_xml *x = root;

    while (x != NULL && !sw_str_eq(x->name, name)) {
        if (x->first != NULL) {
            x = x->first;
            continue;
        }
        while (x != NULL && x->next == NULL)
            x = x->parent;
        x = x == NULL ? NULL : x->next;
    }
    return x == NULL ? ABSENT : x->text;
}

static struct sw_str cipher_of(struct eval *e)
{
    if (sw_str_is(e->call->method, "GET"))
        return sw_query_text(e->call->query, "echostr", e->arena);
    return sw_element_text(sw_xml_read(e->arena, e->call->body, SW_CHARSET_NONE, "", NULL),
                           SW_STR("Encrypt"));
}

static struct sw_str from_base64(struct sw_str text, struct sw_arena *arena)
{
    struct sw_buf bytes = {0};

    sw_base64_decode(&bytes, text);
    return sw_buf_move(&bytes, arena);
}

static int by_bytes(const void *a, const void *b)
{
    return sw_str_cmp(*(const struct sw_str *)a, *(const struct sw_str *)b);
}

static bool is_sealed(struct eval *e, const struct inbound_endpoint *d, struct sw_str cipher)
{
    struct sw_str query = e->call->query;
    struct sw_str stamp = sw_query_text(query, "timestamp", e->arena);
    struct sw_str parts[] = {sw_eval_string(e, &d->token), stamp,
                             sw_query_text(query, "nonce", e->arena), cipher};
    unsigned char digest[SW_DIGEST_MAX];
    struct sw_buf text = {0};
    size_t n;

    qsort(parts, SW_COUNTOF(parts), sizeof(*parts), by_bytes);
    for (size_t i = 0; i < SW_COUNTOF(parts); i++)
        sw_buf_str(&text, parts[i]);
    n = sw_digest("sha1", sw_buf_move(&text, e->arena), digest);
    sw_hex_put(&text, (struct sw_str){(const char *)digest, n});
    return sw_is_same_secret(sw_query_text(query, "msg_signature", e->arena),
                             sw_buf_move(&text, e->arena)) &&
           is_recent(stamp, e->call->now);
}

static struct sw_str open_envelope(struct eval *e, const struct inbound_endpoint *d)
{
    struct sw_str cipher = cipher_of(e);
    struct sw_str key = from_base64(sw_eval_string(e, &d->key), e->arena);
    struct sw_str receiver = sw_eval_string(e, &d->receiver);
    unsigned char *plain;
    uint64_t length = 0;

    if (!is_sealed(e, d, cipher))
        return ABSENT;
    cipher = from_base64(cipher, e->arena);
    plain = sw_arena_alloc(e->arena, cipher.n);
    if (cipher.n <= HEAD || key.n != KEY || !sw_aes256_cbc_decrypt(key.p, key.p, cipher, plain))
        return ABSENT;
    for (size_t i = RANDOM; i < HEAD; i++)
        length = length << 8 | plain[i];
    if (HEAD + length + receiver.n + plain[cipher.n - 1] != cipher.n ||
        !sw_str_eq((struct sw_str){(const char *)plain + HEAD + length, receiver.n}, receiver))
        return ABSENT;
    return sw_arena_str(e->arena, (struct sw_str){(const char *)plain + HEAD, length});
}

bool sw_guard_has_key(struct eval *e, const struct inbound_endpoint *d)
{
    return d->parse != PARSE_XML || (from_base64(sw_eval_string(e, &d->key), e->arena).n == KEY &&
                                     sw_eval_string(e, &d->token).n > 0);
}

struct sw_str sw_guard_open(struct eval *e, const struct inbound_endpoint *d)
{
    if (d->expected.at != NULL && !is_signed(e, d))
        return ABSENT;
    if (d->parse == PARSE_XML)
        return open_envelope(e, d);
    return sw_arena_str(e->arena, d->parse == PARSE_QUERY ? e->call->query : e->call->body);
}

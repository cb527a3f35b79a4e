/* keyring.c - the encrypted columns, and the data keys that encrypt them. */
#include "keyring.h"
#include "base/crypto/crypt.h"
#include <stdlib.h>

/* The columns that sqlite/schema.sql declares as encrypted, and then those of migrations. */
static const struct sw_sealed_column columns[] = {
#include "sealed.inc"
    {"reported_change", "changed_values", "item", NULL, false, false},
};

bool sw_sealed_column(size_t index, struct sw_sealed_column *out)
{
    if (index >= SW_COUNTOF(columns))
        return false;
    *out = columns[index];
    return true;
}

/* ---- data keys ---------------------------------------------------------------------------- */

static struct sw_str bytes_of(const struct sw_cipher_key *key)
{
    return (struct sw_str){(const char *)key->bytes, sizeof(key->bytes)};
}

/* Returns a cipher for one purpose of `secret`, which it erases. */
static struct sw_cipher *cipher_for(struct sw_cipher_key secret, const char *purpose)
{
    struct sw_cipher_key key = sw_key_derive(bytes_of(&secret), purpose);
    struct sw_cipher *c = sw_cipher_new(&key);

    explicit_bzero(&secret, sizeof(secret));
    explicit_bzero(&key, sizeof(key));
    return c;
}

static struct sw_cipher *wrapper(const struct sw_keyring *k, size_t i)
{
    return cipher_for(sw_key_file_at(&k->file, i), "data keys");
}

static struct sw_str encode_id(uint16_t id, char out[SW_KEY_ID_SIZE])
{
    out[0] = (char)(id >> 8);
    out[1] = (char)(id & 0xff);
    return (struct sw_str){out, SW_KEY_ID_SIZE};
}

static void add(struct sw_keyring *k, uint16_t id, const void *bytes)
{
    struct sw_data_key *d = SW_ADD(k->data);

    d->id = id;
    memcpy(d->key.bytes, bytes, SW_KEY_SIZE);
    d->cipher = cipher_for(d->key, "columns");
}

bool sw_keyring_unwrap(struct sw_keyring *k, uint16_t id, struct sw_str wrapped)
{
    char context[SW_KEY_ID_SIZE];
    struct sw_buf key = {0};
    bool found = false;

    for (size_t i = (size_t)k->file.added.n + 1; !found && i-- > 0;) {
        struct sw_cipher *c = wrapper(k, i);

        found = sw_cipher_unseal(c, encode_id(id, context), wrapped, &key) && key.n == SW_KEY_SIZE;
        sw_cipher_free(c);
        if (found) {
            add(k, id, key.p);
            k->wrapped_by = i;
        }
    }
    sw_buf_free(&key);
    return found;
}

void sw_keyring_generate(struct sw_keyring *k)
{
    uint16_t last = k->data.n == 0 ? 0 : k->data.at[k->data.n - 1].id;
    struct sw_cipher_key key;

    SW_ASSERT(last < UINT16_MAX);
    sw_random(&key, sizeof(key));
    add(k, (uint16_t)(last + 1), &key);
    k->wrapped_by = k->file.added.n;
    explicit_bzero(&key, sizeof(key));
}

void sw_keyring_wrap(const struct sw_keyring *k, const struct sw_data_key *key, struct sw_buf *out)
{
    struct sw_cipher *c = wrapper(k, k->file.added.n);
    char context[SW_KEY_ID_SIZE];

    sw_cipher_seal(c, encode_id(key->id, context), bytes_of(&key->key), out);
    sw_cipher_free(c);
}

void sw_keyring_forget(struct sw_keyring *k)
{
    for (size_t i = 0; i < k->data.n; i++) {
        sw_cipher_free(k->data.at[i].cipher);
        explicit_bzero(&k->data.at[i], sizeof(k->data.at[i]));
    }
    free(k->data.at);
    memset(&k->data, 0, sizeof(k->data));
}

/* ---- values ------------------------------------------------------------------------------- */

const struct sw_data_key *sw_keyring_find(const struct sw_keyring *k, struct sw_str stored)
{
    char id[SW_KEY_ID_SIZE];

    for (size_t i = k->data.n; i-- > 0;) {
        if (sw_str_starts(stored, encode_id(k->data.at[i].id, id)))
            return &k->data.at[i];
    }
    return NULL;
}

void sw_keyring_seal(const struct sw_keyring *k, struct sw_str context, struct sw_str text,
                     struct sw_buf *out)
{
    const struct sw_data_key *newest = &k->data.at[k->data.n - 1];
    char id[SW_KEY_ID_SIZE];

    sw_buf_str(out, encode_id(newest->id, id));
    sw_cipher_seal(newest->cipher, context, text, out);
}

bool sw_keyring_unseal(const struct sw_keyring *k, struct sw_str context, struct sw_str stored,
                       struct sw_buf *out)
{
    const struct sw_data_key *key = sw_keyring_find(k, stored);

    return key != NULL && sw_cipher_unseal(key->cipher, context,
                                           sw_str_sub(stored, SW_KEY_ID_SIZE, stored.n), out);
}

/* file_keys.c - the data keys for files beside the database. Their file is a series of entries,
 * each an id of two bytes (big-endian) and a wrapped key. */
#include "keyring.h"
#include <shouwang/base/file.h>
#include <shouwang/store/file_keys.h>
#include <stdlib.h>

enum { ENTRY_SIZE = SW_KEY_ID_SIZE + SW_KEY_SIZE + SW_SEAL_OVERHEAD };

struct sw_file_keys {
    char *path;
    const char *key_file;
    char fingerprint[SW_FINGERPRINT_SIZE];
    struct sw_keyring ring;
};

static void free_ring(struct sw_keyring *ring)
{
    sw_keyring_forget(ring);
    sw_key_file_free(&ring->file);
}

/* Fills the empty `ring` from the key file and from the file of data keys, which may be missing. */
static enum sw_code read_ring(const struct sw_file_keys *k, struct sw_keyring *ring,
                              struct sw_err *err)
{
    struct sw_buf bytes = {0};
    enum sw_code rc = sw_key_read(k->key_file, k->fingerprint, k->path, &ring->file, err);

    if (rc == SW_OK)
        rc = sw_file_read(k->path, (size_t)UINT16_MAX * ENTRY_SIZE, &bytes, err);
    for (size_t at = 0; rc == SW_OK && at + ENTRY_SIZE <= bytes.n; at += ENTRY_SIZE) {
        const unsigned char *id = (const unsigned char *)bytes.p + at;

        sw_keyring_unwrap(
            ring, (uint16_t)(id[0] << 8 | id[1]),
            sw_str_sub(sw_buf_view(&bytes), at + SW_KEY_ID_SIZE, ENTRY_SIZE - SW_KEY_ID_SIZE));
    }
    sw_buf_free(&bytes);
    return rc == SW_ENOTFOUND ? SW_OK : rc;
}

static enum sw_code write_ring(const struct sw_file_keys *k, const struct sw_keyring *ring,
                               struct sw_err *err)
{
    struct sw_buf bytes = {0};
    enum sw_code rc;

    for (size_t i = 0; i < ring->data.n; i++) {
        sw_buf_char(&bytes, (char)(ring->data.at[i].id >> 8));
        sw_buf_char(&bytes, (char)(ring->data.at[i].id & 0xff));
        sw_keyring_wrap(ring, &ring->data.at[i], &bytes);
    }
    rc = sw_file_replace(k->path, sw_buf_view(&bytes), err);
    sw_buf_free(&bytes);
    return rc;
}

/* Reads the keys again. Adds and stores a data key if the key file was rotated after the last data
 * key was wrapped, or if there is no data key and `needs_one` is set. */
static enum sw_code reload(struct sw_file_keys *k, bool needs_one, struct sw_err *err)
{
    struct sw_keyring ring = {.wrapped_by = 0};
    enum sw_code rc = read_ring(k, &ring, err);

    if (rc == SW_OK && (ring.data.n == 0 ? needs_one : ring.wrapped_by < ring.file.added.n)) {
        sw_keyring_generate(&ring);
        rc = write_ring(k, &ring, err);
    }
    free_ring(rc == SW_OK ? &k->ring : &ring);
    if (rc == SW_OK)
        k->ring = ring;
    return rc;
}

struct sw_file_keys *sw_file_keys_load(const char *path, const char *key_file,
                                       struct sw_hash_key county)
{
    struct sw_file_keys *k = sw_calloc(1, sizeof(*k));
    struct sw_err ignored;

    k->path = sw_str_dup(sw_str(path));
    k->key_file = key_file;
    sw_key_fingerprint(&county, k->fingerprint);
    read_ring(k, &k->ring, &ignored);
    return k;
}

void sw_file_keys_free(struct sw_file_keys *k)
{
    free_ring(&k->ring);
    free(k->path);
    free(k);
}

enum sw_code sw_file_keys_renew(struct sw_file_keys *k, struct sw_err *err)
{
    return reload(k, false, err);
}

enum sw_code sw_file_keys_seal(struct sw_file_keys *k, struct sw_str context, struct sw_str text,
                               struct sw_buf *out, struct sw_err *err)
{
    enum sw_code rc = k->ring.data.n == 0 ? reload(k, true, err) : SW_OK;

    if (rc == SW_OK)
        sw_keyring_seal(&k->ring, context, text, out);
    return rc;
}

bool sw_file_keys_unseal(const struct sw_file_keys *k, struct sw_str context, struct sw_str sealed,
                         struct sw_buf *out)
{
    return sw_keyring_unseal(&k->ring, context, sealed, out);
}

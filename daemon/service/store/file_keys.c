/* file_keys.c - the data keys for files beside the database. Their file is a series of entries,
 * each an id of two bytes (big-endian) and a wrapped key. */
#include "service/store/file_keys.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "keyring.h"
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

static uint16_t id_of(const char *entry)
{
    return (uint16_t)((unsigned char)entry[0] << 8 | (unsigned char)entry[1]);
}

/* Fills the empty `ring` from the key file and from the file of data keys, which may be missing.
 * Appends the entries that the key file does not open to `locked`. */
static enum sw_code read_ring(const struct sw_file_keys *k, struct sw_keyring *ring,
                              struct sw_buf *locked, struct sw_err *err)
{
    struct sw_buf bytes = {0};
    enum sw_code rc = sw_key_read(k->key_file, k->fingerprint, k->path, &ring->file, err);

    if (rc == SW_OK)
        rc = sw_file_read(k->path, (size_t)UINT16_MAX * ENTRY_SIZE, &bytes, err);
    for (size_t at = 0; rc == SW_OK && at + ENTRY_SIZE <= bytes.n; at += ENTRY_SIZE) {
        struct sw_str entry = sw_str_sub(sw_buf_view(&bytes), at, ENTRY_SIZE);

        if (!sw_keyring_unwrap(ring, id_of(entry.p), sw_str_sub(entry, SW_KEY_ID_SIZE, entry.n)))
            sw_buf_str(locked, entry);
    }
    sw_buf_free(&bytes);
    return rc == SW_ENOTFOUND ? SW_OK : rc;
}

/* Checks whether `id` is unavailable for the key that was just added to `ring`, because an earlier
 * key has it. `locked` holds the stored entries that the current key file cannot decrypt. */
static bool is_taken(const struct sw_keyring *ring, struct sw_str locked, uint16_t id)
{
    bool found = false;

    for (size_t at = 0; at < locked.n; at += ENTRY_SIZE)
        found |= id_of(locked.p + at) == id;
    for (size_t i = 0; i + 1 < ring->data.n; i++)
        found |= ring->data.at[i].id == id;
    return found;
}

/* Adds a data key to `ring` and stores all keys. The `locked` entries are stored unchanged and keep
 * their ids, because the right key file may be put back later. */
static enum sw_code add_key(const struct sw_file_keys *k, struct sw_keyring *ring,
                            struct sw_str locked, struct sw_err *err)
{
    struct sw_buf bytes = {0};
    enum sw_code rc;

    sw_keyring_generate(ring);
    while (is_taken(ring, locked, ring->data.at[ring->data.n - 1].id))
        ring->data.at[ring->data.n - 1].id++;
    sw_buf_str(&bytes, locked);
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
    struct sw_buf locked = {0};
    enum sw_code rc = read_ring(k, &ring, &locked, err);

    if (rc == SW_OK && (ring.data.n == 0 ? needs_one : ring.wrapped_by < ring.file.added.n))
        rc = add_key(k, &ring, sw_buf_view(&locked), err);
    sw_buf_free(&locked);
    free_ring(rc == SW_OK ? &k->ring : &ring);
    if (rc == SW_OK)
        k->ring = ring;
    return rc;
}

enum sw_code sw_file_keys_load(struct sw_file_keys **out, const char *path, const char *key_file,
                               struct sw_hash_key county, struct sw_err *err)
{
    struct sw_file_keys *k = *out = sw_calloc(1, sizeof(*k));
    struct sw_buf locked = {0};
    enum sw_code rc;

    k->path = sw_str_dup(sw_str(path));
    k->key_file = key_file;
    sw_key_fingerprint(&county, k->fingerprint);
    rc = read_ring(k, &k->ring, &locked, err);
    if (rc == SW_OK && locked.n > 0)
        rc = sw_fail(err, SW_EBAD, _("%s is damaged, or was written with a newer key file than %s"),
                     path, key_file);
    sw_buf_free(&locked);
    return rc;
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

/* key.h - the key file, which is kept apart from the database and its backups. Private to store/.
 *
 * Its first line is the county key in 32 hex digits, from which pseudonyms are made. Each rotation
 * adds a line with a key-encryption key in 64 hex digits. The database stores a fingerprint of the
 * county key, by which a wrong file is detected. */
#ifndef STORE_KEY_H
#define STORE_KEY_H

#include "base/crypto/seal.h"
#include <shouwang/base/err.h>
#include <shouwang/base/hash.h>
#include <shouwang/base/mem.h>

/* The contents of a key file. Release it with sw_key_file_free(). */
struct sw_key_file {
    struct sw_hash_key county;
    SW_ROWS(struct sw_cipher_key) added; /* the keys that rotations have added, oldest first */
};

enum { SW_FINGERPRINT_SIZE = 32 };
#define SW_FINGERPRINT_NAME "key_fingerprint"
/* Writes a fingerprint of the county key, which identifies the key without revealing it, as
 * SW_FINGERPRINT_SIZE hex digits without a NUL. */
void sw_key_fingerprint(const struct sw_hash_key *key, char fingerprint[SW_FINGERPRINT_SIZE]);
/* Returns key-encryption key number `i`, from 0 to keys->added.n, which is the newest. Number 0 is
 * derived from the county key. */
struct sw_cipher_key sw_key_file_at(const struct sw_key_file *keys, size_t i);
/* Erases the keys and leaves *keys empty. */
void sw_key_file_free(struct sw_key_file *keys);
/* Reads `file` into the empty *keys and checks it against the fingerprint. `database` is used only
 * in error messages. Returns SW_EBAD, and leaves *keys empty, if `file` is NULL, missing or
 * malformed, or holds another county key. */
enum sw_code sw_key_read(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                         const char *database, struct sw_key_file *keys, struct sw_err *err);
/* Creates `file` with mode 0600, or adds to it those of `keys` that it lacks, atomically and
 * durably. Returns SW_EBAD, and leaves the file unchanged, if it holds another county key. */
enum sw_code sw_key_store(const char *file, const struct sw_key_file *keys, struct sw_err *err);

#endif

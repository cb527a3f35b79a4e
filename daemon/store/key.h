/* key.h - the file that holds the key for pseudonyms. The database stores a fingerprint of the key,
 * by which a wrong key file is detected. Private to store/. */
#ifndef STORE_KEY_H
#define STORE_KEY_H

#include <shouwang/base/err.h>
#include <shouwang/base/hash.h>

enum { SW_FINGERPRINT_SIZE = 32 };
#define SW_FINGERPRINT_NAME "key_print"
/* Writes a fingerprint of the pseudonym key, which identifies the key without revealing it, as
 * SW_FINGERPRINT_SIZE hex digits without a NUL. */
void sw_key_fingerprint(const struct sw_hash_key *key, char fingerprint[SW_FINGERPRINT_SIZE]);
/* Reads *key from `file` and checks it against the fingerprint. `database` is used only in error
 * messages. Returns SW_EBAD if `file` is NULL, missing or malformed, or holds another key. */
enum sw_code sw_key_read(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                         const char *database, struct sw_hash_key *key, struct sw_err *err);
/* Stores the key durably in `file` with mode 0600, unless it is already there. Returns SW_EBAD, and
 * leaves the file unchanged, if it holds another key. */
enum sw_code sw_key_store(const char *file, const char fingerprint[SW_FINGERPRINT_SIZE],
                          const struct sw_hash_key *key, struct sw_err *err);

#endif

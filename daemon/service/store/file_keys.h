/* file_keys.h - encryption for files that lie beside the database, such as stored uploads.
 *
 * As in the database, random data keys encrypt the texts, and the newest key of the county's key
 * file wraps the data keys. These are stored in a small file of their own, so they outlast a
 * restore. Layer: store. Only one thread at a time may use them. They stay usable after a fork().
 */
#ifndef STORE_FILE_KEYS_H
#define STORE_FILE_KEYS_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>
#include <shouwang/base/hash.h>

struct sw_file_keys;

/* Loads the data keys in the file `path`, which may be missing. `county` is the key that `key_file`
 * must start with. Returns the error if either file cannot be read, and SW_EBAD if `key_file` does
 * not open every data key; such keys stay in the file. In every case *out is usable with the keys
 * that were loaded. `key_file` must outlive it, and the caller frees it with sw_file_keys_free().
 */
enum sw_code sw_file_keys_load(struct sw_file_keys **out, const char *path, const char *key_file,
                               struct sw_hash_key county, struct sw_err *err) SW_MUST_USE;
/* Erases the keys from memory and frees them. */
void sw_file_keys_free(struct sw_file_keys *k);
/* Updates the data keys if the key file was rotated: wraps the data keys with its newest key, and
 * adds a data key for later texts. An older key file can then no longer unwrap the data keys. If
 * the key file cannot be read or `path` cannot be written, returns that error and keeps the keys as
 * they were. */
enum sw_code sw_file_keys_renew(struct sw_file_keys *k, struct sw_err *err) SW_MUST_USE;
/* Encrypts `text` and appends the result to `out`; `context` is as in base/crypto/seal.h. Creates
 * the first data key if there is none, which can fail like sw_file_keys_renew(). */
enum sw_code sw_file_keys_seal(struct sw_file_keys *k, struct sw_str context, struct sw_str text,
                               struct sw_buf *out, struct sw_err *err) SW_MUST_USE;
/* Decrypts `sealed` and appends the text to `out`. Returns false and appends nothing if it was
 * changed, or was sealed with an unknown key or another context. */
bool sw_file_keys_unseal(const struct sw_file_keys *k, struct sw_str context, struct sw_str sealed,
                         struct sw_buf *out) SW_MUST_USE;

#endif

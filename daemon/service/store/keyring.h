/* keyring.h - envelope encryption of database columns, for any backend. Private to store/.
 *
 *     key file: key-encryption keys ──wrap──► database: data keys ──seal──► values of columns
 *
 * A stored value is the id of its data key (two bytes, big-endian) and a sealed text
 * (base/crypto/seal.h), whose context names the column. */
#ifndef STORE_KEYRING_H
#define STORE_KEYRING_H

#include "key.h"

enum { SW_KEY_ID_SIZE = 2, SW_STORED_OVERHEAD = SW_KEY_ID_SIZE + SW_SEAL_OVERHEAD };

/* A column whose values are encrypted. */
struct sw_sealed_column {
    const char *table, *name;
    const char *key; /* the first column of the table's primary key */
    /* a column whose value is also part of the context, so that a value cannot be copied to another
     * row; or NULL */
    const char *row;
    bool has_own_erasure; /* an erasure cannot simply edit the value */
    bool has_household;   /* the table has the column `household`, with a household's id */
};
/* Describes the encrypted column with this index, from 0, in *out. Returns false past the last. */
bool sw_sealed_column(size_t index, struct sw_sealed_column *out);

struct sw_data_key {
    uint16_t id; /* from 1; new values are sealed with the highest */
    struct sw_cipher_key key;
    struct sw_cipher *cipher;
};

/* The keys of one connection. A zeroed struct is empty. Only one thread at a time may use it. */
struct sw_keyring {
    struct sw_key_file file;
    SW_ROWS(struct sw_data_key) data; /* in order of id */
    size_t wrapped_by; /* number of the key-encryption key that wrapped the data key added last */
};

/* Adds the stored data key `id`. Returns false if no key of the key file unwraps it. */
bool sw_keyring_unwrap(struct sw_keyring *k, uint16_t id, struct sw_str wrapped);
/* Adds a new random data key, which seals all values from now on. */
void sw_keyring_generate(struct sw_keyring *k);
/* Appends the stored form of `key`, wrapped by the newest key of the key file, to `out`. */
void sw_keyring_wrap(const struct sw_keyring *k, const struct sw_data_key *key, struct sw_buf *out);
/* Erases the data keys, and keeps those of the key file. */
void sw_keyring_forget(struct sw_keyring *k);
/* Returns the data key that the value `stored` names, or NULL if the keyring lacks it. */
const struct sw_data_key *sw_keyring_find(const struct sw_keyring *k, struct sw_str stored);
/* Appends the stored form of `text` to `out`. The keyring must have a data key. */
void sw_keyring_seal(const struct sw_keyring *k, struct sw_str context, struct sw_str text,
                     struct sw_buf *out);
/* Appends the text of the value `stored` to `out`. Returns false if its key is unknown, or if it
 * was changed or belongs to another context. */
bool sw_keyring_unseal(const struct sw_keyring *k, struct sw_str context, struct sw_str stored,
                       struct sw_buf *out);

#endif

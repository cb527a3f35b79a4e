/* seal.h - authenticated encryption (AES-256-GCM, NIST SP 800-38D) and key derivation (HKDF-SHA256,
 * RFC 5869).
 * Layer: base. To seal a text is to encrypt it and add a tag that reveals any change. A sealed text
 * is a nonce of 12 bytes, the ciphertext, and a tag of 16 bytes. It hides all but the length. */
#ifndef BASE_SEAL_H
#define BASE_SEAL_H

#include <shouwang/base/buf.h>

enum { SW_KEY_SIZE = 32, SW_SEAL_OVERHEAD = 28 /* bytes that sealing adds to a text */ };

struct sw_cipher_key {
    unsigned char bytes[SW_KEY_SIZE];
};

/* Derives the key for one `purpose`, such as "inbox files", from a `secret` with at least 128
 * random bits. Keys for different purposes reveal nothing about each other or about the secret. */
struct sw_cipher_key sw_key_derive(struct sw_str secret, const char *purpose);

/* A key that is prepared for many calls. Only one thread at a time may use it. It stays safe to use
 * on both sides of a fork(). */
struct sw_cipher;

/* Prepares a copy of `key`. The caller frees the result with sw_cipher_free(). */
struct sw_cipher *sw_cipher_new(const struct sw_cipher_key *key);
/* Erases the key and frees the cipher, which may be NULL. */
void sw_cipher_free(struct sw_cipher *c);
/* Seals `text` and appends the result to `out`, which must not contain `text`. `context` (the
 * associated data; may be empty) says where the text belongs. It is not stored, and the same bytes
 * are needed to unseal the text. */
void sw_cipher_seal(struct sw_cipher *c, struct sw_str context, struct sw_str text,
                    struct sw_buf *out);
/* Decrypts `sealed` and appends the text to `out`, which must not contain `sealed`. Returns false
 * and appends nothing if it was changed, or was sealed with another key or context. */
bool sw_cipher_unseal(struct sw_cipher *c, struct sw_str context, struct sw_str sealed,
                      struct sw_buf *out) SW_MUST_USE;

#endif

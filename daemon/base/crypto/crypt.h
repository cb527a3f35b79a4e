/* crypt.h - digests, HMAC, AES, hex and base64 encoding, and random bytes.
 * Layer: base. crypt.c is the only file that uses OpenSSL's libcrypto. */
#ifndef BASE_CRYPT_H
#define BASE_CRYPT_H

#include <shouwang/base/buf.h>

#define SW_DIGEST_MAX 64

/* Hashes `data` with the algorithm `name`: "md5", "sha1", "sha256" or "sm3". Returns the number of
 * bytes written to `out`, or 0 if the algorithm is unavailable. */
size_t sw_digest(const char *name, struct sw_str data, unsigned char out[SW_DIGEST_MAX]);
/* Computes the HMAC (RFC 2104) of `data`. `name` and the return value are as for sw_digest(). */
size_t sw_hmac(const char *name, struct sw_str key, struct sw_str data,
               unsigned char out[SW_DIGEST_MAX]);
/* Decrypts AES-256-CBC with a 32-byte key and a 16-byte IV. Writes data.n bytes to `out`; padding
 * is not removed. Returns false if data.n is not a multiple of the block size. */
bool sw_aes256_cbc_decrypt(const void *key, const void *iv, struct sw_str data, unsigned char *out);
/* Compares two secrets in constant time. Returns false if they differ or if either is empty. */
bool sw_is_same_secret(struct sw_str a, struct sw_str b);
/* Appends `bytes` to `out` as lower-case hexadecimal digits, two for each byte. */
void sw_hex_put(struct sw_buf *out, struct sw_str bytes);
/* Writes the SHA-256 of `data` to `out` as 64 hex digits and a NUL. Returns a view of `out`. */
struct sw_str sw_sha256_hex(struct sw_str data, char out[65]);
/* Decodes exactly 2n lower-case hex digits into `n` bytes. Returns false for any other input, in
 * which case `out` may have been partly overwritten. */
bool sw_hex_read(struct sw_str hex, unsigned char *out, size_t n);
/* Appends `bytes` in base64 (RFC 4648), with padding and without line breaks. */
void sw_base64_put(struct sw_buf *out, struct sw_str bytes);
/* Decodes base64 and appends the bytes to `out`. Requires the standard alphabet without white
 * space; padding is optional. Returns false and appends nothing if the text is invalid. */
bool sw_base64_decode(struct sw_buf *out, struct sw_str text);
/* Fills `out` with `n` random bytes from the kernel. Aborts the process if getrandom() fails. */
void sw_random(void *out, size_t n);
/* Returns `n` random bytes as hexadecimal digits in `arena`. */
struct sw_str sw_random_hex(struct sw_arena *arena, size_t n);

#endif

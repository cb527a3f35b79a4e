/* seal.c - AES-256-GCM and HKDF-SHA256 through OpenSSL's libcrypto.
 *
 * GCM is broken if a nonce is used twice with one key. Asking the kernel for each nonce would take
 * longer than encrypting an event, so a cipher draws one random nonce and counts up from it. It
 * draws again after a fork(), so that parent and child do not count through the same values. */
#define OPENSSL_API_COMPAT 0x10101000L /* use only the API that OpenSSL 1.1.1 also has */
#include "base/crypto/seal.h"
#include "base/crypto/crypt.h"
#include <limits.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/kdf.h>
#include <pthread.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { NONCE = 12, TAG = SW_SEAL_OVERHEAD - NONCE };

struct sw_cipher {
    EVP_CIPHER_CTX *ctx;
    unsigned char nonce[NONCE]; /* the nonce that was used last */
    unsigned generation;        /* the value of `generation` when `nonce` was drawn; 0 if never */
};

static unsigned generation = 1; /* rises in the child of every fork() */

static const unsigned char *bytes_of(struct sw_str s)
{
    return (const unsigned char *)s.p;
}

struct sw_cipher_key sw_key_derive(struct sw_str secret, const char *purpose)
{
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, NULL);
    struct sw_cipher_key key;
    size_t n = sizeof(key.bytes);

    SW_ASSERT(ctx != NULL && EVP_PKEY_derive_init(ctx) == 1 &&
              EVP_PKEY_CTX_set_hkdf_md(ctx, EVP_sha256()) == 1 &&
              EVP_PKEY_CTX_set1_hkdf_key(ctx, bytes_of(secret), (int)secret.n) == 1 &&
              EVP_PKEY_CTX_add1_hkdf_info(ctx, bytes_of(sw_str(purpose)), (int)strlen(purpose)) ==
                  1 &&
              EVP_PKEY_derive(ctx, key.bytes, &n) == 1);
    EVP_PKEY_CTX_free(ctx);
    return key;
}

static void count_fork(void)
{
    generation++;
}

static void watch_forks(void)
{
    SW_ASSERT(pthread_atfork(NULL, NULL, count_fork) == 0);
}

struct sw_cipher *sw_cipher_new(const struct sw_cipher_key *key)
{
    static CRYPTO_ONCE once = CRYPTO_ONCE_STATIC_INIT;
    struct sw_cipher *c = sw_calloc(1, sizeof(*c));

    CRYPTO_THREAD_run_once(&once, watch_forks);
    c->ctx = EVP_CIPHER_CTX_new();
    SW_ASSERT(c->ctx != NULL &&
              EVP_EncryptInit_ex(c->ctx, EVP_aes_256_gcm(), NULL, key->bytes, NULL) == 1);
    return c;
}

void sw_cipher_free(struct sw_cipher *c)
{
    if (c != NULL)
        EVP_CIPHER_CTX_free(c->ctx);
    free(c);
}

static void next_nonce(struct sw_cipher *c)
{
    if (c->generation != generation)
        sw_random(c->nonce, NONCE);
    c->generation = generation;
    for (size_t i = 0; i < NONCE && ++c->nonce[i] == 0; i++)
        continue;
}

/* Starts a message with `nonce` and `context`, and encrypts or decrypts `in` into `out`. */
static void run(struct sw_cipher *c, bool encrypts, const unsigned char *nonce,
                struct sw_str context, struct sw_str in, unsigned char *out)
{
    int n;

    SW_ASSERT(context.n <= INT_MAX && in.n <= INT_MAX);
    SW_ASSERT(EVP_CipherInit_ex(c->ctx, NULL, NULL, NULL, nonce, encrypts) == 1);
    if (context.n > 0)
        SW_ASSERT(EVP_CipherUpdate(c->ctx, NULL, &n, bytes_of(context), (int)context.n) == 1);
    if (in.n > 0)
        SW_ASSERT(EVP_CipherUpdate(c->ctx, out, &n, bytes_of(in), (int)in.n) == 1);
}

void sw_cipher_seal(struct sw_cipher *c, struct sw_str context, struct sw_str text,
                    struct sw_buf *out)
{
    unsigned char *to;
    int n;

    next_nonce(c);
    sw_buf_reserve(out, text.n + SW_SEAL_OVERHEAD);
    sw_buf_put(out, c->nonce, NONCE);
    to = (unsigned char *)out->p + out->n;
    run(c, true, c->nonce, context, text, to);
    SW_ASSERT(EVP_CipherFinal_ex(c->ctx, to + text.n, &n) == 1 &&
              EVP_CIPHER_CTX_ctrl(c->ctx, EVP_CTRL_AEAD_GET_TAG, TAG, to + text.n) == 1);
    out->n += text.n + TAG;
    out->p[out->n] = '\0';
}

bool sw_cipher_unseal(struct sw_cipher *c, struct sw_str context, struct sw_str sealed,
                      struct sw_buf *out)
{
    unsigned char tag[TAG];
    unsigned char *to;
    struct sw_str body;
    bool is_intact;
    int n;

    if (sealed.n < SW_SEAL_OVERHEAD)
        return false;
    body = (struct sw_str){sealed.p + NONCE, sealed.n - SW_SEAL_OVERHEAD};
    memcpy(tag, body.p + body.n, TAG);
    sw_buf_reserve(out, body.n);
    to = (unsigned char *)out->p + out->n;
    run(c, false, bytes_of(sealed), context, body, to);
    is_intact = EVP_CIPHER_CTX_ctrl(c->ctx, EVP_CTRL_AEAD_SET_TAG, TAG, tag) == 1 &&
                EVP_CipherFinal_ex(c->ctx, to + body.n, &n) == 1;
    if (is_intact)
        out->n += body.n;
    else
        explicit_bzero(to, body.n);
    out->p[out->n] = '\0';
    return is_intact;
}

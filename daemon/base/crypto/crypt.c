/* crypt.c - digests, HMAC, AES and base64 through OpenSSL's libcrypto, and random bytes from the
 * kernel. */
#define OPENSSL_API_COMPAT 0x10101000L /* use only the API that OpenSSL 1.1.1 also has */
#include "base/crypto/crypt.h"
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <shouwang/base/arena.h>
#include <shouwang/base/mem.h>
#include <sys/random.h>

static const char *const names[] = {"md5", "sha1", "sha256", "sm3"};
static const EVP_MD *found[SW_COUNTOF(names)];

/* Looks up all digest algorithms once. OpenSSL 3 would otherwise search at every use, which takes
 * longer than hashing a short text. */
static void find_algorithms(void)
{
    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
#if OPENSSL_VERSION_NUMBER >= 0x30000000L
        found[i] = EVP_MD_fetch(NULL, names[i], NULL);
#else
        found[i] = EVP_get_digestbyname(names[i]);
#endif
    }
}

static const EVP_MD *algorithm(const char *name)
{
    static CRYPTO_ONCE once = CRYPTO_ONCE_STATIC_INIT;

    CRYPTO_THREAD_run_once(&once, find_algorithms);
    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        if (strcmp(name, names[i]) == 0)
            return found[i];
    }
    return NULL;
}

size_t sw_digest(const char *name, struct sw_str data, unsigned char out[SW_DIGEST_MAX])
{
    const EVP_MD *md = algorithm(name);
    unsigned int n = 0;

    if (md == NULL || EVP_Digest(data.p, data.n, out, &n, md, NULL) != 1)
        return 0;
    return n;
}

size_t sw_hmac(const char *name, struct sw_str key, struct sw_str data,
               unsigned char out[SW_DIGEST_MAX])
{
    const EVP_MD *md = algorithm(name);
    HMAC_CTX *ctx = HMAC_CTX_new();
    unsigned int n = 0;
    bool good = md != NULL && ctx != NULL &&
                HMAC_Init_ex(ctx, key.n == 0 ? "" : key.p, (int)key.n, md, NULL) == 1 &&
                HMAC_Update(ctx, (const unsigned char *)data.p, data.n) == 1 &&
                HMAC_Final(ctx, out, &n) == 1;

    HMAC_CTX_free(ctx);
    return good ? n : 0;
}

bool sw_aes256_cbc_decrypt(const void *key, const void *iv, struct sw_str data, unsigned char *out)
{
    EVP_CIPHER_CTX *ctx = EVP_CIPHER_CTX_new();
    int n = 0;
    bool good = ctx != NULL && EVP_DecryptInit_ex(ctx, EVP_aes_256_cbc(), NULL, key, iv) == 1 &&
                EVP_CIPHER_CTX_set_padding(ctx, 0) == 1 &&
                EVP_DecryptUpdate(ctx, out, &n, (const unsigned char *)data.p, (int)data.n) == 1;

    EVP_CIPHER_CTX_free(ctx);
    return good && (size_t)n == data.n;
}

bool sw_is_same_secret(struct sw_str a, struct sw_str b)
{
    return a.n > 0 && a.n == b.n && CRYPTO_memcmp(a.p, b.p, a.n) == 0;
}

void sw_hex_put(struct sw_buf *out, struct sw_str bytes)
{
    static const char digits[] = "0123456789abcdef";

    if (bytes.n == 0)
        return;
    sw_buf_reserve(out, 2 * bytes.n);
    for (size_t i = 0; i < bytes.n; i++) {
        out->p[out->n + 2 * i] = digits[(unsigned char)bytes.p[i] >> 4];
        out->p[out->n + 2 * i + 1] = digits[bytes.p[i] & 0x0f];
    }
    out->n += 2 * bytes.n;
    out->p[out->n] = '\0';
}

struct sw_str sw_sha256_hex(struct sw_str data, char out[65])
{
    unsigned char hash[SW_DIGEST_MAX];
    struct sw_buf hex = {0};

    sw_hex_put(&hex, (struct sw_str){(const char *)hash, sw_digest("sha256", data, hash)});
    SW_ASSERT(hex.p != NULL);
    memcpy(out, hex.p, 65);
    sw_buf_free(&hex);
    return sw_str(out);
}

static int digit_of(char c)
{
    return c >= '0' && c <= '9' ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

bool sw_hex_read(struct sw_str hex, unsigned char *out, size_t n)
{
    if (hex.n != 2 * n)
        return false;
    for (size_t i = 0; i < n; i++) {
        int high = digit_of(hex.p[2 * i]);
        int low = digit_of(hex.p[2 * i + 1]);

        if (high < 0 || low < 0)
            return false;
        out[i] = (unsigned char)(high << 4 | low);
    }
    return true;
}

void sw_base64_put(struct sw_buf *out, struct sw_str bytes)
{
    sw_buf_reserve(out, (bytes.n + 2) / 3 * 4 + 1);
    out->n += (size_t)EVP_EncodeBlock((unsigned char *)out->p + out->n,
                                      (const unsigned char *)bytes.p, (int)bytes.n);
}

bool sw_base64_decode(struct sw_buf *out, struct sw_str text)
{
    size_t padding;
    struct sw_buf padded = {0};
    int n = -1;

    for (size_t whole = text.n; whole % 4 == 0 && whole - text.n < 2 && text.n > 0;) {
        if (text.p[text.n - 1] != '=')
            break;
        text.n--;
    }
    padding = (4 - text.n % 4) % 4;
    for (size_t i = 0; i < text.n; i++) {
        char c = text.p[i];

        if (!((c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
              c == '+' || c == '/'))
            return false;
    }
    if (padding > 2)
        return false;
    sw_buf_str(&padded, text);
    for (size_t i = 0; i < padding; i++)
        sw_buf_char(&padded, '=');
    sw_buf_reserve(out, padded.n);
    if (padded.n > 0)
        n = EVP_DecodeBlock((unsigned char *)out->p + out->n, (const unsigned char *)padded.p,
                            (int)padded.n);
    sw_buf_free(&padded);
    if (n < 0)
        return text.n == 0;
    out->n += (size_t)n - padding;
    out->p[out->n] = '\0';
    return true;
}

void sw_random(void *out, size_t n)
{
    char *p = out;

    while (n > 0) {
        ssize_t got = getrandom(p, n, 0);

        SW_ASSERT(got > 0);
        p += got;
        n -= (size_t)got;
    }
}

struct sw_str sw_random_hex(struct sw_arena *arena, size_t n)
{
    char *bytes = sw_arena_alloc(arena, n);
    struct sw_buf hex = {0};

    sw_random(bytes, n);
    sw_hex_put(&hex, (struct sw_str){bytes, n});
    return sw_buf_move(&hex, arena);
}

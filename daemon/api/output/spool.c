/* spool.c - keeps a long sequence of bytes in an encrypted temporary file, block by block. */
#include "api/output/spool.h"
#include "base/crypto/crypt.h"
#include "base/crypto/seal.h"
#include "base/os/file.h"
#include <fcntl.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

enum { BLOCK = 256 << 10, SEALED_BLOCK = BLOCK + SW_SEAL_OVERHEAD };

struct sw_spool {
    struct sw_cipher *cipher; /* NULL until the first block is full */
    int fd;
    bool is_file_full;
    size_t blocks;      /* in the file */
    struct sw_buf tail; /* the bytes after them */
    struct sw_buf sealed;
    struct sw_buf block; /* the block that was read last; empty if there is none */
    size_t block_index;
};

struct sw_spool *sw_spool_new(void)
{
    struct sw_spool *s = sw_calloc(1, sizeof(*s));

    s->fd = -1;
    return s;
}

void sw_spool_free(struct sw_spool *s)
{
    if (s == NULL)
        return;
    if (s->fd >= 0)
        close(s->fd);
    sw_cipher_free(s->cipher);
    sw_buf_free(&s->tail);
    sw_buf_free(&s->sealed);
    sw_buf_free(&s->block);
    free(s);
}

static void create_file(struct sw_spool *s)
{
    const char *folder = secure_getenv("TMPDIR");
    struct sw_buf path = {0};
    struct sw_cipher_key key;

    sw_random(&key, sizeof(key));
    s->cipher = sw_cipher_new(&key);
    explicit_bzero(&key, sizeof(key));
    /* /tmp is in memory on many systems. O_TMPFILE fails on NFS, and in many containers. */
    sw_buf_printf(&path, "%s/shouwang-XXXXXX", folder != NULL ? folder : "/var/tmp");
    s->fd = mkostemp(path.p, O_CLOEXEC);
    if (s->fd >= 0)
        unlink(path.p);
    sw_buf_free(&path);
}

/* Returns the context with which a block is sealed, so that it is valid only in its own place. */
static struct sw_str context_of(const size_t *index)
{
    return (struct sw_str){(const char *)index, sizeof(*index)};
}

/* Moves the first block of the tail to the file, if the file can take it. */
static void write_block(struct sw_spool *s)
{
    if (s->cipher == NULL)
        create_file(s);
    sw_buf_clear(&s->sealed);
    sw_cipher_seal(s->cipher, context_of(&s->blocks), (struct sw_str){s->tail.p, BLOCK},
                   &s->sealed);
    s->is_file_full =
        s->fd < 0 || sw_file_write_all(s->fd, s->sealed.p, s->sealed.n, NULL) != SW_OK;
    if (s->is_file_full)
        return;
    s->blocks++;
    s->tail.n -= BLOCK;
    memmove(s->tail.p, s->tail.p + BLOCK, s->tail.n);
}

void sw_spool_put(struct sw_spool *s, struct sw_str bytes)
{
    for (size_t at = 0; at < bytes.n; at += BLOCK) {
        sw_buf_str(&s->tail, sw_str_sub(bytes, at, BLOCK));
        if (s->tail.n >= BLOCK && !s->is_file_full)
            write_block(s);
    }
}

size_t sw_spool_size(const struct sw_spool *s)
{
    return s->blocks * BLOCK + s->tail.n;
}

struct sw_str sw_spool_read(struct sw_spool *s, size_t at)
{
    const size_t index = at / BLOCK;

    if (index >= s->blocks)
        return sw_str_sub(sw_buf_view(&s->tail), at - s->blocks * BLOCK, s->tail.n);
    if (s->block.n == 0 || s->block_index != index) {
        s->block_index = index;
        sw_buf_clear(&s->block);
        if (pread(s->fd, s->sealed.p, SEALED_BLOCK, (off_t)index * SEALED_BLOCK) != SEALED_BLOCK ||
            !sw_cipher_unseal(s->cipher, context_of(&index), sw_buf_view(&s->sealed), &s->block))
            return SW_STR("");
    }
    return sw_str_sub(sw_buf_view(&s->block), at % BLOCK, BLOCK);
}

bool sw_spool_copy(struct sw_spool *s, FILE *to)
{
    struct sw_str piece;
    size_t at = 0;

    while ((piece = sw_spool_read(s, at)).n > 0 && fwrite(piece.p, 1, piece.n, to) == piece.n)
        at += piece.n;
    return at == sw_spool_size(s);
}

static ssize_t on_write(void *spool, const char *bytes, size_t n)
{
    sw_spool_put(spool, (struct sw_str){bytes, n});
    return (ssize_t)n;
}

FILE *sw_spool_open(struct sw_spool *s)
{
    FILE *stream = fopencookie(s, "w", (cookie_io_functions_t){.write = on_write});

    SW_ASSERT(stream != NULL);
    return stream;
}

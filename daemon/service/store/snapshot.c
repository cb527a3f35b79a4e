/* snapshot.c - the format of the snapshot file, and how it is written and read.
 *
 *     header | block | block | …       each block seals BLOCK bytes; the last is shorter
 *
 * A block's context (base/crypto/seal.h) is the header's random id and the block's offset, so
 * blocks from another snapshot or in another order cannot be unsealed. The header is written last
 * and holds the length. A block fits in the CPU's cache, so decrypting it right after reading it
 * needs no extra memory access. */
#include "service/store/snapshot.h"
#include "base/crypto/checksum.h"
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    VERSION = 2,
    BLOCK = 256 << 10,
    WRITE_BEHIND = 32, /* number of blocks after which writeback to disk is started */
};

/* The file's header, exactly as on disk, without padding. `sum` covers all members before it. */
struct head {
    char magic[8];
    uint32_t version, block;
    int64_t seq;
    uint64_t length;   /* bytes of content, without the header and what sealing adds */
    char database[32]; /* id of the database that this snapshot was taken from */
    char rules[64];    /* digest of the ruleset that was active when the snapshot was taken */
    uint64_t id;       /* random; distinguishes this snapshot from all others */
    uint64_t sum;
};
static_assert(sizeof(struct head) == 144, "the head is written as it is");

static const char magic[8] = {'S', 'W', 's', 'n', 'a', 'p', '\r', '\n'};

static uint64_t head_sum(const struct head *h)
{
    return sw_checksum(VERSION, h, offsetof(struct head, sum));
}

static struct sw_cipher *cipher_of(const struct sw_lease *lease)
{
    struct sw_cipher_key key = sw_key_derive(
        (struct sw_str){(const char *)lease->newest_key.bytes, SW_KEY_SIZE}, "snapshot");
    struct sw_cipher *c = sw_cipher_new(&key);

    explicit_bzero(&key, sizeof(key));
    return c;
}

static char *temporary(const char *path)
{
    struct sw_buf name = {0};

    sw_buf_printf(&name, "%s.tmp", path);
    return name.p;
}

static enum sw_code fail_errno(const char *path, struct sw_err *err)
{
    enum sw_code code = errno == ENOENT                      ? SW_ENOTFOUND
                        : errno == ENOSPC || errno == EDQUOT ? SW_EFULL
                                                             : SW_EIO;

    /* `err` is NULL in a forked child. It must not call strerror(), because another thread may have
     * held the C library's locale lock at the fork. */
    if (err == NULL)
        return code;
    return sw_fail(err, code, _("snapshot %s: %s"), path, _(strerror(errno)));
}

/* ---- writing ------------------------------------------------------------------------------ */

struct sink {
    int fd;
    struct sw_cipher *cipher;
    struct sw_buf block, sealed; /* one block before and after sealing */
    uint64_t id, length;
    off_t at; /* current offset in the file */
    /* file offset up to which the kernel has been asked to start writing the snapshot to disk */
    off_t synced;
    enum sw_code rc;
    /* receives a write error; NULL in a forked child, which must not format messages */
    struct sw_err *err;
};

static bool write_block(struct sink *s)
{
    const uint64_t context[] = {s->id, s->length};

    if (s->block.n == 0)
        return true;
    sw_buf_clear(&s->sealed);
    sw_cipher_seal(s->cipher, (struct sw_str){(const char *)context, sizeof(context)},
                   sw_buf_view(&s->block), &s->sealed);
    s->rc = sw_file_write_all(s->fd, s->sealed.p, s->sealed.n, s->err);
    if (s->rc != SW_OK)
        return false;
    s->length += s->block.n;
    s->at += (off_t)s->sealed.n;
    sw_buf_clear(&s->block);
    /* Start writeback early, so that the final fsync does not delay the log's own fsync for
     * seconds. */
    if (s->at - s->synced >= (off_t)WRITE_BEHIND * BLOCK) {
        sync_file_range(s->fd, s->synced, s->at - s->synced, SYNC_FILE_RANGE_WRITE);
        s->synced = s->at;
    }
    return true;
}

static bool put(void *ctx, const void *bytes, size_t n)
{
    struct sink *s = ctx;
    const unsigned char *p = bytes;

    while (n > 0) {
        size_t fits = BLOCK - s->block.n < n ? BLOCK - s->block.n : n;

        sw_buf_put(&s->block, p, fits);
        p += fits;
        n -= fits;
        if (s->block.n == BLOCK && !write_block(s))
            return false;
    }
    return true;
}

static void make_head(struct head *h, const struct sw_engine *e, int64_t seq,
                      const struct sw_lease *lease)
{
    const char *rules = sw_ruleset_digest(sw_engine_rules(e));

    *h = (struct head){.version = VERSION, .block = BLOCK, .seq = seq};
    sw_random(&h->id, sizeof(h->id));
    memcpy(h->magic, magic, sizeof(magic));
    memcpy(h->database, lease->id, sizeof(h->database));
    memcpy(h->rules, rules, strnlen(rules, sizeof(h->rules)));
}

/* Writes the whole snapshot to the open file `s->fd` and syncs it. Does not allocate, because it
 * may run in a forked child. */
static enum sw_code write_to(struct sink *s, struct head *h, const struct sw_engine *e)
{
    s->at = s->synced = (off_t)sizeof(*h);
    s->id = h->id;
    if (lseek(s->fd, (off_t)sizeof(*h), SEEK_SET) < 0)
        return fail_errno("lseek", s->err);
    if (!sw_engine_save(e, h->seq, put, s) || !write_block(s))
        return s->rc != SW_OK ? s->rc : sw_fail(s->err, SW_EBAD, "sw_engine_save");
    h->length = s->length;
    h->sum = head_sum(h);
    if (pwrite(s->fd, h, sizeof(*h), 0) != (ssize_t)sizeof(*h))
        return fail_errno("write", s->err);
    return fsync(s->fd) == 0 ? SW_OK : fail_errno("fsync", s->err);
}

/* Creates the temporary file, with the same permissions as the database, and allocates the
 * cipher and the buffers. */
static enum sw_code open_sink(struct sink *s, const char *tmp, const struct sw_lease *lease,
                              struct sw_err *err)
{
    *s = (struct sink){.fd = open(tmp, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640), .err = err};
    if (s->fd < 0)
        return fail_errno(tmp, err);
    s->cipher = cipher_of(lease);
    sw_buf_reserve(&s->block, BLOCK);
    sw_buf_reserve(&s->sealed, BLOCK + SW_SEAL_OVERHEAD);
    return SW_OK;
}

static void close_sink(struct sink *s)
{
    close(s->fd);
    sw_cipher_free(s->cipher);
    sw_buf_free(&s->block);
    sw_buf_free(&s->sealed);
}

enum sw_code sw_snapshot_write(const char *path, const struct sw_engine *e, int64_t seq,
                               const struct sw_lease *lease, struct sw_err *err)
{
    char *tmp = temporary(path);
    struct head h;
    struct sink s;
    enum sw_code rc = open_sink(&s, tmp, lease, err);

    if (rc == SW_OK) {
        make_head(&h, e, seq, lease);
        rc = write_to(&s, &h, e);
        close_sink(&s);
    }
    free(tmp);
    return rc;
}

struct background_write {
    const struct sw_engine *engine;
    struct head head;
    struct sink sink;
};

static int write_to_stdout(void *ctx)
{
    struct background_write *b = ctx;

    b->sink.err = NULL;
    b->sink.fd = STDOUT_FILENO;
    return (int)write_to(&b->sink, &b->head, b->engine);
}

enum sw_code sw_snapshot_fork(struct sw_subprocess *child, const char *path,
                              const struct sw_engine *e, int64_t seq, const struct sw_lease *lease,
                              struct sw_err *err)
{
    char *tmp = temporary(path);
    struct background_write b = {.engine = e};
    enum sw_code rc = open_sink(&b.sink, tmp, lease, err);

    if (rc == SW_OK) {
        make_head(&b.head, e, seq, lease);
        if (!sw_subprocess_start(child, (struct sw_process){write_to_stdout, &b, .out = b.sink.fd}))
            rc = sw_fail(err, SW_EIO, _("no process for a snapshot: %s"), _(strerror(errno)));
        close_sink(&b.sink);
    }
    free(tmp);
    return rc;
}

enum sw_code sw_snapshot_publish(const char *path, struct sw_err *err)
{
    char *tmp = temporary(path);
    enum sw_code rc =
        rename(tmp, path) == 0 ? sw_file_sync_folder(path, err) : fail_errno(tmp, err);

    free(tmp);
    return rc;
}

/* ---- reading ------------------------------------------------------------------------------ */

struct source {
    int fd;
    const struct head *head;
    struct sw_cipher *cipher;
    struct sw_buf sealed, block; /* one block before and after unsealing */
    size_t at;                   /* bytes of `block` that have been consumed */
    uint64_t done;               /* bytes of content that have been read from the file */
    bool damaged;
};

static bool read_all(int fd, unsigned char *p, size_t n)
{
    while (n > 0) {
        ssize_t got = read(fd, p, n);

        if (got < 0 && errno == EINTR)
            continue;
        if (got <= 0)
            return false;
        p += got;
        n -= (size_t)got;
    }
    return true;
}

/* Reads and unseals the next block. Returns false at the end of the file, and also sets s->damaged
 * if the block cannot be read or was changed. */
static bool read_block(struct source *s)
{
    const uint64_t context[] = {s->head->id, s->done};
    uint64_t left = s->head->length - s->done;
    size_t n = left < BLOCK ? (size_t)left : BLOCK;

    if (n == 0 || s->damaged)
        return false;
    sw_buf_clear(&s->block);
    s->at = 0;
    s->done += n;
    s->sealed.n = n + SW_SEAL_OVERHEAD;
    s->damaged =
        !read_all(s->fd, (unsigned char *)s->sealed.p, s->sealed.n) ||
        !sw_cipher_unseal(s->cipher, (struct sw_str){(const char *)context, sizeof(context)},
                          sw_buf_view(&s->sealed), &s->block);
    return !s->damaged;
}

/* Supplies `n` verified bytes to the engine's loader. Returns false if the file is damaged or too
 * short. */
static bool get(void *ctx, void *bytes, size_t n)
{
    struct source *s = ctx;
    unsigned char *p = bytes;

    while (n > 0 && (s->at < s->block.n || read_block(s))) {
        size_t take = s->block.n - s->at < n ? s->block.n - s->at : n;

        memcpy(p, s->block.p + s->at, take);
        s->at += take;
        p += take;
        n -= take;
    }
    return n == 0;
}

static enum sw_code fail_unusable(const char *path, const char *why, struct sw_err *err)
{
    return sw_fail(err, SW_EBAD, _("snapshot %s cannot be used: %s"), path, why);
}

/* Returns the size in bytes that a file with this header must have. */
static uint64_t file_length(const struct head *h)
{
    return sizeof(*h) + h->length + (h->length + BLOCK - 1) / BLOCK * SW_SEAL_OVERHEAD;
}

static enum sw_code check_head(const char *path, int fd, const struct head *h,
                               const struct sw_lease *lease, struct sw_err *err)
{
    struct stat st;

    if (memcmp(h->magic, magic, sizeof(magic)) != 0 || h->version != VERSION || h->block != BLOCK)
        return fail_unusable(path, _("it is of another version"), err);
    if (h->sum != head_sum(h) || fstat(fd, &st) != 0 || (uint64_t)st.st_size != file_length(h))
        return fail_unusable(path, _("it is damaged"), err);
    if (memcmp(h->database, lease->id, sizeof(h->database)) != 0)
        return fail_unusable(path, _("it belongs to another database"), err);
    if (h->seq <= lease->pos)
        return SW_OK;
    unlink(path);
    (void)!sw_file_sync_folder(path, NULL);
    return fail_unusable(path, _("it is ahead of the database, which is an older one; removed"),
                         err);
}

static enum sw_code open_source(const char *path, const struct sw_lease *lease, int *fd,
                                struct head *h, struct sw_err *err)
{
    enum sw_code rc;

    *fd = open(path, O_RDONLY | O_CLOEXEC);
    if (*fd < 0)
        return fail_errno(path, err);
    if (read_all(*fd, (unsigned char *)h, sizeof(*h)))
        rc = check_head(path, *fd, h, lease, err);
    else
        rc = fail_unusable(path, _("it is damaged"), err);
    if (rc != SW_OK)
        close(*fd);
    return rc;
}

enum sw_code sw_snapshot_peek(const char *path, const struct sw_lease *lease, char digest[65],
                              int64_t *seq, struct sw_err *err)
{
    struct head h = {0};
    int fd;
    enum sw_code rc = open_source(path, lease, &fd, &h, err);

    if (rc != SW_OK)
        return rc;
    close(fd);
    memcpy(digest, h.rules, sizeof(h.rules));
    digest[sizeof(h.rules)] = '\0';
    *seq = h.seq;
    return SW_OK;
}

struct sw_engine *sw_snapshot_load(const char *path, const struct sw_lease *lease,
                                   struct sw_ruleset *rules, int64_t *seq, struct sw_err *err)
{
    struct sw_engine *e = NULL;
    struct source s = {0};
    struct head h = {0};

    if (open_source(path, lease, &s.fd, &h, err) != SW_OK)
        return NULL;
    posix_fadvise(s.fd, 0, 0, POSIX_FADV_SEQUENTIAL);
    s.head = &h;
    s.cipher = cipher_of(lease);
    sw_buf_reserve(&s.sealed, BLOCK + SW_SEAL_OVERHEAD);
    e = sw_engine_load(lease->key, rules, seq, get, &s, err);
    if (e == NULL && s.damaged)
        fail_unusable(path, _("it is damaged"), err);
    sw_cipher_free(s.cipher);
    sw_buf_free(&s.sealed);
    sw_buf_free(&s.block);
    close(s.fd);
    return e;
}

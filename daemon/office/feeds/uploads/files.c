/* files.c - the encrypted files of uploads, named like uploads/17.file.
 *
 * A file is a series of pieces, each with its length in front. A piece is sealed together with its
 * upload, file and offset, so it cannot be moved elsewhere. No piece is large, so reading or
 * writing one does not hold up the loop. */
#include "base/os/clock.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "office/feeds/uploads/uploads_internal.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LENGTH_BYTES = 4, PIECE_MAX = 4 * SW_PACKET_MAX, CONTEXT_SIZE = 64 };

static const char *const suffixes[SW_PARTS] = {"record", "file", "rows", "preview", "repeats"};

const char *sw_sealed_path(const struct sw_uploads *all, int64_t id, enum sw_upload_part part,
                           struct sw_buf *out)
{
    sw_buf_printf(out, "%s/%lld.%s", all->folder, (long long)id, suffixes[part]);
    return out->p;
}

static struct sw_str context_of(const struct sw_sealed_file *f, char out[CONTEXT_SIZE])
{
    snprintf(out, CONTEXT_SIZE, "%lld %s %lld", (long long)f->id, suffixes[f->part],
             (long long)f->at);
    return sw_str(out);
}

enum sw_code sw_sealed_open(struct sw_sealed_file *f, struct sw_uploads *all, int64_t id,
                            enum sw_upload_part part, int flags, struct sw_err *err)
{
    struct sw_buf path = {0};
    enum sw_code rc = SW_OK;

    *f = (struct sw_sealed_file){.all = all, .id = id, .part = part};
    if (flags != O_RDONLY)
        mkdir(all->folder, 0700);
    f->fd = open(sw_sealed_path(all, id, part, &path),
                 flags | O_CLOEXEC | (flags == O_RDONLY ? 0 : O_CREAT), 0600);
    if (f->fd < 0)
        rc = sw_fail(err, errno == ENOSPC ? SW_EFULL : SW_EIO, "%s: %s", sw_file_name(path.p),
                     _(strerror(errno)));
    else if (flags != O_RDONLY)
        f->at = lseek(f->fd, 0, SEEK_END);
    sw_buf_free(&path);
    return rc;
}

static enum sw_code put_piece(const struct sw_sealed_file *f, struct sw_str piece,
                              struct sw_buf *out, struct sw_err *err)
{
    char context[CONTEXT_SIZE];
    enum sw_code rc;

    sw_buf_put(out, (char[LENGTH_BYTES]){0}, LENGTH_BYTES);
    rc = sw_file_keys_seal(f->all->keys, context_of(f, context), piece, out, err);
    for (int i = 0; i < LENGTH_BYTES; i++)
        out->p[i] = (char)((out->n - LENGTH_BYTES) >> (8 * i));
    return rc;
}

enum sw_code sw_sealed_append(struct sw_sealed_file *f, struct sw_str piece, struct sw_err *err)
{
    struct sw_buf sealed = {0};
    enum sw_code rc = put_piece(f, piece, &sealed, err);

    if (rc == SW_OK)
        rc = sw_file_write_all(f->fd, sealed.p, sealed.n, err);
    if (rc == SW_OK)
        f->at += (off_t)sealed.n;
    else if (ftruncate(f->fd, f->at) != 0)
        rc = SW_EIO;
    sw_buf_free(&sealed);
    return rc;
}

enum sw_code sw_sealed_read(struct sw_sealed_file *f, struct sw_buf *out, struct sw_err *err)
{
    unsigned char length[LENGTH_BYTES] = {0};
    ssize_t n = pread(f->fd, length, sizeof(length), f->at);
    char context[CONTEXT_SIZE];
    struct sw_buf sealed = {0};
    size_t size = 0;
    bool good;

    if (n == 0)
        return SW_ENOTFOUND;
    for (int i = 0; i < LENGTH_BYTES; i++)
        size |= (size_t)length[i] << (8 * i);
    good = n == LENGTH_BYTES && size <= PIECE_MAX;
    if (good) {
        sw_buf_reserve(&sealed, size);
        sealed.n = size;
        good = pread(f->fd, sealed.p, sealed.n, f->at + LENGTH_BYTES) == (ssize_t)sealed.n &&
               sw_file_keys_unseal(f->all->keys, context_of(f, context), sw_buf_view(&sealed), out);
    }
    f->at += LENGTH_BYTES + (off_t)size;
    sw_buf_free(&sealed);
    if (good)
        return SW_OK;
    return sw_fail(err, SW_EBAD, _("the stored copy of the file is damaged; send it again"));
}

void sw_sealed_close(struct sw_sealed_file *f)
{
    if (f->all != NULL && f->fd >= 0)
        close(f->fd);
    f->fd = -1;
}

enum sw_code sw_sealed_whole(struct sw_uploads *all, int64_t id, enum sw_upload_part part,
                             struct sw_str piece, struct sw_buf *out, struct sw_err *err)
{
    return put_piece(&(struct sw_sealed_file){.all = all, .id = id, .part = part}, piece, out, err);
}

enum sw_code sw_sealed_read_all(struct sw_uploads *all, int64_t id, enum sw_upload_part part,
                                struct sw_buf *out, struct sw_err *err)
{
    struct sw_sealed_file f;
    enum sw_code rc = sw_sealed_open(&f, all, id, part, O_RDONLY, err);

    while (rc == SW_OK)
        rc = sw_sealed_read(&f, out, err);
    sw_sealed_close(&f);
    return rc == SW_ENOTFOUND ? SW_OK : rc;
}

sw_time sw_sealed_time(struct sw_uploads *all, int64_t id, enum sw_upload_part part)
{
    struct sw_buf path = {0};
    struct stat st;
    sw_time time = stat(sw_sealed_path(all, id, part, &path), &st) == 0 ? st.st_mtime * SW_SECOND
                   : errno == ENOENT                                    ? 0
                                                                        : sw_realtime();

    sw_buf_free(&path);
    return time;
}

void sw_sealed_delete(struct sw_uploads *all, int64_t id, enum sw_upload_part part)
{
    struct sw_buf path = {0};

    unlink(sw_sealed_path(all, id, part, &path));
    sw_buf_free(&path);
}

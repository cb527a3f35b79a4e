/* unzip.c - one file out of a ZIP archive in memory (PKWARE's APPNOTE 4.3): the list at the end
 * tells where each begins. Every number comes from a stranger and is held against what there is. */
#include "unzip.h"
#include <shouwang/base/i18n.h>
#include <strings.h>
#include <zlib.h>

enum {
    END = 22,        /* bytes of the end record, without its comment */
    ENTRY = 46,      /* of an entry of the list, without its name */
    LOCAL = 30,      /* of the header in front of a file, without its name */
    MOST = 256 << 20 /* unpacked */
};

static uint32_t number(struct sw_str s, size_t at, size_t bytes)
{
    uint32_t v = 0;

    for (size_t i = bytes; i > 0 && at + bytes <= s.n; i--)
        v = v << 8 | (unsigned char)s.p[at + i - 1];
    return v;
}

static bool is_at(struct sw_str s, size_t at, const char *mark)
{
    return at <= s.n && s.n - at >= 4 && memcmp(s.p + at, mark, 4) == 0;
}

static enum sw_code damaged(struct sw_err *err)
{
    return sw_fail(err, SW_EBAD, _("the workbook is damaged, or was not copied whole"));
}

/* The record at the end, behind which a comment may stand; s.n: there is none. */
static size_t find_end(struct sw_str s)
{
    for (size_t at = s.n < END ? 0 : s.n - END + 1; at > 0 && s.n - at < END + 0xffff; at--) {
        if (is_at(s, at - 1, "PK\5\6"))
            return at - 1;
    }
    return s.n;
}

static enum sw_code inflate_all(struct sw_str packed, struct sw_buf *out, struct sw_err *err)
{
    z_stream z = {.next_in = (Bytef *)(uintptr_t)packed.p, .avail_in = (uInt)packed.n};
    char piece[16384];
    size_t before = out->n;
    int rc = inflateInit2(&z, -MAX_WBITS);

    if (rc != Z_OK)
        return sw_fail(err, SW_EIO, "zlib: %d", rc);
    while (rc == Z_OK && out->n - before <= MOST) {
        z.next_out = (Bytef *)piece;
        z.avail_out = sizeof(piece);
        rc = inflate(&z, Z_NO_FLUSH);
        sw_buf_put(out, piece, sizeof(piece) - z.avail_out);
    }
    inflateEnd(&z);
    if (out->n - before > MOST)
        return sw_fail(err, SW_EFULL, _("the workbook holds more than %d MiB"), MOST >> 20);
    return rc == Z_STREAM_END ? SW_OK : damaged(err);
}

static enum sw_code take(struct sw_str zip, size_t entry, struct sw_buf *out, struct sw_err *err)
{
    enum { STORED = 0, DEFLATED = 8 };
    uint32_t method = number(zip, entry + 10, 2);
    size_t size = number(zip, entry + 20, 4);
    size_t at = number(zip, entry + 42, 4);
    struct sw_str packed;

    if ((number(zip, entry + 8, 2) & 1) != 0)
        return sw_fail(err, SW_EINVALID,
                       _("the workbook is locked by a password; save it without"));
    if (!is_at(zip, at, "PK\3\4"))
        return damaged(err);
    at += LOCAL + number(zip, at + 26, 2) + number(zip, at + 28, 2);
    if (at > zip.n || size > zip.n - at)
        return damaged(err);
    packed = sw_str_sub(zip, at, size);
    if (method == DEFLATED)
        return inflate_all(packed, out, err);
    if (method != STORED)
        return damaged(err);
    sw_buf_str(out, packed);
    return SW_OK;
}

enum sw_code unzip_file(struct sw_str zip, struct sw_str name, struct sw_buf *out,
                        struct sw_err *err)
{
    size_t end = find_end(zip);
    size_t at = number(zip, end + 16, 4);

    if (end == zip.n || at > end)
        return damaged(err);
    while (is_at(zip, at, "PK\1\2")) {
        size_t n = number(zip, at + 28, 2);

        if (n == name.n && at + ENTRY + n <= zip.n &&
            strncasecmp(zip.p + at + ENTRY, name.p, n) == 0)
            return take(zip, at, out, err);
        at += ENTRY + n + number(zip, at + 30, 2) + number(zip, at + 32, 2);
    }
    return sw_fail(err, SW_ENOTFOUND, _("the workbook lacks %.*s"), SW_STR_ARG(name));
}

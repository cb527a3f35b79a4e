/* charset.c - detects the encoding of a text file and converts it to UTF-8.
 *
 * The user is never asked for the encoding. A byte order mark decides if there is one; otherwise
 * the more likely of UTF-8 and GB18030 is chosen. Validity alone is not enough. A long GB18030 text
 * is never valid UTF-8 by chance, but a short name can be: the four bytes of 谢伟 are also valid
 * UTF-8 for a Cyrillic and a Greek letter. */
#include "base/text/charset.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include <errno.h>
#include <iconv.h>

static const struct {
    struct sw_str mark;
    const char *name;
} marks[] = {
    {{"\xef\xbb\xbf", 3}, "UTF-8"},
    {{"\xff\xfe", 2}, "UTF-16LE"},
    {{"\xfe\xff", 2}, "UTF-16BE"},
};

static enum sw_code fail_encoding(struct sw_str in, size_t at, struct sw_err *err)
{
    size_t line = 1;

    for (size_t i = 0; i < at; i++)
        line += in.p[i] == '\n';
    return sw_fail(err, SW_EINVALID,
                   _("line %zu is neither UTF-8 nor GB18030; save the file as UTF-8"), line);
}

/* Converts `in` with `cd` and appends the result to `out`. Returns the offset of the first byte
 * that cannot be converted, or in.n on success. */
static size_t convert(iconv_t cd, struct sw_str in, struct sw_buf *out)
{
    char *from = (char *)(uintptr_t)in.p; /* iconv() takes a non-const pointer but only reads */
    size_t left = in.n;

    while (left > 0) {
        char piece[4096];
        char *to = piece;
        size_t capacity = sizeof(piece);
        size_t rc = iconv(cd, &from, &left, &to, &capacity);

        sw_buf_put(out, piece, sizeof(piece) - capacity);
        if (rc == (size_t)-1 && errno != E2BIG)
            break;
    }
    return in.n - left;
}

static enum sw_code decode(const char *name, struct sw_str in, struct sw_buf *out,
                           struct sw_err *err)
{
    iconv_t cd = iconv_open("UTF-8", name);
    size_t before = out->n;
    size_t at;

    if (cd == (iconv_t)-1)
        return sw_fail(err, SW_EIO, _("this system cannot read %s; save the file as UTF-8"), name);
    at = convert(cd, in, out);
    iconv_close(cd);
    if (at == in.n)
        return SW_OK;
    out->n = before;
    return fail_encoding(in, at, err);
}

/* Removes a byte order mark from *in and returns the name of its encoding, or NULL if there is no
 * mark. */
static const char *strip_bom(struct sw_str *in)
{
    for (size_t i = 0; i < SW_COUNTOF(marks); i++) {
        if (sw_str_starts(*in, marks[i].mark)) {
            *in = sw_str_sub(*in, marks[i].mark.n, in->n);
            return marks[i].name;
        }
    }
    return NULL;
}

/* ---- choosing between UTF-8 and GB18030 --------------------------------------------------- */

static bool is_letter(struct sw_str in, size_t at)
{
    return at < in.n && ((in.p[at] | 0x20) >= 'a' && (in.p[at] | 0x20) <= 'z');
}

/* Checks whether the two bytes at offset `at` encode one of the 3755 common characters of GB
 * 2312. */
static bool is_common_hanzi(struct sw_str in, size_t at)
{
    unsigned char lead = (unsigned char)in.p[at];
    unsigned char trail = (unsigned char)in.p[at + 1];

    return lead >= 0xb0 && lead <= 0xd7 && trail >= 0xa1;
}

/* Checks whether a character can plausibly occur alone in a text of any language: symbols such as ·
 * and ², and Greek letters. */
static bool is_symbol(int32_t c)
{
    return c < 0xc0 || c == 0xd7 || c == 0xf7 || (c >= 0x391 && c <= 0x3c9);
}

/* Examines the run of non-ASCII bytes at *at and advances past it. Adds the number of characters
 * that suggest UTF-8 to *good, and the number that suggest GB18030 to *bad. */
static void weigh_run(struct sw_str in, size_t *at, size_t *good, size_t *bad)
{
    size_t begin = *at;
    size_t chars = 0;
    size_t spoilt = 0;
    bool usual = true;
    bool short_ones = true;
    int32_t c = 0;

    while (*at < in.n && (in.p[*at] & 0x80) != 0) {
        size_t from = *at;

        c = sw_utf8_next(in, at);
        spoilt += c < 0;
        chars += c > 0;
        short_ones &= c > 0 && *at - from == 2;
        usual &= short_ones && is_common_hanzi(in, from);
    }
    /* A single two-byte character is ambiguous. It counts as UTF-8 if it is a symbol, as in 5², or
     * next to a letter, as in José. Otherwise it may be a Chinese character in GB18030, such as
     * 女. */
    if (chars == 1 && short_ones)
        usual &= !is_symbol(c) && !is_letter(in, begin - 1) && !is_letter(in, *at);
    *good += usual ? 0 : chars;
    *bad += usual ? chars : spoilt;
}

/* Returns "UTF-8" or "GB18030", whichever is more likely. GB18030 text rarely forms valid UTF-8
 * characters, and those are letters of other scripts. In contrast, one damaged byte in UTF-8 leaves
 * all other characters valid. */
static const char *guess_encoding(struct sw_str in)
{
    size_t good = 0;
    size_t bad = 0;

    for (size_t at = 0; at < in.n;) {
        if ((in.p[at] & 0x80) == 0)
            at++;
        else
            weigh_run(in, &at, &good, &bad);
    }
    return bad <= good ? "UTF-8" : "GB18030";
}

enum sw_code sw_charset_utf8(struct sw_str in, struct sw_buf *out, struct sw_err *err)
{
    const char *name = strip_bom(&in);
    size_t bad = sw_utf8_check(in);

    if (name == NULL)
        name = bad == in.n ? guess_encoding(in) : "GB18030";
    if (strcmp(name, "UTF-8") != 0)
        return decode(name, in, out, err);
    if (bad < in.n)
        return fail_encoding(in, bad, err);
    sw_buf_str(out, in);
    return SW_OK;
}

struct sw_str sw_charset_text(struct sw_str in, struct sw_arena *arena)
{
    const char *name = strip_bom(&in);
    struct sw_buf text = {0};

    if (name == NULL)
        name = guess_encoding(in);
    if (strcmp(name, "UTF-8") != 0 && decode(name, in, &text, NULL) == SW_OK)
        return sw_buf_move(&text, arena);
    sw_buf_free(&text);
    return in;
}

/* ---- tables ------------------------------------------------------------------------------- */

/* Appends `in` to `out`, replacing each invalid byte with U+FFFD. */
static void repair_utf8(struct sw_str in, struct sw_buf *out)
{
    for (;;) {
        size_t good = sw_utf8_check(in);

        sw_buf_put(out, in.p, good);
        if (good == in.n)
            return;
        sw_buf_cstr(out, SW_REPLACEMENT_CHAR);
        in = sw_str_sub(in, good + 1, in.n);
    }
}

const char *sw_charset_table(struct sw_str in, struct sw_buf *out, struct sw_err *err)
{
    const char *name = strip_bom(&in);
    iconv_t cd;

    if (name == NULL)
        name = guess_encoding(in);
    if (strcmp(name, "UTF-8") == 0) {
        repair_utf8(in, out);
        return name;
    }
    cd = iconv_open("UTF-8", name);
    if (cd == (iconv_t)-1) {
        sw_fail(err, SW_EIO, _("this system cannot read %s; save the file as UTF-8"), name);
        return NULL;
    }
    while (in.n > 0) {
        size_t good = convert(cd, in, out);

        if (good == in.n)
            break;
        sw_buf_cstr(out, SW_REPLACEMENT_CHAR);
        iconv(cd, NULL, NULL, NULL, NULL);
        in = sw_str_sub(in, good + (strncmp(name, "UTF-16", 6) == 0 ? 2 : 1), in.n);
    }
    iconv_close(cd);
    return name;
}

void sw_charset_preload(void)
{
    static const char *const names[] = {"GB18030", "UTF-16LE", "UTF-16BE"};
    static iconv_t kept[SW_COUNTOF(names)];

    for (size_t i = 0; i < SW_COUNTOF(names); i++) {
        if (kept[i] == NULL)
            kept[i] = iconv_open("UTF-8", names[i]);
    }
}

struct sw_str sw_charset_file_name(const char *path, struct sw_arena *arena)
{
    struct sw_str name = sw_str(sw_file_name(path));
    struct sw_buf text = {0};

    if (sw_utf8_check(name) == name.n || sw_charset_utf8(name, &text, NULL) != SW_OK) {
        sw_buf_str(&text, name);
        sw_utf8_repair(text.p, text.n);
    }
    return sw_buf_move(&text, arena);
}

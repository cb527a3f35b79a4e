/* charset.c - chooses the encoding of a text and converts it to UTF-8, using ICU. */
#include "base/text/charset.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/mem.h>
#include <unicode/ucnv.h>
#include <unicode/ucsdet.h>

enum { SAMPLE_BYTES = 16384, HEADER_BYTES = 1024, NAME_BYTES = 16 };

static const struct {
    const char *name;
    struct sw_str bom;
    size_t unit; /* bytes */
} charsets[] = {
    [SW_CHARSET_NONE] = {"", {"", 0}, 1},
    [SW_CHARSET_UTF8] = {"UTF-8", {"\xef\xbb\xbf", 3}, 1},
    [SW_CHARSET_GB18030] = {"GB18030", {"\x84\x31\x95\x33", 4}, 1},
    [SW_CHARSET_UTF16LE] = {"UTF-16LE", {"\xff\xfe", 2}, 2},
    [SW_CHARSET_UTF16BE] = {"UTF-16BE", {"\xfe\xff", 2}, 2},
};

/* ---- names -------------------------------------------------------------------------------- */

enum sw_charset sw_charset_named(struct sw_str word)
{
    const char *const *words = SW_CHARSET_WORDS;
    UErrorCode status = U_ZERO_ERROR;
    char name[NAME_BYTES];
    const char *standard;

    if (word.n == 0)
        return SW_CHARSET_NONE;
    sw_utf8_copy(name, sizeof(name), word);
    standard = ucnv_getStandardName(name, "IANA", &status);
    for (size_t i = 0; standard != NULL && words[i] != NULL; i++) {
        if (ucnv_compareNames(standard, words[i]) == 0)
            return i == 0 ? SW_CHARSET_UTF8 : SW_CHARSET_GB18030;
    }
    return SW_CHARSET_NONE;
}

enum sw_charset sw_charset_of_key(const struct sw_yaml *map)
{
    const struct sw_yaml *y = sw_yaml_get(map, "charset");

    return y == NULL ? SW_CHARSET_NONE : sw_charset_named(y->text);
}

enum sw_charset sw_charset_declared(struct sw_str header, enum sw_charset otherwise)
{
    char text[HEADER_BYTES];
    const char *at;
    enum sw_charset named;

    sw_utf8_copy(text, sizeof(text), header);
    at = strcasestr(text, sw_str_starts(header, SW_STR("<?xml")) ? "encoding=" : "charset=");
    if (at == NULL)
        return otherwise;
    at += strcspn(at, "=");
    at += strspn(at, "=\"' ");
    named = sw_charset_named((struct sw_str){at, strcspn(at, "\"'; />")});
    return named == SW_CHARSET_NONE ? otherwise : named;
}

const char *sw_charset_name(enum sw_charset charset)
{
    return charsets[charset].name;
}

/* ---- text that is not valid UTF-8 --------------------------------------------------------- */

/* Returns GB18030, unless ICU rules that out and recognises UTF-8. The order of its matches does
 * not count: it ranks UTF-8 first in a GB18030 table that repeats a word such as 住院. */
static enum sw_charset detect(struct sw_str sample)
{
    UErrorCode status = U_ZERO_ERROR;
    UCharsetDetector *detector = ucsdet_open(&status);
    bool is_possible[SW_COUNTOF(charsets)] = {false};
    const UCharsetMatch **matches;
    int32_t n = 0;

    ucsdet_setText(detector, sample.p, (int32_t)sample.n, &status);
    matches = ucsdet_detectAll(detector, &n, &status);
    for (int32_t i = 0; i < n; i++)
        is_possible[sw_charset_named(sw_str(ucsdet_getName(matches[i], &status)))] = true;
    ucsdet_close(detector);
    return is_possible[SW_CHARSET_UTF8] && !is_possible[SW_CHARSET_GB18030] ? SW_CHARSET_UTF8
                                                                            : SW_CHARSET_GB18030;
}

static enum sw_charset choose(struct sw_str in)
{
    size_t at = 0;

    while (at < in.n && (in.p[at] & 0x80) == 0)
        at++;
    return detect(sw_str_sub(in, at, SAMPLE_BYTES));
}

/* ---- decoding ----------------------------------------------------------------------------- */

/* Converts `in` into the empty buffer `out`, and returns the offset of the first `mark`, or out->n.
 * After a bad byte it goes on with the next, which may be a separator or a quote. */
static size_t convert(struct sw_str in, enum sw_charset from, const char *mark, struct sw_buf *out)
{
    UErrorCode status = U_ZERO_ERROR;
    UConverter *converter = ucnv_open(charsets[from].name, &status);
    size_t first_bad = SIZE_MAX;

    ucnv_setToUCallBack(converter, UCNV_TO_U_CALLBACK_STOP, NULL, NULL, NULL, &status);
    SW_ASSERT(U_SUCCESS(status));
    sw_buf_put(out, "", 0);
    for (size_t at = 0; at < in.n;) {
        const char *next = in.p + at;
        const UChar32 c = ucnv_getNextUChar(converter, &next, in.p + in.n, &status);
        char bytes[4];

        if (U_SUCCESS(status)) {
            sw_buf_put(out, bytes, sw_utf8_put(bytes, (uint32_t)c));
            at = (size_t)(next - in.p);
            continue;
        }
        first_bad = first_bad < out->n ? first_bad : out->n;
        sw_buf_cstr(out, mark);
        at += charsets[from].unit;
        status = U_ZERO_ERROR;
        ucnv_reset(converter);
    }
    ucnv_close(converter);
    return first_bad < out->n ? first_bad : out->n;
}

struct sw_decoded sw_charset_decode(struct sw_str in, enum sw_charset declared, const char *mark,
                                    struct sw_buf *storage)
{
    struct sw_decoded d;

    for (enum sw_charset c = SW_CHARSET_UTF8; c < SW_COUNTOF(charsets); c++) {
        if (sw_str_starts(in, charsets[c].bom)) {
            in = sw_str_sub(in, charsets[c].bom.n, in.n);
            declared = c;
            break;
        }
    }
    d = (struct sw_decoded){in, SW_CHARSET_UTF8, declared != SW_CHARSET_NONE, in.n};
    if ((!d.is_declared || declared == SW_CHARSET_UTF8) && sw_utf8_check(in) == in.n)
        return d;
    d.charset = d.is_declared ? declared : choose(in);
    sw_buf_clear(storage);
    d.first_bad = convert(in, d.charset, mark, storage);
    d.text = sw_buf_view(storage);
    return d;
}

struct sw_str sw_charset_text(struct sw_str in, enum sw_charset declared, struct sw_arena *arena)
{
    struct sw_buf storage = {0};
    const struct sw_decoded d = sw_charset_decode(in, declared, "\xff", &storage);

    return storage.p == NULL ? d.text : sw_buf_move(&storage, arena);
}

enum sw_code sw_charset_utf8(struct sw_str in, enum sw_charset declared, struct sw_buf *out,
                             struct sw_err *err)
{
    struct sw_buf storage = {0};
    const struct sw_decoded d = sw_charset_decode(in, declared, SW_REPLACEMENT_CHAR, &storage);
    enum sw_code rc = SW_OK;
    size_t line = 1;

    if (d.first_bad == d.text.n) {
        sw_buf_str(out, d.text);
    } else {
        for (size_t i = 0; i < d.first_bad; i++)
            line += d.text.p[i] == '\n';
        rc = sw_fail(err, SW_EINVALID,
                     _("line %zu is neither UTF-8 nor GB18030; save the file as UTF-8"), line);
    }
    sw_buf_free(&storage);
    return rc;
}

struct sw_str sw_charset_file_name(const char *path, struct sw_arena *arena)
{
    struct sw_buf storage = {0};
    const struct sw_decoded d =
        sw_charset_decode(sw_str(sw_file_name(path)), SW_CHARSET_NONE, "?", &storage);
    const struct sw_str name = sw_arena_str(arena, d.text);

    sw_buf_free(&storage);
    return name;
}

/* charset.h - turns the bytes of a table, an event or a gateway's text into UTF-8. */
#ifndef BASE_CHARSET_H
#define BASE_CHARSET_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>
#include <shouwang/base/yaml.h>

/* The numbers are stored with uploads, so new charsets go at the end. */
enum sw_charset {
    SW_CHARSET_NONE, /* none is declared */
    SW_CHARSET_UTF8,
    SW_CHARSET_GB18030, /* includes GBK and GB2312 */
    SW_CHARSET_UTF16LE,
    SW_CHARSET_UTF16BE
};

/* The values of the key `charset` in rule files and the configuration, for SW_WORD(). It is a macro
 * so that a program that only loads rules links without ICU. */
#define SW_CHARSET_WORDS                                                                           \
    ((const char *const[]){"UTF-8", "GB18030", "GBK", "GB2312", "utf-8", "gb18030", "gbk",         \
                           "gb2312", NULL})

/* Returns the charset that one of SW_CHARSET_WORDS stands for, or an alias such as cp936.
 * Returns SW_CHARSET_NONE for any other word. */
enum sw_charset sw_charset_named(struct sw_str word);
/* Returns the charset under the key `charset` of a map, or SW_CHARSET_NONE if it has none. */
enum sw_charset sw_charset_of_key(const struct sw_yaml *map);
/* Returns the charset that a Content-Type or the beginning of an HTML or XML document declares, or
 * else `otherwise`. A name that sw_charset_named() does not know declares nothing, because HTTP
 * libraries write ISO-8859-1 by default. */
enum sw_charset sw_charset_declared(struct sw_str header, enum sw_charset otherwise);
/* Returns the standard name of a charset, such as "GB18030". */
const char *sw_charset_name(enum sw_charset charset);

#define SW_REPLACEMENT_CHAR "\xef\xbf\xbd"

struct sw_decoded {
    struct sw_str text; /* without a byte order mark */
    enum sw_charset charset;
    bool is_declared; /* by the caller or by a byte order mark */
    size_t first_bad; /* the offset of the first `mark` in `text`, or text.n if there is none */
};

/* Decodes `in`. A byte order mark decides, and then `declared`. Otherwise valid UTF-8 is UTF-8, and
 * other text is GB18030, unless ICU rules that out and recognises damaged UTF-8. Each byte that
 * does not fit becomes `mark`. The text points into `in`, or into `storage`, whose contents it
 * replaces. Takes linear time and opens no file. */
struct sw_decoded sw_charset_decode(struct sw_str in, enum sw_charset declared, const char *mark,
                                    struct sw_buf *storage);

/* Returns the text of sw_charset_decode(), which points into `in` or `arena`. Bad bytes stay
 * invalid UTF-8, so that the caller's parser refuses them. */
struct sw_str sw_charset_text(struct sw_str in, enum sw_charset declared, struct sw_arena *arena);
/* Appends the text of sw_charset_decode() to `out`. If a byte is bad, appends nothing and returns
 * SW_EINVALID, naming the line. */
enum sw_code sw_charset_utf8(struct sw_str in, enum sw_charset declared, struct sw_buf *out,
                             struct sw_err *err) SW_MUST_USE;
/* Returns the last part of `path` in UTF-8. Files from Windows often have names in GB18030. */
struct sw_str sw_charset_file_name(const char *path, struct sw_arena *arena);

#endif

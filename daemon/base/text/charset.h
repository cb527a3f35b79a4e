/* charset.h - detects the encoding of a file saved by an office program and converts it to UTF-8.
 * Layer: base. charset.c is the only file that uses iconv. */
#ifndef BASE_CHARSET_H
#define BASE_CHARSET_H

#include <shouwang/base/buf.h>
#include <shouwang/base/err.h>

/* Converts `in` to UTF-8 without a byte order mark and appends it to `out`. A byte order mark
 * selects UTF-8 or UTF-16. Otherwise the input is taken as UTF-8 if it is valid and plausible as
 * such, and else as GB18030, the default of Chinese spreadsheets (it includes GBK and GB2312).
 * Returns SW_EINVALID, naming the line, if the input cannot be decoded, or SW_EIO if the system
 * lacks a converter. Nothing is appended on failure. */
enum sw_code sw_charset_utf8(struct sw_str in, struct sw_buf *out, struct sw_err *err) SW_MUST_USE;

/* Returns an event or a gateway's text in UTF-8, without a byte order mark. The encoding is chosen
 * as for a table. The result points into `in` or `arena`. Input that cannot be decoded keeps its
 * invalid bytes, so that the caller's parser refuses it. */
struct sw_str sw_charset_text(struct sw_str in, struct sw_arena *arena);

/* Converts a table like sw_charset_utf8(), but tolerates damaged bytes. The encoding is chosen for
 * the file as a whole, so one bad byte does not turn UTF-8 into GB18030. Each invalid byte becomes
 * U+FFFD (SW_REPLACEMENT_CHAR), which lets the caller reject only the affected rows. Returns the
 * name of the encoding as a static string, or NULL with *err set if the system lacks a converter.
 */
const char *sw_charset_table(struct sw_str in, struct sw_buf *out, struct sw_err *err) SW_MUST_USE;
#define SW_REPLACEMENT_CHAR "\xef\xbf\xbd"

/* Loads the iconv converters that tables and old workbooks need, and keeps them until the process
 * ends. A process calls this before it gives up the right to open files. */
void sw_charset_preload(void);
/* Returns the last part of `path` in UTF-8. Files from Windows often have names in GB18030. */
struct sw_str sw_charset_file_name(const char *path, struct sw_arena *arena);

#endif

/* scan.h - takes borrowed strings apart at words, separators and numbers. Layer: base. Pure. */
#ifndef BASE_SCAN_H
#define BASE_SCAN_H

#include <shouwang/base/str.h>

/* Returns the offset of `part` in `s`, or s.n if it does not occur or is empty. */
size_t sw_str_find(struct sw_str s, struct sw_str part);
/* Moves the text before `mark` from *rest to *before, and skips the mark. Returns false if there is
 * no mark, and *before is then all of the text. */
bool sw_str_cut(struct sw_str *rest, const char *mark, struct sw_str *before);
/* Checks whether `item` is one of the `sep`-separated items of `list`. */
bool sw_str_lists(struct sw_str list, char sep, struct sw_str item);
/* Takes the next `sep`-separated item from *rest, and parses it like sw_str_int(). */
bool sw_str_take_int(struct sw_str *rest, char sep, int64_t *out);
/* Returns the number of consecutive ASCII digits at offset `at`. */
size_t sw_digits_at(struct sw_str s, size_t at);
/* Returns the first occurrence of `part` in `text`, or NULL if there is none or `part` is empty. */
const char *sw_text_find(struct sw_str text, struct sw_str part);

#endif

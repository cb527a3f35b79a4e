/* name.h - normalises personal names, so that different spellings of one name compare equal.
 * Layer: base. Pure. The normalised form is only for matching, not for display. */
#ifndef SHOUWANG_BASE_NAME_H
#define SHOUWANG_BASE_NAME_H

#include <shouwang/base/buf.h>

/* Appends the normalised form of `name` to `out`. Removes white space, invalid UTF-8 and the
 * separator dots in ethnic minority names (· • ‧ ． and similar), which systems write in many ways
 * or omit. Converts Latin letters, including full-width ones, to upper-case ASCII. Maps rare
 * characters that GB18030 once placed in the Private Use Area to their standard code points. */
void sw_name_normalise(struct sw_str name, struct sw_buf *out);

#endif

/* name.h - compares the names of persons and places, which offices spell in different ways.
 * Layer: base. Pure. The normalised form is only for matching, not for display. */
#ifndef BASE_NAME_H
#define BASE_NAME_H

#include <shouwang/base/buf.h>

/* Appends the normalised form of `name` to `out`. Removes white space, invalid UTF-8 and the
 * separator dots in ethnic minority names (· • ‧ ． and similar), which systems write in many ways
 * or omit. Converts Latin letters, including full-width ones, to upper-case ASCII. Maps rare
 * characters that GB18030 once placed in the Private Use Area to their standard code points. */
void sw_name_normalise(struct sw_str name, struct sw_buf *out);

/* Returns a place's name without the words for a village and its committee: 新民 for
 * 新民社区居委会. */
struct sw_str sw_place_stem(struct sw_str name);
/* Checks whether two names have one stem and can mean the same kind of place. 新民居委会 is
 * 新民社区 and 新民, but not 新民村. workbench/format.js has the same rule, and the same test
 * data. */
bool sw_place_is_same(struct sw_str a, struct sw_str b);

#endif

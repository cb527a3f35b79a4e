/* cap_dialect.h - how real senders depart from CAP 1.2. Private to intake. */
#ifndef INTAKE_CAP_DIALECT_H
#define INTAKE_CAP_DIALECT_H

#include "xml.h"
#include <shouwang/base/buf.h>
#include <shouwang/base/zone.h>

/* Returns what `info` says under the name that CAP gives an element. A national event code or a
 * colour is followed by the word that CAP would have. Empty if the element is missing. */
struct sw_str cap_words(struct sw_arena *arena, const struct xml *info, const char *element);
/* Returns what the alert calls its hazard, for people. */
struct sw_str cap_title(const struct xml *info);
/* Parses RFC 3339, also with a blank for the T; a time without an offset is local to `zone`. */
bool cap_time(struct sw_str text, const struct sw_zone *zone, sw_time *at);
/* Takes the next entry off <references> and returns it without its time: "sender,identifier" or an
 * identifier alone. Empty at the end. */
struct sw_str cap_next_reference(struct sw_str *rest);
/* Appends the letters and digits of a text in lower case, without punctuation and blanks. */
void cap_put_plain(struct sw_buf *out, struct sw_str text);

#endif

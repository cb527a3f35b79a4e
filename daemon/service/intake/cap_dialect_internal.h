/* cap_dialect_internal.h - handles the ways in which real senders depart from CAP 1.2. Private to
 * intake/. */
#ifndef INTAKE_CAP_DIALECT_INTERNAL_H
#define INTAKE_CAP_DIALECT_INTERNAL_H

#include "base/text/xml.h"
#include <shouwang/base/buf.h>
#include <shouwang/base/zone.h>

/* Returns the value of the element called `element`, such as "event", in a CAP alert's <info>
 * block, allocated in `arena`. An event code or colour of China's national warning system is
 * followed by the standard word for it. Returns an empty string if the element is missing. */
struct sw_str cap_words(struct sw_arena *arena, const struct sw_xml *info, const char *element);
/* Returns a human-readable name of the alert's hazard. */
struct sw_str cap_title(const struct sw_xml *info);

enum cap_code_system { CAP_DIVISION_CODE, CAP_OTHER_CODE, CAP_UNKNOWN_CODE };

/* Checks by the <valueName> of a <geocode>, which CAP leaves to the sender, whether its value is a
 * code of China's administrative divisions (GB/T 2260). Without a name it is. */
enum cap_code_system cap_code_system(const struct sw_xml *geocode);
/* Takes the next entry off <references> and returns it without its time: "sender,identifier" or an
 * identifier alone. Empty at the end. */
struct sw_str cap_next_reference(struct sw_str *rest);
/* Appends the letters and digits of a text in lower case, without punctuation and blanks. */
void cap_put_plain(struct sw_buf *out, struct sw_str text);

#endif

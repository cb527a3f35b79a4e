/* zone.h - time zones: converts between timestamps and local days.
 * Layer: base. A zone is loaded once, from a TZif file (RFC 8536) or as a fixed offset; all other
 * functions are pure. They treat a NULL zone as UTC. */
#ifndef SHOUWANG_BASE_ZONE_H
#define SHOUWANG_BASE_ZONE_H

#include <shouwang/base/date.h>
#include <shouwang/base/err.h>

struct sw_zone; /* a time zone; opaque, and immutable after sw_zone_load() */

/* Loads a zone given as an IANA name ("Asia/Shanghai", found under $TZDIR or /usr/share/zoneinfo),
 * as "UTC", or as a fixed offset such as "+08:00". Returns SW_EINVALID for a malformed name,
 * SW_ENOTFOUND for an unknown one and SW_EBAD for a damaged file; *out is then NULL. Free the zone
 * with sw_zone_free(). */
enum sw_code sw_zone_load(struct sw_zone **out, struct sw_str name, struct sw_err *err) SW_MUST_USE;
/* Frees a zone. Does nothing if `z` is NULL. */
void sw_zone_free(struct sw_zone *z);
/* Returns the name under which the zone was loaded. The zone owns the string. */
struct sw_str sw_zone_name(const struct sw_zone *z);

/* Returns the zone's offset at the time `at`, in seconds east of UTC. */
int32_t sw_zone_offset(const struct sw_zone *z, sw_time at);
/* Returns the local day that contains the time `at`. */
sw_day sw_zone_day(const struct sw_zone *z, sw_time at);
/* Returns the time at which a local day begins. */
sw_time sw_zone_midnight(const struct sw_zone *z, sw_day day);

#endif

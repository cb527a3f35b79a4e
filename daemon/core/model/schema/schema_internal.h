/* schema_internal.h - key tables and loading steps shared by the schema*.c files. Private to
 * model. */
#ifndef MODEL_SCHEMA_INTERNAL_H
#define MODEL_SCHEMA_INTERNAL_H

#include <shouwang/model/schema.h>

extern const struct sw_keys sw_field_keys, sw_stream_keys, sw_feed_keys;

/* Reads the `replaces:` and `key:` settings of all streams, and adds any errors to `diag`. Call it
 * after streams and feeds are loaded. Defined in schema_replaces.c. */
void sw_schema_read_replaces(struct sw_schema *s, const struct sw_yaml *events,
                             const struct sw_yaml *feeds, struct sw_diag *diag);
/* Validates the permissions of all feeds, and adds any errors to `diag`. Call it after all streams
 * and feeds are loaded. Defined in rights.c. */
void sw_schema_check_rights(const struct sw_schema *s, const struct sw_yaml *feeds,
                            struct sw_diag *diag);
/* Reads `cap:`, `compare:`, `review:` and `end_hour:`, and adds any errors to `diag`. Call it only
 * if the rest of the schema loaded without errors. Defined in schema_links.c. */
void sw_schema_read_links(struct sw_schema *s, const struct sw_yaml *events, struct sw_diag *diag);

#endif

/* setup_operations.h - the link with which the first administrator of a new county logs in.
 *
 * The link is valid once, for 24 hours, and only while the county may be set up. Its keyed hash is
 * kept in a file beside the database, because an entry in the log would start the county's clock
 * and so rule out a backfill.
 * Layer: api. These functions work only in the daemon. */
#ifndef API_NOUNS_SETUP_H
#define API_NOUNS_SETUP_H

#include "api/call.h"

/* Checks the NUL-terminated `key` of a link without using it up. `browser` is the secret in the
 * browser's cookie, or empty. */
bool sw_setup_link_is_valid(struct sw_call *call, struct sw_str key, struct sw_str browser);
/* Uses up a valid link and queues the event that begins go-live. The link stays valid in the same
 * browser for one more minute, because after a double click the browser discards the first
 * response. Returns SW_STATUS_OK, or records why the file cannot be written. */
enum sw_status sw_setup_link_use(struct sw_call *call, struct sw_str key, struct sw_str browser);

#endif

/* upload_internal.h - what other nouns need of the noun "upload". Private to api/nouns/. */
#ifndef API_NOUNS_UPLOAD_INTERNAL_H
#define API_NOUNS_UPLOAD_INTERNAL_H

#include "api/call.h"
#include "api/daemon.h"
#include "office/feeds/uploads/uploads.h"

/* Returns the daemon's uploads, after deleting what has expired or was erased. */
struct sw_uploads *sw_call_uploads(struct sw_call *call);
/* Checks whether the caller may read the cells of any table, such as addresses and diagnoses. The
 * operator may, and a person with the permission `details` for the whole county. */
bool sw_call_may_read_rows(struct sw_call *call);

#endif

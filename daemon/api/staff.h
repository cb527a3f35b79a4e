/* staff.h - submits changes of staff on behalf of a caller.
 * Layer: api. Only in the daemon. */
#ifndef API_STAFF_H
#define API_STAFF_H

#include "api/call.h"
#include "core/engine/viewer/viewer.h"
#include "core/model/register/staff.h"

/* Checks whether the caller is the operator, or the first administrator before go-live. */
bool sw_call_acts_alone(struct sw_call *call);
/* Queues a change of staff like sw_call_submit_part(). Pseudonyms in the event stay as they are. */
void sw_call_submit_staff(struct sw_call *call, const char *type, struct sw_str subject,
                          const struct sw_json *data);
/* Checks whether the call repeats, with the same idempotency key, one that has been reported. */
bool sw_call_is_reported(struct sw_call *call);

#endif

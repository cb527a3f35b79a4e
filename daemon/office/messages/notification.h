/* notification.h - the people who have been notified of a case, and those who will be.
 * Layer: view. The results need the engine. They hold neither causes nor the texts of messages. */
#ifndef VIEW_NOTIFICATION_H
#define VIEW_NOTIFICATION_H

#include "api/resource.h"
#include <shouwang/engine/effects.h>

extern const struct sw_result_type sw_notification_state_type, sw_notification_type,
    sw_notification_total_type, sw_import_notifications_type;

/* Returns the name of the sw_notification_state_type that delays an alert or question about the
 * case with this index, or an empty string if none is delayed. */
struct sw_str sw_alert_delay(const struct sw_engine *e, uint32_t index);

/* Writes a case's messages and then its waiting notices to the open array, as sw_notification_type.
 * `steps` are all its steps, followed by one with the number 0. Returns true if a message has left
 * and is not known to have failed. */
bool sw_notifications_put(const struct sw_result *out, int64_t number,
                          const struct sw_step_row *steps);

/* Writes the fields of sw_import_notifications_type for the file with this keyed import id. Scans
 * all cases, the recent messages and the recently imported rows. */
void sw_import_notifications_put(const struct sw_result *out, uint64_t import);

#endif

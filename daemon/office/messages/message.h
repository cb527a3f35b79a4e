/* message.h - outgoing messages, and the dead letters among them. Layer: view. */
#ifndef VIEW_MESSAGE_H
#define VIEW_MESSAGE_H

#include "api/resource.h"
#include "service/store/query.h"

/* The stored messages. The listing's context points to the struct sw_str that the filter "to"
 * stands for: a cadre's id, or the pseudonym of a name or phone. */
extern const struct sw_resource sw_message_resource;
extern const struct sw_resource sw_dead_letter_resource;
extern const struct sw_result_type sw_message_type, sw_message_kind_type, sw_delivery_status_type;

/* Writes the fields of sw_message_type into the open object. */
void sw_message_put(const struct sw_result *out, const struct sw_queue_row *row);

#endif

/* messages.h - outgoing messages, the people whom they notify, the gateways that carry them, and
 * the storms that hold them. */
#ifndef OFFICE_MESSAGES_H
#define OFFICE_MESSAGES_H

#include "api/call.h"
#include "api/daemon.h"
#include "service/store/query.h"
#include <shouwang/base/diag.h>
#include <shouwang/engine/effects.h>

struct sw_gateways;

/* ---- messages and dead letters --------------------------------------------------------------- */

extern const struct sw_result_type sw_message_type, sw_message_kind_type, sw_delivery_status_type;

/* Writes the fields of sw_message_type into the open object. */
void sw_message_put(const struct sw_result *out, const struct sw_queue_row *row);

/* ---- who has been notified of a case, and who will be; without causes or texts --------------- */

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

/* Writes the fields of sw_import_notifications_type for the file with this keyed import id, whose
 * upload took from `began` to `ended`. Scans all cases, the recent messages and the recently
 * imported rows. */
void sw_import_notifications_put(const struct sw_result *out, uint64_t import, sw_time began,
                                 sw_time ended);

/* ---- gateways -------------------------------------------------------------------------------- */

/* The context of a listing of sw_gateway_resource. */
struct sw_gateway_listing {
    const struct sw_outbox *outbox;
    const struct sw_gateways *gateways;
};

/* The gateways with their queues. */
extern const struct sw_resource sw_gateway_resource;
extern const struct sw_result_type sw_gateway_type;

/* Returns the gateway that the argument "gateway" names, or NULL after recording the error. */
const struct sw_gateway *sw_call_gateway(struct sw_call *call, const struct sw_gateways *all);

/* Checks whether a gateway is a channel or webhook in people.yaml, or takes a feed's `answers`. */
bool sw_rules_use_gateway(const struct sw_ruleset *rules, struct sw_str gateway);
/* Checks whether the rules use a gateway of `g`, or it places the calls, or it is the chat group of
 * a post that gets messages. */
bool sw_gateway_is_used(const struct sw_engine *e, const struct sw_gateways *g,
                        struct sw_str gateway);
/* Checks whether a route in people.yaml sends alerts or escalations to the role with this label. */
bool sw_role_gets_alerts(const struct sw_ruleset *rules, struct sw_str label);
/* Adds an error to `diag` for each gateway that cannot carry what the rules route to it. The
 * engine's register shows which gateways are chat groups; without it, `e` is NULL. */
void sw_check_gateway_use(const struct sw_ruleset *rs, const struct sw_gateways *g,
                          const struct sw_engine *e, struct sw_diag *diag);
/* Checks whether anybody can be notified that the first channel has failed: by a channel with
 * another account, a webhook or a chat group. Without `e`, any spare webhook gateway is taken for a
 * chat.
 */
bool sw_has_second_way(const struct sw_ruleset *rs, const struct sw_gateways *g,
                       const struct sw_engine *e);

#endif

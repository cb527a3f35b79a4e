/* gateway.h - what `status` and `gateway test` share with the operations on gateways. */
#ifndef API_NOUNS_GATEWAY_H
#define API_NOUNS_GATEWAY_H

#include "api/call.h"
#include "api/daemon.h"

/* The gateways with their queues. The context of a listing is the struct sw_outbox. */
extern const struct sw_resource sw_gateway_resource;
extern const struct sw_result_type sw_gateway_type;

/* Returns the gateway that the argument "gateway" names, or NULL after recording the error. */
const struct sw_gateway *sw_call_gateway(struct sw_call *call, const struct sw_gateways *all);

#endif

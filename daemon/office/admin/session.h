/* session.h - describes the reader, and the names that the county's rules give to things.
 * Layer: view. */
#ifndef VIEW_SESSION_H
#define VIEW_SESSION_H

#include "core/result/result.h"
#include "service/delivery/gateway.h"

extern const struct sw_result_type sw_session_type;

/* Writes the members of the viewer's session. */
void sw_session_put(const struct sw_result *out, struct sw_str csrf_token,
                    const struct sw_gateways *gateways);

#endif

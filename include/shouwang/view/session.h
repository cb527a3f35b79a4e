/* session.h - describes the reader, and the names that the county's rules give to things.
 * Layer: view. */
#ifndef SHOUWANG_VIEW_SESSION_H
#define SHOUWANG_VIEW_SESSION_H

#include <shouwang/delivery/gateway.h>
#include <shouwang/result/result.h>

extern const struct sw_result_type sw_session_type;

/* Writes the members of the viewer's session. */
void sw_session_put(const struct sw_result *out, struct sw_str csrf_token,
                    const struct sw_gateways *gateways);

#endif

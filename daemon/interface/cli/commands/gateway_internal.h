/* gateway_internal.h - loads the gateways and the rules without the daemon. Private to
 * cli/commands/. */
#ifndef CLI_COMMANDS_GATEWAY_INTERNAL_H
#define CLI_COMMANDS_GATEWAY_INTERNAL_H

#include "interface/api/call.h"
#include "service/delivery/gateway.h"

/* Loads the gateways from the configuration file and prints their diagnostics to stderr. Returns
 * NULL if they cannot be used. The caller frees them with sw_gateways_free(). */
struct sw_gateways *sw_call_load_gateways(struct sw_call *call);
/* Compiles the rule files in `folder`. If that is NULL, compiles the configured rule folder with
 * the parameter values that supervisors have changed in the workbench. The call owns the result.
 * Returns NULL after printing the errors. */
const struct sw_ruleset *sw_call_compile(struct sw_call *call, const char *folder);

#endif

/* gateway_use.h - finds the gateways that get no message, or cannot carry those that they get.
 * Layer: view. */
#ifndef VIEW_GATEWAY_USE_H
#define VIEW_GATEWAY_USE_H

#include "api/resource.h"
#include <shouwang/base/diag.h>

/* Checks whether a gateway is a channel or webhook in people.yaml, or takes a feed's `answers`. */
bool sw_rules_use_gateway(const struct sw_ruleset *rules, struct sw_str gateway);
/* Checks whether the rules use a gateway, or it is the chat group of a post that gets messages. */
bool sw_gateway_is_used(const struct sw_engine *e, struct sw_str gateway);
/* Checks whether a route in people.yaml sends alerts or escalations to the role with this label. */
bool sw_role_gets_alerts(const struct sw_ruleset *rules, struct sw_str label);

struct sw_gateways;
/* Adds an error to `diag` for each gateway that cannot carry what the rules route to it. The
 * engine's register shows which gateways are chat groups; without it, `e` is NULL. */
void sw_check_gateway_use(const struct sw_ruleset *rs, const struct sw_gateways *g,
                          const struct sw_engine *e, struct sw_diag *diag);

#endif

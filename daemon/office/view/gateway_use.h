/* gateway_use.h - finds the gateways to which no message can be addressed. Layer: view. */
#ifndef VIEW_GATEWAY_USE_H
#define VIEW_GATEWAY_USE_H

#include "office/view/resource.h"

/* Checks whether a gateway is a channel or webhook in people.yaml, or takes a feed's `answers`. */
bool sw_rules_use_gateway(const struct sw_ruleset *rules, struct sw_str gateway);
/* Checks whether the rules use a gateway, or it is the chat group of a post that gets messages. */
bool sw_gateway_is_used(const struct sw_engine *e, struct sw_str gateway);
/* Checks whether a route in people.yaml sends alerts or escalations to the role with this label. */
bool sw_role_gets_alerts(const struct sw_ruleset *rules, struct sw_str label);

#endif

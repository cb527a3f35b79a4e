/* activation.h - the past activations of rules. Layer: view. */
#ifndef VIEW_ACTIVATION_H
#define VIEW_ACTIVATION_H

#include "api/resource.h"

struct sw_activation;

/* Lists the activations from the database, newest first. */
extern const struct sw_resource sw_activation_resource;
extern const struct sw_result_type sw_activation_type;

/* Writes the fields of an activation. */
void sw_activation_put(const struct sw_result *out, const struct sw_activation *a);

#endif

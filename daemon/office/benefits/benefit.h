/* benefit.h - the list of claims: the benefits that households probably qualify for, and the
 * standing tests that they fail. Layer: view. */
#ifndef VIEW_BENEFIT_H
#define VIEW_BENEFIT_H

#include "api/resource.h"

/* Claims are computed while they are listed, which is too slow for the daemon's loop. The listing's
 * context is a struct sw_result, whose open object receives the fields of sw_claim_totals_type. */
extern const struct sw_resource sw_claim_resource;
extern const struct sw_result_type sw_claim_totals_type, sw_missing_list_type;

/* Writes the payers' lists that are not whole for the entire county into the open array. */
void sw_missing_lists_put(const struct sw_result *out);

#endif

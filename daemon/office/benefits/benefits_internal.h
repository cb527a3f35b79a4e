/* benefits_internal.h - what only the files of this subject share. */
#ifndef OFFICE_BENEFITS_INTERNAL_H
#define OFFICE_BENEFITS_INTERNAL_H

#include "office/benefits/benefits.h"

/* ---- the claims of all households ------------------------------------------------------------ */

/* Claims are computed while they are listed, which is too slow for the daemon's loop. The listing's
 * context is a struct sw_result, whose open object receives the fields of sw_claim_totals_type. */
extern const struct sw_resource sw_claim_resource;

#endif

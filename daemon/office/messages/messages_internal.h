/* messages_internal.h - what only the files of this subject share. */
#ifndef OFFICE_MESSAGES_INTERNAL_H
#define OFFICE_MESSAGES_INTERNAL_H

#include "office/messages/messages.h"

/* ---- messages and dead letters --------------------------------------------------------------- */

extern const struct sw_resource sw_dead_letter_resource;

/* ---- storms ---------------------------------------------------------------------------------- */

extern const struct sw_resource sw_storm_resource;
extern const struct sw_result_type sw_storm_summary_type;

/* Writes the numbers of cases that storms hold or, during go-live, that would be held now. */
void sw_storm_summary_put(const struct sw_result *out);

#endif

/* activity.h - what happens in the county, one thing at a time. */
#ifndef OFFICE_ACTIVITY_H
#define OFFICE_ACTIVITY_H

#include "api/call.h"

/* One element of the result of `watch`. */
extern const struct sw_result_type sw_activity_type;

/* Writes the result of a call of `watch` whose activities, up to `cursor`, are printed already. */
void sw_activities_put_none(struct sw_call *call, struct sw_str cursor);

#endif

/* activity.h - the activities in the county: its alerts, messages, replies and faults. */
#ifndef OFFICE_ACTIVITY_H
#define OFFICE_ACTIVITY_H

#include "api/call.h"

/* One element of the result of `watch`. */
extern const struct sw_result_type sw_activity_type;

/* Writes the result of a call of `watch` that has printed its activities up to `cursor`. */
void sw_activities_put_none(struct sw_call *call, struct sw_str cursor);

#endif

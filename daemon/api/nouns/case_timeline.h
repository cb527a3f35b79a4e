/* case_timeline.h - a case's history for the people who work on it. Private to api/nouns/. */
#ifndef API_NOUNS_CASE_TIMELINE_H
#define API_NOUNS_CASE_TIMELINE_H

#include <shouwang/api/call.h>

/* Writes three lists about the case with this number to the call's result. "steps" is its timeline,
 * oldest first: "at", "what", "who", "text", and "times" if an entry stands for several reminders.
 * An entry also has its step's "kind", the "state" before it and, if recorded, the "next" state and
 * the day that is "due". "proposal" repeats the newest proposal to start or end help, and the
 * decisions on it. "stages" has every stage's "label", the "day" on which the case first reached
 * it, and "is_current". The caller must have checked that the case exists and may be seen. */
void sw_case_timeline_put(struct sw_call *call, int64_t number);

#endif

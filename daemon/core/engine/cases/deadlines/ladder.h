/* ladder.h - a red alert is unacknowledged until a person shows that they know of it, and climbs a
 * ladder of calls until then. */
#ifndef ENGINE_CASES_LADDER_H
#define ENGINE_CASES_LADDER_H

#include "core/engine/cases/owners/owner.h"

/* How far a case's newest red alert has climbed. */
struct sw_ladder {
    sw_time raised;  /* when that alert was raised; 0 if the case has had none */
    sw_time stepped; /* when the last step was taken, or else `raised` */
    sw_time failed;  /* when a message of that step failed; 0 if none has */
    sw_time due;     /* when the next step is taken, or 0; only sw_ladder_update() sets it */
    /* Until when the alert counts as an emergency, if its cause lasts; 0 if it never did. */
    sw_time emergency_until;
    sw_time acknowledged;     /* when somebody acknowledged the alert; 0 if nobody has */
    uint32_t acknowledged_by; /* that cadre, or SW_NONE */
    /* The cadre who has met nobody at a house that must be evacuated, or SW_NONE. */
    uint32_t unreached_by;
    /* The `minutes` of the last step, which grow with each repeat. Only this is stored of the
     * steps, so they can be reconfigured at any time. */
    int32_t minutes;
};

/* Checks whether a rule with `emergency` is a cause of the case, however old. */
bool sw_is_emergency(const struct sw_engine *e, uint32_t index);
/* Returns until when the case's alert climbs by day and night, or 0 if it is no emergency of the
 * last two days. That ends earlier if the cause does, as when a warning is lifted. */
sw_time sw_emergency_until(const struct sw_engine *e, uint32_t index);
/* Returns the quiet hours of the county in which `area` lies. */
const struct sw_quiet_hours *sw_quiet_hours_of(const struct sw_engine *e, uint32_t area);

/* Checks whether the case is open and red, and nobody has shown that they know of its alert. */
bool sw_is_unacknowledged(const struct sw_engine *e, uint32_t index);
/* Checks whether the cadre is in charge of the case, or a step of its ladder may call them. */
bool sw_is_on_ladder(const struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Returns the people whom the next step calls, at ladder.due. There are none after the last. */
struct sw_people sw_ladder_next(const struct sw_engine *e, uint32_t index);

/* Records that the cadre knows of the case's red alert, which stops the ladder and leaves the visit
 * due. `how` is the text of a step, or NULL if the caller writes one. Returns false, and does
 * nothing, if the alert is not unacknowledged or the cadre has no part in it. */
bool sw_ladder_acknowledge(struct sw_engine *e, uint32_t index, uint32_t cadre, const char *how);
/* Does the same for an answer, which means the enum sw_case_event `event`, or anything else.
 * "Nobody met" in an evacuation does the opposite: the ladder goes on, even if it had stopped, and
 * that cadre can end it only with "moved" or a finding. */
void sw_ladder_follow_answer(struct sw_engine *e, uint32_t index, uint32_t cadre, uint8_t event,
                             const char *how);
/* Takes the next step at once, because a message to the cadre has failed that was decided at
 * `since`. Does nothing if that was not a message of the last step, or if only repeats are left. */
void sw_ladder_follow_failure(struct sw_engine *e, uint32_t index, uint32_t cadre, sw_time since);

/* Returns how long a minute of the ladders lasts. A drill shortens it. */
sw_time sw_ladder_minute(const struct sw_engine *e);
/* Returns how much early a step may be taken, together with that of another case. The rows of one
 * table arrive seconds apart, and would otherwise be split between two calls ten minutes apart. */
sw_time sw_ladder_leeway(const struct sw_engine *e);

/* The timer of a case's ladder: when it is due, or SW_TIME_NEVER, and its work. */
sw_time sw_ladder_wanted(const struct sw_engine *e, uint32_t index);
void sw_ladder_fire(struct sw_engine *e, uint32_t index);

#endif

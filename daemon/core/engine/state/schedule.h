/* schedule.h - future work: the subjects that are due on a day, and timers. */
#ifndef ENGINE_STATE_SCHEDULE_H
#define ENGINE_STATE_SCHEDULE_H

#include "core/engine/state/subjects.h"

/* The kinds of timer. Each has a row in the table `timers` of ticks.c. */
enum sw_timer_kind {
    SW_TIMER_CASE,
    SW_TIMER_PEOPLE,
    SW_TIMER_NOTICE,
    SW_TIMER_STORMS,
    SW_TIMER_CHANNEL,
    SW_TIMER_ALIVE,
    SW_TIMER_EXPIRY,
    SW_TIMER_APPLICATIONS,
    SW_TIMER_REVIEWS,
    SW_TIMER_WEEKLY,
    SW_TIMER_EMERGENCIES,
    SW_TIMER_VILLAGES,
    SW_TIMER_ITEM_LADDER,
    SW_TIMER_FEEDS,
    SW_TIMER_PAUSES,
    SW_TIMER_LADDER,
    SW_TIMER_DELETIONS,
    SW_TIMER_KINDS
};

/* The indexes of the two timers of the kind SW_TIMER_PEOPLE. PEOPLE_HANDOVER notifies cadres of the
 * cases that were reassigned to them, and PEOPLE_COUNT counts the households that have no
 * responsible cadre. */
enum { PEOPLE_HANDOVER, PEOPLE_COUNT };

/* ---- schedule.c --------------------------------------------------------------------------- */

/* Creates an empty schedule: no subject is due and no timer is set. */
struct sw_schedule *sw_schedule_new(void);
/* Frees the schedule. */
void sw_schedule_free(struct sw_schedule *s);
/* Empties the queue of subjects to evaluate and the queue of timers, before the saved state is
 * loaded from the database. Does not reset the subjects' own `due` days. */
void sw_schedule_clear(struct sw_schedule *s);
/* Saves the queue of subjects to evaluate and the queue of timers to a snapshot, or loads them into
 * a new schedule. */
void sw_schedule_walk(struct sw_walk *w, struct sw_schedule *s);
/* Removes and returns the next subject that is due today or earlier, or SW_NONE if there is none.
 */
uint32_t sw_take_due(struct sw_engine *e);
/* Drops the households outside `area` from the queue of subjects. This is only for a forecast. */
void sw_keep_due_in(struct sw_engine *e, uint32_t area);
/* Cancels the scheduled evaluation of every subject. */
void sw_nothing_due(struct sw_engine *e);
/* Returns the i-th entry of the timer queue, or NULL past the end. Entry 0 is the earliest; the
 * others are unordered. An entry's `who` holds the enum sw_timer_kind in its upper 32 bits, and the
 * index given to sw_timer_set() in the lower. The queue may still contain timers that have since
 * been moved or cancelled. */
const struct sw_due *sw_timer_at(const struct sw_engine *e, size_t i);
/* Removes the earliest entry of the timer queue, which must not be empty. */
void sw_timer_pop(struct sw_engine *e);
/* Sets a timer of the given kind for the instant `when`; does nothing for SW_TIME_NEVER. The module
 * that owns the timer must store the instant too. An entry fires only if it still equals the stored
 * instant, so a timer is moved or cancelled by changing that value. */
void sw_timer_set(struct sw_engine *e, sw_time when, enum sw_timer_kind what, uint32_t index);
/* Makes every household due for evaluation today. */
void sw_households_due(struct sw_engine *e);
/* Makes every household and every area due for evaluation today. */
void sw_all_due(struct sw_engine *e);
/* Sets the day on which the subject is next evaluated, replacing the previous day. SW_DAY_NEVER
 * cancels it. Does nothing during replay. */
void sw_set_due(struct sw_engine *e, uint32_t subject, sw_day day);

/* ---- expiry.c ----------------------------------------------------------------------------- */

/* Returns the instant at which an event of the type `st` with these field values ends, for an event
 * such as a hazard warning that gives an hour on its last day. Returns SW_TIME_NEVER if the event
 * gives no such hour. */
sw_time sw_expiry_of(const struct sw_engine *e, const struct sw_stream *st,
                     const struct sw_value *field);
/* Sets a timer for the hour at which an area's event, such as a hazard warning, ends, so that the
 * affected subjects are evaluated then. Does nothing unless that hour lies in the future. */
void sw_expiry_plan(struct sw_engine *e, const struct sw_stream *st, const struct sw_value *field);
/* Sets a timer for the end of every area event that ends at a given hour in the future. Called
 * after a start or a change of rules. */
void sw_expiries_plan(struct sw_engine *e);
/* Returns the instant at which a timer for the end of area events fires. Such a timer's index,
 * `minute`, is the number of minutes since 1970. */
sw_time sw_expiry_wanted(const struct sw_engine *e, uint32_t minute);
/* Receives the field values of one event of the stream `st` in the history of `area`. */
typedef void sw_expiry_visit(struct sw_engine *e, uint32_t area, const struct sw_stream *st,
                             const struct sw_value *field);
/* Calls `visit` for every stored event about an area, such as a hazard warning, whose type can give
 * an hour at which the event ends (`end_hour:` in schema.yaml). */
void sw_expiries_each(struct sw_engine *e, sw_expiry_visit *visit);

#endif

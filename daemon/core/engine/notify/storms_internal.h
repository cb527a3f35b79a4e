/* storms_internal.h - the storm guard's functions that only notify/ calls. */
#ifndef ENGINE_NOTIFY_STORMS_INTERNAL_H
#define ENGINE_NOTIFY_STORMS_INTERNAL_H

#include "core/engine/notify/notify_internal.h"

/* ---- alert_counts.c ----------------------------------------------------------------------- */

/* In the functions sw_alerts_*() and sw_storm_*() below, `rule` is the index of a rule,
 * OF_CORRECTIONS, OF_TASKS plus the index of a rule, or SW_NONE for all alerts of the county. */

/* Returns the name under which a rule's alerts are counted per day to detect storms, as an id in
 * the string table registry.texts. It is "*" if `rule` is SW_NONE, which stands for all rules. */
uint32_t sw_alerts_name(struct sw_engine *e, uint32_t rule);
/* Returns the record that counts today's alerts of the rule, creating it if needed. That may
 * invalidate pointers to other such records. */
struct sw_alerts *sw_alerts_of(struct sw_engine *e, uint32_t rule);
/* Returns the record that counts today's alerts of the rule, like sw_alerts_of(), and marks it to
 * be written to the database. Use it to change the record. */
struct sw_alerts *sw_alerts_edit(struct sw_engine *e, uint32_t rule);
/* Returns how many alerts the rule usually raises in a day: the 90th percentile of the recent days
 * that had alerts, or 0 if there were none. Alerts that a storm held and never released are left
 * out. */
uint32_t sw_alerts_usual(struct sw_engine *e, uint32_t rule);
/* Returns the most alerts that the rule raised on one of the last `days` days, without those that a
 * storm held and never released. */
uint32_t sw_alerts_peak(struct sw_engine *e, uint32_t rule, int32_t days);
/* Returns how many of today's alerts of the rule were orange or red. */
uint32_t sw_alerts_serious(struct sw_engine *e, uint32_t rule);
/* Checks whether nearly all of today's alerts of the rule lie in one village or township. */
bool sw_alerts_are_local(struct sw_engine *e, uint32_t rule);
/* Adds the alert that `t` requests to today's counts, which are used to detect storms. Alerts
 * caused by an event about a whole area, such as a flood, and emergencies are not counted. */
void sw_alerts_count(struct sw_engine *e, const struct sw_notice_request *t);
/* Takes a withdrawn alert out of today's counts, unless it has already been sent. */
void sw_alerts_uncount(struct sw_engine *e, uint32_t index);

/* ---- storm.c ------------------------------------------------------------------------------ */

/* Detects storms: holds the new notices of rules that have raised far more alerts today than usual,
 * and notifies the county of each new storm. */
void sw_storm_guard(struct sw_engine *e);
/* Holds or lets pass all notices that wait for the end of a table, by the present counts.
 * Invalidates pointers to notices. */
void sw_storm_evaluate_table(struct sw_engine *e);
/* Checks whether the rule has raised enough alerts today for a storm, and no supervisor has
 * released them. If `rule` is SW_NONE, checks the total of all rules, without the alerts that are
 * held already. */
bool sw_storm_is_too_much(struct sw_engine *e, uint32_t rule);
/* Returns the index of the storm that holds today's alerts of the rule, starting one if needed. The
 * county is then notified: at once if the count `is_complete`, and otherwise after a few minutes.
 * That invalidates pointers to notices. */
uint32_t sw_storm_of(struct sw_engine *e, uint32_t rule, bool is_complete);
/* Returns what the steps of cases call the storm with index `number`. */
struct sw_str sw_storm_title(struct sw_engine *e, uint32_t number);
/* Sends the county's notice of a storm with the present counts, unless the storm has ended. */
void sw_storm_report_send(struct sw_engine *e, const struct sw_notice *n);
/* Checks whether `n` is the first of its case's notices that its storm holds. This lets callers
 * count each case once. */
bool sw_notice_is_first_held(const struct sw_engine *e, const struct sw_notice *n);
/* Puts the notices that a storm (SW_NONE: any storm) holds into the send queue. They are then
 * released or checked again over several ticks, because a storm can hold tens of thousands. */
void sw_storm_queue_held(struct sw_engine *e, uint32_t number);
/* Lowers the count of held cases of the storm that holds the notice `n`. Call it before a notice
 * changes state. It does nothing unless `n` is the last notice of its case that the storm holds. */
void sw_storm_leave(struct sw_engine *e, const struct sw_notice *n);
/* Ends the storms that no longer hold back any case. */
void sw_storms_end(struct sw_engine *e);
/* Handles a notice that a storm holds and that was taken from the send queue. Its case is released
 * if the storm has been; otherwise the case's notices are dropped if they are no longer needed. */
void sw_storm_handle_notice(struct sw_engine *e, const struct sw_notice *n);
/* Checks whether the rule's alerts in the area `place` may be due to a disaster such as a flood:
 * that area, or one that contains it, had an event in the last seven days of a type that the rule
 * reads. A survey of all villages counts as one, since it is no storm either. */
bool sw_is_disaster(const struct sw_engine *e, uint32_t place, uint32_t rule);

/* ---- storm_queue.c ------------------------------------------------------------------------ */

/* Checks whether the case is red or an emergency, so that no storm may hold it. */
bool sw_skips_storms(const struct sw_engine *e, uint32_t index);
/* Releases all held notices of one case. If the first message about the case is among them, its
 * deadline starts now. */
void sw_storm_release_case(struct sw_engine *e, uint32_t index);
/* Releases a case from its storm before its turn, and adds a step that says `why`. Does nothing if
 * no storm holds the case. */
void sw_storm_release_early(struct sw_engine *e, uint32_t index, const char *why);
/* Drops a case's held notices that are obsolete. */
void sw_storm_drop_obsolete(struct sw_engine *e, uint32_t index);
/* Returns the next time of day at which storms drain. */
sw_time sw_storm_next_morning(const struct sw_engine *e);
/* Sets the time at which the storm with index `number` drains next. */
void sw_storm_plan_drain(struct sw_engine *e, uint32_t number, sw_time at);
/* Queues the timer of every undecided storm. */
void sw_storms_restore_timers(struct sw_engine *e);

/* ---- tasks.c ------------------------------------------------------------------------------ */

/* Checks whether a storm holds tasks instead of alerts. Held alerts are released automatically,
 * some each day, but held tasks are not. */
bool sw_storm_holds_tasks(const struct sw_engine *e, const struct sw_storm *s);
/* Puts the tasks that a new day or new rules have raised on the task list, or holds them as a storm
 * if a rule has raised too many. Does nothing until every subject that is due today has been
 * evaluated. */
void sw_tasks_guard(struct sw_engine *e);
/* Recounts how many tasks each storm holds back, after the engine's state has been loaded from the
 * database. */
void sw_tasks_loaded(struct sw_engine *e);
/* Puts the tasks that a storm holds on the task list. Does nothing for a storm of alerts. */
void sw_tasks_release(struct sw_engine *e, struct sw_storm *s);
/* Returns the index of the rule that raised the tasks which the storm `s` holds back. Returns
 * SW_NONE if the storm holds alerts instead of tasks, or if the rule no longer exists. */
uint32_t sw_tasks_rule(const struct sw_engine *e, const struct sw_storm *s);

#endif

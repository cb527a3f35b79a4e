/* storms.h - storms, which hold the alerts of a rule that suddenly raises too many, and the order
 * in which their cases leave. The conventions are those of notify.h. */
#ifndef ENGINE_NOTIFY_STORMS_H
#define ENGINE_NOTIFY_STORMS_H

#include "core/engine/notify/notify.h"

enum sw_storm_state { STORM_HELD, STORM_RELEASED, STORM_OVER, STORM_STATES };

/* The names of enum sw_storm_state in rows and lists, ending with NULL. */
extern const char *const sw_storm_states[];

/* An unusual number of alerts or tasks on one day, or the cases that go-live leaves. People refer
 * to a storm by its index plus one. */
struct sw_storm {
    sw_time at, ended;
    sw_time drain_at; /* when the next cases leave, unless a supervisor releases them all */
    /* the name of the rule that caused the storm, as an id in registry.texts; SW_NONE if the storm
     * is in the total of all rules */
    uint32_t rule;
    /* who released the storm, and why, as ids in registry.texts; or SW_NONE */
    uint32_t by, reason;
    /* how many alerts the storm's rule, or the whole county, raises on a usual day */
    uint32_t usual;
    uint32_t bound; /* the number of alerts up to which there would have been no storm */
    uint32_t held;  /* how many cases or tasks the storm has held in total */
    uint32_t left;  /* how many cases or tasks the storm still holds */
    uint8_t state;  /* enum sw_storm_state */
};

/* Returns the number of storms, including those that have ended. */
uint32_t sw_n_storms(const struct sw_engine *e);
/* Returns storm `i`, which must exist. Storms are in the order in which they began. */
const struct sw_storm *sw_storm_get(const struct sw_engine *e, uint32_t i);
/* Returns the label of the rule that caused the storm, or "全县" (whole county) if the storm is in
 * the total of all rules. */
struct sw_str sw_storm_label(struct sw_engine *e, const struct sw_storm *s);
/* Holds the first messages about cases that have just been requested in the storm of go-live. Call
 * it after each sw_clocks_end_backfill(). */
void sw_storm_hold_go_live(struct sw_engine *e);
/* Applies SW_TABLE_BEGINS. Alerts that may be part of a storm then wait for the table's end. */
void sw_storm_begin_table(struct sw_engine *e);
/* Applies SW_TABLE_ENDS, which holds those alerts or lets them pass. */
void sw_storm_end_table(struct sw_engine *e);
/* Checks whether a storm is that of go-live, which has no rule. */
bool sw_storm_is_go_live(const struct sw_engine *e, const struct sw_storm *s);
/* Returns the index of the storm that holds a notice about the case, or SW_NONE. */
uint32_t sw_storm_holding(const struct sw_engine *e, uint32_t index);
/* Rewords the unsent alerts of a case that a visitor has just raised and answered, so that nobody
 * is sent to the family again. The caller owes the visitor a confirmation. */
void sw_alerts_follow_visit(struct sw_engine *e, uint32_t index, uint32_t visitor);
/* Checks whether the cadre has been sent an alert of the case, and no further text of it waits. */
bool sw_has_all_alerts(struct sw_engine *e, uint32_t index, uint32_t cadre);
/* Drops only the visitor's own copy of the news that their finding has just raised, in a case that
 * still owes a visit. The caller owes the visitor a confirmation. */
void sw_alert_spare_visitor(struct sw_engine *e, uint32_t index, uint32_t visitor);

/* Returns a township's visits for a whole week. */
uint32_t sw_visits_per_week(const struct sw_engine *e);
/* Returns the Monday of the week that contains `day`. */
sw_day sw_monday(sw_day day);

/* A case that waits for its turn in its township. */
struct sw_waiting {
    double score;
    sw_time expected; /* when its turn comes at this rank; 0 if that is not known */
    uint32_t index;
    uint32_t storm;    /* the index of the storm that holds it */
    uint32_t township; /* the result of sw_township_of() */
    uint32_t rank;     /* the position among the storm's cases in the township, from 1 */
    int32_t days;      /* the working days that it has waited */
    uint8_t level;
    /* a rule sets the level by itself without points, or sets a deadline of its own */
    bool has_hard_cause;
};

/* Waiting cases, sorted by storm, township and rank. */
struct sw_ranking {
    struct sw_waiting *at;
    size_t n;
};

/* Returns the cases that storms hold. The highest level ranks first. Within a level come those with
 * a hard cause, and then the highest score. The array is in the engine's arena. It may scan all
 * notices. */
struct sw_ranking sw_waiting_ranked(struct sw_engine *e);
/* Updates the unsent notices of the cases that the input has changed. A held case leaves its storm
 * if it has ended, has been answered or has become an emergency; otherwise its deadline is held. */
void sw_storms_follow(struct sw_engine *e);

/* Applies "storm.release". Refuses to release a storm that is not held. */
enum sw_verdict sw_storm_apply(struct sw_engine *e, const struct sw_envelope *env);

/* Returns when the storm with index `number` drains next, or SW_TIME_NEVER. */
sw_time sw_storm_drain_wanted(const struct sw_engine *e, uint32_t number);
/* Releases one day's visits of each township from the storm with index `number`. */
void sw_storm_drain_fire(struct sw_engine *e, uint32_t number);

#endif

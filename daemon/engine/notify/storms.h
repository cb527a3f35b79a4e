/* storms.h - too much at once, and what people want to hear nothing of: alerts are counted, storms
 * hold them, silences hush them, and supervisors decide about both. Private to engine; a part of
 * notices.h. */
#ifndef ENGINE_STORMS_H
#define ENGINE_STORMS_H

#include "engine/cases/cases.h"

struct sw_notice;

/* In the place of a rule: corrections that new rules brought; from OF_TASKS on, a rule's tasks. */
enum { OF_CORRECTIONS = RULES_MAX, OF_TASKS };

/* Alerts of a rule on a day; of today also those of each place. */
struct sw_alerts {
    sw_day day;
    uint32_t rule, place; /* text numbers of its name and code; of "*": any */
    uint32_t n, held;
    bool released; /* somebody said they are right */
};

enum sw_storm_state { STORM_HELD, STORM_RELEASED, STORM_DISCARDED, STORM_OVER, STORM_STATES };

struct sw_storm {
    sw_time at, ended;
    uint32_t rule;         /* text number of the rule's name; SW_NONE: the whole county */
    uint32_t by, reason;   /* text numbers; SW_NONE */
    uint32_t usual, bound; /* alerts of a usual day; how many would have gone unasked */
    uint32_t held, red;    /* cases, and those on the highest level among them */
    uint32_t left;         /* of them: still held */
    uint32_t discarded;    /* of them: dropped by a discard that was not undone */
    uint8_t state;         /* a discard that spares some cases leaves the storm STORM_HELD */
};

/* The cases that a storm holds now, by level; and those of them that a discard would spare. */
struct sw_storm_counts {
    uint32_t held[LEVELS_MAX + 1], spared[LEVELS_MAX + 1];
};

/* The visits that a township was given in the budget period that contains `day`. */
struct sw_visit_count {
    sw_day day;
    uint32_t n;
};

struct sw_silence {
    sw_time at, ended;        /* ended: 0 while it holds */
    uint32_t rule;            /* text number of the rule's name; SW_NONE: any rule */
    uint32_t area, household; /* SW_NONE: any */
    uint32_t by, reason, ended_by;
    uint32_t hushed; /* notices so far */
    sw_day until;    /* the last day */
    uint8_t level;   /* the highest it hushes; of one to come 0: not said */
};

/* What supervisors do about them, and about texts that they read. */
#define SW_STORM_RELEASE "storm.release"
#define SW_STORM_DISCARD "storm.discard"
#define SW_STORM_UNDO    "storm.undo"
#define SW_SILENCE_ADD   "silence.add"
#define SW_SILENCE_END   "silence.end"
#define SW_REPLY_DONE    "reply.done"
#define SW_REPLY_PLACE   "reply.place"

/* ---- alerts.c ------------------------------------------------------------------------------- */

/* Text number of what a rule's are called; SW_NONE: those of the whole county. */
uint32_t sw_alerts_name(struct sw_engine *e, uint32_t rule);
/* Today's of it. The second to change them. */
struct sw_alerts *sw_alerts_of(struct sw_engine *e, uint32_t rule);
struct sw_alerts *sw_touch_alerts(struct sw_engine *e, uint32_t rule);
/* How many nine of ten days with any alerts stayed within. */
uint32_t sw_alerts_usual(struct sw_engine *e, uint32_t rule);
/* Nearly all of a rule's of today lie in one village or township. */
bool sw_alerts_are_local(struct sw_engine *e, uint32_t rule);
/* An alert of a case was made: count it, unless an event over the place is behind it. */
void sw_alerts_count(struct sw_engine *e, const struct sw_telling *t);
/* Today's alert of a case never was, and has not gone. */
void sw_alerts_take_back(struct sw_engine *e, uint32_t index);
void sw_alerts_pass_day(struct sw_engine *e);
/* Rows of all that was counted. */
void sw_alerts_keep_all(struct sw_engine *e);

/* ---- storm.c -------------------------------------------------------------------------------- */

/* Hold what is too much of new notices; tell the county once. */
void sw_storm_guard(struct sw_engine *e);
/* The rule gives too much today, or (SW_NONE) the county has beside what is held of it. */
bool sw_storm_is_too_much(struct sw_engine *e, uint32_t rule);
/* The storm that holds today's of a rule, begun when there is none. */
uint32_t sw_storm_of(struct sw_engine *e, uint32_t rule);
/* The county hears of storms from this number on. */
void sw_storms_tell(struct sw_engine *e, uint32_t from);
/* After new rules: what is held and has no cause any more is settled, each in its turn. */
void sw_storm_recheck(struct sw_engine *e);
/* The notice will not wait for its storm any more; those that hold nothing then are over. */
void sw_storm_leave(struct sw_engine *e, const struct sw_notice *n);
void sw_storms_end(struct sw_engine *e);
/* The turn of a notice that a storm holds: the storm is over, or rules are new. */
void sw_storm_look(struct sw_engine *e, const struct sw_notice *n);
/* Lets the notices go that storm `number` holds of one case. The case's deadline starts now. */
void sw_storm_release_case(struct sw_engine *e, uint32_t index, uint32_t number);
/* Counts what a storm holds; O(notices). Storms of tasks hold no cases. */
struct sw_storm_counts sw_storm_count(const struct sw_engine *e, uint32_t number);
/* Returns the "storm.held" webhook body for the county's groups. */
struct sw_str sw_storm_event(struct sw_engine *e, uint32_t number);
/* Notices and storms were read back: some were to have their turn. */
void sw_storms_back(struct sw_engine *e);
/* How people call its rule, or the county. */
struct sw_str sw_storm_label(struct sw_engine *e, const struct sw_storm *s);
/* Whether two rules read a stream of which events come over places, or a household's. */
bool sw_rules_share(const struct sw_ruleset *rs, uint32_t a, uint32_t b);
/* An event over a place that the rule reads lies over the place, or an area around it. */
bool sw_is_disaster(const struct sw_engine *e, uint32_t place, uint32_t rule);
/* Applies "storm.release", "storm.discard" or "storm.undo". */
enum sw_verdict sw_storm_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- storm_review.c ------------------------------------------------------------------------- */

/* Returns the instant one working day after the storm began, from which its red cases leave. */
sw_time sw_storm_grace_end(const struct sw_engine *e, const struct sw_storm *s);
/* Returns when a storm that is held is reviewed next. */
sw_time sw_storm_next_review(const struct sw_engine *e, const struct sw_storm *s);
/* Sets the timer for the next review. Call it whenever a storm begins to hold, and once a day. */
void sw_storm_review_plan(struct sw_engine *e);
/* The timer, for ticks.c. */
sw_time sw_storm_review_wanted(const struct sw_engine *e, uint32_t index);
void sw_storm_review_fire(struct sw_engine *e, uint32_t index);

/* ---- visit_budget.c ------------------------------------------------------------------------- */

/* Takes one visit from the budget of the subject's township. Returns false, and changes nothing, if
 * the budget of this day or week is used up. */
bool sw_visit_budget_take(struct sw_engine *e, uint32_t subject);

/* ---- tasks.c -------------------------------------------------------------------------------- */

/* What time asked of people, when everybody is judged: it is seen, or held as a storm. */
void sw_tasks_guard(struct sw_engine *e);
/* They were read back. */
void sw_tasks_back(struct sw_engine *e);
/* Of a storm that holds tasks: they are asked after all, or not. */
void sw_tasks_end(struct sw_engine *e, struct sw_storm *s, bool release);
/* Has the tasks that a storm discarded raised again; if they are still too many, a new storm holds
 * them. Does nothing for a storm of notices. */
void sw_tasks_undo(struct sw_engine *e, const struct sw_storm *s);
/* Whose tasks a storm holds, SW_NONE: it holds notices; what such a storm is called. */
uint32_t sw_tasks_rule(const struct sw_engine *e, const struct sw_storm *s);
struct sw_str sw_tasks_name(struct sw_engine *e, uint32_t rule);

/* ---- silences.c ----------------------------------------------------------------------------- */

enum sw_verdict sw_silence_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Whether it would hush somebody now or may, of how many, and up to which level; and
 * whether that is too broad. `rule`: its number today, SW_NONE: any. */
bool sw_silence_hushes(const struct sw_engine *e, const struct sw_silence *s, uint32_t rule,
                       uint32_t household);
uint32_t sw_silence_of_all(const struct sw_engine *e, uint32_t rule);
uint8_t sw_silence_level(const struct sw_engine *e, const struct sw_silence *s, uint32_t rule);
enum sw_refusal sw_silence_check(const struct sw_engine *e, const struct sw_silence *s,
                                 uint32_t rule, struct sw_err *err);
/* The silence that hushes a notice, SW_NONE: none does. */
uint32_t sw_silence_of(const struct sw_engine *e, const struct sw_notice *l);

/* ---- acts.c --------------------------------------------------------------------------------- */

/* What a silence is to be. */
enum sw_refusal sw_silence_read(const struct sw_engine *e, const struct sw_json *data,
                                struct sw_silence *s, uint32_t *rule, struct sw_err *err);
/* Who acts, and why: both are said. */
enum sw_refusal sw_act_who(const struct sw_envelope *env, struct sw_str *by, struct sw_str *reason,
                           struct sw_err *err);
/* "storm/3" with {"by","reason"}: which of so many, counted from 1; *number counts from 0. */
enum sw_refusal sw_act_read(const struct sw_envelope *env, const char *kind, uint32_t n,
                            uint32_t *number, struct sw_str *by, struct sw_str *reason,
                            struct sw_err *err);

#endif

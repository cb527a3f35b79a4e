/* deadlines.h - case deadlines, and the reminder and escalation stages tied to them. Included by
 * rules.h; private to rules/, engine/ and explain/. */
#ifndef RULES_DEADLINES_H
#define RULES_DEADLINES_H

#include <shouwang/rules/ruleset.h>

enum { HOURS_MAX = 720 }; /* longest deadline that can be given in hours */

/* The time allowed for an action. At most one of the three numbers is set. If all are 0, the
 * deadline is only a text and is not enforced. */
struct sw_term {
    struct sw_str text; /* the deadline as shown in messages; may be empty */
    /* the time allowed, in working days, clock hours or working hours */
    int32_t days, hours, work_hours;
};

/* The action taken when a given percentage of the allowed time has passed. */
enum sw_stage_action { STAGE_REMINDS, STAGE_ESCALATES };
enum sw_stage_vacant { VACANT_NEXT, VACANT_HOLD };
struct sw_stage {
    /* When this reminder or escalation is due, and its repeat interval (0 for no repeat). Both are
     * percentages of the time allowed until the deadline. */
    int32_t at, every;
    uint8_t does, vacant;
};

enum { STAGES_MAX = 16 };

/* A step of a ladder, by which a red alert climbs while nobody has acknowledged it. */
enum sw_ladder_kind { LADDER_EMERGENCY, LADDER_RED, LADDERS };
enum sw_called { CALL_VILLAGE, CALL_TOWNSHIP, CALL_COUNTY };
struct sw_ladder_step {
    int32_t minutes; /* after the alert; 0 ends a list of steps */
    int32_t every;   /* in the last step, the minutes after which all are repeated; else 0 */
    uint8_t call;    /* an enum sw_called */
};

struct sw_rule;
struct sw_yaml;

/* Returns when the stage `s` is next due after `done` percent of the allowed time have passed, also
 * as a percentage. Returns 0 if it is over and does not repeat. */
int32_t sw_stage_next(const struct sw_stage *s, int32_t done);
/* Returns the earliest result of sw_stage_next() for the list `s`, or 0 if no stage is left. */
int32_t sw_stages_next(const struct sw_stage *s, int32_t done);
/* Returns true if the time allowed is given as a number of days or hours, rather than only as a
 * text. */
static inline bool sw_term_is_set(const struct sw_term *t)
{
    return t->days > 0 || t->hours > 0 || t->work_hours > 0;
}

#endif

/* roll.h - recognises the events by which one account would take back or lower a record, change
 * whose record it is, or change who is monitored. engine/held/guard.c holds them for a second
 * person. */
#ifndef ENGINE_REVIEW_ROLL_H
#define ENGINE_REVIEW_ROLL_H

#include "core/engine/feeds/feeds.h"
#include "core/engine/held/held_events.h"
#include "core/engine/review/review.h"
#include "core/model/register_rows.h"

/* The attribute HELD_PART names the part of an event that waits: one of the three
 * words below, or else fields of the event's data and HELD_CLAIM, each followed by a space. */
#define HELD_WHOLE "*"
/* A correction of an unknown record, or bad news with an earlier day or another type: its data
 * counts at once, and only its reversal waits. */
#define HELD_REVERSAL "*reversal"
/* An event whose reversal waits in the same act. It counts if that reversal is not approved. */
#define HELD_PAIR "*pair"
/* A registration brings large pending bills to a family. They count there at once, but also stay
 * on the county's list. */
#define HELD_CLAIM "*claim"

/* ---- roll.c ------------------------------------------------------------------------------- */

/* Returns the part of an event that needs a second person, or an empty text. An event that will be
 * refused needs nobody. */
struct sw_str sw_roll_part(struct sw_engine *e, const struct sw_envelope *env);
/* Returns the household under which a held event is listed, or SW_NONE for a command. */
uint32_t sw_roll_household(struct sw_engine *e, const struct sw_envelope *env);
/* Adds the effects of a held event to the review item of the current act. */
void sw_roll_hold(struct sw_engine *e, const struct sw_envelope *env);

/* ---- take_back.c -------------------------------------------------------------------------- */

/* Returns the text under which a batch of held events notes that it reverses this event. */
struct sw_str sw_reversal_note(struct sw_engine *e, struct sw_str source, struct sw_str id);

/* ---- roll_effect.c ------------------------------------------------------------------------ */

/* Returns the name by which a batch of held events finds the n-th one of a household. */
struct sw_str sw_roll_entry(struct sw_engine *e, uint32_t household, uint32_t n);
/* Checks whether the held part of an event includes this field. */
bool sw_part_has(struct sw_str part, struct sw_str field);

#endif

/* setup.h - the guided go-live of a new county, and the storm that it leaves. Layer: engine.
 *
 * Go-live lasts from the event "setup.begin" to "setup.finish". Meanwhile the county runs on the
 * real clock and opens cases, but sends no message and counts no deadline. The unanswered cases at
 * its end, or at the end of a backfill, are held in a storm. */
#ifndef ENGINE_SETUP_H
#define ENGINE_SETUP_H

#include "core/engine/viewer/viewer.h"

/* The event types of the commands. All need the fields "by" and "reason". */
#define SW_SETUP_BEGIN  "setup.begin"
#define SW_SETUP_FINISH "setup.finish"

/* The account and viewer id of the person who has opened the installer's link. */
#define SW_FIRST_ADMINISTRATOR "setup"

/* Checks whether go-live has begun and is not finished. */
bool sw_engine_in_setup(const struct sw_engine *e);
/* Returns the day on which go-live or the backfill ended, or the county's first day if it had
 * neither. Returns SW_DAY_NEVER until then. */
sw_day sw_engine_live_since(const struct sw_engine *e);
/* Checks whether go-live may begin or continue. It may begin only while no backfill runs and no
 * area, household or cadre has ever been registered. */
bool sw_engine_may_set_up(const struct sw_engine *e);
/* Checks whether `account` is the first administrator and go-live is unfinished. That person needs
 * no second person for any change. */
bool sw_is_first_administrator(const struct sw_engine *e, struct sw_str account);
/* Fills *out with the viewer for the first administrator, who has no phone and may do everything
 * except export lists and read audit records. Returns false unless go-live is unfinished. */
bool sw_viewer_first_administrator(const struct sw_engine *e, sw_time now, struct sw_viewer *out);

enum { SW_SUPERVISORS_MAX = 20 };
/* Stores in `ids` the borrowed cadre ids of the people who can log in today and decide for the
 * whole county, one for each phone. Returns their number. */
size_t sw_setup_supervisors(const struct sw_engine *e, struct sw_str ids[SW_SUPERVISORS_MAX]);

/* Returns the number of cases that storms hold, including the storm of go-live. */
uint32_t sw_held_case_count(const struct sw_engine *e);

#endif

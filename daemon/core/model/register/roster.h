/* roster.h - the duty roster: who is on duty for a township or the county at an instant.
 * Layer: model. Pure. */
#ifndef MODEL_ROSTER_H
#define MODEL_ROSTER_H

#include <shouwang/model/registry.h>

/* A period in which the same shift of an area counts, or none does. */
struct sw_watch {
    sw_time from, until; /* `until` is SW_TIME_NEVER after the last shift */
    struct sw_crew crew; /* without those who have left the staff */
};

/* Checks whether an area is a township or the county, which alone have rosters. */
bool sw_area_has_roster(const struct sw_registry *r, uint32_t area);
/* Returns the area's watch that includes the instant `at`. The next one includes its `until`. */
struct sw_watch sw_watch_at(const struct sw_registry *r, uint32_t area, sw_time at);

/* Checks whether the crew's member at this position leads it. */
static inline bool sw_crew_is_leader(const struct sw_crew *crew, uint32_t position)
{
    return position + crew->n_leaders >= crew->n;
}

/* Returns the cadre's position in a crew, or SW_NONE. */
uint32_t sw_crew_find(const struct sw_crew *crew, uint32_t cadre);
/* Adds a cadre as the last of the leaders or of the others, unless the crew has them already.
 * Returns false if it is full. */
bool sw_crew_add(struct sw_crew *crew, uint32_t cadre, bool is_leader);
/* Returns the ids of the crew's leaders or of its other members, as registry.shift has them. */
struct sw_str sw_crew_ids(const struct sw_registry *r, const struct sw_crew *crew, bool of_leaders,
                          struct sw_arena *arena);
/* Returns a period in Chinese, such as "2026年3月7日18:00至3月9日08:00". */
struct sw_str sw_shift_period_text(const struct sw_zone *zone, sw_time from, sw_time until,
                                   struct sw_arena *arena);

#endif

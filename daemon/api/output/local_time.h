/* local_time.h - shows instants in the county's time zone, wherever the program runs.
 * The zone is a setting of the process; use these functions from one thread only. */
#ifndef OUTPUT_LOCAL_TIME_H
#define OUTPUT_LOCAL_TIME_H

#include <shouwang/base/date.h>
#include <shouwang/base/zone.h>

/* Names the configuration file (borrowed) whose schema.yaml gives the zone. The files are read when
 * a time is first shown. If they cannot be read, the machine's zone is used. */
void sw_local_time_configure(const char *config_path);
/* Returns the county's zone, or NULL if its files cannot be read. */
const struct sw_zone *sw_local_zone(void);
/* Returns how many seconds the zone is ahead of UTC at the instant `at`. */
int32_t sw_local_utc_offset(sw_time at);
/* Writes `at` as "2026-11-21 08:30:00" and returns `out`. */
const char *sw_local_time(sw_time at, char out[32]);

#endif

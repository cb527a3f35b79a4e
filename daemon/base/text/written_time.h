/* written_time.h - reads days and times that people write without a year, a date or an hour, as on
 * a duty roster: "3月7日（周六）", "3.7-3.9", "18:00至次日8时", "sat 18:00".
 * Layer: base. Pure. */
#ifndef BASE_WRITTEN_TIME_H
#define BASE_WRITTEN_TIME_H

#include <shouwang/base/zone.h>

/* The parts that a text gives of an instant. All zeros stand for a text that gives none. */
struct sw_written_time {
    int32_t year, month, day; /* each 0 if it is not given */
    int32_t weekday;          /* from 1 for Monday to 7, or 0 */
    int32_t minutes;          /* since midnight, up to 24:00 */
    bool has_time;
    bool is_next_day; /* the text says 次日 or "tomorrow" */
};

/* Reads an instant into *from, and the end of a range into *until. Leaves the parts that the text
 * lacks as they are. If `until` is NULL, a range is an error. Words in brackets are skipped.
 * Returns false if anything else is not understood. */
bool sw_written_time_read(struct sw_str text, struct sw_written_time *from,
                          struct sw_written_time *until);
/* Finds the day that is meant, seen from the day `near`. A missing year is the nearest one. Without
 * a month, it is the first such day from `near` on. Returns false if there is no such day. */
bool sw_written_day(const struct sw_written_time *w, sw_day near, sw_day *day);
/* Returns the instant that lies `minutes` after the start of a local day. */
sw_time sw_local_instant(const struct sw_zone *zone, sw_day day, int32_t minutes);

#endif

/* outside_queues.h - the queues that wait for a person, but that only the daemon can count.
 * Layer: engine. */
#ifndef ENGINE_REVIEW_OUTSIDE_QUEUES_H
#define ENGINE_REVIEW_OUTSIDE_QUEUES_H

#include <shouwang/engine/engine.h>

/* The event that reports the counts for the reminders. Its data has each under the queue's name. */
#define SW_QUEUES_COUNTED "queues.counted"

enum sw_outside_queue {
    SW_QUEUE_UPLOADS, /* those that are unconfirmed or have failed */
    SW_QUEUE_REFUSED_ROWS,
    SW_QUEUE_REJECTED_EVENTS,
    SW_QUEUE_GAPS, /* events whose sequence numbers are missing */
    SW_OUTSIDE_QUEUES
};
/* The names of the queues, which are also their kinds of review item. */
extern const char *const sw_outside_queue_names[SW_OUTSIDE_QUEUES];

struct sw_outside_counts {
    uint32_t of[SW_OUTSIDE_QUEUES];
};

/* Returns the counts that were last reported. */
struct sw_outside_counts sw_outside_counts(const struct sw_engine *e);
/* Makes a view of the engine list these newer counts, which must outlive it. */
void sw_outside_counts_use(struct sw_engine *view, const struct sw_outside_counts *counts);
/* Returns when today's reminders are due, or SW_TIME_NEVER. */
sw_time sw_reminders_due(const struct sw_engine *e);

#endif

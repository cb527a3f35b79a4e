/* queues.h - x */
#ifndef Y_H
#define Y_H

#include "api/daemon.h"
#include <ev.h>

struct sw_queue_reporter {
    struct sw_api *api;
    ev_timer timer;
    sw_time counted_for; /* the time of the reminders for which it has last counted */
};

/* Counts the queues outside the engine. If the database cannot be read, its queues keep the counts
 * that the engine has. */
struct sw_outside_counts sw_queues_count(struct sw_api *api);
/* Starts the timer that reports those counts to the engine. */
void sw_queue_reporter_start(struct sw_queue_reporter *r, struct sw_api *api);
/* Submits the daemon's own event about "NOUN/county", with the JSON object `data`. Returns false if
 * the service cannot take it now. */
bool sw_api_report(struct sw_api *api, const char *type, const char *noun, struct sw_str data);

#endif

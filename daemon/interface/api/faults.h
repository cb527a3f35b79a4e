/* faults.h - watches everything that alerts need to come in and go out. Layer: api. */
#ifndef API_FAULTS_H
#define API_FAULTS_H

#include "interface/api/daemon.h"

struct sw_fault_watch;

/* Starts the watch. `first_missed` is sw_engine_next_moment() of the county as it was loaded. */
struct sw_fault_watch *sw_fault_watch_start(struct sw_api *api, struct sw_http *http,
                                            sw_time first_missed);
/* Stops and frees the watch. Call it before the service is closed. Accepts NULL. */
void sw_fault_watch_stop(struct sw_fault_watch *watch);

#endif

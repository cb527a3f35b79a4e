/* faults.h - watches everything that alerts need to come in and go out. Layer: api. */
#ifndef API_FAULTS_H
#define API_FAULTS_H

#include "api/daemon.h"

struct sw_fault_watch;

/* Starts the watch. `first_missed` is sw_engine_next_moment() of the county as it was loaded. */
struct sw_fault_watch *sw_fault_watch_start(struct sw_api *api, struct sw_http *http,
                                            sw_time first_missed);
/* Stops and frees the watch. Call it before the service is closed. Accepts NULL. */
void sw_fault_watch_stop(struct sw_fault_watch *watch);

struct sw_last_backup {
    bool is_expected; /* backups are set up on this machine */
    bool is_overdue;  /* they are, and none has succeeded within 36 hours of the county's time */
    sw_time at;       /* 0 if none has succeeded */
};
/* Reads the stamp that shouwang-backup writes after a run in which every command succeeded. */
struct sw_last_backup sw_last_backup(const struct sw_api *api);

#endif

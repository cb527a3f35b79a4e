/* standby.h - waits until this daemon may open a county that several machines share. */
#ifndef SERVICE_STANDBY_H
#define SERVICE_STANDBY_H

#include "service/loop/service.h"
#include "service/store/lock.h"
#include "service/store/replay.h"

/* Follows the log in *conf->followed until the county's lock is taken, and returns the lock. From
 * then on, losing it ends the process. Meanwhile it runs conf->loop, and keeps *warm_pos at the log
 * position from which it would take over, which is 0 while it is loading or cannot follow.
 *
 * Of the rest of `conf`, only the database, key file and snapshot are used; for `silence` see
 * struct sw_lock_conf. Logs the reason and returns NULL if this daemon could not run the county. */
struct sw_lock *sw_stand_by(const struct sw_service_conf *conf, sw_time silence, int64_t *warm_pos);

#endif

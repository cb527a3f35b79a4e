/* standby.h - waits until this daemon may open a county that several machines share. */
#ifndef SERVICE_STANDBY_H
#define SERVICE_STANDBY_H

#include <shouwang/service/service.h>
#include <shouwang/store/lock.h>

/* Blocks until the county's lock is taken, and returns it. From then on, losing the lock ends the
 * process. Of `conf`, only the database, key file and snapshot are used; for `silence` see struct
 * sw_lock_conf. Logs the reason and returns NULL if this daemon could not run the county. */
struct sw_lock *sw_stand_by(const struct sw_service_conf *conf, sw_time silence);

#endif

/* backups.h - the condition of the backups, as the running daemon reports it. Layer: api. */
#ifndef API_BACKUPS_H
#define API_BACKUPS_H

#include "backup/backup.h"
#include <shouwang/api/daemon.h>
#include <shouwang/base/json.h>

/* Returns the present condition of the backups and of the recovery kit. */
struct sw_backup_health sw_api_backups(const struct sw_api *api);
/* Writes that condition into the open JSON object: "trouble" and "kit" as words, and "backup_us"
 * and "offsite_us" as microseconds since 1970, or 0 for never. */
void sw_api_backups_put(const struct sw_api *api, struct sw_jw *w);
/* Prints the object written by sw_api_backups_put() as lines of `shouwang status`. */
void sw_api_backups_print(const struct sw_json *backup, FILE *out);

struct sw_backup_watch;
/* Starts alerting the county, once a day, while the backups are in trouble. */
struct sw_backup_watch *sw_backup_watch_start(struct sw_api *api);
/* Stops and frees the watch. Call it before the service is closed. Accepts NULL. */
void sw_backup_watch_stop(struct sw_backup_watch *watch);

#endif

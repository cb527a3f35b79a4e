/* backups.h - the condition of the backups, as the running daemon reports it. Layer: api. */
#ifndef API_BACKUPS_H
#define API_BACKUPS_H

#include "core/result/result.h"
#include "interface/api/daemon.h"
#include "service/backup/backup.h"

extern const struct sw_result_type sw_backups_type;

/* Returns the present condition of the backups and of the recovery kit. */
struct sw_backup_health sw_api_backups(const struct sw_api *api);
/* Writes that condition as the fields of sw_backups_type. */
void sw_api_backups_put(const struct sw_api *api, const struct sw_result *out);
/* Prints the object written by sw_api_backups_put() as lines of `shouwang status`. */
void sw_api_backups_print(const struct sw_json *backup, FILE *out);

#endif

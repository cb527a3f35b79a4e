/* db_internal.h - the handlers of db_backup.c, for the table in db.c. Private to cli/commands/. */
#ifndef CLI_COMMANDS_DB_INTERNAL_H
#define CLI_COMMANDS_DB_INTERNAL_H

#include "api/call.h"

extern const struct sw_result_type sw_db_backup_type, sw_db_restore_type;

/* Handles `db backup`: writes a checked copy of the database. */
enum sw_status sw_db_backup_command(struct sw_call *call);
/* Handles `db restore`: replaces the database by a copy. It fails while the daemon is running. */
enum sw_status sw_db_restore_command(struct sw_call *call);

#endif

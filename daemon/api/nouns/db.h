/* db.h - the handlers of the noun "db" that are in db_backup.c. Private to api/. */
#ifndef API_NOUNS_DB_H
#define API_NOUNS_DB_H

#include <shouwang/api/call.h>

/* Handles `db backup`: writes a checked copy of the database and settings to a new subfolder. */
enum sw_status sw_db_backup_command(struct sw_call *call);
/* Handles `db restore`: replaces the database by a backup. It fails while the daemon is running. */
enum sw_status sw_db_restore_command(struct sw_call *call);

#endif

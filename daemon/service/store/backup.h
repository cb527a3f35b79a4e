/* backup.h - copies a database for a backup, checks the copy and restores it.
 *
 * Layer: store. */
#ifndef STORE_BACKUP_H
#define STORE_BACKUP_H

#include "service/store/query.h"

/* Writes a copy of the last commit of `database`, which may be in use, to the new file `to`.
 * Returns SW_EBAD, and writes nothing, if any page of `database` is damaged. */
enum sw_code sw_backup_copy(const char *database, const char *to, struct sw_err *err) SW_MUST_USE;

struct sw_backup_contents {
    sw_time until;  /* time of the newest input */
    bool has_names; /* false for a county into which nobody has been imported */
};
/* Checks the checksum of every page, and the structure, of the backup at `path`, which needs no
 * key. Returns SW_EBAD, with the first problem in *err, if the backup is damaged. */
enum sw_code sw_backup_check(const char *path, struct sw_backup_contents *out,
                             struct sw_err *err) SW_MUST_USE;

/* The places of a county's marks (loop/recovery/marks.c). A shared database holds them too. */
struct sw_marks_places {
    const char *database; /* see sw_backend_for() */
    const char *file;     /* this machine's marks file, which may be missing */
    const char *saved;    /* a marks file from a backup, or NULL */
};
/* Appends to `out` a marks file for the database file `backup`, with every erasure that any of the
 * places knows. Sets *is_found to whether any of them has marks of that county. Returns SW_EBAD if
 * `saved` belongs to another county. */
enum sw_code sw_backup_marks(const char *backup, struct sw_marks_places places, struct sw_buf *out,
                             bool *is_found, struct sw_err *err) SW_MUST_USE;

struct sw_restore {
    const char *backup;   /* path of the backup, which is not modified */
    const char *database; /* the database to replace; see sw_backend_for() */
    /* The paths of the database's file and of its snapshot, in one folder whose owner will own the
     * new files. For a server's database, `file` only names the copy of the old one. */
    const char *file, *snapshot;
    const char *key_file; /* path at which the service expects the pseudonym key */
    /* the backup's key file, or NULL. Those of its keys that `key_file` lacks are added there. */
    const char *key;
    const char *marks_file; /* gets the text `marks` (sw_backup_marks()), unless it is NULL */
    struct sw_str marks;
    const char *suffix; /* suffix with which the old database and key file are renamed */
    sw_time now;
};

struct sw_restore_done {
    sw_time until; /* time of the backup's newest input */
    /* Whether an old database was renamed, whether an old key file was renamed, and whether the key
     * file that the restored database needs is missing. */
    bool kept, kept_key, no_key;
};

/* Replaces the database with the backup, marks it as restored and deletes the snapshot. Returns
 * SW_EBUSY if a service is using the database, and SW_EBAD if the backup is damaged or the key
 * belongs to another database. Nothing has changed after either error. */
enum sw_code sw_restore(const struct sw_restore *r, struct sw_restore_done *out,
                        struct sw_err *err) SW_MUST_USE;
/* Checks the backup and its key as sw_restore() does, and changes nothing. */
enum sw_code sw_restore_check(const struct sw_restore *r, struct sw_restore_done *out,
                              struct sw_err *err) SW_MUST_USE;

#endif

/* file_check.c - detects that the open database has been removed, renamed or overwritten.
 *
 * Writes to such a file still succeed, but their data would be missing at the next start. So after
 * each commit, and before it is acknowledged, the file names are looked up again and the database
 * header is read.
 *
 * If the check fails, the WAL is checkpointed into the open file, so that a file that was merely
 * moved is complete. The WAL must not stay beside a different database, because the next start
 * would apply its pages to that one. */
#include "base/text/i18n.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <stdio.h>
#include <sys/stat.h>

/* NAME is the size of a path buffer. CHANGES_AT and COOKIE_AT are the byte offsets of the change
 * counter and the schema cookie in SQLite's file header, and NUMBER is the size of each. */
enum { NAME = 4096, CHANGES_AT = 24, COOKIE_AT = 40, NUMBER = 4 };

static const char *const suffix[STORE_FILES] = {"", "-wal", "-shm"};

/* Sets *out to the device and inode now found under the name of the database's main, WAL or
 * shared-memory file, as `i` selects. Returns false if there is no such file. */
static bool look_up(const struct sw_sqlite *s, size_t i, struct sw_store_file *out)
{
    char name[NAME];
    struct stat st;

    snprintf(name, sizeof(name), "%s%s", s->store.db.path, suffix[i]);
    if (stat(name, &st) != 0)
        return false;
    *out = (struct sw_store_file){st.st_dev, st.st_ino};
    return true;
}

static bool is_ours(const struct sw_sqlite *s, size_t i)
{
    struct sw_store_file f;

    return look_up(s, i, &f) && f.device == s->file[i].device && f.number == s->file[i].number;
}

/* Reads the database header through SQLite's own descriptor, because closing a second descriptor of
 * the file would release SQLite's locks. Bytes missing from a short file read as zeros. Returns
 * false on an I/O error. */
static bool read_head(const struct sw_sqlite *s, unsigned char head[STORE_HEAD])
{
    sqlite3_file *f = NULL;
    int rc;

    sqlite3_file_control(s->store.db.handle, "main", SQLITE_FCNTL_FILE_POINTER, &f);
    if (f == NULL || f->pMethods == NULL)
        return false;
    rc = f->pMethods->xRead(f, head, STORE_HEAD, 0);
    return rc == SQLITE_OK || rc == SQLITE_IOERR_SHORT_READ;
}

/* Returns true if another database has been copied over the open file. In normal operation the
 * change counter only grows, and the schema cookie changes only at a start. */
static bool is_copied_over(const struct sw_sqlite *s)
{
    unsigned char head[STORE_HEAD];

    return read_head(s, head) && (memcmp(head + CHANGES_AT, s->head + CHANGES_AT, NUMBER) < 0 ||
                                  memcmp(head + COOKIE_AT, s->head + COOKIE_AT, NUMBER) != 0);
}

void sw_store_note_files(struct sw_sqlite *s)
{
    unsigned char head[STORE_HEAD];

    if (s->in_memory)
        return;
    for (size_t i = 0; i < STORE_FILES && s->file[i].number == 0; i++)
        (void)look_up(s, i, &s->file[i]);
    if (read_head(s, head))
        memcpy(s->head, head, STORE_HEAD);
}

/* Handles the WAL after the database file was moved or replaced while in use. Checkpoints it into
 * the file that is still open, unless that was overwritten. If this is impossible and another
 * database now has the name, renames the WAL so that it is not applied to that one. */
static void save_wal(struct sw_sqlite *s, bool is_copied_over, bool is_replaced)
{
    char from[NAME];
    char to[NAME];

    if (!is_copied_over &&
        sqlite3_wal_checkpoint_v2(s->store.db.handle, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL,
                                  NULL) == SQLITE_OK)
        return;
    snprintf(from, sizeof(from), "%s-wal", s->store.db.path);
    snprintf(to, sizeof(to), "%s-wal.old", s->store.db.path);
    if ((is_copied_over || is_replaced) && is_ours(s, STORE_WAL))
        (void)rename(from, to);
}

enum sw_code sw_store_check_files(struct sw_sqlite *s, struct sw_err *err)
{
    const char *what = N_("files beside it were removed while it was in use; nothing is lost, "
                          "start again");
    struct sw_store_file other;
    bool ours, copied_over, replaced;

    /* There is no file to check if the database is in memory or still being opened. */
    if (s->file[STORE_MAIN].number == 0)
        return SW_OK;
    ours = is_ours(s, STORE_MAIN);
    copied_over = ours && is_copied_over(s);
    if (ours && !copied_over && is_ours(s, STORE_WAL) && is_ours(s, STORE_SHM))
        return SW_OK;
    replaced = !ours && look_up(s, STORE_MAIN, &other);
    save_wal(s, copied_over, replaced);
    if (copied_over || replaced)
        what = N_("another file was put in its place while it was in use, which lacks what was "
                  "acknowledged since it was made");
    else if (!ours)
        what = N_("it was removed or renamed while in use; put it back, or a backup, and start "
                  "again");
    return sw_fail(err, SW_EIO, _("database %s: %s"), s->store.db.path, _(what));
}

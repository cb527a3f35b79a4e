/* replace.c - puts another database file in place of the current one.
 *
 * The old files are only renamed. A crash between two renames leaves no database. The service does
 * not mistake that for an empty county (loop/open.c), and repeating the restore completes it. */
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <errno.h>
#include <shouwang/base/buf.h>
#include <stdio.h>
#include <unistd.h>

/* Checks that the directory of the database `where` is usable, and takes the database's lock. The
 * lock file is given to the directory's owner, because root may run the restore while the service
 * has its own account. */
static enum sw_code take_place(const char *where, int *lock, struct sw_err *err)
{
    struct sw_buf path = {0};
    enum sw_code rc = sw_directory_check(where, err);

    sw_buf_printf(&path, "%s.lock", where);
    if (rc == SW_OK)
        rc = sw_directory_lock(where, lock, err);
    if (rc == SW_OK)
        rc = sw_file_inherit_owner(path.p, 0640, where, err);
    sw_buf_free(&path);
    return rc;
}

/* Renames "<where><of>" to "<where>.<suffix><of>", and sets *was if the file existed. `of` is ""
 * for the database, or "-wal" for its WAL, which may hold the latest commits. */
static enum sw_code set_aside(const char *where, const char *suffix, const char *of, bool *was,
                              struct sw_err *err)
{
    struct sw_buf from = {0};
    struct sw_buf to = {0};
    enum sw_code rc;

    sw_buf_printf(&from, "%s%s", where, of);
    sw_buf_printf(&to, "%s.%s%s", where, suffix, of);
    rc = sw_file_set_aside(from.p, to.p, was, err);
    sw_buf_free(&from);
    sw_buf_free(&to);
    return rc;
}

static enum sw_code put(const char *copy, const char *where, const char *suffix, bool *kept,
                        struct sw_err *err)
{
    struct sw_buf shm = {0};
    bool has_log;
    enum sw_code rc = set_aside(where, suffix, "", kept, err);

    sw_buf_printf(&shm, "%s-shm", where);
    if (rc == SW_OK)
        rc = set_aside(where, suffix, "-wal", &has_log, err);
    if (rc == SW_OK && ((unlink(shm.p) != 0 && errno != ENOENT) || rename(copy, where) != 0))
        rc = sw_fail(err, SW_EIO, "%s: %s", where, _(strerror(errno)));
    sw_buf_free(&shm);
    return rc == SW_OK ? sw_directory_sync(where, err) : rc;
}

enum sw_code sw_store_replace(const char *where, const char *file, const char *suffix,
                              enum sw_code (*make)(void *ctx, const char *copy, struct sw_err *err),
                              void *ctx, bool *kept, struct sw_err *err)
{
    struct sw_buf copy = {0};
    int lock = -1;
    enum sw_code rc = take_place(where, &lock, err);

    sw_buf_printf(&copy, "%s.restoring", file);
    if (rc == SW_OK) {
        unlink(copy.p); /* remove any copy left by an interrupted restore */
        rc = make(ctx, copy.p, err);
        if (rc == SW_OK)
            rc = sw_file_inherit_owner(copy.p, 0640, where, err);
        if (rc == SW_OK)
            rc = put(copy.p, where, suffix, kept, err);
        if (rc != SW_OK)
            unlink(copy.p);
    }
    sw_buf_free(&copy);
    if (lock >= 0)
        close(lock);
    return rc;
}

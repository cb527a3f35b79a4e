/* copy.c - makes a complete copy of the last commit while the database stays in use. The copy holds
 * personal data, so only its owner may read it. */
#include "base/text/i18n.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

static enum sw_code fail_errno(const char *path, struct sw_err *err)
{
    return sw_fail(err, errno == ENOSPC ? SW_EFULL : SW_EIO, "%s: %s", path, _(strerror(errno)));
}

static enum sw_code copy_into(struct sw_db *db, const char *to, struct sw_err *err)
{
    char *sql = sqlite3_mprintf("VACUUM INTO %Q", to);
    enum sw_code rc = sw_db_exec(db, sql, err);

    sqlite3_free(sql);
    /* Name the destination in the error, because its disk is the full one, not the database's. */
    if (rc == SW_EFULL)
        return sw_fail(err, rc, _("there is no space for %s; free some, or take another disk"), to);
    return rc;
}

enum sw_code sw_db_copy(struct sw_db *db, const char *to, struct sw_err *err)
{
    return sw_db_copy_with(db, to, copy_into, err);
}

enum sw_code sw_db_copy_with(struct sw_db *db, const char *to,
                             enum sw_code (*fill)(struct sw_db *db, const char *to,
                                                  struct sw_err *err),
                             struct sw_err *err)
{
    int fd = open(to, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    enum sw_code rc;

    if (fd < 0 && errno == EEXIST)
        return sw_fail(err, SW_EINVALID, _("%s exists already; a backup does not replace a file"),
                       to);
    if (fd < 0)
        return fail_errno(to, err);
    rc = fill(db, to, err);
    if (rc == SW_OK && fsync(fd) != 0) /* VACUUM INTO does not sync the file that it writes */
        rc = fail_errno(to, err);
    if (rc == SW_OK)
        rc = sw_directory_sync(to, err);
    if (rc != SW_OK)
        unlink(to);
    close(fd);
    return rc;
}

enum sw_code sw_db_create(struct sw_db *db, const char *path, const char *definition,
                          int64_t version, struct sw_err *err)
{
    struct sw_buf header = {0};
    enum sw_code rc = sw_db_open(db, path, SQLITE_OPEN_READWRITE, NULL, 0, err);

    if (rc != SW_OK)
        return rc;
    /* The definition comes from a server, and must not be able to reach other files. */
    sqlite3_limit(db->handle, SQLITE_LIMIT_ATTACHED, 0);
    sw_buf_printf(&header, "PRAGMA application_id = %d; PRAGMA user_version = %lld",
                  SW_APPLICATION_ID, (long long)version);
    rc =
        sw_db_exec(db, PAGE_SIZE_PRAGMA "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF", err);
    if (rc == SW_OK)
        rc = path[0] == '\0' ? sw_db_exec(db, header.p, err) : sw_page_sums_add(db, header.p, err);
    sw_buf_free(&header);
    return rc == SW_OK ? sw_db_exec(db, definition, err) : rc;
}

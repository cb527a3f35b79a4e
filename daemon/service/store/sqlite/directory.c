/* directory.c - checks the database's directory, and takes the lock that makes a process the owner.
 *
 * The directory must support fsync, or a new file's name may be lost in a power cut. It must be
 * local, because WAL mode needs shared memory, which network file systems do not provide. The lock
 * is flock() on a separate file. It is released however the process dies, and unlike SQLite's
 * exclusive mode it does not block readers. */
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/buf.h>
#include <sys/file.h>
#include <sys/vfs.h>
#include <unistd.h>

/* Returns true if `fd` is on a network file system, going by the magic numbers in statfs(2). */
static bool is_remote(int fd)
{
    static const uint32_t remote[] = {
        0x6969,     /* statfs(2) type of the network file system NFS */
        0x517b,     /* statfs(2) type of the network file system SMB */
        0xfe534d42, /* statfs(2) type of the network file system SMB2 */
        0xff534d42, /* statfs(2) type of the network file system CIFS */
        0x5346414f, /* statfs(2) type of the network file system AFS */
        0x00c36400, /* statfs(2) type of the network file system Ceph */
    };
    struct statfs fs;

    if (fstatfs(fd, &fs) != 0)
        return false;
    for (size_t i = 0; i < SW_COUNTOF(remote); i++) {
        if ((uint32_t)fs.f_type == remote[i])
            return true;
    }
    return false;
}

static enum sw_code sync_directory(const char *dir, bool refuse_remote, struct sw_err *err)
{
    int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    enum sw_code rc = SW_OK;

    if (fd < 0)
        return sw_fail(err, SW_EIO, _("directory %s: %s; create it and let this user write to it"),
                       dir, _(strerror(errno)));
    if (refuse_remote && is_remote(fd))
        rc = sw_fail(err, SW_EIO,
                     _("directory %s is on a network file system; the database needs a local disk"),
                     dir);
    else if (fsync(fd) != 0)
        rc = sw_fail(err, SW_EIO,
                     _("directory %s cannot be synced to disk (%s); use one on a local disk"), dir,
                     _(strerror(errno)));
    close(fd);
    return rc;
}

static enum sw_code sync_place(const char *path, bool refuse_remote, struct sw_err *err)
{
    struct sw_buf dir = {0};
    enum sw_code rc;

    sw_file_folder(path, &dir);
    rc = sync_directory(dir.p, refuse_remote, err);
    sw_buf_free(&dir);
    return rc;
}

enum sw_code sw_directory_check(const char *path, struct sw_err *err)
{
    return sync_place(path, true, err);
}

enum sw_code sw_directory_sync(const char *path, struct sw_err *err)
{
    return sync_place(path, false, err);
}

bool sw_directory_is_full(const char *path)
{
    const uint64_t little = 256 << 10; /* free bytes below which a disk counts as full */
    struct sw_buf dir = {0};
    struct statfs fs;
    bool is_full;

    sw_file_folder(path, &dir);
    is_full = statfs(dir.p, &fs) == 0 &&
              ((fs.f_blocks > 0 && fs.f_bavail * (uint64_t)fs.f_bsize < little) ||
               (fs.f_files > 0 && fs.f_ffree == 0));
    sw_buf_free(&dir);
    return is_full;
}

static enum sw_code fail_locked(int fd, const char *path, struct sw_err *err)
{
    char owner[24];
    ssize_t n = pread(fd, owner, sizeof(owner) - 1, 0);

    owner[n > 0 ? n : 0] = '\0';
    return sw_fail(err, SW_EBUSY, _("database %s is in use by process %s; stop that first"), path,
                   n > 0 ? owner : "?");
}

/* Writes this process's id into the lock file, for the message of fail_locked(). The lock works
 * even if this fails. */
static void write_owner(int fd)
{
    char owner[24];
    int n = snprintf(owner, sizeof(owner), "%ld", (long)getpid());

    if (ftruncate(fd, 0) == 0 && pwrite(fd, owner, (size_t)n, 0) == n)
        return;
    (void)!ftruncate(fd, 0);
}

enum sw_code sw_directory_lock(const char *path, int *lock, struct sw_err *err)
{
    struct sw_buf name = {0};
    enum sw_code rc = SW_OK;
    int fd;

    sw_buf_printf(&name, "%s.lock", path);
    fd = open(name.p, O_RDWR | O_CREAT | O_CLOEXEC, 0640);
    if (fd < 0)
        rc = sw_fail(err, SW_EIO, _("%s: %s; let this user write to the directory"), name.p,
                     _(strerror(errno)));
    else if (flock(fd, LOCK_EX | LOCK_NB) != 0)
        rc = errno == EWOULDBLOCK
                 ? fail_locked(fd, path, err)
                 : sw_fail(err, SW_EIO, _("%s cannot be locked: %s"), name.p, _(strerror(errno)));
    sw_buf_free(&name);
    if (rc == SW_OK) {
        write_owner(fd);
        *lock = fd;
    } else if (fd >= 0) {
        close(fd);
    }
    return rc;
}

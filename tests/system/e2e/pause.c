/* pause.c - an LD_PRELOAD library that stops the daemon's child processes before they do their
 * work.
 *
 * A forked child first lowers its priority. While the file named by PAUSE_WHILE exists, a child
 * that answers through a pipe, such as the preview of rules, stops there until the test continues
 * or kills it. The child that prepares an erasure answers through a file without a name. It stops
 * before its first write, when it has read the database. */
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static void pause_if(int (*is_wanted)(const struct stat *out))
{
    const char *path = getenv("PAUSE_WHILE");
    struct stat out;

    if (path != NULL && access(path, F_OK) == 0 && fstat(STDOUT_FILENO, &out) == 0 &&
        is_wanted(&out))
        raise(SIGSTOP);
}

static int is_pipe(const struct stat *out)
{
    return S_ISFIFO(out->st_mode);
}

static int is_empty_handover(const struct stat *out)
{
    return S_ISREG(out->st_mode) && out->st_nlink == 0 && out->st_size == 0;
}

ssize_t write(int fd, const void *buf, size_t n)
{
    if (fd == STDOUT_FILENO)
        pause_if(is_empty_handover);
    return syscall(SYS_write, fd, buf, n);
}

int setpriority(__priority_which_t which, id_t who, int priority)
{
    pause_if(is_pipe);
    return (int)syscall(SYS_setpriority, which, who, priority);
}

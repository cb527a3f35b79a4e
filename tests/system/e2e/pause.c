/* pause.c - an LD_PRELOAD library that stops the daemon's child processes before they do their
 * work.
 *
 * A forked child first lowers its priority. While the file named by PAUSE_WHILE exists, a child
 * that answers through a pipe, such as the preview of rules, stops there until the test continues
 * or kills it. */
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

int setpriority(__priority_which_t which, id_t who, int priority)
{
    const char *path = getenv("PAUSE_WHILE");
    struct stat out;

    if (path != NULL && access(path, F_OK) == 0 && fstat(STDOUT_FILENO, &out) == 0 &&
        S_ISFIFO(out.st_mode))
        raise(SIGSTOP);
    return (int)syscall(SYS_setpriority, which, who, priority);
}

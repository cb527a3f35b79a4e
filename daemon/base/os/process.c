/* process.c - starts child processes. */
#include "base/os/process.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { STREAMS = 3, NICENESS = 10, EXIT_NOT_STARTED = 127 };

static void close_from(int first)
{
#ifdef CLOSE_RANGE_UNSHARE /* close_range() needs glibc 2.34 */
    if (close_range((unsigned)first, ~0U, 0) == 0)
        return;
#endif
    for (int fd = first; fd < (int)sysconf(_SC_OPEN_MAX) && fd < 65536; fd++)
        close(fd);
}

static int run_copy(const struct sw_process *p, const int streams[STREAMS], pid_t parent)
{
    sigset_t none;

    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) /* it died before that took effect */
        return EXIT_NOT_STARTED;
    /* Reset all signal handlers, because the inherited ones belong to the parent's event loop. */
    for (int sig = 1; sig < NSIG; sig++)
        signal(sig, SIG_DFL);
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    for (int i = 0; i < STREAMS; i++) {
        if (streams[i] > 0 && dup2(streams[i], i) < 0)
            return EXIT_NOT_STARTED;
    }
    close_from(STREAMS);
    setpriority(PRIO_PROCESS, 0, NICENESS);
    return p->run(p->ctx);
}

static pid_t spawn(const struct sw_process *p, const int streams[STREAMS])
{
    const char *file = strcmp(p->argv[0], "shouwangd") == 0 ? "/proc/self/exe" : p->argv[0];
    posix_spawn_file_actions_t actions;
    pid_t pid;
    int error;

    posix_spawn_file_actions_init(&actions);
    for (int i = 0; i < STREAMS; i++) {
        if (streams[i] > 0)
            posix_spawn_file_actions_adddup2(&actions, streams[i], i);
    }
    error = posix_spawnp(&pid, file, &actions, NULL, (char *const *)(uintptr_t)p->argv,
                         p->environment != NULL ? p->environment : environ);
    posix_spawn_file_actions_destroy(&actions);
    errno = error;
    return error == 0 ? pid : -1;
}

pid_t sw_process_start(struct sw_process p)
{
    const int streams[STREAMS] = {p.in, p.out, p.errors};
    const pid_t parent = getpid();
    pid_t pid;

    if (p.run == NULL)
        return spawn(&p, streams);
    pid = fork();
    if (pid == 0)
        _exit(run_copy(&p, streams, parent));
    return pid;
}

pid_t sw_process_start_piped(struct sw_process p, int *output)
{
    int ends[2];
    pid_t pid;

    if (pipe2(ends, O_CLOEXEC) != 0)
        return -1;
    p.out = ends[1];
    pid = sw_process_start(p);
    close(ends[1]);
    if (pid < 0)
        close(ends[0]);
    else
        *output = ends[0];
    return pid;
}

int sw_process_wait(pid_t pid)
{
    int status = -1;

    while (waitpid(pid, &status, 0) < 0 && errno == EINTR) {}
    return status;
}

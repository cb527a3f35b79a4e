/* cost FILE NAME COMMAND… - runs a command, and appends a line "SECONDS NAME" to FILE. The seconds
 * are the processor time of the command and of all its descendants. Exits like the command.
 *
 * time(1) would miss the processes that leave their parent, such as PostgreSQL, Kannel and a killed
 * browser. This program adopts them, so they also count in the time of whatever runs it. */
#include <err.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

/* How long to wait for the processes that outlive the command. */
static constexpr unsigned GRACE_SECONDS = 2;

static void interrupt(int)
{
}

/* Runs the command, and returns its wait status. */
[[nodiscard]] static int run(char **command)
{
    const pid_t child = fork();
    int status = 0;

    if (child < 0)
        err(2, "fork");
    if (child == 0) {
        execvp(command[0], command);
        err(127, "%s", command[0]);
    }
    for (pid_t ended = 0; ended != child;) {
        ended = wait(&status);
        if (ended < 0)
            err(2, "wait");
    }
    return status;
}

static void wait_for_orphans(void)
{
    sigaction(SIGALRM, &(struct sigaction){.sa_handler = interrupt}, nullptr);
    alarm(GRACE_SECONDS);
    while (wait(nullptr) > 0)
        continue;
    alarm(0);
}

static double seconds_of(struct timeval t)
{
    return (double)t.tv_sec + (double)t.tv_usec / 1e6;
}

static void record(const char *path, const char *name)
{
    FILE *file = fopen(path, "ae");
    struct rusage used;

    if (file == nullptr)
        err(2, "%s", path);
    getrusage(RUSAGE_CHILDREN, &used);
    fprintf(file, "%.2f %s\n", seconds_of(used.ru_utime) + seconds_of(used.ru_stime), name);
    if (fclose(file) != 0)
        err(2, "%s", path);
}

int main(int argc, char **argv)
{
    if (argc < 4)
        errx(2, "usage: cost FILE NAME COMMAND…");
    if (prctl(PR_SET_CHILD_SUBREAPER, 1) != 0)
        err(2, "prctl");

    const int status = run(argv + 3);

    wait_for_orphans();
    record(argv[1], argv[2]);
    return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

/* process.h - starts child processes. No other file may fork or spawn; tests/tools/lint/layers
 * checks that. Layer: base. */
#ifndef BASE_PROCESS_H
#define BASE_PROCESS_H

#include <stdbool.h>
#include <stdio.h>
#include <sys/types.h>

/* Describes a child process. Set either `run` or `argv`. */
struct sw_process {
    /* Runs in a forked copy of this process, and returns its exit code. The copy has default signal
     * handling and a low priority. It has only the three standard descriptors, so it cannot hold
     * the database's lock. It must not wait for a lock that another thread may have held. It is
     * killed when this process dies. */
    int (*run)(void *ctx);
    void *ctx;

    /* The command line of a program. "shouwangd" is this executable; any other is found in $PATH.
     */
    const char *const *argv;
    char *const *environment; /* NULL passes on this process's own */

    /* The descriptors that become the child's stdin, stdout and stderr. 0 or -1 inherits one. */
    int in, out, errors;
};
#define SW_ARGV(...) ((const char *const[]){__VA_ARGS__, NULL})

/* Starts a child. Returns its id, or -1 with errno set. */
pid_t sw_process_start(struct sw_process p);
/* Does the same with a new pipe as the child's stdout. On success, *output is the reading end. */
pid_t sw_process_start_piped(struct sw_process p, int *output);
/* Waits for a child to end. Returns its status as waitpid() gives it, or -1. */
int sw_process_wait(pid_t pid);

#endif

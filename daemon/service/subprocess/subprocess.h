/* subprocess.h - runs a child process while the event loop goes on. README.md has the invariants.
 */
#ifndef SERVICE_SUBPROCESS_H
#define SERVICE_SUBPROCESS_H

#include "base/os/process.h"
#include <ev.h>
#include <shouwang/base/buf.h>

/* The watcher of one child process. Its owner sets the first group of members, and zeroes the rest.
 * Any of the callbacks may stop the watcher and free it. */
struct sw_subprocess {
    struct ev_loop *loop; /* the default loop, which alone can watch a process */
    double seconds;       /* the child is killed after this time; 0 sets no deadline */
    /* Appends more bytes to `input`, which has become empty. Appending none closes the child's
     * stdin. If this is NULL, the child gets no pipe as its stdin. */
    void (*refill)(void *ctx);
    /* Called after `output` has grown, and may remove bytes from it. It can be NULL. */
    void (*received)(void *ctx);
    /* Called once, when the child has been reaped and all its output has arrived. */
    void (*done)(void *ctx);
    void *ctx;

    struct sw_buf input;  /* for the child's stdin; it may be filled before the start */
    struct sw_buf output; /* from the child's stdout */
    /* How the child has ended, as waitpid() gives it. A missed deadline counts as SIGALRM. */
    int status;

    /* private */
    size_t sent; /* bytes of `input` */
    bool is_refilled;
    ev_io writer, reader;
    ev_child reaper;
    ev_timer deadline;
};

/* Starts the child. Its stdout goes to `output`, unless `process` names a descriptor for it.
 * Returns false with errno set if it cannot start; no callback is then called. */
bool sw_subprocess_start(struct sw_subprocess *s, struct sw_process process);
/* Returns whether the child has started, and `done` is still to come. */
bool sw_subprocess_is_running(const struct sw_subprocess *s);
/* Returns the exit code of a child that has ended, or the negated number of its fatal signal. */
int sw_subprocess_exit_code(const struct sw_subprocess *s);
/* Gives a running child its whole time again. */
void sw_subprocess_renew(struct sw_subprocess *s);
/* Kills the child, if it is alive. `done` is called as after any other end. */
void sw_subprocess_kill(struct sw_subprocess *s);
/* Kills the child, if it is alive, and frees `input` and `output`. No callback follows, and the
 * loop reaps the child later. A watcher that is zeroed, done or stopped may be stopped too. */
void sw_subprocess_stop(struct sw_subprocess *s);
/* Does the same, and blocks until the child is gone. */
void sw_subprocess_stop_and_wait(struct sw_subprocess *s);

#endif

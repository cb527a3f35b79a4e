/* subprocess.c - watches a child process: its input, its output, its deadline and its end. */
#include "service/subprocess/subprocess.h"
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/mem.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PIECE = 64 << 10 }; /* the most bytes that are read in one turn of the loop */

/* Checks that the child's id is still its own. libev reaps a child before it calls the watcher, and
 * the id may then be given to another process. */
static bool is_alive(const struct sw_subprocess *s)
{
    return s->reaper.active && !s->reaper.pending;
}

static bool must_retry(ssize_t transferred)
{
    return transferred < 0 && (errno == EAGAIN || errno == EINTR);
}

static void close_pipe(struct sw_subprocess *s, ev_io *w)
{
    if (!ev_is_active(w))
        return;
    ev_io_stop(s->loop, w);
    close(w->fd);
}

/* ---- events ------------------------------------------------------------------------------- */

/* Each function here calls the owner as its last step, because the owner may free the watcher. */

static void finish_if_ended(struct sw_subprocess *s)
{
    if (sw_subprocess_is_running(s))
        return;
    close_pipe(s, &s->writer);
    ev_timer_stop(s->loop, &s->deadline);
    s->done(s->ctx);
}

static void on_writable(struct ev_loop *loop, ev_io *w, int events)
{
    struct sw_subprocess *s = w->data;
    ssize_t n = 0;

    (void)loop;
    (void)events;
    if (s->sent == s->input.n && !s->is_refilled) {
        sw_buf_clear(&s->input);
        s->sent = 0;
        s->is_refilled = true;
        s->refill(s->ctx);
        return;
    }
    s->is_refilled = false;
    if (s->sent < s->input.n)
        n = write(w->fd, s->input.p + s->sent, s->input.n - s->sent);
    if (n > 0)
        s->sent += (size_t)n;
    else if (!must_retry(n))
        close_pipe(s, w);
}

static void on_readable(struct ev_loop *loop, ev_io *w, int events)
{
    struct sw_subprocess *s = w->data;
    char piece[PIECE];
    const ssize_t n = read(w->fd, piece, sizeof(piece));

    (void)loop;
    (void)events;
    if (n > 0) {
        sw_buf_put(&s->output, piece, (size_t)n);
        if (s->received != NULL)
            s->received(s->ctx);
    } else if (!must_retry(n)) {
        close_pipe(s, w);
        finish_if_ended(s);
    }
}

static void on_exited(struct ev_loop *loop, ev_child *w, int events)
{
    struct sw_subprocess *s = w->data;

    (void)events;
    ev_child_stop(loop, w);
    if (s->status == 0) /* otherwise the deadline has passed */
        s->status = w->rstatus;
    finish_if_ended(s);
}

/* Does not wait for the end of the output, because the child's own children may hold the pipe. */
static void on_deadline(struct ev_loop *loop, ev_timer *w, int events)
{
    struct sw_subprocess *s = w->data;

    (void)events;
    ev_timer_stop(loop, w);
    s->status = W_EXITCODE(0, SIGALRM);
    sw_subprocess_kill(s);
    close_pipe(s, &s->writer);
    close_pipe(s, &s->reader);
    finish_if_ended(s);
}

/* ---- starting and stopping ---------------------------------------------------------------- */

/* Starts the child, and sets *to and *from to this process's ends of the pipes that it needs. */
static pid_t start_with_pipes(struct sw_process process, bool has_input, int *to, int *from)
{
    int ends[2];
    pid_t pid;

    if (has_input) {
        if (pipe2(ends, O_CLOEXEC) != 0)
            return -1;
        process.in = ends[0];
    }
    pid = process.out > 0 ? sw_process_start(process) : sw_process_start_piped(process, from);
    if (has_input) {
        close(ends[0]);
        if (pid < 0)
            close(ends[1]);
        else
            *to = ends[1];
    }
    return pid;
}

static void watch_pipe(struct sw_subprocess *s, ev_io *w, int fd, int direction)
{
    if (fd < 0)
        return;
    fcntl(fd, F_SETFL, O_NONBLOCK);
    ev_io_init(w, direction == EV_READ ? on_readable : on_writable, fd, direction);
    ev_io_start(s->loop, w);
}

bool sw_subprocess_start(struct sw_subprocess *s, struct sw_process process)
{
    int to = -1;
    int from = -1;
    pid_t pid;

    SW_ASSERT(!sw_subprocess_is_running(s));
    sw_buf_clear(&s->output);
    pid = start_with_pipes(process, s->refill != NULL, &to, &from);
    if (pid < 0)
        return false;
    s->status = 0;
    s->sent = 0;
    s->is_refilled = false;
    s->writer.data = s->reader.data = s->reaper.data = s->deadline.data = s;
    watch_pipe(s, &s->writer, to, EV_WRITE);
    watch_pipe(s, &s->reader, from, EV_READ);
    ev_child_init(&s->reaper, on_exited, pid, 0);
    ev_child_start(s->loop, &s->reaper);
    ev_timer_init(&s->deadline, on_deadline, 0., s->seconds);
    ev_now_update(s->loop); /* the caller's work since the loop woke is not the child's time */
    ev_timer_again(s->loop, &s->deadline);
    return true;
}

bool sw_subprocess_is_running(const struct sw_subprocess *s)
{
    return s->reaper.active || s->reader.active;
}

int sw_subprocess_exit_code(const struct sw_subprocess *s)
{
    return WIFEXITED(s->status) ? WEXITSTATUS(s->status) : -WTERMSIG(s->status);
}

void sw_subprocess_renew(struct sw_subprocess *s)
{
    if (ev_is_active(&s->deadline))
        ev_timer_again(s->loop, &s->deadline);
}

void sw_subprocess_kill(struct sw_subprocess *s)
{
    if (is_alive(s))
        kill(s->reaper.pid, SIGKILL);
}

void sw_subprocess_stop(struct sw_subprocess *s)
{
    if (sw_subprocess_is_running(s)) {
        sw_subprocess_kill(s);
        close_pipe(s, &s->writer);
        close_pipe(s, &s->reader);
        ev_child_stop(s->loop, &s->reaper);
        ev_timer_stop(s->loop, &s->deadline);
    }
    sw_buf_free(&s->input);
    sw_buf_free(&s->output);
}

void sw_subprocess_stop_and_wait(struct sw_subprocess *s)
{
    const bool was_alive = is_alive(s);

    sw_subprocess_stop(s);
    if (was_alive)
        sw_process_wait(s->reaper.pid);
}

/* fetch.c - runs one query in a child process with a deadline, and takes its CSV piece by piece. */
#include "base/os/clock.h"
#include "base/os/process.h"
#include "base/text/i18n.h"
#include "subscribe.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

enum { POLL_MILLISECONDS = 200 };

static int run_child(void *ctx)
{
    const struct sw_fetch *f = ctx;
    const int output = dup(STDOUT_FILENO);
    const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    struct sw_err err = {0};

    /* What a driver prints belongs neither in the table nor, with a password, in the log. */
    if (dup2(nowhere, STDOUT_FILENO) < 0 || dup2(nowhere, STDERR_FILENO) < 0)
        return 1;
    signal(SIGPIPE, SIG_IGN);
    /* Ask for one more day. Otherwise a ">", another time zone or a date that is stored as text
     * would hide rows at the window's edge, and the daemon would retract them. */
    err.code = sw_odbc_write_csv(f->query, f->since - 1, output, &err);
    *f->outcome = err;
    return 0;
}

enum sw_code sw_fetch_start(struct sw_fetch *f, const struct sw_table_query *query, int32_t days,
                            struct sw_err *err)
{
    void *shared =
        mmap(NULL, sizeof(*f->outcome), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    pid_t child;

    *f = (struct sw_fetch){.query = query,
                           .since = sw_zone_day(query->zone, sw_realtime()) - days,
                           .deadline = sw_monotonic() + query->timeout};
    if (shared == MAP_FAILED)
        return sw_fail(err, SW_EIO, "%s", _(strerror(errno)));
    f->outcome = shared;
    /* This outcome stays unless the child reaches its end. */
    sw_fail(f->outcome, SW_EIO, _("the ODBC driver crashed, or was killed for lack of memory"));
    child = sw_process_start_piped((struct sw_process){.run = run_child, .ctx = f}, &f->pipe);
    if (child < 0)
        return sw_fail(err, SW_EIO, "%s", _(strerror(errno)));
    f->child = child;
    return SW_OK;
}

enum sw_code sw_fetch_next(struct sw_fetch *f, size_t size, struct sw_err *err)
{
    f->offset += (int64_t)f->piece.n;
    sw_buf_clear(&f->piece);
    sw_buf_reserve(&f->piece, size);
    while (f->piece.n < size && !f->is_complete) {
        ssize_t n;

        if (sw_monotonic() >= f->deadline)
            return sw_fail(err, SW_EIO, _("the read took longer than timeout: %s"),
                           f->query->timeout_text.p);
        if (poll(&(struct pollfd){.fd = f->pipe, .events = POLLIN}, 1, POLL_MILLISECONDS) <= 0)
            continue;
        n = read(f->pipe, f->piece.p + f->piece.n, size - f->piece.n);
        if (n < 0)
            return sw_fail(err, SW_EIO, "%s", _(strerror(errno)));
        if (n == 0 && f->outcome->code != SW_OK)
            return sw_fail(err, SW_EIO, "%s", f->outcome->text);
        f->piece.n += (size_t)n;
        f->is_complete = n == 0;
    }
    return SW_OK;
}

void sw_fetch_end(struct sw_fetch *f)
{
    if (f->child > 0) {
        kill(f->child, SIGKILL);
        sw_process_wait(f->child);
        close(f->pipe);
    }
    if (f->outcome != NULL)
        munmap(f->outcome, sizeof(*f->outcome));
    sw_buf_free(&f->piece);
}

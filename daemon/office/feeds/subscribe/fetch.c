/* fetch.c - runs one query in a child process with a deadline, and takes its CSV piece by piece. */
#include "base/os/clock.h"
#include "base/text/i18n.h"
#include "subscribe.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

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

/* sw_fetch_next() turns the loop itself, and so needs no notice of the end. */
static void on_done(void *ctx)
{
    (void)ctx;
}

enum sw_code sw_fetch_start(struct sw_fetch *f, const struct sw_table_query *query, int32_t days,
                            struct sw_err *err)
{
    void *shared =
        mmap(NULL, sizeof(*f->outcome), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

    *f = (struct sw_fetch){.query = query,
                           .since = sw_zone_day(query->zone, sw_realtime()) - days,
                           .child = {.loop = ev_default_loop(EVFLAG_AUTO),
                                     .seconds = (double)query->timeout / SW_SECOND,
                                     .done = on_done}};
    if (shared == MAP_FAILED)
        return sw_fail(err, SW_EIO, "%s", _(strerror(errno)));
    f->outcome = shared;
    /* This outcome stays unless the child reaches its end. */
    sw_fail(f->outcome, SW_EIO, _("the ODBC driver crashed, or was killed for lack of memory"));
    if (!sw_subprocess_start(&f->child, (struct sw_process){.run = run_child, .ctx = f}))
        return sw_fail(err, SW_EIO, "%s", _(strerror(errno)));
    return SW_OK;
}

enum sw_code sw_fetch_next(struct sw_fetch *f, size_t size, struct sw_err *err)
{
    struct sw_buf *csv = &f->child.output;
    bool has_ended;

    if (f->piece.n > 0) {
        f->offset += (int64_t)f->piece.n;
        csv->n -= f->piece.n;
        memmove(csv->p, csv->p + f->piece.n, csv->n);
    }
    while (sw_subprocess_is_running(&f->child) && csv->n <= size)
        ev_run(f->child.loop, EVRUN_ONCE);
    has_ended = !sw_subprocess_is_running(&f->child);
    f->piece = sw_str_sub(sw_buf_view(csv), 0, size);
    if (sw_subprocess_exit_code(&f->child) == -SIGALRM)
        return sw_fail(err, SW_EIO, _("the read took longer than timeout: %s"),
                       f->query->timeout_text.p);
    if (has_ended && f->outcome->code != SW_OK)
        return sw_fail(err, SW_EIO, "%s", f->outcome->text);
    f->is_complete = has_ended && csv->n <= size;
    return SW_OK;
}

void sw_fetch_end(struct sw_fetch *f)
{
    sw_subprocess_stop_and_wait(&f->child);
    if (f->outcome != NULL)
        munmap(f->outcome, sizeof(*f->outcome));
}

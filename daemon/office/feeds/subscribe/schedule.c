/* schedule.c - decides when each table is read, and with which window. */
#include "base/os/clock.h"
#include "base/os/process.h"
#include "base/text/i18n.h"
#include "subscribe.h"
#include <errno.h>
#include <sys/wait.h>
#include <unistd.h>

#define NIGHTLY_AT  (SW_SECOND * 2 * 3600) /* after midnight */
#define RETRY_AFTER (SW_SECOND * 600)      /* unless the next read is due earlier */

struct schedule {
    const struct sw_table_query *query;
    sw_table_reader read_table;
    void *ctx;
};

/* Returns the day on which the latest nightly read became due. */
static sw_day current_night(const struct sw_table_query *q)
{
    return sw_zone_day(q->zone, sw_realtime() - NIGHTLY_AT);
}

static int follow(void *ctx)
{
    const struct schedule *s = ctx;
    const struct sw_table_query *q = s->query;
    sw_day night_done = SW_DAY_NEVER;
    bool has_failed = false;

    signal(SIGPIPE, SIG_IGN);
    for (;;) {
        const sw_day night = current_night(q);
        const bool is_nightly = night != night_done;
        sw_time due;

        /* A long read that always times out must not hold back new rows. It comes second, so that
         * its error remains visible. */
        if (is_nightly && has_failed && q->nightly_window > q->window)
            s->read_table(s->ctx, q, true);
        has_failed = !s->read_table(s->ctx, q, !is_nightly);
        if (!has_failed)
            night_done = night;
        due = sw_uptime() + (has_failed && q->every > RETRY_AFTER ? RETRY_AFTER : q->every);
        while (sw_uptime() < due && (q->nightly_window == q->window || current_night(q) == night))
            sleep(1);
    }
    return 0;
}

enum sw_code sw_reader_run(const struct sw_reader_config *config, sw_table_reader read_table,
                           void *ctx, struct sw_err *err)
{
    for (size_t i = 0; i < config->n_queries; i++) {
        struct schedule s = {&config->queries[i], read_table, ctx};

        if (sw_process_start((struct sw_process){.run = follow, .ctx = &s}) < 0)
            return sw_fail(err, SW_EIO, "%s", _(strerror(errno)));
    }
    while (wait(NULL) < 0 && errno == EINTR) {}
    return sw_fail(err, SW_EIO, _("the process of a subscription has died"));
}

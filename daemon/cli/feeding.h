/* feeding.h - sending many events with a progress bar and line-numbered refusals; publish and
 * import are two ways to get the lines. Private to ctl. */
#ifndef CLI_FEEDING_H
#define CLI_FEEDING_H

#include "cli.h"
#include <shouwang/intake/publisher.h>
#include <shouwang/model/registry.h>

enum { FEEDING_SHOWN = 20 }; /* refusals told one by one; the daemon keeps all of them */

struct feeding {
    struct sw_publisher *publisher;
    struct cli_progress progress;
    const char *file;                  /* in refusals */
    char import[SW_MATCH_SIZE];        /* the id that events are marked with; empty: none */
    uint64_t stored, refused, before;  /* before: answered ahead of this file */
    uint64_t own_stored, own_repeated; /* events that were no rows */
    uint64_t untold;                   /* refusals beyond FEEDING_SHOWN */
    uint64_t subscribed;               /* came to the daemon over PUB */
    bool told_waiting;
    bool quiet;       /* refusals are counted, not told */
    bool sends_again; /* after a restore, so that nobody need be told to */
    /* NULL: refusals are told as they come */
    void (*refuse)(void *ctx, uint64_t line, struct sw_str reason, struct sw_str text);
    void *refuse_ctx;
};

/* `endpoint` NULL: the configuration's first router. Each returns an exit code. */
int feeding_begin(struct feeding *f, struct sw_call *c, const char *endpoint, bool history);
/* The same with keys or a spool; the callbacks of `conf` are not looked at. */
int feeding_open(struct feeding *f, struct sw_call *c, struct sw_publisher_conf conf);
int feeding_event(struct feeding *f, struct sw_str event, uint64_t line);
int feeding_flush(struct feeding *f);
int feeding_end(struct feeding *f);
/* Behind "12 stored": how many of them wait, or nothing. */
enum { FEEDING_WAITING = 120 };
void feeding_waiting(uint64_t n, char out[FEEDING_WAITING]);

/* A file or a pipe. */
struct lines {
    const char *name;
    int fd;
    bool has_ended;
    struct sw_buf text;
    size_t at;
    uint64_t number; /* of the last line */
};
bool lines_are_there(const struct lines *in); /* reading will not wait */
enum sw_code lines_read(struct lines *in, struct sw_err *err);
/* The next that is whole and not blank; false: read more. */
bool lines_next(struct lines *in, struct sw_str *line);

enum {
    FEEDING_LATER = 75
}; /* an exit code, sendmail's EX_TEMPFAIL: it is kept, and not sent yet */

/* spooling.c: all of `in` by way of conf->spool, and of a PUB socket at `pub` (or NULL). Gives up
 * when the input has ended and nothing was answered for `wait`. */
int feeding_spooled(struct feeding *f, const struct sw_publisher_conf *conf, struct lines *in,
                    const char *pub, sw_time wait);

#endif

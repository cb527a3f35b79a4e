/* event_upload.h - sends many events to the daemon over ZeroMQ, with a progress bar and a summary.
 * `event import` shares the bar and the summary. Private to api/nouns/.
 *
 * These functions run in the CLI only. Those that return a bool return false after printing the
 * error. */
#ifndef API_NOUNS_EVENT_UPLOAD_H
#define API_NOUNS_EVENT_UPLOAD_H

#include "event.h"
#include <shouwang/intake/publisher.h>
#include <shouwang/model/registry.h>

struct sw_upload {
    struct sw_call *call;
    struct sw_publisher *publisher;
    /* name of the file whose events are being sent, as printed in error messages */
    const char *file;
    /* id of the imported file, added to each event so that the file can be retracted; may be
     * empty */
    char import[SW_MATCH_SIZE];
    /* events that the daemon has stored (including duplicates), and events that were refused */
    uint64_t stored, refused;
    uint64_t unprinted; /* refused events that were counted but not printed */
    /* how many events did not have to be sent, because the daemon had already received them by
     * subscribing to this sender's ZeroMQ PUB socket */
    uint64_t subscribed;
    bool has_printed_waiting;
    bool is_quiet; /* do not print refused events, only count them */
    /* Receives the daemon's refusals. If it is NULL, the first few are printed. */
    void (*refuse)(void *ctx, uint64_t mark, struct sw_str reason, struct sw_str text);
    void *refuse_ctx;
    struct {
        const char *title; /* title of the progress bar; NULL while no bar is shown */
        uint64_t total;    /* the number of events at which the progress bar is full */
        /* the upload's numbers of answered and refused events when the progress bar began */
        uint64_t answered, refused;
        sw_time begun, drawn;
    } bar;
};

/* Returns the argument "endpoint", or else the first ROUTER address of the configuration. Returns
 * NULL after printing the error. */
const char *sw_upload_endpoint(struct sw_call *call);
/* Initialises the upload *u and connects it to the daemon, at the address that sw_upload_endpoint()
 * returns. The endpoint and callbacks in `conf` are ignored. */
bool sw_upload_open(struct sw_upload *u, struct sw_call *call, struct sw_publisher_conf conf);
/* Queues one event for sending to the daemon. `line` is its line number in the input, which is
 * reported if the daemon refuses it. */
bool sw_upload_send(struct sw_upload *u, struct sw_str event, uint64_t line);
/* Waits until all queued events are answered. */
bool sw_upload_flush(struct sw_upload *u);
/* Closes the connection, prints the summary and writes it to the call's result. Sets the call's
 * exit code to 1 if an event was refused. */
void sw_upload_finish(struct sw_upload *u);
/* Prints the counts and writes them to the call's result. Sets the call's exit code to 1 if
 * anything was refused. */
void sw_upload_summarise(struct sw_call *call, const struct sw_publisher_counts *counts);
/* Appends "12 stored, 3 known already, 0 refused", and the number of pending events if any. */
void sw_upload_put_counts(struct sw_buf *out, const struct sw_publisher_counts *counts);

/* Starts a progress bar for the lines of `text`, if stderr is a terminal. */
void sw_upload_begin_bar(struct sw_upload *u, const char *title, struct sw_str text);
/* Ends the progress bar, and shows it as full if `is_complete`. Returns whether there was one. */
bool sw_upload_end_bar(struct sw_upload *u, bool is_complete);

/* ---- event_publish.c and event_spool.c ---------------------------------------------------- */

/* Reads a file or a pipe line by line. */
struct sw_line_reader {
    const char *name;
    int fd;
    bool has_ended;
    struct sw_buf text;
    size_t at;       /* the offset of the first unread byte in `text` */
    uint64_t number; /* line number of the line that was returned last, from 1 */
};

/* Returns whether sw_lines_read() would return without blocking. */
bool sw_lines_are_ready(const struct sw_line_reader *in);
/* Reads more input, and sets has_ended at its end. Returns SW_EIO on a read error. */
enum sw_code sw_lines_read(struct sw_line_reader *in, struct sw_err *err);
/* Points *line to the next complete line that the reader has buffered, trimmed and skipping blank
 * lines. Returns false if there is none until more input is read. */
bool sw_lines_next(struct sw_line_reader *in, struct sw_str *line);
/* Sends all lines of `in` to the daemon by way of conf->spool, a queue on disk. Unless `pub` is
 * NULL, they are first broadcast on a ZeroMQ PUB socket at that address. Gives up once the input
 * has ended and the daemon has not answered for `wait` microseconds. If events remain in the spool,
 * it sets the call's exit code to 75 (EX_TEMPFAIL). */
bool sw_upload_spooled(struct sw_upload *u, const struct sw_publisher_conf *conf,
                       struct sw_line_reader *in, const char *pub, sw_time wait);

#endif

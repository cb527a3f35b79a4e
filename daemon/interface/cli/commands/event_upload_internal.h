/* event_upload_internal.h - sends many events to the daemon over ZeroMQ, with a progress bar and a
 * summary. `event import` shares the bar and the summary. Private to cli/commands/.
 *
 * These functions run in the CLI only. Those that return a bool return false after printing the
 * error. */
#ifndef CLI_COMMANDS_EVENT_UPLOAD_INTERNAL_H
#define CLI_COMMANDS_EVENT_UPLOAD_INTERNAL_H

#include "event_internal.h"
#include "service/intake/publisher.h"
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
    bool has_printed_waiting;
    bool is_of_feed; /* the lines may be a feed's own messages */
    bool is_quiet;   /* do not print refused events, only count them */
    struct {
        const char *title; /* title of the progress bar; NULL while no bar is shown */
        uint64_t total;    /* the number of events at which the progress bar is full */
        uint64_t answered; /* the upload's answered events when the progress bar began */
    } bar;
};

/* Initialises the upload *u and connects it to the daemon, at the argument "endpoint" or else the
 * configuration's first ROUTER address. The endpoint and callbacks in `conf` are ignored. */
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

/* Starts a progress bar for so many lines, which may be 0 if unknown, if stderr is a terminal. */
void sw_upload_begin_bar(struct sw_upload *u, const char *title, uint64_t lines);
/* Removes the progress bar. */
void sw_upload_end_bar(struct sw_upload *u);
/* Writes the counts as the call's result. */
void sw_sent_events_put(struct sw_call *call, const struct sw_publisher_counts *counts);

#endif

/* service.h - runs a private shouwangd on a clock that moves only when it is set. Events go in over
 * ZeroMQ, texts come out through its gateway, and replies go back as gateway callbacks. Private to
 * tests/measure/worth. There is one per process. Any failure ends both the program and the daemon.
 */
#ifndef WORTH_SERVICE_H
#define WORTH_SERVICE_H

#include <shouwang/engine/effects.h>

/* The facts about a case that a notified person knows or can easily find out. */
struct matter {
    char household[40]; /* empty if the case is about a place */
    char state[24], level[24], owner[24];
};

/* The texts that have reached the gateway, and the SMS segments that they need. A text is counted
 * as it is sent, with its signature. */
struct traffic {
    int64_t texts, segments;
};

/* Starts the daemon. Its configuration, data and log stay in `folder` for inspection. With
 * `history`, all events until service_go_live() are a backfill. */
void service_start(const char *build, const char *folder, const char *rules, sw_time now,
                   bool history);
/* Ends the backfill. */
void service_go_live(void);
/* Stops the daemon. */
void service_stop(void);

/* Sets the daemon's clock. */
void service_clock(sw_time now);
/* Publishes one event. */
void service_publish(struct sw_str event);
/* Delivers a reply from a phone through the gateway callback. */
void service_reply(uint64_t phone, const char *text);
/* Waits until each text has arrived, or has been dropped because a newer one has overtaken it. */
void service_await_texts(void);
/* Waits until all due work is done and sent, then calls `read` for each new text in order of
 * creation. */
void service_texts(void (*read)(void *ctx, const struct sw_message_row *m), void *ctx);

/* Returns what has reached the gateway since the start. */
struct traffic service_traffic(void);
/* Looks up a case. Returns false if it does not exist. */
bool service_case(int64_t number, struct matter *out);
/* Returns the share of its village's income list that is ranked before a household, or 1 if the
 * household is not listed. */
double service_share_before(struct sw_str village, struct sw_str household);
/* Calls `each` for every household that the income list suggests for this week. */
void service_suggested(void (*each)(void *ctx, struct sw_str household), void *ctx);
/* Counts database rows, given an SQL tail such as "cases where …". */
int64_t service_count(const char *rows);

#endif

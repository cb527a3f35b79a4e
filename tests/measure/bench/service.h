/* service.h - runs a private shouwangd in its own folder on free ports of 127.0.0.1. It dies with
 * this process. */
#ifndef TESTS_BENCH_SERVICE_H
#define TESTS_BENCH_SERVICE_H

#include "bench.h"
#include <sys/types.h>

struct service {
    const struct bench *bench;
    char folder[300]; /* shouwang.yaml, data/, daemon.log */
    uint16_t port;    /* the acknowledged endpoint */
    char clock[400];  /* file with the offset of its clock */
    pid_t pid;
    int notify; /* socket that receives READY */
};

/* Creates the folder and a configuration with the gateways "sms" and "team", which both post to
 * `hook_port`. It ends with `intake:`, to which the caller may append. The rules are the shipped
 * ones. */
void service_configure(struct service *s, const struct bench *b, const char *name,
                       uint16_t hook_port);
/* Sets the daemon's clock, in seconds since 1970. This must precede service_start(). */
void service_set_clock(struct service *s, int64_t seconds);
/* Starts the daemon and waits until it is ready. */
void service_start(struct service *s);
/* Sends SIGTERM and waits for the daemon to exit. */
void service_stop(struct service *s);
/* Kills the daemon as a crash would, and waits for it to end. */
void service_kill(struct service *s);
/* Runs the CLI in the service's folder. It may exit with 1, since a history has faulty lines. */
void service_command(const struct service *s, const char *arguments);
/* Waits for the daemon's background work, such as building the search index. */
void service_wait_idle(const struct service *s);
/* Returns the number that an SQL query selects from the daemon's database. */
double service_query(const struct service *s, const char *sql);
/* Returns the most resident memory that the daemon has had, in bytes. */
double service_peak_memory(const struct service *s);
/* Returns the size of the files in the daemon's data folder, in bytes. */
double service_disk_size(const struct service *s);

/* CPU seconds so far, by thread. */
struct service_work {
    double loop, writer;
};
/* Returns the daemon's CPU time so far. */
struct service_work service_work(const struct service *s);

#endif

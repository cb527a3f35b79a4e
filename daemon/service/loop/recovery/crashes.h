/* crashes.h - records what the daemon was doing when it crashed. A process has one set of signal
 * handlers, so only one service can be watched. Without one, attempts are not recorded. */
#ifndef SERVICE_CRASHES_H
#define SERVICE_CRASHES_H

#include "service/loop/service.h"
#include "service/store/crashes.h"

/* The number of crashes after which an input or a piece of work is set aside. */
enum { SW_FATAL_CRASHES = 2 };

/* What the daemon is doing with an input. Each stage counts its own crashes, so an input that was
 * set aside can still be retried. */
enum sw_attempt_stage { SW_APPLYING, SW_PARSING, SW_RETRYING, SW_REPORTING };

/* An attempt to handle one input. Attempts may nest, and a crash is blamed on the innermost. */
struct sw_input_attempt {
    struct sw_str feed, text;
    enum sw_attempt_stage stage;
    /* Is set for the service's own inputs, such as ticks. A crash is then blamed on the engine's
     * current piece of work, and not on the input. */
    const struct sw_engine *engine;
    const struct sw_input_attempt *outer; /* set by sw_attempt_begin() */
};

/* Begins an attempt, and returns how often that input has crashed this program with these rules. */
unsigned int sw_attempt_begin(struct sw_input_attempt *a);
/* Ends the innermost attempt. */
void sw_attempt_end(const struct sw_input_attempt *a);

/* Copies this machine's crashes from the file `path` to the shared database `where`. */
void sw_crashes_report(const char *path, const char *where);

/* ---- set_aside.c -------------------------------------------------------------------------- */

/* Returns the explanation for the sender of an input that is rejected as fatal. */
const char *sw_fatal_text(void);
/* Makes the engine skip and list the piece of work with this key (engine/state/set_aside.h). */
void sw_service_set_aside(struct sw_service *p, uint64_t work);
/* Runs a job that evaluates rules in advance of queries, unless such jobs have crashed the daemon.
 * Returns whether it has run. */
bool sw_service_prepare(struct sw_service *p, void (*job)(const struct sw_engine *e, void *ctx),
                        void *ctx);

#endif

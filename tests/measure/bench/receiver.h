/* receiver.h - a webhook receiver: a thread that answers 200 to every POST and can time one. */
#ifndef TESTS_BENCH_RECEIVER_H
#define TESTS_BENCH_RECEIVER_H

#include "bench.h"
#include <shouwang/base/str.h>

struct receiver;

/* Starts the receiver on a free port. */
struct receiver *receiver_start(void);
/* Returns the receiver's port. */
uint16_t receiver_port(const struct receiver *r);
/* Starts looking for a POST that contains `text`, which must outlive the next receiver_wait(). */
void receiver_expect(struct receiver *r, struct sw_str text);
/* Waits up to `seconds` for that POST. Returns the bench_now() time of its arrival, or 0. */
double receiver_wait(struct receiver *r, double seconds);
/* Stops the thread and frees `r`. */
void receiver_stop(struct receiver *r);

#endif

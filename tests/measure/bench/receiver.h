/* receiver.h - a webhook receiver: a thread that answers 200 to every POST and can time some. */
#ifndef TESTS_BENCH_RECEIVER_H
#define TESTS_BENCH_RECEIVER_H

#include "bench.h"
#include <shouwang/base/str.h>

struct receiver;

/* Starts the receiver on `port`, or on a free one if that is 0. */
struct receiver *receiver_start(uint16_t port);
/* Returns the receiver's port. */
uint16_t receiver_port(const struct receiver *r);
/* Starts looking for `n` POSTs that contain `text`, which must outlive the next receiver_wait(). */
void receiver_expect(struct receiver *r, struct sw_str text, size_t n);
/* Waits up to `seconds` for those POSTs. Returns the bench_now() time of the last one, or 0. */
double receiver_wait(struct receiver *r, double seconds);
/* Stops the thread and frees `r`. */
void receiver_stop(struct receiver *r);

#endif

/* bare.h - the reference for durable ingest: a minimal loop that appends lines to SQLite. */
#ifndef TESTS_BENCH_BARE_H
#define TESTS_BENCH_BARE_H

#include "bench.h"
#include <shouwang/base/str.h>

/* Returns the rows per second at which SQLite appends the lines, with a sync after every
 * `rows_a_commit`. It makes 200 commits, and repeats the lines if they are too few for that. */
double bare_rate(const struct bench *b, struct sw_str lines, int64_t rows_a_commit);

#endif

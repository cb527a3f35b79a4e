/* sample.h - a few cases of a month, drawn by lot, for somebody to look at with their own eyes.
 * Layer: store. Who is only ever told of whom they visited never learns whom they missed.
 *
 * Each case has one lot for good, and only what had happened when the month was over counts: the
 * same month is drawn the same whenever it is asked for. Nobody can know a lot before who cannot
 * read the database. */
#ifndef SHOUWANG_STORE_SAMPLE_H
#define SHOUWANG_STORE_SAMPLE_H

#include <shouwang/store/query.h>

enum sw_sample {
    SW_SAMPLE_VISIT, /* it ended because people said that the household copes; the heavier what it
                        bears, the likelier it is drawn */
    SW_SAMPLE_CALL,  /* somebody had been there, and it ended */
    SW_SAMPLES
};
enum { SW_SAMPLE_SIZE = 10 }; /* of each, if there are so many */

/* Of the cases that ended in [from, until), by kind and place. */
enum sw_code sw_query_sample(struct sw_query *q, sw_time from, sw_time until,
                             void (*row)(void *ctx, enum sw_sample what,
                                         const struct sw_case_row *c),
                             void *ctx, struct sw_err *err);

#endif

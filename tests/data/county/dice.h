/* dice.h - the generator's random numbers, identical for a seed on every machine. Private to
 * tests/data/county. They use only integers, because doubles may round differently elsewhere. Never
 * draw twice in one expression or argument list, since C leaves the order unspecified. */
#ifndef COUNTY_DICE_H
#define COUNTY_DICE_H

#include <shouwang/base/def.h>

struct dice {
    uint64_t state;
};

/* Each module of the generator has its own random stream, so that changing one does not alter the
 * others' output. */
enum part {
    PART_LAND,
    PART_PEOPLE,
    PART_POSTS,
    PART_HEALTH,
    PART_WORK,
    PART_SCHOOL,
    PART_HARM,
    PART_CARE,
    PART_NOISE,
    PART_LIVE
};

/* Returns the random stream of one module for a seed. */
struct dice dice_new(uint64_t seed, enum part part);
/* Returns 64 random bits. */
uint64_t dice_next(struct dice *d);
/* Returns 0 … n - 1. `n` must be positive. */
uint32_t dice_below(struct dice *d, uint32_t n);
/* Returns a number from lo to hi, inclusive. */
int32_t dice_between(struct dice *d, int32_t lo, int32_t hi);
/* Returns true with a probability of `permille` in 1000. */
bool dice_chance(struct dice *d, uint32_t permille);
/* Returns a random index of `weight`, in proportion to the weights. They must not all be zero. */
uint32_t dice_choose(struct dice *d, const uint16_t *weight, size_t n);

/* One point of a distribution that is interpolated linearly between quantiles. The first is at 0
 * ppm and the last at 1 000 000. A steep last segment gives a heavy tail. */
struct quantile {
    uint32_t ppm;
    int64_t value;
};

/* Draws a value from the distribution given by the quantiles `q`. */
int64_t dice_tail(struct dice *d, const struct quantile *q);

#endif

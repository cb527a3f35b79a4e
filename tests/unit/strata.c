/* Tests the miss rate of a stratified sample. tests/system/peers/survey.t compares it with R. */
#include "base/strata.h"
#include "../lib/tap.h"
#include <math.h>

enum { STRATA = 3, ROUNDS = 100, AT_HOME_PERCENT = 90 };

/* The strata are the warned, those at risk, and the others. */
struct population {
    uint32_t percent;
    uint32_t households[STRATA], needy[STRATA];
};

/* Draws a round's households as the engine does, and finds some of the families away. */
static void draw(const struct population *p, struct tap_random *random, struct sw_stratum *strata)
{
    for (size_t s = 0; s < STRATA; s++) {
        strata[s] = (struct sw_stratum){.households = p->households[s]};
        for (uint32_t h = 0; h < p->households[s]; h++) {
            if (tap_below(random, 100) >= p->percent * (s == 2 ? 1 : 3) ||
                tap_below(random, 100) >= AT_HOME_PERCENT)
                continue;
            strata[s].seen++;
            strata[s].needy += h < p->needy[s];
        }
        strata[s].missed = s == 0 ? 0 : strata[s].needy;
    }
}

/* Counts the rounds whose interval contains the population's miss rate. */
static int count_covering(const struct population *p, bool is_weighted)
{
    const double missed = p->needy[1] + p->needy[2];
    const double truth = missed / (missed + p->needy[0]);
    struct tap_random random = {.state = 54};
    int n = 0;

    for (int round = 0; round < ROUNDS; round++) {
        struct sw_stratum strata[STRATA];
        struct sw_miss_rate rate;

        draw(p, &random, strata);
        for (size_t s = 0; s < STRATA && !is_weighted; s++)
            strata[s].households = strata[s].seen;
        rate = sw_miss_rate_of(strata, STRATA);
        n += rate.is_known && rate.low <= truth && truth <= rate.high;
    }
    note("true rate %.2f, %u%% drawn: %d of %d intervals cover it", truth, p->percent, n, ROUNDS);
    return n;
}

static void test_coverage(void)
{
    static const struct population populations[] = {
        {20, {1000, 6000, 23000}, {150, 30, 120}}, {10, {1000, 6000, 23000}, {270, 15, 15}},
        {10, {1000, 6000, 23000}, {210, 50, 40}},  {5, {1000, 6000, 23000}, {150, 75, 75}},
        {5, {1000, 6000, 23000}, {210, 20, 70}},   {20, {200, 1000, 3800}, {35, 8, 7}},
        {100, {200, 1000, 3800}, {35, 8, 7}},
    };

    for (size_t i = 0; i < SW_COUNTOF(populations); i++)
        ok(count_covering(&populations[i], true) >= 90);
    ok_named(count_covering(&populations[0], false) < 50, "without weights the interval fails");
}

static struct sw_miss_rate rate_of(struct sw_stratum a, struct sw_stratum b)
{
    return sw_miss_rate_of((struct sw_stratum[]){a, b}, 2);
}

static void test_small_samples(void)
{
    const struct sw_stratum warned = {20, 10, 5, 0};
    const struct sw_stratum nobody_needy = {100, 10, 0, 0};
    const struct sw_miss_rate none_missed = rate_of(warned, nobody_needy);

    ok(fabs(rate_of(warned, (struct sw_stratum){100, 10, 1, 1}).share - 0.5) < 1e-12);
    ok(none_missed.is_known && none_missed.low <= 0 && none_missed.high > 0.4);
    ok(!rate_of(nobody_needy, nobody_needy).is_known);
    ok(!rate_of(warned, (struct sw_stratum){100, 1, 1, 1}).is_known);
    ok(rate_of(warned, (struct sw_stratum){1, 1, 1, 1}).is_known);
    ok(rate_of(warned, (struct sw_stratum){0}).is_known);
}

int main(void)
{
    test_coverage();
    test_small_samples();
    return done_testing();
}

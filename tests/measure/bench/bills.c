/* bills.c - row 8: the cost of a bill in a household that has very many.
 *
 * One person in each household pays 20 000 yuan a year in equal outpatient bills. The engine lives
 * through that year with the shipped rules, and evaluates every bill on its own. Only its processor
 * time for the bills counts, so neither storage nor the passing of days dilutes the ratio. */
#include "bench.h"
#include "county.h"
#include "pack.h"
#include <stdio.h>

enum { HOUSEHOLDS = 40, YUAN_A_YEAR = 20000, YEAR = 365, FEW = 12, MANY = 1000 };

/* Processor seconds per bill. */
struct cost {
    double mean; /* over the year, including the bills that open the case or raise its level */
    double last; /* of the last bill, which only moves the points */
};

static void put_household(struct county *c, uint32_t h)
{
    char code[24];
    char subject[64];
    char data[200];

    county_village_code(code, 0);
    snprintf(subject, sizeof(subject), "household/H%u", h);
    snprintf(data, sizeof(data),
             "\"area\":\"%s\",\"name\":\"王秀英\",\"kind\":\"none\",\"members_n\":3,"
             "\"income_12m\":36000",
             code);
    county_add_event(c, "registry.household", subject, c->today - 900, data);
    snprintf(subject, sizeof(subject), "person/P%u", h);
    snprintf(data, sizeof(data), "\"household\":\"H%u\"", h);
    county_add_event(c, "registry.person", subject, c->today - 900, data);
}

/* Sends one bill to every household, and returns the processor seconds per bill. */
static double send_bills(struct county *c, const char *data)
{
    double began = bench_cpu();
    char subject[64];

    for (uint32_t h = 0; h < HOUSEHOLDS; h++) {
        snprintf(subject, sizeof(subject), "person/P%u", h);
        county_add_event(c, "medical.bill", subject, c->today, data);
    }
    return (bench_cpu() - began) / HOUSEHOLDS;
}

static struct cost live_year(int bills)
{
    struct cost cost = {0};
    struct county c;
    char data[100];

    county_open(&c, pack_load("rules"));
    county_villages(&c, HOUSEHOLDS);
    for (uint32_t h = 0; h < HOUSEHOLDS; h++)
        put_household(&c, h);
    snprintf(data, sizeof(data), "\"kind\":\"outpatient\",\"self_paid\":%d", YUAN_A_YEAR / bills);
    for (int day = 1, sent = 0; day <= YEAR; day++) {
        c.today++;
        c.now += 86400 * SW_SECOND;
        county_run_due(&c);
        for (; sent < day * bills / YEAR; sent++) {
            cost.last = send_bills(&c, data);
            cost.mean += cost.last / bills;
        }
    }
    county_close(&c);
    return cost;
}

int main(int argc, char **argv)
{
    /* A round is short and therefore noisy, so there are at least three. */
    size_t n = bench_begin(argc, argv).rounds;
    double mean[2][BENCH_ROUNDS_MAX];
    double last[2][BENCH_ROUNDS_MAX];
    char text[2][64];

    n = n < 3 ? 3 : n;
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < 2; k++) {
            struct cost cost = live_year(k == 0 ? MANY : FEW);

            mean[k][i] = cost.mean * 1e6;
            last[k][i] = cost.last * 1e6;
        }
    }
    snprintf(text[0], sizeof(text[0]), "%.1f us", bench_median(mean[0], n));
    snprintf(text[1], sizeof(text[1]), "%.1f us with %d a year", bench_median(mean[1], n), FEW);
    bench_row(8, text[0], text[1], mean[0], mean[1], n);
    bench_note(8,
               "the year's last bill alone, which writes no step: %.1f against %.1f us, ratio %.2f",
               bench_median(last[0], n), bench_median(last[1], n),
               bench_median(last[0], n) / bench_median(last[1], n));
    return 0;
}

/* alerts.c - rows 9 and 10: a storm that raises an alert for every household of a county.
 *
 * One event reports hail on the whole county, and then every house is reported as collapsed, so
 * each household gets a case and a notice. The program measures the CPU time per alert, from the
 * hail until no notice is waiting, and compares it with a county of a thousand households. This
 * exposes any cost that is quadratic in the number of alerts. */
#include "bench.h"
#include "county.h"
#include "pack.h"
#include <math.h>
#include <stdio.h>

enum { FEW = 1000, TO_A_CADRE = 5, HOURS = 72 /* until the last digest */, TRIES = 5 };

static void put_cadre(struct county *c, uint32_t number)
{
    char subject[64];
    char data[64];

    snprintf(subject, sizeof(subject), "cadre/C%u", number);
    snprintf(data, sizeof(data), "\"name\":\"王干部\",\"phone\":\"138%08u\"", number);
    county_add_event(c, "registry.cadre", subject, c->today - 900, data);
}

static void put_household(struct county *c, uint32_t h)
{
    char code[24];
    char subject[64];
    char data[300];

    county_village_code(code, h / COUNTY_VILLAGE);
    snprintf(subject, sizeof(subject), "household/H%07u", h);
    snprintf(data, sizeof(data),
             "\"area\":\"%s\",\"name\":\"王秀英\",\"kind\":\"unstable\",\"members_n\":4,"
             "\"income_12m\":60000,\"land_mu\":6,\"house_lived\":true",
             code);
    county_add_event(c, "registry.household", subject, c->today - 900, data);
    snprintf(subject, sizeof(subject), "assignment/H%07u", h);
    snprintf(data, sizeof(data),
             "\"household\":\"H%07u\",\"cadre\":\"C%u\",\"from\":\"2020-01-01\"", h,
             h / TO_A_CADRE);
    county_add_event(c, "registry.assignment", subject, c->today - 900, data);
}

static void collapse(struct county *c, uint32_t households)
{
    char subject[64];

    for (uint32_t h = 0; h < households; h++) {
        snprintf(subject, sizeof(subject), "household/H%07u", h);
        county_add_event(c, "house.lost", subject, c->today,
                         "\"cause\":\"flood\",\"damage\":\"collapsed\"");
    }
}

/* Returns the CPU seconds per alert, and stores the longest single tick in *longest. */
static double measure(const char *rules, uint32_t households, double *longest)
{
    struct sw_engine_counts n;
    struct county c;
    double began;

    county_open(&c, pack_load(rules));
    county_villages(&c, households);
    for (uint32_t h = 0; h < households; h++) {
        if (h % TO_A_CADRE == 0)
            put_cadre(&c, h / TO_A_CADRE);
        put_household(&c, h);
    }
    county_run_due(&c);
    began = bench_cpu();
    county_add_event(&c, "disaster.hail", "area/" COUNTY_CODE, c.today, "\"severity\":5");
    c.longest = bench_cpu() - began;
    collapse(&c, households);
    county_run_due(&c);
    sw_engine_count(c.e, &n);
    for (int i = 0; n.notices > 0 && i < HOURS; i++) {
        c.now += 3600 * SW_SECOND;
        county_run_due(&c);
        sw_engine_count(c.e, &n);
    }
    began = bench_cpu() - began;
    bench_must(n.open_cases >= households && n.notices == 0,
               "%llu cases for %u households, %llu of them without a notice",
               (unsigned long long)n.open_cases, households, (unsigned long long)n.notices);
    *longest = c.longest;
    county_close(&c);
    return began / households;
}

int main(int argc, char **argv)
{
    struct bench b = bench_begin(argc, argv);
    uint32_t households = (uint32_t)bench_number("BENCH_ALERTS", 50000, 50000);
    double many[BENCH_ROUNDS_MAX];
    double few[BENCH_ROUNDS_MAX];
    double longest[BENCH_ROUNDS_MAX];
    char rules[400];
    char text[64];
    char reference[64];

    snprintf(rules, sizeof(rules), "%s/alert-rules", b.folder);
    bench_copy_rules(rules, RULES_UNLIMITED);
    for (size_t i = 0; i < b.rounds; i++) {
        few[i] = measure(rules, FEW, &longest[i]);
        for (int k = 1; k < TRIES; k++) /* short runs are noisy, so repeat */
            few[i] = fmin(few[i], measure(rules, FEW, &longest[i]));
        many[i] = measure(rules, households, &longest[i]);
        longest[i] *= 1e3;
    }
    snprintf(text, sizeof(text), "%.1f us an alert", bench_median(many, b.rounds) * 1e6);
    snprintf(reference, sizeof(reference), "%.1f us among %d", bench_median(few, b.rounds) * 1e6,
             FEW);
    bench_row(9, text, reference, many, few, b.rounds);
    bench_note(9, "%u households", households);
    snprintf(text, sizeof(text), "%.0f ms", bench_median(longest, b.rounds));
    bench_row(10, text, "-", longest, NULL, b.rounds);
    return 0;
}

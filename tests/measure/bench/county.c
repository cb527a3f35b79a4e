/* county.c - an in-process county for benchmarks; see county.h. */
#include "county.h"
#include "bench.h"
#include <math.h>
#include <stdio.h>

enum { VILLAGES_A_TOWN = 10, TEXT_BYTES = 600 };

struct sw_ruleset *county_load_rules(const char *folder)
{
    struct sw_diag diag = {0};
    struct sw_err err;
    struct sw_bundle *bundle = sw_bundle_load(folder, &err);
    struct sw_ruleset *rs;

    bench_must(bundle != NULL, "reading %s", folder);
    rs = sw_ruleset_build(bundle, folder, &diag);
    if (rs == NULL)
        sw_diag_print(&diag, stderr);
    bench_must(rs != NULL, "compiling %s", folder);
    sw_diag_free(&diag);
    return rs;
}

void county_apply(struct county *c, enum sw_input_kind kind, struct sw_str body)
{
    struct sw_input in = {++c->seq, c->now, kind, body};
    enum sw_refusal why;
    struct sw_err err = {.code = SW_OK};
    const double began = bench_cpu();

    bench_must(sw_engine_apply(c->e, &in, &c->fx, &why, &err) == SW_VERDICT_ACCEPTED, "%s: %.*s",
               err.text, SW_STR_ARG(body));
    sw_effects_reset(&c->fx);
    c->longest = fmax(c->longest, bench_cpu() - began);
}

void county_add_event(struct county *c, const char *type, const char *subject, sw_day day,
                      const char *data)
{
    char date[SW_DATE_SIZE];
    char text[TEXT_BYTES];
    int n =
        snprintf(text, sizeof(text),
                 "{\"specversion\":\"1.0\",\"id\":\"%llu\",\"source\":\"bench\",\"type\":\"%s\","
                 "\"subject\":\"%s\",\"time\":\"%sT09:30:00+08:00\",\"data\":{%s}}",
                 (unsigned long long)c->next++, type, subject, sw_date_format(day, date), data);

    bench_must(n > 0 && n < TEXT_BYTES, "an event of %d bytes", n);
    county_apply(c, SW_IN_EVENT, (struct sw_str){text, (size_t)n});
}

void county_run_due(struct county *c)
{
    char text[SW_RFC3339_SIZE];
    sw_time next;

    while ((next = sw_engine_next(c->e)) <= c->now)
        county_apply(c, SW_IN_TICK, sw_engine_tick(c->e, next, text));
}

/* ---- places ------------------------------------------------------------------------------- */

void county_village_code(char code[24], uint32_t village)
{
    snprintf(code, 24, "610999%03u%03u", 100 + village / VILLAGES_A_TOWN,
             1 + village % VILLAGES_A_TOWN);
}

static void put_area(struct county *c, const char *code, const char *kind, uint32_t number)
{
    char subject[64];
    char data[128];

    snprintf(subject, sizeof(subject), "area/%s", code);
    snprintf(data, sizeof(data), "\"name\":\"第%u%s\"", number, kind);
    county_add_event(c, "registry.area", subject, c->today - 1000, data);
}

static void put_village(struct county *c, uint32_t village)
{
    char code[24];
    char subject[64];
    char data[128];

    county_village_code(code, village);
    if (village % VILLAGES_A_TOWN == 0) {
        snprintf(subject, sizeof(subject), "%.9s000", code);
        put_area(c, subject, "镇", village / VILLAGES_A_TOWN);
    }
    put_area(c, code, "村", village);
    snprintf(subject, sizeof(subject), "team/T%u", village);
    county_add_event(c, "registry.team", subject, c->today - 1000,
                     "\"name\":\"工作队\",\"gateway\":\"team\"");
    snprintf(subject, sizeof(subject), "assignment/A%u", village);
    snprintf(data, sizeof(data), "\"area\":\"%s\",\"team\":\"T%u\",\"from\":\"2020-01-01\"", code,
             village);
    county_add_event(c, "registry.assignment", subject, c->today - 1000, data);
}

void county_villages(struct county *c, uint32_t households)
{
    put_area(c, COUNTY_CODE, "县", 0);
    for (uint32_t v = 0; v * COUNTY_VILLAGE < households; v++)
        put_village(c, v);
}

/* ---- opening and closing ------------------------------------------------------------------ */

void county_open(struct county *c, struct sw_ruleset *rules)
{
    char date[SW_DATE_SIZE];

    *c = (struct county){
        .e = sw_engine_new((struct sw_hash_key){1, 2}, rules),
        .today = sw_day_of(2026, 11, 21),
        .now = INT64_C(1795233600) * SW_SECOND,
    };
    county_apply(c, SW_IN_TICK, sw_str(sw_date_format(c->today, date)));
}

void county_close(struct county *c)
{
    sw_engine_free(c->e);
    sw_effects_free(&c->fx);
}

/* whatif.c - rows 11 to 13: three hundred rules with nine hundred tests, applied to a whole county.
 *
 * Row 11 loads, checks and tests the rules, as a reload does, and compares that with a bare libyaml
 * pass over the same files. Row 12 activates the rules with one parameter changed, as a preview
 * does, so that the real engine re-evaluates every household. Its reference is a loop that only
 * reads every history once. Row 13 checks whether a household costs more in a large county when
 * every third one gets a case. All times are CPU times. */
#include "base/file.h"
#include "bench.h"
#include "core/engine/cases/cases.h"
#include "core/engine/evaluate/evaluate_internal.h"
#include "core/explain/ruletest.h"
#include "county.h"
#include "pack.h"
#include <math.h>
#include <shouwang/base/date.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

enum { PERSONS = 2, EVENTS_EACH = 12, FEW = 1000, TRIES = 5, HAIL_EVERY = 30 /* villages */ };

static void path_of(const struct bench *b, const char *name, char path[400])
{
    snprintf(path, 400, "%s/%s", b->folder, name);
}

/* ---- row 11 ------------------------------------------------------------------------------- */

static void on_test(void *ctx, const struct sw_test_case *test, struct sw_str failures)
{
    (void)ctx;
    bench_must(failures.n == 0, "%.*s: %.*s: %.*s", SW_STR_ARG(test->rule), SW_STR_ARG(test->name),
               SW_STR_ARG(failures));
}

/* Measures the seconds needed to load the rules and to run their tests. */
static void load(const char *folder, size_t tests, double *loading, double *testing)
{
    struct sw_test_report report = {.done = on_test};
    double began = bench_cpu();
    struct sw_ruleset *rs = pack_load(folder);

    *loading = bench_cpu() - began;
    began = bench_cpu();
    sw_ruleset_test(rs, &report);
    *testing = bench_cpu() - began;
    bench_must(report.passed == tests && report.failed == 0, "%zu tests", report.passed);
    sw_ruleset_free(rs);
}

static size_t parse_file(const char *path)
{
    struct sw_buf text = {0};
    struct sw_err err;
    yaml_parser_t parser;
    yaml_event_t event;
    size_t n = 0;
    bool more = true;

    bench_must(sw_file_read(path, 4 << 20, &text, &err) == SW_OK, "%s", path);
    bench_must(yaml_parser_initialize(&parser) == 1, "libyaml");
    yaml_parser_set_input_string(&parser, (const unsigned char *)text.p, text.n);
    while (more) {
        bench_must(yaml_parser_parse(&parser, &event) == 1, "parsing %s", path);
        more = event.type != YAML_STREAM_END_EVENT;
        yaml_event_delete(&event);
        n++;
    }
    yaml_parser_delete(&parser);
    sw_buf_free(&text);
    return n;
}

static double parse(const char *folder)
{
    double began = bench_cpu();
    struct sw_err err;
    char **paths;
    size_t n;
    size_t events = 0;

    bench_must(sw_file_list(folder, ".yaml", &paths, &n, &err) == SW_OK, "%s", folder);
    for (size_t i = 0; i < n; i++) {
        events += parse_file(paths[i]);
        free(paths[i]);
    }
    free(paths);
    bench_must(events > 0, "%s", folder);
    return bench_cpu() - began;
}

static void print_loading(const struct bench *b, const char *folder, uint32_t rules)
{
    double loading[BENCH_ROUNDS_MAX];
    double testing[BENCH_ROUNDS_MAX];
    double both[BENCH_ROUNDS_MAX];
    double bare[BENCH_ROUNDS_MAX];
    double ratio[BENCH_ROUNDS_MAX];
    char ours[64];
    char reference[64];

    for (size_t i = 0; i < b->rounds; i++) {
        load(folder, (size_t)rules * PACK_TESTS_EACH, &loading[i], &testing[i]);
        both[i] = loading[i] + testing[i];
        bare[i] = parse(folder);
        ratio[i] = both[i] / bare[i];
    }
    snprintf(ours, sizeof(ours), "%.3f s", bench_median(both, b->rounds));
    snprintf(reference, sizeof(reference), "%.3f s bare libyaml", bench_median(bare, b->rounds));
    bench_row(11, ours, reference, both, NULL, b->rounds);
    bench_note(11, "%u rules loaded in %.3f s, %u tests run in %.3f s; %.0f times bare libyaml",
               rules, bench_median(loading, b->rounds), rules * PACK_TESTS_EACH,
               bench_median(testing, b->rounds), bench_median(ratio, b->rounds));
}

/* ---- a county ----------------------------------------------------------------------------- */

static void put_hail(struct county *c, uint32_t village)
{
    char subject[64] = "area/";
    char data[64];

    county_village_code(subject + 5, village);
    snprintf(data, sizeof(data), "\"severity\":%u", 1 + county_below(c, 5));
    county_add_event(c, "disaster.hail", subject, c->today - (sw_day)county_below(c, 365), data);
}

/* Registers a household. One in five is of a monitored kind, and one in five has an unknown
 * income. */
static void put_household(struct county *c, uint32_t h)
{
    static const char *const kinds[] = {"out", "unstable", "edge", "sudden"};
    bool watched = county_below(c, 5) == 0;
    char code[24];
    char subject[64];
    char income[64] = "";
    char data[400];

    county_village_code(code, h / COUNTY_VILLAGE);
    snprintf(subject, sizeof(subject), "household/H%07u", h);
    if (county_below(c, 5) > 0)
        snprintf(income, sizeof(income), ",\"income_12m\":%u", 20000 + county_below(c, 100000));
    snprintf(data, sizeof(data),
             "\"area\":\"%s\",\"name\":\"王秀英\",\"kind\":\"%s\",\"monitored\":%s,"
             "\"members_n\":%u,\"land_mu\":%u.5,\"house_lived\":true%s%s",
             code, watched ? kinds[county_below(c, 4)] : "none", watched ? "true" : "false",
             1 + county_below(c, 6), county_below(c, 9),
             watched ? ",\"monitored_since\":\"2024-01-01\"" : "", income);
    county_add_event(c, "registry.household", subject, c->today - 900, data);
    for (uint32_t p = 0; p < PERSONS; p++) {
        snprintf(subject, sizeof(subject), "person/P%07u%c", h, (int)('a' + p));
        snprintf(data, sizeof(data), "\"household\":\"H%07u\"", h);
        county_add_event(c, "registry.person", subject, c->today - 900, data);
    }
}

/* The event mix of tests/data/county, as shares of 100 000 events. */
static const struct {
    uint32_t share;
    const char *type;
    bool of_person;
    const char *field, *word; /* an enum field and its value, or NULL */
    const char *amount;       /* the numeric field, or NULL */
    uint32_t from, to;
} event_mix[] = {
    {7600, "medical.bill", true, "kind", "inpatient", "self_paid", 0, 0},
    {21000, "medical.bill", true, "kind", "chronic", "self_paid", 30, 300},
    {1700, "medical.bill", true, "kind", "outpatient", "self_paid", 100, 900},
    {25000, "income.record", false, NULL, NULL, "amount", 500, 4000},
    {7000, "spend.record", false, "kind", "rigid", "amount", 100, 2000},
    {12800, "aid.paid", false, NULL, NULL, "amount", 200, 500},
    {16800, "visit.done", false, NULL, NULL, NULL, 0, 0},
    {4600, "edu.fee", true, NULL, NULL, "self_paid", 300, 6000},
    {430, "edu.absence", true, NULL, NULL, "days_absent", 1, 6},
    {30, "edu.dropout", true, NULL, NULL, NULL, 0, 0},
    {800, "work.lost", true, NULL, NULL, NULL, 0, 0},
    {1000, "work.hired", true, NULL, NULL, NULL, 0, 0},
    {1000, "disaster.loss", false, "kind", "flood", "loss", 500, 9000},
    {140, "house.inspect", false, "grade", "C", NULL, 0, 0},
    {40, "house.repaired", false, NULL, NULL, NULL, 0, 0},
    {60, "accident.report", true, "outcome", "disabled", NULL, 0, 0},
};

/* Hospital bills are heavy-tailed: median 1 800 yuan, one in a hundred above 38 000. */
static uint32_t hospital_bill(struct county *c)
{
    double u = (1 + county_below(c, 1000000)) / 1000001.0;
    double v = (1 + county_below(c, 1000000)) / 1000001.0;
    double normal = sqrt(-2 * log(u)) * cos(2 * acos(-1) * v); /* Box and Muller */

    return (uint32_t)(1800 * exp(1.31 * normal));
}

static void put_event(struct county *c, uint32_t h)
{
    uint32_t dice = county_below(c, 100000);
    struct sw_buf data = {0};
    char subject[64];
    size_t i = 0;

    while (i + 1 < SW_COUNTOF(event_mix) && dice >= event_mix[i].share)
        dice -= event_mix[i++].share;
    if (event_mix[i].amount != NULL)
        sw_buf_printf(&data, ",\"%s\":%u", event_mix[i].amount,
                      i == 0 ? hospital_bill(c)
                             : event_mix[i].from +
                                   county_below(c, event_mix[i].to - event_mix[i].from + 1));
    if (event_mix[i].of_person)
        sw_buf_printf(&data, ",\"person\":\"P%07u%c\"", h, (int)('a' + county_below(c, PERSONS)));
    if (event_mix[i].field != NULL)
        sw_buf_printf(&data, ",\"%s\":\"%s\"", event_mix[i].field, event_mix[i].word);
    snprintf(subject, sizeof(subject), "household/H%07u", h);
    county_add_event(c, event_mix[i].type, subject, c->today - (sw_day)county_below(c, 365),
                     data.n == 0 ? "" : data.p + 1);
    sw_buf_free(&data);
}

/* Registers all households, then adds their events in a scattered order, which scatters their
 * memory too. */
static void fill(struct county *c, uint32_t households)
{
    uint64_t stride = 2654435761; /* prime */

    county_villages(c, households);
    for (uint32_t v = 0; v * COUNTY_VILLAGE < households; v += HAIL_EVERY)
        put_hail(c, v);
    for (uint32_t h = 0; h < households; h++)
        put_household(c, h);
    for (uint64_t i = 0; i < (uint64_t)households * EVENTS_EACH; i++)
        put_event(c, (uint32_t)(i * stride % households));
}

/* ---- row 12 ------------------------------------------------------------------------------- */

/* Activates the rules, evaluates every household, and returns the CPU seconds. */
static double activate(struct county *c, struct sw_ruleset *rules)
{
    double began = bench_cpu();

    sw_engine_set_rules(c->e, sw_ruleset_ref(rules));
    county_apply(c, SW_IN_RULES, sw_str(sw_ruleset_digest(rules)));
    county_run_due(c);
    return bench_cpu() - began;
}

/* Reads every field of every record once and returns the CPU seconds. */
static double read_all(const struct county *c)
{
    const struct sw_schema *s = sw_ruleset_schema(sw_engine_rules(c->e));
    struct sw_value buffer[SW_FIELDS_MAX];
    double began = bench_cpu();
    uint64_t n = 0;

    for (uint32_t h = 0; h < c->e->registry.household_id.count; h++) {
        for (size_t st = 0; st < s->n_streams; st++) {
            struct sw_cursor at = {.stream = (uint16_t)st, .buffer = buffer, .need = UINT64_MAX};

            sw_history_open(&c->e->registry.household[h].history, &at);
            while (sw_history_next(&s->streams[st], &at))
                n++;
        }
    }
    bench_must(n >= (uint64_t)c->e->registry.household_id.count * EVENTS_EACH, "%llu records",
               (unsigned long long)n);
    return bench_cpu() - began;
}

static void print_levels(const struct county *c, uint32_t rules)
{
    struct sw_engine_counts n;

    sw_engine_count(c->e, &n);
    bench_note(12, "%llu households, %u events each, %u rules", (unsigned long long)n.households,
               EVENTS_EACH, rules);
    bench_note(12, "on a level after it: %.1f %% of the households; rules that failed: %llu",
               100.0 * (double)(n.households - n.by_level[0]) / (double)n.households,
               (unsigned long long)n.rule_errors);
}

static void print_what_if(const struct bench *b, struct county *c,
                          struct sw_ruleset *const rules[2])
{
    double ours[BENCH_ROUNDS_MAX];
    double bare[BENCH_ROUNDS_MAX];
    double ratio[BENCH_ROUNDS_MAX];
    uint32_t households = c->e->registry.household_id.count;
    uint64_t evaluated = c->e->evaluator->evaluations;
    char text[64];
    char reference[64];

    for (size_t i = 0; i < b->rounds; i++) {
        ours[i] = activate(c, rules[i % 2]);
        bare[i] = read_all(c);
        ratio[i] = ours[i] / bare[i];
    }
    bench_must(c->e->evaluator->evaluations - evaluated >= b->rounds * households,
               "every household evaluated");
    snprintf(text, sizeof(text), "%.2f s", bench_median(ours, b->rounds));
    snprintf(reference, sizeof(reference), "%.3f s bare read", bench_median(bare, b->rounds));
    bench_row(12, text, reference, ours, NULL, b->rounds);
    bench_note(12, "%.1f us a household, %.1f ns a rule; %.0f times a bare read of the histories",
               bench_median(ours, b->rounds) / households * 1e6,
               bench_median(ours, b->rounds) / households / (double)rules[0]->n_rules * 1e9,
               bench_median(ratio, b->rounds));
}

/* ---- row 13 ------------------------------------------------------------------------------- */

/* Activates rules that open a case for every third household, then changes a parameter while those
 * are open. Returns the CPU seconds per household. */
static double evaluate_twice(struct county *c, struct sw_ruleset *const rules[2])
{
    double first = activate(c, rules[0]);
    double again = activate(c, rules[1]);

    return (first + again) / c->e->registry.household_id.count;
}

/* Returns the best of several tries in a small county, since short runs are noisy. */
static double evaluate_few(const char *base, struct sw_ruleset *const rules[2])
{
    double best = INFINITY;

    for (int i = 0; i < TRIES; i++) {
        struct county c;

        county_open(&c, pack_load(base));
        fill(&c, FEW);
        best = fmin(best, evaluate_twice(&c, rules));
        county_close(&c);
    }
    return best;
}

static void print_growth(const struct bench *b, double many, const char *base,
                         struct sw_ruleset *const rules[2])
{
    double ours[BENCH_ROUNDS_MAX];
    double few[BENCH_ROUNDS_MAX];
    char text[64];
    char reference[64];

    for (size_t i = 0; i < b->rounds; i++) {
        ours[i] = many;
        few[i] = evaluate_few(base, rules);
    }
    snprintf(text, sizeof(text), "%.1f us a household", many * 1e6);
    snprintf(reference, sizeof(reference), "%.1f us among %d", bench_median(few, b->rounds) * 1e6,
             FEW);
    bench_row(13, text, reference, ours, few, b->rounds);
}

int main(int argc, char **argv)
{
    struct bench b = bench_begin(argc, argv);
    uint32_t n = (uint32_t)bench_number("BENCH_RULES", PACK_RULES_MAX, PACK_RULES_MAX);
    uint32_t households = (uint32_t)bench_number("BENCH_WHATIF", 100000, 30000);
    struct county c;
    struct sw_ruleset *rules[2];
    char folder[3][400];
    double many;

    for (int i = 0; i < 3; i++) {
        path_of(&b, i == 0 ? "pack0" : i == 1 ? "pack1" : "base", folder[i]);
        pack_write(folder[i], i < 2 ? n : 0, i % 2);
    }
    print_loading(&b, folder[0], n);
    county_open(&c, pack_load(folder[2]));
    fill(&c, households);
    rules[0] = pack_load(folder[0]);
    rules[1] = pack_load(folder[1]);
    many = evaluate_twice(&c, rules);
    print_levels(&c, n);
    print_what_if(&b, &c, rules);
    county_close(&c);
    print_growth(&b, many, folder[2], rules);
    sw_ruleset_free(rules[0]);
    sw_ruleset_free(rules[1]);
    return 0;
}

/* growth.c - `make bench-growth`: fails if a cost grows quadratically, or one input takes too long.
 *
 *     growth FOLDER        run in the project's root; FOLDER is for scratch files
 *
 * Each measurement runs the engine inside this process, in a small county and in a large one, and
 * compares the processor time per household. The ratio is near 1 unless that time depends on the
 * county's size. */
#include "bench.h"
#include "county.h"
#include <math.h>
#include <stdio.h>

enum {
    RATIO_MAX = 3,
    INPUT_MS_MAX = 1000,
    MANY = 50000,
    TRIES = 3, /* short runs are noisy, so the best of several counts */
    HOUSEHOLDS_A_CADRE = 5,
    HOURS_TO_LAST_NOTICE = 72,
};

static const char *folder;

/* ---- rules and households ----------------------------------------------------------------- */

/* Returns the shipped rules, after a sed script has changed one of their files. */
static struct sw_ruleset *edited_rules(const char *file, const char *script)
{
    char copy[400];

    snprintf(copy, sizeof(copy), "%s/rules", folder);
    bench_shell("rm -rf '%s' && cp -r rules '%s' && sed -E '%s' 'rules/%s' >'%s/%s'", copy, copy,
                script, file, copy, file);
    bench_shell("! cmp -s 'rules/%s' '%s/%s'", file, copy, file);
    return county_load_rules(copy);
}

static void put_cadre(struct county *c, uint32_t number)
{
    char subject[64];
    char data[64];

    snprintf(subject, sizeof(subject), "cadre/C%u", number);
    snprintf(data, sizeof(data), "\"name\":\"王干部\",\"phone\":\"138%08u\"", number);
    county_add_event(c, "registry.cadre", subject, c->today - 900, data);
}

/* Registers a household and assigns it to a cadre. */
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
             h / HOUSEHOLDS_A_CADRE);
    county_add_event(c, "registry.assignment", subject, c->today - 900, data);
}

static void put_register(struct county *c, uint32_t households)
{
    county_villages(c, households);
    for (uint32_t h = 0; h < households; h++) {
        if (h % HOUSEHOLDS_A_CADRE == 0)
            put_cadre(c, h / HOUSEHOLDS_A_CADRE);
        put_household(c, h);
    }
    county_run_due(c);
}

static void report(struct county *c, uint32_t h, const char *type, const char *data)
{
    char subject[64];

    snprintf(subject, sizeof(subject), "household/H%07u", h);
    county_add_event(c, type, subject, c->today, data);
}

static struct sw_engine_counts counts_of(const struct county *c)
{
    struct sw_engine_counts n;

    sw_engine_count(c->e, &n);
    return n;
}

/* ---- measurements ------------------------------------------------------------------------- */

/* Each of these opens the county, and returns the processor seconds per household. */

/* Reports hail on the whole county, and then every house as collapsed. The time runs until no
 * notice is waiting. Quiet hours, budgets and storms are switched off, so every alert is sent. */
static double time_alert(struct county *c, uint32_t households)
{
    double began;

    county_open(c, edited_rules("system/messages.yaml", "/^# ---- 少打扰/,$d"));
    put_register(c, households);
    began = bench_cpu();
    county_add_event(c, "disaster.hail", "area/" COUNTY_CODE, c->today, "\"severity\":5");
    for (uint32_t h = 0; h < households; h++)
        report(c, h, "house.lost", "\"cause\":\"flood\",\"damage\":\"collapsed\"");
    county_run_due(c);
    for (int i = 0; counts_of(c).notices > 0 && i < HOURS_TO_LAST_NOTICE; i++) {
        c->now += 3600 * SW_SECOND;
        county_run_due(c);
    }
    bench_must(counts_of(c).open_cases >= households && counts_of(c).notices == 0,
               "sending an alert for every household");
    return (bench_cpu() - began) / households;
}

/* Activates the rules and evaluates every household. Takes ownership of `rules`. */
static void activate(struct county *c, struct sw_ruleset *rules)
{
    const struct sw_str digest = sw_str(sw_ruleset_digest(rules));

    sw_engine_set_rules(c->e, rules);
    county_apply(c, SW_IN_RULES, digest);
    county_run_due(c);
}

/* Switches on the rules that open a case for every third household, and then changes a parameter
 * while those cases are open. */
static double time_reload(struct county *c, uint32_t households)
{
    struct sw_ruleset *shipped = county_load_rules("rules");
    struct sw_ruleset *tuned = edited_rules("levels.yaml", "/^  yellow_line:/s/value: [0-9]+/&.5/");
    double began;

    county_open(c, edited_rules("housing.yaml", "s/^    level:.*/&\\n    enabled: false/"));
    put_register(c, households);
    for (uint32_t h = 0; h < households; h += 3)
        report(c, h, "house.inspect", "\"grade\":\"D\"");
    county_run_due(c);
    bench_must(counts_of(c).open_cases == 0, "switching off the rule for unsafe houses");
    began = bench_cpu();
    activate(c, shipped);
    activate(c, tuned);
    bench_must(counts_of(c).open_cases >= households / 3, "opening cases by new rules");
    return (bench_cpu() - began) / households;
}

/* Runs a measurement with `households` and with MANY, and prints its row. Returns whether it is
 * within the limits. */
static bool measure(const char *title, double (*seconds)(struct county *c, uint32_t households),
                    uint32_t households)
{
    double few = INFINITY;
    double many;
    struct county c;
    bool is_good;

    for (int i = 0; i < TRIES; i++) {
        few = fmin(few, seconds(&c, households));
        county_close(&c);
    }
    many = seconds(&c, MANY);
    is_good = many / few <= RATIO_MAX && c.longest * 1e3 <= INPUT_MS_MAX;
    printf("%s: %s\n", is_good ? "holds" : "FAILS", title);
    printf("  %.1f us a household among %d, and %.1f us among %u: ratio %.2f (at most %d)\n",
           many * 1e6, MANY, few * 1e6, households, many / few, RATIO_MAX);
    printf("  the longest input took %.0f ms (at most %d)\n", c.longest * 1e3, INPUT_MS_MAX);
    county_close(&c);
    return is_good;
}

/* Returns the seconds for compiling the shipped rules with this many `names` in local.yaml. */
static double time_names(uint32_t names)
{
    char copy[400];
    double began;

    snprintf(copy, sizeof(copy), "%s/rules", folder);
    bench_shell("rm -rf '%s' && cp -r rules '%s' && "
                "{ echo names:; seq -f '  n%%.0f: x' %u; } >'%s/local.yaml'",
                copy, copy, names, copy);
    began = bench_cpu();
    sw_ruleset_free(county_load_rules(copy));
    return bench_cpu() - began;
}

static bool measure_names(void)
{
    const uint32_t few = MANY / 10;
    const double ratio = time_names(MANY) / MANY / (time_names(few) / few);

    printf("%s: compiling a rule file with many names\n", ratio <= RATIO_MAX ? "holds" : "FAILS");
    printf("  a name among %d against one among %u: ratio %.2f (at most %d)\n", MANY, few, ratio,
           RATIO_MAX);
    return ratio <= RATIO_MAX;
}

int main(int argc, char **argv)
{
    bool is_good;

    bench_must(argc == 2, "usage: %s FOLDER", argv[0]);
    folder = argv[1];
    is_good = measure("an alert for every household", time_alert, 1000);
    /* In a smaller county, the fixed cost of a change of rules would hide any growth. */
    is_good = measure("two changes of rules", time_reload, 5000) && is_good;
    is_good = measure_names() && is_good;
    return is_good ? 0 : 1;
}

/* county.h - an in-process county: an engine that is fed events and ticks as by the service, but
 * stores no rows. It has villages of two hundred households, ten to a township. */
#ifndef TESTS_BENCH_COUNTY_H
#define TESTS_BENCH_COUNTY_H

#include <shouwang/engine/engine.h>
#include <shouwang/rules/ruleset.h>

enum { COUNTY_VILLAGE = 200 };
#define COUNTY_CODE "610999000000"

struct county {
    struct sw_engine *e;
    struct sw_effects fx;
    uint64_t next; /* id of the next event */
    int64_t seq;
    sw_time now;
    sw_day today;
    double longest; /* CPU seconds of the longest input, which blocks all other work */
};

/* Loads and compiles a rule folder. */
struct sw_ruleset *county_load_rules(const char *folder);
/* Starts an empty county at noon on a November day. Takes ownership of `rules`. */
void county_open(struct county *c, struct sw_ruleset *rules);
/* Frees the county's engine. */
void county_close(struct county *c);

/* Applies one input to the engine. */
void county_apply(struct county *c, enum sw_input_kind kind, struct sw_str body);
/* Applies an event with its data, dated `day`. */
void county_add_event(struct county *c, const char *type, const char *subject, sw_day day,
                      const char *data);
/* Ticks until nothing is due. */
void county_run_due(struct county *c);

/* Writes the area code of a village. */
void county_village_code(char code[24], uint32_t village);
/* Registers enough villages, with their teams, for that many households. */
void county_villages(struct county *c, uint32_t households);

#endif

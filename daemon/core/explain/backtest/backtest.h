/* backtest.h - runs a ruleset over a county's past, as it was known on each day. It counts the
 * families that reach each level, and finds those in need that the rules would have missed.
 *
 * The caller collects the recorded steps into a struct sw_outcomes, and then passes every logged
 * input to a backtest. office/rules/backtest.h does both for a database.
 * daemon/core/explain/backtest/README.md describes the method and its limits. Layer: explain. */
#ifndef EXPLAIN_BACKTEST_BACKTEST_H
#define EXPLAIN_BACKTEST_BACKTEST_H

#include "core/result/result.h"
#include "core/rules/rules.h"
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>
#include <shouwang/lang/value.h>
#include <shouwang/model/event.h>

/* The most values of a parameter in one backtest. */
enum { SW_BACKTEST_VALUES = 24 };

/* ---- the recorded findings ---------------------------------------------------------------- */

/* What the steps of all cases say about the need of their families. Once it is filled, threads may
 * share it. */
struct sw_outcomes;

/* A recorded case, as sw_outcomes_add() takes it. */
struct sw_recorded_case {
    uint32_t subject; /* the collection's number for its household or area */
    sw_day opened;
    bool is_area;
};

/* Creates an empty collection. The workflow of `rules`, which is borrowed, gives the names of the
 * recorded states their meaning. */
struct sw_outcomes *sw_outcomes_new(const struct sw_ruleset *rules);
/* Adds a case. Returns the handle that sw_outcomes_add() takes with each of its steps. */
struct sw_recorded_case sw_outcomes_case(struct sw_outcomes *o, const struct sw_case_row *c);
/* Adds a step, with its parsed data or NULL. Steps must be added in the order of the record. */
void sw_outcomes_add(struct sw_outcomes *o, struct sw_recorded_case c,
                     const struct sw_step_row *step, const struct sw_json *data);
/* Frees the collection. */
void sw_outcomes_free(struct sw_outcomes *o);

/* ---- results ------------------------------------------------------------------------------ */

struct sw_confirmed_family {
    struct sw_str household, name; /* its id, and the head's pseudonym */
    struct sw_area_reference area; /* empty if it is unknown */
    sw_day confirmed; /* when a visit first found need, or the county began to monitor it */
    /* For each value of the parameter, the day since which the family had a level when its need
     * began, or else the day during its need on which it got one. SW_DAY_NEVER if it was missed. */
    sw_day found[SW_BACKTEST_VALUES];
    uint32_t late; /* bit i is set if value i finds the family only after its confirmation */
};

struct sw_rise {
    struct sw_str household, level;
    sw_day day;
};

/* The result of a backtest. Start with all members zero. The strings belong to `arena`. */
struct sw_backtest_result {
    /* For each value of the parameter, the households by their highest level in the period.
     * Those without a level are not counted. */
    uint32_t reached[SW_BACKTEST_VALUES][LEVELS_MAX + 1];
    SW_ROWS(struct sw_confirmed_family) families;
    SW_ROWS(struct sw_rise) rises; /* only if they were requested */
    uint32_t households;
    uint32_t left_out;   /* confirmed families that cannot be traced after a merge or an erasure */
    uint64_t unreadable; /* logged events that the ruleset's schema refuses */
    sw_day first;        /* the first day of the log */
    struct sw_arena arena;
};

/* Frees the result's lists and strings. */
void sw_backtest_result_free(struct sw_backtest_result *r);

/* ---- running ------------------------------------------------------------------------------ */

/* The values at which one parameter is tried, in ascending order. */
struct sw_param_curve {
    uint32_t param;
    struct sw_str name; /* the parameter's; belongs to the ruleset */
    struct sw_value value[SW_BACKTEST_VALUES];
    struct sw_str text[SW_BACKTEST_VALUES]; /* as they would be written in a rule file */
    size_t n, current;                      /* their number, and the index of today's value */
};

/* Fills *c with today's value of the parameter with the name or label `name`, and the
 * comma-separated values in `list` or, if that is empty, up to 19 values across its allowed range.
 * The texts belong to `arena`. Returns SW_EINVALID for an unknown parameter, a value that is not
 * allowed, or too many values. */
enum sw_code sw_param_curve_choose(struct sw_param_curve *c, const struct sw_ruleset *rs,
                                   struct sw_str name, struct sw_str list, sw_day today,
                                   struct sw_arena *arena, struct sw_err *err);

/* Gives each parameter of `rules` whose value on `today` differs in `other` that value on all
 * earlier days too. A change to a value that began last week would otherwise seem to change
 * nothing. */
void sw_backdate_changes(struct sw_ruleset *rules, const struct sw_ruleset *other, sw_day today);

struct sw_refused_line {
    uint32_t line;
    struct sw_str why;
};

/* The events of a file, which a backtest adds to the stored past. */
struct sw_added_file {
    SW_ROWS(struct sw_input) inputs; /* in order of arrival */
    SW_ROWS(struct sw_refused_line) refused;
    /* The events that count, that are repeats, and that match no registered subject. */
    uint32_t added, repeated, pending;
};

struct sw_backtest_plan {
    struct sw_ruleset *rules; /* borrowed; no other thread may use it meanwhile */
    /* The days that are counted. Earlier days are evaluated too, since they shape the later ones.
     * `until` is the log's last day. */
    sw_day from, until;
    /* The values that replace a parameter's county-wide value on all days; borrowed. If it
     * is NULL, the result has one value, for the rules as they are. */
    const struct sw_param_curve *curve;
    const struct sw_added_file *file; /* borrowed; may be NULL */
    /* Only every `shards`-th household is evaluated, starting at `shard`. At least 1. */
    uint32_t shard, shards;
    bool lists_rises; /* cannot be combined with a curve */
    /* Also evaluate the days that the log skips, as after a backfill. It must be set with a `file`,
     * whose events may lie there, and in a plan that is compared with such a one. */
    bool passes_every_day;
};

struct sw_backtest;

/* Creates a backtest. `key` is the county's, and `outcomes` is borrowed. */
struct sw_backtest *sw_backtest_new(const struct sw_backtest_plan *plan, struct sw_hash_key key,
                                    const struct sw_outcomes *outcomes);
/* Returns the backtest's own engine. After each input, the caller loads the events that the live
 * engine recorded for that input into it, with sw_engine_load_row(). */
struct sw_engine *sw_backtest_engine(struct sw_backtest *b);
/* Replays the next logged input. `parsed` is as for sw_engine_replay_parsed(). */
void sw_backtest_input(struct sw_backtest *b, const struct sw_input *in,
                       const struct sw_envelope *parsed);
/* Adds the backtest's findings to *result, which may hold those of other shards, and frees it. */
void sw_backtest_finish(struct sw_backtest *b, struct sw_backtest_result *result);

/* ---- writing results ------------------------------------------------------------------------- */

/* The finished backtests that make up one document. */
struct sw_backtest_report {
    /* The plans and results of the tested rules and then, if they differ, of the active ones. */
    const struct sw_backtest_plan *plans;
    struct sw_backtest_result *results;
    size_t n_results;
    const struct sw_param_curve *curve; /* has no values unless a curve was run */
    bool tests_active_rules;
};

extern const struct sw_result_type sw_backtest_type;
/* Writes the fields of that type to the open object. It sorts the rises by day. */
void sw_backtest_put(const struct sw_backtest_report *report, struct sw_jw *w);

#endif

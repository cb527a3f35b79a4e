/* backtest.h - runs a ruleset over a county's past, as it was known on each day, and counts the
 * work that the rules would have caused and the families in need that they would have found.
 *
 * The caller collects the recorded steps into a struct sw_outcomes, and then passes every logged
 * input to a backtest. report/backtest.h does both for a database.
 * daemon/core/explain/backtest/README.md describes the method and its limits. Layer: explain. */
#ifndef EXPLAIN_BACKTEST_BACKTEST_H
#define EXPLAIN_BACKTEST_BACKTEST_H

#include "core/result/result.h"
#include <shouwang/base/mem.h>
#include <shouwang/engine/engine.h>
#include <shouwang/lang/value.h>

/* The most values of a parameter in one backtest. */
enum { SW_BACKTEST_VALUES = 24 };

/* ---- the recorded answers ----------------------------------------------------------------- */

/* The recorded course of all cases: questions, votes, findings and endings. */
struct sw_outcomes;

/* Creates an empty collection. The workflow of `rules`, which is borrowed, gives the names of the
 * recorded states their meaning. */
struct sw_outcomes *sw_outcomes_new(const struct sw_ruleset *rules);
/* Returns the number that stands for a case's household or area in sw_outcomes_add(). */
uint32_t sw_outcomes_subject(struct sw_outcomes *o, const struct sw_case_row *c);
/* Adds a step, with its parsed data or NULL. Steps must be added in the order of the record. */
void sw_outcomes_add(struct sw_outcomes *o, uint32_t subject, const struct sw_step_row *step,
                     const struct sw_json *data);
/* Measures how people answer. Afterwards the collection is constant, so threads may share it. */
void sw_outcomes_finish(struct sw_outcomes *o);
/* Frees the collection. */
void sw_outcomes_free(struct sw_outcomes *o);

/* ---- results ------------------------------------------------------------------------------ */

/* A number with the range in which it probably lies. All three are equal if it is recorded. */
struct sw_estimate {
    int64_t expected, low, high;
};

/* The quantities that a backtest adds up over all households and areas. */
enum sw_tally {
    SW_TALLY_ALERTS,    /* cases opened, or begun again after a relapse */
    SW_TALLY_QUESTIONS, /* one for each informant and case */
    SW_TALLY_VISITS,    /* visits made, and those still outstanding at the end */
    /* new alerts with no recorded vote or finding on the family within 90 days */
    SW_TALLY_UNKNOWN,
    /* The rest serves to compute ranges: the questions and visits of new alerts; the new alerts
     * that went to informants, and the visits that their votes caused; and the mean and variance
     * of the number of "cannot cope" votes that were drawn by chance. */
    SW_TALLY_NEW_QUESTIONS,
    SW_TALLY_NEW_VISITS,
    SW_TALLY_POLLS,
    SW_TALLY_POLLED_VISITS,
    SW_TALLY_DRAWN_MEAN,
    SW_TALLY_DRAWN_VARIANCE,
    SW_TALLIES
};

/* How a ruleset would have treated a family that was confirmed to be in need. */
struct sw_detection {
    /* The day of the alert that finds the family or, if none does, of the last alert while it was
     * in need. SW_DAY_NEVER if there is no such alert. */
    sw_day alerted;
    bool is_found; /* an alert leads to a visit while the family is in need */
    bool is_drawn; /* this depends on votes that are not recorded */
};

struct sw_confirmed_family {
    struct sw_str household, name; /* its id, and the head's pseudonym */
    struct sw_area_reference area; /* empty if it is unknown */
    sw_day confirmed; /* when a visit first found need, or the county began to monitor it */
    struct sw_detection by[SW_BACKTEST_VALUES]; /* for each value of the parameter */
};

struct sw_rise {
    struct sw_str household, level;
    sw_day day;
    bool is_alert; /* false if no alert follows, as when the family was recently found to cope */
};

/* The result of a backtest. Start with all members zero. The strings belong to `arena`. */
struct sw_backtest_result {
    double tally[SW_BACKTEST_VALUES][SW_TALLIES];
    SW_ROWS(struct sw_confirmed_family) families;
    SW_ROWS(struct sw_rise) rises; /* only if they were requested */
    uint32_t households;
    uint32_t left_out;   /* confirmed families that cannot be traced after a merge or an erasure */
    uint64_t unreadable; /* logged events that the ruleset's schema refuses */
    sw_day first;        /* the first day of the log */
    sw_day live;         /* the day on which the last backfill ended; SW_DAY_NEVER if it has not */
    uint32_t votes, needy_votes; /* the recorded votes that estimates rest on */
    struct sw_arena arena;
};

/* Returns the number of questions to informants at index `value` of the curve (0 without a curve).
 */
struct sw_estimate sw_backtest_questions(const struct sw_backtest_result *r, size_t value);
/* Frees the result's lists and strings. */
void sw_backtest_result_free(struct sw_backtest_result *r);

/* ---- running ------------------------------------------------------------------------------ */

/* The values at which one parameter is tried, in ascending order. */
struct sw_param_curve {
    uint32_t param;
    struct sw_str name; /* the parameter's; belongs to the ruleset */
    struct sw_value value[SW_BACKTEST_VALUES];
    struct sw_str text[SW_BACKTEST_VALUES]; /* as they would be written in params.yaml */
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

struct sw_backtest_plan {
    struct sw_ruleset *rules; /* borrowed; no other thread may use it meanwhile */
    /* The days that are counted. Earlier days are evaluated too, since they shape the later ones.
     * `until` is the log's last day. */
    sw_day from, until;
    /* The values that replace a parameter's county-wide value on all days; borrowed. If it
     * is NULL, the result has one value, for the rules as they are. */
    const struct sw_param_curve *curve;
    /* Only every `shards`-th household is evaluated, starting at `shard`. At least 1. */
    uint32_t shard, shards;
    bool lists_rises;
};

struct sw_backtest;

/* Creates a backtest. `key` is the county's, and `outcomes` is borrowed. */
struct sw_backtest *sw_backtest_new(const struct sw_backtest_plan *plan, struct sw_hash_key key,
                                    const struct sw_outcomes *outcomes);
/* Returns the backtest's own engine. After each input, the caller loads the events that the live
 * engine recorded for that input into it, with sw_engine_load_row(). */
struct sw_engine *sw_backtest_engine(struct sw_backtest *b);
/* Replays the next logged input. If it activated a ruleset, pass that as `activated`, which the
 * backtest then owns, and otherwise NULL. Returns false if the input was refused. */
bool sw_backtest_input(struct sw_backtest *b, const struct sw_input *in,
                       struct sw_ruleset *activated);
/* Adds the backtest's findings to *result, which may hold those of other shards, and frees it. */
void sw_backtest_finish(struct sw_backtest *b, struct sw_backtest_result *result);

/* ---- writing results ------------------------------------------------------------------------- */

/* The finished backtests that make up one document. */
struct sw_backtest_report {
    const struct sw_backtest_plan *plan; /* that of the first result */
    /* The tested rules and then, if they differ, the active ones. */
    struct sw_backtest_result *results;
    size_t n_results;
    const struct sw_param_curve *curve; /* has no values unless a curve was run */
    bool tests_active_rules;
};

extern const struct sw_result_type sw_backtest_type;
/* Writes the fields of that type to the open object. It sorts the rises by day. */
void sw_backtest_put(const struct sw_backtest_report *report, struct sw_jw *w);

#endif

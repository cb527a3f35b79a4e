/* backtest_internal.h - the state of a running backtest. */
#ifndef EXPLAIN_BACKTEST_INTERNAL_H
#define EXPLAIN_BACKTEST_INTERNAL_H

#include "core/engine/evaluate/sweep.h"
#include "outcomes_internal.h"

/* The state of one subject under those values of the parameter that have treated it alike so far.
 * Without a curve, most subjects have one branch. */
struct sw_branch {
    struct sw_branch *next;
    uint32_t values;   /* bit i stands for the curve's value[i] */
    uint32_t max_hits; /* the capacity of state.hits, which is in the backtest's arena */
    /* The hits and level. They are copied into the engine while the branch is evaluated. */
    struct sw_subject state;

    uint32_t position; /* the first entry of the subject's record that has not been passed */
    uint32_t followed; /* the number of the recorded case that its newest case equals, or 0 */
    bool has_diverged; /* its cases have differed from the recorded ones */
    /* The family was named in answer to a question that this branch would not have asked. */
    bool ignores_naming;

    /* The newest case. */
    uint8_t phase;      /* an enum sw_phase */
    bool will_visit;    /* the estimated votes call for a visit */
    bool is_drawn;      /* some of those votes were drawn by chance */
    sw_day alerted;     /* when it began, or SW_DAY_NEVER */
    sw_day phase_until; /* when the phase of an estimated case ends */

    /* The last visit that no recorded finding shows to have been in vain, and its alert. */
    sw_day visited, visit_alerted;
    struct sw_detection detection;
    float tally[SW_TALLIES];
};

/* The state of one household or area. */
struct sw_track {
    struct sw_branch *branches;             /* NULL before its first evaluation */
    const struct sw_subject_record *record; /* NULL until it is first needed */
    sw_day registered;
    sw_day monitored_since; /* when the county began to monitor it within the period, or 0 */
    bool is_monitored;
    bool is_deferred; /* its first evaluation waits for the end of the day */
};

/* A household's evaluation, with the context in which it was requested. */
struct sw_queued_review {
    uint32_t household;
    sw_day event_day;
    int64_t seq;
    sw_time now;
    struct sw_occasion why; /* its sets of rules are NULL or the copies below */
    struct sw_rule_set rules, read_new;
};

struct sw_backtest {
    struct sw_replay_hooks hooks;
    struct sw_backtest_plan plan;
    const struct sw_outcomes *outcomes;
    struct sw_engine *e;
    struct sw_ruleset *lived; /* the rules that really were active at this point, or NULL */
    /* The rules that bear on levels, and those whose condition reads `family.named`. */
    struct sw_rule_set alerting, naming;
    SW_ROWS(struct sw_track) tracks[2]; /* of the households and of the areas */
    SW_ROWS(uint32_t) deferred;         /* the subjects for which `is_deferred` was set today */
    int64_t seq; /* the recorded steps of all inputs before this one have happened */
    struct sw_backtest_result result;
    struct sw_arena arena;         /* holds the branches */
    struct sw_hit hits[RULES_MAX]; /* those of the branch that is in the engine */
    struct sw_occasion why;        /* the reason for the evaluation in progress */
    struct sw_sweep sweep;

    /* Evaluations wait here until the data that they read is about to change. Running them in a
     * batch, instead of between the parsing of events, keeps their code in the processor's cache.
     */
    struct sw_queued_review queue[128];
    size_t n_queued;
    uint64_t queued_bits[1024]; /* a bit for each queued household, by its index modulo 65 536 */
    struct sw_arena scratch; /* stands in for the engine's arena, which holds the current event */
};

/* One branch of one subject, while its state is in the engine. */
struct sw_course {
    struct sw_backtest *b;
    struct sw_engine *e;
    uint32_t subject;
    struct sw_subject *state;
    struct sw_track *track;
    struct sw_branch *branch;
};

/* Adds `n` to one of the branch's counts, if `day` lies in the period that is counted. */
static inline void sw_course_count(const struct sw_course *c, enum sw_tally what, sw_day day,
                                   double n)
{
    if (day >= c->b->plan.from)
        c->branch->tally[what] += (float)n;
}

/* ---- cases.c ------------------------------------------------------------------------------ */

/* Applies the recorded or estimated answers up to the present. Call it before an evaluation. */
void sw_course_advance(const struct sw_course *c);
/* Opens, updates or ends the case after an evaluation. Returns true if it raised an alert. */
bool sw_course_follow(const struct sw_course *c, const struct sw_evaluation *f);
/* Starts the questions or the visit of a case that was opened during the backfill. */
void sw_course_go_live(const struct sw_course *c);
/* Returns the first day on which an answer that is still to come can expire, or SW_DAY_NEVER. */
sw_day sw_course_due(const struct sw_course *c);
/* Records whether the family, which the county has begun to monitor today, had been found. */
void sw_course_monitored(const struct sw_course *c);
/* Counts a visit that is still outstanding at the end of the log. */
void sw_course_finish(const struct sw_course *c);
/* Returns the first day of the period on which the family was confirmed in need, or SW_DAY_NEVER.
 */
sw_day sw_track_confirmed(const struct sw_backtest *b, const struct sw_track *t);

/* ---- votes.c ------------------------------------------------------------------------------ */

/* Asks the informants of the open case as on `day`, and counts their votes. Returns true if
 * they call for a visit. */
bool sw_course_poll(const struct sw_course *c, sw_day day);

/* ---- ranges.c -------------------------------------------------------------------------------- */

/* Returns the number of visits at index `value` of the curve (0 without a curve). */
struct sw_estimate sw_backtest_visits(const struct sw_backtest_result *r, size_t value);
/* Returns how many of the confirmed families are found, at index `value` of the curve (0 without a
 * curve). */
struct sw_estimate sw_backtest_found(const struct sw_backtest_result *r, size_t value);

#endif

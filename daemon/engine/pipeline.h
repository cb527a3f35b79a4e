/* pipeline.h - the state and functions of the files that drive an input through the stages. */
#ifndef ENGINE_PIPELINE_H
#define ENGINE_PIPELINE_H

#include "engine/feeds/feeds.h"
#include "engine/replies/replies.h"

/* Events of one household that are recorded, but not evaluated yet; take.c. */
struct sw_unevaluated {
    uint32_t household;
    sw_day happened; /* of the last one, as in struct sw_engine */
    bool is_statement;
    bool all_rules; /* registered facts were retracted, which concerns every rule */
    enum sw_gone gone;
    struct sw_rule_set read_new; /* the rules that read an event which retracts nothing */
    uint16_t n_streams;
    uint16_t stream[SW_STREAMS_MAX + 1];
};

struct sw_pipeline {
    struct sw_ruleset *next_rules; /* becomes active with the next SW_IN_RULES; may be NULL */
    char program[SW_PROGRAM_MAX];  /* fingerprint and version of the program that decided last */
    uint64_t last_input;           /* fingerprint of the last accepted input */
    /* While ticks evaluate the households under an area event, these two hold that event's
     * `event_day` and `is_statement`. Otherwise `spread` is SW_DAY_NEVER. */
    sw_day spread;
    bool spread_is_statement;
    SW_ROWS(struct sw_unevaluated) deferred; /* empty at the end of every commit */
    uint32_t evaluated;                      /* the result of sw_engine_evaluated() */
};

/* ---- take.c --------------------------------------------------------------------------------- */

enum sw_verdict sw_text_apply(struct sw_engine *e, const struct sw_input *in);
enum sw_verdict sw_deferral_apply(struct sw_engine *e, const struct sw_input *in); /* SW_IN_BATCH */

/* ---- ticks.c -------------------------------------------------------------------------------- */

/* After each input: what is on top of the queue holds. */
void sw_wakes_settle(struct sw_engine *e);
/* An input came: when that is. */
void sw_time_comes(struct sw_engine *e, const struct sw_input *in);
/* It was accepted, and is in the log. */
void sw_note_last(struct sw_engine *e, const struct sw_input *in);
enum sw_verdict sw_tick_apply(struct sw_engine *e, const struct sw_input *in);
/* SW_IN_HISTORY and SW_IN_OUTAGE. */
enum sw_verdict sw_bound_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- settle.c ------------------------------------------------------------------------------- */

/* Before time goes on, and when the input ends: who is to know is told, rows are written. False:
 * that is too much for one input; the next tick goes on. */
bool sw_settle_cases(struct sw_engine *e);

/* ---- rows.c --------------------------------------------------------------------------------- */

/* Copies the scalar state of all modules from the county row if `is_load`, and else into the row.
 */
void sw_county_row_copy(struct sw_engine *e, struct sw_county_row *row, bool is_load);
void sw_keep_end(struct sw_engine *e);
/* Rows of what was touched so far: before what tells them from others changes. */
void sw_keep_now(struct sw_engine *e);

/* ---- reload.c ------------------------------------------------------------------------------- */

enum sw_verdict sw_rules_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- erase.c -------------------------------------------------------------------------------- */

/* About somebody who was erased: told of the time before, or while nobody is registered so. */
bool sw_is_about_erased(const struct sw_engine *e, const struct sw_envelope *env);
/* Of an event of the log: who is called "~412" in it is there; whom it erased. */
void sw_erased_learn(struct sw_engine *e, const struct sw_envelope *env);

/* ---- program.c ------------------------------------------------------------------------------ */

void sw_program_begin(struct sw_engine *e);
/* Everybody is still to be judged anew, and can be: by the next tick. */
bool sw_program_waits(const struct sw_engine *e);
void sw_program_judges(struct sw_engine *e);
/* Until then nobody is due. */
void sw_program_rests(struct sw_engine *e);
enum sw_verdict sw_program_apply(struct sw_engine *e, const struct sw_input *in);
enum sw_verdict sw_restored_apply(struct sw_engine *e, const struct sw_input *in);

#endif

/* pipeline.h - the state and functions of the files that drive an input through the stages. */
#ifndef ENGINE_PIPELINE_H
#define ENGINE_PIPELINE_H

#include "engine/feeds/feeds.h"
#include "engine/replies/replies.h"

/* The events of one household that are recorded but not yet evaluated. See apply.c. */
struct sw_unevaluated {
    uint32_t household;
    sw_day happened; /* this and `is_statement` are of the last event; see struct sw_context */
    bool is_statement;
    bool all_rules; /* registered facts were retracted, which concerns every rule */
    enum sw_removal removal;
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

/* ---- apply.c ------------------------------------------------------------------------------ */

/* Applies an SW_IN_EVENT input: parses the CloudEvent and calls the handler for its type. */
enum sw_verdict sw_cloudevent_apply(struct sw_engine *e, const struct sw_input *in);
/* Applies an SW_IN_BATCH input: defers a household, or evaluates the deferred ones. */
enum sw_verdict sw_deferral_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- ticks.c ------------------------------------------------------------------------------ */

/* Drops stale entries from the front of the timer queue. Called after each input, so that
 * sw_engine_next() sees a valid timer. */
void sw_timers_drop_stale(struct sw_engine *e);
/* Stores the number and arrival time of a new input, and advances the engine's time if the input's
 * kind allows that. */
void sw_input_begin(struct sw_engine *e, const struct sw_input *in);
/* Remembers the fingerprint of an accepted input, for sw_engine_ends_with(). */
void sw_input_remember(struct sw_engine *e, const struct sw_input *in);
/* Applies an SW_IN_TICK input. Rejects a malformed tick and one for a past day. */
enum sw_verdict sw_tick_apply(struct sw_engine *e, const struct sw_input *in);
/* Applies an SW_IN_BACKFILL or SW_IN_OUTAGE input, which begins or ends backfill or an outage. */
enum sw_verdict sw_mode_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- flush.c ------------------------------------------------------------------------------ */

/* Turns the queued notice requests into messages, and writes the rows of changed cases. Called
 * before time advances within a tick, and when an input ends. Returns false if there were too many
 * messages for one input; the next tick then continues. */
bool sw_flush_cases(struct sw_engine *e);

/* ---- rows.c ------------------------------------------------------------------------------- */

/* Copies the scalar state of all modules from the county row if `is_load`, and else into the row.
 */
void sw_county_row_copy(struct sw_engine *e, struct sw_county_row *row, bool is_load);
/* Writes all dirty rows, and the county row if it has changed. Called when an input ends. */
void sw_persist_input(struct sw_engine *e);
/* Writes the rows that are dirty so far. Call it before the meaning of their keys changes. */
void sw_persist_dirty(struct sw_engine *e);

/* ---- reload.c ----------------------------------------------------------------------------- */

/* Applies an SW_IN_RULES input. Rejects it unless sw_engine_set_rules() has set the ruleset with
 * that digest. */
enum sw_verdict sw_rules_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- erased.c ----------------------------------------------------------------------------- */

/* Checks whether an event must be refused because it names an erased household or person: it dates
 * from before the erasure, or the id has not been registered again. */
bool sw_is_about_erased(const struct sw_engine *e, const struct sw_envelope *env);
/* Prepares the replay of an event: registers a placeholder for each erased id such as "~412" that
 * it names. If the event is an erasure, records the erased hashes. */
void sw_erased_replay(struct sw_engine *e, const struct sw_envelope *env);

/* ---- upgrade.c ---------------------------------------------------------------------------- */

/* Records this program as the one that runs a new engine. */
void sw_upgrade_init(struct sw_engine *e);
/* Checks whether the re-evaluation after an upgrade is pending, and the next tick can begin it. */
bool sw_upgrade_is_pending(const struct sw_engine *e);
/* Begins the re-evaluation after an upgrade, by making every subject due today. */
void sw_upgrade_reevaluate(struct sw_engine *e);
/* Cancels all due days if the re-evaluation after an upgrade is pending, so that no subject is
 * evaluated for the days on which the machine was off. */
void sw_upgrade_hold(struct sw_engine *e);
/* Applies an SW_IN_UPGRADE input. Schedules a re-evaluation if the program's fingerprint has
 * changed. */
enum sw_verdict sw_upgrade_apply(struct sw_engine *e, const struct sw_input *in);
/* Applies an SW_IN_RESTORED input, which records a restore or releases the messages held since. */
enum sw_verdict sw_restored_apply(struct sw_engine *e, const struct sw_input *in);

#endif

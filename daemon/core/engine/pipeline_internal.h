/* pipeline_internal.h - the state and functions shared by the code that drives the stages: the
 * engine's top-level files, apply/ and lifecycle/. */
#ifndef ENGINE_PIPELINE_INTERNAL_H
#define ENGINE_PIPELINE_INTERNAL_H

#include "core/engine/feeds/feeds.h"
#include "core/engine/feeds/statements.h"
#include "core/engine/replies/replies.h"
#include "core/engine/review/review.h"
#include "core/engine/submissions/submissions.h"
#include "core/engine/viewer/viewer.h"
#include "core/model/register/staff.h"

/* The events of one household that are recorded but not yet evaluated. See apply.c. */
struct sw_unevaluated {
    uint32_t household;
    /* The day on which the last of the household's unevaluated events happened, or was reported if
     * `is_statement` is set. */
    sw_day happened;
    bool is_statement;
    /* True if facts from the register were retracted, so that every rule has to be evaluated. */
    bool all_rules;
    enum sw_removal removal;
    /* The rules that read one of the unevaluated events, not counting events that remove earlier
     * data. */
    struct sw_rule_set read_new;
    uint64_t event; /* the key of the only event, or 0 if there are several */
    uint16_t n_streams;
    uint16_t stream[SW_STREAMS_MAX + 1];
};

struct sw_pipeline {
    /* The ruleset that the next SW_IN_RULES input will activate, or NULL. */
    struct sw_ruleset *next_rules;
    /* The code fingerprint and version of the program that last ran this county, separated by a
     * space. */
    char version[SW_VERSION_MAX];
    /* A hash of the last input that the engine accepted. sw_engine_ends_with() uses it to detect a
     * snapshot that belongs to another log. */
    uint64_t last_input;
    /* An event about an area, such as a flood, has its households evaluated by the ticks that
     * follow. Until they are done, this is the day of that event, and otherwise SW_DAY_NEVER.
     * `spread_is_statement` is true if the event is of a type that replaces earlier reports. */
    sw_day spread;
    bool spread_is_statement;
    /* The households whose evaluation is put off until the end of the current commit. */
    SW_ROWS(struct sw_unevaluated) deferred;
    /* The household that the last input evaluated, if it has so many events that its next ones
     * should be evaluated together at the end of the commit; otherwise SW_NONE. */
    uint32_t evaluated;
    const struct sw_envelope *parsed; /* the current event if the caller has parsed it, or NULL */
};

/* ---- apply/dispatch.c ------------------------------------------------------------------------ */

/* Applies an SW_IN_EVENT input: parses the CloudEvent and calls the handler for its type. */
enum sw_verdict sw_cloudevent_apply(struct sw_engine *e, const struct sw_input *in);
/* Checks whether events of this type are decisions, whose data no replay reads. */
bool sw_is_decision(struct sw_str type);

/* ---- apply/statements.c ---------------------------------------------------------------------- */

/* Applies an SW_ROW_CHANGED event. */
enum sw_verdict sw_row_changed_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Lets the rows that wait for the end of their batch take effect: some hundreds as an act of the
 * sender of `env`, or all if that is NULL. */
void sw_batch_settle(struct sw_engine *e, const struct sw_envelope *env, enum sw_batch_kind which);

/* ---- apply/apply.c --------------------------------------------------------------------------- */

/* Applies an event of a type that schema.yaml declares. `body` is its text, which is kept if the
 * event has to wait for the registration of its subject. */
enum sw_verdict sw_apply_event(struct sw_engine *e, struct sw_str body,
                               const struct sw_envelope *env);
/* Applies an SW_IN_BATCH input. It either puts off further evaluations of the household that was
 * evaluated last, or evaluates all households that were put off. */
enum sw_verdict sw_deferral_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- apply/register.c ------------------------------------------------------------------------ */

/* Applies an event about an area, household, person or match, whether or not it is proposed. */
enum sw_verdict sw_register_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Gives every newly registered household and area its evaluation state. */
void sw_grow_registered(struct sw_engine *e);

/* ---- apply/register_reports.c ---------------------------------------------------------------- */

/* What the register said, before an event, about the household or person that it changes. */
struct sw_entry_before {
    uint32_t household;    /* SW_NONE if there was none, or no account sent the event */
    uint32_t person, idno; /* SW_NONE if the event is about no registered person, or no number */
    uint32_t members;
    bool is_number_taken; /* the event gives the person a number that another has or had */
    bool is_monitored;
    struct sw_value since, kind; /* of its monitoring */
};

/* Returns that for an event which is about to be applied. */
struct sw_entry_before sw_entry_before(const struct sw_engine *e, const struct sw_envelope *env);
/* Reports an account's change of the register to another officer, if it is a serious one. */
void sw_register_report(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_entry_before *before, const struct sw_changed *changed);

/* ---- apply/staff.c and staff_text.c ---------------------------------------------------------- */

/* A copy of an entry of staff from before a change. */
struct sw_staff_entry {
    enum sw_entity entity;
    struct sw_str id;
    uint32_t index; /* in the entity's table of ids; SW_NONE if it was not registered */
    union {
        struct sw_cadre cadre;
        struct sw_team team;
        struct sw_assignment assignment;
    };
};

/* Applies a change of staff or the move of an area, if its author may make it. */
enum sw_verdict sw_staff_apply(struct sw_engine *e, const struct sw_envelope *env);
/* Describes the change of staff that has just been applied to this entry, in the engine's arena. */
struct sw_str sw_staff_change_text(struct sw_engine *e, const struct sw_staff_entry *was);
/* Says that the member at this position of a shift's crew is on duty, or for SW_NONE nobody. */
struct sw_str sw_shift_text(struct sw_engine *e, const struct sw_shift *s, uint32_t position);
/* Describes the move of an area that is about to be applied, in the engine's arena. */
struct sw_str sw_area_move_text(struct sw_engine *e, const struct sw_row_change *row);

/* ---- ticks.c ------------------------------------------------------------------------------ */

/* Drops the timers that were moved or cancelled from the front of the timer queue. Called after
 * each input, so that sw_engine_next() sees a valid timer. */
void sw_timers_drop_stale(struct sw_engine *e);
/* Stores the number and arrival time of a new input, and advances the engine's time if the input's
 * kind allows that. */
void sw_input_begin(struct sw_engine *e, const struct sw_input *in);
/* Stores a hash of an accepted input, with which sw_engine_ends_with() can later check that a
 * snapshot of the engine belongs to the log. */
void sw_input_remember(struct sw_engine *e, const struct sw_input *in);
/* Applies an SW_IN_TICK input. Rejects a malformed tick and one for a past day. */
enum sw_verdict sw_tick_apply(struct sw_engine *e, const struct sw_input *in);
/* Applies an SW_IN_BACKFILL or SW_IN_OUTAGE input, which begins or ends backfill or an outage. */
enum sw_verdict sw_mode_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- lifecycle/setup.c ----------------------------------------------------------------------- */

/* Begins or ends a backfill. Its end also ends a guided go-live and holds the
 * open cases as a storm. */
void sw_backfill_set(struct sw_engine *e, bool begins);
/* Applies "setup.begin" or "setup.finish". Refuses to begin in a county that has a register, and to
 * finish in one that has no supervisor. */
enum sw_verdict sw_setup_apply(struct sw_engine *e, const struct sw_envelope *env);

/* ---- flush.c ------------------------------------------------------------------------------ */

/* Turns the queued requests to notify people into messages, and writes the database rows of changed
 * cases. Called before time advances within a tick, and when an input ends. Returns false if there
 * were too many messages for one input; the next tick then continues. */
bool sw_flush_cases(struct sw_engine *e);
/* Flushes at the end of an accepted input of this kind. */
void sw_flush_input(struct sw_engine *e, enum sw_input_kind kind);

/* ---- rows.c ------------------------------------------------------------------------------- */

/* Copies the county-wide state of all modules between the engine and the single row of the table
 * `county`: from the row if `is_load` is set, and else into it. */
void sw_county_row_copy(struct sw_engine *e, struct sw_county_row *row, bool is_load);
/* Writes the database rows of everything that the current input has changed, including the
 * county-wide state. Called when an input ends. */
void sw_persist_input(struct sw_engine *e);
/* Writes the database rows of the objects that the current input has changed so far. Call it before
 * the meaning of their keys changes, such as when a new day begins. */
void sw_persist_dirty(struct sw_engine *e);

/* ---- lifecycle/reload.c ---------------------------------------------------------------------- */

/* Applies an SW_IN_RULES input. Rejects it unless sw_engine_set_rules() has set the ruleset with
 * that digest. */
enum sw_verdict sw_rules_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- apply/erased.c -------------------------------------------------------------------------- */

/* Prepares for replaying an event. Erased households appear in the log under placeholder ids such
 * as "~412", and each one that the event names is registered. If the event is itself an erasure,
 * the hashes of the erased ids are recorded. */
void sw_erased_replay(struct sw_engine *e, const struct sw_envelope *env);

/* ---- lifecycle/upgrade.c --------------------------------------------------------------------- */

/* Initialises a new engine with this program's fingerprint and version, and with no upgrade in
 * progress. */
void sw_upgrade_init(struct sw_engine *e);
/* Checks whether the re-evaluation after an upgrade is pending, and the next tick can begin it. */
bool sw_upgrade_is_pending(const struct sw_engine *e);
/* Begins the re-evaluation after an upgrade, by making every subject due today. */
void sw_upgrade_reevaluate(struct sw_engine *e);
/* Cancels all scheduled evaluations if the re-evaluation after an upgrade has yet to begin, so that
 * no subject is evaluated for the days on which the machine was off. */
void sw_upgrade_hold(struct sw_engine *e);
/* Applies an SW_IN_UPGRADE input. Schedules a re-evaluation if the program's fingerprint has
 * changed. */
enum sw_verdict sw_upgrade_apply(struct sw_engine *e, const struct sw_input *in);

/* ---- lifecycle/restore.c --------------------------------------------------------------------- */

/* Applies an SW_IN_RESTORED input. It either records that a backup was restored, or releases the
 * messages that were held back since then. */
enum sw_verdict sw_restored_apply(struct sw_engine *e, const struct sw_input *in);

#endif

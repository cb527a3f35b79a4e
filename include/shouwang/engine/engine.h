/* engine.h - the engine: a state machine that applies one input at a time and returns its effects.
 *
 * The engine is deterministic. It has no clock, I/O, logging or global state, and the time comes
 * with each input. Everything that happens is an input: a department's event, a change of the
 * register, a cadre's reply, a delivery report, the passing of time, or the activation of a
 * ruleset. The same inputs in the same order give the same state, byte for byte. Restart, import,
 * rule tests and previews all run these same functions. An engine must be used by one thread
 * only. */
#ifndef SHOUWANG_ENGINE_ENGINE_H
#define SHOUWANG_ENGINE_ENGINE_H

#include <shouwang/base/date.h>
#include <shouwang/base/directory.h>
#include <shouwang/engine/effects.h>
#include <shouwang/model/event.h>
#include <shouwang/model/replace.h>
#include <shouwang/rules/ruleset.h>

enum sw_input_kind {
    SW_IN_EVENT = 1, /* An event has arrived. The input's body is a CloudEvent in JSON. */
    SW_IN_REPLY,     /* A text message from a phone. The body is {"gateway","id","from","text"}. */
    /* A gateway's delivery report, or the outbox's final result for a message. The body is
     * {"message","state","detail"}. */
    SW_IN_DELIVERY_REPORT,
    /* Time has advanced. The body is a day to process, such as "2026-11-21", or an instant, such as
     * "2026-11-21T15:30:00+08:00". */
    SW_IN_TICK,
    /* A ruleset becomes active. The body is its digest; see sw_engine_set_rules(). */
    SW_IN_RULES,
    /* Backfill begins or ends. The input's body is "begin" or "end". At the end, the alerts of the
     * open cases are held in a storm. */
    SW_IN_BACKFILL,
    /* An outage, in which the engine catches up on missed time, begins or ends: the input's body is
     * "begin" or "end". The body "restart" instead schedules every household for evaluation today,
     * because the schedule was lost. */
    SW_IN_OUTAGE,
    /* A backup was restored. The body is "AT FROM NUMBER…": at the instant AT, the state of the
     * instant FROM was restored (both in µs since 1970), and each enum sw_series continues at or
     * above its NUMBER. Messages are then held until an input with the body "release". */
    SW_IN_RESTORED,
    /* Another version of the program takes over. The body is sw_code_fingerprint and sw_version,
     * separated by a space. */
    SW_IN_UPGRADE,
    /* Reports that many of a feed's events are refused, or that this has ended. The body is "many
     * FEED" or "few FEED". Any other changes nothing. */
    SW_IN_FEED_STATE,
    /* Lets a burst of events about one household be evaluated once instead of after each event.
     * With the body "defer", further events of the household that the previous input evaluated are
     * only recorded. With "evaluate", all households that were put off in this way are evaluated
     * now. Both inputs belong to one commit. The bodies SW_TABLE_BEGINS and SW_TABLE_ENDS enclose
     * the rows of a table instead, which the storm guard then evaluates whole. */
    SW_IN_BATCH,
    /* A piece of work has crashed the daemon twice. The body is its key; see set_aside.h. */
    SW_IN_SET_ASIDE,
    /* A refused event may be an emergency. The body is "KEY SUBJECT CAUSE", of which the first two
     * are hashes; see emergency.h. */
    SW_IN_EMERGENCY,
    /* Another gateway places the calls. The body is its name, or empty if there is none. */
    SW_IN_VOICE,
    SW_INPUTS
};

#define SW_TABLE_BEGINS "table begins"
#define SW_TABLE_ENDS   "table ends"

struct sw_input {
    /* The input's sequence number in the log, which it keeps only if it is accepted. */
    int64_t seq;
    sw_time now; /* When the input arrived. It is never earlier than the previous input. */
    enum sw_input_kind kind;
    struct sw_str body;
};

enum sw_verdict {
    /* The state may have changed, so the input and its effects must be committed together. If the
     * event is pending because its subject is not registered, `why` is SW_REFUSED_UNKNOWN_SUBJECT
     * and `err` names the subject. */
    SW_VERDICT_ACCEPTED,
    /* The input repeats an earlier one. Nothing has changed, so no commit is needed. */
    SW_VERDICT_DUPLICATE,
    /* The input is refused, and sending it again will not help. Nothing has changed. */
    SW_VERDICT_REJECTED,
    /* The input asks for personal data to be erased, which the store carries out; see erase.h. */
    SW_VERDICT_ERASES
};

struct sw_engine;

/* Creates an engine with an empty register. `key` is the database's key for hashing event ids.
 * Takes over the reference to `rules`. */
struct sw_engine *sw_engine_new(struct sw_hash_key key, struct sw_ruleset *rules);
/* Frees the engine and releases its rulesets. `e` may be NULL. */
void sw_engine_free(struct sw_engine *e);

/* Applies one input and appends its effects to `fx`. On SW_VERDICT_REJECTED, *why and *err give the
 * reason. Before any input other than a tick, the caller must have applied the ticks up to that
 * input's day: see sw_engine_next(). */
enum sw_verdict sw_engine_apply(struct sw_engine *e, const struct sw_input *in,
                                struct sw_effects *fx, enum sw_refusal *why, struct sw_err *err);

/* Replays an input from the log for its facts only. The register, histories, feeds and pending
 * events become as sw_engine_apply() left them, but no rule is evaluated and no case, unhandled
 * reply, message, task or timer is created. Inputs must come in the order of the log, and
 * sw_engine_set_rules() must precede an SW_IN_RULES. Returns false, without changing any fact, if
 * the input can no longer be read. Takes a few microseconds. */
bool sw_engine_replay(struct sw_engine *e, const struct sw_input *in);

/* Checks a delivery report or reply before it is applied and logged. Returns SW_VERDICT_DUPLICATE
 * if a report would change nothing, or is about no message of the last two months. Returns
 * SW_VERDICT_REJECTED, with *why and *err, for a reply from an unknown phone or a request that
 * could not be read. Otherwise returns SW_VERDICT_ACCEPTED. */
enum sw_verdict sw_engine_precheck(const struct sw_engine *e, enum sw_input_kind kind,
                                   struct sw_str body, enum sw_refusal *why, struct sw_err *err);

/* Returns the day that the engine has reached, or SW_DAY_NEVER before the first tick. */
sw_day sw_engine_day(const struct sw_engine *e);
/* Returns the arrival time of the last input. The next input must not be earlier. */
sw_time sw_engine_now(const struct sw_engine *e);
/* Checks whether `in` was the last input that the engine accepted. This detects a snapshot that
 * belongs to another log with the same sequence numbers. */
bool sw_engine_ends_with(const struct sw_engine *e, const struct sw_input *in);
/* Returns the instant for which the next tick is needed: the next midnight or timer, or today's
 * midnight while work of today is left. The caller must apply these ticks in order before any later
 * input, except delivery reports, which may come at any time. A tick handles at most a few hundred
 * subjects or timers, so the same instant may be returned again. Returns SW_TIME_NEVER before the
 * first tick, which the caller chooses. */
sw_time sw_engine_next(const struct sw_engine *e);
/* Returns the instant of the next midnight or timer, whichever is earlier. Unlike sw_engine_next(),
 * it ignores work that is left from today. A result in the past means that the engine has missed
 * that instant. */
sw_time sw_engine_next_moment(const struct sw_engine *e);
/* Returns when a person is next due to be notified about an open case, according to the queued
 * timers: a waiting message, a reminder, an escalation, the end of a pause or the last day of a
 * wait. Quiet hours or a digest may then defer the message, which gives a new date. The
 * result is the engine's present time while a message is ready to leave. It is SW_TIME_NEVER if the
 * case is unknown or closed, during backfill, and if no registered person could be notified. Scans
 * the whole timer queue. */
sw_time sw_engine_case_next_notice(const struct sw_engine *e, int64_t number);
/* Formats the body of a tick for the instant `at` in `text` and returns it: a date at midnight, and
 * an RFC 3339 time otherwise. */
struct sw_str sw_engine_tick(const struct sw_engine *e, sw_time at, char text[SW_RFC3339_SIZE]);
/* Returns the earliest day on which a household or area may be due for evaluation, or SW_DAY_NEVER.
 * If that is today or earlier, more ticks are needed. */
sw_day sw_engine_due(const struct sw_engine *e);

/* Sets the ruleset that the next SW_IN_RULES input activates, replacing any that was set before.
 * Takes over the reference to `rules`. */
void sw_engine_set_rules(struct sw_engine *e, struct sw_ruleset *rules);
/* Returns the active ruleset. It is borrowed, and valid until the next change of rules. */
const struct sw_ruleset *sw_engine_rules(const struct sw_engine *e);
/* Returns the register. It is borrowed, and every input may change it. */
const struct sw_registry *sw_engine_registry(const struct sw_engine *e);
/* Returns the engine's directory, which holds the values of pseudonyms. It starts empty and is in
 * no snapshot: the engine's owner adds each value before applying the input that has its pseudonym.
 * The engine only reads it, to measure messages and to recognise names in replies. */
struct sw_directory *sw_engine_directory(const struct sw_engine *e);
/* Adds a warning to `diag` for each area that `rules` name and that is not in the register. Adds
 * none while the register is empty. */
void sw_engine_check_areas(const struct sw_engine *e, const struct sw_ruleset *rules,
                           struct sw_diag *diag);
/* Checks whether the workflow of `rules` has a state for every open case. If not, appends lines to
 * `why` that say what to change. */
bool sw_engine_check_workflow(const struct sw_engine *e, const struct sw_ruleset *rules,
                              struct sw_buf *why);
/* Checks whether backfill is in progress. During backfill a county's past events are loaded: cases
 * open and move as they would have at the time, but no message is sent. */
bool sw_engine_in_backfill(const struct sw_engine *e);
/* Checks whether a backfill or go-live has ended, but further ticks have yet to start the deadlines
 * and questions of some of its open cases. Apply no event or reply until they have. */
bool sw_engine_is_ending_backfill(const struct sw_engine *e);

/* The last restore of a backup. */
struct sw_restored {
    sw_time at; /* when the backup was restored; 0 if no backup ever was */
    /* The instant whose state the backup holds. Later events were lost and must be resent. */
    sw_time from;
    int64_t message_offset; /* is added to an input's position to give its messages' ids */
    /* True while messages are held back after the restore, until an operator releases them. */
    bool holds;
    uint8_t pad[7];
};
/* Returns the last restore of a backup; all members are 0 if there was none. */
struct sw_restored sw_engine_restored(const struct sw_engine *e);
/* Returns the instant from which sources have to resend their events after a restore. It is earlier
 * than the restore's `from` while a feed still owes data that an earlier restore lost. */
sw_time sw_engine_resend_from(const struct sw_engine *e);
/* How long after a backup was restored people are still reminded of that restore. */
#define SW_RESTORE_REMINDER_PERIOD (31 * 86400 * SW_SECOND)
/* Checks whether the program that last ran this county has the same version and fingerprint as this
 * one. Sets *version to that program's version, borrowed from the engine. If they differ, the
 * caller must apply an SW_IN_UPGRADE first. */
bool sw_engine_is_same_version(const struct sw_engine *e, const char **version);
/* Returns the number that the next new case will get. */
int64_t sw_engine_next_case(const struct sw_engine *e);

/* Checks whether an outage is in progress: the machine was off, or its clock is in doubt. Work that
 * falls due is recorded at its own time, but messages wait for the end of the outage. Each person
 * then gets one reminder in place of all the missed ones. */
bool sw_engine_in_outage(const struct sw_engine *e);

/* Fills in the number, household, area and state of a case in *out, with borrowed strings, and
 * zeroes the other members. Returns false if there is no case with this number. */
bool sw_engine_case(const struct sw_engine *e, int64_t number, struct sw_case_row *out);
/* Returns a case's causes as JSON in `arena`. `recorded` is the case as its last step left it. If
 * its score has moved since, the causes have today's points and amounts. */
struct sw_str sw_engine_case_causes(const struct sw_engine *e, const struct sw_case_row *recorded,
                                    struct sw_arena *arena);

/* The context in which personal names in a text reply are looked up. `phone` is the index of the
 * sender's number among the register's strings, and `area` is the area of the case that the reply
 * is about. */
struct sw_names_asked {
    uint32_t phone, area;
    /* True if the sender of a reply was asked, as an informant, about the case that the reply
     * concerns. */
    bool is_question;
    /* True if the sender of a reply was asked the open question of which households in an area need
     * help. */
    bool is_open;
    /* True if the reply answers a question about a whole area and begins with the case's number. */
    bool is_numbered;
};
/* Checks whether personal names should be looked up in the reply `text` from this phone, because
 * the phone was sent a message about a case. If so, fills in *out for sw_engine_replace_name(). */
bool sw_engine_asks_for_names(const struct sw_engine *e, struct sw_str phone, struct sw_str text,
                              struct sw_names_asked *out);
/* Replaces a personal name in a reply, so that the name need not be stored. Returns how many
 * households in the area of `asked` have a member with this name, whose pseudonym is `token`. If
 * there are any, appends a replacement for the name to `out`: the case number, the end of the
 * household's id, the head's name, or a masked name if several households match. Scans all persons
 * of the area. */
uint32_t sw_engine_replace_name(const struct sw_engine *e, const struct sw_names_asked *asked,
                                struct sw_str name, struct sw_str token, struct sw_buf *out);

/* Checks whether the phone, given as a number or as its pseudonym, belongs to a registered cadre.
 */
bool sw_engine_is_cadre(const struct sw_engine *e, struct sw_str phone);

/* Checks whether the code of the county, or of any other area without a parent, starts with
 * `begin`. */
bool sw_engine_is_own_code(const struct sw_engine *e, struct sw_str begin);

struct sw_engine_counts {
    uint64_t households, persons, areas, cadres, teams;
    /* The number of times that the rules were evaluated for a household or area since start-up. */
    uint64_t evaluations;
    /* The number of run-time errors, such as a division by zero, in rules' conditions since
     * start-up. */
    uint64_t rule_errors;
    uint64_t open_cases, cases;
    uint64_t without_owner; /* the number of open cases that have no owner */
    /* The number of households that should have a cadre and have none, as of the last count. */
    uint64_t ownerless;
    uint64_t overdue; /* the number of open cases that are past their deadline */
    uint64_t paused;  /* the number of open cases whose deadline is paused */
    uint64_t pending; /* events that wait for their subject to be registered */
    /* The number of pending events that could put a household on the red level once it is
     * registered. */
    uint64_t pending_red;
    uint64_t notices; /* notices that are waiting to be sent */
    uint64_t storms;  /* storms that await a supervisor's decision */
    /* The number of pending events that could not be matched to a registered person with
     * certainty. */
    uint64_t doubtful;
    /* The number of households on each alert level; index 0 counts those without a level. */
    uint64_t by_level[8];
    bool evaluating; /* True if some households or areas still have to be evaluated today. */
};
/* Fills *out with the engine's present counts. Scans the areas, open cases and pending events. */
void sw_engine_count(const struct sw_engine *e, struct sw_engine_counts *out);
struct sw_json;

/* The problems that a feed can have. */
enum sw_feed_trouble {
    /* The feed has sent no data for one and a half times its expected interval. */
    SW_FEED_SILENT,
    SW_FEED_LATE,  /* The feed has not completed a batch of rows within its expected interval. */
    SW_FEED_SHORT, /* Fewer rows of a batch arrived than the feed declared. */
    SW_FEED_LONG,  /* More rows of a batch arrived than the feed declared. */
    /* All rows of a batch arrived, but their total amount differs from the one that the feed
     * declared. */
    SW_FEED_SUM,
    SW_FEED_MANY, /* The feed sent far more rows than usual or expected. */
    SW_FEED_FEW,  /* The feed sent far fewer rows than usual or expected. */
    /* The feed's amounts are ten times or a tenth of the usual, which suggests a wrong unit. */
    SW_FEED_AMOUNTS,
    SW_FEED_REFUSED, /* At least a quarter of the feed's newest events were refused. */
    SW_FEED_TROUBLES
};
/* Returns the static English name of a feed problem, such as "silent". */
const char *sw_feed_trouble_name(enum sw_feed_trouble t);
/* Returns the day since which a feed of the active schema has had this problem, or 0 if it does not
 * have it. */
sw_day sw_engine_trouble(const struct sw_engine *e, const struct sw_feed *f,
                         enum sw_feed_trouble t);

/* Returns the index of the household that the last input evaluated because of an office's event, if
 * it has so many events that further evaluations are worth putting off with SW_IN_BATCH. Otherwise
 * returns SW_NONE. */
uint32_t sw_engine_evaluated(const struct sw_engine *e);
/* Checks whether SW_TABLE_BEGINS is in force. It lapses after a few minutes. */
bool sw_engine_in_table(const struct sw_engine *e);

/* ---- persisted decisions ------------------------------------------------------------------ */

enum { SW_PERSISTED_COLUMNS = 96 };

/* The name and columns of a database table in which the engine's decisions, such as cases, are
 * stored. */
struct sw_persisted_shape {
    const char *name;
    /* The number of columns in the database table, and how many of them, counted from the first,
     * form its primary key. */
    size_t n, keys;
    struct {
        const char *name;
        /* The type of the column's values. Any column other than a key may also be NULL. */
        enum sw_cell_kind kind;
        /* True if the store itself writes this database column, from a case's row (struct
         * sw_case_row). The engine then never writes the column, and only loads it. */
        bool is_there;
        bool is_sealed; /* the column can hold free text or personal details, and is encrypted */
        /* If this database column can hold a household's id, the text that precedes the id in it:
         * "" or "household/". Otherwise NULL. It is used to find a household's rows when its data
         * is erased. */
        const char *household_prefix;
    } column[SW_PERSISTED_COLUMNS];
    /* If not 0, rows all over the table change often. The store then collects this many changes in
     * a journal before it applies them. Such a table has no encrypted column. */
    size_t journal_rows;
};
/* Describes the persisted table with this index in *out, and returns its number of columns. Tables
 * are numbered from 0. Returns 0 past the last table. */
size_t sw_persisted_shape(size_t table, struct sw_persisted_shape *out);

/* Appends the database rows for the engine's whole current state to `fx`, except the events that
 * the engine itself recorded (SW_PERSISTED_EVENTS). */
void sw_engine_persist_all(const struct sw_engine *e, struct sw_effects *fx);
enum {
    /* The table of events that the engine itself recorded, keyed by `seq` (the first column) and
     * `n`. During replay, each row is loaded right after the input with that `seq`. */
    SW_PERSISTED_EVENTS,
    /* The index of the database table whose single row holds the engine's county-wide state. */
    SW_PERSISTED_COUNTY
};
/* Discards all decisions, such as those loaded from a snapshot, and keeps the facts. To load
 * decisions after replaying the log, call this function, then sw_engine_load_row() for every row of
 * the tables from 1 on, in order of table and key, and then sw_engine_load_done(). */
void sw_engine_clear_decisions(struct sw_engine *e);
/* Loads one persisted row, whose cells are in the order of sw_persisted_shape(). Returns false if
 * the row is unusable, for example because it names an unregistered household. */
bool sw_engine_load_row(struct sw_engine *e, size_t table, const struct sw_cell *cell);
/* Finishes loading decisions and rebuilds the timers. Makes every household due today; that
 * evaluation changes nothing as long as the program and the rules are the same. */
void sw_engine_load_done(struct sw_engine *e);

/* ---- snapshots, which save a restart from reading the whole log
 * ------------------------------- */

/* Serialises the engine by calling `put` with successive pieces of its state. `seq` is the last
 * input applied. Stops and returns false as soon as `put` does. */
bool sw_engine_save(const struct sw_engine *e, int64_t seq,
                    bool (*put)(void *ctx, const void *bytes, size_t n), void *ctx);
/* Creates an engine from a snapshot, and sets *seq to its last input. `get` must fill in n bytes or
 * return false. Returns NULL with *err if the snapshot is damaged, or was made by another version
 * or with another ruleset than `rules`. Takes over the reference to `rules` on success only. */
struct sw_engine *sw_engine_load(struct sw_hash_key key, struct sw_ruleset *rules, int64_t *seq,
                                 bool (*get)(void *ctx, void *bytes, size_t n), void *ctx,
                                 struct sw_err *err);
/* Returns a hash of all facts and decisions, for tests. Equal states have equal digests. */
uint64_t sw_engine_digest(const struct sw_engine *e);
/* Returns a hash of the data that replaying the log restores, such as the register and the events,
 * without the engine's decisions. It does not depend on the order in which strings were interned.
 * While ticks are due, the changes of a new day may still be missing. */
uint64_t sw_engine_facts(const struct sw_engine *e);

#endif

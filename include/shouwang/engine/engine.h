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
#include <shouwang/engine/effects.h>
#include <shouwang/model/event.h>
#include <shouwang/model/replace.h>
#include <shouwang/rules/ruleset.h>

enum sw_input_kind {
    SW_IN_EVENT = 1, /* The body is a CloudEvent in JSON. */
    SW_IN_REPLY,     /* A text message from a phone. The body is {"gateway","id","from","text"}. */
    /* A gateway's delivery report, or the outbox's final result for a message. The body is
     * {"message","state","detail"}. */
    SW_IN_DELIVERY_REPORT,
    /* Time has advanced. The body is a day to process, such as "2026-11-21", or an instant, such as
     * "2026-11-21T15:30:00+08:00". */
    SW_IN_TICK,
    /* A ruleset becomes active. The body is its digest; see sw_engine_set_rules(). */
    SW_IN_RULES,
    SW_IN_BACKFILL, /* The body is "begin" or "end" of backfill; see sw_engine_in_backfill(). */
    /* The body is "begin" or "end" of an outage; see sw_engine_in_outage(). The body "restart"
     * makes every household due today, because the due days were lost. */
    SW_IN_OUTAGE,
    /* A backup was restored. The body is "AT FROM NUMBER": at the instant AT, the state of the
     * instant FROM was restored (both in µs since 1970), and case numbers continue at NUMBER.
     * Messages are then held until an input with the body "release". */
    SW_IN_RESTORED,
    /* Another version of the program takes over. The body is sw_code_fingerprint and sw_version,
     * separated by a space. */
    SW_IN_UPGRADE,
    /* The body is "many FEED" or "few FEED": whether many of that feed's recent events were
     * refused. */
    SW_IN_REFUSALS,
    /* Controls deferred evaluation within one commit. With the body "defer", further events of the
     * household that the previous input evaluated are only recorded. With "evaluate", all deferred
     * households are evaluated now, once each. */
    SW_IN_BATCH,
    SW_INPUTS
};

struct sw_input {
    int64_t seq; /* its number in the log, if it is accepted */
    sw_time now; /* when it arrived; never earlier than the previous input */
    enum sw_input_kind kind;
    struct sw_str body;
};

enum sw_verdict {
    /* The state may have changed, so the input and its effects must be committed together. If the
     * event is pending because its subject is not registered, `why` is SW_REFUSED_UNKNOWN_SUBJECT
     * and `err` names the subject. */
    SW_VERDICT_ACCEPTED,
    SW_VERDICT_DUPLICATE, /* a repeat: no change, and no commit is needed */
    SW_VERDICT_REJECTED,  /* refused permanently; no change */
    SW_VERDICT_ERASES     /* an erasure request, which the store carries out; see erase.h */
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
/* Switches legacy mode on or off. In legacy mode, the safeguards on ending a case and the end
 * notices are disabled. It is used to replay the log of a database that stored no decisions,
 * because those cases ended without them. */
void sw_engine_set_legacy(struct sw_engine *e, bool is_legacy);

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
/* Like sw_engine_next(), but considers only the next midnight and timers, and not work left from
 * today. A result that lies in the past was missed. */
sw_time sw_engine_next_moment(const struct sw_engine *e);
/* Returns when a person is next due to be notified about an open case, according to the queued
 * timers: a waiting message, a reminder, an escalation, the end of a pause or the last day of a
 * wait. Quiet hours, a digest or a silence may then defer the message, which gives a new date. The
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
/* Adds a warning to `diag` for each override in `rules` whose area is not in the register. Adds
 * none while the register is empty. */
void sw_engine_check_areas(const struct sw_engine *e, const struct sw_ruleset *rules,
                           struct sw_diag *diag);
/* Checks whether backfill is in progress. During backfill a county's past events are loaded: cases
 * open and move as they would have at the time, but no message is sent. */
bool sw_engine_in_backfill(const struct sw_engine *e);

/* The last restore of a backup. */
struct sw_restored {
    sw_time at;   /* when the backup was restored; 0 if none ever was */
    sw_time from; /* events after this instant were lost and must be resent */
    bool holds;   /* messages are held until an operator releases them */
    uint8_t pad[7];
};
/* Returns the last restore of a backup; all members are 0 if there was none. */
struct sw_restored sw_engine_restored(const struct sw_engine *e);
/* Returns the instant from which sources have to resend their events after a restore. It is earlier
 * than the restore's `from` while a feed still owes data that an earlier restore lost. */
sw_time sw_engine_resend_from(const struct sw_engine *e);
/* For how long after a restore people are reminded of it. */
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

/* The context in which personal names in a reply are looked up: the sender's phone, as a text of
 * the register, and the area of the case that the reply is about. */
struct sw_names_asked {
    uint32_t phone, area;
    bool is_question; /* the sender was asked a question about that case */
    bool is_open;     /* the question was about the whole area */
    bool is_numbered; /* the reply to such a question begins with the case number */
};
/* Checks whether a reply from this phone (11 digits) may name people, because the phone was sent a
 * message about a case. If so, fills in *out for sw_engine_replace_name(). */
bool sw_engine_asks_for_names(const struct sw_engine *e, struct sw_str phone, struct sw_str text,
                              struct sw_names_asked *out);
/* Returns how many households in the area of `asked` have a member with this name, whose pseudonym
 * is `token`. If there are any, appends a replacement for the name to `out`: the case number, the
 * end of the household's id, the head's name, or a masked name for namesakes. Scans all persons of
 * the area. */
uint32_t sw_engine_replace_name(const struct sw_engine *e, const struct sw_names_asked *asked,
                                struct sw_str name, struct sw_str token, struct sw_buf *out);

/* Checks whether the phone (11 digits) belongs to a registered cadre. */
bool sw_engine_is_cadre(const struct sw_engine *e, struct sw_str phone);

/* Checks whether the code of the county, or of any other area without a parent, starts with
 * `begin`. */
bool sw_engine_is_own_code(const struct sw_engine *e, struct sw_str begin);

struct sw_engine_counts {
    uint64_t households, persons, areas, cadres, teams;
    uint64_t evaluations; /* evaluations of a household or area since the start */
    uint64_t rule_errors; /* conditions that failed at run time since the start */
    uint64_t open_cases, cases;
    uint64_t without_owner; /* open cases that have no owner */
    uint64_t ownerless;     /* households without a required cadre, as last counted */
    uint64_t overdue;       /* open cases past their deadline */
    uint64_t paused;        /* open cases whose clock is paused */
    uint64_t pending;       /* events that wait for their subject to be registered */
    uint64_t pending_red;   /* pending events that could make a household red at once */
    uint64_t notices;       /* notices that are waiting to be sent */
    uint64_t storms;        /* storms that await a supervisor's decision */
    uint64_t doubtful;      /* pending events whose person is not identified with certainty */
    uint64_t by_level[8];   /* households on each level; index 0 is for no level */
    bool evaluating;        /* subjects are still due for evaluation today */
};
/* Fills *out with the engine's present counts. Scans the areas, open cases and pending events. */
void sw_engine_count(const struct sw_engine *e, struct sw_engine_counts *out);
struct sw_json;
/* Appends a person to `out` as a JSON object, masked as in lists. Returns false if no person has
 * this id. */
bool sw_engine_person(const struct sw_engine *e, struct sw_str id, struct sw_buf *out);
/* Looks up the areas, cadres and teams that have this name, and the cadres that have it as their
 * phone. Appends them to `out` as a JSON array of {"kind","id"}. */
void sw_engine_find_by_name(const struct sw_engine *e, struct sw_str name, struct sw_buf *out);
/* Appends to `out` a JSON array of the other codes that a filter on the code prefix `begin` must
 * also match. These belong to areas that have, or once had, a code with that prefix, or that lie
 * inside such an area. */
void sw_engine_area_codes(const struct sw_engine *e, struct sw_str begin, struct sw_buf *out);

/* The problems that a feed can have. */
enum sw_feed_trouble {
    SW_FEED_SILENT,  /* no data for one and a half times its period */
    SW_FEED_LATE,    /* no batch was closed within its period */
    SW_FEED_SHORT,   /* fewer rows arrived than the batch declared */
    SW_FEED_LONG,    /* more rows arrived than the batch declared */
    SW_FEED_SUM,     /* all rows arrived, but their sum differs from the declared one */
    SW_FEED_MANY,    /* far more rows than usual or expected */
    SW_FEED_FEW,     /* far fewer rows than usual or expected */
    SW_FEED_AMOUNTS, /* amounts are ten times or a tenth of the usual: a wrong unit */
    SW_FEED_REFUSED, /* at least a quarter of its newest events were refused */
    SW_FEED_TROUBLES
};
/* Returns the static English name of a feed problem, such as "silent". */
const char *sw_feed_trouble_name(enum sw_feed_trouble t);
/* Returns the day since which a feed of the active schema has had this problem, or 0 if it does not
 * have it. */
sw_day sw_engine_trouble(const struct sw_engine *e, const struct sw_feed *f,
                         enum sw_feed_trouble t);

/* Returns the number of the household that the last input evaluated because of a department's
 * event, if its history is long enough to be worth deferring; else SW_NONE. See SW_IN_BATCH. */
uint32_t sw_engine_evaluated(const struct sw_engine *e);

/* ---- persisted decisions ------------------------------------------------------------------ */

enum { SW_PERSISTED_COLUMNS = 64 };

/* The name and columns of a table in which decisions are persisted. */
struct sw_persisted_shape {
    const char *name;
    size_t n, keys; /* the number of columns; the first `keys` are the primary key */
    struct {
        const char *name;
        enum sw_cell_kind kind; /* the type of its values; only keys are never NULL */
        bool is_there; /* written from struct sw_case_row, and only loaded through this table */
        /* If the column can name a household, the text before the id: "" or "household/". Otherwise
         * NULL. Erasure uses it to find a household's rows. */
        const char *household_prefix;
    } column[SW_PERSISTED_COLUMNS];
};
/* Describes the persisted table with this index in *out, and returns its number of columns. Tables
 * are numbered from 0. Returns 0 past the last table. */
size_t sw_persisted_shape(size_t table, struct sw_persisted_shape *out);

/* Appends all persisted rows of the engine's present state to `fx`, except those of
 * SW_PERSISTED_EVENTS. */
void sw_engine_persist_all(const struct sw_engine *e, struct sw_effects *fx);
enum {
    /* The table of events that the engine itself recorded, keyed by `seq` (the first column) and
     * `n`. During replay, each row is loaded right after the input with that `seq`. */
    SW_PERSISTED_EVENTS,
    SW_PERSISTED_COUNTY /* the table with one row of county-wide state */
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
/* Returns the digest of the shadow ruleset that the county row names, if it still has to be set
 * with sw_engine_set_shadow(), and else "". Call it after loading the county row. */
const char *sw_engine_shadow_digest(const struct sw_engine *e);
/* Sets the shadow ruleset, before the rows of its subjects and hits are loaded. Takes over the
 * reference to `rules`. */
void sw_engine_set_shadow(struct sw_engine *e, struct sw_ruleset *rules);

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
/* Returns a hash of the facts alone, which does not depend on the order in which texts were
 * interned. While ticks are due, the facts of a new day may still be missing. */
uint64_t sw_engine_facts(const struct sw_engine *e);

#endif

/* engine.h - the fold: effects = engine(state, input).
 * Layer: engine. Deterministic: no clock, no I/O, no log, no globals. Time comes with the input.
 *
 * Everything that happens is an input: a department's event, a change of the registry, a cadre's
 * reply, a receipt, the passing of a day, the activation of a ruleset. The same inputs in the same
 * order give the same state, byte for byte; restart, import, test and backtest are this fold with
 * other edges. Owner: one thread. */
#ifndef SHOUWANG_ENGINE_ENGINE_H
#define SHOUWANG_ENGINE_ENGINE_H

#include <shouwang/base/date.h>
#include <shouwang/engine/effects.h>
#include <shouwang/model/event.h>
#include <shouwang/model/replace.h>
#include <shouwang/rules/ruleset.h>

enum sw_input_kind {
    SW_IN_EVENT = 1, /* body: the CloudEvents text as it came */
    SW_IN_REPLY,     /* body: {"gateway","id","from","text"}; a message from a phone */
    SW_IN_FATE,      /* body: {"message","state","detail"}; a receipt, or delivery's last word */
    SW_IN_TICK,      /* body: "2026-11-21", the day that is (still) to be gone through, or
                        "2026-11-21T15:30:00+08:00", the instant that time has come to */
    SW_IN_RULES,     /* body: the digest of a bundle; see sw_engine_set_rules() */
    SW_IN_HISTORY,   /* body: "begin" or "end": between them nothing is sent, see below */
    SW_IN_OUTAGE, /* body: "begin" or "end": between them nobody can be told anything; or "restart":
                     who was to be judged today was forgotten, so every household is */
    SW_IN_RESTORED, /* body: "WHEN OF NUMBER": then (µs since 1970) the state of OF was put back;
                       cases go on  at NUMBER, and nothing is to be sent until "release" */
    SW_IN_PROGRAM,  /* body: sw_program and sw_version, a space between them: another program than
                       before goes on from here */
    SW_IN_REFUSALS, /* body: "many FEED" or "few FEED": of its events are refused lately */
    SW_IN_BATCH,    /* body: "defer": further events of the household that the previous input
                       evaluated are only recorded; or "evaluate": all such households are
                       evaluated now, once each. Both are in the same commit. */
    SW_INPUTS
};

struct sw_input {
    int64_t seq; /* the number it gets in the log if it is accepted */
    sw_time now; /* when it came; never before the one before it */
    enum sw_input_kind kind;
    struct sw_str body;
};

enum sw_verdict {
    /* State may have changed: commit input and effects together. `why` is
     * SW_REFUSED_UNKNOWN_SUBJECT and `err` names whom, when the event waits for somebody who is not
     * registered. */
    SW_VERDICT_ACCEPTED,
    SW_VERDICT_DUPLICATE, /* known already: nothing changed, nothing to commit */
    SW_VERDICT_REJECTED,  /* refused for good: nothing changed */
    SW_VERDICT_ERASES     /* nothing changed yet: the store forgets somebody, see erase.h */
};

struct sw_engine;

/* `key` hashes event ids; it belongs to the database. The ruleset is taken over. */
struct sw_engine *sw_engine_new(struct sw_hash_key key, struct sw_ruleset *rules);
void sw_engine_free(struct sw_engine *e);

/* Apply one input; effects are added to `fx`. On rejection *why and *err say what is wrong.
 * Inputs other than ticks must come on the engine's own day: see sw_engine_day(). */
enum sw_verdict sw_engine_apply(struct sw_engine *e, const struct sw_input *in,
                                struct sw_effects *fx, enum sw_refusal *why, struct sw_err *err);

/* Facts alone: registry, histories, feeds and who waits to be registered become what
 * sw_engine_apply() makes of them, but nobody is judged, and no case, letter, message, task or
 * timer comes of it. `in` was accepted once and comes in the order of the log; the ruleset of
 * SW_IN_RULES is set before, as for applying. False: it cannot be read any more, and changes
 * nothing. Cost: some microseconds. */
bool sw_engine_learn(struct sw_engine *e, const struct sw_input *in);
/* Switches the safeguards on ending a case, and end notices, off or on again. They are off while
 * the log of a database that stored no decisions is replayed: its cases ended without them. */
void sw_engine_set_legacy(struct sw_engine *e, bool is_legacy);

/* Of a word from a gateway that is to be applied: can it change anything? SW_VERDICT_DUPLICATE: of
 * the message nothing more is to be learnt, or we have not sent it in two months.
 * SW_VERDICT_REJECTED with *why and *err: a reply from a phone that is nobody's. */
enum sw_verdict sw_engine_expects(const struct sw_engine *e, enum sw_input_kind kind,
                                  struct sw_str body, enum sw_refusal *why, struct sw_err *err);

/* The day the engine has reached, SW_DAY_NEVER before the first tick. */
sw_day sw_engine_day(const struct sw_engine *e);
/* The time of the last input: no later one may be before it. */
sw_time sw_engine_now(const struct sw_engine *e);
/* Whether this was its last input: a snapshot of another log has another one of that number. */
bool sw_engine_ends_with(const struct sw_engine *e, const struct sw_input *in);
/* The next moment at which something is to be done: each midnight, each timer, and at once while
 * households of today are due. The caller feeds ticks for these moments, in order, before any input
 * that comes later (but a word on a message, which may come any time); a tick handles at most some
 * hundred households or timers, after which the same moment is next again. SW_TIME_NEVER before the
 * first tick, which the caller chooses. */
sw_time sw_engine_next(const struct sw_engine *e);
/* The same but for who is due: the next midnight or timer. What lies behind `now` was missed. */
sw_time sw_engine_next_moment(const struct sw_engine *e);
/* Returns when somebody is next due to hear about an open case, according to the timers that are
 * queued: a waiting message, a reminder, an escalation, the end of a pause or the last day of a
 * wait. Quiet hours, a digest or a silence may then defer the message, which gives a new date. The
 * result is the engine's present time while a message is ready to leave. It is SW_TIME_NEVER if the
 * case is unknown or closed, during backfill, and if nobody is registered who could be notified.
 * Scans the whole timer queue. */
sw_time sw_engine_case_next_notice(const struct sw_engine *e, int64_t number);
/* The body of the tick for a moment: its day at midnight, else the instant. */
struct sw_str sw_engine_tick(const struct sw_engine *e, sw_time at, char text[SW_RFC3339_SIZE]);
/* The next day on which a household or area is due; not later than today: ticks are wanted. */
sw_day sw_engine_due(const struct sw_engine *e);

/* The ruleset that the next SW_IN_RULES input (with its digest as body) makes active; taken over.
 */
void sw_engine_set_rules(struct sw_engine *e, struct sw_ruleset *rules);
const struct sw_ruleset *sw_engine_rules(const struct sw_engine *e);
const struct sw_registry *sw_engine_registry(const struct sw_engine *e);
/* A warning for each override of `rules` for an area that the registry does not know; none while
 * the registry is empty. */
void sw_engine_check_areas(const struct sw_engine *e, const struct sw_ruleset *rules,
                           struct sw_diag *diag);
/* Inside SW_IN_HISTORY begin … end: a county's past is being told; cases open and move as they
 * would have then, but nobody is sent a message about it. */
bool sw_engine_in_history(const struct sw_engine *e);

/* The newest SW_IN_RESTORED. */
struct sw_restored {
    sw_time at;   /* 0: never */
    sw_time from; /* what came after this has to be sent again */
    bool holds;   /* nothing is to be sent until somebody releases it */
    uint8_t pad[7];
};
struct sw_restored sw_engine_restored(const struct sw_engine *e);
/* After a restore: from when on whoever sends events is to send them again. Earlier than `from`
 * while something is missing that a restore before that one lost. */
sw_time sw_engine_send_again(const struct sw_engine *e);
/* So long after a restore people are reminded of it. */
#define SW_REMINDED (31 * 86400 * SW_SECOND)
/* Whether the program that owned the county last is this very one; *version: of that one, borrowed.
 * If not, it is told by an SW_IN_PROGRAM before anything else. */
bool sw_engine_is_own(const struct sw_engine *e, const char **version);
/* The number that the next case gets. */
int64_t sw_engine_next_case(const struct sw_engine *e);

/* Inside SW_IN_OUTAGE begin … end: the machine was off or its clock is in doubt. What falls due is
 * written down at its own time; whoever is to be told hears at the end, and once of all that they
 * were to be reminded of. */
bool sw_engine_in_outage(const struct sw_engine *e);

/* The case of this number as it is remembered: household, area and state of its row, borrowed;
 * false: there is none. */
bool sw_engine_case(const struct sw_engine *e, int64_t number, struct sw_case_row *out);

/* A reply from a phone (11 digits) that was sent a text about a case may call people by name. */
struct sw_names_asked {
    uint32_t phone, area;
    bool is_question; /* that text was a question */
    bool is_open;     /* it was about the whole place … */
    bool is_numbered; /* … and the text begins with its number */
};
bool sw_engine_asks_for_names(const struct sw_engine *e, struct sw_str phone, struct sw_str text,
                              struct sw_names_asked *out);
/* Returns how many households there have a member of that name (`token`: its pseudonym). If there
 * are any, appends what stands for the name: the number of the case, the end of the household's
 * number, the head's name, or a masked name for namesakes. O(people of the place). */
uint32_t sw_engine_put_called(const struct sw_engine *e, const struct sw_names_asked *asked,
                              struct sw_str name, struct sw_str token, struct sw_buf *out);

/* True for the phone (11 digits) of somebody who looks after households. */
bool sw_engine_is_cadre(const struct sw_engine *e, struct sw_str phone);

/* True when the code of the county (an area that lies in none) begins so. */
bool sw_engine_is_own_code(const struct sw_engine *e, struct sw_str begin);

struct sw_engine_counts {
    uint64_t households, persons, areas, cadres, teams;
    uint64_t judged;      /* evaluations of a household since start */
    uint64_t rule_errors; /* conditions that failed (division by zero …) since start */
    uint64_t open_cases, cases;
    uint64_t without_owner; /* open cases nobody looks after */
    uint64_t ownerless;     /* households without the cadre they must have, as last counted */
    uint64_t overdue;       /* open cases nobody has answered in time */
    uint64_t paused;        /* open cases whose clock stands */
    uint64_t parked;        /* events that wait for who is not registered */
    uint64_t parked_red;    /* of them could make a household red at once */
    uint64_t notices;       /* messages that wait for their time */
    uint64_t storms;        /* that wait for a supervisor's word */
    uint64_t doubtful;      /* of them are about somebody of whom it is not certain who it is */
    uint64_t by_level[8];   /* households on each level, [0] = none */
    bool judging;           /* some are still to be judged today */
};
void sw_engine_count(const struct sw_engine *e, struct sw_engine_counts *out);
/* Whom a silence would hush ({"rule","area","household","until","level"}), as JSON appended to
 * `out`. What else people see as a list: lists.h. */
struct sw_json;
void sw_engine_silence_preview(const struct sw_engine *e, const struct sw_json *asked,
                               struct sw_buf *out);
/* A person as lists show one, masked; false: there is none with this id. */
bool sw_engine_person(const struct sw_engine *e, struct sw_str id, struct sw_buf *out);
/* Places, cadres and teams that lists, pages and messages call so, cadres also by their phone: a
 * JSON array of {"kind","id"}, appended to `out`. */
void sw_engine_called(const struct sw_engine *e, struct sw_str name, struct sw_buf *out);
/* The codes that mean a place whose code, today or once, begins so, or one inside it, and do not
 * begin so themselves: a JSON array, appended to `out`. */
void sw_engine_area_codes(const struct sw_engine *e, struct sw_str begin, struct sw_buf *out);

/* What can be wrong with a feed. */
enum sw_feed_trouble {
    SW_FEED_SILENT,  /* nothing came for half as long again as its period */
    SW_FEED_LATE,    /* no batch was closed within the period */
    SW_FEED_SHORT,   /* fewer rows came than the batch said */
    SW_FEED_LONG,    /* more */
    SW_FEED_SUM,     /* all rows came, but their amounts are not those it said */
    SW_FEED_MANY,    /* far more rows than usual or declared */
    SW_FEED_FEW,     /* far fewer */
    SW_FEED_AMOUNTS, /* amounts ten times the usual, or a tenth: yuan and ten thousands mixed up */
    SW_FEED_REFUSED, /* a quarter of its newest events or more were */
    SW_FEED_TROUBLES
};
const char *sw_feed_trouble_name(enum sw_feed_trouble t); /* "silent" */
/* Since when a feed of the active schema has it; 0: it has not. */
sw_day sw_engine_trouble(const struct sw_engine *e, const struct sw_feed *f,
                         enum sw_feed_trouble t);

/* Returns the number of the household that the last input evaluated because of a department's
 * event, if its history is long enough to be worth deferring; else SW_NONE. See SW_IN_BATCH. */
uint32_t sw_engine_evaluated(const struct sw_engine *e);

/* ---- what was decided, as rows --------------------------------------------------------------- */

enum { SW_KEPT_COLUMNS = 64 };

/* A table of it. */
struct sw_kept_shape {
    const char *name;
    size_t n, keys; /* the first `keys` columns tell a row from the others */
    struct {
        const char *name;
        enum sw_cell_kind kind; /* of a value; any may be missing but the keys */
        bool is_there;          /* a column of the row itself (of a case) that is only read */
        /* If the column can name a household: the text before the id, "" or "household/". Else
         * NULL. Erasure finds the rows of a household by this. */
        const char *household_prefix;
    } column[SW_KEPT_COLUMNS];
};
/* How many columns table 0, 1 … has; 0: there is no such table. */
size_t sw_kept_shape(size_t table, struct sw_kept_shape *out);

/* Every row as it stands, into fx->kept. */
void sw_engine_keep_all(const struct sw_engine *e, struct sw_effects *fx);
enum {
    /* What the engine itself told rules, by seq (the first column) and n: such a row is recalled
     * while the log is learnt, behind the input of its seq. */
    SW_KEPT_EVENTS,
    SW_KEPT_COUNTY /* one row, from the first input on */
};
/* An engine that has learnt the facts is told what was decided: forget() what a cache had, then all
 * rows of tables 1, 2 … by their keys, then recalled(). Nothing is decided anew; from then on every
 * subject is due today, which changes nothing while the program and the rules are the same. False:
 * the row is about somebody who is not registered. */
void sw_engine_forget(struct sw_engine *e);
bool sw_engine_recall(struct sw_engine *e, size_t table, const struct sw_cell *cell);
void sw_engine_recalled(struct sw_engine *e);
/* After the county's row: the digest of the rules before today's, whose rows come, too, or "". They
 * are taken over. */
const char *sw_engine_rules_before(const struct sw_engine *e);
void sw_engine_set_before(struct sw_engine *e, struct sw_ruleset *rules);

/* ---- snapshot: the state as bytes, so that a restart need not read the whole log ------------ */

/* Calls `put` with the state's bytes in order; all pointers stay valid meanwhile. Stops when put
 * returns false. `seq` is the last input applied. */
bool sw_engine_save(const struct sw_engine *e, int64_t seq,
                    bool (*put)(void *ctx, const void *bytes, size_t n), void *ctx);
/* The engine of a snapshot, or NULL with *err: damaged, of another version, or made with another
 * ruleset than `rules` (taken over on success only). `get` fills n bytes or returns false. */
struct sw_engine *sw_engine_load(struct sw_hash_key key, struct sw_ruleset *rules, int64_t *seq,
                                 bool (*get)(void *ctx, void *bytes, size_t n), void *ctx,
                                 struct sw_err *err);
/* Digest over the whole state, for tests: equal states have equal digests. */
uint64_t sw_engine_digest(const struct sw_engine *e);
/* The part of it that is facts; it does not depend on how texts are numbered. While ticks are due
 * the new day's facts may not be in yet. */
uint64_t sw_engine_facts(const struct sw_engine *e);

#endif

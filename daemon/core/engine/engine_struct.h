/* engine_struct.h - the engine's central struct, which every stage receives.
 *
 * It holds only the data that all stages read: the register, the rules, the time and the current
 * input. The other members point to modules whose structs are private to their own file or folder.
 * An input passes through the stages state/, evaluate/, cases/, notify/, submissions/, replies/,
 * feeds/ and review/, and a stage may call only the stages before it in that list
 * (tests/tools/lint/layers checks this). */
#ifndef ENGINE_ENGINE_STRUCT_H
#define ENGINE_ENGINE_STRUCT_H

#include "core/rules/rules.h"
#include <shouwang/engine/engine.h>

/* The value of sw_context's `upgrade_day` while the re-evaluation after an upgrade has yet to
 * begin. */
enum { UPGRADE_PENDING = 0 };

struct sw_occasion;
struct sw_own_event;

/* The callbacks through which a backtest evaluates rules while the log is replayed. */
struct sw_replay_hooks {
    /* Takes the place of sw_assess(). */
    void (*review)(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why);
    /* Is called before an input changes the data of one household, or of any if that is SW_NONE. */
    void (*before_change)(struct sw_engine *e, uint32_t household);
    /* Check whether a logged event, or one that the engine has recorded, is to be left out. */
    bool (*withholds)(struct sw_engine *e, const struct sw_envelope *env);
    bool (*withholds_own)(struct sw_engine *e, const struct sw_stream *st,
                          const struct sw_own_event *row);
    /* Is called when a stored decision has been added to a household's history as an event. */
    void (*own_event)(struct sw_engine *e, const struct sw_stream *st,
                      const struct sw_own_event *row);
    /* Is called before it is recorded that a feed, which was silent too long, has sent data. */
    void (*feed_resumed)(struct sw_engine *e);
    /* Takes the place of sw_release_causes(). */
    void (*release_causes)(struct sw_engine *e, uint32_t subject, sw_time imported);
};

/* The account that sent the current input, as sw_author_read() found it in the event. */
struct sw_author {
    uint32_t account;     /* as `name` in struct sw_account, or SW_NONE */
    uint32_t cadre;       /* the person behind the account, or SW_NONE */
    uint64_t act;         /* a key that all events of one file or form share */
    bool is_account;      /* see sw_is_act_of_account() */
    struct sw_str reason; /* that the author gave; empty for a row of a file */
    sw_time made_at;      /* when a form was filled in that has waited on a phone; otherwise 0 */
    /* The operator's Unix account, and the name that was given with --by. Either may be empty. */
    struct sw_str unix_account, remark;
    /* The household that the input has changed last, and the values in that audit record. */
    uint32_t changed;
    struct sw_str values;
};
#define SW_NO_AUTHOR ((struct sw_author){SW_NONE, SW_NONE, .reason = {"", 0}, .changed = SW_NONE})

/* The input that is being applied, and the modes that change how inputs are handled. Each copy of
 * the engine, such as a view, has its own context. */
struct sw_context {
    /* In a view, the present sizes of the queues outside the engine; otherwise NULL. */
    const struct sw_outside_counts *outside_counts;
    int64_t seq; /* the input's number in the log */
    /* When the current input arrived. While ticks catch up on missed time, the engine's `now` is
     * earlier than this. */
    sw_time received;
    /* Collects the rows and messages that the current input produces; NULL between inputs. */
    struct sw_effects *fx;
    /* Tracks the objects that the current input has changed and that have to be saved. */
    struct sw_dirty *dirty;
    struct sw_author author;
    const struct sw_row_change *compared; /* see sw_engine_use_comparison(); may be NULL */
    uint32_t review;     /* the number of the review item that the input has left waiting, or 0 */
    enum sw_refusal why; /* the reason if the input is refused, else SW_ACCEPTED */
    struct sw_err *err;  /* receives the error message if the current input is refused */
    /* The number of messages that the current input has created so far, which is used in their
     * ids. */
    uint32_t n_messages;
    /* The number of events that the engine itself has recorded during the current input. */
    uint32_t n_own_events;
    /* the day on which the event being evaluated happened; SW_DAY_NEVER if no event caused the
     * evaluation */
    sw_day event_day;
    /* True if the event being evaluated is of a type that replaces earlier reports. `event_day` is
     * then the day on which the office made the report. */
    bool is_statement;
    /* True if the last evaluation was caused by a new day or new rules, and not by an event. */
    bool by_time;

    /* True while sw_engine_replay() restores data from the log. No rule is then evaluated and
     * nothing is decided. */
    bool replaying;
    bool skips_waits; /* see sw_deletions_skip_waits() */
    /* True during backfill: past events are being loaded, and no message is sent. */
    bool backfill;
    /* True if the backfill is that of a guided go-live, which runs at the present time. */
    bool setup;
    /* True while the engine catches up on time during which it was not running. Messages wait until
     * it has caught up. */
    bool outage;
    /* The day on which all subjects are being re-evaluated after an upgrade. It is UPGRADE_PENDING
     * until that can begin, and SW_DAY_NEVER when it is over or not needed. */
    sw_day upgrade_day;
    bool is_forecast;       /* see state/forecast.h */
    uint32_t forecast_area; /* only in a forecast: its area, or SW_NONE for the whole county */

    /* If true, rules are evaluated even for households that have none of the events that they read.
     * Rule tests and explanations need this. */
    bool no_pruning;
    const struct sw_rule_set *only; /* If not NULL, only the rules in this set are evaluated. */
    /* Set in a backtest, which schedules and evaluates subjects although `replaying` is true. */
    struct sw_replay_hooks *backtest;
    /* The parameter that a backtest tries at several values, or NULL. */
    const struct sw_param *varied;
};

struct sw_engine {
    struct sw_registry registry;    /* households, persons, areas and staff, with their histories */
    struct sw_ruleset *rules;       /* the active ruleset */
    struct sw_directory *directory; /* the values of the pseudonyms in the register and in texts */
    /* The engine's current day, which ticks advance; SW_DAY_NEVER before the first tick. */
    sw_day today;
    /* The engine's current time. During a tick, it is the instant at which the work in hand was
     * due. */
    sw_time now;
    struct sw_arena arena; /* scratch memory, reset at the latest when the input ends */
    struct sw_context ctx;

    struct sw_subjects *subjects; /* hits and level of each household and area */
    /* The queues of future work: the subjects to evaluate on each day, and the timers. */
    struct sw_schedule *schedule;
    /* scratch memory and caches for the facts, parameters and events that rules read */
    struct sw_frames *frames;
    /* The state of rule evaluation, including its counters. */
    struct sw_evaluator *evaluator;
    struct sw_cases *cases;
    struct sw_notify *notify;           /* notices, storms and messages */
    struct sw_submissions *submissions; /* families' applications */
    /* the replies that a person still has to read, and the ids of recent replies */
    struct sw_replies *replies;
    struct sw_reviews *reviews; /* the items that wait for a person */
    struct sw_feeds *feeds;     /* the health of feeds, pending events, imports and warnings */
    /* The state that is carried from one input to the next, such as evaluations that were put
     * off. */
    struct sw_pipeline *pipeline;
    struct sw_search_index *search;   /* a cache for finding households; not part of the state */
    struct sw_memo *memo;             /* likewise, for lists; NULL in all views but a query's */
    struct sw_lookalikes *lookalikes; /* a view's cache for naming families; NULL in the engine */
};

/* Checks whether only facts are being restored, so that no subject is scheduled or evaluated. */
static inline bool sw_skips_evaluation(const struct sw_engine *e)
{
    return e->ctx.replaying && e->ctx.backtest == NULL;
}

/* Lets a backtest finish the evaluations that must not see the coming change of a household's data.
 * SW_NONE stands for any household. */
static inline void sw_before_change(struct sw_engine *e, uint32_t household)
{
    if (e->ctx.backtest != NULL)
        e->ctx.backtest->before_change(e, household);
}

/* Returns the county's date at an instant. */
static inline sw_day sw_local_day(const struct sw_engine *e, sw_time at)
{
    return sw_zone_day(e->rules->schema->zone, at);
}

/* Returns the instant at which a day begins in the county. */
static inline sw_time sw_local_midnight(const struct sw_engine *e, sw_day day)
{
    return sw_zone_midnight(e->rules->schema->zone, day);
}

/* Returns the id under which a cadre is registered. */
static inline struct sw_str sw_cadre_id(const struct sw_engine *e, uint32_t cadre)
{
    return sw_intern_text(&e->registry.cadre_id, cadre);
}

/* Returns the id under which a household is registered. */
static inline struct sw_str sw_household_id(const struct sw_engine *e, uint32_t household)
{
    return sw_intern_text(&e->registry.household_id, household);
}

/* Records why the current input is refused, with a printf-style text, and evaluates to
 * SW_VERDICT_REJECTED. */
#define sw_refuse(e, refusal, ...)                                                                 \
    ((e)->ctx.why = (refusal), sw_fail((e)->ctx.err, SW_EINVALID, __VA_ARGS__), SW_VERDICT_REJECTED)

#endif

/* engine_internal.h - the engine's central struct, which every stage receives.
 *
 * It holds only the data that all stages read: the register, the rules, the time and the current
 * input. The other members point to modules whose structs are private to their own file or folder.
 * An input passes through the stages state/, evaluate/, cases/, notify/, replies/ and feeds/, and a
 * stage may call only the stages before it in that list (tests/lint/stages checks this). */
#ifndef ENGINE_ENGINE_INTERNAL_H
#define ENGINE_ENGINE_INTERNAL_H

#include "rules/rules.h"
#include <shouwang/engine/engine.h>

enum { UPGRADE_PENDING = 0 }; /* a value of `upgrade_day` below */

/* The input that is being applied, and the modes that change how inputs are handled. A view or a
 * shadow engine has its own copy. */
struct sw_context {
    int64_t seq;            /* the input's number in the log */
    sw_time received;       /* when the input arrived; a late tick has an earlier `now` */
    struct sw_effects *fx;  /* collects the input's effects; NULL between inputs */
    struct sw_dirty *dirty; /* the rows that the input has changed */
    enum sw_refusal why;    /* the reason if the input is refused, else SW_ACCEPTED */
    struct sw_err *err;     /* receives the text of a refusal */
    uint32_t n_messages;    /* messages created by the input; part of their ids */
    uint32_t n_own_events;  /* events that the engine itself recorded during the input */
    sw_day event_day;  /* when the event being evaluated happened; SW_DAY_NEVER if there is none */
    bool is_statement; /* the event replaces earlier ones, and `event_day` is when it was stated */
    bool by_time;      /* the last evaluation was caused by a new day or new rules */

    bool replaying; /* only facts are applied, and nothing is decided: sw_engine_replay() */
    bool backfill;  /* past events are being loaded, and no message is sent */
    bool outage;    /* missed time is being caught up, and messages wait for its end */
    bool is_legacy; /* the input was decided before 0.3.0: see sw_engine_set_legacy() */
    bool is_shadow; /* this engine evaluates the shadow ruleset, and creates no task or case */
    /* The day on which all subjects are being re-evaluated after an upgrade. It is UPGRADE_PENDING
     * until that can begin, and SW_DAY_NEVER when it is over or not needed. */
    sw_day upgrade_day;

    bool no_pruning;  /* evaluate every rule for every household, as tests and explanations do */
    bool all_enabled; /* rule tests also evaluate rules that are switched off */
    const struct sw_rule_set *only; /* if not NULL, no other rule is evaluated */
    /* Parameter values that a rule test sets in place of those in params.yaml, or NULL. An unknown
     * value leaves its parameter as it is. */
    const struct sw_value *fixed_params;
};

struct sw_engine {
    struct sw_registry registry; /* households, persons, areas and staff, with their histories */
    struct sw_ruleset *rules;    /* the active ruleset */
    sw_day today;                /* the day reached; SW_DAY_NEVER before the first tick */
    sw_time now;                 /* the instant reached; within a tick, when each thing was due */
    struct sw_arena arena;       /* scratch memory, reset at the latest when the input ends */
    struct sw_context ctx;

    struct sw_subjects *subjects;   /* hits and level of each household and area */
    struct sw_schedule *schedule;   /* subjects that are due, and timers */
    struct sw_frames *frames;       /* the values that rules read, and their caches */
    struct sw_evaluator *evaluator; /* the shadow ruleset and evaluation counters */
    struct sw_cases *cases;
    struct sw_notify *notify;     /* notices, storms, silences and messages */
    struct sw_replies *replies;   /* unhandled replies, and the ids of recent ones */
    struct sw_feeds *feeds;       /* the health of feeds, pending events, imports and warnings */
    struct sw_pipeline *pipeline; /* work that is carried from one input to the next */
};

/* Records why the current input is refused, with a printf-style text, and evaluates to
 * SW_VERDICT_REJECTED. */
#define sw_refuse(e, refusal, ...)                                                                 \
    ((e)->ctx.why = (refusal), sw_fail((e)->ctx.err, SW_EINVALID, __VA_ARGS__), SW_VERDICT_REJECTED)

#endif

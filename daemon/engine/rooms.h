/* rooms.h - the engine and its rooms: state ► judge ► cases ► notify ► feeds ► lists. A room may
 * call those before it. Private to engine. */
#ifndef ENGINE_ROOMS_H
#define ENGINE_ROOMS_H

#include "engine/feeds/feeds.h"
#include "engine/notify/messages.h"
#include "engine/notify/notices.h"
#include "engine/state/kept.h"

enum { SW_PROGRAM_MAX = 96 };

/* What the rules before say; evaluate/before.c. */
struct sw_before {
    struct sw_engine *judge;   /* with hits and levels of its own; NULL: nobody */
    char rules[65];            /* digest of its rules, or empty */
    sw_day since;              /* when others replaced them */
    struct sw_buf texts;       /* its rules, packed: a snapshot takes them along */
    struct sw_rule_set own;    /* of its rules: no rule of today judges like it */
    uint32_t there[RULES_MAX]; /* by today's rule: the one there that does; SW_NONE */
    uint32_t now[RULES_MAX];   /* by its rule: today's of that name; SW_NONE */
};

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

struct sw_engine {
    struct sw_registry registry;
    struct sw_ruleset *rules, *next_rules;
    SW_ROWS(struct sw_parked) parked; /* events that wait, in order of arrival */
    uint64_t parked_bytes;            /* of all their bodies */
    uint32_t parked_red;       /* could have made somebody red at once, and nobody looked yet */
    struct sw_history dropped; /* keys of those that were dropped: they do not come again */
    struct sw_imports imports; /* which file each recent event came in */
    SW_ROWS(struct sw_subject) households; /* by household */
    SW_ROWS(struct sw_subject) places;     /* by area */
    struct sw_feed_watch *feed;            /* by number of the feed */
    struct sw_warnings warnings;           /* hazard warnings that arrived lately */
    struct sw_amounts *amounts;            /* by stream */
    SW_ROWS(struct sw_case) cases;         /* in order of their numbers */
    SW_ROWS(uint32_t) open;                /* indexes of open cases, ascending */
    struct sw_notices notices;             /* who is to be told, and was told, what */
    SW_ROWS(struct sw_sent) sent;          /* messages, ascending by id */
    struct sw_messages out;                /* those of them that have not arrived */
    SW_ROWS(struct sw_phone) phones;       /* numbers, ascending */
    SW_ROWS(struct sw_letter) letters;     /* texts that the county has to read, the oldest first */
    uint32_t last_letter;                  /* number of the newest there ever was */
    uint64_t letters_dropped;              /* since the start, for lack of capacity; not stored */
    sw_time phones_at;   /* tell the county of bad ones; SW_TIME_NEVER: there is nothing to tell */
    sw_time drill_at;    /* today's; SW_TIME_NEVER: there is none */
    sw_time handover_at; /* tell newcomers of their cases */
    sw_time count_at;    /* count the households without owner */
    uint32_t ownerless;  /* of them, when last counted */
    bool owners_changed; /* since */
    uint64_t reply[REPLIES_REMEMBERED]; /* keys of the newest replies, a ring */
    struct sw_heap due;   /* (day, subject): one each that counts, `queued` tells which */
    struct sw_heap wakes; /* (instant, enum sw_wake and an index): see sw_wake_at() */
    uint32_t n_reply;
    sw_day today;
    sw_day rules_since; /* when these rules became active; SW_DAY_NEVER: with the first day */
    struct sw_before before;
    char program[SW_PROGRAM_MAX]; /* print and version of the one that decided last */
    sw_day program_since;         /* on which it judges everybody anew, PROGRAM_WAITS: as soon as it
                                     can; SW_DAY_NEVER: it has, or judges as the one before */
    sw_time now;  /* of what happens: in a tick the moment each thing was due, not when it came */
    sw_time came; /* of the input in hand: a tick may be late */
    int64_t seq;
    uint64_t last; /* print of the input */
    bool history, outage;
    struct sw_restored restored;
    uint32_t next_case; /* at least */
    sw_day spread; /* `happened` of the event over an area that ticks still judge; SW_DAY_NEVER */
    bool spread_is_statement;
    uint32_t level_count[LEVELS_MAX + 1];

    /* the input in hand */
    struct sw_effects *fx; /* its rows; NULL: there is none */
    enum sw_refusal why;   /* it is refused, and in words */
    struct sw_err *err;
    SW_ROWS(struct sw_change) changes;   /* the cases it changed */
    SW_ROWS(struct sw_telling) tellings; /* who is still to be told of them */

    /* working storage, not state */
    SW_ROWS(struct sw_unevaluated) deferred; /* empty at the end of every commit */
    uint32_t evaluated;                      /* sw_engine_evaluated() */
    struct sw_keeping keeping;
    struct sw_arena arena; /* one input */
    struct sw_reads *reads;
    struct sw_value facts[SW_FIELDS_MAX + 1]; /* and the members */
    sw_day facts_until[SW_FIELDS_MAX + 1];
    struct sw_reads *area_reads;
    struct sw_seen *seen; /* by stream that rules about areas read: which households have any */
    uint8_t *fired;
    struct sw_rule_set awake; /* rules to be asked about the household of that frame */
    bool is_sleepless;        /* in tests and explanations: every rule is asked; see awake.c */
    bool all_enabled;         /* in tests: also rules that are switched off */
    const struct sw_rule_set *only; /* in tests: judge no others; NULL outside tests */
    struct sw_param_cache base;
    SW_ROWS(struct sw_param_cache) area_params;
    const struct sw_value *fixed_params; /* in tests: values that hold whatever params.yaml says;
                                            unknown: not fixed. NULL outside tests */
    sw_day happened;                     /* the day of the event in hand, SW_DAY_NEVER: none */
    bool by_time;                        /* who is judged is so because a day passed, or rules */
    bool is_statement;                   /* … which is when the statement in hand was made */
    uint32_t messages;                   /* made by the input in hand */
    uint64_t judged, rule_errors;
    uint64_t unread; /* learnt inputs and rows that say nothing any more */
    bool learns;     /* facts alone: nobody is judged, told or asked */
    bool is_legacy;  /* the input was decided before 0.3.0: see sw_engine_set_legacy() */
    bool asks_more;  /* time has brought tasks that nobody has looked at together: tasks.c */
    bool is_unseen;  /* judges by the rules before: nobody is told or asked */
};

/* The input in hand is refused, and in which words. */
#define sw_refuse(e, refusal, ...)                                                                 \
    ((e)->why = (refusal), sw_fail((e)->err, SW_EINVALID, __VA_ARGS__), SW_VERDICT_REJECTED)

static inline const struct sw_role *sw_role_at(const struct sw_engine *e, uint8_t role)
{
    return &e->rules->routing.role[role];
}

static inline const struct sw_route *sw_route_of(const struct sw_engine *e, const struct sw_case *c)
{
    return &e->rules->routing.route[c->route];
}

static inline uint32_t sw_case_number(const struct sw_engine *e, uint32_t index)
{
    return e->cases.at[index].number;
}

/* SW_NONE: there is none. */
static inline uint32_t sw_open_case(const struct sw_engine *e, uint32_t subject)
{
    uint32_t newest = sw_is_area(subject) ? e->places.at[sw_area_of(subject)].newest_case
                                          : e->households.at[subject].newest_case;

    return newest != SW_NONE && e->cases.at[newest].closed == SW_DAY_NEVER ? newest : SW_NONE;
}

/* To change it: its row is written when the input ends. */
static inline struct sw_case *sw_touch_case(struct sw_engine *e, uint32_t index)
{
    sw_touch(e, KEPT_CASE, index);
    return &e->cases.at[index];
}

enum { PROGRAM_WAITS = 0 };

/* A rule by the text number of its name; SW_NONE: of none, or it is gone. */
static inline uint32_t sw_rule_called(const struct sw_engine *e, uint32_t text)
{
    return text == SW_NONE ? SW_NONE : sw_rule_find(e->rules, sw_registry_text(&e->registry, text));
}

/* The hit counts, and is more than a task. */
static inline bool sw_is_cause(const struct sw_engine *e, const struct sw_hit *h)
{
    return sw_hit_counts(h) && !e->rules->rule[h->rule].task;
}

/* Nobody has said yet whether it is true. */
static inline bool sw_case_waits(const struct sw_engine *e, const struct sw_case *c)
{
    return e->rules->workflow->state[c->state].waits;
}

/* Is the rule on the page's subject? */
static inline bool sw_on_page(const struct sw_page *p, uint32_t rule)
{
    return p->view->rules->rule[rule].subject == p->kind;
}

/* Of rules about such subjects. */
static inline struct sw_lang *sw_page_lang(const struct sw_page *p)
{
    return p->kind == OF_HOUSEHOLD ? p->view->rules->lang : p->view->rules->area_lang;
}

extern const struct sw_table sw_event_table, sw_subject_table, sw_hit_table,
    sw_subject_before_table, sw_hit_before_table, sw_case_table, sw_notice_table, sw_sent_table,
    sw_unsettled_table, sw_ref_table, sw_pause_table, sw_receiver_table, sw_alerts_table,
    sw_storm_table, sw_silence_table, sw_phone_table, sw_letter_table, sw_feed_table,
    sw_parked_table, sw_visit_count_table;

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
/* When the input ends: other systems are told where the cases stand. */
void sw_publish_cases(struct sw_engine *e);

/* ---- rows.c --------------------------------------------------------------------------------- */

void sw_keep_begin(struct sw_engine *e);
void sw_keep_end(struct sw_engine *e);
/* Rows of what was touched so far: before what tells them from others changes. */
void sw_keep_now(struct sw_engine *e);

/* ---- reload.c ------------------------------------------------------------------------------- */

void sw_use_ruleset(struct sw_engine *e, struct sw_ruleset *rules);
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

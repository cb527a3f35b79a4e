/* workflow.h - the case workflow from cases.yaml, as a transition table of {state, event, next
 * state, action}. Private to rules/, engine/ and explain/.
 *
 * States are numbered in file order. The engine decides how to treat a state from its fields, never
 * from its name. */
#ifndef RULES_WORKFLOW_H
#define RULES_WORKFLOW_H

#include "rules/rules.h"

enum {
    WORKFLOW_FILE_STATES = 32,                  /* maximum number of states in cases.yaml */
    WORKFLOW_STATES = WORKFLOW_FILE_STATES + 1, /* including the built-in state `confirming` */
    WORKFLOW_OUTCOMES = 16,
    WORKFLOW_REASONS = 10, /* reasons are indexed by their digit; 0 means no reason */
    WORKFLOW_RECHECKS = 8,
    WORKFLOW_MEASURES = 64,
    WORKFLOW_KINDS = 8,
    WORKFLOW_REFUSED = WORKFLOW_STATES,
    REASON_FREE_TEXT = WORKFLOW_REASONS, /* reason code for free text instead of a listed reason */
};

/* The events that cause workflow transitions. Those before ON_BY_ENGINE come from people, and have
 * the same names in SMS replies, in case.act events and on the command line. The case step that
 * records an event also has the event's name. */
enum sw_case_event {
    ON_ACKNOWLEDGED,
    ON_NEEDS_HELP,
    ON_HELPED,
    ON_NOT_TRUE,
    ON_UNREACHED,
    ON_PASSED_UP,
    ON_MEASURE, /* an assistance measure was carried out */
    ON_GREEN,   /* "green channel": help is given before the paperwork */
    ON_PAPERS,
    ON_APPLIED,   /* application for monitoring; reviewed by village, township, county */
    ON_AGREED,    /* the reviewer approves */
    ON_DISAGREED, /* the reviewer rejects */
    ON_PROPOSED,  /* a person proposes to clear the case */
    ON_BY_ENGINE,
    ON_CONTRADICTED = ON_BY_ENGINE, /* one person confirms the alert and another denies it */
    ON_RELAPSED,                    /* the risk returned after the case was cleared */
    ON_DUE,                         /* the state's deadline has passed */
    ON_MERGED,                      /* the household merged into another one that has a case */
    ON_DISCARDED, /* the alert was held in a storm and discarded without notification */
    ON_WITHDRAWN, /* all causes were retracted before anyone answered */
    ON_PAST,      /* the risk ended during a backfill, when no one could answer */
    ON_OVER,      /* a later event ended the risk before anyone visited */
    CASE_EVENTS
};

enum sw_workflow_action {
    DO_NOTHING,
    DO_HAND_UP,    /* pass the case to the team of the nearest higher area that has one */
    DO_MEASURE,    /* check that the measure matches the case's causes */
    DO_PROPOSE,    /* record the proposer, since a different person must approve */
    DO_NEXT_CHECK, /* schedule the next recheck; go to `last` if none is left */
    DO_RETURN,     /* restart the sequence of rechecks */
    DO_MONITOR,    /* register the household as monitored */
    DO_ASK_NEXT,   /* ask the next informant; go to `last` if none is left */
    WORKFLOW_ACTIONS
};

/* The role that must act next in a state. */
enum sw_workflow_role {
    ROLE_KEEP, /* the current owner stays responsible */
    ROLE_CADRE,
    ROLE_TEAM,
    ROLE_TOWNSHIP,
    ROLE_COUNTY,
    ROLE_ABOVE, /* the team of the next area above the owner's */
    ROLE_OTHER, /* the nearest person upwards, excluding the proposer */
    WORKFLOW_ROLES
};

/* Returns the bit for a role. A person's relation to a case is a set of these bits. */
#define SW_IS(role) (UINT8_C(1) << (role))
/* The bit of a role that only gives opinions on the case. No `by:` list can name it. */
#define SW_IS_INFORMANT SW_IS(ROLE_KEEP)

/* How the deadline is set when a case enters a state. */
enum sw_workflow_clock {
    CLOCK_KEEP,    /* keep the current deadline */
    CLOCK_ALERT,   /* use the level's alert deadline from messages.yaml */
    CLOCK_CHECKS,  /* use the date of the next entry in `rechecks` */
    CLOCK_COUNTED, /* use the state's own number of days or hours */
};

struct sw_workflow_state {
    struct sw_str name, label;
    /* SMS text that explains the reply digits; if empty, `reply` from messages.yaml is used */
    struct sw_str reply;
    uint8_t clock; /* enum sw_workflow_clock */
    uint8_t role;  /* enum sw_workflow_role */
    bool waits;    /* the alert has been neither confirmed nor denied yet */
    bool votes;    /* informants are asked in turn, and their votes decide (key `voices`) */
    bool asks;     /* on entry, the owner is notified and asked to answer */
    bool cleared;  /* the risk is cleared, so a new alert is a relapse (key `settled`) */
    bool end;
    /* time allowed by level, if `clock` is CLOCK_COUNTED */
    struct sw_term time[LEVELS_MAX + 1];
};

struct sw_workflow_move {
    struct sw_place at;
    uint8_t next;    /* the next state; WORKFLOW_REFUSED if the event is not allowed */
    uint8_t last;    /* replaces `next` when no recheck or informant is left */
    uint8_t action;  /* enum sw_workflow_action */
    uint8_t outcome; /* the new outcome; WORKFLOW_OUTCOMES leaves it unchanged */
    uint8_t by;      /* SW_IS() bits of the permitted roles; 0 for everyone notified */
    bool reason;     /* a reason is required */
    bool other;      /* the proposer may not make this transition */
    bool calm;       /* allowed only if the subject no longer has a level */
};

struct sw_workflow_measure {
    struct sw_str name, label;
    struct sw_str how;   /* eligibility, where to apply and the documents needed */
    uint64_t categories; /* bits of the cause categories addressed; UINT64_MAX for all */
};

/* Meanings of reply keywords other than workflow events. The numbers continue enum
 * sw_case_event. */
enum sw_workflow_meaning {
    WORDS_WHO = CASE_EVENTS, /* asks which family the case is about */
    WORDS_YES,               /* confirms a suggested answer; otherwise treated as "received" */
    WORDS_ALL,               /* applies the answer to all cases that were sent together */
    WORDS_DOUBT,             /* marks the reply as uncertain or as not being an answer */
    WORDS_POLITE,            /* a courtesy or filler word, which is ignored */
    WORKFLOW_MEANINGS
};

struct sw_workflow_keyword {
    struct sw_str text;
    uint8_t means;  /* an enum sw_case_event or enum sw_workflow_meaning */
    uint8_t reason; /* digit of the reason that has this keyword as its label, or 0 */
    bool hint;      /* too vague to count as an answer; the sender is asked to confirm */
};

/* The change of a household's `kind` when it becomes monitored. Both are values of that enum in
 * schema.yaml. */
struct sw_workflow_kind {
    struct sw_str before, then;
};

struct sw_workflow {
    struct sw_workflow_state state[WORKFLOW_STATES];
    struct sw_workflow_move move[WORKFLOW_STATES][CASE_EVENTS];
    struct {
        struct sw_str name, label;
    } outcome[WORKFLOW_OUTCOMES]; /* the outcomes; [0] means no outcome yet */
    struct sw_str reason[WORKFLOW_REASONS];
    struct sw_workflow_measure measure[WORKFLOW_MEASURES];
    struct sw_workflow_kind kind[WORKFLOW_KINDS];
    int32_t check[WORKFLOW_RECHECKS]; /* recheck dates in days after clearance, ascending */
    uint8_t answer[10]; /* enum sw_case_event for each reply digit; CASE_EVENTS if unused */
    int32_t keep;       /* days to retain the free text of a closed case; 0 for no limit */
    /* the keywords recognised in replies, including the labels of reasons */
    struct sw_workflow_keyword *word;
    size_t n_states, n_outcomes, n_measures, n_checks, n_words, n_kinds;
    uint8_t start;
    uint8_t asking; /* the voting state; WORKFLOW_REFUSED if informants are never asked */
    /* The built-in state in which a "not true" waits for a second person; WORKFLOW_REFUSED if no
     * "not true" ends a case in this table. */
    uint8_t confirming;
};

/* Key tables of the maps inside cases.yaml, and the names used in that file (workflow_keys.c). */
extern const struct sw_keys sw_workflow_time_keys, sw_workflow_deadline_keys,
    sw_workflow_state_keys, sw_workflow_measure_keys, sw_workflow_move_keys;
extern const char *const sw_workflow_events[CASE_EVENTS + 1]; /* terminated by NULL */
extern const char *const sw_workflow_meanings[WORKFLOW_MEANINGS - CASE_EVENTS];
extern const char *const sw_workflow_roles[WORKFLOW_ROLES + 1];
extern const char *const sw_workflow_role_labels[WORKFLOW_ROLES];

/* Reports an error for each state in which a case could get stuck or that lacks a required
 * transition. `states` is the `states:` map, used for error positions. */
void sw_workflow_check(const struct sw_workflow *l, const struct sw_yaml *states,
                       struct sw_diag *diag);
/* Loads and checks cases.yaml into rs->workflow. If `root` is NULL, the copy of the shipped file
 * that is compiled into the program is used. Errors go to `diag`. */
void sw_load_workflow(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
/* Returns the index of the named state, or WORKFLOW_REFUSED if it does not exist. */
uint8_t sw_workflow_state(const struct sw_workflow *l, struct sw_str name);
/* Returns the index of the named outcome, or WORKFLOW_OUTCOMES if it does not exist. */
uint8_t sw_workflow_outcome(const struct sw_workflow *l, struct sw_str name);
/* Returns the enum sw_case_event with this name, or CASE_EVENTS if there is none. */
uint8_t sw_workflow_event(struct sw_str name);
/* Returns the index of the measure with this name or label, or SW_NONE. */
uint32_t sw_workflow_measure(const struct sw_workflow *l, struct sw_str name_or_label);
/* Returns the reply digit that stands for `event`, or 10 if there is none. */
uint8_t sw_workflow_digit(const struct sw_workflow *l, uint8_t event);
/* Appends the menu of reasons, each prefixed with the answer `digit`, such as "31信息有误
 * 32已有保障". It is sent when a reply lacks the required reason. */
void sw_workflow_reasons_put(const struct sw_workflow *l, uint8_t digit, struct sw_buf *out);
/* Returns the event's name as written in cases.yaml. */
const char *sw_case_event_name(enum sw_case_event event);
/* Returns the event's Chinese label. */
const char *sw_case_event_label(enum sw_case_event event);
/* Returns the role's Chinese label. */
const char *sw_workflow_role_label(enum sw_workflow_role role);
/* Returns the deadline for a case of this level that enters `state` at time `from`. The result's
 * `at` is 0 if the state sets no deadline of its own, for example because it keeps the current one
 * or follows the rechecks. */
struct sw_until sw_workflow_deadline(const struct sw_ruleset *rs, uint8_t state, uint8_t level,
                                     sw_time from);
/* Returns the time of the next recheck of a case that was cleared on day `cleared` and has passed
 * `passed` rechecks: 09:00 local time on the due day. Returns 0 if no recheck is left or `cleared`
 * is SW_DAY_NEVER. */
sw_time sw_workflow_recheck(const struct sw_ruleset *rs, sw_day cleared, uint8_t passed);

#endif

/* workflow.h - the life of a case as one table {state, event, next, action}, read from cases.yaml.
 * Private to rules and whoever judges by them. A state is its number in the file's order; what a
 * state means to the engine is said by its fields alone, never by its name. */
#ifndef RULES_WORKFLOW_H
#define RULES_WORKFLOW_H

#include "rules/rules.h"

enum {
    LIFE_FILED_STATES = 32,              /* in cases.yaml */
    LIFE_STATES = LIFE_FILED_STATES + 1, /* with the built-in state `confirming` */
    LIFE_OUTCOMES = 16,
    LIFE_REASONS = 10, /* by digit; [0]: none */
    LIFE_CHECKS = 8,
    LIFE_MEASURES = 64,
    LIFE_KINDS = 8,
    LIFE_REFUSED = LIFE_STATES,
    OWN_WORDS = LIFE_REASONS, /* a reason that is none of the list, but a text */
};

/* What moves a case. Up to ON_BY_ENGINE people do it, with the same names from a phone, in a
 * case.act and on the command line; a step of the case is called the same. */
enum sw_case_event {
    ON_ACKNOWLEDGED,
    ON_NEEDS_HELP,
    ON_HELPED,
    ON_NOT_TRUE,
    ON_UNREACHED,
    ON_PASSED_UP,
    ON_MEASURE, /* something was done for the household */
    ON_GREEN,   /* help first, papers later */
    ON_PAPERS,
    ON_APPLIED,   /* to be registered: village, township, county */
    ON_AGREED,    /* whoever is asked says yes */
    ON_DISAGREED, /* or no */
    ON_PROPOSED,  /* that the case be cleared */
    ON_BY_ENGINE,
    ON_CONTRADICTED = ON_BY_ENGINE, /* one says true, another not true */
    ON_RELAPSED,                    /* the risk came back after clearance */
    ON_DUE,                         /* the state's time is over */
    ON_MERGED,                      /* its household became part of one that has a case */
    ON_DISCARDED,                   /* its alert was held as one of too many, and dropped untold */
    ON_WITHDRAWN, /* all that ever made it true was taken back, and nobody had answered */
    ON_PAST,      /* in a told history its risk ended: nobody could answer */
    ON_OVER,      /* something came that ended its risk before anybody had looked */
    CASE_EVENTS
};

enum sw_life_action {
    DO_NOTHING,
    DO_HAND_UP,    /* to the team of the next area upwards that has one */
    DO_MEASURE,    /* compare what was done with the causes */
    DO_PROPOSE,    /* remember who proposed: another has to agree */
    DO_NEXT_CHECK, /* one re-check less; without one left the case goes to `last` */
    DO_RETURN,     /* begin anew: re-checks count from the start */
    DO_MONITOR,    /* the household is on the roll of monitored ones from now on */
    DO_ASK_NEXT,   /* the next who knows the household; without one left the case goes to `last` */
    LIFE_ACTIONS
};

/* Whose the next action is. */
enum sw_life_role {
    ROLE_KEEP, /* whose it was */
    ROLE_CADRE,
    ROLE_TEAM,
    ROLE_TOWNSHIP,
    ROLE_COUNTY,
    ROLE_ABOVE, /* the next area upwards from the owner's */
    ROLE_OTHER, /* the nearest upwards who did not propose */
    LIFE_ROLES
};

/* What a person is to a case: a set of these. */
#define SW_IS(role) (UINT8_C(1) << (role))
/* The bit of a role that only gives opinions on the case. No `by:` list can name it. */
#define SW_IS_INFORMANT SW_IS(ROLE_KEEP)

/* The clock on entering a state. */
enum sw_life_clock {
    CLOCK_KEEP,    /* goes on as it was */
    CLOCK_ALERT,   /* as the alert said: messages.yaml */
    CLOCK_CHECKS,  /* the next of `rechecks` after the clearance */
    CLOCK_COUNTED, /* days or hours of the state's own */
};

struct sw_life_state {
    struct sw_str name, label;
    struct sw_str reply; /* what the digits mean to who is asked; empty: as messages.yaml says */
    uint8_t clock;       /* enum sw_life_clock */
    uint8_t role;        /* enum sw_life_role */
    bool waits;          /* nobody has said yet whether it is true: an answer is expected */
    bool votes;          /* several are asked one after the other, and enough of them decide */
    bool asks;           /* the owner is told on entering, and an answer is expected */
    bool cleared;        /* the matter is cleared; what comes now is a relapse */
    bool end;
    struct sw_term time[LEVELS_MAX + 1]; /* CLOCK_COUNTED, by level */
};

struct sw_life_move {
    struct sw_place at;
    uint8_t next;    /* state; LIFE_REFUSED: the state does not allow it */
    uint8_t last;    /* instead of it when no re-check, or nobody to ask, is left */
    uint8_t action;  /* enum sw_life_action */
    uint8_t outcome; /* LIFE_OUTCOMES: stays as it is */
    uint8_t by;      /* set of roles who may; 0: everybody told */
    bool reason;     /* only with one */
    bool other;      /* not by who proposed */
    bool calm;       /* only without a level */
};

struct sw_life_measure {
    struct sw_str name, label;
    struct sw_str how;   /* who may have it, where to ask, which papers */
    uint64_t categories; /* of causes it is meant for; all: UINT64_MAX */
};

/* What words of a reply mean beside the events that people bring about. */
enum sw_life_meaning {
    WORDS_WHO = CASE_EVENTS, /* asks which family it is */
    WORDS_YES,               /* agrees to what was offered; else it is read like "received" */
    WORDS_ALL,               /* speaks of everything it was told of at once */
    WORDS_DOUBT,             /* is not certain, or no answer */
    WORDS_POLITE,            /* says nothing */
    LIFE_MEANINGS
};

struct sw_life_word {
    struct sw_str text;
    uint8_t means;  /* enum sw_case_event, enum sw_life_meaning */
    uint8_t reason; /* it is the label of that reason; 0: of none */
    bool hint;      /* too little for an answer, enough for a question */
};

/* Which kind a household of another becomes that is monitored; names of the schema's enum. */
struct sw_life_kind {
    struct sw_str before, then;
};

struct sw_life {
    struct sw_life_state state[LIFE_STATES];
    struct sw_life_move move[LIFE_STATES][CASE_EVENTS];
    struct {
        struct sw_str name, label;
    } outcome[LIFE_OUTCOMES]; /* [0]: none yet */
    struct sw_str reason[LIFE_REASONS];
    struct sw_life_measure measure[LIFE_MEASURES];
    struct sw_life_kind kind[LIFE_KINDS];
    int32_t check[LIFE_CHECKS]; /* days after clearance, ascending */
    uint8_t answer[10];         /* of a digit: enum sw_case_event, CASE_EVENTS: none */
    int32_t keep;               /* days after its end that a case has its words, 0: for good */
    struct sw_life_word *word;  /* that people answer with, and the labels of reasons */
    size_t n_states, n_outcomes, n_measures, n_checks, n_words, n_kinds;
    uint8_t start;
    uint8_t asking; /* the state with voices; LIFE_REFUSED: nobody is asked before a visit */
    /* The built-in state in which a "not true" waits for a second person; LIFE_REFUSED if no
     * "not true" ends a case in this table. */
    uint8_t confirming;
};

/* workflow_keys.c: what is inside cases.yaml, and its words. */
extern const struct sw_keys sw_life_time_keys, sw_life_deadline_keys, sw_life_state_keys,
    sw_life_measure_keys, sw_life_move_keys;
extern const char *const sw_life_events[CASE_EVENTS + 1]; /* ends with NULL */
extern const char *const sw_life_meanings[LIFE_MEANINGS - CASE_EVENTS];
extern const char *const sw_life_roles[LIFE_ROLES + 1];
extern const char *const sw_life_role_labels[LIFE_ROLES];

/* workflow_check.c; `states`: as they stand in the file. */
void sw_life_check(const struct sw_life *l, const struct sw_yaml *states, struct sw_diag *diag);
/* workflow.c; root: NULL when the folder has no cases.yaml, then the one shipped holds. */
void sw_load_life(struct sw_ruleset *rs, const struct sw_yaml *root, struct sw_diag *diag);
uint8_t sw_life_state(const struct sw_life *l, struct sw_str name);   /* or LIFE_REFUSED */
uint8_t sw_life_outcome(const struct sw_life *l, struct sw_str name); /* or LIFE_OUTCOMES */
uint8_t sw_life_event(struct sw_str name);                            /* or CASE_EVENTS */
uint32_t sw_life_measure(const struct sw_life *l, struct sw_str name_or_label); /* or SW_NONE */
uint8_t sw_life_digit(const struct sw_life *l, uint8_t event); /* that means it, or 10 */
/* "31信息有误 32已有保障", for who answered with the digit alone. */
void sw_life_reasons_put(const struct sw_life *l, uint8_t digit, struct sw_buf *out);
const char *sw_case_event_name(enum sw_case_event event);
const char *sw_case_event_label(enum sw_case_event event); /* of what people do, in their words */
const char *sw_life_role_label(enum sw_life_role role);
/* Until when the owner has to act who takes over a case on this level in this state; 0: the state
 * has no time of its own, but keeps what there is or goes by the re-checks. */
struct sw_until sw_life_deadline(const struct sw_ruleset *rs, uint8_t state, uint8_t level,
                                 sw_time from);
/* When the next re-check after a clearance is due, so many being passed; 0: none is left. */
sw_time sw_life_recheck(const struct sw_ruleset *rs, sw_day cleared, uint8_t passed);

#endif

/* simulation.h - a county driven by one seed, checked after every step. See README.md. */
#ifndef TESTS_SIMULATION_H
#define TESTS_SIMULATION_H

#include "../scenario/play.h"
#include "../tap.h"
#include "engine/feeds/feeds.h"
#include "engine/replies/replies.h"
#include "engine/state/held_events.h"
#include <shouwang/engine/staff.h>

/* Ends a reply line whose text is about a family that has no open case with the sender. */
#define OTHER_FAMILY "# another family"

/* ---- actions.c ---------------------------------------------------------------------------- */

/* Chooses the lines of one run. It looks at the service's state, so that most lines make sense. */
struct generator {
    struct play *play;
    struct tap_random random;
    struct sw_buf lines; /* the lines of the current step, each with a newline */
    uint64_t disabled;   /* one bit for each action that this seed leaves out */
    unsigned events, tables, additions, lists; /* counters for ids */
    struct {
        const char *type;
        unsigned household;
    } event[256];          /* by number, for retractions */
    unsigned refused_line; /* a line of the newest table that cannot be read; 0: none */
    uint32_t last_case;    /* number of the case that was acted on last */
    bool has_backup, opens_with_procedure;
};

/* Sets `g->lines` to the clock and the register with which every run begins. */
void generate_county(struct generator *g, uint64_t seed);
/* Sets `g->lines` to the next step. `steps_left` includes this one. */
void generate_step(struct generator *g, unsigned steps_left);

/* ---- invariants.c ------------------------------------------------------------------------- */

enum invariant {
    INV_CASE_OR_FINDING,
    INV_HEAVY_EVENT,
    INV_POINTS,
    INV_OWNER,
    INV_DATE,
    INV_QUESTION_BOUND,
    INV_END_NOTICE,
    INV_OTHER_FAMILY,
    INV_REPLY_REFERS,
    INV_ROWS_COUNTED,
    INV_ROW_LISTED,
    INV_BUDGET,
    INV_EMERGENCY,
    INV_WAITING_VISIT,
    INV_SAME_TABLE,
    INV_RETRACTION,
    INV_RESTART,
    INV_SAME_STATE,
    INV_POWER_CUT,
    INV_PSEUDONYMS,
    INV_GATEWAY,
    INV_DISCRETION,
    INV_SEARCH,
    INV_INCOMES,
    INV_TWO_PEOPLE,
    INV_PREVIEW,
    INV_ERASURE,
    INV_GO_LIVE,
    INV_RECORD,
    INV_EXIT_ALERT,
    INV_ALERT_DEADLINE,
    INV_NOTICE_END,
    INV_ENTRY_MERGE,
    INV_STEP_ORDER,
    INV_APPROVERS,
    INV_NOTICE_DAYS,
    INV_APPLICATION_FOLLOWED,
    INV_APPLICANT_HEARS,
    INV_CONFIRMED_PHONE,
    INV_APPLICATION_ALONE,
    INV_RISES,
    INV_CURVE,
    INVARIANTS
};

extern const char *const invariant_names[INVARIANTS];

/* The state of a case that the checks remember between steps. */
struct case_memory {
    uint32_t number;
    uint8_t state, outcome, verdict;
    struct sw_asked vote[ASKED_MAX];
    bool is_open;
    /* its first order to visit has been counted, or is not subject to the visit budget */
    bool is_ordered;
    bool was_emergency, was_in_backlog; /* before the current step */
    uint32_t question;   /* id of the notice of an urgent question that waits; 0: none */
    sw_day question_day; /* when it was first seen waiting */
    size_t closed_at;    /* how many messages had been sent before the step that closed it */
    char closed_by[16];  /* phone of the person who closed it, or empty */
};

/* An order to visit a household, as read from a message. */
struct order {
    uint32_t township;
    sw_day period; /* the day, or the Monday of the week */
};

/* A rise of a household's level between two checks. */
struct seen_rise {
    char household[24];
    sw_day from, until;
    uint8_t level;
};

/* The first part of a run, which was lived under one ruleset. */
struct lived {
    struct sw_ruleset *rules;
    sw_day first, last;
    bool is_over;
    uint8_t level[64]; /* of each household, at the last check */
    SW_ROWS(struct seen_rise) rises;
};

/* Where a case stood at the last check. */
struct progress {
    uint32_t reviewer, auditor; /* 1 plus the index of the cadre, or 0 if not seen */
    char state[24];
    bool has_new_alert, is_entering;
    sw_day posted; /* the first day of its newest public notice; 0 if that is not known */
};

struct checker {
    /* How often each invariant applied: the county was in a situation that could have broken it. */
    uint64_t applied[INVARIANTS];
    SW_ROWS(struct progress) progress; /* by the index of the case */
    struct lived lived;
    SW_ROWS(struct order) orders; /* since the visit budget last changed */
    struct sw_sending sending;    /* the settings under which `orders` were counted */
    SW_ROWS(struct case_memory) cases;
    size_t n_sent;         /* messages sent before the current step */
    uint32_t n_cases;      /* cases before the current step */
    const char *invariant; /* name of the first that failed; NULL: all hold */
    char detail[400];
    int64_t restarted_at; /* the last input before the newest restart check */
    /* hashes of the last line, and of the roll after it and before it */
    uint64_t line, roll, roll_before;
    uint64_t staff;      /* a hash of all cadres, teams, assignments and absences */
    char imported[32];   /* the file of the last line if that was a `register` line, or empty */
    bool skips_restarts; /* leave out the slowest check */
};

/* Checks every invariant after `line` was played. Returns false and fills in `c->invariant` and
 * `c->detail` if one fails. */
bool check_step(struct checker *c, struct play *p, const char *line);
/* Checks the stored record at the end of a run. Returns false as check_step() does. */
bool check_end(struct checker *c, struct play *p);
/* Records that an invariant has failed, unless another has before. */
void violated(struct checker *c, enum invariant invariant, const char *format, ...) SW_PRINTF(3, 4);

/* ---- procedure.c -------------------------------------------------------------------------- */

/* Checks that `line` has made no case skip a step of entry or exit, or cut a public notice short.
 */
void check_procedure(struct checker *c, const struct sw_engine *e, const char *line);

/* ---- applications.c ----------------------------------------------------------------------- */

/* Checks the invariants of families' applications after `line` was played. */
void check_applications(struct checker *c, const struct play *p, const char *line);

/* ---- backtest.c --------------------------------------------------------------------------- */

/* Notes the levels that have risen since the last call. */
void note_rises(struct checker *c, const struct play *p);
/* Backtests the database and compares it with the rises so far. Returns false as check_step() does.
 */
bool check_backtest(struct checker *c, struct play *p);

#endif

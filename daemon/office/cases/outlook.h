/* outlook.h - what will happen in the county if nothing comes in. Private to office/cases/. */
#ifndef OFFICE_OUTLOOK_H
#define OFFICE_OUTLOOK_H

#include "api/call.h"

enum sw_upcoming_kind {
    SW_UPCOMING_TEXT,
    SW_UPCOMING_CALL,
    SW_UPCOMING_GROUP,
    SW_UPCOMING_DEADLINE,
    SW_UPCOMING_ESCALATION,
    SW_UPCOMING_LEVEL,
    SW_UPCOMING_STEP,
    SW_UPCOMING_KINDS
};

/* One message, step of a case, or change of a level. */
struct sw_upcoming {
    sw_time at;
    uint32_t ordinal; /* its place among those of the same instant */
    uint32_t count;   /* how often it happens that day, if repeats are folded; else 1 */
    enum sw_upcoming_kind kind;
    const uint32_t *cases; /* the indexes of its cases, which may not exist yet */
    uint32_t n_cases;
    uint32_t subject; /* SW_NONE for a message that is not about exactly one case */
    uint32_t area;    /* SW_NONE for the whole county */
    uint32_t cadre;   /* who gets the message, or else handles the case; may be SW_NONE */
    uint8_t level, old_level;
    struct sw_str message_kind, gateway; /* empty unless it is a message */
    struct sw_str text;
};

struct sw_outlook {
    SW_ROWS(struct sw_upcoming) rows; /* in order of time */
    uint32_t n_cases;                 /* the cases with a lower index exist today */
};

/* Runs the daemon's engine forward until `end`, so only a child process may call it, and before it
 * opens its result. The caller frees rows.at; everything else is in the call's arena. `area` is as
 * for sw_service_forecast(). */
struct sw_outlook sw_outlook_until(struct sw_call *call, sw_time end, uint32_t area);
/* Lets the first of the equal rows of a day stand for them all. An unanswered red alert would
 * otherwise fill the list with the same texts every half hour. */
void sw_outlook_fold(struct sw_outlook *o, const struct sw_engine *e);

/* A row of `upcoming`, and the totals that follow the rows. */
extern const struct sw_result_type sw_upcoming_type, sw_upcoming_totals_type;
/* Prints the result of `upcoming` as text. */
void sw_upcoming_print(const struct sw_json *result, FILE *out);

#endif

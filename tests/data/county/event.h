/* event.h - compact records for a year of events, and their JSON lines. Private to
 * tests/data/county. */
#ifndef COUNTY_EVENT_H
#define COUNTY_EVENT_H

#include "county.h"
#include <shouwang/base/buf.h>

/* The event types of rules/system/schema.yaml, followed by changes to the register. */
enum type {
    BILL,
    REFUND,
    LOST,
    HIRED,
    INCOME,
    SPEND,
    ABSENCE,
    DROPOUT,
    BACK,
    FEE,
    INSPECT,
    REPAIRED,
    OUTAGE,
    RESTORED,
    HAIL,
    LOSS,
    ACCIDENT,
    FARM,
    OVERDUE,
    REPAID,
    AID,
    REPORT,
    VISIT,
    RUIN,
    WARNING,
    SURVEYED,   /* registry.household: a new income */
    LISTED,     /* registry.household: monitored from now on */
    UNLISTED,   /* registry.household: not monitored any more */
    EXPOSED,    /* registry.household: on the list of hazard sites from now on */
    NEW_PHONE,  /* registry.cadre */
    NEW_LEADER, /* registry.team */
    TYPES
};

/* Values of the enums, in the schema's order. */
enum { INPATIENT, OUTPATIENT, CHRONIC };
enum { SERIOUS, RELIEF, COMMERCIAL, MANUAL };
enum { LOST_CUT, LOST_CLOSED, LOST_BACK, LOST_ILL, LOST_OTHER };
enum { WAGE, BUSINESS, PROPERTY, TRANSFER, NO_WORD = 255 };
enum { FOOD, RENT, RIGID, OTHER_SPEND };
enum { GRADE_A, GRADE_B, GRADE_C, GRADE_D };
enum { BY_HAIL, BY_FLOOD, BY_DROUGHT, BY_WIND, BY_FROST, BY_QUAKE, BY_FIRE };
enum { COLLAPSED, SEVERE, SLIGHT };
enum { WARNING_YELLOW, WARNING_ORANGE, WARNING_RED };
enum { INJURY, DISABLED, DEATH };
enum { FOR_ILL, FOR_SCHOOL, FOR_DISABLED, FOR_DISASTER, FOR_JOBLESS, FOR_OTHER };

/* Every line has exactly one role. */
enum role {
    GOOD,       /* sent once; must be accepted */
    TAKE_BACK,  /* `reverses` without data */
    CORRECTION, /* `reverses` with data */
    REPEAT,     /* repeats an earlier source and id */
    FAULTY      /* must be refused */
};

struct event {
    int64_t at;        /* when it happened, in local seconds since 1970-01-01 */
    int64_t recorded;  /* when the source recorded it; on the live day, its position */
    int64_t money;     /* fen */
    int64_t total;     /* fen, 0: none */
    uint32_t subject;  /* household, village or cadre */
    uint32_t person;   /* NOBODY: none */
    uint32_t serial;   /* serial number in the id */
    uint32_t reverses; /* index of the retracted event, or NOBODY */
    uint16_t count;
    uint8_t type, role, word, fault;
};

struct event_list {
    struct event *at;
    size_t n, cap;
    uint32_t serials;
    bool live; /* lines carry no recordedtime */
};

/* Appends a copy of `e` and returns it. The pointer is valid until the next event is added. */
struct event *event_add(struct event_list *l, struct event e);
/* Frees the list's events. */
void event_free(struct event_list *l);
/* Returns the events' indices, stably sorted by `recorded`. The caller frees the array. */
uint32_t *event_order(const struct event_list *l);

/* ---- lines -------------------------------------------------------------------------------- */

enum {
    NEEDS_MONEY = 1,
    NEEDS_WORD = 2,
    NEEDS_COUNT = 4,
    NEEDS_PERSON = 8,
    NEEDS_AREA = 16,
    NEEDS_HOUSEHOLD = 32
};

/* One kind of fault in a line. Only the members that are set differ from the correct line. */
struct fault {
    const char *name;
    const char *reason;                          /* the expected sw_refusal_name() */
    uint8_t needs;                               /* NEEDS_… flags that the event type must have */
    uint8_t field;                               /* the affected field: one of NEEDS_…, or 0 */
    const char *rename;                          /* replacement name for the field */
    const char *raw;                             /* replacement value for the field, as JSON */
    const char *version, *type, *time, *subject; /* replacement attributes */
    bool cut, array, twice, no_id, no_subject, no_data, no_field, stranger, bulk;
};

extern const struct fault faults[];
extern const size_t n_faults;

/* Returns a type's name, such as "registry.team". */
const char *event_type_name(enum type t);
/* Returns the NEEDS_… flags that a type satisfies. */
uint8_t event_has(enum type t);
/* Appends the JSON line of `e` to `out`, without a newline. */
void event_write(const struct county *c, const struct event_list *l, const struct event *e,
                 struct sw_buf *out);

#endif

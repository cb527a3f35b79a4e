/* live.h - runs a simulated county through a year under given rules. Departments report events, and
 * simulated people receive texts, answer and visit. Private to tests/measure/worth.
 *
 *     main.c ──► live.c: time and departments' events ──► service.c: the daemon
 *                  │ a text to a phone             ▲ answers, up to days later
 *                  └────────► people.c: reading, voting, visiting
 *                                │ visits, questions, texts
 *                                └────────► check.c: households reached in time, and the cost */
#ifndef WORTH_LIVE_H
#define WORTH_LIVE_H

#include "base/heap.h"
#include "county.h"
#include "service.h"

enum { MONTHS = 24 };

#define HOUR (3600 * SW_SECOND)
#define DAY  (24 * HOUR)
#define EAST (8 * HOUR) /* the county's offset from UTC */

/* The behaviour of the simulated people. Each value can be set by an environment variable of the
 * same name. */
struct manners {
    double sees;         /* share of needy households that an informant recognises */
    double calm;         /* share of coping households that an informant says cope */
    double shared;       /* share of an informant's judgements that are the village's opinion */
    double hides;        /* share of informants who say of every family that it copes */
    double calls;        /* share of needy families that admit it on the phone; 0: nobody calls */
    double silent;       /* share of answers that come days late */
    double edge;         /* error multiplier for families close to the edge */
    double unsure;       /* share of "cannot say" answers */
    double early;        /* multiplier on `sees` before the family has to go without */
    uint32_t informants; /* informants per village */
};

/* The roles that have a phone. A phone number is 130, one digit for the post and seven for the
 * person. */
enum post { INFORMANT, TEAM, CADRE, TOWNSHIP, COUNTY_OFFICE, POSTS };

struct reader {
    uint16_t texts[MONTHS]; /* texts other than confirmations, by month */
    uint32_t village;
    const char *cause; /* the cause that the village was last asked about; NULL for any */
};

/* What sent the visitor. A find of the income list opens a case, whose visit is the list's too. */
enum route { ROUTE_ALERT, ROUTE_LIST };

/* A visit that was ordered. */
struct visit {
    const struct home *home;
    enum route route;
    int64_t number; /* case number, or 0 for a visit that the list suggested */
    sw_day ordered, made;
    bool planned, called_off;
    bool found; /* the household was found in need */
};

struct question {
    const struct home *home;
    sw_day day;
    bool answered, needy, right; /* needy: the vote was "cannot cope" */
};

enum action { SAY, VISIT, LIST_VISIT, FOLLOW_UP, RELEASE };

struct plan {
    uint64_t phone;
    int64_t number; /* of a case or a storm; for LIST_VISIT, the household's index */
    enum action action;
    char *text;
};

struct simulation {
    const struct county *county;
    const char *build, *rules; /* folders */
    sw_day live, end;          /* first day after the backfill; the day after the last */
    bool works_list;           /* the teams visit the households that the income list suggests */
    uint64_t seed;
    struct manners manners;
    sw_time now;
    struct sw_heap due; /* plans by due time */
    SW_ROWS(struct plan) plans;
    SW_ROWS(struct reader) readers[POSTS];
    SW_ROWS(struct visit) visits;
    SW_ROWS(struct question) questions;
    uint64_t events, confirmations, asked_back;
    struct traffic before_year; /* what was sent before the scored year began */
    /* Families whose registered income showed that they had sunk, and how many of them were in the
     * top tenth and the top fifth of their village's income list a month later. */
    uint32_t sunk, in_tenth, in_fifth;
};

/* ---- live.c */
/* Runs the whole simulated year. */
void simulation_run(struct simulation *l);
/* Publishes an event. `data` is a printf format for the members of its data. */
void simulation_event(struct simulation *l, const char *type, const char *subject, const char *data,
                      ...) SW_PRINTF(4, 5);

/* ---- people.c */
/* Registers the simulated staff and their assignments. */
void people_register(struct simulation *l);
/* Lets the recipient read a text and plan a reaction. `simulation` is the struct simulation. */
void people_read(void *simulation, const struct sw_message_row *m);
/* Plans a visit to a household of the income list for a working day of the week that begins today.
 * `simulation` is the struct simulation. */
void people_plan_list_visit(void *simulation, struct sw_str household);
/* Carries out a plan that is due now. */
void people_act(struct simulation *l, uint32_t plan);

/* ---- check.c */
/* Prints the year's results, and then every visit for compare.c. */
void check_print(const struct simulation *l);

#endif

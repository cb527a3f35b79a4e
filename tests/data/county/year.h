/* year.h - generates the history. Private to tests/data/county.
 *
 * Events are drawn from five months before the history starts, so that its first weeks receive late
 * lines like any other. A line is kept if its `recorded` time falls within the history. */
#ifndef COUNTY_YEAR_H
#define COUNTY_YEAR_H

#include "source.h"

struct year {
    struct county *c;
    struct dice dice; /* the current module's random stream */
    struct event_list list;
    sw_day early, first, end; /* start of drawing; start and end of recording */
    struct event dropped;     /* scratch slot for events outside the history */
    uint32_t before;          /* retractions recorded before their target */
    uint32_t resettled;       /* events that were resent after a retraction */
    uint32_t listed;          /* lines of a whole list that was sent twice */
};

/* Generates the county's whole history. */
void year_generate(struct year *y, struct county *c);
/* Frees the history's events. */
void year_free(struct year *y);

/* These functions each generate one topic. Call them in this order, so that the dead get no later
 * bills. */
void harm_generate(struct year *y);
void health_generate(struct year *y);
void work_generate(struct year *y);
void school_generate(struct year *y);
void care_generate(struct year *y);
/* Adds retractions, repeats and faulty lines to the generated events. */
void noise_generate(struct year *y);

/* ---- shared helpers ----------------------------------------------------------------------- */

/* Adds an event for a household (`person` is a member or NOBODY), a village or a cadre on `day`, at
 * a time that suits its type. The caller fills in the rest. The pointer is valid until the next
 * event is added. */
struct event *year_add(struct year *y, enum type t, uint32_t subject, uint32_t person, sw_day day);
/* Like year_add(), at a given time in local seconds. */
struct event *year_add_at(struct year *y, enum type t, uint32_t subject, uint32_t person,
                          int64_t at);
/* Like year_add(), with an amount in fen. */
struct event *year_money(struct year *y, enum type t, uint32_t subject, uint32_t person, sw_day day,
                         int64_t fen);
/* Like year_add(), with an enum value. */
struct event *year_word(struct year *y, enum type t, uint32_t subject, uint32_t person, sw_day day,
                        uint8_t word);

/* Returns the number of occurrences in the simulated period, for a yearly rate per 100 000 of
 * `base`. */
uint32_t year_count(const struct year *y, uint32_t base, uint32_t per_100k);
/* Draws a day of the period, weighted by month (0 … 100). */
sw_day year_day(struct year *y, const uint8_t month[12]);
/* Draws any day of the period. */
sw_day year_any_day(struct year *y);
/* Draws a household, favouring the unlucky ones. */
uint32_t year_household(struct year *y);
/* Draws a member of the household. */
uint32_t year_person_of(struct year *y, uint32_t household);
/* Returns the first day of Spring Festival in that year. */
sw_day spring_festival(int32_t year);
/* Checks whether a person is alive and aged 18 to 59 on `day`. */
bool is_worker(const struct person *p, sw_day day);
/* Marks a household as troubled, so that the live day avoids it. */
void year_trouble(struct year *y, uint32_t household);

/* These functions let one topic's misfortune trigger events of another topic. */
void health_admit(struct year *y, uint32_t person, sw_day day);
void work_lose(struct year *y, uint32_t person, sw_day day, uint8_t reason);
void care_help(struct year *y, uint32_t household, sw_day day, uint8_t report);

#endif

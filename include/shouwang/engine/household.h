/* household.h - households as one user may see them on the pages, and the events by which a visitor
 * corrects or reports one. Layer: engine.
 *
 * Functions that take a JSON writer add to the object or array that is open. Names, phones and
 * addresses are written as pseudonyms; labels, amounts and dates are ready for display. */
#ifndef SHOUWANG_ENGINE_HOUSEHOLD_H
#define SHOUWANG_ENGINE_HOUSEHOLD_H

#include <shouwang/engine/viewer.h>

/* Event type: a visitor corrects facts of household/ID. The data has `by` (a cadre's id), `reason`,
 * and any of income_12m (yuan), members_n and cushion. */
#define SW_CORRECTION_ADD "correction.add"
/* Event types: a second person decides on correction/NUMBER. The data has `by` and `reason`. */
#define SW_CORRECTION_APPROVE "correction.approve"
#define SW_CORRECTION_DECLINE "correction.decline"
/* Event type: a cadre reports a family in difficulty. The subject is household/ID, or area/CODE if
 * the household is not known. The data has `by` (a cadre's id) and `reason` (the report). */
#define SW_LEAD_REPORT "lead.report"

/* ---- one household ------------------------------------------------------------------------ */

enum sw_household_access {
    SW_ACCESS_NONE,
    SW_ACCESS_INFORMANT, /* may know the family's name, and estimate its savings */
    SW_ACCESS_STAFF      /* is responsible for the household, or has the workbench in its area */
};
/* Returns what the viewer may do with the household `id`; SW_ACCESS_NONE if it does not exist. */
enum sw_household_access sw_viewer_access(const struct sw_engine *e, const struct sw_viewer *v,
                                          struct sw_str id);
/* Checks whether the viewer is the cadre of the household `id`, or that cadre's stand-in. */
bool sw_viewer_is_cadre_of(const struct sw_engine *e, const struct sw_viewer *v, struct sw_str id);
/* Writes the members by which lists describe the household `id`, which must exist: "household",
 * "place", "family", "tail", "kind", "size", "owner" and, if it has them, "level" and "case".
 */
void sw_viewer_household_row(const struct sw_engine *e, const struct sw_viewer *v, struct sw_str id,
                             struct sw_jw *w);
/* Writes the page of the household `id`, which must exist: its row, contact, income and costs,
 * "income" (see view/income.h), "revision", and the lists "members", "cases", "events",
 * "help" and "corrections". The caller checks that the viewer has SW_ACCESS_STAFF. */
void sw_viewer_household(const struct sw_engine *e, const struct sw_viewer *v, struct sw_str id,
                         struct sw_jw *w);
/* Returns how many times the income, size or savings of the household `id`, which must exist, have
 * been stated. A form sends this number back, so that a change by another person is noticed. */
uint32_t sw_household_revision(const struct sw_engine *e, struct sw_str id);
/* Writes the member "savings": the choices for an estimate, as {"name": value, "label"}. */
void sw_savings_choices_put(struct sw_jw *w);

/* ---- many households ---------------------------------------------------------------------- */

enum sw_household_set {
    SW_HOUSEHOLDS_OF_AREAS, /* all households of the areas in which the viewer has the workbench */
    SW_HOUSEHOLDS_OWN,      /* those assigned to the viewer, or to the viewer's village work team */
    SW_HOUSEHOLDS_INFORMED  /* those of the villages in which the viewer is only an informant */
};

struct sw_household_filter {
    enum sw_household_set set;
    bool only_monitored;
    bool only_ids;      /* writes each household's id instead of its row */
    struct sw_str area; /* an area's code; empty matches any */
    struct sw_str name; /* a part of the head's name; empty matches any */
    uint32_t skip, most;
};
/* Writes one page of the matching households to the open array, and returns the total number of
 * matches. The households are sorted by level, highest first. For SW_HOUSEHOLDS_INFORMED, a row has
 * only "household", "family" and "is_estimated" (the savings were estimated this year), and those
 * without an estimate come first. Takes time linear in the size of the set, plus O(assignments) for
 * SW_HOUSEHOLDS_OWN. */
uint32_t sw_viewer_households(const struct sw_engine *e, const struct sw_viewer *v,
                              const struct sw_household_filter *filter, struct sw_jw *w);
/* Writes the villages in which the viewer has households or a role to the open array, as {"code",
 * "name"}. */
void sw_viewer_villages(const struct sw_engine *e, const struct sw_viewer *v, struct sw_jw *w);
/* Returns the borrowed id of the only household in the area with the code `area` whose head has
 * exactly this name. Returns an empty string if there is none, or several. */
struct sw_str sw_household_of_head(const struct sw_engine *e, struct sw_str area,
                                   struct sw_str name);
/* Returns how many of `n` households, given by their indexes in the register, have a cadre who owns
 * their open case or would own a new one. */
uint32_t sw_engine_count_owned(const struct sw_engine *e, const uint32_t *households, uint32_t n);
/* Brings up to `most` households up to date in the search index, which takes about 5 µs each, and
 * returns how many remain. A search has to scan the remaining households linearly. The index is
 * only a cache, so this does not change the engine's state. */
uint32_t sw_engine_index_households(const struct sw_engine *e, uint32_t most);

/* ---- corrections that wait for a second person -------------------------------------------- */

/* Writes the pending corrections in the viewer's areas to the open array, oldest first and at most
 * `most`. Returns the total number of pending corrections that the viewer may approve. */
uint32_t sw_viewer_corrections(const struct sw_engine *e, const struct sw_viewer *v, uint32_t most,
                               struct sw_jw *w);
/* Checks whether one of the viewer's own corrections of the household `id` is waiting. */
bool sw_viewer_awaits_approval(const struct sw_engine *e, const struct sw_viewer *v,
                               struct sw_str id);

#endif

/* household.h - households: their list, their page, and the search for them.
 * Layer: view. Households are given by their index in the register, unless they are called `id`. */
#ifndef VIEW_HOUSEHOLD_H
#define VIEW_HOUSEHOLD_H

#include "api/resource.h"
#include "core/engine/cases/household.h"

/* ---- household.c ---------------------------------------------------------------------------- */

extern const struct sw_resource sw_household_resource;
/* The fields that the list, the page and the change feed share. */
extern const struct sw_result_type sw_household_row_type;

/* Writes those fields into the open object. The household may have ended or been merged. */
void sw_household_put(const struct sw_result *out, uint32_t household);
/* Extends sw_household_row_type by all facts, which include the address and phone number. It is
 * only for an export, or for a read that is audited for this one household. */
extern const struct sw_result_type sw_household_record_type;
/* Writes the fields of sw_household_record_type into the open object. */
void sw_household_record_put(const struct sw_result *out, uint32_t household);
/* Checks whether even one page of the list with these arguments is too slow for the loop. */
bool sw_household_list_is_slow(const struct sw_engine *e, const struct sw_json *args);

/* ---- household_page.c ----------------------------------------------------------------------- */

/* Extends sw_household_record_type by the means, cases, tasks, corrections and events. */
extern const struct sw_result_type sw_household_page_type;

/* The account that added the record with this key to a household's history. */
struct sw_record_author {
    uint64_t key;
    struct sw_str account;
};

/* Writes those fields into the open object. The caller checks that the viewer has SW_ACCESS_STAFF.
 * `authors` ends with an entry whose key is 0. */
void sw_household_document_put(const struct sw_result *out, uint32_t household,
                               const struct sw_record_author *authors);

struct sw_records;

extern const struct sw_result_type sw_household_event_type;
/* Writes the fields of that type for the event that `r` has just read. */
void sw_household_event_put(const struct sw_result *out, const struct sw_records *r,
                            const struct sw_record_author *authors);
/* Returns how many times a household's income, size or savings have been stated. A form sends this
 * number back, so that a change by another person is noticed. */
uint32_t sw_household_revision(const struct sw_engine *e, uint32_t household);
/* Writes every value of sw_savings_type into the open array. */
void sw_savings_choices_put(const struct sw_result *out);

/* ---- resident.c ----------------------------------------------------------------------------- */

/* The members of all households, in the columns of the national system. */
extern const struct sw_resource sw_resident_resource;

/* ---- to_enter.c ----------------------------------------------------------------------------- */

/* What has changed here since the last import, and so must be typed into the national system. */
extern const struct sw_resource sw_to_enter_resource;

/* ---- own_households.c ----------------------------------------------------------------------- */

/* Returns what the viewer may do with the household `id`; SW_ACCESS_NONE if it does not exist. */
enum sw_household_access sw_viewer_access(const struct sw_engine *e, const struct sw_viewer *v,
                                          struct sw_str id);
/* Checks whether the viewer is the cadre of the household `id`, or that cadre's stand-in. */
bool sw_viewer_is_cadre_of(const struct sw_engine *e, const struct sw_viewer *v, struct sw_str id);

enum sw_household_set {
    SW_HOUSEHOLDS_OWN,     /* those assigned to the viewer, or to the viewer's village work team */
    SW_HOUSEHOLDS_INFORMED /* those of the villages in which the viewer is only an informant */
};

struct sw_household_filter {
    enum sw_household_set set;
    struct sw_str name; /* a part of the head's name; empty matches any */
    uint32_t skip, most;
};
/* Writes one page of the matching households into the open array, highest level first, and returns
 * the number of all matches. For SW_HOUSEHOLDS_INFORMED, a row has only "household" and
 * "is_estimated" (the savings were estimated this year), and those without an estimate come first.
 * Takes time linear in the size of the set, plus O(assignments) for SW_HOUSEHOLDS_OWN. */
uint32_t sw_viewer_households(const struct sw_result *out,
                              const struct sw_household_filter *filter);
/* Counts the households of a set. */
uint32_t sw_viewer_household_count(const struct sw_engine *e, const struct sw_viewer *v,
                                   enum sw_household_set set);
/* Returns an array with one byte for each household, which is not 0 for the current households of
 * the viewer's set SW_HOUSEHOLDS_OWN. The caller frees it. */
uint8_t *sw_own_households(const struct sw_engine *e, const struct sw_viewer *v);
/* Writes the villages in which the viewer has households or a role into the open array. */
void sw_viewer_villages(const struct sw_result *out);
/* Returns the borrowed id of the only household in the area with the code `area` whose head has
 * exactly this name. Returns an empty string if there is none, or several. */
struct sw_str sw_household_of_head(const struct sw_engine *e, struct sw_str area,
                                   struct sw_str name);

/* ---- means.c -------------------------------------------------------------------------------- */

/* What a household lives on: its members, income, costs and assets. */
extern const struct sw_result_type sw_means_type;
/* The estimates of savings. Their names are the values of the fact `cushion`. */
extern const struct sw_result_type sw_savings_type;

/* Writes a household's means into the open object. `with_idno` adds identity numbers. */
void sw_means_put(const struct sw_result *out, uint32_t household, bool with_idno);
/* Writes the cadres who are paired with the household today (帮扶责任人) into an open array. */
void sw_assigned_cadres_put(const struct sw_result *out, uint32_t household);

/* ---- search.c ------------------------------------------------------------------------------- */

/* A household that a search has found. */
struct sw_found {
    uint32_t household;
    uint32_t person; /* the member who matched, or SW_NONE if the household itself did */
    uint8_t rank;    /* 0 for a whole match, and 1 for a partial one */
};
/* Finds households in the viewer's areas by id, or by its last four or more characters. Where the
 * viewer may read personal details, it also finds them by a member's name or a part of it, phone or
 * identity number. Stores the first `most` in `found`, by rank and index, and returns their number.
 * It is quick once sw_engine_index_households() has caught up. */
uint32_t sw_search_households(const struct sw_engine *e, const struct sw_viewer *v,
                              struct sw_str text, struct sw_found *found, uint32_t most);
/* Brings up to `most` households up to date in the search index, which takes about 5 µs each, and
 * returns how many remain. A search has to scan the remaining households linearly. The index is
 * only a cache, so this does not change the engine's state. */
uint32_t sw_engine_index_households(const struct sw_engine *e, uint32_t most);
/* Sets *index, a member of the cursor, from the household id in the cursor's text, because an
 * erasure renumbers the households. If that household itself was erased, the cursor expires. */
void sw_household_cursor_update(struct sw_listing *l, int64_t *index);

#endif

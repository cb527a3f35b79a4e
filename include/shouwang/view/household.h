/* household.h - households: their list, their page, and the search for them.
 * Layer: view. Households are given by their index in the register, unless they are called `id`. */
#ifndef SHOUWANG_VIEW_HOUSEHOLD_H
#define SHOUWANG_VIEW_HOUSEHOLD_H

#include <shouwang/engine/household.h>
#include <shouwang/view/resource.h>

/* ---- household.c ---------------------------------------------------------------------------- */

extern const struct sw_resource sw_household_resource;
/* The fields that the list, the page and the change feed share. */
extern const struct sw_result_type sw_household_row_type;

/* Writes those fields into the open object. The household may have ended or been merged. */
void sw_household_put(const struct sw_result *out, uint32_t household);
/* Checks whether even one page of the list with these arguments is too slow for the loop. */
bool sw_household_list_is_slow(const struct sw_engine *e, const struct sw_json *args);

/* ---- means.c -------------------------------------------------------------------------------- */

/* What a household lives on: its members, income, costs and assets. */
extern const struct sw_result_type sw_means_type;
/* The estimates of savings. Their names are the values of the fact `cushion`. */
extern const struct sw_result_type sw_savings_type;

/* Writes a household's means into the open object. `with_idno` adds identity numbers. */
void sw_means_put(const struct sw_result *out, uint32_t household, bool with_idno);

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

#endif

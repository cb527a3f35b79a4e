/* register_internal.h - what only the files of this subject share. */
#ifndef OFFICE_REGISTER_INTERNAL_H
#define OFFICE_REGISTER_INTERNAL_H

#include "office/register/register.h"

/* ---- households ------------------------------------------------------------------------------ */

extern const struct sw_resource sw_household_resource;
/* The fields that the list, the page and the change feed share. */
extern const struct sw_result_type sw_household_row_type;

/* Writes those fields into the open object. The household may have ended or been merged. */
void sw_household_put(const struct sw_result *out, uint32_t household);
/* Checks whether even one page of the list with these arguments is too slow for the loop. */
bool sw_household_list_is_slow(const struct sw_engine *e, const struct sw_json *args);

/* The members of all households, in the columns of the national system. */
extern const struct sw_resource sw_resident_resource;

/* What has changed here since the last import, and so must be typed into the national system. */
extern const struct sw_resource sw_to_enter_resource;

/* Sets *index, a member of the cursor, from the household id in the cursor's text, because an
 * erasure renumbers the households. If that household itself was erased, the cursor expires. */
void sw_household_cursor_update(struct sw_listing *l, int64_t *index);

/* ---- today's facts, by name ------------------------------------------------------------------ */

/* Returns the estimate of savings that a fact states, or NULL if it is any other fact or value. */
const struct sw_choice *sw_savings_of(struct sw_named_fact fact);

/* ---- incomes --------------------------------------------------------------------------------- */

/* Listing takes several microseconds per household, which is too slow for the daemon's loop. */
extern const struct sw_resource sw_income_resource;

/* ---- reported persons whom the county has to find in the register ---------------------------- */

extern const struct sw_resource sw_match_resource;

/* ---- rows in the columns of the national system ---------------------------------------------- */

#define SW_OTHER_RELATION "其他"
/* Returns how a member is related to the `successor` of the household's head. The registered
 * relations show that only if the head's spouse succeeds. `successor` may be SW_NONE. */
struct sw_str sw_relation_to_successor(struct sw_engine *e, uint32_t member, uint32_t successor);

/* What a row is made of. Columns whose source is SW_NONE, empty or without a stream stay empty. */
struct sw_national_row {
    uint32_t household, area, person;
    struct sw_str name;
    struct sw_facts family, own;
    int64_t
        heads; /* among whom the income is divided; -1 if that is unknown, 0 for today's number */
    bool has_measures;    /* the row includes the household's measures of help */
    bool has_listed_idno; /* the row has the imported identity number, and not the one in force */
};

/* Writes the row into the JSON object that is open in `out`, with the column titles as keys. */
void sw_national_row_put(const struct sw_result *out, const struct sw_national_row *row);

#endif

/* resident_internal.h - one row in the columns of the national system. Private to view/. */
#ifndef VIEW_RESIDENT_INTERNAL_H
#define VIEW_RESIDENT_INTERNAL_H

#include "office/register/facts.h"

/* What a row is made of. Columns whose source is SW_NONE, empty or without a stream stay empty. */
struct sw_national_row {
    uint32_t household, area, person;
    struct sw_str name;
    struct sw_facts family, own;
    bool has_measures;    /* the row includes the household's measures of help */
    bool has_listed_idno; /* the row has the imported identity number, and not the one in force */
};

/* Writes the row into the open object, with the columns' titles as keys. */
void sw_national_row_put(const struct sw_result *out, const struct sw_national_row *row);

#endif

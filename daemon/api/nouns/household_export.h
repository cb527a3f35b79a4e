/* household_export.h - the columns and handler of `household export`. Private to api/nouns/. */
#ifndef API_NOUNS_HOUSEHOLD_EXPORT_H
#define API_NOUNS_HOUSEHOLD_EXPORT_H

#include <shouwang/api/call.h>

enum { SW_RESIDENT_COLUMNS = 33 };
extern const struct sw_column sw_resident_columns[SW_RESIDENT_COLUMNS];

/* Handles `household export`: writes one row for each person of the selected households. */
enum sw_status sw_household_export(struct sw_call *call);

#endif

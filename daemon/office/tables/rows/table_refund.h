/* table_refund.h - what the survey of a table has found out about a row's number and its refunds.
 *
 * In a file, several people's bills may have one id. The functions about bills therefore take a
 * bill's *name*, which is its id for the first of these people. */
#ifndef TABLES_TABLE_REFUND_H
#define TABLES_TABLE_REFUND_H

#include "core/model/events/row_marks.h"
#include "office/tables/table_internal.h"

/* Returns the name of a person's bill with this id. It is `id` itself or in the row's arena. */
const char *table_bill_name(struct table_sheet *t, const char *id, uint64_t person);
/* Returns the id in a bill's name. */
struct sw_str table_bill_id(struct sw_str name);
/* Checks whether the table has valid bills of several people with this id. */
bool table_is_shared_id(const struct table_sheet *t, const char *id);
/* Checks whether the bills with this id have to follow a refund that may concern them. */
bool table_bill_comes_last(const struct table_sheet *t, const char *id);
/* Returns the kind of the current row, which is a refund that names no bill. */
enum sw_refund_kind table_unnamed_refund_kind(const struct table_sheet *t);
/* Returns the day of the table's bill with this name, or 0 if it has none. */
sw_day table_bill_day(const struct table_sheet *t, const char *name);

#endif

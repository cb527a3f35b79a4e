/* result_table.h - shows typed results to people, in the current language.
 * Layer: report. These functions read only JSON and its type, so a client needs no engine. */
#ifndef SHOUWANG_REPORT_RESULT_TABLE_H
#define SHOUWANG_REPORT_RESULT_TABLE_H

#include <shouwang/report/text_table.h>
#include <shouwang/result/result.h>

/* Appends the text of a value as a table shows it. Appends nothing if `value` is NULL. */
void sw_result_cell(const struct sw_result_type *type, const struct sw_json *value,
                    struct sw_buf *out);
/* Creates a table from a JSON array of objects of this type, or an empty one if `rows` is NULL. A
 * spreadsheet has every field with a title, and a terminal omits the wide ones. */
struct sw_text_table *sw_result_table(const struct sw_result_type *type, const struct sw_json *rows,
                                      bool is_spreadsheet);
/* Prints the fields of one object that have a title and a value: first one per line, and then each
 * list of objects as a table. */
void sw_result_print(const struct sw_result_type *type, const struct sw_json *object, FILE *to);

#endif

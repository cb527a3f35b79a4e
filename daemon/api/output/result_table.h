/* result_table.h - shows typed results to people, in the current language.
 * These functions read only JSON and its type, so a client needs no engine. */
#ifndef OUTPUT_RESULT_TABLE_H
#define OUTPUT_RESULT_TABLE_H

#include "api/output/text_table.h"
#include "api/output/xlsx.h"
#include "base/text/csv.h"
#include "core/result/result.h"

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

/* Reads the rows of a list that may be too long for memory, as often as is needed. */
struct sw_row_reader {
    /* Returns the row after `row`, which becomes invalid, or the first if `row` is NULL. Returns
     * NULL after the last. */
    const struct sw_json *(*next)(struct sw_row_reader *rows, const struct sw_json *row);
};
struct sw_schema;

/* Prints the table that sw_result_table() would make for a terminal. */
void sw_result_print_rows(const struct sw_result_type *type, struct sw_row_reader *rows, FILE *to);
/* Prints rows as CSV with every field that has a title, and stores the kind of each column in
 * `kinds`. Each fact that `schema` declares for households gets its own column; if it is NULL, they
 * share one. With `omits_empty`, the rare columns that no row fills are left out. */
void sw_spreadsheet_print(const struct sw_result_type *type, const struct sw_schema *schema,
                          bool omits_empty, struct sw_row_reader *rows,
                          enum sw_xlsx_cell kinds[SW_CSV_FIELDS], FILE *to);

#endif

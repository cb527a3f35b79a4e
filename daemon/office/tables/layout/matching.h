/* matching.h - helps a clerk to describe an unknown table: shows its columns, lists the targets
 * that a column can fill, and turns the clerk's choices into a layout file. Pure. */
#ifndef LAYOUT_MATCHING_H
#define LAYOUT_MATCHING_H

#include "core/result/result.h"
#include "office/tables/rows/table.h"
#include <shouwang/base/err.h>
#include <shouwang/base/json.h>

extern const struct sw_result_type sw_sheet_sample_type, sw_layout_target_type;

/* Writes a JSON array with a sample of each visible sheet that has rows: its likely header, up to
 * five rows, the words of its columns, and the nearest of the request's layouts. The cells are
 * personal data. Writes an empty array if the file cannot be read. */
void sw_table_sample(struct sw_str bytes, const struct sw_table_request *request, struct sw_jw *w);
/* Writes such an array for a file that has been read to its end: of the tables that were not read,
 * and of those with trouble in an unread column. Returns their number. */
size_t sw_table_sample_unread(struct sw_table *t, struct sw_jw *w);

/* Writes the targets for tables of `event`, an event type, "registry.household" or
 * "registry.cadre", into the open array. If targets have `is_subject`, exactly one of them must be
 * matched. Returns false, writing nothing, if there is no such type. */
bool sw_layout_targets(const struct sw_schema *schema, struct sw_str event, struct sw_jw *w);

/* Appends the YAML text of a layout called `name` to `out`. `matching` is such as
 *
 *     {"event": "medical.bill", "columns": {
 *         "subject.idno": "身份证", "time": "日期", "key": ["单号"],
 *         "fields.self_paid": {"header": "现金", "add": ["账户"], "unit": "元"},
 *         "fields.kind": {"value": "住院"}}}
 *
 * The keys under `columns` are targets. A field takes a title or any form that a layout allows.
 * Returns SW_EINVALID with the first error in *err, appending nothing, if the layout would not
 * load. */
enum sw_code sw_layout_write(const struct sw_schema *schema, struct sw_str name,
                             const struct sw_json *matching, struct sw_buf *out,
                             struct sw_err *err) SW_MUST_USE;

/* Appends the keys of that layout for `feed`, without checking them. `matching` must have the
 * object "columns". */
void sw_layout_put(struct sw_buf *out, const struct sw_schema *schema, struct sw_str feed,
                   const struct sw_json *matching);

/* Checks whether the layout with this YAML text only adds reports of trouble: it neither skips, nor
 * retracts, nor replaces any. */
bool sw_layout_only_adds_bad_news(const struct sw_schema *schema, struct sw_str text);

/* Adds the layout that a clerk has saved under `name`, with the YAML `text`. It is left out if
 * `all` has one of that name, or if it no longer fits the schema; its tables are then unknown. */
void sw_layouts_add_saved(struct sw_layouts *all, const struct sw_schema *schema,
                          struct sw_str name, struct sw_str text);

#endif

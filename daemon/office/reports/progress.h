/* progress.h - counts the figures of figures.h for a month or year in every area. The report and
 * the wall screen are two views of this count.
 *
 *     p = sw_progress_new(engine, area, span, today);
 *     sw_milestones_each(outlines, span, sw_progress_add, p);
 *     sw_progress_count(p, view);
 *     sw_monthly_put(out, p);
 *     sw_progress_free(p);
 */
#ifndef REPORTS_PROGRESS_H
#define REPORTS_PROGRESS_H

#include "office/courses/courses.h"
#include <shouwang/engine/engine.h>
#include <stdio.h>

struct sw_progress;
struct sw_text_table;

/* Starts a count for `area`, an index in the register, or for all households with SW_NONE. The
 * engine is borrowed and must not change. Takes 48 bytes per household and 4 kB per area. */
struct sw_progress *sw_progress_new(const struct sw_engine *e, uint32_t area,
                                    struct sw_report_span span, sw_day today);
/* Adds a row to its household in `progress`, a struct sw_progress. Ignores cases about areas. */
void sw_progress_add(void *progress, const struct sw_milestone_row *row);
/* Counts all households, once, after the last row. This is too slow for the daemon's loop. Their
 * measures are read through `view`, a result's engine, and are left out if that is NULL. */
void sw_progress_count(struct sw_progress *p, const struct sw_engine *view);
/* Frees a count. */
void sw_progress_free(struct sw_progress *p);

extern const struct sw_result_type sw_progress_type, sw_monthly_type;

/* Writes the members of sw_progress_type, which a wall screen shows. */
void sw_progress_put(const struct sw_result *out, const struct sw_progress *p);
/* Writes the members of the monthly or annual report. All its texts are in Chinese. */
void sw_monthly_put(const struct sw_result *out, const struct sw_progress *p);
/* Prints that JSON as text. Prints and frees `families`, unless it is NULL, after the summary. */
void sw_monthly_print(const struct sw_json *report, struct sw_text_table *families, FILE *out);
/* Prints that JSON as CSV, in which each table starts a sheet for sw_xlsx_from_csv(). */
void sw_monthly_print_csv(const struct sw_json *report, FILE *out);

#endif

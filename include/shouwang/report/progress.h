/* progress.h - counts the figures of figures.h for one month in every area. The monthly report and
 * the wall screen are two views of this count.
 * Layer: report.
 *
 *     p = sw_progress_new(engine, area, month, today);
 *     sw_query_milestones(q, zone, month, sw_progress_add, p, err);
 *     sw_progress_count(p);
 *     sw_monthly_put(p, w);
 *     sw_progress_free(p);
 */
#ifndef SHOUWANG_REPORT_PROGRESS_H
#define SHOUWANG_REPORT_PROGRESS_H

#include <shouwang/engine/engine.h>
#include <shouwang/report/milestones.h>
#include <stdio.h>

struct sw_progress;

/* Starts a count for `area`, an index in the register, or for all households with SW_NONE. The
 * engine is borrowed and must not change. Takes 24 bytes per household and 4 kB per area. */
struct sw_progress *sw_progress_new(const struct sw_engine *e, uint32_t area, int32_t month,
                                    sw_day today);
/* Adds a row to its household in `progress`, a struct sw_progress. Ignores cases about areas. */
void sw_progress_add(void *progress, const struct sw_milestone_row *row);
/* Counts all households, once, after the last row. This is too slow for the daemon's loop. */
void sw_progress_count(struct sw_progress *p);
/* Frees a count. */
void sw_progress_free(struct sw_progress *p);

/* Writes the JSON members of a wall screen: "figures" (sw_figures_put()), the twelve "months", and
 * "progress", which maps the code of the area and of each one inside it to its counts by key.
 * Counts of 0 are left out. The area itself, and each that has subareas, also has "trends" (a key
 * and twelve counts) and "categories" (a label and the monitored households). */
void sw_progress_put(const struct sw_progress *p, struct sw_jw *w);

/* Writes the JSON members of the monthly report: "month", "title", "period", "figures" and
 * "tables". Each table has a "title", "columns" that map keys to headings, and "rows" of values by
 * key. A quotient without a denominator is null. All texts are in Chinese. */
void sw_monthly_put(const struct sw_progress *p, struct sw_jw *w);
/* Prints that JSON as text. */
void sw_monthly_print(const struct sw_json *report, FILE *out);
/* Prints that JSON as CSV, in which each table starts a sheet for sw_xlsx_from_csv(). */
void sw_monthly_print_csv(const struct sw_json *report, FILE *out);

#endif

/* reports_internal.h - what only the files of this subject share. */
#ifndef OFFICE_REPORTS_INTERNAL_H
#define OFFICE_REPORTS_INTERNAL_H

#include "api/call.h"
#include "office/reports/progress.h"
#include "office/reports/reports.h"

/* ---- the monthly report and the wall screen -------------------------------------------------- */

extern const struct sw_result_type sw_report_month_type;

/* Handles `report month`. */
enum sw_status sw_report_month(struct sw_call *call);
/* Prints its result as text, with the waiting families after the summary. */
void sw_report_month_print(const struct sw_json *report, FILE *out);
/* Returns the current month in the county's time zone. */
int32_t sw_call_current_month(struct sw_call *call);
/* Stores the month of the argument "month", by default the previous one. A future one fails. */
enum sw_status sw_call_month(struct sw_call *call, int32_t *month);
/* Counts the figures of an area and span (sw_progress_new()), and writes them with `put`.
 * Records an error if the database fails. Only in the CLI or in a child of the daemon. */
enum sw_status sw_call_put_progress(struct sw_call *call, uint32_t area, struct sw_report_span span,
                                    void (*put)(const struct sw_result *out,
                                                const struct sw_progress *p));

/* ---- the cost of messages -------------------------------------------------------------------- */

extern const struct sw_result_type sw_message_costs_type, sw_message_total_type;

/* Handles `report messages`. */
enum sw_status sw_report_messages(struct sw_call *call);
/* Returns the monthly report's sentence on the messages of an area and span, in the call's arena.
 */
struct sw_str sw_describe_message_costs(struct sw_call *call, const struct sw_outlines *all,
                                        uint32_t area, struct sw_report_span span);

#endif

/* report.h - declares the handler of the command `report month`, the monthly report, which
 * report_month.c implements. Private to api/nouns/. */
#ifndef API_NOUNS_REPORT_H
#define API_NOUNS_REPORT_H

#include <shouwang/api/call.h>

/* Handles `report month`: writes the report as a page, as CSV or as JSON members. */
enum sw_status sw_report_month(struct sw_call *call);

#endif

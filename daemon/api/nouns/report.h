/* report.h - the handler in report_month.c. Private to api/nouns/. */
#ifndef API_NOUNS_REPORT_H
#define API_NOUNS_REPORT_H

#include <shouwang/api/call.h>

/* Handles `report month`: writes the report as a page, as CSV or as JSON members. */
enum sw_status sw_report_month(struct sw_call *call);

#endif

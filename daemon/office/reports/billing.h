/* billing.h - counts the texts, SMS segments and calls that the gateways have taken, as their
 * providers bill them. Private to reports/. */
#ifndef REPORTS_BILLING_H
#define REPORTS_BILLING_H

#include "api/call.h"

struct sw_billed {
    int64_t texts, segments, calls;
    int64_t undelivered; /* the texts and calls among these that did not reach their phone */
    int64_t estimated;   /* the texts among these whose segments were not recorded */
    /* Further texts and calls that a provider may bill, because a request got no response. */
    int64_t uncertain;
};

/* The counts of all messages that agree in four values. `rule` and `area` may be empty. */
struct sw_billed_row {
    struct sw_str kind, gateway, rule, area;
    struct sw_billed n;
};

/* Receives a row, whose strings are valid during the call. */
typedef void sw_billed_fn(void *ctx, const struct sw_billed_row *row);

/* Adds the counts of `more` to *sum. */
void sw_billed_add(struct sw_billed *sum, const struct sw_billed *more);
/* Passes to `each` the counts of what was sent from the instant `from` until before `until`.
 * The call must not be on the daemon's loop. Returns the error of the database or the worker. */
enum sw_code sw_call_billed(struct sw_call *call, sw_time from, sw_time until, sw_billed_fn *each,
                            void *ctx, struct sw_err *err);

#endif

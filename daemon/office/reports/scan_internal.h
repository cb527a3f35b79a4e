/* scan_internal.h - the one pass over all cases and steps from which statistics and samples are
 * computed. Private to report/. */
#ifndef REPORT_SCAN_INTERNAL_H
#define REPORT_SCAN_INTERNAL_H

#include "core/rules/workflow/steps.h"
#include "service/store/query.h"
#include <shouwang/base/json.h>

/* A case's step as sw_scan_cases() passes it to the callback on_step(), with its kind and data
 * decoded. Its strings are valid only during that call. */
struct sw_scanned_step {
    const struct sw_step_row *row;
    /* the step's kind; SW_STEP_KINDS if this version of the program does not know it */
    enum sw_step kind;
    enum sw_step_response response; /* the kind of human response that the step records */
    /* the step's parsed JSON data; NULL if it is absent, unreadable or was not requested */
    const struct sw_json *data;
};

/* Checks whether a step, after which the case has this outcome, brings an alert to a case that
 * began as routine. A further cause alone alerts nobody once the risk is cleared. */
static inline bool sw_step_ends_routine(enum sw_step kind, struct sw_str outcome)
{
    return kind == STEP_RISEN || (kind == STEP_CAUSE && !sw_str_is(outcome, "cleared"));
}

/* The callbacks for one pass over all cases and their steps. Their argument `state` is a block of
 * `state_size` bytes for each case, initially zero. */
struct sw_scan {
    void *ctx;
    size_t state_size;
    /* If set, the scan of all cases also parses the JSON data of the steps about messages and their
     * delivery, which are the majority. */
    bool reads_messages;
    /* Is called for each stored case before any step is read. Returning false skips the case's
     * steps and its call of on_end(). */
    bool (*on_case)(void *ctx, void *state, const struct sw_case_row *c);
    /* Is called for each step of the scanned cases, in the order in which the steps were recorded.
     * `state` is the caller's data for the step's case. */
    void (*on_step)(void *ctx, void *state, const struct sw_scanned_step *s);
    /* Is called for each scanned case after all steps have been read, in order of case number. May
     * be NULL. */
    void (*on_end)(void *ctx, void *state, int64_t number);
    /* Receives the households found in need without an alert. May be NULL. */
    void (*on_missed)(void *ctx, const struct sw_task_row *m);
};

/* Runs the scan inside one read transaction, at about 10 µs per step. Returns the error of the
 * first query that fails. */
enum sw_code sw_scan_cases(struct sw_query *q, const struct sw_scan *scan, struct sw_err *err);

#endif

/* reports.h - counts what has happened in the county, for its reports, statistics and screens. */
#ifndef OFFICE_REPORTS_H
#define OFFICE_REPORTS_H

#include "core/result/result.h"
#include "core/rules/workflow/steps.h"
#include "office/courses/courses.h"
#include "service/store/query.h"
#include <shouwang/base/json.h>

/* ---- totals by area -------------------------------------------------------------------------- */

extern const struct sw_result_type sw_area_totals_type;

/* Writes one element for each area. No personal data is included. This evaluates every household
 * that has no cadre, so it is too slow for the event loop. */
void sw_area_totals_put(const struct sw_result *out);

/* ---- one pass over all cases and steps ------------------------------------------------------- */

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

/* ---- the cost of messages -------------------------------------------------------------------- */

/* Runs `shouwangd --billing` for the instants `from` and `until`, and returns its exit status. */
int sw_billing_worker_main(const char *database, const char *key_file, const char *from,
                           const char *until);

/* ---- the monthly report and the wall screen -------------------------------------------------- */

/* The path of the link that opens a wall screen, a page that displays one area's totals. The
 * screen's access token follows the '#'. */
#define SW_SCREEN_LINK "/screen#"

#endif

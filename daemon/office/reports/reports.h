/* reports.h - counts what has happened in the county, for its reports, statistics and screens. */
#ifndef OFFICE_REPORTS_H
#define OFFICE_REPORTS_H

#include "api/call.h"
#include "core/rules/rules.h"
#include "core/rules/workflow/steps.h"
#include "office/courses/courses.h"
#include "service/store/query.h"
#include <shouwang/base/json.h>

/* ---- totals by area -------------------------------------------------------------------------- */

/* Stores the index of the argument "area" in *area, or SW_NONE if there is no such argument. Fails
 * the call if the area is not registered. */
enum sw_status sw_call_area(struct sw_call *call, uint32_t *area);
/* Checks whether an entry of the register is an area of its own, and not a further code of one or
 * the remainder of a merger. */
bool sw_area_is_listed(const struct sw_registry *r, uint32_t area);

/* Counts of open cases. Each is what a filter of `case list` selects. */
struct sw_backlog {
    uint32_t open, by_level[LEVELS_MAX + 1];
    uint32_t highest, unacknowledged; /* at the highest level */
    uint32_t late, late_highest;
    uint32_t neglected; /* at the highest level, and unacknowledged or late; only for ordering */
};

/* Adds the open case with this index. */
void sw_backlog_add(struct sw_backlog *b, const struct sw_engine *e, uint32_t index);
/* Returns the backlog of each area by index, including the areas inside it. The caller frees it. */
struct sw_backlog *sw_backlog_by_area(const struct sw_engine *e);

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
    /* the step's parsed JSON data; NULL if it is absent or unreadable, or is about a message */
    const struct sw_json *data;
};

/* The callbacks for one pass over all cases and their steps. Their argument `state` is a block of
 * `state_size` bytes for each case, initially zero. */
struct sw_scan {
    void *ctx;
    size_t state_size;
    /* Is called for each stored case before any step is read. Returning false skips the case's
     * steps. */
    bool (*on_case)(void *ctx, void *state, const struct sw_case_row *c);
    /* Is called for each step of the scanned cases, in the order in which the steps were recorded.
     * `state` is the caller's data for the step's case. */
    void (*on_step)(void *ctx, void *state, const struct sw_scanned_step *s);
};

/* Runs the scan inside one read transaction, at about 10 µs per step. Returns the error of the
 * first query that fails. */
enum sw_code sw_scan_cases(struct sw_query *q, const struct sw_scan *scan, struct sw_err *err);

/* ---- the monthly report and the wall screen -------------------------------------------------- */

/* The path of the link that opens a wall screen, a page that displays one area's totals. The
 * screen's access token follows the '#'. */
#define SW_SCREEN_LINK "/screen#"

#endif

/* job.h - chooses the cases of a print job. */
#ifndef FORMS_JOB_H
#define FORMS_JOB_H

#include "core/engine/viewer/viewer.h"

enum { SW_PRINT_CASES_MAX = 50 };

struct sw_print_job {
    struct sw_printed_case {
        uint64_t order;
        uint32_t number, area;
    } cases[SW_PRINT_CASES_MAX + 1]; /* by village; the last place is for sorting */
    size_t n;
    size_t n_filled; /* how many of them this call fills, so that it does not hold the loop */
    int64_t seed;    /* of a sample; otherwise -1 */
};

struct sw_print_request {
    const struct sw_engine *engine;
    const struct sw_viewer *viewer;
    struct sw_str cases; /* numbers joined by commas; if it is empty, a sample is drawn */
    struct sw_str area;  /* the code of the sample's area; empty for the county */
    int64_t sample_size, seed;
};

/* Sets *job to the requested cases. Returns SW_EINVALID for a malformed request, and SW_ENOTFOUND
 * for an unknown area or a case that the viewer may not print. */
enum sw_code sw_print_job_plan(const struct sw_print_request *r, struct sw_print_job *job,
                               struct sw_err *err);

#endif

/* cases_internal.h - the table of cases, which only the files of this folder may index. */
#ifndef ENGINE_CASES_INTERNAL_H
#define ENGINE_CASES_INTERNAL_H

#include "engine/cases/cases.h"

struct sw_cases {
    struct sw_case *at; /* all cases ever opened, in ascending order of their numbers */
    size_t cap;
    uint32_t n;
    uint32_t min_number;    /* the lowest number a new case may get; raised by a restore */
    SW_ROWS(uint32_t) open; /* the indexes of the open cases, ascending */
    sw_time handover_at;    /* when new owners are notified of their cases, or SW_TIME_NEVER */

    /* These two are empty between inputs. */
    SW_ROWS(struct sw_change) changes;          /* the cases that the current input has changed */
    SW_ROWS(struct sw_notice_request) requests; /* notifications that notify/ has not taken yet */
};

#endif

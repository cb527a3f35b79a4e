/* task_rows.h - reads the tasks that a database holds. */
#ifndef TESTS_LIB_TASK_ROWS_H
#define TESTS_LIB_TASK_ROWS_H

#include "service/store/cursor.h"

/* Calls `row` for each open or closed task, newest first. */
static inline enum sw_code each_task(struct sw_query *q,
                                     void (*row)(void *ctx, const struct sw_task_row *t), void *ctx,
                                     struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_cursor(q, QUERY_TASKS);

    while (sw_cursor_next(&u)) {
        const struct sw_task_row t = sw_query_get_task(&u);

        row(ctx, &t);
    }
    return sw_cursor_end(&u, err);
}

#endif

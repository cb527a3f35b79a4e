/* stream_internal.h - the methods that can be chained on an event stream. Private to lang. */
#ifndef LANG_STREAM_INTERNAL_H
#define LANG_STREAM_INTERNAL_H

/* Identifies a method of event streams, such as within(), where() or sum(). The type checker stores
 * it in the member `index` of the call's syntax node. */
enum step {
    STEP_NONE,
    /* The method within(), which selects recent events. It and the constants up to STEP_MAP stand
     * for methods that select or transform events. */
    STEP_WITHIN,
    STEP_OLDER,
    STEP_BETWEEN,
    STEP_YEAR,
    STEP_LAST_YEAR,
    STEP_OPEN,
    STEP_ENDS,
    STEP_WHERE,
    STEP_UNLESS,
    STEP_UP_TO,
    STEP_WITH_FORMER,
    STEP_ENDED,
    /* The stream method map(e, …), which computes from each event the value that a following
     * aggregate, such as sum(), uses. */
    STEP_MAP,
    /* The method by_month(n), which groups events by calendar month. */
    STEP_BY_MONTH,
    /* The stream method count(), the first of the methods that aggregate events into one value.
     * Those from FOLD_COUNT to FOLD_DISTINCT can also be computed per group of events. */
    FOLD_COUNT,
    FOLD_SUM,
    FOLD_MAX,
    FOLD_MIN,
    FOLD_AVG,
    FOLD_DISTINCT,
    FOLD_LATEST,
    FOLD_DAYS_SINCE,
    FOLD_EXISTS,
    /* The method exists(condition) on groups of events, which tests whether any group satisfies the
     * condition. */
    FOLD_GROUPS_EXIST
};

/* The longest time window that a query over events may have, in days: five years. */
#define SW_WINDOW_DAYS_MAX   1830
#define SW_WINDOW_MONTHS_MAX 60

#endif

/* stream.h - the methods that can be chained on an event stream. Private to lang. */
#ifndef LANG_STREAM_H
#define LANG_STREAM_H

/* Identifies a stream method. The checker stores it in node->index of the call or macro. */
enum step {
    STEP_NONE,
    /* STEP_WITHIN is the first of the methods that select or transform events. */
    STEP_WITHIN,
    STEP_OLDER,
    STEP_BETWEEN,
    STEP_YEAR,
    STEP_PERIOD,
    STEP_OPEN,
    STEP_ENDS,
    STEP_WHERE,
    STEP_UNLESS,
    STEP_MAP, /* .map(e, …): computes the value that the following aggregate uses. */
    /* STEP_BY is the first of the methods that group events. */
    STEP_BY,
    STEP_BY_MONTH,
    /* Aggregates over events. FOLD_COUNT to FOLD_DISTINCT can also be computed per group. */
    FOLD_COUNT,
    FOLD_SUM,
    FOLD_MAX,
    FOLD_MIN,
    FOLD_AVG,
    FOLD_DISTINCT,
    FOLD_LATEST,
    FOLD_DAYS_SINCE,
    FOLD_EXISTS,
    /* FOLD_GROUPS_EXIST is the first of the aggregates over groups of events: exists(), count_if()
     * and count(). */
    FOLD_GROUPS_EXIST,
    FOLD_COUNT_IF,
    FOLD_GROUPS
};

#define SW_WINDOW_DAYS_MAX   1830 /* The longest window is five years. */
#define SW_WINDOW_MONTHS_MAX 60

#endif

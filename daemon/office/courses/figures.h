/* figures.h - the figures of the monthly report and the wall screen, each with its one definition.
 * The definitions in figures.c are the texts that users are shown. */
#ifndef COURSES_FIGURES_H
#define COURSES_FIGURES_H

#include "core/result/result.h"

/* A count is a number of households, unless its comment says otherwise. */
enum sw_figure {
    /* What happened within a period, whenever the case opened. */
    SW_FIGURE_ALERTS,
    SW_FIGURE_TRUE,
    SW_FIGURE_NOT_TRUE,
    SW_FIGURE_WRONG_RECORD,
    SW_FIGURE_HELPED,
    SW_FIGURE_ENTERED,
    SW_FIGURE_CLEARED,
    SW_FIGURE_RELAPSED,
    SW_FIGURE_MISSED,
    SW_FIGURE_RATED, /* said how satisfied it is */
    SW_FIGURE_SATISFIED,

    /* The register at the end of a month. */
    SW_FIGURE_HOUSEHOLDS,
    SW_FIGURE_MONITORED,
    SW_FIGURE_OWNED,     /* monitored, and has a responsible cadre today */
    SW_FIGURE_UNDATED,   /* was monitored at some time, but a date of that is missing */
    SW_FIGURE_AT_START,  /* monitored when the reported month or year began */
    SW_FIGURE_SUPPORTED, /* monitored, and had a measure in the last twelve months */

    /* The funnel: how far the cases with an alert in twelve months had come by the end of the last.
     * Each of the first five stages is a subset of the one before. */
    SW_FIGURE_FOUND,
    SW_FIGURE_VISITED,
    SW_FIGURE_CONFIRMED,
    SW_FIGURE_WITH_MEASURE,
    SW_FIGURE_RESOLVED,
    SW_FIGURE_WAITING,       /* confirmed, but without a measure */
    SW_FIGURE_ASKED,         /* found, and closed by informants without a visit */
    SW_FIGURE_ONCE_RESOLVED, /* resolved, including those that have relapsed */

    /* The households with a measure by their days to help, and the sum of those days. */
    SW_FIGURE_UP_TO_7_DAYS,
    SW_FIGURE_UP_TO_15_DAYS,
    SW_FIGURE_UP_TO_30_DAYS,
    SW_FIGURE_OVER_30_DAYS,
    SW_FIGURE_DAYS,

    /* The measures that reached households within a period. These counts have no bit. */
    SW_FIGURE_MEASURES,
    SW_FIGURE_PROJECTS,
    SW_FIGURE_UNPRICED,
    SW_COUNTS,
    SW_FIGURE_AMOUNT = SW_COUNTS, /* sw_tally.fen */

    /* Quotients of two counts. */
    SW_FIGURE_MEAN_DAYS,
    SW_FIGURE_SATISFACTION,
    SW_FIGURE_VISIT_RATE,
    SW_FIGURE_MEASURE_RATE,
    SW_FIGURE_CONFIRMED_RATE,
    SW_FIGURE_NO_RELAPSE_RATE,
    SW_FIGURE_INCIDENCE,
    SW_FIGURES
};

/* Gives a count's bit in a set of counts. */
#define SW_FIGURE_BIT(name) (UINT32_C(1) << SW_FIGURE_##name)

struct sw_figure_definition {
    const char *key; /* its name in JSON */
    /* These three are in Chinese. They are NULL for a count that only serves a quotient. */
    const char *title, *unit, *text;
    /* A quotient is scale * numerator / denominator. `scale` is 0 for a count. */
    enum sw_figure numerator, denominator;
    uint32_t scale;
};
extern const struct sw_figure_definition sw_figures[SW_FIGURES];

/* The counts of a group of households, and the number of their members. */
struct sw_tally {
    uint32_t count[SW_COUNTS], persons[SW_COUNTS];
    int64_t fen; /* the value of the measures */
};

/* Returns a figure in decimal, allocated in `arena`. A quotient is rounded half up to one decimal
 * place, and is empty if its denominator is 0. So is the amount of measures that all lack one. */
struct sw_str sw_figure_text(const struct sw_tally *t, enum sw_figure figure,
                             struct sw_arena *arena);

extern const struct sw_result_type sw_figure_type;
/* Writes the contents of a map from the key of each figure that has a title to its definition. */
void sw_figures_put(const struct sw_result *out);

#endif

/* survey.h - the rounds of a survey, and the part of each household in them. */
#ifndef ENGINE_CASES_SURVEY_H
#define ENGINE_CASES_SURVEY_H

#include "core/engine/cases/monitoring/survey_queries.h"
#include "core/engine/state/state.h"

/* One `survey.round` event. */
struct sw_round {
    uint32_t area;
    sw_day day, until;
    sw_time began; /* rounded up to the two seconds that a history can distinguish */
    int64_t percent;
    bool is_cancelled; /* on the day `until` */
};

/* Checks whether a round still asks for visits today. */
static inline bool sw_round_runs(const struct sw_engine *e, const struct sw_round *round)
{
    return !round->is_cancelled && round->until >= e->today;
}

struct sw_rounds {
    SW_ROWS(struct sw_round) all;
};

enum sw_survey_stratum { STRATUM_WARNED, STRATUM_AT_RISK, STRATUM_OTHER, STRATA };

/* The boolean fields of `survey.frozen`. */
enum sw_frozen_flag {
    FROZEN_DRAWN,
    FROZEN_VISITED, /* its warning had led to a visit */
    FROZEN_LISTED,  /* the income list had it near or below the line */
    FROZEN_REGISTERED,
    FROZEN_INCOME_KNOWN,
    FROZEN_ELDERLY,
    FROZEN_DISABLED,
    FROZEN_FLAGS
};

/* A household in a round: its earlier situation, and the finding if it was drawn. */
struct sw_surveyed {
    uint32_t household;
    enum sw_survey_stratum stratum;
    bool was[FROZEN_FLAGS];
    sw_day seen_on; /* 0 without a visit that counts */
    bool is_needy;
    sw_day unreached_on; /* without such a visit, the last day on which nobody was at home, or 0 */
};

/* Refuses an accepted event, through the context, if it is a round that cannot start, or reverses
 * a round. */
void sw_survey_check(struct sw_engine *e, const struct sw_event *ev);
/* Makes the households of the event's area due if it starts a round, so that ticks freeze them. */
void sw_survey_follow(struct sw_engine *e, const struct sw_event *ev);
/* Records once the situation of a subject, if it is a household whose round has started today. */
void sw_survey_freeze(struct sw_engine *e, uint32_t subject);

/* Returns the rounds of all areas. The caller frees `all.at`. */
struct sw_rounds sw_rounds_read(const struct sw_engine *e);
/* Returns the id of a round, such as "610999101000-2026-05-06", in the engine's arena. */
struct sw_str sw_round_id(struct sw_engine *e, const struct sw_round *round);
/* Finds the round with this id, which may have an earlier code of its area. */
bool sw_round_find(const struct sw_engine *e, struct sw_str id, struct sw_round *found);
/* Finds the round that was started for exactly this area, and still runs today. */
bool sw_round_find_running(const struct sw_engine *e, uint32_t area, struct sw_round *found);
/* Reads a household's part in a round. Returns false if it has none, or was merged or erased. */
bool sw_surveyed_read(const struct sw_engine *e, const struct sw_round *round, uint32_t household,
                      struct sw_surveyed *one);

#endif

/* outcomes_internal.h - the recorded course of the county's cases, and the rates measured from it.
 */
#ifndef EXPLAIN_BACKTEST_OUTCOMES_INTERNAL_H
#define EXPLAIN_BACKTEST_OUTCOMES_INTERNAL_H

#include "core/engine/cases/decisions.h"
#include "core/explain/backtest/backtest.h"

/* A vote or finding says something about a family for this many days before and after it. */
enum { EVIDENCE_DAYS = 90 };

/* The states of any workflow, reduced to those that make a difference to later alerts. */
enum sw_phase {
    PHASE_CLOSED,
    PHASE_BACKFILL, /* open, but no person hears of it before go-live */
    PHASE_ASKING,
    PHASE_VISITING, /* a visit is wanted */
    PHASE_HELPING,
    PHASE_CLEARED /* declared out of risk, and open for the follow-up checks */
};

/* The most days by which a visit can follow an alert and still be taken for its result. */
enum { ALERT_VISIT_DAYS = 30 };

/* The reason why a case was closed or cleared. */
enum sw_branch_ending {
    ENDING_ANSWERED,  /* people found that the family copes */
    ENDING_DENIED,    /* people found that the records are wrong */
    ENDING_BY_ENGINE, /* the risk was over, or the case was merged or discarded */
    ENDING_WITHDRAWN
};

enum sw_entry_kind {
    ENTRY_ALERT, /* the case was opened, or began again after a relapse */
    ENTRY_STATE,
    ENTRY_QUESTION,
    ENTRY_VOTE,
    ENTRY_VISIT
};

/* The essence of one recorded step. */
struct sw_entry {
    int64_t seq; /* the input that caused the step */
    sw_day day;
    uint32_t number; /* of the case */
    uint32_t voter;  /* for a vote, an id in sw_outcomes.voters */
    float score;     /* for a state */
    uint8_t kind;    /* an enum sw_entry_kind */
    /* an enum sw_phase for a state, sw_vote for a vote, and sw_visit_finding for a visit */
    uint8_t value;
    uint8_t ending, level; /* for a state: an enum sw_branch_ending, and the case's level */
};

/* A period in which a family is known to have been in need. */
struct sw_need {
    sw_day from, confirmed;
    sw_day until; /* the day on which it was found to cope again, or SW_DAY_NEVER */
};

/* All that is recorded about one household or area, in order of time. */
struct sw_subject_record {
    SW_ROWS(struct sw_entry) entries;
    SW_ROWS(struct sw_need) needs;
    /* Up to this day the entries do not match the household's events, because its case came from a
     * merged household or a member was erased. Otherwise 0. */
    sw_day blurred_until;
};

/* The earlier opinions on a family, by which the next informant's vote is predicted. */
struct sw_opinions {
    bool is_in_need; /* the family is known to be in need; only opinions of such times count then */
    uint8_t own;     /* this informant's vote (an enum sw_vote), or VOTE_NONE */
    uint8_t copes;   /* the "can cope" votes of others, up to 2 */
    bool has_needy;  /* another informant has voted "cannot cope" */
};

/* The classes of earlier opinions. Classes 0 to 2 are the number of others' "can cope" votes. */
enum { OTHER_VOTED_NEEDY = 3, SELF_VOTED_COPES, SELF_VOTED_NEEDY, OPINION_CLASSES };

/* A sum and the number of its terms. */
struct sw_mean {
    double sum, n;
};

struct sw_outcomes {
    const struct sw_ruleset *rules;
    struct sw_intern subjects, voters;
    SW_ROWS(struct sw_subject_record) records; /* indexed by the ids in `subjects` */
    struct sw_buf key;
    /* The days on which a household was merged into another and its open case moved with it. That
     * case's whole history is then filed under the other household. */
    SW_ROWS(sw_day) merge_days;

    /* The share of "cannot cope" votes: in all, and by need and by the class of the opinions. */
    struct sw_mean needy, needy_after[2][OPINION_CLASSES];
    double questions;           /* about households */
    struct sw_mean asking_days; /* from an alert to the informants' decision */
    struct sw_mean visit_days;  /* from the call for a visit to its finding */
    struct sw_mean visits[2];   /* per visited case, below and at the highest level */
    struct sw_mean named;       /* answers that name households, per case of an area */
};

/* Returns a mean, drawn towards `prior` as if that had been observed twice. */
static inline double sw_mean_or(struct sw_mean m, double prior)
{
    return (m.sum + 2 * prior) / (m.n + 2);
}

/* Returns the record of a household or area of the engine. It is empty if there was no case. */
const struct sw_subject_record *sw_outcomes_of(const struct sw_outcomes *o, struct sw_engine *e,
                                               uint32_t subject);
/* Checks whether `day` is one of the `merge_days`. */
bool sw_outcomes_is_merge_day(const struct sw_outcomes *o, sw_day day);
/* Returns the period of need that contains the day, or NULL. */
const struct sw_need *sw_need_on(const struct sw_subject_record *r, sw_day day);
/* Adds a vote to the opinions. Votes other than "can cope" and "cannot cope" are ignored. */
void sw_opinions_add(struct sw_opinions *o, bool is_own, uint8_t vote);
/* Returns the chance that an informant votes "cannot cope" after these opinions. */
double sw_needy_chance(const struct sw_outcomes *o, const struct sw_opinions *earlier);

#endif

/* voting.h - the voting policy, which says how informants' answers decide whether a household is
 * visited. One rule file states it under `voting:`. Private to rules/, engine/ and explain/. */
#ifndef RULES_VOTING_H
#define RULES_VOTING_H

#include "core/rules/rules.h"

/* What the county has found out about a household before its present case is decided. */
enum sw_earlier_finding {
    EARLIER_NOTHING,
    EARLIER_COPES, /* an informant or a visit has found that it copes */
    EARLIER_VISIT  /* a visit has found that it copes, and only the same causes have grown since */
};

/* The facts about a case by which a policy's row is chosen. */
struct sw_voting_case {
    int32_t rule_ask; /* the `ask` setting of the case's rules */
    enum sw_earlier_finding earlier;
    /* its only new causes are rules with `again`, such as the lines for the sum of costs */
    bool has_only_sums;
    double points;      /* the points of its hits, multiplied by the policy's weights */
    bool is_serious;    /* the case is orange or red, so no policy lets informants vote on it */
    bool was_seen;      /* the last visit found that the household can cope */
    double seen_points; /* its points at that visit */
};

/* One row of a policy: four conditions, and the votes for a case that meets them all. */
struct sw_quorum {
    int32_t rule_ask;              /* 0 matches any */
    enum sw_earlier_finding after; /* at least this finding */
    bool only_sums;
    double below; /* points below this; 0 matches any */

    int32_t visit; /* "cannot cope" votes that send somebody; 0 to visit without asking */
};

struct sw_voting {
    /* At the lowest level, multiplies the further points (`again.more` of a rule) after which a
     * household that was found to cope is asked about again. */
    double again;
    /* Earlier findings no longer count once the points are this many times those at the last visit,
     * and also this many points more. With 0 times they always count. */
    double outgrown_times, outgrown_points;
    /* the factor for the points of each category, by its index; NULL if all are 1 */
    double *weight;
    struct sw_quorum *row; /* the first that matches applies */
    size_t n;
};

/* The keys of the policy. */
extern const struct sw_keys sw_voting_keys;
/* The policy of rules that state none. It has no rows. */
extern const struct sw_voting sw_default_voting;

/* Checks whether the burden has grown well beyond what the last visitor saw. `policy` may be NULL.
 */
bool sw_has_outgrown_visit(const struct sw_voting *policy, const struct sw_voting_case *c);
/* Returns how many "cannot cope" votes send somebody, or 0 to visit without asking. If `policy` is
 * NULL or none of its rows matches, one vote does. */
int32_t sw_votes_for_visit(const struct sw_voting *policy, const struct sw_voting_case *c);

#endif

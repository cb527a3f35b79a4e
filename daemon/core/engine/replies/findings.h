/* findings.h - turns what a visit has found into an action on the household's case. */
#ifndef ENGINE_REPLIES_FINDINGS_H
#define ENGINE_REPLIES_FINDINGS_H

#include "core/engine/cases/visits.h"

/* What one visit has found. The visit itself is already in the household's history. */
struct sw_finding {
    uint32_t household;
    uint32_t visitor;         /* a cadre, or SW_NONE if the record names none */
    sw_time at;               /* when the visit was made */
    enum sw_case_event event; /* ON_NEEDS_HELP, ON_HELPED or ON_NOT_TRUE */
    struct sw_str text;       /* the words for the case's step */
    bool is_first_hand;       /* the visitor has sent the record, and not a feed or a colleague */
};

/* Applies the finding of a new event, if that is a `visit.done` with the field `needy`. */
void sw_finding_follow_event(struct sw_engine *e, const struct sw_envelope *env,
                             const struct sw_event *ev);

/* Returns the household whose facts an event is about to correct, if its author has found need
 * there today and no alert awaits a visit. Otherwise returns SW_NONE, as for a late form, whose
 * facts may meet a bill that the visitor has not seen. */
uint32_t sw_finding_before_facts(struct sw_engine *e, const struct sw_envelope *env);
/* Confirms any alert that those facts have raised, because the visitor has seen its cause. */
void sw_finding_after_facts(struct sw_engine *e, uint32_t household);

#endif

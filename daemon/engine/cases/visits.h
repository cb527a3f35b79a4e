/* visits.h - connects the `visit.done` events of a household with its case. */
#ifndef ENGINE_CASES_VISITS_H
#define ENGINE_CASES_VISITS_H

#include "engine/cases/cases.h"

/* The fields of one `visit.done` event. A text is empty if the event lacks it. */
struct sw_visit_record {
    struct sw_str route, visitor;
    bool is_rated, is_needy;
};

/* Reads the values of a `visit.done` event. */
struct sw_visit_record sw_visit_record_of(const struct sw_engine *e, const struct sw_value *value);
/* Checks whether the case waits for a first finding on its alert. */
bool sw_case_awaits_visit(const struct sw_engine *e, const struct sw_case *c);
/* Records the visit, if any, that a cadre's finding stands for. Call it before the case moves. */
void sw_case_record_visit(struct sw_engine *e, const struct sw_case *c, uint32_t cadre);
/* Checks whether the household is known to be in need, and nobody has proposed to end its help. */
bool sw_need_is_known(const struct sw_engine *e, uint32_t household);
/* Reports the household if the event is a visit from a feed or a table that has found new need. */
void sw_visit_follow(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev);

#endif

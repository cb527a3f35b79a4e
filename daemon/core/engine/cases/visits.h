/* visits.h - connects the `visit.done` events of a household with its case. */
#ifndef ENGINE_CASES_VISITS_H
#define ENGINE_CASES_VISITS_H

#include "core/engine/cases/cases.h"

/* The fields of one `visit.done` event. A text is empty if the event lacks it. */
struct sw_visit_record {
    struct sw_str route, visitor;
    bool is_rated, is_needy;
};

/* Reads the values of a `visit.done` event. */
struct sw_visit_record sw_visit_record_of(const struct sw_engine *e, const struct sw_value *value);
/* Checks whether the case waits for a first finding on its alert. */
bool sw_case_awaits_visit(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the household is known to be in need, and nobody has proposed to end its help. */
bool sw_need_is_known(const struct sw_engine *e, uint32_t household);

/* What sent somebody to the house. */
enum sw_visit_route { BY_ALERT, BY_LIST, BY_OTHER, ROUTES };

/* One visit to a household. All records of the same day count as one visit, because a cadre may
 * both fill in the visit form and answer the case. */
struct sw_visit {
    sw_day day;
    enum sw_visit_route route;
    bool is_rated, is_needy;
};

/* Replaces *v by the household's first visit after v->day. Returns false if there is none up to the
 * day `last`. */
bool sw_visit_next(const struct sw_engine *e, uint32_t household, sw_day last, struct sw_visit *v);
/* Checks whether a visit that no alert had ordered found need in a family that was not monitored.
 */
bool sw_visit_is_find(const struct sw_engine *e, uint32_t household, const struct sw_visit *v);
/* Checks whether the household has an alert for which nobody has visited it yet. */
bool sw_awaits_alert_visit(const struct sw_engine *e, uint32_t household);
/* Returns the day of the household's newest visit up to today, or 0 if there is none. */
sw_day sw_last_visit(const struct sw_engine *e, uint32_t household);
/* Returns the day of the household's earliest visit for the income list from `first` on, or 0. */
sw_day sw_list_visit_since(const struct sw_engine *e, uint32_t household, sw_day first);

/* A visit number identifies a household without a case in texts. It is written with a leading
 * zero, which no case number has. */
#define SW_VISIT_NUMBER "0%u"
enum { VISIT_NUMBER_LENGTH = 7 };

/* Returns the household's visit number. It is a hash of the id, so it survives restarts and
 * restores, and a mistyped one almost never fits a neighbour. Two households may share one. */
uint32_t sw_visit_number(const struct sw_engine *e, uint32_t household);
/* Returns the visit number of the household with this id, which need not be registered. */
uint32_t sw_visit_number_of(struct sw_str id);

#endif

/* case.h - cases, open and closed, as the engine has them today.
 * Layer: view. A case is named by its index, and the results need the engine. */
#ifndef VIEW_CASE_H
#define VIEW_CASE_H

#include "api/resource.h"

/* Its lists need a viewer. */
extern const struct sw_resource sw_case_resource;

extern const struct sw_result_type sw_case_type, sw_listed_case_type;
/* Writes the fields of sw_case_type, none of which changes with the mere passing of time. A viewer
 * who sees the case in brief gets no score or rules, and an informant not even the cause. */
void sw_case_put(const struct sw_result *out, uint32_t index);
/* Writes the fields of sw_listed_case_type, which adds the time left and the rank in a storm.
 * Takes O(open cases) if the case's alert is held. */
void sw_listed_case_put(const struct sw_result *out, uint32_t index);

/* A listed case, with what it asks of the viewer, the possible answers, and advice. */
extern const struct sw_result_type sw_case_work_type;
/* Writes its fields for the case with this number, which the viewer may see at least in brief.
 * Returns the name of the rule that set the level, or an empty string. */
struct sw_str sw_case_work_put(const struct sw_result *out, int64_t number);
/* Checks whether the viewer is or acts for the owner of the open case `number`, or was asked about
 * that case, or is in its village's team, or is the household's cadre while a new alert awaits a
 * visit. */
bool sw_viewer_is_responsible(const struct sw_engine *e, const struct sw_viewer *v, int64_t number);
/* Writes what paper forms say of a case's subject: "county", "township" and "village", and for a
 * household "head", "group", "address", "phone", "monitored_since", "is_notice_held" and "means"
 * with identity numbers. The caller has checked that the viewer may see the whole case. */
void sw_case_family_put(const struct sw_result *out, int64_t number);

enum sw_own_cases {
    SW_CASES_TO_ANSWER,  /* the highest level first, and then by deadline */
    SW_CASES_RUNNING_ON, /* those that need nothing soon, in the same order */
    SW_CASES_ADVISED,    /* those that wait for the votes of others, in the same order */
    SW_CASES_HELD        /* those in the viewer's charge that a storm holds, by rank */
};
/* Writes one page of the viewer's own cases to the open array, and returns the number of all. The
 * viewer needs no permission for these. */
uint32_t sw_own_cases_put(const struct sw_result *out, enum sw_own_cases which,
                          struct sw_paging *paging);

extern const struct sw_result_type sw_waiting_family_type;
/* Writes to the open array every family that sw_family_awaits() something, in an area or, with
 * SW_NONE, anywhere. The highest level comes first, and then the earliest deadline. The caller has
 * checked the reader's permission. */
void sw_waiting_families_put(const struct sw_result *out, uint32_t area);

/* The stages into which the workflow's states are grouped for people, in their usual order. A case
 * may skip stages, or return to an earlier one. */
enum sw_case_stage {
    SW_STAGE_ALERT, /* the alert was raised; informants may be asked before anybody visits */
    SW_STAGE_VISIT,
    SW_STAGE_REVIEW, /* the village, township and county decide whether to monitor the household */
    SW_STAGE_HELP,
    SW_STAGE_CLEARANCE, /* ending the help was proposed or approved, and is checked again later */
    SW_STAGE_CLOSED,
    SW_STAGES
};
extern const struct sw_result_type sw_case_stage_type;
/* Returns the stage of the workflow state with this name, or SW_STAGES if there is no such state.
 */
enum sw_case_stage sw_case_stage_of(const struct sw_engine *e, struct sw_str state);
/* Returns the borrowed `button` label that cases.yaml gives to an event in a state, both given by
 * name, or an empty string. */
struct sw_str sw_move_label(const struct sw_engine *e, struct sw_str state, struct sw_str event);
/* Returns the borrowed label of the measure of help with this name, or `name` if there is none. */
struct sw_str sw_measure_label(const struct sw_engine *e, struct sw_str name);

#endif

/* fact_corrections.h - visitors' corrections of a household's facts, and those that wait for a
 * second person. Private to engine/. */
#ifndef ENGINE_SUBMISSIONS_FACT_CORRECTIONS_H
#define ENGINE_SUBMISSIONS_FACT_CORRECTIONS_H

#include "engine/notify/notify.h"
#include <shouwang/engine/household.h>

/* A correction that would lower an orange or red level, and is not in force until approved. */
struct sw_correction {
    int64_t number; /* the position in the log of the input that proposed it */
    sw_time at;
    uint32_t household;
    uint32_t by;     /* the visitor, as the index of a cadre */
    char facts[104]; /* the new values, as a JSON object */
};

enum { CORRECTABLE_FACTS = 3 };
/* The names of the facts that a visitor may correct: income, size and savings. */
extern const char *const sw_correctable_facts[CORRECTABLE_FACTS];
/* The persisted table of waiting corrections. */
extern const struct sw_persisted_table sw_correction_table;

/* Returns the access that the roles of the person with the phone `number` (an id in the register's
 * texts) give to a household. Sets *may_approve to whether one of them has the workbench. */
enum sw_household_access sw_access_by_roles(const struct sw_engine *e, uint32_t household,
                                            uint32_t number, bool *may_approve);
/* Returns the access that a team's role of people.yaml gives to the households of its area. */
enum sw_household_access sw_access_of_role(const struct sw_engine *e, uint8_t role);
/* Returns waiting correction `i`, counting from the oldest, or NULL after the last. */
const struct sw_correction *sw_correction_at(const struct sw_engine *e, uint32_t i);
/* Applies SW_CORRECTION_ADD. The facts take effect at once unless they would lower an orange or red
 * level. Refuses a bad value, a person without access, and an informant's correction of anything
 * but savings. */
enum sw_verdict sw_correction_add(struct sw_engine *e, const struct sw_envelope *env);
/* Applies SW_CORRECTION_APPROVE or SW_CORRECTION_DECLINE. Refuses a person without the workbench
 * in the household's area, and the approval of one's own correction. */
enum sw_verdict sw_correction_decide(struct sw_engine *e, const struct sw_envelope *env);
/* Drops the waiting corrections of households that were merged into others. */
void sw_corrections_drop_merged(struct sw_engine *e);

#endif

/* fact_corrections.h - visitors' corrections of a household's facts. Private to engine/. */
#ifndef ENGINE_SUBMISSIONS_FACT_CORRECTIONS_H
#define ENGINE_SUBMISSIONS_FACT_CORRECTIONS_H

#include "core/engine/benefits/claims.h"
#include "core/engine/cases/household.h"
#include "core/engine/notify/notify.h"
#include "core/engine/state/review_items.h"

/* Reads the `text` that a visitor typed for a correctable fact, and writes it as a member of an
 * open object. If it is not a valid value, writes nothing and explains that in *err. */
enum sw_refusal sw_typed_fact_put(struct sw_jw *w, const struct sw_field *f, struct sw_str text,
                                  struct sw_err *err);
/* Returns the access that the roles of the person with the phone `number` (an id in the register's
 * texts) give to a household. */
enum sw_household_access sw_access_by_roles(const struct sw_engine *e, uint32_t household,
                                            uint32_t number);
/* Returns the access that a team's role of people.yaml gives to the households of its area. */
enum sw_household_access sw_access_of_role(const struct sw_engine *e, uint8_t role);
/* Returns one bit for each fact of the member `person` or, if that is SW_NONE, of the household,
 * whose value was stated after the time `since`. Returns 0 if `since` is 0. */
uint64_t sw_facts_stated_since(const struct sw_engine *e, uint32_t household, uint32_t person,
                               sw_time since);
/* Applies SW_CORRECTION_ADD. Refuses a bad value, a person without access, and an informant's
 * correction of anything but savings. Leaves out the facts that were stated again while the form
 * waited on a phone. */
enum sw_verdict sw_correction_add(struct sw_engine *e, const struct sw_envelope *env);

#endif

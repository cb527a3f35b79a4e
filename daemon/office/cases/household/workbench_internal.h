/* workbench_internal.h - handlers and helpers of the operations that exist for the workbench.
 * Private to api/nouns/. */
#ifndef API_NOUNS_WORKBENCH_INTERNAL_H
#define API_NOUNS_WORKBENCH_INTERNAL_H

#include "api/access/audit.h"
#include "api/daemon.h"
#include "office/cases/pages.h"
#include "office/register/household.h"

/* Returns the `newest` steps of a case, newest first, or with 0 all of them, oldest first. A row
 * whose number is 0 follows the last. Sets call->has_store_failed if the store does not answer. */
const struct sw_step_row *sw_case_steps(struct sw_call *call, int64_t number, uint32_t newest);

/* how many of a household's newest audit records are searched for a change */
enum { SW_CHANGES_SEARCHED = 500 };
/* Returns the register's entry of the household *id, and replaces *id by the form in which the
 * register has it. Records an error and returns NULL if the caller has less access than `least`. */
const struct sw_household *sw_call_find_household(struct sw_call *call, struct sw_str *id,
                                                  enum sw_household_access least);
/* Reads from a household's audit records who has added to its history, newest first. `id` is
 * spelt as in the register. */
const struct sw_record_author *sw_household_authors(struct sw_call *call, struct sw_str id);

/* Queues a correction of a household's facts, typed as for a visit. A local caller names the cadre
 * in the argument "by". */
enum sw_status sw_household_facts_submit(struct sw_call *call, struct sw_str id,
                                         struct sw_str facts, struct sw_str reason);

struct sw_typed_visit;

/* Checks the verdict and the measure of a visit, and sets `needy` from them. */
enum sw_status sw_visit_answers_check(struct sw_call *call, uint32_t household,
                                      struct sw_typed_visit *v);
/* Queues the verdict of a checked visit to the household `id`, and defers the report of new need
 * and the measure. `is_repeat` says that an earlier request has recorded this visit. Returns where
 * to catch a refusal of the visit's facts, so that it becomes a note and stops nothing. */
struct sw_str *sw_visit_answers_submit(struct sw_call *call, struct sw_str id,
                                       const struct sw_typed_visit *visit, bool is_repeat);

#endif

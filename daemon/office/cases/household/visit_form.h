/* visit_form.h - the form in which a visit is recorded, and the case that it answers.
 * Layer: view. Households and cases are given by their index. */
#ifndef VIEW_VISIT_FORM_H
#define VIEW_VISIT_FORM_H

#include "core/result/result.h"

struct sw_case;
struct sw_claims;

extern const struct sw_result_type sw_visit_form_type;

/* Checks whether the household is in the register, and the viewer has staff access to it. */
bool sw_viewer_may_visit(const struct sw_result *out, uint32_t household);
/* Writes the fields of sw_visit_form_type. */
void sw_visit_form_put(const struct sw_result *out, uint32_t household,
                       const struct sw_claims *claims);
/* Returns the household's open case, or else its routine case, or else SW_NONE. */
uint32_t sw_current_case(const struct sw_engine *e, uint32_t household);
/* Returns the subject, opening time and state that the household's case will have once a visit has
 * found need. A measure is checked against these. */
struct sw_case sw_case_after_visit(const struct sw_engine *e, uint32_t household);
/* Returns the pseudonym of the number to call: the one that a visitor has confirmed, or else the
 * register's for the household or a member. Returns an empty text if there is none. */
struct sw_str sw_family_phone(const struct sw_engine *e, uint32_t household);
/* Adds "family_phone" and, unless `number` is 0, that case's "can_visit" to an item of the viewer's
 * list of work. `household` is SW_NONE if the case is about an area. */
void sw_visit_card_put(const struct sw_result *out, uint32_t household, int64_t number);

#endif

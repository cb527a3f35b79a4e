/* explain_internal.h - declarations shared by the files that explain a household. Private to
 * explain/. */
#ifndef EXPLAIN_EXPLAIN_INTERNAL_H
#define EXPLAIN_EXPLAIN_INTERNAL_H

#include "base/text/number.h"
#include "core/engine/cases/cases.h"
#include "core/result/result.h"

enum sw_verdict_of { OF_FALSE, OF_TRUE, OF_UNKNOWN, OF_ERROR };

/* Evaluates a condition in frame `f`. If `error` is not NULL, it receives the untranslated message
 * when the result is OF_ERROR, and NULL otherwise. */
enum sw_verdict_of sw_condition_of(const struct sw_prog *condition, struct sw_frame *f,
                                   const char **error);

/* ---- writing an explanation --------------------------------------------------------------- */

extern const struct sw_result_type sw_rule_category_type, sw_explained_rule_type,
    sw_explained_value_type, sw_explained_param_type, sw_explained_fact_type,
    sw_explained_stream_type, sw_explained_claim_type, sw_related_case_type,
    sw_explained_visits_type;

/* Gives the result into which a struct sw_page is written. */
#define RESULT_OF(p) (&(const struct sw_result){&(p)->w, (p)->view->rules, (p)->view, NULL})

/* Checks whether the rule applies to the subject and was asked for. */
static inline bool sw_is_explained(const struct sw_page *p, uint32_t rule)
{
    return sw_on_page(p, rule) && (p->rule == SW_NONE || p->rule == rule);
}

/* Converts a value to a number in yuan, days or no unit. Returns false if the value is not numeric
 * or not finite. */
bool sw_value_as_number(struct sw_value v, double *out);
/* Writes the fields of a value. `fact` is its declaration if it is a household's fact, or NULL. */
void sw_explain_value(struct sw_page *p, const struct sw_field *fact, struct sw_value v);
/* Writes an object for each parameter that the rule reads. */
void sw_explain_params(struct sw_page *p, const struct sw_rule *r);
/* Writes an object for each fact of a household that the rule reads. */
void sw_explain_facts(struct sw_page *p, const struct sw_rule *r);
/* Writes an object for each type of event that the explained rules read of a household, and for
 * each that is reported for its area. */
void sw_explain_streams(struct sw_page *p);
/* Writes the fields that explain one rule. p->frame must be set to the explained day. */
void sw_explain_rule(struct sw_page *p, uint32_t rule);
/* Writes an object for each claim of a household. If one rule was asked for,
 * that includes the members who have no claim. */
void sw_explain_claims(struct sw_page *p);
/* Returns the next open case of an area around the subject or inside it, or SW_NONE after the last.
 * *area is the position of the search, and begins as 0. */
uint32_t sw_next_related_case(const struct sw_page *p, uint32_t *area);
/* Writes an object for each of those cases. */
void sw_explain_related_cases(struct sw_page *p);
/* Writes the fields about a household's visits. */
void sw_explain_visits(struct sw_page *p);

#endif

/* explanation.h - prints, as readable text, why a household or area has its score and level. */
#ifndef CASES_EXPLANATION_H
#define CASES_EXPLANATION_H

#include <shouwang/base/json.h>
#include <stdio.h>

/* Prints the JSON of sw_engine_explain() as a page in the current language. Rules are grouped by
 * how close they are to holding, and those far from it get one line each. If the JSON has only one
 * rule, that rule is printed in full. A summary has only the rules that hold. */
void sw_explanation_print(const struct sw_json *root, FILE *out);
/* Prints only the level, the open case and the rules that hold. */
void sw_explanation_print_state(const struct sw_json *root, FILE *out);

#endif

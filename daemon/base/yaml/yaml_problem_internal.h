/* yaml_problem_internal.h - helpful messages for YAML syntax errors. Private to base. */
#ifndef BASE_YAML_PROBLEM_INTERNAL_H
#define BASE_YAML_PROBLEM_INTERNAL_H

#include <shouwang/base/diag.h>

/* A syntax error from libyaml: the message `problem` at position `at`, found while parsing a
 * construct that starts at `began` (line 0 if unknown). */
struct sw_yaml_problem {
    const char *problem;
    struct sw_place at, began;
};

/* Adds one error to `diag` that explains a libyaml error, at the likely position of the mistake. */
void sw_yaml_report_problem(const struct sw_yaml_problem *p, struct sw_diag *diag);
/* Checks a file for Unicode spaces in places where YAML needs an ASCII space. Reports the first one
 * in `diag` and returns false, or returns true if there is none. */
bool sw_yaml_check_blanks(struct sw_place whole, struct sw_diag *diag);
/* Returns the column of a full-width colon that was typed after a key instead of ':', or 0. */
uint32_t sw_yaml_wide_colon(struct sw_str line);

#endif

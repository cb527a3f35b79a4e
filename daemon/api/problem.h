/* problem.h - the stable codes of errors, and their documents (RFC 9457).
 *
 * Each status has a general code. A finer one exists only where a client would act differently.
 * Layer: api. */
#ifndef API_PROBLEM_H
#define API_PROBLEM_H

#include <shouwang/base/json.h>

struct sw_problem {
    int status;
    const char *code;
    const char *meaning; /* English text for OpenAPI */
};
/* All codes, ending with an entry whose code is NULL. The first of a status is its general one. */
extern const struct sw_problem sw_problems[];

/* Writes the members of a problem document. It gets the general code of `status`, unless `finer`
 * is an entry with that status. */
void sw_problem_put(struct sw_jw *w, int status, const struct sw_problem *finer,
                    struct sw_str detail);

#endif

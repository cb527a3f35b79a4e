/* troubles.h - finds the trouble for which a family still awaits help. */
#ifndef ENGINE_CASES_TROUBLES_H
#define ENGINE_CASES_TROUBLES_H

#include "core/engine/cases/cases.h"

/* A cause that sets a level by itself, or all of a family's costs together. */
struct sw_trouble {
    uint32_t rule;       /* the cause or the largest cost; SW_NONE if there is no trouble */
    uint64_t categories; /* a measure for any of these fits */
    sw_day since;
    uint8_t level;
};

/* Returns an orange or red trouble that has had no fitting measure. Only the gravest of those that
 * were without help when need was last found are considered. */
struct sw_trouble sw_unhelped_trouble(const struct sw_engine *e, const struct sw_case *c);
/* Checks whether the case has no measure at all, or none since a trouble that awaits help arose. */
bool sw_case_lacks_help(const struct sw_engine *e, const struct sw_case *c);

#endif

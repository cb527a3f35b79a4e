/* steps.c - the table of case step kinds, and lookup by stored name. */
#include "core/rules/workflow/steps.h"

const struct sw_step_kind sw_step_kinds[SW_STEP_KINDS] = {
#define STEP(name, word, chinese, english, says) {word, chinese, english, says},
    SW_STEPS(STEP)
#undef STEP
};

enum sw_step sw_step_by_name(struct sw_str word)
{
    enum sw_step s = 0;

    while (s < SW_STEP_KINDS && !sw_str_is(word, sw_step_kinds[s].word))
        s++;
    return s;
}

/* causes.h - which rule is named as the cause of a level, in messages, lists and reports alike. */
#ifndef RULES_CAUSES_H
#define RULES_CAUSES_H

#include "core/rules/rules.h"

/* Checks whether a rule by itself raises its subject to `level` or above. A rule that depends on
 * other rules does not count, because one of those should be named as the cause. */
static inline bool sw_rule_sets_level(const struct sw_ruleset *rs, uint32_t rule, uint8_t level)
{
    struct sw_rule_set alone = {{0}};

    sw_rules_add(&alone, rule);
    return rs->rule[rule].hard > 0 && rs->rule[rule].hard >= level &&
           memcmp(&alone, &rs->needs[rule], sizeof(alone)) == 0;
}

/* Checks whether a rule compares the sum of other rules' points with a line. */
static inline bool sw_rule_is_sum_line(const struct sw_rule *rule)
{
    const uint32_t *others;

    return rule->again_after > 0 && sw_prog_rules(rule->when, &others) > 0;
}

#endif

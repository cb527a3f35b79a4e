/* words.h - what describe.c, which tells a rule to those who sign it, shares with detail.c, which
 * tells it to technicians. Private to rules. */
#ifndef RULES_DESCRIBE_INTERNAL_H
#define RULES_DESCRIBE_INTERNAL_H

#include "rules/rules.h"
#include <shouwang/rules/describe.h>

/* A parameter's number with its unit. */
void sw_param_put(const struct sw_param *p, struct sw_value v, struct sw_buf *out);

/* The programs of a rule that decide about its subject, by their keys in the rule file. */
enum { WHEN, CLEAR, SCORE, AGAIN, LIST, RULE_PROGS };
extern const char *const sw_rule_progs[RULE_PROGS];
/* NULL: the rule has none. */
const struct sw_prog *sw_rule_prog(const struct sw_rule *rule, size_t which);
/* The session it belongs to: a list is about households, whatever its rule is about. */
const struct sw_lang *sw_rule_prog_lang(const struct sw_ruleset *rs, const struct sw_rule *rule,
                                        size_t which);
/* Which streams they name through sw_prog_streams() or sw_prog_absences(). */
typedef size_t sw_ids_of(const struct sw_prog *p, const uint16_t **ids);
void sw_rule_streams(const struct sw_rule *rule, sw_ids_of *of, bool has[SW_STREAMS_MAX]);
bool sw_rule_uses_param(const struct sw_rule *rule, uint32_t param);

#endif

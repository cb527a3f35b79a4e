/* term.h - the county's name for monitored households, which is `term` in messages.yaml.
 * Layer: rules.
 *
 * Sources, rule files and stored steps always say SW_USUAL_TERM. It is replaced only where text is
 * presented, so a change of the setting rewrites no record. */
#ifndef RULES_TERM_H
#define RULES_TERM_H

#include <shouwang/rules/ruleset.h>

#define SW_USUAL_TERM "监测对象"

/* Returns the county's term, which is a constant. */
struct sw_str sw_county_term(const struct sw_ruleset *rs);
/* Replaces the usual term by the county's in `text`, from the byte `from` on. */
void sw_reword(const struct sw_ruleset *rs, struct sw_buf *text, size_t from);

#endif

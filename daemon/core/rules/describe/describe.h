/* describe.h - describes rules in readable text, for the officials that approve them.
 * Layer: rules. Reads a compiled ruleset and evaluates nothing. */
#ifndef RULES_DESCRIBE_H
#define RULES_DESCRIBE_H

#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <shouwang/rules/ruleset.h>

/* Returns true if the rule is enabled and reads the stream. Sets *fields to the fields that it
 * reads, one bit per field index. */
bool sw_rule_fields(const struct sw_ruleset *rs, size_t rule, uint16_t stream, uint64_t *fields);
/* Returns the rule name most similar to `name`, for a "did you mean" hint, or an empty string if
 * none is similar. */
struct sw_str sw_rule_nearest(const struct sw_ruleset *rs, struct sw_str name);

/* Appends a complete Chinese description of the rule to `out`, in several lines, for approval.
 * Returns false if a name or function has no Chinese label; its source text then appears in
 * backquotes. */
bool sw_rule_describe(const struct sw_ruleset *rs, size_t rule, struct sw_buf *out);
/* Stores a fingerprint of each rule in the array, which needs sw_ruleset_rules() elements. Rules
 * with equal fingerprints evaluate identically, even in different rulesets. A rule's name and
 * message do not affect its fingerprint. */
void sw_rules_fingerprint(const struct sw_ruleset *rs, uint64_t *fingerprint);

/* Appends a Chinese description of the differences between `old` and `now` to `out`, for approval.
 * Every change that affects the daemon's behaviour is included. Returns whether there is any. */
bool sw_ruleset_compare(const struct sw_ruleset *old, const struct sw_ruleset *now,
                        struct sw_buf *out);
/* Returns the parameters, rules and other keys that differ, with their old and new values, as a
 * list of field_changes.h. */
struct sw_str sw_ruleset_changes(const struct sw_ruleset *old, const struct sw_ruleset *now,
                                 struct sw_arena *arena);

#endif

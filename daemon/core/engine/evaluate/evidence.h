/* evidence.h - finds what a rule reads, for steps and explanations. Private to engine/ and
 * explain/. */
#ifndef ENGINE_EVALUATE_EVIDENCE_H
#define ENGINE_EVALUATE_EVIDENCE_H

#include "core/engine/evaluate/evaluate.h"

enum { NEWEST = 6 };

/* A subject's newest events of one type up to the day being explained, the newest first. */
struct sw_newest {
    size_t n;
    size_t count; /* the number of all its events of the type, including older ones */
    sw_day day[NEWEST];
    const struct sw_value *field[NEWEST];
};

/* Stores in `out` the indexes of the parameters (BANK_PARAMS) or household facts (BANK_HOUSEHOLD)
 * that the rule reads, each once and at most `most` of them. Returns their number. */
size_t sw_rule_slots(const struct sw_rule *r, unsigned bank, uint32_t *out, size_t most);
/* Returns the source, such as a policy document, that the rule files cite for the value of the
 * parameter on `day`. */
struct sw_str sw_param_source_on(const struct sw_param *param, sw_day day);
/* Returns the label, or the name if there is no label. */
struct sw_str sw_label_or_name(struct sw_str label, struct sw_str name);
/* Returns the item that a field's value stands for, or NULL if it is no enum. An enum value does
 * not carry its type, so it is looked up through the field. */
const struct sw_enum_item *sw_field_item(const struct sw_field *f, struct sw_value v);
/* Checks whether the evidence may have a fact. It leaves out the name of the head of the household,
 * which may only be shown masked, and the built-in `members`, which schema.yaml does not declare.
 */
bool sw_is_shown_fact(const struct sw_ruleset *rs, uint32_t slot);
/* Checks whether the evidence may have a field of an event. Persons, areas and free text are left
 * out, because offices did not report them for such display. */
bool sw_is_shown_field(const struct sw_field *f);
/* Finds the newest events in two passes, so that the fields of the older ones are never decoded. */
struct sw_newest sw_newest_events(struct sw_page *p, const struct sw_stream *st);
/* Sets seen[i] for each stream i that the rule reads. */
void sw_rule_mark_streams(const struct sw_rule *r, bool seen[SW_STREAMS_MAX]);

#endif

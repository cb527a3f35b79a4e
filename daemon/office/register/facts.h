/* facts.h - reads today's facts of a household or person by name. Private to view/. */
#ifndef VIEW_FACTS_H
#define VIEW_FACTS_H

#include "core/engine/state/state.h"
#include "core/result/fact.h"

struct sw_facts {
    const struct sw_stream *stream; /* NULL if schema.yaml declares no such facts */
    struct sw_value value[SW_FIELDS_MAX];
};

/* One fact. If schema.yaml does not declare it, `field` is NULL and the value is unknown. */
struct sw_named_fact {
    const struct sw_field *field;
    struct sw_value value;
};

/* Reads the facts of a household. */
void sw_facts_of_household(const struct sw_engine *e, uint32_t household, struct sw_facts *out);
/* Reads the facts of a person who has a household. */
void sw_facts_of_person(const struct sw_engine *e, uint32_t person, struct sw_facts *out);
/* Returns the fact with this name. */
struct sw_named_fact sw_fact_named(const struct sw_facts *all, const char *name);
/* Returns the number of a household's members as its facts state it, or else the number of its
 * registered persons. */
int64_t sw_member_count(const struct sw_engine *e, uint32_t household, const struct sw_facts *all);
/* Returns the estimate of savings that a fact states, or NULL if it is any other fact or value. */
const struct sw_choice *sw_savings_of(struct sw_named_fact fact);
/* Returns a fact's value as people read it, or an empty text if the value is unknown. The text lies
 * in the engine's arena or in the rules. */
struct sw_str sw_fact_text(struct sw_engine *e, const struct sw_field *f, struct sw_value v);
/* Returns the Chinese name of a field. The built-in fields have no label in schema.yaml. */
struct sw_str sw_field_label(const struct sw_field *f);

#endif

/* facts.h - reads today's facts of a household or person by name. Layer: engine. */
#ifndef ENGINE_STATE_FACTS_H
#define ENGINE_STATE_FACTS_H

#include <shouwang/engine/engine.h>
#include <shouwang/model/registry.h>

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
 * registered persons. Returns -1 if the size is unknown, since a head alone says nothing about it.
 */
int64_t sw_member_count(const struct sw_engine *e, uint32_t household, const struct sw_facts *all);
/* Returns that number plus those who have gone but still share the income, or -1. */
int64_t sw_income_heads(const struct sw_engine *e, uint32_t household, const struct sw_facts *all);

#endif

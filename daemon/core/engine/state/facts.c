/* facts.c - reads today's facts of a household or person by name. */
#include "core/engine/state/facts.h"
#include "core/engine/state/state.h"
#include "core/model/register/members.h"

void sw_facts_of_household(const struct sw_engine *e, uint32_t household, struct sw_facts *out)
{
    sw_day until[SW_FIELDS_MAX];

    out->stream = &e->rules->schema->streams[SW_FACTS];
    sw_household_facts(&e->registry, e->rules->schema, household, e->today, out->value, until);
}

void sw_facts_of_person(const struct sw_engine *e, uint32_t person, struct sw_facts *out)
{
    const struct sw_registry *r = &e->registry;
    struct sw_fact_filter filter = {.person = person, .last = sw_stamp(e->today, UINT16_MAX)};

    out->stream = e->rules->schema->persons;
    if (out->stream != NULL)
        sw_history_stated(&r->household[r->person[person].household].history, out->stream, filter,
                          out->value);
}

struct sw_named_fact sw_fact_named(const struct sw_facts *all, const char *name)
{
    uint32_t i = 0;
    const struct sw_field *f =
        all->stream == NULL ? NULL : sw_stream_field(all->stream, sw_str(name), &i);

    return (struct sw_named_fact){f, f == NULL ? sw_value_unknown(0) : all->value[i]};
}

int64_t sw_member_count(const struct sw_engine *e, uint32_t household, const struct sw_facts *all)
{
    struct sw_value stated = sw_fact_named(all, "members_n").value;
    uint32_t listed;

    if (stated.kind == SW_KINT)
        return stated.i;
    listed = sw_members_count(&e->registry, household);
    return listed + sw_left_since_income(&e->registry, e->rules->schema, household, e->today) > 1
               ? (int64_t)listed
               : -1;
}

int64_t sw_income_heads(const struct sw_engine *e, uint32_t household, const struct sw_facts *all)
{
    const int64_t size = sw_member_count(e, household, all);

    return size < 0
               ? -1
               : size + sw_left_since_income(&e->registry, e->rules->schema, household, e->today);
}

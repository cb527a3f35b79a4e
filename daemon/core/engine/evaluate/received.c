/* received.c - notes the fields of each record as it arrives, so that no question about them has to
 * read the whole county. No decision depends on the result, so it is not part of the digest. */
#include "core/engine/evaluate/received.h"
#include "core/engine/evaluate/evaluate_internal.h"
#include "core/model/register/facts.h"

static void note_values(struct sw_evaluator *ev, const struct sw_stream *st,
                        const struct sw_value *value)
{
    uint64_t fields = 0;

    for (uint32_t i = 0; i < st->n_fields; i++)
        fields |= (uint64_t)(value[i].kind != SW_KUNKNOWN) << i;
    while (ev->received.n <= st->id)
        *SW_ADD(ev->received) = (struct sw_received){0};
    ev->received.at[st->id].fields |= fields;
    ev->received.at[st->id].has_records = true;
}

static void note_records(struct sw_engine *e, uint32_t household, const struct sw_stream *st)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = st->id, .buffer = value, .need = UINT64_MAX};

    sw_history_open(&e->registry.household[household].history, &c);
    while (sw_history_next(st, &c))
        note_values(e->evaluator, st, c.field);
}

/* Notes a household's facts, including those that its events set. */
static void note_stated_facts(struct sw_engine *e, uint32_t household)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    const struct sw_fact_filter own = {.person = SW_NONE, .last = UINT32_MAX};
    struct sw_value value[SW_FIELDS_MAX];

    sw_history_stated(&e->registry.household[household].history, facts, own, value);
    note_values(e->evaluator, facts, value);
}

struct sw_received sw_received_of(const struct sw_engine *e, uint32_t stream)
{
    const struct sw_evaluator *ev = e->evaluator;

    return stream < ev->received.n ? ev->received.at[stream] : (struct sw_received){0};
}

void sw_received_note_event(struct sw_engine *e, uint32_t household, const struct sw_event *ev)
{
    if (!ev->has_data)
        return;
    note_values(e->evaluator, ev->stream, ev->value);
    for (const struct sw_setter *s = e->rules->schema->streams[SW_FACTS].setters; s != NULL;
         s = s->next) {
        if (s->events == ev->stream && (sw_received_of(e, SW_FACTS).fields >> s->fact & 1) == 0)
            note_stated_facts(e, household);
    }
}

void sw_received_note_register(struct sw_engine *e, uint32_t household)
{
    const struct sw_schema *schema = e->rules->schema;

    note_records(e, household, &schema->streams[SW_FACTS]);
    if (schema->persons != NULL)
        note_records(e, household, schema->persons);
}

void sw_received_recount(struct sw_engine *e)
{
    const struct sw_schema *schema = e->rules->schema;
    struct sw_stream_span spans[SW_STREAMS_MAX + 1];

    e->evaluator->received.n = 0;
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        const size_t n = sw_history_index(&e->registry.household[h].history, spans);

        note_stated_facts(e, h);
        for (size_t i = 0; i < n; i++)
            note_records(e, h, &schema->streams[spans[i].stream]);
    }
}

/* facts.h - the current value of each fact of a household or person, with its date and source.
 * Layer: model. The register states facts, and so do the event types that have `sets:` in
 * schema.yaml. The newest statement is in force. */
#ifndef MODEL_FACTS_H
#define MODEL_FACTS_H

#include <shouwang/model/history.h>

/* One entry of an event type's `sets:`. */
struct sw_setter {
    const struct sw_setter *next;
    const struct sw_stream *events;
    uint32_t fact;
    uint32_t field;        /* the event's field with the value, or SW_NONE to use `value` */
    struct sw_value value; /* may be unknown */
    /* Unless `when` is SW_NONE, only events apply whose enum field with this index has one of the
     * values whose bits are set in `among`. */
    uint32_t when;
    uint64_t among;
    int32_t undated_days; /* as in struct sw_schema */
};

/* The record that gave a fact its value. */
struct sw_fact_source {
    const struct sw_stream *stream; /* NULL if the fact was never stated */
    uint64_t key;
    uint32_t at; /* from sw_stamp() */
    bool is_imported;
};

/* Fills `value` like sw_history_stated(), and source[i] with the source of value[i]. Returns the
 * day of the first event after filter.last that sets one of the facts, or SW_DAY_NEVER. */
sw_day sw_facts_trace(const struct sw_history *h, const struct sw_stream *facts,
                      struct sw_fact_filter filter, struct sw_value *value,
                      struct sw_fact_source *source);
/* Checks whether statement `a` prevails over `b`. Tables often give only a day, so an event
 * prevails over an imported row of the same day. */
bool sw_source_is_newer(const struct sw_fact_source *a, const struct sw_fact_source *b);

#endif

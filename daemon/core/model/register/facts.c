/* facts.c - finds the newest statement of each fact.
 *
 * Events are never copied into the register. Reversing, replacing or retracting one therefore
 * restores the earlier value by itself. */
#include "core/model/register/facts.h"
#include <shouwang/model/replace.h>

struct trace {
    const struct sw_history *history;
    struct sw_fact_filter filter;
    struct sw_value *value;
    struct sw_fact_source *source;
    struct sw_fact_source *dated; /* like `source`, but without the rows of undated tables */
    sw_day next;
};

bool sw_source_is_newer(const struct sw_fact_source *a, const struct sw_fact_source *b)
{
    if (a->stream == NULL || a->stream->facts)
        return a->at > b->at;
    return b->is_imported ? sw_stamp_day(a->at) >= sw_stamp_day(b->at) : a->at >= b->at;
}

static void read_register(const struct sw_history *h, const struct sw_stream *facts,
                          struct trace *t)
{
    struct sw_value field[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = facts->id, .buffer = field, .need = UINT64_MAX};
    struct sw_record_marks marks;

    sw_history_open(h, &c);
    while (sw_history_next_marked(facts, &c, &marks) && marks.at <= t->filter.last) {
        if ((t->filter.only_imported && !marks.is_imported) ||
            (t->filter.person != SW_NONE && field[SW_FACT_PERSON].i != t->filter.person))
            continue;
        for (uint32_t i = 0; i < facts->n_fields; i++) {
            if (field[i].kind == SW_KUNKNOWN && (marks.cleared >> i & 1) == 0)
                continue;
            t->value[i] = field[i];
            t->source[i] = (struct sw_fact_source){facts, marks.key, marks.at, marks.is_imported};
            if (!marks.is_undated)
                t->dated[i] = t->source[i];
        }
    }
}

static bool applies(const struct sw_setter *s, const struct sw_value *field, uint32_t person)
{
    if (person != SW_NONE) {
        const struct sw_value named = field[sw_stream_person(s->events)];

        if (named.kind != SW_KPERSON || named.i != person)
            return false;
    }
    if (s->field != SW_NONE && field[s->field].kind == SW_KUNKNOWN)
        return false;
    return s->when == SW_NONE || (field[s->when].kind == SW_KENUM && field[s->when].i < 64 &&
                                  (s->among >> field[s->when].i & 1) != 0);
}

/* Checks whether an event prevails over every dated statement, and may be newer than an undated
 * table that was imported after those. */
static bool prevails(const struct sw_fact_source *event, const struct sw_setter *s,
                     const struct trace *t)
{
    return sw_source_is_newer(event, &t->dated[s->fact]) &&
           sw_stamp_day(event->at) + s->undated_days >= sw_stamp_day(t->source[s->fact].at);
}

static void read_events(const struct sw_stream_span *span, const struct sw_setter *s,
                        struct trace *t)
{
    struct sw_value field[SW_FIELDS_MAX];
    struct sw_cursor c = {.at = span->at, .to = span->to, .buffer = field, .need = UINT64_MAX};
    struct sw_record_marks marks;

    while (sw_history_next_marked(s->events, &c, &marks)) {
        const struct sw_fact_source source = {s->events, marks.key,
                                              sw_latest_stamp(c.day, (uint16_t)marks.at), false};

        sw_statement_complete(s->events, t->history, &marks, field);
        if (!applies(s, field, t->filter.person))
            continue;
        if (marks.at > t->filter.last) {
            t->next = c.day < t->next ? c.day : t->next;
        } else if (prevails(&source, s, t)) {
            t->value[s->fact] = s->field == SW_NONE ? s->value : field[s->field];
            t->source[s->fact] = t->dated[s->fact] = source;
        }
    }
}

sw_day sw_facts_trace(const struct sw_history *h, const struct sw_stream *facts,
                      struct sw_fact_filter filter, struct sw_value *value,
                      struct sw_fact_source *source)
{
    struct sw_fact_source dated[SW_FIELDS_MAX];
    struct trace t = {h, filter, value, source, dated, SW_DAY_NEVER};
    struct sw_stream_span spans[SW_STREAMS_MAX + 1];
    const size_t n = filter.only_imported ? 0 : sw_history_index(h, spans);

    for (uint32_t i = 0; i < facts->n_fields; i++) {
        value[i] = sw_value_unknown(i);
        source[i] = dated[i] = (struct sw_fact_source){.stream = NULL};
    }
    read_register(h, facts, &t);
    for (size_t i = 0; i < n; i++) {
        for (const struct sw_setter *s = facts->setters; s != NULL; s = s->next) {
            if (s->events->id == spans[i].stream)
                read_events(&spans[i], s, &t);
        }
    }
    return t.next;
}

void sw_history_stated(const struct sw_history *h, const struct sw_stream *facts,
                       struct sw_fact_filter filter, struct sw_value *value)
{
    struct sw_fact_source source[SW_FIELDS_MAX];

    sw_facts_trace(h, facts, filter, value, source);
}

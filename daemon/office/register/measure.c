/* measure.c - reads a household's measures of help from its history. */
#include "core/engine/benefits/referrals.h"
#include "core/engine/state/records.h"
#include "office/register/register.h"

/* Returns the values of a stream's field "kind", or NULL if that is not an enumeration. */
static const struct sw_enum *kinds_of(const struct sw_stream *st, uint32_t *index)
{
    const struct sw_field *f = sw_stream_field(st, SW_STR("kind"), index);

    return f != NULL && f->type == SW_FENUM ? f->of : NULL;
}

static bool kind_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    const struct sw_enum *kinds =
        rules->measure == 0 ? NULL : kinds_of(&rules->schema->streams[rules->measure], NULL);

    if (kinds == NULL || i >= kinds->n)
        return false;
    *name = kinds->items[i].name;
    *label = kinds->items[i].label;
    return true;
}

static const struct sw_result_type kind_type = {.kind = SW_RESULT_ENUM, .choice_at = kind_at};

#define MEASURE(FIELD, FIELD_IF)                                                                   \
    FIELD("household", HOUSEHOLD, m->household, NULL)                                              \
    FIELD("day", DATE, m->day, NULL)                                                               \
    FIELD_IF(m->kind.n > 0, "kind", ENUM(kind_type), m->kind, NULL)                                \
    FIELD_IF(m->amount > 0, "amount", AMOUNT, m->amount, NULL)                                     \
    FIELD_IF(m->ended != SW_DAY_NEVER, "ended_on", DATE, m->ended, NULL)

const struct sw_result_type sw_delivered_measure_type = {"DeliveredMeasure", SW_FIELDS(MEASURE)};

void sw_delivered_measure_put(const struct sw_result *out, const struct sw_delivered_measure *m)
{
    SW_PUT_FIELDS(out, MEASURE);
}

static struct sw_enum_item kind_of(const struct sw_stream *st, const struct sw_value *value)
{
    uint32_t i;
    const struct sw_enum *kinds = kinds_of(st, &i);

    return kinds != NULL && value[i].kind == SW_KENUM ? kinds->items[value[i].i]
                                                      : (struct sw_enum_item){.name = SW_STR("")};
}

/* Returns the first day, from the measure's own on, when help of its kind was reported to end. */
static sw_day end_of(const struct sw_engine *e, const struct sw_delivered_measure *m)
{
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, SW_STR("measure.ended"));
    struct sw_records r = sw_records_of(e, m->household, st == NULL ? 0 : st->id, m->day);

    while (sw_records_next(&r)) {
        if (sw_str_eq(kind_of(r.stream, r.value).name, m->kind))
            return r.day;
    }
    return SW_DAY_NEVER;
}

/* Returns a granted referral as a measure, under the name of its benefit. */
static struct sw_delivered_measure measure_of(const struct sw_engine *e, uint32_t household,
                                              struct sw_granted g)
{
    const struct sw_rule *r = &e->rules->rule[g.rule];
    const struct sw_enum *kinds = kinds_of(&e->rules->schema->streams[e->rules->measure], NULL);
    struct sw_delivered_measure m = {household, SW_STR(""), r->label, .day = g.day,
                                     .recorded = g.day};

    if (kinds != NULL && sw_enum_find(kinds, r->measure) >= 0)
        m.kind = r->measure;
    m.ended = end_of(e, &m);
    return m;
}

void sw_delivered_measures(const struct sw_engine *e, uint32_t household,
                           void (*each)(void *ctx, const struct sw_delivered_measure *m), void *ctx)
{
    struct sw_records r = sw_records_of(e, household, e->rules->measure, 0);

    if (e->rules->measure == 0)
        return;
    while (sw_records_next(&r)) {
        const struct sw_enum_item kind = kind_of(r.stream, r.value);
        const struct sw_value amount = sw_record_value(r.stream, r.value, "amount", SW_KMONEY);
        const struct sw_value delivered = sw_record_value(r.stream, r.value, "delivered", SW_KDATE);
        struct sw_delivered_measure m = {household, kind.name, kind.label, .day = r.day,
                                         .recorded = r.day};

        if (amount.kind == SW_KMONEY)
            m.amount = amount.i;
        if (delivered.kind == SW_KDATE && delivered.i < r.day)
            m.day = (sw_day)delivered.i;
        m.ended = end_of(e, &m);
        each(ctx, &m);
    }
    for (struct sw_granted g = {0}; sw_granted_next(e, household, &g);) {
        const struct sw_delivered_measure m = measure_of(e, household, g);

        each(ctx, &m);
    }
}

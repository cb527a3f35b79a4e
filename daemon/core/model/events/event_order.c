/* event_order.c - gives bad news its place in time. See event_order.h. */
#include "core/model/events/event_order.h"
#include "base/text/number.h"
#include "core/model/history_internal.h"
#include <shouwang/model/replace.h>
#include <stdlib.h>

#define MOMENT (2 * SW_SECOND)
enum { JUST_NOW = 5 /* moments */ };

/* ---- good and bad news -------------------------------------------------------------------- */

/* Checks whether a field of a list, such as a roll's `dropped_out`, marks the rows of trouble. */
static bool marks_trouble(const struct sw_stream *st, const struct sw_field *f)
{
    return st->replaces != SW_REPLACES_NONE && !st->is_good_news && f->type == SW_FBOOL &&
           f->is_strict;
}

bool sw_stream_reports_trouble(const struct sw_schema *s, const struct sw_stream *st)
{
    bool is_trouble = st->is_bad_news;

    if (st->good_when != NULL)
        return true;
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (st->fields[i].type == SW_FMONEY && !st->fields[i].optional)
            return false;
        is_trouble |= marks_trouble(st, &st->fields[i]);
    }
    for (size_t i = 0; is_trouble && i < s->n_streams; i++)
        is_trouble = s->streams[i].changed_by.stop != st->id;
    return is_trouble;
}

bool sw_stream_reports_relief(const struct sw_stream *st)
{
    return st->is_good_news || st->good_when != NULL ||
           (!st->is_bad_news && sw_stream_person(st) != SW_NONE);
}

/* Checks whether a value is the one that `good_when:` spells as `text`. */
static bool is_spelt(const struct sw_field *f, struct sw_value v, struct sw_str text)
{
    int64_t fen;

    switch (v.kind) {
    case SW_KENUM: return sw_str_eq(f->of->items[v.i].name, text);
    case SW_KBOOL: return v.b == sw_str_is(text, "true");
    case SW_KMONEY: return sw_fen_parse(text, &fen) && fen == v.i;
    case SW_KINT: return sw_fen_parse(text, &fen) && fen / 100 == v.i;
    default: return false;
    }
}

/* Checks whether an event of a type that reports trouble does so itself. */
static bool is_trouble(const struct sw_event *e)
{
    const struct sw_stream *st = e->stream;

    for (const struct sw_yaml *y = st->good_when == NULL ? NULL : st->good_when->first; y != NULL;
         y = y->next) {
        uint32_t i;
        const struct sw_field *f = sw_stream_field(st, y->key, &i);

        for (const struct sw_yaml *good = y->first; good != NULL; good = good->next) {
            if (is_spelt(f, e->value[i], good->text))
                return false;
        }
    }
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (marks_trouble(st, &st->fields[i]))
            return e->value[i].kind == SW_KBOOL && e->value[i].b;
    }
    return true;
}

/* ---- moments ------------------------------------------------------------------------------ */

/* Returns the moment of bad news that happened at some time from its day to the day `last`. */
static uint16_t latest_moment(const struct sw_schema *s, const struct sw_event *e, sw_day last,
                              sw_time now)
{
    const sw_time start = sw_zone_midnight(s->zone, e->day);
    const sw_day today = sw_zone_day(s->zone, now);

    /* A backfill arrives at its own time, which says nothing about the end of its period. */
    if (now > start && today == e->day)
        return (uint16_t)((now - start) / MOMENT);
    return (uint16_t)(SW_DAY_MOMENTS + (now > start && today < last ? today : last) - e->day);
}

/* Returns the first moment, from the event's own on, that follows the news that has just come. */
static uint16_t moment_in_turn(const struct sw_schema *s, const struct sw_history *h,
                               const struct sw_event *e, bool is_bad)
{
    const unsigned char *p = sw_records_of(h);
    const unsigned char *end = p == NULL ? NULL : p + sw_history_length(h);
    int moment = e->moment;

    for (; p != end && p[AT_STREAM] != NO_STREAM; p += sw_length_of(p)) {
        const struct sw_stream *st = &s->streams[p[AT_STREAM]];
        const int other = sw_get16(p + AT_MOMENT);

        if (st->facts || sw_get16(p + AT_DAY) != e->day || other < moment ||
            other > e->moment + JUST_NOW || other >= SW_DAY_MOMENTS - 1)
            continue;
        if (is_bad ? sw_stream_reports_relief(st) : sw_stream_reports_trouble(s, st))
            moment = other + (is_bad || st == e->stream);
    }
    return (uint16_t)moment;
}

void sw_event_order(const struct sw_schema *s, const struct sw_envelope *in, sw_time now,
                    const struct sw_history *h, struct sw_event *e)
{
    const struct sw_stream *st = e->stream;
    const bool is_bad = sw_stream_reports_trouble(s, st) && is_trouble(e);
    struct sw_str precision;

    if (!e->has_data || e->moment == SW_UNLISTED_MOMENT ||
        (!is_bad && !sw_stream_reports_relief(st)))
        return;
    precision = sw_json_text(in->whole, SW_TIME_PRECISION);
    if (!in->has_time || (e->moment != 0 && llabs(now - in->time) < (sw_time)JUST_NOW * MOMENT)) {
        /* News that is reported as it happens is in the order of its arrival. */
        e->moment = moment_in_turn(s, h, e, is_bad);
    } else if (is_bad && e->moment != 0) {
        e->moment++; /* after good news with the very same time */
    } else if (is_bad && precision.n > 0 &&
               (st->replaces == SW_REPLACES_NONE || !in->has_known || in->known == in->time)) {
        const struct sw_civil c = sw_civil_of(e->day);
        const sw_day next_month = sw_day_of(c.year + c.month / 12, c.month % 12 + 1, 1);

        e->moment =
            latest_moment(s, e, sw_str_is(precision, "month") ? next_month - 1 : e->day, now);
    }
}

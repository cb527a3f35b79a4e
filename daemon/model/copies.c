/* copies.c - reads a history for a hand-over, and matches copies with their originals. See
 * <shouwang/model/handover.h>. */
#include "event_internal.h"
#include "history_internal.h"
#include <shouwang/model/handover.h>

uint64_t sw_family_key(const struct sw_registry *r, uint32_t household)
{
    return sw_event_key(r, SW_STR(SW_HANDOVER), sw_intern_text(&r->household_id, household));
}

/* ---- leaving ------------------------------------------------------------------------------ */

static void read_values(const unsigned char *record, struct sw_record *out)
{
    const uint32_t field = sw_stream_person(out->stream);
    struct sw_cursor c = {.need = UINT64_MAX, .buffer = out->value};
    unsigned char live[RECORD_MAX];

    if (out->is_reversed) { /* the decoder would skip it */
        record = memcpy(live, record, sw_length_of(record));
        live[AT_LENGTH] &= (unsigned char)~FLAGS;
    }
    c.at = record;
    c.to = record + sw_length_of(record);
    sw_history_next(out->stream, &c);
    out->person = field != SW_NONE && out->value[field].kind == SW_KPERSON
                      ? (uint32_t)out->value[field].i
                      : SW_NONE;
}

bool sw_record_next(const struct sw_history *h, const struct sw_schema *schema, uint32_t *at,
                    struct sw_record *out)
{
    while (*at < sw_history_length(h)) {
        const unsigned char *p = sw_records_of(h) + *at;
        int64_t moment = sw_get16(p + AT_MOMENT);

        *at += sw_length_of(p);
        if (p[AT_STREAM] == NO_STREAM || (p[AT_LENGTH] & FLAGS) == REPLACED ||
            schema->streams[p[AT_STREAM]].of_engine)
            continue;
        if (sw_is_copy(p))
            moment = (moment - COPY_MOMENT) * COPY_STEP;
        out->stream = &schema->streams[p[AT_STREAM]];
        out->key = sw_key_of(p);
        out->at = sw_zone_midnight(schema->zone, sw_get16(p + AT_DAY)) + moment * 2 * SW_SECOND;
        out->stated = out->stream->replaces == SW_REPLACES_NONE ? 0 : sw_stated_of(p) * SW_SECOND;
        out->is_reversed = sw_has_flag(p, DEAD);
        read_values(p, out);
        return true;
    }
    return false;
}

/* ---- arriving ----------------------------------------------------------------------------- */

void sw_event_mark_copy(const struct sw_envelope *in, struct sw_event *e)
{
    uint64_t key;

    if (sw_match_id_parse(in->id, &key) && key != 0)
        e->key = key;
    if (sw_match_id_parse(in->reverses, &key) && key != 0)
        e->reverses = key;
    if (e->stream->replaces == SW_REPLACES_NONE)
        e->moment = (uint16_t)(COPY_MOMENT + e->moment / COPY_STEP);
}

static bool is_alike(const unsigned char *a, const unsigned char *b)
{
    return sw_is_same_day(a, b) && sw_length_of(a) == sw_length_of(b) &&
           memcmp(a + HEADER, b + HEADER, sw_length_of(a) - HEADER) == 0;
}

void sw_copies_match(struct sw_history *h, const unsigned char *record, bool is_leaving)
{
    unsigned char *all = sw_records_of(h);
    const uint32_t length = sw_history_length(h);
    int32_t originals = 0, reversed = 0;

    for (uint32_t at = 0; at < length; at += sw_length_of(all + at)) {
        if (!is_alike(all + at, record) || (is_leaving && all + at == record))
            continue;
        if (sw_has_flag(all + at, DEAD))
            reversed += sw_is_copy(all + at) ? -1 : 1;
        else
            originals += !sw_is_copy(all + at);
    }
    /* The copy of a reversed original must not count either. */
    originals += reversed > 0 ? reversed : 0;
    for (uint32_t at = 0; at < length; at += sw_length_of(all + at)) {
        unsigned char *p = all + at;

        if (!sw_is_copy(p) || !is_alike(p, record) || (is_leaving && p == record))
            continue;
        p[AT_LENGTH] &= (unsigned char)~REPLACED;
        if (!sw_has_flag(p, DEAD) && originals-- > 0)
            p[AT_LENGTH] |= REPLACED;
    }
}

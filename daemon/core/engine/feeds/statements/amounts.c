/* amounts.c - reads and writes texts of amounts, such as "total=900 self_paid=250". They name their
 * fields, so they outlast a change of the schema. */
#include "core/engine/feeds/feeds_internal.h"

/* Returns the fen that a text gives for a field, or 0. */
static int64_t amount_in(struct sw_str amounts, struct sw_str field)
{
    for (struct sw_str pair, name; amounts.n > 0 && sw_str_split(&amounts, ' ', &pair);) {
        int64_t fen;

        if (sw_str_split(&pair, '=', &name) && sw_str_eq(name, field) && sw_str_int(pair, &fen))
            return fen > 0 && fen < INT64_MAX >> 8 ? fen : 0;
    }
    return 0;
}

int64_t sw_amounts_main(const struct sw_stream *st, struct sw_str amounts)
{
    struct sw_value value[SW_FIELDS_MAX];
    const struct sw_event ev = {.stream = st, .value = value, .has_data = true};
    int64_t fen = 0;

    for (uint32_t i = 0; i < st->n_fields; i++)
        value[i] = sw_value_money(amount_in(amounts, st->fields[i].name));
    (void)sw_event_amount(&ev, &fen);
    return fen;
}

struct sw_str sw_amounts_of(const struct sw_event *ev, struct sw_arena *arena)
{
    struct sw_buf text = {};

    for (uint32_t i = 0; i < ev->stream->n_fields; i++) {
        if (ev->value[i].kind == SW_KMONEY)
            sw_buf_printf(&text, "%.*s=%lld ", SW_STR_ARG(ev->stream->fields[i].name),
                          (long long)ev->value[i].i);
    }
    return sw_buf_move(&text, arena);
}

void sw_amounts_set(struct sw_event *ev, struct sw_str amounts)
{
    for (uint32_t i = 0; i < ev->stream->n_fields; i++) {
        if (ev->value[i].kind == SW_KMONEY)
            ev->value[i].i = amount_in(amounts, ev->stream->fields[i].name);
    }
}

void sw_amounts_add(struct sw_event *ev, struct sw_str amounts, int64_t times)
{
    for (uint32_t i = 0; i < ev->stream->n_fields; i++) {
        struct sw_value *v = &ev->value[i];

        if (v->kind != SW_KMONEY)
            continue;
        v->i += times * amount_in(amounts, ev->stream->fields[i].name);
        v->i = v->i > 0 ? v->i : 0;
    }
}

bool sw_version_read(const struct sw_engine *e, uint32_t version, struct sw_arena *arena,
                     struct sw_event *out)
{
    const uint32_t holder = sw_version_holder(e, version);
    const struct sw_stream *st = sw_version_stream(e, version);
    const uint32_t stated = sw_version_extra(e, version).amounts;

    if (holder == SW_NONE || st == nullptr ||
        !sw_history_read(sw_history_of(e, holder), sw_version_key(e, version), st, arena, out))
        return false;
    out->is_area = sw_is_area(holder);
    out->subject = out->is_area ? sw_area_of(holder) : holder;
    if (stated != SW_NONE)
        sw_amounts_set(out, sw_amounts_text(e, stated));
    return true;
}

/* event_gaps.c - writes an event again, with values from an earlier record. See event_gaps.h. */
#include "core/model/events/event_gaps.h"
#include "base/text/number.h"

/* Writes a member for a stored value. Returns false, writing nothing, for a text or a reference. */
static bool put_value(struct sw_jw *w, const struct sw_field *f, struct sw_value v,
                      struct sw_arena *arena)
{
    struct sw_json json = {.kind = SW_JNUMBER};
    char amount[SW_FEN_SIZE], date[SW_DATE_SIZE];

    switch (v.kind) {
    case SW_KMONEY: json.text = sw_str(sw_fen_format(v.i, amount)); break;
    case SW_KINT: json.text = sw_arena_printf(arena, "%lld", (long long)v.i); break;
    case SW_KDOUBLE: json.text = sw_arena_printf(arena, "%.17g", v.d); break;
    case SW_KBOOL: json.kind = v.b ? SW_JTRUE : SW_JFALSE; break;
    case SW_KENUM:
        json = (struct sw_json){.kind = SW_JSTRING, .text = f->of->items[v.i].name};
        break;
    case SW_KDATE:
        json =
            (struct sw_json){.kind = SW_JSTRING, .text = sw_str(sw_date_format((sw_day)v.i, date))};
        break;
    default: return false;
    }
    sw_jw_key_str(w, f->name);
    sw_jw_value(w, &json);
    return true;
}

static void put_others(struct sw_jw *w, const struct sw_json *object, const struct sw_json *but)
{
    for (const struct sw_json *m = object->first; m != NULL; m = m->next) {
        if (m != but) {
            sw_jw_key_str(w, m->key);
            sw_jw_value(w, m);
        }
    }
}

struct sw_str sw_event_fill_gaps(const struct sw_envelope *env, const struct sw_event *old,
                                 struct sw_arena *arena)
{
    const struct sw_stream *st = old->stream;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    bool has_gap = false;

    if (env->data == NULL)
        return SW_STR("");
    sw_jw_object(&w);
    put_others(&w, env->whole, env->data);
    sw_jw_map(&w, "data");
    put_others(&w, env->data, NULL);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (sw_json_get_str(env->data, st->fields[i].name) == NULL)
            has_gap |= put_value(&w, &st->fields[i], old->value[i], arena);
    }
    sw_jw_end(&w);
    sw_jw_end(&w);
    if (has_gap)
        return sw_buf_move(&text, arena);
    sw_buf_free(&text);
    return SW_STR("");
}

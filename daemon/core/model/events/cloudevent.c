/* cloudevent.c - writes a CloudEvents 1.0 event as JSON. */
#include "core/model/events/cloudevent.h"
#include "base/text/number.h"
#include <shouwang/model/registry.h>

void sw_cloudevent_begin(struct sw_jw *w, struct sw_str id, struct sw_str source,
                         struct sw_str type, struct sw_str subject)
{
    sw_jw_object(w);
    sw_jw_member(w, "specversion", SW_STR("1.0"));
    sw_jw_member(w, "id", id);
    sw_jw_member(w, "source", source);
    sw_jw_member(w, "type", type);
    sw_jw_member(w, "subject", subject);
}

void sw_cloudevent_time(struct sw_jw *w, const char *attribute, sw_time at, int32_t offset)
{
    char text[SW_RFC3339_SIZE];

    sw_jw_member(w, attribute, sw_str(sw_rfc3339_format(at, offset, text)));
}

void sw_cloudevent_data(struct sw_jw *w)
{
    sw_jw_map(w, "data");
}

void sw_cloudevent_field(struct sw_jw *w, const struct sw_registry *r, const struct sw_field *f,
                         const struct sw_value *v)
{
    char yuan[SW_FEN_SIZE], day[SW_DATE_SIZE];

    sw_jw_key_str(w, f->name);
    switch (f->type) {
    case SW_FMONEY: sw_jw_cstr(w, sw_fen_format(v->i, yuan)); break;
    case SW_FINT: sw_jw_int(w, v->i); break;
    case SW_FNUMBER: sw_jw_double(w, v->d); break;
    case SW_FBOOL: sw_jw_bool(w, v->b); break;
    case SW_FDATE: sw_jw_cstr(w, sw_date_format((sw_day)v->i, day)); break;
    case SW_FENUM: sw_jw_str(w, f->of->items[v->i].name); break;
    case SW_FSTRING: sw_jw_str(w, sw_value_text(*v)); break;
    case SW_FPERSON: sw_jw_str(w, sw_intern_text(&r->person_id, (uint32_t)v->i)); break;
    case SW_FAREA: sw_jw_str(w, sw_intern_text(&r->area_code, (uint32_t)v->i)); break;
    }
}

void sw_cloudevent_end(struct sw_jw *w)
{
    while (w->depth > 0)
        sw_jw_end(w);
}

/* cloudevent.c - writes the envelope of a CloudEvents 1.0 event as JSON. */
#include <shouwang/model/cloudevent.h>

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

void sw_cloudevent_end(struct sw_jw *w)
{
    while (w->depth > 0)
        sw_jw_end(w);
}

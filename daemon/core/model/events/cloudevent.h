/* cloudevent.h - writes events in the JSON format of CloudEvents 1.0; event.h reads them.
 *
 *     struct sw_jw w = {.out = &buf};
 *
 *     sw_cloudevent_begin(&w, id, source, type, subject);
 *     sw_cloudevent_time(&w, "time", now, 0);
 *     sw_cloudevent_data(&w);
 *     sw_jw_member(&w, "by", by);
 *     sw_cloudevent_end(&w);
 *
 * Extension attributes are added with sw_jw_member() before the data. Nothing is validated here.
 * Layer: model. Pure. */
#ifndef MODEL_CLOUDEVENT_H
#define MODEL_CLOUDEVENT_H

#include <shouwang/base/date.h>
#include <shouwang/base/json.h>

/* Opens the event object and writes the attributes that every event has. `w` must be a new writer,
 * because an event is a whole JSON text. The strings must be valid UTF-8 and are copied. */
void sw_cloudevent_begin(struct sw_jw *w, struct sw_str id, struct sw_str source,
                         struct sw_str type, struct sw_str subject);

/* Writes a timestamp attribute, such as "time" or "recordedtime", in RFC 3339 format. `offset` is
 * the time zone to show it in, in seconds east of UTC. */
void sw_cloudevent_time(struct sw_jw *w, const char *attribute, sw_time at, int32_t offset);

/* Opens the "data" object. Members written after this call belong to the data. */
void sw_cloudevent_data(struct sw_jw *w);

struct sw_field;
struct sw_registry;
struct sw_value;
/* Writes a field and its known value as a member, in the form that sw_field_read() accepts. */
void sw_cloudevent_field(struct sw_jw *w, const struct sw_registry *r, const struct sw_field *f,
                         const struct sw_value *v);

/* Closes the "data" object, if it is open, and the event. */
void sw_cloudevent_end(struct sw_jw *w);

#endif

/* event_order.h - lets bad news stand where its order to good news cannot be known.
 *
 * Bad news that is dated only by its day or month is stored with the latest time at which it can
 * have happened: the end of that period, or its arrival if that is earlier. Only good news from
 * then on ends it. The event keeps its day, so windows and deadlines are not affected. */
#ifndef MODEL_EVENT_ORDER_H
#define MODEL_EVENT_ORDER_H

#include <shouwang/model/event.h>
#include <shouwang/model/history.h>

/* An attribute of an event whose `time` is only the start of a period: "day" or "month". */
#define SW_TIME_PRECISION "timeprecision"

/* Checks whether events of a type can report a trouble that later good news ends. Amounts add up
 * instead, and a benefit that stops on the day on which another begins has only changed. */
bool sw_stream_reports_trouble(const struct sw_schema *s, const struct sw_stream *st);
/* Checks whether events of a type can end such a trouble. */
bool sw_stream_reports_relief(const struct sw_stream *st);
/* Adjusts the moment of an event that has been read, and that arrived at `now`. `h` is the history
 * of its subject. */
void sw_event_order(const struct sw_schema *s, const struct sw_envelope *in, sw_time now,
                    const struct sw_history *h, struct sw_event *e);

#endif

/* sent.h - finds the message and the cases that a line of the daemon's log is about.
 * Layer: engine. */
#ifndef ENGINE_NOTIFY_SENT_H
#define ENGINE_NOTIFY_SENT_H

#include <shouwang/base/arena.h>
#include <shouwang/base/json.h>

struct sw_engine;

/* Returns the numbers of the cases that the message `id` is about, such as "100,101", or "-". */
struct sw_str sw_message_cases(const struct sw_engine *e, struct sw_str id, struct sw_arena *arena);
/* Returns the id of the message that a delivery report is about, or "-" if the report has only the
 * gateway's own id and that is not known yet. */
struct sw_str sw_delivery_report_message(const struct sw_engine *e, const struct sw_json *report,
                                         struct sw_arena *arena);

#endif

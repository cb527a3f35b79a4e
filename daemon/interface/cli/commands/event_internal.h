/* event_internal.h - the handlers of the commands that send events. Private to cli/commands/. */
#ifndef CLI_COMMANDS_EVENT_INTERNAL_H
#define CLI_COMMANDS_EVENT_INTERNAL_H

#include "api/call.h"
#include "office/tables/tables.h"

/* The result of `event publish` and `event import`. */
extern const struct sw_result_type sw_sent_events_type;

/* Handles `event publish`: sends the events of a file or a pipe, one per line, to the daemon. */
enum sw_status sw_event_publish(struct sw_call *call);
/* Handles `event import`: sends the rows of spreadsheets to the daemon as events. */
enum sw_status sw_event_import(struct sw_call *call);
/* Handles `event end-backfill`: asks the daemon to end backfill and go live. */
enum sw_status sw_event_end_backfill(struct sw_call *call);

#endif

/* event.h - handlers of the noun "event" that have files of their own. Private to api/nouns/. */
#ifndef API_NOUNS_EVENT_H
#define API_NOUNS_EVENT_H

#include <shouwang/api/call.h>

/* Handles `event publish`. */
enum sw_status sw_event_publish(struct sw_call *call);
/* Handles `event import`. With --watch it runs until a signal arrives. */
enum sw_status sw_event_import(struct sw_call *call);
/* Handles `event end-backfill`. */
enum sw_status sw_event_end_backfill(struct sw_call *call);

/* ---- event_rejected.c --------------------------------------------------------------------- */

enum { SW_REJECTED_COLUMNS = 11 };
extern const struct sw_column sw_rejected_columns[SW_REJECTED_COLUMNS];

/* Handles `event rejected`. */
enum sw_status sw_event_list_rejected(struct sw_call *call);
/* Handles `event show`. */
enum sw_status sw_event_show_rejected(struct sw_call *call);
/* Handles `event retry` and `event drop` in the daemon, for one batch of numbers. */
enum sw_status sw_event_submit_rejected(struct sw_call *call);
/* Handles the same commands in the CLI: selects the inputs and sends their numbers in batches. */
enum sw_status sw_event_select_rejected(struct sw_call *call);

#endif

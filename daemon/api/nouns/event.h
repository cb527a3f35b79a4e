/* event.h - handlers of the noun "event" that have files of their own. Private to api/nouns/. */
#ifndef API_NOUNS_EVENT_H
#define API_NOUNS_EVENT_H

#include <shouwang/api/call.h>

/* Handles `event publish`: sends the events of a file or a pipe, one per line, to the daemon. */
enum sw_status sw_event_publish(struct sw_call *call);
/* Handles `event import`: sends the rows of spreadsheets to the daemon as events. With --watch it
 * runs until a signal arrives. */
enum sw_status sw_event_import(struct sw_call *call);
/* Handles `event end-backfill`: asks the daemon to end backfill and go live. */
enum sw_status sw_event_end_backfill(struct sw_call *call);

/* ---- event_rejected.c --------------------------------------------------------------------- */

enum { SW_REJECTED_COLUMNS = 11 };
extern const struct sw_column sw_rejected_columns[SW_REJECTED_COLUMNS];

/* Handles `event rejected`: lists the inputs that the daemon has rejected. */
enum sw_status sw_event_list_rejected(struct sw_call *call);
/* Handles `event show`: shows one rejected input with its full text. */
enum sw_status sw_event_show_rejected(struct sw_call *call);
/* Handles `event retry` and `event drop` in the daemon: retries or drops the rejected inputs with
 * the given numbers. */
enum sw_status sw_event_submit_rejected(struct sw_call *call);
/* Handles `event retry` and `event drop` in the CLI: selects the rejected inputs and sends their
 * numbers to the daemon in batches. */
enum sw_status sw_event_select_rejected(struct sw_call *call);

#endif

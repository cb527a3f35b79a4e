/* posted_rows_internal.h - POST /events with a table as its body. */
#ifndef WEB_POSTED_ROWS_INTERNAL_H
#define WEB_POSTED_ROWS_INTERNAL_H

#include "interface/web/events.h"

/* Checks whether a request's body is text/csv. */
bool sw_is_posted_table(const struct sw_exchange *x);
/* Imports the body as an upload with the rights of `feed`, and responds after its commit. */
void sw_posted_rows_take(struct sw_uploads *all, struct sw_exchange *x, const struct sw_feed *feed,
                         const struct sw_http_incoming *in);

#endif

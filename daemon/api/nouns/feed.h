/* feed.h - handlers of the noun "feed" that have files of their own. Private to api/nouns/. */
#ifndef API_NOUNS_FEED_H
#define API_NOUNS_FEED_H

#include <shouwang/api/call.h>

/* Returns the argument "days", by default 90, or 0 after recording that it is out of range. */
int32_t sw_feed_days_arg(struct sw_call *call);
/* Handles `feed show`: compares what a feed really sends with what the rules read. */
enum sw_status sw_feed_show(struct sw_call *call);
/* Prints the result of `feed show` for people. */
void sw_feed_show_print(const struct sw_json *result, FILE *out);
/* Handles `feed tap`: records the events of the next seconds and prints them with substitute
 * ids. */
enum sw_status sw_feed_tap(struct sw_call *call);
/* Handles `feed keygen`: creates a key pair for a secured ZeroMQ endpoint, or a token for HTTP. */
enum sw_status sw_feed_keygen(struct sw_call *call);

#endif

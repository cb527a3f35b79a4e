/* links.h - the connections over which feeds arrive. Layer: api. */
#ifndef API_LINKS_H
#define API_LINKS_H

#include "api/daemon.h"
#include "office/feeds/feed.h"

/* Returns the present state of those connections, allocated in `arena`. */
struct sw_feed_context *sw_feed_context_of(const struct sw_api *api, struct sw_arena *arena);

#endif

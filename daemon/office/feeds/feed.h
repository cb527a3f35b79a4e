/* feed.h - the departments that send events, and what is wrong with their data. Layer: view. */
#ifndef VIEW_FEED_H
#define VIEW_FEED_H

#include "api/resource.h"
#include "office/feeds/subscription.h"
#include "service/intake/link.h"

/* What the running daemon knows about the feeds, besides the engine. */
struct sw_feed_context {
    const struct sw_link *links;
    size_t n_links;
    struct sw_subscription_status *subscriptions;
};

/* The feeds. The listing's context is a struct sw_feed_context, or NULL. Refusals are counted if
 * the listing has a database. */
extern const struct sw_resource sw_feed_resource;
extern const struct sw_result_type sw_feed_type, sw_link_type, sw_link_state_type,
    sw_feed_trouble_type;
/* Writes the links of a feed, or all links if `feed` is NULL, into the open array. */
void sw_links_put(const struct sw_result *out, const struct sw_feed_context *context,
                  const struct sw_str *feed);

/* The unresolved differences between the register and a feed's newest full lists. The listing's
 * context is a uint32_t with the feed's index, or SW_NONE for all. It takes about 2 µs per
 * household and list. */
extern const struct sw_resource sw_difference_resource;
/* Checks whether a feed has sent a full list that can be compared with the register. */
bool sw_feed_can_be_compared(const struct sw_engine *e, uint32_t feed);
/* Returns the first of a list of ids that is no unresolved difference of the feed, or NULL.
 * Unless `household` is SW_NONE, only that household is compared. */
const struct sw_json *sw_first_unknown_difference(struct sw_engine *view, uint32_t feed,
                                                  uint32_t household, const struct sw_json *id);

#endif

/* link.h - the state of the ZeroMQ connections over which feeds arrive. Layer: intake. */
#ifndef INTAKE_LINK_H
#define INTAKE_LINK_H

#include "service/intake/endpoints.h"

enum sw_link_state {
    SW_LINK_CONNECTED,
    SW_LINK_IDLE, /* a router's feed has no connection, which is normal between its deliveries */
    /* In the following states, a subscription loses whatever is published. */
    SW_LINK_CONNECTING,
    SW_LINK_CLOSED,
    SW_LINK_UNRESOLVED,
    SW_LINK_UNREACHABLE,
    SW_LINK_HANDSHAKE_FAILED,
    SW_LINK_BAD_FRAME
};

/* One subscription, or all connections of one feed to the secured router. Times and counts begin
 * with the daemon's start. */
struct sw_link {
    struct sw_str feed;    /* empty for a subscription of the county itself */
    struct sw_str address; /* of a subscription's publisher; otherwise empty */
    enum sw_link_state state;
    /* The subscription is to a socket file and names no feed. Its publishers are local scripts,
     * which come and go. */
    bool is_optional;
    sw_time changed; /* when the link last became connected, or ceased to be */
    sw_time heard;   /* when the last message was taken, or 0 */
    uint64_t disconnections;
    uint64_t filtered; /* messages that were outside a subscription's topics */
};

/* Checks whether a link has a fault. The absence of an optional publisher is none. */
static inline bool sw_link_is_down(const struct sw_link *link)
{
    const bool is_absent = link->state == SW_LINK_CONNECTING || link->state == SW_LINK_CLOSED ||
                           link->state == SW_LINK_UNREACHABLE;

    return link->state > SW_LINK_IDLE && !(link->is_optional && is_absent);
}

/* Returns the link of a subscription, which owns it. */
const struct sw_link *sw_sub_link(const struct sw_sub *s);
/* Returns the link of the i-th feed that has used the router, or NULL after the last. It is valid
 * until the event loop runs again. Accepts NULL. */
const struct sw_link *sw_router_link(const struct sw_router *r, size_t i);

#endif

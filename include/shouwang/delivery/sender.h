/* sender.h - one attempt to hand messages to a gateway, with all the talking that it takes.
 * Layer: delivery. Who is sent what and when is the outbox's business; what is said, the profile's.
 *
 * The courier fetches the access token where one is needed (once for all who wait, and once more
 * when the gateway calls it stale), sends, and asks gateways that do not call us for receipts and
 * replies. All it knows may be lost: tokens are fetched again, and a message that it was to ask
 * about stays without receipt. */
#ifndef SHOUWANG_DELIVERY_SENDER_H
#define SHOUWANG_DELIVERY_SENDER_H

#include <shouwang/delivery/gateway.h>

struct sw_courier;

/* `each`: one for every message, in their order; valid during the call, which may send again. */
typedef void (*sw_courier_done)(void *ctx, const struct sw_outcome *each);
/* A receipt (SW_IN_FATE) or a reply (SW_IN_REPLY) that was fetched. False: not now; it is offered
 * again, and no more are fetched until it is taken. */
typedef bool (*sw_courier_heard)(void *ctx, enum sw_input_kind kind, struct sw_str body);

/* `http` must outlive it. `heard` NULL: nothing is fetched. */
struct sw_courier *sw_courier_new(struct ev_loop *loop, struct sw_http *http,
                                  sw_courier_heard heard, void *ctx);
/* What is under way ends unheard. Not from inside a callback. */
void sw_courier_free(struct sw_courier *c);
/* The gateways to fetch from. The courier holds them, and those of a request until it has ended:
 * the caller may free either at once. */
void sw_courier_use(struct sw_courier *c, const struct sw_gateways *g);

/* One attempt by `gw` for 1 … sw_gateway_batch() messages with the same body
 * and different receivers. The array is copied, the messages live until `done`. That is called
 * once, within sw_gateway_timeout(), never from inside this call; also for a message that the
 * gateway cannot carry (SW_ANSWER_UNFIT). */
void sw_courier_send(struct sw_courier *c, const struct sw_gateway *gw,
                     const struct sw_message_row *const *m, size_t n, sw_courier_done done,
                     void *ctx);

/* Before a stop: nothing more is fetched. What is being fetched is handed out only once, so it is
 * worth waiting until that is over and taken. */
void sw_courier_drain(struct sw_courier *c);
bool sw_courier_is_fetching(const struct sw_courier *c);

#endif

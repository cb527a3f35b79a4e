/* links.c - collects the state of the feeds' connections and subscribed tables. */
#include "api/api.h"
#include "office/feeds/feeds.h"
#include "office/feeds/uploads/uploads.h"

struct sw_feed_context *sw_feed_context_of(const struct sw_api *api, struct sw_arena *arena)
{
    struct sw_feed_context *context = SW_ARENA_ARRAY(arena, struct sw_feed_context, 1);
    struct sw_link *links;
    size_t n = api->n_subs;

    while (sw_router_link(api->secure, n - api->n_subs) != NULL)
        n++;
    links = SW_ARENA_ARRAY(arena, struct sw_link, n + 1);
    for (size_t i = 0; i < n; i++)
        links[i] = i < api->n_subs ? *sw_sub_link(api->subs[i])
                                   : *sw_router_link(api->secure, i - api->n_subs);
    *context = (struct sw_feed_context){.links = links, .n_links = n};
    context->subscriptions = sw_subscription_statuses(api->uploads, arena);
    for (struct sw_subscription_status *s = context->subscriptions; s != NULL; s = s->next)
        s->is_down = s->error.n > 0 || sw_service_now(api->service) > s->overdue_at;
    return context;
}

/* doors.c - what is told of the ZeroMQ doors, and of the gaps in what came through them. */
#include "api_internal.h"

size_t sw_api_doors(const struct sw_api *api, struct named_door out[DOORS_MAX])
{
    size_t n = 0;

    if (api->router != NULL) {
        out[n].name = "router";
        sw_router_count(api->router, &out[n++].counts);
    }
    if (api->secure != NULL) {
        out[n].name = "secure";
        sw_router_count(api->secure, &out[n++].counts);
    }
    out[n] = (struct named_door){.name = "sub"};
    for (size_t i = 0; i < api->n_subs; i++)
        sw_sub_count(api->subs[i], &out[n].counts);
    return n + (api->n_subs > 0);
}

struct sw_gaps_row sw_api_gaps_of(const struct sw_service *service, const struct sw_str *feed)
{
    struct sw_gaps_row sum = {.open = 0};
    const struct sw_gaps_row *g;

    for (size_t i = 0; (g = sw_service_gaps(service, i)) != NULL; i++) {
        if (feed != NULL && !sw_str_eq(g->feed, *feed))
            continue;
        sum.open += g->open;
        sum.lost += g->lost;
    }
    return sum;
}

/* doors.c - what is told of the ZeroMQ doors, and of the gaps in what came through them. */
#include "api_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/ranges.h>
#include <shouwang/base/url.h>
#include <stdlib.h>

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

void sw_api_gaps(const struct sw_service *service, struct sw_exchange *x)
{
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    const struct sw_gaps_row *g;

    sw_jw_array(&w);
    for (size_t i = 0; (g = sw_service_gaps(service, i)) != NULL; i++) {
        sw_jw_object(&w);
        sw_jw_member(&w, "feed", g->feed);
        sw_jw_member(&w, "publisher", g->publisher);
        sw_jw_member_int(&w, "open", g->open);
        sw_jw_member_int(&w, "lost", g->lost);
        sw_jw_member(&w, "missing", g->missing);
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    sw_exchange_answer(x, 200, "application/json", sw_buf_view(&out));
    sw_buf_free(&out);
}

void sw_api_gaps_drop(struct sw_service *service, struct sw_exchange *x, struct sw_str query)
{
    struct sw_ranges missing = {0};
    struct sw_buf text = {0};
    const struct sw_gaps_row *g;
    int64_t n = 0;

    sw_query_get(query, "publisher", &text);
    for (size_t i = 0; (g = sw_service_gaps(service, i)) != NULL; i++) {
        if (!sw_str_eq(g->publisher, sw_buf_view(&text)) || !sw_ranges_read(&missing, g->missing) ||
            missing.n == 0)
            continue;
        n += g->open;
        sw_service_give_up(service, g->feed, g->publisher, missing.at[missing.n - 1].first);
    }
    sw_buf_clear(&text);
    if (n > 0)
        sw_buf_printf(&text, _("%lld events count as lost; if they still come they are taken\n"),
                      (long long)n);
    else
        sw_buf_cstr(&text, _("no publisher of that name has gaps: shouwang gaps list\n"));
    sw_exchange_answer(x, n > 0 ? 200 : 404, "text/plain; charset=utf-8", sw_buf_view(&text));
    sw_buf_free(&text);
    free(missing.at);
}

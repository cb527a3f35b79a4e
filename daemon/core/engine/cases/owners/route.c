/* route.c - chooses a case's route: the entry of people.yaml that says which roles own the case and
 * which are notified of it. */
#include "core/engine/cases/cases.h"

static bool is_there(const struct sw_engine *e, const struct sw_route *r, uint32_t area)
{
    for (; r->areas != NULL && area != SW_NONE; area = e->registry.area[area].parent) {
        for (const struct sw_yaml *y = r->areas->first; y != NULL; y = y->next) {
            if (sw_area_is_called(&e->registry, area, y->text))
                return true;
        }
    }
    return r->areas == NULL;
}

static bool counts_some(const struct sw_engine *e, const struct sw_route *r, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n && r->rules != NULL; i++) {
        if (sw_hit_counts(&hits[i]) && sw_rules_has(r->rules, hits[i].rule))
            return true;
    }
    return r->rules == NULL;
}

uint8_t sw_route_for(const struct sw_engine *e, const struct sw_case *c)
{
    const struct sw_routing *w = &e->rules->routing;
    uint8_t i = 0;

    for (; i + 1U < w->n_routes; i++) {
        const struct sw_route *r = &w->route[i];

        if ((r->levels == 0 || (r->levels >> c->level & 1) != 0) &&
            is_there(e, r, sw_place_of(e, c->subject)) && counts_some(e, r, c->subject))
            break;
    }
    return i;
}

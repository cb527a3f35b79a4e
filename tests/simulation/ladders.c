/* ladders.c - checks that no emergency stays unacknowledged for an hour without an attempt to reach
 * the county. The attempts are read from the gateway's messages. */
#include "core/engine/cases/cases.h"
#include "core/model/register/roster.h"
#include "simulation.h"

#define HOUR (3600 * SW_SECOND)

/* Returns the people who work in any of the county's default roles today. */
static struct holders county_of(const struct sw_engine *e, uint32_t subject)
{
    const struct sw_routing *r = &e->rules->routing;
    struct holders h = {.n = 0};

    for (uint8_t role = 0; role < (uint8_t)r->n_roles; role++) {
        struct sw_search s = sw_search_for(e, subject, role);

        while (s.role->of == OF_COUNTY && sw_role_is_default(r, s.role) && sw_search_next(e, &s)) {
            if (sw_stands_in(e, s.cadre) != SW_NONE && h.n < HOLDERS_MAX)
                h.cadre[h.n++] = sw_stands_in(e, s.cadre);
        }
    }
    return h;
}

/* Checks whether the message went to somebody on the county's duty roster, or to a stand-in. */
static bool is_to_county_crew(const struct sw_engine *e, const struct sent *s, uint32_t index)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t county = sw_area_county(r, sw_place_of(e, sw_case_at(e, index)->subject));
    const struct sw_crew crew = sw_watch_at(r, county, s->at).crew;

    for (uint32_t i = 0; i < crew.n; i++) {
        const uint32_t present = sw_stands_in(e, crew.cadre[i]);

        if (present != SW_NONE && sw_str_is(phone_of(e, present), s->to))
            return true;
    }
    return false;
}

/* Moves `tried` on to the last message of a ladder that has gone to the county since. */
static sw_time last_attempt(const struct sw_engine *e, const struct play *p, uint32_t index,
                            sw_time tried)
{
    for (size_t i = p->n_sent; i-- > 0 && p->sent[i].at > tried;) {
        const struct sent *s = &p->sent[i];

        if (strcmp(s->kind, "unacknowledged") != 0 && strcmp(s->kind, "call") != 0)
            continue;
        if (is_to_county_crew(e, s, index))
            return s->at;
        for (uint32_t cadre = 0; cadre < e->registry.cadre_id.count; cadre++) {
            if (sw_str_is(phone_of(e, cadre), s->to) &&
                (sw_case_roles(e, index, cadre) & SW_IS(ROLE_COUNTY)) != 0)
                return s->at;
        }
    }
    return tried;
}

static sw_time tried_before(const struct checker *c, uint32_t number, sw_time now)
{
    for (size_t i = 0; i < c->n_climbing; i++) {
        if (c->climbing[i].number == number)
            return c->climbing[i].tried;
    }
    return now;
}

void check_ladders(struct checker *c, struct play *p, const char *line)
{
    const struct sw_engine *e = sw_service_engine(p->service);
    const struct sw_str text = sw_str(line);
    struct climbing climbing[CLIMBING_MAX];
    size_t n = 0;

    if (exempt(c, EX_SERVICE_STOPPED,
               e->ctx.outage || sw_engine_restored(e).holds || sw_service_leap(p->service) > 0 ||
                   sw_str_is(text, "restore") || sw_str_starts(text, SW_STR("down ")) ||
                   sw_str_starts(text, SW_STR("freeze "))))
        c->n_climbing = 0;
    for (uint32_t i = 0; i < sw_open_count(e) && n < CLIMBING_MAX; i++) {
        const uint32_t index = sw_open_index(e, i);
        const struct sw_case *k = sw_case_at(e, index);
        sw_time since;

        if (!sw_is_unacknowledged(e, index) || sw_emergency_until(e, index) == 0 ||
            county_of(e, k->subject).n == 0)
            continue;
        since = tried_before(c, k->number, e->now);
        climbing[n] = (struct climbing){k->number, last_attempt(e, p, index, since)};
        c->applied[INV_LADDER] += climbing[n].tried > since;
        if (e->now - climbing[n].tried > HOUR)
            violated(c, INV_LADDER, "case %u does", k->number);
        n++;
    }
    memcpy(c->climbing, climbing, n * sizeof(*climbing));
    c->n_climbing = n;
}

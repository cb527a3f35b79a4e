/* payers.c - finds households on the payers' lists, and decides whether a list is whole.
 *
 * A feed closes a whole list itself (model/replace.h). A file is only a part, until a clerk
 * declares it whole for an area, which is recorded as a `list.whole` event of that area. */
#include "core/engine/state/frame/payers.h"
#include "base/crypto/checksum.h"
#include "core/engine/state/frame/entries.h"
#include "core/engine/state/records.h"
#include <shouwang/model/replace.h>

enum { WHOLE_LIST_DAYS = 400 }; /* some lists come once a year, and a little late */

static bool is_current(const struct sw_engine *e, const struct sw_stream *st, sw_day day)
{
    return day <= e->today && sw_period_start(st, day) == sw_period_start(st, e->today);
}

static uint32_t name_of(const struct sw_stream *list)
{
    return (uint32_t)sw_checksum(0, list->name.p, list->name.n);
}

/* Returns the list's place in the registry's `followed`, or their number if it has none. */
static uint32_t place_of(const struct sw_registry *r, const struct sw_stream *list)
{
    uint32_t i = 0;

    while (i < r->followed.n && r->followed.at[i].name != name_of(list))
        i++;
    return i;
}

static bool is_followed(const struct sw_engine *e, const struct sw_stream *list)
{
    const uint32_t i = place_of(&e->registry, list);

    return i < e->registry.followed.n && e->today <= e->registry.followed.at[i].until;
}

void sw_payer_follow(struct sw_engine *e, const struct sw_stream *list)
{
    const uint32_t i = place_of(&e->registry, list);

    *SW_ELEMENT(e->registry.followed, i) =
        (struct sw_followed_list){name_of(list), e->today + WHOLE_LIST_DAYS};
}

void sw_payers_renew(struct sw_engine *e, uint32_t feed)
{
    const struct sw_schema *s = e->rules->schema;

    for (size_t i = 1; i < s->n_streams; i++) {
        if (s->streams[i].feed_number == feed && is_followed(e, &s->streams[i]))
            sw_payer_follow(e, &s->streams[i]);
    }
}

sw_day sw_payer_listed_on(const struct sw_engine *e, struct sw_arena *arena, uint16_t stream,
                          uint32_t household, uint32_t person)
{
    const struct sw_stream *st = &e->rules->schema->streams[stream];
    const struct sw_entries list =
        sw_entries_of(e, arena, household, sw_history_of(e, household), st, SW_SELECT_CURRENT);
    const uint32_t who = person == SW_NONE ? SW_NONE : sw_stream_person(st);
    sw_day newest = SW_DAY_NEVER;

    for (const struct sw_dated_fields *x = list.at; x < SW_ARRAY_END(list.at, list.n); x++) {
        /* A row that names no person is about the whole household. */
        if (is_current(e, st, x->day) &&
            (who == SW_NONE || x->field[who].kind == SW_KUNKNOWN || x->field[who].i == person))
            newest = x->day;
    }
    /* An old row says nothing about today, unless a recent whole list has left it standing, or its
     * end would have been captured. */
    if (e->today - newest > WHOLE_LIST_DAYS && !is_followed(e, st) &&
        sw_payer_whole_on(e, stream, household) == SW_DAY_NEVER)
        return SW_DAY_NEVER;
    return newest;
}

/* Returns the day of the newest whole list that a feed has sent, or 0. */
static sw_day sent_whole_on(const struct sw_engine *e, const struct sw_stream *list)
{
    const struct sw_schema *s = e->rules->schema;

    for (uint32_t i = e->registry.full_lists; i-- > 0;) {
        const struct sw_full_list *l = &e->registry.full_list[i];

        if (l->stream == list->id && l->whole && !l->is_part && is_current(e, list, l->period)) {
            const sw_day day = sw_zone_day(s->zone, l->stated * SW_SECOND);

            return day <= e->today ? day : 0;
        }
    }
    return 0;
}

/* Returns the day of the newest list that was declared whole for the area or one around it, or 0.
 */
static sw_day declared_whole_on(const struct sw_engine *e, const struct sw_stream *list,
                                uint32_t area)
{
    sw_day newest = 0;

    for (; area != SW_NONE; area = e->registry.area[area].parent) {
        struct sw_records r = sw_records_of(e, AREA_BIT | area, e->rules->whole_list, newest);

        while (sw_records_next(&r)) {
            if (sw_str_eq(sw_record_text(r.stream, r.value, "list"), list->name) &&
                is_current(e, list, r.day))
                newest = r.day;
        }
    }
    return newest;
}

sw_day sw_payer_whole_on(const struct sw_engine *e, uint16_t stream, uint32_t household)
{
    const struct sw_stream *list = &e->rules->schema->streams[stream];
    const sw_day sent = sent_whole_on(e, list);
    const sw_day declared = declared_whole_on(e, list, sw_place_of(e, household));
    const sw_day newest = sent > declared ? sent : declared;

    return e->today - newest <= WHOLE_LIST_DAYS ? newest : SW_DAY_NEVER;
}

uint32_t sw_payer_areas_missing(const struct sw_engine *e, uint16_t stream)
{
    const struct sw_registry *r = &e->registry;
    uint32_t n = 0;

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        uint32_t h = r->area[area].first_household;

        while (h != SW_NONE && !sw_household_is_current(&r->household[h]))
            h = r->household[h].next_in_area;
        n += h != SW_NONE && sw_payer_whole_on(e, stream, h) == SW_DAY_NEVER;
    }
    return n;
}

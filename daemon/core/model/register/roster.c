/* roster.c - applies registry.shift events, and finds who is on duty.
 *
 *     newest          ├─ by hand ─┤
 *               ├─── Saturday ───┤├─── Sunday ───┤
 *     watches   ├─────┼───────────┼──────────────┤
 *
 * A shift hides older ones for its period and changes none of them. A swap is therefore one event,
 * and retracting a table uncovers what was there before. */
#include "core/model/register/roster.h"
#include "base/text/cell.h"
#include "base/text/i18n.h"
#include "registry_internal.h"
#include <shouwang/base/mem.h>

#define MINUTE (60 * SW_SECOND)

/* ---- crews -------------------------------------------------------------------------------- */

uint32_t sw_crew_find(const struct sw_crew *crew, uint32_t cadre)
{
    for (uint32_t i = 0; i < crew->n; i++) {
        if (crew->cadre[i] == cadre)
            return i;
    }
    return SW_NONE;
}

bool sw_crew_add(struct sw_crew *crew, uint32_t cadre, bool is_leader)
{
    const size_t later = is_leader ? 0 : crew->n_leaders;
    uint32_t *place = crew->cadre + crew->n - later;

    if (sw_crew_find(crew, cadre) != SW_NONE)
        return true;
    if (crew->n == SW_CREW_MAX)
        return false;
    memmove(place + 1, place, later * sizeof(*place));
    *place = cadre;
    crew->n++;
    crew->n_leaders += is_leader;
    return true;
}

struct sw_str sw_crew_ids(const struct sw_registry *r, const struct sw_crew *crew, bool of_leaders,
                          struct sw_arena *arena)
{
    struct sw_buf ids = {0};

    for (uint32_t i = 0; i < crew->n; i++) {
        if (sw_crew_is_leader(crew, i) == of_leaders)
            sw_buf_printf(&ids, "%s%.*s", ids.n > 0 ? "," : "",
                          SW_STR_ARG(sw_intern_text(&r->cadre_id, crew->cadre[i])));
    }
    return sw_buf_move(&ids, arena);
}

/* ---- watches ------------------------------------------------------------------------------ */

bool sw_area_has_roster(const struct sw_registry *r, uint32_t area)
{
    const uint32_t parent = r->area[area].parent;

    return r->area[area].is == area && (parent == SW_NONE || r->area[parent].parent == SW_NONE);
}

struct sw_watch sw_watch_at(const struct sw_registry *r, uint32_t area, sw_time at)
{
    struct sw_watch w = {.from = 0, .until = SW_TIME_NEVER};

    for (uint32_t i = r->area[area].shift; i != SW_NONE; i = r->shift[i].older) {
        const struct sw_shift *s = &r->shift[i];
        const sw_time begins = s->until <= at ? s->until : s->from;

        if (s->horizon <= at) {
            w.from = s->horizon > w.from ? s->horizon : w.from;
            break;
        }
        if (s->ended)
            continue;
        if (s->from > at) {
            w.until = s->from < w.until ? s->from : w.until;
            continue;
        }
        w.from = begins > w.from ? begins : w.from;
        if (s->until <= at)
            continue;
        w.until = s->until < w.until ? s->until : w.until;
        for (uint32_t k = 0; k < s->crew.n; k++) {
            if (!r->cadre[s->crew.cadre[k]].is_retracted)
                sw_crew_add(&w.crew, s->crew.cadre[k], sw_crew_is_leader(&s->crew, k));
        }
        break;
    }
    return w;
}

static const char *instant_text(const struct sw_zone *zone, sw_time at, struct sw_arena *arena)
{
    const sw_day day = sw_zone_day(zone, at);
    const int minutes = (int)((at - sw_zone_midnight(zone, day)) / MINUTE);

    return sw_arena_printf(arena, "%d月%d日%02d:%02d", sw_civil_of(day).month, sw_civil_of(day).day,
                           minutes / 60, minutes % 60)
        .p;
}

struct sw_str sw_shift_period_text(const struct sw_zone *zone, sw_time from, sw_time until,
                                   struct sw_arena *arena)
{
    return sw_arena_printf(arena, "%d年%s至%s", sw_civil_of(sw_zone_day(zone, from)).year,
                           instant_text(zone, from, arena), instant_text(zone, until, arena));
}

/* ---- registry.shift ----------------------------------------------------------------------- */

enum { SHIFT_AREA, SHIFT_FROM, SHIFT_UNTIL, SHIFT_CADRES, SHIFT_LEADERS };

const struct sw_field sw_shift_fields[SW_SHIFT_FIELDS] = {
    {.name = {"area", 4}, .type = SW_FAREA},
    {.name = {"from", 4}, .type = SW_FSTRING},
    {.name = {"until", 5}, .type = SW_FSTRING},
    {.name = {"cadres", 6}, .type = SW_FSTRING, .optional = true},
    {.name = {"leaders", 7}, .type = SW_FSTRING, .optional = true},
};

static bool read_period(const struct sw_registry_change *c, struct sw_shift *s)
{
    return sw_cell_instant(sw_change_text(c, SHIFT_FROM), c->schema->zone, &s->from) &&
           sw_cell_instant(sw_change_text(c, SHIFT_UNTIL), c->schema->zone, &s->until);
}

static enum sw_refusal read_crew(struct sw_registry_change *c, struct sw_crew *crew)
{
    for (uint32_t field = SHIFT_CADRES; field <= SHIFT_LEADERS; field++) {
        struct sw_str ids = sw_change_text(c, field), id;

        while (ids.n > 0 && sw_str_split(&ids, ',', &id)) {
            const uint32_t cadre = sw_intern_find(&c->r->cadre_id, id);

            if (cadre == SW_NONE || c->r->cadre[cadre].is_retracted)
                return sw_change_unknown_id(c, sw_shift_fields[field].name.p, id);
            if (!sw_crew_add(crew, cadre, field == SHIFT_LEADERS))
                return sw_change_conflict(c, _("too many people are on duty at the same time"));
        }
    }
    return SW_ACCEPTED;
}

/* Stores a new version of a shift, and marks the previous version with the same id as ended. */
static void add_shift(struct sw_registry_change *c, struct sw_shift s)
{
    struct sw_registry *r = c->r;
    uint32_t id = sw_intern_find(&r->shift_id, c->id);
    const uint32_t n = r->shifts++;

    r->shift = sw_grow(r->shift, &r->shift_cap, n + 1, sizeof(*r->shift));
    if (id != SW_NONE)
        r->shift[r->current_shift[id]].ended = true;
    s.older = r->area[s.area].shift;
    s.horizon = s.older != SW_NONE && r->shift[s.older].horizon > s.until
                    ? r->shift[s.older].horizon
                    : s.until;
    r->shift[n] = s;
    r->area[s.area].shift = n;
    id = sw_intern_add(&r->shift_id, c->id);
    r->current_shift =
        sw_grow(r->current_shift, &r->current_shift_cap, id + 1, sizeof(*r->current_shift));
    r->current_shift[id] = n;
}

enum sw_refusal sw_apply_shift(struct sw_registry_change *c)
{
    struct sw_shift s = {.is_by_hand = !c->is_row};
    enum sw_refusal rc;

    for (uint32_t field = SHIFT_AREA; field <= SHIFT_UNTIL; field++) {
        if (!sw_change_given(c, field))
            return sw_change_missing(c, sw_shift_fields[field].name.p);
    }
    s.area = (uint32_t)c->event.value[SHIFT_AREA].i;
    if (!sw_area_has_roster(c->r, s.area))
        return sw_change_conflict(c, _("only a township or the county has a duty roster"));
    if (!read_period(c, &s)) {
        sw_fail(c->err, SW_EINVALID, _("from and until must be times such as 2026-03-07T18:00"));
        return SW_REFUSED_BAD_FIELD;
    }
    if (s.until <= s.from)
        return sw_change_conflict(c, _("a shift must end after it begins"));
    rc = read_crew(c, &s.crew);
    if (rc == SW_ACCEPTED && !sw_change_seen(c, &c->r->keys))
        add_shift(c, s);
    return rc;
}

/* ---- rows of a table ---------------------------------------------------------------------- */

/* Returns the newest shift by hand, or from a table, that hides some of `s`, or NULL. */
static const struct sw_shift *cover_of(const struct sw_registry *r, const struct sw_shift *s,
                                       bool is_by_hand)
{
    for (uint32_t i = r->area[s->area].shift; i != SW_NONE && &r->shift[i] > s;
         i = r->shift[i].older) {
        const struct sw_shift *newer = &r->shift[i];

        if (!newer->ended && newer->is_by_hand == is_by_hand && newer->from < s->until &&
            s->from < newer->until)
            return newer;
    }
    return NULL;
}

/* Gives the row's fields of people this effect where they differ from a shift's. Returns whether
 * they do. */
static bool compare_crew(const struct sw_registry_change *c, const struct sw_shift *s,
                         enum sw_field_effect effect, struct sw_row_change *d)
{
    bool differs = false;

    for (uint32_t field = SHIFT_CADRES; field <= SHIFT_LEADERS; field++) {
        const struct sw_str ids = sw_crew_ids(c->r, &s->crew, field == SHIFT_LEADERS, c->arena);

        d->before[field] = sw_value_str(ids);
        if (!sw_str_eq(ids, sw_change_text(c, field))) {
            d->field[field] = (uint8_t)effect;
            differs = true;
        }
    }
    return differs;
}

/* A row that says what it said before leaves a swap by hand in force, but not another table. */
void sw_compare_shift(const struct sw_registry_change *c, struct sw_row_change *d)
{
    const struct sw_shift *s = &c->r->shift[c->r->current_shift[d->entry]];
    const struct sw_shift *table = cover_of(c->r, s, false), *swap = cover_of(c->r, s, true);
    struct sw_shift row;

    if (s->ended)
        d->effect = SW_ROW_ADDS;
    else if (compare_crew(c, table != NULL ? table : s, SW_FIELD_CHANGED, d) || table != NULL ||
             !read_period(c, &row) || row.from != s->from || row.until != s->until ||
             c->event.value[SHIFT_AREA].i != s->area)
        d->effect = SW_ROW_CHANGES;
    else if (swap != NULL)
        compare_crew(c, swap, SW_FIELD_KEPT, d);
}

void sw_roster_reinstate(struct sw_registry *r)
{
    for (const struct sw_shift *s = r->shift; s < SW_ARRAY_END(r->shift, r->shifts); s++) {
        for (uint32_t i = 0; i < s->crew.n && !s->ended; i++) {
            const uint32_t cadre = s->crew.cadre[i];

            if (r->cadre[cadre].is_retracted)
                sw_cadre_set_phone(r, cadre, r->cadre[cadre].phone, false);
        }
    }
}

/* codes.c - the tree of areas, and changes to their codes.
 *
 * The statistics bureau sometimes gives a village a new code or merges two villages. A
 * registry.area event with `replaces: OLD, from: DATE` records this. There are two cases:
 *
 *   - The new code is not yet registered. It becomes an additional code of the same area. The area
 *     retains its index, so its households, events, cases and teams are unaffected. Both codes
 *     resolve to it on any day. From DATE on it has the new code, name and parent.
 *   - The new code is already an area. From DATE on, the old area is a subarea of the new one. Its
 *     households count towards the new area and are affected by the new area's events. An event
 * that still uses the old code affects only those households.
 *
 * A code can be replaced only once. A new code of the county that is valid from no later day than
 * the one it replaces corrects that one, which is removed. If an area is split, the households that
 * moved must be registered again. */
#include "base/text/i18n.h"
#include "core/model/register/retraction.h"
#include "core/model/register/staff.h"
#include "registry_internal.h"
#include <shouwang/base/mem.h>

enum { AREA_DEPTH_MAX = 8 };

enum { AREA_NAME, AREA_PARENT, AREA_REPLACES, AREA_FROM };

const struct sw_field sw_area_fields[SW_AREA_FIELDS] = {
    [AREA_NAME] = {.name = {"name", 4}, .type = SW_FSTRING},
    [AREA_PARENT] = {.name = {"parent", 6}, .type = SW_FAREA, .optional = true},
    [AREA_REPLACES] = {.name = {"replaces", 8}, .type = SW_FSTRING, .optional = true},
    [AREA_FROM] = {.name = {"from", 4}, .type = SW_FDATE, .optional = true},
};

/* ---- the tree ----------------------------------------------------------------------------- */

/* Returns the parent area that a 12-digit code implies, or SW_NONE. The code has 6 digits for the
 * county, 3 for the town and 3 for the village. */
static uint32_t parent_by_code(const struct sw_registry *r, struct sw_str code)
{
    char parent[13] = "000000000000";

    if (code.n != 12)
        return SW_NONE;
    if (memcmp(code.p + 9, "000", 3) != 0)
        memcpy(parent, code.p, 9);
    else if (memcmp(code.p + 6, "000", 3) != 0)
        memcpy(parent, code.p, 6);
    else
        return SW_NONE;
    return sw_registry_area(r, sw_str(parent));
}

static size_t depth_of(const struct sw_registry *r, uint32_t area)
{
    size_t depth = 0;

    for (; area != SW_NONE; area = r->area[area].parent)
        depth++;
    return depth;
}

static size_t height_of(const struct sw_registry *r, uint32_t area)
{
    size_t most = 0;

    for (uint32_t a = r->area[area].first_child; a != SW_NONE; a = r->area[a].next_sibling) {
        size_t height = height_of(r, a);

        most = height > most ? height : most;
    }
    return most + 1;
}

static void join_parent(struct sw_registry *r, uint32_t area, uint32_t parent)
{
    r->area[area].parent = parent;
    r->area[area].next_sibling = SW_NONE;
    if (parent == SW_NONE)
        return;
    r->area[area].next_sibling = r->area[parent].first_child;
    r->area[parent].first_child = area;
}

static void leave_parent(struct sw_registry *r, uint32_t area)
{
    uint32_t *link;

    if (r->area[area].parent == SW_NONE)
        return;
    link = &r->area[r->area[area].parent].first_child;
    while (*link != area)
        link = &r->area[*link].next_sibling;
    *link = r->area[area].next_sibling;
}

/* Appends an entry to r->area for a new area code and returns its index. The entry starts as a
 * separate area without a parent. A removed entry is used again, with the retracted households
 * and ended posts that it still has. */
static uint32_t add_entry(struct sw_registry *r, struct sw_str code)
{
    const uint32_t count = r->area_code.count;
    const uint32_t n = sw_intern_add(&r->area_code, code);
    const uint32_t first_household = n < count ? r->area[n].first_household : SW_NONE;
    const uint32_t assignment = n < count ? r->area[n].assignment : SW_NONE;

    if (n < count)
        sw_history_free(&r->area[n].history);
    r->area = sw_grow(r->area, &r->area_cap, n + 1, sizeof(*r->area));
    r->area[n] = (struct sw_area){.history = SW_HISTORY_NONE,
                                  .shift = SW_NONE,
                                  .name = SW_NONE,
                                  .is = n,
                                  .shown = n,
                                  .next_code = SW_NONE,
                                  .next_parent = SW_NONE,
                                  .from = INT32_MIN,
                                  .parent = SW_NONE,
                                  .first_child = SW_NONE,
                                  .next_sibling = SW_NONE,
                                  .first_household = first_household,
                                  .assignment = assignment};
    return n;
}

/* ---- codes -------------------------------------------------------------------------------- */

/* Returns the index in r->area of the code that the area `place` has on `day`. An area can be given
 * new codes over time, and the newest one that has taken effect applies. */
static uint32_t code_on(const struct sw_registry *r, uint32_t place, sw_day day)
{
    uint32_t best = place;
    sw_day since = INT32_MIN;

    for (uint32_t a = r->area[place].next_code; a != SW_NONE; a = r->area[a].next_code) {
        if (r->area[a].from <= day && r->area[a].from > since) {
            best = a;
            since = r->area[a].from;
        }
    }
    return best;
}

/* Applies the changes to an area's code and parent that are due by `day`. Returns true if the area
 * changed. A change of parent that was valid when announced may form a cycle after other changes;
 * the area then retains its old parent. */
static bool apply_due_changes(struct sw_registry *r, uint32_t place, sw_day day)
{
    struct sw_area *a = &r->area[place];
    uint32_t shown = code_on(r, place, day);
    uint32_t parent = a->parent;
    bool changed = shown != a->shown;

    if (a->next_parent != SW_NONE && a->from <= day) {
        a->is_part = !sw_area_within(r, a->next_parent, place);
        parent = a->is_part ? a->next_parent : parent;
        a->next_parent = SW_NONE;
    } else if (changed && !a->is_part && shown != place) {
        parent = r->area[shown].next_parent;
    }
    a->shown = shown;
    if (parent == a->parent || (parent != SW_NONE && sw_area_within(r, parent, place)))
        return changed;
    leave_parent(r, place);
    join_parent(r, place, parent);
    return true;
}

static uint32_t count_future_changes(const struct sw_registry *r, sw_day day)
{
    uint32_t n = 0;

    for (uint32_t a = 0; a < r->area_code.count; a++)
        n += r->area[a].from > day && (r->area[a].is != a || r->area[a].next_parent != SW_NONE);
    return n;
}

uint32_t sw_registry_recode(struct sw_registry *r, sw_day day)
{
    for (uint32_t a = 0; r->recodes > 0 && a < r->area_code.count; a++) {
        if (r->area[a].is == a && apply_due_changes(r, a, day))
            return a;
    }
    r->recodes = r->recodes == 0 ? 0 : count_future_changes(r, day);
    return SW_NONE;
}

/* ---- removing ----------------------------------------------------------------------------- */

bool sw_area_is_used(const struct sw_registry *r, const struct sw_schema *schema, uint32_t area)
{
    const struct sw_area *a = &r->area[area];

    for (uint32_t h = a->first_household; h != SW_NONE; h = r->household[h].next_in_area) {
        if (r->household[h].standing.ended != SW_END_RETRACTED)
            return true;
    }
    for (uint32_t i = a->assignment; i != SW_NONE; i = r->assignment[i].older) {
        if (!r->assignment[i].ended)
            return true;
    }
    for (uint32_t other = 0; r->recodes > 0 && other < r->area_code.count; other++) {
        if (r->area[other].next_parent == area)
            return true;
    }
    return a->first_child != SW_NONE || sw_history_count(&a->history, schema, SW_NONE) > 0;
}

/* Takes an additional code from its area, which then has the one that it had before. */
static void remove_code(struct sw_registry *r, uint32_t entry)
{
    const uint32_t place = r->area[entry].is;
    uint32_t *link = &r->area[place].next_code;

    while (*link != entry)
        link = &r->area[*link].next_code;
    *link = r->area[entry].next_code;
    if (r->area[place].shown == entry)
        r->area[place].shown = code_on(r, place, r->area[entry].from);
}

void sw_area_remove(struct sw_registry *r, uint32_t entry)
{
    struct sw_area *a = &r->area[entry];

    if (sw_area_is_removed(r, entry))
        return;
    if (a->is != entry) {
        remove_code(r, entry);
    } else {
        while (a->next_code != SW_NONE)
            sw_area_remove(r, a->next_code);
        leave_parent(r, entry);
    }
    a->is = a->next_code = a->next_parent = SW_NONE;
    a->from = INT32_MIN;
}

/* Returns the entry with this code, or SW_NONE if there is none or it is removed. */
static uint32_t find_code(const struct sw_registry *r, struct sw_str code)
{
    const uint32_t entry = sw_intern_find(&r->area_code, code);

    return entry == SW_NONE || sw_area_is_removed(r, entry) ? SW_NONE : entry;
}

/* ---- registry.area ------------------------------------------------------------------------ */

static uint32_t parent_of(const struct sw_registry_change *c)
{
    return sw_change_given(c, AREA_PARENT) ? (uint32_t)c->event.value[AREA_PARENT].i
                                           : parent_by_code(c->r, c->id);
}

static sw_day from_of(const struct sw_registry_change *c)
{
    return sw_change_given(c, AREA_FROM) ? (sw_day)c->event.value[AREA_FROM].i : c->event.day;
}

static enum sw_refusal check_place(struct sw_registry_change *c, uint32_t place, uint32_t parent)
{
    if (parent != SW_NONE && sw_area_within(c->r, parent, place))
        return sw_change_conflict(c, _("an area cannot lie inside itself"));
    if (depth_of(c->r, parent) + height_of(c->r, place) > AREA_DEPTH_MAX)
        return sw_change_conflict(c, _("areas are nested too deep"));
    return SW_ACCEPTED;
}

/* Applies a registry.area event that gives the area `place` a new code: registers that code as an
 * additional one of the area, effective from the event's `from` date. */
static enum sw_refusal add_code(struct sw_registry_change *c, uint32_t place)
{
    struct sw_registry *r = c->r;
    uint32_t parent = parent_of(c);
    enum sw_refusal rc = check_place(c, place, parent);
    const struct sw_str author = sw_json_text(c->in->whole, SW_AUTHOR);
    uint32_t n;

    /* Refuse a move to a higher level, because the holders of the area's posts would gain
     * that level's permissions. */
    if (author.n > 0 && !sw_str_is(author, "operator") &&
        depth_of(r, parent) < depth_of(r, r->area[place].parent))
        return sw_change_conflict(
            c, _("parent: only the operator can move an area to a higher level"));
    /* A row that brings a new code is no repeat, although its table may have been retracted. */
    if (rc != SW_ACCEPTED ||
        (!sw_is_register_row(c->in) && sw_change_seen(c, &r->area[place].history)))
        return rc;
    n = add_entry(r, c->id);
    r->area[n].is = place;
    r->area[n].name = sw_change_text_number(c, AREA_NAME);
    r->area[n].from = from_of(c);
    r->area[n].next_parent = parent;
    r->area[n].next_code = r->area[place].next_code;
    r->area[place].next_code = n;
    return SW_ACCEPTED;
}

bool sw_area_is_joining(const struct sw_registry *r, uint32_t place, uint32_t whole)
{
    return r->area[place].next_parent == whole ||
           (r->area[place].is_part && r->area[place].parent == whole);
}

/* Checks whether `area` will lie within `place` once all announced changes have taken effect. */
static bool will_lie_in(const struct sw_registry *r, uint32_t area, uint32_t place)
{
    for (int n = 0; area != SW_NONE && n <= 2 * AREA_DEPTH_MAX; n++) {
        if (area == place)
            return true;
        area =
            r->area[area].next_parent != SW_NONE ? r->area[area].next_parent : r->area[area].parent;
    }
    return false;
}

/* Applies a registry.area event that merges two areas: schedules the area `place` to become part of
 * `whole` on the event's `from` date. */
static enum sw_refusal join(struct sw_registry_change *c, uint32_t place, uint32_t whole)
{
    struct sw_area *a = &c->r->area[place];
    enum sw_refusal rc = check_place(c, place, whole);

    if (rc == SW_ACCEPTED && will_lie_in(c->r, whole, place))
        return sw_change_conflict(c, _("an area cannot lie inside itself"));
    if (rc == SW_ACCEPTED && !sw_area_is_joining(c->r, place, whole) &&
        depth_of(c->r, place) != depth_of(c->r, whole))
        return sw_change_conflict(
            c, _("replaces: a village becomes part of a village, a town of a town"));
    if (rc != SW_ACCEPTED || sw_change_seen(c, &a->history))
        return rc;
    if (sw_area_is_joining(c->r, place, whole))
        /* an earlier event has already announced that these two areas merge */
        return SW_ACCEPTED;
    a->next_parent = whole;
    a->from = from_of(c);
    return SW_ACCEPTED;
}

/* Checks whether the area code with index `old` in r->area has already been replaced, because its
 * area was given a later code or was merged into another area. */
static bool is_replaced(const struct sw_registry *r, uint32_t old)
{
    uint32_t place = r->area[old].is;

    if (r->area[place].is_part || r->area[place].next_parent != SW_NONE)
        return true;
    for (uint32_t a = r->area[place].next_code; a != SW_NONE; a = r->area[a].next_code) {
        if (a != old && (old == place || r->area[a].from > r->area[old].from))
            return true;
    }
    return false;
}

static enum sw_refusal apply_replacing(struct sw_registry_change *c, uint32_t entry)
{
    struct sw_registry *r = c->r;
    uint32_t old = find_code(r, sw_change_text(c, AREA_REPLACES));
    sw_day today = sw_zone_day(c->schema->zone, c->now);
    enum sw_refusal rc = SW_ACCEPTED;
    uint32_t place;

    if (old == SW_NONE)
        return sw_change_unknown_id(c, "replaces", sw_change_text(c, AREA_REPLACES));
    place = r->area[old].is;
    if (entry == old)
        return sw_change_conflict(c, _("an area cannot replace itself"));
    /* The new code already belongs to this area, so only the name is updated. */
    if (entry != SW_NONE && r->area[entry].is == place) {
        if (!sw_change_seen(c, &r->area[place].history))
            r->area[entry].name = sw_change_text_number(c, AREA_NAME);
    } else if (r->area[old].is != old && from_of(c) <= r->area[old].from) {
        if (entry != SW_NONE || r->area[place].parent != SW_NONE)
            return sw_change_conflict(c, _("from: lies before the date of the code it replaces"));
        rc = add_code(c, place);
        if (rc == SW_ACCEPTED && !c->changed.repeat)
            sw_area_remove(r, old);
    } else if (is_replaced(r, old) &&
               !(entry != SW_NONE && sw_area_is_joining(r, place, r->area[entry].is))) {
        return sw_change_conflict(
            c, _("replaces: that code was replaced already; register the households that moved "
                 "here again"));
    } else {
        rc = entry == SW_NONE ? add_code(c, place) : join(c, place, r->area[entry].is);
    }
    if (rc != SW_ACCEPTED || c->changed.repeat)
        return rc;
    if (apply_due_changes(r, place, today) || (entry != SW_NONE && r->area[place].shown == entry))
        c->changed.recoded = place;
    r->recodes = count_future_changes(r, today);
    return SW_ACCEPTED;
}

enum sw_refusal sw_apply_area(struct sw_registry_change *c)
{
    struct sw_registry *r = c->r;
    uint32_t entry = find_code(r, c->id);
    uint32_t parent = parent_of(c);

    if (!sw_change_given(c, AREA_NAME))
        return sw_change_missing(c, "name");
    if (sw_change_given(c, AREA_REPLACES))
        return apply_replacing(c, entry);
    if (sw_change_given(c, AREA_FROM))
        return sw_change_conflict(c, _("from: says since when a code replaces another: replaces"));
    if (entry != SW_NONE && sw_change_given(c, AREA_PARENT) && r->area[entry].is == entry &&
        r->area[entry].shown == entry && !r->area[entry].is_part && parent != r->area[entry].parent)
        return sw_change_conflict(
            c, _("an area moves to another parent with its new code: replaces and from"));
    if (depth_of(r, parent) >= AREA_DEPTH_MAX)
        return sw_change_conflict(c, _("areas are nested too deep"));
    if (entry == SW_NONE) {
        entry = add_entry(r, c->id);
        join_parent(r, entry, parent);
    }
    if (!sw_change_seen(c, &r->area[r->area[entry].is].history))
        r->area[entry].name = sw_change_text_number(c, AREA_NAME);
    return SW_ACCEPTED;
}

bool sw_is_area_move(const struct sw_registry *r, const struct sw_envelope *in)
{
    struct sw_str replaces = sw_json_word(in->data, "replaces");
    struct sw_str parent = sw_json_word(in->data, "parent");
    uint32_t place, whole;
    struct sw_str code = in->subject;

    if (!sw_str_is(in->type, "registry.area") || replaces.n == 0 ||
        !sw_str_drop_front(&code, "area/"))
        return false;
    place = sw_registry_area(r, replaces);
    whole = sw_registry_area(r, code);
    if (place == SW_NONE)
        return true;
    if (whole != SW_NONE)
        return whole != place && !sw_area_is_joining(r, place, whole);
    return r->area[place].parent !=
           (parent.n > 0 ? sw_registry_area(r, parent) : parent_by_code(r, code));
}

uint32_t sw_area_moved(const struct sw_registry *r, const struct sw_row_change *d, uint32_t *parent)
{
    if (d->entry != SW_NONE)
        *parent = r->area[d->entry].is;
    else if (d->after[AREA_PARENT].kind != SW_KUNKNOWN)
        *parent = (uint32_t)d->after[AREA_PARENT].i;
    else
        *parent = parent_by_code(r, d->id);
    return sw_registry_area(r, sw_value_text(d->after[AREA_REPLACES]));
}

/* ---- searching by code prefix ------------------------------------------------------------- */

static struct sw_str code_of(const struct sw_registry *r, uint32_t entry)
{
    return sw_intern_text(&r->area_code, entry);
}

static bool has_code(const struct sw_registry *r, uint32_t place, struct sw_str begin)
{
    bool has = sw_str_starts(code_of(r, place), begin);

    for (uint32_t a = r->area[place].next_code; a != SW_NONE && !has; a = r->area[a].next_code)
        has = sw_str_starts(code_of(r, a), begin);
    return has;
}

void sw_area_other_codes(const struct sw_registry *r, struct sw_str begin,
                         void (*each)(void *ctx, struct sw_str code), void *ctx)
{
    for (uint32_t a = 0; a < r->area_code.count; a++) {
        uint32_t place = r->area[a].is;

        if (sw_str_starts(code_of(r, a), begin))
            continue;
        while (place != SW_NONE && !has_code(r, place, begin))
            place = r->area[place].parent;
        if (place != SW_NONE)
            each(ctx, code_of(r, a));
    }
}

/* family.c - builds the text that identifies a family in a message to one person: the village group
 * and the head's full name, plus a distinguishing detail if another household in the village has
 * the same group and name. */
#include "base/text/utf8.h"
#include "core/engine/state/search_index.h"
#include "core/engine/state/state_internal.h"
#include <stdlib.h>

/* the fewest characters of a household's number that a message gives */
enum { TAIL_CHARACTERS = 4 };

/* ---- the cache of a view -------------------------------------------------------------------- */

/* Naming one family scans its village, so a whole list would take quadratic time. Once a view has
 * scanned a village a few times, it links the households that share a trait into rings. A scan that
 * the search index does not serve reads every history, and counts several times. */
enum { SCANS_BEFORE_LINKING = 48, UNINDEXED_SCAN = 8 };
enum trait { SAME_HEAD, SAME_TAIL, TRAITS };

struct sw_lookalikes {
    uint8_t *scans; /* for each area */
    /* For each household, 1 + the next one in its ring, or 0 if it has not been linked. */
    uint32_t *next[TRAITS];
};

struct sw_lookalikes *sw_lookalikes_new(void)
{
    return sw_calloc(1, sizeof(struct sw_lookalikes));
}

void sw_lookalikes_free(struct sw_lookalikes *cache)
{
    free(cache->scans);
    free(cache->next[SAME_HEAD]);
    free(cache->next[SAME_TAIL]);
    free(cache);
}

static void link_village(const struct sw_engine *e, uint32_t village, enum trait trait)
{
    const struct sw_registry *r = &e->registry;
    uint32_t *next = e->lookalikes->next[trait];
    SW_ROWS(uint32_t) first = {0}; /* the first household with each of `values` */
    struct sw_intern values;

    if (next == NULL)
        next = e->lookalikes->next[trait] = sw_calloc(sw_household_count(e), sizeof(*next));
    sw_intern_init(&values, r->household_id.key);
    for (uint32_t h = SW_NONE; (h = sw_area_next(r, village, h)) != SW_NONE;) {
        struct sw_str id = sw_intern_text(&r->household_id, h);
        uint32_t i =
            sw_intern_add(&values, trait == SAME_HEAD ? sw_head_pseudonym(e, h)
                                                      : sw_utf8_suffix(id, TAIL_CHARACTERS));

        if (i >= first.n)
            *SW_ADD(first) = h;
        next[h] = next[first.at[i]];
        next[first.at[i]] = h + 1;
    }
    sw_intern_free(&values);
    free(first.at);
}

static void count_scan(const struct sw_engine *e, uint32_t village)
{
    struct sw_lookalikes *cache = e->lookalikes;
    const uint8_t weight =
        sw_search_index_count(e->search) > sw_household_count(e) / 2 ? 1 : UNINDEXED_SCAN;

    if (cache == NULL || village == SW_NONE || e->registry.area[village].first_child != SW_NONE)
        return;
    if (cache->scans == NULL)
        cache->scans = sw_calloc(sw_area_count(e), 1);
    if (cache->scans[village] >= SCANS_BEFORE_LINKING)
        return;
    cache->scans[village] += weight;
    if (cache->scans[village] >= SCANS_BEFORE_LINKING) {
        link_village(e, village, SAME_HEAD);
        link_village(e, village, SAME_TAIL);
    }
}

/* Returns the next household after `after` (SW_NONE for the first) in the village of `household`
 * that may share its trait, or SW_NONE at the end. */
static uint32_t next_candidate(const struct sw_engine *e, enum trait trait, uint32_t household,
                               uint32_t after)
{
    const uint32_t *next = e->lookalikes == NULL ? NULL : e->lookalikes->next[trait];
    const uint32_t village = e->registry.household[household].area;

    if (next == NULL || next[household] == 0)
        return village == SW_NONE ? SW_NONE : sw_area_next(&e->registry, village, after);
    after = next[after == SW_NONE ? household : after] - 1;
    return after == household ? SW_NONE : after;
}

/* ---- names ---------------------------------------------------------------------------------- */

/* Returns the next household after `after` (SW_NONE for the first) that could be mistaken for
 * `household`: one in the same village whose head has the same name, unless both are known to be in
 * different groups. Returns SW_NONE at the end. */
static uint32_t next_namesake(const struct sw_engine *e, uint32_t household, uint32_t after)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_str head = sw_head_pseudonym(e, household);
    struct sw_term_lookup lookup = sw_term_lookup(e->search, head);

    while ((after = next_candidate(e, SAME_HEAD, household, after)) != SW_NONE) {
        struct sw_str own, other;

        /* The search index rules out most households without a look at their histories. */
        if (after == household || !sw_term_may_occur(&lookup, after) ||
            !sw_household_is_current(&r->household[after]) || !sw_is_headed_by(e, after, head))
            continue;
        own = sw_group_pseudonym(e, household);
        other = sw_group_pseudonym(e, after);
        if (own.n == 0 || other.n == 0 || sw_str_eq(own, other))
            return after;
    }
    return SW_NONE;
}

bool sw_has_member_called(const struct sw_registry *r, uint32_t household, uint64_t name)
{
    uint32_t p = r->household[household].first_person;

    while (p != SW_NONE && r->person[p].name != name)
        p = r->person[p].next_in_household;
    return p != SW_NONE;
}

/* Returns the oldest member other than the head whose name occurs in no household that could be
 * mistaken for this one, or SW_NONE. Neighbours know the adults best. */
static uint32_t distinctive_member(const struct sw_engine *e, uint32_t household)
{
    const struct sw_registry *r = &e->registry;
    const uint64_t head = sw_name_hash(r, sw_head_pseudonym(e, household));
    uint32_t best = SW_NONE;

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        const struct sw_person *member = &r->person[p];
        uint32_t other = SW_NONE;

        if (member->name == 0 || member->name == head || !sw_person_is_member(member) ||
            (best != SW_NONE && member->birth >= r->person[best].birth))
            continue;
        while ((other = next_namesake(e, household, other)) != SW_NONE &&
               !sw_has_member_called(r, other, member->name)) {}
        if (other == SW_NONE)
            best = p;
    }
    return best;
}

struct sw_str sw_household_tail(const struct sw_engine *e, uint32_t household)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_str id = sw_intern_text(&r->household_id, household);
    size_t length = TAIL_CHARACTERS;
    struct sw_str tail = sw_utf8_suffix(id, length);
    uint32_t h = SW_NONE;

    while ((h = next_candidate(e, SAME_TAIL, household, h)) != SW_NONE) {
        while (h != household && tail.n < id.n &&
               sw_str_ends(sw_intern_text(&r->household_id, h), tail))
            tail = sw_utf8_suffix(id, ++length);
    }
    return tail;
}

struct sw_str sw_family_name(struct sw_engine *e, uint32_t subject)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_str name =
        sw_arena_printf(&e->arena, "%.*s%.*s", SW_STR_ARG(sw_group_pseudonym(e, subject)),
                        SW_STR_ARG(sw_head_pseudonym(e, subject)));
    uint32_t member;

    if (sw_is_area(subject) || sw_is_erased_name(sw_intern_text(&r->household_id, subject)))
        return SW_STR("");
    count_scan(e, sw_place_of(e, subject));
    if (sw_head_pseudonym(e, subject).n == 0)
        return sw_arena_printf(&e->arena, "%.*s(户号%.*s)", SW_STR_ARG(name),
                               SW_STR_ARG(sw_household_tail(e, subject)));
    if (next_namesake(e, subject, SW_NONE) == SW_NONE)
        return name;
    member = distinctive_member(e, subject);
    return sw_arena_printf(
        &e->arena, "%.*s(%s%.*s)", SW_STR_ARG(name), member == SW_NONE ? "户号" : "家有",
        SW_STR_ARG(member == SW_NONE ? sw_household_tail(e, subject)
                                     : sw_registry_text(r, r->person[member].shown)));
}

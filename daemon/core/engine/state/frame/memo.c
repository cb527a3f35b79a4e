/* memo.c - the memo of households' results, and the fingerprints that tell whether one still holds.
 */
#include "core/engine/state/frame/memo.h"
#include "base/crypto/checksum.h"
#include "core/engine/state/frame/denied.h"
#include "core/engine/state/frame/frame_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct slot {
    uint64_t fingerprint;
    uint32_t result[MEMO_KINDS]; /* an id in `results` plus 1, or 0 if there is none */
};

struct sw_memo {
    sw_day day;
    uint32_t last; /* the household that was asked for last */
    SW_ROWS(struct slot) of_household;
    struct sw_intern results; /* many households have the same */
};

/* ---- fingerprints ------------------------------------------------------------------------- */

#define ADD(sum, value) sw_checksum(sum, &(value), sizeof(value))

static uint64_t add_history(uint64_t sum, const struct sw_history *h)
{
    return h->bytes == NULL ? sum : sw_checksum(sum, sw_history_records(h), sw_history_length(h));
}

/* Covers the rules, whole lists, and the phones by which two refusals count as one person's. */
static uint64_t county_fingerprint(const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_str rules = sw_str(sw_ruleset_digest(e->rules));
    uint64_t sum = sw_checksum(0, rules.p, rules.n);

    for (uint32_t i = 0; i < r->full_lists; i++) {
        const struct sw_full_list *l = &r->full_list[i];
        const int64_t stated[] = {l->stream, l->is_part, l->period, l->stated};

        sum = l->whole ? ADD(sum, stated) : sum;
    }
    for (uint32_t i = 0; i < r->followed.n; i++)
        sum = e->today <= r->followed.at[i].until ? ADD(sum, r->followed.at[i].name) : sum;
    for (uint32_t i = 0; i < r->cadre_id.count; i++)
        sum = ADD(sum, r->cadre[i].phone);
    return sum;
}

/* Covers an area and those around it; SW_NONE is the outermost. Each view computes it once. */
static uint64_t area_fingerprint(struct sw_engine *view, uint32_t area)
{
    const uint32_t n_areas = sw_area_count(view);
    uint64_t *known;

    if (view->frames->area_fingerprint == NULL)
        view->frames->area_fingerprint = sw_calloc((size_t)n_areas + 1, sizeof(*known));
    known = &view->frames->area_fingerprint[area == SW_NONE ? n_areas : area];
    if (*known == 0 && area == SW_NONE) {
        *known = county_fingerprint(view) | 1;
    } else if (*known == 0) {
        const struct sw_area *a = &view->registry.area[area];
        const uint32_t stated[] = {area, view->registry.area[a->shown].name,
                                   sw_expired_today(view, area)};

        *known = add_history(ADD(area_fingerprint(view, a->parent), stated), &a->history) | 1;
    }
    return *known;
}

static uint64_t household_fingerprint(struct sw_engine *view, uint32_t household)
{
    const struct sw_registry *r = &view->registry;
    struct sw_household h = r->household[household];
    uint64_t sum = add_history(area_fingerprint(view, h.area),
                               sw_counted_history(view, &view->arena, household));
    size_t n_hits;
    const struct sw_hit *hits = sw_hits(view, household, &n_hits);

    h.history = SW_HISTORY_NONE;
    sum = ADD(sum, h);
    for (uint32_t p = h.first_person; p != SW_NONE; p = r->person[p].next_in_household)
        sum = ADD(sum, r->person[p]);
    for (size_t i = 0; i < n_hits; i++)
        sum = sw_hit_counts(&hits[i]) ? ADD(sum, hits[i].rule) : sum;
    return sum;
}

/* ---- the memo ----------------------------------------------------------------------------- */

struct sw_memo *sw_memo_new(struct sw_hash_key key)
{
    struct sw_memo *m = sw_calloc(1, sizeof(*m));

    sw_intern_init(&m->results, key);
    return m;
}

void sw_memo_free(struct sw_memo *m)
{
    if (m == NULL)
        return;
    sw_intern_free(&m->results);
    free(m->of_household.at);
    free(m);
}

/* A list asks for households in their order or against it, and would mostly wait for memory. */
static void look_ahead(const struct sw_engine *view, uint32_t household)
{
    enum { DISTANCE = 4 };
    const uint32_t soon =
        household < view->memo->last ? household - DISTANCE : household + DISTANCE;

    if (soon < sw_household_count(view))
        sw_history_prefetch(sw_history_of(view, soon));
    view->memo->last = household;
}

/* Returns the household's slot, without the results that no longer hold. */
static struct slot *slot_of(struct sw_engine *view, uint32_t household)
{
    struct sw_memo *m = view->memo;
    const uint64_t fingerprint = household_fingerprint(view, household);

    if (m->day != view->today) {
        m->day = view->today;
        m->of_household.n = 0;
        sw_intern_free(&m->results);
    }
    while (m->of_household.n <= household)
        *SW_ADD(m->of_household) = (struct slot){0};
    if (m->of_household.at[household].fingerprint != fingerprint)
        m->of_household.at[household] = (struct slot){.fingerprint = fingerprint};
    return &m->of_household.at[household];
}

struct sw_str sw_memo_get(struct sw_engine *view, uint32_t household, enum sw_memo_kind kind,
                          sw_memo_compute *compute)
{
    uint32_t *result;

    if (view->memo == NULL)
        return compute(view, household);
    look_ahead(view, household);
    result = &slot_of(view, household)->result[kind];
    if (*result == 0)
        *result = sw_intern_add(&view->memo->results, compute(view, household)) + 1;
    return sw_intern_text(&view->memo->results, *result - 1);
}

bool sw_memo_has(const struct sw_engine *view, uint32_t household, enum sw_memo_kind kind)
{
    const struct sw_memo *m = view->memo;

    return m != NULL && m->day == view->today && household < m->of_household.n &&
           m->of_household.at[household].result[kind] != 0;
}

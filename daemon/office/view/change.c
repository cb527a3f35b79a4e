/* change.c - compares the manifest of a client's copy with the engine. */
#include "office/view/change.h"
#include "core/engine/cases/cases.h"
#include "office/view/case.h"
#include "office/view/household.h"
#include "office/view/measure.h"
#include <inttypes.h>
#include <stdlib.h>

/* One record of a copy. At most one of the pointers is set, and none for a removed record. */
struct record {
    uint64_t key;
    const uint32_t *household, *case_index;
    const struct sw_delivered_measure *measure;
};

#define UPDATE(FIELD, FIELD_IF)                                                                    \
    FIELD("id", TEXT, sw_arena_printf(&out->engine->arena, "%016" PRIx64, r.key),                  \
          .description = "Identifies the record in the copy, and says nothing else.")              \
    FIELD("is_removed", BOOLEAN, r.household == NULL && r.case_index == NULL && r.measure == NULL, \
          .description = "If true, delete the record. Otherwise one of the records is present.")   \
    FIELD_IF(r.household != NULL, "household_record", OBJECT(sw_household_record_type),            \
             sw_household_record_put(out, *r.household), NULL)                                     \
    FIELD_IF(r.case_index != NULL, "case_record", OBJECT(sw_case_type),                            \
             sw_case_put(out, *r.case_index), NULL)                                                \
    FIELD_IF(r.measure != NULL, "measure_record", OBJECT(sw_delivered_measure_type),               \
             sw_delivered_measure_put(out, r.measure), NULL)

const struct sw_result_type sw_record_update_type = {"RecordUpdate", SW_FIELDS(UPDATE)};

static void put_update(const struct sw_result *out, struct record r)
{
    SW_PUT_OBJECT(out, UPDATE);
}

struct comparison {
    const struct sw_result *out;
    struct sw_manifest *manifest;
    uint32_t n_known; /* the manifest's earlier entries, which are sorted; new ones follow them */
    bool *exists;     /* for each of those, whether its record was found */
    uint32_t updates_left;
    bool has_more;
    struct sw_buf json;
};

static int by_key(const void *a, const void *b)
{
    const struct sw_manifest_entry *x = a;
    const struct sw_manifest_entry *y = b;

    return (x->key > y->key) - (x->key < y->key);
}

static uint64_t key_of(const struct comparison *c, const char *kind, struct sw_str id, int64_t n)
{
    struct sw_str text =
        sw_arena_printf(&c->out->engine->arena, "%s %" PRId64 " %.*s", kind, n, SW_STR_ARG(id));

    return sw_siphash(c->manifest->secret, text.p, text.n);
}

/* Counts an update, and returns whether it still fits on the page. */
static bool take_update(struct comparison *c)
{
    if (c->updates_left == 0)
        c->has_more = true;
    else
        c->updates_left--;
    return !c->has_more;
}

static void compare(struct comparison *c, struct record r)
{
    struct sw_manifest *m = c->manifest;
    size_t i = SW_FIRST(struct sw_manifest_entry, key, m->entries.at, c->n_known, r.key);
    bool is_known = i < c->n_known && m->entries.at[i].key == r.key;
    struct sw_result draft = *c->out;
    uint64_t content;

    sw_buf_clear(&c->json);
    draft.w = &(struct sw_jw){.out = &c->json};
    put_update(&draft, r);
    content = sw_siphash(m->secret, c->json.p, c->json.n);
    if (is_known)
        c->exists[i] = true;
    if ((is_known && m->entries.at[i].content == content) || !take_update(c))
        return;
    sw_jw_raw(c->out->w, sw_buf_view(&c->json));
    if (is_known)
        m->entries.at[i].content = content;
    else
        *SW_ADD(m->entries) = (struct sw_manifest_entry){r.key, content};
}

static bool is_visible(const struct comparison *c, uint32_t subject)
{
    const struct sw_engine *e = c->out->engine;

    return sw_reader_may(c->out, SW_PERMISSION_EXPORT, sw_place_of(e, subject));
}

static void compare_measure(void *ctx, const struct sw_delivered_measure *m)
{
    struct comparison *c = ctx;
    struct sw_str id = sw_household_id(c->out->engine, m->household);

    compare(c, (struct record){key_of(c, "measure", id, m->ordinal), .measure = m});
}

static void compare_household(struct comparison *c, uint32_t index)
{
    const struct sw_registry *r = &c->out->engine->registry;
    struct sw_str id = sw_intern_text(&r->household_id, index);

    /* The stand-in for an erased household counts as merged too. */
    if (r->household[index].merged_into != SW_NONE || !is_visible(c, index))
        return;
    compare(c, (struct record){key_of(c, "household", id, 0), .household = &index});
    sw_delivered_measures(c->out->engine, index, compare_measure, c);
}

static void compare_case(struct comparison *c, uint32_t index)
{
    const struct sw_engine *e = c->out->engine;

    if (is_visible(c, sw_case_at(e, index)->subject))
        compare(c, (struct record){key_of(c, "case", SW_STR(""), sw_case_number(e, index)),
                                   .case_index = &index});
}

/* Removes the records that were not found. After an unfinished comparison the page is full, so
 * none is removed by mistake. */
static void remove_missing(struct comparison *c)
{
    struct sw_manifest *m = c->manifest;
    uint32_t n = 0;

    for (uint32_t i = 0; i < m->entries.n; i++) {
        if (i < c->n_known && !c->exists[i] && take_update(c))
            put_update(c->out, (struct record){.key = m->entries.at[i].key});
        else
            m->entries.at[n++] = m->entries.at[i];
    }
    m->entries.n = n;
}

bool sw_record_updates_put(const struct sw_result *out, struct sw_manifest *manifest,
                           uint32_t limit)
{
    struct sw_engine *e = out->engine;
    const uint32_t households = e->registry.household_id.count;
    const uint32_t total = households + sw_case_count(e);
    const uint64_t start = manifest->position;
    struct comparison c = {out, manifest, manifest->entries.n, .updates_left = limit};

    c.exists = sw_calloc((size_t)c.n_known + 1, sizeof(*c.exists));
    for (uint32_t i = 0; i < total && !c.has_more; i++) {
        const struct sw_arena before = e->arena;

        manifest->position = (uint32_t)((start + i) % total);
        if (manifest->position < households)
            compare_household(&c, manifest->position);
        else
            compare_case(&c, manifest->position - households);
        sw_arena_rewind(&e->arena, &before);
    }
    if (!c.has_more)
        manifest->position = 0;
    remove_missing(&c);
    if (manifest->entries.n > 0)
        qsort(manifest->entries.at, manifest->entries.n, sizeof(*manifest->entries.at), by_key);
    free(c.exists);
    sw_buf_free(&c.json);
    return c.has_more;
}

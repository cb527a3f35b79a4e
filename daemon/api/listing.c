/* listing.c - applies areas, filters, sorting and paging to the items of any resource. */
#include "api/resource.h"
#include "core/engine/state/state.h"
#include "core/engine/viewer/viewer_cases.h"
#include <shouwang/base/diag.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { AREA_DIGITS = 12, CHOICES_SHOWN = 80, SORT_BATCH = 256 };
enum { LONG_LIST = 2000 }; /* a list of so many items reports its progress */

struct given_filter {
    const struct sw_filter *filter;
    struct sw_filter_value value;
};

/* An item that may be on the page. Its bytes follow this struct. */
struct candidate {
    alignas(max_align_t) struct sw_sort_key key;
};

enum area_access { AREA_UNCHECKED, AREA_PERMITTED, AREA_FORBIDDEN, AREA_FILTERED_OUT };

struct sw_selection {
    SW_ROWS(struct given_filter) filters;
    bool hides_finished;
    /* An enum area_access for each area, and one more for the whole county. It is NULL if no item
     * can be left out because of its area. */
    uint8_t *access;
    char *candidates;
    size_t stride, n_candidates, capacity;
    bool is_trimmed; /* the first candidates are sorted, and are one more than fit on the page */
    /* The engine's arena while an item is written. Rewinding the engine's own arena instead could
     * allocate and wipe a large chunk for every item. */
    struct sw_arena item_arena;
};

/* ---- arguments ---------------------------------------------------------------------------- */

const struct sw_arg *sw_resource_arg(const struct sw_resource *r, size_t i)
{
    static const struct sw_arg area = {
        "area", "AREA", N_("only this area: its code, the beginning of its code, or its name"),
        .kind = "area"};
    static const struct sw_arg all = {"all", NULL, N_("include those that have ended"),
                                      .type = SW_ARG_FLAG};
    static const struct sw_arg sort = {"sort", "ORDER", .help = N_("the order of the rows")};

    for (const struct sw_filter *f = r->filters; f != NULL && f->arg.name != NULL; f++) {
        if (i-- == 0)
            return &f->arg;
    }
    if (r->area_of != NULL && i-- == 0)
        return &area;
    if (r->is_finished != NULL && i-- == 0)
        return &all;
    return r->orders[1].name != NULL && i == 0 ? &sort : NULL;
}

static bool is_true(struct sw_str flag)
{
    return sw_str_is(flag, "true") || sw_str_is(flag, "1");
}

/* The valid values of an argument, for an error message. */
struct choices {
    struct sw_str name[CHOICES_SHOWN], label[CHOICES_SHOWN];
    size_t n;
};

static enum sw_code refuse(struct sw_err *err, const char *argument, struct sw_str typed,
                           const struct choices *valid)
{
    struct sw_buf hint = {0};

    sw_put_choices(&hint, typed, valid->name, valid->label, valid->n);
    sw_fail(err, SW_EINVALID, _("%s: there is no %.*s%s"), argument, SW_STR_ARG(typed),
            hint.n > 0 ? hint.p : "");
    sw_buf_free(&hint);
    return SW_EINVALID;
}

enum sw_code sw_choice_read(const struct sw_result_type *type, const struct sw_ruleset *rules,
                            const char *argument, struct sw_filter_value *value, struct sw_err *err)
{
    struct choices valid = {0};
    struct sw_str name, label;

    for (size_t i = 0; sw_result_choice_at(type, rules, i, &name, &label); i++) {
        if (sw_str_eq(value->text, name) || sw_str_eq(value->text, label)) {
            *value = (struct sw_filter_value){name, (int64_t)i};
            return SW_OK;
        }
        if (valid.n < CHOICES_SHOWN) {
            valid.name[valid.n] = name;
            valid.label[valid.n++] = label;
        }
    }
    value->number = -1;
    return valid.n == 0 ? SW_OK : refuse(err, argument, value->text, &valid);
}

static void read_filter(struct sw_listing *l, const struct sw_filter *f)
{
    struct sw_filter_value value = {.text = sw_json_text(l->args, f->arg.name)};
    char date[32];
    sw_day day;

    if (value.text.n == 0 || (f->arg.type == SW_ARG_FLAG && !is_true(value.text)))
        return;
    snprintf(date, sizeof(date), "%.*s%s", SW_STR_ARG(value.text),
             f->arg.type == SW_ARG_MONTH ? "-01" : "");
    if (f->values != NULL)
        sw_choice_read(f->values, l->out.rules, f->arg.name, &value, &l->err);
    else if (f->arg.type == SW_ARG_NUMBER)
        sw_str_int(value.text, &value.number);
    else if (sw_date_parse(sw_str(date), &day))
        value.number = day;
    *SW_ADD(l->selection->filters) = (struct given_filter){f, value};
}

struct sw_filter_value sw_listing_filter(const struct sw_listing *l, const char *name)
{
    for (size_t i = 0; i < l->selection->filters.n; i++) {
        if (strcmp(l->selection->filters.at[i].filter->arg.name, name) == 0)
            return l->selection->filters.at[i].value;
    }
    return (struct sw_filter_value){SW_STR(""), 0};
}

uint32_t sw_area_of_typed_code(const struct sw_engine *e, struct sw_str typed)
{
    const uint32_t exact = sw_registry_area(&e->registry, typed);
    char code[AREA_DIGITS + 1] = "000000000000";

    if (exact != SW_NONE || typed.n >= AREA_DIGITS)
        return exact;
    memcpy(code, typed.p, typed.n);
    return sw_registry_area(&e->registry, sw_str(code));
}

static void read_area(struct sw_listing *l)
{
    struct sw_str typed = sw_json_text(l->args, "area");

    if (typed.n == 0)
        return;
    l->area = sw_area_of_typed_code(l->out.engine, typed);
    if (l->area == SW_NONE)
        refuse(&l->err, "area", typed, &(struct choices){0});
}

static void read_order(struct sw_listing *l)
{
    struct sw_str typed = sw_json_text(l->args, "sort");
    struct choices valid = {0};

    for (l->order = l->resource->orders; l->order->name != NULL; l->order++) {
        if (typed.n == 0 || sw_str_is(typed, l->order->name))
            return;
        valid.name[valid.n++] = sw_str(l->order->name);
    }
    refuse(&l->err, "sort", typed, &valid);
}

/* ---- selecting ---------------------------------------------------------------------------- */

bool sw_reader_may(const struct sw_result *out, unsigned int permissions, uint32_t area)
{
    return out->viewer == NULL ||
           (sw_viewer_permissions_in(out->engine, out->viewer, area) & permissions) != 0;
}

static enum area_access check_area(const struct sw_listing *l, uint32_t area)
{
    const struct sw_engine *e = l->out.engine;

    if (l->area != SW_NONE && !sw_area_within(&e->registry, area, l->area))
        return AREA_FILTERED_OUT;
    return sw_reader_may(&l->out, l->permission, area) ? AREA_PERMITTED : AREA_FORBIDDEN;
}

bool sw_listing_covers(const struct sw_listing *l, uint32_t area)
{
    return check_area(l, area) == AREA_PERMITTED;
}

static bool covers_all_areas(const struct sw_listing *l)
{
    for (uint32_t area = 0; area < sw_area_count(l->out.engine); area++) {
        if (!sw_listing_covers(l, area))
            return false;
    }
    return sw_listing_covers(l, SW_NONE);
}

static bool is_in_area(const struct sw_listing *l, const void *item)
{
    const struct sw_resource *r = l->resource;
    uint32_t area = r->area_of(l, item);
    uint8_t *access = &l->selection->access[area == SW_NONE ? sw_area_count(l->out.engine) : area];

    if (*access == AREA_UNCHECKED)
        *access = (uint8_t)check_area(l, area);
    return *access == AREA_PERMITTED ||
           (*access == AREA_FORBIDDEN && l->permission != SW_PERMISSION_EXPORT &&
            r->is_also_visible != NULL && r->is_also_visible(l, item));
}

static bool is_selected(const struct sw_listing *l, const void *item)
{
    const struct sw_selection *s = l->selection;

    if ((s->hides_finished && l->resource->is_finished(l, item)) ||
        (s->access != NULL && !is_in_area(l, item)))
        return false;
    for (size_t i = 0; i < s->filters.n; i++) {
        const struct given_filter *given = &s->filters.at[i];

        if (given->filter->matches != NULL && !given->filter->matches(l, item, given->value))
            return false;
    }
    return true;
}

/* ---- sorting and paging ------------------------------------------------------------------- */

static void swap_arenas(struct sw_listing *l)
{
    const struct sw_arena other = l->selection->item_arena;

    if (l->out.engine == NULL)
        return;
    l->selection->item_arena = l->out.engine->arena;
    l->out.engine->arena = other;
}

static void put_if_on_page(struct sw_listing *l, struct sw_sort_key key, const void *item)
{
    if (!sw_paging_takes(l->paging, key))
        return;
    swap_arenas(l);
    sw_jw_object(l->out.w);
    l->resource->put(l, item);
    sw_jw_end(l->out.w);
    swap_arenas(l);
    sw_arena_reset(&l->selection->item_arena);
}

static struct candidate *candidate_at(const struct sw_selection *s, size_t i)
{
    void *bytes = s->candidates + i * s->stride;

    return bytes;
}

static int compare_candidates(const void *a, const void *b)
{
    return sw_sort_key_compare(((const struct candidate *)a)->key,
                               ((const struct candidate *)b)->key);
}

/* Keeps a copy of an item that may be on the page. From time to time, the candidates are cut down
 * to the page and one more, so that a page of a long list needs little memory and sorting. */
static void add_candidate(struct sw_listing *l, struct sw_sort_key key, const void *item)
{
    struct sw_selection *s = l->selection;
    size_t limit = l->paging->limit;
    struct candidate *c;

    if (sw_paging_has_passed(l->paging, key) ||
        (s->is_trimmed && sw_sort_key_compare(key, candidate_at(s, limit)->key) > 0))
        return;
    s->candidates = sw_grow(s->candidates, &s->capacity, s->n_candidates + 1, s->stride);
    c = candidate_at(s, s->n_candidates++);
    c->key = key;
    memcpy(c + 1, item, l->resource->item_size);
    if (s->n_candidates / 2 > limit + SORT_BATCH) {
        qsort(s->candidates, s->n_candidates, s->stride, compare_candidates);
        s->n_candidates = limit + 1;
        s->is_trimmed = true;
    }
}

static void report_progress(const struct sw_listing *l, size_t done, size_t total)
{
    if (l->progress != NULL && total >= LONG_LIST && l->paging != NULL &&
        l->paging->limit >= LONG_LIST)
        l->progress(l->progress_ctx, done, total);
}

void sw_listing_offer(struct sw_listing *l, const void *item)
{
    if (l->order->is_natural) /* in any other order, the time goes into the sorted candidates */
        report_progress(l, l->offered++, l->expected);
    if (!is_selected(l, item))
        return;
    l->total++;
    if (l->paging == NULL || l->paging->has_more)
        return;
    if (l->order->is_natural)
        put_if_on_page(l, l->order->key(l, item), item);
    else
        add_candidate(l, l->order->key(l, item), item);
}

void sw_listing_offer_indexes(struct sw_listing *l, uint32_t n)
{
    l->expected = n;
    for (uint32_t i = 0; i < n; i++)
        sw_listing_offer(l, &i);
}

struct sw_sort_key sw_highest_index_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(-(int64_t)sw_item_index(item));
}

struct sw_sort_key sw_lowest_index_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(sw_item_index(item));
}

enum sw_code sw_listing_run(struct sw_listing *l)
{
    const struct sw_resource *r = l->resource;
    const size_t unit = sizeof(struct candidate);
    struct sw_selection s = {
        .hides_finished = r->is_finished != NULL && !is_true(sw_json_text(l->args, "all")),
        .stride = unit + (r->item_size + unit - 1) / unit * unit,
    };

    l->selection = &s;
    l->area = SW_NONE;
    for (const struct sw_filter *f = r->filters; f != NULL && f->arg.name != NULL; f++)
        read_filter(l, f);
    if (r->area_of != NULL) {
        read_area(l);
        if (!covers_all_areas(l))
            s.access = sw_calloc((size_t)sw_area_count(l->out.engine) + 1, 1);
    }
    read_order(l);
    if (l->err.code == SW_OK)
        r->each(l);
    if (s.n_candidates > 0)
        qsort(s.candidates, s.n_candidates, s.stride, compare_candidates);
    for (size_t i = 0; i < s.n_candidates; i++) {
        report_progress(l, i, s.n_candidates);
        put_if_on_page(l, candidate_at(&s, i)->key, candidate_at(&s, i) + 1);
    }
    free(s.filters.at);
    free(s.access);
    free(s.candidates);
    sw_arena_free(&s.item_arena);
    l->selection = NULL;
    return l->err.code;
}

/* ---- whole lists -------------------------------------------------------------------------- */

const struct sw_json *sw_resource_read(const struct sw_resource *r, const struct sw_engine *e,
                                       struct sw_arena *arena)
{
    struct sw_json all = {.kind = SW_JSTRING, .key = SW_STR("all"), .text = SW_STR("true")};
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_listing l = {
        .resource = r,
        .out = sw_result_open(e, NULL, &w),
        .args = &(struct sw_json){.kind = SW_JOBJECT, .count = 1, .first = &all},
        .paging = &(struct sw_paging){.limit = UINT32_MAX},
    };
    struct sw_json *items;

    sw_jw_array(&w);
    SW_ASSERT(sw_listing_run(&l) == SW_OK);
    sw_jw_end(&w);
    sw_result_close(&l.out);
    /* Parsing fails only if a text is not valid UTF-8. The list is then empty. */
    if (sw_json_parse(arena, sw_buf_move(&text, arena), &items, NULL) != SW_OK)
        items = SW_ARENA_NEW(arena, struct sw_json);
    return items;
}

/* household.c - the households of the register: their fields, filters and orders.
 *
 * An item is a struct sw_found. The list is ordered by its rank, and then by registration. */
#include "core/engine/cases/changes/changes.h"
#include "core/engine/notify/notify.h"
#include "core/engine/viewer/viewer_cases.h"
#include "core/model/register/members.h"
#include "office/register/register_internal.h"
#include <stdlib.h>

/* The most matches of a search that is not asked for all of them at once. */
enum { FOUND_MAX = 500 };
/* The most households that a search on the loop may have to examine without the index. */
enum { UNINDEXED_MAX = 1000 };

/* ---- fields --------------------------------------------------------------------------------- */

static const struct sw_result_type end_reason = {
    "HouseholdEndReason",
    SW_CHOICES(SW_CHOICE("unlisted", "不在新名册里"), SW_CHOICE("by_hand", "手工销户"),
               SW_CHOICE("retracted", "导入已撤回"), SW_CHOICE("empty", "成员都已去世或迁出"),
               SW_CHOICE("merged", "已并户"), SW_CHOICE("moved_away", "已迁往外县"))};

static struct sw_str why_ended(const struct sw_household *h)
{
    static const char *const names[] = {[SW_END_NONE] = "",
                                        [SW_END_UNLISTED] = "unlisted",
                                        [SW_END_BY_HAND] = "by_hand",
                                        [SW_END_MOVED_AWAY] = "moved_away",
                                        [SW_END_RETRACTED] = "retracted"};

    if (h->merged_into != SW_NONE)
        return SW_STR("merged");
    return sw_str(h->is_empty ? "empty" : names[h->standing.ended]);
}

static void put_category(const struct sw_result *out, uint32_t rule)
{
    size_t i = out->rules->rule[rule].category;

    sw_labelled_put(out, out->rules->category[i].name, out->rules->category[i].label);
}

/* Returns the case that has settled the alert behind the household's level, or NULL. */
static const struct sw_case *resolving_case(const struct sw_engine *e, uint32_t household)
{
    const struct sw_subject *state = sw_subject_of(e, household);
    const struct sw_case *c;

    if (state->level == 0 || state->newest_case == SW_NONE)
        return NULL;
    c = sw_case_at(e, state->newest_case);
    /* A withdrawn case has settled nothing, but the one before it may have. */
    while (sw_case_is_withdrawn(c) && c->earlier != SW_NONE)
        c = sw_case_at(e, c->earlier);
    return c->cleared != SW_DAY_NEVER && c->outcome != 0 ? c : NULL;
}

#define HOUSEHOLD_ROW(FIELD, FIELD_IF)                                                             \
    FIELD("household", HOUSEHOLD, household, "户编号", "HOUSEHOLD")                                \
    FIELD_IF(h->area != SW_NONE, "area", AREA, h->area, "地点", "PLACE")                           \
    FIELD_IF(township != SW_NONE, "township_name", TEXT, sw_area_name(r, township), "所在乡镇",    \
             "TOWNSHIP", .is_wide = true)                                                          \
    FIELD("head_name", TEXT, sw_head_pseudonym(e, household), "现任户主", "HEAD",                  \
          "The head, or the member who stands in for one who has died or left.", .is_wide = true)  \
    FIELD_IF(sw_member_count(e, household, &facts) >= 0, "member_count", INTEGER,                  \
             sw_member_count(e, household, &facts), "人口", "MEMBERS",                             \
             "Absent if the size is unknown.")                                                     \
    FIELD("person_count", INTEGER, sw_members_count(r, household),                                 \
          .description = "The members who are registered by name.")                                \
    FIELD_IF(kind.value.kind == SW_KENUM, "kind", OBJECT(sw_labelled_type),                        \
             sw_enum_item_put(out, kind.field->of, kind.value.i), "类别", "KIND")                  \
    FIELD("is_monitored", BOOLEAN, state->monitored, NULL)                                         \
    FIELD_IF(state->level > 0, "level", LEVEL, e->rules->level[state->level].name, "等级",         \
             "LEVEL")                                                                              \
    FIELD_IF(resolved != NULL, "finding", OUTCOME,                                                 \
             e->rules->workflow->outcome[resolved->outcome].name, "核查结论", "FINDING",           \
             "How the alert behind the level was settled.", .is_rare = true)                       \
    FIELD_IF(resolved != NULL, "resolved_on", DATE, resolved->cleared, NULL)                       \
    FIELD_IF(open != SW_NONE, "case", INTEGER, charge.number, "个案", "CASE")                      \
    FIELD_IF(cause != SW_NONE, "category", OBJECT(sw_labelled_type), put_category(out, cause),     \
             "主要风险", "RISK", .is_wide = true)                                                  \
    FIELD_IF(charge.owner != SW_NONE, "owner", CADRE, charge.owner, "责任人", "OWNER",             \
             "The cadre who owns the open case, or would own a new one.")                          \
    FIELD_IF(charge.owner != SW_NONE, "role", ROLE, sw_role_at(e, charge.role)->name, "角色",      \
             "ROLE")                                                                               \
    FIELD_IF(charge.acting != SW_NONE, "acting", CADRE, charge.acting, "眼下", "ACTING")           \
    FIELD("has_ended", BOOLEAN, !sw_household_is_current(h), NULL)                                 \
    FIELD_IF(!sw_household_is_current(h), "end_reason", ENUM(end_reason), why_ended(h),            \
             "销户原因", "ENDED", .is_rare = true)                                                 \
    FIELD_IF(h->standing.ended == SW_END_MOVED_AWAY, "destination", TEXT,                          \
             sw_registry_text(r, h->destination), "迁往", "MOVED TO", .is_rare = true)

const struct sw_result_type sw_household_row_type = {"Household", SW_FIELDS(HOUSEHOLD_ROW)};

void sw_household_put(const struct sw_result *out, uint32_t household)
{
    const struct sw_engine *e = out->engine;
    const struct sw_registry *r = &e->registry;
    const struct sw_household *h = &r->household[household];
    const struct sw_subject *state = sw_subject_of(e, household);
    const struct sw_case charge = sw_household_charge(e, household);
    const uint32_t township = h->area == SW_NONE ? SW_NONE : r->area[h->area].parent;
    const uint32_t open = sw_open_case(e, household);
    const uint32_t cause = open == SW_NONE ? SW_NONE : sw_case_cause(e, open);
    const struct sw_case *resolved = resolving_case(e, household);
    struct sw_named_fact kind;
    struct sw_facts facts;

    sw_facts_of_household(e, household, &facts);
    kind = sw_fact_named(&facts, "kind");
    SW_PUT_FIELDS(out, HOUSEHOLD_ROW);
}

static void put_facts(const struct sw_result *out, uint32_t household)
{
    struct sw_facts all;

    sw_facts_of_household(out->engine, household, &all);
    for (uint32_t i = SW_FACT_AREA + 1; i < all.stream->n_fields; i++)
        sw_fact_member_put(out, &all.stream->fields[i], all.value[i]);
}

#define RECORD(FIELD, FIELD_IF)                                                                    \
    FIELD("facts", OBJECT(sw_household_facts_type), put_facts(out, household), "户情", "FACTS",    \
          "The known facts, by their names in schema.yaml.", .is_wide = true)

const struct sw_result_type sw_household_record_type = {
    "HouseholdRecord", .base = &sw_household_row_type, SW_FIELDS(RECORD)};

void sw_household_record_put(const struct sw_result *out, uint32_t household)
{
    sw_household_put(out, household);
    SW_PUT_FIELDS(out, RECORD);
}

#define LISTED(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(is_export, "facts", OBJECT(sw_household_facts_type),                                  \
             put_facts(&l->out, found->household), "户情", "FACTS",                                \
             "Only in an export, and for callers on the server.", .is_wide = true)                 \
    FIELD_IF(found->person != SW_NONE, "person_name", TEXT,                                        \
             sw_registry_text(r, r->person[found->person].shown), "找到的人", "FOUND",             \
             "The member whom the search has matched.", .is_rare = true)

static void put_item(struct sw_listing *l, const void *item)
{
    const struct sw_registry *r = &l->out.engine->registry;
    const struct sw_found *found = item;
    const bool is_export = l->out.viewer == NULL || (l->permission & SW_PERMISSION_EXPORT) != 0;

    sw_household_put(&l->out, found->household);
    SW_PUT_FIELDS(&l->out, LISTED);
}

/* ---- filters -------------------------------------------------------------------------------- */

static uint32_t index_of(const void *item)
{
    return ((const struct sw_found *)item)->household;
}

static const struct sw_household *household_of(const struct sw_listing *l, const void *item)
{
    return &l->out.engine->registry.household[index_of(item)];
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return household_of(l, item)->area;
}

static bool is_given(const struct sw_listing *l, const char *filter)
{
    return sw_listing_filter(l, filter).text.n > 0;
}

/* Hides ended households, except from the filters that are also about them. */
static bool is_finished(const struct sw_listing *l, const void *item)
{
    return sw_household_has_ended(household_of(l, item)) && !is_given(l, "ended") &&
           !is_given(l, "search") && !is_given(l, "unowned");
}

static bool has_ended(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)wanted;
    return sw_household_has_ended(household_of(l, item));
}

static bool is_monitored(const struct sw_listing *l, const void *item,
                         struct sw_filter_value wanted)
{
    (void)wanted;
    return sw_subject_of(l->out.engine, index_of(item))->monitored;
}

static bool is_unowned(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)wanted;
    sw_arena_reset(&l->out.engine->arena);
    return sw_owner_is_missing(l->out.engine, index_of(item));
}

/* Names every filter that reads facts or evaluates rules, which takes a microsecond for each
 * household. A search is slow only while its index is far behind, as just after a start. */
bool sw_household_list_is_slow(const struct sw_engine *e, const struct sw_json *args)
{
    if (sw_json_text(args, "search").n > 0)
        return sw_engine_index_households(e, 0) > UNINDEXED_MAX;
    return sw_json_text(args, "unowned").n > 0;
}

/* ---- the list ------------------------------------------------------------------------------- */

static struct sw_sort_key key_of(const struct sw_listing *l, const void *item)
{
    const struct sw_found *found = item;

    return SW_SORT_KEY(found->rank, found->household,
                       sw_household_id(l->out.engine, found->household));
}

void sw_household_cursor_update(struct sw_listing *l, int64_t *index)
{
    *index = sw_intern_find(&l->out.engine->registry.household_id, l->paging->after.text);
    l->paging->is_expired = *index == SW_NONE;
}

static void each_found(struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;
    struct sw_str text = sw_str_trim(sw_listing_filter(l, "search").text);
    uint32_t most =
        l->paging != NULL && l->paging->limit > FOUND_MAX ? sw_household_count(e) : FOUND_MAX;
    struct sw_found *found = sw_calloc((size_t)most + 1, sizeof(*found));
    uint32_t n = sw_search_households(e, l->out.viewer, text, found, most);

    for (uint32_t i = 0; i < n; i++)
        sw_listing_offer(l, &found[i]);
    free(found);
}

/* Returns a township or village that contains the whole list, or SW_NONE. */
static uint32_t enclosing_area(const struct sw_listing *l)
{
    const struct sw_viewer *v = l->out.viewer;
    uint32_t area =
        l->area == SW_NONE && v != NULL && v->n_places == 1 ? v->place[0].area : l->area;

    return area != SW_NONE && l->out.engine->registry.area[area].parent != SW_NONE ? area : SW_NONE;
}

/* Returns a household's rank, from 1 on, or 0 if it is never listed. */
static uint8_t rank_of(const struct sw_engine *e, uint32_t household, bool by_level)
{
    if (e->registry.household[household].merged_into != SW_NONE)
        return 0;
    return (uint8_t)(by_level ? 1 + e->rules->n_levels - sw_subject_of(e, household)->level : 1);
}

/* Returns the first household from `from` on that has this rank, or else `n`. */
static uint32_t find_rank(const uint8_t *ranks, uint32_t from, uint32_t n, uint8_t rank)
{
    const uint8_t *at = ranks[from] == rank ? &ranks[from] : memchr(&ranks[from], rank, n - from);

    return at == NULL ? n : (uint32_t)(at - ranks);
}

/* Offers the households rank by rank, which is several times quicker than sorting them. */
static void each_registered(struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;
    const bool by_level = strcmp(l->order->name, "level") == 0;
    const uint32_t area = enclosing_area(l);
    const uint32_t n = sw_household_count(e);
    uint8_t *ranks = sw_calloc((size_t)n + 1, 1);

    if (area == SW_NONE) {
        for (uint32_t h = 0; h < n; h++)
            ranks[h] = rank_of(e, h, by_level);
    } else {
        for (uint32_t h = SW_NONE; (h = sw_area_next_any(&e->registry, area, h)) != SW_NONE;)
            ranks[h] = rank_of(e, h, by_level);
    }
    l->expected = n;
    for (size_t rank = 1; rank <= 1 + e->rules->n_levels; rank++) {
        for (uint32_t h = 0; (h = find_rank(ranks, h, n, (uint8_t)rank)) < n; h++)
            sw_listing_offer(l, &(struct sw_found){h, SW_NONE, ranks[h]});
    }
    free(ranks);
}

static void each_household(struct sw_listing *l)
{
    if (l->paging != NULL && l->paging->has_cursor)
        sw_household_cursor_update(l, &l->paging->after.second);
    if (is_given(l, "search"))
        each_found(l);
    else
        each_registered(l);
}

const struct sw_resource sw_household_resource = {
    .type = &(const struct sw_result_type){"ListedHousehold", .base = &sw_household_row_type,
                                           SW_FIELDS(LISTED)},
    .put = put_item,
    .each = each_household,
    .item_size = sizeof(struct sw_found),
    .area_of = area_of,
    .is_finished = is_finished,
    SW_FILTERS(
        {.arg = {"search", "TEXT",
                 .help = N_("a name or part of one, a whole number, or the last four or more "
                            "characters of an id")}},
        {{"monitored", NULL, N_("only monitored households"), .type = SW_ARG_FLAG},
         .matches = is_monitored},
        {{"ended", NULL, N_("list the households that have ended instead"), .type = SW_ARG_FLAG},
         .matches = has_ended},
        {{"unowned", NULL, N_("only households that lack a cadre of their own"),
          .type = SW_ARG_FLAG},
         .matches = is_unowned}),
    SW_ORDERS({"registered", key_of, .is_natural = true}, {"level", key_of, .is_natural = true}),
};

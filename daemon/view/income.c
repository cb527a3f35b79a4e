/* income.c - what is left of a household's income per head, each village's ranking by it, and the
 * visits that the ranking suggests.
 *
 * A household is suggested if it has no open case and there is a purpose (visit_purpose.c). A
 * village has as many places a week as the alerts leave it (visits.c). A suggested visit that was
 * made keeps its place until Monday, so that the work shortens as it is done. */
#include "engine/notify/notify.h"
#include "view/facts.h"
#include "view/visit_plan.h"
#include <math.h>
#include <shouwang/result/income.h>
#include <shouwang/view/household.h>
#include <shouwang/view/income.h>
#include <stdlib.h>

enum { WEEK_HOUSEHOLDS_MAX = 2000 };

/* ---- one village -------------------------------------------------------------------------- */

/* The parts of a village's list, in their order. */
enum group {
    GROUP_UNSUPPORTED, /* gets no regular support, so nobody may know of its need */
    GROUP_SUPPORTED,   /* the rules' macro `supported` says that somebody looks after it */
    GROUP_WANTED,      /* the income is unknown, and SW_INCOME_UNKNOWN_RULE asks for it */
    GROUP_UNKNOWN      /* the income is unknown */
};

static const struct sw_result_type group_type = {
    "IncomeGroup",
    SW_CHOICES(SW_CHOICE("unsupported", "没有帮扶"), SW_CHOICE("supported", "已有帮扶"),
               SW_CHOICE("wanted", "要问清收入"), SW_CHOICE("unknown", "收入不详"))};

/* The parts of the list of formerly registered households, by the income that is known. */
enum former_part { PART_OWN, PART_GROSS, PART_UNKNOWN };

enum help_need { HELP_CONTINUES, HELP_ENDS, HELP_UNKNOWN };

static const struct sw_result_type help_need_type = {
    "HelpNeed", SW_CHOICES(SW_CHOICE("continues", "继续帮扶"), SW_CHOICE("ends", "不再继续帮扶"),
                           SW_CHOICE("unknown", "不详"))};

struct entry {
    uint32_t household;
    enum group group;
    struct sw_str id;
    int part;       /* the first key of the order: an enum group or an enum former_part */
    int64_t amount; /* the second key, in yuan per head */
    bool is_former; /* the entry is from rank_former(), which also sets the next two members */
    bool is_help_decided;
    enum help_need help_need;
    bool is_near, is_below;
    enum sw_purpose purpose; /* why the team is asked to visit the household this week */
    uint32_t rank, of; /* its place in the village, from 1, and the number of households there */
};

struct ranking {
    SW_ROWS(struct entry) all;
    struct sw_visit_capacity capacity;
};

static int in_list_order(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;

    if (x->part != y->part)
        return x->part < y->part ? -1 : 1;
    return x->amount != y->amount ? (x->amount < y->amount ? -1 : 1) : sw_str_cmp(x->id, y->id);
}

static void assign_ranks(struct ranking *r)
{
    if (r->all.n > 0)
        qsort(r->all.at, r->all.n, sizeof(*r->all.at), in_list_order);
    for (uint32_t i = 0; i < r->all.n; i++) {
        r->all.at[i].rank = i + 1;
        r->all.at[i].of = r->all.n;
    }
}

static bool has_purpose(struct sw_engine *view, uint32_t household, enum sw_purpose purpose)
{
    sw_arena_reset(&view->arena);
    return sw_purpose_text(view, household, purpose).n > 0;
}

static bool had_fallen(struct sw_engine *view, uint32_t household, sw_day day)
{
    const sw_day today = view->today;
    bool fell;

    view->today = day;
    fell = has_purpose(view, household, PURPOSE_FELL);
    view->today = today;
    return fell;
}

/* Gives up to `places` households this purpose, by rank. Returns their number. */
static int64_t suggest(struct sw_engine *view, struct ranking *r, enum sw_purpose purpose,
                       int64_t places)
{
    int64_t n = 0;

    for (struct entry *x = r->all.at; x < r->all.at + r->all.n && n < places; x++) {
        if (x->purpose == PURPOSE_NONE && (x->is_near || x->group == GROUP_WANTED) &&
            sw_open_case(view, x->household) == SW_NONE &&
            has_purpose(view, x->household, purpose)) {
            x->purpose = purpose;
            n++;
        }
    }
    return n;
}

/* Fills the village's places. Only one a week goes to a household whose income has not fallen. */
static void mark_due(struct sw_engine *view, uint32_t area, struct ranking *r)
{
    const int64_t most = sw_income_weekly_visits(view, r->all.at[0].household);
    const int64_t share = sw_visit_share(view, area, &r->capacity);
    int64_t places = share < most ? share : most;
    bool has_unchanged = false;

    for (const struct entry *x = r->all.at; x < r->all.at + r->all.n; x++) {
        const sw_day visited = sw_list_visit_this_week(view, x->household);

        places -= visited != 0;
        has_unchanged |= visited != 0 && !had_fallen(view, x->household, visited - 1);
    }
    places -= suggest(view, r, PURPOSE_FELL, places);
    for (unsigned int p = PURPOSE_CLAIM; p < PURPOSE_NONE && places > 0 && !has_unchanged; p++)
        has_unchanged = suggest(view, r, (enum sw_purpose)p, 1) > 0;
}

static bool has_task(const struct sw_engine *e, uint32_t household, uint32_t rule)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, household, &n);

    while (n > 0 && (hits[n - 1].rule != rule || hits[n - 1].task != TASK_OPEN))
        n--;
    return n > 0;
}

/* Replaces r->all by the ranked households that live directly in the area. Resets the view's
 * arena. */
static void rank_village(struct sw_engine *view, uint32_t area, struct ranking *r)
{
    const uint32_t rule = sw_rule_find(view->rules, SW_STR(SW_INCOME_UNKNOWN_RULE));
    const struct sw_registry *reg = &view->registry;

    r->all.n = 0;
    for (uint32_t h = reg->area[area].first_household; h != SW_NONE;
         h = reg->household[h].next_in_area) {
        struct entry x = {
            .household = h, .id = sw_intern_text(&reg->household_id, h), .purpose = PURPOSE_NONE};
        struct sw_income income;
        struct sw_frame f;

        if (!sw_household_is_current(&reg->household[h]))
            continue;
        sw_arena_reset(&view->arena);
        income = sw_income_left(view, h, &f);
        x.amount = income.left;
        x.is_near = income.is_near;
        x.is_below = income.is_below;
        if (!income.is_known)
            x.group = has_task(view, h, rule) ? GROUP_WANTED : GROUP_UNKNOWN;
        else if (sw_figure(view, FIGURE_SUPPORTED, &f) > 0)
            x.group = GROUP_SUPPORTED;
        x.part = (int)x.group;
        *SW_ADD(r->all) = x;
    }
    assign_ranks(r);
    if (r->all.n > 0)
        mark_due(view, area, r);
}

enum sw_purpose sw_suggested_purpose(const struct sw_engine *e, uint32_t household)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    enum sw_purpose purpose = PURPOSE_NONE;
    struct ranking r = {0};
    struct sw_frame f;

    /* Most households are no candidates, and then their village need not be ranked. */
    if (sw_has_income(e, household) && sw_place_of(e, household) != SW_NONE &&
        (sw_income_left(view, household, &f).is_near ||
         has_task(e, household, sw_rule_find(e->rules, SW_STR(SW_INCOME_UNKNOWN_RULE)))))
        rank_village(view, sw_place_of(e, household), &r);
    for (uint32_t i = 0; i < r.all.n; i++) {
        if (r.all.at[i].household == household)
            purpose = r.all.at[i].purpose;
    }
    free(r.all.at);
    sw_view_close(view);
    return purpose;
}

/* Reduces a village's ranking to the formerly registered households, and ranks those by their
 * income without transfers. Resets the view's arena. */
static void rank_former(struct sw_engine *view, struct ranking *r)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < r->all.n; i++) {
        struct entry x = r->all.at[i];
        struct sw_facts facts;
        struct sw_frame f;
        double income, transfers, own, need;

        sw_arena_reset(&view->arena);
        sw_frame_for(view, x.household, &f);
        x.is_former = sw_figure(view, FIGURE_FORMER, &f) > 0;
        if (!x.is_former)
            continue;
        income = sw_figure(view, FIGURE_INCOME, &f);
        transfers = sw_figure(view, FIGURE_TRANSFERS, &f);
        own = (isnan(transfers) ? income : income - transfers) / sw_figure(view, FIGURE_HEADS, &f);
        need = sw_figure(view, FIGURE_NEEDS_HELP, &f);
        sw_facts_of_household(view, x.household, &facts);
        x.part = !(fabs(own) < 1e15) ? PART_UNKNOWN : isnan(transfers) ? PART_GROSS : PART_OWN;
        x.amount = x.part != PART_UNKNOWN && own > 0 ? (int64_t)own : 0;
        x.help_need = isnan(need) ? HELP_UNKNOWN : need > 0 ? HELP_CONTINUES : HELP_ENDS;
        x.is_help_decided = sw_fact_named(&facts, "continued_help").value.kind != SW_KUNKNOWN;
        r->all.at[n++] = x;
    }
    r->all.n = n;
    assign_ranks(r);
}

/* ---- the list ----------------------------------------------------------------------------- */

struct village {
    uint32_t area;
    struct sw_str code;
};

static int by_code(const void *a, const void *b)
{
    return sw_str_cmp(((const struct village *)a)->code, ((const struct village *)b)->code);
}

/* Returns the areas in which households live, ordered by code and followed by one with the index
 * SW_NONE. The caller frees the array. */
static struct village *villages_of(const struct sw_engine *e)
{
    struct village *all = sw_calloc((size_t)sw_area_count(e) + 1, sizeof(*all));
    size_t n = 0;

    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        if (e->registry.area[a].first_household != SW_NONE)
            all[n++] = (struct village){a, sw_area_code(&e->registry, a)};
    }
    qsort(all, n, sizeof(*all), by_code);
    all[n].area = SW_NONE;
    return all;
}

#define INCOME(FIELD, FIELD_IF)                                                                    \
    FIELD("area", AREA, sw_place_of(e, x->household), "地点", "PLACE")                             \
    FIELD("rank", INTEGER, x->rank, "村里排第", "RANK")                                            \
    FIELD("household_count", INTEGER, x->of, .description = "The households of the village.")      \
    FIELD("income_group", CHOICE(group_type), x->group, "分组", "GROUP")                           \
    FIELD("household", HOUSEHOLD, x->household, "户编号", "HOUSEHOLD")                             \
    FIELD_IF(income.heads > 0, "member_count", INTEGER, income.heads, "人口", "MEMBERS")           \
    SW_INCOME_FIELDS(FIELD, FIELD_IF)                                                              \
    FIELD_IF(x->is_former && x->part == PART_OWN, "per_head_without_transfers", AMOUNT,            \
             x->amount * 100, "不含转移性收入的人均收入", "OWN INCOME", .is_rare = true)           \
    FIELD_IF(x->is_former, "help_need", CHOICE(help_need_type), x->help_need, "脱贫户分类",        \
             "HELP", .is_rare = true)                                                              \
    FIELD_IF(x->is_former, "is_help_decided", BOOLEAN, x->is_help_decided, "已入户确定",           \
             "DECIDED", "Otherwise `help_need` is only what the income suggests.",                 \
             .is_rare = true)                                                                      \
    FIELD("is_monitored", BOOLEAN, sw_is_monitored(e, x->household), "已纳入监测", "MONITORED",    \
          .is_wide = true)                                                                         \
    FIELD_IF(open != SW_NONE, "case", INTEGER, sw_case_number(e, open), "个案", "CASE")            \
    FIELD_IF(visited != 0, "visited_on", DATE, visited, "最近走访", "VISITED", .is_wide = true)    \
    FIELD("is_visit_due", BOOLEAN, is_due, "本周走访", "THIS WEEK")                                \
    FIELD_IF(is_due, "purpose", CHOICE(sw_purpose_type), x->purpose, NULL)                         \
    FIELD_IF(is_due, "purpose_text", TEXT, sw_purpose_text(e, x->household, x->purpose),           \
             "去做什么", "PURPOSE", .is_rare = true)

static const struct sw_result_type entry_type = {"RankedIncome", SW_FIELDS(INCOME)};

static void put_entry(const struct sw_result *out, const struct entry *x)
{
    struct sw_engine *e = out->engine;
    const struct sw_income income = sw_income_of(e, x->household);
    const uint32_t open = sw_open_case(e, x->household);
    const sw_day visited = sw_last_visit(e, x->household);
    const bool is_due = x->purpose != PURPOSE_NONE;

    SW_PUT_FIELDS(out, INCOME);
}

static void put_item(struct sw_listing *l, const void *item)
{
    put_entry(&l->out, item);
}

static void each_entry(struct sw_listing *l)
{
    struct village *villages = villages_of(l->out.engine);
    struct ranking r = {0};

    for (const struct village *in = villages; in->area != SW_NONE; in++) {
        if (!sw_listing_covers(l, in->area))
            continue;
        rank_village(l->out.engine, in->area, &r);
        if (sw_listing_filter(l, "former").text.n > 0)
            rank_former(l->out.engine, &r);
        for (uint32_t i = 0; i < r.all.n; i++)
            sw_listing_offer(l, &r.all.at[i]);
    }
    free(r.all.at);
    free(villages);
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, ((const struct entry *)item)->household);
}

static bool is_below(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    (void)wanted;
    return ((const struct entry *)item)->is_below;
}

static bool is_suggested(const struct sw_listing *l, const void *item,
                         struct sw_filter_value wanted)
{
    (void)l;
    (void)wanted;
    return ((const struct entry *)item)->purpose != PURPOSE_NONE;
}

/* Sorts by village and then like in_list_order(), so that only a household whose own income changes
 * can move to another page. The key is a text, because an area's code need not be a number. */
static struct sw_sort_key by_rank(const struct sw_listing *l, const void *item)
{
    struct sw_engine *e = l->out.engine;
    const struct entry *x = item;
    const unsigned long long above_least = (uint64_t)x->amount - (uint64_t)INT64_MIN;

    return SW_SORT_KEY(0, 0,
                       sw_arena_printf(&e->arena, "%.*s %d%016llx%.*s",
                                       SW_STR_ARG(sw_area_code(&e->registry, area_of(l, x))),
                                       x->part, above_least, SW_STR_ARG(x->id)));
}

const struct sw_resource sw_income_resource = {
    .type = &entry_type,
    .put = put_item,
    .each = each_entry,
    .area_of = area_of,
    SW_FILTERS(
        {{"below", NULL, N_("only households below the income line"), .type = SW_ARG_FLAG},
         .matches = is_below},
        {{"due", NULL, N_("only households to visit this week"), .type = SW_ARG_FLAG},
         .matches = is_suggested},
        {{"former", NULL, N_("only formerly registered households, by income without transfers"),
          .type = SW_ARG_FLAG},
         .matches = NULL}),
    SW_ORDERS({"rank", by_rank, .is_natural = true}),
};

/* ---- this week's work --------------------------------------------------------------------- */

static bool has_any(const struct sw_engine *e, uint32_t area, const uint8_t *own)
{
    uint32_t h = e->registry.area[area].first_household;

    while (h != SW_NONE && own[h] == 0)
        h = e->registry.household[h].next_in_area;
    return h != SW_NONE;
}

static void put_due(const struct sw_result *out, const struct ranking *r, const uint8_t *own)
{
    for (uint32_t i = 0; i < r->all.n; i++) {
        if (r->all.at[i].purpose != PURPOSE_NONE && own[r->all.at[i].household] != 0)
            SW_PUT(out, OBJECT(entry_type), put_entry(out, &r->all.at[i]));
    }
}

void sw_income_week_put(const struct sw_result *out)
{
    struct sw_engine *e = out->engine;
    struct sw_jw *w = out->w;
    struct village *villages = villages_of(e);
    uint8_t *own = sw_own_households(e, out->viewer);
    struct ranking r = {0};
    bool has_more = false;
    uint32_t seen = 0;

    sw_jw_list(w, "low_incomes");
    for (const struct village *in = villages; in->area != SW_NONE && !has_more; in++) {
        if (!has_any(e, in->area, own))
            continue;
        has_more = seen >= WEEK_HOUSEHOLDS_MAX;
        if (has_more)
            continue;
        rank_village(e, in->area, &r);
        put_due(out, &r, own);
        seen += r.all.n;
    }
    sw_jw_end(w);
    sw_jw_flag(w, "more_villages", has_more);
    free(r.all.at);
    free(own);
    free(villages);
}

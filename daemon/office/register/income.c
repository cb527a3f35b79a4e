/* income.c - prints each village's ranking by what is left of the income per head, and the visits
 * that engine/income_list/visit_list.c suggests. */
#include "core/result/income.h"
#include "api/call.h"
#include "core/engine/income_list/visit_list.h"
#include "core/engine/state/frame/memo.h"
#include "core/engine/viewer/viewer_cases.h"
#include "office/register/register_internal.h"
#include <math.h>
#include <stdlib.h>

/* ---- one village -------------------------------------------------------------------------- */

static const struct sw_result_type group_type = {
    "IncomeGroup",
    SW_CHOICES(SW_CHOICE("unsupported", "没有帮扶"), SW_CHOICE("supported", "已有帮扶"),
               SW_CHOICE("wanted", "要问清收入"), SW_CHOICE("unknown", "收入不详"))};

static const struct sw_result_type purpose_type = {
    "VisitPurpose", SW_CHOICES(SW_CHOICE("fell", "收入有新情况"), SW_CHOICE("claim", "政策待落实"),
                               SW_CHOICE("missing", "情况要问清"), SW_CHOICE("low", "收入低"))};

/* The parts of the list of formerly registered households, by the income that is known. */
enum former_part { PART_OWN, PART_GROSS, PART_UNKNOWN };

enum help_need { HELP_CONTINUES, HELP_ENDS, HELP_UNKNOWN };

static const struct sw_result_type help_need_type = {
    "HelpNeed", SW_CHOICES(SW_CHOICE("continues", "继续帮扶"), SW_CHOICE("ends", "不再继续帮扶"),
                           SW_CHOICE("unknown", "不详"))};

/* Reduces a village's ranking to the formerly registered households, and ranks those by their
 * income without transfers. Resets the view's arena. */
static void rank_former(struct sw_engine *view, struct sw_village_ranking *r)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < r->all.n; i++) {
        struct sw_ranked x = r->all.at[i];
        struct sw_frame f;
        double income, transfers, own;

        sw_arena_reset(&view->arena);
        sw_frame_for(view, x.household, &f);
        if (!(sw_figure(view, FIGURE_FORMER, &f) > 0))
            continue;
        income = sw_figure(view, FIGURE_INCOME, &f);
        transfers = sw_figure(view, FIGURE_TRANSFERS, &f);
        own = (isnan(transfers) ? income : income - transfers) / sw_figure(view, FIGURE_HEADS, &f);
        x.part = !sw_figure_is_known(own) ? PART_UNKNOWN : isnan(transfers) ? PART_GROSS : PART_OWN;
        x.amount = x.part != PART_UNKNOWN && own > 0 ? (int64_t)own : 0;
        r->all.at[n++] = x;
    }
    r->all.n = n;
    sw_ranks_assign(r);
}

static enum help_need help_need_of(struct sw_engine *view, uint32_t household)
{
    struct sw_frame f;
    double need;

    sw_frame_for(view, household, &f);
    need = sw_figure(view, FIGURE_NEEDS_HELP, &f);
    return isnan(need) ? HELP_UNKNOWN : need > 0 ? HELP_CONTINUES : HELP_ENDS;
}

static bool is_help_decided(const struct sw_engine *e, uint32_t household)
{
    struct sw_facts facts;

    sw_facts_of_household(e, household, &facts);
    return sw_fact_named(&facts, "continued_help").value.kind != SW_KUNKNOWN;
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
    FIELD_IF(size >= 0, "member_count", INTEGER, size, "人口", "MEMBERS")                          \
    SW_INCOME_FIELDS(FIELD, FIELD_IF)                                                              \
    FIELD_IF(is_former && x->part == PART_OWN, "per_head_without_transfers", AMOUNT,               \
             x->amount * 100, "不含转移性收入的人均收入", "OWN INCOME", .is_rare = true)           \
    FIELD_IF(is_former, "help_need", CHOICE(help_need_type), help_need_of(e, x->household),        \
             "脱贫户分类", "HELP", .is_rare = true)                                                \
    FIELD_IF(is_former, "is_help_decided", BOOLEAN, is_help_decided(e, x->household),              \
             "已入户确定", "DECIDED", "Otherwise `help_need` is only what the income suggests.",   \
             .is_rare = true)                                                                      \
    FIELD("is_monitored", BOOLEAN, sw_is_monitored(e, x->household), "已纳入监测", "MONITORED",    \
          .is_wide = true)                                                                         \
    FIELD_IF(open != SW_NONE, "case", INTEGER, sw_case_number(e, open), "个案", "CASE")            \
    FIELD_IF(visited != 0, "visited_on", DATE, visited, "最近走访", "VISITED", .is_wide = true)    \
    FIELD("is_visit_due", BOOLEAN, is_due, "本周走访", "THIS WEEK")                                \
    FIELD_IF(is_due, "purpose", CHOICE(purpose_type), x->purpose, NULL)                            \
    FIELD_IF(is_due, "purpose_text", TEXT, sw_purpose_text(e, x->household, x->purpose),           \
             "去做什么", "PURPOSE", .is_rare = true)

static const struct sw_result_type entry_type = {"RankedIncome", SW_FIELDS(INCOME)};

static void put_entry(const struct sw_result *out, const struct sw_ranked *x, bool is_former)
{
    struct sw_engine *e = out->engine;
    const struct sw_income income = sw_income_of(e, x->household);
    const uint32_t open = sw_open_case(e, x->household);
    const sw_day visited = sw_last_visit(e, x->household);
    const bool is_due = x->purpose != PURPOSE_NONE;
    struct sw_facts facts;
    int64_t size;

    sw_facts_of_household(e, x->household, &facts);
    size = sw_member_count(e, x->household, &facts);
    SW_PUT_FIELDS(out, INCOME);
}

static void put_item(struct sw_listing *l, const void *item)
{
    put_entry(&l->out, item, sw_listing_filter(l, "former").text.n > 0);
}

static struct sw_str compute_transfers(struct sw_engine *e, uint32_t household)
{
    struct sw_facts facts;

    sw_facts_of_household(e, household, &facts);
    return sw_str(sw_fact_named(&facts, "transfers_12m").value.kind != SW_KUNKNOWN ? "known" : "");
}

static bool has_known_transfers(struct sw_engine *e, uint32_t household)
{
    return sw_memo_get(e, household, MEMO_TRANSFERS, compute_transfers).n > 0;
}

static bool has_transfers(struct sw_engine *e)
{
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        if (has_known_transfers(e, h))
            return true;
    }
    return false;
}

void sw_income_prepare(struct sw_engine *e, uint32_t household)
{
    has_known_transfers(e, household);
    sw_income_list_prepare(e, household);
}

#define TOTALS(FIELD, FIELD_IF)                                                                    \
    FIELD("has_transfers", BOOLEAN, has_transfers(l->out.engine),                                  \
          .description = "The transfer income of some household in the county is known.")

/* The members that the list writes to its context, if it has one. That is a struct sw_result. */
static const struct sw_result_type income_totals_type = {SW_FIELDS(TOTALS)};

/* Checks whether the remaining households only have to be counted, which needs no ranking. */
static bool only_counts(const struct sw_listing *l)
{
    for (const struct sw_filter *f = l->resource->filters; f->arg.name != NULL; f++) {
        if (sw_listing_filter(l, f->arg.name).text.n > 0)
            return false;
    }
    return l->paging == NULL || l->paging->has_more;
}

static uint32_t count_current(const struct sw_registry *r, uint32_t area)
{
    uint32_t n = 0;

    for (uint32_t h = r->area[area].first_household; h != SW_NONE; h = r->household[h].next_in_area)
        n += sw_household_is_current(&r->household[h]);
    return n;
}

static void each_entry(struct sw_listing *l)
{
    struct village *villages = villages_of(l->out.engine);
    struct sw_village_ranking r = {0};

    for (const struct village *in = villages; in->area != SW_NONE; in++) {
        if (!sw_listing_covers(l, in->area))
            continue;
        if (only_counts(l)) {
            l->total += count_current(&l->out.engine->registry, in->area);
            continue;
        }
        sw_village_rank(l->out.engine, in->area, &r);
        if (sw_listing_filter(l, "former").text.n > 0)
            rank_former(l->out.engine, &r);
        for (uint32_t i = 0; i < r.all.n; i++)
            sw_listing_offer(l, &r.all.at[i]);
    }
    free(r.all.at);
    free(villages);
    if (l->context != NULL)
        SW_PUT_FIELDS(l->context, TOTALS);
}

static uint32_t household_of(const struct sw_listing *l, const void *item)
{
    (void)l;
    return ((const struct sw_ranked *)item)->household;
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, household_of(l, item));
}

static bool is_below(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    (void)wanted;
    return ((const struct sw_ranked *)item)->is_below;
}

static bool is_suggested(const struct sw_listing *l, const void *item,
                         struct sw_filter_value wanted)
{
    (void)l;
    (void)wanted;
    return ((const struct sw_ranked *)item)->purpose != PURPOSE_NONE;
}

/* Sorts by village and then like sw_ranks_assign(), so that only a household whose own income
 * changes can move to another page. The key is a text, because an area's code need not be a number.
 */
static struct sw_sort_key by_rank(const struct sw_listing *l, const void *item)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_ranked *x = item;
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

static void put_due(const struct sw_result *out, const struct sw_village_ranking *r,
                    const uint8_t *own)
{
    for (uint32_t i = 0; i < r->all.n; i++) {
        if (r->all.at[i].purpose != PURPOSE_NONE && own[r->all.at[i].household] != 0)
            SW_PUT(out, OBJECT(entry_type), put_entry(out, &r->all.at[i], false));
    }
}

void sw_income_week_put(const struct sw_result *out)
{
    struct sw_engine *e = out->engine;
    struct sw_jw *w = out->w;
    struct village *villages = villages_of(e);
    uint8_t *own = sw_own_households(e, out->viewer);
    struct sw_village_ranking r = {0};
    bool has_more = false;
    uint32_t seen = 0;

    sw_jw_list(w, "low_incomes");
    for (const struct village *in = villages; in->area != SW_NONE && !has_more; in++) {
        if (!has_any(e, in->area, own))
            continue;
        has_more = seen >= WEEK_HOUSEHOLDS_MAX;
        if (has_more)
            continue;
        sw_village_rank(e, in->area, &r);
        put_due(out, &r, own);
        seen += r.all.n;
    }
    sw_jw_end(w);
    sw_jw_flag(w, "more_villages", has_more);
    free(r.all.at);
    free(own);
    free(villages);
}

/* ---- operations ----------------------------------------------------------------------------- */

static enum sw_status income_list(struct sw_call *call)
{
    if (!sw_engine_has_income_line(sw_call_engine(call)))
        return sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("the rules have no income line yet; the administrator has to finish their upgrade"));
    return sw_call_list_with_totals(call);
}

const struct sw_operation sw_income_operations[] = {
    {
        .name = "income list",
        .summary = N_("Rank each village's households by income per head"),
        .details = N_("Amounts are yuan per head and year. Households without support come first, "
                      "then those that are monitored or on an allowance and were visited recently, "
                      "each by income minus a part of the estimated losses. Those with an unknown "
                      "income come last."),
        .example = "--below",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_WORKBENCH,
        .scope = "area",
        .filters_by_area = true,
        .audit = "list/incomes",
        .handler = income_list,
        .resource = &sw_income_resource,
        .result = &income_totals_type,
        .omits_empty_columns = true,
    },
    {0},
};

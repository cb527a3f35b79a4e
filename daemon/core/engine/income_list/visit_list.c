/* visit_list.c - ranks a village's households by what is left of their income per head, and
 * chooses those to visit this week.
 *
 * A household is suggested if it has no open case and there is a purpose (visit_purpose.c). A
 * village has as many places a week as the alerts leave it (visit_capacity.c). A suggested visit
 * that was made keeps its place until Monday, so that the work shortens as it is done. */
#include "core/engine/income_list/visit_list.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/state/frame/income.h"
#include <stdlib.h>

/* For this many days after its income has fallen, a household is suggested before all others. */
enum { NEWS_DAYS = 28 };

struct candidate {
    struct sw_ranked *ranked;
    enum sw_purpose purpose;
    bool is_visited; /* this week; it stays in the rota so that the others' turns do not shift */
};

/* Households that take turns. */
struct rota {
    SW_ROWS(struct candidate) all;
};

static int in_list_order(const void *a, const void *b)
{
    const struct sw_ranked *x = a;
    const struct sw_ranked *y = b;

    if (x->part != y->part)
        return x->part < y->part ? -1 : 1;
    return x->amount != y->amount ? (x->amount < y->amount ? -1 : 1) : sw_str_cmp(x->id, y->id);
}

void sw_ranks_assign(struct sw_village_ranking *r)
{
    if (r->all.n > 0)
        qsort(r->all.at, r->all.n, sizeof(*r->all.at), in_list_order);
    for (uint32_t i = 0; i < r->all.n; i++) {
        r->all.at[i].rank = i + 1;
        r->all.at[i].of = r->all.n;
    }
}

/* Returns the most pressing reason to visit the household on the given day. */
static enum sw_purpose purpose_on(struct sw_engine *view, uint32_t household, sw_day day)
{
    const sw_day today = view->today;
    enum sw_purpose purpose = PURPOSE_FELL;

    sw_arena_reset(&view->arena);
    view->today = day;
    while (purpose < PURPOSE_NONE && sw_purpose_text(view, household, purpose).n == 0)
        purpose++;
    view->today = today;
    return purpose;
}

static int by_purpose(const void *a, const void *b)
{
    const struct candidate *x = a;
    const struct candidate *y = b;

    if (x->purpose != y->purpose)
        return x->purpose < y->purpose ? -1 : 1;
    return in_list_order(x->ranked, y->ranked);
}

/* Suggests up to `places` households, going round from position `turn`. Returns their number. */
static int64_t suggest(struct rota *rota, uint64_t turn, int64_t places)
{
    int64_t n = 0;

    if (rota->all.n > 0)
        qsort(rota->all.at, rota->all.n, sizeof(*rota->all.at), by_purpose);
    for (uint32_t i = 0; i < rota->all.n && n < places; i++) {
        const struct candidate *c = &rota->all.at[(turn + i) % rota->all.n];

        if (!c->is_visited) {
            c->ranked->purpose = c->purpose;
            n++;
        }
    }
    return n;
}

/* Chooses the village's households to visit this week. If somebody visited a household of the
 * income list last week, the most pressing ones are chosen. Otherwise the choice rotates weekly, so
 * that households which nobody visits cannot block the others. */
static void mark_due(struct sw_engine *view, uint32_t area, struct sw_village_ranking *r)
{
    const sw_day monday = sw_monday(view->today);
    const int64_t most = sw_income_weekly_visits(view, r->all.at[0].household);
    uint64_t turn;
    int64_t places = sw_visit_share(view, area, most > 0 ? (uint32_t)most : 0, &r->capacity, &turn);
    struct rota news = {{0}}, others = {{0}};

    for (struct sw_ranked *x = r->all.at; x < SW_ARRAY_END(r->all.at, r->all.n) && places > 0;
         x++) {
        const sw_day earlier = sw_list_visit_since(view, x->household, monday - 7);
        const sw_day visited = sw_list_visit_since(view, x->household, monday);
        struct candidate c = {x, PURPOSE_NONE, visited != 0};

        if (earlier != 0 && earlier < monday)
            turn = 0;
        places -= c.is_visited;
        if (c.is_visited)
            c.purpose = purpose_on(view, x->household, visited - 1);
        else if ((x->is_near || x->group == GROUP_WANTED) &&
                 sw_open_case(view, x->household) == SW_NONE)
            c.purpose = purpose_on(view, x->household, view->today);
        if (c.purpose == PURPOSE_FELL &&
            purpose_on(view, x->household, monday - NEWS_DAYS) != PURPOSE_FELL)
            *SW_ADD(news.all) = c;
        else if (c.purpose != PURPOSE_NONE)
            *SW_ADD(others.all) = c;
    }
    places -= suggest(&news, turn, places);
    suggest(&others, turn, places);
    free(news.all.at);
    free(others.all.at);
}

static bool has_task(const struct sw_engine *e, uint32_t household, uint32_t rule)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, household, &n);

    while (n > 0 && (hits[n - 1].rule != rule || hits[n - 1].task != TASK_OPEN))
        n--;
    return n > 0;
}

void sw_village_rank(struct sw_engine *view, uint32_t area, struct sw_village_ranking *r)
{
    const uint32_t rule = sw_rule_find(view->rules, SW_STR(SW_INCOME_UNKNOWN_RULE));
    const struct sw_registry *reg = &view->registry;

    r->all.n = 0;
    for (uint32_t h = reg->area[area].first_household; h != SW_NONE;
         h = reg->household[h].next_in_area) {
        struct sw_ranked x = {
            .household = h, .id = sw_intern_text(&reg->household_id, h), .purpose = PURPOSE_NONE};
        struct sw_income income;
        struct sw_frame f;

        if (!sw_household_is_current(&reg->household[h]))
            continue;
        sw_arena_reset(&view->arena);
        income = sw_income_left(view, h, &f);
        x.amount = income.rank_key;
        x.is_near = income.is_near;
        x.is_below = income.is_below;
        if (!income.is_known)
            x.group = has_task(view, h, rule) ? GROUP_WANTED : GROUP_UNKNOWN;
        else if (sw_figure(view, FIGURE_SUPPORTED, &f) > 0)
            x.group = GROUP_SUPPORTED;
        x.part = (int)x.group;
        *SW_ADD(r->all) = x;
    }
    sw_ranks_assign(r);
    if (r->all.n > 0)
        mark_due(view, area, r);
}

enum sw_purpose sw_suggested_purpose(const struct sw_engine *e, uint32_t household)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    enum sw_purpose purpose = PURPOSE_NONE;
    struct sw_village_ranking r = {0};
    struct sw_frame f;

    /* Most households are no candidates, and then their village need not be ranked. */
    if (sw_has_income(e, household) && sw_place_of(e, household) != SW_NONE &&
        (sw_income_left(view, household, &f).is_near ||
         has_task(e, household, sw_rule_find(e->rules, SW_STR(SW_INCOME_UNKNOWN_RULE)))))
        sw_village_rank(view, sw_place_of(e, household), &r);
    for (uint32_t i = 0; i < r.all.n; i++) {
        if (r.all.at[i].household == household)
            purpose = r.all.at[i].purpose;
    }
    free(r.all.at);
    sw_view_close(view);
    return purpose;
}

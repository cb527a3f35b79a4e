/* visit_list.c - ranks a village's households by what is left of their income per head, and
 * chooses those to visit this week.
 *
 * A household is suggested if it has no open case and there is a purpose (visit_purpose.c). A
 * village has as many places a week as the alerts leave it (visit_capacity.c). A suggested visit
 * that was made keeps its place until Monday, so that the work shortens as it is done. */
#include "core/engine/income_list/visit_list.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/state/frame/income.h"
#include "core/engine/state/frame/memo.h"
#include <stdlib.h>

/* For this many days after its income has fallen, a household is suggested before all others. */
enum { NEWS_DAYS = 28 };

/* What decides a household's place in the list. The memo holds it as bytes. */
struct standing {
    int64_t amount;
    uint16_t is_known, is_supported, is_near, is_below;
};

/* Why a household is or was to be visited this week. The memo holds it as bytes. */
struct reason {
    uint8_t purpose; /* an enum sw_purpose */
    bool is_news;
};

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

static struct sw_str compute_reason(struct sw_engine *view, uint32_t household)
{
    const sw_day monday = sw_monday(view->today);
    const sw_day visited = sw_list_visit_since(view, household, monday);
    const enum sw_purpose purpose =
        purpose_on(view, household, visited != 0 ? visited - 1 : view->today);
    const struct reason r = {(uint8_t)purpose,
                             purpose == PURPOSE_FELL &&
                                 purpose_on(view, household, monday - NEWS_DAYS) != PURPOSE_FELL};

    return sw_arena_str(&view->arena, (struct sw_str){(const char *)&r, sizeof(r)});
}

/* Returns the reason of a household that was visited this week or could be. */
static struct reason reason_of(struct sw_engine *view, const struct sw_ranked *x, bool is_visited)
{
    struct reason r = {PURPOSE_NONE, false};

    if (is_visited ||
        ((x->is_near || x->group == GROUP_WANTED) && sw_open_case(view, x->household) == SW_NONE))
        memcpy(&r, sw_memo_get(view, x->household, MEMO_PURPOSE, compute_reason).p, sizeof(r));
    return r;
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
        const bool is_visited =
            earlier != 0 && sw_list_visit_since(view, x->household, monday) != 0;
        const struct reason why = reason_of(view, x, is_visited);
        const struct candidate c = {x, (enum sw_purpose)why.purpose, is_visited};

        if (earlier != 0 && earlier < monday)
            turn = 0;
        places -= is_visited;
        if (why.is_news)
            *SW_ADD(news.all) = c;
        else if (c.purpose != PURPOSE_NONE)
            *SW_ADD(others.all) = c;
    }
    places -= suggest(&news, turn, places);
    suggest(&others, turn, places);
    free(news.all.at);
    free(others.all.at);
}

static bool is_income_wanted(const struct sw_engine *e, uint32_t household)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, household, &n);

    while (n > 0 && (hits[n - 1].task != TASK_OPEN ||
                     !sw_str_is(e->rules->rule[hits[n - 1].rule].name, SW_INCOME_UNKNOWN_RULE)))
        n--;
    return n > 0;
}

static struct sw_str compute_standing(struct sw_engine *view, uint32_t household)
{
    struct sw_frame f;
    const struct sw_income income = sw_income_left(view, household, &f);
    const struct standing s = {income.rank_key, income.is_known,
                               income.is_known && sw_figure(view, FIGURE_SUPPORTED, &f) > 0,
                               income.is_near, income.is_below};

    return sw_arena_str(&view->arena, (struct sw_str){(const char *)&s, sizeof(s)});
}

/* Returns a household's entry, as yet without a rank or a purpose. Resets the view's arena. */
static struct sw_ranked entry_of(struct sw_engine *view, uint32_t household)
{
    struct sw_ranked x = {
        .household = household, .id = sw_household_id(view, household), .purpose = PURPOSE_NONE};
    struct standing s;

    sw_arena_reset(&view->arena);
    memcpy(&s, sw_memo_get(view, household, MEMO_INCOME, compute_standing).p, sizeof(s));
    x.amount = s.amount;
    x.is_near = s.is_near;
    x.is_below = s.is_below;
    if (s.is_known)
        x.group = s.is_supported ? GROUP_SUPPORTED : GROUP_UNSUPPORTED;
    else
        x.group = is_income_wanted(view, household) ? GROUP_WANTED : GROUP_UNKNOWN;
    x.part = (int)x.group;
    return x;
}

void sw_income_list_prepare(struct sw_engine *view, uint32_t household)
{
    if (sw_has_income(view, household)) {
        const struct sw_ranked x = entry_of(view, household);

        reason_of(view, &x, sw_list_visit_since(view, household, sw_monday(view->today)) != 0);
    }
}

void sw_village_rank(struct sw_engine *view, uint32_t area, struct sw_village_ranking *r)
{
    const struct sw_registry *reg = &view->registry;

    r->all.n = 0;
    for (uint32_t h = reg->area[area].first_household; h != SW_NONE;
         h = reg->household[h].next_in_area) {
        if (sw_household_is_current(&reg->household[h]))
            *SW_ADD(r->all) = entry_of(view, h);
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
        (sw_income_left(view, household, &f).is_near || is_income_wanted(e, household)))
        sw_village_rank(view, sw_place_of(e, household), &r);
    for (uint32_t i = 0; i < r.all.n; i++) {
        if (r.all.at[i].household == household)
            purpose = r.all.at[i].purpose;
    }
    free(r.all.at);
    sw_view_close(view);
    return purpose;
}

/* income.c - what is left of a household's income per head, each village's ranking by it, and the
 * visits that the ranking suggests.
 *
 * A household is suggested if it is near the line, has no open case, and was not visited recently
 * or has got worse since. A village gets a fixed number of suggestions a week, from the top of its
 * list. A household that was visited this week keeps its place until Monday, so that the work
 * shortens as it is done. */
#include "view/income.h"
#include "engine/evaluate/tasks.h"
#include "engine/notify/notify.h"
#include "view/viewer.h"
#include <math.h>
#include <stdlib.h>

enum { WEEK_HOUSEHOLDS_MAX = 2000 };

/* ---- one household ------------------------------------------------------------------------ */

static struct sw_str describe(struct sw_engine *view, const struct sw_income *income)
{
    struct sw_buf out = {0};

    if (income->is_known)
        sw_buf_printf(&out, "人均收入减刚性支出%lld元", (long long)income->left);
    else
        sw_buf_cstr(&out, "人均收入不详");
    if (income->line > 0)
        sw_buf_printf(&out, "，%s监测线%lld元", income->is_below ? "低于" : "",
                      (long long)income->line);
    if (income->has_left_own)
        sw_buf_printf(&out, "；不算转移性收入是%lld元", (long long)income->left_own);
    else if (income->is_known)
        sw_buf_cstr(&out, "；转移性收入不详");
    if (income->own_remark.n > 0)
        sw_buf_printf(&out, "（%.*s）", SW_STR_ARG(income->own_remark));
    return sw_buf_move(&out, &view->arena);
}

void sw_income_put(struct sw_engine *view, uint32_t subject, struct sw_jw *w)
{
    struct sw_income income;

    if (!sw_engine_has_income_line(view) || sw_is_area(subject) ||
        view->registry.household[subject].merged_into != SW_NONE)
        return;
    income = sw_income_of(view, subject);
    sw_jw_map(w, "income");
    sw_jw_member(w, "text", describe(view, &income));
    if (income.is_known)
        sw_jw_member_int(w, "left", income.left);
    if (income.has_left_own)
        sw_jw_member_int(w, "left_own", income.left_own);
    if (income.line > 0)
        sw_jw_member_int(w, "line", income.line);
    sw_jw_flag(w, "below", income.is_below);
    sw_jw_end(w);
}

/* ---- visits ------------------------------------------------------------------------------- */

/* Returns the day of the household's newest visit up to today, or 0 if there is none. */
static sw_day last_visit(const struct sw_engine *e, uint32_t household)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = e->rules->visit, .buffer = value};
    sw_day last = 0;

    if (e->rules->visit == 0)
        return 0;
    sw_history_open(&e->registry.household[household].history, &c);
    while (sw_history_next(&e->rules->schema->streams[c.stream], &c) && c.day <= e->today)
        last = c.day;
    return last;
}

/* Checks whether a visit on the day `visited` is still recent for the household with frame `f`. */
static bool is_recent(const struct sw_engine *e, sw_day visited, struct sw_frame *f)
{
    return visited != 0 && e->today - visited < sw_figure(e, FIGURE_VISIT_DAYS, f);
}

static bool is_this_week(const struct sw_engine *e, sw_day day)
{
    return day != 0 && day >= sw_monday(e->today);
}

/* Checks whether the household has no recent visit, or has much less left than on the day of that
 * visit. An income that was unknown on that day has not been seen, and so counts as less. */
static bool needs_visit(struct sw_engine *view, uint32_t household, sw_day visited)
{
    const sw_day today = view->today;
    struct sw_frame f;
    struct sw_income now = sw_income_left(view, household, &f);
    double worse = sw_figure(view, FIGURE_WORSE, &f);
    struct sw_income then;

    if (!is_recent(view, visited, &f))
        return true;
    view->today = visited;
    then = sw_income_left(view, household, &f);
    view->today = today;
    return !then.is_known || (double)(then.left - now.left) >= worse;
}

/* ---- one village -------------------------------------------------------------------------- */

struct entry {
    uint32_t household;
    enum sw_income_group group;
    struct sw_str id;
    int64_t left;
    bool is_near, is_due;
};

struct ranking {
    SW_ROWS(struct entry) all;
};

static int in_list_order(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;

    if (x->group != y->group)
        return x->group < y->group ? -1 : 1;
    return x->left != y->left ? (x->left < y->left ? -1 : 1) : sw_str_cmp(x->id, y->id);
}

static void mark_due(struct sw_engine *view, struct ranking *r)
{
    int64_t places = sw_income_weekly_visits(view, r->all.at[0].household);

    for (struct entry *x = r->all.at; x < r->all.at + r->all.n && places > 0; x++) {
        sw_day visited;

        if (!x->is_near || sw_open_case(view, x->household) != SW_NONE)
            continue;
        visited = last_visit(view, x->household);
        x->is_due = needs_visit(view, x->household, visited);
        places -= x->is_due || is_this_week(view, visited);
    }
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
        struct entry x = {.household = h, .id = sw_intern_text(&reg->household_id, h)};
        struct sw_income income;
        struct sw_frame f;

        if (!sw_household_is_current(&reg->household[h]))
            continue;
        sw_arena_reset(&view->arena);
        income = sw_income_left(view, h, &f);
        x.left = income.left;
        x.is_near = income.is_near;
        if (!income.is_known)
            x.group = has_task(view, h, rule) ? SW_INCOME_WANTED : SW_INCOME_UNKNOWN;
        else if (sw_figure(view, FIGURE_SUPPORTED, &f) > 0)
            x.group = SW_INCOME_SUPPORTED;
        *SW_ADD(r->all) = x;
    }
    if (r->all.n == 0)
        return;
    qsort(r->all.at, r->all.n, sizeof(*r->all.at), in_list_order);
    mark_due(view, r);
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

static struct sw_income_row row_of(struct sw_engine *view, const struct village *in,
                                   const struct ranking *r, uint32_t i)
{
    const uint32_t h = r->all.at[i].household;
    const uint32_t open = sw_open_case(view, h);

    return (struct sw_income_row){
        .village = in->code,
        .place = sw_place_name(view, h, true),
        .household = r->all.at[i].id,
        .family = sw_family_name(view, h),
        .group = r->all.at[i].group,
        .rank = i + 1,
        .of = r->all.n,
        .income = sw_income_of(view, h),
        .is_monitored = sw_is_monitored(view, h),
        .is_due = r->all.at[i].is_due,
        .open_case = open == SW_NONE ? 0 : sw_case_number(view, open),
        .last_visited = last_visit(view, h),
    };
}

void sw_viewer_incomes(const struct sw_engine *e, const struct sw_viewer *v, uint32_t area,
                       void (*each)(void *ctx, const struct sw_income_row *row), void *ctx)
{
    struct sw_engine *view = sw_viewer_view(e, v);
    struct village *villages = villages_of(e);
    struct ranking r = {0};

    for (const struct village *in = villages; in->area != SW_NONE; in++) {
        if ((area != SW_NONE && !sw_area_within(&e->registry, in->area, area)) ||
            (sw_viewer_permissions_in(e, v, in->area) & SW_PERMISSION_WORKBENCH) == 0)
            continue;
        rank_village(view, in->area, &r);
        for (uint32_t i = 0; i < r.all.n; i++) {
            struct sw_income_row row = row_of(view, in, &r, i);

            each(ctx, &row);
            sw_arena_reset(&view->arena);
        }
    }
    free(r.all.at);
    free(villages);
    sw_view_close(view);
}

/* ---- this week's work --------------------------------------------------------------------- */

static bool has_any(const struct sw_engine *e, uint32_t area, const uint8_t *own)
{
    uint32_t h = e->registry.area[area].first_household;

    while (h != SW_NONE && own[h] == 0)
        h = e->registry.household[h].next_in_area;
    return h != SW_NONE;
}

static void put_due(struct sw_engine *view, const struct ranking *r, const uint8_t *own,
                    struct sw_jw *w)
{
    for (uint32_t i = 0; i < r->all.n; i++) {
        uint32_t h = r->all.at[i].household;

        if (!r->all.at[i].is_due || own[h] == 0)
            continue;
        sw_jw_object(w);
        sw_household_row(view, h, w);
        sw_jw_member_int(w, "rank", i + 1);
        sw_income_put(view, h, w);
        sw_jw_end(w);
    }
}

/* Writes the first few of the viewer's households in one village whose income has to be found out,
 * except those visited recently. Returns the number of all that have this task. */
static uint32_t put_unknown(struct sw_engine *view, uint32_t area, const uint8_t *own,
                            struct sw_jw *w)
{
    const struct sw_registry *r = &view->registry;
    const uint32_t rule = sw_rule_find(view->rules, SW_STR(SW_INCOME_UNKNOWN_RULE));
    uint32_t h = r->area[area].first_household;
    int64_t wanted = sw_income_weekly_visits(view, h);
    uint32_t n = 0;

    for (; h != SW_NONE; h = r->household[h].next_in_area) {
        struct sw_frame f;

        if (own[h] == 0 || !has_task(view, h, rule))
            continue;
        n++;
        if (wanted <= 0)
            continue;
        sw_frame_for(view, h, &f);
        if (is_recent(view, last_visit(view, h), &f))
            continue;
        wanted--;
        sw_jw_object(w);
        sw_household_row(view, h, w);
        sw_jw_end(w);
    }
    return n;
}

uint32_t sw_viewer_income_week(const struct sw_engine *e, const struct sw_viewer *v,
                               struct sw_jw *w)
{
    struct sw_engine *view = sw_viewer_view(e, v);
    struct village *villages = villages_of(e);
    uint8_t *own = sw_own_households(e, v);
    struct ranking r = {0};
    bool has_more = false;
    uint32_t seen = 0;
    uint32_t n_unknown = 0;

    sw_jw_list(w, "low_incomes");
    for (const struct village *in = villages; in->area != SW_NONE && !has_more; in++) {
        if (!has_any(e, in->area, own))
            continue;
        has_more = seen >= WEEK_HOUSEHOLDS_MAX;
        if (has_more)
            continue;
        rank_village(view, in->area, &r);
        put_due(view, &r, own, w);
        seen += r.all.n;
    }
    sw_jw_end(w);
    sw_jw_flag(w, "more_villages", has_more);
    sw_jw_list(w, "unknown_incomes");
    for (const struct village *in = villages; in->area != SW_NONE; in++)
        n_unknown += has_any(e, in->area, own) ? put_unknown(view, in->area, own, w) : 0;
    sw_jw_end(w);
    free(r.all.at);
    free(own);
    free(villages);
    sw_view_close(view);
    return n_unknown;
}

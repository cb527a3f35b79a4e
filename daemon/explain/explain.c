/* explain.c - builds the explanation of a household or area: its identity, its score and level, and
 * every rule that applies to it. Works on a read-only view of the engine. */
#include "explain.h"
#include "view/income.h"
#include <math.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/explain/explain.h>
#include <shouwang/rules/describe.h>
#include <stdlib.h>

enum { LISTED_MAX = 50 };

/* ---- score and level ---------------------------------------------------------------------- */

/* Adds up the points of the household or area being explained in `sum`, which is indexed by rule
 * category. Uses the stored hits if the day being explained is the engine's current day, and
 * otherwise evaluates the rules' score expressions. */
static void sum_points(struct sw_page *p, double *sum)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(p->view, p->subject, &n);

    for (size_t i = 0; i < n && p->is_today; i++) {
        if (sw_is_cause(p->view, &hits[i]))
            sum[p->view->rules->rule[hits[i].rule].category] += hits[i].score;
    }
    for (uint32_t i = 0; i < p->view->rules->n_rules && !p->is_today; i++) {
        const struct sw_rule *r = &p->view->rules->rule[i];
        struct sw_value v;

        if (!p->ahead[i].counted || r->task || r->score == NULL)
            continue;
        p->frame.budget = p->budget;
        v = sw_eval(r->score, &p->frame);
        sum[r->category] += v.kind == SW_KDOUBLE ? v.d : v.kind == SW_KINT ? (double)v.i : 0;
    }
}

static double put_categories(struct sw_page *p)
{
    double sum[CATEGORIES_MAX] = {0};
    double total = 0;
    struct sw_jw *w = &p->w;

    sum_points(p, sum);
    sw_jw_list(w, "categories");
    for (size_t c = 0; c < p->view->rules->n_categories; c++) {
        const struct sw_category *category = &p->view->rules->category[c];
        double counted = sum[c] < category->cap ? sum[c] : category->cap;

        total += counted;
        if (sum[c] == 0)
            continue;
        sw_jw_object(w);
        sw_jw_member(w, "category", category->name);
        sw_jw_member(w, "label", category->label);
        sw_put_number(w, "points", sum[c]);
        sw_put_number(w, "cap", category->cap);
        sw_put_number(w, "counted", counted);
        sw_jw_end(w);
    }
    sw_jw_end(w);
    return round(total * 100) / 100;
}

/* Returns the subject's level on the day being explained. For the engine's current day this is the
 * stored level. For any other day it is the level that `score` reaches, or a higher one if a true
 * rule imposes a minimum level with its `hard` key. */
static size_t level_of(const struct sw_page *p, double score)
{
    size_t level = sw_subject_of(p->view, p->subject)->level;
    size_t hard = 0;

    if (p->is_today)
        return level;
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        if (p->ahead[i].counted && p->view->rules->rule[i].hard > hard)
            hard = p->view->rules->rule[i].hard;
    }
    for (level = p->view->rules->n_levels; level > hard; level--) {
        if (score >= p->view->rules->level[level].enter)
            return level;
    }
    return hard;
}

static void put_score_and_level(struct sw_page *p)
{
    const struct sw_subject *st = sw_subject_of(p->view, p->subject);
    struct sw_jw *w = &p->w;
    double score = put_categories(p);
    size_t level = level_of(p, score);
    const struct sw_level *l = &p->view->rules->level[level];

    sw_put_number(w, "score", score);
    sw_jw_member(w, "level", l->name);
    sw_jw_member(w, "level_label", l->label);
    if (p->is_today && st->low_since != SW_DAY_NEVER)
        sw_put_day(w, "level_falls", st->low_since + l->hold);
    if (level == p->view->rules->n_levels || isinf(l[1].enter))
        return;
    sw_jw_map(w, "next_level");
    sw_jw_member(w, "level", l[1].name);
    sw_jw_member(w, "label", l[1].label);
    sw_put_number(w, "enter", l[1].enter);
    sw_jw_end(w);
}

/* ---- identity and open case --------------------------------------------------------------- */

static void put_cadre(struct sw_page *p, const char *key, uint32_t cadre)
{
    const struct sw_registry *r = &p->view->registry;

    if (cadre == SW_NONE)
        return;
    sw_jw_map(&p->w, key);
    sw_jw_member(&p->w, "cadre", sw_intern_text(&r->cadre_id, cadre));
    sw_jw_member(&p->w, "name", sw_registry_text(r, r->cadre[cadre].name));
    sw_jw_end(&p->w);
}

static void put_case(struct sw_page *p)
{
    uint32_t index = sw_open_case(p->view, p->subject);
    const struct sw_case *c;
    struct sw_jw *w = &p->w;

    if (index == SW_NONE)
        return;
    c = sw_case_at(p->view, index);
    sw_jw_map(w, "case");
    sw_jw_member_int(w, "number", c->number);
    sw_jw_member(w, "state", p->view->rules->workflow->state[c->state].name);
    sw_put_time(p->view, w, "opened", c->opened);
    put_cadre(p, "owner", c->owner);
    sw_jw_end(w);
}

static void put_subject(struct sw_page *p)
{
    const struct sw_registry *r = &p->view->registry;
    uint32_t area = sw_place_of(p->view, p->subject);
    struct sw_jw *w = &p->w;

    sw_jw_map(w, "household");
    sw_jw_member(w, "kind", sw_str(p->kind == SUBJECT_KINDS ? "area" : sw_subject_names[p->kind]));
    sw_jw_member(w, "id",
                 sw_is_area(p->subject) ? sw_area_code(r, area)
                                        : sw_intern_text(&r->household_id, p->subject));
    sw_jw_member(w, "name", sw_head_pseudonym(p->view, p->subject));
    if (area != SW_NONE) {
        sw_jw_member(w, "place", sw_place_name(p->view, p->subject, true));
        sw_jw_member(w, "area", sw_area_code(r, area));
    }
    if (!sw_is_area(p->subject)) {
        uint32_t assignment = r->household[p->subject].assignment;

        put_cadre(p, "assigned", sw_assigned_next(r, p->day, &assignment));
    }
    put_score_and_level(p);
    put_case(p);
    sw_jw_end(w);
}

/* ---- households listed by area rules ------------------------------------------------------ */

size_t sw_listed_households(struct sw_engine *view, uint32_t area, uint32_t rule,
                            struct sw_buf *out)
{
    sw_day until = SW_DAY_NEVER;
    uint32_t n;
    const uint32_t *list = sw_area_list(view, area, rule, &n, &until);

    sw_buf_put(out, list, n * sizeof(*list));
    return n;
}

static void put_listed(struct sw_page *p, uint32_t rule)
{
    struct sw_buf chosen = {0};
    size_t n = sw_listed_households(p->view, sw_area_of(p->subject), rule, &chosen);
    const uint32_t *household = (const void *)chosen.p;
    struct sw_jw *w = &p->w;

    sw_jw_list(w, "households");
    for (size_t i = 0; i < n && i < LISTED_MAX; i++) {
        sw_jw_object(w);
        sw_jw_member(w, "household", sw_intern_text(&p->view->registry.household_id, household[i]));
        sw_jw_member(w, "place", sw_place_name(p->view, household[i], true));
        sw_jw_member(w, "name", sw_head_pseudonym(p->view, household[i]));
        sw_jw_end(w);
    }
    sw_jw_end(w);
    sw_jw_member_int(w, "count", (int64_t)n);
    sw_buf_free(&chosen);
}

/* Writes the JSON member `lists` for an area: for each true rule, the households that the rule's
 * `list:` condition selects. Must be called last, because evaluating those households invalidates
 * the area's evaluation context, p->frame. */
static void put_lists(struct sw_page *p)
{
    if (!sw_is_area(p->subject))
        return;
    sw_jw_list(&p->w, "lists");
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        const struct sw_rule *r = &p->view->rules->rule[i];

        if (!sw_on_page(p, i) || r->list == NULL || p->ahead[i].first != OF_TRUE ||
            (p->rule != SW_NONE && p->rule != i))
            continue;
        sw_jw_object(&p->w);
        sw_jw_member(&p->w, "rule", r->name);
        sw_jw_member(&p->w, "label", r->label);
        put_listed(p, i);
        sw_jw_end(&p->w);
    }
    sw_jw_end(&p->w);
}

/* ---- the whole explanation ---------------------------------------------------------------- */

/* Resets the date of the engine copy p->view and the evaluation context p->frame to the day being
 * explained, after the forecast in sw_look_ahead() has moved them into the future. Also restores
 * which rules count as true for the rule function fired(). */
static void restore_day(struct sw_page *p)
{
    sw_arena_reset(&p->view->arena);
    p->view->today = p->day;
    sw_frame_for(p->view, p->subject, &p->frame);
    p->budget = p->frame.budget;
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++)
        sw_frame_set_fired(p->view, i, p->ahead[i].counted);
}

static void put_page(struct sw_page *p, sw_day today)
{
    struct sw_jw *w = &p->w;

    sw_look_ahead(p);
    restore_day(p);
    sw_jw_object(w);
    sw_put_day(w, "day", p->day);
    sw_put_day(w, "today", today);
    sw_put_day(w, "looked_until", p->looked_until);
    sw_jw_member(w, "ruleset", sw_str(sw_ruleset_digest(p->view->rules)));
    put_subject(p);
    sw_jw_list(w, "rules");
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        if (sw_on_page(p, i) && (p->rule == SW_NONE || p->rule == i))
            sw_explain_rule(p, i);
    }
    sw_jw_end(w);
    sw_explain_events(p);
    sw_income_put(p->view, p->subject, w); /* replaces a household's p->frame, so it comes late */
    put_lists(p);
    sw_jw_end(w);
    sw_buf_char(w->out, '\n');
    free(p->ahead);
}

/* Sets *rule to the index of the named rule, or to SW_NONE if `name` is empty. Returns
 * SW_ENOTFOUND, suggesting a similar name if possible, if the rule does not exist. */
static enum sw_code find_rule(const struct sw_ruleset *rs, struct sw_str name, uint32_t *rule,
                              struct sw_err *err)
{
    struct sw_str near;

    *rule = sw_rule_find(rs, name);
    if (name.n == 0 || *rule != SW_NONE)
        return SW_OK;
    near = sw_rule_nearest(rs, name);
    if (near.n > 0)
        return sw_fail(err, SW_ENOTFOUND, _("there is no rule %.*s; did you mean %.*s?"),
                       SW_STR_ARG(name), SW_STR_ARG(near));
    return sw_fail(err, SW_ENOTFOUND, _("there is no rule %.*s"), SW_STR_ARG(name));
}

/* Returns the area with this name, or SW_NONE if there is no such area or more than one. */
static uint32_t area_named(const struct sw_registry *r, struct sw_str name)
{
    uint32_t found = SW_NONE;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        if (r->area[a].name == SW_NONE || !sw_str_eq(sw_area_name(r, a), name))
            continue;
        if (found != SW_NONE)
            return SW_NONE;
        found = a;
    }
    return found;
}

/* Looks up `id` as a household id, a member's id, an area code or an area name, in that order.
 * Returns false if none matches. */
static bool find_subject(const struct sw_engine *e, struct sw_str id, uint32_t *subject)
{
    uint32_t person = sw_registry_person(&e->registry, id);
    uint32_t area;

    *subject = sw_registry_household(&e->registry, id);
    if (*subject == SW_NONE && person != SW_NONE)
        *subject = e->registry.person[person].household;
    if (*subject != SW_NONE)
        return true;
    area = sw_registry_area(&e->registry, id);
    if (area == SW_NONE)
        area = area_named(&e->registry, id);
    *subject = AREA_BIT | area;
    return area != SW_NONE;
}

enum sw_code sw_engine_explain(const struct sw_engine *e, struct sw_ruleset *explained,
                               const struct sw_explain_request *ask, struct sw_buf *out,
                               struct sw_err *err)
{
    struct sw_page p = {.w = {.out = out}};
    enum sw_code rc;

    SW_ASSERT(strcmp(sw_ruleset_digest(explained), sw_ruleset_digest(e->rules)) == 0);
    if (!find_subject(e, ask->household, &p.subject))
        return sw_fail(err, SW_ENOTFOUND, _("there is no household or area %.*s"),
                       SW_STR_ARG(ask->household));
    p.kind = sw_subject_kind(e, p.subject);
    rc = find_rule(explained, ask->rule, &p.rule, err);
    if (rc != SW_OK)
        return rc;
    if (p.rule != SW_NONE && explained->rule[p.rule].subject != p.kind)
        return sw_fail(err, SW_ENOTFOUND, _("the rule %.*s is not about %.*s"),
                       SW_STR_ARG(ask->rule), SW_STR_ARG(ask->household));
    if (e->today == SW_DAY_NEVER)
        return sw_fail(err, SW_EINVALID, _("the engine has had no input yet"));
    p.day = ask->day == SW_DAY_NEVER ? e->today : ask->day;
    p.is_today = p.day == e->today;
    p.view = sw_view_open(e, explained, p.day);
    put_page(&p, e->today);
    sw_view_close(p.view);
    return SW_OK;
}

/* explain.c - builds the explanation of a household or area: its identity, its score and level, and
 * every rule that applies to it. Works on a read-only view of the engine. */
#include "core/explain/explain.h"
#include "base/text/i18n.h"
#include "core/model/register/retraction.h"
#include "core/result/income.h"
#include "core/rules/describe/describe.h"
#include "explain_internal.h"
#include <math.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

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

        if (!sw_rules_has(&p->counted, i) || r->task || r->score == NULL)
            continue;
        p->frame.budget = p->budget;
        v = sw_eval(r->score, &p->frame);
        sum[r->category] += v.kind == SW_KDOUBLE ? v.d : v.kind == SW_KINT ? (double)v.i : 0;
    }
}

static bool category_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                        struct sw_str *label)
{
    if (i >= rules->n_categories)
        return false;
    *name = rules->category[i].name;
    *label = rules->category[i].label;
    return true;
}

const struct sw_result_type sw_rule_category_type = {"RuleCategory", SW_RESULT_ENUM,
                                                     .choice_at = category_at};

#define CATEGORY(FIELD, FIELD_IF)                                                                  \
    FIELD("category", ENUM(sw_rule_category_type), c->name, NULL)                                  \
    FIELD("score", NUMBER, sw_hundredths(sum[i]), NULL)
static const struct sw_result_type category_type = {"CategoryScore", SW_FIELDS(CATEGORY)};

static void put_categories(struct sw_page *p, const double *sum)
{
    for (size_t i = 0; i < p->view->rules->n_categories; i++) {
        const struct sw_category *c = &p->view->rules->category[i];

        if (sum[i] != 0 && isfinite(sum[i]))
            SW_PUT_OBJECT(RESULT_OF(p), CATEGORY);
    }
}

/* Returns the subject's level on the day being explained. For the engine's current day this is the
 * stored level. For any other day it is the highest that a rule which counts names. */
static size_t level_of(const struct sw_page *p)
{
    size_t level = 0;

    if (p->is_today)
        return sw_subject_of(p->view, p->subject)->level;
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        if (sw_rules_has(&p->counted, i) && p->view->rules->rule[i].hard > level)
            level = p->view->rules->rule[i].hard;
    }
    return level;
}

#define SCORE(FIELD, FIELD_IF)                                                                     \
    FIELD("category_scores", LIST(OBJECT(category_type)), put_categories(p, sum), NULL)            \
    FIELD("score", NUMBER, sw_hundredths(score), NULL)                                             \
    FIELD("level", LEVEL, rules->level[level_of(p)].name, NULL)

static void put_score_and_level(struct sw_page *p)
{
    const struct sw_ruleset *rules = p->view->rules;
    double sum[CATEGORIES_MAX] = {0};
    double score = 0;

    sum_points(p, sum);
    for (size_t i = 0; i < rules->n_categories; i++)
        score += sum[i];
    SW_PUT_FIELDS(RESULT_OF(p), SCORE);
}

/* ---- identity and open case --------------------------------------------------------------- */

static const struct sw_result_type kind_type = {
    "ExplainedKind", SW_CHOICES(SW_CHOICE("household", "农户"), SW_CHOICE("village", "村"),
                                SW_CHOICE("township", "乡镇"), SW_CHOICE("county", "县"),
                                SW_CHOICE("area", "地区"))};

#define SUBJECT(FIELD, FIELD_IF)                                                                   \
    FIELD("day", DATE, p->day, .description = "The day that is explained.")                        \
    FIELD("kind", ENUM(kind_type),                                                                 \
          sw_str(p->kind == SUBJECT_KINDS ? "area" : sw_subject_names[p->kind]), NULL)             \
    FIELD_IF(!sw_is_area(p->subject), "household", HOUSEHOLD, p->subject, NULL)                    \
    FIELD_IF(area != SW_NONE, "area", AREA, area, NULL)                                            \
    FIELD_IF(cadre != SW_NONE, "cadre", CADRE, cadre,                                              \
             .description = "Who is assigned to the household.")                                   \
    FIELD_IF(c != NULL, "case", INTEGER, c->number, NULL)                                          \
    FIELD_IF(c != NULL, "state", CASE_STATE, p->view->rules->workflow->state[c->state].name, NULL) \
    FIELD_IF(c != NULL, "opened_at", INSTANT, c->opened, NULL)                                     \
    FIELD_IF(c != NULL && c->owner != SW_NONE, "owner", CADRE, c->owner, NULL)

static void put_subject(struct sw_page *p)
{
    const struct sw_registry *r = &p->view->registry;
    const uint32_t area = sw_place_of(p->view, p->subject);
    const uint32_t open = sw_open_case(p->view, p->subject);
    const struct sw_case *c = open == SW_NONE ? NULL : sw_case_at(p->view, open);
    uint32_t cadre = SW_NONE;

    if (!sw_is_area(p->subject)) {
        uint32_t assignment = r->household[p->subject].assignment;

        cadre = sw_assigned_next(r, p->day, &assignment);
    }
    SW_PUT_FIELDS(RESULT_OF(p), SUBJECT);
}

/* ---- the whole explanation ---------------------------------------------------------------- */

/* Evaluates a rule on the explained day. On another day than today the state of its hit is unknown,
 * so it counts if its condition is true. */
static void evaluate_rule(struct sw_page *p, uint32_t rule)
{
    const struct sw_rule *r = &p->view->rules->rule[rule];
    enum sw_verdict_of v;

    p->frame.budget = p->budget;
    v = sw_rule_in_force(r, p->day) ? sw_condition_of(r->when, &p->frame, NULL) : OF_FALSE;
    if (v == OF_TRUE)
        sw_rules_add(&p->holding, rule);
    if (!p->is_today && v == OF_TRUE) {
        sw_rules_add(&p->counted, rule);
        sw_frame_set_fired(p->view, rule, true);
    }
}

/* Prepares p->frame for the explained day. The function fired() then says which rules count. */
static void begin_day(struct sw_page *p)
{
    sw_frame_for(p->view, p->subject, &p->frame);
    p->budget = p->frame.budget;
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++)
        sw_frame_set_fired(p->view, i, sw_rules_has(&p->counted, i));
}

/* Fills in p->holding and p->counted. */
static void evaluate_rules(struct sw_page *p)
{
    const struct sw_ruleset *rules = p->view->rules;
    size_t n;
    const struct sw_hit *hits = sw_hits(p->view, p->subject, &n);

    for (size_t i = 0; i < n && p->is_today; i++) {
        if (sw_hit_counts(&hits[i]))
            sw_rules_add(&p->counted, hits[i].rule);
    }
    begin_day(p);
    for (size_t i = 0; i < rules->n_rules; i++) {
        if (sw_on_page(p, rules->order[i]))
            evaluate_rule(p, rules->order[i]);
    }
}

static void put_rules(struct sw_page *p)
{
    for (uint32_t i = 0; i < p->view->rules->n_rules; i++) {
        if (sw_is_explained(p, i))
            SW_PUT(RESULT_OF(p), OBJECT(sw_explained_rule_type), sw_explain_rule(p, i));
    }
}

/* The visits and the income come last, because they replace p->frame. */
#define DETAILS(FIELD, FIELD_IF)                                                                   \
    FIELD("is_summary", BOOLEAN, is_summary,                                                       \
          .description = "As text, only the rules that hold are shown.")                           \
    FIELD("today", DATE, today, NULL)                                                              \
    FIELD("digest", TEXT, sw_str(sw_ruleset_digest(p->view->rules)), NULL)                         \
    FIELD("explained_rules", LIST(OBJECT(sw_explained_rule_type)), put_rules(p), NULL)             \
    FIELD_IF(!sw_is_area(p->subject), "explained_claims", LIST(OBJECT(sw_explained_claim_type)),   \
             sw_explain_claims(p), NULL)                                                           \
    FIELD("used_streams", LIST(OBJECT(sw_explained_stream_type)), sw_explain_streams(p), NULL)     \
    FIELD_IF(p->is_today, "related_cases", LIST(OBJECT(sw_related_case_type)),                     \
             sw_explain_related_cases(p),                                                          \
             .description = "The open cases of the areas around the subject or inside it.")        \
    FIELD_IF(!sw_is_area(p->subject), "visits", OBJECT(sw_explained_visits_type),                  \
             sw_explain_visits(p), NULL)                                                           \
    FIELD_IF(sw_has_income(p->view, p->subject), "income", OBJECT(sw_income_type),                 \
             sw_result_income(RESULT_OF(p), p->subject), NULL)
#define EXPLANATION(FIELD, FIELD_IF)                                                               \
    SUBJECT(FIELD, FIELD_IF) SCORE(FIELD, FIELD_IF) DETAILS(FIELD, FIELD_IF)
const struct sw_result_type sw_explanation_type = {"Explanation", SW_FIELDS(EXPLANATION)};

static void put_page(struct sw_page *p, sw_day today, bool is_summary)
{
    sw_jw_object(&p->w);
    put_subject(p);
    evaluate_rules(p);
    begin_day(p); /* so that the frame keeps no result from before all rules were known */
    put_score_and_level(p);
    SW_PUT_FIELDS(RESULT_OF(p), DETAILS);
    sw_jw_end(&p->w);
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
        if (r->area[a].name == SW_NONE || sw_area_is_removed(r, a) ||
            !sw_str_eq(sw_area_name(r, a), name))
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
    put_page(&p, e->today, ask->is_summary);
    sw_view_close(p.view);
    return SW_OK;
}

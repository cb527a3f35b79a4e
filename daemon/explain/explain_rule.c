/* explain_rule.c - explains the result of one rule for one subject.
 *
 * Each subexpression of the condition is evaluated separately. The results give the rule's nearness
 * to being true, from 0 to 1. A conjunction takes the lowest nearness of its operands and a
 * disjunction the highest. A comparison of amounts takes the ratio of the smaller to the larger. */
#include "explain.h"
#include <math.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/lang/subexpr.h>
#include <stdlib.h>

enum { NEAR_DAYS = 365 };

/* Returns the name of the result of a rule's condition: "false", "true", "unknown" or "error". */
static const char *verdict_name(enum sw_verdict_of v)
{
    static const char *const names[] = {
        [OF_FALSE] = "false",
        [OF_TRUE] = "true",
        [OF_UNKNOWN] = "unknown",
        [OF_ERROR] = "error",
    };

    return names[v];
}

/* ---- expressions in Chinese --------------------------------------------------------------- */

static void put_rule_label(void *ctx, uint32_t index, struct sw_buf *out)
{
    const struct sw_ruleset *rs = ctx;

    sw_buf_str(out, rs->rule[index].label);
}

/* Writes the JSON member `words`, an expression rendered as Chinese prose. The values of parameters
 * are left out of the prose, since they have their own JSON members. */
static void put_words(struct sw_page *p, const struct sw_prog *prog)
{
    struct sw_readback_hooks names = {.rule = put_rule_label, .ctx = p->view->rules};
    struct sw_buf words = {0};

    sw_prog_describe(prog, &names, &words);
    sw_jw_member(&p->w, "words", sw_buf_view(&words));
    sw_buf_free(&words);
}

/* ---- values ------------------------------------------------------------------------------- */

/* Converts a value to a number in yuan, days or no unit. Returns false if the value is not numeric
 * or not finite. */
static bool as_number(struct sw_value v, double *out)
{
    switch ((int)v.kind) {
    case SW_KMONEY: *out = (double)v.i / 100; return true;
    case SW_KINT:
    case SW_KDATE: *out = (double)v.i; return true;
    case SW_KDURATION: *out = (double)v.i / 86400; return true;
    case SW_KDOUBLE: *out = v.d; return isfinite(v.d);
    default: return false;
    }
}

/* ---- subexpressions ----------------------------------------------------------------------- */

/* The result of one subexpression of a rule's condition, on the day for which the rule is being
 * explained. */
struct subexpr_result {
    enum sw_verdict_of truth;
    struct sw_value left, right; /* the operands, if the subexpression is a comparison */
};

static struct subexpr_result evaluate_subexpr(struct sw_page *p, const struct sw_subexpr *part)
{
    struct subexpr_result s = {.truth = sw_condition_of(part->truth, &p->frame, NULL)};

    if (part->kind == SW_SUBEXPR_RELATION) {
        s.left = sw_eval(part->left.value, &p->frame);
        s.right = sw_eval(part->right.value, &p->frame);
    }
    return s;
}

/* Sets *gap to the right operand minus the left. Returns false unless both are numeric. */
static bool gap_of(const struct subexpr_result *s, double *gap)
{
    double left;
    double right;
    bool has = as_number(s->left, &left) && as_number(s->right, &right);

    if (has)
        *gap = right - left;
    return has;
}

/* Returns how close the operands of a comparison are, from 0 (far apart, or not numeric) to 1.
 * Dates count as far apart at NEAR_DAYS. */
static double relation_near(const struct subexpr_result *s)
{
    double left = 0;
    double right = 0;
    double gap;
    double most;

    if (!gap_of(s, &gap))
        return 0;
    if (s->left.kind == SW_KDATE)
        return fabs(gap) >= NEAR_DAYS ? 0 : 1 - fabs(gap) / NEAR_DAYS;
    as_number(s->left, &left);
    as_number(s->right, &right);
    most = fmax(fabs(left), fabs(right));
    return most == 0 ? 0 : fmin(fmax(1 - fabs(gap) / most, 0), 0.99);
}

static double near_of(const struct sw_subexpr *part, const struct subexpr_result *result,
                      uint32_t i, bool want);

static double near_of_terms(const struct sw_subexpr *part, const struct subexpr_result *result,
                            uint32_t i, bool want)
{
    bool all = (part[i].kind == SW_SUBEXPR_ALL) == want;
    double best = all ? 1 : 0;

    for (uint32_t k = i + 1; k < part[i].next; k = part[k].next) {
        double near = near_of(part, result, k, want);

        best = all ? fmin(best, near) : fmax(best, near);
    }
    return best;
}

static double near_of(const struct sw_subexpr *part, const struct subexpr_result *result,
                      uint32_t i, bool want)
{
    uint32_t then;

    if (result[i].truth == (want ? OF_TRUE : OF_FALSE))
        return 1;
    switch (part[i].kind) {
    case SW_SUBEXPR_ALL:
    case SW_SUBEXPR_ANY: return near_of_terms(part, result, i, want);
    case SW_SUBEXPR_NOT: return near_of(part, result, i + 1, !want);
    case SW_SUBEXPR_CHOICE:
        then = part[i + 1].next;
        if (result[i + 1].truth > OF_TRUE)
            return 0;
        return near_of(part, result, result[i + 1].truth == OF_TRUE ? then : part[then].next, want);
    case SW_SUBEXPR_RELATION: return relation_near(&result[i]);
    case SW_SUBEXPR_FACT: break;
    }
    return 0;
}

static void put_side(struct sw_page *p, const char *key, const struct sw_subexpr_operand *side,
                     struct sw_value v)
{
    sw_jw_map(&p->w, key);
    put_words(p, side->value);
    sw_jw_member(&p->w, "source", side->source);
    sw_put_value(p, v);
    sw_jw_end(&p->w);
}

static void put_part(struct sw_page *p, const struct sw_subexpr *part,
                     const struct subexpr_result *s)
{
    static const char *const kinds[] = {
        [SW_SUBEXPR_ALL] = "all",           [SW_SUBEXPR_ANY] = "any",
        [SW_SUBEXPR_NOT] = "not",           [SW_SUBEXPR_CHOICE] = "choice",
        [SW_SUBEXPR_RELATION] = "relation", [SW_SUBEXPR_FACT] = "fact",
    };
    struct sw_jw *w = &p->w;
    double gap;

    sw_jw_object(w);
    sw_jw_member_int(w, "depth", part->depth);
    sw_jw_member(w, "kind", sw_str(kinds[part->kind]));
    put_words(p, part->truth);
    sw_jw_member(w, "source", part->source);
    sw_jw_member(w, "holds", sw_str(verdict_name(s->truth)));
    if (part->kind == SW_SUBEXPR_RELATION) {
        sw_jw_member(w, "sign", sw_str(part->sign));
        put_side(p, "left", &part->left, s->left);
        put_side(p, "right", &part->right, s->right);
        if (part->unit.n > 0)
            sw_jw_member(w, "unit", part->unit);
    }
    if (part->kind == SW_SUBEXPR_RELATION && gap_of(s, &gap))
        sw_put_number(w, "gap", gap);
    sw_jw_end(w);
}

/* Writes the condition's subexpressions as the array `key`. Returns the condition's nearness to
 * being true, from 0 to 1. */
static double put_parts(struct sw_page *p, const char *key, const struct sw_prog *condition)
{
    const struct sw_subexpr *part;
    size_t n = sw_prog_subexprs(condition, &part);
    struct subexpr_result *result = sw_calloc(n + 1, sizeof(*result));
    double near;

    for (size_t i = 0; i < n; i++)
        result[i] = evaluate_subexpr(p, &part[i]);
    sw_jw_list(&p->w, key);
    for (size_t i = 0; i < n; i++)
        put_part(p, &part[i], &result[i]);
    sw_jw_end(&p->w);
    near = n == 0 ? 0 : near_of(part, result, 0, true);
    free(result);
    return near;
}

/* ---- missing facts ------------------------------------------------------------------------ */

static void put_missing(struct sw_page *p)
{
    sw_jw_list(&p->w, "missing");
    for (uint32_t i = 0; i < p->frame.n_missing && i < SW_MISSING_MAX; i++) {
        bool again = false;

        for (uint32_t k = 0; k < i; k++)
            again |= p->frame.missing[k] == p->frame.missing[i];
        if (!again)
            sw_jw_str(&p->w, sw_lang_source_name(sw_page_lang(p), p->frame.missing[i]));
    }
    sw_jw_end(&p->w);
}

/* ---- the whole rule ----------------------------------------------------------------------- */

static void put_head(struct sw_page *p, const struct sw_rule *r)
{
    struct sw_jw *w = &p->w;

    sw_jw_member(w, "rule", r->name);
    sw_jw_member(w, "label", r->label);
    sw_jw_member(w, "kind", r->task ? SW_STR("task") : SW_STR("risk"));
    if (!r->task) {
        sw_jw_member(w, "category", p->view->rules->category[r->category].name);
        sw_jw_member(w, "category_label", p->view->rules->category[r->category].label);
    }
    if (r->hard > 0)
        sw_jw_member(w, "holds_level", p->view->rules->level[r->hard].name);
    sw_jw_member_bool(w, "in_force", sw_rule_in_force(r, p->day));
    sw_put_day(w, "from", r->from);
    sw_put_day(w, "until", r->until);
}

static void put_hit(struct sw_page *p, uint32_t rule)
{
    static const char *const states[] = {[HIT_OFF] = "off",
                                         [HIT_WAITING] = "waiting",
                                         [HIT_ON] = "on",
                                         [HIT_KEPT] = "kept",
                                         [HIT_HELD] = "held"};
    const struct sw_rule *r = &p->view->rules->rule[rule];
    struct sw_hit off = {.state = HIT_OFF};
    const struct sw_hit *hit = &off;
    size_t n;
    const struct sw_hit *hits = sw_hits(p->view, p->subject, &n);
    struct sw_jw *w = &p->w;

    for (size_t i = 0; i < n; i++) {
        if (hits[i].rule == rule)
            hit = &hits[i];
    }
    sw_jw_map(w, "hit");
    sw_jw_member(w, "state", sw_str(states[hit->state]));
    if (hit->state != HIT_OFF)
        sw_put_day(w, "since", hit->since);
    if (hit->state == HIT_WAITING)
        sw_put_day(w, "until", hit->since + r->wait);
    if (hit->state == HIT_KEPT)
        sw_put_day(w, "until", hit->ended + r->keep);
    if (sw_hit_counts(hit))
        sw_put_number(w, "points", hit->score);
    else if (p->ahead[rule].held_by != SW_NONE)
        sw_jw_member(w, "held_by", p->view->rules->schema->feeds[p->ahead[rule].held_by].name);
    sw_jw_end(w);
}

static void put_verdict(struct sw_page *p, const struct sw_rule *r)
{
    const char *error = NULL;
    enum sw_verdict_of v;
    static const char *const taken[] = {[SW_UNKNOWN_TRUE] = "true", [SW_UNKNOWN_FALSE] = "false"};

    p->frame.n_missing = 0;
    v = sw_condition_of(r->when, &p->frame, &error);
    sw_jw_member(&p->w, "truth", sw_str(verdict_name(v)));
    if (error != NULL)
        sw_jw_member(&p->w, "error", sw_str(_(error)));
    if (v == OF_UNKNOWN && r->unknown != SW_UNKNOWN_TASK)
        sw_jw_member(&p->w, "taken_as", sw_str(taken[r->unknown]));
    put_missing(p);
}

static void put_points(struct sw_page *p, const struct sw_rule *r)
{
    struct sw_value v;
    double points;

    if (r->score == NULL)
        return;
    v = sw_eval(r->score, &p->frame);
    if (as_number(v, &points))
        sw_put_number(&p->w, "points", points);
}

static void put_change(struct sw_jw *w, const char *key, sw_day day, const char *to)
{
    if (day == SW_DAY_NEVER)
        return;
    sw_jw_map(w, key);
    sw_put_day(w, "day", day);
    sw_jw_member(w, "to", sw_str(to));
    sw_jw_end(w);
}

void sw_explain_rule(struct sw_page *p, uint32_t rule)
{
    const struct sw_rule *r = &p->view->rules->rule[rule];
    const struct sw_ahead *a = &p->ahead[rule];
    struct sw_jw *w = &p->w;
    struct sw_value message;
    double near;

    p->frame.budget = p->budget;
    sw_jw_object(w);
    put_head(p, r);
    put_verdict(p, r);
    put_points(p, r);
    message = sw_eval(r->message, &p->frame);
    sw_jw_member(w, "message", message.kind == SW_KSTRING ? sw_value_text(message) : SW_STR(""));
    near = put_parts(p, "parts", r->when);
    if (r->clear != NULL)
        put_parts(p, "clear_parts", r->clear);
    sw_put_number(w, "near", near);
    sw_explain_reads(p, r);
    if (p->is_today)
        put_hit(p, rule);
    put_change(w, "when_changes", a->when_day, verdict_name(a->when_to));
    put_change(w, "hit_changes", p->is_today ? a->hit_day : SW_DAY_NEVER,
               a->counted ? "off" : "on");
    sw_jw_end(w);
}

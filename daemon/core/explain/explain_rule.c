/* explain_rule.c - explains the result of one rule for one subject.
 *
 * Each subexpression of the condition is evaluated separately. The results give the rule's nearness
 * to being true, from 0 to 1. A conjunction takes the lowest nearness of its operands and a
 * disjunction the highest. A comparison of amounts takes the ratio of the smaller to the larger. */
#include "base/text/i18n.h"
#include "core/engine/benefits/claims.h"
#include "core/engine/state/frame/examples.h"
#include "core/lang/subexpr.h"
#include "explain_internal.h"
#include <math.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { NEAR_DAYS = 365 };

/* The values are in the order of enum sw_verdict_of. */
static const struct sw_result_type truth_type = {
    "Truth", SW_CHOICES(SW_CHOICE("false", "不成立"), SW_CHOICE("true", "成立"),
                        SW_CHOICE("unknown", "无法判断"), SW_CHOICE("error", "出错"))};

static struct sw_str verdict_name(enum sw_verdict_of v)
{
    return sw_str(truth_type.choices[v].name);
}

enum sw_verdict_of sw_condition_of(const struct sw_prog *condition, struct sw_frame *f,
                                   const char **error)
{
    const char *why = NULL;
    enum sw_truth t = sw_eval_truth(condition, f, &why);

    if (error != NULL)
        *error = why;
    if (why != NULL)
        return OF_ERROR;
    return t == SW_TRUE ? OF_TRUE : t == SW_FALSE ? OF_FALSE : OF_UNKNOWN;
}

/* ---- expressions in Chinese --------------------------------------------------------------- */

static void put_rule_label(void *ctx, uint32_t index, struct sw_buf *out)
{
    const struct sw_ruleset *rs = ctx;

    sw_buf_str(out, rs->rule[index].label);
}

/* Returns an expression rendered as Chinese prose. The values of parameters
 * are left out of the prose, since they have their own JSON members. */
static struct sw_str words_of(struct sw_page *p, const struct sw_prog *prog)
{
    struct sw_readback_hooks names = {.rule = put_rule_label, .ctx = p->view->rules};
    struct sw_buf words = {0};

    sw_prog_describe(prog, &names, &words);
    return sw_buf_move(&words, &p->view->arena);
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
    bool has = sw_value_as_number(s->left, &left) && sw_value_as_number(s->right, &right);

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
    sw_value_as_number(s->left, &left);
    sw_value_as_number(s->right, &right);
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

#define OPERAND(FIELD, FIELD_IF)                                                                   \
    FIELD("label", TEXT, words_of(p, side->value), NULL)                                           \
    FIELD("source", TEXT, side->source, NULL)
static const struct sw_result_type operand_type = {"Operand", .base = &sw_explained_value_type,
                                                   SW_FIELDS(OPERAND)};

static void put_side(struct sw_page *p, const struct sw_subexpr_operand *side, struct sw_value v)
{
    SW_PUT_FIELDS(RESULT_OF(p), OPERAND);
    sw_explain_value(p, NULL, v);
}

static const struct sw_result_type term_kind_type = {
    "TermKind", SW_CHOICES(SW_CHOICE("all", "全部满足"), SW_CHOICE("any", "满足其一"),
                           SW_CHOICE("not", "不满足"), SW_CHOICE("choice", "按条件选择"),
                           SW_CHOICE("relation", "比较"), SW_CHOICE("fact", "事实"))};

#define TERM(FIELD, FIELD_IF)                                                                      \
    FIELD("depth", INTEGER, part->depth, NULL)                                                     \
    FIELD("kind", ENUM(term_kind_type), sw_str(kinds[part->kind]), NULL)                           \
    FIELD("label", TEXT, words_of(p, part->truth), NULL)                                           \
    FIELD("source", TEXT, part->source, NULL)                                                      \
    FIELD("truth", ENUM(truth_type), verdict_name(s->truth), NULL)                                 \
    FIELD_IF(compares, "sign", TEXT, sw_str(part->sign), NULL)                                     \
    FIELD_IF(compares, "left_side", OBJECT(operand_type), put_side(p, &part->left, s->left), NULL) \
    FIELD_IF(compares, "right_side", OBJECT(operand_type), put_side(p, &part->right, s->right),    \
             NULL)                                                                                 \
    FIELD_IF(compares && part->unit.n > 0, "unit", TEXT, part->unit, NULL)                         \
    FIELD_IF(compares &&gap_of(s, &gap) && isfinite(gap), "gap", NUMBER, sw_hundredths(gap),       \
             .description = "The right side minus the left.")
static const struct sw_result_type term_type = {"Term", SW_FIELDS(TERM)};

static void put_term(struct sw_page *p, const struct sw_subexpr *part,
                     const struct subexpr_result *s)
{
    static const char *const kinds[] = {
        [SW_SUBEXPR_ALL] = "all",           [SW_SUBEXPR_ANY] = "any",
        [SW_SUBEXPR_NOT] = "not",           [SW_SUBEXPR_CHOICE] = "choice",
        [SW_SUBEXPR_RELATION] = "relation", [SW_SUBEXPR_FACT] = "fact",
    };
    const bool compares = part->kind == SW_SUBEXPR_RELATION;
    double gap;

    SW_PUT_OBJECT(RESULT_OF(p), TERM);
}

/* Writes the condition's subexpressions. Stores its nearness to being true in *near, unless that is
 * NULL. */
static void put_terms(struct sw_page *p, const struct sw_prog *condition, double *near)
{
    const struct sw_subexpr *part;
    size_t n = sw_prog_subexprs(condition, &part);
    struct subexpr_result *result = sw_calloc(n + 1, sizeof(*result));

    for (size_t i = 0; i < n; i++) {
        result[i] = evaluate_subexpr(p, &part[i]);
        put_term(p, &part[i], &result[i]);
    }
    if (near != NULL)
        *near = n == 0 ? 0 : near_of(part, result, 0, true);
    free(result);
}

/* ---- the whole rule ----------------------------------------------------------------------- */

static void put_missing(struct sw_page *p)
{
    for (uint32_t i = 0; i < p->frame.n_missing && i < SW_MISSING_MAX; i++) {
        bool again = false;

        for (uint32_t k = 0; k < i; k++)
            again |= p->frame.missing[k] == p->frame.missing[i];
        if (!again)
            sw_jw_str(&p->w, sw_speaks_chinese()
                                 ? sw_lang_source_name(sw_page_lang(p), p->frame.missing[i])
                                 : sw_lang_source_id(sw_page_lang(p), p->frame.missing[i]));
    }
}

static const struct sw_result_type hit_state_type = {
    "HitState",
    SW_CHOICES(SW_CHOICE("off", "未命中"), SW_CHOICE("waiting", "尚在等待"),
               SW_CHOICE("on", "命中"), SW_CHOICE("kept", "仍保留"),
               SW_CHOICE("held", "因数据中断暂不预警"), SW_CHOICE("denied", "核实过了，不再算数"))};

#define HIT(FIELD, FIELD_IF)                                                                       \
    FIELD("state", ENUM(hit_state_type), sw_str(states[hit.state]), NULL)                          \
    FIELD_IF(hit.state != HIT_OFF, "since", DATE, hit.since, NULL)                                 \
    FIELD_IF(hit.state == HIT_WAITING || hit.state == HIT_KEPT, "until", DATE,                     \
             hit.state == HIT_KEPT ? hit.ended + r->keep : hit.since + r->wait, NULL)              \
    FIELD_IF(sw_hit_counts(&hit), "score", NUMBER, sw_hundredths(hit.score), NULL)                 \
    FIELD_IF(!sw_hit_counts(&hit) && held_by != SW_NONE, "feed", TEXT,                             \
             p->view->rules->schema->feeds[held_by].name,                                          \
             .description = "The silent feed that holds the hit back.")
static const struct sw_result_type hit_type = {"ExplainedHit", SW_FIELDS(HIT)};

static void put_hit(struct sw_page *p, uint32_t rule)
{
    static const char *const states[] = {
        [HIT_OFF] = "off",   [HIT_WAITING] = "waiting", [HIT_ON] = "on",
        [HIT_KEPT] = "kept", [HIT_HELD] = "held",       [HIT_DENIED] = "denied"};
    const struct sw_rule *r = &p->view->rules->rule[rule];
    const uint32_t held_by = sw_rule_held_by(p->view, p->subject, r);
    struct sw_hit hit = {.state = HIT_OFF};
    size_t n;
    const struct sw_hit *hits = sw_hits(p->view, p->subject, &n);

    for (size_t i = 0; i < n; i++) {
        if (hits[i].rule == rule)
            hit = hits[i];
    }
    SW_PUT_FIELDS(RESULT_OF(p), HIT);
}

static struct sw_str message_of(struct sw_page *p, const struct sw_rule *r)
{
    const struct sw_value message = sw_eval(r->message, &p->frame);
    const struct sw_str examples = sw_examples_read(p->view, r->message);

    if (message.kind != SW_KSTRING)
        return SW_STR("");
    if (examples.n == 0)
        return sw_value_text(message);
    return sw_arena_printf(&p->view->arena, _("%.*s (examples, not the county's figures: %.*s)"),
                           SW_STR_ARG(sw_value_text(message)), SW_STR_ARG(examples));
}

/* The missing facts come before any other evaluation, which would add to them. */
#define EXPLAINED_RULE(FIELD, FIELD_IF)                                                            \
    FIELD("rule", RULE, r->name, NULL)                                                             \
    FIELD("is_task", BOOLEAN, r->kind == RULE_TASK, NULL)                                          \
    FIELD_IF(!r->task, "category", ENUM(sw_rule_category_type),                                    \
             p->view->rules->category[r->category].name, NULL)                                     \
    FIELD_IF(r->hard > 0, "level", LEVEL, p->view->rules->level[r->hard].name,                     \
             .description = "The lowest level while the rule holds.")                              \
    FIELD("is_in_force", BOOLEAN, sw_rule_in_force(r, p->day), NULL)                               \
    FIELD_IF(r->from != INT32_MIN, "since", DATE, r->from, NULL)                                   \
    FIELD_IF(r->until != SW_DAY_NEVER, "until", DATE, r->until, NULL)                              \
    FIELD("truth", ENUM(truth_type), verdict_name(v), NULL)                                        \
    FIELD_IF(error != NULL, "error", TEXT, sw_str(_(error)), NULL)                                 \
    FIELD("missing_facts", LIST(TEXT), put_missing(p), NULL)                                       \
    FIELD_IF(r->score != NULL && sw_value_as_number(sw_eval(r->score, &p->frame), &points),        \
             "score", NUMBER, sw_hundredths(points),                                               \
             .description = "The points if the condition were true.")                              \
    FIELD("text", TEXT, message_of(p, r), NULL)                                                    \
    FIELD("terms", LIST(OBJECT(term_type)), put_terms(p, r->when, &near),                          \
          .description = "The subexpressions of `when`, outermost first.")                         \
    FIELD_IF(r->clear != NULL, "clear_terms", LIST(OBJECT(term_type)),                             \
             put_terms(p, r->clear, NULL), NULL)                                                   \
    FIELD("nearness", SHARE, sw_hundredths(near),                                                  \
          .description = "How close the condition is to being true.")                              \
    FIELD("used_params", LIST(OBJECT(sw_explained_param_type)), sw_explain_params(p, r), NULL)     \
    FIELD_IF(!sw_is_area(p->subject), "used_facts", LIST(OBJECT(sw_explained_fact_type)),          \
             sw_explain_facts(p, r), NULL)                                                         \
    FIELD_IF(p->is_today && !sw_rule_is_claim(r), "hit", OBJECT(hit_type), put_hit(p, rule), NULL)
const struct sw_result_type sw_explained_rule_type = {"ExplainedRule", SW_FIELDS(EXPLAINED_RULE)};

void sw_explain_rule(struct sw_page *p, uint32_t rule)
{
    const struct sw_rule *r = &p->view->rules->rule[rule];
    const char *error;
    enum sw_verdict_of v;
    double points, near;

    p->frame.budget = p->budget;
    p->frame.n_missing = 0;
    v = sw_condition_of(r->when, &p->frame, &error);
    SW_PUT_FIELDS(RESULT_OF(p), EXPLAINED_RULE);
}

/* ---- claims ------------------------------------------------------------------------------- */

/* The values are in the order of enum sw_claim_status. */
static const struct sw_result_type status_type = {
    "ExplainedClaimStatus",
    SW_CHOICES(SW_CHOICE("none", "没有发现"), SW_CHOICE("receives", "已享受"),
               SW_CHOICE("gap", "待落实"), SW_CHOICE("unknown", "还要问清"))};

#define EXPLAINED_CLAIM(FIELD, FIELD_IF)                                                           \
    FIELD("status", CHOICE(status_type), c.status, NULL)                                           \
    FIELD_IF(c.person != SW_NONE, "person_name", TEXT,                                             \
             sw_registry_text(registry, registry->person[c.person].shown), NULL)                   \
    FIELD("missing_labels", LIST(TEXT), put_labels(p, &missing),                                   \
          .description = "All that leaves the claim unknown, including the payer's list.")         \
    FIELD_IF(r->receives != NULL, "receives_terms", LIST(OBJECT(term_type)),                       \
             put_terms(p, r->receives, NULL), NULL)                                                \
    FIELD_IF(r->without_list != NULL, "without_list_terms", LIST(OBJECT(term_type)),               \
             put_terms(p, r->without_list, NULL), NULL)
const struct sw_result_type sw_explained_claim_type = {
    "ExplainedClaim", .base = &sw_explained_rule_type, SW_FIELDS(EXPLAINED_CLAIM)};

static void put_labels(struct sw_page *p, const struct sw_missing_list *missing)
{
    const struct sw_registry *r = &p->view->registry;

    for (const struct sw_missing *m = missing->at; m < SW_ARRAY_END(missing->at, missing->n); m++) {
        struct sw_str name =
            m->person == SW_NONE ? SW_STR("") : sw_registry_text(r, r->person[m->person].shown);

        sw_jw_str(&p->w, sw_arena_printf(&p->view->arena, "%.*s%s%.*s", SW_STR_ARG(name),
                                         name.n > 0 ? "：" : "", SW_STR_ARG(m->label)));
    }
}

static void put_claim(struct sw_page *p, struct sw_claim c)
{
    const struct sw_registry *registry = &p->view->registry;
    const struct sw_rule *r = &p->view->rules->rule[c.rule];
    struct sw_missing_list missing = {.n = 0};

    p->frame.budget = p->budget;
    sw_frame_begin(&p->frame);
    sw_claim_evaluate(p->view, &p->frame, &c, &missing);
    if (c.status == CLAIM_NONE && p->rule == SW_NONE)
        return;
    sw_jw_object(&p->w);
    sw_explain_rule(p, c.rule);
    SW_PUT_FIELDS(RESULT_OF(p), EXPLAINED_CLAIM);
    sw_jw_end(&p->w);
}

void sw_explain_claims(struct sw_page *p)
{
    const struct sw_ruleset *rs = p->view->rules;

    for (uint32_t rule = 0; rule < rs->n_rules; rule++) {
        const uint32_t *person;
        uint32_t n;

        if (!sw_rules_has(&rs->claims, rule) || (p->rule != SW_NONE && p->rule != rule))
            continue;
        person = sw_claimants(&rs->rule[rule], &p->frame, &n);
        for (uint32_t i = 0; i < n; i++)
            put_claim(
                p, (struct sw_claim){.household = p->subject, .rule = rule, .person = person[i]});
    }
}

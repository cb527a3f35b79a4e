/* readback_operator.c - describes comparisons, logical operators and arithmetic in Chinese. */
#include "core/lang/readback_internal.h"

/* ---- relations ---------------------------------------------------------------------------- */

enum style { STYLE_NUMBER, STYLE_DATE, STYLE_KIND, STYLES };

struct relation_words {
    enum op op, opposite, mirrored;
    const char *words[STYLES];
};

static const struct relation_words relations[] = {
    {OP_LT, OP_GE, OP_GT, {"低于", "早于", "低于"}},
    {OP_LE, OP_GT, OP_GE, {"不超过", "不晚于", "不超过"}},
    {OP_GE, OP_LT, OP_LE, {"不低于", "不早于", "不低于"}},
    {OP_GT, OP_LE, OP_LT, {"超过", "晚于", "超过"}},
    {OP_EQ, OP_NE, OP_EQ, {"等于", "是", "是"}},
    {OP_NE, OP_EQ, OP_NE, {"不等于", "不是", "不是"}},
};

static const struct relation_words *relation_of(enum op op)
{
    for (size_t i = 0; i < SW_COUNTOF(relations); i++) {
        if (relations[i].op == op)
            return &relations[i];
    }
    return NULL;
}

static enum style style_of(const struct node *n)
{
    if (n->type->form == TYPE_ENUM || sw_type_is(n->type, SW_KSTRING) ||
        sw_type_is(n->type, SW_KPERSON) || sw_is_clause(n))
        return STYLE_KIND;
    return sw_type_is(n->type, SW_KDATE) ? STYLE_DATE : STYLE_NUMBER;
}

/* Returns true if the node refers to an enum field of an event, and the field has no Chinese label.
 * The Chinese description of a comparison with such a field leaves the field out and gives only the
 * enum value, e.g. 属于住院 (is inpatient). */
static bool is_nameless_kind(const struct readback *t, const struct node *n)
{
    n = sw_skip_implicit(n);
    return n->type->form == TYPE_ENUM && n->kind == N_IDENT && n->bind == BIND_FIELD &&
           t->stream->fields[n->index].label.n == 0;
}

/* Appends the Chinese description of a comparison between `a` and a bool literal `b`, worded simply
 * as `a` or its negation. `same` is true for == and false for !=. Returns false, appending nothing,
 * if `b` is not a bool literal. */
static bool describe_with_truth(struct readback *t, const struct node *a, const struct node *b,
                                bool same)
{
    const struct node *literal = sw_skip_implicit(b);

    if (literal->kind != N_LITERAL || literal->value.kind != SW_KBOOL)
        return false;
    sw_readback_truth(t, a, same == literal->value.b);
    return true;
}

static void describe_relation(struct readback *t, const struct node *n, bool yes)
{
    const struct node *a = n->arg[0];
    const struct node *b = n->arg[1];
    const struct relation_words *r = relation_of(n->op);

    if (!yes)
        r = relation_of(r->opposite);
    if (sw_skip_implicit(a)->kind == N_LITERAL && sw_skip_implicit(b)->kind != N_LITERAL) {
        a = n->arg[1];
        b = n->arg[0];
        r = relation_of(r->mirrored);
    }
    if ((r->op == OP_EQ || r->op == OP_NE) && describe_with_truth(t, a, b, r->op == OP_EQ))
        return;
    if (sw_is_call(sw_skip_implicit(a), "years_since") &&
        sw_readback_years_relation(t, sw_skip_implicit(a), r->op, b))
        return;
    if ((r->op == OP_EQ || r->op == OP_NE) && is_nameless_kind(t, a)) {
        sw_readback_text(t, r->op == OP_EQ ? "属于" : "不属于");
    } else {
        sw_readback_side(t, a, b->unit);
        sw_readback_text(t, r->words[style_of(a)]);
    }
    sw_readback_side(t, b, a->unit);
}

static void describe_in(struct readback *t, const struct node *n, bool yes)
{
    const struct node *list = sw_skip_implicit(n->arg[1]);

    if (is_nameless_kind(t, n->arg[0])) {
        sw_readback_text(t, yes ? "属于" : "不属于");
        sw_readback_node(t, list, TIGHT_WORD);
        return;
    }
    sw_readback_side(t, n->arg[0], (struct sw_str){NULL, 0});
    if (list->kind == N_LIST) {
        sw_readback_text(t, yes ? "是" : "不是");
        sw_readback_list(t, list);
        return;
    }
    sw_readback_text(t, yes ? "在" : "不在");
    sw_readback_node(t, list, TIGHT_WORD);
    sw_readback_text(t, "中");
}

/* ---- and, or, not, ?: --------------------------------------------------------------------- */

static void describe_terms(struct readback *t, const struct node *n, enum op op, bool *is_first)
{
    const struct node *term = sw_readback_unnamed(t, n);

    if (term->kind == N_CALL && term->op == op && t->n_left > 0) {
        describe_terms(t, term->arg[0], op, is_first);
        describe_terms(t, term->arg[1], op, is_first);
        return;
    }
    if (!*is_first)
        sw_buf_printf(t->out, "%s%s", t->is_inside ? "" : "，", op == OP_AND ? "并且" : "或者");
    *is_first = false;
    sw_readback_node(t, n, TIGHT_CLAUSE);
}

/* Describes a chain of ?: operators. A boolean one is worded 如果…，则…，否则… (if, then, else);
 * any other is worded …时为…，否则为… (when … it is …, otherwise …). */
static void describe_choice(struct readback *t, const struct node *n)
{
    bool clause = sw_is_clause(n);

    for (;;) {
        sw_readback_text(t, clause ? "如果" : "");
        sw_readback_node(t, n->arg[0], TIGHT_CLAUSE);
        sw_readback_text(t, clause ? "，则" : "时为");
        sw_readback_node(t, n->arg[1], clause ? TIGHT_CLAUSE : TIGHT_SUM);
        sw_readback_text(t, "，");
        n = n->arg[2];
        if (!sw_is_operation(sw_readback_unnamed(t, n), OP_COND))
            break;
        n = sw_skip_implicit(n);
    }
    sw_readback_text(t, clause ? "否则" : "否则为");
    sw_readback_node(t, n, clause ? TIGHT_CLAUSE : TIGHT_SUM);
}

/* ---- arithmetic --------------------------------------------------------------------------- */

static bool has_label(const struct node *n)
{
    if (n->kind == N_CONVERT)
        n = n->arg[0];
    return n->kind == N_ALIAS && n->symbol->label.n > 0;
}

/* Describes a product as A的B倍 (B times A), or as A乘以B if B is a macro with a label. If only one
 * factor is a literal or only one is money, the operands are ordered to read naturally. */
static void describe_product(struct readback *t, const struct node *n)
{
    const struct node *a = n->arg[0];
    const struct node *b = n->arg[1];
    struct sw_str outer = t->unit;

    if ((sw_skip_implicit(a)->kind == N_LITERAL && sw_skip_implicit(b)->kind != N_LITERAL) ||
        (sw_type_is(b->type, SW_KMONEY) && !sw_type_is(a->type, SW_KMONEY))) {
        a = n->arg[1];
        b = n->arg[0];
    }
    t->unit = (struct sw_str){NULL, 0};
    sw_readback_node(t, a, TIGHT_PRODUCT);
    if (has_label(b))
        sw_readback_text(t, "乘以");
    else
        sw_readback_particle(t);
    sw_readback_node(t, b, TIGHT_WORD);
    sw_readback_text(t, has_label(b) ? "" : "倍");
    t->unit = outer;
}

static void describe_share(struct readback *t, const struct node *n)
{
    sw_readback_node(t, n->arg[0], TIGHT_PRODUCT);
    sw_readback_text(t, "除以");
    sw_readback_node(t, n->arg[1], TIGHT_WORD);
    if (n->op == OP_MOD)
        sw_readback_text(t, "的余数");
}

/* Appends the Chinese description of date arithmetic: either the days between two dates, e.g.
 * 纳入监测日期至今的天数 (days from the start of monitoring until today), or a date moved by a
 * duration, e.g. 出生日期之后30天 (30 days after the date of birth). */
static void describe_dates(struct readback *t, const struct node *n)
{
    const struct node *a = sw_skip_implicit(n->arg[0]);
    const struct node *b = sw_skip_implicit(n->arg[1]);

    if (sw_type_is(a->type, SW_KDATE) && sw_type_is(b->type, SW_KDATE)) {
        sw_readback_node(t, b, TIGHT_WORD);
        sw_readback_text(t, a->bind == BIND_TODAY ? "至" : "到");
        sw_readback_text(t, a->bind == BIND_TODAY ? "今" : "");
        if (a->bind != BIND_TODAY)
            sw_readback_node(t, a, TIGHT_WORD);
        sw_readback_text(t, "的天数");
        return;
    }
    if (!sw_type_is(a->type, SW_KDATE)) {
        a = sw_skip_implicit(n->arg[1]);
        b = sw_skip_implicit(n->arg[0]);
    }
    sw_readback_node(t, a, TIGHT_WORD);
    sw_readback_text(t, n->op == OP_ADD ? "之后" : "之前");
    sw_readback_days(t, b);
}

static void describe_sum(struct readback *t, const struct node *n)
{
    if (sw_type_is(n->arg[0]->type, SW_KDATE) || sw_type_is(n->arg[1]->type, SW_KDATE)) {
        describe_dates(t, n);
        return;
    }
    sw_readback_node(t, n->arg[0],
                     sw_skip_implicit(n->arg[0])->op == OP_DIV ? TIGHT_PRODUCT : TIGHT_SUM);
    sw_readback_text(t, n->op == OP_ADD ? "加" : "减");
    sw_readback_node(t, n->arg[1],
                     n->op == OP_ADD && sw_skip_implicit(n->arg[1])->op == OP_ADD ? TIGHT_SUM
                                                                                  : TIGHT_PRODUCT);
}

void sw_readback_operator(struct readback *t, const struct node *n)
{
    bool is_first = true;

    switch ((int)n->op) {
    case OP_COND: describe_choice(t, n); break;
    case OP_OR:
    case OP_AND: describe_terms(t, n, n->op, &is_first); break;
    case OP_LT:
    case OP_LE:
    case OP_GE:
    case OP_GT:
    case OP_EQ:
    case OP_NE: describe_relation(t, n, true); break;
    case OP_IN: describe_in(t, n, true); break;
    case OP_NOT: sw_readback_truth(t, n->arg[0], false); break;
    case OP_ADD:
    case OP_SUB: describe_sum(t, n); break;
    case OP_MUL: describe_product(t, n); break;
    case OP_DIV:
    case OP_MOD: describe_share(t, n); break;
    case OP_NEG:
        sw_readback_text(t, "负");
        sw_readback_node(t, n->arg[0], TIGHT_WORD);
        break;
    default: sw_readback_source(t, n); break;
    }
}

enum tightness sw_tightness_of_operator(enum op op)
{
    switch ((int)op) {
    case OP_COND: return TIGHT_NOT;
    case OP_OR: return TIGHT_OR;
    case OP_AND: return TIGHT_AND;
    case OP_ADD:
    case OP_SUB: return TIGHT_SUM;
    case OP_DIV:
    case OP_MOD: return TIGHT_SHARE;
    case OP_MUL: return TIGHT_PRODUCT;
    case OP_NEG:
    case OP_INDEX: return TIGHT_WORD;
    default: return TIGHT_CLAUSE;
    }
}

bool sw_readback_opposite_operator(struct readback *t, const struct node *n)
{
    if (n->op == OP_NOT)
        sw_readback_truth(t, n->arg[0], true);
    else if (n->op == OP_IN)
        describe_in(t, n, false);
    else if (relation_of(n->op) != NULL)
        describe_relation(t, n, false);
    else
        return false;
    return true;
}

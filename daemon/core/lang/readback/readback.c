/* readback.c - describes an expression in Chinese (its "read-back"). This file words names and
 * literals, and passes other kinds of node to the other readback*.c files.
 *
 * The wording is that of a county office: 不低于 (at least), 超过 (exceeds), 是A/B/C (is one of),
 * 并且 (and), 或者 (or). There is no other language, because the rules are approved in Chinese. A
 * node that has no wording or no label is shown as source text in backquotes, which is safer than a
 * guess. */
#include "base/text/number.h"
#include "core/lang/readback_internal.h"
#include <shouwang/base/date.h>

void sw_readback_source(struct readback *t, const struct node *n)
{
    sw_readback_text(t, "`");
    sw_source_put(n, t->out);
    sw_readback_text(t, "`");
    t->failed = true;
}

/* ---- names -------------------------------------------------------------------------------- */

/* Returns a generic Chinese label, such as 金额 (amount), by which the description of a rule can
 * name a field that has no label, if no other field has the same kind of type. Returns NULL
 * otherwise, or if the kind has no generic label. */
static const char *implied_label(const struct sw_field_decl *fields, size_t n, size_t index)
{
    static const struct {
        enum sw_kind kind;
        const char *word;
    } words[] = {{SW_KMONEY, "金额"}, {SW_KDATE, "日期"}, {SW_KPERSON, "人员"}, {SW_KENUM, "类别"}};
    const struct sw_type *type = fields[index].type;

    for (size_t i = 0; i < n; i++) {
        if (i != index && fields[i].type->kind == type->kind)
            return NULL;
    }
    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (words[i].kind == type->kind)
            return words[i].word;
    }
    return NULL;
}

void sw_readback_field(struct readback *t, const struct sw_field_decl *fields, size_t n,
                       size_t index)
{
    const char *word = NULL;

    if (fields[index].label.n > 0) {
        sw_buf_str(t->out, fields[index].label);
        return;
    }
    word = implied_label(fields, n, index);
    if (word != NULL) {
        sw_readback_text(t, word);
        return;
    }
    sw_buf_printf(t->out, "`%.*s`", SW_STR_ARG(fields[index].name));
    t->failed = true;
}

/* Appends the Chinese description of a variable in a rule's expression, which is its label. A
 * parameter's label is quoted and followed by its value, as in “年自付医疗费预警线”(5000元), that
 * is, "warning line for yearly medical costs paid" (5000 yuan). */
static void describe_variable(struct readback *t, const struct node *n)
{
    const struct symbol *s = n->symbol;
    struct sw_buf value = {0};
    bool has_value =
        t->names->value != NULL && t->names->value(t->names->ctx, s->bank, s->slot, &value);

    if (s->label.n == 0)
        sw_readback_source(t, n);
    else
        sw_buf_printf(t->out, has_value ? "“%.*s”" : "%.*s", SW_STR_ARG(s->label));
    if (has_value)
        sw_buf_printf(t->out, "(%s)", value.n == 0 ? "" : value.p);
    sw_buf_free(&value);
}

static void describe_ident(struct readback *t, const struct node *n)
{
    switch ((enum binding)n->bind) {
    case BIND_VAR: describe_variable(t, n); break;
    case BIND_TODAY: sw_readback_text(t, "今天"); break;
    case BIND_LOOP: sw_readback_text(t, "该项"); break;
    case BIND_FIELD: sw_readback_field(t, t->stream->fields, t->stream->n_fields, n->index); break;
    case BIND_GROUP:
    case BIND_NONE:
    case BIND_STREAM:
    case BIND_EVENT:
    case BIND_MISSING: sw_readback_source(t, n); break;
    }
}

/* Appends the Chinese description of an expression that selects a field of a record, such as an
 * event or a person. The record is described first unless it is a plain identifier, as in
 * 〔房屋鉴定〕最近一次的鉴定等级 (the latest house inspection's grade). */
static void describe_select(struct readback *t, const struct node *n)
{
    const struct node *of = sw_skip_implicit(n->arg[0]);
    const struct sw_type *record = of->type;

    if (record->form != TYPE_RECORD) {
        sw_readback_source(t, n);
        return;
    }
    if (of->kind != N_IDENT) {
        sw_readback_node(t, of, TIGHT_WORD);
        sw_readback_particle(t);
    }
    sw_readback_field(t, record->fields, record->n, n->index);
}

/* ---- literals ----------------------------------------------------------------------------- */

/* Appends a string in quotes. Events about benefits identify one by the name of its rule, so in a
 * condition on them such a name is shown as the rule's label. */
static void describe_string(struct readback *t, struct sw_str text)
{
    const bool is_of_benefit =
        t->stream != NULL && sw_str_starts(t->stream->name, SW_STR("benefit."));
    const struct named *rule = is_of_benefit ? sw_session_rule(t->l, text) : NULL;

    sw_readback_text(t, "“");
    if (rule != NULL && t->names->rule != NULL)
        t->names->rule(t->names->ctx, rule->index, t->out);
    else
        sw_buf_str(t->out, text);
    sw_readback_text(t, "”");
}

static void describe_literal(struct readback *t, const struct node *n)
{
    char number[SW_DOUBLE_SIZE];
    char money[SW_FEN_SIZE];
    char date[SW_DATE_SIZE];
    const struct sw_enum_item *item;

    switch ((int)n->value.kind) {
    case SW_KBOOL: sw_readback_text(t, n->value.b ? "是" : "否"); break;
    case SW_KINT:
        sw_buf_printf(t->out, "%lld%.*s", (long long)n->value.i, SW_STR_ARG(t->unit));
        break;
    case SW_KDOUBLE:
        sw_buf_printf(t->out, "%s%.*s", sw_double_format(n->value.d, number), SW_STR_ARG(t->unit));
        break;
    case SW_KMONEY: sw_buf_printf(t->out, "%s元", sw_fen_format(n->value.i, money)); break;
    case SW_KDATE: sw_readback_text(t, sw_date_format((sw_day)n->value.i, date)); break;
    case SW_KSTRING: describe_string(t, sw_value_text(n->value)); break;
    case SW_KENUM:
        item = &n->type->items[n->value.i];
        if (item->label.n > 0)
            sw_buf_str(t->out, item->label);
        else
            sw_readback_source(t, n);
        break;
    default: sw_readback_source(t, n); break;
    }
}

void sw_readback_list(struct readback *t, const struct node *n)
{
    if (n->n_args == 0)
        sw_readback_text(t, "（空）");
    for (uint32_t i = 0; i < n->n_args; i++) {
        if (i > 0)
            sw_readback_text(t, "/");
        sw_readback_node(t, n->arg[i], TIGHT_WORD);
    }
}

void sw_readback_days(struct readback *t, const struct node *n)
{
    const struct node *days = sw_skip_implicit(n);
    const struct node *number;
    struct sw_str outer = t->unit;

    if (!sw_is_call(days, "days")) {
        sw_readback_node(t, n, TIGHT_WORD);
        return;
    }
    number = sw_skip_implicit(days->arg[0]);
    t->unit = SW_STR("天");
    sw_readback_node(t, number, TIGHT_WORD);
    t->unit = outer;
    /* In the Chinese description of a duration, add the unit 天 (days) unless it was already
     * printed with a literal or a parameter's value. */
    if (number->kind != N_LITERAL && (number->unit.n == 0 || number->kind != N_IDENT))
        sw_readback_text(t, "天");
}

/* ---- nodes -------------------------------------------------------------------------------- */

static enum tightness tightness_of(const struct node *n)
{
    if (n->kind == N_LOOP)
        return sw_is_clause(n) ? TIGHT_CLAUSE : TIGHT_WORD;
    if (n->kind != N_CALL)
        return TIGHT_WORD;
    return n->op != OP_NONE ? sw_tightness_of_operator(n->op) : sw_tightness_of_call(n);
}

void sw_readback_node(struct readback *t, const struct node *n, enum tightness least)
{
    bool brackets;

    if (t->n_left == 0) {
        sw_readback_text(t, "……");
        t->failed = true;
        return;
    }
    t->n_left--;
    n = sw_readback_unnamed(t, n);
    brackets = tightness_of(n) < least;
    sw_readback_text(t, brackets ? "（" : "");
    switch ((enum node_kind)n->kind) {
    case N_LITERAL: describe_literal(t, n); break;
    case N_IDENT: describe_ident(t, n); break;
    case N_SELECT: describe_select(t, n); break;
    case N_CALL: sw_readback_call(t, n); break;
    case N_LIST: sw_readback_list(t, n); break;
    case N_LOOP: sw_readback_loop(t, n, true); break;
    case N_ALIAS: sw_readback_name(t, n); break;
    case N_HAS:
    case N_MAP:
    case N_STRUCT:
    case N_BAD:
    case N_CONVERT: sw_readback_source(t, n); break;
    }
    sw_readback_text(t, brackets ? "）" : "");
}

void sw_readback_side(struct readback *t, const struct node *n, struct sw_str unit)
{
    struct sw_str outer = t->unit;

    t->unit = unit;
    sw_readback_node(t, n, TIGHT_SUM);
    t->unit = outer;
}

void sw_readback_inside(struct readback *t, const struct node *n)
{
    bool outer = t->is_inside;

    t->is_inside = true;
    sw_readback_node(t, n, TIGHT_OR);
    t->is_inside = outer;
}

/* Describes the negation of a node that has no negated wording of its own: 不满足“…” (does not
 * satisfy) for a name or literal, otherwise 并非（…） (it is not the case that). */
static void describe_opposite(struct readback *t, const struct node *n)
{
    if (n->kind == N_LITERAL || n->kind == N_IDENT || n->kind == N_SELECT || n->kind == N_ALIAS) {
        sw_readback_text(t, "不满足“");
        sw_readback_node(t, n, TIGHT_WORD);
        sw_readback_text(t, "”");
        return;
    }
    sw_readback_text(t, "并非（");
    sw_readback_node(t, n, TIGHT_NOT);
    sw_readback_text(t, "）");
}

void sw_readback_truth(struct readback *t, const struct node *n, bool yes)
{
    n = sw_readback_unnamed(t, n);
    if (yes)
        sw_readback_node(t, n, TIGHT_CLAUSE);
    else if (n->kind == N_LOOP)
        sw_readback_loop(t, n, false);
    else if (n->kind != N_CALL || !(n->op != OP_NONE ? sw_readback_opposite_operator(t, n)
                                                     : sw_readback_opposite_call(t, n)))
        describe_opposite(t, n);
}

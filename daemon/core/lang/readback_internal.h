/* readback_internal.h - declarations shared by the files of the read-back, which describes
 * expressions in Chinese. Private to lang.
 *
 * The description is built from the checked tree. Values become noun phrases, such as
 * "近365天〔医疗费结算〕自付费用合计" (total self-paid medical costs in the last 365 days), and
 * conditions become clauses, such as "…不低于…" (… is at least …). A phrase that binds more loosely
 * than its context requires is put in parentheses.
 *
 * The sw_readback_*() functions append to t->out. Where they take `yes`, false selects the negated
 * wording. */
#ifndef LANG_READBACK_INTERNAL_H
#define LANG_READBACK_INTERNAL_H

#include "core/lang/session_internal.h"
#include <shouwang/base/buf.h>

/* The precedence of a phrase in the Chinese description of an expression, from loosest to tightest.
 * It decides where parentheses are needed. */
enum tightness {
    /* The loosest precedence of a phrase in the Chinese description of an expression. A conditional
     * has it: "…时为…，否则为…" (when … it is …, otherwise …). */
    TIGHT_NOT,
    /* The precedence of a logical OR in the Chinese description of an expression: "…或者…" (… or
     * …). */
    TIGHT_OR,
    /* The precedence of a logical AND in the Chinese description of an expression: "…并且…" (… and
     * …). */
    TIGHT_AND,
    /* The precedence of a comparison or other clause in the Chinese description of an expression:
     * "…不低于…" (… is at least …). */
    TIGHT_CLAUSE,
    /* The precedence of a sum or difference in the Chinese description of an expression: "…加…" (…
     * plus …). */
    TIGHT_SUM,
    /* The precedence of a quotient or remainder in the Chinese description of an expression:
     * "…除以…" (… divided by …). */
    TIGHT_SHARE,
    /* The precedence of a product in the Chinese description of an expression: "A的B倍" (B times
     * A). */
    TIGHT_PRODUCT,
    TIGHT_WORD
};

/* A sentence or definition is cut short after SW_DESCRIBED_MAX nodes, which only macros that nest
 * exponentially can reach. */
enum { SW_NAMES_USED_MAX = 128, SW_DESCRIBED_MAX = 1500 };

/* The state of describing one expression in Chinese. */
struct readback {
    const struct sw_lang *l;
    const struct sw_readback_hooks *names;
    struct sw_buf *out;
    /* The event stream to which field names belong in the part of the expression that is now being
     * put into Chinese. */
    const struct sw_stream_decl *stream;
    /* The unit, such as 天 (days), to write after number literals in the part of the expression
     * that is now being put into Chinese. */
    struct sw_str unit;
    /* True while describing a condition that is nested in a longer Chinese phrase; such a condition
     * is written without commas. */
    bool is_inside;
    bool failed;     /* Part of the expression had no Chinese wording. */
    uint32_t n_left; /* How many more nodes the current sentence or definition may describe. */
    /* The lets and macros that have been mentioned and must be defined, in order of first use. */
    const struct node *used[SW_NAMES_USED_MAX];
    size_t n_used;
};

/* Returns the underlying node, skipping uses of named expressions (macros and lets) and implicit
 * conversions. */
static inline const struct node *sw_skip_implicit(const struct node *n)
{
    while (n->kind == N_ALIAS || n->kind == N_CONVERT)
        n = n->arg[0];
    return n;
}

/* Returns true if the node applies the operator `op`. OP_NONE matches function calls. */
static inline bool sw_is_operation(const struct node *n, enum op op)
{
    return n->kind == N_CALL && n->op == op;
}

/* Returns true if the node calls the function or method `name`. Returns false for an aggregate such
 * as sum(f) inside a condition on groups of events. */
static inline bool sw_is_call(const struct node *n, const char *name)
{
    return sw_is_operation(n, OP_NONE) && n->bind == BIND_NONE && sw_str_is(n->name, name);
}

/* Returns true if the node applies a method, such as where() or exists(), to an event stream or to
 * groups of events. */
static inline bool sw_is_on_stream(const struct node *n)
{
    if (n->kind != N_LOOP && (!sw_is_operation(n, OP_NONE) || !n->is_member))
        return false;
    return n->arg[0]->type->form == TYPE_STREAM || n->arg[0]->type->form == TYPE_GROUPS;
}

/* Returns true if the syntax node has the type bool. The Chinese description of an expression words
 * such a node as a clause instead of a noun phrase. */
static inline bool sw_is_clause(const struct node *n)
{
    return sw_type_is(n->type, SW_KBOOL);
}

/* Appends `words` unchanged to the Chinese description of an expression that is being built in
 * t->out. */
static inline void sw_readback_text(struct readback *t, const char *words)
{
    sw_buf_cstr(t->out, words);
}

/* Appends the Chinese particle 的 (like the English "'s") to the description in t->out, unless that
 * already ends with it. */
static inline void sw_readback_particle(struct readback *t)
{
    size_t n = strlen("的");

    if (t->out->n < n || memcmp(t->out->p + t->out->n - n, "的", n) != 0)
        sw_readback_text(t, "的");
}

/* Appends the Chinese description of any syntax node to t->out. It is put in parentheses if its
 * precedence is lower than `least`. */
void sw_readback_node(struct readback *t, const struct node *n, enum tightness least);
/* Appends the Chinese description of the condition `n` to t->out, or that of its negation if `yes`
 * is false. */
void sw_readback_truth(struct readback *t, const struct node *n, bool yes);
/* Appends the Chinese description of the condition `n` to t->out without commas, so that it can
 * stand inside a longer phrase. */
void sw_readback_inside(struct readback *t, const struct node *n);
/* Appends the Chinese description of one operand of a comparison to t->out. Number literals in the
 * operand are followed by `unit`. */
void sw_readback_side(struct readback *t, const struct node *n, struct sw_str unit);
/* Appends the Chinese description of a duration to t->out. A call such as days(30) is worded as a
 * number of days: "30天" (30 days). */
void sw_readback_days(struct readback *t, const struct node *n);
/* Appends the Chinese descriptions of the elements of a list literal to t->out, separated by
 * slashes. */
void sw_readback_list(struct readback *t, const struct node *n);
/* Appends the Chinese label of fields[index] to the description of an expression in t->out. If the
 * field has no label, uses a generic word for its type if that is unambiguous; otherwise appends
 * its name in backquotes and sets t->failed. */
void sw_readback_field(struct readback *t, const struct sw_field_decl *fields, size_t n,
                       size_t index);
/* Appends the node's source text in backquotes and sets t->failed. This is the fallback for nodes
 * that have no Chinese wording. */
void sw_readback_source(struct readback *t, const struct node *n);

/* Like sw_skip_implicit(), but stops at a let or macro that is described by its name. */
const struct node *sw_readback_unnamed(const struct readback *t, const struct node *n);
/* Appends the label or name of such a let or macro to t->out. */
void sw_readback_name(struct readback *t, const struct node *alias);

/* Appends to t->out the Chinese description of a syntax node that applies an operator, such as + or
 * &&. */
void sw_readback_operator(struct readback *t, const struct node *n);
/* Appends to t->out the Chinese description of the negation of `n`, which applies a comparison
 * operator, `in` or `!`. Returns false, appending nothing, for other operators. */
bool sw_readback_opposite_operator(struct readback *t, const struct node *n);
/* Returns the precedence of the Chinese phrase for the operator `op`, which decides whether the
 * phrase needs parentheses in the description of an expression. */
enum tightness sw_tightness_of_operator(enum op op);

/* Appends to t->out the Chinese description of a syntax node that calls a function, a stream method
 * or an operator. */
void sw_readback_call(struct readback *t, const struct node *n);
/* Appends to t->out the Chinese description of the negation of the function call `n`. Returns
 * false, appending nothing, if the function has no negated wording. */
bool sw_readback_opposite_call(struct readback *t, const struct node *n);
/* Returns the precedence of the Chinese phrase for the function call `n`, which decides whether the
 * phrase needs parentheses in the description of an expression. */
enum tightness sw_tightness_of_call(const struct node *n);
/* Appends to t->out the Chinese description of a loop, such as exists() or map(), over a list or a
 * stream. If `yes` is false, the negation is described. */
void sw_readback_loop(struct readback *t, const struct node *n, bool yes);
/* Appends to t->out the Chinese description of the comparison `years op n`, where `years` is a
 * years_since() call, e.g. "年满60周岁" (aged 60 or over). Returns false, appending nothing, if the
 * ordinary wording for numbers must be used. */
bool sw_readback_years_relation(struct readback *t, const struct node *years, enum op op,
                                const struct node *n);
/* Returns true if the node calls math.least() or math.greatest(). */
bool sw_is_extreme(const struct node *n);

/* Appends to t->out the Chinese description of a whole chain of stream methods, such as
 * S.within(…).where(…).sum(f). `n` is the last call in the chain. If `yes` is false, a condition
 * such as exists() is described as negated. */
void sw_readback_fold(struct readback *t, const struct node *n, bool yes);
/* Appends to t->out the Chinese description of an aggregate, such as sum(f), that is computed for
 * each group in a condition on groups of events. */
void sw_readback_group_value(struct readback *t, const struct node *n);

/* Appends source text for a checked node to `out`. The text is generated from the tree, so it may
 * differ from the original spelling. */
void sw_source_put(const struct node *n, struct sw_buf *out);

#endif

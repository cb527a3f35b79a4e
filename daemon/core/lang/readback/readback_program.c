/* readback_program.c - the Chinese read-back of whole programs.
 *
 * A sentence stops at names. A macro that has a label appears under it, and a constant's value
 * follows its label, as for a parameter. A let or another macro appears under its name, for a let
 * the one in `names:` if there is one, and its definition goes to the `named` callback. Without
 * that callback it is written out in place. */
#include "core/lang/code_internal.h"
#include "core/lang/readback_internal.h"
#include <shouwang/base/mem.h>

/* ---- names -------------------------------------------------------------------------------- */

const struct node *sw_readback_unnamed(const struct readback *t, const struct node *n)
{
    for (; n->kind == N_ALIAS || n->kind == N_CONVERT; n = n->arg[0]) {
        const bool can_define = t->names->named != NULL && t->n_used < SW_NAMES_USED_MAX;

        if (n->kind == N_ALIAS && n->type->form != TYPE_STREAM && n->type->form != TYPE_GROUPS &&
            (n->symbol->label.n > 0 ? can_define || !t->names->defines_labels
                                    : can_define && n->arg[0]->kind != N_LITERAL))
            break;
    }
    return n;
}

void sw_readback_name(struct readback *t, const struct node *alias)
{
    bool is_defined = alias->symbol->label.n > 0 && !t->names->defines_labels;

    if (alias->arg[0]->kind == N_LITERAL) {
        sw_buf_printf(t->out, "“%.*s”(", SW_STR_ARG(alias->symbol->label));
        sw_readback_node(t, alias->arg[0], TIGHT_WORD);
        sw_readback_text(t, ")");
        return;
    }
    if (alias->symbol->let_label.n > 0)
        sw_buf_printf(t->out, "“%.*s”", SW_STR_ARG(alias->symbol->let_label));
    else
        sw_buf_str(t->out, alias->symbol->label.n > 0 ? alias->symbol->label : alias->symbol->name);
    for (size_t i = 0; i < t->n_used; i++)
        is_defined |= t->used[i]->symbol == alias->symbol;
    if (!is_defined)
        t->used[t->n_used++] = alias;
}

/* Passes the definitions of the names used to the `named` callback. A definition may use further
 * names, which extends the list during the loop. */
static void define_names(struct readback *t)
{
    struct sw_buf text = {0};

    t->unit = (struct sw_str){NULL, 0};
    t->out = &text;
    for (size_t i = 0; i < t->n_used; i++) {
        t->n_left = SW_DESCRIBED_MAX;
        sw_buf_clear(&text);
        sw_readback_name(t, t->used[i]);
        sw_readback_text(t, "＝");
        sw_readback_node(t, t->used[i]->arg[0], TIGHT_NOT);
        t->names->named(t->names->ctx, sw_buf_view(&text));
    }
    sw_buf_free(&text);
    t->out = NULL;
}

/* ---- whole expressions -------------------------------------------------------------------- */

bool sw_prog_describe(const struct sw_prog *p, const struct sw_readback_hooks *names,
                      struct sw_buf *out)
{
    struct readback t = {.l = p->l, .names = names, .out = out, .n_left = SW_DESCRIBED_MAX};

    SW_ASSERT(p->root != NULL);
    sw_readback_node(&t, p->root, TIGHT_NOT);
    define_names(&t);
    return !t.failed;
}

/* Describes an expression that yields points, e.g. 10分 (10 points), …，最多20分 (at most 20
 * points) or …，再加5分 (plus 5 points). */
static void describe_points(struct readback *t, const struct node *n)
{
    n = sw_readback_unnamed(t, n);
    t->unit = SW_STR("分");
    if (n->kind == N_LITERAL || t->n_left == 0) {
        sw_readback_node(t, n, TIGHT_NOT);
    } else if (n->kind == N_CALL && n->op == OP_COND) {
        sw_readback_node(t, n->arg[0], TIGHT_CLAUSE);
        sw_readback_text(t, "时");
        describe_points(t, n->arg[1]);
        sw_readback_text(t, "，否则");
        describe_points(t, n->arg[2]);
    } else if (sw_is_extreme(n) && n->n_args == 2 &&
               sw_skip_implicit(n->arg[1])->kind == N_LITERAL) {
        describe_points(t, n->arg[0]);
        sw_readback_text(t, sw_is_call(n, "math.least") ? "，最多" : "，最少");
        sw_readback_node(t, n->arg[1], TIGHT_WORD);
    } else if (n->kind == N_CALL && n->op == OP_ADD) {
        describe_points(t, n->arg[0]);
        sw_readback_text(t, "，再加");
        describe_points(t, n->arg[1]);
    } else if (n->kind == N_CALL && n->op == OP_MUL &&
               sw_skip_implicit(n->arg[1])->kind == N_LITERAL) {
        sw_readback_node(t, n->arg[0], TIGHT_PRODUCT);
        sw_readback_text(t, "乘以");
        sw_readback_node(t, n->arg[1], TIGHT_WORD);
    } else {
        sw_readback_text(t, "按");
        sw_readback_node(t, n, TIGHT_WORD);
        sw_readback_text(t, "计分");
    }
}

bool sw_prog_describe_points(const struct sw_prog *p, const struct sw_readback_hooks *names,
                             struct sw_buf *out)
{
    struct readback t = {.l = p->l, .names = names, .out = out, .n_left = SW_DESCRIBED_MAX};

    SW_ASSERT(p->root != NULL);
    describe_points(&t, p->root);
    define_names(&t);
    return !t.failed;
}

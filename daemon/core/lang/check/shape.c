/* shape.c - recognises forms of condition for which a caller can save evaluations or warn. */
#include "core/lang/code_internal.h"
#include "core/lang/readback_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- a variable as a threshold, such as `line` in "a && cost >= line * 0.8" --------------- */

static uint32_t count_uses(const struct node *n, unsigned bank, uint32_t slot)
{
    uint32_t uses = n->kind == N_IDENT && n->bind == BIND_VAR && n->symbol->bank == bank &&
                    n->symbol->slot == slot;

    for (uint32_t i = 0; i < n->n_args && !sw_is_shared(n); i++)
        uses += count_uses(n->arg[i], bank, slot);
    return uses;
}

/* Checks whether a node's value moves in one direction only as one of its operands grows. */
static bool is_monotonic(const struct node *n)
{
    static const enum op ops[] = {OP_AND, OP_OR,  OP_NOT, OP_LT,  OP_LE, OP_GE,
                                  OP_GT,  OP_ADD, OP_SUB, OP_MUL, OP_NEG};

    for (size_t i = 0; n->kind == N_CALL && i < SW_COUNTOF(ops); i++) {
        if (n->op == ops[i])
            return true;
    }
    return n->kind == N_ALIAS || n->kind == N_CONVERT;
}

bool sw_prog_has_threshold(const struct sw_prog *p, unsigned bank, uint32_t slot)
{
    const struct node *n = p->root;

    if (n == NULL || sw_prog_caches_var(p, bank, slot) || count_uses(n, bank, slot) != 1)
        return false;
    while (is_monotonic(n)) {
        uint32_t i = 0;

        while (count_uses(n->arg[i], bank, slot) == 0)
            i++;
        n = n->arg[i];
    }
    return n->kind == N_IDENT;
}

/* ---- a cost that only events cause, such as "wage * work.lost.count() > 0" ---------------- */

/* Checks whether the node is a sum or count over a stream's events, and not over months. */
static bool is_event_total(const struct node *n)
{
    if (!sw_is_call(n, "sum") && !sw_is_call(n, "count"))
        return false;
    while (n->kind == N_ALIAS || (n->kind == N_CALL && n->is_member && !sw_is_call(n, "by_month")))
        n = n->arg[0];
    return n->bind == BIND_STREAM;
}

bool sw_is_zero_without_events(const struct node *n)
{
    uint32_t zeros = 0;

    if (n->kind == N_LITERAL)
        return n->value.kind == SW_KDOUBLE
                   ? n->value.d == 0
                   : (n->value.kind == SW_KINT || n->value.kind == SW_KMONEY) && n->value.i == 0;
    if (n->kind == N_ALIAS)
        return n->symbol->needs_events;
    if (n->kind == N_CONVERT)
        return sw_is_zero_without_events(n->arg[0]);
    if (n->kind != N_CALL)
        return false;
    for (uint32_t i = 0; i < n->n_args; i++)
        zeros += sw_is_zero_without_events(n->arg[i]);
    if (n->op == OP_MUL)
        return zeros > 0;
    if (n->op == OP_ADD || n->op == OP_SUB || sw_is_call(n, "math.greatest") ||
        sw_is_call(n, "math.least"))
        return zeros == n->n_args;
    return is_event_total(n);
}

bool sw_prog_needs_events(const struct sw_prog *p)
{
    const struct node *n = p->root == NULL ? NULL : sw_skip_alias(p->root);

    return n != NULL && n->kind == N_CALL && n->op == OP_GT &&
           sw_is_zero_without_events(n->arg[0]) && sw_is_zero_without_events(n->arg[1]);
}

/* ---- a line that may be unset, such as "paid > 0 && paid >= p.line" ----------------------- */

/* Checks whether the node has no value while all variables of the bank are unknown. */
static bool is_unknown_without(const struct node *n, unsigned bank)
{
    bool has_unknown_operand = false;

    if (n->kind == N_IDENT)
        return n->bind == BIND_VAR && n->symbol->bank == bank;
    if (sw_is_shared(n) || n->kind == N_LOOP || n->op == OP_AND || n->op == OP_OR)
        return false;
    if (n->kind == N_CALL && n->op == OP_COND)
        return is_unknown_without(n->arg[1], bank) && is_unknown_without(n->arg[2], bank);
    if (n->kind == N_CALL && n->is_member && n->n_args > 0 && n->arg[0]->type->form == TYPE_STREAM)
        return is_unknown_without(n->arg[0], bank) ||
               ((n->index == STEP_WITHIN || n->index == STEP_OLDER) &&
                is_unknown_without(n->arg[1], bank));
    for (uint32_t i = 0; i < n->n_args; i++)
        has_unknown_operand |= is_unknown_without(n->arg[i], bank);
    return has_unknown_operand && (is_monotonic(n) || sw_is_call(n, "days"));
}

static bool is_never_true_without(const struct node *n, unsigned bank)
{
    bool is_never_true = false;

    if (n->kind != N_CALL || n->op != OP_AND)
        return is_unknown_without(n, bank);
    for (uint32_t i = 0; i < n->n_args; i++)
        is_never_true |= is_never_true_without(n->arg[i], bank);
    return is_never_true;
}

bool sw_prog_needs_bank(const struct sw_prog *p, unsigned bank)
{
    return p->root != NULL && is_never_true_without(p->root, bank);
}

/* ---- names that a variable is compared with, such as "hh.township == '大溪镇'" ------------ */

struct text_search {
    unsigned bank;
    uint32_t slot;
    void (*found)(void *ctx, struct sw_str text);
    void *ctx;
    SW_ROWS(const struct symbol *) entered; /* the shared macros that have been searched */
};

static void report_texts(const struct text_search *s, const struct node *n)
{
    n = sw_skip_alias(n);
    if (n->kind == N_LITERAL && n->value.kind == SW_KSTRING)
        s->found(s->ctx, sw_value_text(n->value));
    for (uint32_t i = 0; n->kind == N_LIST && i < n->n_args; i++)
        report_texts(s, n->arg[i]);
}

/* Returns true if the node refers to a shared macro that this search has already entered. Otherwise
 * returns false, and records such a macro as entered, so that each macro is searched only once. */
static bool is_searched(struct text_search *s, const struct node *n)
{
    if (!sw_is_shared(n))
        return false;
    for (uint32_t i = 0; i < s->entered.n; i++) {
        if (s->entered.at[i] == n->symbol)
            return true;
    }
    *SW_ADD(s->entered) = n->symbol;
    return false;
}

static void find_texts(struct text_search *s, const struct node *n)
{
    const bool compares = n->kind == N_CALL && (n->op == OP_EQ || n->op == OP_NE || n->op == OP_IN);

    if (is_searched(s, n))
        return;
    for (uint32_t i = 0; i < n->n_args; i++) {
        if (compares && n->arg[i]->kind == N_IDENT && count_uses(n->arg[i], s->bank, s->slot) > 0)
            report_texts(s, n->arg[1 - i]);
        find_texts(s, n->arg[i]);
    }
}

void sw_prog_compared_texts(const struct sw_prog *p, unsigned bank, uint32_t slot,
                            void (*found)(void *ctx, struct sw_str text), void *ctx)
{
    struct text_search s = {bank, slot, found, ctx, .entered = {}};

    if (p != NULL && p->root != NULL)
        find_texts(&s, p->root);
    free(s.entered.at);
}

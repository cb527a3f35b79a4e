/* absence.c - finds the streams in which an absence of events can make a condition true.
 *
 * A condition such as "no visit for sixty days" can be trusted only while the feed that reports
 * visits is still sending, so the host needs to know these streams. plan.c records them for
 * unless(), older_than() and days_since(). This file adds the conditions that become true when an
 * aggregate is small, such as count() == 0, sum(f) < limit and !exists(). */
#include "core/lang/emit_internal.h"
#include <stdlib.h>

/* Returns the stream that the node aggregates, or NULL if the node is not an aggregate.
 * x.orValue(y) is treated as x. */
static const struct sw_stream_decl *stream_of(const struct node *n)
{
    n = sw_skip_alias(n);
    while (n->kind == N_CALL && n->is_member && n->n_args > 0 && sw_str_is(n->name, "orValue"))
        n = sw_skip_alias(n->arg[0]);
    if ((n->kind != N_CALL && n->kind != N_LOOP) || n->n_args == 0 ||
        (n->arg[0]->type->form != TYPE_STREAM && n->arg[0]->type->form != TYPE_GROUPS))
        return NULL;
    while ((n->kind == N_CALL || n->kind == N_LOOP) && n->n_args > 0)
        n = sw_skip_alias(n->arg[0]);
    return n->kind == N_IDENT && n->symbol != NULL ? n->symbol->stream : NULL;
}

void sw_emit_absence(struct emitter *e, uint32_t stream, uint32_t of)
{
    sw_set_add(&e->uses->absences, stream);
    sw_set_add(&e->uses->waits, of << 16 | stream);
}

static void add(struct emitter *e, const struct node *n)
{
    const struct sw_stream_decl *stream = stream_of(n);

    if (stream != NULL)
        sw_emit_absence(e, stream->id, 0);
}

static bool is_zero(const struct node *n)
{
    const struct node *literal = sw_literal_of(n);

    return literal != NULL &&
           (literal->value.kind == SW_KDOUBLE
                ? literal->value.d == 0
                : (literal->value.kind == SW_KINT || literal->value.kind == SW_KMONEY) &&
                      literal->value.i == 0);
}

static bool is_bool_literal(const struct node *n)
{
    return sw_literal_of(n) != NULL && sw_literal_of(n)->value.kind == SW_KBOOL;
}

/* Records the stream whose lack of events makes a comparison with a literal true, as in count() ==
 * 0 or exists() == false. */
static void add_equality(struct emitter *e, const struct node *n, bool is_equal)
{
    for (size_t i = 0; i < 2; i++) {
        if (is_bool_literal(n->arg[i]))
            sw_collect_absences(e, n->arg[1 - i], sw_literal_of(n->arg[i])->value.b != is_equal);
        else if (is_equal && is_zero(n->arg[i]))
            add(e, n->arg[1 - i]);
    }
}

static void add_relation(struct emitter *e, const struct node *n, bool negated)
{
    switch ((int)n->op) {
    case OP_LT:
    case OP_LE: add(e, n->arg[negated]); break;
    case OP_GT:
    case OP_GE: add(e, n->arg[!negated]); break;
    case OP_EQ:
    case OP_NE: add_equality(e, n, (n->op == OP_EQ) != negated); break;
    default: break;
    }
}

void sw_collect_absences(struct emitter *e, const struct node *n, bool negated)
{
    n = sw_skip_written_out(n);
    if (sw_is_shared(n) && n->symbol->shared != NULL) {
        const struct absences *absent = &n->symbol->shared->absent[negated];

        for (size_t i = 0; i < absent->n; i++)
            sw_emit_absence(e, absent->stream[i], 0);
    }
    /* A negated loop over a stream, !stream.exists(e, …), is true if the stream has no events. */
    if (n->kind == N_LOOP && negated)
        add(e, n);
    if (n->kind != N_CALL)
        return;
    if (n->op == OP_AND || n->op == OP_OR) {
        sw_collect_absences(e, n->arg[0], negated);
        sw_collect_absences(e, n->arg[1], negated);
    } else if (n->op == OP_NOT) {
        sw_collect_absences(e, n->arg[0], !negated);
    } else if (n->op == OP_COND) {
        sw_collect_absences(e, n->arg[1], negated);
        sw_collect_absences(e, n->arg[2], negated);
    } else if (n->op != OP_NONE) {
        add_relation(e, n, negated);
    } else if (negated && sw_type_is(n->type, SW_KBOOL)) {
        add(e, n);
    }
}

struct absences sw_absences_of(struct sw_lang *l, const struct node *n, bool negated)
{
    struct collector uses = {.is_daily = false};
    struct emitter e = {.l = l, .uses = &uses};
    struct absences found;

    sw_collect_absences(&e, n, negated);
    found = (struct absences){sw_set_copy(&l->arena, &uses.absences), uses.absences.n};
    free(uses.absences.at);
    free(uses.waits.at);
    return found;
}

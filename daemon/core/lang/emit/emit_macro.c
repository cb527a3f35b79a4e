/* emit_macro.c - compiles a macro or let once, and emits calls of it.
 *
 * The code is generated when the first program needs it, so an unused macro adds no stream reads.
 * A caller depends on everything that the macro depends on.
 *
 * A macro that gives events, a string or a list is written out instead. So is one that calls
 * fired() or score(), whose value changes from rule to rule. */
#include "core/lang/emit_internal.h"
#include <shouwang/base/mem.h>

/* Returns the code of `s`, compiling it if necessary. Returns NULL and fails `outer` after an
 * error, which is reported again for every expression that uses the macro. */
static const struct shared_macro *compiled(struct emitter *outer, struct symbol *s)
{
    struct sw_lang *l = outer->l;
    struct collector uses = {.is_daily = false};
    struct emitter e = {
        .l = l, .tree = s->tree, .diag = outer->diag, .uses = &uses, .is_macro = true};
    struct shared_macro *m;

    if (s->shared != NULL || outer->failed)
        return s->shared;
    m = SW_ARENA_NEW(&l->arena, struct shared_macro);
    if (!sw_emit_finish(&e, sw_emit_value(&e, s->tree->root), &m->prog)) {
        outer->failed = true;
        return NULL;
    }
    /* The limits on names, and on rules and their lets, keep the number lower. */
    SW_ASSERT(l->n_macros <= UINT16_MAX);
    m->number = (uint16_t)l->n_macros;
    m->absent[false] = sw_absences_of(l, s->tree->root, false);
    m->absent[true] = sw_absences_of(l, s->tree->root, true);
    l->macro = sw_grow(l->macro, &l->cap_macros, l->n_macros + 1, sizeof(struct shared_macro *));
    l->macro[l->n_macros++] = s->shared = m;
    return m;
}

static void add_all(struct number_set *set, const uint32_t *numbers, size_t n)
{
    for (size_t i = 0; i < n; i++)
        sw_set_add(set, numbers[i]);
}

/* Adds the dependencies of a macro to those of its caller. A shared macro refers to no rule. */
static void inherit_uses(struct collector *c, const struct sw_prog *macro)
{
    const struct uses *u = &macro->uses;

    for (size_t i = 0; i < u->n_streams; i++)
        sw_set_add(&c->streams, u->stream[i]);
    for (size_t i = 0; i < u->n_absences; i++)
        sw_set_add(&c->absences, u->absence[i]);
    for (unsigned b = 0; b < SW_BANKS; b++)
        add_all(&c->slots[b], u->slot[b], u->n_slots[b]);
    add_all(&c->waits, u->wait, u->n_waits);
    add_all(&c->reads, u->read, u->n_reads);
    add_all(&c->cached, u->cached, u->n_cached);
    c->is_daily |= macro->is_daily;
}

bool sw_emit_macro_folds(struct emitter *e, const struct node *n, struct sw_value *out)
{
    const struct shared_macro *m = compiled(e, n->symbol);

    if (m == NULL || m->prog.code.n_ins > 1 || m->prog.code.n_constants == 0)
        return false;
    *out = m->prog.code.constant[0];
    return true;
}

void sw_emit_macro(struct emitter *e, const struct node *n, uint8_t r)
{
    const struct shared_macro *m = compiled(e, n->symbol);
    const struct ins *first;

    if (m == NULL)
        return;
    inherit_uses(e->uses, &m->prog);
    first = m->prog.code.ins;
    /* A stream read has a cache of its own, so a macro that is nothing else needs no call. */
    if (m->prog.code.n_ins == 2 && first->op == I_READ)
        sw_emit(e, I_READ, r, first->b, 0);
    else
        sw_emit(e, I_MACRO, r, m->number, 0);
}

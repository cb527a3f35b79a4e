/* emit_loop.c - generates bytecode for all(), exists(), exists_one(), map() and filter() over lists
 * and map keys.
 *
 * A loop uses three consecutive registers: the list, the next index and the current element. EACH
 * initialises them, NEXT loads the first element or leaves the loop, and LOOP loads the following
 * element and jumps back to the body. */
#include "core/lang/emit_internal.h"

struct loop_state {
    /* The first of the loop's three registers, which hold the list, the next index and the current
     * element. */
    uint8_t first;
    uint8_t result;
    struct label done, again;
    /* Index of the first instruction of the loop's body, to which each iteration jumps back. */
    uint16_t body;
    /* True if instructions address the fields of the loop's current element directly, as operands
     * of the kind IN_GROUP, instead of copying them to registers. */
    bool binds;
};

/* Returns true if instructions can address the fields of this loop's current record directly, as
 * operands of the kind IN_GROUP, instead of copying them to registers. Only one loop at a time can
 * do so. */
static bool can_bind(const struct emitter *e, const struct node *n)
{
    return !e->is_inner && e->element == NULL && n->local->type->form == TYPE_RECORD &&
           n->local->type->n <= FIELDS_BOUND_MAX;
}

static void emit_step(struct emitter *e, enum op_code op, const struct node *n,
                      const struct loop_state *s)
{
    sw_emit(e, op, s->first, s->binds, s->binds ? (uint16_t)n->local->source : 0);
}

static void open_loop(struct emitter *e, const struct node *n, struct loop_state *s)
{
    uint32_t top;

    s->first = sw_emit_register(e, 3);
    top = e->top;
    sw_emit(e, I_EACH, s->first, sw_emit_plain(e, n->arg[0]), s->result);
    sw_emit_jump(e, &s->done);
    e->top = top;
    n->local->reg = (uint8_t)(s->first + 2);
    n->local->source = sw_emit_source(n->arg[0]);
    if (n->op == LOOP_MAP || n->op == LOOP_MAP_IF || n->op == LOOP_FILTER)
        sw_emit(e, I_LIST_LIKE, s->result, SW_REGISTER(s->first), 0);
    s->binds = can_bind(e, n);
    if (s->binds)
        e->element = n->local;
    emit_step(e, I_NEXT, n, s);
    sw_emit_jump(e, &s->done);
    s->body = (uint16_t)e->n_ins;
}

static void close_loop(struct emitter *e, const struct node *n, struct loop_state *s)
{
    sw_emit_here(e, &s->again);
    emit_step(e, I_LOOP, n, s);
    e->ins[e->n_ins - 1].d = s->body;
    sw_emit_here(e, &s->done);
    if (s->binds)
        e->element = NULL;
}

/* Emits the condition of filter() or of a filtering map(). A false result skips the element. */
static void emit_choice(struct emitter *e, const struct node *n, struct loop_state *s)
{
    uint32_t top = e->top;

    sw_emit(e, I_IF, s->result, sw_emit_plain(e, n->arg[1]), 0);
    sw_emit_jump(e, &s->again);
    sw_emit_jump_c(e, &s->done);
    e->top = top;
}

static void emit_push(struct emitter *e, uint16_t o, struct loop_state *s)
{
    sw_emit(e, I_PUSH, s->result, o, 0);
    sw_emit_jump(e, &s->done);
}

static void emit_body(struct emitter *e, const struct node *n, struct loop_state *s)
{
    uint32_t top = e->top;

    switch ((enum loop)n->op) {
    case LOOP_ALL:
    case LOOP_EXISTS: sw_emit_term(e, n->arg[1], s->result, n->op == LOOP_ALL, &s->done); break;
    case LOOP_ONE: sw_emit(e, I_COUNT, s->result, sw_emit_plain(e, n->arg[1]), 0); break;
    case LOOP_MAP: emit_push(e, sw_emit_plain(e, n->arg[1]), s); break;
    case LOOP_MAP_IF:
        emit_choice(e, n, s);
        emit_push(e, sw_emit_plain(e, n->arg[2]), s);
        break;
    case LOOP_FILTER:
        emit_choice(e, n, s);
        emit_push(e, SW_REGISTER(s->first + 2U), s);
        break;
    }
    e->top = top;
}

void sw_emit_loop(struct emitter *e, const struct node *n, uint8_t r)
{
    struct loop_state s = {.result = r};
    const struct local *outer = e->loop;

    if (n->arg[0]->type->form == TYPE_STREAM) {
        sw_emit_read(e, n, r);
        return;
    }
    if (n->op == LOOP_ALL || n->op == LOOP_EXISTS)
        sw_emit(e, I_BOOL, r, n->op == LOOP_ALL, 0);
    if (n->op == LOOP_ONE)
        sw_emit(e, I_MOVE, r, sw_emit_constant(e, sw_value_int(0)), 0);
    open_loop(e, n, &s);
    e->loop = n->local;
    emit_body(e, n, &s);
    e->loop = outer;
    close_loop(e, n, &s);
    if (n->op == LOOP_ONE)
        sw_emit(e, I_ONE, r, 0, 0);
}

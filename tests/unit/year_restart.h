/* year_restart.h - runs a second engine beside an uninterrupted one. It is repeatedly discarded and
 * reloaded from the store, without a snapshot. After every input, both must have the same state and
 * produce the same output. */
#ifndef TESTS_YEAR_RESTART_H
#define TESTS_YEAR_RESTART_H

#include "year_statistics.h"

enum { COMPARED_EVERY = 20 };

struct again {
    struct sw_engine *e; /* NULL: not started yet */
    struct sw_effects fx;
    uint32_t starts, compared, differs;
};

/* Returns a hash of the step texts and message texts that an input produced. */
static inline uint64_t again_output_hash(const struct sw_effects *fx)
{
    struct sw_hash_key key = {fx->steps.n, fx->messages.n};

    for (size_t i = 0; i < fx->steps.n; i++) {
        key.k0 = (uint64_t)fx->steps.at[i].number;
        key.k1 = sw_siphash(key, fx->steps.at[i].text.p, fx->steps.at[i].text.n);
    }
    for (size_t i = 0; i < fx->messages.n; i++) {
        key.k0 = (uint64_t)fx->messages.at[i].number;
        key.k1 = sw_siphash(key, fx->messages.at[i].body.p, fx->messages.at[i].body.n);
    }
    return key.k1;
}

/* Returns the engine's persisted decisions as text, one row per line. */
static inline struct sw_buf again_rows(struct sw_engine *e)
{
    struct sw_effects fx = {0};
    struct sw_persisted_shape s;
    struct sw_buf out = {0};

    sw_engine_persist_all(e, &fx);
    for (size_t i = 0; i < fx.persisted.n; i++) {
        const struct sw_persisted_row *row = &fx.persisted.at[i];
        size_t n = sw_persisted_shape(row->table, &s);
        struct sw_cell cells[SW_PERSISTED_COLUMNS];

        sw_row_unpack(row->cells, cells, row->n);
        sw_buf_printf(&out, "%s", s.name);
        for (size_t k = 0; k < (row->deleted ? s.keys : n); k++) {
            const struct sw_cell *c = &cells[k];

            if (c->kind == SW_CELL_TEXT && !s.column[k].is_there)
                sw_buf_printf(&out, " %s=%.*s", s.column[k].name, SW_STR_ARG(c->s));
            else if (c->kind != SW_CELL_NULL && !s.column[k].is_there)
                sw_buf_printf(&out, " %s=%.17g", s.column[k].name,
                              c->kind == SW_CELL_REAL ? c->d : (double)c->i);
        }
        sw_buf_printf(&out, "\n");
    }
    sw_effects_free(&fx);
    return out;
}

/* Prints the first three lines of `rows` that are missing from `other`. */
static inline void again_print_missing(const char *whose, struct sw_str rows, struct sw_str other)
{
    struct sw_str line;

    for (int n = 0; n < 3 && sw_str_split(&rows, '\n', &line);) {
        if (memmem(other.p, other.n, line.p, line.n) == NULL && n++ < 3)
            note("%s: %.*s", whose, SW_STR_ARG(line));
    }
}

static inline void again_print_diff(struct again *a, struct sw_engine *lived)
{
    struct sw_buf one = again_rows(lived);
    struct sw_buf other = again_rows(a->e);

    if (sw_engine_facts(a->e) != sw_engine_facts(lived))
        note("the facts are others");
    for (uint32_t i = 0; i < sw_case_count(lived) && i < sw_case_count(a->e); i++) {
        const struct sw_case *x = sw_case_at(lived, i);
        const struct sw_case *y = sw_case_at(a->e, i);

        if (memcmp(x, y, sizeof(*x)) != 0)
            note("case %u: state %u %u, level %u %u, outcome %u %u, owner %u %u, score %g %g",
                 x->number, x->state, y->state, x->level, y->level, x->outcome, y->outcome,
                 x->owner, y->owner, x->score, y->score);
    }
    for (uint32_t i = 0; i < sw_open_count(lived); i++) {
        if (sw_open_count(lived) != sw_open_count(a->e) ||
            sw_open_index(lived, i) != sw_open_index(a->e, i)) {
            note("other cases are open, or in another order");
            break;
        }
    }
    again_print_missing("lived on", sw_buf_view(&one), sw_buf_view(&other));
    again_print_missing("started", sw_buf_view(&other), sw_buf_view(&one));
    sw_buf_free(&one);
    sw_buf_free(&other);
}

static inline void again_compare(struct again *a, struct sw_engine *lived,
                                 const struct sw_effects *fx)
{
    bool said = fx == NULL || again_output_hash(fx) == again_output_hash(&a->fx);

    if (said && a->compared++ % COMPARED_EVERY != 0)
        return;
    if (sw_engine_digest(a->e) == sw_engine_digest(lived) && said)
        return;
    if (a->differs++ > 0)
        return;
    note("it is another after input %lld (%s)", (long long)lived->ctx.seq,
         said ? "state" : "words");
    again_print_diff(a, lived);
}

/* Replaces the second engine by one read from the store, and returns its position in the log. */
static inline int64_t again_load(struct again *a)
{
    struct sw_err err = {.code = SW_OK};
    struct sw_query *q;
    int64_t pos = 0;

    sw_engine_free(a->e);
    if (sw_query_open(&q, db_path, &err) != SW_OK ||
        sw_query_engine(q, NULL, &a->e, &pos, &err) != SW_OK)
        books_fail(&err);
    sw_query_close(q);
    a->starts++;
    return pos;
}

/* Reloads the second engine from the store. A start re-evaluates every household, which must change
 * nothing. */
static inline void again_start(struct again *a, struct sw_engine *lived)
{
    struct sw_err err = {.code = SW_OK};
    enum sw_refusal why;
    int64_t pos;

    if (sw_engine_next(lived) <= lived->ctx.received)
        return; /* the live engine has work due, so the two would differ */
    pos = again_load(a);
    while (sw_engine_next(a->e) <= a->e->ctx.received) {
        char text[SW_RFC3339_SIZE];
        struct sw_input in = {pos, a->e->ctx.received, SW_IN_TICK,
                              sw_engine_tick(a->e, sw_engine_next(a->e), text)};

        sw_effects_reset(&a->fx);
        if (sw_engine_apply(a->e, &in, &a->fx, &why, &err) != SW_VERDICT_ACCEPTED)
            books_fail(&err);
        if (a->fx.steps.n + a->fx.messages.n > 0 && a->differs++ == 0)
            note("a start after input %lld says something", (long long)pos);
    }
    again_compare(a, lived, NULL);
}

static inline void again_take(struct again *a, struct sw_engine *lived, const struct sw_input *in,
                              const struct sw_effects *fx)
{
    struct sw_err err;
    enum sw_refusal why;

    if (a->e == NULL)
        return;
    if (in->kind == SW_IN_RULES)
        sw_engine_set_rules(a->e, sw_ruleset_ref(lived->rules));
    sw_effects_reset(&a->fx);
    sw_engine_apply(a->e, in, &a->fx, &why, &err);
    again_compare(a, lived, fx);
}

static inline void again_end(struct again *a)
{
    note("%u starts, %u comparisons", a->starts, a->compared);
    ok_named(a->starts > 5 && a->differs == 0,
             "who is started from the store alone goes on as if nothing had been");
    sw_engine_free(a->e);
    sw_effects_free(&a->fx);
}

#endif

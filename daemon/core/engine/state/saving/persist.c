/* persist.c - tracks which objects an input has changed, and converts their members to and from
 * database cells.
 *
 * In memory, households, rules, states and the like are indexes, which can differ after a restart
 * or a change of rules. A row therefore holds their names. */
#include "core/engine/state/saving/persist.h"
#include "base/text/utf8.h"
#include "core/rules/workflow/workflow.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

struct sw_dirty {
    const struct sw_case_lookup *cases;
    /* memory for the copies of hits that the elements of `was` point to */
    struct sw_arena arena;
    /* Copies of the subjects that the current input has changed, as they were before it. */
    SW_ROWS(struct sw_subject_copy) was;
    /* The changed objects other than subjects, as (table, key) pairs. A pair may occur several
     * times. */
    struct sw_heap marks;
    /* The row of the table `county` as it was last written, to detect a change. */
    struct sw_county_row county;
};

/* ---- dirty marks -------------------------------------------------------------------------- */

struct sw_dirty *sw_dirty_new(const struct sw_case_lookup *cases)
{
    struct sw_dirty *d = sw_calloc(1, sizeof(*d));

    d->cases = cases;
    return d;
}

void sw_dirty_free(struct sw_dirty *d)
{
    sw_arena_free(&d->arena);
    free(d->was.at);
    sw_heap_free(&d->marks);
    free(d);
}

bool sw_is_persisting(const struct sw_engine *e)
{
    return e->ctx.fx != NULL && !e->ctx.replaying && !e->ctx.is_forecast;
}

void sw_subject_mark_dirty(struct sw_engine *e, uint32_t subject)
{
    struct sw_dirty *d = e->ctx.dirty;
    struct sw_subject *st = sw_is_persisting(e) ? sw_subject_of(e, subject) : NULL;
    struct sw_subject_copy was;

    if (st == NULL || st->is_touched)
        return;
    was = (struct sw_subject_copy){.subject = subject, .is = *st};
    if (st->hits != NULL) {
        was.is.hits = SW_ARENA_ARRAY(&d->arena, struct sw_hit, st->n_hits);
        memcpy(was.is.hits, st->hits, st->n_hits * sizeof(*st->hits));
    }
    st->is_touched = true;
    *SW_ADD(d->was) = was;
}

void sw_mark_dirty(struct sw_engine *e, enum sw_table_id table, uint64_t which)
{
    if (sw_is_persisting(e))
        sw_heap_push(&e->ctx.dirty->marks, table, which);
}

void sw_dirty_flush(struct sw_engine *e,
                    void (*write_subject)(struct sw_engine *e, const struct sw_subject_copy *was),
                    const struct sw_persisted_table *const tables[PERSISTED_TABLES])
{
    struct sw_dirty *d = e->ctx.dirty;
    struct sw_due last = {-1, 0};
    const struct sw_due *top;

    for (uint32_t i = 0; i < d->was.n; i++)
        write_subject(e, &d->was.at[i]);
    d->was.n = 0;
    while ((top = sw_heap_top(&d->marks)) != NULL) {
        struct sw_due t = *top;

        sw_heap_pop(&d->marks);
        SW_ASSERT(t.when >= 0 && t.when < PERSISTED_TABLES);
        if (t.when != last.when || t.who != last.who)
            tables[t.when]->persist(e, t.who);
        last = t;
    }
    sw_arena_reset(&d->arena);
}

bool sw_county_row_changed(struct sw_engine *e, const struct sw_county_row *row)
{
    struct sw_county_row *last = &e->ctx.dirty->county;

    if (memcmp((const void *)last, (const void *)row, sizeof(*row)) == 0)
        return false;
    memcpy(last, row, sizeof(*row));
    return true;
}

/* ---- names -------------------------------------------------------------------------------- */

static const struct sw_intern *registered(const struct sw_engine *e, enum sw_member_type is)
{
    const struct sw_registry *r = &e->registry;

    return is == IS_HOUSEHOLD ? &r->household_id
           : is == IS_AREA    ? &r->area_code
           : is == IS_CADRE   ? &r->cadre_id
           : is == IS_TEAM    ? &r->team_id
                              : &r->texts;
}

/* Returns the name of the i-th rule, level, state or other item of the ruleset, or an empty string
 * if there are not that many. Sets *n to the number of such items. */
static struct sw_str ruleset_name(const struct sw_engine *e, enum sw_member_type is, size_t i,
                                  size_t *n)
{
    const struct sw_ruleset *rs = e->rules;

#define OF(count, array) (*n = (count), i < *n ? (array)[i].name : SW_STR(""))
    switch ((unsigned int)is) {
    case IS_RULE: return OF(rs->n_rules, rs->rule);
    case IS_LEVEL: return OF(rs->n_levels + 1, rs->level);
    case IS_STATE: return OF(rs->workflow->n_states, rs->workflow->state);
    case IS_OUTCOME: return OF(rs->workflow->n_outcomes, rs->workflow->outcome);
    case IS_ROUTE: return OF(rs->routing.n_routes, rs->routing.route);
    case IS_ROLE: return OF(rs->routing.n_roles, rs->routing.role);
    default: return OF(rs->schema->n_feeds, rs->schema->feeds);
    }
#undef OF
}

/* The column types that can refer to either of two kinds of object, such as a household or an area,
 * with the prefix under which each kind is stored. In memory, the highest bit of the index
 * (AREA_BIT, TEAM_BIT) marks the second kind. */
static const struct {
    enum sw_member_type is[2];
    const char *word[2];
} pairs[MEMBER_KINDS] = {
    [IS_SUBJECT] = {{IS_HOUSEHOLD, IS_AREA}, {"household", "area"}},
    [IS_RECEIVER] = {{IS_CADRE, IS_TEAM}, {"cadre", "team"}},
};

/* Returns a name such as "household/H1". A change of rules needs so many that printf is too slow.
 */
static struct sw_str name_of_either(const struct sw_engine *e, const struct sw_member *c,
                                    uint32_t i, struct sw_arena *arena)
{
    struct sw_str kind = sw_str(pairs[c->is].word[i >> 31]);
    struct sw_str id = sw_intern_text(registered(e, pairs[c->is].is[i >> 31]), i & ~AREA_BIT);
    char *name = sw_arena_zalloc(arena, kind.n + id.n + 2);

    memcpy(name, kind.p, kind.n);
    name[kind.n] = '/';
    memcpy(name + kind.n + 1, id.p, id.n);
    return (struct sw_str){name, kind.n + 1 + id.n};
}

static struct sw_str name_of(const struct sw_engine *e, const struct sw_member *c, uint32_t i,
                             struct sw_arena *arena)
{
    size_t n;

    if (c->is == IS_WORD)
        return sw_str(c->words[i]);
    if (c->is < IS_RULED)
        return sw_intern_text(registered(e, c->is), i);
    if (c->is < IS_SUBJECT)
        return ruleset_name(e, c->is, i, &n);
    return name_of_either(e, c, i, arena);
}

static uint32_t index_of(struct sw_engine *e, const struct sw_member *c, struct sw_str name);

static uint32_t index_of_either(struct sw_engine *e, const struct sw_member *c, struct sw_str name)
{
    struct sw_member of = *c;
    struct sw_str kind;
    uint32_t bit;
    uint32_t i;

    if (!sw_str_split(&name, '/', &kind))
        return SW_NONE;
    bit = sw_str_is(kind, pairs[c->is].word[1]);
    of.is = (uint8_t)pairs[c->is].is[bit];
    i = index_of(e, &of, name);
    return i == SW_NONE ? SW_NONE : i | bit << 31;
}

/* Returns the index that a stored name stands for, or SW_NONE if that name no longer exists. */
static uint32_t index_of(struct sw_engine *e, const struct sw_member *c, struct sw_str name)
{
    size_t n = 1;

    if (c->is == IS_TEXT)
        return sw_intern_add(&e->registry.texts, name);
    if (c->is < IS_RULED)
        return sw_intern_find(registered(e, c->is), name);
    if (c->is == IS_SUBJECT || c->is == IS_RECEIVER)
        return index_of_either(e, c, name);
    for (uint32_t i = 0; c->is == IS_WORD && c->words[i] != NULL; i++) {
        if (sw_str_is(name, c->words[i]))
            return i;
    }
    for (uint32_t i = 0; c->is != IS_WORD && i < n; i++) {
        if (sw_str_eq(ruleset_name(e, c->is, i, &n), name) && i < n)
            return i;
    }
    return SW_NONE;
}

/* ---- members ------------------------------------------------------------------------------ */

static int64_t read_int(const struct sw_member *c, const void *object, uint64_t which)
{
    const char *p = (const char *)object + c->at;

    if (c->at == OF_WHICH)
        return c->is == IS_INT || c->is == IS_ORDER ? (int64_t)which : (int32_t)which;
    switch (c->size) {
    case 1: return *(const uint8_t *)p;
    case 2: return *(const uint16_t *)(const void *)p;
    case 4: return *(const int32_t *)(const void *)p;
    default: return *(const int64_t *)(const void *)p;
    }
}

static void write_int(const struct sw_member *c, void *object, uint64_t *which, int64_t i)
{
    char *p = (char *)object + c->at;

    if (c->at == OF_WHICH) {
        *which = (uint64_t)i;
        return;
    }
    switch (c->size) {
    case 1: *(uint8_t *)p = (uint8_t)i; return;
    case 2: *(uint16_t *)(void *)p = (uint16_t)i; return;
    case 4: *(int32_t *)(void *)p = (int32_t)i; return;
    default: *(int64_t *)(void *)p = i; return;
    }
}

static bool is_number(const struct sw_member *c)
{
    return c->is == IS_INT || c->is == IS_ORDER;
}

/* Returns the value in memory that corresponds to NULL in a column of this type. */
static int64_t null_value(const struct sw_member *c)
{
    return c->is == IS_DAY ? SW_DAY_NEVER : c->is == IS_TIME ? SW_TIME_NEVER : (int32_t)SW_NONE;
}

static struct sw_cell text_cell(struct sw_str s)
{
    return (struct sw_cell){.kind = SW_CELL_TEXT, .s = s};
}

static struct sw_cell hashes_cell(const uint32_t *hash, size_t n, struct sw_arena *arena)
{
    struct sw_str text = SW_STR("");

    for (size_t i = 0; i < n && hash[i] != 0; i++)
        text = sw_arena_printf(arena, "%s%08x ", text.p, hash[i]);
    return text_cell(text);
}

struct sw_cell sw_cell_of(const struct sw_engine *e, const struct sw_member *c, const void *object,
                          uint64_t which, struct sw_arena *arena)
{
    const void *p = (const char *)object + c->at;
    const char *text = c->is == IS_TEXT_OF ? *(char *const *)p : NULL;
    int64_t i;

    if (c->is == IS_REAL)
        return (struct sw_cell){.kind = SW_CELL_REAL, .d = *(const double *)p};
    if (c->is == IS_STR)
        return text_cell(*(const struct sw_str *)p);
    if (c->is == IS_CHARS)
        return text_cell(sw_str(p));
    if (c->is == IS_TEXT_OF)
        return text_cell(sw_str(text == NULL ? "" : text));
    if (c->is == IS_HASHES)
        return hashes_cell(p, c->size / sizeof(uint32_t), arena);
    i = read_int(c, object, which);
    if (!is_number(c) && i == null_value(c))
        return (struct sw_cell){.kind = SW_CELL_NULL};
    if (c->is == IS_CASE)
        i = e->ctx.dirty->cases->number_of(e, (uint32_t)i);
    if (c->is < IS_NAMED)
        return (struct sw_cell){.kind = SW_CELL_INT, .i = i};
    return text_cell(name_of(e, c, (uint32_t)i, arena));
}

void sw_cell_load(struct sw_engine *e, const struct sw_member *c, void *object, uint64_t *which,
                  const struct sw_cell *cell)
{
    void *p = (char *)object + c->at;
    int64_t i = cell->i;

    if (cell->kind == SW_CELL_NULL && !is_number(c)) {
        if (c->is == IS_DAY || c->is == IS_TIME || c->is >= IS_INDEX)
            write_int(c, object, which, c->size > 2 ? null_value(c) : 0);
        return; /* A NULL cell leaves a text or floating-point member unchanged. */
    }
    if (c->is == IS_REAL) {
        *(double *)p = cell->d;
    } else if (c->is == IS_STR) {
        *(struct sw_str *)p = cell->s;
    } else if (c->is == IS_CHARS) {
        sw_utf8_copy(p, c->size, cell->s);
    } else if (c->is == IS_TEXT_OF) {
        *(char **)p = cell->s.n == 0 ? NULL : sw_str_dup(cell->s);
    } else if (c->is == IS_HASHES) {
        struct sw_str rest = cell->s, hex;

        for (size_t k = 0; k < c->size / sizeof(uint32_t) && sw_str_split(&rest, ' ', &hex); k++)
            ((uint32_t *)p)[k] = (uint32_t)strtoul(sw_arena_str(&e->arena, hex).p, NULL, 16);
    } else {
        if (c->is >= IS_NAMED)
            i = (int32_t)index_of(e, c, cell->s);
        else if (c->is == IS_CASE)
            i = (int32_t)e->ctx.dirty->cases->find(e, i);
        if (c->size == 1 && c->is >= IS_NAMED && c->is != IS_STATE && i == (int32_t)SW_NONE)
            /* The stored name is not in the active ruleset. Use index 0, as a change of rules
             * does. */
            i = 0;
        write_int(c, object, which, i);
    }
}

/* ---- rows --------------------------------------------------------------------------------- */

void sw_put_row(struct sw_engine *e, const struct sw_persisted_table *t, const void *object,
                uint64_t which, bool gone)
{
    size_t n = gone ? t->keys : t->n;
    const struct sw_arena before = e->arena;
    struct sw_cell cell[SW_PERSISTED_COLUMNS];

    if (!sw_is_persisting(e))
        return;
    for (size_t i = 0; i < n; i++)
        cell[i] = t->column[i].is_there ? (struct sw_cell){.kind = SW_CELL_NULL}
                                        : sw_cell_of(e, &t->column[i], object, which, &e->arena);
    sw_fx_persisted(e, t->id, gone, cell, n);
    sw_arena_rewind(&e->arena, &before);
}

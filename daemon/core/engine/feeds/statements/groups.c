/* groups.c - gathers the statements that bear on a version, and passes them to sw_derive().
 *
 * A group has the versions of one row, its refunds or its bill, and its look-alikes, and then
 * theirs. A refund that names no bill brings in all of its person's. */
#include "core/engine/feeds/feeds_internal.h"
#include <stdlib.h>

/* In place of a day: all of an owner's versions have been taken. */
constexpr uint32_t ALL_DAYS = UINT32_MAX;

struct search {
    const struct sw_engine *e;
    struct sw_intern found; /* versions, in the order in which they are followed */
    struct sw_intern taken; /* pairs of an owner and a day, all of whose versions are found */
    bool has_all_refunds;
};

/* A version or draft whose relations are being followed. */
struct member {
    const struct sw_row_version *v;
    uint32_t ring, named; /* versions, or SW_NONE */
    uint32_t source;
};

static void add(struct search *s, uint32_t version)
{
    sw_intern_add(&s->found, BYTES_OF(version));
}

static uint32_t found_at(const struct search *s, uint32_t i)
{
    uint32_t version;

    memcpy(&version, sw_intern_text(&s->found, i).p, sizeof(version));
    return version;
}

/* ---- relations ---------------------------------------------------------------------------- */

static bool may_be_one_row(const struct sw_engine *e, const struct sw_row_version *a,
                           const struct sw_row_version *b)
{
    return a->owner == SW_NONE || b->owner == SW_NONE || (a->is_of_database && b->is_of_database) ||
           (a->day == b->day && a->fen == b->fen) || sw_versions_share_owner(e, a, b);
}

static bool may_refund(const struct sw_engine *e, const struct sw_row_version *refund,
                       const struct sw_row_version *bill)
{
    return refund->fen == bill->fen || refund->fen == SW_NO_AMOUNT ||
           may_be_one_row(e, refund, bill);
}

static void follow_keys(struct search *s, const struct member *m)
{
    const struct sw_engine *e = s->e;

    EACH_IN_RING(i, e, m->ring) {
        const struct sw_row_version *v = sw_version_at(e, i);
        const uint32_t to = v->is_link ? sw_version_extra(e, i).other : SW_NONE;

        if (v->is_link && !v->counts && !v->is_unadopted) {
            if (to != SW_NONE &&
                (!sw_version_at(e, to)->is_refund || may_refund(e, sw_version_at(e, to), m->v)))
                add(s, to);
        } else if (may_be_one_row(e, m->v, v) || (v->is_refund && may_refund(e, v, m->v))) {
            add(s, i);
        }
    }
    EACH_IN_RING(i, e, m->named) {
        if (!sw_version_at(e, i)->is_link && may_refund(e, m->v, sw_version_at(e, i)))
            add(s, i);
    }
}

static bool is_taken(const struct search *s, uint32_t owner, uint32_t day)
{
    const uint32_t pair[] = {owner, day};

    return sw_intern_find(&s->taken, BYTES_OF(pair)) != SW_NONE;
}

static void take(struct search *s, const struct sw_row_version *like, uint32_t day)
{
    const uint32_t pair[] = {like->owner, day};

    sw_intern_add(&s->taken, BYTES_OF(pair));
    EACH_OF_OWNER(i, s->e, like->owner) {
        const struct sw_row_version *v = sw_version_at(s->e, i);

        if (day != ALL_DAYS && v->day < day)
            break;
        if (v->type == like->type && (day == ALL_DAYS || v->day == day))
            add(s, i);
    }
}

static void follow_owner(struct search *s, const struct member *m)
{
    const struct sw_engine *e = s->e;
    bool has_look_alike = false;

    if (is_taken(s, m->v->owner, ALL_DAYS) || m->v->fen == SW_NO_AMOUNT)
        return;
    if (s->has_all_refunds && m->v->is_refund && m->named == SW_NONE) {
        take(s, m->v, ALL_DAYS);
        return;
    }
    if (is_taken(s, m->v->owner, m->v->day))
        return;
    EACH_OF_OWNER(i, e, m->v->owner) {
        const struct sw_row_version *v = sw_version_at(e, i);

        if (v->day < m->v->day)
            break;
        if (v->type != m->v->type)
            continue;
        if (s->has_all_refunds && v->is_refund && v->day - m->v->day <= SW_REFUND_DAYS &&
            sw_version_extra(e, i).other == SW_NONE)
            add(s, i);
        has_look_alike |= v->day == m->v->day && !has_look_alike &&
                          (v->is_joined || sw_version_sender(e, i).source != m->source);
    }
    if (has_look_alike)
        take(s, m->v, m->v->day);
}

static void follow_all(struct search *s)
{
    const struct sw_engine *e = s->e;

    for (uint32_t k = 0; k < s->found.count; k++) {
        const uint32_t i = found_at(s, k);
        const struct sw_row_version *v = sw_version_at(e, i);
        const struct member m = {v, i, v->is_refund ? sw_version_extra(e, i).other : SW_NONE,
                                 sw_version_sender(e, i).source};

        follow_keys(s, &m);
        follow_owner(s, &m);
        EACH_STATEMENT(said, e, i) {
            if (sw_statement_batch(e, said).other != SW_NONE)
                add(s, sw_statement_batch(e, said).other);
        }
    }
}

/* ---- statements --------------------------------------------------------------------------- */

static struct sw_row_statement statement_of(const struct sw_engine *e,
                                            const struct sw_row_version *v, struct sw_row_batch b)
{
    return (struct sw_row_statement){.names = SW_NONE,
                                     .owner = sw_owner_now(e, v->owner),
                                     .subject = v->subject,
                                     .fen = v->fen,
                                     .total = v->total,
                                     .kinds = v->kinds,
                                     .day = v->day,
                                     .moment = v->moment,
                                     .is_refund = v->is_refund,
                                     .is_void = v->is_void,
                                     .is_keyless = v->is_keyless,
                                     .by = b.by,
                                     .answer = (enum sw_row_answer)b.answer,
                                     .other = b.other};
}

struct sw_row_statement sw_statement_get(const struct sw_engine *e, uint32_t version,
                                         uint32_t statement)
{
    const struct sw_stored_statement *stored = &e->feeds->rows.statements.at[statement];
    struct sw_row_statement s =
        statement_of(e, sw_version_at(e, version), sw_statement_batch(e, statement));

    s.contents = version;
    s.arrival = statement;
    s.at = (int64_t)stored->at;
    if (s.by.route == SW_BY_CAPTURE)
        s.position = &e->feeds->rows.positions.at[stored->number];
    else
        s.number = stored->number;
    return s;
}

struct sw_row_statement sw_statement_of_draft(const struct sw_engine *e,
                                              const struct sw_row_draft *d)
{
    const uint32_t unused = e->feeds->rows.versions.n;
    const uint32_t named = d->names == 0 ? SW_NONE : sw_version_index(e, d->names);
    struct sw_row_statement s =
        statement_of(e, d->equal == SW_NONE ? &d->version : sw_version_at(e, d->equal), d->batch);

    s.contents = d->equal == SW_NONE ? unused : d->equal;
    s.key = d->ring == SW_NONE ? unused : sw_version_first(e, d->ring);
    if (d->names != 0)
        s.names = named != SW_NONE ? sw_version_first(e, named) : unused + (d->names != d->key);
    s.is_bill = d->stream != nullptr && d->stream->large != 0;
    s.arrival = SW_NONE;
    s.at = d->at;
    s.number = d->number;
    s.position = d->batch.by.route == SW_BY_CAPTURE ? &d->position : nullptr;
    return s;
}

static int by_arrival(const void *left, const void *right)
{
    const struct sw_row_statement *a = left, *b = right;

    return (a->arrival > b->arrival) - (a->arrival < b->arrival);
}

static void derive(struct sw_row_group *g, struct sw_arena *arena)
{
    const struct sw_stream *st = g->stream;
    const enum sw_doubt_policy policy = st == nullptr     ? SW_PREFER_STORED
                                        : st->is_bad_news ? SW_PREFER_MORE
                                        : st->is_help     ? SW_PREFER_LESS
                                                          : SW_PREFER_STORED;

    g->out = sw_derive(g->said, g->n, policy, arena);
}

/* Turns a finished search into a group, and frees it. `draft` may be NULL. */
static struct sw_row_group conclude(struct search *s, const struct sw_row_draft *draft,
                                    struct sw_arena *arena)
{
    const struct sw_engine *e = s->e;
    struct sw_row_group g = {.stream = draft == nullptr ? nullptr : draft->stream,
                             .version = SW_ARENA_ARRAY(arena, uint32_t, s->found.count + 1),
                             .n_versions = s->found.count};
    size_t n = 1;

    for (uint32_t k = 0; k < g.n_versions; k++) {
        g.version[k] = found_at(s, k);
        if (g.stream == nullptr)
            g.stream = sw_version_stream(e, g.version[k]);
        EACH_STATEMENT(i, e, g.version[k])
            n++;
    }
    g.said = sw_arena_alloc(arena, n * sizeof(*g.said));
    for (const uint32_t *v = g.version; v < g.version + g.n_versions; v++) {
        const uint32_t key = sw_version_first(e, *v);
        const uint32_t named =
            sw_version_at(e, *v)->is_refund ? sw_version_extra(e, *v).other : SW_NONE;

        EACH_STATEMENT(i, e, *v) {
            g.said[g.n] = sw_statement_get(e, *v, i);
            g.said[g.n].key = key;
            g.said[g.n].names = named == SW_NONE ? SW_NONE : sw_version_first(e, named);
            g.said[g.n++].is_bill = g.stream != nullptr && g.stream->large != 0;
        }
    }
    qsort(g.said, g.n, sizeof(*g.said), by_arrival);
    if (draft != nullptr)
        g.said[g.n++] = sw_statement_of_draft(e, draft);
    sw_intern_free(&s->found);
    sw_intern_free(&s->taken);
    derive(&g, arena);
    return g;
}

struct sw_row_group sw_group_of(const struct sw_engine *e, const uint32_t *versions, uint32_t n,
                                struct sw_arena *arena)
{
    struct search s = {.e = e, .has_all_refunds = true};

    for (uint32_t i = 0; i < n; i++)
        add(&s, versions[i]);
    follow_all(&s);
    return conclude(&s, nullptr, arena);
}

struct sw_row_group sw_group_of_draft(const struct sw_engine *e, const struct sw_row_draft *d,
                                      struct sw_arena *arena)
{
    struct sw_row_version v = d->version;
    const struct member m = {&v, d->ring, d->names == 0 ? SW_NONE : sw_version_index(e, d->names),
                             d->batch.by.source};
    struct search s = {.e = e, .has_all_refunds = d->equal != SW_NONE && sw_draft_lacks_order(d)};

    v.is_of_database = sw_is_of_database(&d->batch.by);
    follow_keys(&s, &m);
    follow_owner(&s, &m);
    follow_all(&s);
    return conclude(&s, d, arena);
}

struct sw_row_group sw_group_as_adopted(const struct sw_row_group *g, struct sw_arena *arena)
{
    struct sw_row_group old = *g;

    old.said = SW_ARENA_ARRAY(arena, struct sw_row_statement, g->n + 1);
    old.n = 0;
    for (uint32_t i = 0; i < g->n; i++) {
        if (g->said[i].by.is_adopted)
            old.said[old.n++] = g->said[i];
    }
    derive(&old, arena);
    return old;
}

uint32_t sw_group_find(const struct sw_row_group *g, uint32_t version)
{
    for (uint32_t i = g->n; i-- > 0;) {
        if (g->said[i].contents == version)
            return i;
    }
    return SW_NONE;
}

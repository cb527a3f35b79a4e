/* row_twins.c - finds the stored row that a table's row stands for although their keys differ.
 * Start at sw_twin_find().
 *
 * A new row's twin is a stored row that is in effect, has the same type, person and day, and is not
 * in the new row's table. The row reverses its twin, like any correction. If assess() is not
 * certain, the row counts as a second bill, unless the upload says `corrects`.
 *
 * Known limits: rows that come as events or through `event correct` are recognised only by key. A
 * changed day is not recognised, nor is a void under a key that was never valid here. If a bill has
 * had three keys, and the second file is retracted, it counts twice. */
#include "core/engine/feeds/feeds_internal.h"
#include <stdlib.h>

enum { MOMENTS_PER_MINUTE = 30 };

struct search {
    const struct sw_engine *e;
    const struct sw_table_match *table;
    const struct sw_event *ev;
    struct sw_row_version row;
    int64_t fen;
    struct sw_twin best;
};

/* ---- the table ---------------------------------------------------------------------------- */

static uint64_t row_key(const struct sw_engine *e, uint32_t version)
{
    return sw_version_key(e, sw_version_at(e, version)->first);
}

static bool has(const struct sw_intern *set, uint64_t number)
{
    return sw_intern_find(set, BYTES_OF(number)) != SW_NONE;
}

static void add(struct sw_intern *set, uint64_t number)
{
    sw_intern_add(set, BYTES_OF(number));
}

void sw_table_note_row(const struct sw_engine *e, struct sw_table_match *table, uint64_t key)
{
    const uint32_t version = sw_version_index(e, key);

    add(&table->listed, key);
    if (version != SW_NONE)
        add(&table->repeated, sw_version_at(e, version)->table);
}

void sw_table_note_twin(const struct sw_engine *e, struct sw_table_match *table,
                        const struct sw_twin *twin)
{
    add(&table->listed, row_key(e, twin->index));
    if (twin->likeness == SW_SAME_AMOUNT)
        add(&table->renumbered, sw_version_at(e, twin->index)->table);
}

void sw_table_match_free(struct sw_table_match *table)
{
    sw_intern_free(&table->listed);
    sw_intern_free(&table->repeated);
    sw_intern_free(&table->renumbered);
}

/* ---- comparing two records of one person and day ------------------------------------------ */

static bool differ_in_kind(const struct sw_event *a, const struct sw_event *b)
{
    for (uint32_t i = 0; i < a->stream->n_fields; i++) {
        if (a->value[i].kind == SW_KENUM && b->value[i].kind == SW_KENUM &&
            a->value[i].i != b->value[i].i)
            return true;
    }
    return false;
}

/* Compares the type's first amount, which for a bill is its total before any reimbursement. */
static bool have_same_total(const struct sw_event *a, const struct sw_event *b)
{
    uint32_t i = 0;

    while (a->stream->fields[i].type != SW_FMONEY)
        i++;
    return a->value[i].kind != SW_KUNKNOWN && b->value[i].kind != SW_KUNKNOWN &&
           a->value[i].i > 0 && a->value[i].i == b->value[i].i;
}

static enum sw_likeness likeness_of(const struct sw_event *a, const struct sw_event *b,
                                    bool is_same_amount)
{
    if (a->moment != 0 && b->moment != 0 && abs(a->moment - b->moment) >= MOMENTS_PER_MINUTE)
        return SW_UNLIKE;
    /* Two layouts may classify one bill differently. */
    if (differ_in_kind(a, b) && !(is_same_amount && a->stream->large != 0))
        return SW_UNLIKE;
    if (is_same_amount)
        return SW_SAME_AMOUNT;
    return have_same_total(a, b) ? SW_SAME_TOTAL : SW_SAME_DAY;
}

/* Sets twin->is_certain. Returns false if the two rows' numbers show that they are two bills. */
static bool assess(const struct search *s, const struct sw_row_version *old, struct sw_twin *twin)
{
    const bool is_keyless = s->row.is_keyless || old->is_keyless;

    if (!is_keyless && s->row.is_subscribed == old->is_subscribed) {
        /* Only a read is complete, and so shows that the old number is gone. */
        twin->is_certain = s->row.is_subscribed;
        return twin->likeness == SW_SAME_AMOUNT;
    }
    /* A much smaller bill of the same day is as likely to be the medicine after a stay. */
    if (twin->likeness == SW_SAME_DAY && !s->row.is_subscribed && s->fen < -twin->excess)
        return true;
    twin->is_certain = twin->likeness < SW_SAME_DAY || has(&s->table->renumbered, old->table) ||
                       (is_keyless && has(&s->table->repeated, old->table));
    return true;
}

/* Makes a record that counts s->best, if it is the closest so far. */
static void consider(struct search *s, const struct sw_event *old)
{
    struct sw_twin twin = {.index = sw_version_index(s->e, old->key)};
    int64_t fen;

    if (twin.index == SW_NONE || sw_version_at(s->e, twin.index)->person != s->row.person ||
        has(&s->table->listed, row_key(s->e, twin.index)) || !sw_event_amount(old, &fen))
        return;
    twin.excess = s->fen - fen;
    twin.likeness = likeness_of(s->ev, old, twin.excess == 0);
    if (!assess(s, sw_version_at(s->e, twin.index), &twin))
        return;
    if (twin.likeness < s->best.likeness ||
        (twin.likeness == s->best.likeness && llabs(twin.excess) < llabs(s->best.excess)))
        s->best = twin;
}

/* ---- searching ---------------------------------------------------------------------------- */

static void search_history(struct search *s)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_event old = {.stream = s->ev->stream, .value = value, .has_data = true};
    struct sw_cursor c = {
        .buffer = value, .stream = old.stream->id, .need = UINT64_MAX, .since = s->ev->day};
    struct sw_record_marks marks;

    sw_history_open(sw_history_of(s->e, s->row.holder), &c);
    while (sw_history_next_marked(old.stream, &c, &marks) && c.day == s->ev->day) {
        old.key = marks.key;
        old.moment = (uint16_t)(marks.at - sw_stamp(c.day, 0));
        consider(s, &old);
    }
}

static void search_pending(struct search *s, struct sw_str subject, struct sw_arena *arena)
{
    const struct sw_engine *e = s->e;
    const uint64_t hash = sw_siphash(e->registry.key, subject.p, subject.n);

    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        const struct sw_pending_event *p = &e->feeds->pending.at[i];
        struct sw_envelope env;
        struct sw_event old;
        struct sw_err err;

        if (p->subject != hash || p->withdrawn || p->stream != s->ev->stream->id ||
            has(&s->table->listed, p->key) ||
            sw_envelope_read(arena, (struct sw_str){p->body, p->n}, &env, &err) != SW_ACCEPTED)
            continue;
        (void)sw_event_read(arena, e->rules->schema, &e->registry, &env, e->now, &old, &err);
        if (old.missing.n > 0 && old.day == s->ev->day &&
            (old.doubt <= SW_DOUBT_UNKNOWN || old.identity_hash == s->ev->identity_hash))
            consider(s, &old);
    }
}

struct sw_twin sw_twin_find(const struct sw_engine *e, const struct sw_table_match *table,
                            const struct sw_envelope *env, const struct sw_event *ev,
                            struct sw_arena *arena)
{
    struct search s = {e, table, ev, sw_version_of_event(e, env, ev), .best.likeness = SW_UNLIKE};

    if (ev->is_area || !sw_event_amount(ev, &s.fen))
        return s.best;
    s.row.is_subscribed = sw_row_origin(e, env) != ROW_OF_FILE;
    if (s.row.holder != SW_NONE)
        search_history(&s);
    else
        search_pending(&s, env->subject, arena);
    return s.best;
}

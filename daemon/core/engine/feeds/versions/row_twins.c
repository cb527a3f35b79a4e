/* row_twins.c - finds the stored row that a table's row stands for although their keys differ.
 * Start at sw_twin_find().
 *
 * A new row's twin is a stored row that is in effect, has the same type, person and day, and is not
 * in the new row's table. The row reverses its twin, like any correction. If assess() is not
 * certain, the row counts as a second bill, unless the upload says `corrects`.
 *
 * Another department dates the same stay differently. That is never certain, so both count and a
 * person is asked (sw_same_stay_find()).
 *
 * Known limits: rows that come as events or through `event correct` are recognised only by key. A
 * void under a key that was never valid here is not recognised. If a bill has
 * had three keys, and the second file is retracted, it counts twice. So may a row that changes its
 * key, if its family has more than RECORDS_MAX records on the days that are searched. */
#include "core/engine/feeds/feeds_internal.h"
#include <stdlib.h>

enum {
    MOMENTS_PER_MINUTE = 30,
    STAY_DAYS = 15, /* the most between a stay's end and its settlement */
    /* Bills below this fraction of the type's `large:` repeat by themselves, as dialysis does. */
    STAY_SHARE = 10,
    /* The most records that one row is compared with, so that a table's time stays linear. */
    RECORDS_MAX = 500
};

struct search {
    const struct sw_engine *e;
    const struct sw_table_match *table;
    const struct sw_event *ev;
    struct sw_row_version row;
    int64_t fen;
    struct sw_twin best;
    /* For a captured change, its origin; otherwise 0. Its table has all rows that it has not
     * deleted. */
    uint32_t capture;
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
    sw_intern_free(&table->names);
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

/* Returns the type's first amount, which for a bill is its total before any reimbursement, or 0. */
static int64_t total_of(const struct sw_event *ev)
{
    uint32_t i = 0;

    while (ev->stream->fields[i].type != SW_FMONEY)
        i++;
    return ev->value[i].kind == SW_KUNKNOWN ? 0 : ev->value[i].i;
}

static bool have_same_total(const struct sw_event *a, const struct sw_event *b)
{
    return total_of(a) > 0 && total_of(a) == total_of(b);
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
static void consider(void *ctx, const struct sw_event *old)
{
    struct search *s = ctx;
    struct sw_twin twin = {0};
    int64_t fen;

    if (!sw_event_amount(old, &fen))
        return;
    twin.excess = s->fen - fen;
    twin.likeness = likeness_of(s->ev, old, twin.excess == 0);
    if (twin.likeness > s->best.likeness ||
        (twin.likeness == s->best.likeness && llabs(twin.excess) >= llabs(s->best.excess)))
        return;
    twin.index = sw_version_index(s->e, old->key);
    if (twin.index != SW_NONE && sw_version_at(s->e, twin.index)->person == s->row.person &&
        !has(&s->table->listed, row_key(s->e, twin.index)) &&
        (s->capture == 0 || !sw_version_is_seen(s->e, twin.index, s->capture)) &&
        assess(s, sw_version_at(s->e, twin.index), &twin))
        s->best = twin;
}

/* ---- searching ---------------------------------------------------------------------------- */

static void search_history(const struct sw_history *history, const struct sw_stream *st,
                           const struct sw_record_search *s, uint32_t most)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_event old = {.stream = st, .value = value, .has_data = true};
    struct sw_cursor c = {.buffer = value, .stream = st->id, .need = UINT64_MAX, .since = s->first};
    struct sw_record_marks marks;

    sw_history_open(history, &c);
    while (most-- > 0 && sw_history_next_marked(st, &c, &marks) && c.day <= s->last) {
        old.key = marks.key;
        old.day = c.day;
        old.moment = (uint16_t)(marks.at - sw_stamp(c.day, 0));
        s->visit(s->ctx, &old);
    }
}

/* Works like sw_records_visit(), but reads at most `most` records. */
static void visit_some(const struct sw_engine *e, const struct sw_envelope *env,
                       const struct sw_event *ev, const struct sw_record_search *search,
                       uint32_t most, struct sw_arena *arena)
{
    uint32_t *waiting = NULL;
    size_t n = 0, cap = 0;
    uint64_t subject;

    if (ev->missing.n == 0) {
        search_history(sw_history_of(e, sw_event_subject(ev)), ev->stream, search, most);
        return;
    }
    subject = sw_siphash(e->registry.key, env->subject.p, env->subject.n);
    for (const struct sw_pending_event *p = NULL;
         (p = sw_pending_of(e->feeds, subject, p)) != NULL;) {
        waiting = sw_arena_extend(arena, waiting, n, &cap, sizeof(*waiting));
        waiting[n++] = (uint32_t)(p - e->feeds->pending.at);
    }
    while (n > 0 && most-- > 0) { /* in order of arrival */
        const struct sw_pending_event *p = &e->feeds->pending.at[waiting[--n]];
        const struct sw_found_version f = {.state = SW_RECORD_LIVE, .pending = p};
        struct sw_event old;

        if (!p->withdrawn && p->stream == ev->stream->id &&
            (search->listed == NULL || !has(search->listed, p->key)) &&
            sw_version_read(e, &f, ev->stream, arena, &old) && old.day >= search->first &&
            old.day <= search->last &&
            (old.doubt <= SW_DOUBT_UNKNOWN || old.identity_hash == ev->identity_hash))
            search->visit(search->ctx, &old);
    }
}

void sw_records_visit(const struct sw_engine *e, const struct sw_envelope *env,
                      const struct sw_event *ev, const struct sw_record_search *search,
                      struct sw_arena *arena)
{
    visit_some(e, env, ev, search, UINT32_MAX, arena);
}

struct sw_twin sw_twin_find(const struct sw_engine *e, const struct sw_table_match *table,
                            const struct sw_envelope *env, const struct sw_event *ev,
                            struct sw_arena *arena)
{
    struct search s = {e, table, ev, sw_version_of_event(e, env, ev), .best.likeness = SW_UNLIKE};

    if (ev->is_area || !sw_event_amount(ev, &s.fen))
        return s.best;
    s.row.is_subscribed = sw_row_origin(e, env) != ROW_OF_FILE;
    s.capture = sw_is_row_change(env) ? sw_row_origin(e, env) : 0;
    visit_some(e, env, ev,
               &(struct sw_record_search){ev->day, ev->day, consider, &s, &table->listed},
               RECORDS_MAX, arena);
    return s.best;
}

/* ---- one stay in two tables --------------------------------------------------------------- */

struct stay_search {
    struct search of;
    uint64_t found;
    sw_day distance;
};

/* Checks whether a stored bill is from elsewhere, and one of the two is a file's row. */
static bool is_from_elsewhere(const struct search *s, uint64_t key)
{
    const uint32_t i = sw_version_index(s->e, key);

    if (i == SW_NONE)
        return !s->row.is_subscribed;
    return sw_version_at(s->e, i)->table != s->row.table &&
           !(sw_version_at(s->e, i)->is_subscribed && s->row.is_subscribed) &&
           !has(&s->table->listed, row_key(s->e, i));
}

static void consider_stay(void *ctx, const struct sw_event *old)
{
    struct stay_search *stay = ctx;
    const struct search *s = &stay->of;
    const uint32_t person = sw_stream_person(old->stream);
    const bool has_totals = total_of(old) > 0 && total_of(s->ev) > 0;
    const sw_day distance = abs(old->day - s->ev->day);
    int64_t fen;

    if (person == SW_NONE || old->value[person].kind != SW_KPERSON ||
        old->value[person].i != s->row.person || !sw_event_amount(old, &fen) ||
        (has_totals ? !have_same_total(old, s->ev) : fen != s->fen) ||
        (has_totals ? total_of(old) : fen) / 100 < (int64_t)old->stream->large / STAY_SHARE ||
        !is_from_elsewhere(s, old->key) || (stay->found != 0 && distance >= stay->distance))
        return;
    stay->found = old->key;
    stay->distance = distance;
}

uint64_t sw_same_stay_find(const struct sw_engine *e, const struct sw_table_match *table,
                           const struct sw_envelope *env, const struct sw_event *ev,
                           struct sw_arena *arena)
{
    struct stay_search stay = {.of = {.e = e, .table = table, .ev = ev}};
    const struct sw_record_search days = {ev->day - STAY_DAYS, ev->day + STAY_DAYS, consider_stay,
                                          &stay, NULL};

    if (ev->is_area || ev->missing.n > 0 || ev->stream->large == 0 ||
        !sw_event_amount(ev, &stay.of.fen) ||
        (total_of(ev) > 0 ? total_of(ev) : stay.of.fen) / 100 <
            (int64_t)ev->stream->large / STAY_SHARE)
        return 0;
    stay.of.row = sw_version_of_event(e, env, ev);
    stay.of.row.is_subscribed = sw_row_origin(e, env) != ROW_OF_FILE;
    visit_some(e, env, ev, &days, RECORDS_MAX, arena);
    return stay.found;
}

/* settle.c - makes histories, pending events and questions equal to what the statements give. Start
 * at sw_settle(). */
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/state/review_items.h"
#include <stdlib.h>

/* A row with more statements than the first number keeps only the second number of its latest. */
constexpr uint32_t STATEMENTS_MAX = 48;
constexpr uint32_t STATEMENTS_KEPT = 24;

/* What the statements give for one version. */
struct verdict {
    uint32_t version, row;
    uint32_t chosen,
        asked; /* its statements that decide its row and raise a question, or SW_NONE */
    bool is_joined;
    struct sw_event *net; /* its record after its refunds, if it has any */
};

struct settlement {
    struct sw_row_group group;
    struct verdict *verdict; /* ordered by version */
};

void sw_version_defer(struct sw_engine *e, uint32_t version)
{
    if (!sw_version_at(e, version)->is_deferred)
        *SW_ADD(e->feeds->rows.deferred) = version;
    sw_version_at(e, version)->is_deferred = true;
}

static bool is_of_batch(const struct sw_engine *e, uint32_t version, enum sw_batch_kind which)
{
    const enum sw_row_route route = sw_version_sender(e, version).route;

    return which == SW_ANY_BATCH ||
           (which == SW_MESSAGE_BATCH) == (route == SW_BY_MESSAGE || route == SW_BY_CAPTURE);
}

uint32_t sw_deferred_next(struct sw_engine *e, enum sw_batch_kind which, uint32_t *from)
{
    struct sw_row_store *s = &e->feeds->rows;
    uint32_t n = 0;

    for (; *from < s->deferred.n; ++*from) {
        const uint32_t version = s->deferred.at[*from];

        if (sw_version_at(e, version)->is_deferred && is_of_batch(e, version, which))
            return version;
    }
    for (uint32_t i = 0; i < s->deferred.n; i++) {
        if (sw_version_at(e, s->deferred.at[i])->is_deferred)
            s->deferred.at[n++] = s->deferred.at[i];
    }
    *from = s->deferred.n = n;
    return SW_NONE;
}

bool sw_rows_are_deferred(const struct sw_engine *e, enum sw_batch_kind which)
{
    const struct sw_row_store *s = &e->feeds->rows;

    for (uint32_t i = s->deferred.n; i-- > 0;) {
        if (sw_version_at(e, s->deferred.at[i])->is_deferred &&
            is_of_batch(e, s->deferred.at[i], which))
            return true;
    }
    return false;
}

/* ---- verdicts ----------------------------------------------------------------------------- */

static int by_version(const void *left, const void *right)
{
    const struct verdict *a = left, *b = right;

    return (a->version > b->version) - (a->version < b->version);
}

static struct verdict *verdict_of(const struct settlement *s, uint32_t statement)
{
    const struct verdict wanted = {.version = s->group.said[statement].contents};

    return bsearch(&wanted, s->verdict, s->group.n_versions, sizeof(wanted), by_version);
}

static void deduct(const struct sw_engine *e, const struct settlement *s, uint32_t refund,
                   struct sw_arena *arena)
{
    const struct sw_row_outcome *out = &s->group.out[refund];
    struct verdict *bill = verdict_of(s, out->bill);
    const uint32_t amounts = sw_version_extra(e, s->group.said[refund].contents).amounts;
    struct sw_event whole;

    if (bill->net == nullptr && s->group.out[out->bill].counts &&
        sw_version_read(e, bill->version, arena, &whole))
        bill->net = memcpy(SW_ARENA_NEW(arena, struct sw_event), &whole, sizeof(whole));
    if (bill->net != nullptr)
        sw_amounts_add(bill->net, sw_amounts_text(e, amounts), -(int64_t)out->times);
}

static struct settlement verdicts_of(const struct sw_engine *e, struct sw_row_group g,
                                     struct sw_arena *arena)
{
    const struct settlement s = {g, SW_ARENA_ARRAY(arena, struct verdict, g.n_versions + 1)};

    for (uint32_t i = 0; i < g.n_versions; i++)
        s.verdict[i] = (struct verdict){g.version[i], SW_NONE, SW_NONE, SW_NONE, false, nullptr};
    qsort(s.verdict, g.n_versions, sizeof(*s.verdict), by_version);
    for (uint32_t i = 0; i < g.n; i++) {
        const struct sw_row_outcome *out = &g.out[i];
        struct verdict *v = verdict_of(&s, i);

        v->row = out->row;
        v->is_joined |= g.said[i].key != g.said[out->chosen].key;
        verdict_of(&s, out->chosen)->is_joined |= v->is_joined;
        if (out->chosen == i && (v->chosen == SW_NONE || out->counts))
            v->chosen = i;
        if (out->question != SW_NO_QUESTION &&
            (v->asked == SW_NONE || out->question < SW_ASK_REUSED))
            v->asked = i;
        if (out->bill != SW_NONE)
            deduct(e, &s, i, arena);
    }
    return s;
}

static bool counts(const struct settlement *s, const struct verdict *v)
{
    return v->chosen != SW_NONE && s->group.out[v->chosen].counts;
}

static struct sw_str net_of(const struct verdict *v, struct sw_arena *arena)
{
    return v->net == nullptr ? SW_STR("") : sw_amounts_of(v->net, arena);
}

/* ---- changes ------------------------------------------------------------------------------ */

/* Rates a removed record as the one that an added record replaces: its row's, or else a bill that
 * the hospital has settled again. Returns 0 if it is neither. */
static double resemblance(const struct sw_engine *e, const struct verdict *added,
                          const struct verdict *removed)
{
    const struct sw_row_version *a = sw_version_at(e, added->version);
    const struct sw_row_version *b = sw_version_at(e, removed->version);
    const double ratio = (double)((a->fen < b->fen ? a->fen : b->fen) + 2) /
                         (double)((a->fen < b->fen ? b->fen : a->fen) + 2);

    if (sw_owner_now(e, a->owner) != sw_owner_now(e, b->owner))
        return 0;
    if (added->row == removed->row)
        return 3;
    return a->day == b->day ? 1 + ratio : a->day > b->day && ratio >= 0.5 ? ratio : 0;
}

static void add_change(struct sw_engine *e, struct sw_record_changes *all,
                       struct sw_record_change c)
{
    all->at = sw_arena_extend(&e->arena, all->at, all->n, &all->cap, sizeof(c));
    all->at[all->n++] = c;
}

/* Makes a removal part of the addition that resembles it most, or else a change of its own. */
static void add_removal(struct sw_engine *e, const struct settlement *s,
                        struct sw_record_changes *all, const struct verdict *removed)
{
    const uint32_t holder = sw_version_holder(e, removed->version);
    struct sw_record_change *best = nullptr;
    double highest = 0;

    for (size_t i = 0; i < all->n; i++) {
        struct sw_record_change *c = &all->at[i];
        const struct verdict wanted = {.version = c->added};
        double rating;

        if (c->removed != SW_NONE || c->holder != holder)
            continue;
        rating = resemblance(
            e, bsearch(&wanted, s->verdict, s->group.n_versions, sizeof(wanted), by_version),
            removed);
        best = rating > highest ? c : best;
        highest = rating > highest ? rating : highest;
    }
    if (best != nullptr)
        best->removed = removed->version;
    else
        add_change(
            e, all,
            (struct sw_record_change){holder, s->group.stream, SW_NONE, removed->version, SW_NONE});
}

static struct sw_record_changes changes_of(struct sw_engine *e, const struct settlement *s)
{
    const struct verdict *end = s->verdict + s->group.n_versions;
    struct sw_record_changes all = {};

    for (const struct verdict *v = s->verdict; v < end; v++) {
        const struct sw_row_version *now = sw_version_at(e, v->version);
        const struct sw_str text = net_of(v, &e->arena);
        const uint32_t net = text.n == 0 ? SW_NONE : sw_intern_add(&e->feeds->rows.amounts, text);

        if (!counts(s, v) || (now->counts && net == sw_version_extra(e, v->version).net) ||
            sw_version_holder(e, v->version) == SW_NONE)
            continue;
        add_change(e, &all,
                   (struct sw_record_change){sw_version_holder(e, v->version), s->group.stream,
                                             v->version, now->counts ? v->version : SW_NONE, net});
    }
    for (const struct verdict *v = s->verdict; v < end; v++) {
        if (!counts(s, v) && sw_version_at(e, v->version)->counts &&
            sw_version_holder(e, v->version) != SW_NONE)
            add_removal(e, s, &all, v);
    }
    return all;
}

/* Removes a version that has no statements left, so that its key is free again. */
static void forget(struct sw_engine *e, uint32_t version)
{
    const uint32_t holder = sw_version_holder(e, version);

    if (holder != SW_NONE)
        sw_history_forget(sw_history_of(e, holder), sw_version_key(e, version));
    else if (sw_version_at(e, version)->owner != SW_NONE)
        sw_pending_discard(e, sw_version_key(e, version));
    sw_version_unlink(e, version);
}

/* Gives a record in its history the amounts `net`, or those that were stated. */
static void set_amounts(struct sw_engine *e, const struct sw_record_change *c)
{
    struct sw_history *history = sw_history_of(e, c->holder);
    struct sw_event ev;
    uint32_t stated;

    if (c->net == sw_version_extra(e, c->added).net ||
        !sw_version_read(e, c->added, &e->arena, &ev))
        return;
    stated = sw_intern_add(&e->feeds->rows.amounts, sw_amounts_of(&ev, &e->arena));
    sw_version_extend(e, c->added)->amounts = stated;
    sw_version_extend(e, c->added)->net = c->net;
    if (c->net != SW_NONE)
        sw_amounts_set(&ev, sw_amounts_text(e, c->net));
    sw_history_forget(history, ev.key);
    (void)sw_history_add(history, &ev);
}

void sw_record_change_apply(struct sw_engine *e, const struct sw_record_change *c)
{
    struct sw_history *history = sw_history_of(e, c->holder);

    if (c->removed != SW_NONE && c->removed != c->added) {
        sw_version_at(e, c->removed)->counts = false;
        sw_history_set_reversed(history, sw_version_key(e, c->removed), true);
        if (sw_version_at(e, c->removed)->newest == SW_NONE)
            forget(e, c->removed);
    }
    if (c->added != SW_NONE) {
        sw_version_at(e, c->added)->counts = true;
        set_amounts(e, c);
        sw_history_set_reversed(history, sw_version_key(e, c->added), false);
    }
}

/* ---- the rest of a verdict ---------------------------------------------------------------- */

static void follow_stranger(struct sw_engine *e, const struct settlement *s,
                            const struct verdict *v)
{
    struct sw_row_version *now = sw_version_at(e, v->version);

    if (!sw_is_stranger(now->owner) || now->owner == SW_NONE || (!now->counts && !counts(s, v)))
        return;
    now->counts = counts(s, v);
    sw_pending_follow_row(e, sw_version_key(e, v->version), now->counts,
                          now->counts ? s->group.out[v->chosen].left : now->fen);
}

static void note_verdicts(struct sw_engine *e, const struct settlement *s)
{
    const struct verdict *end = s->verdict + s->group.n_versions;

    /* A pending emergency has to end before its correction reports a new one. */
    for (const struct verdict *v = s->verdict; v < end; v++) {
        if (!counts(s, v))
            follow_stranger(e, s, v);
    }
    for (const struct verdict *v = s->verdict; v < end; v++) {
        struct sw_row_version *now = sw_version_at(e, v->version);

        if (counts(s, v))
            follow_stranger(e, s, v);
        if (v->asked != SW_NONE)
            sw_question_ask(e, &s->group, v->asked);
        now->question = SW_NO_QUESTION;
        if (v->asked != SW_NONE)
            now->question = s->group.out[v->asked].question;
        now->is_chosen = v->chosen != SW_NONE;
        now->is_joined = v->is_joined;
        now->is_deferred = false;
    }
}

/* ---- dropping statements ------------------------------------------------------------------ */

void sw_versions_defer_retracted(struct sw_engine *e)
{
    for (uint32_t i = 0; i < e->feeds->rows.versions.n; i++) {
        EACH_STATEMENT(s, e, i) {
            if (sw_statement_is_retracted(e, s, nullptr))
                sw_version_defer(e, i);
        }
    }
}

bool sw_version_is_stated_elsewhere(const struct sw_engine *e, uint64_t key)
{
    const uint32_t version = sw_version_index(e, key);

    if (version == SW_NONE)
        return false;
    EACH_STATEMENT(s, e, version) {
        if (!sw_statement_is_retracted(e, s, nullptr) &&
            sw_statement_batch(e, s).answer == SW_NO_ANSWER)
            return true;
    }
    return false;
}

void sw_version_drop(struct sw_engine *e, uint64_t key)
{
    const uint32_t version = sw_version_index(e, key);
    struct sw_row_version *v = version == SW_NONE ? nullptr : sw_version_at(e, version);

    if (v == nullptr || !sw_is_stranger(v->owner))
        return;
    v->counts = v->is_chosen = v->is_unadopted = false;
    v->newest = SW_NONE;
    sw_version_unlink(e, version);
}

static bool drop_retracted(struct sw_engine *e, const struct sw_row_group *g)
{
    bool has_dropped = false;

    for (uint32_t i = 0; sw_retraction_progress(e) > 0 && i < g->n_versions; i++)
        has_dropped |= sw_statements_drop(e, g->version[i], sw_statement_is_retracted, nullptr);
    return has_dropped;
}

static bool is_statement(const struct sw_engine *, uint32_t statement, const void *wanted)
{
    return statement == *(const uint32_t *)wanted;
}

/* Drops the oldest statements of rows that change all the time, unless a retraction could uncover
 * them, so that a change costs the same however many there have been. */
static void drop_outworn(struct sw_engine *e, const struct sw_row_group *g)
{
    uint32_t *size, *later;

    if (g->n <= STATEMENTS_MAX)
        return;
    size = SW_ARENA_ARRAY(&e->arena, uint32_t, g->n);
    later = SW_ARENA_ARRAY(&e->arena, uint32_t, g->n);
    for (uint32_t i = 0; i < g->n; i++)
        size[g->out[i].row]++;
    for (uint32_t i = g->n; i-- > 0;) {
        const struct sw_row_statement *s = &g->said[i], *chosen = &g->said[g->out[i].chosen];
        const struct sw_row_version *v = sw_version_at(e, s->contents);

        if (size[g->out[i].row] > STATEMENTS_MAX && later[g->out[i].row]++ >= STATEMENTS_KEPT &&
            s != chosen && s->key == chosen->key && s->answer == SW_NO_ANSWER &&
            v->question == SW_NO_QUESTION && s->by.source == chosen->by.source &&
            (s->by.file == chosen->by.file || !sw_import_can_be_retracted(e, chosen->by.file)))
            (void)sw_statements_drop(e, s->contents, is_statement, &s->arrival);
    }
}

static int by_holder(const void *left, const void *right)
{
    const struct sw_record_change *a = left, *b = right;
    const uint64_t x[] = {a->holder, a->added, a->removed}, y[] = {b->holder, b->added, b->removed};

    return memcmp(x, y, sizeof(x));
}

/* Gathers what a version bears on. One that has waited takes its owner's other waiting ones along.
 */
static struct sw_row_group gather(struct sw_engine *e, uint32_t version)
{
    const struct sw_row_version *own = sw_version_at(e, version);
    uint32_t *all = &version;
    size_t n = 1, cap = 1;

    EACH_OF_OWNER(i, e, own->is_deferred ? own->owner : SW_NONE) {
        if (!sw_version_at(e, i)->is_deferred || sw_version_at(e, i)->type != own->type)
            continue;
        all = sw_arena_extend(&e->arena, all, n, &cap, sizeof(*all));
        all[n++] = i;
    }
    return sw_group_of(e, all, (uint32_t)n, &e->arena);
}

struct sw_record_changes sw_settle(struct sw_engine *e, uint32_t version)
{
    struct sw_row_group g = gather(e, version);
    struct sw_record_changes changes = {};
    struct settlement s;

    while (sw_old_rows_adopt(e, &g) || drop_retracted(e, &g))
        g = sw_group_of(e, g.version, g.n_versions, &e->arena);
    s = verdicts_of(e, g, &e->arena);
    if (g.stream != nullptr)
        changes = changes_of(e, &s);
    note_verdicts(e, &s);
    drop_outworn(e, &g);
    for (uint32_t i = 0; i < g.n_versions; i++) {
        const struct sw_row_version *v = sw_version_at(e, g.version[i]);

        if (v->newest == SW_NONE && !v->counts && (!v->is_link || v->owner != SW_NONE))
            forget(e, g.version[i]);
    }
    if (changes.n > 1)
        qsort(changes.at, changes.n, sizeof(*changes.at), by_holder);
    return changes;
}

/* ---- verifying ---------------------------------------------------------------------------- */

/* Checks whether a history has a version as its verdict wants it. */
static bool agrees(const struct sw_engine *e, const struct settlement *s, const struct verdict *v,
                   struct sw_arena *arena)
{
    const struct sw_row_version *now = sw_version_at(e, v->version);
    const uint32_t holder = sw_version_holder(e, v->version);
    const uint64_t key = sw_version_key(e, v->version);
    struct sw_event ev;
    int64_t fen;

    if (holder == SW_NONE || now->is_refund || now->is_void)
        return now->counts == counts(s, v);
    if (sw_history_state(sw_history_of(e, holder), key, nullptr) != SW_RECORD_LIVE)
        return !counts(s, v);
    return counts(s, v) &&
           ((v->net == nullptr && sw_version_extra(e, v->version).net == SW_NONE) ||
            !sw_history_read(sw_history_of(e, holder), key, s->group.stream, arena, &ev) ||
            !sw_event_amount(&ev, &fen) || fen == s->group.out[v->chosen].left);
}

static bool is_derived(const struct sw_engine *e, const struct sw_row_group *g)
{
    for (uint32_t i = 0; i < g->n_versions; i++) {
        const struct sw_row_version *v = sw_version_at(e, g->version[i]);

        if (v->is_unadopted || v->is_deferred)
            return false;
    }
    return g->stream != nullptr;
}

uint32_t sw_rows_verify(const struct sw_engine *e)
{
    const uint32_t n = e->feeds->rows.versions.n;
    bool *is_done = sw_calloc((size_t)n + 1, sizeof(*is_done));
    struct sw_arena arena = {};
    uint32_t wrong = 0;

    for (uint32_t i = 0; i < n; i++) {
        struct settlement s;

        if (is_done[i] || sw_version_at(e, i)->newest == SW_NONE)
            continue;
        sw_arena_reset(&arena);
        s = verdicts_of(e, sw_group_of(e, &i, 1, &arena), &arena);
        for (uint32_t k = 0, checks = is_derived(e, &s.group); k < s.group.n_versions; k++) {
            wrong +=
                checks && !is_done[s.verdict[k].version] && !agrees(e, &s, &s.verdict[k], &arena);
            is_done[s.verdict[k].version] = true;
        }
    }
    sw_arena_free(&arena);
    free(is_done);
    return wrong;
}

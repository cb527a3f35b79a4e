/* snapshot.c - the engine's state as bytes and back.
 *
 * One walk over the state serves both directions, so that what is written and what is read cannot
 * drift apart. Arrays go out as they lie in memory; the pointers in them are made
 * anew from what follows. A snapshot is tied to this machine's byte order, to the ruleset and to
 * the program (another one may read the same facts otherwise), and is thrown away when any of them
 * differs. The store guards the bytes with a checksum. */
#include "engine/rooms.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/version.h>
#include <stdlib.h>

enum { MADE_BY_MAX = 112 };

struct walk {
    bool (*put)(void *ctx, const void *bytes, size_t n);
    bool (*get)(void *ctx, void *bytes, size_t n);
    void *ctx;
    bool good;
};

static void bytes(struct walk *w, void *p, size_t n)
{
    if (w->good && n > 0)
        w->good = w->put != NULL ? w->put(w->ctx, p, n) : w->get != NULL && w->get(w->ctx, p, n);
}

#define FIELD(w, x) bytes((w), &(x), sizeof(x))

/* An array of *count elements; reading makes room for exactly that many. */
static void *array(struct walk *w, void *p, size_t count, size_t size, size_t *cap)
{
    if (w->put == NULL && w->good && count > 0) {
        p = sw_malloc(count * size);
        if (cap != NULL)
            *cap = count;
    }
    bytes(w, p, count * size);
    return p;
}

#define ARRAY(w, p, count, cap) ((p) = array((w), (p), (count), sizeof(*(p)), &(cap)))
#define ROWS(w, rows)           (FIELD(w, (rows).n), ARRAY(w, (rows).at, (rows).n, (rows).cap))

static void walk_intern(struct walk *w, struct sw_intern *t)
{
    uint32_t text = t->count == 0 ? 0 : t->end[t->count - 1];

    FIELD(w, t->count);
    FIELD(w, t->slots);
    FIELD(w, text);
    t->slot = array(w, t->slot, t->slots, sizeof(*t->slot), NULL);
    ARRAY(w, t->end, t->count, t->end_cap);
    ARRAY(w, t->text, text, t->text_cap);
}

/* The array it stands in was walked before and carries a pointer of another life. */
static void walk_history(struct walk *w, struct sw_history *h)
{
    uint32_t length = w->put == NULL ? 0 : sw_history_length(h);

    FIELD(w, length);
    if (w->put != NULL) {
        if (w->good && length > 0)
            w->good = w->put(w->ctx, sw_history_records(h), length);
        return;
    }
    *h = SW_HISTORY_NONE;
    if (w->good && length > 0)
        bytes(w, sw_history_resize(h, length), length);
}

static void walk_hits(struct walk *w, struct sw_subject *st)
{
    st->hits = array(w, w->put == NULL ? NULL : st->hits, st->n_hits, sizeof(*st->hits), NULL);
}

static void walk_subject(struct walk *w, struct sw_subject *st)
{
    struct sw_hit *hits = st->hits;

    FIELD(w, *st);
    st->hits = hits;
    walk_hits(w, st);
}

static void walk_registry(struct walk *w, struct sw_registry *r)
{
    struct sw_intern *tables[] = {&r->household_id,  &r->person_id,  &r->area_code,
                                  &r->cadre_id,      &r->team_id,    &r->texts,
                                  &r->assignment_id, &r->absence_id, &r->idno};

    for (size_t i = 0; i < SW_COUNTOF(tables); i++)
        walk_intern(w, tables[i]);
    FIELD(w, r->assignments);
    FIELD(w, r->phones);
    FIELD(w, r->recodes);
    FIELD(w, r->absences);
    FIELD(w, r->full_lists);
    ARRAY(w, r->household, r->household_id.count, r->household_cap);
    ARRAY(w, r->person, r->person_id.count, r->person_cap);
    ARRAY(w, r->area, r->area_code.count, r->area_cap);
    ARRAY(w, r->cadre, r->cadre_id.count, r->cadre_cap);
    ARRAY(w, r->team, r->team_id.count, r->team_cap);
    ARRAY(w, r->assignment, r->assignments, r->assignment_cap);
    ARRAY(w, r->current_assignment, r->assignment_id.count, r->current_cap);
    ARRAY(w, r->absence, r->absences, r->absence_cap);
    ARRAY(w, r->current_absence, r->absence_id.count, r->current_absence_cap);
    ARRAY(w, r->cadre_of_phone, r->phones, r->phone_cap);
    ARRAY(w, r->person_of_idno, r->idno.count, r->idno_cap);
    ARRAY(w, r->full_list, r->full_lists, r->full_list_cap);
    FIELD(w, r->matches);
    ARRAY(w, r->match, r->matches, r->match_cap);
    for (uint32_t h = 0; h < r->household_id.count && r->household != NULL; h++)
        walk_history(w, &r->household[h].history);
    for (uint32_t a = 0; a < r->area_code.count && r->area != NULL; a++)
        walk_history(w, &r->area[a].history);
    walk_history(w, &r->keys);
    walk_history(w, &r->erased);
}

static void walk_parked(struct walk *w, struct sw_engine *e)
{
    ROWS(w, e->parked);
    FIELD(w, e->parked_red);
    FIELD(w, e->parked_bytes);
    for (uint32_t i = 0; i < e->parked.n && e->parked.at != NULL; i++) {
        struct sw_parked *p = &e->parked.at[i];

        if (w->put == NULL)
            p->body = w->good ? sw_calloc(1, (size_t)p->n + 1) : NULL;
        bytes(w, p->body, p->n);
    }
    walk_history(w, &e->dropped);
}

static void walk_heap(struct walk *w, struct sw_heap *h)
{
    FIELD(w, h->n);
    ARRAY(w, h->at, h->n, h->cap);
}

static void walk_text(struct walk *w, char **text)
{
    uint32_t length = w->put != NULL && *text != NULL ? (uint32_t)strlen(*text) : 0;

    FIELD(w, length);
    if (w->put == NULL)
        *text = w->good && length > 0 ? sw_calloc(1, (size_t)length + 1) : NULL;
    bytes(w, *text, length);
}

static void walk_notices(struct walk *w, struct sw_notices *m)
{
    ROWS(w, *m);
    ROWS(w, m->receiver);
    ROWS(w, m->news);
    walk_heap(w, &m->turns);
    ROWS(w, m->alerts);
    ROWS(w, m->storm);
    ROWS(w, m->silence);
    ROWS(w, m->visits);
    FIELD(w, m->review_at);
    FIELD(w, m->reviewed);
    FIELD(w, m->day);
    FIELD(w, m->recheck);
    FIELD(w, m->is_left);
    for (uint32_t i = 0; i < m->n && m->at != NULL; i++)
        walk_text(w, &m->at[i].text);
}

static void walk_messages(struct walk *w, struct sw_messages *m)
{
    ROWS(w, m->unsettled);
    for (uint32_t i = 0; i < m->unsettled.n && m->unsettled.at != NULL; i++)
        walk_text(w, &m->unsettled.at[i].body);
    walk_heap(w, &m->due);
    walk_intern(w, &m->words);
    ROWS(w, m->ref);
    walk_intern(w, &m->ref_names);
    FIELD(w, m->early);
    ROWS(w, m->pause);
}

/* The rules before today's go along as texts: whoever loads it has only today's. */
static void load_before(struct walk *w, struct sw_engine *e, struct sw_str packed)
{
    struct sw_diag diag = {0};
    struct sw_bundle *b = sw_bundle_unpack(packed, NULL);
    struct sw_ruleset *rules = b == NULL ? NULL : sw_ruleset_build(b, "", &diag);

    sw_diag_free(&diag);
    w->good = rules != NULL;
    if (w->good)
        sw_engine_set_before(e, rules);
}

static void walk_before(struct walk *w, struct sw_engine *e)
{
    struct sw_buf *texts = &e->before.texts;
    uint32_t length = (uint32_t)texts->n;
    struct sw_engine *v;
    char *packed;

    FIELD(w, e->before.since);
    FIELD(w, e->before.rules);
    FIELD(w, length);
    if (!w->good || length == 0)
        return;
    packed = array(w, texts->p, length, 1, NULL);
    if (w->put == NULL && w->good)
        load_before(w, e, (struct sw_str){packed, length});
    if (w->put == NULL)
        free(packed);
    v = e->before.judge;
    for (uint32_t h = 0; w->good && h < v->households.n; h++)
        walk_subject(w, &v->households.at[h]);
    for (uint32_t a = 0; w->good && a < v->places.n; a++)
        walk_subject(w, &v->places.at[a]);
}

static void walk_engine(struct walk *w, struct sw_engine *e)
{
    walk_registry(w, &e->registry);
    walk_parked(w, e);
    ROWS(w, e->warnings.recent);
    FIELD(w, e->warnings.last_number);
    ROWS(w, e->imports.file);
    ROWS(w, e->imports.row);
    ROWS(w, e->imports.list);
    walk_notices(w, &e->notices);
    walk_messages(w, &e->out);
    FIELD(w, e->n_reply);
    FIELD(w, e->reply);
    FIELD(w, e->today);
    FIELD(w, e->rules_since);
    FIELD(w, e->program);
    FIELD(w, e->program_since);
    FIELD(w, e->handover_at);
    FIELD(w, e->count_at);
    FIELD(w, e->ownerless);
    FIELD(w, e->owners_changed);
    FIELD(w, e->phones_at);
    FIELD(w, e->drill_at);
    FIELD(w, e->last_letter);
    FIELD(w, e->now);
    FIELD(w, e->came);
    FIELD(w, e->last);
    FIELD(w, e->history);
    FIELD(w, e->outage);
    FIELD(w, e->restored);
    FIELD(w, e->next_case);
    FIELD(w, e->spread);
    FIELD(w, e->spread_is_statement);
    FIELD(w, e->level_count);
    FIELD(w, e->asks_more);
    ROWS(w, e->households);
    ROWS(w, e->places);
    bytes(w, e->feed, e->rules->schema->n_feeds * sizeof(*e->feed));
    bytes(w, e->amounts, e->rules->schema->n_streams * sizeof(*e->amounts));
    ROWS(w, e->cases);
    ROWS(w, e->open);
    ROWS(w, e->sent);
    ROWS(w, e->phones);
    ROWS(w, e->letters);
    walk_heap(w, &e->due);
    walk_heap(w, &e->wakes);
    for (uint32_t h = 0; h < e->households.n && e->households.at != NULL; h++)
        walk_hits(w, &e->households.at[h]);
    for (uint32_t a = 0; a < e->places.n && e->places.at != NULL; a++)
        walk_hits(w, &e->places.at[a]);
    walk_before(w, e);
}

/* Program, rules, and how the structs are laid out: a snapshot is for the same of all. */
static void put_maker(const struct sw_ruleset *rules, char out[MADE_BY_MAX])
{
    uint32_t layout = 0; /* another compiler may have another */
    const size_t sizes[] = {
        sizeof(struct sw_household),  sizeof(struct sw_area),      sizeof(struct sw_assignment),
        sizeof(struct sw_subject),    sizeof(struct sw_case),      sizeof(struct sw_hit),
        sizeof(struct sw_cadre),      sizeof(struct sw_team),      sizeof(struct sw_person),
        sizeof(struct sw_feed_watch), sizeof(struct sw_amounts),   sizeof(struct sw_parked),
        sizeof(struct sw_absence),    sizeof(struct sw_sent),      sizeof(struct sw_notice),
        sizeof(struct sw_receiver),   sizeof(struct sw_alerts),    sizeof(struct sw_storm),
        sizeof(struct sw_silence),    sizeof(struct sw_full_list), sizeof(struct sw_match),
        sizeof(struct sw_phone),      sizeof(struct sw_letter),    sizeof(struct sw_unsettled),
        sizeof(struct sw_ref),        sizeof(struct sw_pause),     sizeof(struct sw_warning)};

    for (size_t i = 0; i < SW_COUNTOF(sizes); i++)
        layout = layout * 131 + (uint32_t)sizes[i];
    memset(out, 0, MADE_BY_MAX);
    snprintf(out, MADE_BY_MAX, "SWSNAP %.16s %.64s %08x", sw_program, sw_ruleset_digest(rules),
             layout);
}

bool sw_engine_save(const struct sw_engine *e, int64_t seq,
                    bool (*put)(void *ctx, const void *bytes, size_t n), void *ctx)
{
    struct walk w = {.put = put, .ctx = ctx, .good = true};
    char made_by[MADE_BY_MAX];
    struct sw_engine copy = *e; /* the walk writes back what it read: into the copy */

    put_maker(e->rules, made_by);
    FIELD(&w, made_by);
    FIELD(&w, seq);
    walk_engine(&w, &copy);
    return w.good;
}

struct sw_engine *sw_engine_load(struct sw_hash_key key, struct sw_ruleset *rules, int64_t *seq,
                                 bool (*get)(void *ctx, void *bytes, size_t n), void *ctx,
                                 struct sw_err *err)
{
    struct walk w = {.get = get, .ctx = ctx, .good = true};
    char want[MADE_BY_MAX];
    char made_by[MADE_BY_MAX];
    struct sw_engine *e;

    put_maker(rules, want);
    FIELD(&w, made_by);
    FIELD(&w, *seq);
    if (!w.good || memcmp(made_by, want, sizeof(want)) != 0) {
        sw_fail(err, SW_EBAD, _("the snapshot was made by another version or other rules"));
        return NULL;
    }
    e = sw_engine_new(key, rules);
    e->seq = *seq;
    walk_engine(&w, e);
    if (w.good) {
        sw_seen_free(e); /* what was made of no histories */
        sw_seen_begin(e);
        return e;
    }
    sw_fail(err, SW_EBAD, _("the snapshot is damaged"));
    sw_seen_free(e);
    e->rules = NULL; /* stays the caller's */
    sw_engine_free(e);
    return NULL;
}

/* ---- equal states, equal digests ---------------------------------------------------------- */

static void fold(uint64_t *digest, const void *p, size_t n)
{
    struct sw_hash_key key = {*digest, n};

    *digest = sw_siphash(key, p, n);
}

static void fold_history(uint64_t *digest, const struct sw_history *h)
{
    uint32_t length = sw_history_length(h);

    fold(digest, &length, sizeof(length));
    if (length > 0)
        fold(digest, sw_history_records(h), length);
}

#define FOLD(digest, p, count) fold((digest), (p), (count) * sizeof(*(p)))

/* ---- facts -------------------------------------------------------------------------------- */

/* Texts are numbered as they come up, in decisions, too: a number says nothing. */
static void fold_text(uint64_t *digest, const struct sw_registry *r, uint32_t text)
{
    struct sw_str s = sw_registry_text(r, text);

    fold(digest, s.p, s.n);
}

/* Who has which number. */
static void fold_ids(uint64_t *digest, const struct sw_registry *r)
{
    const struct sw_intern *tables[] = {&r->household_id,  &r->person_id, &r->area_code,
                                        &r->cadre_id,      &r->team_id,   &r->idno,
                                        &r->assignment_id, &r->absence_id};

    for (size_t i = 0; i < SW_COUNTOF(tables); i++) {
        const struct sw_intern *t = tables[i];

        FOLD(digest, t->end, t->count);
        fold(digest, t->text, t->count == 0 ? 0 : t->end[t->count - 1]);
    }
}

static void fold_persons(uint64_t *digest, const struct sw_registry *r)
{
    for (uint32_t i = 0; i < r->person_id.count; i++) {
        struct sw_person p = r->person[i];

        fold_text(digest, r, p.shown);
        p.shown = 0;
        fold(digest, &p, sizeof(p));
    }
    for (uint32_t i = 0; i < r->matches; i++) {
        struct sw_match m = r->match[i];

        fold_text(digest, r, m.person);
        fold_text(digest, r, m.by);
        fold_text(digest, r, m.reason);
        m.person = m.by = m.reason = 0;
        fold(digest, &m, sizeof(m));
    }
    FOLD(digest, r->person_of_idno, r->idno.count);
}

static void fold_people(uint64_t *digest, const struct sw_registry *r)
{
    for (uint32_t i = 0; i < r->cadre_id.count; i++) {
        const struct sw_cadre *c = &r->cadre[i];
        const uint32_t numbers[] = {c->next_same_phone, c->absence,
                                    c->phone == SW_NONE ? SW_NONE : r->cadre_of_phone[c->phone]};

        fold_text(digest, r, c->name);
        fold_text(digest, r, c->phone);
        fold(digest, numbers, sizeof(numbers));
    }
    for (uint32_t i = 0; i < r->team_id.count; i++) {
        fold_text(digest, r, r->team[i].name);
        fold_text(digest, r, r->team[i].gateway);
        fold_text(digest, r, r->team[i].role);
        fold(digest, &r->team[i].leader, sizeof(r->team[i].leader));
    }
    FOLD(digest, r->assignment, r->assignments);
    FOLD(digest, r->current_assignment, r->assignment_id.count);
    FOLD(digest, r->absence, r->absences);
    FOLD(digest, r->current_absence, r->absence_id.count);
}

static void fold_places(uint64_t *digest, const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t h = 0; h < e->households.n; h++) {
        bool monitored = e->households.at[h].monitored;

        fold(digest, &r->household[h].area,
             sizeof(r->household[h]) - offsetof(struct sw_household, area));
        fold_history(digest, &r->household[h].history);
        fold(digest, &monitored, sizeof(monitored));
    }
    for (uint32_t a = 0; a < e->places.n; a++) {
        fold_text(digest, r, r->area[a].name);
        fold(digest, &r->area[a].is, sizeof(r->area[a]) - offsetof(struct sw_area, is));
        fold_history(digest, &r->area[a].history);
    }
}

/* Who waits to be registered; not that somebody was asked to look. */
static void fold_parked(uint64_t *digest, const struct sw_engine *e)
{
    fold_history(digest, &e->dropped);
    for (uint32_t i = 0; i < e->parked.n; i++) {
        struct sw_parked p = e->parked.at[i];

        fold(digest, p.body, p.n);
        p.task = 0;
        fold(digest, &p.key, sizeof(p) - offsetof(struct sw_parked, key));
    }
}

static void fold_imports(uint64_t *digest, const struct sw_engine *e)
{
    const struct sw_imports *m = &e->imports;

    for (const struct sw_import *f = m->file.at; f != NULL && f < m->file.at + m->file.n; f++) {
        fold(digest, f, offsetof(struct sw_import, type));
        fold_text(digest, &e->registry, f->by);
        fold_text(digest, &e->registry, f->reason);
    }
    if (m->row.n > 0)
        FOLD(digest, m->row.at, m->row.n);
    for (uint32_t i = 0; i < m->list.n; i++)
        FOLD(digest, &m->list.at[i].before, 1);
}

uint64_t sw_engine_facts(const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;
    const int64_t numbers[] = {e->today,   e->rules_since, e->history, e->outage,
                               e->n_reply, e->parked.n,    r->recodes};
    uint64_t digest = 0;

    fold(&digest, numbers, sizeof(numbers));
    fold_ids(&digest, r);
    fold_places(&digest, e);
    fold_persons(&digest, r);
    fold_people(&digest, r);
    FOLD(&digest, r->full_list, r->full_lists);
    fold_history(&digest, &r->keys);
    fold_history(&digest, &r->erased);
    fold_parked(&digest, e);
    if (e->warnings.recent.n > 0)
        FOLD(&digest, e->warnings.recent.at, e->warnings.recent.n);
    fold_imports(&digest, e);
    FOLD(&digest, e->feed, e->rules->schema->n_feeds);
    FOLD(&digest, e->amounts, e->rules->schema->n_streams);
    fold(&digest, e->reply, sizeof(e->reply));
    return digest;
}

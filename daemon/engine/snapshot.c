/* snapshot.c - the engine's state as bytes and back.
 *
 * One walk over the state serves both directions, so that what is written and what is read cannot
 * drift apart. Arrays go out as they lie in memory; the pointers in them are made
 * anew from what follows. A snapshot is tied to this machine's byte order, to the ruleset and to
 * the program (another one may read the same facts otherwise), and is thrown away when any of them
 * differs. The store guards the bytes with a checksum. */
#include "engine/pipeline.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/version.h>
#include <stdlib.h>

enum { MADE_BY_MAX = 112 };

static void walk_registry(struct sw_walk *w, struct sw_registry *r)
{
    struct sw_intern *tables[] = {&r->household_id,  &r->person_id,  &r->area_code,
                                  &r->cadre_id,      &r->team_id,    &r->texts,
                                  &r->assignment_id, &r->absence_id, &r->idno};

    for (size_t i = 0; i < SW_COUNTOF(tables); i++)
        sw_walk_intern(w, tables[i]);
    WALK_FIELD(w, r->assignments);
    WALK_FIELD(w, r->phones);
    WALK_FIELD(w, r->recodes);
    WALK_FIELD(w, r->absences);
    WALK_FIELD(w, r->full_lists);
    WALK_ARRAY(w, r->household, r->household_id.count, r->household_cap);
    WALK_ARRAY(w, r->person, r->person_id.count, r->person_cap);
    WALK_ARRAY(w, r->area, r->area_code.count, r->area_cap);
    WALK_ARRAY(w, r->cadre, r->cadre_id.count, r->cadre_cap);
    WALK_ARRAY(w, r->team, r->team_id.count, r->team_cap);
    WALK_ARRAY(w, r->assignment, r->assignments, r->assignment_cap);
    WALK_ARRAY(w, r->current_assignment, r->assignment_id.count, r->current_cap);
    WALK_ARRAY(w, r->absence, r->absences, r->absence_cap);
    WALK_ARRAY(w, r->current_absence, r->absence_id.count, r->current_absence_cap);
    WALK_ARRAY(w, r->cadre_of_phone, r->phones, r->phone_cap);
    WALK_ARRAY(w, r->person_of_idno, r->idno.count, r->idno_cap);
    WALK_ARRAY(w, r->full_list, r->full_lists, r->full_list_cap);
    WALK_FIELD(w, r->matches);
    WALK_ARRAY(w, r->match, r->matches, r->match_cap);
    for (uint32_t h = 0; h < r->household_id.count && r->household != NULL; h++)
        sw_walk_history(w, &r->household[h].history);
    for (uint32_t a = 0; a < r->area_code.count && r->area != NULL; a++)
        sw_walk_history(w, &r->area[a].history);
    sw_walk_history(w, &r->keys);
    sw_walk_history(w, &r->erased);
}

static void walk_parked(struct sw_walk *w, struct sw_engine *e)
{
    WALK_ROWS(w, e->parked);
    WALK_FIELD(w, e->parked_red);
    WALK_FIELD(w, e->parked_bytes);
    for (uint32_t i = 0; i < e->parked.n && e->parked.at != NULL; i++) {
        struct sw_parked *p = &e->parked.at[i];

        if (w->put == NULL)
            p->body = w->good ? sw_calloc(1, (size_t)p->n + 1) : NULL;
        sw_walk_bytes(w, p->body, p->n);
    }
    sw_walk_history(w, &e->dropped);
}

static void walk_notices(struct sw_walk *w, struct sw_notices *m)
{
    WALK_ROWS(w, *m);
    WALK_ROWS(w, m->receiver);
    WALK_ROWS(w, m->news);
    sw_walk_heap(w, &m->turns);
    WALK_ROWS(w, m->alerts);
    WALK_ROWS(w, m->storm);
    WALK_ROWS(w, m->silence);
    WALK_ROWS(w, m->visits);
    WALK_FIELD(w, m->review_at);
    WALK_FIELD(w, m->reviewed);
    WALK_FIELD(w, m->day);
    WALK_FIELD(w, m->recheck);
    WALK_FIELD(w, m->is_left);
    for (uint32_t i = 0; i < m->n && m->at != NULL; i++)
        sw_walk_text(w, &m->at[i].text);
}

static void walk_messages(struct sw_walk *w, struct sw_messages *m)
{
    WALK_ROWS(w, m->unsettled);
    for (uint32_t i = 0; i < m->unsettled.n && m->unsettled.at != NULL; i++)
        sw_walk_text(w, &m->unsettled.at[i].body);
    sw_walk_heap(w, &m->due);
    sw_walk_intern(w, &m->words);
    WALK_ROWS(w, m->ref);
    sw_walk_intern(w, &m->ref_names);
    WALK_FIELD(w, m->early);
    WALK_ROWS(w, m->pause);
}

static void walk_engine(struct sw_walk *w, struct sw_engine *e)
{
    struct sw_county_row county;

    sw_county_row_copy(e, &county, false);
    WALK_FIELD(w, county);
    if (w->put == NULL && w->good)
        sw_county_row_copy(e, &county, true);
    walk_registry(w, &e->registry);
    walk_parked(w, e);
    WALK_ROWS(w, e->warnings.recent);
    WALK_FIELD(w, e->warnings.last_number);
    WALK_ROWS(w, e->imports.file);
    WALK_ROWS(w, e->imports.row);
    WALK_ROWS(w, e->imports.list);
    walk_notices(w, &e->notices);
    walk_messages(w, &e->out);
    WALK_FIELD(w, e->n_reply);
    WALK_FIELD(w, e->reply);
    WALK_FIELD(w, e->handover_at);
    WALK_FIELD(w, e->count_at);
    WALK_FIELD(w, e->ownerless);
    WALK_FIELD(w, e->owners_changed);
    WALK_FIELD(w, e->phones_at);
    WALK_FIELD(w, e->drill_at);
    WALK_FIELD(w, e->last_letter);
    WALK_FIELD(w, e->now);
    WALK_FIELD(w, e->ctx.received);
    WALK_FIELD(w, e->pipeline->last_input);
    WALK_FIELD(w, e->restored);
    sw_walk_bytes(w, e->feed, e->rules->schema->n_feeds * sizeof(*e->feed));
    sw_walk_bytes(w, e->amounts, e->rules->schema->n_streams * sizeof(*e->amounts));
    WALK_ROWS(w, e->sent);
    WALK_ROWS(w, e->phones);
    WALK_ROWS(w, e->letters);
    sw_subjects_walk(w, e->subjects);
    sw_schedule_walk(w, e->schedule);
    sw_cases_walk(w, e->cases);
    sw_evaluator_walk(w, e);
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
    struct sw_walk w = {.put = put, .ctx = ctx, .good = true};
    char made_by[MADE_BY_MAX];
    struct sw_engine copy = *e; /* the walk writes back what it read: into the copy */

    put_maker(e->rules, made_by);
    WALK_FIELD(&w, made_by);
    WALK_FIELD(&w, seq);
    walk_engine(&w, &copy);
    return w.good;
}

struct sw_engine *sw_engine_load(struct sw_hash_key key, struct sw_ruleset *rules, int64_t *seq,
                                 bool (*get)(void *ctx, void *bytes, size_t n), void *ctx,
                                 struct sw_err *err)
{
    struct sw_walk w = {.get = get, .ctx = ctx, .good = true};
    char want[MADE_BY_MAX];
    char made_by[MADE_BY_MAX];
    struct sw_engine *e;

    put_maker(rules, want);
    WALK_FIELD(&w, made_by);
    WALK_FIELD(&w, *seq);
    if (!w.good || memcmp(made_by, want, sizeof(want)) != 0) {
        sw_fail(err, SW_EBAD, _("the snapshot was made by another version or other rules"));
        return NULL;
    }
    e = sw_engine_new(key, rules);
    e->ctx.seq = *seq;
    walk_engine(&w, e);
    if (w.good) {
        sw_seen_begin(e);
        return e;
    }
    sw_fail(err, SW_EBAD, _("the snapshot is damaged"));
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

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        bool monitored = sw_subject_of(e, h)->monitored;

        fold(digest, &r->household[h].area,
             sizeof(r->household[h]) - offsetof(struct sw_household, area));
        fold_history(digest, &r->household[h].history);
        fold(digest, &monitored, sizeof(monitored));
    }
    for (uint32_t a = 0; a < sw_area_count(e); a++) {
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
    const int64_t numbers[] = {e->today,   sw_rules_since(e), e->ctx.backfill, e->ctx.outage,
                               e->n_reply, e->parked.n,       r->recodes};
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

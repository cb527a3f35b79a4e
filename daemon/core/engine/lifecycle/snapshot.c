/* snapshot.c - saves the engine's state as bytes and loads it again, and computes the digest of its
 * facts.
 *
 * Each module walks its own state (state/saving/walk.h). Arrays are copied as they lie in memory,
 * so a snapshot is tied to this machine's byte order. It is also tied to the ruleset and to the
 * program, since another version may read the same facts differently. It is discarded if any of
 * these differs. The store protects the bytes with a checksum. */
#include "base/text/i18n.h"
#include "base/version.h"
#include "core/engine/notify/storms/storms.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/pipeline_internal.h"

enum { HEADER_SIZE = 112 };

static void walk_registry(struct sw_walk *w, struct sw_registry *r)
{
    struct sw_intern *tables[] = {
        &r->household_id, &r->person_id,     &r->area_code,  &r->cadre_id, &r->team_id,
        &r->texts,        &r->assignment_id, &r->absence_id, &r->shift_id, &r->idno};

    for (size_t i = 0; i < SW_COUNTOF(tables); i++)
        sw_walk_intern(w, tables[i]);
    WALK_FIELD(w, r->assignments);
    WALK_FIELD(w, r->phones);
    WALK_FIELD(w, r->recodes);
    WALK_FIELD(w, r->absences);
    WALK_FIELD(w, r->full_lists);
    WALK_FIELD(w, r->ended_households);
    WALK_FIELD(w, r->former_persons);
    WALK_FIELD(w, r->unregistered);
    WALK_ARRAY(w, r->household, r->household_id.count, r->household_cap);
    WALK_ARRAY(w, r->person, r->person_id.count, r->person_cap);
    WALK_ARRAY(w, r->area, r->area_code.count, r->area_cap);
    WALK_ARRAY(w, r->cadre, r->cadre_id.count, r->cadre_cap);
    WALK_ARRAY(w, r->team, r->team_id.count, r->team_cap);
    WALK_ARRAY(w, r->assignment, r->assignments, r->assignment_cap);
    WALK_ARRAY(w, r->current_assignment, r->assignment_id.count, r->current_cap);
    WALK_ARRAY(w, r->absence, r->absences, r->absence_cap);
    WALK_ARRAY(w, r->current_absence, r->absence_id.count, r->current_absence_cap);
    WALK_FIELD(w, r->shifts);
    WALK_ARRAY(w, r->shift, r->shifts, r->shift_cap);
    WALK_ARRAY(w, r->current_shift, r->shift_id.count, r->current_shift_cap);
    WALK_FIELD(w, r->formers);
    WALK_ARRAY(w, r->former, r->formers, r->former_cap);
    WALK_ARRAY(w, r->cadre_of_phone, r->phones, r->phone_cap);
    WALK_ARRAY(w, r->person_of_idno, r->idno.count, r->idno_cap);
    WALK_ARRAY(w, r->former_holder, r->idno.count, r->former_holder_cap);
    WALK_ARRAY(w, r->full_list, r->full_lists, r->full_list_cap);
    WALK_ROWS(w, r->followed);
    WALK_FIELD(w, r->matches);
    WALK_ARRAY(w, r->match, r->matches, r->match_cap);
    for (uint32_t h = 0; h < r->household_id.count && r->household != NULL; h++)
        sw_walk_history(w, &r->household[h].history);
    for (uint32_t a = 0; a < r->area_code.count && r->area != NULL; a++)
        sw_walk_history(w, &r->area[a].history);
    sw_walk_history(w, &r->keys);
    sw_walk_history(w, &r->erased);
}

static void walk_engine(struct sw_walk *w, struct sw_engine *e)
{
    struct sw_county_row county;

    sw_county_row_copy(e, &county, false);
    WALK_FIELD(w, county);
    if (w->put == NULL && w->good)
        sw_county_row_copy(e, &county, true);
    walk_registry(w, &e->registry);
    WALK_FIELD(w, e->now);
    WALK_FIELD(w, e->ctx.received);
    WALK_FIELD(w, e->pipeline->last_input);
    sw_subjects_walk(w, e->subjects);
    sw_schedule_walk(w, e->schedule);
    sw_cases_walk(w, e->cases);
    sw_reviews_walk(w, e->reviews);
    sw_notify_walk(w, e->notify);
    sw_replies_walk(w, e->replies);
    sw_submissions_walk(w, e->submissions);
    sw_feeds_walk(w, e->feeds, e->rules->schema);
    sw_evaluator_walk(w, e);
}

/* Writes the header that identifies the program, the ruleset and the layout of the structs. A
 * snapshot is loaded only if all three match. */
static void put_header(const struct sw_ruleset *rules, char out[HEADER_SIZE])
{
    /* A hash of the struct sizes, which differs if another compiler pads the structs
     * differently. */
    uint32_t layout = 0;
    const size_t sizes[] = {sizeof(struct sw_household),     sizeof(struct sw_area),
                            sizeof(struct sw_assignment),    sizeof(struct sw_subject),
                            sizeof(struct sw_case),          sizeof(struct sw_hit),
                            sizeof(struct sw_cadre),         sizeof(struct sw_team),
                            sizeof(struct sw_person),        sizeof(struct sw_feed_watch),
                            sizeof(struct sw_pending_event), sizeof(struct sw_absence),
                            sizeof(struct sw_shift),         sizeof(struct sw_sent),
                            sizeof(struct sw_notice),        sizeof(struct sw_storm),
                            sizeof(struct sw_phone),         sizeof(struct sw_full_list),
                            sizeof(struct sw_match),         sizeof(struct sw_warning),
                            sizeof(struct sw_unconfirmed)};

    for (size_t i = 0; i < SW_COUNTOF(sizes); i++)
        layout = layout * 131 + (uint32_t)sizes[i];
    memset(out, 0, HEADER_SIZE);
    snprintf(out, HEADER_SIZE, "SWSNAP %.16s %.64s %08x", sw_code_fingerprint,
             sw_ruleset_digest(rules), layout);
}

bool sw_engine_save(const struct sw_engine *e, int64_t seq,
                    bool (*put)(void *ctx, const void *bytes, size_t n), void *ctx)
{
    struct sw_walk w = {.put = put, .ctx = ctx, .good = true};
    char header[HEADER_SIZE];
    /* Use a shallow copy, because walk_engine() also loads and so takes a non-const engine. */
    struct sw_engine copy = *e;

    put_header(e->rules, header);
    WALK_FIELD(&w, header);
    WALK_FIELD(&w, seq);
    walk_engine(&w, &copy);
    return w.good;
}

struct sw_engine *sw_engine_load(struct sw_hash_key key, struct sw_ruleset *rules, int64_t *seq,
                                 bool (*get)(void *ctx, void *bytes, size_t n), void *ctx,
                                 struct sw_err *err)
{
    struct sw_walk w = {.get = get, .ctx = ctx, .good = true};
    char want[HEADER_SIZE];
    char header[HEADER_SIZE];
    struct sw_engine *e;

    put_header(rules, want);
    WALK_FIELD(&w, header);
    WALK_FIELD(&w, *seq);
    if (!w.good || memcmp(header, want, sizeof(want)) != 0) {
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
    /* On failure the caller still owns `rules`, so sw_engine_free() must not release them. */
    e->rules = NULL;
    sw_engine_free(e);
    return NULL;
}

/* ---- the digest of facts ------------------------------------------------------------------ */

/* Mixes all ids of the register (households, persons, areas, staff and so on) into *digest, in the
 * order of their indexes. */
static void fold_ids(uint64_t *digest, const struct sw_registry *r)
{
    const struct sw_intern *tables[] = {&r->household_id,  &r->person_id,  &r->area_code,
                                        &r->cadre_id,      &r->team_id,    &r->idno,
                                        &r->assignment_id, &r->absence_id, &r->shift_id};

    for (size_t i = 0; i < SW_COUNTOF(tables); i++) {
        const struct sw_intern *t = tables[i];

        FOLD(digest, t->end, t->count);
        sw_fold(digest, t->text, t->count == 0 ? 0 : t->end[t->count - 1]);
    }
}

static void fold_persons(uint64_t *digest, const struct sw_registry *r)
{
    for (uint32_t i = 0; i < r->person_id.count; i++) {
        struct sw_person p = r->person[i];

        sw_fold_text(digest, r, p.shown);
        sw_fold_text(digest, r, p.listed_name);
        sw_fold_text(digest, r, p.earlier_listed_name);
        p.shown = p.listed_name = p.earlier_listed_name = 0;
        sw_fold(digest, &p, sizeof(p));
    }
    for (uint32_t i = 0; i < r->matches; i++) {
        struct sw_match m = r->match[i];

        sw_fold_text(digest, r, m.person);
        sw_fold_text(digest, r, m.by);
        sw_fold_text(digest, r, m.reason);
        m.person = m.by = m.reason = 0;
        sw_fold(digest, &m, sizeof(m));
    }
    FOLD(digest, r->person_of_idno, r->idno.count);
    FOLD(digest, r->former_holder, r->idno.count);
}

static void fold_people(uint64_t *digest, const struct sw_registry *r)
{
    for (uint32_t i = 0; i < r->cadre_id.count; i++) {
        const struct sw_cadre *c = &r->cadre[i];
        const uint32_t numbers[] = {
            c->next_same_phone, c->absence,
            c->former,          c->is_retracted,
            c->is_removed,      c->phone == SW_NONE ? SW_NONE : r->cadre_of_phone[c->phone]};

        sw_fold_text(digest, r, c->name);
        sw_fold_text(digest, r, c->phone);
        sw_fold(digest, numbers, sizeof(numbers));
    }
    for (uint32_t i = 0; i < r->team_id.count; i++) {
        sw_fold_text(digest, r, r->team[i].name);
        sw_fold_text(digest, r, r->team[i].gateway);
        sw_fold_text(digest, r, r->team[i].role);
        sw_fold(digest, &r->team[i].leader, sizeof(r->team[i].leader));
        sw_fold(digest, &r->team[i].is_retracted, sizeof(r->team[i].is_retracted));
    }
    FOLD(digest, r->assignment, r->assignments);
    FOLD(digest, r->current_assignment, r->assignment_id.count);
    FOLD(digest, r->absence, r->absences);
    FOLD(digest, r->current_absence, r->absence_id.count);
    FOLD(digest, r->shift, r->shifts);
    FOLD(digest, r->current_shift, r->shift_id.count);
}

static void fold_places(uint64_t *digest, const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        bool monitored = sw_subject_of(e, h)->monitored;

        sw_fold(digest, &r->household[h].area,
                offsetof(struct sw_household, destination) - offsetof(struct sw_household, area));
        sw_fold_text(digest, r, r->household[h].destination);
        sw_fold_history(digest, &r->household[h].history);
        sw_fold(digest, &monitored, sizeof(monitored));
    }
    for (uint32_t a = 0; a < sw_area_count(e); a++) {
        sw_fold_text(digest, r, r->area[a].name);
        sw_fold(digest, &r->area[a].is, sizeof(r->area[a]) - offsetof(struct sw_area, is));
        sw_fold_history(digest, &r->area[a].history);
    }
}

uint64_t sw_engine_facts(const struct sw_engine *e)
{
    const struct sw_registry *r = &e->registry;
    const int64_t numbers[] = {e->today,   sw_rules_since(e),   e->ctx.backfill,  e->ctx.outage,
                               r->recodes, r->ended_households, r->former_persons};
    uint64_t digest = 0;

    sw_fold(&digest, numbers, sizeof(numbers));
    fold_ids(&digest, r);
    fold_places(&digest, e);
    fold_persons(&digest, r);
    fold_people(&digest, r);
    FOLD(&digest, r->full_list, r->full_lists);
    if (r->followed.n > 0)
        FOLD(&digest, r->followed.at, r->followed.n);
    sw_fold_history(&digest, &r->keys);
    sw_fold_history(&digest, &r->erased);
    sw_replies_fold(&digest, e);
    sw_feeds_fold(&digest, e);
    return digest;
}

/* imports.c - remembers which file each event came in, so that a wrong file can be retracted.
 *
 * `shouwang event import` and `shouwang event publish` mark the events of a file with its import id
 * (SW_IMPORT_ID). The file that brings an event first has what is needed to undo it. Later files
 * only hold it (holds.c), and one of them takes it over if the first is retracted. A retraction
 * removes the other records from the histories instead of marking them as reversed, so the same ids
 * can be imported again.
 *
 * All of this is derived from the log. The retraction is an event of the log as well. It undoes a
 * bounded number of rows, and each following tick undoes as many more. No other event is applied
 * and no rule is evaluated until all are undone. */
#include "core/engine/feeds/imports.h"
#include "base/text/i18n.h"
#include "core/engine/cases/changes/changes.h"
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/feeds/import_subjects.h"
#include "core/engine/feeds/retraction.h"
#include "core/engine/review.h"
#include "core/engine/state/change_reports.h"
#include "core/engine/state/saving/audit_trail.h"
#include "core/model/events/list_shelf.h"
#include "core/model/register/staff.h"
#include "core/model/register/unregistered.h"
#include <shouwang/base/json.h>

enum {
    IMPORTS_MAX = 1 << 12, /* as many as sw_import_row.file can hold */
    UNDONE_PER_INPUT = 500 /* rows of a retracted file */
};

/* The time that a file is allowed for arriving and being evaluated. */
#define EVALUATED_WITHIN (1800 * SW_SECOND)

#define SHRINK(rows)                                                                               \
    ((rows).cap = (rows).n, (rows).at = sw_realloc((rows).at, (rows).n * sizeof(*(rows).at)))

/* ---- recording ---------------------------------------------------------------------------- */

uint64_t sw_import_id_of(const struct sw_envelope *env)
{
    uint64_t id;

    return sw_match_id_parse(sw_json_text(env->whole, SW_IMPORT_ID), &id) ? id : 0;
}

/* Returns the id of the file that an "import.retract" names, or 0. */
static uint64_t retracted_file(const struct sw_envelope *env)
{
    struct sw_str letters = env->subject;
    uint64_t id;

    return sw_str_drop_front(&letters, "import/") && sw_match_id_parse(letters, &id) ? id : 0;
}

/* Returns the index of the newest import with this id that is not retracted, or else of the newest
 * retracted one, or SW_NONE. */
static uint32_t find(const struct sw_imports *m, uint64_t id)
{
    uint32_t retracted = SW_NONE;

    for (uint32_t i = m->file.n; id != 0 && i-- > 0;) {
        if (m->file.at[i].id == id && m->file.at[i].retracted == 0)
            return i;
        if (m->file.at[i].id == id && retracted == SW_NONE)
            retracted = i;
    }
    return retracted;
}

/* Deletes the undo records of the imported files with indexes from `from` to `to` - 1, and lowers
 * the file index in the remaining records by `shift`. If that is 0, the files stay in the list, and
 * so do their rows of the kinds IMPORT_UNDONE and IMPORT_KEPT. */
static void delete_details(struct sw_engine *e, uint32_t from, uint32_t to, uint32_t shift)
{
    struct sw_imports *m = &e->feeds->imports;
    uint32_t n = 0;

    for (uint32_t i = 0; i < m->row.n; i++) {
        if (m->row.at[i].file >= from && m->row.at[i].file < to &&
            (shift > 0 || m->row.at[i].effect < IMPORT_UNDONE))
            continue;
        m->row.at[n] = m->row.at[i];
        m->row.at[n++].file = (m->row.at[i].file - shift) % IMPORTS_MAX;
    }
    m->row.n = n;
    n = 0;
    for (uint32_t i = 0; i < m->list.n; i++) {
        if (m->list.at[i].file >= from && m->list.at[i].file < to)
            continue;
        m->list.at[n] = m->list.at[i];
        m->list.at[n++].file -= shift;
    }
    m->list.n = n;
    sw_register_imports_delete(m, from, to, shift);
    sw_holds_delete(m, from, to, shift);
    sw_hold_filter_clear(&e->feeds->hold_filter);
}

/* Forgets the imported files that are too old to be retracted. If the list of imported files has
 * reached its limit, IMPORTS_MAX, forgets at least the oldest eighth of them. */
static void expire(struct sw_engine *e)
{
    struct sw_imports *m = &e->feeds->imports;
    sw_time oldest = e->ctx.received - (sw_time)IMPORT_DAYS * 86400 * SW_SECOND;
    uint32_t n = m->file.n == IMPORTS_MAX ? IMPORTS_MAX / 8 : 0;

    while (n < m->file.n && m->file.at[n].at < oldest)
        n++;
    if (n == 0)
        return;
    delete_details(e, 0, n, n);
    /* A register or a year of backfill leaves tens of megabytes unused. */
    SHRINK(m->row);
    SHRINK(m->entry);
    SHRINK(m->change);
    SHRINK(m->hold);
    m->file.n -= n;
    m->expired += n;
    memmove(m->file.at, m->file.at + n, m->file.n * sizeof(*m->file.at));
    sw_statements_compact(e);
}

static bool is_open(const struct sw_imports *m, uint32_t i)
{
    return i != SW_NONE && m->file.at[i].retracted == 0 && !m->file.at[i].is_complete;
}

uint32_t sw_import_serial(const struct sw_engine *e, uint64_t id)
{
    const struct sw_imports *m = &e->feeds->imports;
    const uint32_t i = find(m, id);

    return id == 0 ? 0 : m->expired + (is_open(m, i) ? i : m->file.n) + 1;
}

bool sw_import_can_be_retracted(const struct sw_engine *e, uint32_t serial)
{
    return serial > e->feeds->imports.expired;
}

bool sw_import_is_retracted(const struct sw_engine *e, uint32_t serial)
{
    const struct sw_imports *m = &e->feeds->imports;

    return serial > m->expired && serial - m->expired <= m->file.n &&
           m->file.at[serial - m->expired - 1].retracted != 0;
}

uint32_t sw_import_open(struct sw_engine *e, uint64_t id, struct sw_str type)
{
    struct sw_imports *m = &e->feeds->imports;
    uint32_t i = find(m, id);

    if (id == 0 || is_open(m, i))
        return i;
    expire(e);
    *SW_ADD(m->file) = (struct sw_import){.id = id,
                                          .at = e->ctx.received,
                                          .type = sw_intern_add(&e->registry.texts, type),
                                          .by = SW_NONE,
                                          .reason = SW_NONE};
    return m->file.n - 1;
}

static void add_row(struct sw_imports *m, uint32_t file, enum sw_import_effect effect,
                    uint32_t subject, uint64_t key)
{
    *SW_ADD(m->row) =
        (struct sw_import_row){key & SW_KEY_MASK, file % IMPORTS_MAX, effect & 15U, subject};
}

uint32_t sw_import_count(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t file = sw_import_open(e, sw_import_id_of(env), env->type);

    if (file != SW_NONE)
        e->feeds->imports.file.at[file].events++;
    return file;
}

enum sw_verdict sw_import_begin(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_imports *m = &e->feeds->imports;
    uint32_t file = find(m, retracted_file(env));

    for (uint32_t i = m->file.n; file != SW_NONE && --i > file;) {
        if (m->file.at[i].entities != 0 && m->file.at[i].retracted == 0 &&
            m->file.at[file].retracted == 0 && !m->file.at[file].is_complete) {
            m->file.at[file].is_complete = true;
            return SW_VERDICT_ACCEPTED;
        }
    }
    return e->ctx.replaying ? SW_VERDICT_ACCEPTED : SW_VERDICT_DUPLICATE;
}

enum sw_recorded sw_import_add_event(struct sw_engine *e, struct sw_history *history,
                                     const struct sw_envelope *env, struct sw_event *ev)
{
    struct sw_imports *m = &e->feeds->imports;
    const enum sw_record_state target =
        ev->reverses == 0 ? SW_RECORD_ABSENT : sw_history_state(history, ev->reverses, NULL);
    const enum sw_recorded was = sw_record_with_member(&e->registry, history, env, ev);

    if (was == SW_RECORDED &&
        (target == SW_RECORD_REVERSED || target == SW_RECORD_REVERSED_AHEAD)) {
        const uint32_t i = sw_intern_add(&m->reversed_again, BYTES_OF(ev->reverses));

        ++*SW_ELEMENT(m->further_reversals, i);
    }
    return was;
}

void sw_import_record(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev)
{
    uint32_t subject = sw_event_subject(ev);
    uint32_t file = find(&e->feeds->imports, sw_import_id_of(env));

    if (file == SW_NONE)
        return;
    add_row(&e->feeds->imports, file, IMPORT_ADDED, subject, ev->key);
    if (ev->reverses != 0 && ev->reverses != ev->key)
        add_row(&e->feeds->imports, file, IMPORT_REVERSED, subject, ev->reverses);
}

void sw_import_record_batch(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_batch_report *declared,
                            const struct sw_full_list *before)
{
    struct sw_imports *m = &e->feeds->imports;
    const struct sw_stream *st = declared->full_list;
    uint32_t file = find(m, sw_import_id_of(env));

    if (file == SW_NONE || m->file.at[file].retracted != 0)
        return;
    add_row(m, file, IMPORT_CLOSED_BATCH, SW_NONE, declared->key);
    if (st == NULL)
        return;
    *SW_ADD(m->list) = (struct sw_import_list){
        .file = file,
        .type = sw_intern_add(&e->registry.texts, st->name),
        .period = sw_period_start(st, declared->day),
        .stated = declared->stated,
        .before = *before,
    };
}

/* ---- the subjects of a file ------------------------------------------------------------------ */

/* Lowers *earliest to `at`. In both, 0 stands for no time. */
static void keep_earliest(sw_time *earliest, sw_time at)
{
    if (at != 0 && (*earliest == 0 || at < *earliest))
        *earliest = at;
}

static void mark_subject(const struct sw_engine *e, struct sw_import_times *times, uint32_t file,
                         uint32_t subject)
{
    const sw_time at = e->feeds->imports.file.at[file].at;
    const struct sw_registry *r = &e->registry;

    if (subject != SW_NONE && !sw_is_area(subject))
        subject = sw_household_after_merges(r, subject);
    if (subject == SW_NONE)
        return;
    if (sw_is_area(subject))
        keep_earliest(&times->whole_area[sw_area_of(subject)], at);
    else
        keep_earliest(&times->household[subject], at);
    for (uint32_t a = sw_place_of(e, subject); a != SW_NONE; a = r->area[a].parent)
        keep_earliest(&times->part_of_area[a], at);
}

/* Finds the subjects of the files with indexes from `from` to `to` - 1: of the retracted ones if
 * `retracted` is set, and else of the others. */
static struct sw_import_times times_of(struct sw_engine *e, uint32_t from, uint32_t to,
                                       bool retracted)
{
    const struct sw_imports *m = &e->feeds->imports;
    struct sw_import_times times = {
        .household = SW_ARENA_ARRAY(&e->arena, sw_time, sw_household_count(e) + 1),
        .whole_area = SW_ARENA_ARRAY(&e->arena, sw_time, sw_area_count(e) + 1),
        .part_of_area = SW_ARENA_ARRAY(&e->arena, sw_time, sw_area_count(e) + 1)};

    for (uint32_t i = 0; i < m->row.n; i++) {
        if (m->row.at[i].file >= from && m->row.at[i].file < to &&
            m->row.at[i].effect != IMPORT_KEPT &&
            (m->row.at[i].effect == IMPORT_UNDONE) == retracted)
            mark_subject(e, &times, m->row.at[i].file, m->row.at[i].subject);
    }
    for (uint32_t i = 0; i < m->entry.n; i++) {
        const struct sw_import_entry *row = &m->entry.at[i];

        if (row->file < from || row->file >= to)
            continue;
        if (row->entity == SW_EHOUSEHOLD)
            mark_subject(e, &times, row->file, row->entry);
        else if (row->entity == SW_EPERSON)
            mark_subject(e, &times, row->file, e->registry.person[row->entry].household);
    }
    return times;
}

struct sw_import_subjects sw_import_subjects_of(struct sw_engine *e, uint64_t id, sw_time began,
                                                sw_time ended)
{
    const struct sw_imports *m = &e->feeds->imports;
    const uint32_t index = find(m, id);
    const uint32_t next = index == SW_NONE ? SW_NONE : index + 1;
    const sw_time first = index == SW_NONE ? e->now : m->file.at[index].at;
    const bool is_again = first < began;
    uint32_t later = next;

    while (is_again && later < m->file.n && m->file.at[later].at < ended)
        later++;
    return (struct sw_import_subjects){.at = is_again ? began : first,
                                       .until = (is_again ? ended : first) + EVALUATED_WITHIN,
                                       .own = times_of(e, index, next, false),
                                       .later = times_of(e, later, m->file.n, false)};
}

struct sw_import_times sw_retracted_subjects_of(struct sw_engine *e, uint64_t id)
{
    const uint32_t index = find(&e->feeds->imports, id);

    return times_of(e, index, index + 1, true);
}

const struct sw_kept_record *sw_kept_records_of(struct sw_engine *e, uint64_t id, uint32_t *n)
{
    const struct sw_imports *m = &e->feeds->imports;
    const uint32_t file = find(m, id);
    struct sw_kept_record *all;

    *n = 0;
    for (uint32_t i = 0; i < m->row.n; i++)
        *n += m->row.at[i].file == file && m->row.at[i].effect == IMPORT_KEPT;
    all = SW_ARENA_ARRAY(&e->arena, struct sw_kept_record, *n + 1);
    for (uint32_t i = 0, k = 0; k < *n; i++) {
        const struct sw_import_row row = m->row.at[i];

        if (row.file != file || row.effect != IMPORT_KEPT)
            continue;
        all[k++] = (struct sw_kept_record){
            .holder = row.key,
            .household = row.subject == SW_NONE || sw_is_area(row.subject)
                             ? SW_NONE
                             : sw_household_after_merges(&e->registry, row.subject)};
    }
    return all;
}

sw_time sw_import_reached_at(const struct sw_engine *e, const struct sw_import_times *times,
                             uint32_t subject)
{
    sw_time at =
        sw_is_area(subject) ? times->part_of_area[sw_area_of(subject)] : times->household[subject];

    for (uint32_t a = sw_place_of(e, subject); a != SW_NONE; a = e->registry.area[a].parent)
        keep_earliest(&at, times->whole_area[a]);
    return at;
}

bool sw_import_raised(const struct sw_engine *e, const struct sw_import_subjects *file,
                      uint32_t subject, sw_time at)
{
    sw_time until = file->until;

    if (at < file->at || sw_import_reached_at(e, &file->own, subject) == 0)
        return false;
    keep_earliest(&until, sw_import_reached_at(e, &file->later, subject));
    return at < until;
}

/* ---- retracting --------------------------------------------------------------------------- */

void sw_retraction_reach(struct sw_engine *e, uint32_t subject)
{
    struct sw_imports *m = &e->feeds->imports;

    add_row(m, m->retraction.file, IMPORT_UNDONE, subject, 0);
    sw_release_causes(e, subject, m->file.at[m->retraction.file].at);
}

void sw_retraction_keep(struct sw_engine *e, uint32_t heir, uint32_t subject)
{
    struct sw_imports *m = &e->feeds->imports;

    m->file.at[m->retraction.file].events--;
    m->file.at[heir].events++;
    add_row(m, m->retraction.file, IMPORT_KEPT, subject, m->file.at[heir].id);
}

uint32_t sw_retraction_heir(struct sw_engine *e, uint64_t key)
{
    const struct sw_imports *m = &e->feeds->imports;
    const uint32_t version = sw_version_index(e, key);
    uint32_t heir = sw_heir_of(m, key);

    if (heir != SW_NONE)
        sw_old_row_hand_over(e, key, m->expired + heir + 1);
    if (heir != SW_NONE || version == SW_NONE || m->retraction.derives == 0)
        return heir;
    EACH_STATEMENT(s, e, version) {
        const uint32_t file = sw_statement_batch(e, s).by.file;

        if (sw_import_can_be_retracted(e, file) && !sw_import_is_retracted(e, file))
            heir = file - m->expired - 1;
    }
    return heir;
}

/* Passes the events and lists that other files hold to those files. A reversal or correction takes
 * with it what it did to the earlier event. */
static void hand_over_events(struct sw_engine *e)
{
    struct sw_imports *m = &e->feeds->imports;

    for (uint32_t i = 0, n = m->row.n; i < n; i++) {
        const struct sw_import_row row = m->row.at[i];
        const bool reverses = i + 1 < n && m->row.at[i + 1].effect == IMPORT_REVERSED;
        uint32_t heir;

        if (row.file != m->retraction.file || row.effect != IMPORT_ADDED)
            continue;
        heir = sw_retraction_heir(e, row.key);
        if (heir == SW_NONE && reverses &&
            (heir = sw_heir_of(m, sw_reversal_hold_key(m->row.at[i + 1].key))) != SW_NONE)
            sw_old_row_hand_over(e, row.key, m->expired + heir + 1);
        if (heir == SW_NONE)
            continue;
        m->row.at[i].file = m->row.at[i + reverses].file = heir % IMPORTS_MAX;
        sw_retraction_keep(e, heir, row.subject);
    }
    for (uint32_t i = 0; i < m->list.n; i++) {
        const uint32_t heir = sw_heir_of(m, sw_list_hold_key(e, &m->list.at[i]));

        if (m->list.at[i].file == m->retraction.file && heir != SW_NONE)
            m->list.at[i].file = heir;
    }
}

/* Marks a subject that has lost an event of the type `st`, and the enclosing areas whose rules read
 * that type, for evaluation by the next ticks. */
static void mark_changed(struct sw_engine *e, uint32_t subject, const struct sw_stream *st)
{
    sw_retraction_reach(e, subject);
    sw_ladder_release(e, subject, st);
    if (sw_is_area(subject)) {
        sw_area_due(e, sw_area_of(subject), st->id, REMOVAL_RETRACTED);
        return;
    }
    sw_follow_retraction(e, subject, st);
    sw_due_today(e, subject, REMOVAL_RETRACTED);
    sw_around_due(e, sw_place_of(e, subject), &e->rules->area_by_stream[st->id], REMOVAL_RETRACTED);
}

/* Returns the household or area whose history now holds the imported event `row`, after any merger
 * of households or move of a person. */
static uint32_t holder_of(struct sw_engine *e, const struct sw_import_row *row)
{
    const struct sw_registry *r = &e->registry;
    uint32_t household;
    uint32_t person;

    if (sw_is_area(row->subject))
        return row->subject;
    household = sw_registry_household(r, sw_intern_text(&r->household_id, row->subject));
    person = sw_history_moved_with(sw_history_of(e, household), row->key);
    if (person == SW_NONE)
        return household;
    /* The event has moved to another household with its person. The old household's history still
     * has a marker with the event's key. Delete it, or a new import of the event would look like a
     * repeat. */
    if (row->effect == IMPORT_ADDED)
        sw_history_forget(sw_history_of(e, household), row->key);
    return r->person[person].household;
}

void sw_retraction_audit(struct sw_engine *e, uint32_t subject, const struct sw_old_values *old)
{
    const struct sw_imports *m = &e->feeds->imports;
    const struct sw_import *file = &m->file.at[m->retraction.file];

    sw_audit_values(
        e,
        (struct sw_audited_change){subject, sw_registry_text(&e->registry, m->retraction.account),
                                   "撤回导入", .import = file->id},
        old);
}

/* Returns a household's facts for the audit trail, if records of this type can set any. */
static struct sw_old_values old_facts_of(struct sw_engine *e, uint32_t subject,
                                         const struct sw_stream *st)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];

    return !sw_is_area(subject) && (st == facts || st->sets == facts)
               ? sw_old_values_of(e, SW_EHOUSEHOLD, subject)
               : SW_NO_OLD_VALUES;
}

static void undo_record(struct sw_engine *e, const struct sw_import_row *row)
{
    const struct sw_schema *s = e->rules->schema;
    uint32_t subject = holder_of(e, row);
    struct sw_history *h = sw_history_of(e, subject);
    uint32_t stream = sw_history_stream_of(h, row->key);
    const struct sw_old_values old =
        stream == SW_NONE ? SW_NO_OLD_VALUES : old_facts_of(e, subject, &s->streams[stream]);

    if (row->effect == IMPORT_ADDED)
        sw_history_retract(h, row->key);
    else
        sw_history_unreverse(h, row->key);
    if (stream == SW_NONE)
        return;
    sw_replace_resolve_stream(&e->registry, &s->streams[stream], h);
    mark_changed(e, subject, &s->streams[stream]);
    sw_retraction_audit(e, subject, &old);
}

/* Takes one of an event's reversals away. Returns true if another remains. */
static bool stays_reversed(struct sw_imports *m, uint64_t key)
{
    const uint32_t i = sw_intern_find(&m->reversed_again, BYTES_OF(key));

    if (i == SW_NONE || m->further_reversals.at[i] == 0)
        return false;
    m->further_reversals.at[i]--;
    return true;
}

/* Undoes one change, unless it is a row's, which derive_rows() follows. A retraction of 4.0 or 4.1
 * is replayed as it was carried out. */
static void undo_row(struct sw_engine *e, struct sw_import_row row)
{
    struct sw_imports *m = &e->feeds->imports;
    const bool stays = row.effect == IMPORT_REVERSED && stays_reversed(m, row.key);

    if (m->retraction.derives != 0) {
        if (sw_version_index(e, row.key) != SW_NONE)
            sw_retraction_reach(e, sw_present_holder(e, row.subject, row.key));
        else if (!stays)
            undo_record(e, &row);
        return;
    }
    if (sw_old_row_release(e, row.key, row.effect == IMPORT_ADDED))
        undo_record(e, &row);
    for (uint32_t i; (i = sw_old_row_take_overruled(e, row.key)) != SW_NONE;)
        undo_record(e, &(struct sw_import_row){.key = sw_version_key(e, i) & SW_KEY_MASK,
                                               .effect = IMPORT_REVERSED,
                                               .subject = sw_version_holder(e, i)});
}

/* Undoes a full list of a retracted file by putting the previous list in force again. That restores
 * the records which the retracted list had removed. */
static void undo_list(struct sw_engine *e, const struct sw_import_list *list)
{
    const struct sw_schema *s = e->rules->schema;
    const struct sw_str type = sw_registry_text(&e->registry, list->type);
    const struct sw_stream *st = sw_schema_stream(s, type);
    uint32_t kind = st != NULL && st->scope == SW_AREA ? AREA_BIT : 0;

    for (uint32_t i = 0; i < e->feeds->imports.list.n;
         /* Each imported list remembers the list that was in force before it, for its own
          * retraction. A later list that remembers the one being retracted must remember that one's
          * predecessor instead. */
         i++) {
        struct sw_import_list *later = &e->feeds->imports.list.at[i];

        if (later->type == list->type && later->period == list->period &&
            later->before.is_part == list->before.is_part && later->before.stated == list->stated)
            later->before = list->before;
    }
    sw_list_retract_shelved(&e->registry, type, list->period, list->stated, &list->before);
    if (st == NULL ||
        !sw_full_list_retract(&e->registry, st, list->period, list->stated, &list->before))
        return;
    for (uint32_t i = 0; i < (kind == 0 ? sw_household_count(e) : sw_area_count(e)); i++) {
        if (sw_replace_resolve_stream(&e->registry, st, sw_history_of(e, kind | i)))
            mark_changed(e, kind | i, st);
    }
    if (!e->ctx.backfill)
        sw_feed_check_short(e, st->feed_number);
}

/* Undoes the events and lists of the file that is being retracted, and takes one from *budget for
 * each event. Returns false if the budget does not suffice. */
static bool undo_events(struct sw_engine *e, uint32_t *budget)
{
    struct sw_imports *m = &e->feeds->imports;
    struct sw_retraction *r = &m->retraction;

    /* Undo the events that the file added before undoing its reversals. Otherwise, if the same file
     * both added and reversed an event, the history would keep a reversal that cancels the event
     * when it is imported again. */
    for (; r->effect <= IMPORT_CLOSED_BATCH; r->effect++, r->row = 0) {
        for (; r->row < m->row.n; r->row++) {
            const struct sw_import_row *row = &m->row.at[r->row];

            if (row->file != r->file || row->effect != r->effect)
                continue;
            if (*budget == 0)
                return false;
            --*budget;
            if (r->effect == IMPORT_CLOSED_BATCH)
                sw_history_forget(&e->registry.keys, row->key);
            else
                undo_row(e, *row);
        }
        for (uint32_t i = m->list.n; r->effect == IMPORT_CLOSED_BATCH && i-- > 0;) {
            if (m->list.at[i].file == r->file)
                undo_list(e, &m->list.at[i]);
        }
    }
    return true;
}

/* Derives the rows of the file that is being retracted again, and takes one from *budget for each.
 * Returns false if the budget does not suffice. */
static bool derive_rows(struct sw_engine *e, uint32_t *budget)
{
    struct sw_retraction *r = &e->feeds->imports.retraction;

    if (r->derives == 0)
        sw_old_rows_retracted(e);
    for (uint32_t i; (i = sw_deferred_next(e, SW_ANY_BATCH, &r->deferred)) != SW_NONE; --*budget) {
        struct sw_record_changes all;

        if (*budget == 0)
            return false;
        all = sw_settle(e, i);
        for (size_t k = 0; k < all.n; k++) {
            const struct sw_record_change *c = &all.at[k];
            const struct sw_old_values old = old_facts_of(e, c->holder, c->stream);

            sw_record_change_apply(e, c);
            if (!sw_is_area(c->holder))
                sw_seen_add(e, c->stream->id, c->holder);
            mark_changed(e, c->holder, c->stream);
            sw_retraction_audit(e, c->holder, &old);
        }
    }
    return true;
}

static void undo_slice(struct sw_engine *e, uint32_t budget)
{
    struct sw_imports *m = &e->feeds->imports;
    uint32_t file = m->retraction.file;

    m->retraction.slices++;
    if (!undo_events(e, &budget) || !derive_rows(e, &budget) || !sw_register_import_undo(e, budget))
        return;
    delete_details(e, file, file + 1, 0);
    if (m->retraction.has_places != 0)
        sw_places_prune(e);
    m->retraction = (struct sw_retraction){0};
    if (!e->ctx.replaying)
        /* A hazard warning that the retracted file had cancelled is in force again, so the timers
         * for expiry are set again. */
        sw_expiries_plan(e);
}

uint32_t sw_retraction_progress(const struct sw_engine *e)
{
    return e->feeds->imports.retraction.slices;
}

void sw_retraction_continue(struct sw_engine *e)
{
    if (sw_retraction_progress(e) > 0)
        undo_slice(e, UNDONE_PER_INPUT);
}

void sw_retraction_finish(struct sw_engine *e)
{
    if (sw_retraction_progress(e) > 0)
        undo_slice(e, UINT32_MAX);
}

enum sw_import_standing sw_import_standing(const struct sw_engine *e, uint64_t id)
{
    uint32_t i = find(&e->feeds->imports, id);

    return i == SW_NONE                                  ? SW_IMPORT_UNKNOWN
           : e->feeds->imports.file.at[i].retracted == 0 ? SW_IMPORT_STANDS
                                                         : SW_IMPORT_RETRACTED;
}

/* Refuses the retraction of the file that the event's subject names, if it is not
 * possible. Returns SW_VERDICT_ACCEPTED otherwise. */
static enum sw_verdict check_retraction(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_imports *m = &e->feeds->imports;
    const struct sw_str author = sw_json_text(env->whole, SW_AUTHOR);
    const uint32_t i = find(m, retracted_file(env));

    if (i == SW_NONE)
        return sw_refuse(
            e, SW_REFUSED_UNKNOWN_SUBJECT,
            _("no events are on record for this file: it was changed after the import, "
              "brought nothing new, or is older than %d days; see shouwang upload list"),
            IMPORT_DAYS);
    if (m->file.at[i].retracted != 0)
        return sw_refuse(e, SW_REFUSED_CONFLICT, _("this file is retracted already"));
    if (author.n == 0 || sw_is_administrator(e, author))
        return SW_VERDICT_ACCEPTED;
    if (sw_import_is_staff_list(e, &m->file.at[i]))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("only the operator can retract a list of staff"));
    if ((m->file.at[i].entities & SW_STAFF_ENTITIES) != 0 &&
        !sw_has_permission(e, e->ctx.author.cadre, SW_PERMISSION_MANAGE, SW_NONE))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("only a person with the permission manage can retract a duty roster"));
    return SW_VERDICT_ACCEPTED;
}

static void report_retraction(struct sw_engine *e, const struct sw_import *file)
{
    char day[SW_DATE_SIZE];

    sw_change_report(e, SW_NONE,
                     sw_arena_printf(&e->arena, "撤回了%s导入的表格，共%u条记录",
                                     sw_date_format(sw_local_day(e, file->at), day), file->events));
}

enum sw_verdict sw_import_retract(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_imports *m = &e->feeds->imports;
    uint32_t i = find(m, retracted_file(env));
    struct sw_str by, reason;
    enum sw_verdict verdict;
    struct sw_import *file;

    if (sw_is_repeated_event(e, &e->registry.keys, env, &verdict))
        return verdict;
    e->ctx.why = sw_command_read_author(env, &by, &reason, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    if (!e->ctx.replaying && check_retraction(e, env) != SW_VERDICT_ACCEPTED)
        return SW_VERDICT_REJECTED;
    file = i == SW_NONE ? NULL : &m->file.at[i];
    sw_remember_event(e, env);
    if (file == NULL)
        /* The file can be unknown only in a replay of the log, after retention has purged its
         * events, so there is nothing to retract. */
        return SW_VERDICT_ACCEPTED;
    file->retracted = e->ctx.received;
    file->by = sw_intern_add(&e->registry.texts, by);
    file->reason = sw_intern_add(&e->registry.texts, reason);
    m->retraction = (struct sw_retraction){
        .file = i,
        .entries = m->entry.n,
        .changes = m->change.n,
        .has_places = sw_json_is_true(env->whole, SW_WITH_PLACES),
        .derives = sw_json_is_true(env->whole, SW_ROW_STATES),
        .account = e->ctx.author.unix_account.n == 0
                       ? file->by
                       : sw_intern_add(&e->registry.texts, e->ctx.author.unix_account)};
    sw_holds_sort(m);
    hand_over_events(e);
    sw_register_import_hand_over(e);
    sw_pending_retract(e, sw_str_sub(env->subject, strlen("import/"), env->subject.n));
    sw_versions_defer_retracted(e);
    report_retraction(e, file);
    undo_slice(e, UNDONE_PER_INPUT);
    return SW_VERDICT_ACCEPTED;
}

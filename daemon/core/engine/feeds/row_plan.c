/* row_plan.c - turns a table's row into the events that bring the county's records up to date with
 * it. Only those events are logged, so a replay compares nothing. Start at sw_row_plan().
 *
 * A row is older than the current version if its table has an earlier date, or if it equals a
 * superseded version and its table is not dated later. Where a date is missing, content that was
 * never seen counts as newer. An unchanged row is not logged, so it renews no date.
 *
 * Known limits: if a pending row's file is retracted between two others, two versions count until
 * the row comes again. Of two different rows with one new key, the first counts. A file that reuses
 * a pending row's key replaces that row. Retracting a file brings an earlier version back only if
 * no later one exists. */
#include "base/text/i18n.h"
#include "core/engine/feeds/feeds_internal.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/imported.h"
#include "core/model/register/references.h"
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/replace.h>

struct row {
    const struct sw_engine *e;
    struct sw_arena *arena;
    sw_erasure_test *is_erased;
    struct sw_str text;
    struct sw_envelope env;
    struct sw_event ev;
    /* The event as the parser wrote it, if that has SW_ROW_RESETTLES. `env` is the bill alone. */
    struct sw_envelope offered;
    struct sw_str resettles;     /* the value of that attribute, once the bill is taken as such */
    struct sw_row_version place; /* whom the row is about now */
    uint32_t origin;             /* from sw_row_origin() */
    uint64_t key;    /* of the first version of the row, or of the row that it reverses */
    uint32_t newest; /* the index of that row's newest version, or SW_NONE */
    struct sw_found_version current; /* the newest version that is not absent, if there is one */
    bool is_subscribed;
    struct sw_table_match *table; /* or NULL */
    struct sw_row_plan plan;
};

/* ---- writing events ----------------------------------------------------------------------- */

static void add(struct row *r, struct sw_str event)
{
    r->plan.event[r->plan.n++] = event;
}

static struct sw_str id_of(const struct row *r, uint64_t key)
{
    struct sw_buf id = {0};

    sw_event_keyed_id(&r->e->registry, r->env.source, key, &id);
    return sw_buf_move(&id, r->arena);
}

/* Checks whether a history, which may be NULL, has any trace of an event. */
static bool knows(const struct sw_history *history, uint64_t key)
{
    return history != NULL && (sw_history_has(history, key) ||
                               sw_history_state(history, key, NULL) != SW_RECORD_ABSENT);
}

/* Returns the first key, of a numbered series that derives from `base`, which neither the index nor
 * `history` knows. `history` may be NULL. */
static uint64_t unused_key(const struct row *r, const char *series, uint64_t base,
                           const struct sw_history *history)
{
    for (uint32_t n = 2;; n++) {
        const uint64_t key = sw_event_key(
            &r->e->registry, r->env.source,
            sw_arena_printf(r->arena, "%s %llx %u", series, (unsigned long long)base, n));

        if (sw_version_index(r->e, key) == SW_NONE && !knows(history, key))
            return key;
    }
}

/* Adds the row as the version `key`, which corrects the version `reverses` unless that is 0. */
static void add_version(struct row *r, uint64_t key, uint64_t reverses)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    if (key == r->key && reverses == 0) {
        add(r, r->text);
        return;
    }
    sw_jw_object(&w);
    sw_jw_member(&w, "id", id_of(r, key));
    if (reverses != 0)
        sw_jw_member(&w, "reverses", id_of(r, reverses));
    if (r->resettles.n > 0)
        sw_jw_member(&w, SW_ROW_RESETTLES, r->resettles);
    for (const struct sw_json *m = r->env.whole->first; m != NULL; m = m->next) {
        sw_jw_key_str(&w, sw_str_is(m->key, "id") ? SW_STR(SW_ROW_ID) : m->key);
        sw_jw_value(&w, m);
    }
    sw_jw_end(&w);
    add(r, sw_buf_move(&text, r->arena));
}

static struct sw_envelope read_pending(const struct row *r, const struct sw_pending_event *p)
{
    struct sw_envelope env;
    struct sw_err err;

    (void)sw_envelope_read(r->arena, (struct sw_str){p->body, p->n}, &env, &err);
    return env;
}

/* Returns an envelope with the type and subject of a version that counts. */
static struct sw_envelope address_of(const struct row *r, const struct sw_found_version *f)
{
    const struct sw_registry *reg = &r->e->registry;
    const uint32_t person = sw_version_at(r->e, f->index)->person;
    const char *kind = "household";
    struct sw_str id;

    if (f->pending != NULL)
        return read_pending(r, f->pending);
    if (sw_is_area(f->holder)) {
        kind = "area";
        id = sw_area_code(reg, sw_area_of(f->holder));
    } else if (person != SW_NONE && reg->person[person].household == f->holder) {
        kind = "person";
        id = sw_intern_text(&reg->person_id, person);
    } else {
        id = sw_household_id(r->e, f->holder);
    }
    return (struct sw_envelope){
        .type = r->e->rules->schema->streams[sw_history_stream_of(f->history, f->key)].name,
        .subject = sw_arena_printf(r->arena, "%s/%.*s", kind, SW_STR_ARG(id))};
}

static void copy_attribute(struct sw_jw *w, const struct sw_envelope *from, const char *name)
{
    const struct sw_json *value = from->whole == NULL ? NULL : sw_json_get(from->whole, name);

    if (value == NULL)
        return;
    sw_jw_key(w, name);
    sw_jw_value(w, value);
}

static struct sw_str retraction_of(const struct row *r, const struct sw_found_version *f,
                                   bool is_refund)
{
    static const char *const of_person[] = {SW_NAME_KEY, "personbirth", "personarea", SW_BY_NUMBER};
    static const char *const of_sender[] = {SW_SUBSCRIPTION, SW_IMPORT_ID, SW_AUTHOR,
                                            SW_TABLE_TIME};
    const struct sw_envelope old = address_of(r, f);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_cloudevent_begin(&w, id_of(r, unused_key(r, "retraction", f->key, f->history)),
                        r->env.source, old.type, old.subject);
    sw_jw_member(&w, "reverses", id_of(r, f->key));
    sw_jw_member(&w, SW_ROW_ID, id_of(r, r->key));
    sw_jw_flag(&w, SW_ROW_VOID, !is_refund);
    for (size_t i = 0; i < SW_COUNTOF(of_person); i++)
        copy_attribute(&w, &old, of_person[i]);
    for (size_t i = 0; i < SW_COUNTOF(of_sender); i++)
        copy_attribute(&w, &r->env, of_sender[i]);
    sw_jw_end(&w);
    return sw_buf_move(&text, r->arena);
}

/* Retracts the stored versions of a table's row that are still in effect, except the one whose
 * event has the key `spared`. */
static void retract_others(struct row *r, uint64_t spared, bool is_refund)
{
    for (uint32_t i = r->newest; i != SW_NONE && r->plan.n < SW_ROW_EVENTS_MAX - 1;
         i = sw_version_before(r->e, i)) {
        struct sw_found_version f;

        if (sw_version_key(r->e, i) == spared)
            continue;
        f = sw_version_find(r->e, i, r->place.holder);
        if (f.state == SW_RECORD_LIVE)
            add(r, retraction_of(r, &f, is_refund));
    }
}

struct sw_str sw_row_retraction(const struct sw_engine *e, struct sw_str source, uint64_t version,
                                struct sw_arena *arena)
{
    const uint32_t i = sw_version_index(e, version);
    struct row r = {.e = e, .arena = arena, .env.source = source};

    if (i == SW_NONE)
        return SW_STR("");
    r.key = sw_version_key(e, sw_version_at(e, i)->first);
    r.current = sw_version_find(e, i, SW_NONE);
    return r.current.state == SW_RECORD_LIVE ? retraction_of(&r, &r.current, false) : SW_STR("");
}

/* ---- comparing ---------------------------------------------------------------------------- */

static void find_versions(struct row *r)
{
    r->key = r->ev.has_data ? r->ev.key : r->ev.reverses;
    r->newest = sw_version_newest(r->e, sw_version_index(r->e, r->key));
    for (uint32_t i = r->newest; i != SW_NONE; i = sw_version_before(r->e, i)) {
        r->is_subscribed |= sw_version_at(r->e, i)->is_subscribed;
        if (r->current.state == SW_RECORD_ABSENT)
            r->current = sw_version_find(r->e, i, r->place.holder);
    }
}

static bool has_same_subject(const struct row *r)
{
    return sw_version_at(r->e, r->current.index)->subject == r->place.subject;
}

/* Checks whether the row's event would go where its current version is. */
static bool has_same_holder(const struct row *r)
{
    return r->current.holder == r->place.holder &&
           (r->place.holder != SW_NONE || has_same_subject(r));
}

static bool has_data_of(const struct row *r, const struct sw_envelope *old)
{
    return sw_str_eq(old->subject, r->env.subject) &&
           sw_json_digest(r->e->registry.key, old->data) ==
               sw_json_digest(r->e->registry.key, r->env.data);
}

/* Checks whether the row says what its current version says. A change of the register, such as a
 * corrected identity number, is no change of the row and must not take a bill from its family. */
static bool is_unchanged(const struct row *r)
{
    const uint32_t field = sw_stream_person(r->ev.stream);
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_event ev = r->ev;

    if (r->current.state < SW_RECORD_REVERSED || (!has_same_holder(r) && !has_same_subject(r)))
        return false;
    if (r->current.pending != NULL) {
        const struct sw_envelope old = read_pending(r, r->current.pending);

        return has_same_holder(r) && has_data_of(r, &old) && sw_local_day(r->e, old.time) == ev.day;
    }
    if (ev.missing.n > 0 && field != SW_NONE) {
        ev.value = memcpy(value, ev.value, ev.stream->n_fields * sizeof(*value));
        value[field].i = sw_version_at(r->e, r->current.index)->person;
    }
    return sw_history_says(r->current.history, r->current.key, &ev);
}

/* Checks whether the row says what the version with this index says. */
static bool equals_version(const struct row *r, uint32_t index)
{
    struct row other = *r;

    other.current = sw_version_find(r->e, index, r->place.holder);
    return is_unchanged(&other);
}

/* Checks whether a table has said the same of this row before, and was superseded. */
static bool was_superseded(const struct row *r)
{
    for (uint32_t i = r->newest; i != SW_NONE; i = sw_version_before(r->e, i)) {
        const enum sw_record_state state = sw_version_find(r->e, i, r->place.holder).state;

        if (state != SW_RECORD_ABSENT && state != SW_RECORD_LIVE &&
            (r->ev.has_data ? equals_version(r, i) : sw_version_at(r->e, i)->is_voided))
            return true;
    }
    return false;
}

/* Checks whether a file's row is older than the version with this index. A subscription's row is
 * always current. */
static bool is_older_than(const struct row *r, uint32_t index)
{
    const struct sw_row_version *v = sw_version_at(r->e, index);
    const sw_time stated = r->place.stated * SW_SECOND;
    const sw_day day = sw_local_day(r->e, v->stated * SW_SECOND);

    if (r->origin != ROW_OF_FILE || (r->place.is_dated && r->place.stated > v->stated))
        return false;
    if (r->place.is_dated && v->is_dated && r->place.stated < v->stated &&
        stated != sw_zone_midnight(r->e->rules->schema->zone, day))
        return true;
    return was_superseded(r);
}

/* Returns by how many fen the row exceeds its current version, which is in a history. A missing
 * amount counts as 0. */
static int64_t amount_change(const struct row *r)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.buffer = value, .stream = r->ev.stream->id, .need = UINT64_MAX};
    const struct sw_event old = {.stream = r->ev.stream, .value = value, .has_data = true};
    struct sw_record_marks marks;
    int64_t before = 0, after = 0;

    sw_history_open(r->current.history, &c);
    while (sw_history_next_marked(old.stream, &c, &marks)) {
        if (marks.key == r->current.key)
            (void)sw_event_amount(&old, &before);
    }
    (void)sw_event_amount(&r->ev, &after);
    return after - before;
}

/* Checks whether the row shares only its key with a family's record, as when two hospitals number
 * their bills alike. */
static bool reuses_key(const struct row *r)
{
    int64_t fen;

    return r->current.history != NULL && !has_same_subject(r) && r->ev.day != r->current.day &&
           (!sw_event_amount(&r->ev, &fen) || amount_change(r) != 0);
}

/* Checks whether a subscribed row is only counted. A later read brings it again, once its person
 * is registered. */
static bool is_slight_and_unregistered(const struct row *r)
{
    const struct sw_stream *st = r->ev.stream;
    int64_t fen;

    if (r->origin == ROW_OF_FILE)
        return false;
    if (r->is_erased(r->e, &r->env))
        return true;
    if (r->ev.missing.n == 0 || r->ev.doubt > SW_DOUBT_UNKNOWN ||
        sw_json_is_true(r->env.whole, SW_ROW_LARGE))
        return false;
    if (st->large != 0)
        return !sw_event_amount(&r->ev, &fen) || fen / 100 < st->large;
    return !sw_stream_can_raise_red(r->e, st->id);
}

/* Checks whether a refund stands against the row. A subscription's table overrules a file's refund,
 * and one that it no longer has itself. */
static bool is_refunded(const struct row *r)
{
    uint32_t by;

    if (r->current.state == SW_RECORD_ABSENT || r->current.state == SW_RECORD_LIVE)
        return false;
    by = sw_version_at(r->e, r->current.index)->refunded_by;
    return by != 0 && (r->origin == ROW_OF_FILE || (by != ROW_OF_FILE && by != r->origin));
}

/* ---- planning ----------------------------------------------------------------------------- */

static void remark(const struct row *r, enum sw_row_remark what)
{
    if (r->table != NULL)
        r->table->remark = what;
}

/* Leaves the row out if it is older than the version with this index, and then returns true. */
static bool skip_if_older(const struct row *r, uint32_t index, bool is_worse)
{
    if (!is_older_than(r, index))
        return false;
    /* One account could otherwise hide a department's bill behind a small one with a later date. */
    if (is_worse && r->place.is_of_department && !sw_version_at(r->e, index)->is_of_department &&
        !was_superseded(r))
        return false;
    remark(r, is_worse ? SW_REMARK_OUTDATED_WORSE : SW_REMARK_OUTDATED);
    return true;
}

/* Refuses a file's change of a subscribed row, and then returns true. */
static bool refuse_if_subscribed(struct row *r)
{
    if (r->origin == ROW_OF_FILE && r->is_subscribed)
        r->plan.conflict = _("the department's own table, to which the county subscribes, says "
                             "something else about this row; have it corrected there");
    return r->plan.conflict != NULL;
}

/* Checks whether a file's reversal does its work as the parser wrote it. It then keeps its id. */
static bool reverses_as_written(const struct row *r)
{
    return r->current.state == SW_RECORD_ABSENT ||
           (r->current.key == r->key && has_same_holder(r) &&
            (r->current.state != SW_RECORD_LIVE || !knows(r->current.history, r->ev.key)));
}

/* Returns the amount, in fen, of the current version, which counts. Returns 0 if it has none. */
static int64_t current_amount(const struct row *r)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.buffer = value, .need = UINT64_MAX, .stream = r->ev.stream->id};
    const struct sw_event bill = {.stream = r->ev.stream, .has_data = true, .value = value};
    struct sw_record_marks marks;
    int64_t fen;

    if (r->current.pending != NULL)
        return r->current.pending->amount;
    sw_history_open(r->current.history, &c);
    while (sw_history_next_marked(bill.stream, &c, &marks)) {
        if (marks.key == r->current.key && sw_event_amount(&bill, &fen))
            return fen;
    }
    return 0;
}

static bool is_partial_refund(const struct row *r)
{
    int64_t yuan;

    return r->current.state == SW_RECORD_LIVE &&
           sw_str_int(sw_json_text(r->env.whole, SW_ROW_REFUND_YUAN), &yuan) &&
           yuan < current_amount(r) / 100;
}

static void plan_reversal(struct row *r)
{
    if (is_partial_refund(r)) {
        r->plan.conflict = _("this refund is less than its bill, which still counts in full");
        return;
    }
    if (r->current.state == SW_RECORD_LIVE && refuse_if_subscribed(r))
        return;
    if (r->current.state == SW_RECORD_LIVE && sw_json_is_true(r->env.whole, SW_ROW_VOID) &&
        skip_if_older(r, r->current.index, false))
        return;
    if (r->origin == ROW_OF_FILE && !r->is_subscribed && reverses_as_written(r))
        add(r, r->text);
    else
        retract_others(r, 0, !sw_json_is_true(r->env.whole, SW_ROW_VOID));
}

/* Repeats the current version where the engine has to hear of that: a file's repeat may bear on
 * another account's edit, and a subscription's first one is a sighting. */
static void plan_repeat(struct row *r)
{
    if (r->origin == ROW_OF_FILE ? has_same_holder(r)
                                 : !sw_version_is_seen(r->e, r->current.index, r->origin))
        add_version(r, r->current.key, 0);
    if (r->origin != ROW_OF_FILE || !r->is_subscribed)
        retract_others(r, r->current.key, false);
}

/* Returns the key for a new version. That of a dropped or retracted one is used again, unless a
 * moving person has left a trace of it in the household. */
static uint64_t next_version_key(const struct row *r)
{
    const struct sw_history *history =
        r->place.holder == SW_NONE ? NULL : sw_history_of(r->e, r->place.holder);
    const bool is_first = r->current.state == SW_RECORD_ABSENT;
    const uint64_t key = is_first ? r->key : sw_version_key(r->e, r->newest);

    if (r->newest == SW_NONE ||
        ((is_first || r->current.index != r->newest) && !knows(history, key)))
        return key;
    return unused_key(r, "version", r->key, history);
}

/* Checks whether a stored row goes on counting in place of this one, which stands for it. */
static bool twin_stays(const struct row *r, const struct sw_twin *twin)
{
    if (sw_version_is_seen(r->e, twin->index, r->origin))
        return false;
    /* Two subscriptions must not take a row from each other at every read. */
    if (sw_version_at(r->e, twin->index)->is_subscribed)
        return r->origin == ROW_OF_FILE || r->newest != SW_NONE;
    if (r->origin == ROW_OF_FILE && r->place.is_keyless && equals_version(r, twin->index))
        return true;
    return skip_if_older(r, twin->index, twin->excess > 0);
}

/* Plans a row that does not count yet, if it stands for a stored row with another key or has to
 * wait for a later round. Returns false otherwise. */
static bool plan_twin(struct row *r)
{
    const struct sw_twin twin = sw_twin_find(r->e, r->table, &r->env, &r->ev, r->arena);

    if (twin.likeness == SW_UNLIKE)
        return false;
    if (twin.likeness > r->table->round) {
        remark(r, SW_REMARK_POSTPONED);
        return true;
    }
    if (!twin.is_certain && !r->table->corrects) {
        remark(r, twin.excess == 0 ? SW_REMARK_MAY_REPEAT : SW_REMARK_MAY_CORRECT);
        return false;
    }
    sw_table_note_twin(r->e, r->table, &twin);
    if (!twin_stays(r, &twin))
        add_version(r, next_version_key(r), sw_version_key(r->e, twin.index));
    return true;
}

/* Plans a new bill as the correction of the one that its table refunds or voids, so that the family
 * never has both or neither. Returns false unless that bill counts, and is about to end. */
static bool plan_resettlement(struct row *r)
{
    struct row refund = {
        .e = r->e, .arena = r->arena, .env = r->offered, .place = r->place, .origin = r->origin};
    struct sw_str how;

    if (r->offered.reverses.n == 0 || r->place.holder == SW_NONE)
        return false;
    how = sw_json_text(r->offered.whole, SW_ROW_RESETTLES);
    refund.ev.stream = r->ev.stream;
    refund.ev.reverses = sw_event_key(&r->e->registry, r->env.source, r->offered.reverses);
    find_versions(&refund);
    if (refund.current.state != SW_RECORD_LIVE || !has_same_holder(&refund) ||
        sw_version_at(r->e, refund.current.index)->person != r->place.person ||
        refund.current.day > r->ev.day)
        return false;
    if (is_partial_refund(&refund) || refuse_if_subscribed(&refund) ||
        (sw_str_is(how, "void") && is_older_than(&refund, refund.current.index)))
        return false;
    r->resettles = how;
    add_version(r, next_version_key(r), refund.current.key);
    return true;
}

/* Checks whether the row would give a family a record, or a higher amount. */
static bool is_worse(const struct row *r)
{
    int64_t fen;

    return r->current.state != SW_RECORD_LIVE || !has_same_holder(r) ||
           !sw_event_amount(&r->ev, &fen) || fen > current_amount(r);
}

/* Checks whether the row's current version is about another member. One that has counted without
 * its person is about nobody else. */
static bool has_other_person(const struct row *r)
{
    const uint32_t person = sw_version_at(r->e, r->current.index)->person;

    return person != SW_NONE && person != r->place.person;
}

static void plan_change(struct row *r)
{
    const bool is_live = r->current.state == SW_RECORD_LIVE;
    uint64_t corrected = 0;

    if (refuse_if_subscribed(r))
        return;
    if (sw_json_is_true(r->env.whole, SW_ROW_ROUNDED)) {
        add(r, r->text); /* the history refuses it if this family has another row with the key */
        return;
    }
    if (is_live && r->current.history != NULL && r->ev.missing.n > 0 && has_same_subject(r)) {
        r->plan.conflict = _("this row has changed, but no longer matches a registered person; its "
                             "earlier version still counts");
        return;
    }
    if (is_live && r->origin == ROW_OF_FILE && reuses_key(r)) {
        r->plan.conflict = _("a row with another person, date and amount has this number already; "
                             "correct the number, or void that row first");
        return;
    }
    r->plan.is_unregistered = is_slight_and_unregistered(r);
    if (r->current.state == SW_RECORD_ABSENT && !r->plan.is_unregistered && plan_resettlement(r))
        return;
    if (!is_live && !r->plan.is_unregistered && r->table != NULL && plan_twin(r))
        return;
    if (r->current.state != SW_RECORD_ABSENT && skip_if_older(r, r->current.index, is_worse(r)))
        return;
    /* Within a household too, a correction stays with one person, who may move or be erased. */
    if (is_live && !r->plan.is_unregistered && has_same_holder(r) && !has_other_person(r))
        corrected = r->current.key;
    /* The new version comes first, so that a case does not end in between. */
    if (!r->plan.is_unregistered)
        add_version(r, next_version_key(r), corrected);
    retract_others(r, corrected, false);
}

static void plan_report(struct row *r)
{
    if (r->origin != ROW_OF_FILE && sw_json_is_true(r->env.whole, SW_ROW_REFUNDED))
        return;
    if (!is_refunded(r)) {
        if (r->current.state == SW_RECORD_LIVE && is_unchanged(r))
            plan_repeat(r);
        else
            plan_change(r);
    } else if (r->current.state == SW_RECORD_REVERSED_AHEAD ? has_same_holder(r)
                                                            : is_unchanged(r)) {
        plan_repeat(r);
    } else {
        r->plan.conflict = _("this row's number was refunded with another person, date or amount");
    }
}

/* Checks whether a subscribed list's entry is in force already. An entry without a date has that of
 * its read; it is stated again once a month, so that it does not age out of the rules' windows. */
static bool is_listed(const struct row *r)
{
    const struct sw_engine *e = r->e;
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.buffer = value, .stream = r->ev.stream->id};
    struct sw_record_marks marks;
    struct sw_event ev = r->ev;

    for (uint32_t i = 0; r->place.holder == SW_NONE && i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);
        struct sw_envelope old;

        if (p->stream != c.stream || p->identity != ev.identity_hash)
            continue;
        old = read_pending(r, p);
        if (has_data_of(r, &old))
            return true;
    }
    if (r->place.holder == SW_NONE)
        return false;
    sw_history_open(sw_history_of(e, r->place.holder), &c);
    while (sw_history_next_marked(ev.stream, &c, &marks)) {
        const bool is_recent =
            r->ev.day == e->today && sw_civil_of(e->today).day > e->today - c.day;

        ev.day = is_recent ? c.day : r->ev.day;
        if (sw_history_says(sw_history_of(e, r->place.holder), marks.key, &ev))
            return true;
    }
    return false;
}

/* Returns the key of the statement that a new row corrects, or 0. Tables are dated only by the day
 * or month, so a corrected one often has the date of the first. The later import then counts. */
static uint64_t corrected_statement(const struct row *r)
{
    const struct sw_history *history =
        r->place.holder == SW_NONE ? NULL : sw_history_of(r->e, r->place.holder);

    if (history == NULL || !r->ev.has_data || knows(history, r->key))
        return 0;
    return sw_tied_statement(history, &r->ev);
}

/* Plans an entry of a list (`replaces:`), in which newer statements supersede older ones. */
static void plan_statement(struct row *r)
{
    r->plan.is_unregistered = is_slight_and_unregistered(r);
    if (r->origin == ROW_OF_FILE || !r->ev.has_data || (!r->plan.is_unregistered && !is_listed(r)))
        add_version(r, r->key, corrected_statement(r));
}

/* Separates a new settlement from its reference to the bill that it replaces. Returns false for any
 * other correction. */
static bool separate_bill(struct row *r)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_err err;

    if (sw_json_text(r->env.whole, SW_ROW_RESETTLES).n == 0)
        return false;
    r->offered = r->env;
    sw_jw_object(&w);
    for (const struct sw_json *m = r->env.whole->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, "reverses") || sw_str_is(m->key, SW_ROW_RESETTLES) ||
            sw_str_is(m->key, SW_ROW_REFUND_YUAN))
            continue;
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    sw_jw_end(&w);
    r->text = sw_buf_move(&text, r->arena);
    return sw_envelope_read(r->arena, r->text, &r->env, &err) == SW_ACCEPTED;
}

/* Reads the event. Returns false unless it is a valid row that has not been planned yet. */
static bool read_row(struct row *r, sw_time now)
{
    struct sw_err err;

    return sw_str_has(r->text, "\"" SW_TABLE_SOURCE) &&
           sw_envelope_read(r->arena, r->text, &r->env, &err) == SW_ACCEPTED &&
           sw_str_starts(r->env.source, SW_STR(SW_TABLE_SOURCE)) &&
           sw_json_get(r->env.whole, SW_ROW_ID) == NULL &&
           (r->env.data == NULL || r->env.reverses.n == 0 || separate_bill(r)) &&
           (sw_event_read(r->arena, r->e->rules->schema, &r->e->registry, &r->env, now, &r->ev,
                          &err) == SW_ACCEPTED ||
            r->ev.missing.n > 0);
}

struct sw_row_plan sw_row_plan(const struct sw_engine *e, struct sw_table_match *table,
                               struct sw_str event, sw_time now, sw_erasure_test *is_erased,
                               struct sw_arena *arena)
{
    struct row r = {.e = e, .arena = arena, .is_erased = is_erased, .table = table, .text = event};

    if (!read_row(&r, now)) {
        add(&r, r.text);
        return r.plan;
    }
    r.origin = sw_row_origin(e, &r.env);
    r.place = sw_version_of_event(e, &r.env, &r.ev);
    find_versions(&r);
    if (table != NULL)
        sw_table_note_row(e, table, r.key);
    if (r.ev.stream->replaces != SW_REPLACES_NONE)
        plan_statement(&r);
    else if (r.ev.has_data)
        plan_report(&r);
    else
        plan_reversal(&r);
    return r.plan;
}

/* Checks whether a row with a new id gives other values for what is stored: for an entry of a list,
 * or for a fact on the same day. */
static bool contradicts_stored(const struct row *r)
{
    const struct sw_stream *st = r->ev.stream;
    const bool is_statement = st->replaces != SW_REPLACES_NONE;
    const uint32_t person = sw_stream_person(st);
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.buffer = value, .stream = st->id, .need = UINT64_MAX};
    struct sw_record_marks marks;
    struct sw_event ev = r->ev;
    bool differs = false;

    if (!ev.has_data || r->place.holder == SW_NONE || (!is_statement && st->sets == NULL))
        return false;
    sw_history_open(sw_history_of(r->e, r->place.holder), &c);
    while (sw_history_next_marked(st, &c, &marks)) {
        if ((!is_statement && c.day != r->ev.day) ||
            (r->place.person != SW_NONE && value[person].i != r->place.person))
            continue;
        ev.day = c.day;
        differs |= !sw_history_says(sw_history_of(r->e, r->place.holder), marks.key, &ev);
    }
    return differs && !is_listed(r);
}

enum sw_row_impact sw_row_impact_of(const struct sw_engine *e, struct sw_table_match *table,
                                    struct sw_str event, sw_time now, struct sw_arena *arena)
{
    struct row r = {.e = e, .arena = arena, .text = event};
    struct sw_err err;

    if (sw_registry_resolve(&e->registry, arena, e->rules->schema, &r.text, &err) != SW_ACCEPTED ||
        !read_row(&r, now) || sw_json_is_true(r.env.whole, SW_ROW_REFUNDED) ||
        sw_json_is_true(r.env.whole, SW_ENDS_ENTRY))
        return SW_IMPACT_NONE;
    r.place = sw_version_of_event(e, &r.env, &r.ev);
    find_versions(&r);
    sw_table_note_row(e, table, r.key);
    if (r.current.state != SW_RECORD_LIVE)
        return contradicts_stored(&r) ? SW_IMPACT_CHANGE : SW_IMPACT_NONE;
    if (r.ev.has_data && is_unchanged(&r))
        return SW_IMPACT_NONE;
    return r.ev.has_data ? SW_IMPACT_CHANGE : SW_IMPACT_REVERSAL;
}

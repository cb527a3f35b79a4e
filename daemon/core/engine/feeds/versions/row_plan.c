/* row_plan.c - turns a table's row into the events that bring the county's records up to date with
 * it. Only those events are logged, so a replay compares nothing. Start at sw_row_plan().
 *
 * Known limits: if a pending row's file is retracted between two others, two versions count until
 * the row comes again. Of two different rows with one new key, the first counts. Retracting a file
 * brings an earlier version back only if no later one exists. */
#include "base/text/i18n.h"
#include "core/engine/feeds/row_plan_internal.h"
#include "core/engine/state/records.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/event_gaps.h"
#include "core/model/register/references.h"
#include <shouwang/base/pseudonym.h>
#include <shouwang/model/replace.h>

/* ---- writing events ----------------------------------------------------------------------- */

static void add(struct row *r, struct sw_str event)
{
    r->plan.event[r->plan.n++] = event;
}

struct sw_str sw_row_id_of(const struct row *r, uint64_t key)
{
    struct sw_buf id = {0};

    sw_event_keyed_id(&r->e->registry, r->env.source, key, &id);
    return sw_buf_move(&id, r->arena);
}

/* Reads r->env into r->ev. Returns false unless it is valid, or lacks only a registration. */
static bool read_event(struct row *r)
{
    struct sw_err err;

    return sw_event_read(r->arena, r->e->rules->schema, &r->e->registry, &r->env, r->now, &r->ev,
                         &err) == SW_ACCEPTED ||
           r->ev.missing.n > 0;
}

bool sw_row_read(struct row *r)
{
    struct sw_err err;

    if (sw_envelope_read(r->arena, r->text, &r->env, &err) != SW_ACCEPTED || !read_event(r))
        return false;
    r->place = sw_version_of_event(r->e, &r->env, &r->ev);
    return true;
}

void sw_row_set(struct row *r, const char *attribute, struct sw_str json)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct row changed = *r;

    sw_jw_object(&w);
    for (const struct sw_json *m = r->env.whole->first; m != NULL; m = m->next) {
        if (sw_str_is(m->key, attribute))
            continue;
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    if (json.n > 0) {
        sw_jw_key(&w, attribute);
        sw_jw_raw(&w, json);
    }
    sw_jw_end(&w);
    changed.text = sw_buf_move(&text, r->arena);
    if (sw_row_read(&changed))
        *r = changed;
}

void sw_row_set_id(struct row *r, const char *attribute, uint64_t key)
{
    const struct sw_str id = sw_row_id_of(r, key);

    sw_row_set(r, attribute, sw_arena_printf(r->arena, "\"%.*s\"", SW_STR_ARG(id)));
}

uint64_t sw_row_series_key(const struct row *r, const char *series, uint64_t base, uint32_t n)
{
    return sw_event_key(
        &r->e->registry, r->env.source,
        sw_arena_printf(r->arena, "%s %llx %u", series, (unsigned long long)base, n));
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
        const uint64_t key = sw_row_series_key(r, series, base, n);

        if (sw_version_index(r->e, key) == SW_NONE && !knows(history, key))
            return key;
    }
}

void sw_row_add_version(struct row *r, uint64_t key, uint64_t reverses)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    if (key == r->key && reverses == 0) {
        add(r, r->text);
        return;
    }
    sw_jw_object(&w);
    sw_jw_member(&w, "id", sw_row_id_of(r, key));
    if (reverses != 0)
        sw_jw_member(&w, "reverses", sw_row_id_of(r, reverses));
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

struct sw_envelope sw_row_address(const struct row *r, const struct sw_found_version *f)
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

void sw_row_put_sender(const struct row *r, struct sw_jw *w)
{
    static const char *const of_sender[] = {SW_SUBSCRIPTION, SW_IMPORT_ID,     SW_AUTHOR,
                                            SW_TABLE_TIME,   SW_ROW_REFUND_ID, SW_ROW_REFUND,
                                            SW_ROW_KEY,      SW_ROW_POSITION,  SW_ROW_SEQUENCE,
                                            SW_ROW_COUNTER,  SW_ROW_ARRIVED};

    for (size_t i = 0; i < SW_COUNTOF(of_sender); i++)
        copy_attribute(w, &r->env, of_sender[i]);
}

struct sw_str sw_row_retraction_of(const struct row *r, const struct sw_found_version *f,
                                   bool is_refund)
{
    static const char *const of_person[] = {SW_NAME_KEY, "personbirth", "personarea", SW_BY_NUMBER};
    const struct sw_envelope old = sw_row_address(r, f);
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_cloudevent_begin(&w, sw_row_id_of(r, unused_key(r, "retraction", f->key, f->history)),
                        r->env.source, old.type, old.subject);
    sw_jw_member(&w, "reverses", sw_row_id_of(r, f->key));
    sw_jw_member(&w, SW_ROW_ID, sw_row_id_of(r, r->key));
    sw_jw_flag(&w, SW_ROW_VOID, !is_refund);
    for (size_t i = 0; i < SW_COUNTOF(of_person); i++)
        copy_attribute(&w, &old, of_person[i]);
    sw_row_put_sender(r, &w);
    if (is_refund) {
        copy_attribute(&w, &r->env, SW_ROW_REFUND_NUMBER);
        copy_attribute(&w, &r->env, SW_ROW_AMOUNTS);
    }
    if (is_refund && r->env.subject.n > 0)
        sw_jw_member(&w, SW_ROW_REFUND_SUBJECT, r->env.subject);
    sw_jw_end(&w);
    return sw_buf_move(&text, r->arena);
}

void sw_row_retract_others(struct row *r, uint64_t spared, bool is_refund)
{
    for (uint32_t i = r->newest; i != SW_NONE && r->plan.n < SW_ROW_EVENTS_MAX - 2;
         i = sw_version_before(r->e, i)) {
        struct sw_found_version f;

        if (sw_version_key(r->e, i) == spared)
            continue;
        f = sw_version_find(r->e, i, r->place.holder);
        if (f.state == SW_RECORD_LIVE)
            add(r, sw_row_retraction_of(r, &f, is_refund));
    }
}

struct sw_str sw_row_removal(const struct sw_engine *e, struct sw_str source, uint64_t version,
                             bool is_final, struct sw_arena *arena)
{
    const uint32_t i = sw_version_index(e, version);
    struct row r = {.e = e, .arena = arena, .env.source = source};

    if (i == SW_NONE)
        return SW_STR("");
    r.key = sw_version_key(e, sw_version_at(e, i)->first);
    r.current = sw_version_find(e, i, SW_NONE);
    return r.current.state == SW_RECORD_LIVE ? sw_row_retraction_of(&r, &r.current, is_final)
                                             : SW_STR("");
}

/* ---- comparing ---------------------------------------------------------------------------- */

struct row sw_row_against(const struct row *r, uint64_t key)
{
    struct row out = *r;

    out.key = key;
    out.gross_key = 0;
    out.newest = sw_version_newest(r->e, sw_version_index(r->e, key));
    out.current = (struct sw_found_version){0};
    out.is_subscribed = false;
    for (uint32_t i = out.newest; i != SW_NONE; i = sw_version_before(r->e, i)) {
        out.is_subscribed |= sw_version_at(r->e, i)->is_subscribed;
        if (out.current.state == SW_RECORD_ABSENT)
            out.current = sw_version_find(r->e, i, r->place.holder);
    }
    return out;
}

static bool has_same_subject(const struct row *r)
{
    return sw_version_at(r->e, r->current.index)->subject == r->place.subject;
}

bool sw_row_has_same_person(const struct row *r)
{
    const uint32_t person = sw_version_at(r->e, r->current.index)->person;

    if (has_same_subject(r))
        return true;
    if (person != SW_NONE && r->place.person != SW_NONE)
        return person == r->place.person;
    return r->place.holder != SW_NONE && r->current.holder == r->place.holder;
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

/* A change of the register, such as a corrected identity number, is no change of the row and must
 * not take a bill from its family. */
bool sw_row_is_unchanged(const struct row *r)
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

/* Checks whether a subscribed row is only counted. A later read brings it again, once its person
 * is registered. Nothing brings a change again. */
static bool is_slight_and_unregistered(const struct row *r)
{
    const struct sw_stream *st = r->ev.stream;
    int64_t fen;

    if (r->origin == ROW_OF_FILE)
        return false;
    if (r->is_erased(r->e, &r->env))
        return true;
    if (r->is_change || r->ev.missing.n == 0 || r->ev.doubt > SW_DOUBT_UNKNOWN ||
        sw_json_is_true(r->env.whole, SW_ROW_LARGE))
        return false;
    if (st->large != 0)
        return !sw_event_amount(&r->ev, &fen) || fen / 100 < st->large;
    return !sw_stream_can_raise_red(r->e, st->id);
}

/* Checks whether all that is stored of the row is a refund, which has now been deducted. */
static bool follows_partial_refund(const struct row *r)
{
    return r->is_reduced && r->current.state == SW_RECORD_REVERSED_AHEAD;
}

/* Checks whether a refund stands against the row. A subscription's table overrules a file's refund,
 * and one that it no longer has itself, which only a read can show. A department's message may
 * charge a bill again that it has refunded itself, so its order decides. */
static bool is_refunded(const struct row *r)
{
    uint32_t by;

    if (r->current.state == SW_RECORD_ABSENT || r->current.state == SW_RECORD_LIVE ||
        follows_partial_refund(r))
        return false;
    if (r->origin == ROW_OF_FILE && r->current.state == SW_RECORD_REVERSED &&
        r->current.history != NULL && sw_row_is_message(r) &&
        sw_version_at(r->e, r->current.index)->is_of_department)
        return false;
    by = sw_version_at(r->e, r->current.index)->refunded_by;
    return by != 0 &&
           (r->origin == ROW_OF_FILE || (by != ROW_OF_FILE && (by != r->origin || r->is_change)));
}

/* ---- planning ----------------------------------------------------------------------------- */

static void remark(const struct row *r, enum sw_row_remark what)
{
    if (r->table != NULL)
        r->table->remark = what;
}

/* Leaves the row out if it is older than the version with this index, and then returns true. Good
 * news that may be older is refused, and a person is asked about a message that may be a repeat. */
static bool skip_if_older(struct row *r, uint32_t index, bool is_worse)
{
    const enum sw_row_order order = sw_row_order(r, index);

    if (order == SW_ORDER_RETURNING)
        return sw_message_plan_return(r);
    if (!is_worse && !r->place.is_dated && order == SW_ORDER_DOUBTFUL) {
        r->plan.conflict =
            _("this message would lower or remove a record that has a higher sequence number; if "
              "it is newer, send it again with a higher one, or give the layout stated:");
        return true;
    }
    if (order != SW_ORDER_OLDER)
        return false;
    /* One account could otherwise hide a department's bill behind a small one with a later date. */
    if (is_worse && r->place.is_of_department && !sw_version_at(r->e, index)->is_of_department &&
        !sw_row_was_superseded(r))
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
    struct sw_event bill;
    int64_t fen = 0;

    if (sw_version_read(r->e, &r->current, r->ev.stream, r->arena, &bill))
        (void)sw_event_amount(&bill, &fen);
    return fen;
}

static bool is_partial_refund(const struct row *r)
{
    int64_t yuan;

    return r->current.state == SW_RECORD_LIVE &&
           sw_str_int(sw_json_text(r->env.whole, SW_ROW_REFUND_YUAN), &yuan) &&
           (yuan < current_amount(r) / 100 || sw_row_has_refund(r, yuan));
}

/* Refuses a row that takes something from a record which its department has sent itself, if it is
 * in another sender's file that nobody has reviewed. Returns true if it does. */
static bool refuse_if_anothers(struct row *r)
{
    if (r->origin == ROW_OF_FILE && !r->place.is_of_department && r->current.history != NULL &&
        sw_version_at(r->e, r->current.index)->is_of_department &&
        (r->table == NULL || !r->table->is_reviewed))
        r->plan.conflict = _("this would lower or remove a record that the department has sent "
                             "itself; import the table in the workbench, and confirm its preview");
    return r->plan.conflict != NULL;
}

/* Refuses a refund that is less than the bill of somebody else that it names. */
static bool refuse_if_partial(struct row *r)
{
    const enum sw_refund_kind kind = sw_refund_kind_of(&r->env);
    int64_t fen;

    if ((kind == SW_REFUND_PART ||
         (kind != SW_REFUND_NONE && sw_json_is_true(r->env.whole, SW_NEEDS_ORIGINAL))) &&
        sw_row_stated_amount(r, &fen) && fen < current_amount(r))
        r->plan.conflict = _("this refund is less than its bill, which still counts in full");
    return r->plan.conflict != NULL;
}

/* Checks whether a captured refund has to wait for its bill. A snapshot has its rows in any order.
 */
static bool precedes_bill(const struct row *r)
{
    return r->is_change && r->current.state == SW_RECORD_ABSENT &&
           !sw_json_is_true(r->env.whole, SW_ROW_VOID);
}

void sw_row_plan_void(struct row *r)
{
    if (!refuse_if_subscribed(r) && !skip_if_older(r, r->current.index, false))
        sw_row_retract_others(r, 0, false);
}

static void plan_reversal(struct row *r)
{
    if (sw_row_plan_refund(r))
        return;
    if (r->current.state == SW_RECORD_LIVE && (refuse_if_subscribed(r) || refuse_if_partial(r)))
        return;
    if (r->current.state == SW_RECORD_LIVE && sw_json_is_true(r->env.whole, SW_ROW_VOID) &&
        (skip_if_older(r, r->current.index, false) || refuse_if_anothers(r)))
        return;
    /* A refund that comes again must not take a bill that has been charged again since. */
    if (r->current.state == SW_RECORD_LIVE && sw_row_is_message(r) &&
        !sw_json_is_true(r->env.whole, SW_ROW_VOID) && sw_row_was_superseded(r) &&
        !sw_row_is_new_refund(r) && skip_if_older(r, r->current.index, false))
        return;
    if (r->current.state == SW_RECORD_REVERSED)
        r->plan.held_reversal = r->current.key;
    if (r->current.state != SW_RECORD_LIVE)
        sw_message_plan_repeat(r);
    if ((r->origin == ROW_OF_FILE && !r->is_subscribed && reverses_as_written(r)) ||
        precedes_bill(r))
        add(r, r->text);
    else
        sw_row_retract_others(r, 0, !sw_json_is_true(r->env.whole, SW_ROW_VOID));
}

/* Repeats the current version where the engine has to hear of that: a file's repeat may bear on
 * another account's edit, and a subscription's first one is a sighting. */
static void plan_repeat(struct row *r)
{
    r->plan.held = r->current.key;
    if (r->current.state == SW_RECORD_LIVE)
        sw_message_plan_repeat(r);
    if (r->origin == ROW_OF_FILE ? has_same_holder(r)
                                 : !sw_version_is_seen(r->e, r->current.index, r->origin))
        sw_row_add_version(r, r->current.key, 0);
    if (r->origin != ROW_OF_FILE || !r->is_subscribed)
        sw_row_retract_others(r, r->current.key, false);
}

/* The key of a dropped or retracted version is used again, unless a moving person has left a trace
 * of it in the household, or a pending refund would reverse it. */
uint64_t sw_row_next_key(const struct row *r)
{
    const struct sw_history *history =
        r->place.holder == SW_NONE ? NULL : sw_history_of(r->e, r->place.holder);
    const bool is_first = r->current.state == SW_RECORD_ABSENT;
    const uint64_t key = is_first ? r->key : sw_version_key(r->e, r->newest);

    if (r->is_reduced && is_first && r->newest != SW_NONE)
        return unused_key(r, "version", r->key, history);
    if (r->newest == SW_NONE ||
        ((is_first || r->current.index != r->newest) && !knows(history, key)))
        return key;
    return unused_key(r, "version", r->key, history);
}

/* Checks whether a stored row goes on counting in place of this one, which stands for it. */
static bool twin_stays(struct row *r, const struct sw_twin *twin)
{
    if (sw_version_is_seen(r->e, twin->index, r->origin))
        return false;
    /* Two subscriptions must not take a row from each other at every read. */
    if (sw_version_at(r->e, twin->index)->is_subscribed)
        return r->origin == ROW_OF_FILE || r->newest != SW_NONE;
    if (r->origin == ROW_OF_FILE && r->place.is_keyless && sw_row_equals_version(r, twin->index))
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
    r->replaces = !twin_stays(r, &twin);
    if (r->replaces)
        sw_row_add_version(r, sw_row_next_key(r), sw_version_key(r->e, twin.index));
    else
        r->plan.held = sw_version_key(r->e, twin.index);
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
    refund.number = sw_event_key(&r->e->registry, r->env.source, r->offered.reverses);
    refund = sw_row_against(&refund, sw_row_own_key(r, refund.number));
    if (refund.current.state != SW_RECORD_LIVE || !has_same_holder(&refund) ||
        sw_version_at(r->e, refund.current.index)->person != r->place.person ||
        refund.current.day > r->ev.day)
        return false;
    /* A partial refund leaves both bills, and has to be deducted before this one adds to them. */
    if (is_partial_refund(&refund) && r->table != NULL && r->table->round == 0) {
        remark(r, SW_REMARK_POSTPONED);
        return true;
    }
    if (is_partial_refund(&refund) || refuse_if_subscribed(&refund) ||
        (sw_str_is(how, "void") && sw_row_is_outdated(&refund)))
        return false;
    r->resettles = how;
    sw_row_add_version(r, sw_row_next_key(r), refund.current.key);
    return true;
}

/* Has a person asked about a new row that looks like a stay from another table. The preview asks by
 * itself about those of the same day. */
static void ask_if_same_stay(struct row *r)
{
    uint64_t other;

    if ((r->table->remark != SW_REMARK_NONE && r->table->is_reviewed) ||
        sw_json_get(r->env.whole, SW_ROW_MAY_BE) != NULL)
        return;
    other = sw_same_stay_find(r->e, r->table, &r->env, &r->ev, r->arena);
    if (other != 0)
        sw_row_set_id(r, SW_ROW_MAY_BE, other);
}

/* Checks whether the row would give a family a record, or a higher amount. */
static bool is_worse(const struct row *r)
{
    int64_t fen;

    return r->current.state != SW_RECORD_LIVE || !has_same_holder(r) ||
           !sw_event_amount(&r->ev, &fen) || fen > current_amount(r);
}

static bool lowers_amount(const struct row *r)
{
    int64_t fen;

    return !r->is_reduced && sw_event_amount(&r->ev, &fen) && fen < current_amount(r);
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

    if (refuse_if_subscribed(r) || sw_message_is_cancelled_ahead(r))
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
    r->plan.is_unregistered = is_slight_and_unregistered(r);
    if (r->current.state == SW_RECORD_ABSENT && !r->plan.is_unregistered && plan_resettlement(r))
        return;
    if (!is_live && !r->plan.is_unregistered && r->is_change && sw_capture_plan_new_key(r))
        return;
    if (!is_live && !r->plan.is_unregistered && r->table != NULL && plan_twin(r))
        return;
    if (r->current.state != SW_RECORD_ABSENT && !follows_partial_refund(r) &&
        skip_if_older(r, r->current.index, is_worse(r))) {
        r->plan.held = sw_row_equal_key(r);
        return;
    }
    if (is_live && lowers_amount(r) && refuse_if_anothers(r))
        return;
    if (r->current.state == SW_RECORD_ABSENT && r->table != NULL)
        ask_if_same_stay(r);
    r->replaces = is_live && r->current.history != NULL;
    /* Within a household too, a correction stays with one person, who may move or be erased. */
    if (is_live && !r->plan.is_unregistered && has_same_holder(r) && !has_other_person(r))
        corrected = r->current.key;
    /* The new version comes first, so that a case does not end in between. */
    if (!r->plan.is_unregistered)
        sw_row_add_version(r, sw_row_next_key(r), corrected);
    sw_row_retract_others(r, corrected, false);
}

/* Deducts a bill's refunds. A version that was corrected before they came still has its whole
 * amounts, and has to be recognised by those. */
static void deduct_refunds(struct row *r)
{
    const struct row gross = *r;
    uint32_t index;

    sw_row_deduct_refunds(r);
    if (r->is_reduced && (index = sw_row_superseded_version(&gross)) != SW_NONE)
        r->gross_key = sw_version_key(r->e, index);
}

static void plan_report(struct row *r)
{
    if (r->origin != ROW_OF_FILE && sw_json_is_true(r->env.whole, SW_ROW_REFUNDED))
        return;
    deduct_refunds(r);
    if (!is_refunded(r)) {
        if (r->current.state == SW_RECORD_LIVE && sw_row_is_unchanged(r))
            plan_repeat(r);
        else
            plan_change(r);
    } else if (r->current.state == SW_RECORD_REVERSED_AHEAD ? has_same_holder(r)
                                                            : sw_row_is_unchanged(r)) {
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

/* Checks whether the row's person has an entry of its list in effect. */
static bool has_entry(const struct row *r)
{
    const uint32_t person = sw_stream_person(r->ev.stream);
    struct sw_records rows;

    if (r->place.holder == SW_NONE)
        return false;
    for (rows = sw_records_of(r->e, r->place.holder, r->ev.stream->id, 0);
         sw_records_next(&rows);) {
        if (person == SW_NONE || rows.value[person].i == r->place.person)
            return true;
    }
    return false;
}

/* Plans an entry of a list (`replaces:`), in which newer statements supersede older ones. */
static void plan_statement(struct row *r)
{
    if (r->is_change && r->ev.has_data && sw_capture_plan_statement(r))
        return;
    /* A row without a benefit ends an entry, but must not report the loss of one that never was. */
    if (sw_json_is_true(r->env.whole, SW_ROW_VOID) && r->ev.has_data && !has_entry(r))
        return;
    uint64_t corrected;

    r->plan.is_unregistered = is_slight_and_unregistered(r);
    if (r->origin != ROW_OF_FILE && r->ev.has_data &&
        (r->plan.is_unregistered || (!r->is_change && is_listed(r))))
        return;
    corrected = corrected_statement(r);
    r->replaces = corrected != 0;
    sw_row_add_version(r, r->key, corrected);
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

/* Checks whether an event is a table's, and has not been planned yet. */
static bool is_unplanned_row(const struct sw_envelope *env)
{
    return sw_str_starts(env->source, SW_STR(SW_TABLE_SOURCE)) &&
           sw_json_get(env->whole, SW_ROW_ID) == NULL;
}

/* Reads the event's envelope. Returns false unless it is such a row. */
static bool read_envelope(struct row *r)
{
    struct sw_err err;

    return sw_str_has(r->text, "\"" SW_TABLE_SOURCE) &&
           sw_envelope_read(r->arena, r->text, &r->env, &err) == SW_ACCEPTED &&
           is_unplanned_row(&r->env);
}

/* Reads the rest of the event. Returns false unless it is a valid row. */
static bool read_content(struct row *r)
{
    return (r->env.data == NULL || r->env.reverses.n == 0 || separate_bill(r)) && read_event(r);
}

static bool read_row(struct row *r)
{
    return read_envelope(r) && read_content(r);
}

/* Finds whom a row that has been read is about, and its versions. Returns true if its name and its
 * identity number are two people's. */
static bool place_row(struct row *r)
{
    bool is_misnamed;

    r->origin = sw_row_origin(r->e, &r->env);
    r->place = sw_version_of_event(r->e, &r->env, &r->ev);
    r->number = r->ev.has_data ? r->ev.key : r->ev.reverses;
    is_misnamed = sw_row_check_name(r);
    *r = sw_row_identify(r);
    return is_misnamed;
}

/* Works like place_row(), and gives the row the values of its current version for which it has a
 * blank cell or no column. */
static bool place_with_known_values(struct row *r)
{
    struct row filled = *r;
    const bool is_misnamed = place_row(r);

    if (!r->ev.has_data || r->ev.stream->replaces != SW_REPLACES_NONE ||
        r->current.state != SW_RECORD_LIVE || r->current.history == NULL ||
        !sw_row_has_same_person(r) || sw_row_is_unchanged(r) || sw_row_was_superseded(r))
        return is_misnamed;
    filled.text =
        sw_event_fill_gaps(&filled.env, &filled.ev, r->current.history, r->current.key, r->arena);
    if (!read_row(&filled))
        return is_misnamed;
    *r = filled;
    return place_row(r);
}

/* Plans an event whose envelope has been read. One that is no valid row stays as it is. */
static void plan_row(struct row *r)
{
    bool is_misnamed;

    if (!read_content(r)) {
        add(r, r->text);
        return;
    }
    is_misnamed = place_with_known_values(r);
    if (r->table != NULL)
        sw_table_note_row(r->e, r->table, r->key);
    if (r->ev.stream->replaces != SW_REPLACES_NONE)
        plan_statement(r);
    else if (r->ev.has_data)
        plan_report(r);
    else
        plan_reversal(r);
    if (r->replaces && r->table != NULL && r->table->is_retry)
        r->plan = (struct sw_row_plan){
            .conflict = _("this row has come in since, with other values; drop it here or, to "
                          "replace the stored record, import it as a table")};
    else if (is_misnamed && r->plan.n > 0)
        remark(r, SW_REMARK_MISNAMED);
}

/* Plans a captured change like a table of one row, in its last round. */
static struct sw_row_plan plan_captured(struct row r)
{
    struct sw_table_match alone = {.round = SW_UNLIKE};

    if (!sw_capture_is_news(r.e, &r.change))
        return r.plan;
    r.table = &alone;
    if (sw_str_is(r.env.type, SW_ROW_CHANGED))
        sw_capture_plan_deletion(&r);
    else
        plan_row(&r);
    /* The event of a row that is new records its position itself. */
    if (r.plan.n == 0 || !r.ev.has_data || r.newest != SW_NONE)
        sw_capture_plan_note(&r);
    sw_table_match_free(&alone);
    r.table = NULL;
    return r.plan;
}

struct sw_row_plan sw_row_plan(const struct sw_engine *e, struct sw_table_match *table,
                               struct sw_str event, const struct sw_envelope *env, sw_time now,
                               sw_erasure_test *is_erased, struct sw_arena *arena)
{
    struct row r = {
        .e = e, .arena = arena, .is_erased = is_erased, .now = now, .table = table, .text = event};

    if (env == NULL || !is_unplanned_row(env)) {
        add(&r, r.text);
        return r.plan;
    }
    r.env = *env;
    r.is_change = sw_capture_read(e, &r.env, &r.change);
    if (r.is_change)
        return plan_captured(r);
    if (sw_str_is(r.env.type, SW_ROW_CHANGED) && sw_row_is_message(&r))
        sw_message_plan_cancellation(&r);
    else
        plan_row(&r);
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
    struct row r = {.e = e, .arena = arena, .now = now, .table = table, .text = event};

    if (!sw_registry_resolve_text(&e->registry, arena, e->rules->schema, &r.text) ||
        !read_row(&r) || sw_json_is_true(r.env.whole, SW_ROW_REFUNDED) ||
        sw_json_is_true(r.env.whole, SW_ENDS_ENTRY))
        return SW_IMPACT_NONE;
    r.place = sw_version_of_event(e, &r.env, &r.ev);
    r.number = r.ev.has_data ? r.ev.key : r.ev.reverses;
    r = sw_row_against(&r, r.number);
    sw_table_note_row(e, table, r.key);
    sw_row_deduct_refunds(&r);
    if (r.current.state != SW_RECORD_LIVE)
        return contradicts_stored(&r) ? SW_IMPACT_CHANGE : SW_IMPACT_NONE;
    if (r.ev.has_data && sw_row_is_unchanged(&r))
        return SW_IMPACT_NONE;
    return r.ev.has_data ? SW_IMPACT_CHANGE : SW_IMPACT_REVERSAL;
}

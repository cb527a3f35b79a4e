/* lists.c - admits the entries of lists (`replaces:`). The history orders those itself (replace.c),
 * so only repeats and captured changes need care here. Start at sw_list_admit(). */
#include "core/engine/feeds/admit/admit.h"
#include "core/engine/state/frame/payers.h"
#include "core/engine/state/records.h"
#include "core/model/events/cloudevent.h"
#include <shouwang/model/replace.h>

/* A captured change of a list's row. */
struct change {
    uint64_t row;
    struct sw_position at;
};

static const struct sw_history *history_of(const struct row *r)
{
    return r->ev.missing.n > 0 ? nullptr : sw_history_of(r->e, sw_event_subject(&r->ev));
}

/* Checks whether stored values are about the row's person, if it has one. */
static bool has_person_of(const struct row *r, const struct sw_value *value)
{
    const uint32_t i = sw_stream_person(r->ev.stream);

    return i == SW_NONE || r->ev.value[i].kind != SW_KPERSON || value[i].i == r->ev.value[i].i;
}

/* ---- the order of captured changes -------------------------------------------------------- */

static bool read_change(const struct sw_engine *e, const struct sw_envelope *env,
                        struct change *out)
{
    out->row = sw_position_read(env, &out->at) ? sw_row_key_in(e, env, SW_ROW_KEY) : 0;
    return out->row != 0;
}

static struct sw_last_change *last_change_of(const struct sw_engine *e, uint64_t row)
{
    const uint32_t i = sw_intern_find(&e->feeds->rows.changed, BYTES_OF(row));

    return i == SW_NONE ? nullptr : &e->feeds->rows.last_changes.at[i];
}

static uint64_t fingerprint(const struct sw_engine *e, struct change c, uint32_t label)
{
    c.at.label = label;
    return sw_siphash(e->registry.key, &c, sizeof(c));
}

static bool has_come(const struct sw_engine *e, const struct change *c, uint32_t label)
{
    const uint64_t hash = fingerprint(e, *c, label);

    return sw_intern_find(&e->feeds->rows.fingerprints, BYTES_OF(hash)) != SW_NONE;
}

static bool is_news(const struct sw_engine *e, const struct change *c)
{
    const struct sw_last_change *last = last_change_of(e, c->row);

    if (last == nullptr)
        return true;
    if (!has_come(e, c, 0))
        return sw_position_follows(&c->at, &last->at, last->entries > 0);
    return sw_position_may_recur(&c->at, &last->at) &&
           (c->at.label == 0 || !has_come(e, c, c->at.label));
}

bool sw_list_change_note(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_row_store *s = &e->feeds->rows;
    struct sw_last_change *last;
    struct change c;
    uint64_t hash[2];
    uint32_t i;

    if (!read_change(e, env, &c))
        return false;
    i = sw_intern_add(&s->changed, BYTES_OF(c.row));
    last = SW_ELEMENT(s->last_changes, i);
    if (memcmp(&last->at, &c.at, sizeof(c.at)) == 0)
        return false;
    last->at = c.at;
    hash[0] = fingerprint(e, c, 0);
    hash[1] = fingerprint(e, c, c.at.log == 0 ? c.at.label : 0);
    for (size_t k = 0; k < SW_COUNTOF(hash); k++)
        sw_intern_add(&s->fingerprints, BYTES_OF(hash[k]));
    return true;
}

bool sw_list_entry_returns(const struct sw_engine *e, const struct sw_envelope *env,
                           const struct sw_event *ev)
{
    const struct sw_history *history = sw_history_of(e, sw_event_subject(ev));
    const struct sw_last_change *last = last_change_of(e, sw_row_key_in(e, env, SW_ROW_KEY));
    struct sw_event same = *ev;

    /* An entry without a date has that of its arrival. */
    if (last == nullptr || !ev->has_data ||
        (ev->day == e->today &&
         sw_history_state(history, last->record, &same.day) < SW_RECORD_REVERSED))
        return false;
    return sw_history_says(history, last->record, &same);
}

void sw_list_entry_note(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev, bool has_waited)
{
    struct sw_last_change *last;
    struct change c;

    if (!read_change(e, env, &c))
        return;
    if (!has_waited) {
        (void)sw_list_change_note(e, env);
        sw_payer_follow(e, ev->stream);
    }
    last = last_change_of(e, c.row);
    if (!ev->has_data || sw_json_is_true(env->whole, SW_ENDS_ENTRY) ||
        (has_waited && last->record != ev->key))
        return;
    last->record = ev->key;
    last->holder = ev->missing.n > 0 ? SW_NONE : sw_event_subject(ev);
    last->entries++;
}

/* ---- what a captured change ends ---------------------------------------------------------- */

static uint64_t derived_key(const struct row *r, const char *series, uint64_t base, uint32_t n)
{
    return sw_event_key(
        &r->e->registry, r->env.source,
        sw_arena_printf(r->arena, "%s %llx %u", series, (unsigned long long)base, n));
}

/* Returns a time of statement, from `at` on, that supersedes all of a history's statements. They
 * are ordered by whole seconds, within which a row can change many times. */
static sw_time after_statements(const struct sw_history *h, const struct sw_stream *st, sw_time at)
{
    const sw_time next = ((sw_time)sw_latest_statement_time(h, st) + 1) * SW_SECOND;

    return next > at ? next : at;
}

static void log_with_sender(struct row *r, struct sw_jw *w, const struct sw_event *entry)
{
    sw_row_put_sender(&r->env, w);
    sw_jw_member(w, SW_ROW_KEY, sw_json_text(r->env.whole, SW_ROW_KEY));
    if (entry != nullptr)
        sw_cloudevent_data(w);
    for (uint32_t i = 0; entry != nullptr && i < entry->stream->n_fields; i++) {
        if ((entry->stream->key >> i & 1) != 0 && entry->value[i].kind != SW_KUNKNOWN)
            sw_cloudevent_field(w, &r->e->registry, &entry->stream->fields[i], &entry->value[i]);
    }
    sw_cloudevent_end(w);
    sw_row_log(r, sw_buf_move(w->out, r->arena));
}

/* Logs the statement that ends the entry `old` of this subject. */
static void log_ending(struct row *r, uint32_t holder, struct sw_event *old)
{
    const struct sw_engine *e = r->e;
    const uint32_t field = sw_stream_person(old->stream);
    uint32_t owner = sw_is_area(holder) ? OWNER_AREA << OWNER_SHIFT | sw_area_of(holder) : holder;
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    if (field != SW_NONE && old->value[field].kind == SW_KPERSON) {
        owner = OWNER_PERSON << OWNER_SHIFT | (uint32_t)old->value[field].i;
        old->value[field] = sw_value_unknown(field);
    }
    sw_cloudevent_begin(&w, sw_row_id_of(r, derived_key(r, "ending", old->key, 0)), r->env.source,
                        old->stream->name, sw_row_subject_of(r, owner));
    sw_cloudevent_time(&w, "time", sw_local_midnight(e, old->day), 0);
    sw_cloudevent_time(&w, "recordedtime",
                       after_statements(sw_history_of(e, holder), old->stream, r->now), 0);
    sw_jw_flag(&w, SW_ENDS_ENTRY, true);
    log_with_sender(r, &w, old);
}

static bool withdraw_pending(struct row *r, uint64_t key)
{
    const struct sw_pending_event *p = sw_pending_with_key(r->e, key);
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    if (p == nullptr || p->withdrawn)
        return false;
    sw_row_begin_like_pending(r, derived_key(r, "ending", key, 0), p, &w);
    sw_jw_member(&w, "reverses", sw_row_id_of(r, key));
    sw_jw_flag(&w, SW_ROW_VOID, true);
    log_with_sender(r, &w, nullptr);
    return true;
}

/* Ends the entry that the row's last change has stated, unless the statement `next` supersedes it.
 * `next` may be NULL. Returns false if it logs no event. */
static bool end_last_entry(struct row *r, const struct sw_last_change *last,
                           const struct sw_event *next)
{
    const struct sw_history *history;
    struct sw_event old;
    uint32_t holder;

    if (last == nullptr || last->record == 0)
        return false;
    holder = sw_present_holder(r->e, last->holder, last->record);
    if (holder == SW_NONE)
        return withdraw_pending(r, last->record);
    history = sw_history_of(r->e, holder);
    if (sw_history_state(history, last->record, nullptr) != SW_RECORD_LIVE ||
        !sw_history_read(history, last->record,
                         &r->e->rules->schema->streams[sw_history_stream_of(history, last->record)],
                         r->arena, &old) ||
        (next != nullptr && history == history_of(r) && sw_statements_compete(&old, next)))
        return false;
    log_ending(r, holder, &old);
    return true;
}

/* Ends the entry that a row no longer stands for, and makes the row's event the newest statement.
 * Returns false if that event is not needed. */
static bool follow_change(struct row *r, const struct change *c)
{
    const struct sw_last_change *last = last_change_of(r->e, c->row);
    const bool is_ending = sw_json_is_true(r->env.whole, SW_ENDS_ENTRY);
    char time[SW_RFC3339_SIZE];

    if (is_ending && end_last_entry(r, last, nullptr))
        return false;
    /* A deleted row must not end the entry for which another row has come to stand. */
    if (is_ending && sw_json_is_true(r->env.whole, SW_ROW_VOID) && last != nullptr &&
        last->record != 0)
        return false;
    if (history_of(r) != nullptr) {
        sw_rfc3339_format(after_statements(history_of(r), r->ev.stream, r->ev.stated * SW_SECOND),
                          0, time);
        sw_row_set_text(r, "recordedtime", sw_str(time));
    }
    /* The row may return to earlier values, so its content gives it no id of its own. */
    sw_row_set_text(r, "id",
                    sw_row_id_of(r, derived_key(r, "entry", r->ev.key ^ c->at.log,
                                                last == nullptr ? 0 : last->entries)));
    if (!is_ending)
        end_last_entry(r, last, &r->ev);
    return true;
}

/* ---- entries ------------------------------------------------------------------------------ */

static bool is_pending(const struct row *r)
{
    const struct sw_engine *e = r->e;

    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);
        struct sw_envelope old;
        struct sw_err err;

        if (p->stream == r->ev.stream->id && p->identity == r->ev.identity_hash &&
            sw_envelope_read(r->arena, (struct sw_str){p->body, p->n}, &old, &err) == SW_ACCEPTED &&
            sw_str_eq(old.subject, r->env.subject) &&
            sw_json_digest(e->registry.key, old.data) ==
                sw_json_digest(e->registry.key, r->env.data))
            return true;
    }
    return false;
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

    if (history_of(r) == nullptr)
        return is_pending(r);
    sw_history_open(history_of(r), &c);
    while (sw_history_next_marked(ev.stream, &c, &marks)) {
        const bool is_recent =
            r->ev.day == e->today && sw_civil_of(e->today).day > e->today - c.day;

        ev.day = is_recent ? c.day : r->ev.day;
        if (sw_history_says(history_of(r), marks.key, &ev))
            return true;
    }
    return false;
}

/* Checks whether the row's person has an entry of its list in effect. */
static bool has_entry(const struct row *r)
{
    if (history_of(r) == nullptr)
        return false;
    for (struct sw_records rows =
             sw_records_of(r->e, sw_event_subject(&r->ev), r->ev.stream->id, 0);
         sw_records_next(&rows);) {
        if (has_person_of(r, rows.value))
            return true;
    }
    return false;
}

static void admit_entry(struct row *r)
{
    const struct sw_history *history = history_of(r);
    uint64_t corrected = 0;

    /* A row without a benefit ends an entry, but must not report the loss of one that never was. */
    if (sw_json_is_true(r->env.whole, SW_ROW_VOID) && r->ev.has_data && !has_entry(r))
        return;
    r->result.is_unregistered = sw_row_is_slight_and_unregistered(r);
    if (r->ev.has_data && (r->result.is_unregistered || (sw_is_read(&r->env) && is_listed(r))))
        return;
    /* Tables are dated only by the day or month, so a corrected one often has the date of the
     * first. The later import then counts. */
    if (history != nullptr && r->ev.has_data && !sw_history_has(history, r->ev.key) &&
        sw_history_state(history, r->ev.key, nullptr) == SW_RECORD_ABSENT)
        corrected = sw_tied_statement(history, &r->ev);
    if (corrected != 0 && sw_row_refuse_if_retry(r))
        return;
    if (corrected != 0)
        sw_row_set_text(r, "reverses", sw_row_id_of(r, corrected));
    sw_row_log(r, r->text);
}

void sw_list_admit(struct row *r)
{
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};
    struct sw_str feed = r->env.source;
    struct change c;

    if (!read_change(r->e, &r->env, &c)) {
        if (r->ev.stream != nullptr)
            admit_entry(r);
        return;
    }
    if (!is_news(r->e, &c))
        return;
    if (r->ev.stream == nullptr)
        end_last_entry(r, last_change_of(r->e, c.row), nullptr);
    else if (!r->ev.has_data || follow_change(r, &c))
        admit_entry(r);
    if (r->result.n > 0)
        return;
    /* A replay has to know the same order. */
    (void)sw_str_drop_front(&feed, SW_TABLE_SOURCE);
    sw_cloudevent_begin(&w, sw_row_id_of(r, c.row), r->env.source, SW_STR(SW_ROW_CHANGED),
                        sw_arena_printf(r->arena, "feed/%.*s", SW_STR_ARG(feed)));
    log_with_sender(r, &w, nullptr);
}

bool sw_list_is_changed_by(const struct row *r)
{
    const struct sw_stream *st = r->ev.stream;
    const bool is_list = st->replaces != SW_REPLACES_NONE;
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.buffer = value, .stream = st->id, .need = UINT64_MAX};
    struct sw_record_marks marks;
    struct sw_event ev = r->ev;
    bool differs = false;

    if (!ev.has_data || history_of(r) == nullptr || (!is_list && st->sets == nullptr))
        return false;
    sw_history_open(history_of(r), &c);
    while (sw_history_next_marked(st, &c, &marks)) {
        ev.day = c.day;
        differs |= (is_list || c.day == r->ev.day) && has_person_of(r, value) &&
                   !sw_history_says(history_of(r), marks.key, &ev);
    }
    return differs && !is_listed(r);
}

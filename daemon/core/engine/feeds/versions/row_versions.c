/* row_versions.c - the index from a table's row to its versions, across households. It is derived
 * from the log, so erasure, retention and restores need nothing from it. */
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/state/accounts.h"
#include "core/model/events/imported.h"

struct sighting {
    uint32_t subscription, version;
};

/* ---- looking up --------------------------------------------------------------------------- */

uint32_t sw_version_index(const struct sw_engine *e, uint64_t key)
{
    return sw_intern_find(&e->feeds->rows.keys, BYTES_OF(key));
}

struct sw_row_version *sw_version_at(const struct sw_engine *e, uint32_t index)
{
    return &e->feeds->rows.versions.at[index];
}

uint64_t sw_version_key(const struct sw_engine *e, uint32_t index)
{
    uint64_t key;

    memcpy(&key, sw_intern_text(&e->feeds->rows.keys, index).p, sizeof(key));
    return key;
}

uint64_t sw_row_key_in(const struct sw_engine *e, const struct sw_envelope *env,
                       const char *attribute)
{
    const struct sw_str id = sw_json_text(env->whole, attribute);

    return id.n == 0 ? 0 : sw_event_key(&e->registry, env->source, id);
}

uint32_t sw_version_newest(const struct sw_engine *e, uint32_t index)
{
    return index == SW_NONE ? SW_NONE : sw_version_at(e, sw_version_at(e, index)->first)->previous;
}

uint32_t sw_version_before(const struct sw_engine *e, uint32_t index)
{
    const struct sw_row_version *v = sw_version_at(e, index);

    return v->first == index ? SW_NONE : v->previous;
}

uint32_t sw_present_holder(const struct sw_engine *e, uint32_t holder, uint64_t key)
{
    uint32_t person;

    if (holder == SW_NONE)
        return SW_NONE;
    if (sw_is_area(holder))
        return AREA_BIT | sw_registry_area(&e->registry, sw_intern_text(&e->registry.area_code,
                                                                        sw_area_of(holder)));
    holder = sw_household_after_merges(&e->registry, holder);
    person = holder == SW_NONE ? SW_NONE : sw_history_moved_with(sw_history_of(e, holder), key);
    return person == SW_NONE ? holder : e->registry.person[person].household;
}

const struct sw_pending_event *sw_pending_row(const struct sw_engine *e, uint64_t key)
{
    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        if (e->feeds->pending.at[i].key == key)
            return &e->feeds->pending.at[i];
    }
    return NULL;
}

struct sw_found_version sw_version_find(const struct sw_engine *e, uint32_t index, uint32_t likely)
{
    struct sw_found_version f = {.index = index, .key = sw_version_key(e, index), .holder = likely};

    if (likely == SW_NONE || sw_history_stream_of(sw_history_of(e, likely), f.key) == SW_NONE)
        f.holder = sw_present_holder(e, sw_version_at(e, index)->holder, f.key);
    if (f.holder != SW_NONE) {
        f.history = sw_history_of(e, f.holder);
        f.state = sw_history_state(f.history, f.key, &f.day);
    } else if ((f.pending = sw_pending_row(e, f.key)) != NULL) {
        f.state = f.pending->withdrawn ? SW_RECORD_REVERSED : SW_RECORD_LIVE;
    }
    return f;
}

bool sw_version_read(const struct sw_engine *e, const struct sw_found_version *f,
                     const struct sw_stream *st, struct sw_arena *arena, struct sw_event *out)
{
    struct sw_envelope env;
    struct sw_err err;

    if (f->state != SW_RECORD_LIVE)
        return false;
    if (f->pending != NULL) {
        *out = (struct sw_event){0};
        if (sw_envelope_read(arena, (struct sw_str){f->pending->body, f->pending->n}, &env, &err) ==
            SW_ACCEPTED)
            (void)sw_event_read(arena, e->rules->schema, &e->registry, &env, e->now, out, &err);
        return out->missing.n > 0 && out->stream == st;
    }
    return sw_history_read(f->history, f->key, st, arena, out);
}

sw_day sw_row_table_day(const struct sw_engine *e, uint64_t key)
{
    const uint32_t i = sw_version_index(e, key);

    return i == SW_NONE ? 0 : sw_local_day(e, sw_version_at(e, i)->stated * SW_SECOND);
}

/* ---- subscriptions ------------------------------------------------------------------------ */

uint32_t sw_subscription_number(const struct sw_engine *e, struct sw_str source, struct sw_str id)
{
    /* It fits `refunded_by`, and is neither 0 nor ROW_OF_FILE. */
    return (uint32_t)sw_event_key(&e->registry, source, id) >> 2 | 2;
}

uint32_t sw_row_origin(const struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str id = sw_json_text(env->whole, SW_SUBSCRIPTION);

    if (sw_is_row_change(env))
        return sw_subscription_number(e, env->source, SW_STR(SW_ROW_CHANGED));
    return id.n > 0 && sw_str_starts(sw_json_text(env->whole, SW_AUTHOR), SW_STR("inbox/"))
               ? sw_subscription_number(e, env->source, id)
               : ROW_OF_FILE;
}

bool sw_version_is_seen(const struct sw_engine *e, uint32_t index, uint32_t subscription)
{
    const struct sighting s = {subscription, index};

    return sw_intern_find(&e->feeds->rows.sightings, BYTES_OF(s)) != SW_NONE;
}

static void add_sighting(struct sw_engine *e, uint32_t index, uint32_t origin)
{
    const struct sighting s = {origin, index};

    if (origin == ROW_OF_FILE)
        return;
    sw_intern_add(&e->feeds->rows.sightings, BYTES_OF(s));
    sw_intern_add(&e->feeds->rows.subscriptions, BYTES_OF(origin));
    sw_version_at(e, index)->is_subscribed = true;
}

uint32_t sw_sighting_count(const struct sw_engine *e)
{
    return e->feeds->rows.sightings.count;
}

/* Checks whether another subscription has come to see a version after its i-th sighting. */
static bool has_moved_on(const struct sw_row_index *rows, uint32_t version, uint32_t i)
{
    for (uint32_t k = 0; k < rows->subscriptions.count; k++) {
        struct sighting other = {.version = version};
        uint32_t later;

        memcpy(&other.subscription, sw_intern_text(&rows->subscriptions, k).p,
               sizeof(other.subscription));
        later = sw_intern_find(&rows->sightings, BYTES_OF(other));
        if (later != SW_NONE && later > i)
            return true;
    }
    return false;
}

bool sw_subscribed_row_at(const struct sw_engine *e, uint32_t subscription, uint32_t i,
                          struct sw_subscribed_row *out)
{
    struct sw_found_version f;
    struct sighting s;

    memcpy(&s, sw_intern_text(&e->feeds->rows.sightings, i).p, sizeof(s));
    if (s.subscription != subscription || has_moved_on(&e->feeds->rows, s.version, i))
        return false;
    f = sw_version_find(e, s.version, SW_NONE);
    *out = (struct sw_subscribed_row){.row = sw_version_key(e, sw_version_at(e, s.version)->first),
                                      .version = f.key,
                                      .day = f.day};
    return f.state == SW_RECORD_LIVE && f.pending == NULL;
}

/* ---- recording ---------------------------------------------------------------------------- */

static bool is_of_table(const struct sw_envelope *env)
{
    return sw_str_starts(env->source, SW_STR(SW_TABLE_SOURCE));
}

bool sw_is_batch_row(const struct sw_envelope *env)
{
    if (env->data != NULL && sw_json_get(env->whole, SW_ROW_REFUND_OF) != NULL)
        return false; /* its refund is the row */
    return !is_of_table(env) ||
           (sw_json_get(env->whole, SW_SUBSCRIPTION) == NULL && !sw_is_row_change(env) &&
            (sw_json_get(env->whole, SW_ROW_ID) == NULL ||
             !sw_json_is_true(env->whole, SW_ROW_VOID)));
}

struct sw_row_version sw_version_of_sender(const struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str file = sw_json_text(env->whole, SW_IMPORT_ID);
    sw_time drawn_up = 0;
    const bool is_dated = sw_rfc3339_parse(sw_json_text(env->whole, SW_TABLE_TIME), &drawn_up) &&
                          drawn_up > 0 && drawn_up / SW_SECOND <= UINT32_MAX;

    return (struct sw_row_version){
        .table = file.n > 0 ? (uint32_t)sw_siphash(e->registry.key, file.p, file.n)
                            : sw_row_origin(e, env),
        .stated = (uint32_t)((is_dated ? drawn_up : e->now) / SW_SECOND),
        .is_dated = is_dated,
        .is_of_department = sw_is_department(sw_json_text(env->whole, SW_AUTHOR)),
        .is_keyless = sw_json_is_true(env->whole, SW_ROW_KEYLESS),
        .sent = sw_row_arrival_of(e, env),
        .holder = SW_NONE,
        .person = SW_NONE};
}

struct sw_row_version sw_version_of_event(const struct sw_engine *e, const struct sw_envelope *env,
                                          const struct sw_event *ev)
{
    const uint32_t field = sw_stream_person(ev->stream);
    struct sw_row_version v = sw_version_of_sender(e, env);

    if (ev->missing.n == 0)
        v.holder = sw_event_subject(ev);
    if (field != SW_NONE && ev->value[field].kind == SW_KPERSON)
        v.person = (uint32_t)ev->value[field].i;
    v.subject = (uint32_t)sw_siphash(e->registry.key, env->subject.p, env->subject.n);
    sw_return_inherit(e, env, &v);
    return v;
}

/* Returns the index of the version with this key. A new one becomes the newest of the row whose
 * first version has the index `first`, or begins a row if that is SW_NONE. */
static uint32_t find_or_add(struct sw_engine *e, uint64_t key, uint32_t first)
{
    struct sw_row_index *rows = &e->feeds->rows;
    const uint32_t i = sw_intern_add(&rows->keys, BYTES_OF(key));

    if (i < rows->versions.n)
        return i;
    *SW_ADD(rows->versions) =
        (struct sw_row_version){.first = i, .previous = i, .holder = SW_NONE, .person = SW_NONE};
    if (first != SW_NONE) {
        first = rows->versions.at[first].first;
        rows->versions.at[i].first = first;
        rows->versions.at[i].previous = rows->versions.at[first].previous;
        rows->versions.at[first].previous = i;
    }
    return i;
}

/* Records that the event `env`, which is described by `by`, has voided or refunded a version. */
static void note_end(struct sw_engine *e, uint32_t index, const struct sw_envelope *env,
                     const struct sw_row_version *by)
{
    struct sw_row_version *v = sw_version_at(e, index);

    v->sent = by->sent;
    v->stated = by->stated;
    v->is_dated = by->is_dated;
    v->is_of_department = by->is_of_department;
    if (sw_json_is_true(env->whole, SW_ROW_VOID) ||
        sw_str_is(sw_json_text(env->whole, SW_ROW_RESETTLES), "void"))
        v->is_voided = sw_version_newest(e, index) == index; /* otherwise it has moved */
    else
        v->refunded_by = sw_row_origin(e, env) & (UINT32_MAX >> 2);
}

bool sw_version_cancel_ahead(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint64_t key = sw_row_key_in(e, env, SW_ROW_KEY);
    const struct sw_row_version by = sw_version_of_sender(e, env);
    struct sw_row_version *v;

    if (key == 0)
        return false;
    v = sw_version_at(e, sw_version_newest(e, find_or_add(e, key, SW_NONE)));
    if (v->is_voided && v->sent.number == by.sent.number &&
        (!by.is_dated || v->stated >= by.stated))
        return false;
    v->sent = by.sent;
    v->stated = by.stated;
    v->is_dated = by.is_dated;
    v->is_voided = true;
    return true;
}

void sw_row_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev)
{
    struct sw_row_version place, *v;
    uint32_t i = SW_NONE;
    struct sw_str row;

    /* A list's entry is indexed only if a deletion may have to find it by its row's key. */
    if (!is_of_table(env) || (ev->stream->replaces != SW_REPLACES_NONE && !sw_is_row_change(env)))
        return;
    row = sw_json_text(env->whole, SW_ROW_ID);
    if (row.n > 0)
        i = find_or_add(e, sw_event_key(&e->registry, env->source, row), SW_NONE);
    i = find_or_add(e, ev->has_data ? ev->key : ev->reverses, i);
    v = sw_version_at(e, i);
    place = sw_version_of_event(e, env, ev);
    if (place.stated > e->now / SW_SECOND) /* a future date must not keep out later tables */
        place.stated = (uint32_t)(e->now / SW_SECOND);
    /* A pending row is noted again when its person is registered, which is no new arrival. */
    if (ev->has_data && (v->subject == 0 || v->holder != SW_NONE || v->is_voided))
        v->sent = place.sent;
    if (ev->has_data && v->subject == 0)
        v->is_voided = false; /* it has only been cancelled ahead */
    if ((ev->has_data && place.holder != SW_NONE) ||
        sw_version_find(e, i, SW_NONE).state == SW_RECORD_ABSENT ||
        (ev->has_data && v->holder == SW_NONE)) {
        v->holder = place.holder;
        v->person = place.person;
        v->subject = place.subject;
    }
    sw_namesake_note(e, env, v->first);
    sw_refund_note(e, env, ev, &place);
    if (!ev->has_data) {
        note_end(e, i, env, &place);
        return;
    }
    v->first_number = place.sent.number;
    v->stated = place.stated;
    v->is_dated = place.is_dated;
    v->is_of_department = place.is_of_department;
    v->table = place.table;
    v->is_keyless = place.is_keyless;
    add_sighting(e, i, sw_row_origin(e, env));
    sw_question_note(e, env, ev, &place);
    if (ev->reverses != 0 && sw_json_get(env->whole, SW_ROW_RESETTLES) != NULL)
        note_end(e, find_or_add(e, ev->reverses, SW_NONE), env, &place);
}

bool sw_row_note_sighting(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_event *ev)
{
    const uint32_t origin = is_of_table(env) && ev->has_data ? sw_row_origin(e, env) : ROW_OF_FILE;
    const uint32_t i = origin == ROW_OF_FILE ? SW_NONE : sw_version_index(e, ev->key);

    if (i == SW_NONE || sw_version_is_seen(e, i, origin) ||
        sw_version_find(e, i, SW_NONE).state < SW_RECORD_REVERSED)
        return false;
    add_sighting(e, i, origin);
    return true;
}

/* ---- retracting a file -------------------------------------------------------------------- */

struct sw_found_version sw_version_last_word(const struct sw_engine *e, uint32_t index)
{
    struct sw_found_version f = sw_version_find(e, sw_version_newest(e, index), SW_NONE);

    while (f.state == SW_RECORD_ABSENT && sw_version_before(e, f.index) != SW_NONE)
        f = sw_version_find(e, sw_version_before(e, f.index), SW_NONE);
    return f;
}

bool sw_version_release(struct sw_engine *e, uint64_t key, bool was_added)
{
    const uint32_t i = sw_version_index(e, key);
    struct sw_row_version *v;

    if (i == SW_NONE)
        return true;
    v = sw_version_at(e, i);
    v->holder = sw_present_holder(e, v->holder, key); /* the forwarding record is about to go */
    if (was_added)
        return !v->is_subscribed;
    if (v->is_voided || v->refunded_by != 0)
        v->is_dated = v->is_voided = false;
    v->refunded_by = 0;
    v->is_overruled = sw_version_last_word(e, i).index > i;
    return !v->is_overruled;
}

bool sw_version_take_overruled(struct sw_engine *e, uint64_t key, struct sw_found_version *out)
{
    const uint32_t i = sw_version_index(e, key);

    if (i == SW_NONE)
        return false;
    *out = sw_version_last_word(e, i);
    if (!sw_version_at(e, out->index)->is_overruled || out->history == NULL)
        return false;
    sw_version_at(e, out->index)->is_overruled = false;
    return true;
}

/* ---- events that are no rows -------------------------------------------------------------- */

bool sw_reversal_has_missed(const struct sw_engine *e, struct sw_str event, int64_t *budget,
                            struct sw_arena *arena)
{
    const struct sw_pending_event *pending;
    struct sw_envelope env;
    struct sw_event ev;
    struct sw_err err;

    if (sw_envelope_read(arena, event, &env, &err) != SW_ACCEPTED || env.reverses.n == 0 ||
        (sw_event_read(arena, e->rules->schema, &e->registry, &env, e->now, &ev, &err) !=
             SW_ACCEPTED &&
         ev.missing.n == 0) ||
        ev.is_area ||
        (ev.missing.n == 0 && sw_history_has(sw_history_of(e, ev.subject), ev.reverses)))
        return false;
    pending = sw_pending_row(e, ev.reverses);
    if (pending != NULL)
        return !pending->withdrawn;
    if (*budget <= 0)
        return true;
    *budget -= sw_household_count(e);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        if (h + 2 < sw_household_count(e))
            sw_history_prefetch(sw_history_of(e, h + 2));
        if (sw_history_state(sw_history_of(e, h), ev.reverses, NULL) == SW_RECORD_LIVE)
            return true;
    }
    return false;
}

struct sw_str sw_row_retraction(const struct sw_engine *e, struct sw_str source, uint64_t version,
                                struct sw_arena *arena)
{
    return sw_row_removal(e, source, version, false, arena);
}

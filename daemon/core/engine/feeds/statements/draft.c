/* draft.c - reads a statement from its event, and finds its place among the stored ones. Start at
 * sw_draft_read(). It changes nothing, so the entrance can use it before the event is logged. */
#include "base/crypto/checksum.h"
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/state/accounts.h"
#include "core/model/events/event_order.h"

constexpr sw_time MS = SW_SECOND / 1000;
constexpr sw_time DAY = 86400 * SW_SECOND;
/* A key that so many other people's versions have is no longer compared with theirs. */
constexpr uint32_t NAMESAKES_MAX = 64;
/* A file's `source` is its serial number, and any other has this bit. */
constexpr uint32_t NO_FILE = UINT32_C(1) << 31;

uint64_t sw_row_key_in(const struct sw_engine *e, const struct sw_envelope *env,
                       const char *attribute)
{
    const struct sw_str id = sw_json_text(env->whole, attribute);

    return id.n == 0 ? 0 : sw_event_key(&e->registry, env->source, id);
}

/* ---- the sender --------------------------------------------------------------------------- */

bool sw_position_read(const struct sw_envelope *env, struct sw_position *out)
{
    return sw_position_parse(sw_json_text(env->whole, SW_ROW_POSITION), out) &&
           sw_is_of_table(env) && sw_is_department(sw_json_text(env->whole, SW_AUTHOR));
}

uint32_t sw_subscription_number(const struct sw_engine *e, struct sw_str source, struct sw_str id)
{
    return (uint32_t)sw_event_key(&e->registry, source, id) | NO_FILE;
}

bool sw_is_read(const struct sw_envelope *env)
{
    return sw_json_get(env->whole, SW_SUBSCRIPTION) != nullptr &&
           sw_str_starts(sw_json_text(env->whole, SW_AUTHOR), SW_STR("inbox/"));
}

/* Checks whether a counter has begun again. `counted` is the message's SW_ROW_COUNTED, or 0. One of
 * the first numbers is only late if the counter was first seen just above it. */
static bool has_restarted(const struct sw_row_counter *c, uint32_t number, int64_t counted)
{
    if (counted == 0)
        counted = number <= SW_RESTART_MAX ? number : c->highest;
    return counted + SW_RESTART_MAX < c->highest &&
           (number >= c->lowest || c->lowest > 2 * SW_RESTART_MAX);
}

/* Decides to which run of its counter a message's number belongs. */
static void place_number(const struct sw_engine *e, struct sw_row_draft *d, int64_t counted,
                         sw_time now)
{
    constexpr int64_t UNSEEN_MAX = 100; /* how far a run may have gone beyond its last message */
    const struct sw_row_store *s = &e->feeds->rows;
    const uint32_t name[] = {d->batch.by.source, d->batch.by.part};
    const uint32_t i = sw_intern_find(&s->counted, BYTES_OF(name));
    struct sw_row_counter *c = &d->counter;
    const uint32_t n = d->number;

    *c = i == SW_NONE ? (struct sw_row_counter){.lowest = n} : s->counters.at[i];
    if (has_restarted(c, n, counted))
        *c = (struct sw_row_counter){c->run + 1, n, n, c->highest, now};
    d->batch.by.run = (uint16_t)c->run;
    if (n <= c->previous && sw_sequence_is_far_below(c->highest, n)) {
        d->batch.by.run--;
    } else if (c->run > 0 && now - c->began < DAY && n <= c->previous + UNSEEN_MAX &&
               n > 2 * (int64_t)c->highest + SW_RESTART_MAX) {
        d->batch.by.may_be_late = true;
    } else {
        c->lowest = n < c->lowest ? n : c->lowest;
        c->highest = n > c->highest ? n : c->highest;
    }
}

static void read_time(const struct sw_engine *e, struct sw_row_draft *d,
                      const struct sw_envelope *env, sw_time now)
{
    struct sw_row_sender *by = &d->batch.by;
    sw_time at = now;

    by->is_dated = sw_rfc3339_parse(sw_json_text(env->whole, SW_TABLE_TIME), &at) && at > 0;
    if (by->is_dated && at <= now + DAY)
        by->is_whole_day = at == sw_local_midnight(e, sw_local_day(e, at));
    else if (!by->is_dated && sw_rfc3339_parse(sw_json_text(env->whole, SW_ROW_ARRIVED), &at))
        by->is_retry = true;
    /* A date in the future must not keep out later statements. */
    d->at = (at > 0 && at <= now + DAY ? at : now) / MS;
}

struct sw_row_draft sw_draft_begin(const struct sw_engine *e, const struct sw_envelope *env,
                                   sw_time now)
{
    const struct sw_str batch = sw_json_text(env->whole, SW_ROW_BATCH);
    const struct sw_str table = sw_json_text(env->whole, SW_SUBSCRIPTION);
    struct sw_row_draft d = {.version = {.fen = SW_NO_AMOUNT, .type = UINT8_MAX, .owner = SW_NONE},
                             .ring = SW_NONE,
                             .equal = SW_NONE,
                             .batch.other = SW_NONE};
    struct sw_row_sender *by = &d.batch.by;

    by->file = sw_import_serial(e, sw_import_id_of(env));
    by->is_of_department = sw_is_department(sw_json_text(env->whole, SW_AUTHOR));
    by->is_reviewed = sw_str_has(batch, SW_BATCH_REVIEWED);
    by->corrects = sw_str_has(batch, SW_BATCH_CORRECTS);
    by->source = by->file;
    read_time(e, &d, env, now);
    if (sw_position_read(env, &d.position)) {
        by->route = SW_BY_CAPTURE;
        by->source = sw_subscription_number(e, env->source, SW_STR(SW_ROW_CHANGED));
        by->part = table.n == 0 ? 0 : sw_subscription_number(e, env->source, table);
    } else if (sw_is_read(env)) {
        by->route = SW_BY_READ;
        by->source = sw_subscription_number(e, env->source, table);
    } else if (by->file == 0 || sw_str_has(batch, SW_BATCH_MESSAGE) ||
               sw_json_get(env->whole, SW_ROW_SEQUENCE) != nullptr) {
        by->route = SW_BY_MESSAGE;
        by->source = sw_subscription_number(e, env->source, sw_str(SW_BATCH_MESSAGE));
        d.number = (uint32_t)sw_json_int(env->whole, SW_ROW_SEQUENCE);
    }
    if (d.number != 0) {
        by->part = (uint32_t)sw_json_int(env->whole, SW_ROW_COUNTER);
        place_number(e, &d, sw_json_int(env->whole, SW_ROW_COUNTED), now);
    }
    return d;
}

/* ---- the contents ------------------------------------------------------------------------- */

static uint64_t mix(uint64_t hash, struct sw_str bytes)
{
    return sw_checksum(hash, bytes.p, bytes.n);
}

/* Hashes the names of fields, choices and persons, and not their indexes, which a new schema or an
 * erasure changes. */
static uint64_t hash_of_field(const struct sw_field *f, struct sw_value v,
                              const struct sw_json *data)
{
    const uint64_t name = mix(0, f->name);

    if (f->type == SW_FPERSON || f->type == SW_FAREA)
        return mix(name, sw_json_text(data, f->name.p));
    if (v.kind == SW_KUNKNOWN || v.kind == SW_KBOOL)
        return v.kind == SW_KBOOL ? name + v.b : 0;
    return mix(name, v.kind == SW_KENUM     ? f->of->items[v.i].name
                     : v.kind == SW_KSTRING ? sw_value_text(v)
                     : v.kind == SW_KDOUBLE ? BYTES_OF(v.d)
                                            : BYTES_OF(v.i));
}

/* Returns the hash of an event's fields, and sets what finds its look-alikes. */
static uint64_t describe_fields(struct sw_row_version *v, const struct sw_event *ev,
                                const struct sw_json *data)
{
    bool has_total = false;
    uint64_t sum = 0;

    v->kinds = 0;
    for (uint32_t i = 0, choices = 0; i < ev->stream->n_fields; i++) {
        const struct sw_field *f = &ev->stream->fields[i];
        const struct sw_value value = ev->value[i];

        sum += hash_of_field(f, value, data);
        if (f->type == SW_FENUM && choices++ < 2 && value.kind == SW_KENUM)
            v->kinds |= (uint8_t)((value.i % 15 + 1) << 4 * (choices - 1));
        /* A type's first amount is its total. */
        if (f->type == SW_FMONEY && !has_total && value.kind == SW_KMONEY && value.i > 0)
            v->total = (uint32_t)(value.i % 0xffffff + 1) & 0xffffff;
        has_total |= f->type == SW_FMONEY;
    }
    return sum;
}

static void describe_owner(const struct sw_engine *e, struct sw_row_draft *d,
                           const struct sw_envelope *env, const struct sw_event *ev)
{
    const struct sw_intern *strangers = &e->feeds->rows.strangers;
    const uint64_t subject = sw_siphash(e->registry.key, env->subject.p, env->subject.n);
    uint32_t known;

    d->version.subject = (uint32_t)subject | 1;
    d->stranger = 0;
    if (ev->missing.n > 0) {
        d->stranger = (ev->doubt > SW_DOUBT_UNKNOWN ? ev->identity_hash : subject) | 1;
        known = sw_intern_find(strangers, BYTES_OF(d->stranger));
        d->version.owner =
            OWNER_STRANGER << OWNER_SHIFT | (known == SW_NONE ? strangers->count : known);
    } else if (ev->is_area) {
        d->version.owner = OWNER_AREA << OWNER_SHIFT | ev->subject;
    } else if (ev->person != SW_NONE && sw_stream_person(ev->stream) != SW_NONE) {
        d->version.owner = OWNER_PERSON << OWNER_SHIFT | ev->person;
    } else {
        d->version.owner = ev->subject;
    }
}

void sw_draft_describe(const struct sw_engine *e, struct sw_row_draft *d,
                       const struct sw_envelope *env, const struct sw_event *ev)
{
    const struct sw_intern *types = &e->feeds->rows.types;
    const uint32_t type = sw_intern_find(types, ev->stream->name);
    struct sw_row_version *v = &d->version;
    int64_t fen = SW_NO_AMOUNT;
    uint64_t hash;

    d->stream = ev->stream;
    describe_owner(e, d, env, ev);
    v->type = (uint8_t)(type == SW_NONE ? types->count : type);
    v->day = (uint16_t)ev->day;
    v->moment = ev->moment < SW_DAY_MOMENTS ? ev->moment : 0;
    if (ev->has_data) {
        (void)sw_event_amount(ev, &fen);
        hash = describe_fields(v, ev, env->data);
    } else {
        d->amounts = sw_json_text(env->whole, SW_ROW_AMOUNTS);
        fen = d->amounts.n == 0 ? SW_NO_AMOUNT : sw_amounts_main(ev->stream, d->amounts);
        hash = mix(d->names + (v->is_refund ? v->moment : 0), d->amounts);
    }
    sw_version_set_amount(v, fen);
    v->contents = (uint32_t)(hash ^ hash >> 32);
}

/* ---- the place ---------------------------------------------------------------------------- */

/* Returns a key as the draft's owner has it: itself, unless too many others share it. */
static uint64_t own_key(const struct sw_engine *e, const struct sw_row_draft *d, uint64_t key)
{
    const uint64_t own[] = {key, d->version.subject};
    const uint32_t ring = sw_version_index(e, key);
    uint32_t others = 0;

    if (sw_is_of_database(&d->batch.by) || d->version.owner == SW_NONE)
        return key;
    EACH_IN_RING(i, e, ring) {
        if (sw_versions_share_owner(e, sw_version_at(e, i), &d->version))
            return key;
        others++;
    }
    return others < NAMESAKES_MAX ? key
                                  : sw_event_key(&e->registry, SW_STR("namesake"), BYTES_OF(own));
}

/* A change of the register, such as a corrected identity number, is no change of a row. But a
 * pending version must give way to one whose person is beyond doubt. */
static bool says_same(const struct sw_engine *e, const struct sw_row_version *stored,
                      const struct sw_row_draft *d)
{
    const struct sw_row_version *v = &d->version;
    const bool is_old_refund = v->is_refund && d->key == d->id;

    return stored->newest != SW_NONE &&
           (is_old_refund ? stored->fen == v->fen
                          : stored->contents == v->contents && stored->day == v->day) &&
           stored->is_refund == v->is_refund && stored->is_void == v->is_void &&
           (sw_is_stranger(stored->owner) ? stored->owner == v->owner
                                          : sw_versions_share_owner(e, stored, v));
}

void sw_draft_locate(const struct sw_engine *e, struct sw_row_draft *d)
{
    d->ring = sw_version_index(e, d->key);
    if (d->ring != SW_NONE) {
        d->key = own_key(e, d, d->key);
        d->ring = sw_version_index(e, d->key);
    }
    if (d->names != 0)
        d->names = own_key(e, d, d->names);
    d->equal = SW_NONE;
    EACH_IN_RING(i, e, d->ring) {
        if (says_same(e, sw_version_at(e, i), d) &&
            (d->equal == SW_NONE ||
             sw_version_at(e, i)->newest > sw_version_at(e, d->equal)->newest))
            d->equal = i;
    }
}

/* Puts a refund into the ring of its id, if 4.1 has logged it, which did not keep its key. */
static void follow_old_refund(const struct sw_engine *e, struct sw_row_draft *d)
{
    if (sw_version_index(e, d->id) == SW_NONE || d->id == d->key)
        return;
    EACH_IN_RING(i, e, d->names == 0 ? sw_version_index(e, d->key) : SW_NONE) {
        if (!sw_version_at(e, i)->is_refund && !sw_version_at(e, i)->is_link)
            d->names = d->key;
    }
    d->key = sw_version_key(e, sw_version_first(e, sw_version_index(e, d->id)));
}

struct sw_row_draft sw_draft_read(const struct sw_engine *e, const struct sw_envelope *env,
                                  const struct sw_event *ev, sw_time now)
{
    struct sw_row_draft d = sw_draft_begin(e, env, now);
    struct sw_row_version *v = &d.version;

    d.key = sw_row_key_in(e, env, SW_ROW_KEY);
    v->is_void = ev == nullptr || sw_json_is_true(env->whole, SW_ROW_VOID);
    if (ev != nullptr) {
        v->is_void &= !ev->has_data;
        v->is_refund =
            !ev->has_data && sw_str_is(sw_json_text(env->whole, SW_ROW_STATES), SW_STATES_REFUND);
        v->is_keyless = sw_json_is_true(env->whole, SW_ROW_KEYLESS);
        d.id = ev->key;
        if (d.key == 0)
            d.key = ev->has_data || v->is_refund ? ev->key : ev->reverses;
        /* A refund that names no bill reverses itself. */
        d.names = v->is_refund && ev->reverses != ev->key ? ev->reverses : 0;
        if (v->is_refund)
            follow_old_refund(e, &d);
        sw_draft_describe(e, &d, env, ev);
    }
    sw_draft_locate(e, &d);
    return d;
}

static bool is_free(const struct sw_engine *e, uint64_t key)
{
    const uint32_t i = sw_version_index(e, key);

    return i == SW_NONE || (sw_version_at(e, i)->newest == SW_NONE &&
                            sw_version_at(e, i)->is_link && !sw_version_at(e, i)->has_extra);
}

uint64_t sw_draft_record(const struct sw_engine *e, const struct sw_row_draft *d, uint64_t wanted)
{
    const struct sw_row_version *v = &d->version;
    uint64_t parts[] = {d->key, v->contents, v->subject, v->day, v->is_void, 0};

    if (d->equal != SW_NONE)
        return sw_version_key(e, d->equal);
    for (; wanted == 0 || !is_free(e, wanted); parts[SW_COUNTOF(parts) - 1]++)
        wanted = sw_event_key(&e->registry, SW_STR("version"), BYTES_OF(parts));
    return wanted;
}

bool sw_draft_lacks_order(const struct sw_row_draft *d)
{
    return d->batch.by.route == SW_BY_MESSAGE && !d->batch.by.is_dated && d->number == 0;
}

bool sw_draft_is_plain(const struct sw_engine *e, const struct sw_row_draft *d)
{
    const struct sw_row_version *own = &d->version;
    const bool is_repeat = d->equal != SW_NONE;

    if (own->is_void || own->is_refund || d->batch.by.corrects ||
        (d->ring != SW_NONE && (d->equal != d->ring || sw_version_at(e, d->ring)->next != d->ring ||
                                !sw_version_at(e, d->ring)->counts)))
        return false;
    if (is_repeat && d->batch.by.route == SW_BY_FILE && !sw_version_at(e, d->equal)->is_joined)
        return true;
    EACH_OF_OWNER(i, e, own->owner) {
        const struct sw_row_version *v = sw_version_at(e, i);

        if (v->day < own->day)
            break;
        if (v->type != own->type || i == d->equal)
            continue;
        if (v->is_refund && v->day - own->day <= SW_REFUND_DAYS &&
            sw_version_extra(e, i).other == SW_NONE)
            return false;
        if (v->day == own->day && own->fen != SW_NO_AMOUNT &&
            (v->is_joined || sw_version_sender(e, i).source != d->batch.by.source))
            return false;
    }
    return true;
}

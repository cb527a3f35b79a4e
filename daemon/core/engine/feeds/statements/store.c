/* store.c - keeps versions and statements, and the links between them. See store.h. */
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/state/saving/walk.h"
#include <stdlib.h>

constexpr uint32_t BATCHES_MAX = 1 << 22;
constexpr uint64_t TIME_MASK = (UINT64_C(1) << 42) - 1;

/* ---- reading ------------------------------------------------------------------------------ */

struct sw_row_version *sw_version_at(const struct sw_engine *e, uint32_t version)
{
    return &e->feeds->rows.versions.at[version];
}

uint32_t sw_version_index(const struct sw_engine *e, uint64_t key)
{
    return sw_intern_find(&e->feeds->rows.keys, BYTES_OF(key));
}

uint64_t sw_version_key(const struct sw_engine *e, uint32_t version)
{
    uint64_t key;

    memcpy(&key, sw_intern_text(&e->feeds->rows.keys, version).p, sizeof(key));
    return key;
}

uint32_t sw_version_first(const struct sw_engine *e, uint32_t version)
{
    while (!sw_version_at(e, version)->is_first)
        version = sw_version_at(e, version)->next;
    return version;
}

uint32_t sw_ring_next(const struct sw_engine *e, uint32_t start, uint32_t at)
{
    return sw_version_at(e, at)->next == start ? SW_NONE : sw_version_at(e, at)->next;
}

uint32_t sw_owner_latest(const struct sw_engine *e, uint32_t owner)
{
    const typeof(*e->feeds->rows.latest) *list = &e->feeds->rows.latest[owner >> OWNER_SHIFT];

    return (owner & SW_OWNER_INDEX) < list->n ? list->at[owner & SW_OWNER_INDEX] - 1 : SW_NONE;
}

struct sw_version_extra sw_version_extra(const struct sw_engine *e, uint32_t version)
{
    const struct sw_row_store *s = &e->feeds->rows;

    if (!sw_version_at(e, version)->has_extra)
        return (struct sw_version_extra){.other = SW_NONE, .amounts = SW_NONE, .net = SW_NONE};
    return s->extras.at[sw_intern_find(&s->extended, BYTES_OF(version))];
}

struct sw_str sw_amounts_text(const struct sw_engine *e, uint32_t id)
{
    return id == SW_NONE ? SW_STR("") : sw_intern_text(&e->feeds->rows.amounts, id);
}

const struct sw_stream *sw_version_stream(const struct sw_engine *e, uint32_t version)
{
    const struct sw_intern *types = &e->feeds->rows.types;
    const uint32_t type = sw_version_at(e, version)->type;

    return type < types->count ? sw_schema_stream(e->rules->schema, sw_intern_text(types, type))
                               : nullptr;
}

struct sw_row_batch sw_statement_batch(const struct sw_engine *e, uint32_t statement)
{
    const struct sw_row_store *s = &e->feeds->rows;
    struct sw_row_batch batch;

    memcpy(&batch, sw_intern_text(&s->batches, s->statements.at[statement].batch).p, sizeof(batch));
    return batch;
}

struct sw_row_sender sw_version_sender(const struct sw_engine *e, uint32_t version)
{
    const uint32_t newest = sw_version_at(e, version)->newest;

    return newest == SW_NONE ? (struct sw_row_sender){} : sw_statement_batch(e, newest).by;
}

sw_day sw_row_table_day(const struct sw_engine *e, uint64_t key)
{
    const uint32_t version = sw_version_index(e, key);
    sw_time first = 0;

    if (version == SW_NONE)
        return 0;
    EACH_STATEMENT(s, e, version)
        first = (sw_time)e->feeds->rows.statements.at[s].at * (SW_SECOND / 1000);
    return first == 0 ? 0 : sw_local_day(e, first);
}

/* ---- owners ------------------------------------------------------------------------------- */

bool sw_is_stranger(uint32_t owner)
{
    return owner >> OWNER_SHIFT == OWNER_STRANGER;
}

uint32_t sw_owner_now(const struct sw_engine *e, uint32_t owner)
{
    const uint32_t merged = owner >> OWNER_SHIFT == OWNER_HOUSEHOLD
                                ? sw_household_after_merges(&e->registry, owner)
                                : SW_NONE;

    return merged == SW_NONE ? owner : merged;
}

bool sw_versions_share_owner(const struct sw_engine *e, const struct sw_row_version *a,
                             const struct sw_row_version *b)
{
    return a->subject == b->subject || a->owner == b->owner ||
           sw_owner_now(e, a->owner) == sw_owner_now(e, b->owner);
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

uint32_t sw_version_holder(const struct sw_engine *e, uint32_t version)
{
    const uint32_t owner = sw_version_at(e, version)->owner;

    switch (owner >> OWNER_SHIFT) {
    case OWNER_HOUSEHOLD: return sw_present_holder(e, owner, sw_version_key(e, version));
    case OWNER_PERSON: return e->registry.person[owner & SW_OWNER_INDEX].household;
    case OWNER_AREA: return sw_present_holder(e, AREA_BIT | (owner & SW_OWNER_INDEX), 0);
    default: return SW_NONE;
    }
}

static void set_latest(struct sw_row_store *s, uint32_t owner, uint32_t version)
{
    *SW_ELEMENT(s->latest[owner >> OWNER_SHIFT], owner & SW_OWNER_INDEX) = version + 1;
}

static void enter_list(struct sw_engine *e, uint32_t version)
{
    struct sw_row_version *v = sw_version_at(e, version), *later = nullptr;

    if (v->owner == SW_NONE)
        return;
    for (v->earlier = sw_owner_latest(e, v->owner);
         v->earlier != SW_NONE && sw_version_at(e, v->earlier)->day > v->day;
         v->earlier = later->earlier)
        later = sw_version_at(e, v->earlier);
    if (later == nullptr)
        set_latest(&e->feeds->rows, v->owner, version);
    else
        later->earlier = version;
}

static void leave_list(struct sw_engine *e, uint32_t version)
{
    const struct sw_row_version *v = sw_version_at(e, version);

    if (sw_owner_latest(e, v->owner) == version)
        set_latest(&e->feeds->rows, v->owner, v->earlier);
    EACH_OF_OWNER(i, e, v->owner) {
        if (sw_version_at(e, i)->earlier == version)
            sw_version_at(e, i)->earlier = v->earlier;
        if (sw_version_at(e, i)->day < v->day)
            break;
    }
}

void sw_version_rehome(struct sw_engine *e, uint32_t version, const struct sw_row_draft *d)
{
    struct sw_row_version *v = sw_version_at(e, version);

    leave_list(e, version);
    v->owner = d->version.owner;
    if (d->stranger != 0)
        sw_intern_add(&e->feeds->rows.strangers, BYTES_OF(d->stranger));
    enter_list(e, version);
}

/* ---- versions ----------------------------------------------------------------------------- */

void sw_version_set_amount(struct sw_row_version *v, int64_t fen)
{
    constexpr int64_t FEN_MAX = (INT64_C(1) << 39) - 1;

    v->fen = (fen < 0 ? 0 : fen < FEN_MAX ? fen : FEN_MAX) & FEN_MAX;
    if (fen == SW_NO_AMOUNT)
        v->fen = SW_NO_AMOUNT;
}

struct sw_version_extra *sw_version_extend(struct sw_engine *e, uint32_t version)
{
    struct sw_row_store *s = &e->feeds->rows;
    const struct sw_version_extra now = sw_version_extra(e, version);
    const uint32_t i = sw_intern_add(&s->extended, BYTES_OF(version));

    sw_version_at(e, version)->has_extra = true;
    *SW_ELEMENT(s->extras, i) = now;
    return &s->extras.at[i];
}

uint32_t sw_ring_open(struct sw_engine *e, uint64_t key)
{
    struct sw_row_store *s = &e->feeds->rows;
    const uint32_t i = sw_intern_add(&s->keys, BYTES_OF(key));

    if (i == s->versions.n)
        *SW_ADD(s->versions) = (struct sw_row_version){.type = UINT8_MAX,
                                                       .is_link = true,
                                                       .is_first = true,
                                                       .owner = SW_NONE,
                                                       .next = i,
                                                       .earlier = SW_NONE,
                                                       .newest = SW_NONE};
    return i;
}

void sw_ring_merge(struct sw_engine *e, uint32_t into, uint32_t from)
{
    struct sw_row_version *a = sw_version_at(e, sw_version_first(e, into));
    struct sw_row_version *b = sw_version_at(e, sw_version_first(e, from));
    const uint32_t next = a->next;

    if (a == b)
        return;
    b->is_first = false;
    a->next = b->next;
    b->next = next;
}

void sw_ring_link(struct sw_engine *e, uint32_t ring, uint32_t to)
{
    const uint64_t ends[] = {sw_version_key(e, ring), sw_version_key(e, to)};
    const uint32_t link =
        sw_ring_open(e, sw_event_key(&e->registry, SW_STR("link"), BYTES_OF(ends)));

    sw_version_at(e, link)->subject = sw_version_at(e, to)->subject;
    sw_version_extend(e, link)->other = to;
    sw_ring_merge(e, ring, link);
}

uint32_t sw_version_put(struct sw_engine *e, const struct sw_row_draft *d, uint64_t key)
{
    struct sw_row_store *s = &e->feeds->rows;
    const uint32_t ring = sw_ring_open(e, d->key);
    const uint32_t named = d->names == 0 ? SW_NONE : sw_ring_open(e, d->names);
    const uint32_t i = key == d->key ? ring : sw_ring_open(e, key);
    struct sw_row_version *v = sw_version_at(e, i);
    const struct sw_row_version links = *v;

    leave_list(e, i);
    *v = d->version;
    v->is_first = links.is_first;
    v->is_deferred = links.is_deferred;
    v->next = links.next;
    v->owner = v->earlier = v->newest = SW_NONE;
    if (d->stream != nullptr)
        sw_intern_add(&s->types, d->stream->name);
    sw_version_rehome(e, i, d);
    sw_ring_merge(e, ring, i);
    if (!v->is_refund)
        return i;
    *sw_version_extend(e, i) = (struct sw_version_extra){
        d->id, named, d->amounts.n == 0 ? SW_NONE : sw_intern_add(&s->amounts, d->amounts), SW_NONE,
        false};
    if (named != SW_NONE && named != ring)
        sw_ring_link(e, named, i);
    return i;
}

void sw_version_unlink(struct sw_engine *e, uint32_t version)
{
    struct sw_row_version *v = sw_version_at(e, version);
    uint32_t before = version;

    leave_list(e, version);
    v->owner = v->earlier = SW_NONE;
    v->subject = 0;
    v->is_link = true;
    v->has_extra = false;
    if (v->is_first)
        return;
    while (sw_version_at(e, before)->next != version)
        before = sw_version_at(e, before)->next;
    sw_version_at(e, before)->next = v->next;
    v->next = version;
    v->is_first = true;
}

/* ---- statements --------------------------------------------------------------------------- */

static uint32_t batch_id(struct sw_row_store *s, struct sw_row_batch batch)
{
    const uint32_t id = sw_intern_add(&s->batches, BYTES_OF(batch));

    SW_ASSERT(id < BATCHES_MAX);
    return id;
}

static void append(struct sw_row_store *s, struct sw_row_version *v,
                   struct sw_stored_statement said)
{
    said.older = v->newest;
    v->newest = s->statements.n;
    *SW_ADD(s->statements) = said;
}

/* Checks whether a statement says nothing beside the next one. Of a sender that repeats a row every
 * night, the first and the last word are enough. The lowest numbers stay, or their resend would
 * look like a restart of the counter. */
static bool is_mere_repeat(const struct sw_stored_statement *s,
                           const struct sw_stored_statement *next)
{
    return s->older != SW_NONE && s->batch == next->batch && s->at <= next->at &&
           s->number <= next->number && (s->number == 0 || s->number > SW_RESTART_MAX);
}

void sw_statement_add(struct sw_engine *e, uint32_t version, const struct sw_row_draft *d)
{
    struct sw_row_store *s = &e->feeds->rows;
    struct sw_row_version *v = sw_version_at(e, version);
    struct sw_stored_statement said = {(uint64_t)d->at & TIME_MASK,
                                       batch_id(s, d->batch) % BATCHES_MAX, d->number, SW_NONE};
    struct sw_stored_statement *last =
        v->newest == SW_NONE ? nullptr : &s->statements.at[v->newest];
    const uint32_t counter[] = {d->batch.by.source, d->batch.by.part};

    v->is_of_database |= sw_is_of_database(&d->batch.by);
    if (d->number != 0) {
        const uint32_t i = sw_intern_add(&s->counted, BYTES_OF(counter));

        *SW_ELEMENT(s->counters, i) = d->counter;
    }
    if (d->batch.by.route == SW_BY_CAPTURE) {
        said.number = s->positions.n;
        *SW_ADD(s->positions) = d->position;
    } else if (last != nullptr && v->next == version && !v->is_refund && !sw_draft_lacks_order(d) &&
               is_mere_repeat(last, &said)) {
        said.older = last->older;
        *last = said;
        return;
    }
    append(s, v, said);
}

void sw_answer_add(struct sw_engine *e, uint32_t version, enum sw_row_answer answer, uint32_t other)
{
    struct sw_row_store *s = &e->feeds->rows;
    struct sw_row_version *v = sw_version_at(e, version);
    struct sw_row_batch batch = {sw_version_sender(e, version), answer, other};
    struct sw_stored_statement said = s->statements.at[v->newest];

    /* To say that contents count is to vouch for the file that brought them last. */
    if (answer != SW_ANSWER_COUNTS || batch.by.is_adopted)
        batch.by.file = 0;
    said.batch = batch_id(s, batch) % BATCHES_MAX;
    append(s, v, said);
}

void sw_statement_copy(struct sw_engine *e, uint32_t version, uint32_t statement)
{
    append(&e->feeds->rows, sw_version_at(e, version), e->feeds->rows.statements.at[statement]);
}

bool sw_statement_is_retracted(const struct sw_engine *e, uint32_t statement, const void *)
{
    return sw_import_is_retracted(e, sw_statement_batch(e, statement).by.file);
}

void sw_statement_rebatch(struct sw_engine *e, uint32_t statement, struct sw_row_batch batch)
{
    e->feeds->rows.statements.at[statement].batch = batch_id(&e->feeds->rows, batch) % BATCHES_MAX;
}

bool sw_statements_drop(struct sw_engine *e, uint32_t version, sw_statement_test *test,
                        const void *ctx)
{
    struct sw_stored_statement *all = e->feeds->rows.statements.at;
    struct sw_row_version *v = sw_version_at(e, version);
    bool has_dropped = false, is_stated = false;
    uint32_t newer = SW_NONE;

    EACH_STATEMENT(s, e, version) {
        if (test != nullptr && !test(e, s, ctx)) {
            is_stated |= sw_statement_batch(e, s).answer == SW_NO_ANSWER;
            newer = s;
            continue;
        }
        has_dropped = true;
        if (newer == SW_NONE)
            v->newest = all[s].older;
        else
            all[newer].older = all[s].older;
    }
    if (!is_stated)
        v->newest = SW_NONE;
    return has_dropped;
}

/* ---- compacting --------------------------------------------------------------------------- */

static bool is_of_expired_file(const struct sw_engine *e, uint32_t statement)
{
    const struct sw_row_batch b = sw_statement_batch(e, statement);

    return b.by.route == SW_BY_FILE && b.answer == SW_NO_ANSWER && !b.by.corrects &&
           !sw_import_can_be_retracted(e, b.by.file);
}

static bool is_needless(const struct sw_engine *e, uint32_t statement, const void *kept)
{
    const struct sw_stored_statement *all = e->feeds->rows.statements.at;
    const uint32_t newer = *(const uint32_t *)kept;

    return statement < newer && all[statement].older != SW_NONE &&
           all[statement].at <= all[newer].at && is_of_expired_file(e, statement);
}

/* Drops a version's repeats by expired files, except the first and the last. The rows of one day
 * keep theirs, because a file that has two of them shows that they are two. */
static void drop_repeats(struct sw_engine *e, uint32_t version)
{
    EACH_STATEMENT(s, e, version) {
        if (is_of_expired_file(e, s)) {
            (void)sw_statements_drop(e, version, is_needless, &s);
            return;
        }
    }
}

static void drop_repeats_of_owner(struct sw_engine *e, uint32_t owner)
{
    uint16_t later = 0;

    EACH_OF_OWNER(i, e, owner) {
        const struct sw_row_version *v = sw_version_at(e, i);

        if (v->day != later &&
            (v->earlier == SW_NONE || sw_version_at(e, v->earlier)->day != v->day))
            drop_repeats(e, i);
        later = v->day;
    }
}

void sw_statements_compact(struct sw_engine *e)
{
    struct sw_row_store *s = &e->feeds->rows;
    uint32_t *moved_to, n = 0;

    if (s->statements.n <= 3 * (size_t)s->versions.n)
        return;
    for (uint32_t kind = 0; kind < OWNERS; kind++) {
        for (uint32_t i = 0; i < s->latest[kind].n; i++)
            drop_repeats_of_owner(e, kind << OWNER_SHIFT | i);
    }
    moved_to = sw_calloc(s->statements.n, sizeof(*moved_to));
    for (uint32_t v = 0; v < s->versions.n; v++) {
        EACH_STATEMENT(i, e, v)
            moved_to[i] = 1;
    }
    for (uint32_t i = 0; i < s->statements.n; i++) {
        struct sw_stored_statement said = s->statements.at[i];

        if (moved_to[i] == 0)
            continue;
        said.older = said.older == SW_NONE ? SW_NONE : moved_to[said.older];
        s->statements.at[moved_to[i] = n++] = said;
    }
    s->statements.n = n;
    for (struct sw_row_version *v = s->versions.at; v < s->versions.at + s->versions.n; v++)
        v->newest = v->newest == SW_NONE ? SW_NONE : moved_to[v->newest];
    free(moved_to);
}

/* ---- snapshots and digests ---------------------------------------------------------------- */

#define ARRAYS(X)                                                                                  \
    X(versions)                                                                                    \
    X(statements)                                                                                  \
    X(positions)                                                                                   \
    X(latest[OWNER_HOUSEHOLD])                                                                     \
    X(latest[OWNER_PERSON])                                                                        \
    X(latest[OWNER_AREA])                                                                          \
    X(latest[OWNER_STRANGER]) X(extras) X(counters) X(deferred) X(last_changes)
#define TABLES(X)                                                                                  \
    X(keys)                                                                                        \
    X(extended) X(types) X(batches) X(strangers) X(amounts) X(counted) X(changed) X(fingerprints)

void sw_row_store_walk(struct sw_walk *w, struct sw_row_store *s)
{
#define WALK(name) WALK_ROWS(w, s->name);
    ARRAYS(WALK)
#undef WALK
#define WALK(name) sw_walk_intern(w, &s->name);
    TABLES(WALK)
#undef WALK
}

void sw_row_store_fold(uint64_t *digest, const struct sw_row_store *s)
{
#define FOLD_ARRAY(name)                                                                           \
    if (s->name.n > 0)                                                                             \
        FOLD(digest, s->name.at, s->name.n);
    ARRAYS(FOLD_ARRAY)
#undef FOLD_ARRAY
}

void sw_row_store_free(struct sw_row_store *s)
{
#define FREE(name) free(s->name.at);
    ARRAYS(FREE)
#undef FREE
#define FREE(name) sw_intern_free(&s->name);
    TABLES(FREE)
#undef FREE
}

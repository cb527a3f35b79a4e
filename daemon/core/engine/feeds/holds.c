/* holds.c - remembers which files repeat the records of other files.
 *
 * A repeated row is not logged. Its key is collected instead, and the service logs the keys of a
 * whole commit as one event, at 12 bytes a row:
 *
 *     {"type": "import.hold", "importid": …, "data": {"type": "registry", "holds": [
 *         {"facts": " area members_n", "keys": "kdhbfmpacoelkfhcbdnemoap…"}]}}
 *
 * A key is left out if the file has it already. One that is no statement's is also left out if no
 * retraction could remove its record. */
#include "core/engine/feeds/feeds_internal.h"
#include "core/model/events/cloudevent.h"
#include "core/model/register/retraction.h"
#include <stdlib.h>

#define ROW "row "

enum {
    KEY_LETTERS = SW_MATCH_SIZE - 1,
    FILTER_BYTES = 1 << 20,
    EVENT_BYTES = SW_EVENT_BYTES_MAX / 2
};

/* ---- keys --------------------------------------------------------------------------------- */

uint64_t sw_reversal_hold_key(uint64_t key)
{
    return ~key & SW_KEY_MASK;
}

uint64_t sw_entry_hold_key(const struct sw_engine *e, enum sw_entity entity, uint32_t entry)
{
    return sw_event_key(&e->registry, sw_str(sw_entity_name(entity)),
                        sw_entry_id(&e->registry, entity, entry));
}

static uint64_t list_key(const struct sw_engine *e, struct sw_str type, sw_day period,
                         uint32_t stated)
{
    const uint32_t when[] = {(uint32_t)period, stated};

    return sw_event_key(&e->registry, type, BYTES_OF(when));
}

uint64_t sw_list_hold_key(const struct sw_engine *e, const struct sw_import_list *list)
{
    return list_key(e, sw_registry_text(&e->registry, list->type), list->period, list->stated);
}

/* ---- which repeats matter ----------------------------------------------------------------- */

static uint8_t *filter_byte(const struct sw_hold_filter *f, uint64_t key)
{
    return &f->removable[key / 8 % FILTER_BYTES];
}

static void filter_add(struct sw_engine *e, uint32_t file, uint64_t key)
{
    struct sw_hold_filter *f = &e->feeds->hold_filter;

    if (file != SW_NONE && e->feeds->imports.file.at[file].id == f->import)
        sw_intern_add(&f->own, BYTES_OF(key));
    else
        *filter_byte(f, key) |= (uint8_t)(1U << key % 8);
}

void sw_hold_filter_clear(struct sw_hold_filter *f)
{
    free(f->removable);
    sw_intern_free(&f->own);
    *f = (struct sw_hold_filter){0};
}

/* Makes the filter that of the file with this import id, and adds what was recorded since the last
 * call. The rows of all recent files are thus read once for each file that repeats any. */
static void filter_update(struct sw_engine *e, uint64_t import)
{
    const struct sw_imports *m = &e->feeds->imports;
    struct sw_hold_filter *f = &e->feeds->hold_filter;

    if (f->import != import) {
        sw_hold_filter_clear(f);
        *f = (struct sw_hold_filter){.import = import, .removable = sw_calloc(FILTER_BYTES, 1)};
        for (uint32_t i = 0; i < m->place.n; i++)
            filter_add(e, SW_NONE, sw_entry_hold_key(e, SW_EAREA, m->place.at[i]));
    }
    for (; f->rows < m->row.n; f->rows++) {
        const struct sw_import_row row = m->row.at[f->rows];

        if (row.effect < IMPORT_UNDONE)
            filter_add(e, row.file,
                       row.effect == IMPORT_REVERSED ? sw_reversal_hold_key(row.key) : row.key);
    }
    for (; f->entries < m->entry.n; f->entries++) {
        const struct sw_import_entry *entry = &m->entry.at[f->entries];

        filter_add(e, entry->file, sw_entry_hold_key(e, entry->entity, entry->entry));
    }
    for (; f->lists < m->list.n; f->lists++)
        filter_add(e, m->list.at[f->lists].file, sw_list_hold_key(e, &m->list.at[f->lists]));
    for (; f->holds < m->hold.n; f->holds++)
        filter_add(e, m->hold.at[f->holds].file, m->hold.at[f->holds].key);
}

/* Checks whether a retraction of another file might remove the record, or errs towards true. */
static bool is_removable(const struct sw_engine *e, uint64_t key)
{
    return (*filter_byte(&e->feeds->hold_filter, key) >> key % 8 & 1) != 0;
}

/* ---- noting repeats ----------------------------------------------------------------------- */

/* Returns the file of a repeat that is not being replayed, or 0. */
static uint64_t holder_of(const struct sw_engine *e, const struct sw_envelope *env)
{
    return e->ctx.replaying || e->ctx.backtest != NULL ? 0 : sw_import_id_of(env);
}

static void note_for(struct sw_engine *e, uint64_t import, struct sw_str type, uint64_t key,
                     struct sw_str facts)
{
    struct sw_feeds *m = e->feeds;

    if (import == 0)
        return;
    filter_update(e, import);
    if (!is_removable(e, key) || sw_intern_find(&m->hold_filter.own, BYTES_OF(key)) != SW_NONE)
        return;
    sw_intern_add(&m->hold_filter.own, BYTES_OF(key));
    *SW_ADD(m->new_holds) = (struct sw_new_hold){.import = import,
                                                 .key = key,
                                                 .type = sw_intern_add(&m->hold_texts, type),
                                                 .facts = sw_intern_add(&m->hold_texts, facts)};
}

static void note(struct sw_engine *e, const struct sw_envelope *env, struct sw_str type,
                 uint64_t key, struct sw_str facts)
{
    note_for(e, holder_of(e, env), type, key, facts);
}

void sw_hold_event(struct sw_engine *e, const struct sw_envelope *env, uint64_t key)
{
    note(e, env, env->type, key, SW_STR(""));
}

void sw_hold_pending(struct sw_engine *e, const struct sw_envelope *env,
                     const struct sw_pending_event *p)
{
    const uint64_t import = holder_of(e, env);
    struct sw_envelope first;

    if (import == 0 || !sw_pending_read(e, p, &first) || sw_import_id_of(&first) == import ||
        !p->is_imported)
        return;
    filter_update(e, import);
    filter_add(e, SW_NONE, p->key);
    sw_hold_event(e, env, p->key);
}

/* The facts of a row's hold are its statement: "row", its table's time, and three flags. */
void sw_hold_row(struct sw_engine *e, const struct sw_envelope *env, uint64_t key, sw_time now)
{
    struct sw_feeds *m = e->feeds;
    const struct sw_row_draft d = sw_draft_begin(e, env, now);
    const struct sw_row_sender *by = &d.batch.by;
    char facts[64];

    snprintf(facts, sizeof(facts), ROW "%d%d%d %lld", by->is_dated, by->is_whole_day,
             by->is_of_department, by->is_dated ? (long long)(d.at / 1000) : 0);
    *SW_ADD(m->new_holds) =
        (struct sw_new_hold){.import = sw_import_id_of(env),
                             .key = key,
                             .type = sw_intern_add(&m->hold_texts, env->type),
                             .facts = sw_intern_add(&m->hold_texts, sw_str(facts))};
}

void sw_hold_list(struct sw_engine *e, const struct sw_envelope *env,
                  const struct sw_batch_report *declared)
{
    const struct sw_stream *st = declared->full_list;

    if (st != NULL)
        note(e, env, st->name,
             list_key(e, st->name, sw_period_start(st, declared->day), declared->stated),
             SW_STR(""));
}

void sw_hold_entry(struct sw_engine *e, const struct sw_envelope *env,
                   const struct sw_row_undo *row)
{
    if (row != NULL)
        note(e, env, SW_STR("registry"), sw_entry_hold_key(e, row->entity, row->entry),
             row->repeated);
}

/* ---- copies ------------------------------------------------------------------------------- */

uint32_t sw_waiting_hold_count(const struct sw_engine *e)
{
    return e->feeds->new_holds.n;
}

/* A copy has the import id and the key, and then the type and the facts, parted by a slash. */
void sw_hold_copy_last(const struct sw_engine *e, struct sw_buf *out)
{
    const struct sw_feeds *m = e->feeds;
    const struct sw_new_hold *hold = &m->new_holds.at[m->new_holds.n - 1];
    const uint64_t numbers[] = {hold->import, hold->key};

    sw_buf_str(out, BYTES_OF(numbers));
    sw_buf_str(out, sw_intern_text(&m->hold_texts, hold->type));
    sw_buf_char(out, '/');
    sw_buf_str(out, sw_intern_text(&m->hold_texts, hold->facts));
}

void sw_hold_note_copy(struct sw_engine *e, struct sw_str copy)
{
    uint64_t numbers[2];
    struct sw_str facts, type;

    if (copy.n <= sizeof(numbers))
        return;
    memcpy(numbers, copy.p, sizeof(numbers));
    facts = sw_str_sub(copy, sizeof(numbers), copy.n);
    sw_str_split(&facts, '/', &type);
    note_for(e, numbers[0], type, numbers[1], facts);
}

/* ---- the event ---------------------------------------------------------------------------- */

bool sw_holds_are_waiting(const struct sw_engine *e)
{
    return e->feeds->new_holds.n > 0;
}

/* Orders holds so that those of one event, and of one of its groups, are neighbours. */
static int by_group(const void *left, const void *right)
{
    const struct sw_new_hold *a = left, *b = right;

    if (a->import != b->import)
        return a->import < b->import ? -1 : 1;
    if (a->facts != b->facts)
        return a->facts < b->facts ? -1 : 1;
    return (a->key > b->key) - (a->key < b->key);
}

/* Writes the last of the waiting holds that have the same file and facts, and removes them. */
static void put_group(struct sw_feeds *m, struct sw_jw *w)
{
    const struct sw_new_hold last = m->new_holds.at[m->new_holds.n - 1];
    struct sw_buf keys = {0};
    char letters[SW_MATCH_SIZE];

    for (; m->new_holds.n > 0 && w->out->n + keys.n <= EVENT_BYTES; m->new_holds.n--) {
        const struct sw_new_hold *hold = &m->new_holds.at[m->new_holds.n - 1];

        if (hold->import != last.import || hold->facts != last.facts)
            break;
        sw_match_id_format(hold->key, letters);
        sw_buf_cstr(&keys, letters);
    }
    sw_jw_object(w);
    sw_jw_member(w, "facts", sw_intern_text(&m->hold_texts, last.facts));
    sw_jw_member(w, "keys", sw_buf_view(&keys));
    sw_jw_end(w);
    sw_buf_free(&keys);
}

struct sw_str sw_holds_take(struct sw_engine *e, struct sw_arena *arena)
{
    struct sw_feeds *m = e->feeds;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    char import[SW_MATCH_SIZE], key[SW_MATCH_SIZE];
    struct sw_new_hold last;

    qsort(m->new_holds.at, m->new_holds.n, sizeof(last), by_group);
    last = m->new_holds.at[m->new_holds.n - 1];
    sw_match_id_format(last.import, import);
    sw_match_id_format(last.key, key);
    sw_cloudevent_begin(&w, sw_arena_printf(arena, "%s-%s", import, key), SW_STR("shouwang"),
                        SW_STR(SW_IMPORT_HOLD), sw_arena_printf(arena, "import/%s", import));
    sw_jw_member(&w, SW_IMPORT_ID, sw_str(import));
    sw_cloudevent_data(&w);
    sw_jw_member(&w, "type", sw_intern_text(&m->hold_texts, last.type));
    sw_jw_list(&w, "holds");
    while (m->new_holds.n > 0 && m->new_holds.at[m->new_holds.n - 1].import == last.import &&
           text.n < EVENT_BYTES)
        put_group(m, &w);
    sw_jw_end(&w);
    sw_jw_end(&w);
    sw_jw_end(&w);
    return sw_buf_move(&text, arena);
}

void sw_hold_add(struct sw_imports *m, uint32_t file, uint64_t key, struct sw_str facts)
{
    *SW_ADD(m->hold) = (struct sw_import_hold){key & SW_KEY_MASK, (uint16_t)file,
                                               sw_intern_add(&m->held_facts, facts)};
}

/* Adds the statement that a file repeats the version with this key. `facts` follow ROW. */
static void state_again(struct sw_engine *e, uint32_t serial, uint64_t key, struct sw_str facts)
{
    const uint32_t version = sw_version_index(e, key);
    struct sw_row_draft d = {.batch = {.by = {.source = serial, .file = serial}, .other = SW_NONE}};
    int64_t seconds;

    if (version == SW_NONE || sw_version_at(e, version)->newest == SW_NONE || facts.n < 5 ||
        !sw_str_int(sw_str_sub(facts, 4, facts.n), &seconds))
        return;
    d.batch.by.is_dated = facts.p[0] == '1';
    d.batch.by.is_whole_day = facts.p[1] == '1';
    d.batch.by.is_of_department = facts.p[2] == '1';
    d.at = d.batch.by.is_dated ? seconds * 1000 : e->now / (SW_SECOND / 1000);
    sw_statement_add(e, version, &d);
}

enum sw_verdict sw_holds_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t file = sw_import_open(e, sw_import_id_of(env), sw_json_text(env->data, "type"));

    if (file == SW_NONE)
        return SW_VERDICT_DUPLICATE;
    for (const struct sw_json *g = sw_json_first(env->data, "holds"); g != NULL; g = g->next) {
        const struct sw_str keys = sw_json_text(g, "keys");
        struct sw_str facts = sw_json_text(g, "facts");
        const bool is_of_rows = sw_str_drop_front(&facts, ROW);
        uint64_t key;

        for (size_t at = 0; at < keys.n; at += KEY_LETTERS) {
            if (!sw_match_id_parse(sw_str_sub(keys, at, KEY_LETTERS), &key))
                continue;
            if (is_of_rows)
                state_again(e, e->feeds->imports.expired + file + 1, key, facts);
            else
                sw_hold_add(&e->feeds->imports, file, key, facts);
        }
    }
    return SW_VERDICT_ACCEPTED;
}

/* ---- finding the holders ------------------------------------------------------------------ */

static int by_key_and_file(const void *left, const void *right)
{
    const struct sw_import_hold *a = left, *b = right;

    if (a->key != b->key)
        return a->key < b->key ? -1 : 1;
    if (a->file != b->file)
        return a->file < b->file ? -1 : 1;
    return (a->facts > b->facts) - (a->facts < b->facts);
}

void sw_holds_sort(struct sw_imports *m)
{
    if (m->hold.n > 0)
        qsort(m->hold.at, m->hold.n, sizeof(*m->hold.at), by_key_and_file);
}

struct sw_holders sw_holders_of(const struct sw_imports *m, uint64_t key, uint32_t first_file)
{
    const struct sw_import_hold wanted = {key & SW_KEY_MASK, (uint16_t)first_file, 0};
    struct sw_holders found = {0};
    uint32_t end = m->hold.n;

    while (found.from < end) {
        const uint32_t middle = found.from + (end - found.from) / 2;

        if (by_key_and_file(&m->hold.at[middle], &wanted) < 0)
            found.from = middle + 1;
        else
            end = middle;
    }
    for (found.to = found.from; found.to < m->hold.n && m->hold.at[found.to].key == wanted.key;)
        found.to++;
    return found;
}

uint32_t sw_heir_of(const struct sw_imports *m, uint64_t key)
{
    const struct sw_holders all = sw_holders_of(m, key, 0);

    for (uint32_t i = all.from; i < all.to; i++) {
        if (m->hold.at[i].file != m->retraction.file)
            return m->hold.at[i].file;
    }
    return SW_NONE;
}

void sw_holds_delete(struct sw_imports *m, uint32_t from, uint32_t to, uint32_t shift)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < m->hold.n; i++) {
        if (m->hold.at[i].file >= from && m->hold.at[i].file < to)
            continue;
        m->hold.at[n] = m->hold.at[i];
        m->hold.at[n++].file -= (uint16_t)shift;
    }
    m->hold.n = n;
}

/* module.c - creates, frees, saves and loads the state of the feeds module, and gives the rest of
 * the engine read access to its rows. */
#include "core/engine/feeds/feeds_internal.h"
#include "core/engine/state/saving/walk.h"
#include "core/model/schema/rights.h"
#include <stdlib.h>

struct sw_feeds *sw_feeds_new(const struct sw_schema *schema)
{
    struct sw_feeds *m = sw_calloc(1, sizeof(*m));

    m->watch = sw_calloc(schema->n_feeds + 1, sizeof(*m->watch));
    m->amounts = sw_calloc(schema->n_streams, sizeof(*m->amounts));
    m->dropped = SW_HISTORY_NONE;
    return m;
}

void sw_feeds_free(struct sw_feeds *m)
{
    for (uint32_t i = 0; i < m->pending.n && m->pending.at != NULL; i++)
        free(m->pending.at[i].body);
    free(m->pending.at);
    sw_pending_index_clear(&m->by_subject);
    free(m->by_number);
    sw_history_free(&m->dropped);
    free(m->imports.file.at);
    free(m->imports.row.at);
    free(m->imports.list.at);
    free(m->imports.entry.at);
    free(m->imports.change.at);
    free(m->imports.hold.at);
    sw_intern_free(&m->imports.held_facts);
    free(m->imports.place.at);
    free(m->new_holds.at);
    sw_intern_free(&m->hold_texts);
    sw_hold_filter_clear(&m->hold_filter);
    sw_intern_free(&m->imports.reversed_again);
    free(m->imports.further_reversals.at);
    sw_row_store_free(&m->rows);
    free(m->deletions.family.at);
    free(m->warnings.at);
    free(m->watch);
    free(m->amounts);
    free(m);
}

void sw_feeds_carry(struct sw_engine *e, const struct sw_schema *old, const struct sw_schema *now)
{
    struct sw_feeds *m = e->feeds;
    struct sw_feed_watch *watch = sw_calloc(now->n_feeds + 1, sizeof(*watch));
    struct sw_amounts *amounts = sw_calloc(now->n_streams, sizeof(*amounts));

    for (size_t i = 0; i < now->n_feeds; i++) {
        const struct sw_feed *previous = sw_schema_feed(old, now->feeds[i].name);

        if (previous != NULL)
            watch[i] = m->watch[previous - old->feeds];
        /* The feed is new, but a former feed of the same name may have left a database row, which
         * must be overwritten. */
        else
            sw_mark_dirty(e, TABLE_FEED, i);
    }
    for (size_t i = 1; i < now->n_streams; i++) {
        const struct sw_stream *previous = sw_schema_stream(old, now->streams[i].name);

        if (previous != NULL)
            amounts[i] = m->amounts[previous->id];
    }
    free(m->watch);
    free(m->amounts);
    m->watch = watch;
    m->amounts = amounts;
    sw_feeds_heard_carry(e, old, now);
}

/* ---- snapshots and digests ---------------------------------------------------------------- */

void sw_feeds_walk(struct sw_walk *w, struct sw_feeds *m, const struct sw_schema *schema)
{
    sw_walk_bytes(w, m->watch, schema->n_feeds * sizeof(*m->watch));
    sw_walk_bytes(w, m->amounts, schema->n_streams * sizeof(*m->amounts));
    WALK_ROWS(w, m->pending);
    for (uint32_t i = 0; i < m->pending.n && m->pending.at != NULL; i++) {
        struct sw_pending_event *p = &m->pending.at[i];

        if (w->put == NULL)
            p->body = w->good ? sw_calloc(1, (size_t)p->n + 1) : NULL;
        sw_walk_bytes(w, p->body, p->n);
    }
    if (w->put == NULL && w->good)
        sw_pending_index_update(m);
    WALK_FIELD(w, m->pending_bytes);
    WALK_FIELD(w, m->pending_red);
    sw_walk_history(w, &m->dropped);
    WALK_ROWS(w, m->imports.file);
    WALK_ROWS(w, m->imports.row);
    WALK_ROWS(w, m->imports.list);
    WALK_ROWS(w, m->imports.entry);
    WALK_ROWS(w, m->imports.change);
    WALK_ROWS(w, m->imports.hold);
    sw_walk_intern(w, &m->imports.held_facts);
    WALK_ROWS(w, m->imports.place);
    WALK_FIELD(w, m->imports.retraction);
    WALK_FIELD(w, m->imports.expired);
    sw_walk_intern(w, &m->imports.reversed_again);
    WALK_ROWS(w, m->imports.further_reversals);
    sw_row_store_walk(w, &m->rows);
    WALK_ROWS(w, m->deletions.family);
    WALK_FIELD(w, m->deletions.counted_since);
    WALK_FIELD(w, m->deletions.counted);
    WALK_FIELD(w, m->deletions.reloaded);
    WALK_ROWS(w, m->warnings);
}

static void fold_imports(uint64_t *digest, const struct sw_registry *r, const struct sw_imports *m)
{
    for (uint32_t i = 0; i < m->file.n; i++) {
        sw_fold(digest, &m->file.at[i], offsetof(struct sw_import, type));
        sw_fold_text(digest, r, m->file.at[i].by);
        sw_fold_text(digest, r, m->file.at[i].reason);
    }
    if (m->row.n > 0)
        FOLD(digest, m->row.at, m->row.n);
    if (m->entry.n > 0)
        FOLD(digest, m->entry.at, m->entry.n);
    if (m->hold.n > 0)
        FOLD(digest, m->hold.at, m->hold.n);
    if (m->place.n > 0)
        FOLD(digest, m->place.at, m->place.n);
    for (uint32_t i = 0; i < m->list.n; i++)
        FOLD(digest, &m->list.at[i].before, 1);
}

void sw_feeds_fold(uint64_t *digest, const struct sw_engine *e)
{
    const struct sw_feeds *m = e->feeds;

    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++)
        sw_fold(digest, &(sw_day){sw_feed_last_heard(e, i)}, sizeof(sw_day));
    for (uint32_t i = 0; i < e->rules->schema->n_feeds; i++) {
        struct sw_feed_watch watch;

        memcpy(&watch, &m->watch[i], sizeof(watch));
        watch.unreported = 0; /* it is loaded from the database, and is no fact of the log */
        FOLD(digest, &watch, 1);
    }
    FOLD(digest, m->amounts, e->rules->schema->n_streams);
    for (uint32_t i = 0; i < m->pending.n; i++) {
        struct sw_pending_event p = m->pending.at[i];

        sw_fold(digest, p.body, p.n);
        /* The pending event's `task` is left out of the hash, because it is loaded from the
         * database and not rebuilt by a replay of the log. */
        p.task = 0;
        sw_fold(digest, &p.key, sizeof(p) - offsetof(struct sw_pending_event, key));
    }
    sw_fold_history(digest, &m->dropped);
    fold_imports(digest, &e->registry, &m->imports);
    sw_row_store_fold(digest, &m->rows);
    if (m->warnings.n > 0)
        FOLD(digest, m->warnings.at, m->warnings.n);
}

/* ---- persisted rows ----------------------------------------------------------------------- */

void sw_feeds_persist_all(struct sw_engine *e)
{
    for (size_t i = 0; i < e->rules->schema->n_feeds; i++)
        sw_feed_table.persist(e, i);
    for (uint32_t i = 0; i < e->feeds->pending.n; i++) {
        if (e->feeds->pending.at[i].task != 0)
            sw_persist_pending(e, &e->feeds->pending.at[i], false);
    }
}

void sw_feeds_clear(struct sw_engine *e)
{
    struct sw_feeds *m = e->feeds;

    for (size_t i = 0; i < e->rules->schema->n_feeds; i++) {
        memset(m->watch[i].trouble, 0, sizeof(m->watch[i].trouble));
        m->watch[i].unreported = 0;
    }
    for (uint32_t i = 0; i < m->pending.n; i++)
        m->pending.at[i].task = 0;
    m->pending_red = 0;
    free(m->by_number);
    m->by_number = NULL;
}

/* ---- access for other modules ------------------------------------------------------------- */

const struct sw_feed_watch *sw_feed_get(const struct sw_engine *e, uint32_t feed)
{
    return &e->feeds->watch[feed];
}

bool sw_difference_is_resolved(const struct sw_engine *e, uint64_t key)
{
    return sw_history_has(&e->feeds->dropped, key);
}

uint32_t sw_n_pending_red(const struct sw_engine *e)
{
    return e->feeds->pending_red;
}

uint32_t sw_n_pending(const struct sw_engine *e)
{
    return e->feeds->pending.n;
}

const struct sw_pending_event *sw_pending_get(const struct sw_engine *e, uint32_t i)
{
    return &e->feeds->pending.at[i];
}

uint32_t sw_n_imports(const struct sw_engine *e)
{
    return e->feeds->imports.file.n;
}

const struct sw_import *sw_import_get(const struct sw_engine *e, uint32_t i)
{
    return &e->feeds->imports.file.at[i];
}

/* module.c - creates, frees, saves and loads the state of the notify module, and gives the rest of
 * the engine read access to its rows. */
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/storms_internal.h"
#include "core/engine/state/saving/walk.h"
#include <stdlib.h>

struct sw_notify *sw_notify_new(void)
{
    struct sw_notify *m = sw_calloc(1, sizeof(*m));

    m->count_at = SW_TIME_NEVER;
    m->alive_at = m->weekly_at = SW_TIME_NEVER;
    return m;
}

/* Frees the module's arrays and the strings that they own. An array can be NULL although its count
 * is not 0, after loading a damaged snapshot. */
static void free_tables(struct sw_notify *m)
{
    for (uint32_t i = 0; i < m->notices.n && m->notices.at != NULL; i++) {
        free(m->notices.at[i].text);
        free(m->notices.at[i].topic);
    }
    for (uint32_t i = 0; i < m->unconfirmed.n && m->unconfirmed.at != NULL; i++) {
        free(m->unconfirmed.at[i].body);
        free(m->unconfirmed.at[i].topic);
    }
    free(m->notices.at);
    free(m->receivers.at);
    free(m->fresh.at);
    sw_heap_free(&m->queue);
    free(m->alerts.at);
    free(m->storms.at);
    free(m->sent.at);
    free(m->unconfirmed.at);
    sw_heap_free(&m->channel_due);
    sw_intern_free(&m->names);
    free(m->refs.at);
    sw_intern_free(&m->ref_names);
    free(m->pauses.at);
    free(m->silences.at);
    free(m->phones.at);
}

void sw_notify_free(struct sw_notify *m)
{
    free_tables(m);
    free(m);
}

void sw_notify_walk(struct sw_walk *w, struct sw_notify *m)
{
    WALK_ROWS(w, m->notices);
    for (uint32_t i = 0; i < m->notices.n && m->notices.at != NULL; i++) {
        sw_walk_text(w, &m->notices.at[i].text);
        sw_walk_text(w, &m->notices.at[i].topic);
    }
    WALK_ROWS(w, m->receivers);
    WALK_ROWS(w, m->fresh);
    sw_walk_heap(w, &m->queue);
    WALK_ROWS(w, m->alerts);
    WALK_ROWS(w, m->storms);
    WALK_ROWS(w, m->sent);
    WALK_ROWS(w, m->unconfirmed);
    for (uint32_t i = 0; i < m->unconfirmed.n && m->unconfirmed.at != NULL; i++) {
        sw_walk_text(w, &m->unconfirmed.at[i].body);
        sw_walk_text(w, &m->unconfirmed.at[i].topic);
    }
    sw_walk_heap(w, &m->channel_due);
    sw_walk_intern(w, &m->names);
    WALK_ROWS(w, m->refs);
    sw_walk_intern(w, &m->ref_names);
    WALK_FIELD(w, m->early_refs);
    WALK_ROWS(w, m->pauses);
    WALK_ROWS(w, m->silences);
    WALK_ROWS(w, m->phones);
    WALK_FIELD(w, m->voice);
    WALK_FIELD(w, m->table_until);
}

/* ---- persisted rows ----------------------------------------------------------------------- */

/* Writes the rows 0 to n - 1 of a table whose rows are identified by their position. */
static void persist_rows(struct sw_engine *e, const struct sw_persisted_table *table, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        table->persist(e, i);
}

void sw_notify_persist_all(struct sw_engine *e)
{
    const struct sw_notify *m = e->notify;

    persist_rows(e, &sw_notice_table, m->notices.n);
    persist_rows(e, &sw_ref_table, m->refs.n);
    persist_rows(e, &sw_pause_table, m->pauses.n);
    persist_rows(e, &sw_silence_table, m->silences.n);
    persist_rows(e, &sw_receiver_table, e->registry.cadre_id.count);
    persist_rows(e, &sw_storm_table, m->storms.n);
    for (uint32_t i = 0; i < m->sent.n; i++)
        sw_persist_sent(e, i, false);
    for (uint32_t i = 0; i < m->unconfirmed.n; i++) {
        if (m->unconfirmed.at[i].course != COURSE_FINISHED)
            sw_unconfirmed_table.persist(e, (uint64_t)m->unconfirmed.at[i].id);
    }
    for (uint32_t i = 0; i < m->phones.n; i++)
        sw_phone_table.persist(e, m->phones.at[i].phone);
    for (uint32_t i = 0; i < m->alerts.n; i++) {
        if (m->alerts.at[i].n > 0)
            sw_put_row(e, &sw_alerts_table, &m->alerts.at[i], 0, false);
    }
}

void sw_notify_copy_county_row(struct sw_notify *m, struct sw_county_row *row, bool is_load)
{
    COUNTY_COPY(is_load, row->restored, m->restored);
    COUNTY_COPY(is_load, row->count_at, m->count_at);
    COUNTY_COPY(is_load, row->ownerless_since, m->ownerless_since);
    COUNTY_COPY(is_load, row->alive_at, m->alive_at);
    COUNTY_COPY(is_load, row->weekly_at, m->weekly_at);
    COUNTY_COPY(is_load, row->weekly_area, m->weekly_area);
    COUNTY_COPY(is_load, row->alerts_day, m->alerts_day);
    COUNTY_COPY(is_load, row->ownerless, m->ownerless);
    COUNTY_COPY(is_load, row->owners_changed, m->owners_changed);
    COUNTY_COPY(is_load, row->rules_changed, m->recheck);
}

void sw_notify_clear(struct sw_engine *e)
{
    struct sw_notify *m = e->notify;
    char voice[sizeof(m->voice)];

    memcpy(voice, m->voice, sizeof(voice));
    free_tables(m);
    *m = (struct sw_notify){.restored = m->restored,
                            .count_at = m->count_at,
                            .ownerless_since = m->ownerless_since,
                            .alive_at = m->alive_at,
                            .weekly_at = m->weekly_at,
                            .weekly_area = m->weekly_area,
                            .ownerless = m->ownerless,
                            .owners_changed = m->owners_changed};
    memcpy(m->voice, voice, sizeof(voice));
}

void sw_notify_restore_timers(struct sw_engine *e)
{
    const struct sw_notify *m = e->notify;

    sw_timer_set(e, sw_handover_due(e), SW_TIMER_PEOPLE, PEOPLE_HANDOVER);
    sw_timer_set(e, m->count_at, SW_TIMER_PEOPLE, PEOPLE_COUNT);
    sw_timer_set(e, sw_channel_wanted(e, 0), SW_TIMER_CHANNEL, 0);
    sw_timer_set(e, sw_pauses_wanted(e, 0), SW_TIMER_PAUSES, 0);
    sw_timer_set(e, m->alive_at, SW_TIMER_ALIVE, 0);
    sw_timer_set(e, m->weekly_at, SW_TIMER_WEEKLY, 0);
    sw_storms_restore_timers(e);
    for (uint32_t i = 0; i < m->notices.n; i++)
        sw_timer_set(e, sw_notice_wanted(e, i), SW_TIMER_NOTICE, i);
}

void sw_notify_loaded(struct sw_engine *e)
{
    for (uint32_t i = 0; i < sw_n_notices(e); i++) {
        if (sw_notice_is_first_held(e, sw_notice_get(e, i)))
            e->notify->storms.at[sw_notice_get(e, i)->holder].left++;
    }
    sw_tasks_loaded(e);
    sw_send_queue_rebuild(e);
}

/* ---- access for other modules ------------------------------------------------------------- */

struct sw_restored sw_engine_restored(const struct sw_engine *e)
{
    return e->notify->restored;
}

void sw_notify_set_restored(struct sw_engine *e, struct sw_restored restored)
{
    e->notify->restored = restored;
}

void sw_notify_recheck(struct sw_engine *e)
{
    e->notify->recheck = true;
}

bool sw_notices_are_queued(const struct sw_engine *e)
{
    return e->notify->queue.n > 0;
}

const struct sw_sent *sw_sent_list(const struct sw_engine *e, uint32_t *n)
{
    *n = e->notify->sent.n;
    return e->notify->sent.at;
}

const struct sw_intern *sw_message_names(const struct sw_engine *e)
{
    return &e->notify->names;
}

uint32_t sw_n_notices(const struct sw_engine *e)
{
    return e->notify->notices.n;
}

const struct sw_notice *sw_notice_get(const struct sw_engine *e, uint32_t i)
{
    return &e->notify->notices.at[i];
}

uint32_t sw_n_storms(const struct sw_engine *e)
{
    return e->notify->storms.n;
}

const struct sw_storm *sw_storm_get(const struct sw_engine *e, uint32_t i)
{
    return &e->notify->storms.at[i];
}

uint32_t sw_n_unconfirmed(const struct sw_engine *e)
{
    return e->notify->unconfirmed.n;
}

const struct sw_unconfirmed *sw_unconfirmed_get(const struct sw_engine *e, uint32_t i)
{
    return &e->notify->unconfirmed.at[i];
}

const struct sw_phone *sw_phone_list(const struct sw_engine *e, uint32_t *n)
{
    *n = e->notify->phones.n;
    return e->notify->phones.at;
}

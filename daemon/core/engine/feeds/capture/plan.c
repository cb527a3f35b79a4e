/* plan.c - plans what only a captured change can say of a row: that it is deleted, that it had
 * another key, or that it no longer stands for an entry of a list. */
#include "base/text/i18n.h"
#include "core/engine/feeds/row_plan_internal.h"
#include "core/model/events/cloudevent.h"
#include <shouwang/model/replace.h>

/* ---- entries of lists --------------------------------------------------------------------- */

/* Returns a time of statement, from `at` on, that supersedes all of a history's statements. They
 * are ordered by whole seconds, within which a row can change many times. */
static sw_time after_statements(const struct sw_history *h, const struct sw_stream *st, sw_time at)
{
    const sw_time next = ((sw_time)sw_latest_statement_time(h, st) + 1) * SW_SECOND;

    return next > at ? next : at;
}

/* Adds the statement that ends the entry which the version `f` states as `old`. */
static void add_ending(struct row *r, const struct sw_found_version *f, const struct sw_event *old)
{
    const struct sw_stream *st = old->stream;
    const struct sw_str subject = sw_row_address(r, f).subject;
    const uint32_t named =
        sw_str_starts(subject, SW_STR("person/")) ? sw_stream_person(st) : SW_NONE;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_cloudevent_begin(&w, sw_row_id_of(r, sw_row_series_key(r, "ending", f->key, 0)),
                        r->env.source, st->name, subject);
    sw_cloudevent_time(&w, "time", sw_local_midnight(r->e, old->day), 0);
    sw_cloudevent_time(&w, "recordedtime", after_statements(f->history, st, r->now), 0);
    sw_jw_flag(&w, SW_ENDS_ENTRY, true);
    sw_row_put_sender(r, &w);
    sw_cloudevent_data(&w);
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if ((st->key >> i & 1) != 0 && i != named && old->value[i].kind != SW_KUNKNOWN)
            sw_cloudevent_field(&w, &r->e->registry, &st->fields[i], &old->value[i]);
    }
    sw_cloudevent_end(&w);
    r->plan.event[r->plan.n++] = sw_buf_move(&text, r->arena);
}

/* Ends the entry that the row's last change has stated, unless the statement `next` supersedes it.
 * `next` may be NULL. Returns false if it adds no event. */
static bool end_last_entry(struct row *r, const struct sw_event *next)
{
    const struct sw_last_change *last = sw_last_change_of(r->e, r->change.row);
    const struct sw_stream *st;
    struct sw_found_version f;
    struct sw_event old;

    if (last == NULL || last->version == SW_NONE)
        return false;
    f = sw_version_find(r->e, last->version, SW_NONE);
    if (f.state != SW_RECORD_LIVE)
        return false;
    if (f.pending != NULL) {
        r->plan.event[r->plan.n++] = sw_row_retraction_of(r, &f, false);
        return true;
    }
    st = &r->e->rules->schema->streams[sw_history_stream_of(f.history, f.key)];
    if (st->replaces == SW_REPLACES_NONE || !sw_version_read(r->e, &f, st, r->arena, &old) ||
        (next != NULL && f.holder == r->place.holder && sw_statements_compete(&old, next)))
        return false;
    add_ending(r, &f, &old);
    return true;
}

bool sw_capture_plan_statement(struct row *r)
{
    const sw_time own = r->ev.stated * SW_SECOND;
    const struct sw_last_change *last = sw_last_change_of(r->e, r->change.row);
    const bool is_ending = sw_json_is_true(r->env.whole, SW_ENDS_ENTRY);
    char time[SW_RFC3339_SIZE];

    if (is_ending && end_last_entry(r, NULL))
        return true;
    /* A deleted row must not end the entry for which another row has come to stand. */
    if (is_ending && sw_json_is_true(r->env.whole, SW_ROW_VOID) && last != NULL &&
        last->version != SW_NONE)
        return true;
    if (r->place.holder != SW_NONE) {
        sw_rfc3339_format(after_statements(sw_history_of(r->e, r->place.holder), r->ev.stream, own),
                          0, time);
        sw_row_set(r, "recordedtime", sw_arena_printf(r->arena, "\"%s\"", time));
    }
    /* The row may return to earlier values, so its content gives it no id of its own. */
    r->key = sw_row_series_key(r, "statement", r->key ^ r->change.at.log,
                               last == NULL ? 0 : last->version + 1);
    sw_row_set_id(r, "id", r->key);
    if (!is_ending)
        end_last_entry(r, &r->ev);
    return false;
}

/* ---- rows that add up --------------------------------------------------------------------- */

bool sw_capture_plan_new_key(struct row *r)
{
    const struct sw_capture former = {sw_row_key_in(r->e, &r->env, SW_ROW_FORMER_KEY),
                                      r->change.at};
    struct row old;

    if (former.row == 0 || !sw_capture_is_news(r->e, &former))
        return false;
    old = sw_row_against(r, former.row);
    if (old.current.state != SW_RECORD_LIVE || old.current.holder != r->place.holder ||
        !sw_row_has_same_person(&old))
        return false;
    sw_row_add_version(r, sw_row_next_key(r), old.current.key);
    return true;
}

void sw_capture_refuse_undone_refund(struct row *r)
{
    r->plan.conflict = _("the department has deleted or voided a refund that is deducted here; "
                         "check its bill, and enter what is missing by hand");
}

void sw_capture_plan_deletion(struct row *r)
{
    const struct sw_last_change *last = sw_last_change_of(r->e, r->change.row);

    r->place.holder = SW_NONE;
    *r = sw_row_against(r, r->change.row);
    if (last != NULL && last->is_refund)
        sw_capture_refuse_undone_refund(r);
    else if (!end_last_entry(r, NULL))
        sw_row_retract_others(r, 0, false);
}

void sw_capture_begin_note(const struct row *r, uint64_t key, struct sw_jw *w)
{
    const struct sw_str feed = sw_str_sub(r->env.source, strlen(SW_TABLE_SOURCE), r->env.source.n);

    sw_cloudevent_begin(w, sw_row_id_of(r, key), r->env.source, SW_STR(SW_ROW_CHANGED),
                        sw_arena_printf(r->arena, "feed/%.*s", SW_STR_ARG(feed)));
    sw_row_put_sender(r, w);
}

void sw_capture_plan_note(struct row *r)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_capture_begin_note(r, r->change.row, &w);
    sw_cloudevent_end(&w);
    r->plan.event[r->plan.n++] = sw_buf_move(&text, r->arena);
}

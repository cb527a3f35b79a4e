/* changes.c - converts the captured changes of a layout's table. A row that is inserted or updated
 * is converted like any other, and its event gets the attributes of row_change.h. A row that is
 * gone becomes an SW_ROW_CHANGED event, for which its key is enough. */
#include "base/text/i18n.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/import_id.h"
#include "core/model/events/imported.h"
#include "messages_internal.h"
#include <shouwang/model/event.h>

/* One change while it is converted. */
struct conversion {
    const struct message_capture *of;
    struct sw_arena *arena;
    char position[SW_POSITION_SIZE];
    char table[SW_MATCH_SIZE]; /* see SW_SUBSCRIPTION */
    bool has_new_key;
    struct sw_feed_rows *out;
};

/* Returns an event of this type about the layout's feed. */
static struct sw_str feed_event(const struct sw_layout *l, const char *type, struct sw_arena *arena)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_cloudevent_begin(&w, sw_str(type),
                        sw_arena_printf(arena, SW_TABLE_SOURCE "%.*s", SW_STR_ARG(l->feed)),
                        sw_str(type), sw_arena_printf(arena, "feed/%.*s", SW_STR_ARG(l->feed)));
    if (strcmp(type, SW_ROW_CHANGED) == 0 && l->stream->replaces == SW_REPLACES_NONE)
        sw_jw_member(&w, SW_ROW_STATES, sw_str(SW_STATES_RECORD));
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, arena);
}

/* Adds an attribute whose value needs no escapes to an event. */
static struct sw_str with(struct sw_str event, const char *name, const char *value,
                          struct sw_arena *arena)
{
    return sw_arena_printf(arena, "%.*s,\"%s\":\"%s\"}", (int)event.n - 1, event.p, name, value);
}

/* Adds the rows to the results as those of the change. Returns false if one is refused. */
static bool take(struct conversion *v, struct sw_feed_rows *rows, const char *key)
{
    bool is_read = true;

    for (struct sw_feed_row *row = rows->first; row != NULL; row = row->next) {
        is_read &= row->why.n == 0;
        if (row->why.n > 0 || key == NULL)
            continue;
        if (v->of->layout->stream->replaces != SW_REPLACES_NONE)
            row->event = with(row->event, SW_ROW_KEY, key, v->arena);
        /* The family must never have a bill under both of its keys, or under neither. */
        row->event = sw_arena_printf(
            v->arena, "%.*s,\"" SW_ROW_POSITION "\":\"%s\",\"" SW_SUBSCRIPTION "\":\"%s\"%s}",
            (int)row->event.n - 1, row->event.p, v->position, v->table,
            v->has_new_key ? ",\"" SW_ROW_LINKED "\":true" : "");
    }
    sw_feed_rows_append(v->out, rows);
    return is_read;
}

/* Adds the events by which the row with this key ends. `row` has its last known cells, if any. */
static void add_deletion(struct conversion *v, const struct cdc_change *c, struct message_row row,
                         const char *key)
{
    const struct sw_layout *l = v->of->layout;
    const struct sw_str event = feed_event(l, SW_ROW_CHANGED, v->arena);
    struct sw_position at = c->at;
    struct sw_feed_rows rows = {0};

    at.after = SW_IMAGE_ABSENT;
    sw_position_format(&at, v->position);
    if (row.json != NULL)
        message_sheet_delete(v->of->sheet, &row, v->of->now, v->arena, &rows);
    if (rows.first == NULL)
        message_add_row(l,
                        l->stream->replaces == SW_REPLACES_NONE
                            ? with(event, SW_ROW_KEY, key, v->arena)
                            : event,
                        SW_STR(""), v->arena, &rows);
    take(v, &rows, key);
}

static void refuse_keyless(struct conversion *v)
{
    message_add_row(
        v->of->layout, feed_event(v->of->layout, SW_ROW_CHANGED, v->arena),
        sw_str(_("this delete lacks a column of the layout's key; in PostgreSQL, give the table "
                 "REPLICA IDENTITY FULL")),
        v->arena, v->out);
}

static void convert(struct conversion *v, const struct cdc_change *c, bool is_untyped)
{
    struct message_sheet *sheet = v->of->sheet;
    struct message_row before = {.json = c->before, .is_untyped = is_untyped};
    struct message_row after = {.json = c->after, .is_untyped = is_untyped, .changed = c->at.time};
    const char *former = message_has_former_key(v->of, c)
                             ? message_sheet_key(sheet, &before, v->of->now, v->arena)
                             : NULL;
    struct sw_feed_rows rows = {0};
    struct message_fit fit = {0};
    enum message_reading reading;
    const char *key;

    if (c->after == NULL) {
        if (former == NULL)
            refuse_keyless(v);
        else
            add_deletion(v, c, before, former);
        return;
    }
    reading = message_check_change(v->of, c, &after, v->arena, v->out);
    if (reading == MESSAGE_REFUSED)
        return;
    if (reading == MESSAGE_READABLE)
        fit = message_sheet_convert(sheet, (struct message_rows){.at = &after, .n = 1}, v->of->now,
                                    v->arena, &rows);
    if (fit.selected > 0)
        message_learn_columns(v->of, c);
    key = message_sheet_key(sheet, fit.selected > 0 ? NULL : &after, v->of->now, v->arena);
    if (former != NULL && key != NULL && strcmp(former, key) == 0)
        former = NULL;
    sw_position_format(&c->at, v->position);
    v->has_new_key = former != NULL;
    if (!take(v, &rows, key))
        return;
    if (former != NULL)
        add_deletion(v, c, before, former);
    /* The update may have taken the row out of the layout's selection. */
    if (rows.first == NULL && key != NULL && c->is_update && !v->of->shares_table)
        add_deletion(v, c, (struct message_row){0}, key);
}

static bool is_of_table(const struct cdc_change *c, const struct sw_layout_messages *wanted,
                        struct sw_arena *arena)
{
    for (size_t i = 0; i < wanted->n_tables; i++) {
        if (cdc_is_of_table(c, wanted->table[i], arena))
            return true;
    }
    return false;
}

/* Reports that a table was emptied, under the name by which the layout knows it. The parts of a
 * split table thus count as one. */
static void add_truncation(struct conversion *v, const struct cdc_change *c)
{
    const struct sw_layout *l = v->of->layout;
    const struct sw_str *table = l->messages.table;
    const struct sw_str event = feed_event(l, SW_TABLE_TRUNCATED, v->arena);
    struct sw_buf name = {0};

    while (!cdc_is_of_table(c, *table, v->arena))
        table++;
    sw_jw_str(&(struct sw_jw){.out = &name}, *table);
    message_add_row(l,
                    sw_arena_printf(v->arena, "%.*s,\"data\":{\"table\":%s}}", (int)event.n - 1,
                                    event.p, name.p),
                    SW_STR(""), v->arena, v->out);
    sw_buf_free(&name);
}

void message_changes_convert(const struct message_capture *of, const struct cdc_message *m,
                             struct sw_arena *arena, struct sw_feed_rows *out)
{
    struct conversion v = {.of = of, .arena = arena, .out = out};

    for (const struct cdc_change *c = m->truncated; c != NULL; c = c->next) {
        if (is_of_table(c, &of->layout->messages, arena))
            add_truncation(&v, c);
    }
    for (const struct cdc_change *c = m->first; c != NULL; c = c->next) {
        if (!is_of_table(c, &of->layout->messages, arena))
            continue;
        v.has_new_key = false;
        sw_import_id(sw_arena_printf(arena, "%.*s.%.*s.%.*s", SW_STR_ARG(c->database),
                                     SW_STR_ARG(c->schema), SW_STR_ARG(c->table)),
                     v.table);
        convert(&v, c, m->is_untyped);
    }
}

void message_cancellation(const struct sw_layout *l, const char *key, sw_time stated,
                          struct sw_arena *arena, struct sw_feed_rows *out)
{
    struct sw_str event = with(feed_event(l, SW_ROW_CHANGED, arena), SW_ROW_KEY, key, arena);
    char time[SW_RFC3339_SIZE];

    if (stated != 0)
        event = with(event, SW_TABLE_TIME, sw_rfc3339_format(stated, 0, time), arena);
    message_add_row(l, event, SW_STR(""), arena, out);
}

void message_heartbeat(const struct sw_layout *l, struct sw_arena *arena, struct sw_feed_rows *out)
{
    message_add_row(l, feed_event(l, SW_HEARTBEAT, arena), SW_STR(""), arena, out);
}

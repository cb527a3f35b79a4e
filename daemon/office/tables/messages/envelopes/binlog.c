/* binlog.c - unwraps the messages of Canal and Maxwell, which both read MySQL's binary log.
 *
 *     Canal    {"table": "t", "type": "UPDATE", "es": 1797300000000, "data": [{…}], "old": [{…}]}
 *     Maxwell  {"table": "t", "type": "update", "ts": 1797300000, "data": {…}, "old": {…}}
 *
 * `data` is the whole row, also in a delete, and `old` has the columns that an update has changed.
 * Both date a change only to the second. */
#include "office/tables/messages/envelopes/envelopes_internal.h"

enum operation { OTHER, SNAPSHOT, INSERT, UPDATE, DELETE };

static enum operation operation_of(struct sw_str type, const char *const names[])
{
    for (enum operation op = SNAPSHOT; op <= DELETE; op++) {
        if (sw_str_is(type, names[op]))
            return op;
    }
    return OTHER;
}

/* Adds the change of one row. `old` may be NULL. Returns NULL if `row` is no object. */
static struct cdc_change *add_change(struct unwrapping *u, const struct sw_json *message,
                                     enum operation op, const struct sw_json *row,
                                     const struct sw_json *old)
{
    struct cdc_change c = {.database = sw_json_text(message, "database"),
                           .table = sw_json_text(message, "table"),
                           .before = op == DELETE ? row : NULL,
                           .after = op == DELETE ? NULL : row,
                           .is_update = op == UPDATE};

    if (row == NULL || row->kind != SW_JOBJECT)
        return NULL;
    if (op == UPDATE && old != NULL && old->kind == SW_JOBJECT) {
        struct image before = cdc_image(u);

        cdc_image_fill(u, &before, old);
        cdc_image_fill(u, &before, row);
        c.before = before.row;
    }
    if (c.before != NULL || op == INSERT)
        c.at.before = cdc_image_hash(c.before);
    return cdc_add_change(u, c);
}

bool cdc_unwrap_canal(struct unwrapping *u, const struct sw_json *message)
{
    /* Canal has no snapshot of its own. INIT is that of Alibaba's DTS. */
    static const char *const names[] = {NULL, "INIT", "INSERT", "UPDATE", "DELETE"};
    const struct sw_str type = sw_json_text(message, "type");
    const enum operation op = sw_json_is_true(message, "isDdl") ? OTHER : operation_of(type, names);
    const struct sw_json *rows = cdc_member(message, "data", SW_JARRAY);
    const struct sw_json *old = sw_json_first(message, "old");
    uint32_t i = 0;

    if (sw_str_is(type, "TRUNCATE") && sw_json_get(message, "isDdl") != NULL) {
        cdc_add_truncation(u, message);
        return true;
    }
    if (op == OTHER) {
        u->out->is_heartbeat = sw_str_ends(type, SW_STR("HEARTBEAT"));
        u->out->passed_over = !u->out->is_heartbeat;
        return u->out->is_heartbeat || sw_json_get(message, "isDdl") != NULL;
    }
    for (const struct sw_json *row = rows == NULL ? NULL : rows->first; row != NULL;
         row = row->next) {
        struct cdc_change *c = add_change(u, message, op, row, old);

        if (c == NULL)
            return false;
        c->at.time = cdc_time(message, "es", SW_SECOND / 1000);
        c->at.label = cdc_label(message, "id", "ts", i++);
        old = old == NULL ? NULL : old->next;
    }
    return i > 0;
}

bool cdc_unwrap_maxwell(struct unwrapping *u, const struct sw_json *message)
{
    static const char *const names[] = {NULL, "bootstrap-insert", "insert", "update", "delete"};
    const struct sw_str type = sw_json_text(message, "type");
    const enum operation op = operation_of(type, names);
    struct sw_str position = sw_json_text(message, "position");
    struct sw_str file = SW_STR("");
    struct cdc_change *c;
    int64_t offset;

    u->out->is_heartbeat = sw_str_is(type, "heartbeat") ||
                           (sw_str_is(sw_json_text(message, "table"), "heartbeats") &&
                            sw_json_get(sw_json_get(message, "data"), "heartbeat") != NULL);
    if (u->out->is_heartbeat)
        return true;
    if (op == OTHER) {
        u->out->passed_over = sw_str_starts(type, SW_STR("bootstrap-")) ||
                              sw_str_starts(type, SW_STR("table-")) ||
                              sw_str_starts(type, SW_STR("database-")) || sw_str_is(type, "ddl");
        return u->out->passed_over > 0;
    }
    c = add_change(u, message, op, sw_json_get(message, "data"), sw_json_get(message, "old"));
    if (c == NULL)
        return false;
    c->at.time = cdc_time(message, "ts", SW_SECOND);
    c->at.label = cdc_label(message, "xid", "xoffset", 0);
    if (sw_str_split(&position, ':', &file) && sw_str_int(position, &offset))
        c->at.log = cdc_binlog_place(file, (uint64_t)offset);
    /* A transaction's last row has no offset. */
    c->at.step =
        sw_json_is_true(message, "commit") ? UINT32_MAX : (uint32_t)cdc_count(message, "xoffset");
    return true;
}

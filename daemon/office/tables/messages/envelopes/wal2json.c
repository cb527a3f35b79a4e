/* wal2json.c - unwraps the output of PostgreSQL's plugin wal2json.
 *
 * A message of format 1 is a transaction, with the names and values of columns in parallel arrays.
 * One of format 2 is a change, or the beginning or end of a transaction. An update or a delete has
 * the old values of the table's replica identity, which is usually its primary key. */
#include "office/tables/messages/envelopes/envelopes_internal.h"

/* Returns when a message's transaction was committed, or 0. */
static sw_time commit_time(struct unwrapping *u, const struct sw_json *message)
{
    const struct sw_str text = sw_json_text(message, "timestamp");
    sw_time at;

    /* PostgreSQL leaves the minutes out of an offset such as +08. */
    return text.n > 0 &&
                   (sw_rfc3339_parse(sw_arena_printf(u->arena, "%.*s:00", SW_STR_ARG(text)), &at) ||
                    sw_rfc3339_parse(text, &at))
               ? at
               : 0;
}

static uint64_t place_in(const struct sw_json *message, const char *key)
{
    struct sw_str lsn = sw_json_text(message, key);

    return cdc_hex_place(&lsn, '/');
}

/* Adds an insert, update or delete, as `action` says by its letter in format 2. */
static bool add_change(struct unwrapping *u, const struct sw_json *change, char action,
                       const struct sw_json *before, struct image after, struct sw_position at)
{
    if (action != 'D' && after.row->count == 0)
        return false;
    if (action == 'U' && after.row->count < before->count) /* long values that have not changed */
        cdc_image_fill(u, &after, before);
    if (action == 'I')
        at.before = SW_IMAGE_ABSENT;
    else if (action == 'U' && before->count == after.row->count)
        at.before = cdc_image_hash(before);
    cdc_add_change(u, (struct cdc_change){.schema = sw_json_text(change, "schema"),
                                          .table = sw_json_text(change, "table"),
                                          .before = before->count > 0 ? before : NULL,
                                          .after = action == 'D' ? NULL : after.row,
                                          .at = at,
                                          .is_update = action == 'U'});
    return true;
}

/* ---- format 1 ----------------------------------------------------------------------------- */

static struct image zip(struct unwrapping *u, const struct sw_json *object, const char *names,
                        const char *values)
{
    struct image image = cdc_image(u);

    for (const struct sw_json *name = sw_json_first(object, names),
                              *value = sw_json_first(object, values);
         name != NULL && value != NULL; name = name->next, value = value->next)
        cdc_image_add(u, &image, name->text, value);
    return image;
}

static bool unwrap_transaction(struct unwrapping *u, const struct sw_json *message,
                               const struct sw_json *changes)
{
    struct sw_position at = {.time = commit_time(u, message), .log = place_in(message, "nextlsn")};

    u->out->passed_over = changes->count == 0;
    for (const struct sw_json *c = changes->first; c != NULL; c = c->next) {
        const struct sw_str kind = sw_json_text(c, "kind");

        at.label = cdc_label(message, "xid", "", at.step++);
        if (sw_str_is(kind, "message"))
            u->out->is_heartbeat = true;
        else if (sw_str_is(kind, "truncate"))
            cdc_add_truncation(u, c);
        else if (!(sw_str_is(kind, "insert") || sw_str_is(kind, "update") ||
                   sw_str_is(kind, "delete")) ||
                 !add_change(u, c, (char)(kind.p[0] - 'a' + 'A'),
                             zip(u, sw_json_get(c, "oldkeys"), "keynames", "keyvalues").row,
                             zip(u, c, "columnnames", "columnvalues"), at))
            return false;
    }
    return true;
}

/* ---- format 2 ----------------------------------------------------------------------------- */

static struct image collect(struct unwrapping *u, const struct sw_json *message, const char *key)
{
    struct image image = cdc_image(u);

    for (const struct sw_json *c = sw_json_first(message, key); c != NULL; c = c->next) {
        const struct sw_json *value = sw_json_get(c, "value");

        if (value != NULL)
            cdc_image_add(u, &image, sw_json_text(c, "name"), value);
    }
    return image;
}

bool cdc_unwrap_wal2json(struct unwrapping *u, const struct sw_json *message)
{
    const struct sw_json *changes = cdc_member(message, "change", SW_JARRAY);
    const struct sw_str action = sw_json_text(message, "action");

    if (changes != NULL)
        return unwrap_transaction(u, message, changes);
    if (action.n != 1)
        return false;
    if (strchr("IUD", action.p[0]) != NULL)
        return add_change(u, message, action.p[0], collect(u, message, "identity").row,
                          collect(u, message, "columns"),
                          (struct sw_position){.time = commit_time(u, message),
                                               .log = place_in(message, "lsn"),
                                               .label = cdc_label(message, "xid", "", 0)});
    if (action.p[0] == 'T') {
        cdc_add_truncation(u, message);
        return true;
    }
    u->out->is_heartbeat = action.p[0] == 'M';
    u->out->passed_over = strchr("BC", action.p[0]) != NULL;
    return u->out->is_heartbeat || u->out->passed_over > 0;
}

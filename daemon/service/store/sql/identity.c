/* identity.c - writes the table `identity`. */
#include "service/store/sql/sql_internal.h"

enum statements { KEYS, DROP, NOTE_SWEEP, STATEMENTS };

static const char *const statements[STATEMENTS] = {
    [KEYS] = "SELECT id, token FROM identity",
    [DROP] = "DELETE FROM identity WHERE id = ?1",
    /* A standby has loaded the deleted values, and must not take them for stored. */
    [NOTE_SWEEP] =
        "UPDATE service SET unlisted = 0, swept = CASE WHEN ?1 > 0 THEN pos ELSE swept END",
};
const struct sw_statements sw_identity_statements = {statements, STATEMENTS};

enum sw_code sw_store_add_identity(struct sw_db *db, const struct sw_identity *row,
                                   struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, TEXT_IDENTITY);

    sw_put_blob(&u, row->key);
    sw_put_str(&u, row->value);
    return sw_cursor_run(&u, err);
}

static enum sw_code drop(struct sw_db *db, int64_t id, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, DROP);

    sw_put_int(&u, id);
    return sw_cursor_run(&u, err);
}

enum sw_code sw_store_drop_identities(struct sw_db *db, struct sw_str keys, struct sw_err *err)
{
    struct sw_db own = sw_db_view(db, statements, STATEMENTS);
    struct sw_store_cursor u = sw_db_cursor(&own, KEYS);
    struct sw_intern unused = {.count = 0};
    enum sw_code rc = SW_OK;

    for (size_t at = 0; at < keys.n; at += SW_IDENTITY_KEY)
        sw_intern_add(&unused, sw_str_sub(keys, at, SW_IDENTITY_KEY));
    while (rc == SW_OK && keys.n > 0 && sw_cursor_next(&u)) {
        int64_t id = sw_get_int(&u);

        if (sw_intern_find(&unused, sw_get_str(&u)) != SW_NONE)
            rc = drop(&own, id, err);
    }
    rc = sw_cursor_finish(&u, rc, err);
    if (rc == SW_OK) {
        u = sw_db_cursor(&own, NOTE_SWEEP);
        sw_put_int(&u, keys.n > 0);
        rc = sw_cursor_run(&u, err);
    }
    sw_db_end_view(&own);
    sw_intern_free(&unused);
    return rc;
}

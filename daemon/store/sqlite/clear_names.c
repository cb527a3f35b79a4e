/* clear_names.c - replaces the clear names and phones of a database from before version 0.4.0 by
 * pseudonyms. */
#include "sqlite.h"

enum statements { LOG, LOG_SET, STATEMENTS };

static const char *const statements[STATEMENTS] = {
    /* input kinds 1 to 3 are events, replies and delivery reports */
    [LOG] = "SELECT seq, now, kind, " EVENT_BODY " FROM event WHERE kind <= 3 ORDER BY seq",
    [LOG_SET] = "UPDATE event SET body = seal('event.body', ?2, seq) WHERE seq = ?1",
};

static enum sw_code rewrite_input(struct sw_db *db, const struct sw_store_upgrade *f,
                                  const struct sw_input *in, struct sw_err *err)
{
    struct sw_str body = f->input(f->ctx, in);
    struct sw_store_cursor u;

    if (sw_str_eq(body, in->body))
        return SW_OK;
    u = sw_db_cursor(db, LOG_SET);
    sw_put_int(&u, in->seq);
    sw_put_str(&u, body);
    return sw_cursor_run(&u, err);
}

static enum sw_code rewrite_log(struct sw_db *db, const struct sw_store_upgrade *f,
                                struct sw_err *err)
{
    struct sw_db own = sw_db_view(db, statements, STATEMENTS);
    struct sw_store_cursor u = sw_db_cursor(&own, LOG);
    enum sw_code rc = SW_OK;

    while (rc == SW_OK && sw_cursor_next(&u)) {
        struct sw_input in = sw_get_input(&u);

        rc = rewrite_input(&own, f, &in, err);
    }
    rc = sw_cursor_finish(&u, rc, err);
    sw_db_end_view(&own);
    return rc;
}

/* Implements the SQL function upgraded(KIND, TEXT), where KIND is 'phone' or 'ref'. */
static void upgraded(sqlite3_context *context, int n, sqlite3_value **value)
{
    const struct sw_store_upgrade *f = sqlite3_user_data(context);
    bool is_ref = strcmp((const char *)sqlite3_value_text(value[0]), "ref") == 0;
    struct sw_str text = sw_str((const char *)sqlite3_value_text(value[1]));

    (void)n;
    text = (is_ref ? f->ref : f->phone)(f->ctx, text);
    sqlite3_result_text64(context, text.p, text.n, SQLITE_TRANSIENT, SQLITE_UTF8);
}

static enum sw_code rewrite_columns(struct sw_db *db, const struct sw_store_upgrade *f,
                                    struct sw_err *err)
{
    int result = sqlite3_create_function(db->handle, "upgraded", 2, SQLITE_UTF8,
                                         (void *)(uintptr_t)f, upgraded, NULL, NULL);
    enum sw_code rc = result == SQLITE_OK ? SW_OK : sw_db_fail(db, result, err);

    if (rc == SW_OK)
        rc = sw_db_exec(
            db,
            "UPDATE message SET receiver = seal('message.receiver',"
            " upgraded('phone', unseal('message.receiver', receiver))) WHERE receiver <> '';"
            "UPDATE sent SET phone = upgraded('phone', phone) WHERE phone <> '';"
            "UPDATE letter SET phone = upgraded('phone', phone) WHERE phone <> '';"
            "UPDATE OR REPLACE phone SET phone = upgraded('phone', phone);"
            "UPDATE message_ref SET name = upgraded('ref', name);"
            "DELETE FROM meta WHERE name = '" CLEAR_NAMES "'",
            err);
    sqlite3_create_function(db->handle, "upgraded", 2, SQLITE_UTF8, NULL, NULL, NULL, NULL);
    return rc;
}

enum sw_code sw_store_pseudonymise(struct sw_db *db, const struct sw_store_upgrade *f,
                                   struct sw_err *err)
{
    enum sw_code rc = rewrite_log(db, f, err);
    struct sw_identity row;
    uint32_t next = 0;

    if (rc == SW_OK)
        rc = rewrite_columns(db, f, err);
    while (rc == SW_OK && sw_directory_next(f->directory, &next, &row))
        rc = sw_store_add_identity(db, &row, err);
    return rc;
}

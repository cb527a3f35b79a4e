/* encrypt.c - encrypts a database from before version 18, or a new one. */
#include "sqlite.h"
#include "store/sql/sealed.h"

/* ---- column types ------------------------------------------------------------------------- */

/* Returns the word TEXT or BLOB in the declaration of `column` in the CREATE TABLE statement `sql`,
 * or NULL if there is no such column or it has another type. */
static char *find_type(char *sql, const char *column)
{
    size_t n = strlen(column);

    for (char *at = strstr(sql, column); at != NULL; at = strstr(at + n, column)) {
        char *type = at + n + strspn(at + n, " ");

        if (at > sql && strchr(" (\n", at[-1]) != NULL && type > at + n &&
            (strncmp(type, "TEXT", 4) == 0 || strncmp(type, "BLOB", 4) == 0))
            return type;
    }
    return NULL;
}

/* Changes the type of a column to ANY. SQLite has no command for that, but a change that
 * leaves the stored rows valid may be made in the schema's text (sqlite.org/lang_altertable.html,
 * "Making Other Kinds Of Table Schema Changes"). */
static enum sw_code allow_bytes(struct sw_db *db, const struct sw_sealed_column *c,
                                struct sw_err *err)
{
    static const char *const texts[] = {
        "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ?1",
        "UPDATE sqlite_schema SET sql = ?2 WHERE type = 'table' AND name = ?1"};
    struct sw_db own = sw_db_view(db, texts, SW_COUNTOF(texts));
    struct sw_store_cursor u = sw_db_cursor(&own, 0);
    struct sw_buf sql = {0};
    char *type;
    enum sw_code rc;

    sw_put_str(&u, sw_str(c->table));
    while (sw_cursor_next(&u))
        sw_buf_str(&sql, sw_get_str(&u));
    rc = sw_cursor_end(&u, err);
    type = sql.n == 0 ? NULL : find_type(sql.p, c->name);
    if (rc == SW_OK && type != NULL) {
        static const char any[] = {'A', 'N', 'Y', ' '}; /* as long as the word it replaces */

        memcpy(type, any, sizeof(any));
        u = sw_db_cursor(&own, 1);
        sw_put_str(&u, sw_str(c->table));
        sw_put_str(&u, sw_buf_view(&sql));
        rc = sw_cursor_run(&u, err);
    }
    sw_buf_free(&sql);
    sw_db_end_view(&own);
    return rc;
}

enum sw_code sw_store_retype_sealed(struct sw_db *db, struct sw_err *err)
{
    struct sw_sealed_column c;
    struct sw_buf sql = {0};
    int64_t version = 0;
    enum sw_code rc = sw_db_query_int(db, "PRAGMA schema_version", &version, err);

    if (rc == SW_OK)
        rc = sw_db_exec(db, "PRAGMA writable_schema = ON", err);
    for (size_t i = 0; rc == SW_OK && sw_sealed_column(i, &c); i++)
        rc = allow_bytes(db, &c, err);
    sw_buf_printf(&sql, "PRAGMA schema_version = %lld; PRAGMA writable_schema = RESET",
                  (long long)version + 1);
    if (rc == SW_OK)
        rc = sw_db_exec(db, sql.p, err);
    sw_buf_free(&sql);
    return rc;
}

/* ---- the first encryption ----------------------------------------------------------------- */

enum sw_code sw_store_apply_to_sealed(struct sw_db *db, const char *function, struct sw_err *err)
{
    struct sw_sealed_column c;
    struct sw_buf sql = {0};
    enum sw_code rc;

    for (size_t i = 0; sw_sealed_column(i, &c); i++) {
        sw_buf_printf(&sql, "UPDATE %s SET %s = ", c.table, c.name);
        sw_sealed_call(&sql, function, &c, c.name);
        sw_buf_cstr(&sql, ";");
    }
    rc = sw_db_exec(db, sql.p, err);
    sw_buf_free(&sql);
    return rc;
}

static enum sw_code encrypt_all(struct sw_db *db, struct sw_err *err)
{
    enum sw_code rc = sw_db_exec(db, SQL_BEGIN, err);

    if (rc == SW_OK)
        rc = sw_sealer_add_key(db->sealer, err);
    if (rc == SW_OK)
        rc = sw_store_apply_to_sealed(db, "seal", err);
    return sw_db_finish(db, rc, err);
}

enum sw_code sw_store_unlock(struct sw_sqlite *s, const char *key_file, struct sw_lease *lease,
                             struct sw_err *err)
{
    bool has_changed = false;
    enum sw_code rc = sw_store_load_keys(&s->store, key_file, lease, &has_changed, err);

    if (rc == SW_OK && !has_changed && s->store.db.sealer->keys.data.n == 0) {
        has_changed = true;
        rc = encrypt_all(&s->store.db, err);
    }
    /* Rewrite a file from before version 18. That also leaves no plain text in unused space. */
    if (rc == SW_OK && !s->in_memory && !sw_page_sums_are_checked(s->store.db.pages)) {
        has_changed = true;
        rc = sw_page_sums_add(&s->store.db, "VACUUM", err);
    }
    if (rc != SW_OK || !has_changed)
        return rc;
    s->wal_has_erased = true;
    return sw_store_truncate_wal(s, true, err);
}

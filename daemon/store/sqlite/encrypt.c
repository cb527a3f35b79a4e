/* encrypt.c - keeps the database encrypted under the newest key of the key file: the first
 * encryption of an older database, and rotations.
 *
 * A rotation first adds a key to the key file. The database then switches to that key in one
 * transaction, at once or, after a crash or the restore of an older backup, at the next start. It
 * gets a new data key, and all data keys are wrapped with the new key, so an older copy of the key
 * file no longer opens it. Older values are encrypted again in slices, and then their data keys are
 * deleted. */
#include "sealed.h"
#include "sqlite.h"
#include <shouwang/base/log.h>

enum { SLICE_ROWS = 1000 }; /* values that one slice of a rotation looks at */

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

/* ---- encrypting older values again -------------------------------------------------------- */

/* Prepares the two statements of a slice: one selects the last primary key of the slice and the
 * number of its rows, and the other encrypts its values that lack the data key ?3. Both begin after
 * the key ?1. Of a primary key with several columns, only the first is used. */
static int prepare_slice(struct sw_db *db, const struct sw_sealed_column *c, sqlite3_stmt *out[2])
{
    char *sql = sqlite3_mprintf("SELECT name FROM pragma_table_info(%Q) WHERE pk = 1", c->table);
    struct sw_buf text = {0};
    struct sw_buf update = {0};
    sqlite3_stmt *find = NULL;
    int rc = sqlite3_prepare_v2(db->handle, sql, -1, &find, NULL);

    if (rc == SQLITE_OK && (rc = sqlite3_step(find)) == SQLITE_ROW) {
        const char *key = (const char *)sqlite3_column_text(find, 0);

        sw_sealed_call(&text, "unseal", c, c->name);
        sw_buf_printf(&update, "UPDATE %s SET %s = ", c->table, c->name);
        sw_sealed_call(&update, "seal", c, text.p);
        sw_buf_printf(&update,
                      " WHERE %s > ?1 AND %s <= ?2 AND length(%s) > 0"
                      " AND hex(substr(%s, 1, 2)) <> format('%%04X', ?3)",
                      key, key, c->name, c->name);
        sw_buf_clear(&text);
        sw_buf_printf(&text,
                      "SELECT max(k), count(*) FROM"
                      " (SELECT %s AS k FROM %s WHERE k > ?1 ORDER BY k LIMIT ?2)",
                      key, c->table);
        rc = sqlite3_prepare_v2(db->handle, text.p, -1, &out[0], NULL);
        if (rc == SQLITE_OK)
            rc = sqlite3_prepare_v2(db->handle, update.p, -1, &out[1], NULL);
    }
    sqlite3_finalize(find);
    sqlite3_free(sql);
    sw_buf_free(&text);
    sw_buf_free(&update);
    return rc;
}

/* Encrypts again the next values of column `c`, looking at no more than *budget rows. Subtracts the
 * number of rows from *budget, and advances s->rotation. */
static enum sw_code encrypt_rows(struct sw_store *s, const struct sw_sealed_column *c, int *budget,
                                 struct sw_err *err)
{
    const struct sw_keyring *k = &s->db.sealer->keys;
    sqlite3_stmt *stmt[2] = {NULL, NULL};
    int rc = prepare_slice(&s->db, c, stmt);
    enum sw_code code;

    for (size_t i = 0; rc == SQLITE_OK && i < 2; i++) {
        /* In SQLite's order, every key of these tables comes after the lowest integer. */
        rc = s->rotation.after == NULL ? sqlite3_bind_int64(stmt[i], 1, INT64_MIN)
                                       : sqlite3_bind_value(stmt[i], 1, s->rotation.after);
    }
    sqlite3_value_free(s->rotation.after);
    s->rotation.after = NULL;
    if (rc == SQLITE_OK && (rc = sqlite3_bind_int(stmt[0], 2, *budget)) == SQLITE_OK &&
        (rc = sqlite3_step(stmt[0])) == SQLITE_ROW) {
        *budget -= sqlite3_column_int(stmt[0], 1);
        if (*budget == 0)
            s->rotation.after = sqlite3_value_dup(sqlite3_column_value(stmt[0], 0));
        else
            s->rotation.column++;
        sqlite3_bind_value(stmt[1], 2, sqlite3_column_value(stmt[0], 0));
        sqlite3_bind_int(stmt[1], 3, k->data.at[k->data.n - 1].id);
        rc = sqlite3_step(stmt[1]);
    }
    code = rc == SQLITE_DONE ? SW_OK : sw_db_fail(&s->db, rc, err);
    sqlite3_finalize(stmt[0]);
    sqlite3_finalize(stmt[1]);
    return code;
}

/* Runs one slice of a rotation inside the open transaction. After the last one it deletes the old
 * data keys. */
static enum sw_code encrypt_slice(struct sw_store *s, struct sw_err *err)
{
    struct sw_sealed_column c;
    int budget = SLICE_ROWS;
    enum sw_code rc = sw_sealer_load(s->db.sealer, err);

    while (rc == SW_OK && budget > 0 && sw_sealed_column(s->rotation.column, &c))
        rc = encrypt_rows(s, &c, &budget, err);
    if (rc != SW_OK || budget == 0)
        return rc;
    s->rotation.is_running = false;
    s->wal_has_erased = true;
    sw_keyring_forget(&s->db.sealer->keys);
    return sw_db_exec(&s->db, "DELETE FROM data_key WHERE id < (SELECT max(id) FROM data_key)",
                      err);
}

void sw_store_restart_rotation(struct sw_store *s)
{
    sqlite3_value_free(s->rotation.after);
    s->rotation.after = NULL;
    s->rotation.column = 0;
    s->rotation.is_running = true;
    sw_keyring_forget(&s->db.sealer->keys);
}

enum sw_code sw_store_rotate(struct sw_store *s, const struct sw_cipher_key *added,
                             struct sw_err *err)
{
    struct sw_key_file *file = &s->db.sealer->keys.file;
    enum sw_code rc;

    sw_store_restart_rotation(s);
    rc = sw_sealer_load(s->db.sealer, err);
    if (added != NULL)
        *SW_ADD(file->added) = *added;
    if (rc == SW_OK)
        rc = sw_sealer_add_key(s->db.sealer, err);
    return rc == SW_OK ? encrypt_slice(s, err) : rc;
}

/* ---- transactions of their own ------------------------------------------------------------ */

static enum sw_code transact(struct sw_store *s,
                             enum sw_code (*work)(struct sw_store *s, struct sw_err *err),
                             struct sw_err *err)
{
    enum sw_code rc = sw_db_exec(&s->db, "BEGIN IMMEDIATE", err);

    if (rc != SW_OK)
        return rc;
    rc = work(s, err);
    if (rc == SW_OK)
        rc = sw_db_exec(&s->db, "COMMIT", err);
    if (rc != SW_OK) {
        (void)sw_db_exec(&s->db, "ROLLBACK", NULL);
        sw_store_restart_rotation(s);
    }
    return rc;
}

enum sw_code sw_store_continue_rotation(struct sw_store *s, struct sw_err *err)
{
    return transact(s, encrypt_slice, err);
}

static enum sw_code encrypt_all(struct sw_store *s, struct sw_err *err)
{
    enum sw_code rc = sw_sealer_add_key(s->db.sealer, err);

    return rc == SW_OK ? sw_store_apply_to_sealed(&s->db, "seal", err) : rc;
}

static enum sw_code follow_key_file(struct sw_store *s, struct sw_err *err)
{
    sw_log(SW_LOG_INFO, "store", "the key file has a newer key, which is used from now on", NULL);
    return sw_store_rotate(s, NULL, err);
}

enum sw_code sw_store_unlock(struct sw_store *s, const char *key_file, struct sw_lease *lease,
                             struct sw_err *err)
{
    const struct sw_keyring *k = &s->db.sealer->keys;
    bool is_current;
    enum sw_code rc;

    sw_sealer_use_file(s->db.sealer, key_file);
    rc = sw_sealer_load(s->db.sealer, err);
    if (rc != SW_OK)
        return rc;
    lease->key = k->file.county;
    lease->newest_key = sw_key_file_at(&k->file, k->file.added.n);
    s->rotation.is_running = k->data.n > 1;
    is_current = k->data.n > 0 && k->wrapped_by == k->file.added.n;
    if (!is_current)
        rc = transact(s, k->data.n == 0 ? encrypt_all : follow_key_file, err);
    /* Rewrite a file from before version 18. That also leaves no plain text in unused space. */
    if (rc == SW_OK && !s->in_memory && !sw_page_sums_are_checked(s->db.pages)) {
        is_current = false;
        rc = sw_page_sums_add(&s->db, "VACUUM", err);
    }
    if (rc != SW_OK || is_current)
        return rc;
    s->wal_has_erased = true;
    return sw_store_truncate_wal(s, true, err);
}

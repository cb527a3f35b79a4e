/* rotate.c - keeps the database encrypted under the newest key of the key file.
 *
 * A rotation first adds a key to the key file. The database then switches to that key in one
 * transaction, at once or, after a crash or the restore of an older backup, at the next start. It
 * gets a new data key, and all data keys are wrapped with the new key, so an older copy of the key
 * file no longer opens it. Older values are encrypted again in slices, and then their data keys are
 * deleted. */
#include "base/os/log.h"
#include "service/store/sql/sql_internal.h"

enum { SLICE_ROWS = 1000 }; /* values that one slice of a rotation looks at */

enum statements { ROWS, SET, STATEMENTS };
/* The columns of ROWS, which are also the parameters of SET. */
enum { KEY, STORED, TEXT, CONTEXT };

/* Returns a view with the statements that encrypt column `c` again. Of a primary key with several
 * columns only the first is used; the old value, with its unique nonce, then identifies the row. */
static struct sw_db view_of(const struct sw_store *s, const struct sw_sealed_column *c)
{
    char **text = sw_calloc(STATEMENTS, sizeof(*text));
    struct sw_buf rows = {0};
    struct sw_buf set = {0};

    sw_buf_printf(&rows, "SELECT %s, %s, ", c->key, c->name);
    sw_sealed_call(&rows, "unseal", c, c->name);
    sw_buf_printf(&rows, ", %s FROM %s", c->row == NULL ? "0" : c->row, c->table);
    if (s->rotation.after.kind != SW_CELL_NULL)
        sw_buf_printf(&rows, " WHERE %s > ?1", c->key);
    sw_buf_cstr(&rows, " ORDER BY 1");
    sw_buf_printf(&set, "UPDATE %s SET %s = seal('%s.%s', ?3%s) WHERE %s = ?1 AND %s = ?2",
                  c->table, c->name, c->table, c->name, c->row == NULL ? "" : ", ?4", c->key,
                  c->name);
    text[ROWS] = rows.p;
    text[SET] = set.p;
    return sw_db_own_view(&s->db, text, STATEMENTS);
}

static enum sw_code encrypt_row(struct sw_db *db, const struct sw_sealed_column *c,
                                const struct sw_cell *row, struct sw_err *err)
{
    const struct sw_keyring *k = &db->sealer->keys;
    struct sw_store_cursor u = sw_db_cursor(db, SET);

    if (row[STORED].kind == SW_CELL_NULL || row[STORED].s.n == 0 ||
        sw_keyring_find(k, row[STORED].s) == &k->data.at[k->data.n - 1])
        return SW_OK;
    for (size_t i = KEY; i <= TEXT; i++)
        sw_put_cell(&u, row[i]);
    if (c->row != NULL)
        sw_put_cell(&u, row[CONTEXT]);
    return sw_cursor_run(&u, err);
}

static bool is_same_key(const struct sw_cell *a, const struct sw_cell *b)
{
    return a->kind == SW_CELL_INT ? a->i == b->i : sw_str_eq(a->s, b->s);
}

/* Encrypts again the next values of column `c`: *budget rows, and any others with the last one's
 * key. Subtracts the number of rows from *budget, and advances s->rotation. */
static enum sw_code encrypt_rows(struct sw_store *s, const struct sw_sealed_column *c, int *budget,
                                 struct sw_err *err)
{
    struct sw_db db = view_of(s, c);
    struct sw_store_cursor u = sw_db_cursor(&db, ROWS);
    struct sw_cell last = {.kind = SW_CELL_NULL};
    struct sw_buf text = {0};
    enum sw_code rc = SW_OK;

    if (s->rotation.after.kind != SW_CELL_NULL)
        sw_put_cell(&u, s->rotation.after);
    while (rc == SW_OK && sw_cursor_next(&u) && (*budget > 0 || is_same_key(&last, &u.cell[KEY]))) {
        if (*budget > 0 && --*budget == 0) {
            last = u.cell[KEY];
            sw_buf_str(&text, sw_get_str(&u));
            if (last.kind != SW_CELL_INT)
                last.s = sw_buf_view(&text);
        }
        rc = encrypt_row(&db, c, u.cell, err);
    }
    rc = sw_cursor_finish(&u, rc, err);
    sw_db_end_view(&db);
    sw_buf_free(&s->rotation.text);
    s->rotation.text = text;
    s->rotation.after = last;
    s->rotation.column += *budget > 0;
    return rc;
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
    s->has_erased = true;
    sw_keyring_forget(&s->db.sealer->keys);
    return sw_db_exec(&s->db, "DELETE FROM data_key WHERE id < (SELECT max(id) FROM data_key)",
                      err);
}

void sw_store_restart_rotation(struct sw_store *s)
{
    s->rotation.after.kind = SW_CELL_NULL;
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
    enum sw_code rc = sw_db_exec(&s->db, SQL_BEGIN, err);

    if (rc != SW_OK)
        return rc;
    rc = sw_store_finish(s, NULL, work(s, err), err);
    if (rc != SW_OK)
        sw_store_restart_rotation(s);
    return rc;
}

enum sw_code sw_store_continue_rotation(struct sw_store *s, struct sw_err *err)
{
    return transact(s, encrypt_slice, err);
}

static enum sw_code follow_key_file(struct sw_store *s, struct sw_err *err)
{
    sw_log(SW_LOG_INFO, "store", "the key file has a newer key, which is used from now on", NULL);
    return sw_store_rotate(s, NULL, err);
}

enum sw_code sw_store_load_keys(struct sw_store *s, const char *key_file, struct sw_lease *lease,
                                bool *has_rotated, struct sw_err *err)
{
    const struct sw_keyring *k = &s->db.sealer->keys;
    enum sw_code rc;

    sw_sealer_use_file(s->db.sealer, key_file);
    rc = sw_sealer_load(s->db.sealer, err);
    if (rc != SW_OK)
        return rc;
    lease->key = k->file.county;
    lease->newest_key = sw_key_file_at(&k->file, k->file.added.n);
    s->rotation.is_running = k->data.n > 1;
    *has_rotated = k->data.n > 0 && k->wrapped_by != k->file.added.n;
    return *has_rotated ? transact(s, follow_key_file, err) : SW_OK;
}

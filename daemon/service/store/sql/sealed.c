/* sealed.c - encrypts and decrypts columns (store/keyring.h), and keeps the table of data keys.
 * The drivers implement two SQL functions with it:
 *
 *     seal('table.column', text [, row])      the stored form of `text`
 *     unseal('table.column', value [, row])   its text; fails the statement if it was changed
 *
 * `row` is the value of sw_sealed_column.row. NULL stays NULL, and without a `row` an empty text
 * stays empty. A connection loads its keys at the first call, and again when it meets a value of a
 * newer data key, so a reader follows a rotation by itself. */
#include "base/text/i18n.h"
#include "service/store/sql/sql_internal.h"
#include <stdlib.h>

enum statements { META, KEYS, KEY_SET, STATEMENTS };

static const char *const statements[STATEMENTS] = {
    [META] = "SELECT value FROM meta WHERE name = ?1",
    [KEYS] = "SELECT id, wrapped FROM data_key WHERE id > ?1 ORDER BY id",
    [KEY_SET] = ("INSERT INTO data_key (id, wrapped) VALUES (?1, ?2)"
                 " ON CONFLICT (id) DO UPDATE SET wrapped = excluded.wrapped"),
};
const struct sw_statements sw_key_statements = {statements, STATEMENTS};

/* ---- loading and storing keys ------------------------------------------------------------- */

/* Reads the key file, or the county key alone while the database still holds it. */
static enum sw_code read_key_file(struct sw_sealer *s, struct sw_db *db, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, META);
    struct sw_key_file *file = &s->keys.file;
    char fingerprint[SW_FINGERPRINT_SIZE] = {0};
    bool found;
    enum sw_code rc;

    sw_key_file_free(file);
    rc = sw_cursor_read_meta(&u, "key", &file->county, sizeof(file->county), &found, err);
    if (rc != SW_OK || found)
        return rc;
    u = sw_db_cursor(db, META);
    rc =
        sw_cursor_read_meta(&u, SW_FINGERPRINT_NAME, fingerprint, sizeof(fingerprint), &found, err);
    return rc == SW_OK ? sw_key_read(s->key_file, fingerprint, db->path, file, err) : rc;
}

/* Adds the stored data keys that are newer than those in the keyring. Returns SW_EBAD if the keys
 * that were read from the key file do not unwrap one. */
static enum sw_code read_data_keys(struct sw_sealer *s, struct sw_db *db, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, KEYS);
    struct sw_keyring *k = &s->keys;
    enum sw_code rc = SW_OK;

    sw_put_int(&u, k->data.n == 0 ? 0 : k->data.at[k->data.n - 1].id);
    while (rc == SW_OK && sw_cursor_next(&u)) {
        uint16_t id = (uint16_t)sw_get_int(&u);

        if (!sw_keyring_unwrap(k, id, sw_get_str(&u)))
            rc = sw_fail(err, SW_EBAD,
                         _("key file %s does not open database %s: it is a copy from before "
                           "`shouwang key rotate`; put back the newest one"),
                         s->key_file == NULL ? "-" : s->key_file, db->path);
    }
    return sw_cursor_finish(&u, rc, err);
}

enum sw_code sw_sealer_load(struct sw_sealer *s, struct sw_err *err)
{
    struct sw_db db = sw_db_view(&s->db, statements, STATEMENTS);
    enum sw_code rc = s->has_file ? read_data_keys(s, &db, err) : SW_EBAD;

    if (rc == SW_EBAD) { /* the key file has not been read yet, or a rotation has added to it */
        rc = read_key_file(s, &db, err);
        s->has_file = rc == SW_OK;
        if (rc == SW_OK)
            rc = read_data_keys(s, &db, err);
    }
    sw_db_end_view(&db);
    return rc;
}

enum sw_code sw_sealer_add_key(struct sw_sealer *s, struct sw_err *err)
{
    struct sw_db db = sw_db_view(&s->db, statements, STATEMENTS);
    enum sw_code rc = SW_OK;

    sw_keyring_generate(&s->keys);
    for (size_t i = 0; rc == SW_OK && i < s->keys.data.n; i++) {
        struct sw_store_cursor u = sw_db_cursor(&db, KEY_SET);

        sw_buf_clear(&s->result);
        sw_keyring_wrap(&s->keys, &s->keys.data.at[i], &s->result);
        sw_put_int(&u, s->keys.data.at[i].id);
        sw_put_blob(&u, sw_buf_view(&s->result));
        rc = sw_cursor_run(&u, err);
    }
    sw_db_end_view(&db);
    return rc;
}

void sw_sealer_use_file(struct sw_sealer *s, const char *key_file)
{
    free(s->key_file);
    s->key_file = key_file == NULL ? NULL : sw_strdup(key_file);
    s->has_file = false;
    sw_keyring_forget(&s->keys);
}

/* ---- values ------------------------------------------------------------------------------- */

static struct sw_str begin(struct sw_sealer *s, struct sw_str column, struct sw_str row)
{
    sw_buf_clear(&s->result);
    sw_buf_clear(&s->context);
    sw_buf_str(&s->context, column);
    if (row.n > 0) {
        sw_buf_char(&s->context, ' ');
        sw_buf_str(&s->context, row);
    }
    return sw_buf_view(&s->context);
}

enum sw_code sw_sealer_seal(struct sw_sealer *s, struct sw_str column, struct sw_str row,
                            struct sw_str *value, struct sw_err *err)
{
    enum sw_code rc = s->keys.data.n == 0 ? sw_sealer_load(s, err) : SW_OK;

    if (rc != SW_OK)
        return rc;
    if (s->keys.data.n == 0)
        return sw_fail(err, SW_EUNKNOWN, "data_key");
    sw_keyring_seal(&s->keys, begin(s, column, row), *value, &s->result);
    *value = sw_buf_view(&s->result);
    return SW_OK;
}

enum sw_code sw_sealer_unseal(struct sw_sealer *s, struct sw_str column, struct sw_str row,
                              struct sw_str *value, struct sw_err *err)
{
    enum sw_code rc = sw_keyring_find(&s->keys, *value) == NULL ? sw_sealer_load(s, err) : SW_OK;

    if (rc != SW_OK)
        return rc;
    if (!sw_keyring_unseal(&s->keys, begin(s, column, row), *value, &s->result))
        return sw_fail(err, SW_EUNKNOWN, "%s", s->context.p);
    *value = sw_buf_view(&s->result);
    return SW_OK;
}

struct sw_sealer *sw_sealer_new(const struct sw_db *db)
{
    struct sw_sealer *s = sw_calloc(1, sizeof(*s));

    s->db = *db;
    return s;
}

void sw_sealer_free(struct sw_sealer *s)
{
    if (s == NULL)
        return;
    sw_sealer_use_file(s, NULL);
    sw_key_file_free(&s->keys.file);
    sw_buf_free(&s->context);
    sw_buf_free(&s->result);
    free(s);
}

/* ---- generated SQL ------------------------------------------------------------------------ */

void sw_sealed_call(struct sw_buf *sql, const char *function, const struct sw_sealed_column *c,
                    const char *value)
{
    sw_buf_printf(sql, "%s('%s.%s', %s%s%s)", function, c->table, c->name, value,
                  c->row == NULL ? "" : ", ", c->row == NULL ? "" : c->row);
}

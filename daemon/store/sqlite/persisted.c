/* persisted.c - the tables that hold the engine's decisions. Their SQL is generated from the
 * engine's description (sw_persisted_shape()), so each column is declared only once.
 *
 * SQLite writes a whole page for a changed row, twice. Nearly every bill changes a hit on a page of
 * its own, which would cost sixty times the bill's size. Such a table therefore has a journal,
 * NAME_journal, to which changes are appended. A full journal is merged into its table in key
 * order, so that many changes share a page. Until then a key's newest entry overrides the table. */
#include "sqlite.h"
#include <shouwang/base/mem.h>

/* The kinds of SQL statement that are generated to write a persisted table. */
enum { PUT, DROP, APPEND, NEWEST, EMPTY, WRITE_TEXTS };

/* ---- generating SQL ----------------------------------------------------------------------- */

/* Builds part of an SQL statement by appending the template `one` for each column of table `s` with
 * an index in [from, n), separated by `between`. In the template, '@' becomes the column's name,
 * '?' its numbered parameter and '$' its value, with encryption where the column has it. Columns
 * that the store fills from another struct (marked `is_there`) are skipped unless `there` is true.
 */
static void each(struct sw_buf *out, const struct sw_persisted_shape *s, size_t from, size_t n,
                 bool there, const char *one, const char *between)
{
    bool any = false;

    for (size_t i = from; i < n; i++) {
        if (s->column[i].is_there && !there)
            continue;
        if (any)
            sw_buf_cstr(out, between);
        for (const char *c = one; *c != '\0'; c++) {
            if (*c == '@' || (*c == '$' && !s->column[i].is_sealed))
                sw_buf_cstr(out, s->column[i].name);
            else if (*c == '?' && s->column[i].is_sealed)
                sw_buf_printf(out, "seal('%s.%s', ?%zu)", s->name, s->column[i].name, i + 1);
            else if (*c == '$' && s->column[i].is_sealed)
                sw_buf_printf(out, "unseal('%s.%s', %s)", s->name, s->column[i].name,
                              s->column[i].name);
            else if (*c == '?')
                sw_buf_printf(out, "?%zu", i + 1);
            else
                sw_buf_printf(out, "%c", *c);
        }
        any = true;
    }
}

/* Returns true if `s` describes only additional columns of a table whose rows other code inserts,
 * such as `cases` and `message`. Returns false if it describes a whole table. */
static bool extends_table(const struct sw_persisted_shape *s)
{
    bool there = false;

    for (size_t i = 0; i < s->n; i++)
        there = there || s->column[i].is_there;
    return there;
}

static void put_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    if (extends_table(s)) {
        sw_buf_printf(out, "UPDATE %s SET ", s->name);
        each(out, s, s->keys, s->n, false, "@ = ?", ", ");
        sw_buf_cstr(out, " WHERE ");
        each(out, s, 0, s->keys, false, "@ = ?", " AND ");
        return;
    }
    sw_buf_printf(out, "INSERT INTO %s (", s->name);
    each(out, s, 0, s->n, false, "@", ", ");
    sw_buf_cstr(out, ") VALUES (");
    each(out, s, 0, s->n, false, "?", ", ");
    sw_buf_cstr(out, ") ON CONFLICT DO UPDATE SET ");
    each(out, s, s->keys, s->n, false, "@ = excluded.@", ", ");
}

static void drop_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_printf(out, "DELETE FROM %s WHERE ", s->name);
    each(out, s, 0, s->keys, false, "@ = ?", " AND ");
}

static void append_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_printf(out, "INSERT INTO %s_journal (", s->name);
    each(out, s, 0, s->n, false, "@", ", ");
    sw_buf_cstr(out, ", deleted) VALUES (");
    each(out, s, 0, s->n, false, "?", ", ");
    sw_buf_cstr(out, ", ?)");
}

/* Selects each key's newest entry in the journal. SQLite takes the other columns from the row that
 * max() has chosen. */
static void newest_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_cstr(out, "SELECT ");
    each(out, s, 0, s->n, false, "@", ", ");
    sw_buf_printf(out, ", deleted, max(entry) FROM %s_journal GROUP BY ", s->name);
    each(out, s, 0, s->keys, false, "@", ", ");
}

static void empty_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_printf(out, "DELETE FROM %s_journal", s->name);
}

static void read_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_cstr(out, "SELECT ");
    each(out, s, 0, s->n, true, "$", ", ");
    sw_buf_printf(out, " FROM %s", s->name);
    if (s->journal_rows > 0) {
        /* With NOT IN, SQLite would search the whole journal for a NULL key, once for each row. */
        sw_buf_cstr(out, " WHERE CASE WHEN (");
        each(out, s, 0, s->keys, false, "@", ", ");
        sw_buf_cstr(out, ") IN (SELECT ");
        each(out, s, 0, s->keys, false, "@", ", ");
        sw_buf_printf(out, " FROM %s_journal) THEN 0 ELSE 1 END UNION ALL SELECT ", s->name);
        each(out, s, 0, s->n, false, "@", ", ");
        sw_buf_cstr(out, " FROM (");
        newest_text(out, s);
        sw_buf_cstr(out, ") WHERE NOT deleted");
    }
    sw_buf_cstr(out, " ORDER BY ");
    each(out, s, 0, s->keys, false, "@", ", ");
}

char **sw_persisted_statements(const char *const *texts, size_t n, bool to_write, size_t *out_n)
{
    static void (*const kinds[])(struct sw_buf *, const struct sw_persisted_shape *) = {
        [PUT] = put_text,       [DROP] = drop_text,   [APPEND] = append_text,
        [NEWEST] = newest_text, [EMPTY] = empty_text, [WRITE_TEXTS] = read_text};
    size_t first = to_write ? 0 : WRITE_TEXTS;
    size_t end = to_write ? WRITE_TEXTS : WRITE_TEXTS + 1;
    struct sw_persisted_shape s;
    size_t tables = 0;
    char **all;

    while (sw_persisted_shape(tables, &s) > 0)
        tables++;
    *out_n = n + tables * (end - first);
    all = sw_calloc(*out_n, sizeof(*all));
    for (size_t i = 0; i < n; i++)
        all[i] = sw_strdup(texts[i]);
    for (size_t t = 0; t < tables; t++) {
        sw_persisted_shape(t, &s);
        for (size_t k = first; k < end; k++) {
            struct sw_buf sql = {0};

            kinds[k](&sql, &s);
            all[n++] = sw_strdup(sql.p);
            sw_buf_free(&sql);
        }
    }
    return all;
}

/* ---- creating and migrating tables -------------------------------------------------------- */

static enum sw_code has_column(struct sw_db *db, const char *table, const char *column, bool *has,
                               struct sw_err *err)
{
    struct sw_buf sql = {0};
    int64_t n = 0;
    enum sw_code rc;

    sw_buf_printf(&sql, "SELECT count(*) FROM pragma_table_info('%s') WHERE name = '%s'", table,
                  column);
    rc = sw_db_query_int(db, sql.p, &n, err);
    sw_buf_free(&sql);
    *has = n > 0;
    return rc;
}

static const char *type_of(const struct sw_persisted_shape *s, size_t column)
{
    static const char *const types[] = {"ANY", "INTEGER", "REAL", "TEXT"};

    return s->column[column].is_sealed ? "ANY" : types[s->column[column].kind];
}

/* Adds to the database table the columns that its description `s` lists and that it lacks. Existing
 * rows get NULL in them, meaning unknown. */
static enum sw_code add_columns(struct sw_db *db, const struct sw_persisted_shape *s,
                                struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (size_t i = 0; rc == SW_OK && i < s->n; i++) {
        struct sw_buf sql = {0};
        bool has;

        rc = has_column(db, s->name, s->column[i].name, &has, err);
        sw_buf_printf(&sql, "ALTER TABLE %s ADD COLUMN %s %s", s->name, s->column[i].name,
                      type_of(s, i));
        /* Skip columns marked `is_there`, which the SQL in migrate.c creates. */
        if (rc == SW_OK && !has && !s->column[i].is_there)
            rc = sw_db_exec(db, sql.p, err);
        sw_buf_free(&sql);
    }
    return rc;
}

static enum sw_code make_table(struct sw_db *db, const struct sw_persisted_shape *s,
                               struct sw_err *err)
{
    struct sw_buf sql = {0};
    enum sw_code rc;

    sw_buf_printf(&sql, "CREATE TABLE IF NOT EXISTS %s (", s->name);
    for (size_t i = 0; i < s->keys; i++)
        sw_buf_printf(&sql, "%s %s NOT NULL, ", s->column[i].name,
                      s->column[i].kind == SW_CELL_INT ? "INTEGER" : "TEXT");
    for (size_t i = s->keys; i < s->n; i++)
        sw_buf_printf(&sql, "%s %s, ", s->column[i].name, type_of(s, i));
    sw_buf_cstr(&sql, "PRIMARY KEY (");
    each(&sql, s, 0, s->keys, false, "@", ", ");
    sw_buf_cstr(&sql, ")) STRICT, WITHOUT ROWID");
    rc = sw_db_exec(db, sql.p, err);
    sw_buf_free(&sql);
    return rc;
}

static enum sw_code make_journal(struct sw_db *db, struct sw_persisted_shape s, struct sw_err *err)
{
    struct sw_arena arena = {0};
    struct sw_str sql;
    enum sw_code rc;

    for (size_t i = 0; i < s.n; i++)
        SW_ASSERT(!s.column[i].is_sealed && !s.column[i].is_there);
    s.name = sw_arena_printf(&arena, "%s_journal", s.name).p;
    sql = sw_arena_printf(&arena,
                          "CREATE TABLE IF NOT EXISTS %s"
                          " (entry INTEGER PRIMARY KEY, deleted INTEGER NOT NULL) STRICT",
                          s.name);
    rc = sw_db_exec(db, sql.p, err);
    if (rc == SW_OK)
        rc = add_columns(db, &s, err);
    sw_arena_free(&arena);
    return rc;
}

enum sw_code sw_store_create_persisted(struct sw_db *db, struct sw_err *err)
{
    struct sw_persisted_shape s;
    enum sw_code rc = SW_OK;

    for (size_t t = 0; rc == SW_OK && sw_persisted_shape(t, &s) > 0; t++) {
        if (!extends_table(&s))
            rc = make_table(db, &s, err);
        if (rc == SW_OK)
            rc = add_columns(db, &s, err);
        if (rc == SW_OK && s.journal_rows > 0)
            rc = make_journal(db, s, err);
    }
    return rc;
}

/* Version 9 stored a list of notified cadres in each case, and had notices only for unsent
 * messages. This SQL creates a notice for every notified cadre and drops the old columns. */
static const char notified_to_notices[] =
    "UPDATE notice SET notice = kind WHERE text <> '';"
    "UPDATE notice SET sent = 0, answers = number IS NOT NULL AND notice <> 'copy' AND "
    "receiver LIKE 'cadre/%';"
    "INSERT INTO notice (id, number, receiver, notice, waits, since, sent, answers)"
    " SELECT last + row_number() OVER (ORDER BY c.number, j.key), c.number, 'cadre/' || j.value,"
    " 'alert', 'settled', c.opened, c.opened, 1"
    " FROM cases c, json_each(c.told) j, (SELECT coalesce(max(id), 0) AS last FROM notice)"
    " WHERE c.told <> '' AND NOT EXISTS (SELECT 1 FROM notice n"
    " WHERE n.number = c.number AND n.receiver = 'cadre/' || j.value);"
    "UPDATE cases SET (told_level, told_at) = (SELECT told_level, CASE WHEN told_day IS NULL THEN "
    "0 ELSE"
    " (told_day * 86400 - 28800) * 1000000 END FROM subject WHERE id = cases.subject);"
    "UPDATE cases SET told_at = 0 WHERE told_at IS NULL;"
    "UPDATE notice SET level = (SELECT told_level FROM cases c WHERE c.number = notice.number) "
    "WHERE sent > 0;"
    "ALTER TABLE cases DROP COLUMN told;"
    "ALTER TABLE subject DROP COLUMN told_level;"
    "ALTER TABLE subject DROP COLUMN told_day;"
    "ALTER TABLE notice DROP COLUMN kind;"
    "ALTER TABLE notice DROP COLUMN about;"
    "ALTER TABLE notice DROP COLUMN released;"
    "DROP TABLE recent;";

enum sw_code sw_store_migrate_notices(struct sw_db *db, struct sw_err *err)
{
    enum sw_code rc = sw_store_create_persisted(db, err);
    bool is_old = false;

    if (rc == SW_OK)
        rc = has_column(db, "cases", "told", &is_old, err);
    return rc == SW_OK && is_old ? sw_db_exec(db, notified_to_notices, err) : rc;
}

enum sw_code sw_store_migrate_knows(struct sw_db *db, struct sw_err *err)
{
    enum sw_code rc = sw_store_create_persisted(db, err);
    bool is_there = false;

    if (rc == SW_OK)
        rc = has_column(db, "notice", "knows", &is_there, err);
    return rc == SW_OK && is_there
               ? sw_db_exec(db, "UPDATE notice SET knows = coalesce(sent, 0) > 0 OR answers = 1",
                            err)
               : rc;
}

/* ---- writing rows ------------------------------------------------------------------------- */

static struct sw_store_cursor cursor_for(struct sw_db *db, size_t table, int text)
{
    return sw_db_cursor(db, STORE_TEXTS + (int)table * WRITE_TEXTS + text);
}

static enum sw_code run(struct sw_db *db, size_t table, int text, const struct sw_cell *cell,
                        size_t n, struct sw_err *err)
{
    struct sw_store_cursor u = cursor_for(db, table, text);

    for (size_t i = 0; i < n; i++)
        sw_put_cell(&u, cell[i]);
    return sw_cursor_run(&u, err);
}

static enum sw_code merge_journal(struct sw_db *db, size_t table,
                                  const struct sw_persisted_shape *s, struct sw_err *err)
{
    struct sw_store_cursor u = cursor_for(db, table, NEWEST);
    enum sw_code rc = SW_OK;
    bool any = false;

    while (rc == SW_OK && sw_cursor_next(&u)) {
        bool is_deleted = u.cell[s->n].i != 0;

        rc = run(db, table, is_deleted ? DROP : PUT, u.cell, is_deleted ? s->keys : s->n, err);
        any = true;
    }
    rc = sw_cursor_finish(&u, rc, err);
    return rc == SW_OK && any ? run(db, table, EMPTY, NULL, 0, err) : rc;
}

enum sw_code sw_store_merge_journals(struct sw_db *db, struct sw_err *err)
{
    struct sw_persisted_shape s;
    enum sw_code rc = SW_OK;

    for (size_t t = 0; rc == SW_OK && sw_persisted_shape(t, &s) > 0; t++) {
        if (s.journal_rows > 0)
            rc = merge_journal(db, t, &s, err);
    }
    return rc;
}

enum sw_code sw_store_put_persisted(struct sw_db *db, const struct sw_persisted_row *row,
                                    struct sw_err *err)
{
    struct sw_persisted_shape s;
    struct sw_store_cursor u;
    struct sw_cell cells[SW_PERSISTED_COLUMNS];
    enum sw_code rc;

    sw_row_unpack(row->cells, cells, row->n);
    sw_persisted_shape(row->table, &s);
    if (s.journal_rows == 0)
        return run(db, row->table, row->deleted ? DROP : PUT, cells, row->n, err);
    u = cursor_for(db, row->table, APPEND);
    for (size_t i = 0; i < s.n; i++)
        sw_put_cell(&u, i < row->n ? cells[i] : (struct sw_cell){.kind = SW_CELL_NULL});
    sw_put_int(&u, row->deleted);
    rc = sw_cursor_run(&u, err);
    /* Entries are numbered from 1 again after a merge, so the last number is their count. */
    if (rc == SW_OK && sqlite3_last_insert_rowid(db->handle) >= (int64_t)s.journal_rows)
        rc = merge_journal(db, row->table, &s, err);
    return rc;
}

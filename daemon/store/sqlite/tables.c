/* tables.c - creates and migrates the tables that the engine describes (sql/persisted.c). */
#include "sqlite.h"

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
    for (size_t i = 0; i < s->keys; i++)
        sw_buf_printf(&sql, "%s%s", i == 0 ? "" : ", ", s->column[i].name);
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
        if (!sw_persisted_extends_table(&s))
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

/* persisted.c - the tables that hold the engine's decisions. Their SQL is generated from the
 * engine's description (sw_persisted_shape()), so each column is declared only once.
 *
 * SQLite writes a whole page for a changed row, twice. A bill often changes a hit on a page of its
 * own, which would cost sixty times the bill's size. Such a table therefore has a journal,
 * NAME_journal, to which changes are appended. A full journal is merged into its table in key
 * order, so that many changes share a page. Until then a key's newest entry overrides the table.
 * PostgreSQL logs only the changed row, so there the journals stay empty. */
#include "service/store/sql/sql_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* The kinds of SQL statement that are generated to write a persisted table. */
enum { PUT, DROP, APPEND, APPEND_MANY, MERGE_DROPS, MERGE_PUTS, EMPTY, WRITE_TEXTS };
/* The rows of APPEND_MANY. Starting and ending a statement takes as long as appending a row. The
 * cells of that many hits must not exceed SW_CELLS. */
enum { ROWS_AT_ONCE = 5 };
enum { TABLES_MAX = 64 };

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
                sw_buf_char(out, *c);
        }
        any = true;
    }
}

/* Returns true if `s` describes only additional columns of a table whose rows other code inserts,
 * such as `cases` and `message`. */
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
    sw_buf_cstr(out, ") ON CONFLICT (");
    each(out, s, 0, s->keys, false, "@", ", ");
    sw_buf_cstr(out, ") DO UPDATE SET ");
    each(out, s, s->keys, s->n, false, "@ = excluded.@", ", ");
}

static void drop_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_printf(out, "DELETE FROM %s WHERE ", s->name);
    each(out, s, 0, s->keys, false, "@ = ?", " AND ");
}

/* A failure rolls the whole batch back, so OR FAIL spares SQLite a journal for the statement. */
static void append_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_printf(out, "INSERT OR FAIL INTO %s_journal (", s->name);
    each(out, s, 0, s->n, false, "@", ", ");
    sw_buf_cstr(out, ", deleted) VALUES (");
    each(out, s, 0, s->n, false, "?", ", ");
    sw_buf_cstr(out, ", ?)");
}

static void append_many_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    append_text(out, s);
    for (size_t row = 1; row < ROWS_AT_ONCE; row++) {
        for (size_t i = 0; i <= s->n; i++)
            sw_buf_cstr(out, i == 0 ? ", (?" : ", ?");
        sw_buf_char(out, ')');
    }
}

/* Selects each key's newest entry in the journal, unless that deletes the row. Only the keys are
 * sorted, which takes half as long as sorting whole rows. */
static void newest_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_cstr(out, "SELECT ");
    each(out, s, 0, s->n, false, "@", ", ");
    sw_buf_printf(out, " FROM (SELECT max(entry) AS entry FROM %s_journal GROUP BY ", s->name);
    each(out, s, 0, s->keys, false, "@", ", ");
    sw_buf_printf(out, ") CROSS JOIN %s_journal USING (entry) WHERE NOT deleted", s->name);
}

/* Appends the SQL condition that a row's key occurs in the journal. `where` restricts the journal's
 * entries, and may be empty. */
static void in_journal_text(struct sw_buf *out, const struct sw_persisted_shape *s,
                            const char *where)
{
    sw_buf_char(out, '(');
    each(out, s, 0, s->keys, false, "@", ", ");
    sw_buf_cstr(out, ") IN (SELECT ");
    each(out, s, 0, s->keys, false, "@", ", ");
    sw_buf_printf(out, " FROM %s_journal%s)", s->name, where);
}

/* Builds the statement that deletes every row for which the journal has a deletion. If such a row
 * was written again later, the statement of merge_puts_text() puts it back. */
static void merge_drops_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_printf(out, "DELETE FROM %s WHERE ", s->name);
    in_journal_text(out, s, " WHERE deleted");
}

static void merge_puts_text(struct sw_buf *out, const struct sw_persisted_shape *s)
{
    sw_buf_printf(out, "INSERT OR REPLACE INTO %s (", s->name);
    each(out, s, 0, s->n, false, "@", ", ");
    sw_buf_cstr(out, ") ");
    newest_text(out, s);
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
    if (strcmp(s->name, "own_event") == 0)
        sw_buf_cstr(out, " WHERE seq > ?1");
    if (strcmp(s->name, "message") == 0) /* the engine follows only recent, unfinished ones */
        sw_buf_cstr(out, " WHERE id >= (SELECT min(message) FROM sent) AND course <> 'finished'");
    if (s->journal_rows > 0) {
        /* With NOT IN, SQLite would search the whole journal for a NULL key, once for each row. */
        sw_buf_cstr(out, " WHERE CASE WHEN ");
        in_journal_text(out, s, "");
        sw_buf_cstr(out, " THEN 0 ELSE 1 END UNION ALL ");
        newest_text(out, s);
    }
    sw_buf_cstr(out, " ORDER BY ");
    each(out, s, 0, s->keys, false, "@", ", ");
}

char **sw_persisted_statements(const char *const *texts, size_t *n, bool to_write,
                               bool with_journals)
{
    static void (*const kinds[])(struct sw_buf *, const struct sw_persisted_shape *) = {
        [PUT] = put_text,
        [DROP] = drop_text,
        [APPEND] = append_text,
        [APPEND_MANY] = append_many_text,
        [MERGE_DROPS] = merge_drops_text,
        [MERGE_PUTS] = merge_puts_text,
        [EMPTY] = empty_text,
        [WRITE_TEXTS] = read_text};
    size_t first = to_write ? 0 : WRITE_TEXTS;
    size_t end = to_write ? WRITE_TEXTS : WRITE_TEXTS + 1;
    struct sw_persisted_shape s;
    size_t tables = 0;
    char **all;

    while (sw_persisted_shape(tables, &s) > 0)
        tables++;
    all = sw_calloc(*n + tables * (end - first), sizeof(*all));
    for (size_t i = 0; i < *n; i++)
        all[i] = texts[i] == NULL ? NULL : sw_strdup(texts[i]);
    for (size_t t = 0; t < tables; t++) {
        sw_persisted_shape(t, &s);
        if (!with_journals)
            s.journal_rows = 0;
        for (size_t k = first; k < end; k++) {
            struct sw_buf sql = {0};

            if (s.journal_rows > 0 || k < APPEND || k > EMPTY)
                kinds[k](&sql, &s);
            all[(*n)++] = sql.p;
        }
    }
    return all;
}

/* ---- writing rows ------------------------------------------------------------------------- */

static bool has_journal(const struct sw_db *db, const struct sw_persisted_shape *s)
{
    return s->journal_rows > 0 && db->driver->last_entry != NULL;
}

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

static enum sw_code merge_journal(struct sw_db *db, size_t table, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (int text = MERGE_DROPS; rc == SW_OK && text <= EMPTY; text++)
        rc = run(db, table, text, NULL, 0, err);
    return rc;
}

enum sw_code sw_store_merge_journals(struct sw_db *db, struct sw_err *err)
{
    struct sw_persisted_shape s;
    enum sw_code rc = SW_OK;

    for (size_t t = 0; rc == SW_OK && sw_persisted_shape(t, &s) > 0; t++) {
        if (has_journal(db, &s))
            rc = merge_journal(db, t, err);
    }
    return rc;
}

/* Appends the next `count` rows of the table `s` from *row on to its journal, and advances *row. */
static enum sw_code append(struct sw_db *db, size_t table, const struct sw_persisted_shape *s,
                           const struct sw_persisted_row **row, size_t count, struct sw_err *err)
{
    struct sw_store_cursor u = cursor_for(db, table, count == 1 ? APPEND : APPEND_MANY);
    struct sw_cell cells[SW_PERSISTED_COLUMNS];
    enum sw_code rc;

    for (; count > 0; ++*row) {
        const struct sw_persisted_row *r = *row;

        if (r->table != table)
            continue;
        sw_row_unpack(r->cells, cells, r->n);
        for (size_t i = 0; i < s->n; i++)
            sw_put_cell(&u, i < r->n ? cells[i] : (struct sw_cell){.kind = SW_CELL_NULL});
        sw_put_int(&u, r->deleted);
        count--;
    }
    rc = sw_cursor_run(&u, err);
    /* Entries are numbered from 1 again after a merge, so the last number is their count. */
    if (rc == SW_OK && db->driver->last_entry(db) >= (int64_t)s->journal_rows)
        rc = merge_journal(db, table, err);
    return rc;
}

/* Returns the index of a row's key in `keys`, and adds the key if it is new. */
static uint32_t index_of_key(struct sw_intern *keys, const struct sw_persisted_shape *s,
                             const struct sw_persisted_row *row, struct sw_buf *scratch)
{
    struct sw_cell cells[SW_PERSISTED_COLUMNS];

    sw_row_unpack(row->cells, cells, s->keys);
    sw_buf_clear(scratch);
    for (const struct sw_cell *c = cells; c < cells + s->keys; c++) {
        const int64_t number = c->kind == SW_CELL_TEXT ? (int64_t)c->s.n : c->i;

        sw_buf_char(scratch, (char)c->kind);
        sw_buf_put(scratch, &number, sizeof(number));
        if (c->kind == SW_CELL_TEXT)
            sw_buf_str(scratch, c->s);
    }
    return sw_intern_add(keys, sw_buf_view(scratch));
}

/* Writes, of the `count` rows from `rows` on that belong to this table, the last one with each key.
 * A batch may change a row many times, such as the day's count of alerts. */
static enum sw_code put_newest(struct sw_db *db, size_t table, const struct sw_persisted_shape *s,
                               const struct sw_persisted_row *rows, size_t count,
                               struct sw_err *err)
{
    size_t *newest = sw_calloc(count, sizeof(*newest));
    struct sw_cell cells[SW_PERSISTED_COLUMNS];
    struct sw_intern keys = {0};
    struct sw_buf scratch = {0};
    enum sw_code rc = SW_OK;

    for (size_t i = 0; count > 0; i++) {
        if (rows[i].table != table)
            continue;
        newest[index_of_key(&keys, s, &rows[i], &scratch)] = i;
        count--;
    }
    for (uint32_t key = 0; rc == SW_OK && key < keys.count; key++) {
        const struct sw_persisted_row *row = &rows[newest[key]];

        sw_row_unpack(row->cells, cells, row->n);
        rc = run(db, table, row->deleted ? DROP : PUT, cells, row->n, err);
    }
    sw_buf_free(&scratch);
    sw_intern_free(&keys);
    free(newest);
    return rc;
}

/* Writes the `count` rows from `row` on that belong to this table. */
static enum sw_code put_table(struct sw_db *db, size_t table, const struct sw_persisted_row *row,
                              size_t count, struct sw_err *err)
{
    struct sw_persisted_shape s;
    enum sw_code rc = SW_OK;

    sw_persisted_shape(table, &s);
    if (!has_journal(db, &s))
        return put_newest(db, table, &s, row, count, err);
    while (rc == SW_OK && count > 0) {
        const size_t n = count < ROWS_AT_ONCE ? 1 : ROWS_AT_ONCE;

        rc = append(db, table, &s, &row, n, err);
        count -= n;
    }
    return rc;
}

enum sw_code sw_store_put_persisted(struct sw_db *db, const struct sw_persisted_row *rows, size_t n,
                                    struct sw_err *err)
{
    size_t count[TABLES_MAX] = {0};
    enum sw_code rc = SW_OK;

    for (size_t i = 0; i < n; i++) {
        SW_ASSERT(rows[i].table < TABLES_MAX);
        count[rows[i].table]++;
    }
    for (size_t t = 0; rc == SW_OK && t < TABLES_MAX; t++) {
        if (count[t] > 0)
            rc = put_table(db, t, rows, count[t], err);
    }
    return rc;
}

/* forget.c - somebody is erased: every table whose rows may tell of them is gone through once, in
 * the transaction of the order. The record's seals stay, so both chains hold without the words.
 *
 * About half a second for a year of a county of 100 000 households, most of it for the log: nobody
 * looks for a person so often that an index would be worth its writes. */
#include "sqlite.h"
#include <stdlib.h>
#include <unistd.h>

enum forgetting {
    LOG,
    LOG_SET,
    STEPS,
    STEP_SET,
    MESSAGES,
    MESSAGE_SET,
    CASES,
    CASE_SET,
    CASE_LAST,
    TASKS,
    TASK_SET,
    REFUSED,
    REFUSED_DROP,
    LETTERS,
    LETTER_SET,
    NOTICES,
    SALTS,
    FORGETTING_TEXTS
};

#define THEIR_IDS   "(SELECT value FROM json_each(?1))"
#define THEIR_CASES "(SELECT number FROM cases WHERE household IN " THEIR_IDS ")"
#define ITS_MESSAGE "CASE kind WHEN 'message' THEN json_extract(data, '$.message') ELSE '' END"

static const char *const forgetting[FORGETTING_TEXTS] = {
    [LOG] = "SELECT seq, now, kind, body, seq IN (SELECT seq FROM step WHERE number IN " THEIR_CASES
            ") FROM event WHERE kind <= 2 ORDER BY seq", /* events and replies */
    [LOG_SET] = "UPDATE event SET body = ?2 WHERE seq = ?1",
    /* What was told of them together with others stands in the others' steps, too. Which messages
     * those are is looked up with the first row: before any row is changed. */
    [STEPS] = "SELECT id, text, data, " ITS_MESSAGE " IN (SELECT " ITS_MESSAGE " FROM step"
              " WHERE kind = 'message' AND number IN " THEIR_CASES ") OR number IN " THEIR_CASES
              ", " ITS_MESSAGE " FROM step ORDER BY id",
    [STEP_SET] = "UPDATE step SET text = '', data = ?2 WHERE id = ?1",
    [MESSAGES] = "SELECT id, body, number IN " THEIR_CASES " FROM message",
    [MESSAGE_SET] = "UPDATE message SET body = ?2, detail = '', state = 2 WHERE id = ?1",
    [CASES] = "SELECT number, causes, household IN " THEIR_IDS " FROM cases",
    [CASE_SET] = "UPDATE cases SET name = '', causes = ?2 WHERE number = ?1",
    [CASE_LAST] = "SELECT id, data FROM step WHERE number = ?1 AND instr(data, '\"row\"') > 0"
                  " ORDER BY id DESC LIMIT 1",
    [TASKS] = "SELECT id, household, text FROM task",
    [TASK_SET] = "UPDATE task SET household = ?2, text = '', closed = coalesce(closed, opened)"
                 " WHERE id = ?1",
    [REFUSED] = "SELECT id, text, body FROM rejected",
    [REFUSED_DROP] = "DELETE FROM rejected WHERE id = ?1",
    [LETTERS] = "SELECT number, json_object('text', text) FROM letter",
    [LETTER_SET] = "UPDATE letter SET text = ?2 WHERE number = ?1",
    [NOTICES] = "UPDATE notice SET text = '' WHERE number IN " THEIR_CASES,
    /* without it nobody can try what a step may have said */
    [SALTS] = "UPDATE cases SET salt = x'' WHERE household IN " THEIR_IDS,
};

struct forgetter {
    struct sw_db db; /* the connection, with statements of this file */
    const struct sw_forgotten *f;
    struct sw_buf rest;
    struct sw_err *err;
};

/* One row changes: its number, and what is left of its text. */
static enum sw_code set(struct forgetter *g, enum forgetting text, int64_t id, struct sw_str left)
{
    struct sw_use u = sw_use(&g->db, (int)text);

    sw_put_int(&u, id);
    if (text != REFUSED_DROP)
        sw_put_str(&u, left);
    return sw_use_run(&u, g->err);
}

static enum sw_code set_rest(struct forgetter *g, enum forgetting text, int64_t id,
                             struct sw_str json)
{
    sw_buf_clear(&g->rest);
    g->f->rest(g->f->ctx, json, &g->rest);
    return set(g, text, id, sw_buf_view(&g->rest));
}

/* ---- what a row becomes ------------------------------------------------------------------- */

static enum sw_code forget_input(struct forgetter *g, struct sw_use *u)
{
    struct sw_input in = sw_get_input(u);
    bool told = sw_get_int(u) != 0;

    sw_buf_clear(&g->rest);
    return g->f->input(g->f->ctx, &in, told, &g->rest)
               ? set(g, LOG_SET, in.seq, sw_buf_view(&g->rest))
               : SW_OK;
}

/* A message that several families are in has its row with one of them. */
static enum sw_code forget_step(struct forgetter *g, struct sw_use *u)
{
    int64_t id = sw_get_int(u);
    struct sw_str text = sw_get_str(u);
    struct sw_str data = sw_get_str(u);
    bool theirs = sw_get_int(u) != 0;
    struct sw_str message = sw_get_str(u);
    enum sw_code rc = SW_OK;

    if (!theirs && !g->f->names(g->f->ctx, text) && !g->f->names(g->f->ctx, data))
        return SW_OK;
    if (message.n > 0)
        rc = set(g, MESSAGE_SET, sw_message_rowid(message), g->f->mark);
    return rc == SW_OK ? set_rest(g, STEP_SET, id, data) : rc;
}

static enum sw_code forget_message(struct forgetter *g, struct sw_use *u)
{
    int64_t id = sw_get_int(u);
    struct sw_str body = sw_get_str(u);

    return sw_get_int(u) != 0 || g->f->names(g->f->ctx, body) ? set(g, MESSAGE_SET, id, g->f->mark)
                                                              : SW_OK;
}

/* The step that keeps how the row was says so no more: the row is another now. */
static enum sw_code forget_last(struct forgetter *g, int64_t number)
{
    struct sw_use u = sw_use(&g->db, CASE_LAST);
    enum sw_code rc = SW_OK;
    enum sw_code end;

    sw_put_int(&u, number);
    if (sw_use_row(&u)) {
        int64_t id = sw_get_int(&u);

        rc = set_rest(g, STEP_SET, id, sw_get_str(&u));
    }
    end = sw_use_end(&u, rc == SW_OK ? g->err : NULL);
    return rc == SW_OK ? end : rc;
}

static enum sw_code forget_case(struct forgetter *g, struct sw_use *u)
{
    int64_t number = sw_get_int(u);
    struct sw_str causes = sw_get_str(u);
    bool theirs = sw_get_int(u) != 0;
    enum sw_code rc;

    if (!theirs && !g->f->names(g->f->ctx, causes))
        return SW_OK;
    rc = set_rest(g, CASE_SET, number, causes);
    return rc == SW_OK ? forget_last(g, number) : rc;
}

static enum sw_code forget_task(struct forgetter *g, struct sw_use *u)
{
    int64_t id = sw_get_int(u);
    struct sw_str household = sw_get_str(u);

    return g->f->names(g->f->ctx, household) || g->f->names(g->f->ctx, sw_get_str(u))
               ? set(g, TASK_SET, id, g->f->mark)
               : SW_OK;
}

static enum sw_code forget_refused(struct forgetter *g, struct sw_use *u)
{
    int64_t id = sw_get_int(u);
    struct sw_str text = sw_get_str(u);

    return g->f->names(g->f->ctx, text) || g->f->names(g->f->ctx, sw_get_str(u))
               ? set(g, REFUSED_DROP, id, SW_STR(""))
               : SW_OK;
}

/* A listed reply loses its text exactly when the same reply in the log does. */
static enum sw_code forget_letter(struct forgetter *g, struct sw_use *u)
{
    int64_t number = sw_get_int(u);
    const struct sw_input in = {.kind = SW_IN_REPLY, .body = sw_get_str(u)};

    sw_buf_clear(&g->rest);
    return g->f->input(g->f->ctx, &in, false, &g->rest) ? set(g, LETTER_SET, number, g->f->mark)
                                                        : SW_OK;
}

/* Rows of cases come last: by them it is known which are theirs. */
static const struct {
    enum forgetting rows;
    enum sw_code (*forget)(struct forgetter *g, struct sw_use *u);
} tables[] = {
    {LOG, forget_input},  {STEPS, forget_step},      {MESSAGES, forget_message},
    {TASKS, forget_task}, {REFUSED, forget_refused}, {LETTERS, forget_letter},
    {CASES, forget_case},
};

static enum sw_code go_through(struct forgetter *g, size_t table)
{
    struct sw_use u = sw_use(&g->db, (int)tables[table].rows);
    enum sw_code rc = SW_OK;
    enum sw_code end;

    if (tables[table].rows != TASKS && tables[table].rows != REFUSED &&
        tables[table].rows != LETTERS)
        sw_put_str(&u, g->f->households);
    while (rc == SW_OK && sw_use_row(&u))
        rc = tables[table].forget(g, &u);
    end = sw_use_end(&u, rc == SW_OK ? g->err : NULL);
    return rc == SW_OK ? end : rc;
}

/* ---- what was decided ----------------------------------------------------------------------- */

/* Runs one statement with ?1 the erased ids, ?2 their new name and ?3 the prefix of both. */
static enum sw_code run_on_households(struct forgetter *g, const char *sql, const char *prefix)
{
    const struct sw_str value[] = {g->f->households, g->f->renamed, sw_str(prefix)};
    sqlite3_stmt *stmt = NULL;
    int rc = sqlite3_prepare_v2(g->db.handle, sql, -1, &stmt, NULL);
    int n = sqlite3_bind_parameter_count(stmt);

    SW_ASSERT(n <= (int)SW_COUNTOF(value));
    for (int i = 0; rc == SQLITE_OK && i < n; i++)
        rc = sqlite3_bind_text64(stmt, i + 1, value[i].p, value[i].n, SQLITE_STATIC, SQLITE_UTF8);
    if (rc == SQLITE_OK)
        rc = sqlite3_step(stmt);
    sqlite3_finalize(stmt);
    return rc == SQLITE_DONE ? SW_OK : sw_db_fail(&g->db, rc, g->err);
}

#define PREFIXED_IDS "(SELECT ?3 || value FROM json_each(?1))"

/* Deletes the rows whose key column names an erased household, or renames the household if the
 * column is no key. */
static enum sw_code forget_in_column(struct forgetter *g, const struct sw_kept_shape *s, size_t i)
{
    const char *column = s->column[i].name;
    struct sw_buf sql = {0};
    enum sw_code rc;

    if (i < s->keys)
        sw_buf_printf(&sql, "DELETE FROM %s", s->name);
    else
        sw_buf_printf(&sql, "UPDATE %s SET %s = ?3 || ?2", s->name, column);
    sw_buf_printf(&sql, " WHERE %s IN " PREFIXED_IDS, column);
    rc = run_on_households(g, sql.p, s->column[i].household_prefix);
    sw_buf_free(&sql);
    return rc;
}

/* Removes the erased ids from the tables that the engine loads at a start. The tables' own
 * description says which columns name households, so a new table needs no change here. */
static enum sw_code forget_ids(struct forgetter *g)
{
    struct sw_kept_shape s;
    enum sw_code rc = SW_OK;

    for (size_t t = 0; sw_kept_shape(t, &s) > 0; t++) {
        for (size_t i = 0; rc == SW_OK && i < s.n; i++) {
            if (s.column[i].household_prefix != NULL)
                rc = forget_in_column(g, &s, i);
        }
    }
    return rc;
}

/* Erases whole households. Only their cases, all closed, and their silences remain, under the new
 * name. The statements here are for tables that need more than forget_ids() does. */
static enum sw_code forget_household(struct forgetter *g)
{
    static const char *const sql[] = {
        "DELETE FROM own_event WHERE household IN " THEIR_IDS,
        "UPDATE silence SET reason = '' WHERE household IN " THEIR_IDS,
        ("UPDATE cases SET closed = (SELECT today FROM county), state = 'closed', wakes = NULL,"
         " clock_runs = 0, due = 0 WHERE state <> 'closed' AND household IN " THEIR_IDS),
        "UPDATE cases SET household = ?2 WHERE household IN " THEIR_IDS,
    };
    enum sw_code rc = SW_OK;

    for (size_t i = 0; rc == SW_OK && i < SW_COUNTOF(sql); i++)
        rc = run_on_households(g, sql[i], "");
    return rc == SW_OK ? forget_ids(g) : rc;
}

/* What earlier versions of the program left (migrate.c) knows everybody. */
static void drop_older(const struct sw_db *db)
{
    for (size_t version = 1; version < sw_schema_version; version++) {
        struct sw_buf path = {0};

        sw_buf_printf(&path, "%s.v%zu", db->path, version);
        unlink(path.p);
        sw_buf_free(&path);
    }
}

enum sw_code sw_store_forget(struct sw_db *db, const struct sw_forgotten *f, struct sw_err *err)
{
    sqlite3_stmt *stmt[FORGETTING_TEXTS] = {NULL};
    struct forgetter g = {.db = *db, .f = f, .err = err};
    enum sw_code rc = SW_OK;

    g.db.text = forgetting;
    g.db.stmt = stmt;
    g.db.n = FORGETTING_TEXTS;
    for (int text = NOTICES; rc == SW_OK && text <= SALTS; text++) {
        struct sw_use u = sw_use(&g.db, text);

        sw_put_str(&u, f->households);
        rc = sw_use_run(&u, err);
    }
    for (size_t t = 0; rc == SW_OK && t < SW_COUNTOF(tables); t++)
        rc = go_through(&g, t);
    if (rc == SW_OK && f->renamed.n > 0)
        rc = forget_household(&g);
    if (rc == SW_OK && f->check != NULL)
        rc = sw_store_check_forgotten(db, f, err);
    if (rc == SW_OK)
        drop_older(db);
    for (size_t i = 0; i < FORGETTING_TEXTS; i++)
        sqlite3_finalize(stmt[i]);
    sw_buf_free(&g.rest);
    return rc;
}

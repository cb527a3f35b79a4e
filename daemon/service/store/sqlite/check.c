/* check.c - checks the integrity of the database at a start.
 *
 * SQLite's quick_check reads every page. That is fine for a small file, but 12 million events take
 * 6 GB and more than ten seconds. Above CHECK_ALL bytes, a start therefore checks only the small
 * tables, that the log ends at the position stored in the table `service`, and that its newest rows
 * have no gaps. Replay finds damage in the rows that it reads, and the CLI can check the whole file
 * at any time (QUERY_INTEGRITY). */
#include "base/text/i18n.h"
#include "service/store/sqlite/sqlite_internal.h"
#include <shouwang/base/buf.h>

enum { CHECK_ALL = 64 << 20, NEWEST = 1000 };

static void add_problem(struct sw_buf *out, struct sw_str problem)
{
    sw_buf_cstr(out, out->n == 0 ? "" : "; ");
    for (size_t i = 0; i < problem.n; i++)
        sw_buf_char(out, problem.p[i] == '\n' ? ' ' : problem.p[i]);
}

/* Runs a quick_check pragma and appends the problems it reports to `out`. The pragma succeeds even
 * on a damaged file: it returns the problems as rows, or a single row "ok". */
static enum sw_code read_problems(struct sw_db *db, const char *pragma, struct sw_buf *out,
                                  struct sw_err *err)
{
    sqlite3_stmt *stmt = NULL;
    int rc = sqlite3_prepare_v2(db->handle, pragma, -1, &stmt, NULL);

    while (rc == SQLITE_OK && (rc = sqlite3_step(stmt)) == SQLITE_ROW) {
        struct sw_str text = sw_str((const char *)sqlite3_column_text(stmt, 0));

        if (!sw_str_is(text, "ok"))
            add_problem(out, text);
        rc = SQLITE_OK;
    }
    sqlite3_finalize(stmt);
    return rc == SQLITE_DONE ? SW_OK : sw_db_fail(db, rc, err);
}

static enum sw_code quick_check(struct sw_db *db, const char *pragma, struct sw_err *err)
{
    struct sw_buf problems = {0};
    enum sw_code rc = read_problems(db, pragma, &problems, err);

    if (rc == SW_OK && problems.n > 0)
        rc = sw_fail(err, SW_EBAD, _("database %s is damaged; restore a backup (%s)"), db->path,
                     problems.p);
    sw_buf_free(&problems);
    return rc;
}

static bool note_seq(void *ctx, const struct sw_input *in)
{
    *(int64_t *)ctx = in->seq;
    return true;
}

static enum sw_code check_newest(struct sw_sqlite *s, struct sw_err *err)
{
    int64_t pos = 0;
    int64_t last;
    enum sw_code rc =
        sw_db_query_int(&s->store.db, "SELECT pos FROM service WHERE id = 0", &pos, err);

    last = pos > NEWEST ? pos - NEWEST : 0;
    if (rc == SW_OK)
        rc = sw_store_read_positions(&s->store, last, note_seq, &last, err);
    if (rc == SW_OK && last != pos)
        rc = sw_fail(err, SW_EBAD,
                     _("database %s is damaged: its log ends at %lld instead of %lld; restore a "
                       "backup"),
                     s->store.db.path, (long long)last, (long long)pos);
    return rc;
}

enum sw_code sw_store_check(struct sw_sqlite *s, struct sw_err *err)
{
    static const char *const small[] = {
        "PRAGMA quick_check('meta')", "PRAGMA quick_check('service')",
        "PRAGMA quick_check('bundle')", "PRAGMA quick_check('refusal')"};
    int64_t bytes = 0;
    enum sw_code rc = sw_db_query_int(
        &s->store.db, "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size",
        &bytes, err);

    if (rc == SW_OK && bytes <= CHECK_ALL)
        rc = quick_check(&s->store.db, "PRAGMA quick_check(3)", err);
    for (size_t i = 0; rc == SW_OK && bytes > CHECK_ALL && i < SW_COUNTOF(small); i++)
        rc = quick_check(&s->store.db, small[i], err);
    if (rc == SW_OK)
        rc = check_newest(s, err);
    return rc;
}

/* crashes.c - the table `crash`, the only one that a daemon writes without owning the county. */
#include "service/store/crashes.h"
#include "base/os/clock.h"
#include "postgres_internal.h"
#include <stdlib.h>

enum { ADD, EXPIRE, LIST, STATEMENTS };
static const char *const statements[STATEMENTS] = {
    [ADD] = "INSERT INTO crash (at, fingerprint, work) VALUES (?1, ?2, ?3) ON CONFLICT DO NOTHING",
    [EXPIRE] = "DELETE FROM crash WHERE at < ?1",
    [LIST] = "SELECT at, fingerprint, work FROM crash",
};

static enum sw_code update(struct sw_db *db, sw_time since, const struct sw_crashes *own,
                           struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, EXPIRE);
    enum sw_code rc;

    sw_put_int(&u, since);
    rc = sw_cursor_run(&u, err);
    for (uint32_t i = 0; rc == SW_OK && i < own->rows.n; i++) {
        u = sw_db_cursor(db, ADD);
        sw_put_int(&u, own->rows.at[i].at);
        sw_put_int(&u, (int64_t)own->rows.at[i].fingerprint);
        sw_put_int(&u, (int64_t)own->rows.at[i].work);
        rc = sw_cursor_run(&u, err);
    }
    return rc;
}

static enum sw_code list(struct sw_db *db, struct sw_crashes *all, struct sw_err *err)
{
    struct sw_store_cursor u = sw_db_cursor(db, LIST);
    struct sw_crashes found = {0};
    enum sw_code rc;

    while (sw_cursor_next(&u)) {
        struct sw_crash *crash = SW_ADD(found.rows);

        crash->at = sw_get_int(&u);
        crash->fingerprint = (uint64_t)sw_get_int(&u);
        crash->work = (uint64_t)sw_get_int(&u);
    }
    rc = sw_cursor_end(&u, err);
    free(rc == SW_OK ? all->rows.at : found.rows.at);
    if (rc == SW_OK)
        *all = found;
    return rc;
}

bool sw_crashes_are_shared(const char *where)
{
    return sw_backend_for(where) == &sw_backend_postgres;
}

enum sw_code sw_crashes_exchange(const char *where, sw_time since, struct sw_crashes *all,
                                 struct sw_err *err)
{
    const sw_time deadline = sw_monotonic() + 10 * SW_SECOND;
    struct sw_db db = {0};
    struct sw_db view;
    enum sw_code rc = sw_pg_open(&db, where, PG_WRITER, &deadline, err);

    if (rc != SW_OK)
        return rc;
    view = sw_db_view(&db, statements, STATEMENTS);
    rc = update(&view, since, all, err);
    if (rc == SW_OK)
        rc = list(&view, all, err);
    sw_db_end_view(&view);
    sw_db_close(&db);
    return rc;
}

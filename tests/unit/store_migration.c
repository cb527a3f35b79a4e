/* Interrupts a start that migrates the database, at each of its writes, truncations and syncs. The
 * database must then be wholly old or wholly new and undamaged, and the next start must complete
 * the migration. This program is linked with the migration of ../lib/sample_migration.h. */
#include "../lib/plain_db.h"
#include "../system/crash/fault_vfs.h"
#include "base/os/file.h"
#include "base/os/log.h"
#include "store_fixture.h"
#include <signal.h>
#include <sys/wait.h>

enum { BATCHES = 4 };
enum state { OLD, NEW, BROKEN, STATES };

static const struct sw_backend *const sqlite = &sw_backend_sqlite;
static struct sw_buf old_file;
static struct sw_buf contents[BROKEN]; /* what describe() gives for OLD and NEW */
static char copy_path[700];            /* the copy that is made before the migration */

/* Appends the version, the definitions and all rows that the migration reads or writes. */
static void describe(const char *path, struct sw_buf *out)
{
    struct sw_db db;

    if (plain_open(&db, path, NULL, SQLITE_OPEN_READONLY, NULL) == SW_OK)
        sqlite3_exec(db.handle,
                     "PRAGMA user_version; SELECT sql FROM sqlite_schema ORDER BY name;"
                     "SELECT * FROM cases; SELECT seq, hex(body) FROM event;"
                     "SELECT seq, length(filler) FROM sample",
                     plain_put_row, out, NULL);
    sw_db_close(&db);
}

static enum state state_of(const char *path)
{
    struct sw_buf found = {0};
    enum state state = OLD;
    struct sw_err err;
    struct sw_query *q = NULL;
    bool is_whole =
        sw_query_open_any(&q, path, &err) == SW_OK && sw_query_check_pages(q, &err) == SW_OK;

    sw_query_close(q);
    if (!is_whole) {
        note("%s", err.text);
        return BROKEN;
    }
    describe(path, &found);
    while (state < BROKEN && !sw_str_eq(sw_buf_view(&found), sw_buf_view(&contents[state])))
        state++;
    sw_buf_free(&found);
    return state;
}

static void start_and_stop(void)
{
    struct sw_lease lease;
    struct sw_err err;
    void *h;

    if (sqlite->open(&h, db_path, &lease, &err) == SW_OK)
        sqlite->close(h);
}

/* Makes a database of the previous version, by filling a new one and undoing its migration. */
static void make_old_file(void)
{
    struct sw_lease lease;
    struct sw_err err;
    char undo[200];
    void *h;

    SW_ASSERT(sqlite->open(&h, db_path, &lease, &err) == SW_OK);
    for (int64_t k = 0; k < BATCHES; k++)
        is_int(batch_commit(h, lease.epoch, k, 0, &err), SW_OK);
    sqlite->close(h);
    snprintf(undo, sizeof(undo),
             "DROP INDEX cases_sample; DROP TABLE sample; ALTER TABLE cases DROP sample;"
             "PRAGMA user_version = %zu",
             sw_schema_version - 1);
    is_int(plain_edit(db_path, NULL, undo, &err), SW_OK);
    is_int(sw_file_read(db_path, 1 << 24, &old_file, &err), SW_OK);
    describe(db_path, &contents[OLD]);
    start_and_stop();
    describe(db_path, &contents[NEW]);
    ok_named(sw_str_ends(sw_buf_view(&contents[NEW]), SW_STR("\n12|2000\n")), "a start migrates");
}

static void put_back_old_file(void)
{
    FILE *f;

    remove_database();
    unlink(copy_path);
    f = fopen(db_path, "w");
    SW_ASSERT(f != NULL && fwrite(old_file.p, 1, old_file.n, f) == old_file.n && fclose(f) == 0);
}

/* Starts in a child process with this fault. Returns false if the start ended before the fault. */
static bool interrupt(struct sw_fault fault)
{
    pid_t child = fork();
    int status;

    if (child == 0) {
        sw_fault_set(fault);
        start_and_stop();
        if (sw_fault_fired())
            raise(SIGKILL);
        _exit(0);
    }
    SW_ASSERT(waitpid(child, &status, 0) == child);
    SW_ASSERT(status == 0 || WTERMSIG(status) == SIGKILL);
    return status != 0;
}

/* Checks that a start ends with the new version and all data, and with a good copy of the old. */
static bool recovers(void)
{
    struct sw_lease lease;
    struct sw_err err;
    bool good;
    void *h;

    if (sqlite->open(&h, db_path, &lease, &err) != SW_OK) {
        note("%s", err.text);
        return false;
    }
    good = holds_exactly(h, BATCHES) && state_of(db_path) == NEW && state_of(copy_path) == OLD &&
           batch_commit(h, lease.epoch, BATCHES, 0, &err) == SW_OK;
    sqlite->close(h);
    return good;
}

static void test_every_write(enum sw_fault_kind kind, const char *name)
{
    int count[STATES] = {0};

    for (uint64_t n = 1;; n++) {
        enum state state;

        put_back_old_file();
        if (!interrupt((struct sw_fault){.kind = kind, .n = n, .seed = n}))
            break;
        state = state_of(db_path);
        if (state == BROKEN || !recovers()) {
            note("broken at operation %" PRIu64, n);
            state = BROKEN;
        }
        count[state]++;
    }
    ok_named(count[BROKEN] == 0 && count[OLD] > 0 && count[NEW] > 0, name);
    note("%d times old, %d times new", count[OLD], count[NEW]);
}

/* Checks that a migration cannot do what a kill could leave half done. */
static void test_forbidden(const char *sql)
{
    const char *const lines[] = {"CREATE TABLE half (id);", sql, NULL};
    struct sw_migration *steps = sw_calloc(sw_migration_count, sizeof(*steps));
    struct sw_err err;
    struct sw_db db;
    enum sw_code rc;

    put_back_old_file();
    steps[sw_migration_count - 1].lines = lines;
    SW_ASSERT(plain_open(&db, db_path, NULL, SQLITE_OPEN_READWRITE, &err) == SW_OK);
    rc = sw_migrate(&db, steps, sw_migration_count, &err);
    sw_db_close(&db);
    ok_named(rc == SW_EBAD && state_of(db_path) == OLD, sql);
    free(steps);
}

int main(void)
{
    sw_log_level = SW_LOG_WARN;
    sw_fault_vfs_register();
    make_folder();
    snprintf(copy_path, sizeof(copy_path), "%s.v%zu", db_path, sw_schema_version - 1);
    make_old_file();
    test_every_write(SW_FAULT_KILL, "a kill at any write leaves the old or the new version");
    test_every_write(SW_FAULT_CUT, "so does a power cut");
    test_forbidden("VACUUM");
    test_forbidden("COMMIT; VACUUM; BEGIN");
    test_forbidden("PRAGMA writable_schema = ON");
    return done_testing();
}

/* Removes, renames, swaps or overwrites the database, its folder or its side files while the store
 * is open. The next commit must not be reported as done, any surviving file must be intact, and a
 * replacement must open with its own contents. */
#include "service/store/sqlite/sqlite.h"
#include "store_fixture.h"

enum { BEFORE = 4, BATCHES = 9 }; /* batches in the backup; batches before the interference */

static const struct sw_backend *const sqlite = &sw_backend_sqlite;

/* One kind of interference. In the commands, db is the database, old a backup, and gone a free
 * name. */
struct way {
    const char *name, *command;
    const char *message; /* expected part of the error; NULL: no error */
    const char *whole;   /* the file that holds all commits, or NULL */
    int64_t left;        /* batches in db at the next start; -1: no database */
};

static const struct way ways[] = {
    {"removed", "rm db", "was removed", NULL, -1},
    {"all removed", "rm db db-wal db-shm", "was removed", NULL, -1},
    {"renamed", "mv db gone", "was removed or renamed", "gone", -1},
    {"a backup moved over it", "mv old db", "another file", NULL, BEFORE},
    {"moved away, a backup in its place", "mv db gone; cp old db", "another file", "gone", BEFORE},
    {"a backup copied over it", "cp old db", "another file", NULL, BEFORE},
    {"emptied", ": >db", "another file", NULL, 0},
    {"its log removed", "rm db-wal", "nothing is lost", "db", BATCHES + 1},
    {"the log's index removed", "rm db-shm", "nothing is lost", "db", BATCHES + 1},
    {"touched", "touch db; chmod 600 db; ln db gone", NULL, "gone", BATCHES + 1},
    {"its log copied back by somebody else", "sqlite3 db 'pragma wal_checkpoint' >/dev/null", NULL,
     "db", BATCHES + 1},
    {"a backup made", "sqlite3 db '.backup new'", NULL, "db", BATCHES + 1},
};

static bool shell(const char *command)
{
    char line[1200];

    snprintf(line, sizeof(line), "cd '%s' && { %s; }", folder, command);
    return system(line) == 0;
}

static enum sw_code commit_to(void *h, const struct sw_lease *lease, int64_t from, int64_t to,
                              struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (int64_t k = from; k < to && rc == SW_OK; k++)
        rc = batch_commit(h, lease->epoch, k, 3000, err);
    return rc;
}

/* Returns the number of batches in the named file, or -1 if it is missing or does not open. */
static int64_t batches_in(const char *name)
{
    struct sw_lease lease;
    struct sw_err err;
    int64_t n = -1;
    void *h = NULL;

    snprintf(db_path, sizeof(db_path), "%s/%s", folder, name);
    if (access(db_path, F_OK) != 0)
        return -1;
    if (sqlite->open(&h, db_path, &lease, &err) != SW_OK) {
        note("%s", err.text);
        return -1;
    }
    if (holds_exactly(h, lease.pos / PER_BATCH))
        n = lease.pos / PER_BATCH;
    sqlite->close(h);
    return n;
}

static void lose(const struct way *w)
{
    struct sw_lease lease;
    struct sw_err err = {0};
    void *h = NULL;
    enum sw_code rc;

    snprintf(db_path, sizeof(db_path), "%s/db", folder);
    if (!shell("rm -rf db* old* gone* new*") || sqlite->open(&h, db_path, &lease, &err) != SW_OK ||
        commit_to(h, &lease, 0, BEFORE, &err) != SW_OK || !shell("sqlite3 db '.backup old'") ||
        commit_to(h, &lease, BEFORE, BATCHES, &err) != SW_OK || !shell(w->command)) {
        printf("Bail out! %s: %s\n", w->name, err.text);
        exit(2);
    }
    rc = batch_commit(h, lease.epoch, BATCHES, 0, &err);
    is_int_named(rc, w->message == NULL ? SW_OK : SW_EIO, w->name);
    if (w->message != NULL)
        ok_named(strstr(err.text, w->message) != NULL, err.text);
    sqlite->close(h);
    if (w->whole != NULL)
        is_int_named(batches_in(w->whole), BATCHES + 1, "all that was committed is in the file");
    is_int_named(batches_in("db"), w->left, "a start finds what was put there, and nothing else");
}

int main(void)
{
    make_folder();
    for (size_t i = 0; i < SW_COUNTOF(ways); i++)
        lose(&ways[i]);
    return done_testing();
}

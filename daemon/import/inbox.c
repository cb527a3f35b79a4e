/* inbox.c - watches a folder for tables, for `shouwang event import --watch`.
 *
 * A file is imported once it has been unchanged for a while. As the last step it is moved to done/
 * or failed/, next to its report. If the process is killed earlier, the file is imported again, and
 * every row still counts once. A lock file keeps out a second process. The folder is polled,
 * because change notification does not work on network shares.
 *
 * A restored backup lacks the files that were imported after it was made. They are still in done/,
 * and the modification time of a report is the time of the import. Files imported between the
 * backup and the restore are imported again in place, ahead of any new file, and get new reports.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <shouwang/base/mem.h>
#include <shouwang/import/inbox.h>
#include <shouwang/import/register_table.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    NAMES_TRIED = 100000,
    /* while the folder is empty, seconds between asking the daemon whether a backup was restored */
    ASK_SECONDS = 60
};

#define REPORT ".report.txt"

static volatile sig_atomic_t stopped;

/* A file in the folder that has not been imported yet. */
struct waiting {
    char *name;
    struct stat st;
    time_t since;    /* when the file last changed, in seconds of the monotonic clock */
    bool is_present; /* the current scan of the folder has found this file */
};

struct inbox {
    struct sw_inbox_conf conf;
    int lock;
    struct waiting *file;
    size_t n, cap;
    time_t asked; /* when the daemon last answered the question whether a backup was restored */
    /* when the database was last restored from a backup, and the time of that backup; 0 if it never
     * was */
    sw_time restored, from;
    /* the time of the latest database restore after which all the files that it lost were imported
     * again */
    sw_time caught_up;
    bool is_daemon_down; /* the daemon is not answering, and this has been printed */
};

static void on_signal(int number)
{
    stopped = number;
}

static time_t monotonic_seconds(void)
{
    return sw_monotonic() / SW_SECOND;
}

static void print_error(const struct sw_err *err)
{
    fprintf(stderr, "%sshouwang: %s\n", sw_log_priority(SW_LOG_ERROR), err->text);
}

static void path_in(const struct inbox *in, const char *folder, const char *name,
                    struct sw_buf *out)
{
    sw_buf_clear(out);
    sw_buf_printf(out, "%s/%s%s%s", in->conf.dir, folder, folder[0] == '\0' ? "" : "/", name);
}

/* ---- finding complete files --------------------------------------------------------------- */

/* Returns whether this is a name that programs give to a file while they are writing it. */
static bool is_unfinished(const char *name)
{
    static const char *const tails[] = {".tmp",      ".part",       ".partial",
                                        ".filepart", ".crdownload", ".swp"};
    size_t n = strlen(name);

    if (name[0] == '.' || name[0] == '~')
        return true;
    for (size_t i = 0; i < SW_COUNTOF(tails); i++) {
        size_t k = strlen(tails[i]);

        if (n > k && strcasecmp(name + n - k, tails[i]) == 0)
            return true;
    }
    return false;
}

static bool is_same(const struct stat *a, const struct stat *b)
{
    return a->st_ino == b->st_ino && a->st_size == b->st_size &&
           a->st_mtim.tv_sec == b->st_mtim.tv_sec && a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

static void note_file(struct inbox *in, const char *name, const struct stat *st)
{
    struct waiting *w = NULL;

    for (size_t i = 0; i < in->n; i++) {
        if (strcmp(in->file[i].name, name) == 0)
            w = &in->file[i];
    }
    if (w == NULL) {
        in->file = sw_grow(in->file, &in->cap, in->n + 1, sizeof(*in->file));
        w = &in->file[in->n++];
        *w = (struct waiting){.name = sw_strdup(name), .st = *st, .since = monotonic_seconds()};
    } else if (!is_same(&w->st, st)) {
        w->st = *st;
        w->since = monotonic_seconds();
    }
    w->is_present = true;
}

/* Compares two waiting files for qsort(). Tables of the register (areas, households and so on) come
 * first, each kind after those that it refers to. Files of equal rank are sorted by name. */
static int by_import_order(const void *a, const void *b)
{
    const char *x = ((const struct waiting *)a)->name;
    const char *y = ((const struct waiting *)b)->name;
    int rank = sw_register_kind(x) - sw_register_kind(y);

    return rank != 0 ? rank : strcmp(x, y);
}

static void remove_missing(struct inbox *in)
{
    size_t n = 0;

    for (size_t i = 0; i < in->n; i++) {
        if (in->file[i].is_present)
            in->file[n++] = in->file[i];
        else
            free(in->file[i].name);
    }
    in->n = n;
    if (in->n > 1)
        qsort(in->file, in->n, sizeof(*in->file), by_import_order);
}

/* Updates the sorted list of waiting files from the folder. */
static enum sw_code scan(struct inbox *in, struct sw_err *err)
{
    DIR *d = opendir(in->conf.dir);
    struct sw_buf path = {0};

    if (d == NULL)
        return sw_fail(err, SW_EIO, "%s: %s", in->conf.dir, strerror(errno));
    for (size_t i = 0; i < in->n; i++)
        in->file[i].is_present = false;
    for (struct dirent *e = readdir(d); e != NULL; e = readdir(d)) {
        struct stat st;

        path_in(in, "", e->d_name, &path);
        if (!is_unfinished(e->d_name) && lstat(path.p, &st) == 0 && S_ISREG(st.st_mode))
            note_file(in, e->d_name, &st);
    }
    closedir(d);
    sw_buf_free(&path);
    remove_missing(in);
    return SW_OK;
}

/* ---- one file ----------------------------------------------------------------------------- */

enum reading { READ_WHOLE, READ_CHANGED, READ_FAILED };

/* Reads a file. Returns READ_CHANGED if it was modified or removed since the last scan. */
static enum reading read_whole(const char *path, struct waiting *w, struct sw_buf *out,
                               struct sw_err *err)
{
    bool fits = w->st.st_size <= SW_IMPORT_FILE_MAX;
    bool good = fits && sw_file_read(path, SW_IMPORT_FILE_MAX, out, err) == SW_OK;
    struct stat st;

    if (lstat(path, &st) != 0)
        return READ_CHANGED;
    if (!is_same(&st, &w->st)) {
        w->st = st;
        return READ_CHANGED;
    }
    if (!fits)
        sw_fail(err, SW_EINVALID, _("%s: it is larger than 1 GiB; send it in parts"), w->name);
    return good ? READ_WHOLE : READ_FAILED;
}

/* Stores in `path` a file name that is not yet taken in the subfolder `folder` of the watched
 * folder. It tries `name`, and then `name` followed by .2, .3 and so on. */
static void find_unused_path(const struct inbox *in, const char *folder, const char *name,
                             struct sw_buf *path)
{
    struct stat st;

    path_in(in, folder, name, path);
    for (int i = 2; lstat(path->p, &st) == 0 && i < NAMES_TRIED; i++) {
        path_in(in, folder, name, path);
        sw_buf_printf(path, ".%d", i);
    }
}

/* Removes a file that a killed process may have left. Returns true if it does not exist now. */
static bool remove_leftover(const char *path)
{
    return unlink(path) == 0 || errno == ENOENT;
}

/* Moves an imported file to done/ or failed/. Its report and its file of refused rows are put there
 * first, so that a file in those folders always has both beside it if they exist. Returns false
 * after printing an error. */
static bool move_finished(const struct inbox *in, const char *folder, const char *from,
                          const char *rejected, const struct sw_import_job *job, const char *name)
{
    struct sw_buf to = {0};
    struct sw_buf beside = {0};
    struct sw_err err;
    bool good;

    find_unused_path(in, folder, name, &to);
    sw_buf_printf(&beside, "%s" REPORT, to.p);
    good = sw_file_replace(beside.p, sw_buf_view(&job->report), &err) == SW_OK;
    sw_buf_clear(&beside);
    sw_buf_printf(&beside, "%s.rejected.csv", to.p);
    if (good && rename(rejected, beside.p) != 0 && (errno != ENOENT || !remove_leftover(beside.p)))
        good = sw_fail(&err, SW_EIO, "%s: %s", beside.p, strerror(errno)) == SW_OK;
    if (good && rename(from, to.p) != 0)
        good = sw_fail(&err, SW_EIO, "%s: %s", to.p, strerror(errno)) == SW_OK;
    if (good)
        good = sw_file_sync_folder(to.p, &err) == SW_OK && sw_file_sync_folder(from, &err) == SW_OK;
    if (!good)
        print_error(&err);
    sw_buf_free(&to);
    sw_buf_free(&beside);
    return good;
}

/* Reads and imports a file. An unreadable file counts as unusable, so that it blocks no others. */
static enum sw_import_outcome read_and_import(struct inbox *in, struct waiting *w, const char *path,
                                              struct sw_import_job *job)
{
    struct sw_buf bytes = {0};
    enum sw_import_outcome outcome = SW_IMPORT_INTERRUPTED;
    struct sw_err err;

    switch (read_whole(path, w, &bytes, &err)) {
    case READ_WHOLE:
        job->bytes = sw_buf_view(&bytes);
        outcome = in->conf.import(in->conf.ctx, job);
        break;
    case READ_FAILED:
        sw_buf_printf(&job->report, "%s\n", err.text);
        outcome = SW_IMPORT_UNUSABLE;
        break;
    case READ_CHANGED: break;
    }
    sw_buf_free(&bytes);
    return outcome;
}

/* Imports a file and moves it away. Returns false if it stays in the folder for another attempt. */
static bool import_waiting(struct inbox *in, struct waiting *w)
{
    struct sw_buf path = {0};
    struct sw_buf rejected = {0};
    struct sw_import_job job = {.path = w->name, .name = w->name, .stop = &stopped};
    enum sw_import_outcome outcome;
    const char *folder;
    bool good = false;

    path_in(in, "", w->name, &path);
    sw_buf_printf(&rejected, "%s/.%s.rejected", in->conf.dir, w->name);
    job.rejected_path = rejected.p;
    job.rejected_label = _("the file beside this report that ends in .rejected.csv");
    outcome = read_and_import(in, w, path.p, &job);
    folder = outcome == SW_IMPORT_REFUSED || outcome == SW_IMPORT_UNUSABLE ? "failed" : "done";
    /* Log the report only for an interrupted import. A finished report may quote cells with
     * personal data. */
    if (outcome == SW_IMPORT_INTERRUPTED)
        sw_log_text(SW_LOG_WARN, sw_buf_view(&job.report));
    else
        fprintf(stderr, "%s%s → %s/\n",
                sw_log_priority(outcome == SW_IMPORT_COMPLETE ? SW_LOG_INFO : SW_LOG_WARN), w->name,
                folder);
    if (outcome != SW_IMPORT_INTERRUPTED)
        good = move_finished(in, folder, path.p, rejected.p, &job, w->name);
    w->since = monotonic_seconds();
    sw_buf_free(&job.report);
    sw_buf_free(&rejected);
    sw_buf_free(&path);
    return good;
}

/* ---- after a restore ---------------------------------------------------------------------- */

struct lost {
    char *path;       /* path of the file in the folder done/ */
    sw_time imported; /* when the file was first imported */
};

static int by_time(const void *a, const void *b)
{
    sw_time x = ((const struct lost *)a)->imported;
    sw_time y = ((const struct lost *)b)->imported;

    return (x > y) - (x < y);
}

/* Lists the files whose rows a database restore has lost, which are those imported between the
 * backup and the restore, oldest first. */
static bool list_lost(const struct inbox *in, struct lost **out, size_t *n)
{
    struct sw_buf done = {0};
    struct sw_err err;
    char **report;
    size_t reports;
    bool good;

    *n = 0;
    *out = NULL;
    path_in(in, "", "done", &done);
    good = sw_file_list(done.p, REPORT, &report, &reports, &err) == SW_OK;
    sw_buf_free(&done);
    if (!good) {
        print_error(&err);
        return false;
    }
    *out = sw_calloc(reports + 1, sizeof(**out));
    for (size_t i = 0; i < reports; i++) {
        struct stat st;
        sw_time imported = 0;

        if (stat(report[i], &st) == 0)
            imported = st.st_mtim.tv_sec * SW_SECOND + st.st_mtim.tv_nsec / 1000;
        report[i][strlen(report[i]) - strlen(REPORT)] = '\0';
        if (imported >= in->from && imported < in->restored)
            (*out)[(*n)++] = (struct lost){report[i], imported};
        else
            free(report[i]);
    }
    free(report);
    qsort(*out, *n, sizeof(**out), by_time);
    return true;
}

/* Returns the name that an imported file had before it was moved out of the watched folder. A
 * numeric suffix, as in a.csv.2, was added to avoid a clash, and is removed if a.csv exists beside
 * the file. */
static struct sw_str original_name(const char *path)
{
    const char *name = sw_file_name(path);
    const char *dot = strrchr(name, '.');
    struct sw_buf other = {0};
    int64_t number;
    bool is_numbered = dot != NULL && sw_str_int(sw_str(dot + 1), &number);

    sw_buf_str(&other, (struct sw_str){path, is_numbered ? (size_t)(dot - path) : 0});
    is_numbered = is_numbered && access(other.p, F_OK) == 0;
    sw_buf_free(&other);
    return (struct sw_str){name, is_numbered ? (size_t)(dot - name) : strlen(name)};
}

/* Imports a file again whose rows a database restore has lost, and replaces its report. Returns
 * false if this must be retried later. */
static bool import_again(struct inbox *in, const struct lost *lost)
{
    struct sw_buf report = {0};
    struct sw_buf rejected = {0};
    struct sw_buf name = {0};
    struct waiting w = {.name = (char *)(uintptr_t)sw_file_name(lost->path)};
    struct sw_import_job job = {.path = w.name, .stop = &stopped, .first_imported = lost->imported};
    enum sw_import_outcome outcome = SW_IMPORT_INTERRUPTED;
    struct sw_err err;

    if (lstat(lost->path, &w.st) != 0) {
        sw_fail(&err, SW_EIO,
                _("%s: %s; a restore lost it, and it has to be put into the folder again"),
                lost->path, strerror(errno));
        print_error(&err);
        return true;
    }
    sw_buf_str(&name, original_name(lost->path));
    sw_buf_printf(&rejected, "%s.rejected.csv", lost->path);
    sw_buf_printf(&report, "%s" REPORT, lost->path);
    job.name = name.p;
    job.rejected_path = rejected.p;
    job.rejected_label = _("the file beside this report that ends in .rejected.csv");
    outcome = read_and_import(in, &w, lost->path, &job);
    if (outcome != SW_IMPORT_INTERRUPTED &&
        sw_file_replace(report.p, sw_buf_view(&job.report), &err) != SW_OK) {
        print_error(&err);
        outcome = SW_IMPORT_INTERRUPTED;
    }
    sw_buf_free(&job.report);
    sw_buf_free(&name);
    sw_buf_free(&rejected);
    sw_buf_free(&report);
    return outcome != SW_IMPORT_INTERRUPTED;
}

static bool import_lost(struct inbox *in)
{
    struct lost *lost;
    size_t n;
    size_t done = 0;
    bool good = list_lost(in, &lost, &n);

    if (n > 0)
        in->conf.announce_lost(in->conf.ctx, in->restored, in->from, n);
    while (good && done < n && stopped == 0 && import_again(in, &lost[done]))
        done++;
    for (size_t i = 0; i < n; i++)
        free(lost[i].path);
    free(lost);
    return good && done == n;
}

/* Asks the daemon when its database was last restored from a backup. Returns false, printing the
 * error only once, if the daemon does not answer. */
static bool ask(struct inbox *in)
{
    struct sw_err err;
    bool good = in->conf.find_restore(in->conf.ctx, &in->restored, &in->from, &err);

    if (!good && !in->is_daemon_down)
        print_error(&err);
    in->is_daemon_down = !good;
    if (good)
        in->asked = monotonic_seconds();
    return good;
}

/* Imports again the files whose rows were lost when the database was restored from a backup.
 * Returns false if some remain or the daemon does not answer. */
static bool catch_up(struct inbox *in)
{
    if (in->n == 0 && in->asked != 0 && monotonic_seconds() - in->asked < ASK_SECONDS)
        return true;
    if (!ask(in))
        return false;
    if (in->caught_up != in->restored && import_lost(in))
        in->caught_up = in->restored;
    return in->caught_up == in->restored;
}

/* ---- the folder --------------------------------------------------------------------------- */

/* Creates the subfolders of the watched folder, and locks it against a second watching process. */
static enum sw_code open_folder(struct inbox *in, struct sw_err *err)
{
    static const char *const folders[] = {"", "done", "failed"};
    struct sw_buf path = {0};
    enum sw_code rc = SW_OK;

    for (size_t i = 0; i < SW_COUNTOF(folders) && rc == SW_OK; i++) {
        path_in(in, "", folders[i], &path);
        if (mkdir(path.p, 0770) != 0 && errno != EEXIST)
            rc = sw_fail(err, SW_EIO, "%s: %s", path.p, strerror(errno));
    }
    path_in(in, "", ".lock", &path);
    if (rc == SW_OK && (in->lock = open(path.p, O_RDWR | O_CREAT | O_CLOEXEC, 0640)) < 0)
        rc = sw_fail(err, SW_EIO, "%s: %s", path.p, strerror(errno));
    if (rc == SW_OK && flock(in->lock, LOCK_EX | LOCK_NB) != 0)
        rc = sw_fail(err, SW_EIO, _("%s: another process is watching this folder"), in->conf.dir);
    sw_buf_free(&path);
    return rc;
}

/* Imports, in order, the waiting files that have been unchanged for conf.wait seconds. A table of
 * the register is held back while one that must precede it is still being written. */
static void import_complete_files(struct inbox *in, time_t now)
{
    bool waits = false;

    for (size_t i = 0; i < in->n && stopped == 0; i++) {
        bool is_register = sw_register_kind(in->file[i].name) != SW_REGISTER_KINDS;

        if (now - in->file[i].since < in->conf.wait)
            waits |= is_register;
        else if (!(waits && is_register) && !import_waiting(in, &in->file[i]))
            break;
    }
}

enum sw_code sw_inbox_watch(const struct sw_inbox_conf *conf, struct sw_err *err)
{
    struct sigaction action = {.sa_handler = on_signal};
    struct inbox in = {.conf = *conf, .lock = -1};
    enum sw_code rc = open_folder(&in, err);

    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGINT, &action, NULL);
    if (rc == SW_OK)
        fprintf(stderr, _("watching %s\n"), conf->dir);
    while (rc == SW_OK && stopped == 0) {
        /* Read the clock before the scan: a file may grow afterwards, so later time must not count
         * as time without change. */
        time_t now = monotonic_seconds();

        rc = scan(&in, err);
        if (rc == SW_OK && catch_up(&in))
            import_complete_files(&in, now);
        if (rc == SW_OK && stopped == 0)
            sleep(1);
    }
    for (size_t i = 0; i < in.n; i++)
        free(in.file[i].name);
    free(in.file);
    if (in.lock >= 0)
        close(in.lock);
    return rc;
}

/* db_backup.c - `db backup` and `db restore`.
 *
 * A backup is a folder named after the minute in which it was made. It holds a checked copy of
 * the database, the configuration and the files that the configuration names. It holds no key
 * or password, so a person who finds it cannot identify anyone. Its name ends in ".unfinished"
 * until it is complete, so the remains of a killed run or a full disk are never mistaken for a
 * backup. */
#include "config/config.h"
#include "db.h"
#include <errno.h>
#include <fcntl.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/file.h>
#include <shouwang/report/local_time.h>
#include <shouwang/store/backup.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define DATABASE   "shouwang.db"
#define UNFINISHED ".unfinished"

enum { SETTING_MAX = 64 << 20, STAMP = 32 };

static enum sw_code fail_errno(const char *path, struct sw_err *err)
{
    return sw_fail(err, errno == ENOSPC || errno == EDQUOT ? SW_EFULL : SW_EIO, "%s: %s", path,
                   strerror(errno));
}

/* Formats a time as "2026-12-18T201507", in the county's time zone. */
static void stamp(sw_time at, char out[STAMP])
{
    time_t seconds = (time_t)(at / SW_SECOND) + sw_local_utc_offset(at);
    struct tm tm;

    gmtime_r(&seconds, &tm);
    strftime(out, STAMP, "%Y-%m-%dT%H%M%S", &tm);
}

/* Returns `path` without the trailing slashes that shell completion adds. */
static const char *without_slash(struct sw_call *call, const char *path)
{
    struct sw_str name = sw_str(path);

    while (name.n > 1 && name.p[name.n - 1] == '/')
        name.n--;
    return sw_arena_str(&call->arena, name).p;
}

/* Formats the time of a backup's newest input, or returns "-" if it has no input. */
static const char *format_until(sw_time until, char out[STAMP])
{
    return until == 0 ? "-" : sw_local_time(until, out);
}

/* ---- backups in a folder ------------------------------------------------------------------ */

struct path_list {
    char **path; /* paths sorted by name, which for backups puts the oldest first */
    size_t n;
};

static bool is_backup(const char *path)
{
    static const char pattern[] = "dddd-dd-ddTdddd";
    const char *name = sw_file_name(path);
    struct sw_buf database = {0};
    bool is = strlen(name) >= strlen(pattern) && strstr(name, UNFINISHED) == NULL;

    for (size_t i = 0; is && i < strlen(pattern); i++)
        is = pattern[i] == 'd' ? name[i] >= '0' && name[i] <= '9' : name[i] == pattern[i];
    sw_buf_printf(&database, "%s/" DATABASE, path);
    is = is && access(database.p, F_OK) == 0;
    sw_buf_free(&database);
    return is;
}

static enum sw_code list_backups(const char *folder, struct path_list *out, struct sw_err *err)
{
    struct path_list all = {0};
    enum sw_code rc = sw_file_list(folder, "", &all.path, &all.n, err);
    size_t n = 0;

    for (size_t i = 0; i < all.n; i++) {
        if (is_backup(all.path[i]))
            all.path[n++] = all.path[i];
        else
            free(all.path[i]);
    }
    all.n = n;
    *out = all;
    return rc;
}

/* Deletes a backup. It is first renamed as unfinished, so that an interrupted deletion leaves
 * nothing that looks like a valid backup. */
static enum sw_code remove_backup(const char *path, struct sw_err *err)
{
    struct sw_buf name = {0};
    enum sw_code rc = SW_OK;

    sw_buf_cstr(&name, path);
    if (strstr(sw_file_name(path), UNFINISHED) == NULL) {
        sw_buf_cstr(&name, UNFINISHED);
        if (rename(path, name.p) != 0)
            rc = fail_errno(path, err);
    }
    if (rc == SW_OK && !sw_file_remove_tree(name.p))
        rc = fail_errno(name.p, err);
    sw_buf_free(&name);
    return rc;
}

/* ---- settings ----------------------------------------------------------------------------- */

static bool is_secret(const struct sw_call *call, const char *path, const struct stat *st)
{
    struct stat key;

    return (S_ISDIR(st->st_mode) && strcmp(sw_file_name(path), "secrets") == 0) ||
           (stat(call->config->key_file, &key) == 0 && key.st_dev == st->st_dev &&
            key.st_ino == st->st_ino);
}

static enum sw_code copy_into(struct sw_call *call, const char *from, const char *folder,
                              struct sw_err *err);

static enum sw_code copy_folder(struct sw_call *call, const char *from, const char *to,
                                struct sw_err *err)
{
    struct path_list in = {0};
    enum sw_code rc;

    if (mkdir(to, 0700) != 0)
        return fail_errno(to, err);
    rc = sw_file_list(from, "", &in.path, &in.n, err);
    for (size_t i = 0; rc == SW_OK && i < in.n; i++)
        rc = copy_into(call, in.path[i], to, err);
    sw_file_list_free(in.path, in.n);
    return rc;
}

static enum sw_code copy_file(const char *from, const char *to, struct sw_err *err)
{
    struct sw_buf text = {0};
    enum sw_code rc = sw_file_read(from, SETTING_MAX, &text, err);

    if (rc == SW_OK && sw_file_replace(to, sw_buf_view(&text), err) != SW_OK)
        rc = sw_fail_prefix(err, "%s", to);
    sw_buf_free(&text);
    return rc;
}

/* Copies the file or folder `from` into `folder` under the same name. The file with the pseudonym
 * key and any folder named "secrets" are skipped, because a backup must hold no secrets. */
static enum sw_code copy_into(struct sw_call *call, const char *from, const char *folder,
                              struct sw_err *err)
{
    const char *to = sw_arena_printf(&call->arena, "%s/%s", folder, sw_file_name(from)).p;
    struct stat st;

    if (stat(from, &st) != 0)
        return fail_errno(from, err);
    if (is_secret(call, from, &st))
        return SW_OK;
    if (S_ISDIR(st.st_mode))
        return copy_folder(call, from, to, err);
    return S_ISREG(st.st_mode) ? copy_file(from, to, err) : SW_OK;
}

static bool is_below(const char *path, const char *folder)
{
    size_t n = strlen(folder);

    return strncmp(path, folder, n) == 0 && path[n] == '/';
}

/* Copies the configuration and the rule folder, and the gateway profiles and CA file if they
 * lie outside the rule folder. */
static enum sw_code copy_settings(struct sw_call *call, const char *folder, struct sw_err *err)
{
    const struct sw_config *config = call->config;
    const char *rules = without_slash(call, config->rules);
    enum sw_code rc = copy_into(call, config->path, folder, err);

    if (rc == SW_OK)
        rc = copy_into(call, rules, folder, err);
    if (rc == SW_OK && !is_below(config->profiles, rules))
        rc = copy_into(call, without_slash(call, config->profiles), folder, err);
    if (rc == SW_OK && config->ca_file != NULL && !is_below(config->ca_file, rules))
        rc = copy_into(call, config->ca_file, folder, err);
    return rc;
}

/* ---- backup ------------------------------------------------------------------------------- */

struct backup {
    struct sw_call *call;
    const char *folder;
    int lock;
    struct sw_buf path, unfinished;
    sw_time until;
};

/* Locks the backup folder against other backups. Any unfinished backup in it must then come
 * from a killed run, and is deleted. */
static enum sw_code lock_folder(struct backup *b, struct sw_err *err)
{
    struct path_list left = {0};
    enum sw_code rc;

    b->lock = open(b->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (b->lock < 0 && errno == ENOENT)
        return sw_fail(err, SW_ENOTFOUND,
                       _("there is no folder %s; make it first, or is its disk missing?"),
                       b->folder);
    if (b->lock < 0)
        return fail_errno(b->folder, err);
    if (flock(b->lock, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
        return sw_fail(err, SW_EBUSY, _("another backup is being written to %s"), b->folder);
    rc = sw_file_list(b->folder, UNFINISHED, &left.path, &left.n, err);
    for (size_t i = 0; rc == SW_OK && i < left.n; i++)
        rc = remove_backup(left.path[i], err);
    sw_file_list_free(left.path, left.n);
    return rc;
}

/* Names the backup after the current minute. If that name is taken, seconds are added, and
 * increased until the name is free. */
static void name_backup(struct backup *b)
{
    sw_time at = sw_realtime();
    char name[STAMP];

    stamp(at, name);
    sw_buf_printf(&b->path, "%s/%.*s", b->folder, (int)strlen("2026-12-18T2015"), name);
    for (; access(b->path.p, F_OK) == 0; at += SW_SECOND) {
        stamp(at, name);
        sw_buf_clear(&b->path);
        sw_buf_printf(&b->path, "%s/%s", b->folder, name);
    }
    sw_buf_printf(&b->unfinished, "%s" UNFINISHED, b->path.p);
}

static enum sw_code write_backup(struct backup *b, struct sw_query *q, struct sw_err *err)
{
    const char *database = sw_arena_printf(&b->call->arena, "%s/" DATABASE, b->unfinished.p).p;
    enum sw_code rc = SW_OK;

    if (mkdir(b->unfinished.p, 0700) != 0)
        rc = fail_errno(b->unfinished.p, err);
    if (rc == SW_OK)
        rc = sw_query_backup(q, database, err);
    if (rc == SW_OK)
        rc = copy_settings(b->call, b->unfinished.p, err);
    if (rc == SW_OK)
        rc = sw_file_sync_folder(database, err);
    if (rc == SW_OK)
        rc = sw_backup_check(database, &b->until, err);
    if (rc == SW_OK && rename(b->unfinished.p, b->path.p) != 0)
        rc = fail_errno(b->path.p, err);
    if (rc == SW_OK)
        rc = sw_file_sync_folder(b->path.p, err);
    else if (access(b->unfinished.p, F_OK) == 0)
        (void)remove_backup(b->unfinished.p, NULL);
    return rc;
}

/* Deletes all but the newest `keep` backups. The new backup is never deleted, even if a wrong
 * clock gave the others later names. */
static enum sw_code drop_older(const struct backup *b, int64_t keep, struct sw_err *err)
{
    struct path_list all;
    enum sw_code rc = list_backups(b->folder, &all, err);
    int64_t surplus = (int64_t)all.n - keep;

    for (size_t i = 0; rc == SW_OK && surplus > 0 && i < all.n; i++) {
        if (strcmp(sw_file_name(all.path[i]), sw_file_name(b->path.p)) == 0)
            continue;
        rc = remove_backup(all.path[i], err);
        surplus--;
    }
    sw_file_list_free(all.path, all.n);
    return rc;
}

static enum sw_status run_backup(struct backup *b, struct sw_query *q, int64_t keep)
{
    struct sw_call *call = b->call;
    char until[STAMP];
    struct sw_err err;
    enum sw_code rc = lock_folder(b, &err);

    if (rc == SW_OK) {
        name_backup(b);
        rc = write_backup(b, q, &err);
    }
    if (rc != SW_OK)
        return sw_call_fail(call, SW_STATUS_FAILED, _("no backup was made: %s"), err.text);
    sw_jw_member(&call->w, "path", sw_buf_view(&b->path));
    fprintf(call->text, _("%s: the county until %s, checked, and its settings\n"), b->path.p,
            format_until(b->until, until));
    fprintf(call->text,
            _("Not in it, and to be kept in another place: the key %s and the gateways' passwords. "
              "Without the key the backup is of no use.\n"),
            call->config->key_file);
    if (keep > 0 && drop_older(b, keep, &err) != SW_OK)
        return sw_call_fail(call, SW_STATUS_FAILED,
                            _("the backup is good, but older ones could not be removed: %s"),
                            err.text);
    return SW_STATUS_OK;
}

enum sw_status sw_db_backup_command(struct sw_call *call)
{
    struct backup b = {
        .call = call, .folder = without_slash(call, sw_arg(call, "folder").p), .lock = -1};
    struct sw_query *q;
    enum sw_status status;

    if (sw_arg_number(call, "keep", 1) < 1)
        return sw_call_fail(call, SW_STATUS_INVALID, _("--keep: expected a number from 1"));
    q = sw_call_database(call);
    if (q == NULL)
        return SW_STATUS_FAILED;
    umask(077);
    status = run_backup(&b, q, sw_arg_number(call, "keep", 0));
    if (b.lock >= 0)
        close(b.lock);
    sw_buf_free(&b.path);
    sw_buf_free(&b.unfinished);
    return status;
}

/* ---- restore ------------------------------------------------------------------------------ */

/* Stores the path of the database to restore. `named` is a database file, the folder of one
 * backup, or a folder of backups, of which the newest is chosen. Returns false if there is no
 * database. */
static bool find_backup(const char *named, struct sw_buf *out)
{
    struct path_list all = {0};

    sw_buf_cstr(out, named);
    if (!sw_file_is_folder(named))
        return access(named, F_OK) == 0;
    sw_buf_cstr(out, "/" DATABASE);
    if (access(out->p, F_OK) == 0)
        return true;
    if (list_backups(named, &all, NULL) == SW_OK && all.n > 0) {
        sw_buf_clear(out);
        sw_buf_printf(out, "%s/" DATABASE, all.path[all.n - 1]);
    }
    sw_file_list_free(all.path, all.n);
    return access(out->p, F_OK) == 0;
}

static void print_restored(const struct sw_restore *r, const struct sw_restore_done *done,
                           FILE *out)
{
    char buffer[STAMP];
    const char *until = format_until(done->until, buffer);

    fprintf(out, _("%s is the county until %s, from %s\n"), r->database, until, r->backup);
    if (done->kept)
        fprintf(out,
                _("What was there is kept as %s.%s; remove it when nobody needs it any more.\n"),
                r->database, r->suffix);
    if (done->kept_key)
        fprintf(out, _("The key that was there is kept as %s.%s.\n"), r->key_file, r->suffix);
    if (done->no_key)
        fprintf(out,
                _("THE KEY IS MISSING: put the backup's into %s first, the service does not start "
                  "without it.\n"),
                r->key_file);
    fprintf(out,
            _("What to do now:\n  1. systemctl start shouwangd\n  2. shouwang message list "
              "--waiting    these messages may have been sent already; nothing is sent before:\n   "
              "  shouwang message release\n  3. Ask the departments to send again what they sent "
              "after %s; repeated events count once.\n     shouwang feed list shows the "
              "departments; the inbox imports its files again by itself.\n"),
            until);
}

static bool is_taken(const char *name, const char *suffix, const char *extension)
{
    struct sw_buf path = {0};
    bool is;

    sw_buf_printf(&path, "%s.%s%s", name, suffix, extension);
    is = access(path.p, F_OK) == 0;
    sw_buf_free(&path);
    return is;
}

/* Chooses the suffix with which `db restore` renames the old database and key file. It is a
 * timestamp that is not in use yet, so that repeated restores never overwrite those files. */
static void choose_suffix(const struct sw_restore *r, char suffix[STAMP])
{
    sw_time at = r->now;

    do {
        stamp(at, suffix);
        at += SW_SECOND;
    } while (is_taken(r->database, suffix, "") || is_taken(r->database, suffix, "-wal") ||
             is_taken(r->key_file, suffix, ""));
}

enum sw_status sw_db_restore_command(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    const char *named = sw_arg(call, "backup").p;
    char suffix[STAMP];
    struct sw_restore r = {.key = sw_arg(call, "key").p, .suffix = suffix, .now = sw_realtime()};
    struct sw_restore_done done;
    struct sw_buf backup = {0};
    struct sw_err err;
    bool is_found;

    if (config == NULL)
        return SW_STATUS_FAILED;
    r.database = config->database;
    r.snapshot = config->snapshot;
    r.key_file = config->key_file;
    choose_suffix(&r, suffix);
    is_found = find_backup(without_slash(call, named), &backup);
    r.backup = sw_buf_move(&backup, &call->arena).p;
    if (!is_found)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no backup in %s"), named);
    if (sw_restore(&r, &done, &err) != SW_OK)
        return sw_call_fail(call, SW_STATUS_FAILED, _("nothing was restored: %s"), err.text);
    print_restored(&r, &done, call->text);
    return SW_STATUS_OK;
}

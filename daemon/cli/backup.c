/* backup.c - `backup` and `restore`.
 *
 * A backup is a folder named by its minute: the database, checked, and what the configuration
 * names, but no key and no password, so that whoever finds it cannot tell who anybody is. It has
 * another name until it is whole: what a kill or a full disk leaves is never taken for one. */
#include "cli.h"
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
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

static const char *name_of(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash == NULL ? path : slash + 1;
}

/* "2026-12-18T201507", in the county's time. */
static void stamp(sw_time at, char out[STAMP])
{
    time_t seconds = (time_t)(at / SW_SECOND) + sw_local_utc_offset(at);
    struct tm tm;

    gmtime_r(&seconds, &tm);
    strftime(out, STAMP, "%Y-%m-%dT%H%M%S", &tm);
}

/* A folder as the shell completes it has a slash at its end. */
static const char *without_slash(struct sw_call *c, const char *path)
{
    struct sw_str name = sw_str(path);

    while (name.n > 1 && name.p[name.n - 1] == '/')
        name.n--;
    return sw_arena_str(&c->arena, name).p;
}

/* The time of a newest input; "-": there is none. */
static const char *tell_until(sw_time until, char out[STAMP])
{
    return until == 0 ? "-" : sw_local_time(until, out);
}

static sw_time now(void)
{
    struct timespec ts;

    clock_gettime(CLOCK_REALTIME, &ts);
    return (sw_time)ts.tv_sec * SW_SECOND + ts.tv_nsec / 1000;
}

/* ---- backups in a folder -------------------------------------------------------------------- */

struct backups {
    char **path; /* the oldest first */
    size_t n;
};

static bool is_backup(const char *path)
{
    static const char like[] = "dddd-dd-ddTdddd";
    const char *name = name_of(path);
    struct sw_buf database = {0};
    bool is = strlen(name) >= strlen(like) && strstr(name, UNFINISHED) == NULL;

    for (size_t i = 0; is && i < strlen(like); i++)
        is = like[i] == 'd' ? name[i] >= '0' && name[i] <= '9' : name[i] == like[i];
    sw_buf_printf(&database, "%s/" DATABASE, path);
    is = is && access(database.p, F_OK) == 0;
    sw_buf_free(&database);
    return is;
}

static void free_paths(struct backups *b)
{
    for (size_t i = 0; i < b->n; i++)
        free(b->path[i]);
    free(b->path);
    *b = (struct backups){0};
}

static enum sw_code list_backups(const char *folder, struct backups *out, struct sw_err *err)
{
    struct backups all = {0};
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

static int remove_one(const char *path, const struct stat *st, int kind, struct FTW *at)
{
    (void)st;
    (void)kind;
    (void)at;
    return remove(path);
}

/* First it stops being a backup, then it goes. */
static enum sw_code remove_backup(const char *path, struct sw_err *err)
{
    struct sw_buf name = {0};
    enum sw_code rc = SW_OK;

    sw_buf_cstr(&name, path);
    if (strstr(name_of(path), UNFINISHED) == NULL) {
        sw_buf_cstr(&name, UNFINISHED);
        if (rename(path, name.p) != 0)
            rc = fail_errno(path, err);
    }
    if (rc == SW_OK && nftw(name.p, remove_one, 16, FTW_DEPTH | FTW_PHYS) != 0)
        rc = fail_errno(name.p, err);
    sw_buf_free(&name);
    return rc;
}

/* ---- settings ------------------------------------------------------------------------------- */

static bool is_secret(const struct sw_call *c, const char *path, const struct stat *st)
{
    struct stat key;

    return (S_ISDIR(st->st_mode) && strcmp(name_of(path), "secrets") == 0) ||
           (stat(c->config->key_file, &key) == 0 && key.st_dev == st->st_dev &&
            key.st_ino == st->st_ino);
}

static enum sw_code copy_into(struct sw_call *c, const char *from, const char *folder,
                              struct sw_err *err);

static enum sw_code copy_folder(struct sw_call *c, const char *from, const char *to,
                                struct sw_err *err)
{
    struct backups in = {0};
    enum sw_code rc;

    if (mkdir(to, 0700) != 0)
        return fail_errno(to, err);
    rc = sw_file_list(from, "", &in.path, &in.n, err);
    for (size_t i = 0; rc == SW_OK && i < in.n; i++)
        rc = copy_into(c, in.path[i], to, err);
    free_paths(&in);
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

/* A file or folder under its own name; nothing of a secret. */
static enum sw_code copy_into(struct sw_call *c, const char *from, const char *folder,
                              struct sw_err *err)
{
    struct sw_buf to = {0};
    enum sw_code rc = SW_OK;
    struct stat st;

    sw_buf_printf(&to, "%s/%s", folder, name_of(from));
    if (stat(from, &st) != 0)
        rc = fail_errno(from, err);
    else if (is_secret(c, from, &st))
        rc = SW_OK;
    else if (S_ISDIR(st.st_mode))
        rc = copy_folder(c, from, to.p, err);
    else if (S_ISREG(st.st_mode))
        rc = copy_file(from, to.p, err);
    sw_buf_free(&to);
    return rc;
}

static bool is_below(const char *path, const char *folder)
{
    size_t n = strlen(folder);

    return strncmp(path, folder, n) == 0 && path[n] == '/';
}

/* What the configuration names; gateways' profiles are below the rules unless it says otherwise. */
static enum sw_code copy_settings(struct sw_call *c, const char *folder, struct sw_err *err)
{
    const struct sw_config *config = c->config;
    const char *rules = without_slash(c, config->rules);
    enum sw_code rc = copy_into(c, config->path, folder, err);

    if (rc == SW_OK)
        rc = copy_into(c, rules, folder, err);
    if (rc == SW_OK && !is_below(config->profiles, rules))
        rc = copy_into(c, without_slash(c, config->profiles), folder, err);
    if (rc == SW_OK && config->ca_file != NULL && !is_below(config->ca_file, rules))
        rc = copy_into(c, config->ca_file, folder, err);
    return rc;
}

/* ---- backup --------------------------------------------------------------------------------- */

struct backup {
    struct sw_call *c;
    const char *folder;
    int lock;
    struct sw_buf path, unfinished;
    sw_time until;
};

/* One at a time: what has no proper name then is of one that was killed. */
static enum sw_code take_folder(struct backup *b, struct sw_err *err)
{
    struct backups left = {0};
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
    free_paths(&left);
    return rc;
}

/* By the minute; another one within the same minute has a second, too, that is free. */
static void name_backup(struct backup *b)
{
    sw_time at = now();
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
    struct sw_buf database = {0};
    enum sw_code rc = SW_OK;

    sw_buf_printf(&database, "%s/" DATABASE, b->unfinished.p);
    if (mkdir(b->unfinished.p, 0700) != 0)
        rc = fail_errno(b->unfinished.p, err);
    if (rc == SW_OK)
        rc = sw_query_backup(q, database.p, err);
    if (rc == SW_OK)
        rc = copy_settings(b->c, b->unfinished.p, err);
    if (rc == SW_OK)
        rc = sw_file_sync_folder(database.p, err);
    if (rc == SW_OK)
        rc = sw_backup_check(database.p, &b->until, err);
    if (rc == SW_OK && rename(b->unfinished.p, b->path.p) != 0)
        rc = fail_errno(b->path.p, err);
    if (rc == SW_OK)
        rc = sw_file_sync_folder(b->path.p, err);
    else if (access(b->unfinished.p, F_OK) == 0)
        (void)remove_backup(b->unfinished.p, NULL);
    sw_buf_free(&database);
    return rc;
}

/* The newest stay, this one among them whatever the clock said when the others were made. */
static enum sw_code drop_older(const struct backup *b, int64_t keep, struct sw_err *err)
{
    struct backups all;
    enum sw_code rc = list_backups(b->folder, &all, err);
    int64_t surplus = (int64_t)all.n - keep;

    for (size_t i = 0; rc == SW_OK && surplus > 0 && i < all.n; i++) {
        if (strcmp(name_of(all.path[i]), name_of(b->path.p)) == 0)
            continue;
        rc = remove_backup(all.path[i], err);
        surplus--;
    }
    free_paths(&all);
    return rc;
}

static void tell_backup(const struct backup *b)
{
    char until[STAMP];

    printf(_("%s: the county until %s, checked, and its settings\n"), b->path.p,
           tell_until(b->until, until));
    printf(_("Not in it, and to be kept in another place: the key %s and the gateways' passwords. "
             "Without the key the backup is of no use.\n"),
           b->c->config->key_file);
}

static int run_backup(struct backup *b, struct sw_query *q, int64_t keep)
{
    struct sw_err err;
    enum sw_code rc = take_folder(b, &err);

    if (rc == SW_OK) {
        name_backup(b);
        rc = write_backup(b, q, &err);
    }
    if (rc != SW_OK)
        return cli_fail(_("no backup was made: %s"), err.text);
    tell_backup(b);
    if (keep > 0 && drop_older(b, keep, &err) != SW_OK)
        return cli_fail(_("the backup is good, but older ones could not be removed: %s"), err.text);
    return CLI_GOOD;
}

int cli_backup(struct sw_call *c, int argc, char **argv)
{
    const char *keep = cli_option(&argc, argv, "--keep");
    struct backup b = {.c = c, .lock = -1};
    struct sw_query *q;
    int64_t n = 0;
    int result;

    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    if (keep != NULL && (!sw_str_int(sw_str(keep), &n) || n < 1))
        return cli_fail(_("--keep: expected a number from 1"));
    if (cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    umask(077);
    b.folder = without_slash(c, argv[1]);
    result = run_backup(&b, q, n);
    sw_query_close(q);
    if (b.lock >= 0)
        close(b.lock);
    sw_buf_free(&b.path);
    sw_buf_free(&b.unfinished);
    return result;
}

/* ---- restore -------------------------------------------------------------------------------- */

/* A database, a backup's folder, or a folder of backups: the newest. */
static bool find_backup(const char *named, struct sw_buf *out)
{
    struct backups all = {0};
    struct stat st;

    sw_buf_cstr(out, named);
    if (stat(named, &st) != 0 || !S_ISDIR(st.st_mode))
        return access(named, F_OK) == 0;
    sw_buf_cstr(out, "/" DATABASE);
    if (access(out->p, F_OK) == 0)
        return true;
    if (list_backups(named, &all, NULL) == SW_OK && all.n > 0) {
        sw_buf_clear(out);
        sw_buf_printf(out, "%s/" DATABASE, all.path[all.n - 1]);
    }
    free_paths(&all);
    return access(out->p, F_OK) == 0;
}

static void tell_restored(const struct sw_restore *r, const struct sw_restore_done *done)
{
    char room[STAMP];
    const char *until = tell_until(done->until, room);

    printf(_("%s is the county until %s, from %s\n"), r->database, until, r->backup);
    if (done->kept)
        printf(_("What was there is kept as %s.%s; remove it when nobody needs it any more.\n"),
               r->database, r->suffix);
    if (done->kept_key)
        printf(_("The key that was there is kept as %s.%s.\n"), r->key_file, r->suffix);
    if (done->no_key)
        printf(_("THE KEY IS MISSING: put the backup's into %s first, the service does not start "
                 "without it.\n"),
               r->key_file);
    printf(_("What is to be done now:\n"
             "  1. systemctl start shouwangd\n"
             "  2. shouwang queue show --waiting    these messages may have been sent already; "
             "nothing is sent before:\n"
             "     shouwang queue release\n"
             "  3. Ask the departments to send again what they sent after %s; what is known "
             "already counts once.\n"
             "     shouwang feeds list tells which; the inbox does so by itself.\n"),
           until);
}

static bool is_taken(const char *name, const char *suffix, const char *of)
{
    struct sw_buf path = {0};
    bool is;

    sw_buf_printf(&path, "%s.%s%s", name, suffix, of);
    is = access(path.p, F_OK) == 0;
    sw_buf_free(&path);
    return is;
}

/* What is there now gets a name of its own, also when one restores again and again. */
static void name_kept(const struct sw_restore *r, char suffix[STAMP])
{
    sw_time at = r->now;

    do {
        stamp(at, suffix);
        at += SW_SECOND;
    } while (is_taken(r->database, suffix, "") || is_taken(r->database, suffix, "-wal") ||
             is_taken(r->key_file, suffix, ""));
}

int cli_restore(struct sw_call *c, int argc, char **argv)
{
    const char *key = cli_option(&argc, argv, "--key");
    const struct sw_config *config;
    struct sw_restore_done done;
    struct sw_restore r = {.key = key, .now = now()};
    struct sw_buf backup = {0};
    struct sw_err err;
    char suffix[STAMP];
    int result = CLI_GOOD;

    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    config = sw_call_config(c);
    if (config == NULL)
        return CLI_FAILED;
    r.database = config->database;
    r.snapshot = config->snapshot;
    r.key_file = config->key_file;
    name_kept(&r, suffix);
    r.suffix = suffix;
    if (!find_backup(without_slash(c, argv[1]), &backup)) {
        result = cli_fail(_("there is no backup in %s"), argv[1]);
    } else {
        r.backup = backup.p;
        if (sw_restore(&r, &done, &err) == SW_OK)
            tell_restored(&r, &done);
        else
            result = cli_fail(_("nothing was restored: %s"), err.text);
    }
    sw_buf_free(&backup);
    return result;
}

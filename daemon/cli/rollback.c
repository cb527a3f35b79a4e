/* rollback.c - `rules rollback`: the rule files as they were, and active again.
 *
 * The folder is never half of one and half of another: the old files are put together beside it,
 * everything that is no rule file linked from it, and the two change places in one step. If the
 * service does not take them, they change back. */
#include "cli.h"
#include "versions.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <shouwang/base/file.h>
#include <shouwang/base/i18n.h>
#include <shouwang/rules/ruleset.h>
#include <shouwang/rules/tuned.h>
#include <shouwang/store/query.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

struct rollback {
    char *folder;          /* without symbolic links */
    struct sw_buf beside;  /* where the other one is put together, and the replaced one stays */
    struct sw_bundle *now; /* NULL: it cannot be read */
    struct sw_bundle *then;
    int lock; /* of the folder both are in */
};

static enum sw_code fail_errno(const char *path, struct sw_err *err)
{
    return errno == EACCES || errno == EPERM
               ? sw_fail(err, SW_EIO, _("%s: %s; run this as root"), path, strerror(errno))
               : sw_fail(err, SW_EIO, "%s: %s", path, strerror(errno));
}

/* ---- a folder beside ---------------------------------------------------------------------- */

static int remove_one(const char *path, const struct stat *st, int kind, struct FTW *at)
{
    (void)st;
    (void)kind;
    (void)at;
    return remove(path);
}

static void remove_folder(const char *path)
{
    nftw(path, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

static const struct sw_bundle_file *file_of(const struct sw_bundle *b, struct sw_str name)
{
    for (size_t i = 0; b != NULL && i < b->n; i++) {
        if (sw_str_eq(b->file[i].name, name))
            return &b->file[i];
    }
    return NULL;
}

/* As it stands in the folder it is as it was then, or no rule file. */
static bool stays(const struct rollback *r, const char *name)
{
    const struct sw_bundle_file *then = file_of(r->then, sw_str(name));
    const struct sw_bundle_file *now = file_of(r->now, sw_str(name));
    struct sw_str suffix = sw_str_sub(sw_str(name), strlen(name) < 5 ? 0 : strlen(name) - 5, 99);

    if (now == NULL || then == NULL)
        return now == NULL && then == NULL && !sw_str_is(suffix, ".yaml") &&
               strcmp(name, "params.csv") != 0;
    return sw_str_eq(now->text, then->text);
}

/* `r` NULL: a folder within, all of it. */
static enum sw_code link_folder(const struct rollback *r, const char *from, const char *to,
                                struct sw_err *err);

static enum sw_code link_one(const char *from, const char *to, struct sw_err *err)
{
    struct stat st;

    if (lstat(from, &st) != 0)
        return fail_errno(from, err);
    if (S_ISDIR(st.st_mode))
        return link_folder(NULL, from, to, err);
    return linkat(AT_FDCWD, from, AT_FDCWD, to, 0) == 0 ? SW_OK : fail_errno(from, err);
}

static enum sw_code link_folder(const struct rollback *r, const char *from, const char *to,
                                struct sw_err *err)
{
    DIR *d = opendir(from);
    enum sw_code rc = SW_OK;
    struct stat st;

    if (d == NULL || stat(from, &st) != 0 || mkdir(to, 0700) != 0 ||
        (geteuid() == 0 && chown(to, st.st_uid, st.st_gid) != 0) ||
        chmod(to, st.st_mode & 07777) != 0)
        rc = fail_errno(d == NULL ? from : to, err);
    for (struct dirent *e = d == NULL ? NULL : readdir(d); rc == SW_OK && e != NULL;
         e = readdir(d)) {
        struct sw_buf source = {0};
        struct sw_buf target = {0};

        if (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0 ||
            (r != NULL && !stays(r, e->d_name)))
            continue;
        sw_buf_printf(&source, "%s/%s", from, e->d_name);
        sw_buf_printf(&target, "%s/%s", to, e->d_name);
        rc = link_one(source.p, target.p, err);
        sw_buf_free(&source);
        sw_buf_free(&target);
    }
    if (d != NULL)
        closedir(d);
    return rc;
}

/* Files that changed since, and those that are gone. */
static enum sw_code write_files(const struct rollback *r, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (size_t i = 0; rc == SW_OK && i < r->then->n; i++) {
        const struct sw_bundle_file *f = &r->then->file[i];
        struct sw_buf path = {0};

        sw_buf_printf(&path, "%s/%.*s", r->beside.p, SW_STR_ARG(f->name));
        if (sw_bundle_reads(path.p) && access(path.p, F_OK) != 0) {
            rc = sw_file_replace(path.p, f->text, err);
            if (rc == SW_OK)
                rc = sw_file_give(path.p, 0644, path.p, err);
        }
        sw_buf_free(&path);
    }
    return rc;
}

/* What was linked is on disk before anything rests on it. */
static enum sw_code sync_folder(const char *path, struct sw_err *err)
{
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool good = fd >= 0 && syncfs(fd) == 0;
    enum sw_code rc = good ? SW_OK : fail_errno(path, err);

    if (fd >= 0)
        close(fd);
    return rc;
}

static enum sw_code swap(const struct rollback *r, struct sw_err *err)
{
    if (renameat2(AT_FDCWD, r->beside.p, AT_FDCWD, r->folder, RENAME_EXCHANGE) == 0)
        return sw_file_sync_folder(r->folder, err);
    return sw_fail(err, SW_EIO,
                   _("%s and %s cannot change places here (%s): copy the files by hand, then "
                     "shouwang reload"),
                   r->folder, r->beside.p, strerror(errno));
}

/* ---- what is replaced --------------------------------------------------------------------- */

/* Whoever changed files that were never active would lose them. */
static bool may_replace(struct rollback *r, struct sw_query *q, struct sw_str tuned, bool force)
{
    struct sw_bundle *whole = r->now == NULL ? NULL : sw_bundle_tune(r->now, tuned);
    struct sw_buf packed = {0};
    struct sw_err err;
    bool is_kept =
        whole != NULL && (sw_query_bundle(q, sw_str(whole->digest), &packed, &err) == SW_OK ||
                          sw_query_bundle(q, sw_str(r->now->digest), &packed, &err) == SW_OK);
    time_t now = time(NULL);
    char stamp[32];

    sw_buf_free(&packed);
    sw_bundle_free(whole);
    strftime(stamp, sizeof(stamp), "%Y%m%d-%H%M%S", localtime(&now));
    sw_buf_printf(&r->beside, "%s.%s", r->folder, is_kept ? "rollback" : stamp);
    if (is_kept)
        remove_folder(r->beside.p); /* of one that was killed: what is in it was active */
    if (!is_kept && !force)
        cli_fail(_("%s has changes that were never active (shouwang rules diff shows them): "
                   "`shouwang reload` first, or --force, which puts them aside"),
                 r->folder);
    return is_kept || force;
}

static enum sw_code lock(struct rollback *r, struct sw_err *err)
{
    struct sw_buf parent = {0};
    enum sw_code rc = SW_OK;

    sw_file_beside(r->folder, SW_STR("."), &parent);
    r->lock = open(parent.p, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (r->lock < 0 || flock(r->lock, LOCK_EX | LOCK_NB) != 0)
        rc = errno == EWOULDBLOCK ? sw_fail(err, SW_EBUSY, _("another rollback is under way"))
                                  : fail_errno(parent.p, err);
    sw_buf_free(&parent);
    return rc;
}

/* ---- the verb ----------------------------------------------------------------------------- */

static int put_back(struct sw_call *c, struct rollback *r, const struct cli_word *w)
{
    struct sw_err err;
    enum sw_code rc = link_folder(r, r->folder, r->beside.p, &err);
    int status;

    if (rc == SW_OK)
        rc = write_files(r, &err);
    if (rc == SW_OK)
        rc = sync_folder(r->beside.p, &err);
    if (rc != SW_OK) {
        remove_folder(r->beside.p);
        return cli_fail("%s", err.text);
    }
    if (swap(r, &err) != SW_OK) /* what was put together stays: it can be copied */
        return cli_fail("%s", err.text);
    status = cli_activate(c, "rollback", w);
    if (status == CLI_FAILED && swap(r, &err) != SW_OK)
        return cli_fail("%s", err.text);
    if (status == CLI_FAILED || strstr(r->beside.p, ".rollback") != NULL)
        remove_folder(r->beside.p);
    else
        fprintf(stderr, _("The files that were replaced are in %s\n"), r->beside.p);
    return status;
}

static int run(struct sw_call *c, struct sw_query *q, int64_t number, struct cli_word *w,
               bool force)
{
    struct rollback r = {.folder = realpath(c->config->rules, NULL), .lock = -1};
    struct sw_buf called = {0};
    struct sw_err err;
    int status = CLI_FAILED;

    if (r.folder == NULL)
        return cli_fail("%s: %s", c->config->rules, strerror(errno));
    r.then = cli_stored_bundle(q, number, &called, &err);
    r.now = r.then == NULL ? NULL : sw_bundle_load(r.folder, &(struct sw_err){0});
    if (r.then == NULL || lock(&r, &err) != SW_OK) {
        cli_fail("%s", err.text);
    } else if (may_replace(&r, q, cli_tuned(c), force)) {
        w->tuned = sw_bundle_tuned(r.then).p;
        status = put_back(c, &r, w);
        if (status == CLI_GOOD)
            printf(_("the rule files are as in: %s\n"), called.p);
    }
    if (r.lock >= 0)
        close(r.lock);
    sw_bundle_free(r.now);
    sw_bundle_free(r.then);
    sw_buf_free(&r.beside);
    sw_buf_free(&called);
    free(r.folder);
    return status;
}

int cli_rules_rollback(struct sw_call *c, int argc, char **argv)
{
    struct cli_word w = cli_word(&argc, argv);
    bool force = cli_flag(&argc, argv, "--force");
    struct sw_query *q;
    int64_t number = -1;
    int status;

    if (cli_unknown_options(argc, argv) || argc > 2 ||
        (argc == 2 && (!sw_str_int(sw_str(argv[1]), &number) || number < 1)))
        return CLI_USAGE;
    if (!cli_word_is_whole(&w, true) || cli_open_store(c, &q) != CLI_GOOD)
        return CLI_FAILED;
    status = run(c, q, number, &w, force);
    sw_query_close(q);
    return status;
}

/* rules_rollback.c - `rules rollback`: restores the rule files of an earlier activation.
 *
 * The rule folder never holds a mixture of two versions. The earlier files are written to a
 * staging folder next to it, all other files are hard-linked into that folder, and the two
 * folders are exchanged atomically. If the daemon refuses the rules, the folders are exchanged
 * again. */
#include "api/access/audit.h"
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "core/rules/folder.h"
#include "core/rules/settings.h"
#include "interface/cli/local/local.h"
#include "office/rules/rules.h"
#include "service/config/config.h"
#include "service/store/query.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

struct rollback {
    char *folder; /* the rule folder, with symbolic links resolved */
    /* The path of the temporary folder in which the rule files to restore are assembled. It is then
     * swapped with the rule folder, and so ends up holding the replaced files. */
    struct sw_buf staging;
    struct sw_bundle *present; /* the files now in the rule folder; NULL if they cannot be read */
    struct sw_bundle *wanted;  /* the rule files to restore */
    bool was_active; /* the present files are stored in the database, so they need not be kept */
    /* The descriptor of the rule folder's parent directory, which is locked during the rollback; -1
     * if it is not open. */
    int lock;
};

static enum sw_code fail_errno(const char *path, struct sw_err *err)
{
    return errno == EACCES || errno == EPERM
               ? sw_fail(err, SW_EIO, _("%s: %s; run this as root"), path, _(strerror(errno)))
               : sw_fail(err, SW_EIO, "%s: %s", path, _(strerror(errno)));
}

/* ---- the staging folder ------------------------------------------------------------------- */

static const struct sw_bundle_file *file_of(const struct sw_bundle *b, struct sw_str name)
{
    for (size_t i = 0; b != NULL && i < b->n; i++) {
        if (sw_str_eq(b->file[i].name, name))
            return &b->file[i];
    }
    return NULL;
}

/* Returns true if an entry of the rule folder can be reused: either it is not a rule file, or
 * it has the same content in the version to restore. */
static bool is_unchanged(const struct rollback *r, const char *path)
{
    const struct sw_str name = sw_str(path + strlen(r->folder) + 1);
    const struct sw_bundle_file *wanted = file_of(r->wanted, name);
    const struct sw_bundle_file *now = file_of(r->present, name);

    if (now == NULL || wanted == NULL)
        return now == NULL && wanted == NULL && !sw_bundle_reads(name.p);
    return sw_str_eq(now->text, wanted->text);
}

/* Creates the folder `to` and hard-links the unchanged entries of `from` into it. */
static enum sw_code link_folder(const struct rollback *r, const char *from, const char *to,
                                struct sw_err *err);

static enum sw_code link_one(const struct rollback *r, const char *from, const char *to,
                             struct sw_err *err)
{
    struct stat st;

    if (!is_unchanged(r, from))
        return SW_OK;
    if (lstat(from, &st) != 0)
        return fail_errno(from, err);
    if (S_ISDIR(st.st_mode))
        return link_folder(r, from, to, err);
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

        if (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0)
            continue;
        sw_buf_printf(&source, "%s/%s", from, e->d_name);
        sw_buf_printf(&target, "%s/%s", to, e->d_name);
        rc = link_one(r, source.p, target.p, err);
        sw_buf_free(&source);
        sw_buf_free(&target);
    }
    if (d != NULL)
        closedir(d);
    return rc;
}

/* Creates the subfolder that `path` lies in, if it has been removed since. */
static enum sw_code make_folder_of(const char *path, struct sw_err *err)
{
    struct sw_buf folder = {0};
    enum sw_code rc = SW_OK;

    sw_file_folder(path, &folder);
    if (mkdir(folder.p, 0700) == 0)
        rc = sw_file_inherit_owner(folder.p, 0755, folder.p, err);
    sw_buf_free(&folder);
    return rc;
}

/* Writes the rule files to restore into the staging folder that will replace the rule folder. Files
 * that are already there, because they are unchanged and were hard-linked, are skipped. */
static enum sw_code write_files(const struct rollback *r, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (size_t i = 0; rc == SW_OK && i < r->wanted->n; i++) {
        const struct sw_bundle_file *f = &r->wanted->file[i];
        struct sw_buf path = {0};

        sw_buf_printf(&path, "%s/%.*s", r->staging.p, SW_STR_ARG(f->name));
        if ((sw_bundle_reads(f->name.p) || sw_is_layout_file(f->name)) &&
            access(path.p, F_OK) != 0) {
            rc = make_folder_of(path.p, err);
            if (rc == SW_OK)
                rc = sw_file_replace(path.p, f->text, err);
            if (rc == SW_OK)
                rc = sw_file_inherit_owner(path.p, 0644, path.p, err);
        }
        sw_buf_free(&path);
    }
    return rc;
}

/* ---- checks before replacing the folder --------------------------------------------------- */

/* Chooses the staging folder's name, and returns whether the rule folder may be replaced. Files
 * that were never active have no copy in the database, so replacing them needs --force, and
 * they are then preserved in a folder with a timestamp. */
static bool may_replace(struct sw_call *call, struct rollback *r)
{
    struct sw_query *q = sw_call_database(call);
    bool force = sw_arg_flag(call, "force");
    struct sw_bundle *whole =
        r->present == NULL ? NULL : sw_bundle_tune(r->present, sw_call_tuned(call));
    struct sw_buf packed = {0};
    struct sw_err err;
    bool was_active =
        whole != NULL && (sw_query_bundle(q, sw_str(whole->digest), &packed, &err) == SW_OK ||
                          sw_query_bundle(q, sw_str(r->present->digest), &packed, &err) == SW_OK);
    time_t now = time(NULL);
    char stamp[32];

    r->was_active = was_active;
    sw_buf_free(&packed);
    sw_bundle_free(whole);
    strftime(stamp, sizeof(stamp), "%Y%m%d-%H%M%S", localtime(&now));
    sw_buf_printf(&r->staging, "%s.%s", r->folder, was_active ? "rollback" : stamp);
    /* Remove any temporary folder that a killed rollback has left behind. Any rule files in it are
     * also stored in the database. */
    if (was_active)
        sw_file_remove_tree(r->staging.p);
    if (!was_active && !force)
        sw_call_fail(
            call, SW_STATUS_CONFLICT,
            _("%s has changes that were never active (shouwang rules preview shows their effect): "
              "run `shouwang rules reload` first, or use --force to move them aside"),
            r->folder);
    return was_active || force;
}

static enum sw_code lock(struct rollback *r, struct sw_err *err)
{
    struct sw_buf parent = {0};
    enum sw_code rc = SW_OK;

    sw_file_resolve(r->folder, SW_STR("."), &parent);
    r->lock = open(parent.p, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (r->lock < 0 || flock(r->lock, LOCK_EX | LOCK_NB) != 0)
        rc = errno == EWOULDBLOCK ? sw_fail(err, SW_EBUSY, _("another rollback is under way"))
                                  : fail_errno(parent.p, err);
    sw_buf_free(&parent);
    return rc;
}

/* ---- the command -------------------------------------------------------------------------- */

/* Asks the daemon to activate the restored files, and passes its report on. */
static enum sw_status activate(struct sw_call *call, int64_t number)
{
    struct sw_json *result;
    struct sw_err err;
    enum sw_status status;

    /* Remove the arguments that `rules reload` does not take. */
    sw_arg_set(call, "activation", SW_STR(""));
    sw_arg_set(call, "force", SW_STR(""));
    sw_call_add_arg(call, SW_STR("restored"),
                    sw_arena_printf(&call->arena, "%lld", (long long)number));
    status = sw_call_daemon(call, "rules reload", &call->args, &result, &err);
    if (result == NULL)
        return sw_call_fail(call, status, _("the daemon does not answer: %s"), err.text);
    if (status != SW_STATUS_OK)
        return sw_call_fail(call, status, "%.*s", SW_STR_ARG(sw_json_text(result, "detail")));
    call->is_unfinished = !sw_json_is_true(result, "is_done");
    fprintf(call->text, "%.*s", SW_STR_ARG(sw_json_text(result, "text")));
    return status;
}

/* Gives the replaced folder, which lies at the staging path, the restored files too, and puts it
 * back. A shell or an editor that has it open would otherwise be left in a deleted folder. The
 * rules are right whether or not this succeeds. */
static void return_folder(const struct rollback *r)
{
    struct sw_arena arena = {0};
    struct sw_err err;
    bool is_good = true;

    for (size_t i = 0; is_good && i < r->present->n; i++) {
        const struct sw_bundle_file *now = &r->present->file[i];
        const struct sw_bundle_file *wanted = file_of(r->wanted, now->name);
        const char *path = sw_arena_printf(&arena, "%s/%s", r->staging.p, now->name.p).p;

        if (wanted == NULL)
            is_good = unlink(path) == 0;
        else if (!sw_str_eq(now->text, wanted->text))
            is_good = sw_file_rewrite(path, wanted->text, &err) == SW_OK;
    }
    if (is_good && write_files(r, &err) == SW_OK)
        (void)!sw_file_exchange(r->staging.p, r->folder, &err);
    sw_arena_free(&arena);
}

static enum sw_status restore_folder(struct sw_call *call, struct rollback *r, int64_t number)
{
    struct sw_err err;
    enum sw_code rc = link_folder(r, r->folder, r->staging.p, &err);
    enum sw_status status;

    if (rc == SW_OK)
        rc = write_files(r, &err);
    if (rc != SW_OK) {
        sw_file_remove_tree(r->staging.p);
        return sw_call_error(call, &err);
    }
    /* Swap the rule folder with the staging folder, which holds the restored rule files. If that
     * fails, the staging folder is left in place so that its files can be copied by hand. */
    if (sw_file_exchange(r->staging.p, r->folder, &err) != SW_OK)
        return sw_call_error(call, &err);
    status = activate(call, number);
    if (status != SW_STATUS_OK && sw_file_exchange(r->staging.p, r->folder, &err) != SW_OK)
        return sw_call_error(call, &err);
    if (status == SW_STATUS_OK && r->was_active)
        return_folder(r);
    if (status != SW_STATUS_OK || r->was_active)
        sw_file_remove_tree(r->staging.p);
    else
        sw_call_note(call, _("The files that were replaced are in %s"), r->staging.p);
    return status;
}

/* Warns that this undoes a rollback. A person is asked, and a script goes on. */
static enum sw_status confirm_return(struct sw_call *call)
{
    fputs(
        _("The last change was itself a rollback, so this activates the rules that it had undone. "
          "To go further back, give a number from `shouwang rules history`.\n"),
        stderr);
    return cli_can_ask() ? cli_ask(call, _("Continue? [y/N] ")) : SW_STATUS_OK;
}

enum sw_status cli_rules_rollback(struct sw_call *call)
{
    int64_t number = sw_arg_number(call, "activation", SW_ACTIVATION_PREVIOUS);
    struct rollback r = {.lock = -1};
    enum sw_status status = SW_STATUS_CONFLICT;
    struct sw_stored_rules stored;
    struct sw_err err;

    sw_audit_from_cli(call);
    if (number == 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("activations are numbered from 1"));
    stored = sw_call_stored_rules(call, number);
    if (stored.bundle == NULL)
        return SW_STATUS_NOT_FOUND;
    r.wanted = stored.bundle;
    r.folder = realpath(call->config->rules, NULL);
    if ((r.folder == NULL ? fail_errno(call->config->rules, &err) : lock(&r, &err)) != SW_OK) {
        status = sw_call_error(call, &err);
    } else {
        r.present = sw_bundle_load(r.folder, &err);
        if (may_replace(call, &r))
            status = stored.undoes_rollback ? confirm_return(call) : SW_STATUS_OK;
        if (status == SW_STATUS_OK)
            status = restore_folder(call, &r, stored.number);
    }
    if (status == SW_STATUS_OK && stored.undone != nullptr)
        fprintf(call->text, _("undone: %s\n"), stored.undone);
    if (status == SW_STATUS_OK)
        fprintf(call->text, _("the rule files are as in: %s\n"), stored.title);
    if (r.lock >= 0)
        close(r.lock);
    sw_bundle_free(r.present);
    sw_bundle_free(r.wanted);
    sw_buf_free(&r.staging);
    free(r.folder);
    return status;
}

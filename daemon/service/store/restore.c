/* restore.c - checks a backup, and puts it in place of the database.
 *
 * All checks come before the first change, and the old database and key are only renamed, never
 * deleted. */
#include "base/os/file.h"
#include "base/text/i18n.h"
#include "query_internal.h"
#include "service/store/backup.h"
#include <errno.h>
#include <string.h>
#include <unistd.h>

/* ---- checking a backup -------------------------------------------------------------------- */

static enum sw_code read_until(struct sw_query *q, sw_time *until, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_scan(q, QUERY_END);

    *until = sw_cursor_next(&u) && sw_get_int(&u) > 0 ? sw_get_int(&u) : 0;
    return sw_cursor_end(&u, err);
}

/* Checks the backup's pages, and sets *until to the time of its newest input. If `has_key` is set,
 * it also checks the encrypted values, unless the backup is from an earlier version and may have
 * other columns. */
static enum sw_code check(struct sw_query *q, bool has_key, sw_time *until, struct sw_err *err)
{
    enum sw_code rc = sw_query_check_pages(q, err);

    if (rc == SW_OK && has_key && !q->is_earlier)
        rc = sw_query_check_sealed(q, err);
    if (rc == SW_OK)
        rc = read_until(q, until, err);
    return rc;
}

enum sw_code sw_backup_check(const char *path, struct sw_backup_contents *out, struct sw_err *err)
{
    struct sw_query *q;
    enum sw_code rc = sw_query_open_any(&q, path, err);

    if (rc != SW_OK)
        return rc;
    rc = check(q, false, &out->until, err);
    if (rc == SW_OK) {
        struct sw_store_cursor u = sw_query_scan(q, QUERY_HAS_NAMES);

        out->has_names = sw_cursor_next(&u) && sw_get_int(&u) > 0;
        rc = sw_cursor_end(&u, err);
    }
    sw_query_close(q);
    return rc;
}

/* ---- the backup's key --------------------------------------------------------------------- */

/* Reads the fingerprint that identifies the backup's pseudonym key. A database that has no key file
 * yet holds the key itself; then *holds_key is set and the fingerprint is computed from it. */
static enum sw_code read_fingerprint(struct sw_query *q, char fingerprint[SW_FINGERPRINT_SIZE],
                                     bool *holds_key, struct sw_err *err)
{
    struct sw_store_cursor u = sw_query_cursor(q, QUERY_META);
    struct sw_hash_key key;
    bool found = false;
    enum sw_code rc = sw_cursor_read_meta(&u, "key", &key, sizeof(key), holds_key, err);

    if (rc == SW_OK && *holds_key) {
        sw_key_fingerprint(&key, fingerprint);
    } else if (rc == SW_OK) {
        u = sw_query_cursor(q, QUERY_META);
        rc = sw_cursor_read_meta(&u, SW_FINGERPRINT_NAME, fingerprint, SW_FINGERPRINT_SIZE, &found,
                                 err);
        if (rc == SW_OK && !found)
            rc = sw_fail(err, SW_EBAD, _("database %s is damaged: meta has no proper %s"), q->path,
                         "key");
    }
    explicit_bzero(&key, sizeof(key));
    return rc;
}

struct restoring {
    const struct sw_restore *r;
    struct sw_restore_done *out;
    char fingerprint[SW_FINGERPRINT_SIZE];
    /* the contents of the backup's key file */
    struct sw_key_file keys;
};

static enum sw_code find_key(struct restoring *s, struct sw_query *q, struct sw_err *err)
{
    const struct sw_restore *r = s->r;
    struct sw_err why;
    bool holds_key = false;
    enum sw_code rc = read_fingerprint(q, s->fingerprint, &holds_key, err);

    if (rc != SW_OK)
        return rc;
    sw_query_key_file(q, r->key != NULL ? r->key : r->key_file);
    if (r->key != NULL)
        return sw_key_read(r->key, s->fingerprint, r->backup, &s->keys, err);
    if (access(r->key_file, F_OK) != 0 && errno == ENOENT) {
        s->out->no_key = !holds_key;
        return SW_OK;
    }
    rc = sw_key_read(r->key_file, s->fingerprint, r->backup, &s->keys, &why);
    return rc == SW_OK ? rc
                       : sw_fail(err, rc, _("%s; name the backup's own with --key FILE"), why.text);
}

/* Opens the backup, and checks it and its key. The caller closes *q even after a failure. */
static enum sw_code open_checked(struct restoring *s, struct sw_query **q, struct sw_err *err)
{
    enum sw_code rc = sw_query_open_any(q, s->r->backup, err);

    if (rc == SW_OK)
        rc = find_key(s, *q, err);
    return rc == SW_OK ? check(*q, !s->out->no_key, &s->out->until, err) : rc;
}

enum sw_code sw_restore_check(const struct sw_restore *r, struct sw_restore_done *out,
                              struct sw_err *err)
{
    struct restoring s = {.r = r, .out = out};
    struct sw_query *q = NULL;
    enum sw_code rc;

    *out = (struct sw_restore_done){0};
    rc = open_checked(&s, &q, err);
    sw_query_close(q);
    sw_key_file_free(&s.keys);
    return rc;
}

/* ---- replacing the files ------------------------------------------------------------------ */

static enum sw_code put_key(struct restoring *s, struct sw_err *err)
{
    const struct sw_restore *r = s->r;
    struct sw_key_file there = {0};
    struct sw_buf aside = {0};
    enum sw_code rc = SW_OK;

    if (r->key == NULL)
        return SW_OK;
    sw_buf_printf(&aside, "%s.%s", r->key_file, r->suffix);
    if (sw_key_read(r->key_file, s->fingerprint, r->backup, &there, NULL) != SW_OK)
        rc = sw_file_set_aside(r->key_file, aside.p, &s->out->kept_key, err);
    sw_key_file_free(&there);
    sw_buf_free(&aside);
    if (rc == SW_OK)
        rc = sw_key_store(r->key_file, &s->keys, err);
    return rc == SW_OK ? sw_file_inherit_owner(r->key_file, 0600, r->file, err) : rc;
}

static enum sw_code put_marks(const struct sw_restore *r, struct sw_err *err)
{
    const enum sw_code rc = sw_file_replace(r->marks_file, r->marks, err);

    return rc == SW_OK ? sw_file_inherit_owner(r->marks_file, 0640, r->file, err) : rc;
}

/* Prepares a restore: checks the backup, copies it to `copy`, writes the marks, deletes the
 * snapshot and installs the backup's pseudonym key. The marks precede the database, which would
 * bring erased families back without them. The key comes last, because the daemon cannot start on
 * the current database once its key has been replaced. */
static enum sw_code make(void *ctx, const char *copy, struct sw_err *err)
{
    struct restoring *s = ctx;
    struct sw_query *q = NULL;
    enum sw_code rc = open_checked(s, &q, err);

    if (rc == SW_OK)
        rc = q->backend->copy(q->reader, copy, s->r->now, err);
    sw_query_close(q);
    if (rc == SW_OK && s->r->marks_file != NULL)
        rc = put_marks(s->r, err);
    if (rc == SW_OK && unlink(s->r->snapshot) != 0 && errno != ENOENT)
        rc = sw_fail(err, SW_EIO, "%s: %s", s->r->snapshot, _(strerror(errno)));
    return rc == SW_OK ? put_key(s, err) : rc;
}

enum sw_code sw_restore(const struct sw_restore *r, struct sw_restore_done *out, struct sw_err *err)
{
    struct restoring s = {.r = r, .out = out};
    enum sw_code rc;

    *out = (struct sw_restore_done){0};
    rc = sw_backend_for(r->database)
             ->replace(r->database, r->file, r->suffix, make, &s, &out->kept, err);
    sw_key_file_free(&s.keys);
    return rc;
}

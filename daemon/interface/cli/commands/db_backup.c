/* db_backup.c - `db backup` and `db restore`. The script shouwang-backup keeps the copies with
 * restic.
 *
 * A restore changes nothing until the copy, its key and its marks have been checked. It only
 * renames the database and the key that it replaces, and is completed by a repeat if it was
 * interrupted. */
#include "api/api.h"
#include "api/output/local_time.h"
#include "base/os/clock.h"
#include "base/os/file.h"
#include "db_internal.h"
#include "service/config/config.h"
#include "service/store/backup.h"
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { TIME_SIZE = 32, KEY_FILE_MAX = 1 << 20 };

/* Writes the county's time with its offset from UTC, as in "2026-11-21 08:30:00 +0800". The reader
 * compares it with restic's list, which is in the machine's zone. */
static const char *time_or_dash(sw_time at, char out[TIME_SIZE])
{
    const int minutes = sw_local_utc_offset(at) / 60;
    size_t n;

    if (at == 0)
        return "-";
    n = strlen(sw_local_time(at, out));
    snprintf(out + n, TIME_SIZE - n, " %+05d", minutes / 60 * 100 + minutes % 60);
    return out;
}

/* ---- the backup --------------------------------------------------------------------------- */

/* Writes the key and the marks to the files that the call names. They are read after the database,
 * so they are at least as new as its copy. */
static enum sw_code copy_key_and_marks(struct sw_call *call, const char *copy, struct sw_err *err)
{
    const struct sw_config *config = call->config;
    const struct sw_marks_places places = {config->database, config->marks, NULL};
    const char *key = sw_arg(call, "key").p;
    const char *marks = sw_arg(call, "marks").p;
    struct sw_buf text = {0};
    enum sw_code rc = SW_OK;
    bool is_found;

    if (key != NULL && (rc = sw_file_read(config->key_file, KEY_FILE_MAX, &text, err)) == SW_OK)
        rc = sw_file_replace(key, sw_buf_view(&text), err);
    sw_buf_clear(&text);
    if (rc == SW_OK && marks != NULL &&
        (rc = sw_backup_marks(copy, places, &text, &is_found, err)) == SW_OK)
        rc = sw_file_replace(marks, sw_buf_view(&text), err);
    sw_buf_free(&text);
    return rc;
}

#define BACKUP(FIELD, FIELD_IF)                                                                    \
    FIELD("file", TEXT, sw_str(path), NULL)                                                        \
    FIELD("is_empty", BOOLEAN, !contents.has_names, .description = "Nobody has been imported yet.")
const struct sw_result_type sw_db_backup_type = {SW_FIELDS(BACKUP)};

enum sw_status sw_db_backup_command(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    const char *path = sw_arg(call, "file").p;
    struct sw_backup_contents contents;
    char until[TIME_SIZE];
    struct sw_err err;

    if (config == NULL)
        return SW_STATUS_FAILED;
    umask(077);
    if (sw_backup_copy(config->database, path, &err) != SW_OK)
        return sw_call_fail(call, SW_STATUS_FAILED, _("no backup was made: %s"), err.text);
    if (sw_backup_check(path, &contents, &err) != SW_OK ||
        copy_key_and_marks(call, path, &err) != SW_OK) {
        unlink(path);
        return sw_call_fail(call, SW_STATUS_FAILED, _("no backup was made: %s"), err.text);
    }
    SW_PUT_FIELDS(sw_call_result(call), BACKUP);
    fprintf(call->text, _("%s: the county until %s, checked\n"), path,
            time_or_dash(contents.until, until));
    return SW_STATUS_OK;
}

/* ---- the restore -------------------------------------------------------------------------- */

struct restoring {
    struct sw_call *call;
    char suffix[TIME_SIZE];
    struct sw_restore r;
    struct sw_restore_done done;
    struct sw_buf marks;
    bool has_marks;
};

static bool is_taken(const struct restoring *s, const char *name, const char *extension)
{
    return access(sw_arena_printf(&s->call->arena, "%s.%s%s", name, s->suffix, extension).p,
                  F_OK) == 0;
}

/* Chooses the suffix with which the replaced files are renamed. It is a time that is not in use
 * yet, such as "2026-12-18T201507", so that repeated restores never overwrite those files. */
static void choose_suffix(struct restoring *s)
{
    time_t seconds = (time_t)(s->r.now / SW_SECOND) + sw_local_utc_offset(s->r.now);
    struct tm tm;

    do {
        strftime(s->suffix, sizeof(s->suffix), "%Y-%m-%dT%H%M%S", gmtime_r(&seconds, &tm));
        seconds++;
    } while (is_taken(s, s->r.file, "") || is_taken(s, s->r.file, "-wal") ||
             is_taken(s, s->r.key_file, ""));
}

/* Prints what the operator has to do about the hours after `until`, which the restore has lost. */
static void print_what_to_repeat(const char *until, FILE *out)
{
    fprintf(out, _("Everything after %s is lost. What to do now:\n"), until);
    fputs(_("  1. systemctl start shouwangd    for a hosted county: shouwangd@CODE\n"), out);
    fputs(_("  2. Repeat the changes of staff, and every `staff logout` and `totp reset`.\n"
            "     Until then, a cadre who left in those hours can log in.\n"),
          out);
    fputs(_("  3. shouwang token list    revoke again the tokens that were revoked.\n"), out);
    fputs(_("  4. shouwang message list --waiting    these may have been sent already.\n"
            "     shouwang message release    nothing is sent before; staff then get a text about "
            "the lost hours.\n"),
          out);
    fputs(_("  5. Ask the departments for their events and tables again (shouwang feed list); "
            "repeats count once.\n"
            "     Ask the villages for the applications, objections and calls for help again.\n"),
          out);
    fputs(_("  6. shouwang review list    confirm the running public notices again.\n"), out);
}

static void print_restored(const struct restoring *s, FILE *out)
{
    const struct sw_restore *r = &s->r;
    const char *url = s->call->config->database_url;
    char buffer[TIME_SIZE];
    const char *until = time_or_dash(s->done.until, buffer);

    fprintf(out, _("%s is the county until %s, from %s\n"), url != NULL ? url : r->file, until,
            r->backup);
    if (s->done.kept)
        fprintf(out, _("What was there is kept as %s.%s. Remove it when the county runs again.\n"),
                r->file, r->suffix);
    if (s->done.kept_key)
        fprintf(out, _("The key that was there is kept as %s.%s.\n"), r->key_file, r->suffix);
    if (s->done.no_key)
        fprintf(out,
                _("THE KEY IS MISSING: put the backup's into %s first, the service does not start "
                  "without it.\n"),
                r->key_file);
    if (!s->has_marks)
        fprintf(out,
                _("THE ERASURE MARKS ARE MISSING: families that were erased on request after %s "
                  "are back. Restore again with --marks and the newest shouwang.marks, or erase "
                  "those families again.\n"),
                until);
    print_what_to_repeat(until, out);
}

static void describe_restore(const struct restoring *s, FILE *out)
{
    char until[TIME_SIZE];

    fprintf(out,
            _("%s is intact. It would replace the database, and the county would lose everything "
              "after %s.\n"),
            s->r.backup, time_or_dash(s->done.until, until));
    if (s->done.no_key)
        fprintf(out, _("The backup's key is missing, so the service could not start.\n"));
}

#define RESTORED(FIELD, FIELD_IF) FIELD_IF(!s->has_marks, "is_missing_marks", BOOLEAN, true, NULL)
const struct sw_result_type sw_db_restore_type = {SW_FIELDS(RESTORED)};

static enum sw_status run_restore(struct restoring *s)
{
    struct sw_call *call = s->call;
    const struct sw_config *config = call->config;
    const struct sw_marks_places places = {config->database, config->marks,
                                           sw_arg(call, "marks").p};
    const bool is_dry_run = sw_call_is_dry_run(call);
    struct sw_err err;
    enum sw_code rc;

    rc = sw_backup_marks(s->r.backup, places, &s->marks, &s->has_marks, &err);
    s->r.marks_file = s->has_marks ? config->marks : NULL;
    s->r.marks = sw_buf_view(&s->marks);
    if (rc != SW_OK || (is_dry_run ? sw_restore_check : sw_restore)(&s->r, &s->done, &err) != SW_OK)
        return sw_call_fail(call, SW_STATUS_FAILED, _("nothing was restored: %s"), err.text);
    if (is_dry_run) {
        describe_restore(s, call->text);
        return sw_daemon_is_up(config, NULL)
                   ? sw_call_fail(call, SW_STATUS_CONFLICT, _("stop the daemon before a restore"))
                   : SW_STATUS_OK;
    }
    SW_PUT_FIELDS(sw_call_result(call), RESTORED);
    print_restored(s, call->text);
    return SW_STATUS_OK;
}

enum sw_status sw_db_restore_command(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    struct restoring s = {.call = call};
    enum sw_status status;

    if (config == NULL)
        return SW_STATUS_FAILED;
    s.r = (struct sw_restore){.backup = sw_arg(call, "file").p,
                              .database = config->database,
                              .file = config->database_file,
                              .snapshot = config->snapshot,
                              .key_file = config->key_file,
                              .key = sw_arg(call, "key").p,
                              .suffix = s.suffix,
                              .now = sw_realtime()};
    choose_suffix(&s);
    status = run_restore(&s);
    sw_buf_free(&s.marks);
    return status;
}

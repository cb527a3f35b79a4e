/* db_restore.c - `db restore`.
 *
 * An archive is decrypted into a scratch folder. Nothing on the machine changes until the database
 * and its key have been checked. Every file that is replaced is only renamed, and an interrupted
 * restore is completed by repeating it. */
#include "base/clock.h"
#include "base/file.h"
#include "db_internal.h"
#include "interface/api/api.h"
#include "office/report/local_time.h"
#include "service/backup/backup.h"
#include "service/delivery/gateway.h"
#include "service/store/backup.h"
#include <sys/stat.h>
#include <unistd.h>

enum { CONFIG_MAX = 16 << 20 };

struct restoring {
    struct sw_call *call;
    struct sw_arena *arena;
    const char *backup;   /* the archive, or a database file */
    const char *contents; /* the folder with the backup's files; NULL for a database file */
    struct sw_scratch scratch;
    struct sw_buf identities; /* the backup keys of all kits */
    struct sw_kit kit;        /* of the kits given with --kit, the one with the latest county key */
    /* With --settings, the backup's configuration, loaded from a copy beside the machine's. */
    struct sw_config *restored;
    const char *restored_path;
    const struct sw_config *config; /* `restored`, or else the machine's */
    char suffix[SW_DB_STAMP_SIZE];
    struct sw_restore r;
    struct sw_restore_done done;
};

static const char *join(const struct restoring *s, const char *folder, const char *name)
{
    return sw_arena_printf(s->arena, "%s/%s", folder, name).p;
}

/* Returns the backup that `named` means: itself, or the newest in a folder of backups. Returns NULL
 * if there is none. */
static const char *find_backup(const struct restoring *s, const char *named)
{
    if (!sw_file_is_folder(named))
        return access(named, F_OK) == 0 ? named : NULL;
    return sw_backups_newest(named, s->arena);
}

/* Checks whether a backup's name is more than a day ahead of the clock. */
static bool is_from_future(const char *backup)
{
    char tomorrow[SW_DB_STAMP_SIZE];

    sw_db_stamp(sw_realtime() + 86400 * SW_SECOND, tomorrow);
    return strcmp(sw_file_name(backup), tomorrow) > 0;
}

/* ---- opening the backup ------------------------------------------------------------------- */

static enum sw_code read_kits(struct restoring *s, struct sw_err *err)
{
    struct sw_kit kit;

    for (const struct sw_json *v = sw_arg_values(s->call, "kit"); v != NULL; v = v->next) {
        enum sw_code rc = sw_kit_read(v->text.p, &kit, s->arena, err);

        if (rc == SW_OK)
            rc = sw_kit_check(v->text.p, &kit, s->arena, err);
        if (rc != SW_OK)
            return rc;
        sw_buf_str(&s->identities, kit.identities);
        if (kit.county_key.n >= s->kit.county_key.n) /* each rotation lengthens the key file */
            s->kit = kit;
    }
    if (s->config != NULL &&
        sw_kit_read(sw_kit_path(s->config, s->arena), &kit, s->arena, NULL) == SW_OK)
        sw_buf_str(&s->identities, kit.identities);
    return SW_OK;
}

/* Checks whether the file begins like one that age has written, whatever its name is by now. */
static bool is_encrypted(const char *path)
{
    return sw_file_starts_with(path, SW_STR("age-encryption.org/"));
}

static enum sw_code decrypt(struct restoring *s, struct sw_err *err)
{
    const char *identities = join(s, s->scratch.path, "identities");
    enum sw_code rc;

    if (s->identities.n == 0)
        return sw_fail(err, SW_EINVALID,
                       _("%s is encrypted; fetch the recovery kit and name it with --kit FILE"),
                       s->backup);
    s->contents = join(s, s->scratch.path, "backup");
    if (mkdir(s->contents, 0700) != 0)
        return sw_backup_fail_errno(s->contents, err);
    rc = sw_file_replace(identities, sw_buf_view(&s->identities), err);
    if (rc != SW_OK)
        return rc;
    rc = sw_archive_unpack(s->backup, identities, s->contents, err);
    if (rc == SW_ENOTFOUND)
        return sw_fail(err, rc,
                       _("%s was encrypted for another recovery kit; name each of the county's "
                         "kits with --kit FILE"),
                       s->backup);
    return rc == SW_OK ? rc : sw_fail_prefix(err, _("%s is damaged or unreadable"), s->backup);
}

static enum sw_code open_backup(struct restoring *s, struct sw_err *err)
{
    enum sw_code rc = sw_scratch_open(&s->scratch, s->arena, err);

    if (rc == SW_OK)
        rc = read_kits(s, err);
    if (rc == SW_OK && is_encrypted(s->backup))
        rc = decrypt(s, err);
    s->r.backup = s->contents == NULL ? s->backup : join(s, s->contents, SW_BACKUP_DATABASE);
    s->r.key = sw_arg(s->call, "key").p;
    if (rc == SW_OK && s->r.key == NULL && s->kit.county_key.n > 0) {
        s->r.key = join(s, s->scratch.path, "key-from-recovery-kit");
        rc = sw_file_replace(s->r.key, s->kit.county_key, err);
    }
    return rc;
}

/* Loads the backup's configuration from a copy beside the machine's, so that its relative paths
 * mean the same as they will after the restore. */
static enum sw_code load_settings(struct restoring *s, struct sw_err *err)
{
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    enum sw_code rc;

    if (s->contents == NULL)
        return sw_fail(err, SW_EINVALID, _("%s is only a database and has no settings"), s->backup);
    s->restored_path = sw_arena_printf(s->arena, "%s.restoring", s->call->config_path).p;
    rc = sw_file_read(join(s, s->contents, SW_BACKUP_CONFIG), CONFIG_MAX, &text, err);
    if (rc == SW_OK)
        rc = sw_file_replace(s->restored_path, sw_buf_view(&text), err);
    if (rc == SW_OK &&
        (s->config = s->restored = sw_config_load(s->restored_path, &diag)) == NULL) {
        sw_buf_clear(&text);
        sw_diag_format(&diag, &text);
        rc = sw_fail(err, SW_EINVALID, "%s", text.p);
    }
    sw_diag_free(&diag);
    sw_buf_free(&text);
    return rc;
}

/* ---- replacing the files ------------------------------------------------------------------ */

static bool is_taken(const struct restoring *s, const char *name, const char *extension)
{
    return access(sw_arena_printf(s->arena, "%s.%s%s", name, s->suffix, extension).p, F_OK) == 0;
}

/* Chooses the suffix with which the replaced files are renamed. It is a timestamp that is not in
 * use yet, so that repeated restores never overwrite those files. */
static void choose_suffix(struct restoring *s)
{
    sw_time at = s->r.now;

    do {
        sw_db_stamp(at, s->suffix);
        at += SW_SECOND;
    } while (is_taken(s, s->r.file, "") || is_taken(s, s->r.file, "-wal") ||
             is_taken(s, s->r.key_file, "") || is_taken(s, s->call->config_path, ""));
}

static enum sw_code restore_database(struct restoring *s, struct sw_err *err)
{
    s->r.database = s->config->database;
    s->r.file = s->config->database_file;
    s->r.snapshot = s->config->snapshot;
    s->r.key_file = s->config->key_file;
    s->r.suffix = s->suffix;
    s->r.now = sw_realtime();
    choose_suffix(s);
    return (sw_call_is_dry_run(s->call) ? sw_restore_check : sw_restore)(&s->r, &s->done, err);
}

static enum sw_code install_settings(struct restoring *s, struct sw_err *err)
{
    const char *path = s->call->config_path;
    const char *aside = sw_arena_printf(s->arena, "%s.%s", path, s->suffix).p;
    enum sw_code rc = sw_settings_install(s->restored, s->contents, s->suffix, s->arena, err);
    bool was;

    if (rc == SW_OK)
        rc = sw_file_inherit_owner(s->restored_path, 0640, path, err);
    if (rc == SW_OK)
        rc = sw_file_set_aside(path, aside, &was, err);
    if (rc == SW_OK && rename(s->restored_path, path) != 0)
        rc = sw_backup_fail_errno(path, err);
    return rc == SW_OK ? sw_file_sync_folder(path, err) : rc;
}

/* Restores the erasure marks, the settings and the recovery kit. Sets *lacks_marks if the erasure
 * marks were not found. */
static enum sw_code restore_rest(struct restoring *s, bool *lacks_marks, struct sw_err *err)
{
    struct sw_buf beside = {0};
    enum sw_code rc;

    sw_file_resolve(s->backup, SW_STR("."), &beside);
    rc = sw_marks_restore(s->config, sw_buf_move(&beside, s->arena).p, lacks_marks, s->arena, err);
    if (rc == SW_OK && s->restored != NULL)
        rc = install_settings(s, err);
    if (rc == SW_OK && s->kit.county_key.n > 0)
        rc = sw_kit_adopt(s->config, &s->kit, s->suffix, s->arena, err);
    return rc;
}

/* ---- the report --------------------------------------------------------------------------- */

/* Prints which passwords the restored configuration lacks, since a backup has none. */
static void print_settings(const struct restoring *s, FILE *out)
{
    const char *path = s->call->config_path;
    struct sw_diag diag = {0};
    struct sw_buf text = {0};

    fprintf(out,
            _("The settings and rules are those of the backup; the earlier ones have .%s added to "
              "their names. A backup has no passwords: put them back until shouwang config check "
              "succeeds.\n"),
            s->suffix);
    sw_gateways_free(sw_gateways_load(s->config->gateways, s->config->profiles, &diag));
    for (const struct sw_diagnostic *d = diag.first; d != NULL; d = d->next)
        fprintf(out, "  %.*s\n", SW_STR_ARG(d->message));
    if (sw_file_read(path, CONFIG_MAX, &text, NULL) == SW_OK && strstr(text.p, SW_BACKUP_REDACTED))
        fprintf(out, _("  %s: complete the addresses that contain %s\n"), path, SW_BACKUP_REDACTED);
    sw_diag_free(&diag);
    sw_buf_free(&text);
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

static void print_restored(const struct restoring *s, bool lacks_marks, FILE *out)
{
    const struct sw_restore *r = &s->r;
    char buffer[SW_DB_STAMP_SIZE];
    const char *until = s->done.until == 0 ? "-" : sw_local_time(s->done.until, buffer);

    fprintf(out, _("%s is the county until %s, from %s\n"),
            s->config->database_url != NULL ? s->config->database_url : r->file, until, s->backup);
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
    if (s->restored != NULL)
        print_settings(s, out);
    else if (s->contents != NULL)
        fprintf(out, _("The settings and rules were not restored. On a new machine, repeat this "
                       "command with --settings before the service starts.\n"));
    if (sw_arg_values(s->call, "kit") != NULL)
        fprintf(out, _("Take the recovery kit off this machine again.\n"));
    if (lacks_marks)
        fprintf(out,
                _("THE ERASURE MARKS ARE MISSING: families that were erased on request after %s "
                  "are back. Put the file *.erasures of the backup folder beside the backup and "
                  "restore again, or erase those families again.\n"),
                until);
    print_what_to_repeat(until, out);
    if (s->restored != NULL)
        fprintf(
            out,
            _("  7. systemctl enable --now shouwang-backup.timer    a new machine makes no backups "
              "until then.\n     Set up Kannel and nginx again, if the county uses them.\n"));
}

static enum sw_status describe_restore(const struct restoring *s, FILE *out)
{
    char until[SW_DB_STAMP_SIZE];

    fprintf(out,
            _("%s is intact. It would replace the database, and the county would lose everything "
              "after %s.\n"),
            s->backup, s->done.until == 0 ? "-" : sw_local_time(s->done.until, until));
    if (s->restored != NULL)
        fprintf(out, _("The configuration and the rules would be replaced too.\n"));
    if (s->done.no_key)
        fprintf(out, _("The backup's key is missing, so the service could not start.\n"));
    if (sw_daemon_is_up(s->config, NULL))
        return sw_call_fail(s->call, SW_STATUS_CONFLICT, _("stop the daemon before a restore"));
    return SW_STATUS_OK;
}

#define RESTORED(FIELD, FIELD_IF) FIELD_IF(lacks_marks, "is_missing_marks", BOOLEAN, true, NULL)
const struct sw_result_type sw_db_restore_type = {SW_FIELDS(RESTORED)};

static enum sw_status run_restore(struct restoring *s)
{
    bool lacks_marks = false;
    struct sw_err err;
    enum sw_code rc = open_backup(s, &err);

    if (rc == SW_OK && sw_arg_flag(s->call, "settings"))
        rc = load_settings(s, &err);
    if (rc == SW_OK)
        rc = restore_database(s, &err);
    if (rc != SW_OK)
        return sw_call_fail(s->call, SW_STATUS_FAILED, _("nothing was restored: %s"), err.text);
    if (sw_call_is_dry_run(s->call))
        return describe_restore(s, s->call->text);
    if (restore_rest(s, &lacks_marks, &err) != SW_OK)
        return sw_call_fail(s->call, SW_STATUS_FAILED,
                            _("the restore is incomplete; repeat it before the service starts: %s"),
                            err.text);
    SW_PUT_FIELDS(sw_call_result(s->call), RESTORED);
    print_restored(s, lacks_marks, s->call->text);
    return SW_STATUS_OK;
}

enum sw_status sw_db_restore_command(struct sw_call *call)
{
    const char *named = sw_arg(call, "backup").p;
    struct restoring s = {.call = call, .arena = &call->arena};
    enum sw_status status;

    /* With --settings and --kit, as on a new machine, no existing configuration is needed. */
    if ((!sw_arg_flag(call, "settings") || sw_arg_values(call, "kit") == NULL) &&
        (s.config = sw_call_config(call)) == NULL)
        return SW_STATUS_FAILED;
    s.backup = find_backup(&s, sw_db_without_slash(call, named));
    if (s.backup == NULL)
        return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no backup in %s"), named);
    if (sw_file_is_folder(named) && is_from_future(s.backup))
        return sw_call_fail(call, SW_STATUS_FAILED,
                            _("%s is dated in the future and may not be the newest; check the "
                              "clock, or name the file to restore"),
                            s.backup);
    status = run_restore(&s);
    if (s.restored_path != NULL)
        unlink(s.restored_path);
    sw_scratch_close(&s.scratch);
    sw_config_free(s.restored);
    sw_buf_free(&s.identities);
    return status;
}

/* db.c - operations on the database file. They run in the CLI, so they have no time limit. */
#include "api/output/local_time.h"
#include "base/os/file.h"
#include "core/engine/state/accounts.h"
#include "db_internal.h"
#include "service/config/config.h"
#include "service/store/verify.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum { SHOWN_MAX = 20 };
/* How far `db verify` is after the pages and after the log. The other encrypted values follow. */
enum { PAGES_PERCENT = 25, LOG_PERCENT = 90 };

/* The state of one `db verify`. Its findings are printed as they come, and kept for the result. */
struct verification {
    struct sw_call *call;
    struct sw_verification contents;
    SW_ROWS(struct sw_str) wrong;
    SW_ROWS(struct sw_erased_row) erased;
};

static void on_damage(void *ctx, struct sw_str description)
{
    struct verification *v = ctx;

    *SW_ADD(v->wrong) = sw_arena_str(&v->call->arena, description);
    if (v->wrong.n <= SHOWN_MAX)
        fprintf(v->call->text, "%.*s\n", SW_STR_ARG(description));
}

/* Prints, in the output of `db verify`, that a person or household was erased on request. Such an
 * erasure explains missing data and does not count as a discrepancy. */
static void note_erased(void *ctx, const struct sw_erased_row *r)
{
    struct verification *v = ctx;
    struct sw_arena *arena = &v->call->arena;
    const struct sw_str by = sw_account_label(v->contents.engine, r->by, arena);
    char at[32];

    fprintf(v->call->text,
            r->household ? _("erased on request: a household, now %.*s, on %s by %.*s: %.*s\n")
                         : _("erased on request: a person, %.*s, on %s by %.*s: %.*s\n"),
            SW_STR_ARG(r->name), sw_local_time(r->at, at), SW_STR_ARG(by), SW_STR_ARG(r->reason));
    *SW_ADD(v->erased) = (struct sw_erased_row){.at = r->at,
                                                .household = r->household,
                                                .name = sw_arena_str(arena, r->name),
                                                .by = sw_arena_str(arena, r->by),
                                                .reason = sw_arena_str(arena, r->reason)};
}

static void on_progress(void *verification, uint64_t done, uint64_t total)
{
    sw_call_progress(((struct verification *)verification)->call, done, total);
}

/* Runs the checks that need the key: the encrypted values, and whether the daemon could start. */
static enum sw_code check_contents(struct verification *v, struct sw_query *q, struct sw_err *err)
{
    enum sw_code rc;

    v->contents =
        (struct sw_verification){.erased = note_erased, .progress = on_progress, .ctx = v};
    sw_call_stage(v->call, LOG_PERCENT);
    rc = sw_query_verify(q, &v->contents, err);
    if (rc == SW_OK && !v->contents.can_start)
        on_damage(v, sw_arena_printf(&v->call->arena,
                                     _("the service could not start from this database: %s"),
                                     v->contents.why.text));
    if (rc == SW_OK && v->contents.wrong_records > 0)
        on_damage(v, sw_arena_printf(&v->call->arena,
                                     _("%u records differ from what the departments have stated"),
                                     v->contents.wrong_records));
    return rc;
}

/* Runs all checks of `db verify` on the database at `path`, and reports each discrepancy. */
static enum sw_code check_database(struct verification *v, const char *path, const char *key_file,
                                   struct sw_err *err)
{
    struct sw_query *q;
    enum sw_code rc = sw_query_open(&q, path, err);

    if (rc != SW_OK)
        return rc;
    sw_query_key_file(q, key_file);
    sw_call_stage(v->call, PAGES_PERCENT);
    rc = sw_query_check(q, on_damage, v, err);
    if (rc == SW_OK && (rc = check_contents(v, q, err)) != SW_OK)
        on_damage(v, sw_str(_("the remaining encrypted values were not checked")));
    sw_query_close(q);
    if (rc == SW_OK && v->wrong.n == 0)
        fputs(_("the database is intact\n"), v->call->text);
    return rc;
}

static bool is_database(const char *path)
{
    return sw_file_starts_with(path, SW_STR("SQLite format 3\0"));
}

#define DISCREPANCY(FIELD, FIELD_IF) FIELD("text", TEXT, *d, NULL)
static const struct sw_result_type discrepancy_type = {SW_FIELDS(DISCREPANCY)};

static void put_discrepancies(const struct verification *v)
{
    for (size_t i = 0; i < v->wrong.n; i++) {
        const struct sw_str *d = &v->wrong.at[i];

        SW_PUT_OBJECT(sw_call_result(v->call), DISCREPANCY);
    }
}

#define ERASURE(FIELD, FIELD_IF)                                                                   \
    FIELD("name", TEXT, r->name, NULL)                                                             \
    FIELD("at", INSTANT, r->at, NULL)                                                              \
    FIELD("by", TEXT, r->by, NULL)                                                                 \
    FIELD("reason", TEXT, r->reason, NULL)                                                         \
    FIELD("is_household", BOOLEAN, r->household, NULL)
static const struct sw_result_type erasure_type = {SW_FIELDS(ERASURE)};

static void put_erasures(const struct verification *v)
{
    for (size_t i = 0; i < v->erased.n; i++) {
        const struct sw_erased_row *r = &v->erased.at[i];

        SW_PUT_OBJECT(sw_call_result(v->call), ERASURE);
    }
}

#define VERIFIED(FIELD, FIELD_IF)                                                                  \
    FIELD("discrepancies", LIST(OBJECT(discrepancy_type)), put_discrepancies(v), NULL)             \
    FIELD("erasures", LIST(OBJECT(erasure_type)), put_erasures(v), NULL)                           \
    FIELD("is_good", BOOLEAN, is_good, NULL)

static void finish(struct verification *v, bool is_good)
{
    SW_PUT_FIELDS(sw_call_result(v->call), VERIFIED);
    if (v->wrong.n > SHOWN_MAX)
        fprintf(v->call->text, _("… and %zu more\n"), (size_t)v->wrong.n - SHOWN_MAX);
    v->call->exit_code = is_good ? EXIT_SUCCESS : EXIT_FAILURE;
    free(v->wrong.at);
    free(v->erased.at);
}

static enum sw_status db_verify(struct sw_call *call)
{
    struct verification v = {.call = call};
    const char *path = sw_arg(call, "file").p;
    const char *key_file = sw_arg(call, "key_file").p;
    struct sw_err err;
    enum sw_code rc;

    if (path == NULL || (key_file == NULL && is_database(path))) {
        const struct sw_config *config = sw_call_config(call);

        if (config == NULL)
            return SW_STATUS_FAILED;
        path = path == NULL ? config->database : path;
        key_file = key_file == NULL ? config->key_file : key_file;
    }
    if (sw_backend_for(path)->is_shared || is_database(path))
        rc = check_database(&v, path, key_file, &err);
    else
        rc = sw_fail(&err, SW_EINVALID, _("%s is not a readable database"), path);
    if (rc != SW_OK)
        sw_call_error(call, &err);
    finish(&v, rc == SW_OK && v.wrong.n == 0);
    return SW_STATUS_OK;
}

#define CHECKED(FIELD, FIELD_IF) FIELD("has_county", BOOLEAN, rc == SW_OK, NULL)

static enum sw_status db_check(struct sw_call *call)
{
    const struct sw_config *config = sw_call_config(call);
    struct sw_buf report = {0};
    struct sw_err err;
    enum sw_code rc;

    if (config == NULL)
        return SW_STATUS_FAILED;
    rc = sw_backend_for(config->database)->check(config->database, &report, &err);
    if (rc == SW_OK)
        rc = sw_query_check_key(config->database, config->key_file, &err);
    if (rc != SW_OK && rc != SW_ENOTFOUND) {
        sw_buf_free(&report);
        return sw_call_fail(call, SW_STATUS_FAILED, "%s", err.text);
    }
    sw_buf_cstr(&report, rc == SW_OK ? _("the key file opens the county\n")
                                     : _("there is no county yet: start the daemon for a new one, "
                                         "or run `shouwang db restore`\n"));
    fputs(report.p, call->text);
    SW_PUT_FIELDS(sw_call_result(call), CHECKED);
    sw_buf_free(&report);
    return SW_STATUS_OK;
}

const struct sw_operation cli_db_commands[] = {
    {
        .name = "db backup",
        .is_common = true,
        .summary = N_("Write a checked copy of the database"),
        .details =
            N_("The daemon may keep running. The command shouwang-backup calls this every night, "
               "and keeps the copy, the key, the marks and the settings with restic."),
        .args = SW_ARGS(
            {"file", "FILE", N_("a new file"), .is_required = true, .is_positional = true},
            {"key", "FILE", N_("also copy the key, without which the database cannot be read"),
             .type = SW_ARG_TEXT},
            {"marks", "FILE", N_("also copy the marks, which record erasures and used numbers"),
             .type = SW_ARG_TEXT}),
        .example = "copy.db",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_db_backup_command,
        .result = &sw_db_backup_type,
    },
    {
        .name = "db restore",
        .is_common = true,
        .summary = N_("Replace the database by a backup, while the daemon is stopped"),
        .details =
            N_("To restore a nightly backup, run shouwang-backup restore, which calls this."),
        .args = SW_ARGS(
            {"file", "FILE", N_("a copy of the database"), .is_required = true,
             .is_positional = true},
            {"key", "FILE", N_("the copy's key, if this machine lacks it"), .type = SW_ARG_TEXT},
            {"marks", "FILE",
             N_("the newest marks, if this machine lacks them; later erasures are then repeated"),
             .type = SW_ARG_TEXT}),
        .example = "copy.db",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_db_restore_command,
        .result = &sw_db_restore_type,
        .dry_run = sw_db_restore_command,
    },
    {
        .name = "db check",
        .is_common = true,
        .summary = N_("Check that the daemon can use the configured database"),
        .details = N_(
            "It tries every statement and the key file, and on PostgreSQL also the login, "
            "privileges, encoding and locks. It changes nothing, and the daemon may keep running."),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = db_check,
        .result = SW_RESULT(CHECKED),
    },
    {
        .name = "db verify",
        .is_common = true,
        .summary = N_("Check the database for damage"),
        .details = N_(
            "A database is checked by the checksum of every page, by decrypting every "
            "value, and by loading it as the daemon would. A check that cannot be made counts "
            "as a failure. This finds damage, but not rows that somebody has deleted on purpose."),
        .args =
            SW_ARGS({"file", "FILE", N_("a database; by default the configured one"),
                     .is_positional = true},
                    {"key_file", "FILE", N_("the database's key; by default the configured one"),
                     .type = SW_ARG_TEXT}),
        .example = "",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = db_verify,
        .result = SW_RESULT(VERIFIED),
    },
    {0},
};

/* event_import.c - `event import`: imports the tables that are named, or watches an inbox. */
#include "config/config.h"
#include "event_upload.h"
#include <shouwang/base/cell.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/file.h>
#include <shouwang/base/log.h>
#include <shouwang/engine/engine.h>
#include <shouwang/import/register_table.h>
#include <shouwang/report/local_time.h>
#include <sys/stat.h>

enum { WAIT_SECONDS = 10 };

struct importer {
    struct sw_call *call;
    struct sw_upload upload;
    /* the county's schema.yaml; NULL if there is no configuration or the schema has errors */
    struct sw_schema *schema;
    struct sw_layouts layouts;
    bool has_layouts;
    /* the time given with --as-of, at which the tables' data was valid; 0 if it was not given */
    sw_time as_of;
};

/* Loads the schema of the configured rule folder and prints its diagnostics. */
static void load_schema(struct importer *im)
{
    struct sw_diag diag = {0};
    struct sw_buf path = {0};

    if (sw_call_config(im->call) == NULL)
        return;
    sw_buf_printf(&path, "%s/schema.yaml", im->call->config->rules);
    im->schema = sw_schema_load(path.p, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    sw_buf_free(&path);
}

/* Loads the descriptions of departments' spreadsheets (layouts) on first use, and prints their
 * diagnostics. Returns whether they are usable. */
static bool load_layouts(struct importer *im)
{
    struct sw_diag diag = {0};

    if (!im->has_layouts && im->schema != NULL)
        im->has_layouts = sw_layouts_load(im->call->config->rules, im->schema, &im->layouts, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    return im->has_layouts;
}

static void free_importer(struct importer *im)
{
    sw_layouts_free(&im->layouts);
    sw_schema_free(im->schema);
}

/* Asks the daemon whether it trusts this machine's clock. Returns false, after printing an error,
 * if it does not, because imported register rows would get a wrong date. The daemon's answer goes
 * into a temporary arena, because `event import --watch` calls this for as long as it runs. */
static bool is_clock_trusted(struct sw_call *call)
{
    struct sw_arena saved = call->arena;
    struct sw_json *status = NULL;
    struct sw_err err;
    int64_t offset = 0;
    char now[32];

    call->arena = (struct sw_arena){0};
    if (call->config != NULL && sw_call_daemon(call, "status", NULL, &status, &err) == SW_STATUS_OK)
        sw_str_int(sw_json_word(sw_json_get(status, "store"), "clock_off_s"), &offset);
    sw_arena_free(&call->arena);
    call->arena = saved;
    if (offset != 0)
        sw_call_fail(call, SW_STATUS_CONFLICT,
                     _("this machine's clock says %s, which the daemon does not believe; set the "
                       "clock and try again, or, if it is right, `shouwang clock confirm`"),
                     sw_local_time(sw_realtime(), now));
    return offset == 0;
}

/* ---- files and folders that are named ----------------------------------------------------- */

/* Imports one file. Returns false if the remaining files should not be tried. */
static bool import_file(struct importer *im, const char *path)
{
    struct sw_call *call = im->call;
    struct sw_import_job job = {.path = path,
                                .name = sw_file_name(path),
                                .feed = sw_arg(call, "feed").p,
                                .as_of = im->as_of,
                                .backfill = sw_arg_flag(call, "backfill")};
    bool is_register = sw_job_is_register(&job);
    enum sw_import_outcome outcome;
    struct sw_buf bytes = {0};
    struct sw_err err;
    bool had_bar;

    if (!is_register && call->config == NULL)
        sw_call_fail(
            call, SW_STATUS_FAILED,
            _("%s: a department's table needs the configuration, which names the rule folder"),
            path);
    if (!is_register && !load_layouts(im))
        return false;
    if (sw_file_read(path, SW_IMPORT_FILE_MAX, &bytes, &err) != SW_OK) {
        sw_call_error(call, &err);
        return false;
    }
    if (!is_register)
        job.rejected_path = job.rejected_label =
            sw_arena_printf(&call->arena, "%s.rejected.csv", path).p;
    job.bytes = sw_buf_view(&bytes);
    sw_upload_begin_bar(&im->upload, job.name, job.bytes);
    outcome = sw_upload_table(&im->upload, im->schema, &im->layouts, &job);
    had_bar = sw_upload_end_bar(&im->upload, outcome != SW_IMPORT_INTERRUPTED);
    if (outcome == SW_IMPORT_UNUSABLE ||
        !(im->upload.is_quiet || (had_bar && is_register && outcome == SW_IMPORT_COMPLETE)))
        fwrite(job.report.p, 1, job.report.n, stderr);
    sw_buf_free(&job.report);
    sw_buf_free(&bytes);
    if (outcome == SW_IMPORT_UNUSABLE || outcome == SW_IMPORT_REFUSED)
        call->exit_code = 1;
    /* Stop after an interruption, and after an unusable register table, because later tables refer
     * to its rows. */
    return outcome != SW_IMPORT_INTERRUPTED && !(is_register && outcome == SW_IMPORT_UNUSABLE);
}

static bool has_table_extension(const char *path)
{
    const char *dot = strrchr(path, '.');

    return dot != NULL && (strcmp(dot, ".csv") == 0 || strcasecmp(dot, ".xlsx") == 0);
}

/* Imports the tables in the folder `dir` that fill the register, in an order in which each table
 * follows those that it refers to. */
static bool import_folder(struct importer *im, const char *dir)
{
    struct sw_err err;
    char **paths;
    size_t n;
    bool good = true;
    bool any = false;

    if (sw_file_list(dir, "", &paths, &n, &err) != SW_OK) {
        sw_call_error(im->call, &err);
        return false;
    }
    for (int kind = 0; kind < SW_REGISTER_KINDS; kind++) {
        for (size_t i = 0; i < n && good; i++) {
            if (sw_register_kind(sw_file_name(paths[i])) == kind && has_table_extension(paths[i])) {
                any = true;
                good = import_file(im, paths[i]);
            }
        }
    }
    sw_file_list_free(paths, n);
    if (!any)
        sw_call_fail(im->call, SW_STATUS_NOT_FOUND, _("%s: no tables here"), dir);
    return good && any;
}

/* Stores the value of --as-of, the time at which the imported tables were valid, in im->as_of.
 * Without that option, checks instead that the daemon trusts this machine's clock. Returns false
 * after printing an error. */
static bool choose_time(struct importer *im)
{
    const struct sw_zone *zone = im->schema == NULL ? NULL : im->schema->zone;
    struct sw_str typed = sw_arg(im->call, "as_of");
    sw_time time_of_day;
    sw_day day;

    if (typed.n == 0)
        return is_clock_trusted(im->call);
    if (sw_cell_date(typed, zone, &day, &time_of_day)) {
        im->as_of = sw_zone_midnight(zone, day) + time_of_day;
        return true;
    }
    sw_call_fail(im->call, SW_STATUS_INVALID,
                 _("--as-of takes a date such as 2024-03-14, or 2024-03-14T15:00:00+08:00"));
    return false;
}

static enum sw_status import_paths(struct sw_call *call, const struct sw_json *path)
{
    struct importer im = {.call = call};
    bool good;

    if (!sw_upload_open(&im.upload, call,
                        (struct sw_publisher_conf){.backfill = sw_arg_flag(call, "backfill")}))
        return SW_STATUS_FAILED;
    im.upload.is_quiet = sw_arg_flag(call, "quiet");
    load_schema(&im);
    for (good = choose_time(&im); good && path != NULL; path = path->next) {
        struct stat st;
        bool is_folder =
            sw_arg(call, "feed").n == 0 && stat(path->text.p, &st) == 0 && S_ISDIR(st.st_mode);

        good = (is_folder ? import_folder : import_file)(&im, path->text.p);
    }
    sw_upload_finish(&im.upload);
    free_importer(&im);
    return good ? SW_STATUS_OK : SW_STATUS_FAILED;
}

/* ---- the inbox ---------------------------------------------------------------------------- */

/* Imports one file from the watched inbox folder and returns the outcome. It loads the schema and
 * the spreadsheet layouts each time, so that changes to them need no restart. */
static enum sw_import_outcome import_from_inbox(void *call, struct sw_import_job *job)
{
    struct importer im = {.call = call};
    enum sw_import_outcome outcome = SW_IMPORT_INTERRUPTED;

    if (sw_job_is_register(job) && !is_clock_trusted(call))
        return outcome;
    load_schema(&im);
    if (load_layouts(&im) &&
        sw_upload_open(&im.upload, call, (struct sw_publisher_conf){.backfill = false})) {
        im.upload.resends_lost = true;
        outcome = sw_upload_table(&im.upload, im.schema, &im.layouts, job);
        sw_publisher_close(im.upload.publisher);
    }
    free_importer(&im);
    return outcome;
}

/* Stores the times that the daemon reports after its database was restored from a backup: `at`,
 * when the restore happened, and `from`, since when events may be lost. Files imported since then
 * can thus be imported again. A restore long ago is ignored, because importing old tables again
 * would undo newer changes to the register. */
static void on_restored(void *ctx, sw_time at, sw_time from)
{
    sw_time **out = ctx;

    if (sw_realtime() - at < SW_RESTORE_REMINDER_PERIOD) {
        *out[0] = at;
        *out[1] = from;
    }
}

static bool find_restore(void *call, sw_time *at, sw_time *from, struct sw_err *err)
{
    const struct sw_publisher_conf conf = {.endpoint = sw_upload_endpoint(call),
                                           .patience = 5 * SW_SECOND,
                                           .ctx = (sw_time *[]){at, from},
                                           .restored = on_restored};
    struct sw_publisher *p = NULL;
    bool good = sw_publisher_open(&p, &conf, err) == SW_OK && sw_publisher_greet(p, err) == SW_OK;

    sw_publisher_close(p);
    return good;
}

static void announce_lost(void *call, sw_time at, sw_time from, size_t n)
{
    char text[2][32];

    (void)call;
    fputs(sw_log_priority(SW_LOG_WARN), stderr);
    fprintf(stderr,
            _("a backup of %s was restored on %s: %zu files that came between are taken again\n"),
            sw_local_time(from, text[0]), sw_local_time(at, text[1]), n);
}

static enum sw_status watch(struct sw_call *call, const struct sw_json *dir)
{
    struct sw_inbox_conf conf = {.wait = sw_arg_number(call, "wait", WAIT_SECONDS),
                                 .ctx = call,
                                 .import = import_from_inbox,
                                 .find_restore = find_restore,
                                 .announce_lost = announce_lost};
    struct sw_err err;

    if (sw_call_config(call) == NULL || sw_upload_endpoint(call) == NULL)
        return SW_STATUS_FAILED;
    conf.dir = dir != NULL ? dir->text.p : call->config->inbox;
    if (conf.dir == NULL)
        return sw_call_fail(call, SW_STATUS_FAILED,
                            _("which folder? name one, or set inbox: in the configuration"));
    return sw_inbox_watch(&conf, &err) == SW_OK ? SW_STATUS_OK : sw_call_error(call, &err);
}

enum sw_status sw_event_import(struct sw_call *call)
{
    const struct sw_json *path = sw_arg_values(call, "paths");
    bool watches = sw_arg_flag(call, "watch");

    if (watches ? path != NULL && path->next != NULL : path == NULL)
        return sw_call_fail(
            call, SW_STATUS_BAD_ARGUMENTS,
            _("name at least one file or folder, or --watch and at most one folder"));
    return watches ? watch(call, path) : import_paths(call, path);
}

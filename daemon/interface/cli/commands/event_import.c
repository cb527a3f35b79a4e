/* event_import.c - `event import`: sends the files that are named to the daemon, and prints what
 * became of their rows. */
#include "api/output/progress_bar.h"
#include "api/output/result_table.h"
#include "base/crypto/crypt.h"
#include "base/os/file.h"
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include "event_import_internal.h"
#include "event_upload_internal.h"
#include "office/messages/messages.h"
#include "office/tables/tables.h"
#include "service/config/config.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

enum { PATIENCE_SECONDS = 60 };

struct importer {
    struct sw_call *call;
    struct sw_publisher_counts total;
    struct sw_str parts; /* the numbers of the uploads so far, with commas */
    bool has_doubts;     /* a part of some file is not read */
    bool is_whole;       /* the next upload completes the whole list */
};

/* ---- the report --------------------------------------------------------------------------- */

static void draw_progress(const struct sw_json *record)
{
    bool is_receiving = sw_str_is(sw_transfer_state(record), "receiving");
    int64_t done = sw_json_int(record, "stored_count") + sw_json_int(record, "repeated_count") +
                   sw_json_int(record, "refused_count");

    sw_progress_bar_show(sw_json_text(record, "name"),
                         (uint64_t)(is_receiving ? sw_json_int(record, "received_bytes") : done),
                         (uint64_t)sw_json_int(record, is_receiving ? "size_bytes" : "row_count"));
}

/* Appends a value of an enumeration in the current language. */
static void put_choice(struct sw_buf *report, const char *before, const struct sw_json *value)
{
    sw_buf_cstr(report, before);
    sw_buf_str(report, sw_json_text(value, sw_speaks_chinese() ? "label" : "name"));
}

static void put_family(struct sw_buf *report, const struct sw_json *entry)
{
    const struct sw_json *household = sw_json_get(entry, "household");

    sw_buf_printf(report, "  %.*s %.*s %.*s", SW_STR_ARG(sw_json_text(household, "id")),
                  SW_STR_ARG(sw_json_text(household, "name")),
                  SW_STR_ARG(sw_json_text(sw_json_get(entry, "area"), "full_name")));
    for (const struct sw_json *c = sw_json_first(entry, "consequences"); c != NULL; c = c->next)
        put_choice(report, "  ", c);
    if (sw_json_get(entry, "level") != NULL) {
        put_choice(report, "  ", sw_json_get(entry, "level_before"));
        put_choice(report, " → ", sw_json_get(entry, "level"));
    }
    sw_buf_printf(report, "  %.*s\n", SW_STR_ARG(sw_json_text(entry, "detail")));
}

const struct sw_json *sw_transfer_put_preview(struct sw_call *call, const char *path,
                                              const struct sw_json *record, struct sw_buf *report)
{
    const struct sw_str id = sw_json_word(record, "upload");
    struct sw_json *page;
    struct sw_err err;

    if (sw_call_daemon(call, "upload preview",
                       SW_OBJECT(call, {"upload", id}, {"limit", SW_STR("20")}), &page,
                       &err) != SW_STATUS_OK) {
        sw_buf_printf(report, "%s: %s\n", path, err.text);
        return NULL;
    }
    sw_buf_printf(report, _("%s: %lld families would change"), path,
                  (long long)sw_json_int(page, "total"));
    if (call->op->handler != sw_feed_try) /* which has its upload deleted */
        sw_buf_printf(report, _("; to list all: shouwang upload preview %.*s"), SW_STR_ARG(id));
    sw_buf_char(report, '\n');
    for (const struct sw_json *e = sw_json_first(page, "items"); e != NULL; e = e->next)
        put_family(report, e);
    return sw_json_get(page, "items");
}

static void put_refusals(struct sw_buf *report, const char *path, const struct sw_json *record)
{
    long long unlisted = sw_json_int(record, "refused_count");

    if (unlisted > 0 && sw_json_is_true(record, "is_bad_news"))
        sw_buf_printf(report,
                      _("%s: %lld rows that report trouble are refused, and raise no alert until "
                        "they are corrected\n"),
                      path, unlisted);
    for (const struct sw_json *r = sw_json_first(record, "refusals"); r != NULL; r = r->next) {
        struct sw_str sheet = sw_json_text(r, "sheet");
        struct sw_str reason = sw_json_text(r, "reason");

        if (reason.n == 0)
            reason = sw_str(_("refused; `shouwang upload show` gives the reason"));
        sw_buf_printf(report, "%s:%.*s%s%lld: %.*s\n", path, SW_STR_ARG(sheet),
                      sheet.n > 0 ? ":" : "", (long long)sw_json_int(r, "line"),
                      SW_STR_ARG(reason));
        unlisted--;
    }
    if (unlisted > 0)
        sw_buf_printf(report, _("%s: … and %zu more\n"), path, (size_t)unlisted);
}

void sw_transfer_put_remarks(struct sw_buf *report, const char *path, const struct sw_json *record)
{
    const long long outdated = sw_json_int(record, "outdated_count");
    const long long similar = sw_json_int(record, "similar_count");
    const long long misnamed = sw_json_int(record, "misnamed_count");

    if (misnamed > 0)
        sw_buf_printf(report,
                      _("%s: %lld rows have one person's name and another's identity number, and "
                        "wait in `shouwang match list`\n"),
                      path, misnamed);
    for (const struct sw_json *d = sw_json_first(record, "doubts"); d != NULL; d = d->next)
        sw_buf_printf(report, "%s: %.*s\n", path, SW_STR_ARG(d->text));
    if (sw_json_is_true(record, "can_be_matched"))
        sw_buf_printf(report,
                      _("%s: to have that read, rename its titles, or match its columns on the "
                        "workbench's upload page\n"),
                      path);
    put_refusals(report, path, record);
    if (outdated > 0)
        sw_buf_printf(report,
                      _("%s: %lld rows are older than the stored ones, and are left out; if the "
                        "table is newer, give its date with --as-of\n"),
                      path, outdated);
    if (similar > 0)
        sw_buf_printf(report,
                      _("%s: %lld rows may be stored already, and count as well; if they are the "
                        "same bills, cancel or retract the file and import it with --corrects\n"),
                      path, similar);
    for (const struct sw_json *r = sw_json_first(record, "remarks"); r != NULL; r = r->next)
        sw_buf_printf(report, "%s: %.*s\n", path, SW_STR_ARG(r->text));
    for (const struct sw_json *r = sw_json_first(record, "example_lines"); r != NULL; r = r->next)
        sw_buf_printf(report, "%.*s\n", SW_STR_ARG(r->text));
}

static void put_report(struct sw_call *call, const char *path, const struct sw_json *record,
                       struct sw_buf *report)
{
    sw_transfer_put_remarks(report, path, record);
    if (sw_str_is(sw_transfer_state(record), "ready")) {
        sw_transfer_put_preview(call, path, record, report);
        sw_buf_printf(report,
                      _("%s: %lld rows, of which %lld will be refused. Nothing is stored yet; to "
                        "import them: shouwang upload confirm %lld\n"),
                      path, (long long)sw_json_int(record, "row_count"),
                      (long long)sw_json_int(record, "refused_count"),
                      (long long)sw_json_int(record, "upload"));
        return;
    }
    sw_transfer_put_counts(report, path, record);
    if (sw_json_int(record, "refused_count") > 0)
        sw_buf_printf(report, _("%s: to export the refused rows: shouwang event refused-rows\n"),
                      path);
}

/* Prints the recipients of the alerts that followed an import. */
static void print_notified(const char *path, const struct sw_json *record)
{
    const struct sw_json *notified = sw_json_get(record, "notified");
    const long long cases = sw_json_int(notified, "case_count");

    if (cases > 0 || sw_json_is_true(notified, "is_evaluating"))
        fprintf(stderr,
                _("%s: cases with a new alert so far: %lld; to follow them: shouwang upload show "
                  "%lld\n"),
                path, cases, (long long)sw_json_int(record, "upload"));
    else if (notified != NULL && !sw_json_is_true(record, "is_register") &&
             sw_json_int(record, "refused_count") + sw_json_int(record, "doubt_count") == 0)
        fprintf(stderr, _("%s: no new alert, so no cadre was notified\n"), path);
    if (cases > 0)
        sw_text_table_print(sw_result_table(&sw_notification_total_type,
                                            sw_json_get(notified, "notification_totals"), false),
                            stderr);
}

/* Prints what became of a file and adds it to the totals. Returns false if it was not imported. */
static bool report(struct importer *im, const char *path, const struct sw_json *record)
{
    struct sw_call *call = im->call;
    struct sw_str state = sw_transfer_state(record);
    struct sw_str error = sw_json_text(record, "error");
    bool is_done = sw_str_is(state, "done");
    struct sw_buf text = {0};

    if (is_done || sw_str_is(state, "ready"))
        put_report(call, path, record, &text);
    else
        sw_buf_printf(&text, "%s: %.*s\n", path, SW_STR_ARG(error.n > 0 ? error : state));
    if (sw_json_is_true(record, "is_unknown_table"))
        sw_buf_printf(&text,
                      _("%s: to have it read, match its columns on the workbench's upload page, or "
                        "draft a layout: shouwang feed try %s\n"),
                      path, path);
    if (!is_done || !sw_arg_flag(call, "quiet") || sw_json_int(record, "doubt_count") > 0)
        fwrite(text.p, 1, text.n, stderr);
    if (!sw_arg_flag(call, "quiet"))
        print_notified(path, record);
    sw_buf_free(&text);
    im->total.stored += (uint64_t)sw_json_int(record, "stored_count");
    im->total.waiting += (uint64_t)sw_json_int(record, "pending_count");
    im->total.repeated += (uint64_t)sw_json_int(record, "repeated_count");
    im->total.refused += (uint64_t)sw_json_int(record, "refused_count");
    im->parts =
        sw_arena_printf(&call->arena, "%.*s%s%lld", SW_STR_ARG(im->parts),
                        im->parts.n > 0 ? "," : "", (long long)sw_json_int(record, "upload"));
    is_done |= sw_str_is(state, "ready") && sw_arg_flag(call, "dry_run");
    im->has_doubts |= sw_json_int(record, "doubt_count") > 0;
    if (!is_done)
        call->exit_code = 1;
    return is_done;
}

/* ---- files and folders -------------------------------------------------------------------- */

enum sw_code sw_transfer_open(const char *path, struct sw_transfer *t)
{
    struct sw_buf bytes = {0};
    enum sw_code rc = SW_OK;

    t->fd = sw_file_is_regular(path) ? open(path, O_RDONLY | O_CLOEXEC)
                                     : memfd_create("table", MFD_CLOEXEC);
    if (t->fd >= 0 && !sw_file_is_regular(path) &&
        (rc = sw_file_read(path, SW_IMPORT_FILE_MAX, &bytes, &t->err)) == SW_OK)
        rc = sw_file_write_all(t->fd, bytes.p, bytes.n, &t->err);
    sw_buf_free(&bytes);
    if (t->fd < 0 || fstat(t->fd, &t->st) != 0)
        return sw_fail(&t->err, SW_EIO, "%s: %s", path, _(strerror(errno)));
    return S_ISDIR(t->st.st_mode) ? sw_fail(&t->err, SW_EIO, "%s: %s", path, _(strerror(EISDIR)))
                                  : rc;
}

/* Opens a file that a department has put into its folder. A link is refused, because it could lead
 * to a file that the department may not read. */
static enum sw_code open_dropped_file(const char *path, struct sw_transfer *t)
{
    t->fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    if (t->fd < 0 ? errno != ELOOP : fstat(t->fd, &t->st) != 0)
        return sw_fail(&t->err, SW_EIO, "%s: %s", path, _(strerror(errno)));
    if (t->fd < 0 || !S_ISREG(t->st.st_mode) || t->st.st_nlink != 1)
        return sw_fail(&t->err, SW_EINVALID,
                       _("%s: --from reads no links, folders or special files"), path);
    return SW_OK;
}

/* Imports one file, or an empty one if `file` is NULL. Returns false if the remaining files should
 * not be tried: after an error, or after a register table that was not imported, because later
 * tables refer to its rows. */
static bool import_file(struct importer *im, const char *file)
{
    const char *path = file != NULL ? file : _("the whole list");
    struct sw_call *call = im->call;
    const struct sw_str from = sw_arg(call, "from");
    struct sw_transfer t = {
        .args = SW_OBJECT(call, {"key", sw_random_hex(&call->arena, 16)},
                          {"name", sw_charset_file_name(path, &call->arena)},
                          {"feed", sw_arg(call, "feed")}, {"as_of", sw_arg(call, "as_of")},
                          {"backfill", sw_arg(call, "backfill")},
                          {"corrects", sw_arg(call, "corrects")}, {"folder", from},
                          {"whole", im->is_whole ? sw_arg(call, "whole") : SW_STR("")},
                          {"with", im->is_whole ? im->parts : SW_STR("")},
                          {"confirm", sw_str(sw_arg_flag(call, "dry_run") ? "false" : "true")}),
        .patience = PATIENCE_SECONDS,
        .progress = draw_progress};
    bool good;

    sw_progress_bar_show(sw_json_text(t.args, "name"), 0, 0);
    good = (from.n > 0 ? open_dropped_file : sw_transfer_open)(file != NULL ? file : "/dev/null",
                                                               &t) == SW_OK &&
           sw_transfer_run(call, &t) == SW_STATUS_OK;
    if (t.fd >= 0)
        close(t.fd);
    sw_progress_bar_hide();
    if (!good) {
        sw_call_fail(call, SW_STATUS_FAILED, "%s", t.err.text);
        return false;
    }
    return report(im, path, t.record) || sw_arg(call, "feed").n > 0 || from.n > 0 ||
           sw_register_kind(sw_file_name(path)) == SW_REGISTER_KINDS;
}

static bool has_table_extension(const char *path)
{
    const char *dot = strrchr(path, '.');

    return dot != NULL && (strcmp(dot, ".csv") == 0 || strcasecmp(dot, ".xlsx") == 0 ||
                           strcasecmp(dot, ".xls") == 0);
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

/* Declares that the uploads so far are the whole list, if all of them are imported. */
static bool close_list(struct importer *im)
{
    struct sw_call *call = im->call;

    im->is_whole = true;
    if (sw_arg_values(call, "paths") == NULL ||
        (call->exit_code == 0 && !sw_arg_flag(call, "dry_run")))
        return import_file(im, NULL);
    sw_call_note(call,
                 _("nothing ends yet; once all parts are imported: shouwang event import --whole "
                   "%s --with %s"),
                 sw_arg(call, "whole").p, im->parts.p);
    return true;
}

enum sw_status sw_event_import(struct sw_call *call)
{
    const struct sw_json *path = sw_arg_values(call, "paths");
    struct importer im = {.call = call, .parts = sw_arg(call, "with")};
    bool good = true;

    if (path == NULL && im.parts.n == 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("name at least one file or folder"));
    if (sw_arg(call, "whole").n > 0 ? sw_arg(call, "from").n > 0 : im.parts.n > 0)
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("--with needs --whole, which cannot be combined with --from"));
    if (sw_call_config(call) == NULL)
        return SW_STATUS_FAILED;
    im.is_whole = path != NULL && path->next == NULL && !sw_file_is_folder(path->text.p);
    for (; good && path != NULL; path = path->next) {
        bool is_folder = sw_arg(call, "feed").n == 0 && sw_arg(call, "from").n == 0 &&
                         sw_file_is_folder(path->text.p);

        good = (is_folder ? import_folder : import_file)(&im, path->text.p);
    }
    if (good && !im.is_whole && sw_arg(call, "whole").n > 0)
        good = close_list(&im);
    sw_upload_summarise(call, &im.total);
    if (im.has_doubts)
        call->exit_code = 1;
    return good ? SW_STATUS_OK : SW_STATUS_FAILED;
}

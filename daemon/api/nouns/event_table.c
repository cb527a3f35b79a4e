/* event_table.c - sends the rows of one table to the daemon and reports what happened to them.
 * Refused rows are reported by line and written to a table of their own. */
#include "event_upload.h"
#include <errno.h>
#include <shouwang/base/clock.h>
#include <shouwang/base/file.h>
#include <shouwang/base/hash.h>
#include <shouwang/base/mem.h>
#include <shouwang/import/register_table.h>
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/event.h>
#include <stdlib.h>
#include <unistd.h>

enum { LINES_REPORTED = 1000 };

struct table_run {
    struct sw_upload *upload;
    struct sw_import_job *job;
    /* the department's table that is being imported; NULL for a register table */
    struct sw_table *table;
    /* the register table that is being imported; NULL for a department's table */
    struct sw_register_table *register_table;
    struct sw_arena arena;
    uint64_t rows; /* data rows read so far */
    struct sw_refused_row *refused;
    size_t n_refused, cap;
    /* how many of the table's rows the daemon stored, already had or refused; set after the last
     * row */
    struct sw_publisher_counts counts;
    /* True once the daemon has answered all rows of the imported table. A refusal after that
     * concerns an extra event, such as the one that marks the end of the import, and not a row. */
    bool are_rows_answered;
};

bool sw_job_is_register(const struct sw_import_job *job)
{
    return job->feed == NULL && sw_register_kind(job->name) != SW_REGISTER_KINDS;
}

/* ---- rows --------------------------------------------------------------------------------- */

static void add_refused(struct table_run *r, uint32_t line, struct sw_str why)
{
    r->refused = sw_grow(r->refused, &r->cap, r->n_refused + 1, sizeof(*r->refused));
    r->refused[r->n_refused++] = (struct sw_refused_row){line, sw_arena_str(&r->arena, why)};
}

/* Records that the daemon refused the table row on this line. If the reason is a reused event id,
 * the explanation names the columns from which the id is computed, such as the household number and
 * the date, because a clerk never sees the id itself. */
static void on_refused(void *ctx, uint64_t line, struct sw_str reason, struct sw_str text)
{
    struct table_run *r = ctx;
    const struct sw_layout *l = r->table == NULL ? NULL : sw_table_facts(r->table)->layout;
    struct sw_buf key = {0};
    struct sw_buf why = {0};

    for (size_t i = 0; l != NULL && i < l->n_keys && sw_str_is(reason, "reused_id"); i++)
        sw_buf_printf(&key, "%s%.*s", i == 0 ? "" : "、",
                      SW_STR_ARG(l->column[l->key_column[i]].label));
    if (key.n > 0)
        sw_buf_printf(
            &why,
            _("a row with the same %.*s came in an earlier list and said something else; a "
              "correction takes the old row back and has a key of its own, and long "
              "numbers that Excel has cut are to be exported as text (文本)"),
            SW_STR_ARG(sw_buf_view(&key)));
    else
        sw_buf_printf(&why, "%.*s (%.*s)", SW_STR_ARG(text), SW_STR_ARG(reason));
    if (r->are_rows_answered)
        sw_buf_printf(&r->job->report, "%s: %s\n", r->job->path, why.p);
    else
        add_refused(r, (uint32_t)line, sw_buf_view(&why));
    sw_buf_free(&key);
    sw_buf_free(&why);
}

/* Sends the table's rows to the daemon as events, and counts the outcomes. Returns true if all rows
 * were sent and answered. */
static bool send_rows(struct table_run *r)
{
    struct sw_publisher_counts start;
    struct sw_buf text = {0};
    uint32_t line;
    bool good = true;

    sw_publisher_count(r->upload->publisher, &start);
    while (good) {
        enum sw_row row = r->table != NULL
                              ? sw_table_next(r->table, &line, &text)
                              : sw_register_table_next(r->register_table, &line, &text);

        if (row == SW_ROW_END)
            break;
        r->rows++;
        if (row == SW_ROW_EVENT) {
            good = sw_upload_send(r->upload, sw_buf_view(&text), line);
        } else {
            r->upload->refused++;
            add_refused(r, line, sw_buf_view(&text));
        }
        good = good && (r->job->stop == NULL || *r->job->stop == 0);
    }
    sw_buf_free(&text);
    r->are_rows_answered = good && sw_upload_flush(r->upload);
    sw_publisher_count(r->upload->publisher, &r->counts);
    r->counts.stored -= start.stored;
    r->counts.repeated -= start.repeated;
    r->counts.waiting -= start.waiting;
    r->counts.refused = r->n_refused;
    return r->are_rows_answered;
}

/* ---- generated events about the table's feed ---------------------------------------------- */

static void begin_feed_event(struct table_run *r, struct sw_jw *w, struct sw_str id,
                             const char *type)
{
    struct sw_str feed = sw_table_facts(r->table)->layout->stream->feed;

    sw_cloudevent_begin(w, id, sw_arena_printf(&r->arena, SW_TABLE_SOURCE "%.*s", SW_STR_ARG(feed)),
                        sw_str(type), sw_arena_printf(&r->arena, "feed/%.*s", SW_STR_ARG(feed)));
}

/* Closes the JSON of the event that is being written to `w`, sends it to the daemon and waits for
 * the answer. Returns false on an error. */
static bool send_feed_event(struct table_run *r, struct sw_jw *w)
{
    struct sw_upload *u = r->upload;
    struct sw_publisher_counts start;
    struct sw_publisher_counts end;
    bool good;

    sw_cloudevent_end(w);
    sw_publisher_count(u->publisher, &start);
    good = sw_upload_send(u, sw_buf_move(w->out, &r->arena), 0) && sw_upload_flush(u);
    sw_publisher_count(u->publisher, &end);
    u->own_stored += end.stored - start.stored;
    u->own_repeated += end.repeated - start.repeated;
    return good;
}

/* Sends the event that marks the end of a department's delivery, if the spreadsheet's layout asks
 * for one. Returns false on an error. The event's id is a hash of the file, so importing the same
 * file again does not count as another delivery. */
static bool close_batch(struct table_run *r)
{
    const struct sw_table_facts *facts = sw_table_facts(r->table);
    const struct sw_zone *zone = facts->layout->schema->zone;
    bool is_list = facts->layout->stream->replaces != SW_REPLACES_NONE;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    if (!facts->layout->batch || facts->is_rest || r->job->backfill || r->n_refused == facts->rows)
        return true;
    if (is_list && !facts->one_list) {
        sw_buf_printf(&r->job->report,
                      _("%s: rows were stated at different times or are about different periods: "
                        "they are no whole list, and nobody is taken away by it\n"),
                      r->job->path);
        return true;
    }
    sw_buf_printf(&text, "batch-%016llx",
                  (unsigned long long)sw_siphash((struct sw_hash_key){1, 2}, r->job->bytes.p,
                                                 r->job->bytes.n));
    if (is_list)
        sw_buf_printf(&text, "-%lld", (long long)(facts->stated / SW_SECOND));
    begin_feed_event(r, &w, sw_buf_move(&text, &r->arena), SW_BATCH_CLOSED);
    /* The table is a full list, so add two dates to the event that ends it: "time" is a day in the
     * period that the list covers, and "recordedtime" is when the list was drawn up. */
    if (is_list) {
        sw_cloudevent_time(&w, "time", facts->time, sw_zone_offset(zone, facts->time));
        sw_cloudevent_time(&w, "recordedtime", facts->stated, sw_zone_offset(zone, facts->stated));
    }
    sw_cloudevent_data(&w);
    sw_jw_member_int(&w, "rows", (int64_t)(facts->rows - facts->repeats));
    if (is_list)
        sw_jw_member(&w, "list", facts->layout->stream->name);
    /* In the event that marks the end of an import, the member "known" counts the rows that the
     * daemon already had from an earlier table. */
    else
        sw_jw_member_int(&w, "known", (int64_t)r->counts.repeated);
    return send_feed_event(r, &w);
}

/* If this file is being imported again after a restore, sends a heartbeat event dated at its first
 * import. This shows the daemon that the feed has resent the lost period; the rows cannot show
 * that, because their own times may be older. Returns false on an error. */
static bool confirm_resent(struct table_run *r)
{
    char time[SW_RFC3339_SIZE];
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    if (r->job->first_imported == 0)
        return true;
    begin_feed_event(r, &w, sw_str(sw_rfc3339_format(r->job->first_imported, 0, time)),
                     SW_HEARTBEAT);
    sw_cloudevent_time(&w, "time", r->job->first_imported, 0);
    return send_feed_event(r, &w);
}

/* ---- the report --------------------------------------------------------------------------- */

static void report_layout(struct table_run *r)
{
    const struct sw_table_facts *facts = sw_table_facts(r->table);
    struct sw_buf *report = &r->job->report;
    const char *separator = facts->separator == '\t'  ? _("tabs")
                            : facts->separator == ';' ? _("semicolons")
                                                      : _("commas");

    if (facts->sheet.n > 0)
        sw_buf_printf(report, _("%s: %.*s (%.*s), sheet %.*s, titles in line %u\n"), r->job->path,
                      SW_STR_ARG(facts->layout->name), SW_STR_ARG(facts->layout->stream->name),
                      SW_STR_ARG(facts->sheet), facts->header_line);
    else
        sw_buf_printf(report, _("%s: %.*s (%.*s), %s, %s, titles in line %u\n"), r->job->path,
                      SW_STR_ARG(facts->layout->name), SW_STR_ARG(facts->layout->stream->name),
                      facts->encoding, separator, facts->header_line);
    if (facts->is_other_unit)
        sw_buf_printf(
            report,
            _("%s: amounts are read in the unit that the table names, not in that of %.*s\n"),
            r->job->path, SW_STR_ARG(facts->layout->path));
    if (facts->unused.n > 0)
        sw_buf_printf(report, _("%s: columns not read: %.*s\n"), r->job->path,
                      SW_STR_ARG(facts->unused));
}

/* Writes the rows of the imported table that were refused to the job's file for rejected rows, if
 * it has one. If no row was refused, removes any such file left by an earlier import. */
static enum sw_code write_rejected(struct table_run *r, struct sw_err *err)
{
    const char *path = r->job->rejected_path;
    struct sw_buf text = {0};

    if (r->n_refused == 0)
        return path == NULL || unlink(path) == 0 || errno == ENOENT
                   ? SW_OK
                   : sw_fail(err, SW_EIO, "%s: %s", path, strerror(errno));
    if (r->table != NULL)
        sw_table_rejected(r->table, r->refused, r->n_refused, &text);
    else
        sw_register_table_rejected(r->register_table, r->refused, r->n_refused, &text);
    if (path != NULL)
        return sw_file_replace(path, sw_buf_move(&text, &r->arena), err);
    sw_buf_free(&text);
    return SW_OK;
}

static enum sw_import_outcome report_rows(struct table_run *r)
{
    struct sw_import_job *job = r->job;
    uint64_t skipped = r->table == NULL ? 0 : sw_table_facts(r->table)->skipped;
    struct sw_err err;

    if (write_rejected(r, &err) != SW_OK) {
        sw_buf_printf(&job->report, "%s\n", err.text);
        return SW_IMPORT_INTERRUPTED;
    }
    for (size_t i = 0; i < r->n_refused && i < LINES_REPORTED; i++)
        sw_buf_printf(&job->report, "%s:%u: %.*s\n", job->path, r->refused[i].line,
                      SW_STR_ARG(r->refused[i].why));
    if (r->n_refused > LINES_REPORTED)
        sw_buf_printf(&job->report, _("%s: … and %zu more\n"), job->path,
                      r->n_refused - LINES_REPORTED);
    sw_buf_printf(&job->report, _("%s: %llu rows: "), job->path, (unsigned long long)r->rows);
    sw_upload_put_counts(&job->report, &r->counts);
    sw_buf_printf(&job->report, _(", %llu other lines skipped\n"), (unsigned long long)skipped);
    if (r->n_refused == 0)
        return SW_IMPORT_COMPLETE;
    if (job->rejected_path != NULL)
        sw_buf_printf(&job->report, _("%s: the refused rows are in %s\n"), job->path,
                      job->rejected_label);
    return r->n_refused < r->rows ? SW_IMPORT_PARTIAL : SW_IMPORT_REFUSED;
}

/* Opens the file to import as a register table or a department's table, and returns false on an
 * error. It also sets the import id by which the file's events can be retracted. Register tables
 * other than events.csv get none, because they are corrected by importing the right table. */
static bool open_table(struct table_run *r, const struct sw_schema *schema,
                       const struct sw_layouts *layouts, struct sw_err *err)
{
    struct sw_import_job *job = r->job;
    sw_time time = job->as_of != 0 ? job->as_of : job->first_imported;
    int kind = sw_register_kind(job->name);

    sw_import_id(job->bytes, r->upload->import);
    if (sw_job_is_register(job)) {
        if (kind != SW_REGISTER_EVENTS)
            r->upload->import[0] = '\0';
        r->register_table = sw_register_table_open(
            kind, schema, job->bytes, time != 0 ? time : sw_realtime() / SW_SECOND * SW_SECOND,
            job->backfill, err);
        /* If the imported file is a table of the register, add a description of it to the import's
         * report, but only if the job has a file for rejected rows. */
        if (r->register_table != NULL && job->rejected_path != NULL) {
            sw_buf_printf(&job->report, "%s: ", job->path);
            sw_register_table_describe(r->register_table, &job->report);
            sw_buf_char(&job->report, '\n');
        }
        return r->register_table != NULL;
    }
    if (sw_table_choose(&r->table, layouts, job->name, job->feed, job->bytes, err) != SW_OK)
        return false;
    if (job->as_of != 0)
        sw_table_set_as_of(r->table, job->as_of);
    report_layout(r);
    return true;
}

enum sw_import_outcome sw_upload_table(struct sw_upload *u, const struct sw_schema *schema,
                                       const struct sw_layouts *layouts, struct sw_import_job *job)
{
    struct table_run r = {.upload = u, .job = job};
    enum sw_import_outcome outcome = SW_IMPORT_INTERRUPTED;
    struct sw_err err;

    if (!open_table(&r, schema, layouts, &err)) {
        sw_buf_printf(&job->report, "%s: %s\n", job->path, err.text);
        return SW_IMPORT_UNUSABLE;
    }
    u->refuse = on_refused;
    u->refuse_ctx = &r;
    if (send_rows(&r) && (r.table == NULL || (close_batch(&r) && confirm_resent(&r))))
        outcome = report_rows(&r);
    else
        sw_buf_printf(&job->report, _("%s: not finished; import it again\n"), job->path);
    u->refuse = NULL;
    u->refuse_ctx = NULL;
    sw_table_close(r.table);
    sw_register_table_close(r.register_table);
    sw_arena_free(&r.arena);
    free(r.refused);
    return outcome;
}

/* feed_read.c - `feed read`: passes the tables that subscribe/ reads to the daemon. */
#include "base/crypto/crypt.h"
#include "base/os/log.h"
#include "event_import_internal.h"
#include "office/feeds/feeds.h"
#include "office/tables/tables.h"
#include "service/config/config.h"

enum { PATIENCE_SECONDS = 30, KEY_BYTES = 16 };

struct reading {
    struct sw_call *call;
    const struct sw_table_query *query;
    struct sw_fetch fetch;
    bool is_dry_run, is_recent;
    struct sw_buf report;
    struct sw_err err; /* filled by each function here that returns false */
};

static bool next_piece(struct reading *r, struct sw_err *err)
{
    struct sw_fetch *f = &r->fetch;

    if (sw_fetch_next(f, SW_TRANSFER_PIECE, err) != SW_OK)
        return false;
    if (f->offset + (int64_t)f->piece.n < SW_IMPORT_FILE_MAX)
        return true;
    sw_fail(err, SW_EFULL, _("the result is larger than %d MiB; select fewer columns or days"),
            SW_IMPORT_FILE_MAX >> 20);
    return false;
}

/* ---- to the daemon ------------------------------------------------------------------------ */

static bool produce(struct sw_transfer *t, int64_t offset, struct sw_str *piece, bool *is_last)
{
    struct reading *r = t->ctx;
    const struct sw_fetch *f = &r->fetch;

    if (offset > f->offset && !next_piece(r, &t->err))
        return false;
    if (offset != f->offset) {
        sw_fail(&t->err, SW_EIO, _("the daemon was restarted during the read"));
        return false;
    }
    *piece = f->piece;
    *is_last = f->is_complete;
    return true;
}

static struct sw_json *new_upload_args(struct reading *r)
{
    const struct sw_table_query *q = r->query;
    struct sw_call *call = r->call;

    return SW_OBJECT(
        call, {"subscription", q->name}, {"feed", q->layout},
        {"key", sw_random_hex(&call->arena, KEY_BYTES)},
        {"name", sw_arena_printf(&call->arena, "%s.csv", q->name.p)},
        {"next_within",
         sw_arena_printf(&call->arena, "%lld", (long long)((q->every + q->timeout) / SW_SECOND))},
        {"recent", sw_str(r->is_recent ? "true" : "")},
        {"confirm", sw_str(r->is_dry_run ? "" : "true")});
}

/* Sends the error of a read to the daemon, which shows it with the feed. */
static void send_error(struct reading *r)
{
    struct sw_json *args = new_upload_args(r);

    if (r->is_dry_run)
        return;
    sw_call_add_member(r->call, args, "error", SW_JSTRING, r->err.text);
    sw_transfer_run(r->call, &(struct sw_transfer){.args = args});
}

static void put_outcome(struct reading *r, const struct sw_json *record)
{
    const char *name = r->query->name.p;

    if (r->is_dry_run) {
        sw_transfer_put_remarks(&r->report, name, record);
        sw_transfer_put_preview(r->call, name, record, &r->report);
        sw_buf_printf(&r->report, _("%s: %lld rows, of which %lld would be refused\n"), name,
                      (long long)sw_json_int(record, "row_count"),
                      (long long)sw_json_int(record, "refused_count"));
        return;
    }
    sw_buf_printf(
        &r->report,
        _("%s: %lld rows: %lld new or changed, %lld refused, %lld of unregistered people; "
          "%lld retracted, %lld missing but still counted\n"),
        name, (long long)sw_json_int(record, "row_count"),
        (long long)sw_json_int(record, "stored_count"),
        (long long)sw_json_int(record, "refused_count"),
        (long long)sw_json_int(record, "unregistered_count"),
        (long long)sw_json_int(record, "retracted_count"),
        (long long)sw_json_int(record, "missing_count"));
}

/* Checks whether the daemon took the read. A dry run ends as "ready". */
static bool check_record(struct reading *r, const struct sw_json *record)
{
    const struct sw_str state = sw_transfer_state(record);
    const struct sw_str error = sw_json_text(record, "error");

    if (error.n == 0 && (sw_str_is(state, "done") || sw_str_is(state, "ready")))
        return true;
    sw_fail(&r->err, SW_EINVALID, "%.*s (shouwang upload show %lld)",
            SW_STR_ARG(error.n > 0 ? error : state), (long long)sw_json_int(record, "upload"));
    return false;
}

static bool send_to_daemon(struct reading *r)
{
    struct sw_json *args = new_upload_args(r);
    struct sw_transfer t = {.st.st_size = SW_IMPORT_FILE_MAX,
                            .produce = produce,
                            .ctx = r,
                            .args = args,
                            .patience = sw_arg_flag(r->call, "watch") ? PATIENCE_SECONDS : 0};
    char since[SW_DATE_SIZE];

    if (r->query->window > 0)
        sw_call_add_member(r->call, args, "since", SW_JSTRING,
                           sw_date_format(r->fetch.since, since));
    if (sw_transfer_run(r->call, &t) != SW_STATUS_OK) {
        r->err = t.err;
        send_error(r);
        return false;
    }
    if (!check_record(r, t.record))
        return false;
    put_outcome(r, t.record);
    return true;
}

/* ---- the command -------------------------------------------------------------------------- */

static bool deliver(struct reading *r)
{
    const int32_t days = r->is_recent ? r->query->window : r->query->nightly_window;
    struct sw_str rest;
    struct sw_str columns;

    if (sw_fetch_start(&r->fetch, r->query, days, &r->err) != SW_OK || !next_piece(r, &r->err)) {
        send_error(r);
        return false;
    }
    rest = r->fetch.piece;
    if (r->is_dry_run && sw_str_split(&rest, '\n', &columns))
        sw_buf_printf(&r->report, _("%s: a dry run, which stores nothing. The columns: %.*s\n"),
                      r->query->name.p, SW_STR_ARG(columns));
    return send_to_daemon(r);
}

static bool read_table(void *ctx, const struct sw_table_query *query, bool is_recent)
{
    struct sw_call *call = ctx;
    const struct sw_arena saved = call->arena;
    struct reading r = {.call = call,
                        .query = query,
                        .is_dry_run = sw_arg_flag(call, "dry_run"),
                        .is_recent = is_recent};
    bool good;

    call->arena = (struct sw_arena){0};
    good = deliver(&r);
    if (r.report.n > 0)
        sw_log_text(SW_LOG_INFO, sw_buf_view(&r.report));
    if (!good)
        fprintf(stderr, _("%s%s: the read failed: %s\n"), sw_log_priority(SW_LOG_WARN),
                query->name.p, r.err.text);
    sw_fetch_end(&r.fetch);
    sw_buf_free(&r.report);
    sw_arena_free(&call->arena);
    call->arena = saved;
    return good;
}

static enum sw_status read_once(struct sw_call *call, const struct sw_reader_config *config)
{
    const struct sw_str name = sw_arg(call, "name");
    bool is_found = false;

    for (size_t i = 0; i < config->n_queries; i++) {
        const struct sw_table_query *q = &config->queries[i];

        if (name.n > 0 && !sw_str_eq(name, q->name))
            continue;
        is_found = true;
        if (!read_table(call, q, sw_arg_flag(call, "recent")))
            call->exit_code = 1;
    }
    return is_found
               ? SW_STATUS_OK
               : sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no subscription %s"), name.p);
}

static enum sw_status run(struct sw_call *call, const struct sw_reader_config *config)
{
    /* A preview names families, so it needs the control socket, which the service cannot open. */
    const char *suffix = sw_arg_flag(call, "dry_run") ? "" : SW_READER_SOCKET_SUFFIX;
    struct sw_config connection = {
        .control = sw_arena_printf(&call->arena, "%s%s", config->control.p, suffix).p};
    struct sw_config *saved = call->config;
    enum sw_status status;
    struct sw_err err;

    call->config = &connection;
    if (sw_arg_flag(call, "watch")) {
        sw_reader_run(config, read_table, call, &err);
        status = sw_call_error(call, &err);
    } else {
        status = read_once(call, config);
    }
    call->config = saved;
    return status;
}

enum sw_status sw_feed_read_tables(struct sw_call *call)
{
    const struct sw_str path = sw_arg(call, "subscriptions");
    struct sw_reader_config config = {0};
    enum sw_status status = SW_STATUS_INVALID;
    struct sw_diag diag = {0};

    if (sw_arg_flag(call, "watch") &&
        (sw_arg_flag(call, "dry_run") || sw_arg_flag(call, "recent") || sw_arg(call, "name").n > 0))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("--watch takes no name, --dry-run or --recent"));
    if (sw_reader_config_load(
            &config, path.n > 0 ? path.p : "/etc/shouwang-subscribe/subscriptions.yaml", &diag))
        status = run(call, &config);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    sw_reader_config_free(&config);
    return status;
}

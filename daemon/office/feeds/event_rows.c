/* event_rows.c - exports, corrects and retries the refused rows of tables.
 *
 * A row is submitted again by writing its record as a table of one row and importing that, so it is
 * read exactly as a corrected file would be. That table is small and is written here, so it needs
 * no parser process. The row keeps the rights of its first sender, limited by those of the caller.
 */
#include "api/api.h"
#include "base/text/utf8.h"
#include "core/engine/feeds/statements.h"
#include "core/engine/review.h"
#include "core/model/events/imported.h"
#include "core/rules/folder.h"
#include "office/feeds/feeds_internal.h"
#include "office/feeds/uploads/preview/findings.h"
#include "office/feeds/whole_rows.h"
#include "office/tables/tables.h"
#include "service/config/config.h"
#include "service/store/query.h"
#include <shouwang/base/directory.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

enum { VALUE_BYTES = 1000 };

enum sw_status sw_fail_without_details(struct sw_call *call)
{
    return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                        _("refused rows hold personal details, so this needs the permission "
                          "`details` for the whole county"));
}

/* ---- exporting ---------------------------------------------------------------------------- */

struct export
{
    struct sw_call *call;
    const struct sw_json *first; /* the record whose titles the table has */
    struct sw_buf table;
    struct sw_buf rows; /* the table's rows, each followed by a NUL, the newest first */
    size_t others;
};

static void export_row(void *ctx, const struct sw_rejected_row *r)
{
    struct export *x = ctx;
    struct sw_arena scratch = {0};
    struct sw_arena *arena = x->first == NULL ? &x->call->arena : &scratch;
    const struct sw_json *record = sw_refused_parse(arena, sw_arena_str(arena, r->body));

    if (record != NULL && x->first == NULL)
        x->first = record;
    if (record != NULL && sw_refused_are_alike(x->first, record)) {
        sw_refused_put_row(record, r->text, &x->rows);
        sw_buf_char(&x->rows, '\0');
    } else {
        x->others += record != NULL;
    }
    sw_arena_free(&scratch);
}

enum sw_status sw_event_export_rows(struct sw_call *call)
{
    struct sw_rejected_filter one = {.id = sw_arg_number(call, "number", 0), .limit = 1};
    struct sw_rejected_filter all = {
        .feed = sw_arg(call, "feed"), .open_only = true, .limit = INT32_MAX};
    struct export x = {.call = call};
    enum sw_status status;

    if (!sw_call_may_read_rows(call))
        return sw_fail_without_details(call);
    status = one.id > 0 ? sw_event_query_rejected(call, &one, export_row, &x) : SW_STATUS_OK;
    sw_buf_clear(&x.rows);
    if (status == SW_STATUS_OK && (one.id <= 0 || x.first != NULL))
        status = sw_event_query_rejected(call, &all, export_row, &x);
    if (status == SW_STATUS_OK && x.first == NULL)
        status =
            sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such refused row of a table"));
    if (status == SW_STATUS_OK) {
        sw_refused_put_header(x.first, &x.table);
        while (x.rows.n > 0) {
            const char *end = memrchr(x.rows.p, '\0', --x.rows.n);
            size_t from = end == NULL ? 0 : (size_t)(end - x.rows.p) + 1;

            sw_buf_put(&x.table, x.rows.p + from, x.rows.n - from);
            x.rows.n = from;
        }
        fwrite(x.table.p, 1, x.table.n, call->text);
    }
    if (status == SW_STATUS_OK && x.others > 0)
        sw_call_note(call,
                     _("%zu rows of other tables are left out; name one of them by its number"),
                     x.others);
    sw_buf_free(&x.table);
    sw_buf_free(&x.rows);
    return status;
}

/* ---- submitting again --------------------------------------------------------------------- */

/* One row that is being submitted again. */
struct attempt {
    struct sw_resubmission *batch;
    int64_t number;
    struct sw_table *table;
    uint32_t line;
    /* the events that are not acknowledged yet, and one more while they are being offered */
    uint32_t awaited;
    bool is_abandoned; /* the service had no capacity for all events, so the row stays listed */
    struct sw_str why, code;
};

static void on_closed(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    struct sw_resubmission *b = (struct sw_resubmission *)(uintptr_t)token;

    (void)ctx;
    (void)ack;
    b->done(b, "");
}

/* Reports the outcome once all events are answered. If none was refused, closes the entry first. */
static void finish(struct attempt *a)
{
    static const struct sw_source closing = {.name = "retry", .ack = on_closed};
    struct sw_call *call = a->batch->call;
    struct sw_refused_row row = {a->line, a->why, a->code};
    struct sw_buf record = {0};

    if (--a->awaited > 0)
        return;
    if (row.code.n > 0)
        sw_table_records(a->table, &row, 1, &record);
    /* The reason may quote a cell, which not every caller may read. */
    row.why = sw_arena_str(&call->arena,
                           sw_service_pseudonymise(call->api->service, row.why, &call->arena));
    sw_buf_free(&record);
    sw_table_close(a->table);
    if (row.why.n > 0 || a->is_abandoned ||
        !sw_service_drop(call->api->service, &(struct sw_offer){.source = &closing,
                                                                .token = (uintptr_t)a->batch,
                                                                .rejected = a->number}))
        a->batch->done(a->batch, a->is_abandoned ? NULL : row.why.p);
}

static void on_ack(void *ctx, uint64_t token, const struct sw_ack *ack)
{
    struct attempt *a = (struct attempt *)(uintptr_t)token;
    struct sw_arena *arena = &a->batch->call->arena;

    (void)ctx;
    if (a->why.n == 0 && (ack->kind == SW_ACK_REFUSED || ack->kind == SW_ACK_LATER)) {
        a->why = sw_arena_str(arena, ack->text);
        a->code = sw_arena_str(arena, sw_str(ack->reason));
    }
    finish(a);
}

/* Refuses the row if one of its entries of the register would be refused. */
static void try_events(struct attempt *a, const struct sw_str *event, uint32_t n,
                       struct sw_str author)
{
    struct sw_call *call = a->batch->call;
    struct sw_row_trial trial = {0};
    struct sw_err err;

    for (uint32_t i = 0; i < n && a->why.n == 0; i++) {
        const enum sw_refusal why =
            sw_try_entry(call->api->service, &trial, (struct sw_packet){.text = event[i]}, author,
                         &call->arena, &err);

        if (why == SW_ACCEPTED)
            continue;
        a->why = sw_arena_str(&call->arena, sw_str(err.text));
        a->code = sw_str(sw_refusal_name(why));
    }
    sw_intern_free(&trial.added);
}

/* Returns the time of which a record's table speaks: its own date, or else its arrival. */
static sw_time stated_at(const struct sw_rejected_row *r, const struct sw_json *record)
{
    const int64_t as_of = sw_json_int(record, "asof");

    return as_of > 0 && as_of < r->at / SW_SECOND ? as_of * SW_SECOND : r->at;
}

/* Offers the events of the open table, unless its row is refused. */
static void offer_events(struct attempt *a, const struct sw_rejected_row *r,
                         const struct sw_json *record)
{
    static const struct sw_source source = {.name = "retry", .ack = on_ack};
    struct sw_call *call = a->batch->call;
    const struct sw_str import = sw_arena_str(&call->arena, sw_json_text(record, SW_IMPORT_ID));
    /* A doubtful row is stored already, so its correction is meant to replace that. */
    struct sw_table_match table = {
        .round = SW_LAST_ROUND, .is_retry = !sw_str_is(sw_json_text(record, "code"), SW_ROW_DOUBT)};
    struct sw_offer offer = {.source = &source,
                             .table = &table,
                             .token = (uintptr_t)a,
                             .kind = SW_IN_EVENT,
                             .feed = r->sender,
                             .author = sw_event_retry_author(call, r),
                             .is_row = true,
                             .is_retry = true};
    SW_ROWS(struct sw_str) events = {0};
    struct sw_buf marked = {0};
    struct sw_buf text = {0};
    enum sw_row row;
    uint32_t line;

    while ((row = sw_table_next(a->table, &line, &text)) != SW_ROW_END) {
        struct sw_str event = sw_buf_view(&text);
        const char *why = text.p;

        a->line = line != 0 ? line : a->line;
        if (sw_is_row_notice(event, SW_ROW_RESUBMITTED))
            continue;
        if (row == SW_ROW_EVENT)
            why = sw_apply_objection(sw_call_engine(call),
                                     sw_str_is(offer.author, SW_OPERATOR) && r->sender.n == 0,
                                     event, &call->arena);
        if (why == NULL && a->why.n == 0)
            why = sw_correction_objection(call->api->service, event, offer.author,
                                          stated_at(r, record), &call->arena);
        if (why != NULL)
            a->why = sw_arena_str(&call->arena, sw_str(why));
        *SW_ADD(events) = sw_arena_str(
            &call->arena, import.n > 0 ? sw_import_mark(event, import.p, &marked) : event);
    }
    if (a->line == 0 && events.n == 0)
        a->why = sw_str(_("this row would be skipped; drop it instead"));
    try_events(a, events.at, events.n, offer.author);
    for (uint32_t i = 0; i < events.n && a->why.n == 0 && !a->is_abandoned; i++) {
        offer.body = events.at[i];
        a->awaited++;
        a->is_abandoned = !sw_service_push(call->api->service, &offer);
        a->awaited -= a->is_abandoned;
    }
    sw_table_match_free(&table);
    free(events.at);
    sw_buf_free(&marked);
    sw_buf_free(&text);
}

/* Sets the cells that `changes` name, each as TITLE=VALUE. Returns false and sets *err if a change
 * is malformed, is too long or names an unknown title. */
static bool apply_changes(struct sw_json *record, const struct sw_json *changes, struct sw_err *err)
{
    for (; changes != NULL; changes = changes->next) {
        const struct sw_json *title = sw_json_first(record, "titles");
        struct sw_json *cell = sw_json_get(record, "cells")->first;
        struct sw_str value = changes->text;
        struct sw_str name;

        sw_str_split(&value, '=', &name);
        for (; title != NULL && !sw_str_eq(title->text, name); title = title->next)
            cell = cell->next;
        if (title == NULL || !sw_str_has(changes->text, "=") || value.n > VALUE_BYTES) {
            sw_fail(err, SW_EINVALID, _("write TITLE=VALUE with a title of this row, not %.*s"),
                    SW_STR_ARG(sw_utf8_prefix(changes->text, 40)));
            return false;
        }
        sw_refused_cell(cell)->text = value;
    }
    return true;
}

/* Loads the schema and the layouts as they are in the rule folder now, like an upload does. */
static bool load_layouts(struct sw_resubmission *b, struct sw_err *err)
{
    const char *folder = b->call->api->config->rules;
    struct sw_diag diag = {0};

    if (b->schema != NULL)
        return true;
    b->schema = sw_folder_schema(folder, &diag);
    if (b->schema != NULL)
        sw_layouts_load(folder, b->schema, &b->layouts, &diag);
    else
        sw_fail(err, SW_EINVALID, "schema.yaml: %s", diag.first->message.p);
    for (const struct sw_yaml *y = sw_saved_layouts(b->call->api->service);
         y != NULL && b->schema != NULL; y = y->next)
        sw_layouts_add_saved(&b->layouts, b->schema, y->key, y->text);
    sw_diag_free(&diag);
    return b->schema != NULL;
}

static bool open_row(struct attempt *a, const struct sw_json *record, struct sw_err *err)
{
    struct sw_resubmission *b = a->batch;
    struct sw_arena *arena = &b->call->arena;
    struct sw_str layout = sw_arena_str(arena, sw_json_text(record, "layout"));
    const struct sw_table_request request = {
        .schema = b->schema,
        .layouts = &b->layouts,
        .name = sw_arena_str(arena, sw_json_text(record, "register")).p,
        .feed = layout.n > 0 ? layout.p : NULL,
        .as_of = sw_json_int(record, "asof") % (INT64_MAX / SW_SECOND) * SW_SECOND,
        .now = sw_call_time(b->call) / SW_SECOND * SW_SECOND};
    struct sw_buf text = {0};

    sw_refused_put_header(record, &text);
    sw_refused_put_row(record, SW_STR(""), &text);
    return sw_table_choose(&a->table, &request, sw_buf_move(&text, arena), err) == SW_OK;
}

bool sw_event_resubmit(struct sw_resubmission *b, const struct sw_rejected_row *r,
                       const struct sw_json *changes)
{
    struct sw_call *call = b->call;
    struct attempt *a = SW_ARENA_NEW(&call->arena, struct attempt);
    struct sw_json *record = sw_refused_parse(
        &call->arena, sw_directory_reveal(sw_engine_directory(sw_call_engine(call)), SW_SHOWN_ALL,
                                          sw_arena_str(&call->arena, r->body), &call->arena));
    struct sw_err err;
    bool is_taken;

    *a = (struct attempt){.batch = b, .number = r->id, .awaited = 1};
    sw_fail(&err, SW_ENOTFOUND, _("there is no such refused row of a table"));
    if (record != NULL && apply_changes(record, changes, &err) && load_layouts(b, &err) &&
        open_row(a, record, &err))
        offer_events(a, r, record);
    else
        a->why = sw_arena_str(&call->arena, sw_str(err.text));
    is_taken = !a->is_abandoned;
    finish(a);
    return is_taken;
}

void sw_resubmission_free(struct sw_resubmission *b)
{
    sw_layouts_free(&b->layouts);
    sw_schema_free(b->schema);
}

/* ---- `event correct` ---------------------------------------------------------------------- */

struct correction {
    struct sw_resubmission batch;
    /* reference count: one for the running handler, and one while the row is being imported */
    uint32_t awaited;
    enum sw_status status;
    bool is_found;
};

static void finish_correction(struct correction *c)
{
    struct sw_uploads *all = c->batch.call->api->uploads;

    if (--c->awaited > 0)
        return;
    for (uint32_t i = 0; i < all->correcting.n; i++) {
        if (all->correcting.at[i] == sw_arg_number(c->batch.call, "number", 0))
            all->correcting.at[i] = all->correcting.at[--all->correcting.n];
    }
    sw_resubmission_free(&c->batch);
    if (c->status == SW_STATUS_OK)
        sw_call_note(c->batch.call, _("the row is imported"));
    sw_call_finish(c->batch.call, c->status);
}

static void on_corrected(struct sw_resubmission *b, const char *why)
{
    struct correction *c = SW_CONTAINER(b, struct correction, batch);

    if (why == NULL)
        c->status = sw_call_fail(b->call, SW_STATUS_UNAVAILABLE,
                                 _("the daemon is busy; try again in a moment"));
    else if (why[0] != '\0')
        c->status = sw_call_fail(b->call, SW_STATUS_INVALID, "%s", why);
    finish_correction(c);
}

static void correct_row(void *ctx, const struct sw_rejected_row *r)
{
    struct correction *c = ctx;

    c->is_found = true;
    c->awaited++;
    sw_event_resubmit(&c->batch, r, sw_arg_values(c->batch.call, "cells"));
}

enum sw_status sw_event_correct_row(struct sw_call *call)
{
    struct sw_rejected_filter filter = {
        .id = sw_arg_number(call, "number", 0), .open_only = true, .limit = 1};
    struct correction *c = SW_ARENA_NEW(&call->arena, struct correction);
    struct sw_uploads *all = call->api->uploads;
    enum sw_status status = SW_STATUS_OK;

    if (!sw_call_may_read_rows(call))
        return sw_fail_without_details(call);
    for (uint32_t i = 0; i < all->correcting.n; i++) {
        if (all->correcting.at[i] == filter.id)
            return sw_call_fail(call, SW_STATUS_CONFLICT,
                                _("this row is being corrected by another request"));
    }
    *SW_ADD(all->correcting) = filter.id;
    *c = (struct correction){{.call = call, .done = on_corrected}, 1, SW_STATUS_OK, false};
    if (filter.id > 0)
        status = sw_event_query_rejected(call, &filter, correct_row, c);
    if (status != SW_STATUS_OK)
        c->status = status;
    else if (!c->is_found)
        c->status =
            sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such refused row of a table"));
    finish_correction(c);
    return SW_STATUS_PENDING;
}

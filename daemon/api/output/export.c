/* export.c - decides which calls are exports, and turns a result into its final bytes.
 *
 * The roll of a large county takes a gigabyte as parsed JSON. The rows of a long list are therefore
 * taken from the handler in batches, which wait in a spool and are parsed one at a time. A batch is
 * a JSON array followed by SW_BATCH_END. The last rows stay in the result's "items". Nothing is
 * sent before the handler has succeeded, so a client never gets part of a list. */
#include "api/api_internal.h"
#include "api/output/progress_bar.h"
#include "api/output/result_table.h"
#include "api/output/xlsx.h"

enum { BATCH_BYTES = 64 * 1024 };
enum { WORKBOOK_PERCENT = 75 }; /* the progress at which a list as CSV becomes a workbook */

/* ---- the rule ----------------------------------------------------------------------------- */

bool sw_call_is_spreadsheet(const struct sw_call *call)
{
    return call->op->kind == SW_OP_LIST && call->output == SW_OUTPUT_CSV;
}

/* Checks whether a call is an export only because of its format. */
static bool exports_list(const struct sw_call *call)
{
    return sw_call_is_spreadsheet(call) && call->op->audit != NULL &&
           !sw_operation_is_export(call->op);
}

bool sw_call_is_export(const struct sw_call *call)
{
    return exports_list(call) || sw_operation_is_export(call->op);
}

unsigned int sw_call_permission(const struct sw_call *call)
{
    /* An auditor exports the audit records without any permission for the households. */
    return exports_list(call) && call->op->permission != SW_PERMISSION_AUDIT ? SW_PERMISSION_EXPORT
                                                                             : call->op->permission;
}

bool sw_call_needs_fresh_login(const struct sw_call *call)
{
    return call->op->needs_fresh_login || exports_list(call);
}

struct sw_str sw_export_subject(struct sw_call *call)
{
    const char *slash = strchr(call->op->audit, '/');

    return sw_arena_printf(&call->arena, "export/%s", slash != NULL ? slash + 1 : call->op->name);
}

/* ---- the bytes ---------------------------------------------------------------------------- */

bool sw_call_can_batch(const struct sw_call *call)
{
    return call->op->kind == SW_OP_LIST &&
           (call->op->render == NULL || call->output != SW_OUTPUT_TABLE);
}

static void put_batch(struct sw_spool *batches, const struct sw_buf *rows)
{
    sw_spool_put(batches, sw_buf_view(rows));
    sw_spool_put(batches, (struct sw_str){&(char){SW_BATCH_END}, 1});
}

static void take_full_batch(void *ctx)
{
    struct sw_call *call = ctx;

    if (call->row_text.n < BATCH_BYTES)
        return;
    if (call->batches == NULL)
        call->batches = sw_spool_new();
    sw_jw_end(&call->rows);
    put_batch(call->batches, &call->row_text);
    sw_buf_clear(&call->row_text);
    call->rows = (struct sw_jw){.out = &call->row_text};
    sw_jw_array(&call->rows);
}

void sw_batches_begin(struct sw_call *call)
{
    if (!sw_call_can_batch(call))
        return;
    call->paging.before_row = take_full_batch;
    call->paging.ctx = call;
}

/* Reads the batch at offset *at into `rows`, and advances *at. If the batch cannot be read, `rows`
 * is left empty, which is not JSON. Returns false after the last batch. */
static bool read_batch(struct sw_spool *batches, size_t *at, struct sw_buf *rows)
{
    struct sw_str rest, part;

    sw_buf_clear(rows);
    if (batches == NULL || *at == sw_spool_size(batches))
        return false;
    while ((rest = sw_spool_read(batches, *at + rows->n)).n > 0) {
        sw_str_split(&rest, SW_BATCH_END, &part);
        sw_buf_str(rows, part);
        if (rest.p != NULL) {
            *at += rows->n + 1;
            return true;
        }
    }
    *at = sw_spool_size(batches);
    sw_buf_clear(rows);
    return true;
}

void sw_batches_reveal(struct sw_call *call)
{
    struct sw_spool *original = call->batches;
    struct sw_buf rows = {0};

    call->batches = sw_spool_new();
    for (size_t at = 0; read_batch(original, &at, &rows);) {
        sw_call_reveal_json(call, &rows);
        put_batch(call->batches, &rows);
    }
    sw_buf_free(&rows);
    sw_spool_free(original);
}

/* Reads the rows of a call's batches, and then the items of its result. */
struct list_reader {
    struct sw_row_reader rows;
    struct sw_call *call;
    struct sw_spool *batches;
    const struct sw_json *first_item;
    size_t at; /* the offset of the next batch */
    bool is_in_items, has_lost_rows;
    struct sw_buf text;
    struct sw_arena arena;
};

static const struct sw_json *next_row(struct sw_row_reader *rows, const struct sw_json *row)
{
    struct list_reader *r = SW_CONTAINER(rows, struct list_reader, rows);
    struct sw_json *batch;

    if (row != NULL && (row->next != NULL || r->is_in_items))
        return row->next;
    if (row == NULL)
        r->at = 0;
    sw_arena_reset(&r->arena);
    r->is_in_items = !read_batch(r->batches, &r->at, &r->text);
    if (r->is_in_items)
        return r->first_item;
    sw_call_progress(r->call, r->at, sw_spool_size(r->batches));
    r->has_lost_rows |= sw_json_parse(&r->arena, sw_buf_view(&r->text), &batch, NULL) != SW_OK;
    return r->has_lost_rows ? NULL : batch->first;
}

/* Returns the schema with which a list of the engine is written, or NULL for any other list. */
static const struct sw_schema *schema_of(struct sw_call *call)
{
    const struct sw_ruleset *rules =
        call->op->place == SW_RUNS_ON_ENGINE ? sw_call_rules(call) : NULL;

    return rules == NULL ? NULL : sw_ruleset_schema(rules);
}

static void print_json_list(const struct sw_json *result, struct sw_row_reader *rows, FILE *to)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_jw_object(&w);
    for (const struct sw_json *m = result->first; m != NULL; m = m->next) {
        sw_jw_key_str(&w, m->key);
        if (!sw_str_is(m->key, "items")) {
            sw_jw_value(&w, m);
            continue;
        }
        sw_jw_array(&w);
        for (const struct sw_json *row = NULL; (row = rows->next(rows, row)) != NULL;) {
            sw_jw_value(&w, row);
            fwrite(text.p, 1, text.n, to);
            sw_buf_clear(&text);
        }
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    fprintf(to, "%s\n", text.p);
    sw_buf_free(&text);
}

/* Prints the result as JSON, a table or CSV. For a list as CSV, it fills `kinds` for a workbook. */
static enum sw_code print(struct sw_call *call, const struct sw_json *result,
                          enum sw_xlsx_cell kinds[SW_CSV_FIELDS], FILE *to, struct sw_err *err)
{
    const struct sw_operation *op = call->op;
    struct list_reader r = {.rows = {next_row},
                            .call = call,
                            .batches = call->batches,
                            .first_item = sw_json_first(result, "items")};

    if (sw_call_is_spreadsheet(call))
        sw_spreadsheet_print(sw_operation_item(op), schema_of(call), op->omits_empty_columns,
                             &r.rows, kinds, to);
    else if (call->batches == NULL)
        sw_operation_print(op, result, call->output, to);
    else if (call->output == SW_OUTPUT_JSON)
        print_json_list(result, &r.rows, to);
    else
        sw_operation_print_list(op, result, &r.rows, to);
    sw_buf_free(&r.text);
    sw_arena_free(&r.arena);
    return r.has_lost_rows ? sw_fail(err, SW_EIO, _("some rows of the list cannot be read"))
                           : SW_OK;
}

/* Replaces the CSV in call->body by a workbook. `kinds` is as for sw_xlsx_from_csv(). */
static enum sw_code convert_to_workbook(struct sw_call *call, const enum sw_xlsx_cell *kinds,
                                        struct sw_err *err)
{
    struct sw_buf csv = {0};
    struct sw_buf book = {0};
    struct sw_str piece;
    enum sw_code rc;

    while ((piece = sw_spool_read(call->body, csv.n)).n > 0)
        sw_buf_str(&csv, piece);
    rc = csv.n == sw_spool_size(call->body)
             ? sw_xlsx_from_csv(sw_buf_view(&csv), kinds, &book, err)
             : sw_fail(err, SW_EIO, _("some rows of the list cannot be read"));
    sw_spool_free(call->body);
    call->body = sw_spool_new();
    sw_spool_put(call->body, sw_buf_view(&book));
    sw_buf_free(&csv);
    sw_buf_free(&book);
    return rc;
}

enum sw_code sw_call_format(struct sw_call *call, const struct sw_json *result, struct sw_err *err)
{
    enum sw_xlsx_cell kinds[SW_CSV_FIELDS];
    enum sw_code rc;
    FILE *stream;

    if (call->batches != NULL)
        sw_call_stage(call, call->is_workbook ? WORKBOOK_PERCENT : 100);
    call->body = sw_spool_new();
    stream = sw_spool_open(call->body);
    rc = print(call, result, kinds, stream, err);
    fclose(stream);
    if (rc == SW_OK && call->is_workbook)
        rc = convert_to_workbook(call, sw_call_is_spreadsheet(call) ? kinds : NULL, err);
    if (call->has_console)
        sw_progress_bar_hide();
    return rc;
}

/* export.c - prints a long list as CSV without holding all of its rows in memory.
 *
 * The roll of a large county takes a gigabyte as parsed JSON. The handler therefore runs twice, and
 * its rows are taken away in batches. The first run finds out which of the rare columns occur, and
 * the second prints. Both see the same data, because they run in one child process. */
#include "api_internal.h"
#include <shouwang/report/text_table.h>

enum { BATCH_BYTES = 64 * 1024 };

struct sw_export {
    /* A copy of the operation's columns, in which those that have occurred are no longer rare. */
    struct sw_column *column;
    size_t n_columns;
    size_t n_batches; /* of the current run */
    FILE *out;        /* NULL during the first run */
};

static void note_columns(struct sw_export *x, struct sw_str rows)
{
    for (struct sw_column *c = x->column; c < x->column + x->n_columns; c++) {
        char member[64];

        snprintf(member, sizeof(member), "\"%s\":", c->key);
        c->is_rare = c->is_rare && !sw_str_has(rows, member);
    }
}

static void print_batch(struct sw_call *call)
{
    const struct sw_export *x = call->batches;
    struct sw_arena arena = {0};
    struct sw_text_table *table;
    struct sw_json *rows;

    sw_jw_end(&call->rows);
    sw_call_reveal_json(call, &call->row_text);
    SW_ASSERT(sw_json_parse(&arena, sw_buf_view(&call->row_text), &rows, NULL) == SW_OK);
    table = sw_text_table_of(x->column, x->n_columns, rows);
    if (x->n_batches == 0)
        sw_text_table_print_csv(table, x->out);
    else
        sw_text_table_append_csv(table, x->out);
    sw_arena_free(&arena);
}

static void take_batch(struct sw_call *call)
{
    if (call->batches->out == NULL)
        note_columns(call->batches, sw_buf_view(&call->row_text));
    else
        print_batch(call);
    call->batches->n_batches++;
    sw_buf_clear(&call->row_text);
    call->rows = (struct sw_jw){.out = &call->row_text};
    sw_jw_array(&call->rows);
}

void sw_export_begin(struct sw_call *call)
{
    size_t n;
    const struct sw_column *column = sw_operation_columns(call->op, &n);

    if (call->output != SW_OUTPUT_CSV || call->op->has_own_csv || n == 0)
        return;
    call->batches = SW_ARENA_NEW(&call->arena, struct sw_export);
    call->batches->column = SW_ARENA_ARRAY(&call->arena, struct sw_column, n);
    call->batches->n_columns = n;
    memcpy(call->batches->column, column, n * sizeof(*column));
}

void sw_export_take_rows(struct sw_call *call)
{
    if (call->batches != NULL && call->row_text.n >= BATCH_BYTES)
        take_batch(call);
}

void sw_export_print(struct sw_call *call, const struct sw_json *result, enum sw_output output,
                     FILE *out)
{
    if (call->batches == NULL || call->batches->n_batches == 0) {
        sw_operation_print(call->op, result, output, out);
        return;
    }
    take_batch(call);
    call->batches->out = out;
    call->batches->n_batches = call->n_rows = 0;
    SW_ASSERT(sw_call_handle(call) == SW_STATUS_OK);
    take_batch(call);
}

/* delimited.c - reads text whose fields are separated by commas, tabs, semicolons or bars. */
#include "base/text/csv.h"
#include "grid_internal.h"

struct delimited {
    struct sw_csv csv;
    struct sw_csv_row record;
};

static struct sw_csv reader_at_top(const struct sw_grid *g, char separator)
{
    return (struct sw_csv){
        .rest = sw_buf_view(&g->text), .separator = separator, .guarded = true, .is_lenient = true};
}

/* Counts the values that a separator splits off in the first lines. Blank fields do not count,
 * because some programs put a tab before each long number. */
static size_t count_splits(struct sw_grid *g, char separator, struct sw_csv_row *record)
{
    enum { LINES_SAMPLED = 50 };
    struct sw_csv csv = reader_at_top(g, separator);
    size_t splits = 0;

    for (size_t i = 0; i < LINES_SAMPLED && sw_csv_next(&csv, &g->row_arena, record); i++) {
        size_t values = 0;

        for (size_t k = 0; k < record->n && record->fault == NULL; k++)
            values += sw_str_trim(record->field[k]).n > 0;
        splits += values > 0 ? values - 1 : 0;
        sw_arena_reset(&g->row_arena);
    }
    return splits;
}

static bool open_delimited(struct sw_grid *g)
{
    struct delimited *d = g->state = sw_malloc(sizeof(*d));
    size_t most = 0;

    g->facts.separator = ',';
    for (const char *separator = ",\t;|"; *separator != '\0'; separator++) {
        size_t splits = count_splits(g, *separator, &d->record);

        if (splits > most) {
            most = splits;
            g->facts.separator = *separator;
        }
    }
    return grid_add_sheet(g, SW_STR(""), false);
}

static bool start_delimited(struct sw_grid *g)
{
    struct delimited *d = g->state;

    d->csv = reader_at_top(g, g->facts.separator);
    return true;
}

static bool has_value(const struct sw_csv_row *record)
{
    for (size_t i = 0; i < record->n; i++) {
        if (record->field[i].n > 0)
            return true;
    }
    return record->fault != NULL;
}

static bool next_delimited(struct sw_grid *g)
{
    struct delimited *d = g->state;
    struct sw_csv_row *record = &d->record;

    do {
        if (!sw_csv_next(&d->csv, &g->row_arena, record))
            return false;
    } while (!has_value(record));
    g->row.line = record->line;
    g->row.fault = record->fault;
    g->row.has_stray_quote = record->has_stray_quote;
    if (record->fault != NULL) {
        /* Charge what the reader may have scanned for a closing quote before it went back. */
        const struct sw_str last = record->field[record->n - 1];

        if (!grid_spend(g, last.n))
            return false;
        record->n = 1;
        record->field[0] = (struct sw_str){record->at[0], strcspn(record->at[0], "\r\n")};
    }
    grid_cell(g, record->n - 1);
    for (size_t i = 0; i < record->n; i++) {
        if (record->field[i].n > 0)
            g->cells[i] = (struct sw_grid_cell){.kind = SW_GRID_TEXT, .text = record->field[i]};
    }
    return true;
}

static void close_delimited(struct sw_grid *g)
{
    free(g->state);
}

const struct grid_reader grid_delimited = {open_delimited, start_delimited, next_delimited,
                                           close_delimited};

/* grid.c - the part of reading a spreadsheet that all formats share: the budget, the current row
 * and merged cells. */
#include "base/text/charset.h"
#include "grid_internal.h"

/* A file may cost WORK_FREE plus WORK_PER_BYTE times its size. Real workbooks unpack to 5 to 30
 * times their size and are unpacked twice; a ZIP bomb unpacks to 1000 times its size. */
#define WORK_FREE     (UINT64_C(64) << 20)
#define WORK_PER_BYTE 200
#define WORK_MAX      (UINT64_C(16) << 30)
#define MEMORY_MAX    (UINT64_C(256) << 20)

enum { SHEETS_MAX = 4096, WORK_PER_CELL = 4 };

static const struct sw_grid_cell empty = {.text = {"", 0}};

/* ---- failures and the budget -------------------------------------------------------------- */

bool grid_fail(struct sw_grid *g, enum sw_code code, const char *message)
{
    if (g->err.code == SW_OK)
        sw_fail(&g->err, code, "%s", _(message));
    return false;
}

bool grid_damaged(struct sw_grid *g)
{
    return grid_fail(g, SW_EBAD,
                     N_("the file is damaged or incomplete; copy it again, or open it in WPS or "
                        "Excel and save it as .xlsx"));
}

bool grid_locked(struct sw_grid *g)
{
    return grid_fail(g, SW_EINVALID,
                     N_("the file has a password; open it in WPS or Excel, remove the password "
                        "under File, Encrypt, and save it again"));
}

bool grid_too_large(struct sw_grid *g)
{
    return grid_fail(g, SW_EFULL,
                     N_("the file's contents are too large; delete unused sheets and very long "
                        "texts, or split the table into several files"));
}

bool grid_spend(struct sw_grid *g, uint64_t bytes)
{
    g->work += bytes;
    return g->work > g->work_limit ? grid_too_large(g) : g->err.code == SW_OK;
}

bool grid_hold(struct sw_grid *g, uint64_t bytes)
{
    g->memory += bytes;
    return g->memory > MEMORY_MAX ? grid_too_large(g) : grid_spend(g, bytes);
}

struct sw_str grid_keep(struct sw_grid *g, struct sw_str text)
{
    if (text.n > GRID_TEXT_MAX)
        grid_too_large(g);
    if (text.n == 0 || !grid_hold(g, text.n))
        return empty.text;
    /* Pack the texts, since the arena's alignment would double the size of millions of names. */
    if (text.n > g->n_spare) {
        g->n_spare = text.n < 16384 ? 16384 : text.n;
        g->spare = sw_arena_alloc(&g->arena, g->n_spare);
    }
    g->n_spare -= text.n;
    text.p = memcpy(g->spare + g->n_spare, text.p, text.n);
    return text;
}

/* ---- merged cells ------------------------------------------------------------------------- */

void grid_add_merge(struct sw_grid *g, struct grid_sheet *sheet, struct grid_range range)
{
    if (range.top == 0 || range.top > range.bottom || range.left > range.right ||
        range.right >= GRID_COLUMNS || (range.top == range.bottom && range.left == range.right))
        return;
    if (grid_hold(g, sizeof(range)))
        *SW_ADD(sheet->merges) = range;
}

static int by_top(const void *a, const void *b)
{
    const struct grid_range *x = a;
    const struct grid_range *y = b;

    return (x->top > y->top) - (x->top < y->top);
}

/* Remembers the first cell of each range that begins in the current row. */
static void open_ranges(struct sw_grid *g)
{
    for (; g->next_merge < g->sheet->merges.n; g->next_merge++) {
        struct grid_range range = g->sheet->merges.at[g->next_merge];
        struct sw_grid_cell cell = empty;
        char *text;

        if (range.top > g->row.line)
            return;
        if (range.top == g->row.line && range.left < g->row.n)
            cell = g->cells[range.left];
        if (cell.kind == SW_GRID_EMPTY || !grid_spend(g, cell.text.n))
            continue;
        cell.text.p = text = sw_str_dup(cell.text);
        *SW_ADD(g->open_ranges) = (struct grid_open_range){range, cell, text};
    }
}

/* Repeats the first cell of each open range in its cells of the current row, and closes the ranges
 * that ended above it. */
static void fill_ranges(struct sw_grid *g)
{
    for (size_t i = g->open_ranges.n; i-- > 0;) {
        struct grid_open_range *open = &g->open_ranges.at[i];

        if (open->range.bottom < g->row.line) {
            free(open->text);
            *open = g->open_ranges.at[--g->open_ranges.n];
            continue;
        }
        if (!grid_spend(g, (uint64_t)WORK_PER_CELL * (open->range.right - open->range.left + 1)))
            return;
        for (size_t column = open->range.left; column <= open->range.right; column++) {
            struct sw_grid_cell *cell = grid_cell(g, column);

            *cell = open->cell;
            cell->is_merged_down = g->row.line > open->range.top;
            cell->is_merged_right = column > open->range.left;
        }
    }
}

static void close_ranges(struct sw_grid *g)
{
    while (g->open_ranges.n > 0)
        free(g->open_ranges.at[--g->open_ranges.n].text);
}

/* ---- sheets and rows ---------------------------------------------------------------------- */

/* Returns `text`, or a copy in the row's arena with each NUL replaced, which no event may hold. */
static struct sw_str without_nul(struct sw_grid *g, struct sw_str text)
{
    struct sw_buf copy = {0};

    if (text.n == 0 || memchr(text.p, '\0', text.n) == NULL)
        return text;
    for (size_t i = 0; i < text.n; i++)
        sw_buf_str(&copy, text.p[i] == '\0' ? SW_STR(SW_REPLACEMENT_CHAR) : sw_str_sub(text, i, 1));
    return sw_buf_move(&copy, &g->row_arena);
}

bool grid_add_sheet(struct sw_grid *g, struct sw_str name, bool is_hidden)
{
    if (g->sheets.n == SHEETS_MAX)
        return grid_too_large(g);
    *SW_ADD(g->names) = (struct sw_grid_sheet){grid_keep(g, without_nul(g, name)), is_hidden};
    *SW_ADD(g->sheets) = (struct grid_sheet){.work = 0};
    return g->err.code == SW_OK;
}

struct sw_grid_cell *grid_cell(struct sw_grid *g, size_t column)
{
    if (column >= g->cells_cap)
        g->cells = sw_grow(g->cells, &g->cells_cap, column + 1, sizeof(*g->cells));
    while (g->row.n <= column)
        g->cells[g->row.n++] = empty;
    return &g->cells[column];
}

enum sw_code sw_grid_start(struct sw_grid *g, size_t sheet, struct sw_err *err)
{
    SW_ASSERT(sheet < g->sheets.n);
    if (g->sheet != NULL)
        g->sheet->work = g->work - g->work_before;
    g->sheet = &g->sheets.at[sheet];
    g->work -= g->sheet->work;
    g->work_before = g->work;
    g->err.code = SW_OK;
    g->next_merge = 0;
    close_ranges(g);
    if (g->reader->start(g) && g->sheet->merges.n > 1)
        qsort(g->sheet->merges.at, g->sheet->merges.n, sizeof(struct grid_range), by_top);
    return sw_grid_status(g, err);
}

const struct sw_grid_row *sw_grid_next(struct sw_grid *g)
{
    uint64_t work = 0;

    SW_ASSERT(g->sheet != NULL);
    sw_arena_reset(&g->row_arena);
    g->row = (struct sw_grid_row){.n = 0};
    if (g->err.code != SW_OK || !g->reader->next(g))
        return NULL;
    open_ranges(g);
    fill_ranges(g);
    /* Charge the texts, since one shared text can fill any number of cells. */
    for (size_t i = 0; i < g->row.n; i++) {
        g->cells[i].text = without_nul(g, g->cells[i].text);
        work += WORK_PER_CELL + g->cells[i].text.n;
    }
    g->row.cells = g->cells;
    return grid_spend(g, work) ? &g->row : NULL;
}

enum sw_code sw_grid_status(const struct sw_grid *g, struct sw_err *err)
{
    if (g->err.code != SW_OK && err != NULL)
        *err = g->err;
    return g->err.code;
}

const struct sw_grid_cell *sw_grid_at(const struct sw_grid_row *row, size_t column)
{
    return column < row->n ? &row->cells[column] : &empty;
}

/* ---- the file ----------------------------------------------------------------------------- */

enum sw_code sw_grid_open(struct sw_grid **out, struct sw_str bytes, enum sw_charset declared,
                          struct sw_err *err)
{
    struct sw_grid *g = sw_calloc(1, sizeof(*g));
    uint64_t limit = WORK_FREE + (uint64_t)bytes.n * WORK_PER_BYTE;
    enum sw_code rc;

    g->bytes = bytes;
    g->work_limit = limit < WORK_MAX ? limit : WORK_MAX;
    if (grid_choose_reader(g, declared) && g->reader->open(g) && g->sheets.n == 0)
        grid_fail(g, SW_EINVALID,
                  N_("the file holds no table; open it in WPS or Excel and save it as .xlsx"));
    g->facts.n_sheets = g->names.n;
    g->facts.sheets = g->names.at;
    rc = sw_grid_status(g, err);
    *out = rc == SW_OK ? g : NULL;
    if (rc != SW_OK)
        sw_grid_close(g);
    return rc;
}

void sw_grid_close(struct sw_grid *g)
{
    if (g == NULL)
        return;
    if (g->state != NULL)
        g->reader->close(g);
    close_ranges(g);
    for (size_t i = 0; i < g->sheets.n; i++) {
        free(g->sheets.at[i].merges.at);
        free(g->sheets.at[i].cells.at);
    }
    free(g->open_ranges.at);
    free(g->names.at);
    free(g->sheets.at);
    free(g->custom_formats.at);
    free(g->styles.at);
    free(g->fonts.at);
    free(g->cells);
    sw_buf_free(&g->text);
    sw_arena_free(&g->row_arena);
    sw_arena_free(&g->arena);
    free(g);
}

const struct sw_grid_facts *sw_grid_facts(const struct sw_grid *g)
{
    return &g->facts;
}

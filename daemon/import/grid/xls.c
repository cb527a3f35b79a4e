/* xls.c - reads the binary workbooks of Excel 95 to 2003 ([MS-XLS]).
 *
 * The workbook is a sequence of records: first the global ones, then those of each sheet. FreeXL
 * decodes the table of shared texts. The cell records are read here, because FreeXL 1.0 omits the
 * results of formulas, merged ranges, hidden rows and number formats, and reads #N/A as 1. */
#include "grid_internal.h"
#include <errno.h>
#include <freexl.h>
#include <shouwang/base/charset.h>
#include <shouwang/base/file.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

/* The types of records, under their names in [MS-XLS], 2.3. */
enum {
    FORMULA = 0x06,
    END_OF_FILE = 0x0a,
    DATE_1904 = 0x22,
    FILE_PASS = 0x2f,
    BOUND_SHEET = 0x85,
    MUL_RK = 0xbd,
    RICH_STRING = 0xd6,
    XF = 0xe0,
    MERGE_CELLS = 0xe5,
    LABEL_SST = 0xfd,
    NUMBER = 0x203,
    LABEL = 0x204,
    BOOL_ERR = 0x205,
    STRING = 0x207,
    ROW = 0x208,
    RK = 0x27e,
    FORMAT = 0x41e,
    BEGIN_OF_FILE = 0x809
};

struct xls {
    struct sw_grid *g;
    struct sw_buf stream, raw, text;
    const void *freexl;        /* opened when the first shared text is needed */
    bool is_unicode;           /* Excel 97 or later */
    SW_ROWS(uint32_t) offsets; /* where each sheet starts in the stream */
    /* The current record, the stream after it, and the latest cell. */
    uint32_t type;
    struct sw_str record, rest;
    struct grid_place at;
    bool awaits_string; /* The cell is a formula whose text is in a later record. */
};

static uint32_t field(const struct xls *x, size_t at, size_t size)
{
    return grid_little_endian(x->record, at, size);
}

static bool next_record(struct xls *x)
{
    size_t size = grid_little_endian(x->rest, 2, 2);

    if (x->rest.n < 4 + size)
        return grid_damaged(x->g);
    x->type = grid_little_endian(x->rest, 0, 2);
    x->record = sw_str_sub(x->rest, 4, size);
    x->rest = sw_str_sub(x->rest, 4 + size, x->rest.n);
    return grid_spend(x->g, 4 + size);
}

/* ---- texts -------------------------------------------------------------------------------- */

/* Decodes the text at offset `at` of the record, which starts with a length of `size` bytes. The
 * result is valid until the next call. */
static struct sw_str text_at(struct xls *x, size_t at, size_t size)
{
    size_t length = field(x, at, size);
    size_t width = x->is_unicode && (field(x, at + size, 1) & 1) != 0 ? 2 : 1;
    struct sw_str bytes = sw_str_sub(x->record, at + size + x->is_unicode, length * width);

    sw_buf_clear(&x->raw);
    sw_buf_clear(&x->text);
    /* Excel 97 writes UTF-16, if possible without the high bytes. Excel 95 writes GBK. */
    sw_buf_cstr(&x->raw, x->is_unicode ? "\xff\xfe" : "");
    for (size_t i = 0; i < bytes.n; i++) {
        sw_buf_char(&x->raw, bytes.p[i]);
        if (x->is_unicode && width == 1)
            sw_buf_char(&x->raw, '\0');
    }
    if (sw_charset_table(sw_buf_view(&x->raw), &x->text, &x->g->err) == NULL)
        return SW_STR("");
    return sw_buf_view(&x->text);
}

/* Passes the workbook to FreeXL, which only takes a path, as a file in memory. */
static bool open_freexl(struct xls *x)
{
    int fd = memfd_create("workbook", MFD_CLOEXEC);
    char path[32];

    snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
    if (fd < 0 || sw_file_write_all(fd, x->g->bytes.p, x->g->bytes.n, NULL) != SW_OK)
        sw_fail(&x->g->err, SW_EIO, "memfd_create: %s", strerror(errno));
    else if (freexl_open(path, &x->freexl) != FREEXL_OK)
        grid_fail(
            x->g, SW_EBAD,
            N_("this .xls file cannot be read; open it in WPS or Excel and save it as .xlsx"));
    if (fd >= 0)
        close(fd);
    return x->g->err.code == SW_OK;
}

static void store_shared_text(struct xls *x)
{
    FreeXL_CellValue value;

    if (x->freexl == NULL && !open_freexl(x))
        return;
    if (freexl_select_active_worksheet(x->freexl, (unsigned short)x->at.sheet) != FREEXL_OK ||
        freexl_get_cell_value(x->freexl, x->at.line - 1, (unsigned short)x->at.column, &value) !=
            FREEXL_OK ||
        value.type != FREEXL_CELL_SST_TEXT)
        grid_store_text(x->g, x->at, SW_GRID_ERROR, SW_STR("#REF!"));
    else
        grid_store_text(x->g, x->at, SW_GRID_TEXT, sw_str(value.value.text_value));
}

/* ---- cells -------------------------------------------------------------------------------- */

static double double_of(uint32_t low, uint32_t high)
{
    uint64_t bits = (uint64_t)high << 32 | low;
    double number;

    memcpy(&number, &bits, sizeof(number));
    return number;
}

/* Decodes a number in 30 bits: an integer or the start of a double, perhaps in hundredths. */
static double rk_number(uint32_t rk)
{
    double number = (rk & 2) != 0 ? (double)(int32_t)(rk & ~3U) / 4 : double_of(0, rk & ~3U);

    return (rk & 1) != 0 ? number / 100 : number;
}

static void store_truth_or_error(struct xls *x, uint32_t value, bool is_error)
{
    static const char *const errors[] = {"#NULL!", "#DIV/0!", "#VALUE!", "#REF!",
                                         "#NAME?", "#NUM!",   "#N/A"};

    if (is_error) /* The codes are 0, 7, 15, 23, 29, 36 and 42. */
        grid_store_text(x->g, x->at, SW_GRID_ERROR, sw_str(errors[value < 42 ? value / 7 : 6]));
    else
        grid_store_text(x->g, x->at, SW_GRID_TEXT, sw_str(value != 0 ? "TRUE" : "FALSE"));
}

static void store_formula(struct xls *x)
{
    enum { IS_TEXT, IS_TRUTH, IS_ERROR };
    uint32_t kind = field(x, 6, 1);

    if (field(x, 12, 2) != 0xffff)
        grid_store_number(x->g, x->at, double_of(field(x, 6, 4), field(x, 10, 4)), field(x, 4, 2));
    else if (kind == IS_TEXT)
        x->awaits_string = true;
    else if (kind == IS_TRUTH || kind == IS_ERROR)
        store_truth_or_error(x, field(x, 8, 1), kind == IS_ERROR);
}

/* Stores the value of a record that starts with a row, a column and a style. */
static void store_cell(struct xls *x)
{
    x->at.line = field(x, 0, 2) + 1;
    x->at.column = field(x, 2, 2);
    x->awaits_string = false;
    switch (x->type) {
    case FORMULA: store_formula(x); break;
    case LABEL_SST: store_shared_text(x); break;
    case BOOL_ERR: store_truth_or_error(x, field(x, 6, 1), field(x, 7, 1) != 0); break;
    case NUMBER:
        grid_store_number(x->g, x->at, double_of(field(x, 6, 4), field(x, 10, 4)), field(x, 4, 2));
        break;
    case RK:
    case MUL_RK:
        for (size_t at = 4; at + 6 <= x->record.n; at += 6, x->at.column++)
            grid_store_number(x->g, x->at, rk_number(field(x, at + 2, 4)), field(x, at, 2));
        break;
    default: grid_store_text(x->g, x->at, SW_GRID_TEXT, text_at(x, 6, 2));
    }
}

static void read_sheet_record(struct xls *x)
{
    enum { ROW_IS_HIDDEN = 0x20 };

    switch (x->type) {
    case FORMULA:
    case LABEL_SST:
    case BOOL_ERR:
    case NUMBER:
    case RK:
    case MUL_RK:
    case LABEL:
    case RICH_STRING: store_cell(x); break;
    case STRING:
        if (x->awaits_string)
            grid_store_text(x->g, x->at, SW_GRID_TEXT, text_at(x, 0, 2));
        x->awaits_string = false;
        break;
    case ROW:
        if ((field(x, 12, 1) & ROW_IS_HIDDEN) != 0)
            grid_store_hidden(x->g, (struct grid_place){x->at.sheet, field(x, 0, 2) + 1, 0});
        break;
    case MERGE_CELLS:
        for (size_t at = 2; at + 8 <= x->record.n; at += 8)
            grid_add_merge(x->g, &x->g->sheets.at[x->at.sheet],
                           (struct grid_range){field(x, at, 2) + 1, field(x, at + 2, 2) + 1,
                                               field(x, at + 4, 2), field(x, at + 6, 2)});
        break;
    default: break;
    }
}

/* ---- the workbook ------------------------------------------------------------------------- */

static void read_global_record(struct xls *x)
{
    switch (x->type) {
    case BEGIN_OF_FILE: x->is_unicode = field(x, 0, 2) >= 0x600; break;
    case FILE_PASS: grid_locked(x->g); break;
    case DATE_1904: x->g->since_1904 = field(x, 0, 2) != 0; break;
    case FORMAT: grid_add_format(x->g, field(x, 0, 2), text_at(x, 2, x->is_unicode ? 2 : 1)); break;
    case XF: grid_add_style(x->g, field(x, 2, 2)); break;
    case BOUND_SHEET:
        *SW_ADD(x->offsets) = field(x, 0, 4);
        grid_add_sheet(x->g, text_at(x, 6, 1), (field(x, 4, 1) & 3) != 0);
        break;
    default: break;
    }
}

/* Passes each record of the part that starts at `offset` to `handle`, except those of charts. */
static void read_part(struct xls *x, size_t offset, void (*handle)(struct xls *x))
{
    size_t depth = 0;

    x->rest = sw_str_sub(sw_buf_view(&x->stream), offset, x->stream.n);
    x->awaits_string = false;
    while (next_record(x)) {
        depth += x->type == BEGIN_OF_FILE;
        if (depth == 0)
            grid_damaged(x->g);
        else if (x->type == END_OF_FILE && --depth == 0)
            return;
        else if (depth == 1)
            handle(x);
    }
}

static bool open_xls(struct sw_grid *g)
{
    struct xls x = {.g = g};

    g->facts.format = "XLS";
    if (grid_compound_stream(g, "EncryptedPackage", NULL))
        grid_locked(g);
    else if (grid_compound_stream(g, "Workbook", &x.stream) ||
             grid_compound_stream(g, "Book", &x.stream))
        read_part(&x, 0, read_global_record);
    else
        grid_is_document(g);
    for (; x.at.sheet < x.offsets.n && x.at.sheet < g->sheets.n && g->err.code == SW_OK;
         x.at.sheet++)
        read_part(&x, x.offsets.at[x.at.sheet], read_sheet_record);
    if (x.freexl != NULL)
        freexl_close(x.freexl);
    sw_buf_free(&x.stream);
    sw_buf_free(&x.raw);
    sw_buf_free(&x.text);
    free(x.offsets.at);
    return g->err.code == SW_OK;
}

const struct grid_reader grid_xls = {open_xls, grid_stored_start, grid_stored_next, NULL};

/* xls.c - reads the binary workbooks of Excel 95 to 2003 ([MS-XLS]).
 *
 * The workbook is a sequence of records: first the global ones, then those of each sheet. No
 * library is used: Debian 12 has only FreeXL, which crashes on damaged files, omits the results of
 * formulas, merged ranges, hidden rows and number formats, and reads #N/A as 1. */
#include "base/text/charset.h"
#include "grid_internal.h"

/* The types of records, under their names in [MS-XLS], 2.3. */
enum {
    FORMULA = 0x06,
    END_OF_FILE = 0x0a,
    DATE_1904 = 0x22,
    FILE_PASS = 0x2f,
    FONT = 0x31,
    CONTINUE = 0x3c,
    BOUND_SHEET = 0x85,
    MUL_RK = 0xbd,
    RICH_STRING = 0xd6,
    XF = 0xe0,
    MERGE_CELLS = 0xe5,
    SST = 0xfc,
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

/* The flags in front of a text, and the size of one change of font after it. */
enum { TEXT_IS_WIDE = 1, TEXT_HAS_PHONETICS = 4, TEXT_HAS_FONTS = 8, FONT_RUN_SIZE = 4 };

struct xls {
    struct sw_grid *g;
    struct sw_buf stream, raw, text;
    SW_ROWS(struct sw_str) shared; /* the shared texts, kept by the grid */
    bool is_unicode;               /* Excel 97 or later */
    SW_ROWS(uint32_t) offsets;     /* where each sheet starts in the stream */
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

/* Checks whether the current record has more bytes. A record holds at most 8 224 bytes, so when it
 * is used up, this advances to any CONTINUE record that follows. */
static bool has_more(struct xls *x)
{
    while (x->record.n == 0 && grid_little_endian(x->rest, 0, 2) == CONTINUE) {
        if (!next_record(x))
            return false;
    }
    return x->record.n > 0;
}

/* Removes up to `size` bytes from the current record and its continuations. */
static void skip(struct xls *x, size_t size)
{
    while (size > 0 && has_more(x)) {
        size_t n = size < x->record.n ? size : x->record.n;

        x->record = sw_str_sub(x->record, n, x->record.n);
        size -= n;
    }
}

/* Removes an integer of `size` bytes from the current record and returns it. Missing bytes count as
 * 0. */
static uint32_t take(struct xls *x, size_t size)
{
    uint32_t value = 0;

    for (size_t i = 0; i < size && has_more(x); i++) {
        value |= field(x, 0, 1) << 8 * i;
        skip(x, 1);
    }
    return value;
}

/* Removes `length` characters from the current record and puts them in x->raw. Excel 95 writes GBK.
 * Excel 97 writes UTF-16, without the high bytes unless `is_wide`; a CONTINUE record within a text
 * starts with a new flags byte that restates the width. */
static void take_characters(struct xls *x, size_t length, bool is_wide)
{
    sw_buf_clear(&x->raw);
    sw_buf_cstr(&x->raw, x->is_unicode ? "\xff\xfe" : "");
    for (; length > 0; length--) {
        uint32_t c;

        while (x->is_unicode && x->record.n == 0 && has_more(x))
            is_wide = (take(x, 1) & TEXT_IS_WIDE) != 0;
        if (!has_more(x)) {
            grid_damaged(x->g);
            return;
        }
        c = take(x, is_wide ? 2 : 1);
        sw_buf_char(&x->raw, (char)(c & 0xff));
        if (x->is_unicode)
            sw_buf_char(&x->raw, (char)(c >> 8));
    }
}

/* Decodes the text at offset `at` of the record, which starts with a length of `size` bytes
 * ([MS-XLS], 2.5.293), and removes the record's bytes up to the end of that text. The result is
 * valid until the next call. */
static struct sw_str take_text(struct xls *x, size_t at, size_t size)
{
    size_t length, extra;
    uint32_t flags;

    skip(x, at);
    length = take(x, size);
    flags = x->is_unicode ? take(x, 1) : 0;
    extra = (flags & TEXT_HAS_FONTS) != 0 ? (size_t)take(x, 2) * FONT_RUN_SIZE : 0;
    extra += (flags & TEXT_HAS_PHONETICS) != 0 ? take(x, 4) : 0;
    take_characters(x, length, (flags & TEXT_IS_WIDE) != 0);
    skip(x, extra);
    if (x->g->err.code != SW_OK || x->raw.n == 0)
        return SW_STR("");
    /* Excel 97's texts have a byte order mark by now. */
    return sw_charset_decode(sw_buf_view(&x->raw), SW_CHARSET_GB18030, SW_REPLACEMENT_CHAR,
                             &x->text)
        .text;
}

/* Reads the table of the texts that cells refer to by their position. */
static void read_shared_texts(struct xls *x)
{
    skip(x, 4);
    for (uint32_t n = take(x, 4); n > 0 && has_more(x) && grid_hold(x->g, sizeof(struct sw_str));
         n--) {
        struct sw_str text = grid_keep(x->g, take_text(x, 0, 2));

        *SW_ADD(x->shared) = text;
    }
}

static void store_shared_text(struct xls *x)
{
    uint32_t i = field(x, 6, 4);

    if (i < x->shared.n)
        grid_store_text(x->g, x->at, SW_GRID_TEXT, x->shared.at[i]);
    else
        grid_store_text(x->g, x->at, SW_GRID_ERROR, SW_STR("#REF!"));
}

/* ---- cells -------------------------------------------------------------------------------- */

static double double_of(uint32_t low, uint32_t high)
{
    uint64_t bits = (uint64_t)high << 32 | low;
    double number;

    memcpy(&number, &bits, sizeof(number));
    return number;
}

/* Decodes an RK number ([MS-XLS]): a 30-bit integer or the upper 30 bits of a double, divided by
 * 100 if bit 0 is set. */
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

static void note_style(struct xls *x, uint32_t style)
{
    if (grid_is_struck(x->g, style))
        grid_store_mark(x->g, x->at, GRID_STRUCK);
}

/* Stores the value of a record that starts with a row, a column and a style. */
static void store_cell(struct xls *x)
{
    x->at.line = field(x, 0, 2) + 1;
    x->at.column = field(x, 2, 2);
    x->awaits_string = false;
    note_style(x, field(x, 4, 2));
    switch (x->type) {
    case FORMULA: store_formula(x); break;
    case LABEL_SST: store_shared_text(x); break;
    case BOOL_ERR: store_truth_or_error(x, field(x, 6, 1), field(x, 7, 1) != 0); break;
    case NUMBER:
        grid_store_number(x->g, x->at, double_of(field(x, 6, 4), field(x, 10, 4)), field(x, 4, 2));
        break;
    case RK:
    case MUL_RK:
        for (size_t at = 4; at + 6 <= x->record.n; at += 6, x->at.column++) {
            grid_store_number(x->g, x->at, rk_number(field(x, at + 2, 4)), field(x, at, 2));
            note_style(x, field(x, at, 2));
        }
        break;
    default: grid_store_text(x->g, x->at, SW_GRID_TEXT, take_text(x, 6, 2));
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
            grid_store_text(x->g, x->at, SW_GRID_TEXT, take_text(x, 0, 2));
        x->awaits_string = false;
        break;
    case ROW:
        if ((field(x, 12, 1) & ROW_IS_HIDDEN) != 0)
            grid_store_mark(x->g, (struct grid_place){x->at.sheet, field(x, 0, 2) + 1, 0},
                            GRID_HIDDEN);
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

static void read_format(struct xls *x)
{
    uint32_t id = field(x, 0, 2);

    grid_add_format(x->g, id, take_text(x, 2, x->is_unicode ? 2 : 1));
}

static void read_font(struct xls *x)
{
    enum { FONT_IS_STRUCK = 8, UNUSED_FONT = 4 }; /* the fonts' numbers leave one out */

    if (x->g->fonts.n == UNUSED_FONT)
        grid_add_font(x->g, false);
    grid_add_font(x->g, (field(x, 2, 1) & FONT_IS_STRUCK) != 0);
}

static void read_sheet_name(struct xls *x)
{
    bool is_hidden = (field(x, 4, 1) & 3) != 0;

    *SW_ADD(x->offsets) = field(x, 0, 4);
    grid_add_sheet(x->g, take_text(x, 6, 1), is_hidden);
}

static void read_global_record(struct xls *x)
{
    switch (x->type) {
    case BEGIN_OF_FILE: x->is_unicode = field(x, 0, 2) >= 0x600; break;
    case FILE_PASS: grid_locked(x->g); break;
    case DATE_1904: x->g->since_1904 = field(x, 0, 2) != 0; break;
    case FORMAT: read_format(x); break;
    case FONT: read_font(x); break;
    case XF: grid_add_style(x->g, field(x, 2, 2), field(x, 0, 2)); break;
    case BOUND_SHEET: read_sheet_name(x); break;
    case SST: read_shared_texts(x); break;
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
    sw_buf_free(&x.stream);
    sw_buf_free(&x.raw);
    sw_buf_free(&x.text);
    free(x.shared.at);
    free(x.offsets.at);
    return g->err.code == SW_OK;
}

const struct grid_reader grid_xls = {open_xls, grid_stored_start, grid_stored_next, NULL};

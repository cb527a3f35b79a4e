/* grid_internal.h - what the readers of the file formats share. Private to grid/.
 *
 * A function that returns false has failed and has put the reason in the grid's `err`, unless its
 * comment says otherwise. Columns are counted from 0 and lines from 1. */
#ifndef GRID_GRID_INTERNAL_H
#define GRID_GRID_INTERNAL_H

#include "base/text/i18n.h"
#include "office/tables/grid/grid.h"
#include <shouwang/base/arena.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/mem.h>
#include <stdlib.h>

enum {
    GRID_COLUMNS = 16384, /* the width of an Excel sheet */
    GRID_LINES = 1 << 24,
    GRID_TEXT_MAX = 4 * 32767 /* bytes in one cell; Excel allows 32 767 characters */
};

/* What a number format or style means for a cell; see struct sw_grid_cell. */
struct grid_format {
    const char *unit;
    uint8_t scale;
    bool is_date, is_percent;
    bool is_struck; /* a style's font is struck through */
};

/* A custom number format, which the styles of a workbook refer to by `id`. */
struct grid_custom_format {
    int64_t id;
    struct grid_format format;
};

/* A range of merged cells. All four bounds belong to it. */
struct grid_range {
    uint32_t top, bottom, left, right;
};

/* A merged range that has begun, with the value of its first cell. `text` owns the cell's text. */
struct grid_open_range {
    struct grid_range range;
    struct sw_grid_cell cell;
    char *text;
};

enum grid_mark { GRID_HIDDEN, GRID_STRUCK };

/* A cell of a sheet that is held in memory. SW_GRID_EMPTY only marks its row. */
struct grid_stored_cell {
    uint32_t line;
    uint16_t column;
    uint16_t style; /* index in the grid's `styles`, or the enum grid_mark */
    enum sw_grid_kind kind;
    uint32_t length;
    union {
        const char *text;
        double number;
    };
};

struct grid_sheet {
    SW_ROWS(struct grid_range) merges;
    SW_ROWS(struct grid_stored_cell) cells; /* unused by the readers that stream */
    uint64_t work;                          /* what the latest reading of this sheet has cost */
};

/* The reader of one file format. */
struct grid_reader {
    /* Adds the file's sheets and sets facts.format. */
    bool (*open)(struct sw_grid *g);
    /* Prepares to read g->sheet from its top, and adds its merged ranges if `open` has not. */
    bool (*start)(struct sw_grid *g);
    /* Fills g->row. Also returns false, without a failure, at the end of the sheet. */
    bool (*next)(struct sw_grid *g);
    /* Frees g->state, even after a failed `open`. May be NULL. */
    void (*close)(struct sw_grid *g);
};

extern const struct grid_reader grid_delimited, grid_html, grid_xls, grid_xlsx, grid_xml2003;

struct sw_grid {
    struct sw_str bytes;
    struct sw_buf text; /* a text file in UTF-8; its encoding is in facts.format */
    const struct grid_reader *reader;
    void *state; /* the reader's own */
    struct sw_grid_facts facts;
    struct sw_err err;
    struct sw_arena arena;
    char *spare; /* `n_spare` unused bytes of the arena, for grid_keep() */
    size_t n_spare;
    uint64_t work, work_limit, memory; /* the budget, in bytes */

    SW_ROWS(struct sw_grid_sheet) names;
    SW_ROWS(struct grid_sheet) sheets;
    SW_ROWS(struct grid_custom_format) custom_formats;
    SW_ROWS(struct grid_format) styles;
    SW_ROWS(bool) fonts; /* whether each is struck through */
    bool since_1904;     /* dates count from 1904 instead of 1900 */

    /* The position. `sheet` is NULL before the first sw_grid_start(). */
    struct grid_sheet *sheet;
    uint64_t work_before; /* `work` when this sheet was started */
    size_t next_cell, next_merge;
    SW_ROWS(struct grid_open_range) open_ranges;
    struct sw_grid_row row;
    struct sw_grid_cell *cells;
    size_t cells_cap;
    struct sw_arena row_arena;
};

/* ---- failures, the budget, sheets and rows (grid.c) ---------------------------------------- */

/* Records a failure, unless there is one already. `message` is untranslated. Returns false. */
bool grid_fail(struct sw_grid *g, enum sw_code code, const char *message);
/* Records that the file is damaged. Returns false. */
bool grid_damaged(struct sw_grid *g);
/* Records that the file has a password. Returns false. */
bool grid_locked(struct sw_grid *g);
/* Records that the file exceeds a limit. Returns false. */
bool grid_too_large(struct sw_grid *g);
/* Charges the work of processing `bytes` bytes. Also returns false after any earlier failure. */
bool grid_spend(struct sw_grid *g, uint64_t bytes);
/* Charges like grid_spend() for bytes that stay in memory until the grid is closed. */
bool grid_hold(struct sw_grid *g, uint64_t bytes);
/* Returns a copy of `text` that lives as long as the grid, or an empty text on failure. */
struct sw_str grid_keep(struct sw_grid *g, struct sw_str text);
/* Appends a sheet, with a copy of its name. */
bool grid_add_sheet(struct sw_grid *g, struct sw_str name, bool is_hidden);
/* Adds a merged range to a sheet. Ignores a single cell and a range that no sheet can have. */
void grid_add_merge(struct sw_grid *g, struct grid_sheet *sheet, struct grid_range range);
/* Returns the cell in a column of the current row, which is extended with empty cells if necessary.
 * `column` must be less than GRID_COLUMNS. */
struct sw_grid_cell *grid_cell(struct sw_grid *g, size_t column);

/* ---- recognising the format (kind.c) ------------------------------------------------------- */

/* Sets g->reader by the file's content and, for a text file, fills g->text. */
bool grid_choose_reader(struct sw_grid *g, enum sw_charset declared);
/* Records that the file is a Word document. Returns false. */
bool grid_is_document(struct sw_grid *g);

/* ---- numbers and dates (value.c) ----------------------------------------------------------- */

/* Interprets a format code such as 0.00"万元" (in 10 000 yuan). */
struct grid_format grid_format_of(struct sw_str code);
/* Defines the custom number format `id`. */
void grid_add_format(struct sw_grid *g, int64_t id, struct sw_str code);
/* Appends a font. */
void grid_add_font(struct sw_grid *g, bool is_struck);
/* Appends a style with the custom or built-in number format `id`, and the index of its font. */
void grid_add_style(struct sw_grid *g, int64_t id, size_t font);
/* Checks whether a style is struck through. An unknown style is not. */
bool grid_is_struck(const struct sw_grid *g, size_t style);
/* Parses a decimal number with an optional exponent. Returns false, without a failure, if the text
 * is not a finite number. */
bool grid_parse_number(struct sw_str text, double *out);
/* Returns the cell for a number in the given style: a number or a date. An unknown style has no
 * format. The text is in the row's arena. */
struct sw_grid_cell grid_number(struct sw_grid *g, double number, size_t style);
/* Returns the cell for a date in ISO 8601, or a text cell if `text` is not such a date. The text is
 * in the row's arena. */
struct sw_grid_cell grid_iso_date(struct sw_grid *g, struct sw_str text);

/* ---- sheets held in memory (stored.c) ------------------------------------------------------ */

struct grid_place {
    size_t sheet;
    uint32_t line, column;
};

/* Stores a copy of a text, date or error. Ignores an empty text. */
void grid_store_text(struct sw_grid *g, struct grid_place at, enum sw_grid_kind kind,
                     struct sw_str text);
/* Stores a number, with the index of its style. */
void grid_store_number(struct sw_grid *g, struct grid_place at, double number, size_t style);
/* Marks the row of `at` as hidden or struck through. */
void grid_store_mark(struct sw_grid *g, struct grid_place at, enum grid_mark mark);
/* Implements a reader's `start` for stored sheets. */
bool grid_stored_start(struct sw_grid *g);
/* Implements a reader's `next` for stored sheets. */
bool grid_stored_next(struct sw_grid *g);

/* ---- XML (xml.c) --------------------------------------------------------------------------- */

/* An XML document that is parsed piece by piece. The caller zeroes it and sets the first group of
 * members. Element names are passed without their namespace prefix. */
struct grid_xml {
    struct sw_grid *g;
    /* Copies the next bytes of `source` and returns their number: 0 at the end, -1 on failure. */
    int64_t (*read)(void *source, char *to, size_t size);
    void *source;
    const char *encoding; /* overrides the document's declaration, unless NULL */
    void (*on_start)(struct grid_xml *x, const char *name, const char **attributes);
    void (*on_end)(struct grid_xml *x, const char *name); /* may be NULL */

    struct sw_buf *collect; /* Character data is appended here while the handlers set it. */
    bool pause;             /* `on_end` sets it to make grid_xml_run() return. */

    struct XML_ParserStruct *parser;
    size_t depth, unparsed;
};

/* Parses until a handler pauses, and then returns true. Returns false at the end or on failure. */
bool grid_xml_run(struct grid_xml *x);
/* Frees the parser. Accepts a document that has not been run. */
void grid_xml_free(struct grid_xml *x);
/* Returns the value of an attribute with any namespace prefix, or an empty text. */
struct sw_str grid_attribute(const char **attributes, const char *name);
/* Returns an attribute as an integer from 0 to GRID_LINES, or `otherwise` if the attribute is
 * missing or is not such an integer. */
uint32_t grid_attribute_int(const char **attributes, const char *name, uint32_t otherwise);
/* Checks whether an attribute is "1" or "true". */
bool grid_attribute_is_true(const char **attributes, const char *name);

/* ---- containers (archive.c, compound.c) ---------------------------------------------------- */

struct grid_archive;

/* Opens the grid's bytes as a ZIP archive. Returns NULL on failure. */
struct grid_archive *grid_archive_open(struct sw_grid *g);
/* Frees an archive. Accepts NULL. */
void grid_archive_close(struct grid_archive *a);
/* Returns the number of the file that `path` names relative to the folder of the file `base`, or
 * -1. Ignores case, and accepts backslashes, "." and "..". */
int64_t grid_archive_find(struct grid_archive *a, struct sw_str base, struct sw_str path);
/* Returns the normalised path of a file, valid as long as the grid. */
struct sw_str grid_archive_path(const struct grid_archive *a, int64_t file);
/* Opens the archive's member with the index `file` for unpacking, and closes the member that was
 * open. Returns false if it cannot be opened; the index -1, for a missing member, is reported as a
 * damaged workbook. */
bool grid_archive_select(struct grid_archive *a, int64_t file);
/* Unpacks the next bytes of the selected file, as `read` of struct grid_xml. */
int64_t grid_archive_read(void *archive, char *to, size_t size);

/* Appends the top-level stream with this ASCII name from the grid's bytes, a compound file, to the
 * empty buffer `out`. If `out` is NULL, only looks for it. Also returns false, without a failure,
 * if there is no such stream. */
bool grid_compound_stream(struct sw_grid *g, const char *name, struct sw_buf *out);
/* Returns the little-endian integer of `size` bytes at offset `at`; missing bytes count as 0. */
uint32_t grid_little_endian(struct sw_str bytes, size_t at, size_t size);

#endif

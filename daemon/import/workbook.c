/* workbook.c - converts the sheets of an Excel workbook to CSV, using libzip and Expat.
 *
 * A workbook is a ZIP archive of XML files. workbook.xml names the sheets, sharedStrings.xml holds
 * each distinct text once, and styles.xml holds the number formats. A date is a number with a date
 * format. */
#include "cell_format.h"
#include <expat.h>
#include <shouwang/base/arena.h>
#include <shouwang/base/csv.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/import/workbook.h>
#include <stdlib.h>
#include <zip.h>

/* the largest numbers of rows and columns that an Excel sheet can have */
enum { ROWS_MAX = 1048576, COLUMNS_MAX = 16384 };

struct archive_entry { /* a sheet, or a relationship that maps an id to a file in the archive */
    struct sw_str name, id, file;
};

struct sw_workbook {
    zip_t *archive;
    struct sw_arena arena;
    bool since_1904;
    SW_ROWS(struct archive_entry) relations;
    SW_ROWS(struct archive_entry) sheets;
    SW_ROWS(struct sw_str) texts;
    /* the number format of each cell style, indexed by the style's number */
    SW_ROWS(struct cell_format) formats;
    SW_ROWS(struct numbered) codes; /* the custom number formats that the workbook defines */
};

/* ---- the ZIP archive ---------------------------------------------------------------------- */

/* Most bytes that one file may unpack to. The limit applies to the bytes actually produced, because
 * a zip bomb can declare any size. */
enum { UNPACKED_MAX = 256 << 20 };

static enum sw_code damaged(struct sw_err *err)
{
    return sw_fail(err, SW_EBAD, _("the workbook is damaged, or was not copied whole"));
}

/* Opens an archive in memory, which libzip borrows. Returns NULL if it is damaged. */
static zip_t *open_archive(struct sw_str bytes)
{
    zip_source_t *source = zip_source_buffer_create(bytes.p, bytes.n, 0, NULL);
    zip_t *archive = source == NULL ? NULL : zip_open_from_source(source, ZIP_RDONLY, NULL);

    if (archive == NULL)
        zip_source_free(source);
    return archive;
}

/* Unpacks a file of the archive into the empty buffer `out`. `name` is matched ignoring case. */
static enum sw_code unpack(struct sw_workbook *w, struct sw_str name, struct sw_buf *out,
                           struct sw_err *err)
{
    zip_file_t *file =
        zip_fopen(w->archive, sw_arena_str(&w->arena, name).p, ZIP_FL_NOCASE | ZIP_FL_ENC_RAW);
    char piece[16384];
    zip_int64_t n;

    if (file == NULL) {
        switch (zip_error_code_zip(zip_get_error(w->archive))) {
        case ZIP_ER_NOENT:
            return sw_fail(err, SW_ENOTFOUND, _("the workbook lacks %.*s"), SW_STR_ARG(name));
        case ZIP_ER_NOPASSWD:
            return sw_fail(err, SW_EINVALID,
                           _("the workbook is locked by a password; save it without"));
        default: return damaged(err);
        }
    }
    while ((n = zip_fread(file, piece, sizeof(piece))) > 0 && out->n + (size_t)n <= UNPACKED_MAX)
        sw_buf_put(out, piece, (size_t)n);
    zip_fclose(file);
    if (n > 0)
        return sw_fail(err, SW_EFULL, _("the workbook holds more than %d MiB"), UNPACKED_MAX >> 20);
    return n == 0 ? SW_OK : damaged(err);
}

/* ---- XML ---------------------------------------------------------------------------------- */

/* The state of parsing one XML file of the archive. */
struct xml_stream {
    struct sw_workbook *w;
    XML_Parser parser;
    struct sw_buf text; /* character data collected from the current element */
    /* whether the parser is inside an element whose text is wanted, and inside a phonetic guide
     * (<rPh>), whose text is not */
    bool in_text, in_phonetic;
    bool in_cells; /* inside <cellXfs> of styles.xml, the list of styles that cells refer to */
    /* The CSV output for the sheet being parsed. This and the following members are used only for
     * sheets. */
    struct sw_buf *out;
    int64_t row, column; /* current position in the CSV output, from 1 */
    int64_t at;          /* column of the current cell, from 1 */
    enum { NUMBER, SHARED, TEXT, TRUTH } kind;
    size_t style;
    bool has_formula;
    struct sw_buf value;
};

/* Returns an XML name without its namespace prefix, which some programs write, as in x:row. */
static const char *plain(const char *name)
{
    const char *colon = strrchr(name, ':');

    return colon == NULL ? name : colon + 1;
}

static bool is(const char *name, const char *wanted)
{
    return strcmp(plain(name), wanted) == 0;
}

static struct sw_str attribute(const XML_Char **attributes, const char *name)
{
    for (size_t i = 0; attributes[i] != NULL; i += 2) {
        if (is(attributes[i], name))
            return sw_str(attributes[i + 1]);
    }
    return (struct sw_str){NULL, 0};
}

static int64_t attribute_int(const XML_Char **attributes, const char *name, int64_t otherwise)
{
    int64_t v;

    return sw_str_int(attribute(attributes, name), &v) && v >= 0 ? v : otherwise;
}

static void XMLCALL on_text(void *ctx, const XML_Char *text, int n)
{
    struct xml_stream *r = ctx;

    if (r->in_text && !r->in_phonetic)
        sw_buf_put(&r->text, text, (size_t)n);
}

/* Stops parsing at a DOCTYPE. Office programs never write one, and it could define entities that
 * expand enormously. */
static void XMLCALL on_doctype(void *ctx, const XML_Char *name, const XML_Char *system,
                               const XML_Char *public, int has_subset)
{
    struct xml_stream *r = ctx;

    (void)name;
    (void)system;
    (void)public;
    (void)has_subset;
    XML_StopParser(r->parser, XML_FALSE);
}

static enum sw_code parse_file(struct xml_stream *r, struct sw_str file,
                               XML_StartElementHandler start, XML_EndElementHandler end,
                               struct sw_err *err)
{
    enum { PIECE = 1 << 20 };
    struct sw_buf bytes = {0};
    enum sw_code rc = unpack(r->w, file, &bytes, err);
    enum XML_Status status = XML_STATUS_OK;

    if (rc == SW_OK) {
        r->parser = XML_ParserCreate(NULL);
        XML_SetUserData(r->parser, r);
        XML_SetElementHandler(r->parser, start, end);
        XML_SetCharacterDataHandler(r->parser, on_text);
        XML_SetStartDoctypeDeclHandler(r->parser, on_doctype);
        for (size_t at = 0; status == XML_STATUS_OK && at <= bytes.n; at += PIECE) {
            struct sw_str piece = sw_str_sub(sw_buf_view(&bytes), at, PIECE);

            status = XML_Parse(r->parser, piece.p, (int)piece.n, at + PIECE > bytes.n);
        }
        XML_ParserFree(r->parser);
        if (status != XML_STATUS_OK)
            rc = sw_fail(err, SW_EBAD, _("the workbook is damaged: %.*s"), SW_STR_ARG(file));
    }
    sw_buf_free(&bytes);
    sw_buf_free(&r->text);
    sw_buf_free(&r->value);
    return rc;
}

/* ---- sheet names, styles and shared strings ----------------------------------------------- */

static void XMLCALL on_relation(void *ctx, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_stream *r = ctx;
    struct sw_str target = attribute(attributes, "Target");

    if (!is(name, "Relationship"))
        return;
    *SW_ADD(r->w->relations) = (struct archive_entry){
        .id = sw_arena_str(&r->w->arena, attribute(attributes, "Id")),
        .file = target.n > 0 && target.p[0] == '/'
                    ? sw_arena_str(&r->w->arena, sw_str_sub(target, 1, target.n))
                    : sw_arena_printf(&r->w->arena, "xl/%.*s", SW_STR_ARG(target)),
    };
}

static void XMLCALL on_workbook(void *ctx, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_stream *r = ctx;
    struct sw_str state = attribute(attributes, "state");
    struct sw_str since = attribute(attributes, "date1904");
    struct archive_entry *sheet;

    if (is(name, "workbookPr"))
        r->w->since_1904 = sw_str_is(since, "1") || sw_str_is(since, "true");
    if (!is(name, "sheet") || (state.n > 0 && !sw_str_is(state, "visible")))
        return;
    sheet = SW_ADD(r->w->sheets);
    *sheet =
        (struct archive_entry){.name = sw_arena_str(&r->w->arena, attribute(attributes, "name"))};
    /* Read the id that links this sheet to its file in the archive. The XML attribute is normally
     * r:id, but any namespace prefix is accepted. */
    sheet->id = sw_arena_str(&r->w->arena, attribute(attributes, "id"));
    for (size_t i = 0; i < r->w->relations.n; i++) {
        if (sw_str_eq(r->w->relations.at[i].id, sheet->id))
            sheet->file = r->w->relations.at[i].file;
    }
}

static void XMLCALL on_style(void *ctx, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_stream *r = ctx;
    int64_t id = attribute_int(attributes, "numFmtId", 0);

    if (is(name, "numFmt"))
        *SW_ADD(r->w->codes) =
            (struct numbered){id, sw_arena_str(&r->w->arena, attribute(attributes, "formatCode"))};
    r->in_cells |= is(name, "cellXfs");
    if (r->in_cells && is(name, "xf"))
        *SW_ADD(r->w->formats) = cell_format_of(id, r->w->codes.at, r->w->codes.n);
}

static void XMLCALL on_style_end(void *ctx, const XML_Char *name)
{
    struct xml_stream *r = ctx;

    r->in_cells &= !is(name, "cellXfs");
}

static void XMLCALL on_string(void *ctx, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_stream *r = ctx;

    (void)attributes;
    if (is(name, "si"))
        sw_buf_clear(&r->text);
    r->in_text |= is(name, "t");
    r->in_phonetic |= is(name, "rPh");
}

static void XMLCALL on_string_end(void *ctx, const XML_Char *name)
{
    struct xml_stream *r = ctx;

    r->in_text &= !is(name, "t");
    r->in_phonetic &= !is(name, "rPh");
    if (is(name, "si"))
        *SW_ADD(r->w->texts) = sw_arena_str(&r->w->arena, sw_buf_view(&r->text));
}

/* ---- a sheet ------------------------------------------------------------------------------ */

/* Returns the column number of a cell reference, such as 28 for "AB12", or 0 if it has no
 * column. */
static int64_t column_of(struct sw_str cell)
{
    int64_t column = 0;

    for (size_t i = 0; i < cell.n && cell.p[i] >= 'A' && cell.p[i] <= 'Z' && i < 4; i++)
        column = column * 26 + (cell.p[i] - 'A' + 1);
    return column;
}

static void begin_cell(struct xml_stream *r, const XML_Char **attributes)
{
    struct sw_str type = attribute(attributes, "t");
    int64_t column = column_of(attribute(attributes, "r"));

    r->at = column > 0 ? column : r->at + 1;
    r->style = (size_t)attribute_int(attributes, "s", 0);
    r->kind = sw_str_is(type, "s")                  ? SHARED
              : sw_str_is(type, "b")                ? TRUTH
              : type.n == 0 || sw_str_is(type, "n") ? NUMBER
                                                    : TEXT;
    r->has_formula = false;
    sw_buf_clear(&r->text);
    sw_buf_clear(&r->value);
}

static void XMLCALL on_cell(void *ctx, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_stream *r = ctx;

    if (is(name, "row")) {
        int64_t row = attribute_int(attributes, "r", r->row + 1);

        for (; r->row < row && r->row < ROWS_MAX; r->row++)
            sw_buf_cstr(r->out, r->row == 0 ? "" : "\n");
        r->column = 1;
        r->at = 0;
    } else if (is(name, "c")) {
        begin_cell(r, attributes);
    }
    r->has_formula |= is(name, "f");
    r->in_phonetic |= is(name, "rPh");
    r->in_text = is(name, "v") || is(name, "t");
}

/* Returns the text of the current cell as a spreadsheet would display it. */
static struct sw_str displayed_text(struct xml_stream *r)
{
    static const struct cell_format general = {.kind = CELL_NUMBER};
    const struct sw_workbook *w = r->w;
    struct sw_str text = sw_buf_view(&r->text);
    int64_t i;

    if (text.n == 0 && r->has_formula)
        /* Mark a formula that was saved without its result, so that the cell is refused later. */
        return SW_STR("=?");
    if (r->kind == SHARED)
        return sw_str_int(text, &i) && i >= 0 && (size_t)i < w->texts.n ? w->texts.at[i]
                                                                        : SW_STR("?");
    if (r->kind == TRUTH)
        return sw_str_is(text, "1") ? SW_STR("TRUE") : SW_STR("FALSE");
    if (r->kind == TEXT || text.n == 0)
        return text;
    cell_format_put(r->style < w->formats.n ? &w->formats.at[r->style] : &general, text,
                    w->since_1904, &r->value);
    return sw_buf_view(&r->value);
}

static void end_cell(struct xml_stream *r)
{
    struct sw_str text = displayed_text(r);
    struct sw_buf line = {0};

    if (text.n == 0 || r->at < r->column || r->at > COLUMNS_MAX)
        return;
    for (; r->column < r->at; r->column++)
        sw_buf_char(r->out, ',');
    for (size_t i = 0; i < text.n; i++) /* replace line breaks, so that each row is one line */
        sw_buf_char(&line, text.p[i] == '\n' || text.p[i] == '\r' ? ' ' : text.p[i]);
    sw_csv_put(r->out, sw_buf_view(&line), true);
    sw_buf_free(&line);
}

static void XMLCALL on_cell_end(void *ctx, const XML_Char *name)
{
    struct xml_stream *r = ctx;

    r->in_text = false;
    r->in_phonetic &= !is(name, "rPh");
    if (is(name, "c"))
        end_cell(r);
}

/* ---- the workbook ------------------------------------------------------------------------- */

bool sw_workbook_is(struct sw_str bytes)
{
    return sw_str_starts(bytes, SW_STR("PK\x03\x04")) && sw_str_has(bytes, "xl/workbook.xml");
}

/* Returns true if parsing an optional file of the workbook succeeded or the file is missing. A
 * workbook of only numbers may have no shared strings or styles. */
static bool is_there(enum sw_code rc)
{
    return rc == SW_OK || rc == SW_ENOTFOUND;
}

enum sw_code sw_workbook_open(struct sw_workbook **out, struct sw_str bytes, struct sw_err *err)
{
    struct sw_workbook *w = sw_calloc(1, sizeof(*w));
    struct xml_stream r = {.w = w};
    enum sw_code rc;

    *out = NULL;
    w->archive = open_archive(bytes);
    rc = w->archive == NULL ? damaged(err) : SW_OK;
    if (rc == SW_OK)
        rc = parse_file(&r, SW_STR("xl/_rels/workbook.xml.rels"), on_relation, NULL, err);
    if (rc == SW_OK)
        rc = parse_file(&r, SW_STR("xl/workbook.xml"), on_workbook, NULL, err);
    /* A workbook without workbook.xml or its relationships file is damaged. */
    if (rc == SW_ENOTFOUND)
        rc = damaged(err);
    if (rc == SW_OK)
        rc = parse_file(&r, SW_STR("xl/styles.xml"), on_style, on_style_end, err);
    if (is_there(rc))
        rc = parse_file(&r, SW_STR("xl/sharedStrings.xml"), on_string, on_string_end, err);
    if (is_there(rc))
        *out = w;
    else
        sw_workbook_close(w);
    return *out == NULL ? rc : SW_OK;
}

void sw_workbook_close(struct sw_workbook *w)
{
    if (w == NULL)
        return;
    if (w->archive != NULL)
        zip_discard(w->archive);
    free(w->relations.at);
    free(w->sheets.at);
    free(w->texts.at);
    free(w->formats.at);
    free(w->codes.at);
    sw_arena_free(&w->arena);
    free(w);
}

size_t sw_workbook_sheets(const struct sw_workbook *w)
{
    return w->sheets.n;
}

struct sw_str sw_workbook_sheet_name(const struct sw_workbook *w, size_t i)
{
    return w->sheets.at[i].name;
}

enum sw_code sw_workbook_csv(struct sw_workbook *w, size_t i, struct sw_buf *out,
                             struct sw_err *err)
{
    struct xml_stream r = {.w = w, .out = out};
    enum sw_code rc = parse_file(&r, w->sheets.at[i].file, on_cell, on_cell_end, err);

    sw_buf_char(out, '\n');
    return rc;
}

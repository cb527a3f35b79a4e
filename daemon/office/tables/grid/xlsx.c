/* xlsx.c - reads a workbook in Office Open XML (ECMA-376), for which Debian has no C library.
 *
 * The workbook is a ZIP archive of XML files, linked by files of relationships. One file names the
 * sheets, one holds each distinct text once, and one holds the styles. These are read when the
 * workbook is opened. A sheet is streamed, so only one of its rows is in memory at a time. */
#include "base/text/utf8.h"
#include "grid_internal.h"

/* A link from one file of the archive to another. `file` is -1 if the target is missing. */
struct relation {
    struct sw_str id, type;
    int64_t file;
};

struct sheet_file {
    int64_t file;
    bool has_merges; /* its merged ranges have been read */
};

/* The cell that is being parsed. */
struct cell {
    enum { NUMBER, SHARED, TEXT, TRUTH, ERROR, DATE } type;
    uint32_t column, style;
    bool has_formula, has_value;
};

struct xlsx {
    struct grid_archive *archive;
    struct grid_xml xml;
    struct sw_str base; /* path of the file whose relations are being read */
    SW_ROWS(struct relation) relations;
    SW_ROWS(struct sheet_file) sheets;
    SW_ROWS(struct sw_str) texts;
    struct sw_buf value, text; /* the contents of <v>, and of all <t> of a cell or shared text */
    bool in_phonetic;          /* inside <rPh>, a guide to pronunciation */
    bool in_list;              /* inside <numFmts>, <fonts> or <cellXfs> */
    uint32_t line, next_column;
    struct cell cell;
    bool has_value; /* the row has a value */
};

static struct xlsx *workbook_of(struct grid_xml *x)
{
    return SW_CONTAINER(x, struct xlsx, xml);
}

static bool is(const char *name, const char *wanted)
{
    return name[0] == wanted[0] && strcmp(name, wanted) == 0;
}

/* Prepares to parse a file of the archive with the handlers in `how`. */
static bool begin_file(struct sw_grid *g, int64_t file, struct grid_xml how)
{
    struct xlsx *w = g->state;

    grid_xml_free(&w->xml);
    w->xml = how;
    w->xml.g = g;
    w->xml.read = grid_archive_read;
    w->xml.source = w->archive;
    w->in_phonetic = false;
    return grid_archive_select(w->archive, file);
}

/* Parses a whole file of the archive. File -1 counts as empty. */
static bool parse_file(struct sw_grid *g, int64_t file, struct grid_xml how)
{
    struct xlsx *w = g->state;

    if (file >= 0 && begin_file(g, file, how))
        grid_xml_run(&w->xml);
    return g->err.code == SW_OK;
}

/* ---- texts -------------------------------------------------------------------------------- */

/* Returns the UTF-16 code unit that an escape such as _x000D_ at offset `at` stands for, or -1. */
static long escape_at(const struct sw_buf *text, size_t at)
{
    const char *p = text->p + at;

    if (at + 7 > text->n || p[0] != '_' || p[1] != 'x' || p[6] != '_' ||
        strspn(p + 2, "0123456789ABCDEFabcdef") != 4)
        return -1;
    return strtol(p + 2, NULL, 16);
}

/* Decodes the escapes of a text in place, and returns it. */
static struct sw_str unescape(struct sw_buf *text)
{
    size_t n = 0;

    if (text->n == 0 || memchr(text->p, '_', text->n) == NULL)
        return sw_buf_view(text);
    for (size_t at = 0; at < text->n;) {
        long code = escape_at(text, at);
        long low = code >= 0xd800 && code < 0xdc00 ? escape_at(text, at + 7) : -1;

        if (code < 0) {
            text->p[n++] = text->p[at++];
            continue;
        }
        at += 7;
        if (low >= 0xdc00 && low < 0xe000) {
            code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
            at += 7;
        }
        if (code != 0)
            n += sw_utf8_put(text->p + n, (uint32_t)code);
    }
    text->n = n;
    return sw_buf_view(text);
}

static void on_text_start(struct grid_xml *x, const char *name, const char **attributes)
{
    struct xlsx *w = workbook_of(x);

    (void)attributes;
    w->in_phonetic |= is(name, "rPh");
    if (is(name, "t") && !w->in_phonetic)
        x->collect = &w->text;
}

static void on_text_end(struct grid_xml *x, const char *name)
{
    workbook_of(x)->in_phonetic &= !is(name, "rPh");
    x->collect = NULL;
}

static void on_shared_text_end(struct grid_xml *x, const char *name)
{
    struct xlsx *w = workbook_of(x);

    on_text_end(x, name);
    if (is(name, "si") && grid_hold(x->g, sizeof(struct sw_str))) {
        *SW_ADD(w->texts) = grid_keep(x->g, unescape(&w->text));
        sw_buf_clear(&w->text);
    }
}

/* ---- relations, sheet names and styles ---------------------------------------------------- */

static void on_relation(struct grid_xml *x, const char *name, const char **attributes)
{
    struct xlsx *w = workbook_of(x);
    struct sw_str target = grid_attribute(attributes, "Target");
    int64_t file;

    if (!is(name, "Relationship") || !grid_hold(x->g, sizeof(struct relation)))
        return;
    file = grid_archive_find(w->archive, w->base, target);
    /* Some programs omit the slash before a path from the archive's root. */
    if (file < 0)
        file = grid_archive_find(w->archive, SW_STR(""), target);
    *SW_ADD(w->relations) =
        (struct relation){grid_keep(x->g, grid_attribute(attributes, "Id")),
                          grid_keep(x->g, grid_attribute(attributes, "Type")), file};
}

/* Reads the relations of the file at the path `base`, or of the whole archive if it is "/". */
static bool read_relations(struct sw_grid *g, struct sw_str base)
{
    struct xlsx *w = g->state;
    size_t name = base.n;
    struct sw_str path;

    while (name > 0 && base.p[name - 1] != '/')
        name--;
    path =
        sw_arena_printf(&g->arena, "_rels/%.*s.rels", SW_STR_ARG(sw_str_sub(base, name, base.n)));
    w->base = base;
    w->relations.n = 0;
    return parse_file(g, grid_archive_find(w->archive, base, path),
                      (struct grid_xml){.on_start = on_relation});
}

/* Returns the related file whose type ends in `type`, or else the one at its usual path, or -1. */
static int64_t related_file(struct xlsx *w, const char *type, const char *usual)
{
    for (size_t i = 0; i < w->relations.n; i++) {
        if (sw_str_ends(w->relations.at[i].type, sw_str(type)) && w->relations.at[i].file >= 0)
            return w->relations.at[i].file;
    }
    return grid_archive_find(w->archive, w->base, sw_str(usual));
}

static void on_workbook(struct grid_xml *x, const char *name, const char **attributes)
{
    struct xlsx *w = workbook_of(x);
    struct sw_str state = grid_attribute(attributes, "state");
    struct sw_str id = grid_attribute(attributes, "id");
    struct sheet_file sheet = {.file = -1};

    if (is(name, "workbookPr"))
        x->g->since_1904 |= grid_attribute_is_true(attributes, "date1904");
    if (!is(name, "sheet") || !grid_spend(x->g, w->relations.n))
        return;
    for (size_t i = 0; i < w->relations.n; i++) {
        if (sw_str_eq(w->relations.at[i].id, id))
            sheet.file = w->relations.at[i].file;
    }
    *SW_ADD(w->sheets) = sheet;
    grid_add_sheet(x->g, grid_attribute(attributes, "name"),
                   state.n > 0 && !sw_str_is(state, "visible"));
}

static bool is_style_list(const char *name)
{
    return is(name, "numFmts") || is(name, "fonts") || is(name, "cellXfs");
}

static void on_style_start(struct grid_xml *x, const char *name, const char **attributes)
{
    struct xlsx *w = workbook_of(x);
    uint32_t id = grid_attribute_int(attributes, "numFmtId", 0);

    w->in_list |= is_style_list(name);
    if (!w->in_list)
        return;
    if (is(name, "numFmt"))
        grid_add_format(x->g, id, grid_attribute(attributes, "formatCode"));
    else if (is(name, "font"))
        grid_add_font(x->g, false);
    else if (is(name, "strike") && x->g->fonts.n > 0)
        x->g->fonts.at[x->g->fonts.n - 1] =
            grid_attribute(attributes, "val").n == 0 || grid_attribute_is_true(attributes, "val");
    else if (is(name, "xf"))
        grid_add_style(x->g, id, grid_attribute_int(attributes, "fontId", 0));
}

static void on_style_end(struct grid_xml *x, const char *name)
{
    workbook_of(x)->in_list &= !is_style_list(name);
}

/* Returns the file that names the sheets. Fails with advice if the archive is not a workbook. */
static int64_t find_workbook(struct sw_grid *g)
{
    struct xlsx *w = g->state;
    int64_t file = related_file(w, "/officeDocument", "xl/workbook.xml");
    struct sw_str path = file < 0 ? SW_STR("") : grid_archive_path(w->archive, file);

    if (sw_str_starts(path, SW_STR("/word/")) || sw_str_starts(path, SW_STR("/ppt/")))
        grid_is_document(g);
    else if (sw_str_ends(path, SW_STR(".bin")) ||
             grid_archive_find(w->archive, path, SW_STR("/content.xml")) >= 0)
        grid_fail(g, SW_EINVALID,
                  N_("this kind of workbook (.xlsb, .ods) is not read; open it in WPS or Excel and "
                     "save it as .xlsx"));
    else if (file < 0)
        grid_fail(g, SW_EINVALID, N_("it is an archive; unpack it and import the tables in it"));
    return g->err.code == SW_OK ? file : -1;
}

static bool open_xlsx(struct sw_grid *g)
{
    struct xlsx *w = g->state = sw_calloc(1, sizeof(*w));
    int64_t workbook;

    g->facts.format = "XLSX";
    w->archive = grid_archive_open(g);
    if (w->archive == NULL || !read_relations(g, SW_STR("/")))
        return false;
    workbook = find_workbook(g);
    return workbook >= 0 && read_relations(g, grid_archive_path(w->archive, workbook)) &&
           parse_file(g, workbook, (struct grid_xml){.on_start = on_workbook}) &&
           parse_file(g, related_file(w, "/styles", "styles.xml"),
                      (struct grid_xml){.on_start = on_style_start, .on_end = on_style_end}) &&
           parse_file(g, related_file(w, "/sharedStrings", "sharedStrings.xml"),
                      (struct grid_xml){.on_start = on_text_start, .on_end = on_shared_text_end});
}

/* ---- merged ranges ------------------------------------------------------------------------ */

/* Consumes a cell reference such as AB12. Returns its column, from 1, and stores its line. Either
 * is 0 if it is missing. */
static uint32_t take_reference(const char **text, uint32_t *line)
{
    const char *p = *text;
    uint32_t column = 0;

    for (; (*p | 0x20) >= 'a' && (*p | 0x20) <= 'z' && column <= GRID_COLUMNS; p++)
        column = column * 26 + (uint32_t)((*p | 0x20) - 'a' + 1);
    for (*line = 0; *p >= '0' && *p <= '9' && *line <= GRID_LINES; p++)
        *line = *line * 10 + (uint32_t)(*p - '0');
    *text = p;
    return column;
}

/* Adds the range of each tag <mergeCell ref="A2:A4"/> in a NUL-terminated piece of a sheet. */
static void scan_merges(struct sw_grid *g, const char *piece)
{
    for (const char *p = piece; (p = strstr(p, "mergeCell")) != NULL;) {
        const char *tag = p;
        struct grid_range range;

        while (tag > piece && p - tag < 16 && tag[-1] != '<' && tag[-1] != '>')
            tag--;
        p += strlen("mergeCell");
        if (tag == piece || tag[-1] != '<' || *p == 's')
            continue;
        p += strcspn(p, "\"'>");
        p += *p != '\0';
        range.left = take_reference(&p, &range.top) - 1;
        p += *p == ':';
        range.right = take_reference(&p, &range.bottom) - 1;
        grid_add_merge(g, g->sheet, range);
    }
}

/* Unpacks a sheet to find its merged ranges, which follow its rows. A plain search takes a tenth of
 * the time of parsing. This also verifies the sheet's checksum before any row is returned. */
static bool read_merges(struct sw_grid *g, int64_t file)
{
    enum { PIECE = 1 << 16, TAG_MAX = 256 };
    struct xlsx *w = g->state;
    char *piece = sw_malloc(TAG_MAX + PIECE + 1);
    size_t carried = 0;
    int64_t n = grid_archive_select(w->archive, file);

    g->sheet->merges.n = 0;
    while (n > 0 && (n = grid_archive_read(w->archive, piece + carried, PIECE)) > 0) {
        size_t size = carried + (size_t)n;
        const char *last = memrchr(piece, '<', size);
        size_t end = last != NULL && piece + size - last <= TAG_MAX ? (size_t)(last - piece) : size;

        /* The last tag may be incomplete, so carry it over to the next piece. */
        piece[end] = '\0';
        scan_merges(g, piece);
        piece[end] = '<';
        carried = size - end;
        memmove(piece, piece + end, carried);
    }
    free(piece);
    return g->err.code == SW_OK;
}

/* ---- rows --------------------------------------------------------------------------------- */

static void begin_cell(struct xlsx *w, const char **attributes)
{
    w->cell = (struct cell){.type = NUMBER, .column = w->next_column};
    for (; attributes[0] != NULL; attributes += 2) {
        const char *value = attributes[1];
        uint32_t line;

        if (is(attributes[0], "r")) {
            uint32_t column = take_reference(&value, &line);

            w->cell.column = column > 0 ? column - 1 : w->next_column;
        } else if (is(attributes[0], "s")) {
            take_reference(&value, &w->cell.style);
        } else if (is(attributes[0], "t") && value[0] != '\0') {
            w->cell.type = is(value, "s")   ? SHARED
                           : is(value, "n") ? NUMBER
                           : is(value, "b") ? TRUTH
                           : is(value, "e") ? ERROR
                           : is(value, "d") ? DATE
                                            : TEXT;
        }
    }
    w->next_column = w->cell.column + 1;
    sw_buf_clear(&w->value);
    sw_buf_clear(&w->text);
}

static struct sw_grid_cell text_cell(enum sw_grid_kind kind, struct sw_str text)
{
    return (struct sw_grid_cell){.kind = text.n == 0 ? SW_GRID_EMPTY : kind, .text = text};
}

/* Returns the cell that has just been parsed. */
static struct sw_grid_cell value_of(struct sw_grid *g, struct xlsx *w)
{
    struct sw_str value = sw_buf_view(&w->value);
    double number;
    int64_t i;

    if (w->text.n > 0) /* An inline text wins over a value beside it. */
        return text_cell(SW_GRID_TEXT, sw_arena_str(&g->row_arena, unescape(&w->text)));
    if (value.n == 0 && w->cell.has_formula && !(w->cell.type == TEXT && w->cell.has_value))
        return text_cell(SW_GRID_ERROR, SW_STR("=?"));
    if (value.n > 0 && w->cell.type == SHARED)
        return sw_str_int(sw_str_trim(value), &i) && i >= 0 && i < w->texts.n
                   ? text_cell(SW_GRID_TEXT, w->texts.at[i])
                   : text_cell(SW_GRID_ERROR, SW_STR("#REF!"));
    if (value.n == 0)
        return text_cell(SW_GRID_TEXT, value);
    if (w->cell.type == NUMBER && grid_parse_number(value, &number))
        return grid_number(g, number, w->cell.style);
    if (w->cell.type == DATE)
        return grid_iso_date(g, value);
    if (w->cell.type == TRUTH)
        return text_cell(SW_GRID_TEXT, sw_str(strchr("1tT", value.p[0]) ? "TRUE" : "FALSE"));
    return text_cell(w->cell.type == ERROR ? SW_GRID_ERROR : SW_GRID_TEXT,
                     sw_arena_str(&g->row_arena, unescape(&w->value)));
}

static void end_cell(struct sw_grid *g, struct xlsx *w)
{
    enum { ROW_BYTES_MAX = 16 << 20 };
    struct sw_grid_cell cell;

    if (w->cell.column >= GRID_COLUMNS || g->row_arena.used > ROW_BYTES_MAX) {
        grid_too_large(g);
        return;
    }
    cell = value_of(g, w);
    if (cell.kind == SW_GRID_EMPTY)
        return;
    w->has_value = true;
    g->row.is_struck |= grid_is_struck(g, w->cell.style);
    *grid_cell(g, w->cell.column) = cell;
}

static void on_sheet_start(struct grid_xml *x, const char *name, const char **attributes)
{
    struct xlsx *w = workbook_of(x);

    if (is(name, "c")) {
        begin_cell(w, attributes);
    } else if (is(name, "v")) {
        w->cell.has_value = true;
        x->collect = &w->value;
    } else if (is(name, "f")) {
        w->cell.has_formula = true;
    } else if (is(name, "row")) {
        w->line = grid_attribute_int(attributes, "r", w->line + 1);
        w->next_column = 0;
        x->g->row.line = w->line;
        x->g->row.is_hidden = grid_attribute_is_true(attributes, "hidden");
    } else {
        on_text_start(x, name, attributes);
    }
}

static void on_sheet_end(struct grid_xml *x, const char *name)
{
    struct xlsx *w = workbook_of(x);

    on_text_end(x, name);
    if (is(name, "c"))
        end_cell(x->g, w);
    else if (is(name, "row"))
        x->pause = w->has_value;
}

static bool start_xlsx(struct sw_grid *g)
{
    struct xlsx *w = g->state;
    struct sheet_file *sheet = &w->sheets.at[g->sheet - g->sheets.at];

    w->line = 0;
    sheet->has_merges = sheet->has_merges || read_merges(g, sheet->file);
    return sheet->has_merges &&
           begin_file(g, sheet->file,
                      (struct grid_xml){.on_start = on_sheet_start, .on_end = on_sheet_end});
}

static bool next_xlsx(struct sw_grid *g)
{
    struct xlsx *w = g->state;

    w->has_value = false;
    return grid_xml_run(&w->xml) && (g->row.line > 0 || grid_damaged(g));
}

static void close_xlsx(struct sw_grid *g)
{
    struct xlsx *w = g->state;

    grid_xml_free(&w->xml);
    grid_archive_close(w->archive);
    sw_buf_free(&w->value);
    sw_buf_free(&w->text);
    free(w->relations.at);
    free(w->sheets.at);
    free(w->texts.at);
    free(w);
}

const struct grid_reader grid_xlsx = {open_xlsx, start_xlsx, next_xlsx, close_xlsx};

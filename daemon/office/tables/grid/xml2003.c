/* xml2003.c - reads the XML Spreadsheet format of Excel 2003, which web applications often export
 * under the name .xls. */
#include "grid_internal.h"

struct xml2003 {
    struct grid_xml xml;
    struct sw_str unread;
    SW_ROWS(struct sw_str) style_ids; /* parallel to the grid's `styles` */
    struct sw_buf type, data;
    struct grid_place at;
    uint32_t next_column;
    size_t style;
    bool in_sheet, in_comment, has_formula;
    bool is_row_struck, is_struck; /* a cell without a style is struck through if its row is */
};

static int64_t read_text(void *source, char *to, size_t size)
{
    struct sw_str *unread = source;
    struct sw_str piece = sw_str_sub(*unread, 0, size);

    if (piece.n > 0)
        memcpy(to, piece.p, piece.n);
    *unread = sw_str_sub(*unread, piece.n, unread->n);
    return (int64_t)piece.n;
}

static void set(struct sw_buf *buffer, struct sw_str text)
{
    sw_buf_clear(buffer);
    sw_buf_str(buffer, text);
}

static void add_style(struct xml2003 *r, struct sw_str id)
{
    struct sw_grid *g = r->xml.g;

    if (!grid_hold(g, sizeof(struct grid_format) + sizeof(struct sw_str)))
        return;
    *SW_ADD(g->styles) = (struct grid_format){};
    *SW_ADD(r->style_ids) = grid_keep(g, id);
}

static void set_format(struct grid_format *style, struct sw_str code)
{
    struct grid_format format = grid_format_of(code);

    /* Dates have a type of their own, and a code may be a name such as "Standard". */
    format.is_date = false;
    format.is_percent |= sw_str_is(code, "Percent");
    format.is_struck = style->is_struck;
    *style = format;
}

/* Returns the index of an element's style, or the number of styles if it has none. */
static size_t find_style(struct xml2003 *r, const char **attributes)
{
    const struct sw_str id = grid_attribute(attributes, "StyleID");
    size_t i = id.n == 0 ? r->style_ids.n : 0;

    while (i < r->style_ids.n && !sw_str_eq(r->style_ids.at[i], id))
        i++;
    grid_spend(r->xml.g, id.n == 0 ? 0 : i);
    return i;
}

static void begin_cell(struct xml2003 *r, const char **attributes)
{
    struct sw_grid *g = r->xml.g;
    uint32_t left = grid_attribute_int(attributes, "Index", r->next_column + 1) - 1;
    uint32_t right = left + grid_attribute_int(attributes, "MergeAcross", 0);
    uint32_t bottom = r->at.line + grid_attribute_int(attributes, "MergeDown", 0);

    r->at.column = left;
    r->next_column = right + 1;
    r->has_formula = grid_attribute(attributes, "Formula").n > 0;
    sw_buf_clear(&r->type);
    sw_buf_clear(&r->data);
    grid_add_merge(g, &g->sheets.at[r->at.sheet],
                   (struct grid_range){r->at.line, bottom, left, right});
    r->style = find_style(r, attributes);
    r->is_struck = r->style < r->style_ids.n ? grid_is_struck(g, r->style) : r->is_row_struck;
}

static void end_cell(struct xml2003 *r)
{
    struct sw_grid *g = r->xml.g;
    struct sw_str type = sw_buf_view(&r->type);
    struct sw_grid_cell cell = {.kind = SW_GRID_TEXT, .text = sw_buf_view(&r->data)};

    if (r->is_struck && cell.text.n > 0)
        grid_store_mark(g, r->at, GRID_STRUCK);
    if (sw_str_is(type, "Number") && grid_parse_number(cell.text, &cell.number)) {
        grid_store_number(g, r->at, cell.number, r->style);
        return;
    }
    if (sw_str_is(type, "DateTime"))
        cell = grid_iso_date(g, cell.text);
    else if (sw_str_is(type, "Boolean"))
        cell.text = sw_str(sw_str_is(cell.text, "1") ? "TRUE" : "FALSE");
    else if (sw_str_is(type, "Error"))
        cell.kind = SW_GRID_ERROR;
    else if (type.n == 0 && r->has_formula)
        cell = (struct sw_grid_cell){.kind = SW_GRID_ERROR, .text = SW_STR("=?")};
    grid_store_text(g, r->at, cell.kind, cell.text);
    sw_arena_reset(&g->row_arena);
}

static void on_start(struct grid_xml *x, const char *name, const char **attributes)
{
    struct xml2003 *r = SW_CONTAINER(x, struct xml2003, xml);
    /* A <Font> in a sheet formats a part of a text, and belongs to no style. */
    struct grid_format *style =
        r->in_sheet || x->g->styles.n == 0 ? NULL : &x->g->styles.at[x->g->styles.n - 1];

    if (strcmp(name, "Style") == 0) {
        add_style(r, grid_attribute(attributes, "ID"));
    } else if (style != NULL && strcmp(name, "NumberFormat") == 0) {
        set_format(style, grid_attribute(attributes, "Format"));
    } else if (style != NULL && strcmp(name, "Font") == 0) {
        style->is_struck = grid_attribute_is_true(attributes, "StrikeThrough");
    } else if (strcmp(name, "Worksheet") == 0) {
        r->at = (struct grid_place){.sheet = x->g->sheets.n};
        r->in_sheet = grid_add_sheet(x->g, grid_attribute(attributes, "Name"), false);
    } else if (!r->in_sheet || r->in_comment) {
        return;
    } else if (strcmp(name, "Row") == 0) {
        r->at.line = grid_attribute_int(attributes, "Index", r->at.line + 1);
        r->next_column = 0;
        if (grid_attribute_is_true(attributes, "Hidden"))
            grid_store_mark(x->g, r->at, GRID_HIDDEN);
        r->is_row_struck = grid_is_struck(x->g, find_style(r, attributes));
        r->at.line += grid_attribute_int(attributes, "Span", 0); /* further empty rows */
    } else if (strcmp(name, "Cell") == 0) {
        begin_cell(r, attributes);
    } else if (strcmp(name, "Data") == 0 || strcmp(name, "Visible") == 0) {
        set(&r->type, grid_attribute(attributes, "Type"));
        sw_buf_clear(&r->data);
        x->collect = &r->data;
    } else {
        r->in_comment = strcmp(name, "Comment") == 0;
    }
}

static void on_end(struct grid_xml *x, const char *name)
{
    struct xml2003 *r = SW_CONTAINER(x, struct xml2003, xml);

    if (strcmp(name, "Data") == 0 || strcmp(name, "Visible") == 0)
        x->collect = NULL;
    if (!r->in_sheet)
        return;
    if (strcmp(name, "Cell") == 0)
        end_cell(r);
    else if (strcmp(name, "Visible") == 0)
        x->g->names.at[r->at.sheet].is_hidden = sw_str_has(sw_buf_view(&r->data), "Hidden");
    r->in_comment &= strcmp(name, "Comment") != 0;
    r->in_sheet = strcmp(name, "Worksheet") != 0;
}

static bool open_xml2003(struct sw_grid *g)
{
    struct xml2003 r = {.unread = sw_str_trim(sw_buf_view(&g->text))};

    g->facts.format = "XML";
    r.xml = (struct grid_xml){.g = g,
                              .read = read_text,
                              .source = &r.unread,
                              .encoding = "UTF-8",
                              .on_start = on_start,
                              .on_end = on_end};
    grid_xml_run(&r.xml);
    grid_xml_free(&r.xml);
    sw_buf_free(&r.type);
    sw_buf_free(&r.data);
    sw_buf_free(&g->text);
    free(r.style_ids.at);
    return g->err.code == SW_OK;
}

const struct grid_reader grid_xml2003 = {open_xml2003, grid_stored_start, grid_stored_next, NULL};

/* html.c - reads the tables of a web page with libxml2's HTML parser, which supplies the end tags
 * that such exports omit. Each table becomes a sheet, also one that is nested in another. */
#include "base/text/cell.h"
#include "grid_internal.h"
#include <libxml/HTMLparser.h>
#include <limits.h>

enum { TABLES_DEEP = 16, ELEMENTS_DEEP = 256 };

/* A table that is being read, and its current cell. */
struct table {
    struct grid_place at;
    uint32_t next_column;
    SW_ROWS(uint32_t) taken; /* for each column, the last line that a rowspan covers */
    bool in_cell;
    bool is_row_struck, is_struck;
    struct sw_buf text;
    /* The stored number that a spreadsheet noted beside the displayed text. Only LibreOffice also
     * notes its format. */
    bool has_number, has_style;
    double number;
    size_t style;
};

struct page {
    struct sw_grid *g;
    htmlParserCtxtPtr parser;
    struct table tables[TABLES_DEEP];
    size_t n_tables, depth;
};

static struct page *page_of(void *parser)
{
    return ((htmlParserCtxtPtr)parser)->_private;
}

/* Returns the index of a style for LibreOffice's attribute "language;language;format code". */
static size_t style_of(struct sw_grid *g, struct sw_str note)
{
    struct grid_format format;
    struct sw_str language;

    sw_str_split(&note, ';', &language);
    sw_str_split(&note, ';', &language);
    format = grid_format_of(note);
    for (size_t i = 0; i < g->styles.n; i++) {
        const struct grid_format *known = &g->styles.at[i];

        if (known->unit == format.unit && known->scale == format.scale &&
            known->is_date == format.is_date && known->is_percent == format.is_percent)
            return i;
    }
    *SW_ADD(g->styles) = format;
    return g->styles.n - 1;
}

/* Checks for a spreadsheet's error. LibreOffice notes the number 0 beside it. */
static bool is_error(struct sw_str text)
{
    return sw_str_is(text, "#N/A") || sw_str_is(text, "#NAME?") ||
           (sw_str_starts(text, SW_STR("#")) && sw_str_ends(text, SW_STR("!"))) ||
           sw_str_starts(text, SW_STR("Err:")) || sw_str_starts(text, SW_STR("错误:"));
}

/* Checks whether a displayed number is neither a date nor followed by a unit. */
static bool is_bare_number(struct sw_str text)
{
    for (size_t i = 0; i < text.n; i++) {
        if (strchr(i == 0 ? "0123456789-#" : "0123456789,.E+#", text.p[i]) == NULL)
            return false;
    }
    return text.n > 0;
}

static void end_cell(struct sw_grid *g, struct table *t)
{
    struct sw_str text = sw_cell_trim(sw_buf_view(&t->text));

    if (!t->in_cell)
        return;
    t->in_cell = false;
    if (t->is_struck && text.n > 0)
        grid_store_mark(g, t->at, GRID_STRUCK);
    if (is_error(text))
        grid_store_text(g, t->at, SW_GRID_ERROR, text);
    else if (t->has_number && (t->has_style || is_bare_number(text)))
        grid_store_number(g, t->at, t->number, t->has_style ? t->style : SIZE_MAX);
    else
        grid_store_text(g, t->at, SW_GRID_TEXT, text);
}

/* Checks whether an element strikes its text through. Style sheets are not read. */
static bool strikes(const char *name, const char **attributes)
{
    return strcmp(name, "s") == 0 || strcmp(name, "strike") == 0 || strcmp(name, "del") == 0 ||
           sw_str_has(grid_attribute(attributes, "style"), "line-through");
}

static void begin_row(struct sw_grid *g, struct table *t, const char **attributes)
{
    struct sw_str style = grid_attribute(attributes, "style");

    end_cell(g, t);
    t->at.line++;
    t->next_column = 0;
    if (sw_str_has(style, "display:none") || sw_str_has(style, "display: none"))
        grid_store_mark(g, t->at, GRID_HIDDEN);
    t->is_row_struck = strikes("tr", attributes);
}

static void begin_cell(struct sw_grid *g, struct table *t, const char **attributes)
{
    uint32_t across = grid_attribute_int(attributes, "colspan", 1);
    uint32_t down = grid_attribute_int(attributes, "rowspan", 1);
    struct grid_range range;

    end_cell(g, t);
    t->at.line += t->at.line == 0; /* The first <tr> may be missing. */
    range.top = t->at.line;
    range.bottom = range.top + down - (down > 0);
    range.left = t->next_column;
    while (range.left < t->taken.n && t->taken.at[range.left] >= range.top)
        range.left++;
    range.right = range.left + across - (across > 0);
    if (range.right >= GRID_COLUMNS)
        grid_too_large(g);
    if (!grid_spend(g, range.right - t->next_column))
        return;
    while (t->taken.n <= range.right)
        *SW_ADD(t->taken) = 0;
    for (uint32_t column = range.left; column <= range.right; column++)
        t->taken.at[column] = range.bottom;
    grid_add_merge(g, &g->sheets.at[t->at.sheet], range);
    t->at.column = range.left;
    t->next_column = range.right + 1;
    t->in_cell = true;
    t->is_struck = t->is_row_struck || strikes("td", attributes);
    sw_buf_clear(&t->text);
    t->has_style = grid_parse_number(grid_attribute(attributes, "sdval"), &t->number) &&
                   !sw_str_has(grid_attribute(attributes, "sdnum"), "BOOLEAN");
    t->has_number =
        t->has_style || grid_parse_number(grid_attribute(attributes, "num"), &t->number);
    if (t->has_style)
        t->style = style_of(g, grid_attribute(attributes, "sdnum"));
}

static void end_table(struct page *p)
{
    struct table *t = &p->tables[--p->n_tables];

    end_cell(p->g, t);
    sw_buf_free(&t->text);
    free(t->taken.at);
}

static void on_start(void *parser, const xmlChar *element, const xmlChar **pairs)
{
    struct page *p = page_of(parser);
    struct table *t = p->n_tables > 0 ? &p->tables[p->n_tables - 1] : NULL;
    const char *name = (const char *)element;
    const char **attributes = (const char **)pairs;
    bool is_table = strcmp(name, "table") == 0;

    if (++p->depth > ELEMENTS_DEEP || (is_table && p->n_tables == TABLES_DEEP))
        grid_damaged(p->g);
    if (p->g->err.code != SW_OK)
        xmlStopParser(p->parser);
    else if (is_table && grid_add_sheet(p->g, SW_STR(""), false))
        p->tables[p->n_tables++] = (struct table){.at.sheet = p->g->sheets.n - 1};
    else if (t != NULL && strcmp(name, "tr") == 0)
        begin_row(p->g, t, attributes);
    else if (t != NULL && (strcmp(name, "td") == 0 || strcmp(name, "th") == 0))
        begin_cell(p->g, t, attributes);
    else if (t != NULL && (strcmp(name, "br") == 0 || strcmp(name, "p") == 0))
        sw_buf_char(&t->text, '\n');
    else if (t != NULL)
        t->is_struck |= strikes(name, attributes);
}

static void on_end(void *parser, const xmlChar *element)
{
    struct page *p = page_of(parser);
    const char *name = (const char *)element;

    p->depth -= p->depth > 0;
    if (p->n_tables > 0 && strcmp(name, "table") == 0)
        end_table(p);
    else if (p->n_tables > 0 && (strcmp(name, "td") == 0 || strcmp(name, "th") == 0))
        end_cell(p->g, &p->tables[p->n_tables - 1]);
}

/* Appends text to the current cell, with each run of white space reduced to one space. */
static void on_text(void *parser, const xmlChar *text, int n)
{
    struct page *p = page_of(parser);
    struct sw_buf *out;

    if (p->n_tables == 0 || !p->tables[p->n_tables - 1].in_cell)
        return;
    out = &p->tables[p->n_tables - 1].text;
    for (int i = 0; i < n; i++) {
        if (text[i] > ' ')
            sw_buf_char(out, (char)text[i]);
        else if (out->n > 0 && (unsigned char)out->p[out->n - 1] > ' ')
            sw_buf_char(out, ' ');
    }
}

/* Ignores the contents of <script> and <style>, which would otherwise be reported as text. */
static void on_script(void *parser, const xmlChar *text, int n)
{
    (void)parser;
    (void)text;
    (void)n;
}

/* Checks whether the last table has no end tag. The parser would accept a file that was cut off,
 * and its missing rows would go unnoticed. */
static bool is_cut_off(const char *text)
{
    bool is_open = false;

    for (const char *p = text; (p = strchr(p, '<')) != NULL; p++) {
        if (strncasecmp(p, "<table", 6) == 0)
            is_open = true;
        else if (strncasecmp(p, "</table", 7) == 0 || strncasecmp(p, "</html", 6) == 0)
            is_open = false;
    }
    return is_open;
}

static bool open_html(struct sw_grid *g)
{
    struct page p = {.g = g};

    g->facts.format = "HTML";
    if (g->text.n > INT_MAX / 2)
        return grid_too_large(g);
    if (is_cut_off(g->text.p))
        return grid_damaged(g);
    p.parser = htmlNewParserCtxt();
    SW_ASSERT(p.parser != NULL);
    p.parser->_private = &p;
    *p.parser->sax = (xmlSAXHandler){.startElement = on_start,
                                     .endElement = on_end,
                                     .characters = on_text,
                                     .ignorableWhitespace = on_text,
                                     .cdataBlock = on_script};
    xmlFreeDoc(htmlCtxtReadMemory(p.parser, g->text.p, (int)g->text.n, NULL, "UTF-8",
                                  HTML_PARSE_IGNORE_ENC | HTML_PARSE_NONET | HTML_PARSE_NOERROR |
                                      HTML_PARSE_NOWARNING));
    if (p.parser->disableSAX) /* The parser gave up before the end. */
        grid_damaged(g);
    while (p.n_tables > 0)
        end_table(&p);
    htmlFreeParserCtxt(p.parser);
    sw_buf_free(&g->text);
    return g->err.code == SW_OK;
}

const struct grid_reader grid_html = {open_html, grid_stored_start, grid_stored_next, NULL};

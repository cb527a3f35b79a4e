/* kind.c - chooses the reader for a file by its content, or reports advice for a file that is not a
 * table. File names are unreliable: an .xls file is often a web page. */
#include "base/text/charset.h"
#include "grid_internal.h"

#define UNPACK  N_("it is an archive; unpack it and import the tables in it")
#define PICTURE N_("it is a PDF or a picture; ask the department for the table as a workbook")

static const struct {
    struct sw_str magic;
    const struct grid_reader *reader;
    const char *advice;
} signatures[] = {
    {{"PK\x03\x04", 4}, &grid_xlsx, NULL},
    {{"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", 8}, &grid_xls, NULL},
    {{"PK\x05\x06", 4}, NULL, UNPACK},
    {{"Rar!", 4}, NULL, UNPACK},
    {{"7z\xbc\xaf\x27\x1c", 6}, NULL, UNPACK},
    {{"\x1f\x8b", 2}, NULL, UNPACK},
    {{"%PDF", 4}, NULL, PICTURE},
    {{"\xff\xd8\xff", 3}, NULL, PICTURE},
    {{"\x89PNG", 4}, NULL, PICTURE},
    {{"MIME-Version:", 13},
     NULL,
     N_("it is a web archive (.mht); open it in WPS or Excel and save it as .xlsx")},
};

bool grid_is_document(struct sw_grid *g)
{
    return grid_fail(g, SW_EINVALID,
                     N_("it is a document, not a workbook; copy its table into WPS or Excel and "
                        "save that as .xlsx"));
}

/* Returns the reader for a text in UTF-8, which must end in a NUL. */
static const struct grid_reader *reader_of_text(struct sw_str text)
{
    static const char *const tags[] = {"<html", "<table", "<?xml", "<!doctype"};
    struct sw_str start = sw_str_sub(sw_str_trim(text), 0, 4096);

    if (start.p[0] != '<')
        return &grid_delimited;
    if (sw_str_has(start, "Workbook") && sw_str_has(start, "office:spreadsheet") &&
        !sw_str_has(start, "<html"))
        return &grid_xml2003;
    for (size_t i = 0; i < SW_COUNTOF(tags); i++) {
        if (strcasestr(start.p, tags[i]) != NULL)
            return &grid_html;
    }
    return &grid_delimited;
}

/* Checks whether a file is binary: it has a NUL in its first line, or more than about 1% of its
 * bytes are NUL. A stray NUL causes only its own row to be refused. */
static bool is_binary(struct sw_str text)
{
    const char *nul = memchr(text.p, '\0', text.n);
    size_t count = 0;

    if (nul == NULL || memchr(text.p, '\n', (size_t)(nul - text.p)) == NULL)
        return nul != NULL;
    for (size_t i = 0; i < text.n; i++)
        count += text.p[i] == '\0';
    return count > 1 + text.n / 100;
}

/* Decodes a text file into g->text, and returns that. */
static struct sw_str decode(struct sw_grid *g, enum sw_charset declared)
{
    const struct sw_str start = sw_str_trim(g->bytes);
    struct sw_decoded d;

    if (declared == SW_CHARSET_NONE && sw_str_starts(start, SW_STR("<")))
        declared = sw_charset_declared(start, SW_CHARSET_NONE);
    d = sw_charset_decode(g->bytes, declared, SW_REPLACEMENT_CHAR, &g->text);
    if (g->text.p == NULL)
        sw_buf_str(&g->text, d.text);
    g->facts.format = sw_charset_name(d.charset);
    g->facts.assumed = d.is_declared ? SW_CHARSET_NONE : d.charset;
    g->facts.doubtful = d.is_declared && d.first_bad < d.text.n ? d.charset : SW_CHARSET_NONE;
    return sw_buf_view(&g->text);
}

bool grid_choose_reader(struct sw_grid *g, enum sw_charset declared)
{
    struct sw_str text;

    for (size_t i = 0; i < SW_COUNTOF(signatures); i++) {
        if (!sw_str_starts(g->bytes, signatures[i].magic))
            continue;
        g->reader = signatures[i].reader;
        return g->reader != NULL || grid_fail(g, SW_EINVALID, signatures[i].advice);
    }
    text = decode(g, declared);
    if (sw_str_trim(text).n == 0)
        return grid_fail(g, SW_EINVALID, N_("it is empty"));
    if (is_binary(text))
        return grid_fail(g, SW_EINVALID,
                         N_("it is not a table; import a workbook (.xlsx, .xls) or a CSV file"));
    g->reader = reader_of_text(text);
    return true;
}

/* xml.c - parses untrusted XML piece by piece with Expat, within the grid's budget. */
#include "grid_internal.h"
#include <expat.h>

enum {
    PIECE = 1 << 16,
    DEPTH_MAX = 64,
    /* Most bytes of one tag or comment. Expat scans an unfinished one again with each piece. */
    TOKEN_MAX = 1 << 20
};

static const char *without_prefix(const char *name)
{
    for (const char *p = name; *p != '\0'; p++) {
        if (*p == ':')
            return p + 1;
    }
    return name;
}

struct sw_str grid_attribute(const char **attributes, const char *name)
{
    for (; attributes != NULL && attributes[0] != NULL; attributes += 2) {
        if (attributes[1] != NULL && strcmp(without_prefix(attributes[0]), name) == 0)
            return sw_str(attributes[1]);
    }
    return SW_STR("");
}

uint32_t grid_attribute_int(const char **attributes, const char *name, uint32_t otherwise)
{
    int64_t value;

    if (!sw_str_int(grid_attribute(attributes, name), &value) || value < 0 || value > GRID_LINES)
        return otherwise;
    return (uint32_t)value;
}

bool grid_attribute_is_true(const char **attributes, const char *name)
{
    struct sw_str value = grid_attribute(attributes, name);

    return sw_str_is(value, "1") || sw_str_is(value, "true");
}

/* Stops or suspends the parser if the handler that has just run asks for it. */
static void after_handler(struct grid_xml *x)
{
    x->unparsed = 0;
    if (x->g->err.code != SW_OK)
        XML_StopParser(x->parser, XML_FALSE);
    else if (x->pause)
        XML_StopParser(x->parser, XML_TRUE);
}

static void XMLCALL on_start(void *context, const XML_Char *name, const XML_Char **attributes)
{
    struct grid_xml *x = context;

    if (++x->depth > DEPTH_MAX)
        grid_damaged(x->g);
    if (x->g->err.code == SW_OK)
        x->on_start(x, without_prefix(name), attributes);
    after_handler(x);
}

static void XMLCALL on_end(void *context, const XML_Char *name)
{
    struct grid_xml *x = context;

    x->depth--;
    if (x->on_end != NULL && x->g->err.code == SW_OK)
        x->on_end(x, without_prefix(name));
    after_handler(x);
}

static void XMLCALL on_text(void *context, const XML_Char *text, int n)
{
    struct grid_xml *x = context;

    if (x->collect != NULL && x->collect->n + (size_t)n > GRID_TEXT_MAX)
        grid_too_large(x->g);
    else if (x->collect != NULL)
        sw_buf_put(x->collect, text, (size_t)n);
    after_handler(x);
}

/* Refuses a DOCTYPE. Office programs write none, and its entities could expand enormously. */
static void XMLCALL on_doctype(void *context, const XML_Char *name, const XML_Char *system,
                               const XML_Char *public, int has_subset)
{
    struct grid_xml *x = context;

    (void)name;
    (void)system;
    (void)public;
    (void)has_subset;
    grid_damaged(x->g);
    after_handler(x);
}

static enum XML_Status parse_piece(struct grid_xml *x)
{
    char *piece = XML_GetBuffer(x->parser, PIECE);
    int64_t n = piece == NULL ? -1 : x->read(x->source, piece, PIECE);

    if (n < 0 || (x->unparsed += (size_t)n) > TOKEN_MAX)
        return XML_STATUS_ERROR;
    return XML_ParseBuffer(x->parser, (int)n, n == 0);
}

bool grid_xml_run(struct grid_xml *x)
{
    if (x->parser == NULL) {
        x->parser = XML_ParserCreate(x->encoding);
        SW_ASSERT(x->parser != NULL);
        XML_SetUserData(x->parser, x);
        XML_SetElementHandler(x->parser, on_start, on_end);
        XML_SetCharacterDataHandler(x->parser, on_text);
        XML_SetStartDoctypeDeclHandler(x->parser, on_doctype);
    }
    for (x->pause = false; !x->pause;) {
        XML_ParsingStatus status;

        XML_GetParsingStatus(x->parser, &status);
        if (status.parsing == XML_FINISHED)
            return false;
        if ((status.parsing == XML_SUSPENDED ? XML_ResumeParser(x->parser) : parse_piece(x)) ==
            XML_STATUS_ERROR)
            return grid_damaged(x->g);
    }
    return true;
}

void grid_xml_free(struct grid_xml *x)
{
    XML_ParserFree(x->parser);
    x->parser = NULL;
}

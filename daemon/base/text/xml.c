/* xml.c - builds a tree from Expat's callbacks. Workbooks are too large for a tree, so
 * office/tables/grid/xml.c parses them as a stream instead. */
#include "base/text/xml.h"
#include "base/text/charset.h"
#include "base/text/i18n.h"
#include <expat.h>
#include <shouwang/base/mem.h>

/* Expat 2.9 deprecates XML_GetCurrentLineNumber(), but older versions lack its replacement. */
#if XML_MAJOR_VERSION == 2 && XML_MINOR_VERSION < 9
#define XML_GetCurrentLineNumber64 XML_GetCurrentLineNumber
#endif

struct xml_reader {
    XML_Parser parser;
    struct sw_arena *arena;
    const char *space;
    struct sw_str prefix; /* namespace prefix of the root element, including the colon */
    struct sw_xml *open;
    struct sw_buf text;
    bool has_doctype;
};

/* Returns the root's name, preceded by its namespace if that is not the expected one. Only the
 * root's namespace is checked. Expat's own namespace processing copies the URI for each attribute
 * that uses it, which lets one request consume a gigabyte. */
static struct sw_str root_name(struct xml_reader *r, struct sw_str name,
                               const XML_Char **attributes)
{
    const char *colon = strchr(name.p, ':');
    struct sw_str declares =
        colon == NULL ? SW_STR("xmlns")
                      : sw_arena_printf(r->arena, "xmlns:%.*s", (int)(colon - name.p), name.p);

    r->prefix = sw_str_sub(name, 0, colon == NULL ? 0 : (size_t)(colon + 1 - name.p));
    while (attributes[0] != NULL && !sw_str_is(declares, attributes[0]))
        attributes += 2;
    if (attributes[0] == NULL || strcmp(attributes[1], r->space) == 0)
        return name;
    return sw_arena_printf(r->arena, "%s %s", attributes[1], name.p);
}

static void XMLCALL on_start(void *ctx, const XML_Char *name, const XML_Char **attributes)
{
    struct xml_reader *r = ctx;
    struct sw_xml *x = SW_ARENA_ARRAY(r->arena, struct sw_xml, 1);

    x->name = sw_arena_str(r->arena, sw_str(name));
    if (r->open->parent == NULL)
        x->name = root_name(r, x->name, attributes);
    if (sw_str_starts(x->name, r->prefix))
        x->name = sw_str_sub(x->name, r->prefix.n, x->name.n);
    x->parent = r->open;
    *(r->open->last == NULL ? &r->open->first : &r->open->last->next) = x;
    r->open->last = x;
    r->open = x;
    sw_buf_clear(&r->text);
}

static void XMLCALL on_end(void *ctx, const XML_Char *name)
{
    struct xml_reader *r = ctx;

    (void)name;
    r->open->text = sw_str_trim(sw_arena_str(r->arena, sw_buf_view(&r->text)));
    r->open = r->open->parent;
    sw_buf_clear(&r->text);
}

static void XMLCALL on_text(void *ctx, const XML_Char *text, int n)
{
    struct xml_reader *r = ctx;

    sw_buf_put(&r->text, text, (size_t)n);
}

static void XMLCALL on_doctype(void *ctx, const XML_Char *name, const XML_Char *system,
                               const XML_Char *id, int has_subset)
{
    struct xml_reader *r = ctx;

    (void)name;
    (void)system;
    (void)id;
    (void)has_subset;
    r->has_doctype = true;
    XML_StopParser(r->parser, XML_FALSE);
}

const struct sw_xml *sw_xml_read(struct sw_arena *arena, struct sw_str bytes,
                                 enum sw_charset declared, const char *space, struct sw_err *err)
{
    struct sw_xml *document = SW_ARENA_ARRAY(arena, struct sw_xml, 1);
    struct xml_reader r = {.arena = arena, .space = space, .open = document};
    struct sw_buf text = {0};
    enum sw_code rc = sw_charset_utf8(bytes, declared, &text, err);

    r.parser = XML_ParserCreate("UTF-8");
    SW_ASSERT(r.parser != NULL);
    XML_SetUserData(r.parser, &r);
    XML_SetElementHandler(r.parser, on_start, on_end);
    XML_SetCharacterDataHandler(r.parser, on_text);
    XML_SetStartDoctypeDeclHandler(r.parser, on_doctype);
    if (rc == SW_OK && XML_Parse(r.parser, text.p, (int)text.n, XML_TRUE) != XML_STATUS_OK)
        rc = sw_fail(err, SW_EINVALID, _("XML, line %lu: %s"),
                     (unsigned long)XML_GetCurrentLineNumber64(r.parser),
                     r.has_doctype ? _("a DOCTYPE is not taken")
                                   : XML_ErrorString(XML_GetErrorCode(r.parser)));
    XML_ParserFree(r.parser);
    sw_buf_free(&r.text);
    sw_buf_free(&text);
    return rc == SW_OK ? document->first : NULL;
}

const struct sw_xml *sw_xml_find(const struct sw_xml *x, const char *name)
{
    while (x != NULL && !sw_str_is(x->name, name))
        x = x->next;
    return x;
}

struct sw_str sw_xml_text(const struct sw_xml *x, const char *name)
{
    x = sw_xml_find(x->first, name);
    return x == NULL ? SW_STR("") : x->text;
}

/* yaml_edit.c - changes single values in the text of a YAML file. libyaml cannot write comments, so
 * each edit replaces a range of the text, which is then parsed again. */
#include "yaml_edit.h"
#include "base/text/utf8.h"
#include "yaml_patch.h"
#include <ctype.h>
#include <shouwang/base/json.h>

#define BOM "\xef\xbb\xbf"

enum { INDENT = 2, BRACKETS_MAX = 100 /* a longer value gets a line for each entry */ };

/* A range of bytes in a document's text. */
struct span {
    size_t from, to;
};

/* ---- documents ---------------------------------------------------------------------------- */

static void take_text(struct sw_yaml_doc *doc, struct sw_buf *text)
{
    struct sw_diag diag = {0};

    doc->text = sw_buf_move(text, doc->arena);
    doc->root = sw_yaml_parse(doc->arena, SW_STR(""), doc->text, &diag);
    if (diag.errors > 0)
        doc->root = NULL;
    sw_diag_free(&diag);
}

struct sw_yaml_doc sw_yaml_doc_open(struct sw_str text, struct sw_arena *arena)
{
    struct sw_yaml_doc doc = {arena, .has_returns = sw_str_has(text, "\r\n")};
    struct sw_buf plain = {0};

    doc.has_bom = sw_str_drop_front(&text, BOM);
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] != '\r' || i + 1 == text.n || text.p[i + 1] != '\n')
            sw_buf_char(&plain, text.p[i] == '\r' ? '\n' : text.p[i]);
    }
    if (plain.n > 0 && plain.p[plain.n - 1] != '\n')
        sw_buf_char(&plain, '\n');
    take_text(&doc, &plain);
    return doc;
}

struct sw_str sw_yaml_doc_text(const struct sw_yaml_doc *doc)
{
    struct sw_buf out = {0};

    sw_buf_cstr(&out, doc->has_bom ? BOM : "");
    for (size_t i = 0; i < doc->text.n; i++) {
        if (doc->text.p[i] == '\n' && doc->has_returns)
            sw_buf_char(&out, '\r');
        sw_buf_char(&out, doc->text.p[i]);
    }
    return sw_buf_move(&out, doc->arena);
}

/* Replaces a range of the text by `with`, which it frees. */
static void splice(struct sw_yaml_doc *doc, struct span old, struct sw_buf *with)
{
    struct sw_buf text = {0};

    sw_buf_str(&text, sw_str_sub(doc->text, 0, old.from));
    sw_buf_str(&text, sw_buf_view(with));
    sw_buf_str(&text, sw_str_sub(doc->text, old.to, doc->text.n));
    sw_buf_free(with);
    take_text(doc, &text);
}

const struct sw_yaml *sw_yaml_follow(const struct sw_yaml *root, const struct sw_yaml_path *path)
{
    const struct sw_yaml *parent = path == NULL ? root : sw_yaml_follow(root, path->parent);

    if (path == NULL || parent == NULL)
        return parent;
    if (path->name_key != NULL)
        return sw_yaml_named(parent, path->name_key, path->key);
    return sw_yaml_find(&(struct sw_yaml_index){.map = parent}, path->key);
}

/* ---- positions ---------------------------------------------------------------------------- */

static size_t line_start(struct sw_str text, size_t at)
{
    while (at > 0 && text.p[at - 1] != '\n')
        at--;
    return at;
}

static size_t next_line(struct sw_str text, size_t at)
{
    const char *end = at < text.n ? memchr(text.p + at, '\n', text.n - at) : NULL;

    return end == NULL ? text.n : (size_t)(end - text.p) + 1;
}

static size_t offset_of(struct sw_str text, uint32_t line, uint32_t column)
{
    size_t at = 0;

    for (; line > 1; line--)
        at = next_line(text, at);
    return at + sw_utf8_prefix(sw_str_sub(text, at, text.n), column - 1).n;
}

static size_t blanks_at(struct sw_str text, size_t at)
{
    return strspn(text.p + at, " ");
}

static bool has_brackets(const struct sw_yaml *y)
{
    return y->kind != SW_YSCALAR && y->end_line > 0;
}

static const struct sw_yaml *last_of(const struct sw_yaml *parent)
{
    const struct sw_yaml *y = parent->first;

    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): the parent is not empty */
    while (y->next != NULL)
        y = y->next;
    return y;
}

/* Returns the offset after the last character of a value. */
static size_t end_of(struct sw_str text, const struct sw_yaml *y)
{
    size_t end;

    if (y->end_line == 0)
        return end_of(text, last_of(y));
    end = offset_of(text, y->end_line, y->end_column);
    while (end > 0 && isspace((unsigned char)text.p[end - 1])) /* after a | or > block */
        end--;
    return end;
}

/* Returns the range of an entry of `parent`, from its key or dash to the end of its value. */
static struct span span_of(struct sw_str text, const struct sw_yaml *parent,
                           const struct sw_yaml *y)
{
    const struct sw_place *at = parent->kind == SW_YMAP ? &y->key_at : &y->at;
    size_t from = offset_of(text, at->line, at->column);

    if (parent->kind == SW_YLIST && !has_brackets(parent)) {
        from = line_start(text, from);
        while (from > 0 && text.p[from + blanks_at(text, from)] != '-')
            from = line_start(text, from - 1);
        from += blanks_at(text, from);
    }
    return (struct span){from, end_of(text, y)};
}

/* Returns the whole lines of an entry. */
static struct span lines_of(struct sw_str text, const struct sw_yaml *parent,
                            const struct sw_yaml *y)
{
    const struct span s = span_of(text, parent, y);

    return (struct span){line_start(text, s.from), next_line(text, s.to)};
}

/* Returns the indentation of the entries of a map or list without brackets. */
static size_t indent_of(const struct sw_yaml *parent)
{
    return parent->first == NULL ? 0 : parent->at.column - 1;
}

/* Returns where a further line of `parent` belongs: after its last entry and that entry's comments.
 */
static size_t end_of_lines(struct sw_str text, const struct sw_yaml *parent)
{
    size_t at = parent->first == NULL ? text.n : next_line(text, end_of(text, parent));

    while (blanks_at(text, at) > indent_of(parent) && text.p[at + blanks_at(text, at)] == '#')
        at = next_line(text, at);
    return at;
}

/* ---- comments ----------------------------------------------------------------------------- */

/* Collects comments, by skipping the scalars and searching the text between them. */
struct comments {
    struct sw_str text;
    size_t at; /* the text before this offset has been searched */
    int indent;
    struct sw_buf *out;
};

static void search_until(struct comments *c, size_t end)
{
    for (; c->at < end; c->at++) {
        if (c->text.p[c->at] == '#' &&
            (c->at == 0 || isspace((unsigned char)c->text.p[c->at - 1]))) {
            const size_t n = next_line(c->text, c->at) - c->at;

            sw_buf_printf(c->out, "%*s%.*s", c->indent, "", (int)n, c->text.p + c->at);
            c->at += n - 1;
        }
    }
}

static void search_value(struct comments *c, const struct sw_yaml *y)
{
    for (const struct sw_yaml *child = y->first; child != NULL; child = child->next)
        search_value(c, child);
    if (y->kind == SW_YSCALAR) {
        const size_t from = offset_of(c->text, y->at.line, y->at.column);
        const bool is_block = c->text.p[from] == '|' || c->text.p[from] == '>';

        search_until(c, is_block ? next_line(c->text, from) : from);
        c->at = end_of(c->text, y);
    }
}

void sw_yaml_doc_comments(const struct sw_yaml_doc *doc, struct sw_buf *out)
{
    struct comments c = {doc->text, .out = out};

    if (doc->root != NULL)
        search_value(&c, doc->root);
    search_until(&c, doc->text.n);
}

/* ---- writing values ----------------------------------------------------------------------- */

static void put_scalar(struct sw_str text, bool may_be_null, struct sw_buf *out)
{
    bool is_plain =
        text.n > 0 && (may_be_null || !sw_str_is(text, "null")) && !sw_str_is(text, "-");

    for (size_t i = 0; i < text.n; i++)
        is_plain &= isalnum((unsigned char)text.p[i]) || text.p[i] == '_' || text.p[i] == '.' ||
                    text.p[i] == '-';
    if (is_plain)
        sw_buf_str(out, text);
    else
        sw_jw_str(&(struct sw_jw){.out = out}, text);
}

static void put_key(struct sw_str key, struct sw_buf *out)
{
    put_scalar(key, false, out);
    sw_buf_char(out, ':');
}

static void put_in_brackets(const struct sw_yaml *y, struct sw_buf *out);

static void put_entry_in_brackets(enum sw_yaml_kind parent, const struct sw_yaml *y,
                                  struct sw_buf *out)
{
    if (parent == SW_YMAP) {
        put_key(y->key, out);
        sw_buf_char(out, ' ');
    }
    put_in_brackets(y, out);
}

static void put_in_brackets(const struct sw_yaml *y, struct sw_buf *out)
{
    if (y->kind == SW_YSCALAR) {
        put_scalar(y->text, y->plain, out);
        return;
    }
    sw_buf_char(out, y->kind == SW_YMAP ? '{' : '[');
    for (const struct sw_yaml *child = y->first; child != NULL; child = child->next) {
        put_entry_in_brackets(y->kind, child, out);
        sw_buf_cstr(out, child->next != NULL ? ", " : "");
    }
    sw_buf_char(out, y->kind == SW_YMAP ? '}' : ']');
}

/* Appends an entry of a map or list without brackets, whose first line is indented already. The
 * value of a top-level key gets a line for each entry, so that more can be added. */
static void put_entry(enum sw_yaml_kind parent, const struct sw_yaml *y, size_t indent,
                      struct sw_buf *out)
{
    size_t before;

    if (parent == SW_YMAP)
        put_key(y->key, out);
    else
        sw_buf_char(out, '-');
    before = out->n;
    sw_buf_char(out, ' ');
    put_in_brackets(y, out);
    if (y->first == NULL || (indent > 0 && out->n - before <= BRACKETS_MAX))
        return;
    out->n = before;
    for (const struct sw_yaml *child = y->first; child != NULL; child = child->next) {
        if (parent == SW_YLIST && child == y->first)
            sw_buf_char(out, ' ');
        else
            sw_buf_printf(out, "\n%*s", (int)(indent + INDENT), "");
        put_entry(y->kind, child, indent + INDENT, out);
    }
}

/* ---- edits -------------------------------------------------------------------------------- */

static void add_entry(struct sw_yaml_doc *doc, const struct sw_yaml *parent,
                      const struct sw_yaml *y)
{
    struct sw_buf text = {0};
    size_t at;

    if (!has_brackets(parent)) {
        at = end_of_lines(doc->text, parent);
        sw_buf_printf(&text, "%*s", (int)indent_of(parent), "");
        put_entry(parent->kind, y, indent_of(parent), &text);
        sw_buf_char(&text, '\n');
    } else {
        at = parent->first == NULL ? offset_of(doc->text, parent->at.line, parent->at.column) + 1
                                   : end_of(doc->text, last_of(parent));
        sw_buf_cstr(&text, parent->first == NULL ? "" : ", ");
        put_entry_in_brackets(parent->kind, y, &text);
    }
    splice(doc, (struct span){at, at}, &text);
}

/* Returns the range that goes with an entry inside brackets: the entry and one comma. */
static struct span with_comma(struct sw_str text, struct span s)
{
    size_t at = s.to;

    while (isspace((unsigned char)text.p[at]) || text.p[at] == '#')
        at = text.p[at] == '#' ? next_line(text, at) : at + 1;
    if (text.p[at] == ',')
        s.to = at + 1 + (text.p[at + 1] == ' ' && text.p[at + 2] != '#');
    return s;
}

/* Replaces the entry `old` of `parent` by `y`, or removes it if `y` is NULL. */
static void replace_entry(struct sw_yaml_doc *doc, const struct sw_yaml *parent,
                          const struct sw_yaml *old, const struct sw_yaml *y)
{
    struct span s = span_of(doc->text, parent, old);
    const size_t line = line_start(doc->text, s.from);
    struct sw_buf text = {0};
    struct comments c = {doc->text, s.from, (int)blanks_at(doc->text, line), &text};

    if (y == NULL)
        s = has_brackets(parent) ? with_comma(doc->text, s) : lines_of(doc->text, parent, old);
    search_value(&c, old);
    search_until(&c, s.to);
    sw_buf_str(&text, sw_str_sub(doc->text, line, s.from - line));
    if (y != NULL && (has_brackets(parent) || has_brackets(old)) && parent->kind == SW_YMAP)
        put_entry_in_brackets(SW_YMAP, y, &text);
    else if (y != NULL && has_brackets(parent))
        put_in_brackets(y, &text);
    else if (y != NULL)
        put_entry(parent->kind, y, indent_of(parent), &text);
    splice(doc, (struct span){line, s.to}, &text);
}

/* Checks whether removing the entry at `path` would leave a key without a value. */
static bool is_only_entry(const struct sw_yaml *parent, const struct sw_yaml_path *path)
{
    return path->parent != NULL && parent->count == 1 && !has_brackets(parent);
}

void sw_yaml_doc_set(struct sw_yaml_doc *doc, const struct sw_yaml_path *path,
                     const struct sw_yaml *value)
{
    const enum sw_yaml_kind kind = path->name_key == NULL ? SW_YMAP : SW_YLIST;
    const struct sw_yaml *parent = sw_yaml_follow(doc->root, path->parent);
    const struct sw_yaml *old = sw_yaml_follow(doc->root, path);
    struct sw_yaml entry;

    if (value == NULL) {
        if (old != NULL && is_only_entry(parent, path))
            sw_yaml_doc_set(doc, path->parent, NULL);
        else if (old != NULL)
            replace_entry(doc, parent, old, NULL);
        return;
    }
    entry = *value;
    entry.key = path->key;
    entry.next = NULL;
    if (old != NULL)
        replace_entry(doc, parent, old, &entry);
    else if (parent != NULL && parent->kind == kind)
        add_entry(doc, parent, &entry);
    else if (path->parent != NULL)
        sw_yaml_doc_set(doc, path->parent, &(struct sw_yaml){kind, .count = 1, .first = &entry});
}

/* Appends lines whose indentation `old` changes to `indent`. */
static void put_shifted(struct sw_str text, struct span lines, size_t old, size_t indent,
                        struct sw_buf *out)
{
    for (size_t at = lines.from; at < lines.to; at = next_line(text, at)) {
        const size_t from = at + (blanks_at(text, at) < old ? blanks_at(text, at) : old);

        sw_buf_printf(out, "%*s%.*s", text.p[from] == '\n' ? 0 : (int)indent, "",
                      (int)(next_line(text, at) - from), text.p + from);
    }
}

void sw_yaml_doc_copy(struct sw_yaml_doc *doc, const struct sw_yaml_path *path,
                      const struct sw_yaml_doc *from)
{
    const struct sw_yaml *parent = sw_yaml_follow(doc->root, path->parent);
    const struct sw_yaml *old = sw_yaml_follow(doc->root, path);
    const struct sw_yaml *source = sw_yaml_follow(from->root, path->parent);
    const struct sw_yaml *y = sw_yaml_follow(from->root, path);
    struct sw_buf text = {0};
    struct span to;

    if (parent == NULL || has_brackets(parent) ||
        (y == NULL ? old == NULL || is_only_entry(parent, path) : has_brackets(source))) {
        sw_yaml_doc_set(doc, path, y);
        return;
    }
    if (old != NULL)
        to = lines_of(doc->text, parent, old);
    else
        to.from = to.to = end_of_lines(doc->text, parent);
    if (y != NULL)
        put_shifted(from->text, lines_of(from->text, source, y), indent_of(source),
                    indent_of(parent), &text);
    splice(doc, to, &text);
}

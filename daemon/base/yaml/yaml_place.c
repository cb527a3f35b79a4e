/* yaml_place.c - maps an offset in a scalar's value back to a position in the YAML file.
 *
 * An error inside an expression must point at the character that the author sees. This file walks
 * through the value and the raw text in parallel, repeating as much of libyaml's unquoting and line
 * folding as is needed to count bytes. */
#include "base/text/utf8.h"
#include <shouwang/base/yaml.h>

/* The state of a parallel walk through a YAML file's raw text and the parsed value of one scalar.
 * Offset `at` in the raw text corresponds to offset `done` in the value. */
struct walk {
    struct sw_str raw, value;
    size_t at, done;
};

static char raw_at(const struct walk *w, size_t at)
{
    return at < w->raw.n ? w->raw.p[at] : '\0';
}

static bool is_space(char c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

/* Advances over white space that contains a line break, or returns false if it has none. YAML folds
 * one break into a space, and k breaks into k - 1 newlines. */
static bool step_fold(struct walk *w)
{
    size_t end = w->at;
    size_t breaks = 0;

    for (; is_space(raw_at(w, end)); end++)
        breaks += raw_at(w, end) == '\n';
    if (breaks == 0)
        return false;
    w->at = end;
    w->done += breaks == 1 ? 1 : breaks - 1;
    return true;
}

/* Advances over one backslash escape in a double-quoted scalar. */
static void step_escape(struct walk *w)
{
    char c = raw_at(w, w->at + 1);
    size_t digits = c == 'x' ? 2 : c == 'u' ? 4 : c == 'U' ? 8 : 0;
    size_t next = w->done;

    w->at += 2 + digits;
    if (c == '\n') {
        while (is_space(raw_at(w, w->at)))
            w->at++;
        return;
    }
    sw_utf8_next(w->value, &next);
    w->done = next;
}

static void walk_flow(struct walk *w, size_t offset, char quote)
{
    while (w->done < offset && w->at < w->raw.n) {
        if (is_space(raw_at(w, w->at)) && step_fold(w))
            continue;
        if (quote == '"' && raw_at(w, w->at) == '\\') {
            step_escape(w);
            continue;
        }
        w->at += quote == '\'' && raw_at(w, w->at) == '\'' ? 2 : 1;
        w->done++;
    }
}

static void skip_line(struct walk *w)
{
    while (w->at < w->raw.n && raw_at(w, w->at) != '\n')
        w->at++;
    w->at++;
}

static size_t spaces_at(const struct walk *w, size_t at)
{
    size_t n = 0;

    while (raw_at(w, at + n) == ' ')
        n++;
    return n;
}

/* Advances to `offset` in a | or > block scalar. Skips the header line and the indentation, which
 * is that of the first non-empty line. Each line break counts as one byte of the value. */
static void walk_block(struct walk *w, size_t offset)
{
    size_t first;
    size_t indent;

    skip_line(w);
    for (first = w->at; raw_at(w, first) == '\n'; first++) {}
    indent = spaces_at(w, first);
    w->at += spaces_at(w, w->at) < indent ? spaces_at(w, w->at) : indent;
    while (w->done < offset && w->at < w->raw.n) {
        bool end_of_line = raw_at(w, w->at) == '\n';

        w->at++;
        w->done++;
        if (end_of_line) {
            size_t n = spaces_at(w, w->at);

            w->at += n < indent ? n : indent;
        }
    }
}

static size_t offset_of(const struct sw_place *at)
{
    size_t from = 0;

    for (uint32_t line = 1; line < at->line && from < at->text.n; from++)
        line += at->text.p[from] == '\n';
    return from + sw_utf8_prefix(sw_str_sub(at->text, from, at->text.n), at->column - 1).n;
}

struct sw_place sw_yaml_place(const struct sw_yaml *scalar, size_t offset)
{
    struct walk w = {.raw = scalar->at.text, .value = scalar->text};
    struct sw_place at = scalar->at;
    char first;
    size_t line_start = 0;

    if (at.line == 0 || at.text.n == 0)
        return at;
    w.at = offset_of(&at);
    first = raw_at(&w, w.at);
    if (!scalar->plain && (first == '|' || first == '>')) {
        walk_block(&w, offset);
    } else {
        bool quoted = !scalar->plain && (first == '"' || first == '\'');

        w.at += quoted;
        walk_flow(&w, offset, quoted ? first : '\0');
    }
    at.line = 1;
    for (size_t i = 0; i < w.at && i < w.raw.n; i++) {
        if (w.raw.p[i] == '\n') {
            at.line++;
            line_start = i + 1;
        }
    }
    at.column = (uint32_t)sw_utf8_length(sw_str_sub(w.raw, line_start, w.at - line_start)) + 1;
    return at;
}

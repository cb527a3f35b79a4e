/* yaml_blanks.c - detects Unicode spaces in places where YAML needs an ASCII space.
 *
 * Text copied from web pages, chats and Word often contains U+00A0, U+3000 or U+200B. YAML treats
 * these as ordinary letters, so it reports an unrelated error several lines later, or none. Such
 * characters are allowed inside quoted and block scalars. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "yaml_problem_internal.h"

struct scan {
    struct sw_str text;
    size_t at;
    uint32_t line, column; /* line and column of the character being scanned */
    size_t indent;         /* indentation of the current line */
    /* inside a YAML block scalar (| or >), the indentation of the line that opened it, so that
     * lines indented further belong to it; otherwise SIZE_MAX */
    size_t block;
    /* The character that opened the quoted YAML string being scanned, or 0 outside quotes. */
    char quote;
    /* True if a YAML value can start here: only spaces were scanned since the start of the line or
     * since one of the characters : - , [ { ? */
    bool open;
};

static bool is_odd_blank(int32_t c)
{
    return c > 0x7f && sw_utf8_is_blank(c);
}

static bool has_width(int32_t c)
{
    return c == 0xa0 || c == 0x3000 || (c >= 0x2000 && c <= 0x200a) || c == 0x202f || c == 0x205f;
}

/* Checks whether only spaces separate the scanner from the end of the line or from one of : # ] }.
 * A Unicode space at such a position would silently become the end of a scalar. */
static bool ends_something(const struct scan *s)
{
    int32_t c = ' ';

    for (size_t at = s->at; at < s->text.n && c != '\n' && sw_utf8_is_blank(c);)
        c = sw_utf8_next(s->text, &at);
    return sw_utf8_is_blank(c) || c == ':' || c == '#' || c == ']' || c == '}';
}

static void skip_line(struct scan *s)
{
    while (s->at < s->text.n && s->text.p[s->at] != '\n')
        s->at++;
}

static void begin_line(struct scan *s)
{
    size_t from = s->at;

    s->line++;
    s->column = 0;
    s->open = true;
    while (s->at < s->text.n && s->text.p[s->at] == ' ')
        s->at++;
    s->indent = s->at - from;
    s->column = (uint32_t)s->indent;
    if (s->quote != 0 || s->block == SIZE_MAX)
        return;
    if (s->at == s->text.n || s->text.p[s->at] == '\n' || s->indent > s->block)
        skip_line(s);
    else
        s->block = SIZE_MAX;
}

/* Tracks where YAML comments, quoted strings and block scalars begin, by updating the scanner for a
 * character `c` that lies outside quotes. `before` is the preceding character. */
static void follow(struct scan *s, int32_t c, int32_t before)
{
    if (c == '#' && (before == '\n' || sw_utf8_is_blank(before))) {
        skip_line(s);
    } else if ((c == '"' || c == '\'') && s->open) {
        s->quote = (char)c;
    } else if ((c == '|' || c == '>') && s->open) {
        s->block = s->indent;
        skip_line(s);
    } else if (!sw_utf8_is_blank(c)) {
        s->open = c <= '~' && strchr(":-,[{?", (int)c) != NULL;
    }
}

bool sw_yaml_check_blanks(struct sw_place whole, struct sw_diag *diag)
{
    struct scan s = {.text = whole.text, .block = SIZE_MAX};
    int32_t c = '\n';

    if (sw_str_starts(s.text, SW_STR("\xef\xbb\xbf")))
        s.at = 3;
    while (s.at < s.text.n) {
        int32_t before = c;

        if (before == '\n')
            begin_line(&s);
        c = sw_utf8_next(s.text, &s.at);
        s.column++;
        if (s.quote == '"' && c == '\\') {
            sw_utf8_next(s.text, &s.at);
            s.column++;
        } else if (s.quote != 0) {
            s.quote = c == s.quote ? 0 : s.quote;
        } else if (is_odd_blank(c) && (s.open || !has_width(c) || ends_something(&s))) {
            whole.line = s.line;
            whole.column = s.column;
            sw_diag_add(
                diag, SW_ERROR, whole,
                _("this is no ordinary blank (U+%04X), as copied from a page or chat; retype the "
                  "blanks of this line"),
                (unsigned)c);
            return false;
        } else {
            follow(&s, c, before);
        }
    }
    return true;
}

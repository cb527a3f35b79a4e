/* compile.c - the compiler's entry points, which run the parser, the type checker and the emitter
 * on an expression or a template. */
#include "base/text/i18n.h"
#include "core/lang/emit_internal.h"
#include <shouwang/base/mem.h>

static struct sw_prog *compile(struct sw_lang *l, struct sw_text text, const struct sw_type *want,
                               const struct sw_compile_options *how, struct sw_diag *diag)
{
    struct tree *tree;
    struct sw_prog *p;

    SW_ASSERT(!l->is_sealed);
    text.text = sw_arena_str(&l->arena, text.text);
    tree = sw_session_parse(l, text, 0, text.text.n, how, diag);
    if (!sw_check_tree(l, tree, want, how, diag))
        return NULL;
    p = sw_emit_program(l, tree, diag);
    if (p != NULL && l->explains && sw_type_is(tree->root->type, SW_KBOOL))
        sw_subexprs_build(l, tree, p, diag);
    return p;
}

struct sw_prog *sw_lang_compile(struct sw_lang *l, struct sw_text text, const struct sw_type *want,
                                struct sw_diag *diag)
{
    return compile(l, text, want, NULL, diag);
}

struct sw_prog *sw_lang_compile_as(struct sw_lang *l, struct sw_text text,
                                   const struct sw_compile_options *how, struct sw_diag *diag)
{
    return compile(l, text, NULL, how, diag);
}

/* ---- templates ---------------------------------------------------------------------------- */

enum { PARTS_MAX = 64 };

/* Returns the offset of the first doubled `c` ("{{" or "}}") at or after `from`, or the length of
 * `s` if there is none. */
static size_t find_pair(struct sw_str s, size_t from, char c)
{
    for (size_t i = from; i + 1 < s.n; i++) {
        if (s.p[i] == c && s.p[i + 1] == c)
            return i;
    }
    return s.n;
}

static void template_error(struct sw_diag *diag, const struct sw_text *text, size_t at,
                           const char *why)
{
    sw_diag_add(diag, SW_ERROR, sw_text_place(diag, text, (uint32_t)at), "%s", why);
}

/* Parses and checks the expression in bytes [from, to) of a template. Returns NULL after an
 * error. */
static const struct tree *parse_placeholder(struct sw_lang *l, const struct sw_text *text,
                                            size_t from, size_t to, struct sw_diag *diag)
{
    struct tree *tree = sw_session_parse(l, *text, from, to, NULL, diag);

    return sw_check_tree(l, tree, NULL, NULL, diag) ? tree : NULL;
}

/* Splits a template into literal texts and checked expressions, and counts them in *n. Returns
 * false after an error. */
static bool split_template(struct sw_lang *l, const struct sw_text *text,
                           struct template_part *parts, size_t *n, struct sw_diag *diag)
{
    struct sw_str s = text->text;
    bool good = true;

    for (size_t at = 0; at < s.n;) {
        size_t open = find_pair(s, at, '{');
        size_t close = find_pair(s, open, '}');

        if (*n + 2 > PARTS_MAX) {
            template_error(diag, text, at, _("the text has too many {{...}} places"));
            return false;
        }
        if (open > at)
            parts[(*n)++].text = sw_str_sub(s, at, open - at);
        if (open == s.n)
            break;
        if (close == s.n) {
            template_error(diag, text, open, _("{{ without a closing }}"));
            return false;
        }
        parts[*n].tree = parse_placeholder(l, text, open + 2, close, diag);
        good = parts[(*n)++].tree != NULL && good;
        at = close + 2;
    }
    return good;
}

struct sw_prog *sw_lang_template(struct sw_lang *l, struct sw_text text, struct sw_diag *diag)
{
    struct template_part parts[PARTS_MAX] = {{.tree = NULL}};
    size_t n = 0;

    SW_ASSERT(!l->is_sealed);
    text.text = sw_arena_str(&l->arena, text.text);
    return split_template(l, &text, parts, &n, diag) ? sw_emit_template(l, parts, n, diag) : NULL;
}

/* parse_token.c - the parser's primitives: allocating nodes, consuming tokens and reporting syntax
 * errors. See parse.c for the error recovery strategy. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/lang/parse/parser_internal.h"

/* ---- nodes and errors --------------------------------------------------------------------- */

void sw_parse_error(struct parser *p, uint32_t at, const char *why)
{
    p->tree->failed = true;
    if (!p->muted)
        sw_diag_add(p->diag, SW_ERROR, sw_text_place(p->diag, &p->tree->text, at), "%s", why);
}

void sw_parse_stop(struct parser *p, uint32_t at, const char *fmt, ...)
{
    struct sw_buf why = {0};
    va_list ap;

    va_start(ap, fmt);
    sw_buf_vprintf(&why, fmt, ap);
    va_end(ap);
    if (!p->stopped)
        sw_parse_error(p, at, why.p);
    sw_buf_free(&why);
    p->stopped = true;
    p->panic = true;
    p->now = p->next = (struct token){.kind = T_END, .at = at};
}

struct node *sw_node_new(struct parser *p, enum node_kind kind, uint32_t at)
{
    struct node *n = SW_ARENA_NEW(p->arena, struct node);

    n->kind = (uint8_t)kind;
    n->at = n->mark = n->start = n->from = at;
    if (++p->tree->nodes > p->rules->nodes_max)
        sw_parse_stop(p, at, _("the expression has more than %u parts; split it with macros"),
                      p->rules->nodes_max);
    return n;
}

void sw_node_args(struct parser *p, struct node *n, struct node *const *arg, uint32_t n_args)
{
    n->arg = SW_ARENA_ARRAY(p->arena, struct node *, n_args);
    n->to = p->previous_end;
    n->n_args = n_args;
    n->height = 1;
    for (uint32_t i = 0; i < n_args; i++) {
        n->arg[i] = arg[i];
        if (arg[i]->height >= n->height)
            n->height = (uint16_t)(arg[i]->height + 1);
    }
    if (n->height > p->rules->depth_max)
        sw_parse_stop(p, n->at, _("the expression is nested more than %u deep"),
                      p->rules->depth_max);
}

void sw_nodes_add(struct parser *p, struct nodes *list, struct node *n)
{
    list->at = sw_arena_extend(p->arena, list->at, list->n, &list->cap, sizeof(struct node *));
    list->at[list->n++] = n;
}

struct node *sw_parse_bad(struct parser *p)
{
    return sw_node_new(p, N_BAD, p->now.at);
}

/* ---- tokens ------------------------------------------------------------------------------- */

void sw_parse_skip(struct parser *p)
{
    p->previous_end = p->now.at + (uint32_t)p->now.text.n;
    p->now = p->next;
    if (p->next.kind != T_END)
        p->next = sw_lex_next(&p->lexer);
}

void sw_parse_take(struct parser *p)
{
    p->panic = p->stopped;
    sw_parse_skip(p);
}

bool sw_parse_accept(struct parser *p, enum token_kind kind)
{
    if (p->now.kind != kind)
        return false;
    sw_parse_take(p);
    return true;
}

/* Returns the CEL spelling of an operator that was written as in other languages ("=", "and",
 * "or"), for use in an error message. Returns NULL for any other text. */
static const char *correct_spelling(struct sw_str word)
{
    static const struct {
        const char *habit, *sign;
    } of[] = {{"=", "=="}, {"and", "&&"}, {"or", "||"}};

    for (size_t i = 0; i < SW_COUNTOF(of); i++) {
        if (sw_str_is(sw_str_trim(word), of[i].habit))
            return of[i].sign;
    }
    return NULL;
}

/* Returns true if the text starts with full-width punctuation such as "“", "＝" or "，", which is
 * easily typed by accident with a Chinese input method. */
static bool is_full_width(struct sw_str text)
{
    size_t at = 0;
    int32_t c = sw_utf8_next(text, &at);

    return (c >= 0x2018 && c <= 0x201d) || (c >= 0x3000 && c <= 0x303f) ||
           (c >= 0xff01 && c <= 0xff5e);
}

void sw_parse_bad_token(void *ctx, struct token t)
{
    struct parser *p = ctx;
    struct sw_place at = sw_text_place(p->diag, &p->tree->text, t.at);
    struct sw_str text = p->rules->rules_mode ? sw_str_trim(t.text) : t.text;
    size_t first = 0;

    p->tree->failed = true;
    if (p->rules->rules_mode && sw_utf8_is_blank(sw_utf8_next(t.text, &first)))
        sw_diag_add(p->diag, SW_ERROR, at,
                    _("syntax error: this is not an ordinary space; type it again"));
    else if (p->rules->rules_mode && correct_spelling(text) != NULL)
        sw_diag_add(p->diag, SW_ERROR, at, _("syntax error: %.*s is written %s here"),
                    SW_STR_ARG(text), correct_spelling(text));
    else if (p->rules->rules_mode && is_full_width(text))
        sw_diag_add(p->diag, SW_ERROR, at,
                    _("syntax error: %.*s is a full-width sign; type the half-width one"),
                    SW_STR_ARG(text));
    else
        sw_diag_add(p->diag, SW_ERROR, at,
                    _("syntax error: \"%.*s\" is nothing this language knows"), SW_STR_ARG(text));
}

/* Checks whether the current token is the "d" of a period such as 30d, which YAML keys accept. */
static bool is_unit_of_days(const struct parser *p)
{
    return sw_str_is(p->now.text, "d") && p->now.at == p->previous_end;
}

void sw_parse_expected(struct parser *p, const char *wanted)
{
    struct sw_place at = sw_text_place(p->diag, &p->tree->text, p->now.at);
    const char *sign = p->rules->rules_mode ? correct_spelling(p->now.text) : NULL;

    if (!p->panic) {
        p->tree->failed = true;
        if (p->now.kind == T_END)
            sw_diag_add(p->diag, SW_ERROR, at, _("syntax error: found the end but expecting %s"),
                        wanted);
        else if (p->rules->rules_mode && is_unit_of_days(p))
            sw_diag_add(p->diag, SW_ERROR, at,
                        _("syntax error: a period is written like days(30) here"));
        else if (sign != NULL)
            sw_diag_add(p->diag, SW_ERROR, at, _("syntax error: %.*s is written %s here"),
                        SW_STR_ARG(p->now.text), sign);
        else
            sw_diag_add(p->diag, SW_ERROR, at, _("syntax error: found %.*s but expecting %s"),
                        SW_STR_ARG(p->now.text), wanted);
    }
    p->panic = true;
}

bool sw_parse_expect(struct parser *p, enum token_kind kind, const char *wanted)
{
    if (sw_parse_accept(p, kind))
        return true;
    sw_parse_expected(p, wanted);
    if (p->now.kind != T_END && p->next.kind == kind && !p->stopped) {
        sw_parse_skip(p);
        sw_parse_take(p);
        return true;
    }
    return false;
}

static bool opens(enum token_kind kind)
{
    return kind == T_OPEN || kind == T_OPEN_LIST || kind == T_OPEN_MAP;
}

static bool closes(enum token_kind kind)
{
    return kind == T_CLOSE || kind == T_CLOSE_LIST || kind == T_CLOSE_MAP;
}

void sw_parse_resynchronise(struct parser *p)
{
    int inside = 0;

    while (p->now.kind != T_END) {
        if (inside == 0 && (p->now.kind == T_COMMA || closes(p->now.kind)))
            return;
        inside += opens(p->now.kind) - closes(p->now.kind);
        sw_parse_skip(p);
    }
}

/* lex.c - the lexer, which splits an expression into tokens.
 *
 * It follows CEL's lexical grammar (cel-spec, "Syntax") and always takes the longest token. An
 * invalid run of bytes is reported once, up to and including the character that made it invalid,
 * and lexing continues after that character. CEL's reference parser does the same, so error
 * positions can be compared with it. String tokens are only checked for syntax here; literal.c
 * decodes them. */
#include "base/text/utf8.h"
#include "base/text/word_list.h"
#include "core/lang/parse/lex_internal.h"

static int peek(const struct lexer *l, size_t ahead)
{
    size_t at = l->at + ahead;

    return at < l->text.n ? (unsigned char)l->text.p[at] : -1;
}

static bool is_digit(int c)
{
    return c >= '0' && c <= '9';
}

static bool is_hex(int c)
{
    return is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}

static bool is_letter(int c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

static void skip_blanks(struct lexer *l)
{
    for (;;) {
        int c = peek(l, 0);

        if (c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f') {
            l->at++;
        } else if (c == '/' && peek(l, 1) == '/') {
            while (peek(l, 0) >= 0 && peek(l, 0) != '\n')
                l->at++;
        } else {
            return;
        }
    }
}

static struct token token_of(struct lexer *l, enum token_kind kind, size_t n)
{
    struct token t = {.kind = kind, .at = l->at, .text = sw_str_sub(l->text, l->at, n)};

    l->at += (uint32_t)n;
    return t;
}

/* Returns the length in bytes of the UTF-8 character `ahead` bytes from the current position, or 0
 * at the end. Used to avoid cutting a character in an error message. */
static size_t character_at(const struct lexer *l, size_t ahead)
{
    size_t at = l->at + ahead;
    size_t before = at;

    if (at >= l->text.n)
        return 0;
    sw_utf8_next(l->text, &at);
    return at - before;
}

/* Reports the next `n` bytes and the character after them as an invalid token, and skips them. */
static void refuse(struct lexer *l, size_t n)
{
    l->bad(l->ctx, token_of(l, T_END, n + character_at(l, n)));
}

static size_t digits_at(const struct lexer *l, size_t from)
{
    size_t n = from;

    while (is_digit(peek(l, n)))
        n++;
    return n - from;
}

/* Returns the length of an exponent such as "e+10" at offset `from`, or 0 if there is none. */
static size_t exponent_at(const struct lexer *l, size_t from)
{
    size_t n = from;

    if (peek(l, n) != 'e' && peek(l, n) != 'E')
        return 0;
    n++;
    if (peek(l, n) == '+' || peek(l, n) == '-')
        n++;
    return digits_at(l, n) == 0 ? 0 : n + digits_at(l, n) - from;
}

static struct token lex_number(struct lexer *l)
{
    size_t n = digits_at(l, 0);
    enum token_kind kind = T_INT;

    if (n == 1 && peek(l, 0) == '0' && peek(l, 1) == 'x' && is_hex(peek(l, 2))) {
        n = 3;
        while (is_hex(peek(l, n)))
            n++;
    } else {
        size_t whole = n;

        if (peek(l, n) == '.' && is_digit(peek(l, n + 1)))
            n += 1 + digits_at(l, n + 1);
        n += exponent_at(l, n);
        kind = n > whole ? T_FLOAT : T_INT;
    }
    if (kind == T_INT && (peek(l, n) == 'u' || peek(l, n) == 'U')) {
        n++;
        kind = T_UINT;
    }
    return token_of(l, kind, n);
}

/* Returns the number of hex digits that follow the escape letter `c`, or 0 if it takes none. */
static size_t hex_digits_of(int c)
{
    switch (c) {
    case 'x':
    case 'X': return 2;
    case 'u': return 4;
    case 'U': return 8;
    default: return 0;
    }
}

/* Returns the length of the escape sequence at offset `from`. If the sequence is invalid, returns 0
 * and sets *stop to the offset of the offending byte. */
static size_t escape_at(const struct lexer *l, size_t from, size_t *stop)
{
    int c = peek(l, from + 1);
    size_t hex = hex_digits_of(c);
    bool octal = c >= '0' && c <= '3';

    *stop = from + 1;
    if (c > 0 && strchr("abfnrtv\"'\\?`", c) != NULL)
        return 2;
    for (size_t i = 0; i < (octal ? 2 : hex); i++) {
        *stop = from + 2 + i;
        if (octal ? peek(l, *stop) < '0' || peek(l, *stop) > '7' : !is_hex(peek(l, *stop)))
            return 0;
    }
    return octal ? 4 : hex > 0 ? 2 + hex : 0;
}

/* Handles a string that is unterminated or has an invalid escape. If it opened with a triple quote,
 * the first two quotes still form a valid empty string: stores that token and returns true.
 * Otherwise reports the error and returns false. */
static bool broken_string(struct lexer *l, size_t prefix, bool triple, size_t stop,
                          struct token *out)
{
    bool bytes = prefix > 0 && (peek(l, 0) == 'b' || peek(l, 0) == 'B');

    if (triple) {
        *out = token_of(l, bytes ? T_BYTES : T_STRING, prefix + 2);
        return true;
    }
    refuse(l, stop);
    return false;
}

/* Lexes a string or bytes literal whose opening quote follows `prefix` bytes of prefix (r, b or
 * br). Returns false after reporting an invalid literal. */
static bool lex_string(struct lexer *l, size_t prefix, bool raw, struct token *out)
{
    int quote = peek(l, prefix);
    bool triple = peek(l, prefix + 1) == quote && peek(l, prefix + 2) == quote;
    bool bytes = prefix > 0 && (peek(l, 0) == 'b' || peek(l, 0) == 'B');
    size_t n = prefix + (triple ? 3 : 1);

    for (;;) {
        int c = peek(l, n);
        size_t stop;

        if (c < 0 || (!triple && (c == '\n' || c == '\r')))
            return broken_string(l, prefix, triple, n, out);
        if (c == quote && (!triple || (peek(l, n + 1) == quote && peek(l, n + 2) == quote)))
            break;
        if (c == '\\' && !raw) {
            size_t escape = escape_at(l, n, &stop);

            if (escape == 0)
                return broken_string(l, prefix, triple, stop, out);
            n += escape;
        } else {
            n++;
        }
    }
    *out = token_of(l, bytes ? T_BYTES : T_STRING, n + (triple ? 3 : 1));
    return true;
}

/* Returns true if a string literal starts here. Stores the length of its prefix (none, r, b or br,
 * in either case; rb is not valid) in *prefix, and whether it is raw in *raw. */
static bool string_prefix(const struct lexer *l, size_t *prefix, bool *raw)
{
    size_t n = 0;

    if (peek(l, n) == 'b' || peek(l, n) == 'B')
        n++;
    *raw = peek(l, n) == 'r' || peek(l, n) == 'R';
    n += *raw;
    *prefix = n;
    return peek(l, n) == '"' || peek(l, n) == '\'';
}

static struct token lex_word(struct lexer *l)
{
    static const struct {
        const char *word;
        enum token_kind kind;
        enum op op;
    } words[] = {
        {"true", T_TRUE, OP_NONE},
        {"false", T_FALSE, OP_NONE},
        {"null", T_NULL, OP_NONE},
        {"in", T_OPERATOR, OP_IN},
    };
    struct token t;
    size_t n = 1;

    while (is_letter(peek(l, n)) || is_digit(peek(l, n)))
        n++;
    t = token_of(l, T_IDENT, n);
    for (size_t i = 0; i < SW_COUNTOF(words); i++) {
        if (sw_str_is(t.text, words[i].word)) {
            t.kind = words[i].kind;
            t.op = words[i].op;
        }
    }
    return t;
}

static bool lex_quoted(struct lexer *l, struct token *out)
{
    size_t n = 1;
    int c;

    while (is_letter(c = peek(l, n)) || is_digit(c) || (c > 0 && strchr(".-/ ", c) != NULL))
        n++;
    if (c != '`' || n == 1) {
        refuse(l, n);
        return false;
    }
    *out = token_of(l, T_QUOTED, n + 1);
    return true;
}

/* Operators and punctuation. The first match wins, so "<=" must come before "<". */
static const struct {
    const char *sign;
    enum token_kind kind;
    enum op op;
} signs[] = {
    {"==", T_OPERATOR, OP_EQ},    {"!=", T_OPERATOR, OP_NE},  {"<=", T_OPERATOR, OP_LE},
    {">=", T_OPERATOR, OP_GE},    {"&&", T_OPERATOR, OP_AND}, {"||", T_OPERATOR, OP_OR},
    {"<", T_OPERATOR, OP_LT},     {">", T_OPERATOR, OP_GT},   {"+", T_OPERATOR, OP_ADD},
    {"-", T_OPERATOR, OP_SUB},    {"*", T_OPERATOR, OP_MUL},  {"/", T_OPERATOR, OP_DIV},
    {"%", T_OPERATOR, OP_MOD},    {"!", T_NOT, OP_NOT},       {".", T_DOT, OP_NONE},
    {",", T_COMMA, OP_NONE},      {":", T_COLON, OP_NONE},    {"?", T_QUESTION, OP_COND},
    {"(", T_OPEN, OP_NONE},       {")", T_CLOSE, OP_NONE},    {"[", T_OPEN_LIST, OP_NONE},
    {"]", T_CLOSE_LIST, OP_NONE}, {"{", T_OPEN_MAP, OP_NONE}, {"}", T_CLOSE_MAP, OP_NONE},
};

static bool lex_sign(struct lexer *l, struct token *out)
{
    struct sw_str rest = sw_str_sub(l->text, l->at, 2);
    int c = peek(l, 0);

    for (size_t i = 0; i < SW_COUNTOF(signs); i++) {
        if (sw_str_starts(rest, sw_str(signs[i].sign))) {
            *out = token_of(l, signs[i].kind, strlen(signs[i].sign));
            out->op = signs[i].op;
            return true;
        }
    }
    /* Report an invalid token. A lone '=', '&' or '|' could have started a two-character operator,
     * so the character after it is included in the error. */
    refuse(l, c == '=' || c == '&' || c == '|');
    return false;
}

struct token sw_lex_next(struct lexer *l)
{
    struct token t;

    for (;;) {
        size_t prefix;
        bool raw;
        int c;

        skip_blanks(l);
        c = peek(l, 0);
        if (c < 0)
            return token_of(l, T_END, 0);
        if (is_digit(c))
            return lex_number(l);
        if (c == '.' && is_digit(peek(l, 1)))
            return token_of(l, T_FLOAT, 1 + digits_at(l, 1) + exponent_at(l, 1 + digits_at(l, 1)));
        if (string_prefix(l, &prefix, &raw)) {
            if (lex_string(l, prefix, raw, &t))
                return t;
        } else if (is_letter(c)) {
            return lex_word(l);
        } else if (c == '`' ? lex_quoted(l, &t) : lex_sign(l, &t)) {
            return t;
        }
    }
}

bool sw_lex_is_reserved(struct sw_str word)
{
    static const char *const reserved[] = {
        "as",  "break", "const",   "continue",  "else",   "for", "function", "if",    "import",
        "let", "loop",  "package", "namespace", "return", "var", "void",     "while", NULL,
    };

    return sw_word_is_among(word, reserved);
}

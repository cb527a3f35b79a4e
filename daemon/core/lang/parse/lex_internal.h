/* lex_internal.h - the lexer, which splits an expression into tokens. Private to lang. */
#ifndef LANG_LEX_INTERNAL_H
#define LANG_LEX_INTERNAL_H

#include "core/lang/ast_internal.h"

enum token_kind {
    T_END,
    T_IDENT,
    T_QUOTED, /* An identifier in backquotes, e.g. `a-b`. */
    T_INT,
    T_UINT,
    T_FLOAT,
    T_STRING,
    T_BYTES,
    T_TRUE,
    T_FALSE,
    T_NULL,
    T_DOT,
    T_COMMA,
    T_COLON,
    T_QUESTION,
    T_OPEN, /* The "(" token. */
    T_CLOSE,
    T_OPEN_LIST, /* The "[" token. */
    T_CLOSE_LIST,
    T_OPEN_MAP, /* The "{" token. */
    T_CLOSE_MAP,
    T_NOT,     /* The "!" token. */
    T_OPERATOR /* A binary operator, identified by `op`. Unary '-' is also lexed as this. */
};

struct token {
    enum token_kind kind;
    enum op op;
    uint32_t at; /* Byte offset of the token in the source. */
    struct sw_str text;
};

struct lexer {
    struct sw_str text;
    uint32_t at; /* Offset of the next byte to read. */
    /* Called for each run of bytes that is not a valid token. */
    void (*bad)(void *ctx, struct token t);
    void *ctx;
};

/* Returns the next token, or T_END at the end of the text. Skips white space and comments, and
 * passes invalid input to l->bad. */
struct token sw_lex_next(struct lexer *l);
/* Returns true for words that CEL reserves for host languages, such as "while". They may be used as
 * field names but not as identifiers. */
bool sw_lex_is_reserved(struct sw_str word);

#endif

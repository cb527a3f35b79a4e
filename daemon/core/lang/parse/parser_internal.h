/* parser_internal.h - declarations shared by the files of the parser. Private to lang.
 *
 *   parse_token.c  node allocation, token handling, syntax errors
 *   parse_value.c  names, literals, brackets and calls
 *   macro.c        expansion of has(), exists() and the other built-in macros
 *   parse.c        member access, operators, and the entry point
 *
 * The parsing functions never return NULL. After a syntax error they set tree->failed and return a
 * placeholder or an incomplete node. */
#ifndef LANG_PARSER_INTERNAL_H
#define LANG_PARSER_INTERNAL_H

#include "core/lang/parse/lex_internal.h"

struct parser {
    struct lexer lexer;
    struct token now, next;
    uint32_t previous_end; /* Byte offset just past the last token consumed. */
    bool panic;            /* Suppresses follow-on errors until a token is accepted again. */
    bool stopped;          /* A size limit was exceeded; the parser is unwinding. */
    bool muted; /* Suppresses errors inside a construct that has already been rejected. */
    uint32_t depth;
    struct sw_arena *arena;
    struct tree *tree;
    const struct parse_options *rules;
    struct sw_diag *diag;
};

/* A growable array of nodes, allocated in the parser's arena. */
struct nodes {
    struct node **at;
    uint32_t n;
    size_t cap;
};

/* Allocates a node at byte offset `at`. Stops the parser if there are too many nodes. */
struct node *sw_node_new(struct parser *p, enum node_kind kind, uint32_t at);
/* Copies the arguments into a node and ends its source range at the last token consumed. Stops the
 * parser if the tree is too deep. */
void sw_node_args(struct parser *p, struct node *n, struct node *const *arg, uint32_t n_args);
/* Appends a node to a growable array. */
void sw_nodes_add(struct parser *p, struct nodes *list, struct node *n);
/* Returns a new syntax tree node of kind N_BAD, which stands in for an expression that could not be
 * parsed. */
struct node *sw_parse_bad(struct parser *p);

/* Reports an error at byte offset `at`, unless p->muted is set because the enclosing construct has
 * already been rejected. Parsing continues normally. */
void sw_parse_error(struct parser *p, uint32_t at, const char *why);
/* Reports that a size limit was exceeded (only the first time) and stops the parser. All further
 * tokens are T_END, so every loop of the parser ends. */
void sw_parse_stop(struct parser *p, uint32_t at, const char *fmt, ...) SW_PRINTF(3, 4);

/* Reports an invalid token. This is the lexer's `bad` callback; `ctx` is the parser. */
void sw_parse_bad_token(void *ctx, struct token t);

/* Consumes the current token as a valid one. This ends error recovery, during which further syntax
 * errors are not reported. */
void sw_parse_take(struct parser *p);
/* Discards the current token during error recovery. */
void sw_parse_skip(struct parser *p);
/* Consumes the current token and returns true if it is of the given kind. */
bool sw_parse_accept(struct parser *p, enum token_kind kind);
/* Reports "found X but expecting `wanted`" at the current token, unless the parser is still
 * recovering from an earlier error. */
void sw_parse_expected(struct parser *p, const char *wanted);
/* Consumes a token of the given kind, or reports that `wanted` was expected. Recovers by skipping
 * one token if the next one is of that kind. Returns true if the token was consumed. */
bool sw_parse_expect(struct parser *p, enum token_kind kind, const char *wanted);
/* Recovers from an error by skipping to the next comma or closing bracket at the current nesting
 * level. */
void sw_parse_resynchronise(struct parser *p);

/* Parses a name, call, literal, list, map or parenthesised expression. `after_op` is the preceding
 * binary operator, for error messages, or NULL. */
struct node *sw_parse_primary(struct parser *p, const struct token *after_op);
/* Parses an operand with its prefix operators and member accesses. `after_op` is the preceding
 * binary operator, for error messages, or NULL. */
struct node *sw_parse_unary(struct parser *p, const struct token *after_op);
/* Parses a complete expression, including the ?: operator. */
struct node *sw_parse_expr(struct parser *p);
/* Parses the current token as a literal. `negative` means that a minus sign preceded it. `start` is
 * the byte offset of that sign, or else of the token. */
struct node *sw_parse_literal(struct parser *p, bool negative, uint32_t start);
/* Parses the parenthesised arguments of `call`, whose name is already set, and expands it if it is
 * a built-in macro. `target` is the receiver of a method call, or NULL. */
struct node *sw_parse_call(struct parser *p, struct node *call, struct node *target);
/* Parses a message literal Name{field: value, …}, starting at the opening brace. */
struct node *sw_parse_struct(struct parser *p, struct sw_str name, uint32_t start);
/* Returns the expansion of `call` if it is a built-in macro such as has() or exists(), and
 * otherwise `call` itself. */
struct node *sw_macro_expand(struct parser *p, struct node *call);

#endif

/* ast_internal.h - the syntax tree of an expression, including the annotations added by the type
 * checker.
 *
 * Private to lang. Nodes live in the arena of the struct sw_lang that compiles the expression, and
 * are never freed individually. */
#ifndef LANG_AST_INTERNAL_H
#define LANG_AST_INTERNAL_H

#include <shouwang/lang/lang.h>

/* Table of operators. The columns are the enum constant, the function name in CEL's standard
 * declarations, the spelling in source text, and the precedence (0 if not a binary operator). */
#define SW_OPERATORS(X)                                                                            \
    X(OP_NONE, "", "", 0)                                                                          \
    X(OP_COND, "_?_:_", "?", 0)                                                                    \
    X(OP_OR, "_||_", "||", 1)                                                                      \
    X(OP_AND, "_&&_", "&&", 2)                                                                     \
    X(OP_LT, "_<_", "<", 3)                                                                        \
    X(OP_LE, "_<=_", "<=", 3)                                                                      \
    X(OP_GE, "_>=_", ">=", 3)                                                                      \
    X(OP_GT, "_>_", ">", 3)                                                                        \
    X(OP_EQ, "_==_", "==", 3)                                                                      \
    X(OP_NE, "_!=_", "!=", 3)                                                                      \
    X(OP_IN, "@in", "in", 3)                                                                       \
    X(OP_ADD, "_+_", "+", 4)                                                                       \
    X(OP_SUB, "_-_", "-", 4)                                                                       \
    X(OP_MUL, "_*_", "*", 5)                                                                       \
    X(OP_DIV, "_/_", "/", 5)                                                                       \
    X(OP_MOD, "_%_", "%", 5)                                                                       \
    X(OP_NOT, "!_", "!", 0)                                                                        \
    X(OP_NEG, "-_", "-", 0)                                                                        \
    X(OP_INDEX, "_[_]", "[]", 0)                                                                   \
    X(OP_OPT_INDEX, "_[?_]", "[?]", 0)                                                             \
    X(OP_OPT_SELECT, "_?._", ".?", 0)

enum op {
#define X(name, function, sign, precedence) name,
    SW_OPERATORS(X)
#undef X
};

enum node_kind {
    N_BAD,     /* A syntax node that stands in for text with a syntax error. */
    N_LITERAL, /* A syntax node for a literal, whose value is in node.value. */
    /* A syntax node for the identifier in node.name. If it was written with a leading dot,
     * node.is_root is set. */
    N_IDENT,
    /* A syntax node that selects a field, as in x.f. Its operand arg[0] is x, and its `name` is
     * f. */
    N_SELECT,
    /* A syntax node that tests whether a field is present, as in has(x.f). Its operand arg[0] is x,
     * and its `name` is f. */
    N_HAS,
    /* A syntax node that applies an operator or calls the function node.name. If node.is_member is
     * set, it is a method call on the first operand. */
    N_CALL,
    /* A syntax node for a list literal, such as [1, 2]. Its operands are the elements. */
    N_LIST,
    /* A syntax node for a map literal, such as {"a": 1}. Its operands are keys and values in
     * turn. */
    N_MAP,
    /* A syntax node for a Protobuf message literal, such as Name{field: 1}. It is parsed only to
     * give a clear error. */
    N_STRUCT,
    /* A loop over a list, such as exists() or map(); see enum loop. arg[0] is the list and arg[1]
     * the condition or mapped value. In map() with a filter, arg[1] is the filter and arg[2] the
     * mapped value. */
    N_LOOP,
    /* A use of a named expression (macro or let), whose tree is arg[0]. The type checker creates
     * these nodes. */
    N_ALIAS,
    /* A syntax node that converts its operand to the type node.type. Only the type checker creates
     * these nodes. */
    N_CONVERT
};

/* The meaning of an identifier or dotted name, as resolved by the checker. */
enum binding {
    BIND_NONE,
    BIND_VAR,    /* The name refers to a declared variable, given by node.symbol. */
    BIND_STREAM, /* The name refers to an event stream, given by node.symbol. */
    BIND_LOOP,   /* The name refers to a loop variable, given by node.local. */
    /* The name refers to the event that a stream method is examining, as e does in stream.filter(e,
     * …). */
    BIND_EVENT,
    /* The name refers to a field of the event that a stream method is examining. node.index is the
     * number of the field. */
    BIND_FIELD,
    /* The call is an aggregate of one group, such as sum(f), in a condition on grouped events. */
    BIND_GROUP,
    BIND_TODAY,
    /* The name is undeclared, in an expression compiled without type checking. Evaluating it gives
     * an error. */
    BIND_MISSING
};

/* Name of the internal function that converts an optional to a list. macro.c uses it to expand
 * o.optMap(x, …) into a loop. */
#define SW_OPTIONAL_LIST "@list"

enum loop { LOOP_ALL, LOOP_EXISTS, LOOP_ONE, LOOP_MAP, LOOP_MAP_IF, LOOP_FILTER };

struct symbol;
struct local;
struct function;

struct node {
    uint8_t kind; /* The kind of syntax node, as an enum node_kind. */
    /* Which operator a call node (N_CALL) applies, as an enum op, or which kind of loop a loop node
     * (N_LOOP) is, as an enum loop. */
    uint8_t op;
    /* The kind of thing that a name refers to, as an enum binding. Set by the type checker. */
    uint8_t bind;
    bool is_member : 1; /* The call has method syntax: arg[0].name(…). */
    /* The identifier was written with a leading dot, as in .x, so it is looked up only among the
     * global names. */
    bool is_root : 1;
    /* The node is a list element or map entry with a leading '?', which is omitted if its optional
     * value is empty. */
    bool is_optional : 1;
    /* Set by the type checker if the value may rise or fall by a fixed amount each day, as `today`
     * does. */
    bool is_linear : 1;
    bool is_bracketed : 1; /* The expression was written in parentheses. */
    /* Byte offset in the source at which errors in this node are reported for plain CEL. It matches
     * CEL's reference tools. */
    uint32_t at;
    /* Byte offset in the source at which errors in this node are reported for rule files. */
    uint32_t mark;
    uint32_t start;    /* Byte offset at which this subexpression starts. */
    uint32_t from, to; /* Byte range [from, to) of the source, including parentheses. */
    uint16_t height;   /* Height of the subtree, used to limit nesting. */
    uint32_t n_args;
    struct node **arg;
    struct sw_str name; /* Name of the identifier, field, function or loop variable. */
    /* The field names, if this syntax node is a Protobuf message literal (N_STRUCT). */
    struct sw_str *field;
    /* The constant's value, if this syntax node is a literal (N_LITERAL). */
    struct sw_value value;

    /* The node's static type. The type checker sets this and the following members. */
    const struct sw_type *type;
    /* Unit of this subexpression's value, e.g. 元 (yuan) or 天 (days); empty if not known. */
    struct sw_str unit;
    const struct function *fn;
    /* The overloads of the called function that match this call's argument types: bit i is set for
     * overload i. */
    uint32_t overloads;
    /* Depending on the kind of node: the index of the field or rule that it names, or the
     * constant of enum step that identifies its stream method, such as STEP_WHERE for where(). */
    uint32_t index;
    struct symbol *symbol;
    /* The loop variable that this syntax node declares, if it is a loop such as exists(x, …), or
     * refers to, if it is a use of x. */
    struct local *local;
};

/* Returns the node that defines a named expression (macro or let), or `n` itself if it is not a use
 * of one. */
static inline const struct node *sw_skip_alias(const struct node *n)
{
    while (n->kind == N_ALIAS)
        n = n->arg[0];
    return n;
}

/* A parsed expression together with its source text. */
struct tree {
    struct sw_text text;
    /* The root of the parsed expression's syntax tree. It is never NULL, even after a syntax
     * error. */
    struct node *root;
    /* The number of nodes, including those of macros and lets that are written out. */
    uint32_t nodes;
    size_t n_entries; /* The number of entries of the named lists that it uses, counted likewise. */
    uint32_t macro_depth; /* How deep the macros and lets that it uses are nested. */
    bool failed;          /* A syntax error was reported, so the tree must not be type-checked. */
};

/* Returns the operator's function name in CEL's standard declarations, e.g. "_+_". */
const char *sw_op_function(enum op op);
/* Returns the operator as it is written in source text, e.g. "+". */
const char *sw_op_sign(enum op op);
/* Returns the precedence of a binary operator, or 0 for other operators. Higher values bind more
 * tightly; all comparisons and `in` have precedence 3. */
int sw_op_precedence(enum op op);

/* Returns the file, line and column of byte `offset` of a source text, for a message in `diag`.
 * Once that stores no more messages, returns no place, because finding one reads the whole file. */
struct sw_place sw_text_place(const struct sw_diag *diag, const struct sw_text *text,
                              uint32_t offset);

/* Syntax features and size limits for the parser; see sw_session_syntax(). */
struct parse_options {
    bool rules_mode;
    bool with_macros;
    bool with_optionals;
    uint32_t text_max, nodes_max, depth_max, list_max, loops_max;
};

struct parse_job {
    struct sw_text text;
    uint32_t from, to; /* Byte range [from, to) of `text` that contains the expression. */
    const struct parse_options *rules;
    /* The arena in which the parser allocates the syntax tree and its strings. The source text must
     * outlive the tree. */
    struct sw_arena *arena;
    struct sw_diag *diag; /* Receives all syntax errors that can be found in one pass. */
};

/* Parses one expression into a tree allocated in job->arena. Never returns NULL: after a syntax
 * error the tree has `failed` set. */
struct tree *sw_parse(const struct parse_job *job);

/* Converts the digits of an int literal, negated if `negative`, to *out. Returns NULL on success,
 * or an untranslated error message if the number is out of range. */
const char *sw_literal_int(struct sw_str text, bool negative, struct sw_value *out);
/* Converts a uint literal, including its 'u' suffix. Returns the same as sw_literal_int(). */
const char *sw_literal_uint(struct sw_str text, struct sw_value *out);
/* Converts a double literal, negated if `negative`. Returns the same as sw_literal_int(). */
const char *sw_literal_double(struct sw_str text, bool negative, struct sw_value *out);
/* Converts a string or bytes literal, including its prefix and quotes, to *out. The value points
 * into `text`, or into `arena` if it has escapes. Returns NULL on success, or an untranslated error
 * message if an escape is invalid. */
const char *sw_literal_string(struct sw_arena *arena, struct sw_str text, bool is_bytes,
                              struct sw_value *out);

#endif

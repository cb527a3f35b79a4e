/* check_internal.h - declarations shared by the files of the type checker. Private to lang.
 *
 * Unless stated otherwise, a function that checks a node stores the type in the node and returns
 * it. After reporting an error it returns the error type (TYPE_ERROR). A function that takes
 * `struct node **slot` may replace the node that *slot points to. */
#ifndef LANG_CHECK_INTERNAL_H
#define LANG_CHECK_INTERNAL_H

#include "core/lang/session_internal.h"
#include "core/lang/std_internal.h"

/* A loop variable, such as x in list.exists(x, …). */
struct local {
    struct sw_str name;
    const struct sw_type *type;
    /* The bytecode register that holds the loop variable; it is assigned when code is generated. */
    uint8_t reg;
    /* Identifies the variable or stream that the iterated list comes from, for reporting missing
     * data. The bytecode emitter sets it with sw_emit_source(). */
    uint32_t source;
};

enum scope_kind {
    SCOPE_LOOP, /* The scope of a loop's body, which declares the loop variable. */
    /* The scope of an argument of a stream method such as where() or sum(), which declares the
     * fields of one event. */
    SCOPE_EVENT,
    /* The scope of a condition on groups of events, in exists(). It declares aggregates such as
     * sum(). */
    SCOPE_GROUP
};

/* One level of local names. Scopes are linked from the innermost outwards through `up`. */
struct scope {
    struct scope *up;
    enum scope_kind kind;
    struct local *local;
    /* The event stream whose fields or groups this scope makes visible; set for SCOPE_EVENT and
     * SCOPE_GROUP. */
    const struct sw_stream_decl *stream;
    struct sw_str event; /* Name of the event variable, e.g. e in stream.filter(e, …). */
};

/* The state of the type checker for one expression. */
struct checker {
    struct sw_lang *l;
    struct tree *tree;
    struct sw_diag *diag;
    struct unify u;
    struct scope *scope;
    uint32_t loops;  /* Number of loops that enclose the current node. */
    uint64_t rounds; /* How often those loops repeat it, as far as their lists are written out. */
    bool is_rules;
    bool is_unchecked;
    bool failed;
    struct sw_str container;
    const char **refused;
};

/* Type-checks the definition of a named expression (macro or let). Returns its type, or the error
 * type if the definition has errors, which are reported to `diag`. */
const struct sw_type *sw_check_definition(struct sw_lang *l, struct tree *tree,
                                          struct sw_diag *diag);
/* Type-checks a complete expression. `want` is the required type, or NULL for any type. `how` holds
 * the compile options and may be NULL. Returns false if the expression has errors, which are
 * reported to `diag`. */
bool sw_check_tree(struct sw_lang *l, struct tree *tree, const struct sw_type *want,
                   const struct sw_compile_options *how, struct sw_diag *diag);

/* ---- check.c ------------------------------------------------------------------------------ */

/* Checks a node of any kind, including its children. */
const struct sw_type *sw_check_node(struct checker *ck, struct node **slot);
/* Checks a node with `scope` pushed as the innermost scope. */
const struct sw_type *sw_check_in(struct checker *ck, struct scope *scope, struct node **slot);
/* Returns the type of a checked node, with the type variables bound so far substituted. */
const struct sw_type *sw_check_type(struct checker *ck, const struct node *n);
/* Reports an error at a node and marks the check as failed. */
void sw_check_error(struct checker *ck, const struct node *n, const char *fmt, ...) SW_PRINTF(3, 4);
/* Reports an error at byte offset `at` of the source and marks the check as failed. */
void sw_check_error_at(struct checker *ck, uint32_t at, const char *fmt, ...) SW_PRINTF(3, 4);
/* Reports a warning at a node. */
void sw_check_warning(struct checker *ck, const struct node *n, const char *fmt, ...)
    SW_PRINTF(3, 4);
/* Requires a checked node to be a bool. Reports an error and returns false if it is not. */
bool sw_check_bool(struct checker *ck, const struct node *n);
/* Sets the node's type to `t` and returns `t`. */
const struct sw_type *sw_check_set(struct node *n, const struct sw_type *t);

/* ---- check_name.c ------------------------------------------------------------------------- */

/* Resolves an identifier and checks it. */
const struct sw_type *sw_check_ident(struct checker *ck, struct node **slot);
/* Checks a.b, which is either a declared dotted name or a field selection. */
const struct sw_type *sw_check_select(struct checker *ck, struct node **slot);
/* Checks has(a.b). In rule mode (CEL as extended for rule files), replaces it with known(a.b). */
const struct sw_type *sw_check_has(struct checker *ck, struct node **slot);
/* Appends a dotted name such as "a.b.c" to `out`. Returns false if the node is not just a chain of
 * names. */
bool sw_qualified_name(struct checker *ck, const struct node *n, struct sw_buf *out);

/* Returns the record type of one event of the stream. The type belongs to ck->l and is freed with
 * it. */
const struct sw_type *sw_record_of(struct checker *ck, const struct sw_stream_decl *stream);
/* Returns the enclosing per-event or per-group scope, such as that of a where() argument, or NULL
 * if there is none. */
const struct scope *sw_event_scope(const struct checker *ck);

/* ---- check_call.c ------------------------------------------------------------------------- */

/* Checks an operator or a function call. */
const struct sw_type *sw_check_call(struct checker *ck, struct node **slot);

/* ---- check_rules.c and check_function.c: rule mode only ----------------------------------- */

/* Applies the implicit conversions of rule mode (CEL as extended for rule files) to an operator's
 * operands: literals become money, enum items or dates, and ints become doubles. Returns false
 * after reporting an error. */
bool sw_rules_promote(struct checker *ck, struct node *n);
/* Checks a call of a function that exists only in rule mode (CEL as extended for rule files), such
 * as known(), fired() or days(). Returns NULL if the node calls any other function. */
const struct sw_type *sw_rules_function(struct checker *ck, struct node *n);
/* Checks math.least() or math.greatest() in rule mode (CEL as extended for rule files). The
 * arguments are already checked. */
const struct sw_type *sw_rules_least(struct checker *ck, struct node *n);
/* Checks x.orValue(y) in rule mode (CEL as extended for rule files). The receiver x is already
 * checked. */
const struct sw_type *sw_rules_or_value(struct checker *ck, struct node *n);
/* Converts *slot to type `t` if it is a suitable literal, or if it is an int or money value and `t`
 * is double. Returns false if no implicit conversion applies. */
bool sw_rules_convert(struct checker *ck, struct node **slot, const struct sw_type *t);
/* Converts `n` nodes to a common type and returns that type, or NULL if there is none. */
const struct sw_type *sw_rules_common(struct checker *ck, struct node **slots, uint32_t n);
/* Reports that a node is used as a condition but is not a bool. */
void sw_rules_not_bool(struct checker *ck, const struct node *n);
/* Reports that an operator cannot be applied to the types or units of its operands. */
void sw_rules_no_operator(struct checker *ck, const struct node *n);
/* Returns the node's type in translated plain words for diagnostics, e.g. "amount (yuan)", "days"
 * or "number". */
struct sw_str sw_rules_type_name(struct checker *ck, const struct node *n);
/* Returns the literal that a node stands for after expanding macros, or NULL if it is not a
 * literal. */
const struct node *sw_literal_of(const struct node *n);
/* Returns the named list `s` as a list literal with elements of type `t`. If `t` is NULL, the type
 * is inferred from the entries. `n` is the use of the list, for diagnostics. If an entry does not
 * fit, the returned node has the error type. */
struct node *sw_rules_list(struct checker *ck, const struct node *n, struct symbol *s,
                           const struct sw_type *t);

/* ---- check_stream.c ----------------------------------------------------------------------- */

/* Checks a method call on a stream or on groups, such as .within(…) or .sum(…). */
const struct sw_type *sw_stream_call(struct checker *ck, struct node *n);
/* Checks whether streams have a method of this name. */
bool sw_is_stream_method(struct sw_str name);
/* Checks the CEL macros filter(), map() and exists() when they are applied to a stream. */
const struct sw_type *sw_stream_loop(struct checker *ck, struct node **slot);
/* Type-checks an aggregate such as sum(f) or count() inside a condition on groups of events, as in
 * by_month(3).exists(count() > 2), and returns its type. Returns NULL if the node calls any other
 * function. */
const struct sw_type *sw_group_value(struct checker *ck, struct node *n, struct scope *scope);

/* ---- check_message.c: errors that suggest a similar name ---------------------------------- */

/* Reports an undeclared identifier or dotted name. */
void sw_unknown_name(struct checker *ck, const struct node *n, struct sw_str name);
/* Reports that a record type has no field called `name`. */
void sw_unknown_field(struct checker *ck, const struct node *n, const struct sw_type *record,
                      struct sw_str name);
/* Reports that the enum `e` has no item called `name`. `owner` is the name of the field or enum to
 * show in the message. The caller sets ck->failed. */
void sw_unknown_item(struct checker *ck, struct sw_place at, const struct sw_type *e,
                     struct sw_str name, struct sw_str owner);
/* Reports an undeclared rule in fired("name"). */
void sw_unknown_rule(struct checker *ck, const struct node *n, struct sw_str name);

#endif

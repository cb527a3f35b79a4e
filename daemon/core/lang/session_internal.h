/* session_internal.h - defines struct sw_lang (a "compile session"), which holds the declared names
 * and the queries over events that the compiled programs share. Private to lang. */
#ifndef LANG_SESSION_INTERNAL_H
#define LANG_SESSION_INTERNAL_H

#include "core/lang/ast_internal.h"
#include "core/lang/type_internal.h"
#include <shouwang/base/intern.h>

enum symbol_kind { SYM_VAR, SYM_STREAM, SYM_MACRO, SYM_LIST };

/* A declared name: a variable, stream, macro, let or list. */
struct symbol {
    enum symbol_kind kind;
    struct sw_str name, label, unit;
    const struct sw_type *type; /* The type that the name has in expressions. */
    /* For a variable or stream: its index in the table sw_lang.source. An evaluation that lacks its
     * data reports it by this index. */
    uint32_t source;

    /* For a variable (SYM_VAR): which of the caller's arrays of values holds it. At run time the
     * value is sw_frame.bank[bank][slot]. */
    unsigned bank;
    uint32_t slot;
    bool optional;
    /* True if the evaluator is given this variable as a plain number of yuan, and must convert it
     * to the type money. */
    bool is_yuan;
    /* The largest value that this declared variable can have, or 0 if its declaration gives
     * none. */
    double max_value;

    const struct sw_stream_decl *stream; /* For SYM_STREAM: the stream's declaration. */

    /* For a named expression (SYM_MACRO), whether global or local to a rule: its type-checked
     * syntax tree. */
    struct tree *tree;
    struct sw_text text;
    /* For a let: its name in descriptions of the rule. They still give its definition, which they
     * do not for a symbol with a `label`. */
    struct sw_str let_label;
    bool is_used, is_faulty;
    /* For a named expression: true if it calls fired() or score(), also through another one.
     * Its value can then change from one rule to the next. */
    bool reads_fired;
    /* For a named expression: true if it is compiled once and called. Otherwise it is written out
     * at every use. */
    bool is_shared;
    bool needs_events;           /* For a named expression: see sw_is_zero_without_events(). */
    struct shared_macro *shared; /* If `is_shared`: its code, once a program has used it. */

    /* For a named list (SYM_LIST): the source text of each entry. */
    const struct sw_text *entry;
    size_t n_entries;
    /* For a named list: the syntax node of the list literal that the type checker last built from
     * its entries, cached for the next use of the name. */
    struct node *list;
    /* For a named list: the element type for which the cached list literal in the member `list` was
     * built. */
    const struct sw_type *list_type;
    /* For a named list: the enum type that all its entries were found to be items of, or NULL. */
    const struct sw_type *fits;
};

/* The name and label of a variable or stream, for saying which data was missing when an
 * expression's result is unknown. The index of such an entry is called a "source number". */
struct source {
    struct sw_str name, label;
    uint32_t n_fields; /* a list of records is followed by one entry for each field */
};

/* A rule, which expressions name in fired("name"). */
struct named {
    struct sw_str name;
    /* The rule's index in sw_frame.fired, from which fired("name") reads whether it holds. */
    uint32_t index;
};

/* A rule that gives points; see sw_lang_points(). */
struct scorer {
    uint32_t rule;
    struct sw_prog *const *points;
};

enum { SW_STREAM_FIELDS_MAX = 64 };

struct read;
struct shared_macro;

#define SW_LETS_MAX 64

struct sw_lang {
    enum sw_lang_mode mode;
    bool is_sealed;
    /* True if each subexpression of a condition is also compiled separately, so that results can be
     * explained. */
    bool explains;
    /* Holds all symbols, types, syntax trees and programs until sw_lang_free(). */
    struct sw_arena arena;
    struct sw_intern names;
    struct symbol **symbol; /* Global symbols, indexed by their id in `names`. */
    size_t cap_symbols;
    struct symbol *let[SW_LETS_MAX];
    size_t n_lets;
    /* True while a rule's local named expressions (lets) are in scope, which is from
     * sw_lang_begin_rule() to sw_lang_end_rule(). */
    bool has_lets;
    struct named *rule;
    size_t n_rules, cap_rules;
    struct scorer *scorer;
    size_t n_scorers, cap_scorers;
    struct source *source;
    size_t n_sources, cap_sources;
    /* Maps a variable's storage place, given as an array of values (bank) and a slot in it, to its
     * index in sw_lang.source, by which it is reported if its value is missing. */
    uint32_t *slot_source[SW_BANKS];
    size_t n_slots[SW_BANKS], cap_slots[SW_BANKS];
    const struct sw_type **enums; /* Enum types, indexed by sw_type.number - 1. */
    size_t n_enums, cap_enums;
    struct read **read; /* The distinct stream reads (queries over events) of all programs. */
    size_t n_reads, cap_reads;
    struct shared_macro **macro; /* The macros and lets that have been compiled. */
    size_t n_macros, cap_macros;
    size_t n_parts; /* The size of all expressions so far; see sw_session_grow(). */
    const struct sw_zone *(*find_zone)(void *ctx, struct sw_str name);
    void *zone_ctx;
};

/* Returns the symbol with this name, which is either local to the rule being compiled (a let) or
 * global. Returns NULL if there is none. */
struct symbol *sw_session_find(const struct sw_lang *l, struct sw_str name);
/* Looks up a time zone with the function given to sw_lang_zones(). Returns NULL if it is not found
 * or `l` is NULL. */
const struct sw_zone *sw_session_zone(const struct sw_lang *l, struct sw_str name);
/* Returns the declared rule with this name, or NULL. */
const struct named *sw_session_rule(const struct sw_lang *l, struct sw_str name);
/* Returns the parser options and size limits for `l`, which differ between rule files and plain
 * CEL. `how` holds the compile options and may be NULL. */
struct parse_options sw_session_syntax(const struct sw_lang *l,
                                       const struct sw_compile_options *how);
/* Adds `parts` to the size of all expressions of `l`, which bounds the time and memory of loading.
 * Returns false if that is over the limit, and reports an error at byte `at` of `text` unless
 * `diag` has one already. */
bool sw_session_grow(struct sw_lang *l, size_t parts, const struct sw_text *text, uint32_t at,
                     struct sw_diag *diag);
/* Parses bytes [from, to) of `text`, which must live as long as `l`. Never returns NULL: after an
 * error the tree has `failed` set. `how` may be NULL. */
struct tree *sw_session_parse(struct sw_lang *l, struct sw_text text, size_t from, size_t to,
                              const struct sw_compile_options *how, struct sw_diag *diag);
/* Checks whether, for a subject without events, the node is zero unless it is undefined. */
bool sw_is_zero_without_events(const struct node *n);

/* Checks whether the node uses a macro or let that is compiled once and called. Code that walks
 * a whole tree must not enter these at every use, because they can nest exponentially. */
static inline bool sw_is_shared(const struct node *n)
{
    return n->kind == N_ALIAS && n->symbol->is_shared;
}

/* Follows uses of macros and lets that are written out, and returns the first other node. */
static inline const struct node *sw_skip_written_out(const struct node *n)
{
    while (n->kind == N_ALIAS && !sw_is_shared(n))
        n = n->arg[0];
    return n;
}

#endif

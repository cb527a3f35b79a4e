/* emit_internal.h - declarations shared by the files of the bytecode emitter. Private to lang.
 *
 * If an expression exceeds a limit, the emitter reports one error, sets `failed` and carries on
 * with dummy values, so callers need not check each step. */
#ifndef LANG_EMIT_INTERNAL_H
#define LANG_EMIT_INTERNAL_H

#include "core/lang/check_internal.h"
#include "core/lang/code_internal.h"

/* A sorted, growable set of numbers. */
struct number_set {
    uint32_t *at;
    size_t n, cap;
};

/* Collects what an expression depends on (event streams, variables and other rules) while it is
 * compiled to bytecode, including the dependencies of its queries over events. */
struct collector {
    struct number_set streams, absences, waits, rules, reads, slots[SW_BANKS];
    struct number_set cached; /* see struct uses */
    bool is_daily;
};

/* A jump target that is not known yet. The jumps to it form linked lists through their target
 * operands until sw_emit_here() patches them. */
struct label {
    /* The heads of two linked lists of jumps that still await this label's address: those with the
     * target in instruction operand d, and those with it in operand c. Each is 1 + an instruction
     * index, or 0 if the list is empty. */
    uint16_t by_d, by_c;
};

/* The state of the bytecode generator while it compiles one expression into a struct code. */
struct emitter {
    struct sw_lang *l;
    /* The expression being compiled; gives the source position for "too large" errors. */
    const struct tree *tree;
    struct sw_diag *diag;
    struct collector *uses;
    struct ins *ins;
    struct sw_value *constant;
    sw_native **native;
    size_t n_ins, cap_ins, n_constants, cap_constants, n_natives, cap_natives;
    uint32_t top, most; /* Number of registers in use now, and the maximum so far. */
    /* While a condition on groups of events is being compiled, this is the query that forms the
     * groups. The aggregates that the condition uses, such as sum(f), are added to that query. */
    struct read *groups;
    /* True while compiling code that runs for each event or group of a stream read (a query over
     * events), such as a where() condition. */
    bool is_inner;
    bool is_macro; /* True while compiling the code of a shared macro. */
    /* The variable of the loop whose current record has fields that instructions can address
     * directly, as operands of the kind IN_GROUP; NULL if there is no such loop. */
    const struct local *element;
    /* The variable of the innermost loop, or NULL. A condition on events can read its fields, as in
     * `person == m.person`. */
    const struct local *loop;
    bool names_element; /* a condition of the query being compiled reads a field of `loop` */
    bool failed;
};

/* ---- instructions ------------------------------------------------------------------------- */

/* Appends a bytecode instruction with the operands a, b and c. Returns it, so that the caller can
 * set its fourth operand, d. The pointer is valid until the next instruction is appended. */
struct ins *sw_emit(struct emitter *e, enum op_code op, uint8_t a, uint16_t b, uint16_t c);
/* Allocates `n` consecutive registers and returns the first. Restoring e->top frees them. */
uint8_t sw_emit_register(struct emitter *e, uint32_t n);
/* Makes the last emitted instruction jump to the label, by using its operand d as the jump
 * target. */
void sw_emit_jump(struct emitter *e, struct label *to);
/* Makes the last emitted instruction jump to the label, by using its operand c as the jump
 * target. */
void sw_emit_jump_c(struct emitter *e, struct label *to);
/* Places the label at the next instruction and patches all jumps to it. */
void sw_emit_here(struct emitter *e, struct label *l);
/* Adds a constant unless it is already present, and returns an operand that refers to it. */
uint16_t sw_emit_constant(struct emitter *e, struct sw_value v);
/* Adds a C function that the bytecode calls to the code's table of functions, unless it is already
 * there, and returns its index. */
uint16_t sw_emit_native(struct emitter *e, sw_native *f);
/* Records that the expression being compiled can become true because `stream` has no events. If
 * `of` is not 0, this applies only to subjects that have events in the stream with id `of`. */
void sw_emit_absence(struct emitter *e, uint32_t stream, uint32_t of);

/* ---- nodes -------------------------------------------------------------------------------- */

/* Emits code that computes the syntax tree node `n` into register `r`. A value that depends on
 * `today` keeps a record of how much it changes per day, from which the interpreter predicts the
 * day on which a comparison will change. */
void sw_emit_into(struct emitter *e, const struct node *n, uint8_t r);
/* Returns an instruction operand that refers to the value of the syntax tree node `use`. Constants,
 * variables and fields are used in place; other nodes are computed into a new register. A value
 * that depends on `today` keeps a record of how much it changes per day. */
uint16_t sw_emit_value(struct emitter *e, const struct node *use);
/* Returns an operand for a node's value, like sw_emit_value(), for an instruction that cannot
 * predict how its result changes with the date. If the value changes from day to day, the emitted
 * code records that the result may differ tomorrow. */
uint16_t sw_emit_plain(struct emitter *e, const struct node *n);
/* Tries to evaluate a node at compile time. Returns true and sets *out if it is constant. */
bool sw_emit_folds(struct emitter *e, const struct node *n, struct sw_value *out);
/* Emits an operator, a function call or a stream read (a query over events), with the result in
 * register `r`. */
void sw_emit_call(struct emitter *e, const struct node *n, uint8_t r);
/* Emits the stream read (a query over events) that ends in the aggregate `n`, with the result in
 * register `r`. */
void sw_emit_read(struct emitter *e, const struct node *n, uint8_t r);
/* Emits a chain of && or || terms, with the result in register `r`. */
void sw_emit_logic(struct emitter *e, const struct node *n, uint8_t r);
/* Emits one term of an && or || chain that accumulates in register `acc`. The code jumps to
 * `decided` if the term determines the result. */
void sw_emit_term(struct emitter *e, const struct node *n, uint8_t acc, bool is_and,
                  struct label *decided);
/* Emits a comparison into register `r` using a specialised instruction. Returns false, emitting
 * nothing, if there is no such instruction for the operand types. */
bool sw_emit_relation(struct emitter *e, const struct node *n, uint8_t r);
/* Emits a call of the shared macro that the node uses, with the result in register `r`. */
void sw_emit_macro(struct emitter *e, const struct node *n, uint8_t r);
/* Checks whether the shared macro that the node uses is constant, and if so sets *out. */
bool sw_emit_macro_folds(struct emitter *e, const struct node *n, struct sw_value *out);
/* Emits a list macro such as exists() or map(), with the result in register `r`. */
void sw_emit_loop(struct emitter *e, const struct node *n, uint8_t r);
/* Returns 1 + the index in sw_lang.source of the variable or stream that a node's value is derived
 * from, or 0 if there is none. It is used to report which data is missing. */
uint32_t sw_emit_source(const struct node *n);
/* Returns the kind of a node's values if its type is a scalar or an enum, otherwise SW_KERROR. */
enum sw_kind sw_kind_of(const struct node *n);

/* ---- complete code objects and programs --------------------------------------------------- */

/* Compiles an expression that is evaluated for each event or group of a query, such as a where()
 * condition, into separate bytecode owned by outer->l. `groups` is the query if `n` is a condition
 * on groups of events, otherwise NULL. Returns NULL after an error. */
struct code *sw_emit_inner(struct emitter *outer, const struct node *n, struct read *groups);
/* Adds the aggregate `n`, such as sum(f), to those that the query e->groups computes for each of
 * its groups of events. Returns its index among a group's values, or 0 after an error. */
uint32_t sw_plan_group_value(struct emitter *e, const struct node *n);
/* Compiles a query over events: the chain of stream methods that ends in the aggregate `fold`, such
 * as sum(f). Returns the query's index in sw_lang.read, where equal queries share one entry, or
 * UINT32_MAX after an error. */
uint32_t sw_plan_read(struct emitter *e, const struct node *fold);
/* Returns true if both have the same instructions, constants and functions, or are both NULL. */
bool sw_code_equal(const struct code *a, const struct code *b);
/* Inserts a number into the set unless it is already present. */
void sw_set_add(struct number_set *set, uint32_t number);
/* Returns a sorted copy of the set's numbers in `arena`. */
uint32_t *sw_set_copy(struct sw_arena *arena, const struct number_set *set);
/* Ends the code of `e` with a return of operand `o`, and stores the code and its dependencies in
 * `p`. Frees the emitter's buffers and those of e->uses. Returns false after an error. */
bool sw_emit_finish(struct emitter *e, uint16_t o, struct sw_prog *p);
/* Compiles a type-checked tree into a program, which `l` owns. Returns NULL after reporting an
 * error to `diag`. */
struct sw_prog *sw_emit_program(struct sw_lang *l, const struct tree *tree, struct sw_diag *diag);
/* Compiles each subexpression of the condition `tree` as a separate program, and attaches them to
 * the condition's program `p`, so that an explanation of a rule can show their values. */
void sw_subexprs_build(struct sw_lang *l, const struct tree *tree, struct sw_prog *p,
                       struct sw_diag *diag);

/* One part of a text template, such as a rule's message: either literal text or an embedded
 * expression. */
struct template_part {
    struct sw_str text;
    /* The expression whose value is inserted at this point of a text template, or NULL if this part
     * is literal text. */
    const struct tree *tree;
};
/* Compiles the parts of a text template into a program that concatenates them. `l` owns the
 * program. Returns NULL after reporting an error to `diag`. */
struct sw_prog *sw_emit_template(struct sw_lang *l, const struct template_part *parts, size_t n,
                                 struct sw_diag *diag);

/* Records the streams in which an absence of events can make the condition `n` true (or false, if
 * `negated`). See absence.c. */
void sw_collect_absences(struct emitter *e, const struct node *n, bool negated);
/* Returns the streams that sw_collect_absences() would record, in memory owned by `l`. */
struct absences sw_absences_of(struct sw_lang *l, const struct node *n, bool negated);

#endif

/* code_internal.h - the compiled form of expressions and stream reads. Private to lang.
 *
 *   tree ──► emit.c ──► struct code (instructions, constants) ──► verify.c ──► vm.c
 *              ├─ emit_macro.c ──► struct shared_macro, one per macro that is used
 *              └─ plan.c ──► struct read, one per distinct read of a session ──► read.c
 *
 * verify.c checks these invariants for all emitted code: jumps go forward, except that LOOP jumps
 * back to just after its own NEXT; every register is written before it is read; and every path ends
 * in RETURN. Evaluation therefore terminates. Its cost is the length of the code, plus loop
 * iterations, macros and stream reads, which are charged to the budget as they happen. A macro can
 * call only macros that were defined before it. */
#ifndef LANG_CODE_INTERNAL_H
#define LANG_CODE_INTERNAL_H

#include "core/lang/native_internal.h"
#include "core/lang/ops_internal.h"
#include "core/lang/session_internal.h"
#include "core/lang/stream_internal.h"

/* One bytecode instruction; ops_internal.h describes the operands. */
struct ins {
    uint8_t op, a;
    uint16_t b, c, d;
};

/* The arrays from which a bytecode instruction can read an operand. An operand has its enum space
 * in the low 3 bits and an array index in the upper 13 bits. Each constant selects one of the
 * pointers at the start of struct sw_frame: first the caller's arrays of variables (`bank`), then
 * the evaluator's registers, constants, event fields and values of a group of events. */
enum space { IN_BANK, IN_REGISTER = SW_BANKS, IN_CONSTANT, IN_EVENT, IN_GROUP };

#define SW_OPERAND(space, index) ((uint16_t)((unsigned)(index) << 3 | (unsigned)(space)))
#define SW_REGISTER(r)           SW_OPERAND(IN_REGISTER, r)
#define SW_OPERAND_SPACE(o)      ((o)&7U)
#define SW_OPERAND_INDEX(o)      ((unsigned)(o) >> 3)

/* Notes on the operands b and c of NEXT and LOOP, the bytecode instructions that loop over a list.
 * b is 1 if the loop's body may address the fields of the current list element directly, as
 * operands of the kind IN_GROUP. This is done for a list of records, unless the loop is inside a
 * query over events. c is then 1 + the number of the variable or stream to report as missing data
 * when such a field is unknown. */

/* Gives the frame's pointer to one of the evaluator's own arrays of operands: registers, constants,
 * event fields or group values. */
#define SW_SPACE(f, space) ((f)->own[(space)-SW_BANKS])

enum { CODE_MAX = 4096, REGISTERS_MAX = 250, GROUP_VALUES_MAX = 8, FIELDS_BOUND_MAX = 64 };

/* The bytecode of one expression, with the constants and native functions that it refers to. */
struct code {
    const struct ins *ins;
    const struct sw_value *constant;
    sw_native *const *native;
    uint32_t n_ins, n_constants, n_natives, n_registers;
    /* True for a shared macro. Its unknown result is not yet missing data, because the caller may
     * have a default for it. */
    bool is_macro;
};

/* The length of a time window in days or months, given as a literal or as a variable. */
struct amount {
    bool is_variable;
    /* The bytecode operand that addresses the variable holding the window's length, if
     * `is_variable`. */
    uint16_t operand;
    /* The window's length if it is a literal, or else the upper bound of the variable that holds
     * it. */
    int32_t value;
};

/* One time window that selects events from a stream, such as within(days(30)). */
struct window {
    enum step step;
    /* The bounds of a time window that selects events, in days before today. The rule language's
     * within() sets `to`, older_than() sets `from`, and between() sets both. For ends_within(),
     * `to` is in days after today. */
    struct amount from, to;
};

enum { WINDOWS_MAX = 6, ENDINGS_MAX = 3, WHERES_MAX = 6 };

/* A compiled S.unless(T, key) step: an event of S stops counting once a matching event of T
 * follows. `stream` is the id of T. It also stands for S.up_to(T, field, key). */
struct ending {
    uint16_t stream;
    uint32_t source;
    /* In the rule language, S.unless(T, key) drops an event of the stream S once an event of T with
     * the same value in the field `key` follows. These are the indexes of that field in S and in T.
     * Both are -1 if no key is given. */
    int16_t key, other_key;
    int16_t amount; /* the index in T of up_to()'s field, or -1 for unless() */
    bool is_timed;  /* relief ends trouble, so the same day is not enough */
    uint64_t need;
    struct code *where[WHERES_MAX];
    uint8_t n_wheres;
};

/* An aggregate over events, such as sum(f) or count(). */
struct folding {
    enum step fold;
    /* The kind of the value that each event contributes to the aggregate, e.g. money for a sum of
     * amounts. */
    enum sw_kind kind;
    /* The index of the event field that this aggregate, such as sum(f), is computed over. It is -1
     * if the argument is an expression, which is then compiled into `value`, or if there is no
     * argument. */
    int16_t field;
    /* Bytecode that computes the value that each event contributes to the aggregate. NULL if that
     * value is simply a field or the aggregate has no argument. */
    struct code *value;
};

/* A compiled query over the events of one stream (a "stream read"), such as
 * S.within(days(30)).where(…).sum(f). Programs that are compiled with the same struct sw_lang share
 * one copy of equal queries. */
struct read {
    /* Bit mask of the event fields that this query needs. The members that every evaluation uses
     * come first, to share a cache line. */
    uint64_t need;
    uint16_t stream;
    bool partial;
    bool is_capped;    /* it has an up_to() */
    uint8_t selection; /* an enum sw_read_selection */
    /* How the events are grouped: STEP_NONE (not at all) or STEP_BY_MONTH. */
    uint8_t by;
    uint8_t n_windows, n_wheres, n_endings, n_group;
    /* The stream's index in sw_lang.source. It is added to sw_frame.missing to report the stream as
     * missing data when the query's result is unknown. */
    uint32_t source;
    /* The shortest retention period of the streams that this query over events reads, in days; 0
     * for no limit. */
    int32_t retention;
    uint32_t n_fields;
    /* The index of the field that holds an event's last day, if this query selects events by that
     * day, as open() and ends_within() do. Otherwise -1. */
    int16_t end;
    struct folding folding;
    struct code *where[WHERES_MAX];
    struct window window[WINDOWS_MAX];
    struct ending ending[ENDINGS_MAX];
    /* The number of months over which this query groups its events, as given to by_month() in the
     * rule. It is unused if the events are not grouped. */
    struct amount months;
    /* The aggregates to compute for each group of events. Bytecode addresses group[i] as value i
     * of the group. */
    struct folding group[GROUP_VALUES_MAX];
    struct code *condition;
    /* Index of this query in sw_lang.read, the table of all distinct queries over events. */
    uint32_t number;
};

/* The streams, variables, rules and queries over events that a program depends on. Each array is
 * sorted and has no duplicates. */
struct uses {
    uint16_t *stream;
    uint16_t *absence;
    /* The streams in which a lack of events can make the compiled expression true. Each entry is
     * (precondition << 16 | stream id). The precondition is 0, or the id of another stream in which
     * the subject must have events for the lack to matter. */
    uint32_t *wait;
    uint32_t *slot[SW_BANKS];
    uint32_t *rule;
    uint32_t *read;
    /* The variables that are read inside a macro or a query over events, as operands. */
    uint32_t *cached;
    size_t n_cached, n_streams, n_absences, n_waits, n_slots[SW_BANKS], n_rules, n_reads;
};

struct sw_prog {
    const struct sw_lang *l;
    const struct sw_type *type;
    struct code code;
    /* The checked syntax tree, used to describe the program in Chinese; NULL for a text
     * template. */
    const struct node *root;
    struct uses uses;
    bool is_daily;
    /* If this program is a rule's condition, its separately compiled subexpressions, which are
     * evaluated to explain the condition's result. They are compiled only after
     * sw_lang_explain(). */
    const struct sw_subexpr *subexpr;
    size_t n_subexprs;
};

/* A macro or let that is compiled once. Programs call it with the instruction MACRO. */
struct shared_macro {
    struct sw_prog prog;
    uint16_t number; /* The index in sw_lang.macro. */
    /* The streams whose lack of events can make it true ([0]) or false ([1]); see absence.c. */
    struct absences {
        const uint32_t *stream;
        size_t n;
    } absent[2];
};

/* Appends a disassembly of the code to `out`, one instruction per line. */
void sw_code_put(const struct code *code, struct sw_buf *out);
/* Verifies bytecode: jumps go forward except in loops, registers are written before they are read,
 * and every path ends in RETURN. `n_reads` is the number of compiled queries over events that the
 * code may refer to. Returns NULL if the code is valid; otherwise returns a static message and
 * stores the index of the offending instruction in *where. */
const char *sw_code_verify(const struct code *code, size_t n_reads, uint32_t *where);
/* Returns four letters that give the kinds of a bytecode instruction's operands, in the notation
 * that ops_internal.h defines. */
const char *sw_op_operands(enum op_code op);

/* ---- evaluation: vm.c, read.c ------------------------------------------------------------- */

/* Executes verified bytecode and returns its result. Returns an error value if f->budget, the
 * number of instructions that may still be executed, runs out. */
struct sw_value sw_vm_run(struct sw_frame *f, const struct code *code);
/* Returns the result of the query over events with this index in sw_lang.read, computing it unless
 * it is cached in f->reads. Lowers f->horizon to the first day on which the result may change. */
struct sw_value sw_vm_read(struct sw_frame *f, uint32_t number);

#endif

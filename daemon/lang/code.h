/* code.h - the compiled form of expressions and stream reads. Private to lang.
 *
 *   tree ──► emit.c ──► struct code (instructions, constants) ──► verify.c ──► vm.c
 *              └─ plan.c ──► struct read, one per distinct read of a session ──► read.c
 *
 * verify.c checks these invariants for all emitted code: jumps go forward, except that LOOP jumps
 * back to just after its own NEXT; every register is written before it is read; and every path ends
 * in RETURN. Evaluation therefore terminates. Its cost is the length of the code, plus loop
 * iterations and stream reads, which are charged to the budget as they happen. */
#ifndef LANG_CODE_H
#define LANG_CODE_H

#include "lang/native.h"
#include "lang/ops.h"
#include "lang/session.h"
#include "lang/stream.h"

/* One bytecode instruction; ops.h describes the operands. */
struct ins {
    uint8_t op, a;
    uint16_t b, c, d;
};

/* The address spaces of value operands. An operand has its space in the low 3 bits and an index in
 * the upper 13 bits. The space selects one of the pointers at the start of struct sw_frame: first
 * the variable banks, then the evaluator's own arrays. */
enum space { IN_BANK, IN_REGISTER = SW_BANKS, IN_CONSTANT, IN_EVENT, IN_GROUP };

#define SW_OPERAND(space, index) ((uint16_t)((unsigned)(index) << 3 | (unsigned)(space)))
#define SW_REGISTER(r)           SW_OPERAND(IN_REGISTER, r)
#define SW_OPERAND_SPACE(o)      ((o)&7U)
#define SW_OPERAND_INDEX(o)      ((unsigned)(o) >> 3)

/* Operands of the loop instructions NEXT and LOOP: b is 1 if the fields of the current element are
 * to be addressable as operands of the space IN_GROUP, which is done for a list of records outside
 * a stream read (a query over events). c is then 1 + the number of the variable or stream to report
 * when a field is missing. */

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
    /* Days before today: within() sets `to`, older_than() sets `from`, and between() sets both. For
     * ends_within(), `to` is days after today. */
    struct amount from, to;
    int32_t month, day; /* First day of the yearly period, for STEP_PERIOD and STEP_YEAR. */
};

enum { WINDOWS_MAX = 6, ENDINGS_MAX = 3, WHERES_MAX = 6 };

/* A compiled S.unless(T, key) step: an event of S stops counting once a matching event of T
 * follows. `stream` is the id of T. */
struct ending {
    uint16_t stream;
    uint32_t source;
    /* Indexes of the field that must be equal in an event and in the event that cancels it through
     * unless(), each in its own stream. Both are -1 if unless() has no key. */
    int16_t key, other_key;
    uint64_t need;
    struct code *where[WHERES_MAX];
    uint8_t n_wheres;
};

/* An aggregate over events, such as sum(f) or count(). */
struct folding {
    enum step fold;
    enum sw_kind kind; /* Kind of the per-event value. */
    /* Index of the aggregated field; -1 if `value` is used or there is no argument. */
    int16_t field;
    struct code *value; /* Code for the per-event value if it is not just a field; else NULL. */
};

/* A compiled chain of stream methods, ending in an aggregate. Reads are compared by content, and
 * equal reads are stored once per session. */
struct read {
    /* Bit mask of the event fields that this query needs. The members that every evaluation uses
     * come first, to share a cache line. */
    uint64_t need;
    uint16_t stream;
    bool partial;
    /* How the events are grouped: STEP_NONE (not at all), STEP_BY (by a field) or STEP_BY_MONTH. */
    uint8_t by;
    uint8_t n_windows, n_wheres, n_endings, n_group;
    /* The number under which the stream is reported as missing data when the result is unknown. */
    uint32_t source;
    /* Shortest retention period of the streams read, in days; 0 for no limit. */
    int32_t retention;
    uint32_t n_fields;
    /* Index of the event field with the end date if a time window uses that date, otherwise -1. */
    int16_t end;
    int16_t key; /* Index of the field to group by, for STEP_BY. */
    struct folding folding;
    struct code *where[WHERES_MAX];
    struct window window[WINDOWS_MAX];
    struct ending ending[ENDINGS_MAX];
    /* The number of months given to by_month(). Used only if the events are grouped. */
    struct amount months;
    /* The aggregates to compute for each group of events. Bytecode addresses group[i] as value i +
     * 1 of the group; value 0 is the group's key. */
    struct folding group[GROUP_VALUES_MAX];
    struct code *condition;
    /* Index of this stream read (a query over events) in the session's table, sw_lang.read. */
    uint32_t number;
    /* Syntax tree of the first expression that needed this stream read (a query over events), used
     * to display the query. */
    const struct node *fold;
};

/* The streams, variables, rules and reads that a program depends on. Each array is sorted and has
 * no duplicates. */
struct uses {
    uint16_t *stream;
    uint16_t *absence;
    /* The streams whose lack of events can make the program true, each paired with a stream in
     * which the subject must have events for that to apply. sw_prog_absence_pairs() gives the
     * encoding. */
    uint32_t *wait;
    uint32_t *slot[SW_BANKS];
    uint32_t *rule;
    uint32_t *read;
    size_t n_streams, n_absences, n_waits, n_slots[SW_BANKS], n_rules, n_reads;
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
    /* Subexpressions of a condition; see sw_lang_explain(). */
    const struct sw_subexpr *subexpr;
    size_t n_subexprs;
};

/* Appends a disassembly of the code to `out`, one instruction per line. */
void sw_code_put(const struct code *code, struct sw_buf *out);
/* Verifies bytecode: jumps go forward except in loops, registers are written before they are read,
 * and every path ends in RETURN. `n_reads` is the number of stream reads (queries over events) in
 * the session. Returns NULL if the code is valid; otherwise returns a static message and stores the
 * index of the offending instruction in *where. */
const char *sw_code_verify(const struct code *code, size_t n_reads, uint32_t *where);
/* Returns the four letters that describe an instruction's operands; see ops.h. */
const char *sw_op_operands(enum op_code op);

/* ---- evaluation: vm.c, read.c ------------------------------------------------------------- */

/* Executes verified code and returns its result. Returns an error value if the frame's budget runs
 * out. */
struct sw_value sw_vm_run(struct sw_frame *f, const struct code *code);
/* Returns the result of the session's stream read (a query over events) with this number, computing
 * it unless the frame has cached it. Lowers f->horizon to the first day on which the result may
 * change. */
struct sw_value sw_vm_read(struct sw_frame *f, uint32_t number);

#endif

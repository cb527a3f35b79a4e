/* lang.h - the rule language: CEL (Common Expression Language) without protobuf, extended with
 * declared event streams, money, whole days and the value "unknown".
 *
 * Layer: lang. The code is pure: it does no I/O, reads no clock and has no global state. It knows
 * nothing about households. The caller (the "host") declares names before compiling and supplies
 * their values when evaluating.
 *
 *   declare names ──► sw_lang_compile(text) ──► program ──► sw_eval(program, frame) ──► value
 *                     lex, parse, check, emit               VM, no allocation on the scalar path
 *
 * A struct sw_lang is one compile session. It owns all declarations and programs made with it, and
 * the table of stream reads that the programs share: if two rules ask for the same sum, the sum is
 * computed once per frame. After sw_lang_seal() the session is immutable and may be used by any
 * number of frames.
 *
 * Source: the CEL specification v0.25, https://github.com/google/cel-spec. */
#ifndef SHOUWANG_LANG_LANG_H
#define SHOUWANG_LANG_LANG_H

#include <shouwang/base/diag.h>
#include <shouwang/base/yaml.h>
#include <shouwang/base/zone.h>
#include <shouwang/lang/value.h>

/* ---- declarations ------------------------------------------------------------------------- */

struct sw_lang;
/* The static type of an expression. Opaque; valid until the struct sw_lang that made it is
 * freed. */
struct sw_type;

/* One item of an enum type. */
struct sw_enum_item {
    /* The name by which expressions refer to this enum item, e.g. "inpatient". */
    struct sw_str name;
    /* The text under which this enum item is shown to users, e.g. "住院" (inpatient). */
    struct sw_str label;
};

/* One field of an event or record. */
struct sw_field_decl {
    struct sw_str name;
    /* The text under which this field of an event or record is shown to users; may be empty. */
    struct sw_str label;
    const struct sw_type *type;
    /* True if an event or record may lack this field, which then evaluates to unknown. */
    bool optional;
};

/* An event stream: all events of one type that belong to a subject, such as a household. */
struct sw_stream_decl {
    /* The name by which expressions refer to this event stream, e.g. "medical.bill". */
    struct sw_str name;
    /* The text under which this event stream is shown to users, e.g. "医疗费结算" (medical
     * bill). */
    struct sw_str label;
    const struct sw_field_decl *fields;
    size_t n_fields; /* The number of fields in each event of this stream; at most 64. */
    /* A number of the caller's choice. The evaluator passes it back in sw_cursor.stream when it
     * asks for this stream's events. */
    uint16_t id;
    /* True if the stream has `coverage: partial`, meaning that events may happen without being
     * recorded. A sum or count over no events is then unknown instead of zero. */
    bool partial;
    /* 1 + the index of the date field that holds an event's last day, or 0 if there is no such
     * field. Used by .open() and .ends_within(). */
    uint32_t end;
    /* Days for which events are retained, or 0 for no limit. An expression that reads further back
     * is a compile error. */
    int32_t retention;
    /* In S.unless(T), if S is trouble and T is relief, an event of T has to be known to be no
     * earlier than one of S. Otherwise the same day is enough. */
    bool is_trouble, is_relief;
};

enum sw_lang_mode {
    SW_LANG_CEL, /* Plain CEL, as tested by the CEL conformance suite. */
    /* CEL as used in rule files: adds event streams, money, dates and implicit conversion of
     * numbers, and removes the type dyn. */
    SW_LANG_RULES
};

/* Creates an empty struct sw_lang, in which names are declared and expressions are compiled. Never
 * returns NULL. Free it with sw_lang_free(). */
struct sw_lang *sw_lang_new(enum sw_lang_mode mode);
/* Frees `l` together with all types and programs that were made with it. Accepts NULL. */
void sw_lang_free(struct sw_lang *l);
/* Sets the function that looks up time zones by name for timestamp accessors such as
 * getHours("Asia/Shanghai"). `find` returns NULL for an unknown name; the caller owns the zones.
 * Without such a function only UTC and fixed offsets are known. */
void sw_lang_zones(struct sw_lang *l, const struct sw_zone *(*find)(void *ctx, struct sw_str name),
                   void *ctx);

/* Returns the type of a scalar kind: SW_KBOOL to SW_KBYTES, SW_KTIMESTAMP, SW_KDURATION, SW_KMONEY,
 * SW_KDATE or SW_KPERSON. */
const struct sw_type *sw_type_of(struct sw_lang *l, enum sw_kind kind);
/* Returns the type list(element), which `l` owns. */
const struct sw_type *sw_type_list(struct sw_lang *l, const struct sw_type *element);
/* Returns the type map(key, value), which `l` owns. */
const struct sw_type *sw_type_map(struct sw_lang *l, const struct sw_type *key,
                                  const struct sw_type *value);
/* Returns an enum type, which `l` owns. An item's value is its index in `items`, which is borrowed
 * until sw_lang_free(). Calls with the same array return the same type. */
const struct sw_type *sw_type_enum(struct sw_lang *l, struct sw_str name,
                                   const struct sw_enum_item *items, size_t n);
/* Returns a record type, which `l` owns. `fields` is borrowed until sw_lang_free(). */
const struct sw_type *sw_type_record(struct sw_lang *l, struct sw_str name,
                                     const struct sw_field_decl *fields, size_t n);
/* Returns CEL's dyn type, which is checked only at run time. */
const struct sw_type *sw_type_dyn(struct sw_lang *l);
/* Returns the kind of the type's values, or SW_KERROR if there is no single kind (e.g. dyn). */
enum sw_kind sw_type_kind(const struct sw_type *t);
/* Returns the items of an enum type and stores their count in *n. Returns NULL, with *n set to 0,
 * for any other type. */
const struct sw_enum_item *sw_type_items(const struct sw_type *t, size_t *n);
struct sw_buf;
/* Appends the name of a type, such as "list(int)" or "money", to `out`. */
void sw_type_put(const struct sw_type *t, struct sw_buf *out);

/* The source text of an expression and its origin, so that diagnostics can point into the file. */
struct sw_text {
    struct sw_str text;
    /* The YAML scalar from which the expression's source text comes, or NULL if there is none. */
    const struct sw_yaml *scalar;
    /* The file name shown in diagnostics about the expression if it does not come from a YAML
     * scalar. Line numbers are then counted within the expression's own text. */
    struct sw_str file;
};
/* Returns the source text of a YAML scalar. The result borrows from the scalar. */
struct sw_text sw_text_of(const struct sw_yaml *scalar);

/* Number of arrays of variable values ("banks") that the caller can pass to the evaluator in
 * sw_frame.bank. */
#define SW_BANKS 4
/* Maximum number of variables in each of the arrays of values in sw_frame.bank. */
#define SW_SLOTS_MAX 8192
/* Declares a variable. The name may contain dots. At run time the value is read from
 * frame->bank[bank][slot]. `optional` means that the value may be unknown. `label` and `unit`, such
 * as "天" (days), are shown to users and may be empty. In rule mode (CEL as extended for rule
 * files), a number with the unit "元" (yuan) has type money in expressions. All strings are
 * copied. */
void sw_lang_var(struct sw_lang *l, struct sw_str name, const struct sw_type *type, unsigned bank,
                 uint32_t slot, bool optional, struct sw_str label, struct sw_str unit);
/* Sets the largest value that a declared variable can have. If the variable is used as the length
 * of a window, this bound is checked against the stream's retention period. */
void sw_lang_var_max(struct sw_lang *l, struct sw_str name, double max_value);
/* Declares an event stream. `decl` is borrowed until sw_lang_free(). */
void sw_lang_stream(struct sw_lang *l, const struct sw_stream_decl *decl);
/* Declares a named list, such as poor_kinds. Each entry is the text of an enum item or a literal,
 * and is converted to the required type where the list is used. The entries are copied. */
void sw_lang_list(struct sw_lang *l, struct sw_str name, const struct sw_text *entries, size_t n);
/* Defines a macro: a named expression that all later expressions may use. An error in the macro, or
 * a name that is already taken, is reported to `diag` here and not again at each use. */
void sw_lang_macro(struct sw_lang *l, struct sw_str name, struct sw_text text,
                   struct sw_diag *diag);
/* Sets the label under which a macro appears when a program is described in Chinese; a macro
 * without a label is expanded there. Does nothing if there is no such macro. `label` is
 * borrowed. */
void sw_lang_macro_label(struct sw_lang *l, struct sw_str name, struct sw_str label);
/* Declares a rule name for use in fired("name"). At run time the answer is read from
 * frame->fired[index]. */
void sw_lang_rule(struct sw_lang *l, struct sw_str name, uint32_t index);
struct sw_prog;
/* Declares that a rule gives points, for the function score(). While the
 * rule is true, it adds the value of *points, which may be compiled later. */
void sw_lang_points(struct sw_lang *l, uint32_t rule, struct sw_prog *const *points);

/* Starts compiling one rule. Define its local named expressions with sw_lang_let(), compile its
 * expressions, then call sw_lang_end_rule(). Calls cannot be nested. */
void sw_lang_begin_rule(struct sw_lang *l);
/* Defines a "let": a named expression that only the current rule may use. It may itself use the
 * lets defined before it. Errors are reported to `diag`. */
void sw_lang_let(struct sw_lang *l, struct sw_str name, struct sw_text text, struct sw_diag *diag);
/* Finishes the rule that sw_lang_begin_rule() started. The named expressions that sw_lang_let()
 * defined for it go out of scope, and a warning is added to `diag` for each that was never used. */
void sw_lang_end_rule(struct sw_lang *l, struct sw_diag *diag);

/* ---- compiling ---------------------------------------------------------------------------- */

/* A compiled expression. It belongs to the struct sw_lang that compiled it, and is freed with
 * it. */
struct sw_prog;

/* Compiles an expression whose type must be `want` (NULL accepts any type). Returns the program,
 * which `l` owns, or NULL after adding errors to `diag`. No new error is added if the only problem
 * is a faulty named expression or named list that has already been reported.
 *
 * If `l` was created with SW_LANG_RULES, a `want` of double also accepts int and money. The result
 * is then converted to a double (money in yuan). */
struct sw_prog *sw_lang_compile(struct sw_lang *l, struct sw_text text, const struct sw_type *want,
                                struct sw_diag *diag);
/* Options for compiling plain CEL, as needed by the conformance suite. All zero is the default. */
struct sw_compile_options {
    /* CEL namespace. Names are looked up in it first, then in the namespaces that enclose it. */
    struct sw_str container;
    /* Compile the expression without type checking, so that type errors appear at run time. */
    bool unchecked;
    bool no_macros;
    /* Makes the compiler treat CEL's syntax for optional values (a.?b, a[?b], [?a] and {?a: b}) as
     * syntax errors. */
    bool no_optionals;
    /* Optional output. If the text uses a CEL extension that is not implemented, receives the
     * extension's name, such as "regex" or "strings". */
    const char **refused;
};
/* Compiles an expression of any type with the given options. Returns the same as
 * sw_lang_compile(). */
struct sw_prog *sw_lang_compile_as(struct sw_lang *l, struct sw_text text,
                                   const struct sw_compile_options *how, struct sw_diag *diag);
/* Compiles a text with {{expression}} placeholders into a program that yields a string. Returns the
 * program, which `l` owns, or NULL if there are errors (reported to `diag`). */
struct sw_prog *sw_lang_template(struct sw_lang *l, struct sw_text text, struct sw_diag *diag);
/* Makes `l` immutable. Declaring or compiling with it afterwards fails an assertion. */
void sw_lang_seal(struct sw_lang *l);

/* Returns the static type of the program's result. */
const struct sw_type *sw_prog_type(const struct sw_prog *p);
/* Points *ids at the ids of the streams that the program may read and returns their count. The ids
 * are sorted and unique, and stay valid as long as the program. Used to find the rules that an
 * event affects. */
size_t sw_prog_streams(const struct sw_prog *p, const uint16_t **ids);
/* Returns a mask of the stream's fields that the program reads: bit i stands for field i. */
uint64_t sw_prog_fields(const struct sw_prog *p, uint16_t stream);
/* Lists the variables in the array sw_frame.bank[bank] that the program may read: points *slots at
 * their indexes and returns their count. The indexes are sorted and unique, and stay valid as long
 * as the program. */
size_t sw_prog_vars(const struct sw_prog *p, unsigned bank, const uint32_t **slots);
/* Checks whether the condition has the form "cost > 0", where every term of the cost has a sum or
 * count of events as a factor. It is then never true without events, whatever the variables are. */
bool sw_prog_needs_events(const struct sw_prog *p);
/* Checks whether the condition is never true while all its variables of this bank are unknown. */
bool sw_prog_needs_bank(const struct sw_prog *p, unsigned bank);
/* Calls `found` for each written text that the program, which may be NULL, compares with the
 * variable by ==, != or `in`. */
void sw_prog_compared_texts(const struct sw_prog *p, unsigned bank, uint32_t slot,
                            void (*found)(void *ctx, struct sw_str text), void *ctx);
/* Checks whether the program uses this variable once, and only in sums, products, comparisons by
 * size and logic. If two values of the variable give one result, so do all between them. */
bool sw_prog_has_threshold(const struct sw_prog *p, unsigned bank, uint32_t slot);
/* Checks whether the program reads this variable inside a macro or a query over events. A frame
 * caches their results, so such a variable must not change without sw_frame_begin(). */
bool sw_prog_caches_var(const struct sw_prog *p, unsigned bank, uint32_t slot);
/* Points *indexes at the rules that the program refers to with fired() or score(), and
 * returns their count. The indexes are sorted and unique, and stay valid as long as the program. */
size_t sw_prog_rules(const struct sw_prog *p, const uint32_t **indexes);
/* Like sw_prog_streams(), but lists only the streams where an absence of events can make the result
 * true, as in older_than(), unless(), days_since() or count() == 0. */
size_t sw_prog_absences(const struct sw_prog *p, const uint16_t **ids);
/* Like sw_prog_absences(), but each entry is (precondition << 16 | stream id). The precondition is
 * the id of a stream in which the subject must have events for the absence to matter, or 0 if there
 * is none. For example, "lost a job and was not hired again" does not apply to people who never
 * lost a job. */
size_t sw_prog_absence_pairs(const struct sw_prog *p, const uint32_t **pairs);
/* Returns true if the program uses today or days_since() in a way that may change the result every
 * day. */
bool sw_prog_daily(const struct sw_prog *p);
/* Appends a disassembly of the program to `out`, one instruction per line. */
void sw_prog_put(const struct sw_prog *p, struct sw_buf *out);

/* ---- read-back: programs described in Chinese --------------------------------------------- */

/* Callbacks through which sw_prog_describe() gets parameter values and rule labels for its Chinese
 * description, and reports footnotes. Each callback may be NULL. */
struct sw_readback_hooks {
    /* Called for a variable while an expression is described in Chinese. If the variable has the
     * same value for all subjects, as a parameter does, appends the value with its unit, e.g.
     * "5000元" (5000 yuan), and returns true. Returns false for per-subject variables. */
    bool (*value)(void *ctx, unsigned bank, uint32_t slot, struct sw_buf *out);
    /* Called while an expression is described in Chinese, for a rule that the expression refers to.
     * Appends the label of the rule with this index to `out`. */
    void (*rule)(void *ctx, uint32_t index, struct sw_buf *out);
    /* Receives "name＝definition" for each let, and each macro without a label, that the
     * description mentions. If it is NULL, they are written out in place. */
    void (*named)(void *ctx, struct sw_str text);
    bool defines_labels; /* `named` also receives the macros that have a label */
    void *ctx;
};

/* Appends a Chinese description of the program to `out`, for the officials who approve the rules.
 * Returns false if some part has no Chinese wording or no label; that part appears as source text
 * in backquotes. The program must not come from sw_lang_template(). */
bool sw_prog_describe(const struct sw_prog *p, const struct sw_readback_hooks *names,
                      struct sw_buf *out);
/* Appends a Chinese description of the program to `out` like sw_prog_describe(), but words its
 * result as a number of points, such as "10分" (10 points). */
bool sw_prog_describe_points(const struct sw_prog *p, const struct sw_readback_hooks *names,
                             struct sw_buf *out);

/* ---- evaluating --------------------------------------------------------------------------- */

/* The events of a stream that a query asks for. The callbacks of struct sw_host select them. */
enum sw_read_selection {
    SW_SELECT_CURRENT,
    SW_SELECT_WITH_FORMER, /* including_former(): also those of members who have died or left */
    SW_SELECT_ENDED        /* ended(): the entries that a list has ended, dated by their end */
};

/* A moment is a time of day in units of two seconds. The moment SW_DAY_MOMENTS + n stands for an
 * unknown time between the start of its day and the end of the nth day after it. */
enum { SW_DAY_MOMENTS = 43200 };

/* Returns the latest time that a day and moment can mean: the day in the upper 16 bits, and the
 * moment in the lower. */
static inline uint32_t sw_latest_stamp(sw_day day, uint16_t moment)
{
    return moment < SW_DAY_MOMENTS
               ? (uint32_t)day << 16 | moment
               : (uint32_t)(day + moment - SW_DAY_MOMENTS) << 16 | SW_DAY_MOMENTS;
}

/* Iterates over the events of one stream for one subject, in ascending order of day. */
struct sw_cursor {
    /* The day of the event at the cursor's current position, set by the callback sw_host.next. */
    sw_day day;
    /* The field values of the event at the cursor's current position, in declaration order. Fields
     * whose bits are not set in the cursor's mask `need` are undefined. */
    const struct sw_value *field;
    /* `from`, `to` and `at` are for the callbacks that supply the events (struct sw_host) to store
     * their position in. The evaluator sets `buffer`, `need`, `since` and `stream`. */
    const void *from, *to;
    /* Space for one value per field, into which the callback that supplies the events may decode
     * the current event. */
    struct sw_value *buffer;
    /* Bit i is set if the evaluator will read field i of the events that this cursor returns. Other
     * fields need not be decoded. */
    uint64_t need;
    /* Events before this day cannot affect the result. The callbacks that supply the events may
     * skip them, and should do so for speed. */
    sw_day since;
    const void *at;
    uint16_t stream;
    uint8_t selection; /* an enum sw_read_selection, set by the evaluator */
    bool needs_moment; /* set by the evaluator; sw_host.next then sets `moment` beside `day` */
    uint16_t moment;
};

/* The callbacks through which the evaluator reads events. `ctx` is sw_frame.ctx. */
struct sw_host {
    /* Positions the cursor `c` before the first event of a stream. The evaluator has already set
     * c->stream, c->need (the fields that it will read) and c->buffer (space to decode them
     * into). */
    void (*open)(void *ctx, struct sw_cursor *c);
    /* Advances `c` to the next event. Returns false if there are no more. */
    bool (*next)(void *ctx, struct sw_cursor *c);
};

/* Three-valued logic: unknown means that data needed for the answer is missing. */
enum sw_truth { SW_FALSE, SW_TRUE, SW_TRUTH_UNKNOWN };

/* Maximum number of variables and streams that sw_frame.missing can list as the missing data behind
 * unknown results. */
#define SW_MISSING_MAX 8

/* The context for evaluating any number of programs for one subject on one day. */
struct sw_frame {
    /* The arrays of variable values, which the caller sets. A variable is read from bank[b][slot],
     * as declared with sw_lang_var(). */
    const struct sw_value *bank[SW_BANKS];
    /* The evaluator's private pointers to its registers, constants, event fields and group values.
     * Must directly follow `bank`, because both are indexed as one array. */
    const struct sw_value *own[4];
    /* until[b][slot] is the first future day on which the variable bank[b][slot] may have another
     * value. until[b] is NULL if the variables in bank[b] do not change with time. */
    const sw_day *until[SW_BANKS];
    /* For each rule index, whether that rule is currently true for the subject, as an enum
     * sw_truth. Read by the function fired(). */
    const uint8_t *fired;
    const struct sw_host *host;
    void *ctx;
    /* For each stream id, false if the subject has no such events at all. It only saves time, and
     * may be NULL. */
    const bool *has_events;
    /* If set, is called before a variable that holds a list is read, so that the caller can fill in
     * such variables only when they are needed. */
    void (*fetch_lists)(struct sw_frame *f);
    const struct sw_zone *zone;
    sw_day today;
    /* The number of bytecode instructions that the evaluator may still execute, which bounds the
     * cost of an evaluation; 100 000 is a typical start value. */
    uint32_t budget;
    /* Caches the results of shared stream reads (queries over events) until the next
     * sw_frame_begin(). */
    struct sw_reads *reads;
    /* Holds lists and strings created during evaluation. The caller resets it. */
    struct sw_arena *arena;
    /* `horizon` and `missing` are outputs, accumulated over all evaluations since
     * sw_frame_begin(). */
    /* First day after today on which any result so far may change through the passage of time
     * alone, or SW_DAY_NEVER. The day may be too early but is never too late. */
    sw_day horizon;
    /* The variables and streams that made a result unknown; see sw_lang_source_name(). */
    uint32_t missing[SW_MISSING_MAX];
    uint32_t n_missing;
    /* The declarations that the running program was compiled with. This and the following members
     * are private to the evaluator. */
    const struct sw_lang *lang;
    uint32_t event_source;
    bool is_inner;
};

/* Allocates a cache for the results of the queries over events in the programs of `l`; call it
 * after all of them have been compiled. Each evaluating thread needs its own cache. Free it with
 * sw_reads_free(). */
struct sw_reads *sw_reads_new(const struct sw_lang *l);
/* Frees a cache of stream reads (queries over events). Accepts NULL. */
void sw_reads_free(struct sw_reads *r);
/* Prepares an evaluation context for a new subject or a new day by clearing the cached results of
 * queries over events and the outputs `horizon` and `missing`. The caller sets the inputs, such as
 * `bank`, `host` and `today`. */
void sw_frame_begin(struct sw_frame *f);

/* Evaluates a program and returns its value, which may be SW_KUNKNOWN or SW_KERROR. Updates the
 * frame's `budget`, `horizon` and `missing`. Strings and lists in the result are borrowed; see
 * value.h. */
struct sw_value sw_eval(const struct sw_prog *p, struct sw_frame *f);
/* Evaluates a boolean program to false, true or unknown. A run-time error counts as unknown. Unless
 * `error` is NULL, *error receives the untranslated error message, or NULL if there was no
 * error. */
enum sw_truth sw_eval_truth(const struct sw_prog *p, struct sw_frame *f, const char **error);
/* Returns the exact first day after f->today, up to `limit`, on which the program's value changes
 * through the passage of time alone, or SW_DAY_NEVER if there is none.
 *
 * The program is evaluated on each candidate day, after sw_frame_begin(). `at_day` (may be NULL) is
 * called before each evaluation so that the caller can set `bank` and `fired` for that day. On
 * return the frame has been reset to the original day. */
sw_day sw_next_change(const struct sw_prog *p, struct sw_frame *f, sw_day limit,
                      void (*at_day)(void *ctx, struct sw_frame *f, sw_day day), void *ctx);

/* Returns the label, or else the name, of the variable or stream with a number from
 * sw_frame.missing. Returns an empty string for an invalid number. `l` owns the string. */
struct sw_str sw_lang_source_name(const struct sw_lang *l, uint32_t source);
/* Returns its name in expressions instead, such as "hh.car". A field of the records in a list is
 * named after both, such as "members.disabled". */
struct sw_str sw_lang_source_id(const struct sw_lang *l, uint32_t source);
/* Checks whether an evaluation since sw_frame_begin() has needed this unknown field of a record,
 * which shows for whom "members.disabled" is missing. Returns true if there were too many to note.
 */
bool sw_frame_lacked(const struct sw_frame *f, const struct sw_value *field);

/* Appends a value to `out` in human-readable form: money in yuan, an enum item by its label, a date
 * in ISO 8601. Doubles are rounded to two decimals in rule mode (CEL as extended for rule files);
 * otherwise they get the shortest exact form. `l` may be NULL, in which case enum items appear as
 * numbers. */
void sw_value_put(const struct sw_lang *l, struct sw_value v, struct sw_buf *out);
/* Returns true if two values are equal as defined by CEL. Numbers of different kinds are compared
 * by value; other values of different kinds are unequal. */
bool sw_value_equal(struct sw_value a, struct sw_value b);

#endif

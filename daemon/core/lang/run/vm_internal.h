/* vm_internal.h - the slow paths of the evaluator. Private to lang.
 *
 * Most functions take the current instruction `i` as well as the operand values. They use it to
 * find the variable or stream that an unknown operand came from, and add that to frame->missing. */
#ifndef LANG_VM_INTERNAL_H
#define LANG_VM_INTERNAL_H

#include "core/lang/code_internal.h"

/* Stands in for the number of the missing variable or stream if an unknown value cannot be traced
 * to one. */
#define NO_SOURCE       UINT32_MAX
#define IS_UNDEFINED(v) ((v)->kind >= SW_KUNKNOWN)

/* ---- vm_slow.c ---------------------------------------------------------------------------- */
/* Returns `v`, which was read from operand `o`. If it is unknown, the result carries the number of
 * the variable or stream that it came from, for reporting which data is missing. */
struct sw_value sw_vm_with_source(const struct sw_frame *f, struct sw_value v, uint16_t o);
/* Adds the number of a variable or stream to f->missing, the list of data that made a result
 * unknown. Does nothing while the conditions of a query over events are evaluated, for NO_SOURCE,
 * or if the number is already listed or the list is full. */
void sw_vm_missing(struct sw_frame *f, int64_t source);
/* Returns native(x, y). If an operand is unknown or an error, propagates that value instead. */
struct sw_value sw_vm_binary(struct sw_frame *f, const struct sw_value *x, const struct sw_value *y,
                             const struct ins *i, sw_native *native);
/* Returns native(x). If the operand is unknown or an error, propagates that value instead. */
struct sw_value sw_vm_unary(struct sw_frame *f, const struct sw_value *x, const struct ins *i,
                            sw_native *native);
/* Combines one operand of a chain of && or || with *acc, the chain's result so far. Returns true if
 * the operand decides the result, as false does for &&. An unknown or error operand is stored in
 * *acc and never decides. */
bool sw_vm_term(struct sw_value *acc, struct sw_value term, bool is_or);
/* Calls `native` with the i->c arguments at `arg`. If an argument is unknown or an error,
 * propagates that value instead. */
struct sw_value sw_vm_call(struct sw_frame *f, const struct sw_value *arg, const struct ins *i,
                           sw_native *native);
/* Implements the instruction FIELD: returns field number i->c of the record `x`, or an unknown or
 * error value. */
struct sw_value sw_vm_field(struct sw_frame *f, const struct sw_value *x, const struct ins *i);
/* Implements TO_MONEY: converts a number of yuan to money, or returns an unknown or error value. */
struct sw_value sw_vm_money(struct sw_frame *f, const struct sw_value *x, const struct ins *i);
/* Implements PUSH and PUSH_SOME: appends `x` to the list *a. On failure, replaces *a with an
 * unknown or error value and returns false. */
bool sw_vm_push(struct sw_frame *f, struct sw_value *a, const struct sw_value *x,
                const struct ins *i);
/* Implements PUT and PUT_SOME: adds an entry to the map *a. On failure, such as a duplicate key,
 * replaces *a with an unknown or error value and returns false. */
bool sw_vm_put(struct sw_frame *f, struct sw_value *a, const struct sw_value *key,
               const struct sw_value *value, const struct ins *i);
/* Implements the instruction EACH, which starts a loop over a list or over the keys of a map:
 * stores the list in loop[0] and the first index in loop[1]. For any other `range`, stores an
 * unknown or error value in *fault and returns false. */
bool sw_vm_each(struct sw_frame *f, struct sw_value *loop, const struct sw_value *range,
                const struct ins *i, struct sw_value *fault);
/* Implements COUNT: increments *a if `x` is true. If `x` is not a bool, *a becomes unknown or an
 * error. */
void sw_vm_count(struct sw_frame *f, struct sw_value *a, const struct sw_value *x,
                 const struct ins *i);
/* An array of unknown values, used as the fields of a loop element that is itself unknown. */
extern const struct sw_value sw_all_unknown[FIELDS_BOUND_MAX];
/* Implements the instruction FIRED: returns whether the rule with this index is currently true for
 * the subject, as true, false or unknown. Returns false if f->fired is NULL. */
struct sw_value sw_vm_fired(const struct sw_frame *f, uint32_t rule);

/* ---- vm_day.c ----------------------------------------------------------------------------- */

/* Implements the instruction DAILY: returns `x`, read from operand `o`, with its change per day
 * (`slope`) cleared. If `x` does change daily, records in f->horizon that the result may differ
 * tomorrow. */
struct sw_value sw_vm_daily(struct sw_frame *f, const struct sw_value *x, uint16_t o);
/* Implements the instructions DAY_ADD and DAY_SUB: returns the sum or difference of values that may
 * depend on `today`, together with its change per day (`slope`). */
struct sw_value sw_vm_day_sum(struct sw_frame *f, const struct sw_value *x,
                              const struct sw_value *y, const struct ins *i);
/* Implements the instruction DAY_CMP: compares two values that may depend on `today`, with the
 * operator in i->d. Lowers f->horizon to the first day on which the result may change. */
struct sw_value sw_vm_day_compare(struct sw_frame *f, const struct sw_value *x,
                                  const struct sw_value *y, const struct ins *i);

#endif

/* faults.h - checks a form's fields by their declarations, and says which of them are at fault.
 * Layer: api. Strings returned here belong to the call's arena. */
#ifndef API_FAULTS_H
#define API_FAULTS_H

#include "api/call.h"

/* The fields of a form, with the typed values. */
struct sw_typed_form {
    const struct sw_arg *fields; /* ends with an empty row */
    /* Returns a field's value, or an empty text. */
    struct sw_str (*get)(void *from, const char *name);
    void *from;
};

/* Returns the declaration with this name in a list that ends with an empty row, or NULL. */
const struct sw_arg *sw_field_find(const struct sw_arg *fields, struct sw_str name);
/* Returns the sentence that says how to write a value, or an empty text if any will do. */
struct sw_str sw_field_advice(struct sw_arena *arena, const struct sw_arg *field);
/* Checks a given value by its declared type, limits and links, and normalises it. Returns what is
 * wrong with it, or an empty text. */
struct sw_str sw_field_check(struct sw_arena *arena, const struct sw_typed_form *form,
                             const struct sw_arg *field, struct sw_str *value);
/* Checks the values of `fields`, which have no links, in their order. Adds each fault to the
 * call's, and returns a sentence about the first, or an empty text. */
struct sw_str sw_fields_check(struct sw_call *call, const struct sw_arg *fields,
                              struct sw_str *const *values);

/* Fails the call like sw_call_fail(), and names the field in the result's "faults". Returns
 * SW_STATUS_INVALID. A handler that goes on without the field clears call->detail. */
enum sw_status sw_call_fault_in(struct sw_call *call, const struct sw_arg *field, const char *fmt,
                                ...) SW_PRINTF(3, 4);
/* Does the same for one of the arguments that the call's operation declares. */
#define sw_call_fault(call, name, ...)                                                             \
    sw_call_fault_in(call, sw_field_find((call)->op->args, sw_str(name)), __VA_ARGS__)
/* Only adds an entry to the result's "faults". */
void sw_call_add_fault(struct sw_call *call, const struct sw_arg *field, struct sw_str detail);

#endif

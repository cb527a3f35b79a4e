/* envelopes_internal.h - what the readers of the four formats share. */
#ifndef ENVELOPES_ENVELOPES_INTERNAL_H
#define ENVELOPES_ENVELOPES_INTERNAL_H

#include "office/tables/messages/envelopes/envelopes.h"

/* One message while it is unwrapped. */
struct unwrapping {
    struct sw_arena *arena;
    struct cdc_message *out;
};

/* A row that is being put together. */
struct image {
    struct sw_json *row, *last;
};

/* Returns a row without columns. */
struct image cdc_image(struct unwrapping *u);
/* Appends a column with a copy of `value`. */
void cdc_image_add(struct unwrapping *u, struct image *to, struct sw_str name,
                   const struct sw_json *value);
/* Appends the columns of the object `from` that the row lacks. */
void cdc_image_fill(struct unwrapping *u, struct image *to, const struct sw_json *from);
/* Returns the value of `before` or `after` in struct sw_position for a whole row, or for NULL. */
uint32_t cdc_image_hash(const struct sw_json *row);

/* Appends a change to the message, with at.after set, and returns it. */
struct cdc_change *cdc_add_change(struct unwrapping *u, struct cdc_change change);
/* Notes that a table was emptied. `source` has its name in `table`, and its owner's beside it. */
void cdc_add_truncation(struct unwrapping *u, const struct sw_json *source);
/* Returns a member if it is of this kind, and otherwise NULL. */
const struct sw_json *cdc_member(const struct sw_json *object, const char *key,
                                 enum sw_json_kind kind);
/* Returns a member that is a positive whole number or a string of one, and otherwise 0. */
uint64_t cdc_count(const struct sw_json *object, const char *key);
/* Returns the instant of such a member, which counts this unit since 1970, or 0. */
sw_time cdc_time(const struct sw_json *object, const char *key, sw_time unit);
/* Returns a label of struct sw_position for two members of a message and the index of a row in it.
 * Returns 0 if the message has neither. */
uint32_t cdc_label(const struct sw_json *message, const char *one, const char *other, uint32_t row);
/* Returns the place of an offset in a file of MySQL's log, such as mysql-bin.000042, or 0. */
uint64_t cdc_binlog_place(struct sw_str file, uint64_t offset);
/* Returns the place that begins with two hexadecimal numbers around `separator`, or 0. Leaves the
 * rest in *text. */
uint64_t cdc_hex_place(struct sw_str *text, char separator);
/* Takes a hexadecimal number of at most 32 bits off *text. Returns 0 if there is none. */
uint32_t cdc_take_hex(struct sw_str *text, char separator);

/* Each of these works like cdc_unwrap() for one format. */

/* Unwraps a message of Debezium's JSON converter. */
bool cdc_unwrap_debezium(struct unwrapping *u, const struct sw_json *message);
/* Unwraps one of Canal's flat messages. */
bool cdc_unwrap_canal(struct unwrapping *u, const struct sw_json *message);
/* Unwraps a message of Maxwell's daemon. */
bool cdc_unwrap_maxwell(struct unwrapping *u, const struct sw_json *message);
/* Unwraps a message in format 1 or 2 of wal2json. */
bool cdc_unwrap_wal2json(struct unwrapping *u, const struct sw_json *message);

#endif

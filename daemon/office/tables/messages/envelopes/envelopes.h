/* envelopes.h - unwraps the messages of change data capture (CDC) into changes of rows. It knows no
 * layout. Pure. */
#ifndef ENVELOPES_ENVELOPES_H
#define ENVELOPES_ENVELOPES_H

#include "core/model/events/row_change.h"
#include <shouwang/base/json.h>

enum cdc_format { CDC_NONE, CDC_DEBEZIUM, CDC_CANAL, CDC_MAXWELL, CDC_WAL2JSON, CDC_FORMATS };
/* The values of `envelope:` in a layout, indexed by enum cdc_format and followed by NULL. */
extern const char *const cdc_format_names[CDC_FORMATS + 1];

/* An insert, update or delete, or a row of a snapshot. */
struct cdc_change {
    struct cdc_change *next;
    struct sw_str database, schema, table; /* each is empty if the message does not name it */
    /* Objects with a member for each column. `after` is NULL in a delete. `before` is NULL if the
     * message lacks it, and may have only the key. */
    const struct sw_json *before, *after;
    /* An object with the columns that the message declares to be missing from `after`, or NULL. */
    const struct sw_json *left_out;
    struct sw_position at;
    bool is_update;
    /* A column that the database has not logged is not missing, but has a placeholder. */
    bool has_placeholders;
};

struct cdc_message {
    struct cdc_change *first, *last;
    struct cdc_change *truncated; /* the tables that were emptied; these have only their names */
    uint32_t passed_over;         /* schema changes, tombstones and marks of transactions */
    bool is_heartbeat;
    /* The message is Debezium's and lacks its schema, so dates and decimals are still encoded. */
    bool is_untyped;
};

/* Unwraps a message, with the results in `arena`. Returns false if it is not of this format. */
bool cdc_unwrap(enum cdc_format format, const struct sw_json *message, struct sw_arena *arena,
                struct cdc_message *out);
/* Checks whether a change is of the table with this name, which may begin with its database or
 * schema and a dot. `pattern` is normalised, and * in it stands for any text. */
bool cdc_is_of_table(const struct cdc_change *c, struct sw_str pattern, struct sw_arena *arena);

/* Returns the date that Debezium means by a number in an untyped message: days, milliseconds,
 * microseconds or nanoseconds, depending on their size. Returns any other text as it is. */
struct sw_str cdc_untyped_date(struct sw_str number, struct sw_arena *arena);
/* Returns a date or time of an untyped message without its Z, unless it is a UTC time up to
 * `latest`. The mode `isostring` writes a Z after local times too. */
struct sw_str cdc_untyped_time(struct sw_str text, sw_time latest);
/* Checks whether Debezium may have written a value, which may be NULL, for one that it lacks: null
 * or, in a column that is NOT NULL, the zero of its type. */
bool cdc_may_be_placeholder(const struct sw_json *value);
/* Checks whether a string in an untyped message is base64 and no number. */
bool cdc_is_encoded_decimal(struct sw_str text);

#endif

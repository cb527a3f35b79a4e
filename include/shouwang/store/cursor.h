/* cursor.h - the queries that every backend must answer, and the cursor that reads their rows.
 *
 * Layer: store. This is the low-level interface under store/query.h, for code that needs the
 * columns themselves.
 *
 *     struct sw_store_cursor u = sw_query_cursor(q, QUERY_CASE);
 *     sw_put_int(&u, number);            bind the parameters, in order
 *     while (sw_cursor_next(&u))
 *         … sw_get_str(&u) …             read the columns, in order
 *     rc = sw_cursor_end(&u, err);          always end the cursor
 *
 * An error ends the rows early, and sw_cursor_end() reports it. */
#ifndef SHOUWANG_STORE_CURSOR_H
#define SHOUWANG_STORE_CURSOR_H

#include <shouwang/store/query.h>

/* The queries, each described as "parameters → columns". These names mean groups of columns, which
 * the given function reads: case (sw_query_get_case), step (sw_get_step), message
 * (sw_query_get_message), task (sw_query_get_task) and input (sw_get_input). A hash has
 * SW_SEAL_SIZE bytes. */
enum sw_query_id {
    /* The members of struct sw_case_filter (before, state, level, area, owner, limit, subject,
     * due_before, codes, from, until, name, rules, outcome) → case, owner's name, whether a storm
     * holds it; newest first. The second query leaves out closed cases. */
    QUERY_CASES,
    QUERY_CASES_OPEN,
    QUERY_CASE,         /* case number → case */
    QUERY_STEPS,        /* case number → the case's steps, oldest first */
    QUERY_STEPS_NEWEST, /* case number, limit → the case's steps, newest first */
    /* The members of struct sw_queue_filter (before, gateway, status, number, waiting_only, limit,
     * to) → message, newest first. All four queries give the same result. The last three let a
     * backend use an index when the case, `waiting_only` or the status is given. */
    QUERY_QUEUE,
    QUERY_QUEUE_CASE,
    QUERY_QUEUE_WAITING,
    QUERY_QUEUE_STATUS,
    /* limit, lowest id, highest id, feed, reason, since, open only → the members of struct
     * sw_rejected_row, newest first */
    QUERY_REJECTED,
    QUERY_TASKS,  /* limit, whether to include closed tasks → task, newest first */
    QUERY_MISSED, /* → the tasks of rule SW_TASK_MISSED, oldest first */
    /* The next six queries → name, count; see sw_query_counts(). */
    QUERY_INPUTS,
    QUERY_REFUSALS,
    QUERY_CASE_STATES,
    QUERY_STATUSES,
    QUERY_WAITING,
    QUERY_TASK_COUNT,
    QUERY_RECORD,      /* → position, step, hash, link, content hash, salt; in order */
    QUERY_RECORD_CASE, /* case number → the columns of QUERY_RECORD for that case */
    QUERY_RECORD_HEAD, /* → number of steps in the record, newest link */
    QUERY_ALL_CASES,   /* → every case, in order of number */
    QUERY_MESSAGE,     /* row id of a message → message */
    QUERY_LOG,         /* log position → the inputs after it, in order */
    QUERY_INPUT,       /* log position → the input at that position */
    /* log position → the erasure orders after it, and possibly other inputs that merely contain the
     * name of that event type */
    QUERY_ERASURES,
    QUERY_LAST_PURGE, /* → the log's last position when rows were last purged; 0 if never */
    QUERY_BUNDLE,     /* digest → the packed rule files */
    /* upper bound of the number, limit → the members of struct sw_activation, newest first */
    QUERY_ACTIVATIONS,
    QUERY_ACTIVATION, /* log position → number of the activation in force at that position */
    /* kind, subject (ignored), upper bound of seq, limit → audit record, newest first */
    QUERY_AUDIT,
    QUERY_AUDIT_OF, /* like QUERY_AUDIT, but only the records of the given subject */
    QUERY_META,     /* name, such as "id", "key" or "key_print" → its value in `meta` */
    QUERY_END,      /* → position of the newest input; 0 if the log is empty */
    QUERY_HOLD,     /* starts a read transaction, which QUERY_RELEASE ends */
    QUERY_RELEASE,
    /* → one text for each problem found by checking all pages, rows and foreign keys. The second
     * query is for a database of an earlier version. */
    QUERY_INTEGRITY,
    QUERY_INTEGRITY_EARLIER,
    /* QUERY_PERSISTED + t → all rows of persisted table t (see sw_persisted_shape()), ordered by
       its key. */
    QUERY_PERSISTED
};

/* The name in `meta` of the record's head as it was before the migration to version 8. */
#define SW_RECORD_BEFORE "record_before"

enum { SW_CELLS = 64 }; /* the most parameters or columns of a query; a case has 55 */

/* A cursor: one run of one query. It lives on the caller's stack. */
struct sw_store_cursor {
    const struct sw_backend *backend;
    void *reader;
    int query;
    /* The cursor's own deadline (CLOCK_MONOTONIC; 0 for none), so that cursors can nest. Before
     * each row it is copied to *active_deadline, which the backend polls. */
    sw_time deadline;
    sw_time *active_deadline;      /* the deadline that the backend polls, or NULL */
    void *answer;                  /* the backend's statement; NULL before the first row */
    int result;                    /* the backend's last result code; initially 0 */
    size_t n, next;                /* number of cells in use; index of the next cell to read */
    struct sw_cell cell[SW_CELLS]; /* first the parameters, then the current row */
};

/* Binds `c` as the next parameter. Bind all parameters before the first sw_cursor_next(). */
void sw_put_cell(struct sw_store_cursor *u, struct sw_cell c);
/* Binds an integer as the next parameter. */
void sw_put_int(struct sw_store_cursor *u, int64_t i);
/* Binds a floating-point number as the next parameter. */
void sw_put_real(struct sw_store_cursor *u, double d);
/* Binds a text as the next parameter. `s` is borrowed until the cursor ends. */
void sw_put_str(struct sw_store_cursor *u, struct sw_str s);
/* Binds raw bytes as the next parameter. `s` is borrowed until the cursor ends. */
void sw_put_blob(struct sw_store_cursor *u, struct sw_str s);
/* Binds an integer as the next parameter, or SQL NULL if it is 0. */
void sw_put_int_or_null(struct sw_store_cursor *u, int64_t i);
/* Binds a text like sw_put_str(), or SQL NULL if it is empty. */
void sw_put_str_or_null(struct sw_store_cursor *u, struct sw_str s);
/* Fetches the next row. Returns false if there are no more rows or if an error occurred. */
bool sw_cursor_next(struct sw_store_cursor *u);
/* Reads the next column as an integer. Returns 0 if it is NULL or has another type. */
int64_t sw_get_int(struct sw_store_cursor *u);
/* Reads the next column as a floating-point number. Returns 0 if it is NULL or has another type. */
double sw_get_real(struct sw_store_cursor *u);
/* Reads the next column as text or bytes. Returns an empty string if it is NULL or a number. The
 * result is valid until the cursor moves or ends. */
struct sw_str sw_get_str(struct sw_store_cursor *u);
/* Ends the cursor and returns the first error that occurred on it, or SW_OK. `err` may be NULL. */
enum sw_code sw_cursor_end(struct sw_store_cursor *u, struct sw_err *err);
/* Ends the cursor after a loop over its rows that gave the result `rc`. Returns `rc` and leaves
 * *err unchanged if that is an error; otherwise acts like sw_cursor_end(). */
enum sw_code sw_cursor_finish(struct sw_store_cursor *u, enum sw_code rc, struct sw_err *err);
/* Runs the statement to completion, ignoring any rows, and ends the cursor like sw_cursor_end(). */
enum sw_code sw_cursor_run(struct sw_store_cursor *u, struct sw_err *err);

/* The message "seq-n" is stored under the row id (seq << MESSAGE_ID_BITS) + n. */
enum { MESSAGE_ID_BITS = 20, MESSAGE_ID_SIZE = 40 };
/* Returns the row id of the message id "seq-n", or 0 if the id is malformed. */
int64_t sw_message_rowid(struct sw_str id);

/* Reads the next four columns as an input: seq, time, kind and body. */
struct sw_input sw_get_input(struct sw_store_cursor *u);
/* Reads the next seven columns as a step, from `number` to `data`. */
struct sw_step_row sw_get_step(struct sw_store_cursor *u);
/* Reads the next columns as a message with its outbox state. The message's id is formatted into
 * `id`. */
struct sw_outbox_row sw_get_outbox(struct sw_store_cursor *u, char id[MESSAGE_ID_SIZE]);
/* Runs a new cursor for a bundle query with `digest`, appends the packed rules to `out` and ends
 * the cursor. Returns SW_ENOTFOUND if there is no such bundle. */
enum sw_code sw_cursor_read_bundle(struct sw_store_cursor *u, struct sw_str digest,
                                   struct sw_buf *out, struct sw_err *err);
/* Runs a new cursor for a `meta` query with `name`, and ends it. Sets *found, and copies the value
 * to `out`, if the value exists and has exactly `size` bytes. */
enum sw_code sw_cursor_read_meta(struct sw_store_cursor *u, const char *name, void *out,
                                 size_t size, bool *found, struct sw_err *err);

/* Returns a cursor for the query. The connection's time limit starts to run now. */
struct sw_store_cursor sw_query_cursor(struct sw_query *q, enum sw_query_id query);
/* Returns a cursor without a time limit, for reading a whole table. */
struct sw_store_cursor sw_query_scan(struct sw_query *q, enum sw_query_id query);
/* Reads the next columns as a case, from `number` to `due`. */
struct sw_case_row sw_query_get_case(struct sw_store_cursor *u);
/* Reads the next columns as a task. */
struct sw_task_row sw_query_get_task(struct sw_store_cursor *u);
/* Reads the next columns into *r as a message with its delivery status. The message's id is
 * formatted into `id`. */
void sw_query_get_message(struct sw_store_cursor *u, char id[MESSAGE_ID_SIZE],
                          struct sw_queue_row *r);

#endif

/* question.h - what readers ask of a store, and the answer row by row. Private to store: whoever
 * reads beside the owner (query.c, figures.c, verify.c …) asks, the backend's folder answers.
 *
 *     struct sw_use u = sw_query_use(q, QUERY_CASE);
 *     sw_put_int(&u, number);                 parameters in order
 *     while (sw_use_row(&u))
 *         … sw_get_str(&u) …                  columns in order
 *     rc = sw_use_end(&u, err);               always
 *
 * An error ends the rows and is told at the end. */
#ifndef STORE_QUESTION_H
#define STORE_QUESTION_H

#include <shouwang/store/backend.h>

/* `parameters → columns`. Where columns have a name they are read by: case sw_query_get_case(),
 * step sw_get_step(), message sw_query_get_message(), task sw_query_get_task(), input
 * sw_get_input(). `seal`: SW_SEAL_SIZE bytes. */
enum sw_question {
    /* number below, state, level, area, owner, how many, subject, due before, codes, opened from,
     * opened before, name, rules, outcome → case and its owner's name, the newest first:
     * struct sw_case_filter. Of any state; of those that are not closed. */
    QUERY_CASES,
    QUERY_CASES_OPEN,
    QUERY_CASE,         /* number → case */
    QUERY_STEPS,        /* number → step, the oldest first */
    QUERY_STEPS_NEWEST, /* number, how many → step, the newest first */
    /* id below, gateway, fate, number of a case, waiting only, how many, to → message, the newest
     * first: struct sw_queue_filter. The same four times; a backend may be quicker with the last
     * three, where the case, `waiting only` or the fate is given. */
    QUERY_QUEUE,
    QUERY_QUEUE_CASE,
    QUERY_QUEUE_WAITING,
    QUERY_QUEUE_FATE,
    /* how many, first and last id, feed, reason, since, open only → struct sw_rejected_row, the
       newest first */
    QUERY_REJECTED,
    QUERY_TASKS,  /* how many, those that ended too → task, the newest first */
    QUERY_MISSED, /* → task, of SW_TASK_MISSED, the oldest first */
    /* → name, count: sw_query_counts() */
    QUERY_INPUTS,
    QUERY_REFUSALS,
    QUERY_CASE_STATES,
    QUERY_FATES,
    QUERY_WAITING,
    QUERY_TASK_COUNT,
    QUERY_RECORD,      /* → position, step, seal hash, seal link, in order */
    QUERY_RECORD_CASE, /* number → the same of one case */
    QUERY_RECORD_HEAD, /* → how many steps, seal link */
    QUERY_ROWS,        /* → case, by number */
    QUERY_MESSAGE,     /* id → message */
    QUERY_LOG,         /* seq → input, those behind it in order */
    QUERY_INPUT,       /* seq → input */
    QUERY_ERASURES,    /* seq → input, those behind it that erased somebody, and perhaps some that
                          only have the word in them */
    QUERY_FORGOTTEN,   /* → seq of the newest input when rows last left the log, 0: none did */
    QUERY_BUNDLE,      /* digest → packed rules */
    QUERY_ACTIVATIONS, /* number below, how many → number, seq, at, digest, version, origin, by,
                          reason, preview, the newest first */
    QUERY_ACTIVATION,  /* seq → the number of the activation by which it was judged */
    QUERY_TRACES, /* kind, subject, seq below, how many → trace, the newest first; of any … */
    QUERY_TRACES_OF, /* … and of that subject */
    QUERY_META,      /* "id", "key", "key_print" → what the database says of itself */
    QUERY_END,       /* → seq of the newest input, 0: none */
    QUERY_HOLD,      /* what is asked until QUERY_RELEASE sees one and the same commit */
    QUERY_RELEASE,
    /* → text: what is wrong with pages, rows and references, all of them read; of a database that
     * an earlier version wrote */
    QUERY_FINDINGS,
    QUERY_FINDINGS_EARLIER,
    /* From here on → the columns of table 0, 1 … of sw_kept_shape(), by its keys. */
    QUERY_KEPT
};

/* In `meta`: where the record ended before that. */
#define SW_RECORD_BEFORE "record_before"

enum { SW_CELLS = 64 }; /* parameters or columns, at most; a case has 55 */

struct sw_use {
    const struct sw_backend *backend;
    void *reader;
    int question;
    /* Each use has its own time limit, so that uses can nest. It is copied to *in_force, where the
     * backend looks, before each row. CLOCK_MONOTONIC; 0: no limit. */
    sw_time deadline;
    sw_time *in_force;             /* NULL: the backend has no time limit */
    void *answer;                  /* the backend's, NULL before the first row */
    int result;                    /* the backend's, 0 at first */
    size_t n, next;                /* cells there are; the next one to be read */
    struct sw_cell cell[SW_CELLS]; /* parameters, then the columns of the row in hand */
};

void sw_put_cell(struct sw_use *u, struct sw_cell c);
void sw_put_int(struct sw_use *u, int64_t i);
void sw_put_real(struct sw_use *u, double d);
void sw_put_str(struct sw_use *u, struct sw_str s); /* borrowed until the end of the use */
void sw_put_blob(struct sw_use *u, struct sw_str s);
/* NULL when the number is 0 or the text is empty. */
void sw_put_int_or_null(struct sw_use *u, int64_t i);
void sw_put_str_or_null(struct sw_use *u, struct sw_str s);
/* True: the next row is there. False: no more rows, or an error. */
bool sw_use_row(struct sw_use *u);
/* Of another kind, or NULL: 0 or empty. */
int64_t sw_get_int(struct sw_use *u);
double sw_get_real(struct sw_use *u);
struct sw_str sw_get_str(struct sw_use *u); /* text or bytes, valid until the next row or the end */
enum sw_code sw_use_end(struct sw_use *u, struct sw_err *err);
/* A use that gives no rows, from the parameters to the end. */
enum sw_code sw_use_run(struct sw_use *u, struct sw_err *err);

/* "seq-n" <-> the number by which messages are kept, (seq << 20) + n. 0: malformed. */
enum { MESSAGE_ID_BITS = 20, MESSAGE_ID_SIZE = 40 };
int64_t sw_message_rowid(struct sw_str id);
struct sw_str sw_message_id(int64_t rowid, char out[MESSAGE_ID_SIZE]);

/* The same columns, whoever reads them: of an input; of a step (`number` to `data`); of a message,
 * `id` holding its text; the rules with this digest, the only parameter of `u`. */
struct sw_input sw_get_input(struct sw_use *u);
struct sw_step_row sw_get_step(struct sw_use *u);
struct sw_outbox_row sw_get_outbox(struct sw_use *u, char id[MESSAGE_ID_SIZE]);
enum sw_code sw_use_bundle(struct sw_use *u, struct sw_str digest, struct sw_buf *out,
                           struct sw_err *err);
/* What the database says of itself under a name; *found: it does, in so many bytes. */
enum sw_code sw_use_meta(struct sw_use *u, const char *name, void *out, size_t size, bool *found,
                         struct sw_err *err);

#endif

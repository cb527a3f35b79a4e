/* store.h - how a county is written to and read from any SQL database. Private to store/.
 *
 * Unless its comment says otherwise, a function fails with the codes that db.h lists. */
#ifndef STORE_SQL_STORE_H
#define STORE_SQL_STORE_H

#include "db.h"
#include "service/store/erasure.h"
#include "service/store/key.h"
#include "service/store/query.h"
#include <shouwang/base/json.h>

/* A database opened for writing by its owner. Only one thread at a time may use it, normally the
 * writer thread. */
struct sw_store {
    struct sw_db db;
    /* Does the backend's own part of a transaction, just before the commit. `c` is NULL if the
     * transaction has no batch. */
    enum sw_code (*before_commit)(struct sw_store *s, const struct sw_commit *c,
                                  struct sw_err *err);
    /* the open transaction has deleted personal data or keys, which must also leave the files */
    bool has_erased;
    bool stopped;     /* a failure left the database in an unknown state, so writes are refused */
    int64_t rejected; /* total bytes of stored rejected inputs; -1 if it must be recounted */
    int64_t unlisted; /* bytes of those that the open transaction has ended or deleted */
    /* the progress of encrypting older values with the newest data key */
    struct {
        bool is_running;
        size_t column;        /* index for sw_sealed_column() */
        struct sw_cell after; /* primary key of the last row done in that column, or NULL */
        struct sw_buf text;   /* holds the text of `after` */
    } rotation;
};

/* The version of the tables in sqlite/schema.sql. Older databases cannot be upgraded. */
enum { SW_FIRST_VERSION = 4 };
/* The current version of the tables, to which the last migration in sqlite/migrate.c leads. */
extern const size_t sw_schema_version;
/* Returns SW_EBAD, with advice, unless `version`, that of `db`, is 0 for an empty database or lies
 * between SW_FIRST_VERSION and `newest`. */
enum sw_code sw_check_known_version(const struct sw_db *db, int64_t version, size_t newest,
                                    struct sw_err *err);
/* Returns SW_EBAD, with advice, if the known `version` of `db` still has to be migrated. */
enum sw_code sw_require_version(const struct sw_db *db, int64_t version, struct sw_err *err);

/* ---- statements --------------------------------------------------------------------------- */

/* SQL for the text of the encrypted columns that many statements read (sealed.c). */
#define EVENT_BODY  "unseal('event.body', body, seq)"
#define STEP_TEXT   "unseal('step.text', text)"
#define STEP_DATA   "unseal('step.data', data)"
#define CASE_CAUSES "unseal('cases.causes', causes)"

/* Ids of the prepared statements of the writing connection. Their SQL is in owner.c. */
enum sw_store_text {
    TEXT_BEGIN,
    TEXT_FENCE,
    TEXT_OWNER,
    TEXT_EVENT,
    TEXT_EVENTS,
    TEXT_IDENTITY,
    TEXT_BUNDLE,
    TEXT_ACTIVATION,
    TEXT_AUDIT,
    TEXT_CASE,
    TEXT_CASE_STATE,
    TEXT_STEP,
    TEXT_MESSAGE,
    TEXT_TASK,
    TEXT_TASK_END,
    TEXT_TASKS_SEEN,
    TEXT_STATUS,
    TEXT_OUTBOX,
    TEXT_REJECTED,
    TEXT_CHANGE_REJECTED,
    TEXT_RETRACT_REJECTED,
    TEXT_UNLISTED,
    TEXT_REFUSAL,
    TEXT_TRIM_REJECTED,
    TEXT_DROP_REJECTED,
    TEXT_DROP_LONG_REJECTED,
    TEXT_TAKE_OVER,
    TEXT_META,
    TEXT_READ_LOG,
    TEXT_READ_POSITIONS,
    TEXT_READ_OUTBOX,
    TEXT_READ_BUNDLE,
    TEXT_GAPS,
    TEXT_READ_GAPS,
    STORE_TEXTS
};

/* The statements that one file runs through a view. */
struct sw_statements {
    const char *const *text;
    size_t n;
};
extern const struct sw_statements sw_erase_statements, sw_purge_statements, sw_identity_statements,
    sw_key_statements;

/* Returns the statements of a writing connection, for sw_db_init(), and sets *n to their number. */
char **sw_owner_statements(bool with_journals, size_t *n);
/* Returns the statements of a reader (enum sw_query_id) in the same way. QUERY_INTEGRITY is
 * NULL, because each backend has its own. */
char **sw_reader_statements(bool with_journals, size_t *n);
/* Checks that the database accepts all of the statements above, and appends a line that says so to
 * `report`. */
enum sw_code sw_store_check_statements(struct sw_db *db, struct sw_buf *report, struct sw_err *err);

/* ---- the owner and its rows --------------------------------------------------------------- */

/* Raises the database's epoch, to at least `least`, so that no former owner can commit, and fills
 * in *out. */
enum sw_code sw_store_take_over(struct sw_store *s, int64_t least, struct sw_lease *out,
                                struct sw_err *err);
/* Closes the connection and frees the members of `s`. */
void sw_store_close(struct sw_store *s);
/* Returns true if no more may be written after the result `rc`. */
bool sw_store_is_fatal(enum sw_code rc);
/* Writes the batch `c` in one transaction, which is durable when SW_OK is returned. See
 * sw_backend.commit for the errors. */
enum sw_code sw_store_commit(struct sw_store *s, const struct sw_commit *c, struct sw_err *err);
/* Passes the logged inputs after position `after` to `row` in order, until `row` returns false.
 * Implements sw_backend.read_log. */
enum sw_code sw_store_read_log(void *handle, int64_t after,
                               bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                               struct sw_err *err);
/* Works like sw_store_read_log(), but fills in only each input's `seq`, and so needs no key. */
enum sw_code sw_store_read_positions(struct sw_store *s, int64_t after,
                                     bool (*row)(void *ctx, const struct sw_input *in), void *ctx,
                                     struct sw_err *err);
/* Passes the messages that are still to be sent to `row`, until `row` returns false. Implements
 * sw_backend.read_outbox. */
enum sw_code sw_store_read_outbox(void *handle,
                                  bool (*row)(void *ctx, const struct sw_outbox_row *m), void *ctx,
                                  struct sw_err *err);
/* Appends the packed rule files with this digest to `out`, or returns SW_ENOTFOUND. Implements
 * sw_backend.read_bundle. */
enum sw_code sw_store_read_bundle(void *handle, struct sw_str digest, struct sw_buf *out,
                                  struct sw_err *err);
/* Passes the missing sequence numbers of every publisher to `row`. Implements
 * sw_backend.read_gaps. */
enum sw_code sw_store_read_gaps(void *handle, void (*row)(void *ctx, const struct sw_gaps_row *g),
                                void *ctx, struct sw_err *err);
/* Sets the reader's key file. Implements sw_backend.use_key_file. */
void sw_store_use_key_file(void *reader, const char *file);
/* Implements sw_backend.check_key. */
enum sw_code sw_store_check_key(void *reader, struct sw_err *err);
/* Implements sw_backend.close_reader: closes the connection and frees the reader. */
void sw_store_close_reader(void *reader);
/* Adds one round to `survey`, inside a read transaction of `reader`: the rows that `f` would change
 * among those that the last round has not seen. Passes each edited input to `on_edit`, in order. */
enum sw_code sw_store_survey(void *reader, const struct sw_store_erasure *f,
                             struct sw_survey *survey,
                             void (*on_edit)(void *ctx, const struct sw_input *edited), void *ctx,
                             struct sw_err *err);
/* Applies all journals to their tables and empties them, inside the open transaction. Call it
 * before changing such a table with other SQL. */
enum sw_code sw_store_merge_journals(struct sw_db *db, struct sw_err *err);

/* ---- keys --------------------------------------------------------------------------------- */

/* Loads the keys, from `key_file` unless the database still holds the county key, and fills in
 * those of *lease. If the file has a newer key, rotates to it and sets *has_rotated. Returns
 * SW_EBAD if the file does not open the database. */
enum sw_code sw_store_load_keys(struct sw_store *s, const char *key_file, struct sw_lease *lease,
                                bool *has_rotated, struct sw_err *err);
/* Encrypts the next slice of older values again, in a transaction of its own. */
enum sw_code sw_store_continue_rotation(struct sw_store *s, struct sw_err *err);

#endif

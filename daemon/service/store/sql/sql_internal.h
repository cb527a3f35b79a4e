/* sql_internal.h - the functions that only the files of this folder call. */
#ifndef STORE_SQL_SQL_INTERNAL_H
#define STORE_SQL_SQL_INTERNAL_H

#include "service/store/sql/sealed.h"
#include "service/store/sql/store.h"

/* ---- sealed.c -------------------------------------------------------------------------------- */

/* Creates an empty set of keys for the connection. Free it after closing the connection. */
struct sw_sealer *sw_sealer_new(const struct sw_db *db);
/* Erases the keys and frees `s`, which may be NULL. */
void sw_sealer_free(struct sw_sealer *s);

/* ---- persisted.c ----------------------------------------------------------------------------- */

/* Returns copies of the *n statements in `texts`, followed by generated ones for each table of the
 * engine's stored decisions: those that change it if `to_write` is true, otherwise a select. Sets
 * *n to the total. */
char **sw_persisted_statements(const char *const *texts, size_t *n, bool to_write,
                               bool with_journals);
/* Writes or deletes `n` rows in the tables of the engine's stored decisions. */
enum sw_code sw_store_put_persisted(struct sw_db *db, const struct sw_persisted_row *rows, size_t n,
                                    struct sw_err *err);

/* ---- commit.c -------------------------------------------------------------------------------- */

/* The rows of TEXT_EVENTS. Starting and ending a statement takes longer than appending a row. */
enum { EVENTS_AT_ONCE = 16 };

/* Calls s->before_commit if `rc` is SW_OK, and ends the open transaction like sw_db_finish(). */
enum sw_code sw_store_finish(struct sw_store *s, const struct sw_commit *c, enum sw_code rc,
                             struct sw_err *err);

/* ---- queries.c ------------------------------------------------------------------------------- */

/* Runs the callback f->check, which verifies that the database is still usable after an erasure. It
 * gets a reader that sees the uncommitted changes of the open transaction. Returns SW_EINVALID if
 * the check fails. */
enum sw_code sw_store_check_erasure(struct sw_db *db, const struct sw_store_erasure *f,
                                    struct sw_err *err);

/* ---- erase.c --------------------------------------------------------------------------------- */

/* Redacts all rows that mention the erased subject, inside the open transaction.
 * Returns SW_EINVALID if f->survey is outdated or f->check fails. */
enum sw_code sw_store_erase(struct sw_db *db, const struct sw_store_erasure *f, struct sw_err *err);

/* ---- identity.c ------------------------------------------------------------------------------ */

/* Stores the value of one pseudonym. */
enum sw_code sw_store_add_identity(struct sw_db *db, const struct sw_identity *row,
                                   struct sw_err *err);
/* Deletes the identities whose keys are concatenated in `keys`, inside the open transaction. */
enum sw_code sw_store_drop_identities(struct sw_db *db, struct sw_str keys, struct sw_err *err);

/* ---- purge.c --------------------------------------------------------------------------------- */

/* Deletes one limited portion of the data whose retention period has ended, inside the open
 * transaction, and records the progress in *w. */
enum sw_code sw_store_purge(struct sw_store *s, struct sw_purge *w, struct sw_err *err);

/* ---- rotate.c -------------------------------------------------------------------------------- */

/* Rotates to the key `added`, or to the newest loaded key if it is NULL, inside the open
 * transaction, and encrypts a first slice of the older values again. */
enum sw_code sw_store_rotate(struct sw_store *s, const struct sw_cipher_key *added,
                             struct sw_err *err);
/* Discards the loaded data keys and the progress of a rotation, as is needed after a rollback. */
void sw_store_restart_rotation(struct sw_store *s);

#endif

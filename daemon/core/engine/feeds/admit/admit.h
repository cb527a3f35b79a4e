/* admit.h - a row on its way through sw_row_admit(). */
#ifndef ENGINE_FEEDS_ADMIT_H
#define ENGINE_FEEDS_ADMIT_H

#include "core/engine/feeds/feeds_internal.h"

struct row {
    const struct sw_engine *e;
    struct sw_arena *arena;
    sw_erasure_test *is_erased;
    sw_time now;
    struct sw_table_match *table; /* or NULL */
    struct sw_str text;
    struct sw_envelope env;
    struct sw_event ev;
    struct sw_admission result;
};

/* ---- admit.c ------------------------------------------------------------------------------ */

/* Refuses a corrected row that would replace a record without a preview, and then returns true. */
bool sw_row_refuse_if_retry(struct row *r);

/* ---- events.c ----------------------------------------------------------------------------- */

/* Reads r->env into r->ev. Returns false unless it is valid, or lacks only a registration. */
bool sw_row_read_event(struct row *r);
/* Makes a text the row's event, if that is valid in the same sense. */
bool sw_row_replace(struct row *r, struct sw_str text);
/* Replaces an attribute of the row's event by a JSON text, or removes it if that is empty. */
void sw_row_set(struct row *r, const char *attribute, struct sw_str json);
/* Sets an attribute of the row's event to a text that needs no escapes. */
void sw_row_set_text(struct row *r, const char *attribute, struct sw_str text);
/* Returns the id of an event key, under the row's source. */
struct sw_str sw_row_id_of(const struct row *r, uint64_t key);
/* Adds an event to those that are to be logged. */
void sw_row_log(struct row *r, struct sw_str event);
void sw_row_remark(const struct row *r, enum sw_row_remark what);
/* Writes the attributes by which another event belongs to the sender of `env`. */
void sw_row_put_sender(const struct sw_envelope *env, struct sw_jw *w);
/* Returns the subject that names a registered owner. */
struct sw_str sw_row_subject_of(const struct row *r, uint32_t owner);
/* Opens an event with the id of `key`, and with the type and person of a pending one. */
void sw_row_begin_like_pending(const struct row *r, uint64_t key, const struct sw_pending_event *p,
                               struct sw_jw *w);
/* Opens an event with the id of `key`, and with the type, owner and time of a version. Returns
 * false if the version cannot be addressed. */
bool sw_row_begin_about(const struct row *r, uint64_t key, uint32_t version, struct sw_jw *w);
/* Returns the statement, from the row's sender, that a version's row is void; or an empty text. */
struct sw_str sw_row_void_of(const struct row *r, uint32_t version, bool is_linked);

/* ---- strangers.c -------------------------------------------------------------------------- */

/* Decides whether the row's name makes its identity number doubtful, and rewrites its event to say
 * so. Returns true if the name is that of somebody in another household. */
bool sw_row_check_name(struct row *r);
/* Checks whether a database's row is only counted. A later read brings it again, once its person is
 * registered. Nothing brings a change again. */
bool sw_row_is_slight_and_unregistered(const struct row *r);

/* ---- lists.c ------------------------------------------------------------------------------ */

/* Admits an entry of a list, or an SW_ROW_CHANGED event that deletes one. */
void sw_list_admit(struct row *r);
/* Checks whether a list's row gives other values for a stored entry. */
bool sw_list_is_changed_by(const struct row *r);

/* ---- reads.c ------------------------------------------------------------------------------ */

/* Notes that a table has a row. */
void sw_table_note_row(const struct row *r, const struct sw_row_draft *d);
/* Returns the row of the same subscription that a read's new row has replaced under another key, or
 * SW_NONE. May postpone the row. */
uint32_t sw_read_find_renumbered(const struct row *r, const struct sw_row_draft *d);

#endif

/* audit.h - audit records: actions of people and API clients that do not change the engine's state,
 * such as viewing a case, exporting a list or granting access to a wall display.
 *
 * A record is an event of type "page.KIND". The store keeps it in the table `audit_record`.
 *
 * Layer: api. These functions work only in the daemon, and not in its child processes. Returned
 * values belong to the arena of the API call. */
#ifndef API_ACCESS_AUDIT_H
#define API_ACCESS_AUDIT_H

#include "api/call.h"
#include "core/model/schema/field_changes.h"
#include <sys/types.h>

/* Queues an audit record under the caller's account. `data` is a JSON object or NULL. The call is
 * answered only after the record is on disk, and fails if the record cannot be stored. */
void sw_audit_add(struct sw_call *call, const char *kind, struct sw_str subject,
                  const struct sw_json *data);
/* Stores an audit record like sw_audit_add(), but soon after the call and whatever its outcome. The
 * caller must bound the number of such records. */
void sw_audit_note(struct sw_call *call, const char *kind, struct sw_str subject,
                   const struct sw_json *data);
/* Names an object in the record of a command, if neither the arguments nor the events do. The id
 * must not be personal data. */
void sw_audit_about(struct sw_call *call, const char *kind, struct sw_str id);
/* Gives the data of a record the member "values" (see SW_AUDIT_CHANGED) with one change, unless its
 * values are equal. They go into the log, so they must not be a family's data. */
void sw_audit_values_add(struct sw_call *call, struct sw_json *data, struct sw_field_change change);
/* Returns whether one more refusal of this caller may be recorded. Each account, each network and
 * all unauthenticated callers together have a rate limit, so that refused requests cannot fill the
 * disk. */
bool sw_audit_may_record_refusal(struct sw_call *call);
/* Records that the call's result shows personal details, unless the call has a record already. This
 * happens once an hour for each account, operation and object. It also works in the CLI, and does
 * nothing in a worker process. */
void sw_audit_reveal(struct sw_call *call);
/* Returns the account under which the call's records are stored; "anonymous" for an unauthenticated
 * caller, or "shouwang" for a local caller without an account. */
struct sw_str sw_audit_author(struct sw_call *call);
/* Returns the account of a local user, such as "unix/root", or "unix/wang as root" under sudo.
 * `sudo_user` is NUL-terminated or empty. It is the user's own claim, so it counts only for root
 * and for the account of this process, which could change the database anyway. */
struct sw_str sw_audit_local_account(struct sw_call *call, uid_t uid, struct sw_str sudo_user);
/* Returns `subject` in the form in which audit records store it. The id of a household or person is
 * replaced by a keyed hash, so that the records do not name it after an erasure. So is a subject
 * that may be free text, because subjects are not encrypted. */
struct sw_str sw_audit_subject(struct sw_call *call, struct sw_str subject);
/* Queues a record that the caller viewed `subject`, unless the last hour already has one. */
void sw_audit_view(struct sw_call *call, struct sw_str subject);
/* Checks whether the audit records a call as an export. That includes a report's spreadsheet,
 * although it has no names and needs no permission to export. */
bool sw_call_is_download(const struct sw_call *call);
/* Records that the caller has had paper forms of this case filled in; `forms` are their labels. The
 * same request within a minute is the same print, because a form's page fetches it once more. */
#define SW_AUDIT_PRINTED "printed"
void sw_audit_print(struct sw_call *call, int64_t number, struct sw_str forms);
/* The kind of record that a gateway has taken a login code, with "gateway" and "segments" as its
 * data, and the kind of that message. */
#define SW_AUDIT_CODE_SENT "code_sent"
#define SW_LOGIN_CODE      "login"
/* Returns at most `limit` records of one kind, newest first, followed by a row whose seq is 0. An
 * empty `subject` matches any, and a NULL `kind` matches all records. If `before` is not 0, only
 * records with a lower seq are returned. If the store does not answer, this returns no rows and
 * sets call->has_store_failed. */
const struct sw_audit_row *sw_audit_find(struct sw_call *call, const char *kind,
                                         struct sw_str subject, int64_t before, uint32_t limit);
/* Returns a copy of a record with its strings in `arena`. */
struct sw_audit_row sw_audit_copy(const struct sw_audit_row *record, struct sw_arena *arena);
/* Returns the subject under which the audit records of a phone's logins are stored. It is a keyed
 * hash, so it does not reveal the number. */
struct sw_str sw_audit_phone(struct sw_call *call, struct sw_str phone);
/* Signs a printf-formatted text and returns the HMAC as 32 letters. The signing key is derived from
 * the database's secret key. The text's first word must name the purpose, so that a signature
 * cannot be reused for another purpose. */
struct sw_str sw_call_sign(struct sw_call *call, const char *format, ...) SW_PRINTF(2, 3);
/* Records a call that the CLI runs in its own process, through the daemon if that answers. */
void sw_audit_from_cli(struct sw_call *call);

/* ---- audit_lists.c ------------------------------------------------------------------------ */

/* The kind of record that says which households of one village a list or export has shown. Its data
 * has "list", the subject of the list's own record, and "households", their marks. */
#define SW_AUDIT_LISTED "listed"

/* Counts the family of "household/ID" or "person/ID" among those that the call has shown. */
void sw_audit_add_listed(struct sw_call *call, struct sw_str subject);
/* Returns the subject of those records for an area, which may be SW_NONE. */
struct sw_str sw_audit_list_subject(const struct sw_engine *e, uint32_t area,
                                    struct sw_arena *arena);
/* Returns the mark of a household's id. It is a keyed hash, so it is anonymous after an erasure. */
struct sw_str sw_audit_list_mark(const struct sw_engine *e, struct sw_str household,
                                 struct sw_arena *arena);

#endif

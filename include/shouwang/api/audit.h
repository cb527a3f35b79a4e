/* audit.h - audit records: actions of people and API clients that do not change the engine's state,
 * such as viewing a case, proposing a parameter value or granting access to a wall display.
 *
 * A record is an event of type "page.KIND". The store keeps it in the table `trace`.
 *
 * Layer: api. These functions work only in the daemon, and not in its child processes. Returned
 * values belong to the arena of the API call. */
#ifndef SHOUWANG_API_AUDIT_H
#define SHOUWANG_API_AUDIT_H

#include <shouwang/api/call.h>

/* Queues an audit record under the caller's id. `data` is a JSON object or NULL. The call is
 * answered only after the record is on disk, and fails if the record cannot be stored. */
void sw_audit_add(struct sw_call *call, const char *kind, struct sw_str subject,
                  const struct sw_json *data);
/* Queues a record that the caller viewed `subject`, unless the last hour already has one. */
void sw_audit_view(struct sw_call *call, struct sw_str subject);
/* Returns at most `limit` records of one kind, newest first, followed by a row whose seq is 0. An
 * empty `subject` matches any. If `before` is not 0, only records with a lower seq are returned. If
 * the store does not answer, this returns no rows and sets call->has_store_failed. */
const struct sw_audit_row *sw_audit_find(struct sw_call *call, const char *kind,
                                         struct sw_str subject, int64_t before, uint32_t limit);
/* Returns the subject under which the audit records of a phone's logins are stored. It is a keyed
 * hash, so it does not reveal the number. */
struct sw_str sw_audit_phone(struct sw_call *call, struct sw_str phone);
/* Signs a printf-formatted text and returns the HMAC as 32 letters. The signing key is derived from
 * the database's secret key. The text's first word must name the purpose, so that a signature
 * cannot be reused for another purpose. */
struct sw_str sw_call_sign(struct sw_call *call, const char *format, ...) SW_PRINTF(2, 3);

#endif

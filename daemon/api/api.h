/* api.h - the state of the running calls, and the functions that run them. Most handlers need only
 * call.h. */
#ifndef API_API_H
#define API_API_H

#include "api/call.h"
#include "api/daemon.h"
#include <ev.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>

/* A table of named allowances (rate.c). A zeroed struct is an empty table. */
struct sw_allowances {
    struct sw_intern keys;
    SW_ROWS(sw_time) due; /* for each key, the time at which its allowance is full again */
    uint32_t prune_at;    /* the number of keys at which those with full allowances are removed */
};

/* The daemon's calls that are not finished yet. */
struct sw_calls {
    struct sw_child *children; /* the calls that run in a child process or are queued for one */
    /* the calls whose events wait for a commit, the oldest first */
    struct sw_submission *submissions;
    struct sw_key_claim *claims; /* the idempotency keys of the commands that are running */
    struct sw_source source;
    /* timer that answers the clients of uncommitted commands while the disk is full, so that their
     * requests do not time out */
    ev_timer full_disk;
    /* read-only database connection for all handlers in the daemon; opened on first use */
    struct sw_query *query;
    char key[65]; /* secret key with which sw_call_sign() signs texts */
    /* The active rules, compiled again with the subexpressions that the operation `explain` shows.
     * NULL until that operation is first used. */
    struct sw_ruleset *explained;
    /* the request rates of people and tokens, by the monotonic clock, and the allowances of
     * access/limit.h, by the uptime */
    struct sw_allowances requests, limits, saved_limits;
    /* about how many lines the file of `saved_limits` has; 0 until it is first read */
    uint32_t saved_lines;
    /* audit records that wait to be submitted, one per line, and the timer that submits them */
    struct sw_buf records;
    ev_timer flush;
    /* each household's subject in audit records, by its index; `audit list` fills it on demand */
    struct sw_intern hashed_subjects;
    struct sw_outside_counts queue_counts; /* for the children of operations with `counts_queues` */
    bool is_stopping;
};

/* Checks the call's arguments against those that its operation declares, and normalises them.
 * Returns SW_STATUS_OK, or an error status after recording the reason. */
enum sw_status sw_call_check_args(struct sw_call *call);
/* Runs the handler in this process, in the call's language, and returns its status. After
 * SW_STATUS_PENDING, the call may already have been freed. */
enum sw_status sw_call_handle(struct sw_call *call);
/* Records that the daemon is busy or its disk is full, and returns SW_STATUS_UNAVAILABLE. */
enum sw_status sw_call_fail_unavailable(struct sw_call *call);
/* Runs a command's handler for a dry run. The events that it queues are not submitted, but stored
 * in *events, one per line. */
enum sw_status sw_call_collect_events(struct sw_call *call, struct sw_str *events);
/* Records that the engine would refuse an event, and returns the status that the command would
 * have. */
enum sw_status sw_call_fail_refused(struct sw_call *call, enum sw_refusal why,
                                    const struct sw_err *err);
/* Runs the handler in a child process. The call is finished when the child ends. */
enum sw_status sw_child_start(struct sw_call *call);
/* Handles `schema openapi`: writes the OpenAPI document as the call's result. */
enum sw_status sw_call_openapi(struct sw_call *call);
/* Prints the OpenAPI document as JSON, even if the table format was requested. */
void sw_openapi_print(const struct sw_json *document, FILE *out);
/* Returns whether the daemon accepts connections on its control socket. If not, *err says why. */
bool sw_daemon_is_up(const struct sw_config *config, struct sw_err *err);
/* Returns the daemon's read-only database connection, or NULL with *err set. */
struct sw_query *sw_api_database(struct sw_api *api, struct sw_err *err);
/* Frees the memory of a table of allowances. */
void sw_allowances_free(struct sw_allowances *table);
/* Returns the caller for sw_offer.author: like sw_call_author(), but with the Unix account of a
 * local caller, which the entrance stamps beside "operator". */
struct sw_str sw_call_stamped_author(struct sw_call *call);
/* Returns the JSON text of a CloudEvent from the call's caller, and stores its id in *id unless
 * that is NULL. */
struct sw_str sw_call_event(struct sw_call *call, const char *type, struct sw_str subject,
                            const struct sw_json *data, struct sw_str *id);

/* ---- audit records for which no caller waits ---------------------------------------------- */

/* Records a call that has its final status, if it was a refusal, a command or a local read. Does
 * nothing outside the daemon. */
void sw_audit_finished(struct sw_call *call);
/* Checks whether the call is a command of the operation table, and not a dry run or a page. */
bool sw_call_is_audited_command(const struct sw_call *call);
/* Records that the caller ran an operation. An export is recorded every time, and anything else
 * once an hour. */
void sw_audit_use(struct sw_call *call, const char *operation, const char *kind,
                  struct sw_str subject);
/* Returns the case, household or person that a call's arguments name, such as "case/107", or an
 * empty string. */
struct sw_str sw_audit_object(struct sw_call *call);
/* Returns a subject that a user has typed, with the id of a household or person as the register has
 * it. Only in the daemon. */
struct sw_str sw_audit_typed_subject(struct sw_call *call, struct sw_str subject);
/* Returns the subject of the record of a list or export, such as "export/roll". */
struct sw_str sw_audit_list_name(struct sw_call *call);
/* Notes the households in a part of a call's result, which still has its pseudonyms. */
void sw_audit_find_listed(struct sw_call *call, struct sw_str json);
/* Appends the records of the households noted so far to `lines`. It works in a forked child too. */
void sw_audit_put_listed(struct sw_call *call, struct sw_buf *lines);
/* Appends a record under the caller's account to `lines`, for sw_audit_queue_add(). */
void sw_audit_put(struct sw_call *call, const char *kind, struct sw_str subject,
                  const struct sw_json *data, struct sw_buf *lines);
/* Appends a record that was made at the time `at` to `out`, as one line. */
void sw_audit_line_put(struct sw_buf *out, const char *kind, struct sw_str subject,
                       const struct sw_json *data, sw_time at);
/* Appends lines to the file of records that are not in the log yet. Returns false if it cannot be
 * written. */
bool sw_audit_file_append(const struct sw_config *config, struct sw_str lines);
/* Queues a copy of whole lines for the log, or counts them as skipped if the queue is full. */
void sw_audit_queue_add(struct sw_api *api, struct sw_str line);
/* Returns whether queued records go to the log now, and not to the file. Sets *now to the county's
 * time. */
bool sw_audit_queue_is_live(const struct sw_api *api, sw_time *now);
/* Starts submitting queued records, and those in the file. */
void sw_audit_queue_start(struct sw_api *api);
/* Stops submitting records, and moves the remaining ones to the file. */
void sw_audit_queue_stop(struct sw_api *api);

/* ---- export.c ----------------------------------------------------------------------------- */

/* Returns the subject of an export's audit record, such as "export/cases". */
struct sw_str sw_export_subject(struct sw_call *call);

/* ---- list.c ------------------------------------------------------------------------------- */

enum { QUICK_ROWS_MAX = 100 }; /* the longest page that the daemon writes on its loop */

/* Checks whether a query of the database runs in the CLI, has a short result, and could be
 * forwarded. The daemon has the names in memory, while the CLI would decrypt those of the whole
 * county. The configuration must be loaded. */
bool sw_call_prefers_daemon(struct sw_call *call);
/* Handles a quick list from the database that shows accounts; its context is the call. The CLI gets
 * a short page from the daemon if possible, since only the engine knows the cadres' names. */
enum sw_status sw_call_list_with_names(struct sw_call *call);

#endif

/* api_internal.h - functions shared by the files that run calls. Private to api/. */
#ifndef API_API_INTERNAL_H
#define API_API_INTERNAL_H

#include <ev.h>
#include <shouwang/api/call.h>
#include <shouwang/api/daemon.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>

/* The daemon's calls that are not finished yet. */
struct sw_calls {
    struct sw_child *children; /* the calls that run in a child process or are queued for one */
    /* the calls whose events wait for a commit, the oldest first */
    struct sw_submission *submissions;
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
    struct sw_intern callers; /* ids of the people and tokens whose request rate is limited */
    /* for each entry of `callers`, the time at which its request allowance is full again
     * (rate.c) */
    SW_ROWS(sw_time) due;
    bool is_stopping;
};

/* Checks the call's arguments against those that its operation declares, and normalises them.
 * Returns SW_STATUS_OK, or an error status after recording the reason. */
enum sw_status sw_call_check_args(struct sw_call *call);
/* Runs the handler in this process, in the call's language, and returns its status. */
enum sw_status sw_call_handle(struct sw_call *call);
/* Sets the call's status and builds its final JSON in call->out: the handler's output, or the
 * recorded errors if `status` is a failure. */
void sw_call_seal(struct sw_call *call, enum sw_status status);
/* Passes a finished call, with the JSON result that sw_call_seal() has built, to the client that
 * made the request, if that client is still waiting. */
void sw_call_respond(struct sw_call *call);
/* Records that the daemon is busy or its disk is full, and returns SW_STATUS_UNAVAILABLE. */
enum sw_status sw_call_fail_unavailable(struct sw_call *call);
/* Passes to the service the events that a command's handler queued with sw_call_submit(). The
 * command's call is finished after they are committed. */
void sw_submission_start(struct sw_submission *s);
/* Runs the handler in a child process. The call is finished when the child ends. */
enum sw_status sw_child_start(struct sw_call *call);
/* Converts the final JSON in call->out to a workbook in a child process, then responds and frees
 * the call. Returns false, with an error as the call's result, if no child can be queued. */
bool sw_child_write_workbook(struct sw_call *call);
/* Kills all child processes that run queries, and fails their calls. */
void sw_children_fail(struct sw_calls *calls);
/* Handles `schema openapi`: writes the OpenAPI document as the call's result. */
enum sw_status sw_call_openapi(struct sw_call *call);
/* Prints the OpenAPI document as JSON, even if the table format was requested. */
void sw_openapi_print(const struct sw_json *document, FILE *out);
/* Returns whether the daemon accepts connections on its control socket. If not, *err says why. */
bool sw_daemon_is_up(const struct sw_config *config, struct sw_err *err);

#endif

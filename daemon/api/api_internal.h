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
    struct sw_child *children;         /* running in a child process or waiting for one */
    struct sw_submission *submissions; /* waiting for a commit, the oldest first */
    struct sw_source source;
    ev_timer full_disk;           /* answers waiting commands while the disk is full */
    struct sw_query *query;       /* shared by the handlers on the loop; opened on first use */
    char key[65];                 /* for sw_call_sign() */
    struct sw_ruleset *explained; /* cached by `explain`; NULL until it is first called */
    struct sw_intern callers;     /* the people and tokens whose rate is limited */
    SW_ROWS(sw_time) due;         /* for each caller; see rate.c */
    bool is_stopping;
};

/* Checks the arguments against the operation's row and normalises them. */
enum sw_status sw_call_check_args(struct sw_call *call);
/* Runs the handler in this process, in the call's language, and returns its status. */
enum sw_status sw_call_handle(struct sw_call *call);
/* Builds call->out from the handler's output, or from its errors if `status` is a failure. */
void sw_call_seal(struct sw_call *call, enum sw_status status);
/* Passes a sealed call to its client, if one is waiting. */
void sw_call_respond(struct sw_call *call);
/* Records that the daemon is busy or its disk is full, and returns SW_STATUS_UNAVAILABLE. */
enum sw_status sw_call_fail_unavailable(struct sw_call *call);
/* Submits the queued events. The call is finished after they are committed. */
void sw_submission_start(struct sw_submission *s);
/* Runs the handler in a child process. The call is finished when the child ends. */
enum sw_status sw_child_start(struct sw_call *call);
/* Kills all children and fails their calls. */
void sw_children_fail(struct sw_calls *calls);
/* Handles `schema openapi`: writes the OpenAPI document as the call's result. */
enum sw_status sw_call_openapi(struct sw_call *call);
/* Prints that document as JSON, which is also its form for people. */
void sw_openapi_print(const struct sw_json *document, FILE *out);
/* Returns whether the daemon accepts connections on its control socket. If not, *err says why. */
bool sw_daemon_is_up(const struct sw_config *config, struct sw_err *err);

#endif

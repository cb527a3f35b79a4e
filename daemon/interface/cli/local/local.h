/* local.h - the parts of the daemon's operations that run in the CLI. Private to cli/. */
#ifndef CLI_LOCAL_LOCAL_H
#define CLI_LOCAL_LOCAL_H

#include "api/call.h"

/* Creates a call from the console, with the operation's local part if it has one. */
struct sw_call *cli_call_new(const struct sw_operation *op, const char *config_path);
/* Checks whether a person at a terminal can be asked. */
bool cli_can_ask(void);
/* Asks that person. Returns SW_STATUS_OK for a yes, and otherwise fails the call. */
enum sw_status cli_ask(struct sw_call *call, const char *question);

/* Handles `status`. It asks the daemon for the status document, and adds to the text
 * what only the database knows. If the daemon is down, the exit code is 1. */
enum sw_status cli_status(struct sw_call *call);
/* Handles `watch`: prints what happens, until it is interrupted. */
enum sw_status cli_watch(struct sw_call *call);
/* Handles `event retry` and `event drop`: selects the rejected inputs and sends their
 * numbers to the daemon in batches. */
enum sw_status cli_event_select(struct sw_call *call);
/* Handles `rules preview`, and can also read a folder or any earlier activation. */
enum sw_status cli_rules_preview(struct sw_call *call);
/* Handles `rules rollback`: restores the files of an earlier activation and activates
 * them. */
enum sw_status cli_rules_rollback(struct sw_call *call);
/* Runs the CLI's half of `event retract`: replaces a file name by that file's import id, and
 * forwards the call to the daemon. The daemon thus never opens a path that a caller names. */
enum sw_status cli_event_retract(struct sw_call *call);

#endif

/* api_internal.h - the functions that only the files of this folder call. */
#ifndef API_API_INTERNAL_H
#define API_API_INTERNAL_H

#include "api/api.h"
#include "api/output/spool.h"
#include "api/problem.h"
#include "api/response_log.h"

struct sw_row_reader;

/* ---- call.c ---------------------------------------------------------------------------------- */

/* Sets the call's status and builds its final JSON in call->out: the handler's output, or the
 * recorded errors if `status` is a failure. */
void sw_call_seal(struct sw_call *call, enum sw_status status);
/* Passes a finished call, with the JSON result that sw_call_seal() has built, to the client that
 * made the request, if that client is still waiting. */
void sw_call_respond(struct sw_call *call);

/* ---- problem.c ------------------------------------------------------------------------------- */

/* Replaces the call's result by an open problem document with its status and recorded errors. */
void sw_call_put_problem(struct sw_call *call);
/* Returns `text` with the operation's options, such as "--if-state", spelt as HTTP arguments, such
 * as "if_state". A command line in backquotes stays as it is. */
struct sw_str sw_call_name_arguments(struct sw_call *call, struct sw_str text);
/* Returns the entry with this code, or NULL. */
const struct sw_problem *sw_problem_find(const char *code);

/* ---- submit.c -------------------------------------------------------------------------------- */

/* Binds a command's exclusive idempotency key to its request. Fails the call if the caller has
 * used that key for another request. */
enum sw_status sw_call_claim_key(struct sw_call *call);
/* Ends the call's claim, if it has one. The key then stays bound only if its record was stored. */
void sw_call_release_key(const struct sw_call *call);
/* Passes to the service the events that a command's handler queued with sw_call_submit(). The
 * command's call is finished after they are committed. */
void sw_submission_start(struct sw_submission *s);

/* ---- reveal.c -------------------------------------------------------------------------------- */

/* Replaces the pseudonyms in the call's final JSON, once. */
void sw_call_reveal_result(struct sw_call *call);
/* Replaces the pseudonyms in a part of the result. */
void sw_call_reveal_json(struct sw_call *call, struct sw_buf *json);
/* Returns the display width of `text` as the caller of `call`, a struct sw_call, will see it. */
size_t sw_call_revealed_width(void *call, struct sw_str text);
/* Opens a stream that writes to stdout, with pseudonyms replaced as in the result. */
FILE *sw_call_open_console(struct sw_call *call);

/* ---- child.c --------------------------------------------------------------------------------- */

/* Converts the final JSON in call->out to its format in a child process, then responds and frees
 * the call. Returns false, with an error as the call's result, if no child can be queued. */
bool sw_child_format(struct sw_call *call);
/* Kills all child processes that run queries, and fails their calls. */
void sw_children_fail(struct sw_calls *calls);
/* Cancels the queries that must not outlast an erasure or purge: exports, which contain names, and
 * long queries, whose reading keeps deleted rows on disk. They fail when the rebuild has ended. */
void sw_children_cancel_outdated(struct sw_calls *calls);
/* Finishes the queries whose results have waited for a rebuild of the engine. */
void sw_children_resume(struct sw_calls *calls);

/* ---- export.c -------------------------------------------------------------------------------- */

/* Checks whether the call asks for a list as CSV or as a workbook, which has no pages. */
bool sw_call_is_spreadsheet(const struct sw_call *call);
/* Ends a batch of rows. It is the record separator of ASCII, which cannot occur in JSON. */
enum { SW_BATCH_END = 0x1e };
/* Checks whether the call is a list that can be formatted without having all its rows at once. */
bool sw_call_can_batch(const struct sw_call *call);
/* Arranges for the rows of such a list to be taken from the handler into call->batches, if they are
 * many. The result is then complete only through sw_call_format(). */
void sw_batches_begin(struct sw_call *call);
/* Replaces the pseudonyms in call->batches. */
void sw_batches_reveal(struct sw_call *call);

/* ---- output.c -------------------------------------------------------------------------------- */

/* Prints a list as a table. If `rows` is NULL, its rows are the items of `result`. */
void sw_operation_print_list(const struct sw_operation *op, const struct sw_json *result,
                             struct sw_row_reader *rows, FILE *out);

/* ---- arguments.c ----------------------------------------------------------------------------- */

/* Checks whether the call runs on the daemon's loop and asks for more rows than a page may have.
 * Unless its list is always short, the handler must then use sw_call_in_child(). */
bool sw_call_needs_child(const struct sw_call *call);

/* ---- table.c --------------------------------------------------------------------------------- */

/* The argument "by" of every command that does not declare its own. */
extern const struct sw_arg sw_remark_arg;

/* Returns whether the operation is an export, that is, its `audit` begins with "export/". */
bool sw_operation_is_export(const struct sw_operation *op);

/* ---- response_log.c -------------------------------------------------------------------------- */

/* Appends the call's final JSON to the file. */
void sw_call_trace(const struct sw_call *call);

#endif

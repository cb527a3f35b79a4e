/* token.h - API tokens, with which the county's other systems call operations over HTTP.
 * Layer: api. */
#ifndef SHOUWANG_API_TOKEN_H
#define SHOUWANG_API_TOKEN_H

#include <shouwang/api/call.h>

enum sw_token_access {
    SW_TOKEN_NEVER, /* no token may call the operation */
    /* a token may call the operation only if its list of allowed operations has the exact name */
    SW_TOKEN_IF_NAMED,
    /* a token may call the operation if a name or a wildcard in its list of allowed operations
     * matches */
    SW_TOKEN_IF_MATCHED
};

/* Returns whether API tokens may call the operation: never, only if their list of allowed
 * operations names it exactly, or also through a wildcard. */
enum sw_token_access sw_token_access(const struct sw_operation *op);
/* Makes the token `text` the caller of a call in the daemon, and checks its list of operations and
 * its rate limit. Returns SW_STATUS_OK if the call may be passed to sw_call_run(), which checks the
 * area. Any other status must be passed to sw_call_finish(). */
enum sw_status sw_token_authenticate(struct sw_call *call, struct sw_str text);

#endif

/* token.h - API tokens, with which the county's other systems call operations over HTTP.
 * Layer: api. */
#ifndef API_ACCESS_TOKEN_H
#define API_ACCESS_TOKEN_H

#include "api/call.h"

#define SW_TOKEN_PREFIX "swt_"
/* In a token's list of allowed operations, this word stands for all queries. */
#define SW_TOKEN_QUERIES "queries"
/* This word in the list lets the token read what people have written. No pattern includes it. */
#define SW_TOKEN_FREE_TEXT "free-text"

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
/* Checks whether one pattern in a token's list allows the operation. */
bool sw_token_pattern_allows(const char *pattern, const struct sw_operation *op);

/* A stored token. Its strings belong to the call's arena. */
struct sw_api_token {
    struct sw_str name, area, allow, last_day, hash;
    const char *state; /* "valid", "expired" or "revoked"; NULL if the token does not exist */
    const struct sw_audit_row *record;
    const struct sw_json *data; /* of the record */
};

/* Looks up a token by its name. */
struct sw_api_token sw_token_find(struct sw_call *call, struct sw_str name);
/* Returns the keyed hash of a secret together with the token's name and limits. */
struct sw_str sw_token_hash(struct sw_call *call, const struct sw_api_token *t,
                            struct sw_str secret);
/* Returns the day with which a token's last day is compared. */
sw_day sw_token_today(struct sw_call *call);

/* The area of a token, and its comma-separated patterns of operations. */
struct sw_token_grant {
    struct sw_str area, allow;
};

/* Makes the token `text` the caller of a call in the daemon, checks its rate limit, and sets
 * *grant. The call needs no arguments yet. Pass a failure to sw_call_finish(). */
enum sw_status sw_token_authenticate(struct sw_call *call, struct sw_str text,
                                     struct sw_token_grant *grant);
/* Checks a call, with its arguments, against the token's operations. Returns SW_STATUS_OK if the
 * call may be passed to sw_call_run(), which checks the area. */
enum sw_status sw_token_authorize(struct sw_call *call, struct sw_token_grant grant);

#endif

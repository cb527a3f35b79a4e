/* caller.h - the kinds of account that call operations and send files. */
#ifndef API_CALLER_H
#define API_CALLER_H

enum sw_caller_kind {
    /* a local user with access to the control socket or the database, who may do everything */
    SW_CALLER_LOCAL,
    /* the caller of the operation is a person who is logged in to the web pages */
    SW_CALLER_PERSON,
    /* the caller of the operation is another system, identified by an API token */
    SW_CALLER_TOKEN
};

#endif

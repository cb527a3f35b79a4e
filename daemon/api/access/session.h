/* session.h - the sessions of people who are logged in. These functions work only in the daemon. */
#ifndef API_ACCESS_SESSION_H
#define API_ACCESS_SESSION_H

#include "api/access/limit.h"
#include "service/config/pages.h"
#include <shouwang/base/intern.h>
#include <shouwang/base/mem.h>

/* how long a session lasts at most */
#define SESSION_LIFETIME (30 * SW_DAY)
/* how long a login is valid for the workbench and the API */
#define WORKBENCH_SESSION (12 * SW_HOUR)
/* how long after a login the user may take actions that cannot be undone */
#define FRESH_LOGIN (15 * SW_MINUTE)

/* What the daemon keeps in memory about all sessions. */
struct sw_sessions {
    const struct sw_pages_conf *conf;
    sw_time started; /* by the uptime */
    /* the audit subjects of the sessions that were used since the daemon started, and the state of
     * each */
    struct sw_intern ids;
    SW_ROWS(struct sw_session) states;
};

/* What one request presents to identify its user, and the outcome. */
struct sw_login {
    struct sw_sessions *sessions;
    struct sw_call *call;
    sw_time now;          /* the county's time */
    struct sw_str secret; /* of the session cookie; may be empty */
    bool is_background;   /* a page made the request by itself */

    struct sw_viewer *viewer; /* receives the user */
    /* the time since the login; more than WORKBENCH_SESSION once the session has been idle */
    sw_time age;
};

/* Initialises *all, which borrows `conf`. */
void sw_sessions_init(struct sw_sessions *all, const struct sw_pages_conf *conf);
/* Frees the memory of *all. The stored sessions stay. */
void sw_sessions_free(struct sw_sessions *all);

/* Checks the cookie, and sets *l->viewer, l->age and the call's account.
 * The viewer's id is empty if the cookie is not valid. Call it at most once for a request. */
void sw_session_read(struct sw_login *l);
/* Sets *l->viewer to the user of a session that has ended only because that user has no work left.
 */
void sw_session_read_former(struct sw_login *l);
/* Ends the browser's earlier session, and queues the record of a new one with the random `secret`.
 * `method` names the credential that the caller has checked. */
void sw_session_begin(struct sw_login *l, const struct sw_viewer *user, const char *method,
                      struct sw_str secret);
/* Ends the call's session, if it has one, and queues the record of that with the `reason`. */
void sw_session_end(struct sw_sessions *all, struct sw_call *call, const char *reason);
/* Signs a cookie's `secret` together with a user. The signature changes when the user's phone
 * number does, or when all the user's sessions are ended. `purpose` is as for sw_call_sign(). */
struct sw_str sw_user_sign(struct sw_call *call, const struct sw_viewer *user, const char *purpose,
                           struct sw_str secret);
/* Returns whether a user's phone is presumed lost. That is so from when all the user's sessions are
 * ended (the audit record "logout") until an administrator issues a login code. No code is sent to
 * a lost phone. */
bool sw_phone_is_lost(struct sw_call *call, const struct sw_viewer *user);

/* Returns the token that a person's forms and commands must carry, against cross-site request
 * forgery. It depends on the person and not on the login, so that an answer stored in an offline
 * phone stays valid after the next login. Returns an empty string if no person is logged in. */
struct sw_str sw_call_csrf_token(struct sw_call *call);

#endif

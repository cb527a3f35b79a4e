/* identity.c - passes a request's cookie to api/access/session.c, which checks it.
 *
 * A request that a page makes by itself carries the header X-Background. It does not count as
 * activity, so that an unused login still expires. */
#include "request_internal.h"

#define SESSION_COOKIE "sw"

static struct sw_login login_of(struct sw_request *r)
{
    return (struct sw_login){
        .sessions = &r->pages->sessions,
        .call = r->call,
        .now = r->now,
        .secret = sw_cookie(r, SESSION_COOKIE),
        .is_background = r->call->is_background,
        .viewer = &r->viewer,
    };
}

void sw_request_identify(struct sw_request *r)
{
    struct sw_login login = login_of(r);

    sw_session_read(&login);
    r->login_age = login.age;
}

void sw_request_identify_former(struct sw_request *r)
{
    struct sw_login login = login_of(r);

    sw_session_read_former(&login);
}

void sw_request_log_in(struct sw_request *r, const struct sw_viewer *user, const char *method)
{
    const struct sw_str secret = sw_cookie_secret(r);
    struct sw_login login = login_of(r);

    sw_session_begin(&login, user, method, secret);
    sw_cookie_set(r, SESSION_COOKIE, secret, SESSION_LIFETIME);
}

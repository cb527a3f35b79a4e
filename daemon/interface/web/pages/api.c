/* api.c - admits requests to the operation table under /api/v1. This file establishes the caller's
 * identity, and api/ then decides which operations that caller may run. */
#include "base/crypto/crypt.h"
#include "request_internal.h"

/* Identifies the logged-in user who makes an API call, and fails the call if there is none or the
 * login is too old. A call that changes data must also carry the session's CSRF token in the header
 * X-CSRF-Token, which a page of another site cannot do. */
static enum sw_status admit_user(struct sw_request *r, const struct sw_http_incoming *in)
{
    struct sw_call *call = r->call;

    sw_request_identify(r);
    if (r->viewer.id.n == 0)
        return sw_call_fail(call, SW_STATUS_UNAUTHORIZED, _("log in first"));
    if (sw_rate_limit(r, false) != SW_STATUS_OK)
        return SW_STATUS_TOO_MANY_REQUESTS;
    if (sw_http_read_args(call, in) != SW_STATUS_OK)
        return SW_STATUS_BAD_ARGUMENTS;
    if (r->login_age > WORKBENCH_SESSION)
        return sw_call_refuse(call, "fresh_login_required",
                              _("verify your phone again to do this"));
    if (call->op->kind == SW_OP_COMMAND &&
        !sw_is_same_secret(sw_exchange_get(r->x, "X-CSRF-Token"), sw_call_csrf_token(call)))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("this page was opened under another login; open it again"));
    return SW_STATUS_OK;
}

enum sw_status sw_rate_limit(struct sw_request *r, bool is_form)
{
    enum sw_status status = sw_call_rate_limit(r->call, r->call->viewer->id,
                                               r->pages->conf.requests_per_minute, is_form);

    if (status != SW_STATUS_OK)
        sw_exchange_set(r->x, "Retry-After", "60");
    return status;
}

enum sw_status sw_api_admit(struct sw_request *r, const struct sw_http_incoming *in)
{
    enum sw_status status;

    if (sw_exchange_bearer(r->x).n > 0)
        return sw_http_admit_token(r->call, r->x, in);
    status = admit_user(r, in);
    /* A 401 response must name an authentication scheme (RFC 9110, section 11.6.1). */
    if (status == SW_STATUS_UNAUTHORIZED)
        sw_exchange_set(r->x, "WWW-Authenticate", "Bearer");
    return status;
}

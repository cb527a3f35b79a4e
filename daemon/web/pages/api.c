/* api.c - serves the operation table under /api/v1 to the workbench and to other clients of the
 * pages' server. This file establishes who is calling. api/ then decides what that caller may do.
 */
#include "request.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/i18n.h>

/* Sets call->caller and call->viewer from the request's credentials, or fails the call. A command
 * must repeat the session's token in a header, which a page of another site cannot do. */
static enum sw_status authenticate(struct sw_request *r, struct sw_call *call)
{
    sw_session_read(r);
    if (r->viewer.id.n == 0)
        return sw_call_fail(call, SW_STATUS_UNAUTHORIZED, _("log in first"));
    if (r->age > WORKBENCH_SESSION)
        return sw_call_fail(call, SW_STATUS_UNAUTHORIZED, _("verify your phone again to do this"));
    if (call->op->kind == SW_OP_COMMAND &&
        !sw_is_same_secret(sw_exchange_get(r->x, "X-CSRF-Token"), sw_session_token(r)))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            _("this page was opened under another login; open it again"));
    call->caller = SW_CALLER_PERSON;
    call->has_fresh_login = r->age <= FRESH;
    sw_call_set_viewer(call, &r->viewer);
    return SW_STATUS_OK;
}

static enum sw_status admit(struct sw_request *r, struct sw_call *call)
{
    enum sw_status status = authenticate(r, call);

    call->has_store_failed |= r->has_failed;
    if (status == SW_STATUS_UNAUTHORIZED) /* RFC 9110, section 11.6.1 */
        sw_exchange_set(r->x, "WWW-Authenticate", "Bearer");
    if (status != SW_STATUS_OK || sw_rate_allows(r, call->viewer->id, false))
        return status;
    sw_exchange_set(r->x, "Retry-After", "60");
    return sw_call_fail(call, SW_STATUS_TOO_MANY_REQUESTS,
                        _("too many requests; try again in a minute"));
}

int sw_serve_api(struct sw_request *r)
{
    struct sw_call *call;

    sw_exchange_set(r->x, "Content-Security-Policy", r->pages->policy.p);
    call = sw_http_call_new(r->pages->api, r->x, r->incoming);
    if (call != NULL) {
        enum sw_language before = sw_language_use(call->language);
        enum sw_status status = admit(r, call);

        sw_language_use(before);
        if (status == SW_STATUS_OK)
            sw_call_run(call);
        else
            sw_call_finish(call, status);
    }
    sw_request_free(r);
    return SW_PENDING;
}

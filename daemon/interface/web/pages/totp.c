/* totp.c - the page /totp: setting up an authenticator app, entering its code, and resetting the
 * app of a colleague. The rules are in api/access/totp.c. */
#include "api/access/totp.h"
#include "request_internal.h"

static enum sw_status show_form(struct sw_request *r, struct sw_str says)
{
    struct sw_call *call = r->call;
    bool is_enrolled = sw_totp_is_enrolled(call);
    struct sw_str to = sw_return_path(sw_field(r, "to"));

    if (call->session.n == 0 || (!is_enrolled && !call->has_fresh_login))
        return sw_require_login(r);
    r->page = "phone/totp.html";
    sw_jw_member(&call->w, "says", says);
    sw_jw_member(&call->w, "to", to);
    sw_jw_flag(&call->w, "may_reset",
               is_enrolled && (r->viewer.permissions & SW_PERMISSION_RESOLVE) != 0);
    return is_enrolled ? SW_STATUS_OK : sw_totp_offer(call, sw_field(r, "ticket"));
}

enum sw_status sw_get_totp(struct sw_request *r)
{
    return show_form(r, SW_STR(""));
}

/* Resets a colleague's app. The form carries the user's own code, which is checked and committed
 * before this runs. */
static enum sw_status reset_colleague(struct sw_call *call)
{
    struct sw_request *r = call->context;

    sw_jw_member(&call->w, "says", SW_STR("已经解除。请对方登录以后重新绑定。"));
    r->page = "phone/says.html";
    return sw_totp_reset(call, sw_field(r, "cadre"), sw_field(r, "reason"));
}

enum sw_status sw_post_totp(struct sw_request *r)
{
    bool is_reset = sw_field(r, "cadre").n > 0;
    enum sw_status status;

    if (is_reset && !r->call->has_fresh_login)
        return sw_require_login(r);
    status = sw_totp_verify(r->call, sw_field(r, "code"), sw_field(r, "ticket"));
    if (status == SW_STATUS_INVALID) {
        r->status = SW_STATUS_INVALID;
        return show_form(
            r, SW_STR("口令不对，或者已经用过。请等下一个再试，并看看手机的时间准不准。"));
    }
    if (status != SW_STATUS_OK)
        return status;
    if (!is_reset)
        return sw_redirect(r, sw_return_path(sw_field(r, "to")).p);
    r->call->context = r;
    sw_call_then(r->call, reset_colleague);
    return SW_STATUS_OK;
}

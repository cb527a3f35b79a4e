/* setup.c - the page behind the installer's link, which logs the first administrator in. Only its
 * button uses the link up, because link previews open every link before the user does. */
#include "core/engine/lifecycle/setup.h"
#include "office/admin/admin.h"
#include "request_internal.h"

/* Shows the page: with the button if `is_valid`, and otherwise with what to do instead. */
static enum sw_status show(struct sw_request *r, bool is_valid)
{
    bool is_live = !sw_engine_may_set_up(sw_call_engine(r->call));

    r->page = "phone/setup.html";
    sw_jw_member(&r->call->w, "key", is_valid ? sw_field(r, "key") : SW_STR(""));
    sw_jw_flag(&r->call->w, "is_live", is_live);
    sw_jw_flag(&r->call->w, "is_void", !is_live && !is_valid);
    return SW_STATUS_OK;
}

enum sw_status sw_get_setup(struct sw_request *r)
{
    struct sw_str browser = sw_cookie(r, "sw-browser");
    bool is_valid = sw_setup_link_is_valid(r->call, sw_field(r, "key"), browser);

    sw_request_identify(r);
    if (sw_is_first_administrator(sw_call_engine(r->call), r->call->account))
        return sw_redirect(r, "/workbench#setup");
    if (is_valid && browser.n == 0)
        sw_cookie_set(r, "sw-browser", sw_cookie_secret(r), SW_DAY);
    return show(r, is_valid);
}

enum sw_status sw_post_setup(struct sw_request *r)
{
    struct sw_str browser = sw_cookie(r, "sw-browser");
    struct sw_str key = sw_field(r, "key");
    struct sw_viewer user;
    enum sw_status status;

    if (!sw_setup_link_is_valid(r->call, key, browser)) {
        r->status = SW_STATUS_FORBIDDEN;
        r->call->api->access.login_failures++;
        if (sw_audit_may_record_refusal(r->call))
            sw_audit_note(
                r->call, "login_failed", SW_STR("setup/county"),
                SW_OBJECT(r->call, {"reason", SW_STR("link")}, {"address", r->call->address}));
        return show(r, false);
    }
    status = sw_setup_link_use(r->call, key, browser);
    if (status != SW_STATUS_OK)
        return status;
    sw_viewer_first_administrator(sw_call_engine(r->call), r->now, &user);
    sw_request_log_in(r, &user, "link");
    return sw_redirect(r, "/workbench#setup");
}

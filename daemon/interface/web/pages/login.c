/* login.c - login with a phone number and a code that is sent by SMS, its rate limits, and log-out.
 *
 * Each browser has a random secret in a cookie. A browser in which a user has logged in before is a
 * known device for that user, and has allowances of its own (OWASP's "device cookies"). All other
 * browsers share one set of allowances per phone, per network and for the county. An attacker can
 * therefore exhaust only the shared allowances, and cannot lock out a known device.
 *
 * An unregistered number gets the same response as a registered one. No GET request uses up a code,
 * because link previews and virus scanners open every link before the user does. */
#include "base/os/log.h"
#include "request_internal.h"
#include <shouwang/model/registry.h>

#define DEVICE_LIFETIME (365 * SW_DAY)
enum { TEXTS_PER_HOUR = 3, TEXTS_PER_DAY = 10, FAILURES_PER_DAY = 10 };
/* The limits on codes that are sent but never used are percentages of the limits on failed logins.
 * The county has separate ones for a phone's first unused code and for further ones, so requests
 * for a few numbers cannot use up the codes of all others. By default the two allow 210 texts at
 * once and 280 in four hours. */
enum { NETWORK_TEXTS_PERCENT = 200, FIRST_TEXTS_PERCENT = 50, FURTHER_TEXTS_PERCENT = 20 };
#define COUNTY_TEXTS_SPAN (12 * SW_HOUR)

/* One posted login form. */
struct attempt {
    struct sw_request *r;
    struct sw_call *call;
    char phone[SW_PHONE_SIZE]; /* the number as typed */
    struct sw_viewer user;
    bool is_registered;
    struct sw_str browser; /* the secret in the browser's cookie */
    bool is_known;         /* the user has logged in with this browser before */
};

struct sw_str sw_return_path(struct sw_str to)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/#?=&%_-";

    return to.p[0] == '/' && to.p[1] != '/' && to.n < 500 && strspn(to.p, plain) == to.n
               ? to
               : SW_STR("/");
}

static enum sw_status show_form(struct sw_request *r, int status, const char *says,
                                struct sw_str to, const char *phone)
{
    r->status = status;
    sw_jw_member(&r->call->w, "says", sw_str(says));
    r->page = "phone/login.html";
    sw_jw_member(&r->call->w, "to", sw_return_path(to));
    sw_jw_member(&r->call->w, "phone", sw_str(phone));
    sw_jw_member(&r->call->w, "known", r->viewer.phone);
    return SW_STATUS_OK;
}

enum sw_status sw_require_login(struct sw_request *r)
{
    return show_form(r, 403, r->viewer.id.n == 0 ? "请先登录。" : "这一步要再验证一次手机。",
                     r->path, "");
}

enum sw_status sw_get_login(struct sw_request *r)
{
    sw_request_identify(r);
    return show_form(r, 200,
                     sw_field(r, "lost").n > 0
                         ? "已经到处退出，不再给你的号码发验证码。再登录，请找县里的管理员要一个。"
                         : "",
                     sw_field(r, "to"), "");
}

/* ---- limits ------------------------------------------------------------------------------- */

static struct sw_limit of_phone(struct attempt *a, const char *name, int64_t count, sw_time span)
{
    return sw_limit_saved(a->call, sw_limit(a->call, count, span, "%s %s %s", name, a->user.phone.p,
                                            a->is_known ? a->browser.p : ""));
}

static struct sw_limit county_texts(struct attempt *a, bool is_first)
{
    const int64_t percent = is_first ? FIRST_TEXTS_PERCENT : FURTHER_TEXTS_PERCENT;

    return sw_limit_saved(a->call,
                          sw_limit(a->call, a->r->pages->conf.failures_per_county * percent / 100,
                                   COUNTY_TEXTS_SPAN, "%s texts", is_first ? "first" : "further"));
}

/* Returns the allowance that a phone's first unused code takes. */
static struct sw_limit first_text(struct attempt *a)
{
    return of_phone(a, "first text", 1, COUNTY_TEXTS_SPAN);
}

/* Returns the allowance of the request's network or of the county, for unused codes if
 * `is_for_texts`, and otherwise for failures. */
static struct sw_limit shared(struct attempt *a, enum sw_login_limit scope, bool is_for_texts)
{
    const struct sw_pages_conf *conf = &a->r->pages->conf;
    int64_t failures =
        scope == SW_LIMIT_COUNTY ? conf->failures_per_county : conf->failures_per_address;

    if (scope == SW_LIMIT_COUNTY && is_for_texts)
        return county_texts(a, true);
    return sw_limit_saved(
        a->call, sw_limit(a->call, is_for_texts ? failures * NETWORK_TEXTS_PERCENT / 100 : failures,
                          SW_DAY, "%s %s", is_for_texts ? "texts" : "failures",
                          scope == SW_LIMIT_COUNTY ? "county" : sw_limit_network(a->call)));
}

/* Counts a request that a limit has stopped. The first such request of a day, for each phone or
 * kind of limit, leaves an audit record. For a network or the county, that record makes the engine
 * notify the county. */
static void report_limit(struct attempt *a, enum sw_login_limit scope)
{
    struct sw_call *call = a->call;
    struct sw_str subject =
        scope == SW_LIMIT_PHONE
            ? sw_call_subject(call, "cadre", a->user.id)
            : sw_str(scope == SW_LIMIT_COUNTY ? "limit/county" : "limit/address");

    call->api->access.limited[scope]++;
    if (!sw_limit_take(call, sw_limit(call, 1, SW_DAY, "report %s", subject.p)))
        return;
    sw_log(SW_LOG_WARN, "pages", "a login limit was reached", "subject=%s address=%.*s", subject.p,
           SW_STR_ARG(call->address));
    sw_audit_note(call, "login_limit", subject, SW_OBJECT(call, {"address", call->address}));
}

/* Returns true, after reporting it, if a limit of the network or the county stops this attempt. */
static bool is_stopped(struct attempt *a, enum sw_login_limit scope, bool is_for_texts)
{
    /* Without the client's address, all users behind the proxy would count as one network. */
    if (a->is_known || (scope == SW_LIMIT_ADDRESS && a->call->address.n == 0) ||
        (sw_limit_allows(a->call, shared(a, scope, false)) &&
         (!is_for_texts || sw_limit_allows(a->call, shared(a, scope, true)))))
        return false;
    report_limit(a, scope);
    return true;
}

static void count_shared(struct attempt *a, enum sw_login_limit scope, bool is_for_texts)
{
    if (!a->is_known)
        sw_limit_take(a->call, shared(a, scope, is_for_texts));
}

static enum sw_status show_limit(struct attempt *a)
{
    sw_exchange_set(a->r->x, "Retry-After", "1800");
    return show_form(a->r, SW_STATUS_TOO_MANY_REQUESTS,
                     "试的次数太多，暂时不能登录。请用以前登录过的手机或电脑，或者换个网络、"
                     "过半小时再试；也可以找县里的管理员要一个验证码。",
                     sw_field(a->r, "to"), a->phone);
}

/* ---- the two steps ------------------------------------------------------------------------ */

static void send_code(struct attempt *a)
{
    struct sw_limit hourly = of_phone(a, "hourly texts", TEXTS_PER_HOUR, SW_HOUR);
    struct sw_limit daily = of_phone(a, "daily texts", TEXTS_PER_DAY, SW_DAY);
    struct sw_limit county = county_texts(a, sw_limit_allows(a->call, first_text(a)));

    if (!sw_limit_allows(a->call, hourly) || !sw_limit_allows(a->call, daily)) {
        report_limit(a, SW_LIMIT_PHONE);
    } else if (!a->is_known && !sw_limit_allows(a->call, county)) {
        report_limit(a, SW_LIMIT_COUNTY);
    } else if (sw_login_code_send(a->r->pages, a->user.phone, a->browser)) {
        sw_limit_take(a->call, hourly);
        sw_limit_take(a->call, daily);
        if (!a->is_known) {
            sw_limit_take(a->call, county);
            sw_limit_take(a->call, first_text(a));
        }
        a->call->api->access.codes_sent++;
    }
}

static enum sw_status request_code(struct attempt *a)
{
    if (is_stopped(a, SW_LIMIT_ADDRESS, true) || is_stopped(a, SW_LIMIT_COUNTY, true))
        return show_limit(a);
    count_shared(a, SW_LIMIT_ADDRESS, true);
    if (a->is_registered && !sw_phone_is_lost(a->call, &a->user))
        send_code(a);
    sw_cookie_set(a->r, "sw-browser", a->browser, DEVICE_LIFETIME);
    return show_form(a->r, 200,
                     "这个号码要是登记过，验证码马上就到，10分钟内有效。"
                     "报过手机丢了的号码不发，请找县里的管理员要。",
                     sw_field(a->r, "to"), a->phone);
}

/* Returns the subject of the audit record which shows that the user has logged in with this
 * browser. It changes when the phone is reported lost. */
static struct sw_str device_of(struct attempt *a)
{
    return sw_call_subject(a->call, "device",
                           sw_user_sign(a->call, &a->user, "device", a->browser));
}

static enum sw_status admit(struct attempt *a, const char *method)
{
    sw_request_log_in(a->r, &a->user, method);
    if (!a->is_known)
        sw_audit_add(a->call, "device", device_of(a),
                     SW_OBJECT(a->call, {"address", a->call->address}));
    sw_cookie_set(a->r, "sw-browser", a->browser, DEVICE_LIFETIME);
    if (a->r->unsent.n == 0)
        return sw_redirect(a->r, sw_return_path(sw_field(a->r, "to")).p);
    /* The form keeps its own CSRF token, so only its author can send it. */
    a->r->unsent_to = sw_return_path(sw_field(a->r, "to"));
    a->r->page = "phone/says.html";
    sw_jw_member(&a->call->w, "says", SW_STR("登录好了。刚才填的还没有送出。"));
    return SW_STATUS_OK;
}

/* Checks a code against the one that was sent for this browser, within the limits of the phone and
 * the county. */
static enum sw_guess check_sent_code(struct attempt *a, struct sw_str code)
{
    struct sw_limit failures = of_phone(a, "failures", FAILURES_PER_DAY, SW_DAY);
    enum sw_guess guess;

    if (is_stopped(a, SW_LIMIT_COUNTY, false))
        return SW_GUESS_NO_CODE;
    if (!sw_limit_allows(a->call, failures)) {
        report_limit(a, SW_LIMIT_PHONE);
        return SW_GUESS_NO_CODE;
    }
    guess = sw_login_code_check(a->r->pages, a->user.phone, a->browser, code);
    if (guess == SW_GUESS_WRONG) {
        sw_limit_take(a->call, failures);
        count_shared(a, SW_LIMIT_COUNTY, false);
    } else if (guess == SW_GUESS_RIGHT && !a->is_known) {
        sw_limit_refund(a->call, shared(a, SW_LIMIT_ADDRESS, true));
        sw_limit_refund(a->call, shared(a, SW_LIMIT_COUNTY, true));
        sw_limit_refund(a->call, first_text(a));
    }
    return guess;
}

/* Counts and records a failed login. A guess at a code that was sent is always recorded, since the
 * limits bound their number. */
static enum sw_status refuse(struct attempt *a, bool had_code)
{
    struct sw_call *call = a->call;

    count_shared(a, SW_LIMIT_ADDRESS, false);
    call->api->access.login_failures++;
    if (had_code || sw_audit_may_record_refusal(call))
        sw_audit_note(call, "login_failed",
                      a->is_registered ? sw_call_subject(call, "cadre", a->user.id)
                                       : sw_audit_phone(call, sw_str(a->phone)),
                      SW_OBJECT(call, {"reason", sw_str(had_code ? "wrong" : "no_code")},
                                {"address", call->address}));
    return show_form(a->r, 403, "验证码不对，或者已经过期。在哪个页面要的验证码，就填在哪个页面。",
                     sw_field(a->r, "to"), a->phone);
}

static enum sw_status enter_code(struct attempt *a, struct sw_str code)
{
    enum sw_guess sent;

    /* No limit stops an administrator's code, because it is then the only way in for a new device.
     */
    if (a->is_registered &&
        sw_login_code_check(a->r->pages, a->user.phone, SW_STR(""), code) == SW_GUESS_RIGHT)
        return admit(a, "issued");
    if (is_stopped(a, SW_LIMIT_ADDRESS, false))
        return show_limit(a);
    sent = a->is_registered ? check_sent_code(a, code) : SW_GUESS_NO_CODE;
    return sent == SW_GUESS_RIGHT ? admit(a, "sms") : refuse(a, sent == SW_GUESS_WRONG);
}

enum sw_status sw_post_login(struct sw_request *r)
{
    struct attempt a = {.r = r, .call = r->call, .browser = sw_cookie(r, "sw-browser")};
    struct sw_str code = sw_field(r, "code");

    r->unsent = sw_field(r, "unsent");
    if (!sw_phone_read(sw_phone_field(r), a.phone))
        return show_form(r, 422, "手机号是11位数字，请再看一看。", sw_field(r, "to"), "");
    if (a.browser.n == 0)
        a.browser = sw_cookie_secret(r);
    a.is_registered =
        sw_viewer_find(sw_call_engine(a.call), sw_str(a.phone), r->now, &a.call->arena, &a.user);
    a.is_known = a.is_registered && sw_audit_find(a.call, "device", device_of(&a), 0, 1)->at >
                                        r->now - DEVICE_LIFETIME;
    return code.n == 0 ? request_code(&a) : enter_code(&a, code);
}

enum sw_status sw_post_logout(struct sw_request *r)
{
    const bool is_lost = sw_field(r, "everywhere").n > 0;

    sw_session_end(&r->pages->sessions, r->call, "logout");
    if (is_lost) {
        sw_audit_add(r->call, "logout", sw_audit_phone(r->call, r->viewer.phone), NULL);
        sw_login_code_revoke(r->pages, r->viewer.phone);
    }
    r->viewer = (struct sw_viewer){.now = r->now};
    sw_cookie_set(r, "sw", SW_STR(""), 0);
    /* Make the browser delete cached pages at logout, because several people may share a phone. */
    sw_exchange_set(r->x, "Clear-Site-Data", "\"cache\", \"storage\"");
    return sw_redirect(r, is_lost ? "/login?lost=1" : "/login");
}

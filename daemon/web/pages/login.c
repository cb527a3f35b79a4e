/* login.c - login with a phone number and a six-digit code that is sent by SMS.
 *
 * Codes are kept only in memory and bypass the log and the outbox. An unregistered number gets the
 * same response as a registered one. No GET request uses up a code, because link previews and virus
 * scanners open every link before the user does. */
#include "request.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/log.h>
#include <shouwang/base/number.h>
#include <shouwang/delivery/sender.h>
#include <shouwang/model/registry.h>
#include <stdio.h>
#include <stdlib.h>

#define CODE_LIFETIME (10 * MINUTE)
enum { TRIES = 5, TEXTS_PER_HOUR = 3, TEXTS_PER_DAY = 10 };

/* The login state of a cadre's phone that has requested a code since the daemon started. */
struct sw_login {
    struct sw_login *next;
    char phone[SW_PHONE_SIZE], code[8], id[16];
    sw_time made;
    int tries; /* how many more attempts to enter the login code are allowed */
    /* the times at which the latest login codes were sent to this phone, newest first */
    sw_time sent[TEXTS_PER_DAY];
    /* the text of the SMS with the login code while it is being sent; otherwise empty */
    struct sw_buf text;
    size_t channel; /* index of the SMS channel over which the last login code was sent */
    struct sw_message_row message;
};

static struct sw_login *login_of(struct sw_pages *p, struct sw_str phone)
{
    struct sw_login *l = p->logins;

    while (l != NULL && !sw_str_is(phone, l->phone))
        l = l->next;
    if (l != NULL)
        return l;
    l = sw_calloc(1, sizeof(*l));
    snprintf(l->phone, sizeof(l->phone), "%s", phone.p);
    l->next = p->logins;
    p->logins = l;
    return l;
}

void sw_logins_free(struct sw_pages *p)
{
    while (p->logins != NULL) {
        struct sw_login *l = p->logins;

        p->logins = l->next;
        sw_buf_free(&l->text);
        free(l);
    }
}

static bool is_within(sw_time then, sw_time now, sw_time span)
{
    return now - then < span && then - now < span;
}

static bool is_code_valid(const struct sw_login *l, sw_time now)
{
    return l->tries > 0 && is_within(l->made, now, CODE_LIFETIME);
}

/* Creates a login code, or extends one that is still valid, because the first SMS may only be
 * delayed. */
static void make_code(struct sw_login *l, sw_time now)
{
    uint64_t dice;

    if (!is_code_valid(l, now)) {
        sw_random(&dice, sizeof(dice));
        snprintf(l->code, sizeof(l->code), "%06u", (unsigned int)(dice % 1000000));
        l->tries = TRIES;
    }
    l->made = now;
}

static void on_sent(void *ctx, const struct sw_outcome *outcome)
{
    struct sw_login *l = ctx;

    /* Log only the class of the failure, because the gateway's error text might quote the login
     * code. */
    if (outcome->answer != SW_ANSWER_ACCEPTED)
        sw_log(SW_LOG_WARN, "pages", "a code was not sent; `shouwang cadre login-code` prints one",
               "class=%s", outcome->class);
    sw_buf_free(&l->text);
}

/* Chooses the gateway over which to send a login code. A second request while the code is still
 * valid means that the first SMS did not arrive, so the next channel is used. */
static const struct sw_gateway *gateway_for(struct sw_request *r, struct sw_login *l)
{
    const struct sw_ruleset *rules = sw_engine_rules(sw_call_engine(r->call));

    if (!is_code_valid(l, r->now) || sw_ruleset_channel(rules, ++l->channel) == NULL)
        l->channel = 0;
    return sw_gateway_find(r->pages->api->gateways, sw_ruleset_channel(rules, l->channel)->gateway);
}

static void send_code(struct sw_request *r, struct sw_login *l)
{
    const struct sw_gateway *gw = gateway_for(r, l);
    const struct sw_message_row *message = &l->message;
    uint32_t dice;

    if (gw == NULL || l->text.n > 0 || is_within(l->sent[TEXTS_PER_HOUR - 1], r->now, HOUR) ||
        is_within(l->sent[TEXTS_PER_DAY - 1], r->now, DAY))
        return;
    memmove(l->sent + 1, l->sent, sizeof(l->sent) - sizeof(l->sent[0]));
    l->sent[0] = r->now;
    make_code(l, r->now);
    sw_login_text(sw_call_engine(r->call), sw_str(l->code), &l->text);
    sw_random(&dice, sizeof(dice));
    /* Give the SMS a random id that no stored message has, so that its delivery report matches
     * nothing. */
    snprintf(l->id, sizeof(l->id), "0-%u", dice >> 8);
    l->message = (struct sw_message_row){.id = sw_str(l->id),
                                         .kind = SW_STR("login"),
                                         .gateway = sw_gateway_name(gw),
                                         .to = sw_str(l->phone),
                                         .body = sw_buf_view(&l->text),
                                         .created = r->now,
                                         .expires = r->now + CODE_LIFETIME};
    /* Pass the current gateways before each send, because a reload replaces them. */
    sw_sender_use(r->pages->sender, r->pages->api->gateways);
    sw_sender_send(r->pages->sender, gw, &message, 1, on_sent, l);
}

static bool check_code(struct sw_login *l, struct sw_str typed, sw_time now)
{
    char digits[SW_NUMBER_SIZE];
    bool is_right = is_code_valid(l, now) &&
                    sw_is_same_secret(sw_number_normalise(typed, digits), sw_str(l->code));

    if (!is_right && l->tries == 1)
        sw_log(SW_LOG_WARN, "pages", "a code was guessed at until it was void", NULL);
    l->tries = is_right || l->tries == 0 ? 0 : l->tries - 1;
    return is_right;
}

/* ---- the page ----------------------------------------------------------------------------- */

/* Returns `to` if it is a path on this server, and otherwise "/". This prevents open redirects. */
static struct sw_str safe_return_path(struct sw_str to)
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
    sw_jw_member(&r->call->w, "to", safe_return_path(to));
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
    sw_session_read(r);
    return show_form(r, 200, "", sw_field(r, "to"), "");
}

enum sw_status sw_post_login(struct sw_request *r)
{
    struct sw_str code = sw_field(r, "code");
    struct sw_str to = sw_field(r, "to");
    struct sw_login *l = NULL;
    char phone[SW_PHONE_SIZE];
    struct sw_viewer user;

    if (!sw_phone_read(sw_field(r, "phone"), phone))
        return show_form(r, 422, "手机号是11位数字，请再看一看。", to, "");
    if (sw_viewer_find(sw_call_engine(r->call), sw_str(phone), r->now, &r->call->arena, &user))
        l = login_of(r->pages, user.phone);
    if (code.n == 0 && l != NULL && !sw_phone_is_lost(r->call, &user))
        send_code(r, l);
    if (code.n == 0)
        return show_form(r, 200, "这个号码要是登记过，验证码马上就到，10分钟内有效。", to, phone);
    if (l == NULL || !check_code(l, code, r->now))
        return show_form(r, 403, "验证码不对，或者已经过期。", to, phone);
    r->viewer = user;
    sw_session_write(r);
    return sw_redirect(r, safe_return_path(to).p);
}

static void end_sessions(struct sw_request *r)
{
    sw_phone_audit(r->call, "logout");
    login_of(r->pages, r->viewer.phone)->tries = 0;
}

enum sw_status sw_post_logout(struct sw_request *r)
{
    if (sw_field(r, "everywhere").n > 0)
        end_sessions(r);
    r->viewer = (struct sw_viewer){.now = r->now};
    sw_session_write(r);
    /* Make the browser delete cached pages at logout, because several people may share a phone. */
    sw_exchange_set(r->x, "Clear-Site-Data", "\"cache\", \"storage\"");
    return sw_redirect(r, "/login");
}

const char *sw_login_code_issue(struct sw_pages *p, struct sw_str phone, sw_time now)
{
    struct sw_login *l = login_of(p, phone);

    make_code(l, now);
    return l->code;
}

void sw_login_code_revoke(struct sw_pages *p, struct sw_str phone)
{
    login_of(p, phone)->tries = 0;
}

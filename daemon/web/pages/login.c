/* login.c - a phone number, six digits by text message, a session.
 *
 * Codes are in memory alone and go past log and outbox. A number that is nobody's gets the same
 * words as any other, and no GET uses anything up: previews and scanners open every link first. */
#include "request.h"
#include <shouwang/base/crypt.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/log.h>
#include <shouwang/base/number.h>
#include <shouwang/delivery/sender.h>
#include <shouwang/model/registry.h>
#include <stdio.h>
#include <stdlib.h>

#define CODE_HOLDS (10 * MINUTE)
enum { TRIES = 5, TEXTS_AN_HOUR = 3, TEXTS_A_DAY = 10 };

/* Of a cadre's phone that has asked for a code since the start. */
struct sw_login {
    struct sw_login *next;
    char phone[SW_PHONE_SIZE], code[8], id[16];
    sw_time made;
    int tries;                 /* that are left */
    sw_time sent[TEXTS_A_DAY]; /* the newest first */
    struct sw_buf text;        /* not empty: it is with the courier */
    size_t channel;            /* by which it went */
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

static bool holds(const struct sw_login *l, sw_time now)
{
    return l->tries > 0 && is_within(l->made, now, CODE_HOLDS);
}

/* One that holds stays: the first text may only be slow. */
static void make_code(struct sw_login *l, sw_time now)
{
    uint64_t dice;

    if (!holds(l, now)) {
        sw_random(&dice, sizeof(dice));
        snprintf(l->code, sizeof(l->code), "%06u", (unsigned int)(dice % 1000000));
        l->tries = TRIES;
    }
    l->made = now;
}

static void on_sent(void *ctx, const struct sw_outcome *outcome)
{
    struct sw_login *l = ctx;

    if (outcome->answer != SW_ANSWER_ACCEPTED) /* its own words may repeat the text */
        sw_log(SW_LOG_WARN, "pages", "a code was not sent; shouwang login gives one", "class=%s",
               outcome->class);
    sw_buf_free(&l->text);
}

/* Who asks again while their code holds did not get it: it goes by the next channel. */
static const struct sw_gateway *gateway_for(struct sw_request *r, struct sw_login *l)
{
    const struct sw_ruleset *rules = sw_engine_rules(sw_engine_of(r));

    if (!holds(l, r->now) || sw_ruleset_channel(rules, ++l->channel) == NULL)
        l->channel = 0;
    return sw_gateway_find(r->pages->api->gateways, sw_ruleset_channel(rules, l->channel)->gateway);
}

static void send_code(struct sw_request *r, struct sw_login *l)
{
    const struct sw_gateway *gw = gateway_for(r, l);
    const struct sw_message_row *message = &l->message;
    uint32_t dice;

    if (gw == NULL || l->text.n > 0 || is_within(l->sent[TEXTS_AN_HOUR - 1], r->now, HOUR) ||
        is_within(l->sent[TEXTS_A_DAY - 1], r->now, DAY))
        return;
    memmove(l->sent + 1, l->sent, sizeof(l->sent) - sizeof(l->sent[0]));
    l->sent[0] = r->now;
    make_code(l, r->now);
    sw_login_text(sw_engine_of(r), sw_str(l->code), &l->text);
    sw_random(&dice, sizeof(dice));
    snprintf(l->id, sizeof(l->id), "0-%u", dice >> 8); /* of no input: its receipt finds nothing */
    l->message = (struct sw_message_row){.id = sw_str(l->id),
                                         .kind = SW_STR("login"),
                                         .gateway = sw_gateway_name(gw),
                                         .to = sw_str(l->phone),
                                         .body = sw_buf_view(&l->text),
                                         .created = r->now,
                                         .expires = r->now + CODE_HOLDS};
    sw_courier_use(r->pages->courier, r->pages->api->gateways); /* a reload brings others */
    sw_courier_send(r->pages->courier, gw, &message, 1, on_sent, l);
}

static bool takes_code(struct sw_login *l, struct sw_str typed, sw_time now)
{
    char room[SW_NUMBER_SIZE];
    bool is_right =
        holds(l, now) && sw_is_same_secret(sw_number_plain(typed, room), sw_str(l->code));

    if (!is_right && l->tries == 1)
        sw_log(SW_LOG_WARN, "pages", "a code was guessed at until it was void", NULL);
    l->tries = is_right || l->tries == 0 ? 0 : l->tries - 1;
    return is_right;
}

/* ---- the page ---------------------------------------------------------------------------------
 */

/* One of our own paths, whatever a link says. */
static struct sw_str way_back(struct sw_str to)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/#?=&%_-";

    return to.p[0] == '/' && to.p[1] != '/' && to.n < 500 && strspn(to.p, plain) == to.n
               ? to
               : SW_STR("/");
}

static int show_form(struct sw_request *r, int status, const char *says, struct sw_str to,
                     const char *phone)
{
    sw_say(r, status, "%s", says);
    r->page = "phone/login.html";
    sw_jw_flag(&r->w, "login", true);
    sw_jw_member(&r->w, "to", way_back(to));
    sw_jw_member(&r->w, "phone", sw_str(phone));
    sw_jw_member(&r->w, "known", r->viewer.phone);
    return status;
}

int sw_say_log_in(struct sw_request *r)
{
    return show_form(r, 403, r->viewer.id.n == 0 ? "请先登录。" : "这一步要再验证一次手机。",
                     r->path, "");
}

int sw_get_login(struct sw_request *r)
{
    sw_session_read(r);
    return show_form(r, 200, "", sw_field(r, "to"), "");
}

int sw_post_login(struct sw_request *r)
{
    struct sw_str code = sw_field(r, "code");
    struct sw_str to = sw_field(r, "to");
    struct sw_login *l = NULL;
    char phone[SW_PHONE_SIZE];
    struct sw_viewer who;

    if (!sw_phone_read(sw_field(r, "phone"), phone))
        return show_form(r, 422, "手机号是11位数字，请再看一看。", to, "");
    if (sw_viewer_find(sw_engine_of(r), sw_str(phone), r->now, &r->arena, &who))
        l = login_of(r->pages, who.phone);
    if (code.n == 0 && l != NULL && !sw_phone_is_lost(r, &who))
        send_code(r, l);
    if (code.n == 0)
        return show_form(r, 200, "这个号码要是登记过，验证码马上就到，10分钟内有效。", to, phone);
    if (l == NULL || !takes_code(l, code, r->now))
        return show_form(r, 403, "验证码不对，或者已经过期。", to, phone);
    r->viewer = who;
    sw_session_write(r);
    return sw_go_to(r, way_back(to).p);
}

static void end_sessions(struct sw_request *r)
{
    sw_phone_trace(r, "logout");
    login_of(r->pages, r->viewer.phone)->tries = 0;
}

int sw_post_logout(struct sw_request *r)
{
    if (sw_field(r, "everywhere").n > 0)
        end_sessions(r);
    r->viewer = (struct sw_viewer){0};
    sw_session_write(r);
    sw_exchange_set(r->x, "Clear-Site-Data", "\"cache\", \"storage\""); /* phones are shared */
    return sw_go_to(r, "/login");
}

/* ---- for the tool -----------------------------------------------------------------------------
 */

static bool find_named(struct sw_request *r)
{
    r->type = "text/plain; charset=utf-8";
    sw_buf_clear(&r->out);
    return sw_viewer_find(sw_engine_of(r), sw_field(r, "cadre"), r->now, &r->arena, &r->viewer);
}

static int say_nobody(struct sw_request *r)
{
    sw_buf_cstr(&r->out,
                _("no cadre of this id or phone looks after a household or a place today\n"));
    return 404;
}

int sw_control_login(struct sw_request *r)
{
    struct sw_login *l;

    if (!find_named(r))
        return say_nobody(r);
    l = login_of(r->pages, r->viewer.phone);
    make_code(l, r->now);
    sw_phone_trace(r, "code");
    sw_buf_printf(&r->out, _("%.*s/  %s, phone %s, code %s (for 10 minutes)\n"),
                  SW_STR_ARG(r->pages->conf.address), r->viewer.name.p, l->phone, l->code);
    return 200;
}

int sw_control_logout(struct sw_request *r)
{
    if (!find_named(r) && r->viewer.id.n == 0)
        return say_nobody(r);
    end_sessions(r);
    sw_buf_printf(&r->out, _("%s is logged out everywhere\n"), r->viewer.name.p);
    return 200;
}

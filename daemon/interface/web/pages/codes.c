/* codes.c - login codes: creating, sending and checking them.
 *
 * A code belongs to one phone and to the browser that asked for it. It has six digits and allows
 * five guesses. Codes are kept only in memory and bypass the log and the outbox.
 * An audit record keeps only what each SMS has cost.
 *
 * A code that an administrator issues works in any browser, so a stranger could use up any number
 * of guesses. It has twelve digits and no such limit. Guessing 10 000 times a second for its whole
 * life succeeds about as rarely as five guesses at six digits. */
#include "api/access/audit.h"
#include "api/api.h"
#include "base/crypto/crypt.h"
#include "base/os/clock.h"
#include "base/os/log.h"
#include "base/text/message_form.h"
#include "base/text/number.h"
#include "request_internal.h"
#include "service/delivery/sender.h"
#include <stdio.h>
#include <stdlib.h>

enum { TRIES = 5, SENT_DIGITS = 6, ISSUED_DIGITS = 12 };
/* No cookie can hold this text, so the code of a test opens no session. */
#define TEST_BROWSER SW_STR("test")

struct sw_login_code {
    struct sw_login_code *next;
    struct sw_api *api;
    char *phone;
    char *
        browser; /* the secret in the browser's cookie; empty if an administrator issued the code */
    char digits[ISSUED_DIGITS + 1];
    sw_time made;    /* by the uptime */
    int tries;       /* how many more attempts to enter the code are allowed */
    size_t channel;  /* index of the SMS channel over which the code was last sent */
    bool has_failed; /* the gateway did not take that SMS */
    /* the SMS with the code while it is being sent; `text` is otherwise empty */
    struct sw_message_row message;
    struct sw_buf text;
    char id[16];
    struct sw_buf record; /* the audit record to store if the gateway takes that SMS */
};

static bool is_valid(const struct sw_login_code *c)
{
    return c->tries > 0 && sw_uptime() - c->made < CODE_LIFETIME;
}

static void remove_code(struct sw_login_code **link)
{
    struct sw_login_code *c = *link;

    *link = c->next;
    free(c->phone);
    free(c->browser);
    sw_buf_free(&c->text);
    sw_buf_free(&c->record);
    free(c);
}

void sw_login_codes_free(struct sw_pages *p)
{
    while (p->codes != NULL)
        remove_code(&p->codes);
}

/* Returns the code of a phone and a browser that is valid or still being sent, or NULL. Frees all
 * other codes that are neither. */
static struct sw_login_code *find_code(struct sw_pages *p, struct sw_str phone,
                                       struct sw_str browser)
{
    struct sw_login_code *found = NULL;

    for (struct sw_login_code **link = &p->codes; *link != NULL;) {
        struct sw_login_code *c = *link;

        if (!is_valid(c) && c->text.n == 0) {
            remove_code(link);
            continue;
        }
        if (sw_str_is(phone, c->phone) && sw_str_is(browser, c->browser))
            found = c;
        link = &c->next;
    }
    return found;
}

/* Creates a code, or extends one that is still valid, because the first SMS may only be delayed. */
static struct sw_login_code *make_code(struct sw_pages *p, struct sw_str phone,
                                       struct sw_str browser)
{
    struct sw_login_code *c = find_code(p, phone, browser);
    uint64_t dice;

    if (c == NULL) {
        c = sw_calloc(1, sizeof(*c));
        c->api = p->api;
        c->phone = sw_str_dup(phone);
        c->browser = sw_str_dup(browser);
        c->next = p->codes;
        p->codes = c;
    }
    if (!is_valid(c)) {
        sw_random(&dice, sizeof(dice));
        for (int i = 0; i < (browser.n > 0 ? SENT_DIGITS : ISSUED_DIGITS); i++, dice /= 10)
            c->digits[i] = (char)('0' + dice % 10);
        c->tries = TRIES;
    }
    c->made = sw_uptime();
    return c;
}

static void on_sent(void *ctx, const struct sw_outcome *outcome)
{
    struct sw_login_code *c = ctx;

    /* Log only the class of the failure, because the gateway's error text might quote the login
     * code. */
    c->has_failed = outcome->answer != SW_ANSWER_ACCEPTED;
    if (c->has_failed)
        sw_log(SW_LOG_WARN, "pages", "a code was not sent; `shouwang staff login-code` prints one",
               "class=%s", outcome->class);
    else
        sw_audit_queue_add(c->api, sw_buf_view(&c->record));
    sw_buf_free(&c->text);
    sw_buf_free(&c->record);
}

static void prepare_record(struct sw_login_code *c, const struct sw_gateway *gw)
{
    struct sw_call *call = sw_call_new(NULL, c->api, NULL);
    struct sw_json *data =
        SW_OBJECT(call, {"by", SW_STR("shouwang")}, {"gateway", sw_gateway_name(gw)});
    const uint32_t segments = sw_gateway_segments(gw, &c->message, sw_call_rules(call));

    sw_call_add_member(call, data, "segments", SW_JNUMBER,
                       sw_arena_printf(&call->arena, "%u", segments).p);
    sw_audit_line_put(&c->record, SW_AUDIT_CODE_SENT, SW_STR("login/code"), data, 0);
    sw_call_free(call);
}

bool sw_login_code_send(struct sw_pages *p, struct sw_str phone, struct sw_str browser)
{
    const struct sw_engine *engine = sw_service_engine(p->api->service);
    const struct sw_ruleset *rules = sw_engine_rules(engine);
    struct sw_login_code *c = find_code(p, phone, browser);
    /* A second request while the code is valid means that the first SMS did not arrive, so the next
     * channel is used. */
    size_t channel =
        c != NULL && sw_ruleset_channel(rules, c->channel + 1) != NULL ? c->channel + 1 : 0;
    const struct sw_gateway *gw =
        sw_gateway_find(p->api->gateways, sw_ruleset_channel(rules, channel)->gateway);
    const struct sw_message_row *message;
    const sw_time now = sw_service_now(p->api->service);
    uint32_t dice;

    if (c != NULL && c->text.n > 0)
        return false;
    if (c != NULL)
        c->channel = channel;
    if (gw == NULL)
        return false;
    c = make_code(p, phone, browser);
    c->has_failed = false;
    sw_login_text(engine, sw_str(c->digits), &c->text);
    sw_random(&dice, sizeof(dice));
    /* Give the SMS a random id that no stored message has, so that its delivery report matches
     * nothing. */
    snprintf(c->id, sizeof(c->id), "0-%u", dice >> 8);
    c->message = (struct sw_message_row){.id = sw_str(c->id),
                                         .kind = SW_STR(SW_LOGIN_CODE),
                                         .gateway = sw_gateway_name(gw),
                                         .to = sw_str(c->phone),
                                         .created = now,
                                         .expires = now + CODE_LIFETIME};
    c->message.body = sw_text_unpack(sw_buf_view(&c->text), &c->message.form);
    message = &c->message;
    prepare_record(c, gw);
    /* Pass the current gateways before each send, because a reload replaces them. */
    sw_sender_use(p->sender, p->api->gateways);
    sw_sender_send(p->sender, gw, &message, 1, on_sent, c);
    return true;
}

enum sw_guess sw_login_code_check(struct sw_pages *p, struct sw_str phone, struct sw_str browser,
                                  struct sw_str typed)
{
    struct sw_login_code *c = find_code(p, phone, browser);
    char digits[SW_NUMBER_SIZE];

    if (c == NULL || !is_valid(c))
        return SW_GUESS_NO_CODE;
    if (!sw_is_same_secret(sw_digits_normalise(typed, digits), sw_str(c->digits))) {
        if (browser.n > 0)
            c->tries--;
        return SW_GUESS_WRONG;
    }
    c->tries = 0;
    return SW_GUESS_RIGHT;
}

bool sw_login_code_test(struct sw_pages *p, struct sw_str phone, struct sw_str typed)
{
    return typed.n == 0 ? sw_login_code_send(p, phone, TEST_BROWSER)
                        : sw_login_code_check(p, phone, TEST_BROWSER, typed) == SW_GUESS_RIGHT;
}

bool sw_login_code_test_has_failed(struct sw_pages *p, struct sw_str phone)
{
    const struct sw_login_code *c = find_code(p, phone, TEST_BROWSER);

    return c != NULL && c->has_failed;
}

const char *sw_login_code_issue(struct sw_pages *p, struct sw_str phone)
{
    return make_code(p, phone, SW_STR(""))->digits;
}

void sw_login_code_revoke(struct sw_pages *p, struct sw_str phone)
{
    for (struct sw_login_code *c = p->codes; c != NULL; c = c->next) {
        if (sw_str_is(phone, c->phone))
            c->tries = 0;
    }
}

/* gateways.c - `gateways test`: one message through a gateway as it is configured, while somebody
 * looks. It passes by queue, daemon and cases; the request, and what its answer means, are those of
 * every alert. */
#include "cli.h"
#include <ev.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/json.h>
#include <shouwang/delivery/sender.h>
#include <time.h>

enum { PHONE_DIGITS = 11, ANSWER_SHOWN = 200 };

struct trial {
    const struct sw_gateway *gw;
    enum sw_answer answer;
    bool is_over;
};

/* ---- the message -------------------------------------------------------------------------- */

/* People who get it should know what it is, and when it was sent. */
static struct sw_str text_of(struct sw_call *c, sw_time now)
{
    char when[32];

    return sw_arena_printf(&c->arena, "这是守望的测试短信，收到请忽略。%s",
                           sw_local_time(now, when));
}

static struct sw_str event_of(struct sw_call *c, sw_time now, struct sw_str text)
{
    char at[SW_RFC3339_SIZE];
    struct sw_buf body = {0};
    struct sw_jw w = {.out = &body};

    sw_rfc3339_format(now, sw_local_utc_offset(now), at);
    sw_jw_object(&w);
    sw_jw_member(&w, "type", SW_STR("test"));
    sw_jw_member(&w, "timestamp", sw_str(at));
    sw_jw_key(&w, "data");
    sw_jw_object(&w);
    sw_jw_member(&w, "text", text);
    sw_jw_end(&w);
    sw_jw_end(&w);
    return sw_buf_move(&body, &c->arena);
}

/* ---- sending ------------------------------------------------------------------------------ */

static const char *meaning(enum sw_answer answer)
{
    switch (answer) {
    case SW_ANSWER_ACCEPTED: return _("accepted: it is on its way");
    case SW_ANSWER_RETRY: return _("not now: an alert would be sent again later");
    case SW_ANSWER_RECIPIENT_LIMITED:
        return _("too much for this phone: its alerts would wait a while");
    case SW_ANSWER_RATE_LIMITED: return _("too fast: alerts would wait a while");
    case SW_ANSWER_UNFIT: return _("not by this gateway: it cannot carry this message");
    case SW_ANSWER_PERMANENT: return _("refused: an alert would not be sent again");
    case SW_ANSWER_DISABLED: break;
    }
    return _("out of order: look at user, password and address; all alerts would wait");
}

static void on_done(void *ctx, const struct sw_outcome *o)
{
    struct trial *t = ctx;
    struct sw_arena arena = {0};
    struct sw_str said = sw_str_trim(sw_safe_text(t->gw, &arena, o->response_body, ANSWER_SHOWN));

    printf("%.*s%s%.*s\n%s\n", SW_STR_ARG(o->detail), said.n > 0 ? ": " : "", SW_STR_ARG(said),
           meaning(o->answer));
    t->answer = o->answer;
    t->is_over = true;
    sw_arena_free(&arena);
}

static int send(struct sw_call *c, const struct sw_gateways *all, const struct sw_message_row *m)
{
    struct trial t = {.gw = sw_gateway_find(all, m->gateway)};
    struct ev_loop *loop = ev_loop_new(EVFLAG_AUTO);
    struct sw_http *http = sw_http_new(loop, c->config->ca_file);
    struct sw_courier *courier = sw_courier_new(loop, http, NULL, NULL);

    sw_courier_use(courier, all);
    sw_courier_send(courier, t.gw, &m, 1, on_done, &t);
    while (!t.is_over)
        ev_run(loop, EVRUN_ONCE);
    sw_courier_free(courier);
    sw_http_free(http);
    ev_loop_destroy(loop);
    return t.answer == SW_ANSWER_ACCEPTED ? CLI_GOOD : CLI_FAILED;
}

/* ---- the verb ----------------------------------------------------------------------------- */

struct sw_gateways *cli_gateways(struct sw_call *c)
{
    struct sw_diag diag = {0};
    struct sw_gateways *all;

    if (sw_call_config(c) == NULL)
        return NULL;
    all = sw_gateways_load(c->config->gateways, c->config->profiles, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    if (all != NULL)
        sw_gateways_link(all, c->config->pages.address);
    return all;
}

/* The gateway and phone that were named fit each other; else it was told. */
static bool is_sendable(const struct sw_gateways *all, const struct sw_gateway *gw,
                        const char *name, const char *phone)
{
    struct sw_buf there = {0};

    for (size_t i = 0; gw == NULL && i < sw_gateways_count(all); i++)
        sw_buf_printf(&there, "%s%.*s", i == 0 ? "" : _(", "),
                      SW_STR_ARG(sw_gateway_name(sw_gateway_at(all, i))));
    if (gw == NULL)
        cli_fail(_("no gateway %s is configured; there is: %s"), name,
                 there.n > 0 ? there.p : _("none"));
    sw_buf_free(&there);
    if (gw == NULL || !sw_gateway_is_sms(gw))
        return gw != NULL;
    if (phone != NULL && strlen(phone) == PHONE_DIGITS &&
        strspn(phone, "0123456789") == PHONE_DIGITS)
        return true;
    cli_fail(_("to which phone? name one of 11 digits behind the gateway"));
    return false;
}

int cli_gateways_test(struct sw_call *c, int argc, char **argv)
{
    const char *phone = argc > 2 ? sw_call_phone(c, argv[2]) : NULL;
    sw_time now = (sw_time)time(NULL) * SW_SECOND;
    struct sw_message_row m = {.kind = SW_STR("test"), .created = now, .expires = now + SW_SECOND};
    struct sw_gateways *all;
    const struct sw_gateway *gw;
    int status = CLI_FAILED;

    if (cli_unknown_options(argc, argv) || argc < 2 || argc > 3)
        return CLI_USAGE;
    all = cli_gateways(c);
    if (all == NULL)
        return CLI_FAILED;
    m.gateway = sw_str(sw_call_id(c, "gateway", argv[1]));
    gw = sw_gateway_find(all, m.gateway);
    if (is_sendable(all, gw, m.gateway.p, phone)) {
        struct sw_str text = sw_gateway_sample(gw, text_of(c, now), &c->arena);

        m.id = sw_arena_printf(&c->arena, "test-%lld", (long long)(now / SW_SECOND));
        m.to = sw_gateway_is_sms(gw) ? sw_str(phone) : m.to;
        m.body = sw_gateway_is_sms(gw) ? text : event_of(c, now, text);
        status = send(c, all, &m);
    }
    sw_gateways_free(all);
    return status;
}

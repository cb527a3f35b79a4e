/* gateway.h - gateways described by YAML profiles, run by one evaluator: no gateway has code.
 * Layer: delivery. Pure apart from reading the profile files: building a request and judging an
 * answer neither send nor wait.
 *
 * A profile (rules/gateways/kannel.yaml …) says what goes into a request, how it is signed, which
 * answers mean what, and what the gateway sends back to us (receipts, replies). A gateway is a
 * profile with a name, parameters and secrets from the configuration. */
#ifndef SHOUWANG_DELIVERY_GATEWAY_H
#define SHOUWANG_DELIVERY_GATEWAY_H

#include <shouwang/base/diag.h>
#include <shouwang/base/yaml_keys.h>
#include <shouwang/delivery/http.h>
#include <shouwang/store/backend.h>

struct sw_gateways; /* all configured ones; immutable */
struct sw_gateway;

extern const struct sw_keys sw_gateways_keys; /* what the map `gateways:` holds */
extern const struct sw_keys sw_profile_keys;  /* what a profile holds */

/* `config` is the map `gateways:` of the daemon's configuration (NULL: no gateways):
 *
 *     sms:    {profile: kannel, params: {base: "http://127.0.0.1:13013"},
 *              secrets: {password_file: secrets/kannel.password}}
 *     county: {profile: standard-webhooks, params: {url: "https://…"},
 *              secrets: {secret_file: …}, concurrency: 16, rate: [{count: 10, window_s: 1}]}
 *
 * `profiles` is the folder of the profile files. Everything that can be wrong with a gateway before
 * its first message is found here, a request is built for trial too. Findings never show a secret,
 * nor the line it stands in. NULL when there is an error finding. `config` is not needed
 * afterwards. */
struct sw_gateways *sw_gateways_load(const struct sw_yaml *config, const char *profiles,
                                     struct sw_diag *diag);
/* One more owner: each frees them once, and the last one does it really. */
struct sw_gateways *sw_gateways_hold(const struct sw_gateways *g);
void sw_gateways_free(struct sw_gateways *g);
/* A secret in /run/credentials was not there, which is only a warning: so it is while the service
 * stands still. The service itself cannot send without. */
bool sw_gateways_lack_credentials(const struct sw_gateways *g);
/* The paths on which gateways call us end in a secret: the gateway's `path_token`, or else one made
 * from `key` and the gateway's name. Before this call nobody can know the latter. */
void sw_gateways_seal(struct sw_gateways *g, struct sw_str key);
/* Where people reach the pages, without a final slash; until it is said messages have no link. */
void sw_gateways_link(struct sw_gateways *g, struct sw_str pages);
/* NULL: no gateway of that name. */
const struct sw_gateway *sw_gateway_find(const struct sw_gateways *g, struct sw_str name);
size_t sw_gateways_count(const struct sw_gateways *g);
const struct sw_gateway *sw_gateway_at(const struct sw_gateways *g, size_t i);
struct sw_str sw_gateway_name(const struct sw_gateway *gw);
/* What is to be written into the gateway's own configuration, so that it calls us; may be empty. */
struct sw_str sw_gateway_setup(const struct sw_gateway *gw, struct sw_arena *arena);
/* It takes a text for a person, who is named by their phone; else an event. */
bool sw_gateway_is_sms(const struct sw_gateway *gw);
bool sw_gateway_has_receipts(const struct sw_gateway *gw);    /* it can say "delivered" */
uint32_t sw_gateway_concurrency(const struct sw_gateway *gw); /* requests under way at once */
uint32_t sw_gateway_batch(const struct sw_gateway *gw); /* most receivers of one request, from 1 */
/* Gateways for which it is the same share their rates of SW_SCOPE_ACCOUNT. */
struct sw_str sw_gateway_account(const struct sw_gateway *gw);

enum sw_rate_scope { SW_SCOPE_ENDPOINT, SW_SCOPE_ACCOUNT, SW_SCOPE_RECIPIENT };

/* At most `count` requests begin within any `window` µs. */
struct sw_rate {
    uint32_t count;
    sw_time window;
    enum sw_rate_scope scope;
};
#define SW_RATES_MAX 4
const struct sw_rate *sw_gateway_rates(const struct sw_gateway *gw, size_t *n);

/* All that a request is made of; given so that tests can repeat a signature. */
struct sw_attempt {
    const struct sw_message_row *const *m; /* with the same body; ${msg_id} is the first one's */
    size_t n;
    sw_time now;
    unsigned char random[16];
    struct sw_str token, gateway_id; /* where the profile has them */
};

/* A message as its reader will see it. */
struct sw_rendered {
    struct sw_str text;              /* with the provider's signature and its template's words */
    struct sw_str link, template_id; /* empty: none */
    bool is_link_dropped;            /* the gateway takes no link in a template variable */
    bool is_shortened;               /* to fit the template */
    size_t segments;                 /* 0: it is no short message */
    double yuan;                     /* for one receiver; 0: the gateway has no price */
};

/* The request of an attempt; sender.h sends it. Strings are in `arena`, or the message's or
 * gateway's. `shown` may be NULL. SW_EINVALID: the profile cannot carry this (no phone, no
 * template, too long). Secrets, numbers and texts never appear in *err. */
enum sw_code sw_gateway_request(const struct sw_gateway *gw, const struct sw_attempt *attempt,
                                struct sw_arena *arena, struct sw_http_request *out,
                                struct sw_rendered *shown, struct sw_err *err);
/* For a test: `text`, or where no template takes that, one that a template takes. */
struct sw_str sw_gateway_sample(const struct sw_gateway *gw, struct sw_str text,
                                struct sw_arena *arena);

enum sw_answer {
    SW_ANSWER_ACCEPTED,
    SW_ANSWER_RETRY,             /* later, with backoff, not before `wait` */
    SW_ANSWER_RATE_LIMITED,      /* the whole gateway waits `wait` */
    SW_ANSWER_PERMANENT,         /* this message never */
    SW_ANSWER_DISABLED,          /* the gateway is out of order until somebody mends it */
    SW_ANSWER_RECIPIENT_LIMITED, /* this receiver waits `wait`, others need not */
    SW_ANSWER_UNFIT /* no request of this gateway can carry it: says nothing of gateway or phone */
};

/* What came of an attempt for one message. */
struct sw_outcome {
    enum sw_answer answer;
    const char *class;    /* one of a dozen constant words: "accepted", "clock", "unfit" … */
    enum sw_http_end end; /* SW_HTTP_UNKNOWN: it may have arrived */
    sw_time wait;         /* 0: none given; at most an hour, for one receiver a day */
    sw_time took;
    struct sw_str detail; /* for people: without secrets and numbers */
    struct sw_str ref; /* 16 letters, for receipts that know only the gateway's id; empty: none */
    struct sw_str gateway_id, said; /* of the answer, as they came: see sw_safe_text() */
};

/* What the answer means for each message of the attempt. When a batch is refused as a whole for
 * what may be one number, all get SW_ANSWER_RETRY of the class "batch", and are to be tried alone.
 */
void sw_gateway_judge(const struct sw_gateway *gw, const struct sw_attempt *attempt,
                      const struct sw_http_result *result, struct sw_arena *arena,
                      struct sw_outcome *each);
/* Characters of a text that a gateway gave us, made safe to show: secrets of `gw` and mobile
 * numbers are replaced, controls become spaces, at most `max` characters. */
struct sw_str sw_safe_text(const struct sw_gateway *gw, struct sw_arena *arena, struct sw_str text,
                           size_t max);
/* Delay before attempt number `attempt` (1 = the first repeat), without jitter. */
sw_time sw_gateway_backoff(const struct sw_gateway *gw, uint32_t attempt);
/* How far jitter may move that delay to either side: 0.2 = a fifth. */
double sw_gateway_jitter(const struct sw_gateway *gw);
/* The longest an attempt may take, connecting and tokens included. */
sw_time sw_gateway_timeout(const struct sw_gateway *gw);

/* Something a gateway tells us over HTTP. Its paths all begin with "/in/". */
struct sw_inbound_request {
    struct sw_str method, path, query, body; /* query: raw, without '?' */
    sw_time now;
    struct sw_str (*header)(const void *ctx, const char *name); /* NULL: it has none */
    const void *ctx;
};

enum sw_inbound_kind {
    SW_INBOUND_NONE,    /* no gateway listens on this path: answer 404 */
    SW_INBOUND_REFUSED, /* secret or format: answer `status` */
    SW_INBOUND_REPLY,   /* bodies of SW_IN_REPLY: {gateway, id, from, text} */
    SW_INBOUND_FATE     /* of SW_IN_FATE: {message or ref, state, detail, part, parts} */
};

struct sw_inbound {
    enum sw_inbound_kind kind;
    struct sw_str gateway; /* whose secret the caller knew; else empty */
    struct sw_str *input;  /* JSON, each with a NUL behind it */
    size_t n;              /* may be 0 */
    int status;            /* what to answer, once all are committed */
    struct sw_str body;
};
void sw_gateways_inbound(const struct sw_gateways *g, const struct sw_inbound_request *r,
                         struct sw_arena *arena, struct sw_inbound *out);

#endif

/* profile.h - a gateway profile in the form it is executed. Private to delivery.
 *
 * Loading turns every name into a pointer to its symbol, every pattern into a compiled one and
 * every word into a row of a table; what remains at run time cannot meet an unknown name.
 *
 * A value that is not there (an optional secret, parameter or input that was not given, a step
 * whose `when` is not there) is *absent*: { NULL, 0 }. Whatever refers to an absent value is left
 * out: a query parameter, a header, a member of the body, an item of a join. */
#ifndef DELIVERY_PROFILE_H
#define DELIVERY_PROFILE_H

#include <regex.h>
#include <shouwang/base/intern.h>
#include <shouwang/base/json.h>
#include <shouwang/delivery/gateway.h>

enum { STEPS_MAX = 32, SYMBOLS_MAX = 96, CLASSES = 9, PATH_MAX_PARTS = 8 };

#define ABSENT ((struct sw_str){NULL, 0})

/* ---- names and texts with names in them ---- */

enum origin { FROM_GATEWAY, FROM_SECRET, FROM_PARAM, FROM_INPUT, FROM_STEP };
enum shape { SHAPE_TEXT, SHAPE_RAW, SHAPE_LIST, SHAPE_JSON }; /* raw: bytes, never inside a text */

enum input {
    INPUT_TEXT,
    INPUT_MSG_ID,
    INPUT_MOBILE,
    INPUT_MOBILES,
    INPUT_USER,
    INPUT_TEMPLATE_ID,
    INPUT_TEMPLATE_VARS,
    INPUT_TEMPLATE_PARAMS,
    INPUT_EVENT,
    INPUT_LINK,
    INPUT_TOKEN,
    INPUT_GATEWAY_ID,
    INPUTS
};

struct symbol {
    struct sw_str name;
    enum origin from;
    enum shape shape;
    bool is_optional;
    struct sw_str fallback; /* of a parameter; absent: none */
    uint32_t index;         /* among those of its origin; enum input */
};

struct piece {
    struct sw_str literal;
    const struct symbol *symbol; /* NULL: the literal */
};

/* "v1,${sig}": substituted once, the result is never looked at again. */
struct phrase {
    struct piece *at;
    size_t n;
};

/* What a step works on: a text, the body, another step, or several of them behind one another. */
struct operand {
    enum { OPERAND_TEXT, OPERAND_BODY, OPERAND_STEP, OPERAND_CONCAT } kind;
    struct phrase text;
    const struct symbol *step;
    struct operand *parts;
    size_t n;
};

struct pair {
    struct sw_str name;
    struct phrase value;
};

struct pairs {
    struct pair *at;
    size_t n;
};

/* "$.result[0].code" */
struct path {
    bool is_given;
    struct {
        struct sw_str name; /* NULL: an index */
        uint32_t index;
    } at[PATH_MAX_PARTS];
    size_t n;
};

struct paths {
    struct path *at;
    size_t n;
};

/* ---- sign ---- */

enum encoding { OUT_RAW, OUT_HEX, OUT_HEX_UPPER, OUT_BASE64 };

struct step {
    const struct sw_yaml *written;
    const struct primitive *how;
    struct sw_str word;         /* what stands behind the primitive's name */
    const struct symbol *when;  /* NULL: always */
    const struct symbol *input; /* join, json */
    struct operand data, key;
    struct phrase algorithm, otherwise;
    struct pairs values;
    struct path path;
    enum encoding out;
    struct sw_str separator, equals, except;
    struct sw_str prefix; /* put before (join) or taken away (base64_decode) */
    int64_t count;        /* bytes of random_hex, of hmac's key at least; seconds added to now */
    bool is_plain, is_lower;
};

/* ---- request ---- */

/* A JSON body, built as a structure and serialised: text is never pasted into JSON. */
struct node {
    enum { NODE_TEXT, NODE_NUMBER, NODE_WORD, NODE_OBJECT, NODE_ARRAY, NODE_LIST, NODE_VALUE } kind;
    struct sw_str key;
    struct phrase text;         /* of a word: true, false, null or a number, as written */
    const struct symbol *input; /* list, value */
    struct sw_str prefix;       /* before each item of a list */
    struct node *first, *next;
};

enum body_kind { BODY_NONE, BODY_JSON, BODY_FORM, BODY_RAW, BODY_JSON_VALUE };

struct request {
    struct sw_str method;
    struct phrase url, pinned_key;
    bool is_file; /* `url` is a path */
    struct pairs query, headers;
    struct pairs members; /* of a form; of JSON the plain ones at its top */
    enum body_kind body;
    struct node *json;
    struct phrase raw;
    const struct symbol *value;
    void (*wrap)(struct sw_buf *out, struct sw_str body); /* NULL: as it is */
    sw_time connect_timeout, timeout;
};

/* ---- response ---- */

enum parse { PARSE_JSON, PARSE_TEXT, PARSE_NONE, PARSE_QUERY, PARSE_FORM, PARSE_XML };

struct scalar { /* as written in the profile; plain numbers and words of JSON keep their kind */
    enum sw_json_kind kind;
    struct sw_str text;
};

struct scalars {
    struct scalar *at;
    size_t n;
};

struct condition {
    struct path path;
    enum { TEST_IN, TEST_EXISTS, TEST_MISSING } test;
    struct scalars values;
    regex_t *match; /* on the whole body; NULL: none */
};

struct conditions {
    struct condition *at;
    size_t n;
};

struct class_entry { /* all that is given must hold */
    struct class_entry *next;
    unsigned int class, words;
    struct scalars codes, statuses;
    struct condition condition;
    sw_time wait;
};

struct pick { /* a value of an answer: the first group, or the first path that has one */
    regex_t *match;
    struct paths paths;
};

struct response {
    enum parse parse;
    struct scalars success; /* statuses */
    struct conditions all, any, none;
    struct pick code, id;
    struct {
        struct path items, to, id, code;
        struct scalars ok;
    } each;
    struct class_entry *entries; /* in the order in which they are tried */
    unsigned int otherwise;      /* class of an unknown code */
};

/* ---- limits, retry, inbound ---- */

struct limits {
    struct sw_rate rates[SW_RATES_MAX];
    size_t n_rates;
    sw_time cooldown; /* when rate limited and nobody said for how long */
    size_t max_bytes, max_chars, max_segments, max_body, max_variable;
    bool allows_links; /* in template variables */
    uint32_t concurrency, batch;
    struct phrase account;
};

struct pauses {
    const int64_t *seconds;
    size_t n;
};

enum state { STATE_ACCEPTED, STATE_BUFFERED, STATE_FAILED, STATE_DELIVERED, STATE_READ, STATES };
enum { DOOR_RECEIPTS, DOOR_REPLIES, DOORS };

/* How receipts, or replies, come in. */
struct door {
    enum { DOOR_SHUT, DOOR_CALLED, DOOR_POLLS_ALL, DOOR_POLLS_EACH } how;
    struct phrase path; /* before its last part, which is the gateway's path_token */
    struct phrase given, expected, signed_at; /* verify */
    struct phrase token, key, receiver;       /* envelope */
    int status;
    struct sw_str reply;
    struct request poll;
    struct pauses pauses;

    enum parse parse;
    struct path items;
    struct conditions only;
    struct path id, gateway_id, to, part, parts, state, detail; /* of a receipt */
    struct scalars words[STATES];
    struct paths lists[STATES];
    enum state otherwise;   /* of an unknown word; STATES: refused */
    enum state last;        /* the furthest that it can tell */
    struct path from, text; /* of a reply */
    struct paths dedup;
};

struct profile {
    struct profile *next;
    struct sw_str name;
    bool is_broken, is_sms;
    bool needs_random; /* some step does */
    struct symbol symbols[SYMBOLS_MAX];
    size_t n_symbols;
    uint32_t count[FROM_STEP + 1];      /* symbols by origin */
    const struct symbol *input[INPUTS]; /* NULL: not used */
    const struct symbol *path_token;    /* NULL: nobody calls us */
    struct step steps[STEPS_MAX];
    struct request request, token;
    struct path token_value, token_ttl;
    struct response response;
    struct limits limits;
    struct pauses retry; /* [0] before the first attempt */
    double jitter;
    struct door door[DOORS];
    struct phrase signature, setup;
};

struct pattern { /* every compiled expression, to be freed with the gateways */
    struct pattern *next;
    regex_t compiled;
};

struct sw_gateway {
    struct sw_str name;
    const struct sw_gateways *all; /* whose it is */
    const struct profile *profile;
    struct sw_str *params, *secrets; /* by index; absent: not given */
    struct limits limits;            /* the profile's, with what the configuration says */
    struct sw_str account, pages;
    struct approved *templates;
    struct sw_intern phones, users; /* the same number: the same person */
    double price;
    struct sw_str path[DOORS]; /* absent: none */
    char made_token[33];       /* path_token when none was given */
};

#endif

/* grammar.c - the schema of a gateway profile. Each file is checked against these tables before it
 * is loaded, and `shouwang schema gateway` prints them as JSON Schema. */
#include "load.h"
#include <shouwang/base/i18n.h>

#define WORDS(...)       SW_WORD(((const char *const[]){__VA_ARGS__, NULL}))
#define ONE_OR_MORE(...) __VA_ARGS__, SW_OR(SW_LIST(__VA_ARGS__))
#define ANYTHING         SW_SCALAR, SW_OR(.kind = SW_KEY_MAP, SW_OR(.kind = SW_KEY_LIST))
#define OPERAND          SW_SCALAR, SW_OR(SW_MAP(operand))
#define PATH             SW_TEXT
#define SIZE             SW_INT(1, 1 << 20)
#define SECONDS          SW_INT(1, 86400)
#define TABLE(name)      static const struct sw_keys name = {SW_TABLE(#name, name##_rows)}

/* ---- secrets, parameters and inputs ---- */

static const struct sw_keys needs = {SW_EACH("needs", WORDS("required", "optional"))};
static const struct sw_keys phrases = {SW_EACH("phrases", SW_SCALAR)};

static const struct sw_key param_rows[] = {
    {"required", N_("the configuration has to give it"), SW_BOOL, SW_ONE_OF},
    {"optional", N_("without it, whatever refers to it is left out"), SW_BOOL, SW_ONE_OF},
};
TABLE(param);
static const struct sw_keys params = {SW_EACH("params", SW_SCALAR, SW_OR(SW_MAP(param)))};

/* ---- signing steps ---- */

static const struct sw_keys operand;
static const struct sw_key operand_rows[] = {
    {"body", N_("the bytes of the body"), SW_BOOL, SW_ONE_OF},
    {"ref", N_("the bytes of another step"), SW_TEXT, SW_ONE_OF},
    {"concat", N_("these behind one another"), SW_LIST(OPERAND), SW_ONE_OF},
};
TABLE(operand);

static const struct sw_key coded_rows[] = {
    {"value", N_("what it works on"), OPERAND, SW_MUST},
    {"strip_prefix", N_("taken from its front first"), SW_TEXT},
};
TABLE(coded);

static const struct sw_key step_rows[] = {
    {"text", N_("a text with ${names} in it"), OPERAND, SW_ONE_OF},
    {"concat", N_("these behind one another"), SW_LIST(OPERAND), SW_ONE_OF},
    {"now", N_("the time: unix_s, unix_ms or a form as of strftime, in UTC"), SW_FILLED_TO(64),
     SW_ONE_OF},
    {"random_hex", N_("so many random bytes"), SW_INT(4, 16), SW_ONE_OF},
    {"join", N_("a list, or texts, as one text"), SW_TEXT, SW_OR(SW_LIST(SW_SCALAR)), SW_ONE_OF},
    {"json", N_("a list or JSON as text"), SW_TEXT, SW_ONE_OF},
    {"field", N_("a value of the event, by its path"), PATH, SW_ONE_OF},
    {"map", N_("a text that is looked up in values"), SW_TEXT, SW_ONE_OF},
    {"digest", N_("md5, sha1, sha256 or sm3"), SW_TEXT, SW_ONE_OF},
    {"hmac", N_("md5, sha1, sha256 or sm3"), SW_TEXT, SW_ONE_OF},
    {"base64", N_("what it works on"), OPERAND, SW_ONE_OF},
    {"base64_decode", N_("what it works on"), SW_TEXT, SW_OR(SW_MAP(coded)), SW_ONE_OF},
    {"url_encode", N_("what it works on"), OPERAND, SW_ONE_OF},
    {"canon_query", N_("these parameters of the request, sorted by name"), WORDS("query", "body"),
     SW_ONE_OF},
    {"canon_headers", N_("these headers of the request (a;b), a line each"), SW_TEXT, SW_ONE_OF},
    {"header", N_("a header of the gateway's call"), SW_TEXT, SW_ONE_OF},

    {"when", N_("only when this name has a value"), SW_TEXT},
    {"plus_s", N_("so many seconds later; 28800 for Beijing time"), SW_INT(1, 366 * 86400)},
    {"sep", N_("between two items"), SW_TEXT},
    {"prefix", N_("before each item"), SW_TEXT},
    {"values", N_("what each text becomes"), SW_MAP(phrases)},
    {"else", N_("what all others mean"), SW_SCALAR},
    {"data", N_("what it works on"), OPERAND},
    {"key", N_("the key"), OPERAND},
    {"key_bytes", N_("the key has at least so many bytes"), SW_INT(1, 64)},
    {"out", N_("how the result is written"), SW_WORD(sw_encodings)},
    {"except", N_("the parameter that carries the signature"), SW_TEXT},
    {"equals", N_("between name and value"), SW_TEXT},
    {"plain", N_("values are not percent-encoded"), SW_BOOL},
    {"lower", N_("values in lower case"), SW_BOOL},
};
TABLE(step);
static const struct sw_keys named_step = {SW_EACH("named_step", SW_MAP(step))};

/* ---- request ---- */

static const struct sw_key body_rows[] = {
    {"json", N_("JSON, built as it stands here"), ANYTHING, SW_ONE_OF},
    {"form", N_("names and values; the program encodes them"), SW_MAP(phrases), SW_ONE_OF},
    {"raw", N_("a text with ${names} in it"), SW_TEXT, SW_ONE_OF},
    {"json_value", N_("an input that is JSON, as it is"), SW_TEXT, SW_ONE_OF},
    {"wrap", N_("how the result is written"), WORDS("base64", "utf16")},
};
TABLE(body);

static const struct sw_key request_rows[] = {
    {"method", N_("POST unless it is said"), WORDS("GET", "POST", "PUT", "PATCH")},
    {"url", N_("where it is sent"), SW_TEXT, SW_ONE_OF},
    {"file", N_("the body is written there instead, for a modem's daemon"), SW_TEXT, SW_ONE_OF},
    {"query", N_("names and values; the program encodes them"), SW_MAP(phrases)},
    {"headers", N_("the headers"), SW_MAP(phrases)},
    {"body", N_("the body"), SW_MAP(body)},
    {"pinned_key", N_("sha256//… of the server's key, trusted instead of its certificate"),
     SW_TEXT},
    {"timeout_s", N_("seconds that it may take"), SW_INT(1, 120)},
    {"connect_timeout_s", N_("seconds that it may take"), SW_INT(1, 120)},
    {"follow_redirects",
     N_("redirects are never followed: a signed request belongs to one address"), SW_BOOL},
};
TABLE(request);

static const struct sw_key token_rows[] = {
    {"request", N_("what is sent"), SW_MAP(request), SW_MUST},
    {"value", N_("path of the token in the answer"), PATH, SW_MUST},
    {"ttl", N_("path of the seconds that it lasts"), PATH, SW_MUST},
};
TABLE(token);

/* ---- response ---- */

#define STATUS                                                                                     \
    SW_INT(100, 599), SW_OR(SW_PATTERN("^[1-5](xx|[0-9][0-9])$", N_("a class such as 2xx")))

enum { CONDITION_ROWS = 5 };
static const struct sw_key entry_rows[] = {
    {"path", N_("the value that is looked at"), PATH},
    {"eq", N_("it is this"), SW_SCALAR},
    {"in", N_("it is one of these"), ONE_OR_MORE(SW_SCALAR)},
    {"exists", N_("it is there"), SW_BOOL},
    {"match", N_("a regular expression that the body holds"), SW_TEXT},

    {"code", N_("it is one of these"), ONE_OR_MORE(SW_SCALAR)},
    {"status", N_("the HTTP status"), SW_LIST(STATUS), SW_OR(STATUS)},
    {"wait_s", N_("seconds to wait, unless Retry-After says otherwise"), SECONDS},
};
TABLE(entry);
static const struct sw_keys condition = {"condition", entry_rows, .n = CONDITION_ROWS};

#define CONDITIONS SW_LIST(SW_MAP(condition))
#define CLASS      SW_LIST(SW_WORD(sw_result_words), SW_OR(SW_MAP(entry)))

static const struct sw_key success_rows[] = {
    {"status", N_("the HTTP status"), SW_LIST(STATUS), SW_OR(STATUS), SW_MUST},
    {"all", N_("all of these hold"), CONDITIONS},
    {"any", N_("one of these holds"), CONDITIONS},
    {"none", N_("none of these holds"), CONDITIONS},
};
TABLE(success);

static const struct sw_key classes_rows[] = {
    {"stale_token", N_("a new token is fetched, and it is sent once more"), CLASS},
    {"recipient_limited", N_("too much for this receiver: others need not wait"), CLASS},
    {"rate_limited", N_("too fast: the whole gateway waits"), CLASS},
    {"retry", N_("it is sent again later"), CLASS},
    {"clock", N_("our clock is wrong"), CLASS},
    {"renonce", N_("it is sent again later"), CLASS},
    {"disabled", N_("the gateway is out of order until somebody mends it"), CLASS},
    {"unfit", N_("the gateway will not take this text; the phone may be good"), CLASS},
    {"permanent", N_("this receiver cannot be reached so"), CLASS},
    {"default", N_("what all others mean"), SW_WORD(sw_class_words), SW_MUST},
};
TABLE(classes);

static const struct sw_key regex_rows[] = {
    {"regex", N_("a regular expression with the value in parentheses"), SW_TEXT, SW_MUST},
};
TABLE(regex);

#define PICK PATH, SW_OR(SW_LIST(PATH), SW_OR(SW_MAP(regex)))

static const struct sw_key per_recipient_rows[] = {
    {"items", N_("path of the list; the other paths begin at its entries"), PATH, SW_MUST},
    {"to", N_("path of the phone number"), PATH, SW_MUST},
    {"gateway_id", N_("where the gateway's own id of the message is"), PATH},
    {"code", N_("where the code is"), PATH, SW_MUST},
    {"ok", N_("what success looks like"), ONE_OR_MORE(SW_SCALAR), SW_MUST},
};
TABLE(per_recipient);

static const struct sw_key response_rows[] = {
    {"parse", N_("how it is read"), WORDS("json", "text", "none")},
    {"success", N_("what success looks like"), SW_MAP(success), SW_MUST},
    {"code", N_("where the code is"), PICK},
    {"message_id", N_("where the gateway's own id of the message is"), PICK},
    {"per_recipient", N_("each number has a result of its own"), SW_MAP(per_recipient)},
    {"classes", N_("what each kind of failure means"), SW_MAP(classes), SW_MUST},
};
TABLE(response);

/* ---- limits, retry ---- */

const char *const sw_rate_scopes[] = {"endpoint", "account", "recipient", NULL};
static const struct sw_key rate_rows[] = {
    {"scope", N_("what the gateway counts by"), SW_WORD(sw_rate_scopes)},
    {"count", N_("so many requests at most"), SW_INT(1, 10000), SW_MUST},
    {"window_s", N_("within so many seconds"), SECONDS, SW_MUST},
    {"cooldown_s", N_("seconds to pause when the gateway says it was too much"), SW_INT(1, 3600)},
};
const struct sw_keys sw_rate_keys = {SW_TABLE("rate", rate_rows)};

static const struct sw_key length_rows[] = {
    {"max_bytes", N_("most bytes"), SIZE},
    {"max_chars", N_("most characters"), SIZE},
    {"max_segments", N_("most short messages, the signature counted"), SIZE},
};
TABLE(length);
static const struct sw_keys bytes = {"bytes", &length_rows[0], .n = 1};

static const struct sw_key variable_rows[] = {
    {"max_chars", N_("most characters"), SIZE},
    {"links", N_("true: the provider accepts a web address in it"), SW_BOOL},
};
TABLE(variable);

static const struct sw_key limits_rows[] = {
    {"rate", N_("most requests in a time"), SW_LIST_TO(SW_RATES_MAX, SW_MAP(sw_rate_keys))},
    {"account", N_("what names the account: gateways of one share its rates"), SW_TEXT},
    {"concurrency", N_("most requests under way at once"), SW_INT(1, 1000)},
    {"batch", N_("most receivers of one request"), SW_INT(1, 5000)},
    {"text", N_("how long it may be"), SW_MAP(length)},
    {"body", N_("how long it may be"), SW_MAP(bytes)},
    {"template_var", N_("what a variable of a template may hold"), SW_MAP(variable)},
};
TABLE(limits);

static const struct sw_key retry_rows[] = {
    {"delays_s", N_("seconds before each attempt, 0 first"), SW_LIST_TO(32, SW_INT(0, 86400))},
    {"jitter", N_("by which share they are moved at random"), SW_NUMBER(0, 0.5)},
};
TABLE(retry);

/* ---- delivery reports and replies ---- */

static const struct sw_key poll_rows[] = {
    {"request", N_("what is sent"), SW_MAP(request), SW_MUST},
    {"every_s", N_("asks for all that is new, every so many seconds"), SECONDS, SW_ONE_OF},
    {"after_s", N_("asks about each message, after each of these pauses"), SW_LIST_TO(32, SECONDS),
     SW_ONE_OF},
};
TABLE(poll);

static const struct sw_key verify_rows[] = {
    {"given", N_("the signature of the call"), SW_TEXT, SW_MUST},
    {"expected", N_("what it has to be"), SW_TEXT, SW_MUST},
    {"at", N_("when it was signed (unix_s or unix_ms): within an hour of now"), SW_TEXT},
};
TABLE(verify);

static const struct sw_key envelope_rows[] = {
    {"token", N_("what calls are signed with"), SW_TEXT, SW_MUST},
    {"key", N_("the key"), SW_TEXT, SW_MUST},
    {"receiver", N_("whom they have to be for"), SW_TEXT, SW_MUST},
};
TABLE(envelope);

static const struct sw_key reply_rows[] = {
    {"status", N_("the HTTP status"), SW_INT(200, 299)},
    {"body", N_("the body"), SW_TEXT},
};
TABLE(reply);

static const struct sw_key match_rows[] = {
    {"msg_id", N_("path of our id of the message"), PATH, SW_ONE_OF},
    {"gateway_id", N_("where the gateway's own id of the message is"), PATH, SW_ONE_OF},
    {"to", N_("path of the phone number"), PATH},
    {"part", N_("path of the segment's number, from 1"), PATH},
    {"parts", N_("path of how many segments there are"), PATH},
};
TABLE(match);

static const struct sw_key state_rows[] = {
    {"accepted", N_("the gateway has it"), ONE_OR_MORE(SW_SCALAR)},
    {"buffered", N_("the carrier has it"), ONE_OR_MORE(SW_SCALAR)},
    {"failed", N_("it will not arrive"), ONE_OR_MORE(SW_SCALAR)},
    {"delivered", N_("the phone has it"), ONE_OR_MORE(SW_SCALAR)},
    {"read", N_("it was opened"), ONE_OR_MORE(SW_SCALAR)},

    {"from", N_("the value that is looked at"), PATH, SW_MUST},
    {"else", N_("what all others mean"), SW_WORD(sw_state_words)},
};
TABLE(state);
static const struct sw_keys lists = {"lists", state_rows, .n = STATES};

/* The table below has three groups of rows. `receipts` uses the first two, and `inbound` the last
 * two. */
enum { RECEIPT_ROWS = 4, ENDPOINT_ROWS = 8, REPLY_ROWS = 3 };
static const struct sw_key endpoint_rows[RECEIPT_ROWS + ENDPOINT_ROWS + REPLY_ROWS] = {
    {"match", N_("which message it is about"), SW_MAP(match)},
    {"state", N_("which word means which state"), SW_MAP(state)},
    {"lists", N_("by state, paths of lists of receivers"), SW_MAP(lists)},
    {"code", N_("where the code is"), PATH},

    {"path", N_("the gateway calls us there"), SW_TEXT, SW_ONE_OF},
    {"poll", N_("we ask the gateway"), SW_MAP(poll), SW_ONE_OF},
    {"verify", N_("calls are signed"), SW_MAP(verify)},
    {"envelope", N_("calls are encrypted XML, as those of WeCom"), SW_MAP(envelope)},
    {"parse", N_("how it is read"), WORDS("json", "query", "form")},
    {"items", N_("path of the list; the other paths begin at its entries"), PATH},
    {"only", N_("entries of which these do not hold are passed over"), CONDITIONS},
    {"reply", N_("what we answer"), SW_MAP(reply)},

    {"from", N_("path of who wrote"), PATH, SW_MUST},
    {"text", N_("path of what they wrote"), PATH, SW_MUST},
    {"dedup", N_("paths that together name a reply"), ONE_OR_MORE(PATH), SW_MUST},
};
static const struct sw_keys receipts = {"receipts", endpoint_rows,
                                        .n = RECEIPT_ROWS + ENDPOINT_ROWS};
static const struct sw_keys inbound = {"inbound", endpoint_rows + RECEIPT_ROWS,
                                       .n = ENDPOINT_ROWS + REPLY_ROWS};

/* ---- top-level keys ---- */

static const struct sw_keys variants = {SW_EACH("variants", .kind = SW_KEY_MAP)};

static const struct sw_key profile_rows[] = {
    {"profile", N_("the name of its file"), SW_TEXT, SW_MUST},
    {"version", N_("of this format"), SW_INT(1, 1), SW_MUST},
    {"kind", N_("sms: texts for persons; webhook: events for groups and systems"),
     WORDS("sms", "webhook"), SW_MUST},
    {"secrets", N_("names of what is never shown"), SW_LIST(SW_TEXT), SW_OR(SW_MAP(needs))},
    {"params", N_("what each county sets, with defaults"), SW_MAP(params)},
    {"input", N_("what it needs of a message"), SW_MAP(needs), SW_MUST},
    {"signature", N_("what the provider puts in front of a text: ours is left out"), SW_TEXT},
    {"sign", N_("values that are computed, each with a name"), SW_LIST(SW_MAP(named_step))},
    {"token", N_("how ${token} is fetched"), SW_MAP(token)},
    {"request", N_("what is sent"), SW_MAP(request), SW_MUST},
    {"response", N_("what answers mean"), SW_MAP(response), SW_MUST},
    {"limits", N_("what the gateway allows"), SW_MAP(limits)},
    {"retry", N_("when it is sent again"), SW_MAP(retry)},
    {"receipts", N_("how we hear what became of a message"), SW_MAP(receipts), SW_OR(WORDS("none")),
     SW_MUST},
    {"inbound", N_("how replies reach us"), SW_MAP(inbound), SW_OR(WORDS("none")), SW_MUST},
    {"setup", N_("what is to be written into the gateway's own configuration"), SW_TEXT},
    {"variants", N_("changes to this file that a configuration can choose by name"),
     SW_MAP(variants)},
};
const struct sw_keys sw_profile_keys = {SW_TABLE("profile", profile_rows)};

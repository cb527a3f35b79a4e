/* eval_internal.h - evaluates a gateway profile (the YAML description of a gateway's protocol) for
 * one request, response or callback. Private to delivery/. */
#ifndef DELIVERY_EVAL_INTERNAL_H
#define DELIVERY_EVAL_INTERNAL_H

#include "base/text/xml.h"
#include "profile_internal.h"

/* The cached value of a request's body or of one step in computing its signature. The value is
 * computed on first use. */
struct lazy {
    enum { LAZY_NEW, LAZY_BEGUN, LAZY_DONE } state;
    struct sw_str value;
};

/* The state for evaluating a gateway's profile, either to build one outgoing HTTP request or to
 * read one callback from the gateway. */
struct eval {
    const struct sw_gateway *gw;
    const struct sw_attempt *attempt;
    /* the description of the request being built; NULL while a gateway's callback is evaluated */
    const struct request *request;
    /* the HTTP call received from a gateway; NULL while an outgoing request is built */
    const struct sw_inbound_request *call;
    struct sw_arena *arena;
    struct sw_err err; /* the first failure of this evaluation; later failures are ignored */
    /* a signing step whose definition was found to depend on itself, or NULL */
    const struct step *circular_step;
    struct sw_str input[INPUTS];
    const struct sw_json *event;
    /* the text that the recipient sees, including the sender's name that the SMS provider adds */
    struct sw_str shown;
    size_t segments; /* the number of its SMS segments; 0 if the message is not an SMS */
    struct lazy step[STEPS_MAX], body;
};

/* Records the formatted message as the reason why building a request or reading a callback failed,
 * unless e->err already holds one. Returns ABSENT, the string {NULL, 0} that means "no value". */
struct sw_str sw_eval_fail(struct eval *e, const char *fmt, ...) SW_PRINTF(2, 3);
/* Returns the value of a name that a gateway profile declares: a parameter, secret, message input
 * or signing step. A step is computed if necessary. Returns ABSENT if the name has no value. */
struct sw_str sw_eval_symbol(struct eval *e, const struct symbol *s);
/* Returns a template string of a gateway's profile with each placeholder ${name} replaced by its
 * value. Returns ABSENT (no value) if the profile does not give the string, or if any placeholder
 * has no value. */
struct sw_str sw_eval_string(struct eval *e, const struct template_string *t);
/* Substitutes the names in a template string that is the same for every message, because it uses
 * only ${gateway}, parameters and secrets. The result is in `arena` or borrowed from the
 * gateway. */
struct sw_str sw_eval_constant(const struct sw_gateway *gw, const struct template_string *t,
                               struct sw_arena *arena);
/* Returns the input bytes of a signing step, which is one step that a gateway's profile declares
 * for computing a request's signature. Returns ABSENT (no value) if any piece of that input has no
 * value. */
struct sw_str sw_eval_operand(struct eval *e, const struct operand *o);
/* Returns the value of step number `index` among those that the gateway's profile declares for
 * computing a signature. Each step is computed only once. Records a failure if the step depends on
 * itself. */
struct sw_str sw_eval_step(struct eval *e, uint32_t index);

/* Appends an item to a list. A list is stored as one string in which each item ends with a NUL. */
void sw_list_add(struct sw_buf *list, struct sw_str item);
/* Takes the first item off the list *rest. Returns false if the list is empty. */
bool sw_list_next(struct sw_str *rest, struct sw_str *item);

/* Computes the values that a profile can take from the messages being sent, such as text and phone
 * number, into e->input, and the text as the recipient will see it into e->shown. Checks the
 * gateway's length limits. Failures go to e->err. */
void sw_eval_inputs(struct eval *e);
/* Returns the reason why the gateway cannot address the recipient of `m`, or NULL if it can. */
const char *sw_recipient_error(const struct sw_gateway *gw, const struct sw_message_row *m);
/* Returns the phone number for a gateway's user id, or ABSENT if `users_file` has none. For a
 * gateway without user ids, returns the normalised number. */
struct sw_str sw_phone_of_user(const struct sw_gateway *gw, struct sw_str receiver);

/* Returns the body of the HTTP request that is being built for a gateway, serialising it only once.
 * While a callback from the gateway is evaluated, returns the callback's body instead. */
struct sw_str sw_eval_body(struct eval *e);
/* Returns the request's URL without its query string. */
struct sw_str sw_eval_address(struct eval *e);
/* Writes a list (see sw_list_add()) as a JSON array of strings, with `prefix` before each item. */
void sw_list_json(struct eval *e, struct sw_jw *w, struct sw_str list, struct sw_str prefix);
/* Builds the whole HTTP request in e->arena. Returns false with the reason in e->err. */
bool sw_eval_request(struct eval *e, struct sw_http_request *out);
/* Implements the signing step `canon_query`: returns the request's query or body parameters, sorted
 * by name and joined. Returns ABSENT while a gateway's callback is evaluated. */
struct sw_str sw_canon_query(struct eval *e, const struct step *s);
/* Implements `canon_headers`, a step that a gateway's profile can use to compute a request's
 * signature. Returns one "name:value" line for each HTTP header that the step lists, and records a
 * failure if the request lacks one. Returns ABSENT (no value) while a gateway's callback is
 * evaluated. */
struct sw_str sw_canon_headers(struct eval *e, const struct step *s);

/* Returns the outcome for a gateway's response that is already known to be a failure. The rules
 * under `classes` in the gateway's profile determine the kind of failure. */
struct sw_outcome sw_classify_failure(const struct sw_gateway *gw,
                                      const struct sw_http_result *result, struct sw_arena *arena);
/* Checks whether an outcome means that the gateway rejected the access token. */
bool sw_is_stale_token(const struct sw_outcome *o);
/* Checks whether an outcome means that the gateway rejected the timestamp. */
bool sw_is_wrong_time(const struct sw_outcome *o);
/* Returns the key by which a later delivery report is matched to a sent message (sw_outcome.ref),
 * allocated in `arena`. The key is a hash of the gateway's name and its id for the message, and of
 * `phone` if the gateway's delivery reports name the recipient. */
struct sw_str sw_message_ref(const struct sw_gateway *gw, struct sw_str gateway_id,
                             struct sw_str phone, struct sw_arena *arena);

/* Converts the response to a poll into engine inputs in *out. `about` is the message that was
 * polled, or NULL for a poll of all new entries. Returns true if that message has failed or reached
 * the last state that this gateway can report. */
bool sw_read_polled(const struct sw_gateway *gw, const struct inbound_endpoint *d,
                    const struct sw_message_row *about, const struct sw_http_result *answer,
                    struct sw_arena *arena, struct sw_inbound *out);
/* Wraps `text`, which came from a gateway and could not be understood, in an input that the engine
 * will refuse. Operators then find the text and `why` in the list of refused inputs. Returns that
 * input. */
struct sw_str sw_unread_input(const struct sw_gateway *gw, const char *why, struct sw_str text,
                              struct sw_arena *arena);
/* Verifies the signature of an HTTP callback from a gateway and decrypts its content, if the
 * gateway's profile requires that. Returns the NUL-terminated payload, or ABSENT if verification
 * fails. */
struct sw_str sw_guard_open(struct eval *e, const struct inbound_endpoint *d);
/* Checks that a gateway whose callbacks are encrypted has the token and the AES key that are needed
 * to verify and decrypt them. Returns true if its callbacks are not encrypted. */
bool sw_guard_has_key(struct eval *e, const struct inbound_endpoint *d);
/* Returns the text of the first XML element called `name`, at any depth, or ABSENT if there is
 * none. `root` may be NULL. */
struct sw_str sw_element_text(const struct sw_xml *root, struct sw_str name);

/* Returns the body of a gateway's response in UTF-8, NUL-terminated and in `arena`. */
struct sw_str sw_response_text(const struct sw_gateway *gw, const struct sw_http_result *result,
                               struct sw_arena *arena);
/* Returns the JSON value at `path` below `root`, or NULL if it does not exist. */
const struct sw_json *sw_path_json(const struct path *path, const struct sw_json *root);
/* Returns a JSON string, number or boolean as text. Returns ABSENT for other values and NULL. */
struct sw_str sw_scalar_text(const struct sw_json *v);
/* Returns the decoded value of a query or form parameter, in `arena`, or ABSENT if it is
 * missing. */
struct sw_str sw_query_text(struct sw_str query, const char *name, struct sw_arena *arena);
/* Checks whether a gateway's response or callback meets one condition of the profile. `v` is the
 * value at the condition's JSON path, or NULL if there is none. `body` is the whole NUL-terminated
 * body, which the condition's regular expression is matched against. */
bool sw_condition_holds(const struct condition *c, const struct sw_json *v, const char *body);
/* Checks whether any value in the list is written as `text`, regardless of its JSON type. */
bool sw_scalars_have_text(const struct scalars *list, struct sw_str text);
/* Checks whether `s` contains an ASCII control character. */
bool sw_has_control(struct sw_str s);
/* Checks that `s` is not empty and has only ASCII letters, digits and characters of `others`. */
bool sw_is_made_of(struct sw_str s, const char *others);
/* Checks whether `s` is a Chinese mobile number: 11 digits, starting with 1. */
bool sw_is_mobile(struct sw_str s);
/* Strips the country code (86, +86 or 0086) from a Chinese mobile number. Other numbers are only
 * trimmed. The result points into `number`. */
struct sw_str sw_phone_plain(struct sw_str number);

#endif

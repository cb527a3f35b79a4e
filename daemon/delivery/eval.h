/* eval.h - carrying out a profile for one request, answer or call. Private to delivery. */
#ifndef DELIVERY_EVAL_H
#define DELIVERY_EVAL_H

#include "profile.h"

/* A step, or the body: evaluated when first needed, and once. */
struct lazy {
    enum { LAZY_NEW, LAZY_BEGUN, LAZY_DONE } state;
    struct sw_str value;
};

/* One request of ours, or one call of the gateway's. */
struct eval {
    const struct sw_gateway *gw;
    const struct sw_attempt *attempt;
    const struct request *request;         /* NULL for a call */
    const struct sw_inbound_request *call; /* NULL for a request */
    struct sw_arena *arena;
    struct sw_err err;         /* the first failure */
    const struct step *circle; /* it was that this step needs itself */
    struct sw_str input[INPUTS];
    const struct sw_json *event;
    struct sw_rendered shown;
    struct lazy step[STEPS_MAX], body;
};

/* Returns ABSENT. */
struct sw_str sw_eval_fail(struct eval *e, const char *fmt, ...) SW_PRINTF(2, 3);
struct sw_str sw_eval_symbol(struct eval *e, const struct symbol *s);
struct sw_str sw_eval_phrase(struct eval *e, const struct phrase *t);
struct sw_str sw_eval_constant(const struct sw_gateway *gw, const struct phrase *t,
                               struct sw_arena *arena);
struct sw_str sw_eval_operand(struct eval *e, const struct operand *o);
struct sw_str sw_eval_step(struct eval *e, uint32_t index);

/* A list is one string, each item with a NUL behind it. */
void sw_list_add(struct sw_buf *list, struct sw_str item);
bool sw_list_next(struct sw_str *rest, struct sw_str *item);

/* message.c: e->input and e->shown from the attempt. */
void sw_eval_inputs(struct eval *e);
/* Why the gateway cannot address it; NULL: it can. */
const char *sw_receiver_fault(const struct sw_gateway *gw, const struct sw_message_row *m);
/* What the gateway calls the owner of a phone, and back; absent: it does not know them. */
struct sw_str sw_user_of_phone(const struct sw_gateway *gw, struct sw_str phone);
struct sw_str sw_phone_of_user(const struct sw_gateway *gw, struct sw_str receiver);
/* template.c: the template's inputs for `text`. Returns what the phone will show of it. */
struct sw_str sw_eval_template(struct eval *e, struct sw_str text);

/* request.c */
struct sw_str sw_eval_body(struct eval *e);
struct sw_str sw_eval_address(struct eval *e); /* without the query */
void sw_list_json(struct eval *e, struct sw_jw *w, struct sw_str list, struct sw_str prefix);
/* False: e->err says why not. */
bool sw_eval_request(struct eval *e, struct sw_http_request *out);
/* canon.c */
struct sw_str sw_canon_query(struct eval *e, const struct step *s);
struct sw_str sw_canon_headers(struct eval *e, const struct step *s);

/* response.c: what an answer means that is not what was asked for. */
struct sw_outcome sw_judge_failure(const struct sw_gateway *gw, const struct sw_http_result *result,
                                   struct sw_arena *arena);
bool sw_is_stale_token(const struct sw_outcome *o);
/* See sw_outcome.ref. `phone` counts where the profile's receipts name it. */
struct sw_str sw_message_ref(const struct sw_gateway *gw, struct sw_str gateway_id,
                             struct sw_str phone, struct sw_arena *arena);

/* inbound.c: the answer to a poll, `about` one message or NULL. True: its state is the last that
 * this gateway can tell. */
bool sw_read_polled(const struct sw_gateway *gw, const struct door *d,
                    const struct sw_message_row *about, const struct sw_http_result *answer,
                    struct sw_arena *arena, struct sw_inbound *out);
/* Returns an input that the engine refuses, so that `text` is listed among the refused inputs. */
struct sw_str sw_unread_input(const struct sw_gateway *gw, struct sw_str text,
                              struct sw_arena *arena);
/* guard.c */
/* What the call says, if it is signed as the door wants it; else absent. */
struct sw_str sw_guard_open(struct eval *e, const struct door *d);
bool sw_guard_has_key(struct eval *e, const struct door *d); /* a good one, or it needs none */
/* Text of an element that holds no others; absent: there is none. */
struct sw_str sw_xml_text(struct sw_str xml, struct sw_str name, struct sw_arena *arena);

/* values.c */
/* The value at `path` below `root`, NULL: not there. */
const struct sw_json *sw_path_json(const struct path *path, const struct sw_json *root);
/* A text, number or truth as text; else absent. */
struct sw_str sw_scalar_text(const struct sw_json *v);
struct sw_str sw_query_text(struct sw_str query, const char *name, struct sw_arena *arena);
/* `v`: what stands at its path; `body`: the whole, with a NUL behind it. */
bool sw_condition_holds(const struct condition *c, const struct sw_json *v, const char *body);
bool sw_scalars_have_text(const struct scalars *list, struct sw_str text);
bool sw_has_control(struct sw_str s);
/* Not empty, and only ASCII letters, digits and characters of `others`. */
bool sw_is_made_of(struct sw_str s, const char *others);
bool sw_is_mobile(struct sw_str s);
/* "8613800138000", "+86 …", "0086…" to the 11 digits of a mobile; other numbers as they are. */
struct sw_str sw_phone_plain(struct sw_str number);

#endif

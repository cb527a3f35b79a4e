/* response.c - loads the `response` block of a profile and classifies responses with it.
 *
 * A response is a success only if its status matches and, unless the profile has `parse: none`, its
 * body meets the profile's conditions. An empty or unreadable body and an undeclared code then
 * never count as success. Failures are matched against the classes in a fixed order, so that
 * "310000 with the word timestamp" can mean a wrong clock while 310000 alone means a wrong key. */
#include "base/crypto/crypt.h"
#include "base/text/i18n.h"
#include "service/delivery/eval_internal.h"
#include "service/delivery/load_internal.h"

/* Default and maximum time, in seconds, to wait after a gateway has reported a failure. The maximum
 * can be this low because one request an hour harms no gateway. */
enum { WAIT_USUAL = 60, WAIT_MAX = 3600 };
enum { CODE_SHOWN = 64, ERROR_SHOWN = 160, REF_LETTERS = 16 };

const char *const sw_parse_words[] = {"json", "text", "none", "query", "form", NULL};

enum { WORD_TIMEOUT = 1, WORD_REFUSED = 2, WORD_EMPTY = 4, WORD_UNREADABLE = 8, WORD_ANY = 16 };
const char *const sw_result_words[] = {"timeout",    "refused", "empty_body",
                                       "unreadable", "any",     NULL};

/* The classes into which a profile sorts a gateway's error responses, in the order in which a
 * response is tested against them. */
enum {
    STALE_TOKEN,
    RECIPIENT_LIMITED,
    RATE_LIMITED,
    RETRY,
    CLOCK,
    RENONCE,
    DISABLED,
    UNFIT,
    PERMANENT
};
const char *const sw_class_words[CLASSES + 1] = {
    "stale_token", "recipient_limited", "rate_limited", "retry",    "clock",
    "renonce",     "disabled",          "unfit",        "permanent"};
static const enum sw_answer answers[CLASSES] = {
    /* A rejected access token is normally replaced at once. This entry applies only if the gateway
     * rejects the new token too. */
    [STALE_TOKEN] = SW_ANSWER_RETRY,
    [RECIPIENT_LIMITED] = SW_ANSWER_RECIPIENT_LIMITED,
    [RATE_LIMITED] = SW_ANSWER_RATE_LIMITED,
    [RETRY] = SW_ANSWER_RETRY,
    /* the gateway rejects our timestamp, so an administrator must correct the server's clock */
    [CLOCK] = SW_ANSWER_DISABLED,
    /* The gateway rejected the request's nonce (a random value for one use). A retry will have a
     * new one. */
    [RENONCE] = SW_ANSWER_RETRY,
    [DISABLED] = SW_ANSWER_DISABLED,
    [UNFIT] = SW_ANSWER_UNFIT,
    [PERMANENT] = SW_ANSWER_PERMANENT,
};

/* ---- loading ------------------------------------------------------------------------------ */

static void load_success(struct profile_loader *l, const struct sw_yaml *y, struct response *r)
{
    sw_load_scalars(l, sw_yaml_get(y, "status"), &r->success);
    sw_load_conditions(l, sw_yaml_get(y, "all"), &r->all);
    sw_load_conditions(l, sw_yaml_get(y, "any"), &r->any);
    sw_load_conditions(l, sw_yaml_get(y, "none"), &r->none);
    if (r->parse != PARSE_NONE && r->all.n + r->any.n == 0)
        LOAD_ERROR(l, y->at,
                   _("success: say in all or any what the answer must hold; many gateways answer "
                     "200 to a failure (parse: none if the status is really everything)"));
}

static void load_pick(struct profile_loader *l, const struct sw_yaml *y, struct pick *out)
{
    const struct sw_yaml *regex = sw_yaml_get(y, "regex");

    if (regex == NULL) {
        sw_load_paths(l, y, &out->paths);
        return;
    }
    out->match = sw_load_pattern(l, regex, 0);
    if (out->match != NULL && out->match->re_nsub < 1)
        LOAD_ERROR(l, regex->at, _("regex: put the code in parentheses"));
}

static void load_entry(struct profile_loader *l, const struct sw_yaml *y, struct class_entry *out)
{
    if (y->kind == SW_YSCALAR) {
        out->words = 1U << sw_tree_word(y, sw_result_words);
        return;
    }
    sw_load_scalars(l, sw_yaml_get(y, "code"), &out->codes);
    sw_load_scalars(l, sw_yaml_get(y, "status"), &out->statuses);
    sw_load_condition(l, y, &out->condition);
    out->wait = sw_tree_int(y, "wait_s", 0) * SW_SECOND;
}

static void load_classes(struct profile_loader *l, const struct sw_yaml *map, struct response *r)
{
    struct class_entry **tail = &r->entries;

    for (unsigned int i = 0; i < CLASSES; i++) {
        const struct sw_yaml *list = sw_yaml_get(map, sw_class_words[i]);

        for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
            *tail = SW_ARENA_NEW(l->keep, struct class_entry);
            (*tail)->class = i;
            load_entry(l, y, *tail);
            tail = &(*tail)->next;
        }
    }
    r->otherwise = sw_tree_word(sw_yaml_get(map, "default"), sw_class_words);
}

static void refuse_paths(struct profile_loader *l, const struct sw_yaml *y)
{
    if (y->kind == SW_YSCALAR && sw_str_starts(y->text, SW_STR("$.")))
        LOAD_ERROR(l, y->at, _("a path needs parse: json"));
    for (y = y->first; y != NULL; y = y->next)
        refuse_paths(l, y);
}

void sw_load_response(struct profile_loader *l, const struct sw_yaml *y)
{
    const struct sw_yaml *each = sw_yaml_get(y, "per_recipient");
    struct response *r = &l->p->response;

    r->parse = sw_tree_word(sw_yaml_get(y, "parse"), sw_parse_words);
    if (r->parse != PARSE_JSON)
        refuse_paths(l, y);
    load_pick(l, sw_yaml_get(y, "code"), &r->code);
    load_pick(l, sw_yaml_get(y, "message_id"), &r->id);
    load_success(l, sw_yaml_get(y, "success"), r);
    load_classes(l, sw_yaml_get(y, "classes"), r);
    sw_load_path(l, sw_yaml_get(each, "items"), &r->each.items);
    sw_load_path(l, sw_yaml_get(each, "to"), &r->each.to);
    sw_load_path(l, sw_yaml_get(each, "gateway_id"), &r->each.id);
    sw_load_path(l, sw_yaml_get(each, "code"), &r->each.code);
    sw_load_scalars(l, sw_yaml_get(each, "ok"), &r->each.ok);
}

/* ---- parsing a response ------------------------------------------------------------------- */

struct answer {
    const struct sw_gateway *gw;
    const struct sw_http_result *result;
    /* the parsed response body; NULL if the body is not JSON or the profile does not parse it */
    struct sw_json *tree;
    struct sw_str body;     /* in UTF-8, NUL-terminated */
    struct sw_str code, id; /* the gateway's result code and message id; empty if missing */
};

static struct sw_str pick(const struct pick *p, const struct answer *a)
{
    struct sw_str value = ABSENT;
    regmatch_t group[2];

    if (p->match != NULL && regexec(p->match, a->body.p, 2, group, 0) == 0 && group[1].rm_so >= 0)
        return (struct sw_str){a->body.p + group[1].rm_so,
                               (size_t)(group[1].rm_eo - group[1].rm_so)};
    for (size_t i = 0; i < p->paths.n && value.n == 0; i++) {
        const struct sw_json *v = sw_path_json(&p->paths.at[i], a->tree);

        if (v != NULL && (v->kind == SW_JNUMBER || v->kind == SW_JSTRING))
            value = v->text;
    }
    return value;
}

struct sw_str sw_response_text(const struct sw_gateway *gw, const struct sw_http_result *result,
                               struct sw_arena *arena)
{
    return sw_charset_text(sw_arena_str(arena, result->body),
                           sw_charset_declared(result->content_type, gw->charset), arena);
}

static struct answer read_answer(const struct sw_gateway *gw, const struct sw_http_result *result,
                                 struct sw_arena *arena)
{
    const struct response *r = &gw->profile->response;
    struct answer a = {.gw = gw, .result = result, .body = SW_STR("")};

    if (result->end != SW_HTTP_ANSWERED)
        return a;
    a.body = sw_response_text(gw, result, arena);
    if (r->parse == PARSE_JSON && sw_json_parse(arena, a.body, &a.tree, NULL) != SW_OK)
        a.tree = NULL;
    a.code = pick(&r->code, &a);
    a.id = pick(&r->id, &a);
    return a;
}

/* Checks whether the list contains the status, either exactly ("200") or as a class ("2xx"). */
static bool has_status(const struct scalars *list, int status)
{
    char digits[] = {(char)('0' + status / 100), (char)('0' + status / 10 % 10),
                     (char)('0' + status % 10), '\0'};

    return sw_scalars_have_text(list, sw_str(digits)) ||
           sw_scalars_have_text(list, sw_str((char[]){digits[0], 'x', 'x', '\0'}));
}

static bool holds(const struct condition *c, const struct answer *a)
{
    return sw_condition_holds(c, sw_path_json(&c->path, a->tree), a->body.p);
}

static size_t count_holding(const struct conditions *list, const struct answer *a)
{
    size_t n = 0;

    for (size_t i = 0; i < list->n; i++)
        n += holds(&list->at[i], a);
    return n;
}

/* Returns WORD_* flags that say what is wrong with a gateway's response: the request was not sent
 * (WORD_REFUSED), no response came (WORD_TIMEOUT), or the body is empty or not the expected JSON.
 * Returns 0 if there is a usable body. */
static unsigned int words_of(const struct answer *a)
{
    if (a->result->end != SW_HTTP_ANSWERED)
        return a->result->end == SW_HTTP_NOT_SENT ? WORD_REFUSED : WORD_TIMEOUT;
    return (a->result->body.n == 0 ? WORD_EMPTY : 0U) |
           (a->gw->profile->response.parse == PARSE_JSON && a->tree == NULL ? WORD_UNREADABLE : 0U);
}

static bool is_success(const struct response *r, const struct answer *a)
{
    if (a->result->end != SW_HTTP_ANSWERED || !has_status(&r->success, a->result->status))
        return false;
    return r->parse == PARSE_NONE ||
           (words_of(a) == 0 && count_holding(&r->all, a) == r->all.n &&
            count_holding(&r->none, a) == 0 && (r->any.n == 0 || count_holding(&r->any, a) > 0));
}

/* ---- outcomes ----------------------------------------------------------------------------- */

static bool is_entry(const struct class_entry *entry, const struct answer *a)
{
    if (entry->words != 0)
        return (entry->words & (words_of(a) | WORD_ANY)) != 0;
    return a->result->end == SW_HTTP_ANSWERED &&
           (entry->codes.n == 0 ||
            (a->code.n > 0 && sw_scalars_have_text(&entry->codes, a->code))) &&
           (entry->statuses.n == 0 || has_status(&entry->statuses, a->result->status)) &&
           holds(&entry->condition, a);
}

/* Returns how long to wait after a failure, in microseconds. `wait` is the profile's `wait_s` for
 * this failure, or 0. Retry-After overrides it, except for a per-recipient limit. */
static sw_time wait_for(const struct answer *a, enum sw_answer answer, sw_time wait)
{
    sw_time cooldown = a->gw->limits.cooldown;
    int64_t seconds = wait / SW_SECOND;
    int64_t asked;

    if (answer == SW_ANSWER_RECIPIENT_LIMITED)
        return wait > 0 ? wait : WAIT_USUAL * SW_SECOND;
    if (answer != SW_ANSWER_RETRY && answer != SW_ANSWER_RATE_LIMITED)
        return 0;
    if (sw_str_int(a->result->retry_after, &asked) && asked > 0)
        seconds = asked;
    if (seconds == 0 && answer == SW_ANSWER_RATE_LIMITED)
        seconds = cooldown > 0 ? cooldown / SW_SECOND : WAIT_USUAL;
    return (seconds < WAIT_MAX ? seconds : WAIT_MAX) * SW_SECOND;
}

static struct sw_str describe(const struct answer *a, struct sw_arena *arena)
{
    struct sw_str shown;

    if (a->result->end != SW_HTTP_ANSWERED)
        return sw_safe_text(a->gw, arena, sw_str(a->result->error), ERROR_SHOWN);
    if (a->code.n == 0)
        return sw_arena_printf(arena, "HTTP %d", a->result->status);
    shown = sw_safe_text(a->gw, arena, a->code, CODE_SHOWN);
    return sw_arena_printf(arena, _("HTTP %d, code %.*s"), a->result->status, SW_STR_ARG(shown));
}

static struct sw_outcome outcome(const struct answer *a, enum sw_answer answer, const char *class,
                                 struct sw_arena *arena)
{
    return (struct sw_outcome){answer,
                               class,
                               a->result->end,
                               .took = a->result->took,
                               .detail = describe(a, arena),
                               .response_body = a->body};
}

static struct sw_outcome failure(const struct answer *a, struct sw_arena *arena)
{
    const struct response *r = &a->gw->profile->response;
    const struct class_entry *entry = r->entries;
    unsigned int class = a->result->end == SW_HTTP_ANSWERED ? r->otherwise : RETRY;
    struct sw_outcome o;

    while (entry != NULL && !is_entry(entry, a))
        entry = entry->next;
    if (entry != NULL)
        class = entry->class;
    o = outcome(a, answers[class], sw_class_words[class], arena);
    o.wait = wait_for(a, o.answer, entry == NULL ? 0 : entry->wait);
    return o;
}

struct sw_outcome sw_classify_failure(const struct sw_gateway *gw,
                                      const struct sw_http_result *result, struct sw_arena *arena)
{
    struct answer a = read_answer(gw, result, arena);

    return failure(&a, arena);
}

bool sw_is_wrong_time(const struct sw_outcome *o)
{
    return o->class == sw_class_words[CLOCK];
}

bool sw_is_stale_token(const struct sw_outcome *o)
{
    return o->class == sw_class_words[STALE_TOKEN];
}

/* Returns a hash of the gateway's name and its id for a message, by which delivery reports are
 * matched to the message. The hash is written in letters, because digits that look like a phone or
 * identity number would be pseudonymised when the input is logged. */
struct sw_str sw_message_ref(const struct sw_gateway *gw, struct sw_str gateway_id,
                             struct sw_str phone, struct sw_arena *arena)
{
    char *letters = sw_arena_zalloc(arena, REF_LETTERS + 1);
    unsigned char digest[SW_DIGEST_MAX];
    struct sw_buf all = {0};

    sw_list_add(&all, gw->name);
    sw_list_add(&all, gateway_id);
    if (gw->profile->endpoint[ENDPOINT_RECEIPTS].to.is_given)
        sw_list_add(&all, sw_phone_plain(phone));
    sw_digest("sha256", sw_buf_move(&all, arena), digest);
    for (size_t i = 0; i < REF_LETTERS; i++)
        letters[i] = (char)('a' + digest[i] % 16);
    return sw_str(letters);
}

static struct sw_outcome accepted(const struct answer *a, struct sw_str phone,
                                  struct sw_arena *arena)
{
    struct sw_outcome o = outcome(a, SW_ANSWER_ACCEPTED, "accepted", arena);

    o.gateway_id = a->id;
    if (a->id.n > 0 && a->gw->profile->endpoint[ENDPOINT_RECEIPTS].gateway_id.is_given)
        o.ref = sw_message_ref(a->gw, a->id, phone, arena);
    return o;
}

/* Looks for a result for the recipient `phone` in the response to a batch. If there is one, stores
 * its result code and message id in `a` and returns true. */
static bool narrow_to(struct answer *a, struct sw_str phone)
{
    const struct response *r = &a->gw->profile->response;
    const struct sw_json *items = sw_path_json(&r->each.items, a->tree);

    for (const struct sw_json *v = items == NULL ? NULL : items->first; v != NULL; v = v->next) {
        if (!sw_str_eq(sw_phone_plain(sw_scalar_text(sw_path_json(&r->each.to, v))), phone))
            continue;
        a->code = sw_scalar_text(sw_path_json(&r->each.code, v));
        if (r->each.id.is_given)
            a->id = sw_scalar_text(sw_path_json(&r->each.id, v));
        return true;
    }
    return false;
}

static struct sw_outcome classify_one(struct answer a, struct sw_str phone, bool is_alone,
                                      struct sw_arena *arena)
{
    const struct response *r = &a.gw->profile->response;
    struct sw_outcome o;

    if (narrow_to(&a, phone))
        return sw_scalars_have_text(&r->each.ok, a.code) ? accepted(&a, phone, arena)
                                                         : failure(&a, arena);
    /* If a successful response lists results per recipient but omits this one, retry the
     * message. */
    if (is_success(r, &a))
        return r->each.items.is_given ? outcome(&a, SW_ANSWER_RETRY, "retry", arena)
                                      : accepted(&a, phone, arena);
    o = failure(&a, arena);
    if (!is_alone && (o.answer == SW_ANSWER_PERMANENT || o.answer == SW_ANSWER_RECIPIENT_LIMITED))
        /* The gateway rejected a request with several messages without saying which recipient is at
         * fault, so each message is retried alone. */
        return outcome(&a, SW_ANSWER_RETRY, "batch", arena);
    return o;
}

void sw_gateway_classify(const struct sw_gateway *gw, const struct sw_attempt *attempt,
                         const struct sw_http_result *result, struct sw_arena *arena,
                         struct sw_outcome *each)
{
    struct answer a = read_answer(gw, result, arena);

    for (size_t i = 0; i < attempt->n; i++)
        each[i] = classify_one(a, attempt->m[i]->to, attempt->n == 1, arena);
}

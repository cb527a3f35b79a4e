/* request.c - loads the `request` block of a profile and builds an HTTP request from it.
 *
 * The body is serialised once per attempt and cached, so the bytes that are signed are the bytes
 * that are sent. Query values are percent-encoded exactly once. In the URL, literals and configured
 * parameters are inserted unchanged, and all other values are encoded. */
#include "base/crypto/crypt.h"
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "base/text/utf8.h"
#include "service/delivery/eval_internal.h"
#include "service/delivery/http.h"
#include "service/delivery/load_internal.h"

/* ---- loading ------------------------------------------------------------------------------ */

static void check_header_name(struct profile_loader *l, const struct sw_yaml *y)
{
    if (!sw_is_made_of(y->key, "-_"))
        LOAD_ERROR(l, y->key_at, _("%.*s is no name of a header"), SW_STR_ARG(y->key));
    if (sw_str_is(y->key, "Content-Length") || sw_str_is(y->key, "Transfer-Encoding"))
        LOAD_ERROR(l, y->key_at, _("%.*s is set by the program"), SW_STR_ARG(y->key));
}

static bool is_json_word(struct sw_str s)
{
    double d;

    return sw_str_is(s, "true") || sw_str_is(s, "false") || sw_str_is(s, "null") ||
           sw_double_parse(s, &d);
}

static struct node *load_node(struct profile_loader *l, const struct sw_yaml *y);

/* Loads a placeholder in a gateway profile's template for the JSON request body. {list: mobiles,
 * prefix: "+86"} inserts a named list, and {value: event} a single named value. Returns false if
 * the YAML map is neither, and so is an ordinary JSON object. */
static bool load_directive(struct profile_loader *l, const struct sw_yaml *y, struct node *node)
{
    static const char *const keys[] = {"list", "value", "prefix"};
    const struct sw_yaml *name = sw_yaml_get(y, "list");

    node->kind = name != NULL ? NODE_LIST : NODE_VALUE;
    if (name == NULL)
        name = sw_yaml_get(y, "value");
    if (name == NULL || name->kind != SW_YSCALAR)
        return false;
    sw_load_keys(l, y, keys, SW_COUNTOF(keys));
    node->input = sw_load_symbol(l, name, name->text, 0);
    if (node->input != NULL && (node->input->shape == SHAPE_LIST) != (node->kind == NODE_LIST))
        LOAD_ERROR(l, name->at,
                   node->kind == NODE_LIST ? _("%s is no list") : _("%s is a list; use list"),
                   name->text.p);
    if (node->input != NULL && node->input->shape == SHAPE_RAW)
        LOAD_ERROR(l, name->at, _("%s is binary and cannot be used in JSON"), name->text.p);
    node->prefix = sw_arena_str(l->keep, sw_tree_text(y, "prefix"));
    return true;
}

static void load_children(struct profile_loader *l, const struct sw_yaml *y, struct node *parent)
{
    struct node **tail = &parent->first;

    for (const struct sw_yaml *c = y->first; c != NULL; c = c->next) {
        *tail = load_node(l, c);
        (*tail)->key = c->key;
        tail = &(*tail)->next;
    }
}

static struct node *load_node(struct profile_loader *l, const struct sw_yaml *y)
{
    struct node *node = SW_ARENA_NEW(l->keep, struct node);
    const struct sw_yaml *number = sw_yaml_get(y, "integer");

    if (y->kind == SW_YSCALAR) {
        node->kind = y->plain && is_json_word(y->text) ? NODE_WORD : NODE_TEXT;
        sw_load_string(l, y, &node->text);
    } else if (number != NULL && number->kind == SW_YSCALAR && y->count == 1) {
        node->kind = NODE_NUMBER;
        sw_load_string(l, number, &node->text);
    } else if (y->kind == SW_YLIST) {
        node->kind = NODE_ARRAY;
        load_children(l, y, node);
    } else if (!load_directive(l, y, node)) {
        node->kind = NODE_OBJECT;
        load_children(l, y, node);
    }
    return node;
}

static void load_json(struct profile_loader *l, const struct sw_yaml *y, struct request *r)
{
    r->json = load_node(l, y);
    r->members.at = SW_ARENA_ARRAY(l->keep, struct pair, y->count);
    for (const struct node *c = r->json->first; c != NULL; c = c->next)
        r->members.at[r->members.n++] = (struct pair){c->key, c->text};
}

/* Appends UTF-8 text as big-endian UTF-16 with a byte order mark. */
static void put_utf16(struct sw_buf *out, struct sw_str text)
{
    size_t at = 0;

    for (int32_t c = 0xfeff; c >= 0; c = sw_utf8_next(text, &at)) {
        if (c > 0xffff) {
            int32_t high = 0xd800 + ((c - 0x10000) >> 10);

            sw_buf_put(out, (char[]){(char)(high >> 8), (char)high}, 2);
            c = 0xdc00 + (c & 0x3ff);
        }
        sw_buf_put(out, (char[]){(char)(c >> 8), (char)c}, 2);
    }
}

static void load_body(struct profile_loader *l, const struct sw_yaml *map, struct request *r)
{
    for (const struct sw_yaml *y = map == NULL ? NULL : map->first; y != NULL; y = y->next) {
        if (sw_str_is(y->key, "wrap")) {
            r->wrap = sw_str_is(y->text, "base64") ? sw_base64_put : put_utf16;
        } else if (sw_str_is(y->key, "json")) {
            r->body = BODY_JSON;
            load_json(l, y, r);
        } else if (sw_str_is(y->key, "form")) {
            r->body = BODY_FORM;
            sw_load_pairs(l, y, &r->members);
        } else if (sw_str_is(y->key, "raw")) {
            r->body = BODY_RAW;
            sw_load_string(l, y, &r->raw);
        } else {
            r->body = BODY_JSON_VALUE;
            r->value = sw_load_symbol(l, y, y->text, 0);
            if (r->value != NULL && r->value->shape != SHAPE_JSON)
                LOAD_ERROR(l, y->at, _("json_value: %s is not JSON"), y->text.p);
        }
    }
}

void sw_load_request(struct profile_loader *l, const struct sw_yaml *y, struct request *r)
{
    const struct sw_yaml *headers = sw_yaml_get(y, "headers");

    r->method = sw_yaml_get(y, "method") == NULL ? SW_STR("POST") : sw_tree_text(y, "method");
    r->is_file = sw_yaml_get(y, "file") != NULL;
    sw_load_string(l, sw_yaml_get(y, r->is_file ? "file" : "url"), &r->url);
    sw_load_constant(l, sw_yaml_get(y, "pinned_key"), &r->pinned_key);
    sw_load_pairs(l, sw_yaml_get(y, "query"), &r->query);
    sw_load_pairs(l, headers, &r->headers);
    for (const struct sw_yaml *h = headers == NULL ? NULL : headers->first; h != NULL; h = h->next)
        check_header_name(l, h);
    load_body(l, sw_yaml_get(y, "body"), r);
    r->timeout = sw_tree_int(y, "timeout_s", 20) * SW_SECOND;
    r->connect_timeout = sw_tree_int(y, "connect_timeout_s", 5) * SW_SECOND;
}

/* ---- the body ----------------------------------------------------------------------------- */

static void put_key(struct sw_jw *w, const struct node *node)
{
    if (w->depth > 0 && !w->is_array[w->depth - 1])
        sw_jw_key_str(w, node->key);
}

void sw_list_json(struct eval *e, struct sw_jw *w, struct sw_str list, struct sw_str prefix)
{
    sw_jw_array(w);
    for (struct sw_str item; sw_list_next(&list, &item);)
        sw_jw_str(w, sw_arena_printf(e->arena, "%.*s%.*s", SW_STR_ARG(prefix), SW_STR_ARG(item)));
    sw_jw_end(w);
}

/* Evaluates a leaf of the template for a gateway request's JSON body, and writes its key and value
 * to `w`. Writes nothing if the value is absent. */
static void put_value(struct eval *e, struct sw_jw *w, const struct node *node)
{
    struct sw_str value =
        node->input == NULL ? sw_eval_string(e, &node->text) : sw_eval_symbol(e, node->input);
    int64_t number = 0;

    if (value.p == NULL)
        return;
    if (node->kind == NODE_NUMBER && !sw_str_int(value, &number))
        sw_eval_fail(e, _("%.*s has to be a whole number"), SW_STR_ARG(node->key));
    put_key(w, node);
    if (node->kind == NODE_LIST)
        sw_list_json(e, w, value, node->prefix);
    else if (node->kind == NODE_NUMBER)
        sw_jw_int(w, number);
    else if (node->kind == NODE_WORD || (node->input != NULL && node->input->shape == SHAPE_JSON))
        sw_jw_raw(w, value);
    else
        sw_jw_str(w, value);
}

static void put_node(struct eval *e, struct sw_jw *w, const struct node *node)
{
    if (node->kind != NODE_OBJECT && node->kind != NODE_ARRAY) {
        put_value(e, w, node);
        return;
    }
    put_key(w, node);
    if (node->kind == NODE_OBJECT)
        sw_jw_object(w);
    else
        sw_jw_array(w);
    for (const struct node *c = node->first; c != NULL; c = c->next)
        put_node(e, w, c);
    sw_jw_end(w);
}

/* Appends the pairs as percent-encoded name=value&…, omitting absent values. */
static void put_coded(struct eval *e, const struct pairs *pairs, struct sw_buf *out)
{
    bool is_first = out->n == 0;

    for (size_t i = 0; i < pairs->n; i++) {
        struct sw_str value = sw_eval_string(e, &pairs->at[i].value);

        if (value.p == NULL)
            continue;
        if (!is_first)
            sw_buf_char(out, '&');
        is_first = false;
        sw_url_encode(out, pairs->at[i].name);
        sw_buf_char(out, '=');
        sw_url_encode(out, value);
    }
}

struct sw_str sw_eval_body(struct eval *e)
{
    const struct request *r = e->request;
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};

    if (r == NULL)
        return e->call->body;
    if (e->body.state == LAZY_DONE)
        return e->body.value;
    switch (r->body) {
    case BODY_NONE: break;
    case BODY_JSON: put_node(e, &w, r->json); break;
    case BODY_FORM: put_coded(e, &r->members, &out); break;
    case BODY_RAW: sw_buf_str(&out, sw_eval_string(e, &r->raw)); break;
    case BODY_JSON_VALUE: sw_buf_str(&out, sw_eval_symbol(e, r->value)); break;
    }
    if (r->wrap != NULL)
        r->wrap(&out, sw_buf_move(&out, e->arena));
    e->body = (struct lazy){LAZY_DONE, sw_buf_move(&out, e->arena)};
    return e->body.value;
}

/* ---- address and headers ------------------------------------------------------------------ */

struct sw_str sw_eval_address(struct eval *e)
{
    const struct template_string *t = &e->request->url;
    struct sw_buf out = {0};

    for (size_t i = 0; i < t->n; i++) {
        const struct symbol *s = t->at[i].symbol;
        struct sw_str part = s == NULL ? t->at[i].literal : sw_eval_symbol(e, s);

        if (s == NULL || s->from == FROM_PARAM)
            sw_buf_str(&out, part);
        else
            sw_url_encode(&out, part);
    }
    return sw_buf_move(&out, e->arena);
}

static bool is_address(struct sw_str url)
{
    if (!sw_str_drop_front(&url, "http://") && !sw_str_drop_front(&url, "https://"))
        return false;
    return url.n > 0 && url.p[0] != '/' && url.p[0] != '?' && url.p[0] != ':' &&
           !sw_has_control(url) && !sw_str_has(url, " ");
}

static struct sw_str eval_url(struct eval *e, const struct request *r)
{
    struct sw_str url = sw_eval_address(e);
    struct sw_buf query = {0};

    if (r->is_file)
        return sw_str_starts(url, SW_STR("/"))
                   ? url
                   : sw_eval_fail(e, _("the file's path does not begin with /"));
    if (!is_address(url))
        return sw_eval_fail(e, _("the address is not http://host… or https://host…"));
    put_coded(e, &r->query, &query);
    if (query.n > 0)
        url = sw_arena_printf(e->arena, "%s%c%s", url.p, strchr(url.p, '?') == NULL ? '?' : '&',
                              query.p);
    sw_buf_free(&query);
    return url;
}

static void eval_headers(struct eval *e, const struct pairs *pairs, struct sw_http_request *out)
{
    struct sw_http_header *headers = SW_ARENA_ARRAY(e->arena, struct sw_http_header, pairs->n);

    for (size_t i = 0; i < pairs->n; i++) {
        struct sw_str value = sw_eval_string(e, &pairs->at[i].value);

        if (value.p == NULL)
            continue;
        if (sw_has_control(value))
            sw_eval_fail(e, _("the header %.*s would hold a control character"),
                         SW_STR_ARG(pairs->at[i].name));
        headers[out->n_headers++] = (struct sw_http_header){pairs->at[i].name, value};
    }
    out->headers = headers;
}

/* ---- the whole request -------------------------------------------------------------------- */

bool sw_eval_request(struct eval *e, struct sw_http_request *out)
{
    const struct request *r = e->request;

    *out = (struct sw_http_request){.method = r->method,
                                    .proxy = e->gw->proxy,
                                    .connect_timeout = r->connect_timeout,
                                    .timeout = r->timeout};
    sw_eval_inputs(e);
    if (e->err.code != SW_OK)
        return false;
    out->body = sw_eval_body(e);
    if (out->body.n > e->gw->limits.max_body)
        sw_eval_fail(e, _("the request has %zu bytes; this gateway takes %zu"), out->body.n,
                     e->gw->limits.max_body);
    out->url = eval_url(e, r);
    out->pinned_key = sw_eval_string(e, &r->pinned_key);
    if (out->pinned_key.n > 0 && !(sw_str_starts(out->pinned_key, SW_STR("sha256//")) &&
                                   sw_str_starts(out->url, SW_STR("https:"))))
        sw_eval_fail(e, _("pinned_key is sha256//… and needs an address with https"));
    eval_headers(e, &r->headers, out);
    return e->err.code == SW_OK;
}

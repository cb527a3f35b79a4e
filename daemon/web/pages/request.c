/* request.c - creates a request and reads its form fields as checked UTF-8 text. */
#include "request.h"
#include <shouwang/base/url.h>
#include <shouwang/base/utf8.h>

/* Returns a NUL-terminated copy, or an empty string if the bytes contain NUL or are not UTF-8. */
static struct sw_str text_of(struct sw_request *r, struct sw_str bytes)
{
    struct sw_str s = sw_arena_str(&r->call->arena, bytes);

    return strlen(s.p) == s.n && sw_utf8_check(s) == s.n ? s : SW_STR("");
}

struct sw_request *sw_request_new(struct sw_pages *p, struct sw_call *call, struct sw_exchange *x,
                                  const struct sw_http_incoming *in)
{
    struct sw_request *r = SW_ARENA_NEW(&call->arena, struct sw_request);
    sw_time offset;

    *r = (struct sw_request){.pages = p, .call = call, .x = x, .status = 200};
    r->path = text_of(r, in->path);
    r->form = sw_arena_str(&call->arena, in->body.n > 0 ? in->body : in->query);
    r->etags = text_of(r, sw_exchange_get(x, "If-None-Match"));
    r->wants_json = sw_str_is(sw_exchange_get(x, "Accept"), "application/json");
    r->now = r->viewer.now = sw_service_clock(p->api->service, &offset);
    call->caller = SW_CALLER_PERSON;
    call->viewer = &r->viewer;
    return r;
}

struct sw_str sw_field_next(struct sw_request *r, struct sw_str *rest, const char *name)
{
    struct sw_buf value = {0};
    struct sw_str text;

    while (sw_str_split(rest, '&', &text) && !sw_query_get(text, name, &value)) {}
    text = text_of(r, sw_str_trim(sw_buf_view(&value)));
    sw_buf_free(&value);
    return text;
}

struct sw_str sw_field(struct sw_request *r, const char *name)
{
    struct sw_str rest = r->form;

    return sw_field_next(r, &rest, name);
}

int64_t sw_number(struct sw_str text)
{
    int64_t n;

    return sw_str_int(text, &n) && n > 0 && n <= INT32_MAX ? n : 0;
}

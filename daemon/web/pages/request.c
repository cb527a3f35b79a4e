/* request.c - what a request says, as texts that can be trusted to be texts. */
#include "request.h"
#include <shouwang/base/url.h>
#include <shouwang/base/utf8.h>
#include <stdlib.h>

static struct sw_str text_of(struct sw_request *r, struct sw_str bytes)
{
    struct sw_str s = sw_arena_str(&r->arena, bytes);

    return strlen(s.p) == s.n && sw_utf8_check(s) == s.n ? s : SW_STR("");
}

struct sw_request *sw_request_new(struct sw_pages *p, struct sw_exchange *x,
                                  const struct sw_http_incoming *in)
{
    struct sw_request *r = sw_calloc(1, sizeof(*r));
    sw_time off;

    r->pages = p;
    r->x = x;
    r->incoming = in;
    r->path = text_of(r, in->path);
    r->form = sw_arena_str(&r->arena, in->body.n > 0 ? in->body : in->query);
    r->etags = text_of(r, sw_exchange_get(x, "If-None-Match"));
    r->wants_json = sw_str_is(sw_exchange_get(x, "Accept"), "application/json") ||
                    sw_str_starts(in->path, SW_STR("/api/"));
    r->now = sw_service_clock(p->api->service, &off);
    r->w.out = &r->out;
    sw_jw_object(&r->w);
    return r;
}

void sw_request_free(struct sw_request *r)
{
    sw_buf_free(&r->out);
    sw_arena_free(&r->arena);
    free(r);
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

const struct sw_json *sw_parsed(struct sw_request *r, struct sw_str text)
{
    struct sw_json *root;
    struct sw_err err;

    return sw_json_parse(&r->arena, sw_arena_str(&r->arena, text), &root, &err) == SW_OK ? root
                                                                                         : NULL;
}

struct sw_json *sw_object_of(struct sw_request *r, const struct sw_member_text *m, size_t n)
{
    struct sw_json *object = SW_ARENA_ARRAY(&r->arena, struct sw_json, n + 1);

    object->kind = SW_JOBJECT;
    for (; n > 0; n--) {
        if (m[n - 1].text.n == 0)
            continue;
        object[n] = (struct sw_json){.kind = SW_JSTRING,
                                     .key = sw_str(m[n - 1].key),
                                     .text = m[n - 1].text,
                                     .next = object->first};
        object->first = &object[n];
        object->count++;
    }
    return object;
}

bool sw_may(struct sw_request *r, unsigned int can, const char *kind, struct sw_str id)
{
    struct sw_str subject =
        sw_arena_printf(&r->arena, "%s/%s", kind, sw_arena_str(&r->arena, id).p);

    return (sw_viewer_can(sw_engine_of(r), &r->viewer, subject) & can) != 0;
}

struct sw_str sw_when(struct sw_request *r, sw_time at)
{
    char text[SW_RFC3339_SIZE];

    sw_rfc3339_format(at, sw_zone_offset(sw_zone_of(r), at), text);
    return sw_arena_printf(&r->arena, "%.10s %.5s", text, text + 11);
}

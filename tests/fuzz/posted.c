/* posted.c - fuzzes the headers and body of the HTTP endpoint. The result must be events or a
 * refusal with a message. A batch must be split exactly where the JSON parser would split it.
 *
 * Input: lines NAME:VALUE, an empty line, then the body. */
#include "service/intake/posted.h"
#include "base/text/charset.h"
#include "county.h"
#include "replay.h"

static struct sw_str header(const void *ctx, const char *name)
{
    struct sw_str rest = *(const struct sw_str *)ctx;
    struct sw_str line;
    struct sw_str key;

    while (sw_str_split(&rest, '\n', &line) && line.n > 0) {
        if (sw_str_split(&line, ':', &key) && sw_str_is(key, name))
            return line;
    }
    return (struct sw_str){NULL, 0};
}

/* Also tries the body as a batch regardless of its headers, since the fuzzer would soon mutate away
 * the one header that selects batches. The parser gets the body in UTF-8, as the endpoint reads it:
 * some bytes are valid in both UTF-8 and GB18030. */
static void check_as_batch(struct sw_post in)
{
    const struct sw_str headers = SW_STR("Content-Type:application/cloudevents-batch+json");
    struct sw_posted out = {.n = 0};
    struct sw_str text = sw_charset_text(in.body, in.charset, &out.arena);
    struct sw_json *all;
    struct sw_json *one;
    size_t i = 0;

    in.ctx = &headers;
    if (sw_json_parse(&out.arena, text, &all, NULL) == SW_OK && all->kind == SW_JARRAY &&
        all->count <= SW_POSTED_MAX) {
        SW_ASSERT(sw_post_read(&in, &out, NULL) == SW_ACCEPTED && out.n == all->count);
        for (const struct sw_json *v = all->first; v != NULL; v = v->next) {
            SW_ASSERT(sw_json_parse(&out.arena, out.event[i++], &one, NULL) == SW_OK);
            SW_ASSERT(sw_json_digest(registry.key, one) == sw_json_digest(registry.key, v));
        }
    }
    sw_arena_free(&out.arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sw_str request = {(const char *)data, size};
    struct sw_post in = {request,          header,          &request,
                         SW_STR("医保局"), SW_STR("yibao"), .registry = &registry};
    struct sw_posted out = {.n = 0};
    struct sw_err err = {.code = SW_OK};
    struct sw_str line;
    enum sw_refusal why;

    open_county();
    in.schema = schema;
    while (sw_str_split(&in.body, '\n', &line) && line.n > 0) {}
    why = sw_post_read(&in, &out, &err);
    SW_ASSERT(why == SW_ACCEPTED || err.text[0] != '\0');
    check_as_batch(in);
    for (size_t i = 0; i < out.n; i++)
        read_event(out.event[i]);
    sw_arena_free(&out.arena);
    return 0;
}

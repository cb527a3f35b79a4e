/* answer.c - a request's document goes out as JSON or filled into its page; files/ go out as they
 * are, from inside the program. Compressing is the proxy's. */
#include "request.h"
#include "template.h"
#include <shouwang/base/crypt.h>
#include <shouwang/web/no_space.h>
#include <stdarg.h>

static const struct {
    const char *name;
    const unsigned char *bytes;
    size_t n;
} files[] = {
#include "files.inc"
};

#define HTML "text/html; charset=utf-8"

static struct sw_str file_called(struct sw_str name)
{
    for (size_t i = 0; i < SW_COUNTOF(files); i++) {
        if (sw_str_is(name, files[i].name))
            return (struct sw_str){(const char *)files[i].bytes, files[i].n};
    }
    return (struct sw_str){NULL, 0};
}

/* A phone page is one answer, so its script and its style stand in it. They are allowed by their
 * digests: with a nonce no page could be answered by 304. */
void sw_policy_put(struct sw_buf *out)
{
    static const char *const inlined[][2] = {{"script", "phone/phone.js"},
                                             {"style", "phone/phone.css"}};

    sw_buf_cstr(out, "default-src 'none'; img-src data:; connect-src 'self'; form-action 'self'; "
                     "base-uri 'none'; frame-ancestors 'none'");
    for (size_t i = 0; i < SW_COUNTOF(inlined); i++) {
        unsigned char digest[SW_DIGEST_MAX];
        size_t n = sw_digest("sha256", file_called(sw_str(inlined[i][1])), digest);

        sw_buf_printf(out, "; %s-src 'self' 'sha256-", inlined[i][0]);
        sw_base64_put(out, (struct sw_str){(const char *)digest, n});
        sw_buf_char(out, '\'');
    }
}

int sw_send_file(struct sw_request *r, struct sw_str name)
{
    struct sw_str file = file_called(name);
    struct sw_str end = sw_str_sub(name, name.n - 3, 3);

    if (file.p == NULL)
        return sw_say_nothing_there(r);
    r->type = sw_str_is(end, ".js")   ? "text/javascript; charset=utf-8"
              : sw_str_is(end, "css") ? "text/css; charset=utf-8"
                                      : HTML;
    r->may_be_kept = true;
    sw_buf_clear(&r->out);
    sw_buf_str(&r->out, file);
    return 200;
}

/* ---- words alone ------------------------------------------------------------------------------
 */

int sw_say(struct sw_request *r, int status, const char *format, ...)
{
    struct sw_buf text = {0};
    va_list ap;

    va_start(ap, format);
    sw_buf_vprintf(&text, format, ap);
    va_end(ap);
    sw_buf_clear(&r->out);
    r->w = (struct sw_jw){.out = &r->out};
    r->page = "phone/says.html";
    r->type = NULL;
    sw_jw_object(&r->w);
    sw_jw_member(&r->w, "says", sw_buf_move(&text, &r->arena));
    return status;
}

bool sw_store_is_full(const struct sw_pages *p)
{
    struct sw_service_counts counts = {.store_full = false};

    if (p->query != NULL) /* else the part is being closed */
        sw_service_count(p->api->service, &counts);
    return counts.store_full;
}

int sw_say_busy(struct sw_request *r)
{
    if (sw_store_is_full(r->pages))
        return sw_say(r, 503, SW_NO_SPACE_SAYS);
    return sw_say(r, 503, "系统忙，请过一分钟再试；急事请直接回短信。");
}

int sw_say_nothing_there(struct sw_request *r)
{
    return sw_say(r, 404, "没有这件事，或者它不归你管。");
}

int sw_go_to(struct sw_request *r, const char *path)
{
    sw_exchange_set(r->x, "Location", path);
    return 303;
}

/* ---- out --------------------------------------------------------------------------------------
 */

static void fill_page(struct sw_request *r)
{
    const struct sw_section common = {
        SW_OBJECT(r, {"me", r->viewer.name}, {"token", sw_session_token(r)},
                  {"today", sw_str_sub(sw_when(r, r->now), 0, 10)},
                  {"desk", sw_str((r->viewer.can & SW_CAN_DESK) != 0 ? "/desk" : "")},
                  {"reply_to", r->pages->conf.reply_to}),
        NULL};
    const struct sw_section own = {sw_parsed(r, sw_buf_view(&r->out)), &common};

    sw_buf_clear(&r->out);
    r->type = HTML;
    if (own.value == NULL ||
        !sw_template_put(file_called(sw_str(r->page)), &own, file_called, &r->out))
        r->status = 500;
}

/* The browser asks each time, so rights are checked each time; what it has already is not sent. */
static void let_keep(struct sw_request *r)
{
    char digest[65];
    struct sw_str etag =
        sw_arena_printf(&r->arena, "\"%.24s\"", sw_sha256_hex(sw_buf_view(&r->out), digest).p);

    sw_exchange_set(r->x, "Cache-Control", "private, no-cache");
    sw_exchange_set(r->x, "ETag", etag.p);
    if (strstr(r->etags.p, etag.p) != NULL) { /* a proxy that compresses puts W/ before it */
        r->status = 304;
        sw_buf_clear(&r->out);
    }
}

void sw_answer_early(struct sw_request *r)
{
    if (r->x == NULL)
        return;
    if (r->has_failed)
        r->status = sw_say_busy(r);
    if (r->type == NULL) {
        sw_jw_end(&r->w);
        r->type = "application/json";
        if (r->page != NULL && !r->wants_json)
            fill_page(r);
    }
    if (r->status == 200 && r->may_be_kept)
        let_keep(r);
    sw_exchange_set(r->x, "Content-Security-Policy", r->pages->policy.p);
    sw_exchange_set(r->x, "Referrer-Policy", "same-origin"); /* with less, forms name no Origin */
    sw_exchange_answer(r->x, r->status, r->type, sw_buf_view(&r->out));
    r->x = NULL;
}

void sw_answer(struct sw_request *r)
{
    sw_answer_early(r);
    sw_request_free(r);
}

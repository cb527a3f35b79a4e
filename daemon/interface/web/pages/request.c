/* request.c - creates a request and reads its client's address, its cookies and its form fields. */
#include "base/crypto/crypt.h"
#include "base/os/log.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/url.h"
#include "base/text/utf8.h"
#include "request_internal.h"
#include <arpa/inet.h>

enum { COOKIE_BYTES = 16 };

/* Returns a NUL-terminated copy, or an empty string if the bytes contain NUL or are not UTF-8. */
static struct sw_str text_of(struct sw_request *r, struct sw_str bytes)
{
    struct sw_str s = sw_arena_str(&r->call->arena, bytes);

    return strlen(s.p) == s.n && sw_utf8_check(s) == s.n ? s : SW_STR("");
}

/* Returns whether `address` is that of a trusted reverse proxy. A unix socket has no address, and
 * only a local proxy can connect to it. */
static bool is_proxy(const struct sw_pages_conf *conf, struct sw_str address)
{
    sw_str_drop_front(&address, "::ffff:");
    for (const char *const *proxy = conf->trusted_proxy; *proxy != NULL; proxy++) {
        if (sw_str_is(address, *proxy))
            return true;
    }
    return address.n == 0;
}

/* Returns the client's address, or an empty string if a proxy does not name it. Each proxy appends
 * its peer to X-Forwarded-For, so the client is the last entry that is not a trusted proxy. Earlier
 * entries are the client's own claims. */
static struct sw_str client_address(struct sw_request *r)
{
    struct sw_str rest = sw_exchange_get(r->x, "X-Forwarded-For");
    char peer[SW_ADDRESS_SIZE];
    struct sw_str client = sw_exchange_from(r->x, peer);
    struct in6_addr parsed;
    struct sw_str entry;

    if (!is_proxy(&r->pages->conf, client))
        return sw_arena_str(&r->call->arena, client);
    client = SW_STR("");
    while (sw_str_split(&rest, ',', &entry)) {
        if (client.n == 0 || !is_proxy(&r->pages->conf, sw_str_trim(entry)))
            client = sw_str_trim(entry);
    }
    client = sw_arena_str(&r->call->arena, client);
    if (inet_pton(AF_INET, client.p, &parsed) == 1 || inet_pton(AF_INET6, client.p, &parsed) == 1)
        return client;
    if (!r->pages->has_warned_of_proxy)
        sw_log(SW_LOG_INFO, "pages", "a request had no X-Forwarded-For, so its address is unknown",
               NULL);
    r->pages->has_warned_of_proxy = true;
    return SW_STR("");
}

struct sw_request *sw_request_new(struct sw_pages *p, struct sw_call *call, struct sw_exchange *x,
                                  const struct sw_http_incoming *in)
{
    struct sw_request *r = SW_ARENA_NEW(&call->arena, struct sw_request);

    *r = (struct sw_request){.pages = p, .call = call, .x = x, .status = 200};
    r->path = text_of(r, in->path);
    call->is_background = sw_exchange_get(x, "X-Background").n > 0;
    r->form = sw_arena_str(&call->arena, in->body.n > 0 ? in->body : in->query);
    r->etags = text_of(r, sw_exchange_get(x, "If-None-Match"));
    r->wants_json = sw_str_is(sw_exchange_get(x, "Accept"), "application/json");
    r->now = r->viewer.now = sw_service_now(p->api->service);
    call->caller = SW_CALLER_PERSON;
    call->viewer = &r->viewer;
    call->address = client_address(r);
    return r;
}

/* Replaces each CR LF by LF. A browser counts a line break as one character, but sends two. */
static void normalise_line_breaks(struct sw_buf *text)
{
    size_t n = 0;

    for (size_t i = 0; i < text->n; i++) {
        if (text->p[i] != '\r' || i + 1 == text->n || text->p[i + 1] != '\n')
            text->p[n++] = text->p[i];
    }
    text->n = n;
}

/* Returns the text of a decoded field, and frees `decoded`. */
static struct sw_str take_text(struct sw_request *r, struct sw_buf *decoded)
{
    struct sw_str text;

    normalise_line_breaks(decoded);
    text = text_of(r, sw_str_trim(sw_buf_view(decoded)));
    sw_buf_free(decoded);
    return text;
}

struct sw_str sw_field_next(struct sw_request *r, struct sw_str *rest, const char *name)
{
    struct sw_buf value = {0};
    struct sw_str pair;

    while (sw_str_split(rest, '&', &pair) && !sw_query_get(pair, name, &value)) {}
    return take_text(r, &value);
}

bool sw_field_any(struct sw_request *r, struct sw_str *rest, struct sw_str *name,
                  struct sw_str *value)
{
    struct sw_buf decoded_name = {0}, decoded_value = {0};

    if (rest->n == 0 || !sw_str_split(rest, '&', value))
        return false;
    sw_str_cut(value, "=", name);
    sw_url_decode(&decoded_name, *name);
    sw_url_decode(&decoded_value, *value);
    *name = take_text(r, &decoded_name);
    *value = take_text(r, &decoded_value);
    return true;
}

struct sw_str sw_field(struct sw_request *r, const char *name)
{
    struct sw_str rest = r->form;

    return sw_field_next(r, &rest, name);
}

struct sw_str sw_phone_field(struct sw_request *r)
{
    char digits[SW_NUMBER_SIZE];

    return sw_arena_str(&r->call->arena, sw_digits_normalise(sw_field(r, "phone"), digits));
}

static bool has_tls(const struct sw_request *r)
{
    return sw_str_starts(r->pages->conf.address, SW_STR("https:"));
}

/* Returns "NAME=". The prefix "__Host-" stops other hosts of the domain from setting the cookie. */
static struct sw_str cookie_start(struct sw_request *r, const char *name)
{
    return sw_arena_printf(&r->call->arena, "%s%s=", has_tls(r) ? "__Host-" : "", name);
}

struct sw_str sw_cookie(struct sw_request *r, const char *name)
{
    struct sw_str rest = sw_exchange_get(r->x, "Cookie");
    const char *start = cookie_start(r, name).p;
    unsigned char bytes[COOKIE_BYTES];
    struct sw_str cookie;

    while (sw_str_split(&rest, ';', &cookie)) {
        cookie = sw_str_trim(cookie);
        if (sw_str_drop_front(&cookie, start) && sw_hex_read(cookie, bytes, sizeof(bytes)))
            return sw_arena_str(&r->call->arena, cookie);
    }
    return SW_STR("");
}

struct sw_str sw_cookie_secret(struct sw_request *r)
{
    return sw_random_hex(&r->call->arena, COOKIE_BYTES);
}

void sw_cookie_set(struct sw_request *r, const char *name, struct sw_str secret, sw_time lifetime)
{
    sw_exchange_set(r->x, "Set-Cookie",
                    sw_arena_printf(&r->call->arena,
                                    "%s%.*s; Path=/; Max-Age=%lld; HttpOnly; SameSite=Lax%s",
                                    cookie_start(r, name).p, SW_STR_ARG(secret),
                                    (long long)(lifetime / SW_SECOND), has_tls(r) ? "; Secure" : "")
                        .p);
}

int64_t sw_number(struct sw_str text)
{
    int64_t n;

    return sw_str_int(text, &n) && n > 0 && n <= INT32_MAX ? n : 0;
}

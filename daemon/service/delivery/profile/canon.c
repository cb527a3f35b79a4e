/* canon.c - the canonical query strings and header lists that cloud providers require to be signed.
 *
 * They are derived from the request being built. So the signed values are the ones sent, and one
 * list of steps can sign every request of a profile. */
#include "base/text/i18n.h"
#include "service/delivery/eval_internal.h"
#include "service/delivery/http.h"
#include <stdlib.h>
#include <strings.h>

static int by_name(const void *a, const void *b)
{
    return sw_str_cmp(((const struct pair *)a)->name, ((const struct pair *)b)->name);
}

struct sw_str sw_canon_query(struct eval *e, const struct step *s)
{
    void (*put)(struct sw_buf *, struct sw_str) = s->is_plain ? sw_buf_str : sw_url_encode;
    const struct pairs *given;
    struct pair *sorted;
    struct sw_buf out = {0};

    if (e->request == NULL)
        return ABSENT;
    given = sw_str_is(s->word, "query") ? &e->request->query : &e->request->members;
    sorted = SW_ARENA_ARRAY(e->arena, struct pair, given->n);
    for (size_t i = 0; i < given->n; i++)
        sorted[i] = given->at[i];
    qsort(sorted, given->n, sizeof(*sorted), by_name);
    for (const struct pair *p = sorted; p < SW_ARRAY_END(sorted, given->n); p++) {
        struct sw_str value = sw_str_eq(p->name, s->except) ? ABSENT : sw_eval_string(e, &p->value);

        if (value.p == NULL)
            continue;
        if (out.n > 0)
            sw_buf_str(&out, s->separator.p == NULL ? SW_STR("&") : s->separator);
        put(&out, p->name);
        sw_buf_str(&out, s->equals.p == NULL ? SW_STR("=") : s->equals);
        put(&out, value);
    }
    return sw_buf_move(&out, e->arena);
}

/* Returns the value of the Host header for a URL. It includes the port unless that is the scheme's
 * default. */
static struct sw_str host_of(struct sw_str url)
{
    const char *usual_port = sw_str_starts(url, SW_STR("https")) ? ":443" : ":80";
    struct sw_str host = ABSENT;

    for (int slash = 0; slash < 3; slash++)
        sw_str_split(&url, '/', &host);
    sw_str_drop_end(&host, usual_port);
    return host;
}

static struct sw_str header_of(struct eval *e, struct sw_str name)
{
    const struct pairs *headers = &e->request->headers;

    for (size_t i = 0; i < headers->n; i++) {
        if (headers->at[i].name.n == name.n &&
            strncasecmp(headers->at[i].name.p, name.p, name.n) == 0)
            return sw_eval_string(e, &headers->at[i].value);
    }
    return sw_str_is(name, "host") ? host_of(sw_eval_address(e)) : ABSENT;
}

struct sw_str sw_canon_headers(struct eval *e, const struct step *s)
{
    struct sw_str names = sw_eval_operand(e, &s->data);
    struct sw_buf out = {0};
    struct sw_str name;

    if (e->request == NULL)
        return ABSENT;
    while (sw_str_split(&names, ';', &name)) {
        struct sw_str value = header_of(e, name);

        if (value.p == NULL)
            sw_eval_fail(e, _("the header %.*s is to be signed, and is not sent"),
                         SW_STR_ARG(name));
        else
            sw_buf_printf(&out, "%.*s:%.*s\n", SW_STR_ARG(name), SW_STR_ARG(sw_str_trim(value)));
    }
    for (size_t i = 0; s->is_lower && i < out.n; i++) {
        if (out.p[i] >= 'A' && out.p[i] <= 'Z')
            out.p[i] += 'a' - 'A';
    }
    return sw_buf_move(&out, e->arena);
}

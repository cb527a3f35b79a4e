/* screen.c - fetches the totals of other counties for a municipality's wall screen, with tokens
 * that those counties have issued. */
#include "base/os/file.h"
#include "base/text/utf8.h"
#include "office/reports/reports.h"
#include "request_internal.h"
#include <stdlib.h>

enum { SUMMARY_BYTES = 4 << 20 };

/* Another county whose totals appear on this daemon's wall screens. */
struct sw_county {
    struct sw_county *next;
    struct sw_buf url, bearer;
    struct sw_buf summary; /* the last summary that was received from the other county */
    bool is_requested;     /* a request for the other county's summary is in progress */
    bool is_silent;        /* the last request for the other county's summary failed */
};

enum sw_code sw_counties_load(struct sw_pages *p, struct sw_err *err)
{
    struct sw_county **last = &p->counties;
    enum sw_code rc = SW_OK;

    for (const char *const *path = p->conf.county; *path != NULL && rc == SW_OK; path++) {
        struct sw_buf link = {0};
        const char *cut;

        rc = sw_file_secret(*path, &link, err);
        sw_buf_char(&link, '\0');
        cut = strstr(link.p, SW_SCREEN_LINK);
        if (rc == SW_OK && cut == NULL)
            rc = sw_fail(
                err, SW_EINVALID,
                _("%s: expected the link of a screen, as that county's workbench gives it"), *path);
        if (cut != NULL) {
            *last = sw_calloc(1, sizeof(**last));
            sw_buf_printf(&(*last)->url, "%.*s/api/v1/screen/show?alone=true", (int)(cut - link.p),
                          link.p);
            sw_buf_printf(&(*last)->bearer, "Bearer %s", cut + strlen(SW_SCREEN_LINK));
            last = &(*last)->next;
        }
        sw_buf_free(&link);
    }
    return rc;
}

void sw_counties_free(struct sw_pages *p)
{
    while (p->counties != NULL) {
        struct sw_county *c = p->counties;

        p->counties = c->next;
        sw_buf_free(&c->url);
        sw_buf_free(&c->bearer);
        sw_buf_free(&c->summary);
        free(c);
    }
}

static void on_summary(void *ctx, const struct sw_http_result *result)
{
    struct sw_county *c = ctx;

    c->is_requested = false;
    c->is_silent = result->end != SW_HTTP_ANSWERED || result->status != 200;
    if (c->is_silent)
        return;
    sw_buf_clear(&c->summary);
    sw_buf_str(&c->summary, result->body);
}

static void request_summary(struct sw_pages *p, struct sw_county *c)
{
    const struct sw_http_header header = {SW_STR("Authorization"), sw_buf_view(&c->bearer)};
    const struct sw_http_request request = {.method = SW_STR("GET"),
                                            .url = sw_buf_view(&c->url),
                                            .headers = &header,
                                            .n_headers = 1,
                                            .answer_max = SUMMARY_BYTES};

    c->is_requested = true;
    sw_http_send(p->http, &request, on_summary, c);
}

bool sw_county_poll(struct sw_pages *p, size_t i, struct sw_str *totals, bool *is_silent)
{
    struct sw_county *c = p->counties;

    for (; c != NULL && i > 0; i--)
        c = c->next;
    if (c == NULL)
        return false;
    if (!c->is_requested)
        request_summary(p, c);
    *totals = sw_buf_view(&c->summary);
    totals->n = sw_utf8_check(*totals);
    *is_silent = c->is_silent;
    return true;
}

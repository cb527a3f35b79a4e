/* screen.c - GET /api/v1/summary, the totals that a wall screen shows.
 *
 * A municipality's screen also shows other counties. This daemon requests their summaries with
 * passes that those counties have issued. The passes themselves are managed in api/nouns/screen.c.
 */
#include "request.h"
#include <shouwang/base/file.h>
#include <shouwang/base/utf8.h>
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
            sw_buf_printf(&(*last)->url, "%.*s/api/v1/summary?alone=1", (int)(cut - link.p),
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

/* Writes the JSON list "counties" with the last totals received from each other county, and
 * requests fresh ones in the background. Each county's JSON is embedded as a string, so a slow or
 * faulty county can neither delay nor corrupt the response. */
static void put_counties(struct sw_pages *p, struct sw_jw *w)
{
    sw_jw_list(w, "counties");
    for (struct sw_county *c = p->counties; c != NULL; c = c->next) {
        const struct sw_http_header header = {SW_STR("Authorization"), sw_buf_view(&c->bearer)};
        const struct sw_http_request request = {.method = SW_STR("GET"),
                                                .url = sw_buf_view(&c->url),
                                                .headers = &header,
                                                .n_headers = 1,
                                                .answer_max = SUMMARY_BYTES};
        struct sw_str text = sw_buf_view(&c->summary);

        sw_jw_object(w);
        sw_jw_member(w, "summary", sw_str_sub(text, 0, sw_utf8_check(text)));
        sw_jw_flag(w, "is_silent", c->is_silent);
        sw_jw_end(w);
        if (!c->is_requested)
            sw_http_send(p->http, &request, on_summary, c);
        c->is_requested = true;
    }
    sw_jw_end(w);
}

/* Handles GET /api/v1/summary: checks a wall screen's access token and returns the totals of its
 * area. The response is sent like that of an API operation, because it comes from a child process
 * and may have status 202. Other counties' summaries are left out if the parameter "alone" is set,
 * so that two counties never request each other in a circle. */
enum sw_status sw_get_summary(struct sw_request *r)
{
    struct sw_str credentials = sw_exchange_get(r->x, "Authorization");
    struct sw_call *call = r->call;
    struct sw_str scheme;

    call->respond = sw_http_call_respond;
    call->client = r->x;
    if (!sw_str_split(&credentials, ' ', &scheme) || !sw_screen_authenticate(call, credentials))
        return sw_call_fail(call, SW_STATUS_FORBIDDEN,
                            "这块屏的通行证不对，或者已经收回。请在工作台的“大屏”里再发一张。");
    if (sw_call_may(call, SW_PERMISSION_WORKBENCH, "area", SW_STR("")) &&
        sw_field(r, "alone").n == 0)
        put_counties(r->pages, &call->w);
    return sw_screen_put(call);
}

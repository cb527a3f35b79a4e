/* no_space.c - answers HTTP requests while the daemon cannot start because the disk is full. */
#include "interface/web/no_space.h"
#include "base/text/i18n.h"
#include "interface/web/httpd.h"

static void on_request(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    static const char type[] = "text/plain; charset=utf-8";

    (void)ctx;
    /* The health check succeeds although the disk is full, because restarting the daemon would not
     * help. */
    if (sw_str_is(in->path, "/-/healthy")) {
        sw_exchange_answer(x, 200, type, SW_STR("healthy\n"));
        return;
    }
    sw_exchange_set(x, "Retry-After", "60");
    sw_exchange_answer(
        x, 503, type,
        sw_str(_("the disk is full; the service starts by itself as soon as there is space\n")));
}

static void on_page(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    (void)ctx;
    sw_exchange_set(x, "Retry-After", "60");
    if (sw_str_is(sw_exchange_get(x, "Accept"), "application/json") ||
        sw_str_starts(in->path, SW_STR("/api/")))
        sw_exchange_answer(
            x, 503, "application/json",
            SW_STR("{\"status\":503,\"code\":\"disk_full\",\"detail\":\"" SW_NO_SPACE_SAYS
                   "\",\"says\":\"" SW_NO_SPACE_SAYS "\"}"));
    else
        sw_exchange_answer(x, 503, "text/html; charset=utf-8",
                           SW_STR("<!doctype html><html lang=\"zh-CN\"><meta charset=\"utf-8\">"
                                  "<meta name=\"viewport\" content=\"width=device-width\">"
                                  "<title>守望</title><h1>" SW_NO_SPACE_SAYS "</h1></html>\n"));
}

void sw_no_space_install(struct sw_httpd *h, bool for_pages)
{
    sw_httpd_route(h, "/", for_pages ? on_page : on_request, NULL);
}

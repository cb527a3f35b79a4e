/* Tests HTTP timeouts. If a handler never answers, the client gets 504 and a late answer is
 * harmless. Clients that send endlessly or not at all are disconnected. */
#define HANDLER_SECONDS 0.3
#define CLIENT_SECONDS  0.3
#include <ev.h>

static double leap; /* offset added to the wall clock that the loop sees */
#define ev_now(loop) (ev_now(loop) + leap)
#include "../../daemon/web/httpd.c"

#include "delivery_help.h"
#include "virtual_time.h"
#include <arpa/inet.h>
#include <errno.h>

static struct sw_exchange *kept[2];
static size_t n_kept;

static void keep(void *ctx, struct sw_exchange *x, const struct sw_http_incoming *in)
{
    (void)ctx;
    (void)in;
    kept[n_kept++] = x;
    leap += 3600.; /* a clock jump must not count as waiting time */
}

static struct ev_loop *loop;
static struct sw_http *http;
static struct sw_httpd *httpd;

static void test_handler(void)
{
    struct help_reply replies[2] = {0};
    char url[64];
    double began = ev_time();

    snprintf(url, sizeof(url), "http://127.0.0.1:%u/late", sw_httpd_port(httpd));
    for (size_t i = 0; i < 2; i++) {
        struct sw_http_request r = {.method = SW_STR("GET"), .url = sw_str(url)};

        sw_http_send(http, &r, help_done, &replies[i]);
    }
    while (!replies[0].done && !replies[1].done)
        ev_run(loop, EVRUN_ONCE);
    ok(ev_time() - began >= 0.29);
    ok(help_run(loop, &replies[0].done, 5.) && help_run(loop, &replies[1].done, 5.));
    is_int(replies[0].result.status, 504);
    is_int(replies[1].result.status, 504);
    is_int(n_kept, 2);
    sw_exchange_answer(kept[0], 200, "text/plain", SW_STR("too late"));
}

/* Sends `head`, then repeats `more` one byte at a time until the server disconnects. */
static void test_client(const char *head, const char *more, const char *name)
{
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_port = htons(sw_httpd_port(httpd)),
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    double began = ev_time();
    bool is_open = true;
    char byte;

    if (connect(fd, (struct sockaddr *)&to, sizeof(to)) != 0 ||
        send(fd, head, strlen(head), MSG_NOSIGNAL) < 0)
        abort();
    for (size_t i = 0; is_open && ev_time() - began < 10.; i++) {
        if (more[0] != '\0')
            send(fd, more + i % strlen(more), 1, MSG_NOSIGNAL);
        help_rest(loop, 0.02);
        is_open = recv(fd, &byte, 1, MSG_DONTWAIT) < 0 && errno == EAGAIN;
    }
    ok_named(!is_open, name);
    close(fd);
}

int main(void)
{
    struct sw_err err;

    loop = ev_loop_new(EVFLAG_AUTO);
    http = sw_http_new(loop, NULL);
    is_int(sw_httpd_start(&httpd, loop, SW_STR("127.0.0.1:0"), 10, &err), SW_OK);
    sw_httpd_route(httpd, "/late", keep, NULL);
    test_handler();
    test_client("", "", "who says nothing is cut off");
    test_client("GET /", "a", "who never ends the first line");
    test_client("GET / HTTP/1.1\r\n", "X: a\r\n", "who never ends the headers");
    test_client("POST / HTTP/1.1\r\nContent-Length: 100000\r\n\r\n", "a",
                "who never ends the body");
    sw_httpd_stop(httpd);
    sw_exchange_answer(kept[1], 200, "text/plain", SW_STR("much too late"));
    sw_http_free(http);
    ev_loop_destroy(loop);
    return done_testing();
}

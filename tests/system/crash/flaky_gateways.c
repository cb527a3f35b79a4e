/* flaky_gateways.c - five gateways whose behaviour ("mood") changes ten times a second, for
 * chaos.t.
 *
 *   flaky_gateways SEED CALM PORT…    they behave well while the file CALM exists
 *
 * Each answers a GET like Kannel and a POST like a webhook. The program prints a line for every
 * request (gateway, id, hash of the content, mood, 1 if accepted) and for every delivery report
 * that the daemon acknowledged ("receipt", id, type). */
#include "base/text/url.h"
#include <arpa/inet.h>
#include <poll.h>
#include <pthread.h>
#include <shouwang/base/hash.h>
#include <shouwang/base/mem.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define TAKEN "HTTP/1.1 202 Accepted\r\nContent-Length: 5\r\n\r\n0: ok"

static const struct mood {
    const char *name;
    const char *answer; /* NULL: the connection is reset */
    unsigned int ms;    /* delay before answering */
    bool takes;
} moods[] = {
    {"well", TAKEN, 0, true},
    {"dead", NULL, 0, false},
    {"slow", TAKEN, 300, true},
    {"hangs", NULL, 1500, true},
    {"resets", NULL, 0, true},
    {"twice", TAKEN TAKEN, 0, true},
    {"500", "HTTP/1.1 500 Oops\r\nContent-Length: 0\r\n\r\n", 0, false},
    {"429", "HTTP/1.1 429 Slow\r\nRetry-After: 1\r\nContent-Length: 0\r\n\r\n", 0, false},
    {"400", "HTTP/1.1 400 No\r\nContent-Length: 0\r\n\r\n", 0, false},
};

/* Sequences of Kannel delivery reports (1 delivered, 2 failed, 4 buffered, 8 accepted), including
 * missing, repeated, reordered and contradictory ones. */
static const char *const receipts[] = {"1", "81", "18", "114", "12", "21", "2", "28", "", "4"};

struct caller {
    int fd;
    uint64_t gateway;
};

static uint64_t seed;
static const char *calm;

static uint64_t chance(uint64_t of, const void *what, size_t n)
{
    return sw_siphash((struct sw_hash_key){seed, of}, what, n);
}

static const struct mood *mood_of(uint64_t gateway)
{
    struct timespec ts;
    uint64_t tenth;
    uint64_t i;

    clock_gettime(CLOCK_MONOTONIC, &ts);
    tenth = (uint64_t)(ts.tv_sec * 10 + ts.tv_nsec / 100000000);
    i = chance(gateway, &tenth, sizeof(tenth)) % (2 * SW_COUNTOF(moods));
    return i >= SW_COUNTOF(moods) || access(calm, F_OK) == 0 ? moods : &moods[i];
}

static struct sockaddr_in address(const char *port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons((uint16_t)strtoul(port, NULL, 10)),
                                .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

static void hang_up(int fd)
{
    setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
    close(fd);
}

/* Sends delivery reports to `url` (http://127.0.0.1:PORT/…?id=ID&…). A report is lost if the daemon
 * is down. */
static void send_receipts(const char *url, const char *id)
{
    struct sockaddr_in to = address(url + strlen("http://127.0.0.1:"));
    const char *path = strstr(url, "/in/");

    for (const char *type = receipts[chance(0, id, strlen(id)) % SW_COUNTOF(receipts)]; *type != 0;
         type++) {
        int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        char answer[16] = "";

        if (connect(fd, (struct sockaddr *)&to, sizeof(to)) == 0 &&
            dprintf(fd, "GET %.*s&type=%c HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n",
                    (int)strcspn(path, "&"), path, *type) > 0 &&
            read(fd, answer, sizeof(answer) - 1) > 0 && strstr(answer, " 200") != NULL)
            printf("receipt,%s,%c,,0\n", id, *type);
        hang_up(fd);
    }
}

/* Reads a request into `text` and returns its body, or NULL if the client disconnected. */
static const char *read_request(int fd, char *text, size_t size)
{
    ssize_t got;

    for (size_t n = 0; (got = read(fd, text + n, size - 1 - n)) > 0;) {
        const char *end;
        const char *length;

        n += (size_t)got;
        text[n] = '\0';
        end = strstr(text, "\r\n\r\n");
        length = strcasestr(text, "content-length:");
        if (end != NULL && (length == NULL || strlen(end + 4) >= strtoul(length + 15, NULL, 10)))
            return end + 4;
    }
    return NULL;
}

/* Answers a request according to the current mood. Returns false if the connection should be
 * reset. */
static bool answer(const struct caller *c, const char *request, const char *body)
{
    const struct mood *m = mood_of(c->gateway);
    struct sw_buf url = {0};
    struct sw_str sent = sw_str(body);
    char id[32] = "";
    bool is_early;
    bool stays;

    if (sent.n == 0) {
        sent = (struct sw_str){request + 4, strcspn(request + 4, " ")};
        SW_ASSERT(sw_query_get(sent, "dlr-url", &url));
    }
    sscanf(url.n > 0 ? strstr(url.p, "id=") : strstr(request, "-id:") + 1, "id%*c %31[0-9-]", id);
    printf("%d,%s,h%llx,%s,%d\n", (int)c->gateway, id,
           (unsigned long long)chance(0, sent.p, sent.n), m->name, m->takes);
    is_early = chance(1, id, strlen(id)) % 4 == 0; /* the reports arrive before the response */
    if (m->takes && url.n > 0 && is_early)
        send_receipts(url.p, id);
    usleep(m->ms * 1000);
    stays = m->answer != NULL && write(c->fd, m->answer, strlen(m->answer)) > 0;
    if (m->takes && url.n > 0 && !is_early)
        send_receipts(url.p, id);
    sw_buf_free(&url);
    return stays;
}

static void *serve(void *arg)
{
    struct caller *c = arg;
    char request[8192];
    const char *body;

    do {
        body = read_request(c->fd, request, sizeof(request));
    } while (body != NULL && answer(c, request, body));
    hang_up(c->fd);
    free(c);
    return NULL;
}

static int open_listener(const char *port)
{
    struct sockaddr_in at = address(port);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    if (bind(fd, (struct sockaddr *)&at, sizeof(at)) == 0 && listen(fd, 128) == 0)
        return fd;
    close(fd); /* an outgoing connection has the port; stay dead a little longer */
    return -1;
}

/* Serves one gateway's listening socket. A dead gateway closes it, so connections are refused. */
static void attend(struct pollfd *listener, const char *port, uint64_t gateway)
{
    struct caller *c;
    pthread_t thread;
    int fd;

    if (strcmp(mood_of(gateway)->name, "dead") == 0) {
        close(listener->fd);
        listener->fd = -1;
        return;
    }
    if (listener->fd < 0)
        listener->fd = open_listener(port);
    if ((fd = accept4(listener->fd, NULL, NULL, SOCK_CLOEXEC)) < 0)
        return;
    c = malloc(sizeof(*c));
    SW_ASSERT(c != NULL);
    *c = (struct caller){fd, gateway};
    SW_ASSERT(pthread_create(&thread, NULL, serve, c) == 0);
    pthread_detach(thread);
}

int main(int argc, char **argv)
{
    struct pollfd listener[5];

    if (argc != 3 + (int)SW_COUNTOF(listener))
        return 2;
    seed = strtoull(argv[1], NULL, 10);
    calm = argv[2];
    signal(SIGPIPE, SIG_IGN);
    setvbuf(stdout, NULL, _IOLBF, 0);
    for (size_t i = 0; i < SW_COUNTOF(listener); i++)
        listener[i] = (struct pollfd){-1, POLLIN, 0};
    for (;;) {
        for (size_t i = 0; i < SW_COUNTOF(listener); i++)
            attend(&listener[i], argv[3 + i], i + 1);
        poll(listener, SW_COUNTOF(listener), 20);
    }
}

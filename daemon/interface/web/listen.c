/* listen.c - opens listening sockets and checks Host headers. */
#include "base/text/i18n.h"
#include "listen_internal.h"
#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <strings.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

union address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
    struct sockaddr_un path;
};

/* Splits "127.0.0.1:7480" or "[::1]:7480" into the host, without brackets, and *port. A missing
 * part is {NULL, 0}. */
static struct sw_str split_host(struct sw_str text, struct sw_str *port)
{
    bool is_v6 = text.n > 0 && text.p[0] == '[';
    size_t end = text.n;

    for (size_t i = text.n; i > 0 && text.p[i - 1] != ']'; i--) {
        if (text.p[i - 1] == ':')
            end = i - 1;
    }
    *port = end < text.n ? sw_str_sub(text, end + 1, text.n) : (struct sw_str){NULL, 0};
    if (!is_v6)
        return sw_str_sub(text, 0, end);
    return end >= 2 && text.p[end - 1] == ']' ? sw_str_sub(text, 1, end - 2)
                                              : (struct sw_str){NULL, 0};
}

/* Parses a numeric IP address. Returns false for a host name, which is never resolved. */
static bool parse_host(struct sw_str host, bool is_v6, union address *out)
{
    char text[64];

    if (host.n >= sizeof(text))
        return false;
    snprintf(text, sizeof(text), "%.*s", SW_STR_ARG(host));
    memset(out, 0, sizeof(*out));
    out->any.sa_family = is_v6 ? AF_INET6 : AF_INET;
    return is_v6 ? inet_pton(AF_INET6, text, &out->v6.sin6_addr) == 1
                 : inet_pton(AF_INET, text, &out->v4.sin_addr) == 1;
}

static enum sw_code fail(struct sw_err *err, struct sw_str where)
{
    return sw_fail(err, errno == EADDRINUSE ? SW_EBUSY : SW_EIO, _("cannot listen on %.*s: %s"),
                   SW_STR_ARG(where), _(strerror(errno)));
}

/* Binds a TCP socket and listens on it. The caller closes `fd` if this fails. */
static enum sw_code listen_tcp(int fd, struct sw_str where, union address *at, struct sw_err *err)
{
    socklen_t size = at->any.sa_family == AF_INET6 ? sizeof(at->v6) : sizeof(at->v4);
    int yes = 1;

    if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes)) != 0 ||
        (at->any.sa_family == AF_INET6 &&
         setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &yes, sizeof(yes)) != 0) ||
        bind(fd, &at->any, size) != 0 || listen(fd, SOMAXCONN) != 0)
        return fail(err, where);
    return SW_OK;
}

/* Removes a socket file that refuses connections, as left behind by a daemon that was killed. */
static void remove_dead(int fd, const union address *at)
{
    struct stat st;

    if (lstat(at->path.sun_path, &st) == 0 && S_ISSOCK(st.st_mode) &&
        connect(fd, &at->any, sizeof(at->path)) != 0 && errno == ECONNREFUSED)
        unlink(at->path.sun_path);
}

/* Binds a unix socket for its owner and group, and listens on it. No client can connect before
 * listen(), so the earlier, wider file mode is harmless. */
static enum sw_code listen_unix(int fd, struct sw_str where, const union address *at,
                                struct sw_err *err)
{
    if (bind(fd, &at->any, sizeof(at->path)) != 0 || chmod(at->path.sun_path, 0660) != 0 ||
        listen(fd, SOMAXCONN) != 0)
        return fail(err, where);
    return SW_OK;
}

static int open_socket(int family)
{
    return socket(family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
}

static enum sw_code parse(struct sw_str where, union address *out, struct sw_err *err)
{
    struct sw_str port_text;
    struct sw_str host = split_host(where, &port_text);
    int64_t port;

    if (where.n > 0 && where.p[0] == '/') {
        memset(out, 0, sizeof(*out));
        out->any.sa_family = AF_UNIX;
        if (where.n >= sizeof(out->path.sun_path))
            return sw_fail(err, SW_EINVALID,
                           _("%.*s: the path of a socket has at most %zu bytes, this one has %zu; "
                             "name a shorter one as control: in the configuration"),
                           SW_STR_ARG(where), sizeof(out->path.sun_path) - 1, where.n);
        memcpy(out->path.sun_path, where.p, where.n);
        return SW_OK;
    }
    if (!sw_str_int(port_text, &port) || port < 0 || port > 65535 ||
        !parse_host(host, where.p[0] == '[', out))
        return sw_fail(err, SW_EINVALID,
                       _("%.*s: expected an address and a port such as 127.0.0.1:7480 or "
                         "[::1]:7480"),
                       SW_STR_ARG(where));
    if (out->any.sa_family == AF_INET6)
        out->v6.sin6_port = htons((uint16_t)port);
    else
        out->v4.sin_port = htons((uint16_t)port);
    return SW_OK;
}

int sw_listen(struct sw_str where, struct sw_err *err)
{
    union address at = {.any = {0}};
    enum sw_code code;
    int fd;

    if (parse(where, &at, err) != SW_OK)
        return -1;
    if (at.any.sa_family == AF_UNIX) {
        fd = open_socket(AF_UNIX);
        remove_dead(fd, &at);
        close(fd);
    }
    fd = open_socket(at.any.sa_family);
    if (fd < 0) {
        fail(err, where);
        return -1;
    }
    code = at.any.sa_family == AF_UNIX ? listen_unix(fd, where, &at, err)
                                       : listen_tcp(fd, where, &at, err);
    if (code == SW_OK)
        return fd;
    close(fd);
    return -1;
}

static bool is_same_name(struct sw_str a, struct sw_str b)
{
    return a.p != NULL && b.p != NULL && a.n == b.n && strncasecmp(a.p, b.p, a.n) == 0;
}

/* Checks whether a Host header is a numeric address, "localhost" or one of `names`. This prevents
 * DNS rebinding: a hostile site can point its own name at this server, and the browser would then
 * let that site read the responses. The attack does not work with a numeric address. */
bool sw_is_own_host(struct sw_str host, const char *const *names)
{
    union address at;
    struct sw_str port;
    struct sw_str name = split_host(host, &port);

    if (parse_host(name, host.n > 0 && host.p[0] == '[', &at))
        return true;
    if (is_same_name(name, SW_STR("localhost")))
        return true;
    for (; names != NULL && *names != NULL; names++) {
        if (is_same_name(name, split_host(sw_str(*names), &port)))
            return true;
    }
    return false;
}

struct sw_str sw_peer_address(int fd, char *out, size_t size)
{
    struct sockaddr_storage peer = {0};
    socklen_t n = sizeof(peer);

    if (getpeername(fd, (struct sockaddr *)&peer, &n) != 0 || peer.ss_family == AF_UNIX ||
        getnameinfo((struct sockaddr *)&peer, n, out, (socklen_t)size, NULL, 0, NI_NUMERICHOST) !=
            0)
        out[0] = '\0';
    return sw_str(out);
}

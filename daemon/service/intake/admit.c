/* admit.c - lets one Unix group connect to an ipc:// socket. ZeroMQ creates the socket file with
 * the process's umask, which denies other users the write permission that connecting needs. */
#include "base/text/i18n.h"
#include "service/intake/endpoints.h"
#include <errno.h>
#include <grp.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MODE = 0660 };

bool sw_endpoint_is_socket_file(struct sw_str endpoint)
{
    return sw_str_starts(endpoint, SW_STR("ipc://")) && !sw_str_starts(endpoint, SW_STR("ipc://@"));
}

enum sw_code sw_endpoint_group(const char *name, gid_t *gid, struct sw_err *err)
{
    const struct group *g = name == NULL ? NULL : getgrnam(name);

    *gid = g == NULL ? (gid_t)-1 : g->gr_gid;
    if (name == NULL || g != NULL)
        return SW_OK;
    return sw_fail(
        err, SW_ENOTFOUND,
        _("intake: group: there is no group %s; make it (groupadd --system %s), or leave "
          "out the key"),
        name, name);
}

enum sw_code sw_endpoint_admit(const char *endpoint, const char *group, struct sw_err *err)
{
    const char *path = endpoint + strlen("ipc://");
    enum sw_code rc;
    gid_t gid;

    if (!sw_endpoint_is_socket_file(sw_str(endpoint)))
        return SW_OK;
    rc = sw_endpoint_group(group, &gid, err);
    if (rc != SW_OK)
        return rc;
    if (chown(path, (uid_t)-1, gid) != 0)
        return sw_fail(err, SW_EIO,
                       _("%s cannot be given to group %s (%s); the service's user must be in it"),
                       path, group, _(strerror(errno)));
    return chmod(path, MODE) == 0 ? SW_OK
                                  : sw_fail(err, SW_EIO, "%s: %s", path, _(strerror(errno)));
}

/* login.c - a way into the pages when no text message arrives, and out of them when a phone is
 * lost. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/url.h>

static int tell(struct ctl *c, int argc, char **argv, const char *what)
{
    struct sw_buf path = {0};

    if (ctl_unknown_options(argc, argv) || argc != 2)
        return CTL_USAGE;
    if (ctl_config(c) == NULL)
        return CTL_FAILED;
    if (c->config->pages.listen.n == 0)
        return ctl_fail(_("there are no pages: the configuration lacks pages:"));
    sw_buf_printf(&path, "/-/%s?cadre=", what);
    sw_url_encode(&path, sw_str(ctl_id(c, "cadre", argv[1])));
    return ctl_tell(c, sw_buf_move(&path, &c->arena).p);
}

int ctl_login(struct ctl *c, int argc, char **argv)
{
    return tell(c, argc, argv, "login");
}

int ctl_logout(struct ctl *c, int argc, char **argv)
{
    return tell(c, argc, argv, "logout");
}

/* login.c - a way into the pages when no text message arrives, and out of them when a phone is
 * lost. */
#include "cli.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/url.h>

static int tell(struct sw_call *c, int argc, char **argv, const char *what)
{
    struct sw_buf path = {0};

    if (cli_unknown_options(argc, argv) || argc != 2)
        return CLI_USAGE;
    if (sw_call_config(c) == NULL)
        return CLI_FAILED;
    if (c->config->pages.listen.n == 0)
        return cli_fail(_("there are no pages: the configuration lacks pages:"));
    sw_buf_printf(&path, "/-/%s?cadre=", what);
    sw_url_encode(&path, sw_str(sw_call_id(c, "cadre", argv[1])));
    return cli_tell(c, sw_buf_move(&path, &c->arena).p);
}

int cli_login(struct sw_call *c, int argc, char **argv)
{
    return tell(c, argc, argv, "login");
}

int cli_logout(struct sw_call *c, int argc, char **argv)
{
    return tell(c, argc, argv, "logout");
}

/* queue.c - operating the queue. What somebody decides goes in by the ordinary door, as an event
 * that says who and why, and so outlasts a restart. */
#include "act.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/url.h>

static void show_shape(const struct sw_json *gateways)
{
    static const struct sw_column columns[] = {
        {.key = "name", "网关", "GATEWAY"},
        {.key = "waiting", "待发送", "WAITING", SW_FORMAT_NUMBER},
        {.key = "under_1m", "<1分", "<1m", SW_FORMAT_COUNT},
        {.key = "under_5m", "<5分", "<5m", SW_FORMAT_COUNT},
        {.key = "under_20m", "<20分", "<20m", SW_FORMAT_COUNT},
        {.key = "under_60m", "<1时", "<1h", SW_FORMAT_COUNT},
        {.key = "under_360m", "<6时", "<6h", SW_FORMAT_COUNT},
        {.key = "under_1440m", "<1天", "<1d", SW_FORMAT_COUNT},
        {.key = "older", "更久", "OLDER", SW_FORMAT_COUNT},
        {.key = "down_since", "状态", "STATE", .formatter = cli_tell_gateway},
    };

    sw_rows_print(columns, SW_COUNTOF(columns), gateways, stdout);
}

int cli_queue_shape(struct sw_call *c, int argc, char **argv)
{
    return cli_show_member(c, argc, argv, "/api/v1/status", "gateways", show_shape);
}

/* The engine does not know the configuration, and a slip would pause nothing. False: told. */
static bool is_gateway(struct sw_call *c, const char *name)
{
    const struct sw_config *config = sw_call_config(c);

    if (config != NULL && sw_yaml_get(config->gateways, name) != NULL)
        return true;
    cli_fail(_("no gateway is called %s; `shouwang gateways list` names them"), name);
    return false;
}

/* WHICH --reason WHY, of a gateway or a message. */
static int decide(struct sw_call *c, int argc, char **argv, const char *kind, const char *type)
{
    const struct act_word gateway = {"gateway", cli_option(&argc, argv, "--gateway")};
    char subject[200];
    struct act a;

    act_options(&a, &argc, argv);
    if (cli_unknown_options(argc, argv) || argc != 2 ||
        (gateway.value != NULL && strcmp(argv[1], "dead") != 0))
        return CLI_USAGE;
    if (a.by == a.login || a.reason == NULL)
        return cli_fail(_("--by and --reason are wanted: who does this, and why, is kept"));
    if (strcmp(type, "gateway.pause") == 0 && !is_gateway(c, sw_call_id(c, kind, argv[1])))
        return CLI_FAILED;
    snprintf(subject, sizeof(subject), "%s/%s", kind, sw_call_id(c, kind, argv[1]));
    return act_send(c, &a, type, subject, &gateway, 1);
}

int cli_queue_pause(struct sw_call *c, int argc, char **argv)
{
    return decide(c, argc, argv, "gateway", "gateway.pause");
}

int cli_queue_resume(struct sw_call *c, int argc, char **argv)
{
    return decide(c, argc, argv, "gateway", "gateway.resume");
}

int cli_queue_retry(struct sw_call *c, int argc, char **argv)
{
    return decide(c, argc, argv, "message", "message.retry");
}

int cli_queue_drop(struct sw_call *c, int argc, char **argv)
{
    const char *until = cli_option(&argc, argv, "--until");
    struct sw_buf path = {0};
    int status;

    if (until == NULL)
        return decide(c, argc, argv, "message", "message.drop");
    if (cli_unknown_options(argc, argv) || argc > 1)
        return CLI_USAGE;
    sw_buf_cstr(&path, "/-/release?until=");
    sw_url_encode(&path, sw_str(until));
    status = cli_tell(c, path.p);
    sw_buf_free(&path);
    return status;
}

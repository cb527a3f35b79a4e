/* local.c - the list of the daemon's operations that have a part in the CLI, and its questions. */
#include "interface/cli/local/local.h"
#include "base/text/i18n.h"
#include <unistd.h>

static const struct {
    const char *operation;
    enum sw_status (*run)(struct sw_call *call);
} parts[] = {
    {"event drop", cli_event_select},
    {"event retract", cli_event_retract},
    {"event retry", cli_event_select},
    {"rules preview", cli_rules_preview},
    {"status", cli_status},
    {"watch", cli_watch},
};

bool cli_can_ask(void)
{
    return isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

enum sw_status cli_ask(struct sw_call *call, const char *question)
{
    char answer[64];

    fputs(question, stderr);
    if (fgets(answer, sizeof(answer), stdin) != NULL &&
        (strcasecmp(answer, "y\n") == 0 || strcasecmp(answer, "yes\n") == 0 ||
         strcmp(answer, "是\n") == 0))
        return SW_STATUS_OK;
    return sw_call_fail(call, SW_STATUS_FAILED, _("cancelled; nothing was changed"));
}

struct sw_call *cli_call_new(const struct sw_operation *op, const char *config_path)
{
    struct sw_call *call = sw_call_new(op, NULL, config_path);

    call->has_console = true;
    for (size_t i = 0; i < SW_COUNTOF(parts); i++) {
        if (strcmp(parts[i].operation, op->name) == 0)
            call->local_part = parts[i].run;
    }
    return call;
}

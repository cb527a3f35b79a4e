/* schema.c - machine-readable descriptions of the files and events that Shouwang accepts. */
#include "core/rules/folder.h"
#include "office/feeds/feeds.h"
#include "office/rules/rules.h"
#include "office/tables/tables.h"
#include "service/config/config.h"
#include "service/delivery/gateway.h"
#include <shouwang/model/event.h>

static const struct {
    const char *name;
    const struct sw_keys *keys;
    const char *title;
} files[] = {
    {"rules", &sw_rule_file_keys, N_("Shouwang: a rule file")},
    {"local", &sw_local_file_keys, N_("Shouwang: local.yaml, the county's own rules and settings")},
    {"schema", &sw_schema_keys, N_("Shouwang: schema.yaml, events and facts")},
    {"tests", &sw_test_file_keys, N_("Shouwang: a file of tests of rules")},
    {"config", &sw_config_keys, N_("Shouwang: the daemon's configuration")},
    {"subscriptions", &sw_reader_keys,
     N_("Shouwang: subscriptions.yaml, the departments' databases")},
    {"calendar", &sw_calendar_keys, N_("Shouwang: calendar.yaml, holidays and worked weekends")},
    {"feed", &sw_layout_keys, N_("Shouwang: feeds/NAME.yaml, a department's table")},
    {"gateway", &sw_profile_keys, N_("Shouwang: gateways/NAME.yaml, a gateway's profile")},
    {"cases", &sw_cases_keys, N_("Shouwang: cases.yaml, how a case goes from alert to end")},
    {"people", &sw_people_keys,
     N_("Shouwang: people.yaml, the owners of cases and the recipients of alerts")},
    {"messages", &sw_messages_keys, N_("Shouwang: messages.yaml, the texts of messages")},
};

/* Makes the JSON Schema in `text` the text of the call's result, and frees it. */
static enum sw_status put_schema(struct sw_call *call, struct sw_buf *text)
{
    fprintf(call->text, "%s\n", text->p);
    sw_buf_free(text);
    return SW_STATUS_OK;
}

/* Writes the JSON Schema of the county's events, which is derived from its schema.yaml. */
static enum sw_status events_schema(struct sw_call *call)
{
    const char *folder = sw_call_rule_folder(call, sw_arg(call, "folder").p);
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    struct sw_schema *s;

    if (folder == NULL)
        return SW_STATUS_FAILED;
    s = sw_folder_schema(folder, &diag);
    sw_diag_print(&diag, stderr);
    sw_diag_free(&diag);
    if (s == NULL)
        return SW_STATUS_INVALID;
    sw_events_schema(s, &text);
    sw_schema_free(s);
    return put_schema(call, &text);
}

/* Handles `schema`: writes the JSON Schema of the requested kind of file, or of events. The schemas
 * of files are generated from the same key tables that their loaders use. */
static enum sw_status schema_of_kind(struct sw_call *call)
{
    struct sw_buf text = {0};

    for (size_t i = 0; i < SW_COUNTOF(files); i++) {
        if (!sw_str_is(sw_arg(call, "kind"), files[i].name))
            continue;
        if (sw_arg(call, "folder").n > 0)
            return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS, _("unexpected argument %s"),
                                sw_arg(call, "folder").p);
        sw_keys_schema(files[i].keys, _(files[i].title), &text);
        return put_schema(call, &text);
    }
    return events_schema(call);
}

const struct sw_operation cli_schema_commands[] = {
    {
        .name = "schema",
        .is_common = true,
        .summary = N_("Print the JSON Schema of a kind of file, or of the county's events"),
        .args = SW_ARGS({"kind", "KIND", N_("the kind of document"),
                         .choices = "local|rules|messages|people|cases|calendar|schema|feed|"
                                    "gateway|tests|config|subscriptions|events",
                         .is_required = true, .is_positional = true},
                        {"folder", "FOLDER",
                         N_("for events only: the rule folder; by default the configured one"),
                         .is_positional = true}),
        .example = "events",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_LOCALLY,
        .handler = schema_of_kind,
    },
    {0},
};

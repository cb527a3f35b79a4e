/* event.c - the commands that send local files of events to the daemon. */
#include "event_internal.h"

static enum sw_status describe_end_of_backfill(struct sw_call *call)
{
    const struct sw_json *county;
    struct sw_json *status;
    struct sw_err err;

    if (sw_arg(call, "endpoint").n > 0)
        return sw_call_fail(
            call, SW_STATUS_BAD_ARGUMENTS,
            _("the effect on another --endpoint cannot be checked from here; use --yes"));
    if (sw_call_daemon(call, "status", NULL, &status, &err) != SW_STATUS_OK)
        return sw_call_fail(call, SW_STATUS_UNAVAILABLE, _("the daemon does not answer: %s"),
                            err.text);
    county = sw_json_get(status, "county");
    if (sw_json_is_true(county, "is_in_backfill") && !sw_json_is_true(county, "is_in_setup"))
        fprintf(call->text,
                _("The county would go live. Open cases whose alerts would then be sent: %lld\n"),
                (long long)sw_json_int(county, "open_case_count"));
    else
        fprintf(call->text, _("There is no backfill that this command would end.\n"));
    return SW_STATUS_OK;
}

/* clang-format off */
#define ENDPOINT                                                                                   \
    {"endpoint", "ADDRESS", N_("the daemon's ZeroMQ address; by default from the configuration"),  \
     .type = SW_ARG_TEXT}
#define UPLOAD_OPTIONS                                                                             \
    {"backfill", NULL, N_("load past data: each event counts at its own time, nothing is sent"),   \
     .type = SW_ARG_FLAG},                                                                         \
    {"quiet", NULL, N_("count refused events without printing them"), .type = SW_ARG_FLAG}
/* clang-format on */

const struct sw_operation cli_event_commands[] = {
    {
        .name = "event publish",
        .is_common = true,
        .summary = N_("Send CloudEvents from a file or a pipe, one per line"),
        .details = N_("Sending an event twice stores it once. The exit code is 1 if an event was "
                      "refused."),
        .args = SW_ARGS(
            {"file", "FILE", N_("the events, or - for stdin"), .is_required = true,
             .is_positional = true},
            {"feed", "NAME", N_("send as this feed, whose layouts read its own JSON messages"),
             .type = SW_ARG_TEXT},
            UPLOAD_OPTIONS, ENDPOINT,
            {"allow_refused", NULL, N_("exit with 0 if every line is stored or listed as refused"),
             .type = SW_ARG_FLAG},
            {"wait", "SECONDS", N_("how long to wait for an answer; by default 60"),
             .type = SW_ARG_NUMBER},
            {"key", "FILE", N_("the secret key for a secured --endpoint"), .type = SW_ARG_TEXT},
            {"server_key", "KEY", N_("the public key of that endpoint"), .type = SW_ARG_TEXT}),
        .example = "events.jsonl",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_event_publish,
        .result = &sw_sent_events_type,
    },
    {
        .name = "event import",
        .is_common = true,
        .summary = N_("Import register tables and departments' spreadsheets"),
        .details =
            N_("Register tables are named areas, cadres, teams, households, persons, "
               "assignments, absences and events, and a folder of them is imported in that "
               "order. Any other file needs a layout in the rule folder's feeds/. Valid rows "
               "are stored even if others are refused."),
        .args = SW_ARGS(
            {"paths", "PATH", N_("a CSV or XLSX file, or a folder"), .is_positional = true,
             .is_repeated = true},
            {"feed", "FEED", N_("the feed or layout, if the file name does not identify it"),
             .kind = "feed"},
            {"as_of", "DATE", N_("the day on which the table was drawn up"), .type = SW_ARG_TEXT},
            {"corrects", NULL,
             N_("rows replace stored ones of the same person and day that the table lacks"),
             .type = SW_ARG_FLAG},
            {"whole", "AREAS",
             N_("the files are the whole list of these areas (with commas), or of their own "
                "`villages`: what they omit ends"),
             .type = SW_ARG_TEXT},
            {"with", "UPLOADS",
             N_("earlier uploads, with commas, that are other parts of the whole list"),
             .type = SW_ARG_TEXT},
            UPLOAD_OPTIONS,
            {"dry_run", NULL, N_("only read the file and report; `upload confirm` then stores it"),
             .type = SW_ARG_FLAG},
            {"from", "FEED", N_("the department that has sent the file, whose rights apply"),
             .kind = "feed"}),
        .example = "医保局10月.csv",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_event_import,
        .result = &sw_sent_events_type,
    },
    {
        .name = "event end-backfill",
        .is_common = true,
        .summary = N_("End the backfill, and start sending alerts"),
        .details = N_("A new county first loads its past data with --backfill, during which "
                      "nothing is sent. Run this once when all past data is loaded."),
        .args = SW_ARGS(ENDPOINT),
        .example = "",
        .kind = SW_OP_COMMAND,
        .place = SW_RUNS_LOCALLY,
        .handler = sw_event_end_backfill,
        .dry_run = describe_end_of_backfill,
    },
    {0},
};

/* event_operations.c - operations on events that were accepted, are pending, were rejected or were
 * imported by mistake. */
#include "api/staff.h"
#include "core/engine/feeds/feeds.h"
#include "office/feeds/feeds_internal.h"
#include <shouwang/engine/engine.h>
#include <shouwang/model/event.h>
#include <shouwang/model/registry.h>

static struct sw_str pending_state_of(struct sw_call *call)
{
    for (const struct sw_json *id = sw_arg_values(call, "ids"); id != NULL; id = id->next) {
        if (sw_is_pending(sw_call_engine(call), id->text))
            return SW_STR("等登记");
    }
    return SW_STR("已丢弃");
}

/* Discards the pending events with the given ids. If any id is unknown, the call fails and nothing
 * is discarded. An id that is given twice is used once, because the engine would refuse the second
 * request. */
static enum sw_status drop_pending(struct sw_call *call)
{
    for (const struct sw_json *id = sw_arg_values(call, "ids"); id != NULL; id = id->next) {
        struct sw_str subject = sw_call_subject(call, "pending", id->text);
        const struct sw_json *first = sw_arg_values(call, "ids");

        while (!sw_str_eq(first->text, id->text))
            first = first->next;
        if (first != id)
            continue;
        if (!sw_is_pending(sw_call_engine(call), id->text))
            return sw_call_fail(call, SW_STATUS_NOT_FOUND, _("%.*s: no such event waits"),
                                SW_STR_ARG(id->text));
        sw_call_submit(
            call, SW_PENDING_DROP, subject,
            SW_OBJECT(call, {"by", sw_arg(call, "by")}, {"reason", sw_arg(call, "reason")}));
        sw_call_note(call, _("%s is dropped"), id->text.p);
    }
    return SW_STATUS_OK;
}

/* clang-format off */
#define REJECTED_FILTER                                                                            \
    {"feed", "FEED", N_("only inputs of this feed"), .kind = "feed"},                              \
    {"for", "REASON", N_("only inputs rejected for this reason, such as bad_field"),               \
     .type = SW_ARG_TEXT}
#define REJECTED_SELECTION                                                                         \
    {"numbers", "NUMBER", N_("numbers in `event rejected`"), SW_ARG_NUMBER,                        \
     .is_positional = true, .is_repeated = true},                                                  \
    REJECTED_FILTER,                                                                               \
    {"all", NULL, N_("all open rejected inputs"), .type = SW_ARG_FLAG}
/* clang-format on */

const struct sw_operation sw_event_operations[] = {
    {
        .name = "event list",
        .is_common = true,
        .summary = N_("List the events that have come in, newest first"),
        .details = N_("These are the departments' reports, the rows of imported tables and the "
                      "changes of the register. Refused ones are in `event rejected`, and commands "
                      "in `audit list`."),
        .example = "--type house.lost --limit 10",
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/events",
        .handler = sw_event_list,
        .resource = &sw_logged_event_resource,
        .default_limit = 20,
    },
    {
        .name = "event retract",
        .is_common = true,
        .summary = N_("Retract a file that was imported by mistake"),
        .details = N_("Orange and red cases stay open; see `case withdraw`."),
        .args = SW_ARGS({"import", "FILE|IMPORT",
                         N_("the id in `upload list` or, on the command line, the unchanged file"),
                         .is_required = true, .is_positional = true},
                        SW_ARGS_SIGNED,
                        {"dry_run", NULL, N_("only check the command and describe its effect"),
                         .type = SW_ARG_FLAG}),
        .example = "医保局10月.csv --by 王芳 --reason 金额单位是分",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .audit = "list/imports",
        .handler = sw_event_retract,
        .result = &sw_retraction_type,
    },
    {
        .name = "event pending",
        .is_common = true,
        .summary = N_("List the events whose household or person is not registered"),
        .details = N_("A pending event takes effect as soon as its household or person is "
                      "registered, or is identified with `match accept`."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/pending",
        .handler = sw_call_list,
        .resource = &sw_pending_event_resource,
    },
    {
        .name = "event drop-pending",
        .summary = N_("Discard pending events"),
        .args = SW_ARGS({"ids", "ID",
                         N_("an id in `event pending`, or one in `match list` for all events about "
                            "that person"),
                         .kind = "pending", .is_required = true, .is_positional = true,
                         .is_repeated = true},
                        SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "kfhcbdnemoap --reason 重复报送",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = drop_pending,
        .state_of = pending_state_of,
        .dry_run = sw_call_rehearse,
    },
    {
        .name = "event rejected",
        .is_common = true,
        .summary = N_("List the rejected inputs and the reasons, newest first"),
        .example = "--feed 医保局 --format csv",
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .audit = "export/rejected",
        .handler = sw_event_list_rejected,
        .resource = &sw_rejected_input_resource,
        .result = &sw_rejected_list_type,
        .default_limit = 50,
    },
    {
        .name = "event show",
        .is_common = true,
        .summary = N_("Show a rejected input with the text that was sent"),
        .args = SW_ARGS({"number", "NUMBER", N_("a number in `event rejected`"), SW_ARG_NUMBER,
                         .is_required = true, .is_positional = true}),
        .example = "1",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .handler = sw_event_show_rejected,
        .result = &sw_rejected_document_type,
    },
    {
        .name = "event refused-rows",
        .summary = N_("Export refused rows of tables, to be corrected and imported again"),
        .details =
            N_("The rows have their original titles. One export holds the open rows of one kind "
               "of table: that of the given number, or else of the newest row."),
        .args = SW_ARGS({"number", "NUMBER", N_("a number in `event rejected`"), SW_ARG_NUMBER,
                         .is_positional = true},
                        {"feed", "FEED", N_("only inputs of this feed"), .kind = "feed"}),
        .example = "--feed 医保局",
        .kind = SW_OP_DOCUMENT,
        .place = SW_RUNS_ON_DATABASE,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .audit = "export/rejected",
        .refuses_tokens = true,
        .handler = sw_event_export_rows,
        .render_csv = sw_print_text,
    },
    {
        .name = "event correct",
        .summary = N_("Correct cells of a refused row of a table, and import it"),
        .details =
            N_("If the row is refused again, the error gives the reason and nothing changes."),
        .args = SW_ARGS({"number", "NUMBER", N_("a number in `event rejected`"), SW_ARG_NUMBER,
                         .is_required = true, .is_positional = true},
                        {"cells", "TITLE=VALUE", N_("a column's title and the cell's new value"),
                         .is_positional = true, .is_repeated = true}),
        .example = "3 个人负担=120",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .needs_fresh_login = true,
        .refuses_tokens = true,
        .handler = sw_event_correct_row,
    },
    {
        .name = "event retry",
        .is_common = true,
        .summary = N_("Retry rejected events after fixing the schema or the register"),
        .details =
            N_("An input rejected as `fatal` crashes the service again unless the program "
               "was fixed. Commands rejected for other reasons are never retried. An event that "
               "its sender has corrected since is retried only by its number. The HTTP API takes "
               "numbers only, at most 200 per call, and returns how many of them are done."),
        .args = SW_ARGS(REJECTED_SELECTION),
        .example = "--feed 医保局 --for bad_field",
        .kind = SW_OP_COMMAND,
        .handler = sw_event_submit_rejected,
        .result = &sw_retry_totals_type,
    },
    {
        .name = "event drop",
        .is_common = true,
        .summary = N_("Close rejected inputs without retrying them"),
        .args = SW_ARGS(REJECTED_SELECTION, SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "2 --reason 已退回部门",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = sw_event_submit_rejected,
        .dry_run = sw_event_describe_drop,
        .result = &sw_retry_totals_type,
    },
    {0},
};

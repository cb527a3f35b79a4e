/* review_operations.c - operations on everything that waits for a person. The engine decides whose
 * approval counts. */
#include "api/output/result_table.h"
#include "office/admin/admin_internal.h"
#include "office/rules/rules.h"

/* Returns the item that the argument names, or NULL after recording the error. */
static const struct sw_review_item *find_item(struct sw_call *call)
{
    const struct sw_engine *e = sw_call_engine(call);
    const struct sw_review_item *item = sw_review_find(e, sw_arg_number(call, "review", 0));

    if (item != NULL && sw_review_is_visible(e, sw_call_viewer(call), item))
        return item;
    sw_call_fail(call, SW_STATUS_NOT_FOUND, _("there is no such review item"));
    return NULL;
}

#define SHOWN(FIELD, FIELD_IF)                                                                     \
    FIELD("review_item", OBJECT(sw_review_type), sw_review_put(sw_call_result(call), item),        \
          "事项", "ITEM")

static enum sw_status put_item(struct sw_call *call)
{
    const struct sw_review_item *item = find_item(call);

    if (item == NULL)
        return SW_STATUS_NOT_FOUND;
    SW_PUT_FIELDS(sw_call_result(call), SHOWN);
    return sw_call_list_from(call, &item);
}

static enum sw_status review_show(struct sw_call *call)
{
    return find_item(call) == NULL ? SW_STATUS_NOT_FOUND : sw_call_in_child(call, put_item);
}

static void print_item(const struct sw_json *result, FILE *out)
{
    const struct sw_json *rows = sw_json_get(result, "items");

    sw_result_print(&sw_review_type, sw_json_get(result, "review_item"), out);
    if (rows != NULL && rows->count > 0) {
        fputc('\n', out);
        sw_text_table_print(sw_result_table(sw_review_row_resource.type, rows, false), out);
    }
}

static enum sw_status review_decide(struct sw_call *call)
{
    const struct sw_review_item *item = find_item(call);

    if (item == NULL)
        return SW_STATUS_NOT_FOUND;
    if (strcmp(item->kind, SW_TUNING_REVIEW) == 0)
        return sw_tuning_decide(call);
    return sw_call_event_command(call);
}

/* Either permission is enough. The second makes a token need the operation by name, because items
 * have phone numbers and free text. */
#define READERS (SW_PERMISSION_WORKBENCH | SW_PERMISSION_RESOLVE)

#define REVIEW SW_ARG_NUMERIC_ID("review", "REVIEW", N_("the item's number in `review list`"))

const struct sw_operation sw_review_operations[] = {
    {
        .name = "review list",
        .is_common = true,
        .summary = N_("List everything that waits for a person, the most pressing first"),
        .details = N_("Proposals need a second person, and expire. Reports wait until somebody "
                      "closes them. An entry without a number stands for a queue that has its own "
                      "commands."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = READERS,
        .filters_by_area = true,
        .audit = "list/reviews",
        .counts_queues = true,
        .uses_county_term = true,
        .handler = sw_call_list,
        .resource = &sw_review_resource,
    },
    {
        .name = "review show",
        .is_common = true,
        .summary = N_("Show a review item with the families or changes that it lists"),
        .args = SW_ARGS(REVIEW),
        .example = "1",
        .permission = READERS,
        .filters_by_area = true,
        .audit = "list/reviews",
        .handler = review_show,
        .resource = &sw_review_row_resource,
        .result = SW_RESULT(SHOWN),
        .render = print_item,
    },
    {
        .name = "review approve",
        .is_common = true,
        .summary = N_("Approve another person's proposal, which then takes effect"),
        .details = N_("Two people must agree, of whom the author is the first. On the command "
                      "line, --by gives the id of the officer who agrees."),
        .args = SW_ARGS(REVIEW,
                        {"revision", "N", N_("approve only if the item still has this revision"),
                         .type = SW_ARG_NUMBER},
                        SW_ARG_BY(false), SW_ARG_REASON(false)),
        .example = "3 --by X2",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .needs_fresh_login = true,
        .refuses_tokens = true,
        .handler = review_decide,
        .state_of = sw_review_state_of,
        .event = SW_REVIEW_APPROVE,
    },
    {
        .name = "review decline",
        .summary = N_("Decline or withdraw a proposal"),
        .args = SW_ARGS(REVIEW, SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "4 --reason 号码不对",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .refuses_tokens = true,
        .handler = review_decide,
        .state_of = sw_review_state_of,
        .event = SW_REVIEW_DECLINE,
    },
    {
        .name = "review close",
        .summary = N_("Record that a report, objection or call for help was dealt with"),
        .args = SW_ARGS(REVIEW, SW_ARG_BY(false), SW_ARG_REASON(true)),
        .example = "1 --reason 已电话答复",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_WORKBENCH,
        .filters_by_area = true,
        .refuses_tokens = true,
        .handler = review_decide,
        .state_of = sw_review_state_of,
        .event = SW_REVIEW_CLOSE,
    },
    {0},
};

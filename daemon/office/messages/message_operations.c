/* message_operations.c - operations on outgoing messages and dead letters. */
#include "api/call.h"
#include "api/daemon.h"
#include "api/ids.h"
#include "api/output/phone_mask.h"
#include "office/messages/message.h"

/* Returns the pseudonym of the staff member's name or of the phone that `typed` gives, which may be
 * masked as in 138****8000 or 王芳（138****8000）. Returns `typed` if there is none, since it may
 * be a cadre's id. */
static struct sw_str stored_receiver(struct sw_call *call, struct sw_str typed)
{
    const struct sw_directory *d = typed.n == 0 ? NULL : sw_call_directory(call);
    struct sw_buf token = {0};
    struct sw_identity is;

    for (uint32_t next = 0; d != NULL && sw_directory_next(d, &next, &is);) {
        char masked[16] = "";

        if (is.key.p[0] == SW_PERSONAL_PHONE)
            sw_mask_phone(is.value, masked);
        else if (is.key.p[0] != SW_PERSONAL_STAFF)
            continue;
        if (sw_str_eq(typed, is.value) || (masked[0] != '\0' && sw_str_has(typed, masked))) {
            sw_pseudonym_of_key(is.key.p, is.value, &token);
            return sw_buf_move(&token, &call->arena);
        }
    }
    return typed;
}

static enum sw_status message_list(struct sw_call *call)
{
    struct sw_str to = sw_str(sw_call_phone(call, sw_arg(call, "to").p));
    struct sw_str stored;
    enum sw_status status;

    if (sw_call_database(call) == NULL)
        return SW_STATUS_FAILED;
    stored = stored_receiver(call, to);
    status = sw_call_list_from(call, &stored);
    /* Explain an empty list: either nothing was sent to this recipient, or the name is unknown. */
    if (call->paging.taken == 0 && to.n > 0)
        sw_call_note(call, _("no such message to %.*s"), SW_STR_ARG(to));
    return status;
}

static enum sw_status retry_or_drop(struct sw_call *call)
{
    if (sw_arg(call, "gateway").n > 0 && !sw_str_is(sw_arg(call, "message"), "dead"))
        return sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                            _("a gateway can be given only together with \"dead\""));
    return sw_call_event_command(call);
}

/* Reads the argument "drop_until", which is 0 if it is missing. Returns false after recording an
 * error. */
static bool read_drop_until(struct sw_call *call, sw_time *at)
{
    *at = 0;
    if (sw_arg(call, "drop_until").n == 0 || sw_rfc3339_parse(sw_arg(call, "drop_until"), at))
        return true;
    sw_call_fail(call, SW_STATUS_BAD_ARGUMENTS,
                 _("expected a time such as 2026-12-18T20:15:00+08:00"));
    return false;
}

static enum sw_status describe_release(struct sw_call *call)
{
    size_t dropped;
    sw_time at;

    if (!read_drop_until(call, &at))
        return SW_STATUS_BAD_ARGUMENTS;
    dropped = sw_outbox_count_until(call->api->outbox, at);
    fprintf(call->text, _("Of the waiting messages, %zu would be dropped and %zu released.\n"),
            dropped, sw_outbox_count_until(call->api->outbox, SW_TIME_NEVER) - dropped);
    return SW_STATUS_OK;
}

static enum sw_status message_release(struct sw_call *call)
{
    sw_time at;

    if (!read_drop_until(call, &at))
        return SW_STATUS_BAD_ARGUMENTS;
    sw_outbox_drop(call->api->outbox, at);
    sw_service_release(call->api->service);
    fprintf(call->text, _("messages go out again\n"));
    return SW_STATUS_OK;
}

static const struct sw_arg decision_args[] = {
    SW_ARG_ID("message", "MESSAGE", N_("a message's id, or \"dead\" for all dead letters")),
    {"gateway", "GATEWAY", N_("with \"dead\": only the dead letters of this gateway"),
     .kind = "gateway"},
    SW_ARGS_SIGNED,
    {0},
};

const struct sw_operation sw_message_operations[] = {
    {
        .name = "message list",
        .is_common = true,
        .summary = N_("List messages and their delivery status, newest first"),
        .example = "--case 100",
        .place = SW_RUNS_ON_DATABASE,
        .handler = message_list,
        .resource = &sw_message_resource,
        .default_limit = 50,
    },
    {
        .name = "message dead",
        .is_common = true,
        .summary = N_("List the dead letters: messages that no channel delivered"),
        .details = N_("Each stays listed while it still matters, until `message retry` sends it "
                      "again or `message drop` gives it up."),
        .example = "",
        .place = SW_RUNS_ON_ENGINE,
        .permission = SW_PERMISSION_RESOLVE,
        .audit = "list/dead",
        .handler = sw_call_list,
        .resource = &sw_dead_letter_resource,
    },
    {
        .name = "message retry",
        .summary = N_("Send a message or all dead letters again, from the first channel"),
        .args = decision_args,
        .example = "dead --by 王芳 --reason 网关已修好",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = retry_or_drop,
        .event = "message.retry",
    },
    {
        .name = "message drop",
        .summary = N_("Give up a message or all dead letters"),
        .args = decision_args,
        .example = "dead --by 王芳 --reason 已电话通知",
        .kind = SW_OP_COMMAND,
        .permission = SW_PERMISSION_RESOLVE,
        .handler = retry_or_drop,
        .dry_run = sw_call_rehearse,
        .event = "message.drop",
    },
    {
        .name = "message release",
        .is_common = true,
        .summary = N_("Resume sending after a backup was restored"),
        .details = N_("After a restore nothing is sent, because the waiting messages may have been "
                      "sent already. Review them with `message list --waiting`."),
        .args = SW_ARGS({"drop_until", "TIME",
                         N_("first drop the messages created up to this time, such as "
                            "2026-12-18T20:15:00+08:00"),
                         .type = SW_ARG_TEXT}),
        .example = "",
        .kind = SW_OP_COMMAND,
        .handler = message_release,
        .dry_run = describe_release,
    },
    {0},
};

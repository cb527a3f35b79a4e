/* rehearse.c - the dry run of a command that consists of events. The engine itself checks them, in
 * a child process whose memory is then thrown away, so no check has to be written twice. */
#include "api.h"
#include "core/engine/review.h"

static void print_count(struct sw_call *call, const char *what, size_t n)
{
    if (n > 0)
        fprintf(call->text, "%s%s%zu\n", what, _(": "), n);
}

static enum sw_status apply_to_copy(struct sw_call *call)
{
    /* The engine may be changed here, because this process has its own copy. */
    struct sw_engine *e = (struct sw_engine *)(uintptr_t)sw_call_engine(call);
    size_t dead = sw_engine_dead_letters(e);
    struct sw_engine_counts before, after;
    struct sw_effects fx = {0};
    enum sw_status status = SW_STATUS_OK;
    struct sw_str event;
    size_t held = 0;

    sw_engine_count(e, &before);
    for (int64_t i = 0; status == SW_STATUS_OK && sw_str_split(&call->child_input, '\n', &event);
         i++) {
        struct sw_input in =
            sw_service_input_of(call->api->service, event, sw_call_author(call), &call->arena);
        enum sw_refusal why;
        struct sw_err err;

        in.seq += i;
        if (sw_engine_apply(e, &in, &fx, &why, &err) == SW_VERDICT_REJECTED)
            status = sw_call_fail_refused(call, why, &err);
        held += sw_review_of_last_input(e) != NULL;
    }
    sw_engine_count(e, &after);
    dead -= sw_engine_dead_letters(e); /* a dead letter keeps its status when it is given up */
    print_count(call, _("Pending events that would be discarded"), before.pending - after.pending);
    print_count(call, _("Messages that would be given up"), dead > 0 ? dead : fx.statuses.n);
    print_count(call, _("Messages that would be sent at once"), fx.messages.n);
    print_count(call, _("Changes that would wait for a second person"), held);
    sw_effects_free(&fx);
    return status;
}

enum sw_status sw_call_rehearse(struct sw_call *call)
{
    enum sw_status status = sw_call_collect_events(call, &call->child_input);

    if (status == SW_STATUS_OK && sw_engine_day(sw_call_engine(call)) == SW_DAY_NEVER)
        return sw_call_fail(call, SW_STATUS_CONFLICT, _("the engine has had no input yet"));
    return status == SW_STATUS_OK ? sw_call_in_child(call, apply_to_copy) : status;
}

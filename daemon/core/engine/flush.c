/* flush.c - the last stage of an input: sends the notices that its changes to cases call for, and
 * writes each changed case once.
 *
 * Time passes within a tick, so a tick also flushes before each advance. Cases are published to
 * other systems only at the very end of an input. */
#include "core/engine/notify/storms/storms.h"
#include "core/engine/pipeline_internal.h"

/* Turns the queued notice requests into messages and writes the changed cases. It loops because
 * sending a message can close a case, which queues further requests. */
bool sw_flush_cases(struct sw_engine *e)
{
    bool all;

    do {
        sw_notify_take_requests(e);
        all = sw_notices_flush(e);
    } while (sw_notice_request_at(e, 0) != NULL && all);
    sw_notify_take_requests(e);
    sw_cases_write(e);
    return all;
}

void sw_flush_input(struct sw_engine *e, enum sw_input_kind kind)
{
    /* These inputs begin a start, and the next may have to set a waiting notice aside. */
    if (kind == SW_IN_SET_ASIDE || (kind == SW_IN_RESTORED && sw_engine_restored(e).holds))
        return;
    if (kind != SW_IN_DELIVERY_REPORT || !sw_notices_are_queued(e)) {
        sw_flush_cases(e);
        return;
    }
    /* Leave the send queue to the ticks that are working through it. Many reports can arrive in one
     * turn of the event loop, and each would otherwise send as many messages as a whole tick. */
    sw_notify_take_requests(e);
    sw_storms_follow(e);
    sw_notify_take_requests(e);
    sw_cases_write(e);
}

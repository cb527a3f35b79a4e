/* flush.c - the last stage of an input: sends the notices that its changes to cases call for, and
 * writes each changed case once.
 *
 * Time passes within a tick, so a tick also flushes before each advance. Cases are published to
 * other systems only at the very end of an input. */
#include "engine/pipeline.h"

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

/* settle.c - the last stair of an input: people are told of what it did to cases, and each case
 * that changed is written, once.
 *
 * Within a tick time passes: that is done before it goes on, too. What other systems are told of a
 * case is the last word of an input. */
#include "engine/pipeline.h"

bool sw_settle_cases(struct sw_engine *e)
{
    bool all;

    do {
        sw_tell_all(e);
        all = sw_notices_flush(e);
    } while (sw_notice_request_at(e, 0) != NULL &&
             all); /* what ended with a notice has something to say itself */
    sw_tell_all(e);
    sw_cases_write(e);
    return all;
}

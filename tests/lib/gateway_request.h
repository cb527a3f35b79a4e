/* gateway_request.h - builds a gateway's request as the sender does, without sending it. */
#ifndef TESTS_LIB_GATEWAY_REQUEST_H
#define TESTS_LIB_GATEWAY_REQUEST_H

#include "service/delivery/eval_internal.h"

/* Returns SW_EINVALID if the gateway cannot carry the message. The strings in *out are in `arena`,
 * or borrowed from the message or the gateway. */
static inline enum sw_code gateway_request(const struct sw_gateway *gw,
                                           const struct sw_attempt *attempt, struct sw_arena *arena,
                                           struct sw_http_request *out, struct sw_err *err)
{
    struct eval e = {
        .gw = gw, .attempt = attempt, .request = &gw->profile->request, .arena = arena};

    return sw_eval_request(&e, out) ? SW_OK : sw_fail(err, SW_EINVALID, "%s", e.err.text);
}

#endif

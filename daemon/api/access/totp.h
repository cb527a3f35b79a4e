/* totp.h - the second factor: time-based one-time passwords (RFC 6238) from an authenticator app,
 * with HMAC-SHA-1, six digits and steps of 30 seconds.
 *
 * Layer: api. These functions work only in the daemon. Unless stated otherwise, the caller must be
 * a logged-in person. They record an error in the call if they refuse. */
#ifndef API_ACCESS_TOTP_H
#define API_ACCESS_TOTP_H

#include "api/call.h"

/* The result of sw_totp_offer(). */
extern const struct sw_result_type sw_totp_offer_type;

/* Returns whether the caller has set up an authenticator app. */
bool sw_totp_is_enrolled(struct sw_call *call);
/* Returns SW_STATUS_OK if the caller has entered a code in this session within the last 15 minutes.
 * Otherwise fails the call with SW_STATUS_UNAUTHORIZED, and its problem has the code
 * "totp_required". */
enum sw_status sw_totp_require(struct sw_call *call);
/* Writes the members "secret" (base32), "uri" (otpauth://) and "ticket" for setting up an app. The
 * secret is that of an earlier `ticket`, or new if that is empty or invalid. Nothing is stored.
 * Returns SW_STATUS_CONFLICT if the caller is enrolled, and SW_STATUS_UNAUTHORIZED without a fresh
 * login. */
enum sw_status sw_totp_offer(struct sw_call *call, struct sw_str ticket);
/* Checks a code and queues the record of its use. With the `ticket` of sw_totp_offer(), it also
 * completes the enrolment. Returns SW_STATUS_INVALID for a code that is wrong or was used before,
 * and SW_STATUS_TOO_MANY_REQUESTS after ten of those in a day. */
enum sw_status sw_totp_verify(struct sw_call *call, struct sw_str code, struct sw_str ticket);
/* Queues the removal of the authenticator app of `who`, a cadre's id or phone. The caller is a
 * local user, or another person with the permission `resolve` for the county and a fresh login. */
enum sw_status sw_totp_reset(struct sw_call *call, struct sw_str who, struct sw_str reason);

#endif

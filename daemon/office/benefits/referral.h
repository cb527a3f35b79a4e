/* referral.h - the command `benefit refer`, which the phone pages share with the API. It works like
 * the functions of household.h. Layer: api. */
#ifndef API_NOUNS_REFERRAL_H
#define API_NOUNS_REFERRAL_H

#include "api/call.h"

/* Queues a logged-in person's referral of a household for the rule `benefit` or, if `refusal` is
 * not empty, the report that the office has refused for that reason. `member` is a member's id if
 * the benefit is per person, and otherwise empty. A repeated referral adds nothing. Returns
 * SW_STATUS_CONFLICT if there is no open claim, or no referral that could have been refused. */
enum sw_status sw_benefit_refer(struct sw_call *call, struct sw_str household,
                                struct sw_str benefit, struct sw_str member, struct sw_str refusal);

#endif

/* offline.h - forms that have waited on a phone: when they count, and where they go if they can no
 * longer be applied. See "Offline forms" in daemon/interface/web/pages/README.md. Layer: api. */
#ifndef API_NOUNS_OFFLINE_H
#define API_NOUNS_OFFLINE_H

#include "office/cases/household/household.h"

/* Marks the call as a form that a phone has stored for `age` seconds, and dates its events.
 * `opened` is the day on which the form's page was made. An age that is negative or reaches back
 * before that day shows that the phone's clock was set, and the form then counts from that day. */
void sw_offline_begin(struct sw_call *call, int64_t age, sw_day opened);
/* Checks whether the form is too old to be applied. */
bool sw_offline_has_expired(const struct sw_call *call);
/* Checks whether the case has had an alert or finding that the author of the answer `act` could not
 * know of, and that the answer must therefore not settle. */
bool sw_offline_is_overtaken(struct sw_call *call, int64_t number, struct sw_str act);
/* Checks whether the case has got the answer `act` in another way since the form was filled in,
 * for example by SMS. */
bool sw_offline_is_on_record(struct sw_call *call, int64_t number, struct sw_str act);
/* Queues the content of a form for the present cadre and the officers of the household `id`. The
 * caller learns nothing about the household, not even whether it exists. Returns SW_STATUS_OK. */
enum sw_status sw_offline_forward(struct sw_call *call, struct sw_str id,
                                  const struct sw_typed_visit *form);
/* Queues an answer like sw_case_answer(). A late finding or measure that the case does not accept
 * is forwarded instead. */
enum sw_status sw_offline_answer(struct sw_call *call, int64_t number, const struct sw_json *data);

#endif

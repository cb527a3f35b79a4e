/* first_alert.h - how long the first alert of each case took to reach a responsible person: the
 * cadre in charge, or a holder of a role that the case's route notifies. Layer: engine. */
#ifndef ENGINE_CASES_FIRST_ALERT_H
#define ENGINE_CASES_FIRST_ALERT_H

#include <shouwang/base/date.h>

struct sw_engine;

/* Each time is 0 until it is set, and does not change afterwards. */
struct sw_first_alert {
    /* When the input arrived that raised the alert. For a backfilled case this is the go-live. */
    sw_time raised;
    sw_time accepted;  /* when a gateway first accepted a text to a responsible person */
    sw_time delivered; /* when a gateway first reported that such a text was delivered */
    uint8_t level;     /* the case's level at `raised` */
};

/* Iterates over the cases that have had an alert; *position starts at 0. Returns NULL after the
 * last case. The result is valid until the next input. */
const struct sw_first_alert *sw_first_alert_next(const struct sw_engine *e, uint32_t *position);

#endif

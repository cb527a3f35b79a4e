/* event_when.c - determines when an event happened and when it was stated, and computes the
 * retention cutoff. */
#include "base/text/i18n.h"
#include "core/model/event_internal.h"

sw_day sw_retention_start(sw_day today, int32_t keep)
{
    struct sw_civil c = sw_civil_of(today);

    return sw_day_of(c.year, c.month, 1) - keep;
}

enum sw_refusal sw_event_when(const struct sw_schema *schema, const struct sw_envelope *in,
                              sw_time now, struct sw_event *e, struct sw_err *err)
{
    const sw_day earliest = 7305; /* the earliest day that an event may have: 1990-01-01 */
    sw_time at = in->has_time ? in->time : now;
    sw_day today = sw_zone_day(schema->zone, now);
    char text[SW_DATE_SIZE], here[SW_DATE_SIZE];

    e->day = sw_zone_day(schema->zone, at);
    if (e->day < earliest) {
        sw_fail(err, SW_EINVALID, _("time: %s is before 1990"), sw_date_format(e->day, text));
        return SW_REFUSED_BAD_DATE;
    }
    if (e->day > today + 1) {
        sw_fail(err, SW_EINVALID, _("time: %s is after tomorrow; here it is %s"),
                sw_date_format(e->day, text), sw_date_format(today, here));
        return SW_REFUSED_NOT_YET;
    }
    e->moment = (uint16_t)((at - sw_zone_midnight(schema->zone, e->day)) / (2 * SW_SECOND));
    return SW_ACCEPTED;
}

enum sw_refusal sw_event_stated(const struct sw_envelope *in, sw_time now, uint32_t *stated,
                                struct sw_err *err)
{
    sw_time at = in->has_known ? in->known : in->has_time ? in->time : now;

    /* Accept times up to one day in the future, because the sender's clock may be wrong. */
    if (at < 0 || at > now + 86400 * SW_SECOND) {
        sw_fail(err, SW_EINVALID, _("recordedtime lies more than a day ahead, or before 1970"));
        return at < 0 ? SW_REFUSED_BAD_DATE : SW_REFUSED_NOT_YET;
    }
    *stated = (uint32_t)(at / SW_SECOND);
    return SW_ACCEPTED;
}

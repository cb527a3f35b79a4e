/* person.c - finds whether the person with an identity number is monitored. */
#include "office/view/person.h"
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/viewer/viewer_cases.h"
#include "office/view/resource.h"

/* If several persons have one number, the highest status counts. */
enum status { UNKNOWN, NOT_MONITORED, MONITORED };

static const struct sw_result_type status_type = {
    "MonitoringStatus",
    SW_CHOICES(SW_CHOICE("unknown", "查无此人"), SW_CHOICE("not_monitored", "不是监测对象"),
               SW_CHOICE("monitored", "监测对象"))};

static enum status status_of_person(const struct sw_result *out, const struct sw_person *p)
{
    const struct sw_engine *e = out->engine;

    if (!sw_person_is_member(p) || !sw_household_is_current(&e->registry.household[p->household]) ||
        !sw_reader_may(out, SW_PERMISSION_EXPORT, sw_place_of(e, p->household)))
        return UNKNOWN;
    return sw_is_monitored(e, p->household) ? MONITORED : NOT_MONITORED;
}

static enum status status_of_number(const struct sw_result *out, struct sw_str idno)
{
    const struct sw_registry *r = &out->engine->registry;
    const struct sw_match *match = sw_match_of_number(r, idno);
    const uint32_t alias = sw_idno_alias_of(r, idno);
    uint32_t number = sw_intern_find(&r->idno, idno);
    uint32_t i = number == SW_NONE ? SW_NONE : r->person_of_idno[number];
    enum status highest = UNKNOWN;
    uint32_t n;

    /* As for an event, `match accept` decides unless exactly one person has the number. */
    if (match != NULL && sw_registry_idno(r, idno, &n) == SW_NONE) {
        i = sw_registry_person(r, sw_registry_text(r, match->person));
        return i == SW_NONE ? UNKNOWN : status_of_person(out, &r->person[i]);
    }
    if (alias != SW_NONE)
        return status_of_person(out, &r->person[alias]);
    for (; i != SW_NONE; i = r->person[i].next_same_idno) {
        enum status status = status_of_person(out, &r->person[i]);

        highest = status > highest ? status : highest;
    }
    return highest;
}

#define MONITORING(FIELD, FIELD_IF)                                                                \
    FIELD("status", CHOICE(status_type), status_of_number(out, idno), "状态", "STATUS",            \
          "A person outside the caller's area is unknown.")

const struct sw_result_type sw_monitoring_type = {SW_FIELDS(MONITORING)};

void sw_monitoring_put(const struct sw_result *out, struct sw_str idno)
{
    SW_PUT_FIELDS(out, MONITORING);
}
